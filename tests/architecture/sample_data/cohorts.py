"""A company that is followed in its cohort: sessions, figures, a mentor, a noted call."""

from datetime import date
from typing import Any

from portal.models import (
    AidDeclaration,
    AidKind,
    AidNotice,
    AuditEvent,
    BudgetLine,
    Expense,
    FigureMoment,
    FigureRequestState,
    FunderReport,
    MentorSkill,
    ParticipationState,
    ReportState,
    Service,
    SessionState,
    StartCheck,
)
from portal.programmes.queries.figure_requests import link_token
from portal.programmes.rules.funder_reports import ReportNumber, ReportSection
from tests import factories
from tests.architecture.sample_data.rows import put
from tests.factories.base import days

REPORTED = ReportSection(
    key="companies", numbers=[ReportNumber(key="companies.took_part", value=1)],
    columns=("company", "joined_on", "participation_state"),
    rows=[("«Own»", "2025-02-01", "active")],
)  # fmt: skip


def make(everybody: dict[str, Any], own: dict[str, Any], decided: dict[str, Any]) -> dict[str, Any]:
    """Make all that follows a company that takes part; return it by name."""
    place, staff = decided["participation"], everybody["programmes"]
    programme = place.cohort.programme
    note = factories.ContactNote(organisation=own["own_row"], author=staff)
    template = factories.MilestoneTemplate(programme_id=programme.id)
    owed = factories.StartRequirement(programme_id=programme.id, position=1)
    check = StartCheck(
        participation_id=place.id, requirement_id=owed.id, checked_at=days(-1),
        checked_by_id=staff.id,
    )  # fmt: skip
    put(check)
    session = factories.CohortSession(cohort=place.cohort)
    over = factories.CohortSession(cohort=place.cohort, starts_at=days(-7), attendance_at=days(-6))
    factories.Attendance(session_id=over.id, participation=place)
    planned = factories.PlannedFigure(programme=programme, figure__key="jobs", position=1)
    figures = make_figures(place, planned.figure, contact=everybody["member"])
    mentor = factories.Mentor(person=everybody["foreign"])
    put(MentorSkill(mentor_id=mentor.id, skill=Service.EXPORT))
    mentoring = factories.Mentoring(participation=place, mentor=mentor)
    free = factories.MentorSession(mentor=mentor)
    theirs = {"mentor": mentor, "participation": place}
    hour = factories.MentorSession(**theirs, state=SessionState.BOOKED, starts_at=days(9))
    past = factories.MentorSession(**theirs, state=SessionState.BOOKED, starts_at=days(-1))
    held = factories.MentorSession(
        **theirs, state=SessionState.HELD, starts_at=days(-9), mentor_confirmed_at=days(-9),
        agreed="Call ten shops", notes="They sell well.", staff_notes="They need money soon.",
    )  # fmt: skip
    disputed = factories.MentorSession(
        **theirs, state=SessionState.HELD, starts_at=days(-8), mentor_confirmed_at=days(-8),
        mentor_said="held", company_said="mentor",
    )  # fmt: skip
    followed = {
        "contact_note": note, "template": template, "requirement": owed, "cohort_session": session,
        "held_session": over, "running_programme": programme,
        "figure": planned.figure, "planned_figure": planned, **figures,
        "mentor": mentor, "mentoring": mentoring, "free_hour": free, "booked_hour": hour,
        "past_hour": past, "held_hour": held, "free_mentor": factories.Mentor(),
        "disputed_hour": disputed,
    }  # fmt: skip
    organisation = own["own_row"]
    return (
        followed
        | make_other_places(place, organisation)
        | make_money(programme, organisation, staff)
    )


def make_other_places(place: Any, organisation: Any) -> dict[str, Any]:
    """Make a place whose agreement nobody signed, and one that was left early."""
    agreement = factories.Agreement(cohort_id=place.cohort_id, number=9)
    unsigned = factories.Participation(
        cohort=factories.Cohort(), organisation=organisation, agreement=agreement
    )
    left = factories.Participation(
        cohort=factories.Cohort(starts_on=date(2020, 1, 6)), organisation=organisation,
        left_on=days(-3).date(), state=ParticipationState.LEFT_EARLY,
    )  # fmt: skip
    factories.AidEntry(
        organisation=organisation, kind=AidKind.EARLIER, about_type="participation",
        about_id=left.id,
    )  # fmt: skip
    put(
        AuditEvent(
            at=days(-3), action="participation.left", actor_name="Boss", before="active",
            after="left_early",
            subject_type="participation", subject_id=left.id, organisation_id=organisation.id,
            details={},
        )
    )  # fmt: skip
    return {"unsigned": unsigned, "left_place": left}


def make_money(programme: Any, organisation: Any, staff: Any) -> dict[str, Any]:
    """Make aid that was granted, the budget of a programme, and its reports."""
    scheme = factories.AidScheme(key="small")
    aid = factories.AidEntry(
        organisation=organisation, scheme=scheme, kind=AidKind.GRANTED, granted_on=date(2026, 1, 5)
    )
    put(AidNotice(entry_id=aid.id, register_due_on=days(3).date()))
    factories.AidHistory(organisation_id=organisation.id)
    put(AidDeclaration(organisation_id=organisation.id, asked_at=days(-9)))
    link = factories.ControlLink(child=organisation)
    line = BudgetLine(programme=programme, year=2025, title="Mentors", amount=100_00)
    put(line)
    put(
        Expense(
            line=line, spent_on=date(2025, 3, 1), amount=10_00, text="Fees",
            entered_by_id=staff.id,
        )
    )  # fmt: skip
    report = FunderReport(
        programme=programme, from_on=date(2025, 1, 1), to_on=date(2025, 12, 31),
        state=ReportState.DRAFT, made_at=days(-1), made_by_id=staff.id,
        content={"sections": [REPORTED.as_dict()]},
    )  # fmt: skip
    put(report)
    making = FunderReport(
        programme=programme, from_on=date(2024, 1, 1), to_on=date(2024, 12, 31), made_at=days(-1),
        made_by_id=staff.id,
    )  # fmt: skip
    put(making)
    return {
        "budget_line": line, "funder_report": report, "making_report": making,
        "aid_scheme": scheme, "aid_entry": aid, "control_link": link,
        "archived_scheme": factories.AidScheme(key="former", archived_at=days(-1)),
    }  # fmt: skip


def make_figures(place: Any, figure: Any, *, contact: Any) -> dict[str, Any]:
    """Make what a company is asked for now, and what it told before; return both, and links."""
    answered = {"state": FigureRequestState.ANSWERED, "answered_at": days(-90)}
    before = factories.FigureRequest(
        participation=place, contact=contact, as_of=days(-99).date(), figures=[figure], **answered
    )
    factories.FigureValue(request=before, figure=figure)
    asked = factories.FigureRequest(
        participation=place, contact=contact, months=3, moment=FigureMoment.DURING, figures=[figure]
    )
    return {
        "figure_request": asked, "figures_secret": link_token(asked),
        "figures_version": str(asked.version), "figures_told": before,
        "figures_told_secret": link_token(before), "figures_told_version": str(before.version),
    }  # fmt: skip
