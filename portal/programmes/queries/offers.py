"""What is looked up about offers: by applicants, by staff, and by the portal when they end."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Select, exists, func, or_, select
from sqlalchemy.orm import aliased, joinedload
from sqlalchemy.orm.interfaces import ORMOption

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Agreement,
    Application,
    ApplicationDecision,
    ApplicationState,
    Call,
    Cohort,
    DecisionState,
    Offer,
    OfferState,
    Outcome,
    Participation,
    Person,
    Reminder,
)
from portal.programmes.rules.applications import GRACE_PERIOD
from portal.programmes.rules.offers import OFFER_REMINDERS

#: How many offers one run of a job deals with; the next goes on.
AT_ONCE = 500


def offer(application_id: UUID, *, actor: Actor) -> Offer:
    """Return the latest offer to an applicant, whatever became of it. Raises Missing otherwise."""
    statement = Offer.visible_to(actor).where(Offer.application_id == application_id)
    latest = statement.order_by(Offer.offered_at.desc(), Offer.id.desc()).limit(1)
    return require_found(db.session.scalar(latest.options(*with_application_and_cohort())))


def with_application_and_cohort() -> Sequence[ORMOption]:
    """Return how an offer is loaded with all that its page and its letters tell."""
    application = joinedload(Offer.application)
    call = application.joinedload(Application.call)
    return (
        call.joinedload(Call.contact),
        call.joinedload(Call.programme),
        application.joinedload(Application.organisation),
        joinedload(Offer.cohort).joinedload(Cohort.manager),
        joinedload(Offer.agreement),
        joinedload(Offer.answered_by).load_only(Person.name),
    )


def latest_agreement(cohort_id: UUID) -> Agreement | None:
    """Return the agreement that companies sign now to join a cohort, if it is written."""
    statement = select(Agreement).where(Agreement.cohort_id == cohort_id)
    return db.session.scalar(statement.order_by(Agreement.number.desc()).limit(1))


def open_offers_of(cohort: Cohort) -> Sequence[Offer]:
    """Return the offers of places in a cohort that wait for an answer."""
    statement = select(Offer).where(Offer.cohort_id == cohort.id, Offer.state == OfferState.OPEN)
    return db.session.scalars(statement.order_by(Offer.id)).all()


def lock_open_offer(application: Application) -> Offer | None:
    """Return the offer that waits for the applicant's answer, if there is one, locked."""
    statement = select(Offer).where(
        Offer.application_id == application.id, Offer.state == OfferState.OPEN
    )
    fresh = statement.with_for_update(of=Offer).execution_options(populate_existing=True)
    return db.session.scalar(fresh)


def next_on_waiting_list(cohort_id: UUID) -> Application | None:
    """Return who is next on a cohort's waiting list; who has an offer by another call is last."""
    statement = (
        select(Application)
        .join(Application.call)
        .where(Call.cohort_id == cohort_id, Application.state == ApplicationState.WAITLISTED)
        .order_by(Application.organisation_id.in_(select_offered_companies(cohort_id)))
        .order_by(Application.waiting_rank, Application.submitted_at, Application.id)
        .limit(1)
    )
    return db.session.scalar(statement)


def select_offered_companies(cohort_id: UUID) -> Select[UUID]:
    """Select the companies for which a place in a cohort is held until they answer."""
    offered = aliased(Application)
    return (
        select(offered.organisation_id)
        .join(Offer, Offer.application_id == offered.id)
        .where(Offer.cohort_id == cohort_id, Offer.state == OfferState.OPEN)
    )


def select_promised_places() -> Select[int]:
    """Count the places that approved offers will take in a cohort once they are published."""
    return (
        select(func.count(ApplicationDecision.id))
        .join(ApplicationDecision.application)
        .join(Application.call)
        .where(ApplicationDecision.state == DecisionState.APPROVED)
        .where(ApplicationDecision.outcome == Outcome.OFFER, Call.cohort_id == Cohort.id)
        .correlate(Cohort)
    )


def promised_places(cohort_id: UUID) -> int:
    """Return how many places of a cohort approved offers will take once they are published."""
    promised = select_promised_places().scalar_subquery()
    return db.session.scalar(select(promised).where(Cohort.id == cohort_id)) or 0


def waiting_position(application: Application) -> int | None:
    """Count how many wait for a cohort up to this applicant; nothing for who does not wait."""
    if application.state is not ApplicationState.WAITLISTED:
        return None
    statement = (
        select(func.count(Application.id))
        .join(Application.call)
        .where(Call.cohort_id == application.call.cohort_id)
        .where(Application.state == ApplicationState.WAITLISTED)
        .where(Application.waiting_rank <= application.waiting_rank)
    )
    return db.session.execute(statement).scalar_one()


def waiting_rank_at(cohort_id: UUID, position: int) -> int | None:
    """Return the rank of whoever waits at a position, 1 being next, if so many wait."""
    statement = (
        select(Application.waiting_rank)
        .join(Application.call)
        .where(Call.cohort_id == cohort_id, Application.state == ApplicationState.WAITLISTED)
        .order_by(Application.waiting_rank)
        .offset(position - 1)
        .limit(1)
    )
    return db.session.scalar(statement)


def last_waiting_rank(cohort_id: UUID) -> int:
    """Return the last rank on a cohort's waiting list that is taken or kept, 0 without any."""
    statement = select(func.max(Application.waiting_rank)).join(Application.call)
    return db.session.scalar(statement.where(Call.cohort_id == cohort_id)) or 0


def offers_to_lapse(*, now: datetime) -> Sequence[UUID]:
    """Return the open offers whose time and grace period are up, for jobs."""
    is_over = Offer.expires_at <= now - GRACE_PERIOD
    statement = select(Offer.id).where(Offer.state == OfferState.OPEN, is_over)
    return db.session.scalars(statement.order_by(Offer.expires_at, Offer.id).limit(AT_ONCE)).all()


def offers_to_remind(*, now: datetime) -> Sequence[UUID]:
    """Return the open offers that may have a reminder due, for jobs."""
    nearest, farthest = OFFER_REMINDERS
    sent = select(Reminder.id).where(Reminder.subject_id == Offer.id)
    last_day = Offer.expires_at <= now + nearest[1]
    unsent = or_(
        last_day & ~sent.where(Reminder.rule == nearest[0]).exists(),
        ~last_day & ~sent.where(Reminder.rule == farthest[0]).exists(),
    )
    statement = select(Offer.id).where(
        Offer.state == OfferState.OPEN,
        Offer.expires_at > now,
        Offer.expires_at <= now + farthest[1],
        unsent,
    )
    return db.session.scalars(statement.order_by(Offer.expires_at, Offer.id).limit(AT_ONCE)).all()


def any_offer(id: UUID) -> Offer:
    """Return an offer without a permission check, for jobs."""
    return require_found(
        db.session.scalar(
            select(Offer).where(Offer.id == id).options(*with_application_and_cohort())
        )
    )


def was_taken_in_late() -> ColumnElement[bool]:
    """Return what is true of a company's last application, if a place followed its lapsed offer."""
    place = exists().where(
        Participation.cohort_id == Call.cohort_id,
        Participation.organisation_id == Application.organisation_id,
        Participation.application_id.is_(None),
    )
    later, its_call = aliased(Application), aliased(Call)
    applied_again = exists().where(
        later.organisation_id == Application.organisation_id,
        later.submitted_at > Application.submitted_at,
        later.call_id == its_call.id,
        its_call.cohort_id == Call.cohort_id,
    )
    return (Application.state == ApplicationState.OFFER_LAPSED) & place & ~applied_again
