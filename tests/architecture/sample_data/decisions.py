"""Applications in every state after they were sent, offers, places taken, milestones."""

from typing import Any

from sqlalchemy import select
from sqlalchemy.orm import object_session

from portal.models import (
    ApplicationState,
    DeadlineExtension,
    DecisionState,
    EligibilityCheck,
    MilestoneState,
    Outcome,
    ParticipationState,
    Reopening,
    Section,
)
from tests import factories
from tests.architecture.sample_data.rows import flush, put
from tests.factories.base import days
from tests.factories.members import LONG_AGO


def make(everybody: dict[str, Any], own: dict[str, Any], made: dict[str, Any]) -> dict[str, Any]:
    """Make the organisation's applications, each to a call of its own; return it all by name."""
    maker = Maker(everybody, own["own_row"], made["planned"])
    sent = maker.application("sent", ApplicationState.SUBMITTED)
    sent.figures_agreed_at = sent.submitted_at
    checked = maker.application("checked", ApplicationState.SUBMITTED, checked=True)
    review = maker.application("review", ApplicationState.IN_REVIEW, checked=True)
    prepared, first = maker.with_decision("prepared", DecisionState.DRAFT, by="deputy")
    _worded, second = maker.with_decision("worded", DecisionState.DRAFT, by="programmes")
    approved, third = maker.with_decision("approved", DecisionState.APPROVED, by="deputy")
    offered = maker.application("offered", ApplicationState.OFFERED)
    offer = factories.Offer(
        application=offered, cohort=made["planned"], agreement=made["agreement"]
    )
    made["planned"].held = 1
    turned_down = maker.application("turned-down", ApplicationState.UNSUCCESSFUL)
    waiting = maker.application("waiting", ApplicationState.WAITLISTED, waiting_rank=1)
    # In a cohort of its own: a company with an offer gets no second one.
    waiting.call.cohort = factories.Cohort(
        programme=made["programme"], manager=everybody["programmes"]
    )
    factories.Agreement(cohort_id=waiting.call.cohort.id, written_by_id=everybody["programmes"].id)
    reopened = maker.application("reopened", ApplicationState.IN_REVIEW, checked=True)
    corrected = maker.application("corrected", ApplicationState.SUBMITTED)
    maker.correct(corrected)
    applications = {
        "sent": sent, "checked": checked, "review": review, "prepared": prepared,
        "approved": approved, "offered": offered, "waiting": waiting, "corrected": corrected,
        "reopened": reopened, "turned_down": turned_down,
    }  # fmt: skip
    by = {"application": sent, "author": everybody["programmes"]}
    note = factories.ApplicationMessage(**by, internal=True, settled_at=days(-1), text="«Call.»")
    asked = factories.ApplicationMessage(**by, text="«How many have you sold?»")
    section = maker.more_time(reopened)
    extension = maker.extend(turned_down, until=days(3))
    calls = {f"{name}_call": row.call for name, row in applications.items()}
    flush()
    return {
        **applications, **calls, "note": note, "message": asked,
        "extension": extension, "offer": offer, "prepared_decision": first,
        "programmes_decision": second, "approved_decision": third,
        "reopened_section": section, "planned_version": str(made["planned"].version),
    } | taking_part(maker, made["running"])  # fmt: skip


class Maker:
    """Makes applications of one organisation, each to a call that has closed."""

    def __init__(self, everybody: dict[str, Any], organisation: Any, cohort: Any) -> None:
        self.everybody, self.organisation, self.cohort = everybody, organisation, cohort
        self.number = 0

    def application(self, slug: str, state: Any, *, checked: bool = False, **more: Any) -> Any:
        """Make an application that was sent, as it was sent, perhaps with its checklist."""
        self.number += 1
        call = factories.Call(
            slug=slug, closed=True, cohort=self.cohort, contact=self.everybody["programmes"]
        )
        form = factories.questions(call, "short", "long")
        term = factories.Criterion(call_id=call.id, position=1)
        row = factories.Application(
            call=call, organisation=self.organisation, state=state, submitted_at=days(-2),
            reference=f"2026-{self.number:04}", **more,
        )  # fmt: skip
        self.send(row, form.id, {"short": "«Subtitles.»", "long": "«For all.»"}, number=1)
        if checked:
            checked_by = self.everybody["programmes"].id
            put(
                EligibilityCheck(
                    application_id=row.id, criterion_id=term.id, met=True,
                    checked_by_id=checked_by, checked_at=days(-1),
                )
            )  # fmt: skip
        return row

    def send(self, row: Any, form_id: Any, answers: dict[str, str], *, number: int) -> None:
        """Keep what was sent of an application."""
        factories.ApplicationRevision(
            application_id=row.id, form_version_id=form_id, answers=answers, number=number,
            submitted_by_id=self.everybody["representative"].id,
        )  # fmt: skip

    def correct(self, row: Any) -> None:
        """Send an application once more, with another answer."""
        [first] = row.revisions
        answers = first.answers | {"short": "«Dubbing.»"}
        self.send(row, first.form_version_id, answers, number=2)

    def more_time(self, row: Any) -> str:
        """Open a section of an application again, after more time was given; return its id."""
        self.extend(row, until=days(-0.5))
        [version] = {each.form_version_id for each in row.revisions}
        found = select(Section).where(Section.form_version_id == version)
        section = object_session(row).scalar(found)
        put(
            Reopening(
                application_id=row.id, sections=[str(section.id)], request="«How many?»",
                opened_by_id=self.everybody["programmes"].id, until=days(3),
            )
        )  # fmt: skip
        return str(section.id)

    def extend(self, row: Any, *, until: Any) -> Any:
        """Give the applicant more time than others."""
        extension = DeadlineExtension(
            call_id=row.call_id, organisation_id=row.organisation_id, reason="«Ill.»",
            granted_by_id=self.everybody["programmes"].id, until=until, created_at=days(-0.75),
        )  # fmt: skip
        put(extension)
        return extension

    def with_decision(self, slug: str, state: Any, *, by: str) -> tuple[Any, Any]:
        """Make an application with a decision that the applicant has not heard of."""
        row = self.application(slug, ApplicationState.IN_REVIEW, checked=True)
        approved = state is DecisionState.APPROVED
        decision = factories.ApplicationDecision(
            application=row, state=state, outcome=Outcome.WAITLIST,
            prepared_by=self.everybody[by],
            approved_by_id=self.everybody["events"].id if approved else None,
            approved_at=LONG_AGO if approved else None,
        )  # fmt: skip
        return row, decision


def taking_part(maker: Maker, cohort: Any) -> dict[str, Any]:
    """Make the organisation's place in a running cohort, with milestones in every state."""
    row = factories.Participation(
        cohort=cohort, organisation=maker.organisation, state=ParticipationState.ACTIVE,
        responsible_id=maker.everybody["member"].id,
    )  # fmt: skip
    cohort.held = 1
    made: dict[str, Any] = {"participation": row}
    for state in MilestoneState:
        made[f"milestone_{state.value}"] = factories.Milestone(
            participation=row, state=state, owner_id=maker.everybody["member"].id,
            evidence="Sold." if state is not MilestoneState.PLANNED else "",
            submitted_at=days(-1) if state is MilestoneState.SUBMITTED else None,
            assessed_at=days(-1) if state is MilestoneState.ACHIEVED else None,
        )  # fmt: skip
    return made
