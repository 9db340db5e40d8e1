"""What staff look up to decide on applications."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from uuid import UUID

from sqlalchemy import ScalarSelect, Select, and_, func, select
from sqlalchemy.orm import joinedload, raiseload
from sqlalchemy.orm.interfaces import ORMOption

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    PENDING_DECISIONS,
    Actor,
    Application,
    ApplicationDecision,
    Call,
    Criterion,
    DecisionState,
    EligibilityCheck,
    Organisation,
    Outcome,
    Participation,
    Person,
    StageResult,
)
from portal.platform.versions import short_hash
from portal.programmes.queries.offers import select_offered_companies


@dataclass(frozen=True)
class ChecklistItem:
    """One term of the call, and whether the application meets it as far as anybody has looked."""

    criterion: Criterion
    check: EligibilityCheck | None


@dataclass(frozen=True)
class Checklist:
    """The terms of a call, and which of them an application meets."""

    items: Sequence[ChecklistItem]

    @property
    def version(self) -> int:
        """A number that grows with every change to the checklist."""
        return sum(item.check.version for item in self.items if item.check)

    @property
    def complete(self) -> bool:
        """Whether every point of the checklist is answered."""
        return all(item.check for item in self.items)

    @property
    def unmet(self) -> int:
        """How many terms it does not meet."""
        return sum(1 for item in self.items if item.check and not item.check.met)


def checklist(application: Application) -> Checklist:
    """Return the checklist of an application, in order, as it is kept now."""
    of_application = and_(
        EligibilityCheck.criterion_id == Criterion.id,
        EligibilityCheck.application_id == application.id,
    )
    statement = (
        select(Criterion, EligibilityCheck)
        .outerjoin(EligibilityCheck, of_application)
        .where(Criterion.call_id == application.call_id)
        .order_by(Criterion.position, Criterion.id)
        .options(raiseload("*"))
        .execution_options(populate_existing=True)
    )
    return Checklist([ChecklistItem(*row) for row in db.session.execute(statement)])


def decision(id: UUID, *, actor: Actor) -> ApplicationDecision:
    """Return a decision with its application. Raises Missing otherwise."""
    statement = ApplicationDecision.visible_to(actor).where(ApplicationDecision.id == id)
    return require_found(db.session.scalar(statement.options(*with_application_and_people())))


def with_application_and_people() -> Sequence[ORMOption]:
    """Return how a decision is loaded with its application, and who prepared and approved it."""
    application = joinedload(ApplicationDecision.application)
    call = application.joinedload(Application.call)
    return (
        call.joinedload(Call.cohort),
        call.joinedload(Call.contact),
        application.joinedload(Application.organisation),
        joinedload(ApplicationDecision.prepared_by).load_only(Person.name),
        joinedload(ApplicationDecision.approved_by).load_only(Person.name),
    )


def lock_pending_decision(application: Application) -> ApplicationDecision | None:
    """Return the decision that is being prepared, if one is, locked."""
    statement = select(ApplicationDecision).where(
        ApplicationDecision.application_id == application.id,
        ApplicationDecision.state.in_(PENDING_DECISIONS),
    )
    return db.session.scalar(statement.with_for_update().execution_options(populate_existing=True))


def lock_drafted_decision(application_id: UUID) -> ApplicationDecision | None:
    """Return the decision that waits for approval, locked, unless somebody is just answering it."""
    drafted = select(ApplicationDecision).filter_by(
        application_id=application_id, state=DecisionState.DRAFT
    )
    # Not waited for: whoever holds it may be about to lock the application's reviews.
    locked = drafted.with_for_update(skip_locked=True)
    return db.session.scalar(locked.execution_options(populate_existing=True))


@dataclass(frozen=True)
class ApprovedDecisions:
    """A call with the decisions that are approved and wait to be published together.

    `placed` are those whose company is in the cohort already or was, `offered` those whose company
    has an offer for it by another call.
    """

    call: Call
    decisions: Sequence[ApplicationDecision]
    placed: Sequence[ApplicationDecision] = ()
    offered: Sequence[ApplicationDecision] = ()
    #: Those about an application that does not meet all terms of the call.
    ineligible: Sequence[ApplicationDecision] = ()
    #: How the applications stand in the stage that they have reached, by the id of the decision.
    scores: Mapping[UUID, float] = field(default_factory=dict)

    @property
    def in_order(self) -> Sequence[ApplicationDecision]:
        """First those without a place on the waiting list, by score, then the others by place."""
        return sorted(
            self.decisions, key=lambda each: (each.waiting_rank or 0, -self.scores.get(each.id, -1))
        )

    @property
    def offered_to(self) -> Sequence[Organisation]:
        """The organisations that are offered a place, in the order of publishing."""
        return [
            each.application.organisation for each in self.in_order if each.outcome is Outcome.OFFER
        ]

    @property
    def offers(self) -> int:
        """How many of them need a place."""
        return len(self.offered_to)

    @property
    def fingerprint(self) -> str:
        """A short hash of the decisions and their versions."""
        versions = sorted(f"{each.id}:{each.version}" for each in self.decisions)
        return short_hash(*versions)


def approved_decisions(id: UUID, *, actor: Actor) -> ApprovedDecisions:
    """Return a call with its approved decisions that this person may publish."""
    whole = (joinedload(Call.programme), joinedload(Call.cohort), joinedload(Call.contact))
    statement = Call.visible_to(actor).where(Call.id == id)
    call = require_found(db.session.scalar(statement.options(*whole)))
    decisions = decisions_about(call, DecisionState.APPROVED, actor=actor).limit(500)
    in_cohort = select(Participation.organisation_id).filter_by(cohort_id=call.cohort_id)
    is_placed, is_offered = (
        ApplicationDecision.application.has(Application.organisation_id.in_(companies))
        for companies in (in_cohort, select_offered_companies(call.cohort_id))
    )
    unmet = select(EligibilityCheck.application_id).where(
        EligibilityCheck.application_id == ApplicationDecision.application_id, ~EligibilityCheck.met
    )
    with_marks = decisions.add_columns(
        is_placed.label("placed"), is_offered.label("offered"), unmet.exists().label("fails"),
        score_of_decision().label("score"),
    )  # fmt: skip
    rows = db.session.execute(with_marks).all()
    return ApprovedDecisions(
        call,
        [row[0] for row in rows],
        placed=[row[0] for row in rows if row.placed],
        offered=[row[0] for row in rows if row.offered],
        ineligible=[row[0] for row in rows if row.fails],
        scores={row[0].id: row.score for row in rows if row.score is not None},
    )


def score_of_decision() -> ScalarSelect[float | None]:
    """Select how the application of a decision stands in the stage that it has reached."""
    return (
        select(StageResult.score)
        .join(StageResult.application)
        .where(Application.id == ApplicationDecision.application_id)
        .where(StageResult.stage_id == Application.stage_id)
        .correlate(ApplicationDecision)
        .scalar_subquery()
    )


def decisions_about(
    call: Call, state: DecisionState, *, actor: Actor
) -> Select[ApplicationDecision]:
    """Select the decisions in a state about a call's applications, as far as somebody may judge."""
    judged = select(Application.id).where(
        Application.id == ApplicationDecision.application_id,
        Application.call_id == call.id,
        actor.is_outside(Application.organisation_id),
    )
    statement = ApplicationDecision.visible_to(actor).where(
        ApplicationDecision.state == state, judged.correlate(ApplicationDecision).exists()
    )
    whole = statement.options(*with_application_and_people())
    return whole.order_by(ApplicationDecision.application_id)


def lock_applications(ids: Sequence[UUID]) -> None:
    """Lock applications, always in order of id, and read afresh what they say."""
    statement = select(Application).where(Application.id.in_(ids)).order_by(Application.id)
    fresh = statement.with_for_update(of=Application).execution_options(populate_existing=True)
    db.session.scalars(fresh).all()


def count_pending(call: Call, *, actor: Actor) -> Mapping[DecisionState, int]:
    """Return how many decisions about a call are prepared and how many approved.

    It goes from the few decisions that are being prepared to their applications, and not from the
    many applications of a call to their decisions.
    """
    of_this_call = (
        select(Application.id)
        .where(Application.id == ApplicationDecision.application_id)
        .where(Application.call_id == call.id, actor.is_outside(Application.organisation_id))
        .exists()
    )
    statement = (
        ApplicationDecision.visible_to(actor)
        .with_only_columns(ApplicationDecision.state, func.count())
        .where(ApplicationDecision.state.in_(PENDING_DECISIONS), of_this_call)
        .group_by(ApplicationDecision.state)
    )
    return {state: number for state, number in db.session.execute(statement)}
