"""What is looked up of cohorts: the companies in them, who waits, and whether places add up."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Row, and_, case, exists, func, or_, select
from sqlalchemy.orm import joinedload, raiseload
from sqlalchemy.orm.interfaces import ORMOption

from portal.aid.queries.accounts import has_known_worth
from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Agreement,
    AidEntry,
    Application,
    ApplicationState,
    Attendance,
    AuditEvent,
    Call,
    Cohort,
    FigureMoment,
    FigureRequest,
    Mentoring,
    MentorSession,
    Milestone,
    MilestoneState,
    Offer,
    OfferState,
    Organisation,
    Participation,
    ParticipationState,
    Person,
    ResultRow,
    StartCheck,
)
from portal.platform.organisations import (
    people_or_representatives,
    people_who_bind,
)
from portal.platform.paging import Order, PageOfRows, page
from portal.programmes.audit_actions import CohortAction
from portal.programmes.queries.offers import select_offered_companies
from portal.programmes.rules.cohorts import IN_A_PLACE, LEFT, PRESENT, is_for_the_record


def cohort(id: UUID, *, actor: Actor) -> Cohort:
    """Return a cohort to staff, and to its companies also when archived. Raises Missing."""
    mine = Participation.visible_to(actor).where(Participation.cohort_id == Cohort.id)
    seen = mine.with_only_columns(Participation.id).exists()
    visible = Cohort.visible_to(actor) if sees_all(actor) else select(Cohort).where(seen)
    statement = visible.where(Cohort.id == id)
    whole = statement.options(joinedload(Cohort.programme), joinedload(Cohort.manager))
    return require_found(db.session.scalar(whole))


def sees_all(actor: Actor) -> bool:
    """Tell whether somebody sees every company of every cohort."""
    return Participation.visible_to(actor).whereclause is None


def companies(cohort: Cohort, *, mark: str | None, actor: Actor) -> PageOfRows:
    """Return one page of a cohort's companies that this person may see, by name."""
    rows = (
        Participation.visible_to(actor)
        .where(Participation.cohort_id == cohort.id)
        .join(Participation.organisation)
        .outerjoin(Participation.responsible)
        .with_only_columns(
            Participation.id, Participation.state, Participation.joined_on, Participation.left_on,
            Organisation.display_name, Organisation.name_key, Organisation.slug,
            Person.name.label("responsible"),
        )
    )  # fmt: skip
    return page(rows, Order(Organisation.name_key, Participation.id), mark)


def other_companies(cohort: Cohort, *, actor: Actor) -> Sequence[Row[str, str]]:
    """Return the names of the other companies in a cohort that this person may see."""
    statement = (
        Organisation.visible_to(actor)
        .join(Participation, Participation.organisation_id == Organisation.id)
        .where(Participation.cohort_id == cohort.id, Participation.state.in_(IN_A_PLACE))
        .where(Organisation.id.not_in(actor.organisation_ids))
        .with_only_columns(Organisation.display_name, Organisation.slug)
        .order_by(Organisation.name_key, Organisation.id)
        .limit(1000)
    )
    return db.session.execute(statement).all()


def milestones_of(ids: Sequence[UUID], *, actor: Actor) -> Mapping[UUID, Sequence[Milestone]]:
    """Return the milestones of these companies, by company."""
    milestones = Milestone.visible_to(actor).where(Milestone.participation_id.in_(ids))
    in_order = milestones.order_by(Milestone.due_on, Milestone.id).limit(1000)
    by_company: dict[UUID, list[Milestone]] = {id: [] for id in ids}
    for milestone in db.session.scalars(in_order):
        by_company[milestone.participation_id].append(milestone)
    return by_company


def waiting_applications(cohort: Cohort, *, actor: Actor) -> Sequence[ResultRow]:
    """Return who was offered a place and who waits for one, the next first: one statement.

    One that a conflict keeps from the reader has no name, and stays so that the order is true.
    """
    is_visible = Application.id.in_(
        Application.visible_to(actor).with_only_columns(Application.id).correlate(None)
    )
    states = (ApplicationState.OFFERED, ApplicationState.WAITLISTED)
    is_open = and_(Offer.application_id == Application.id, Offer.state == OfferState.OPEN)
    statement = (
        select(Application)
        .join(Application.call)
        .outerjoin(Offer, is_open)
        .where(Call.cohort_id == cohort.id, Application.state.in_(states))
        .with_only_columns(
            case((is_visible, Application.applicant_name)).label("applicant_name"),
            Application.id, Application.state,
            Application.waiting_rank, Application.organisation_id, Call.zone, Offer.expires_at,
        )
        .order_by(Application.waiting_rank, Application.submitted_at, Application.id)
    )  # fmt: skip
    return db.session.execute(statement).all()


def participation(id: UUID, *, actor: Actor) -> Participation:
    """Return how a company takes part, with its cohort. Raises Missing otherwise."""
    statement = Participation.visible_to(actor).where(Participation.id == id)
    return require_found(db.session.scalar(statement.options(*with_cohort_and_company())))


def participation_to_show(id: UUID, *, actor: Actor) -> Participation:
    """Return a participation with what was signed, for its page: deeds read that under a lock."""
    statement = Participation.visible_to(actor).where(Participation.id == id)
    offers = joinedload(Participation.application).joinedload(Application.offers)
    whole = statement.options(*with_cohort_and_company(), offers.joinedload(Offer.agreement))
    return require_found(db.session.scalars(whole).unique().one_or_none())


def places_of(organisation: Organisation, *, actor: Actor) -> Sequence[ResultRow]:
    """Return how a company takes or took part in cohorts, the latest first."""
    statement = (
        Participation.visible_to(actor)
        .with_only_columns(Participation.id, Participation.state, Cohort.name_en, Cohort.name_nb)
        .join(Participation.cohort)
        .where(Participation.organisation_id == organisation.id)
        .order_by(Cohort.starts_on.desc(), Participation.id)
    )
    return db.session.execute(statement.limit(50)).all()


def why_it_joined(participation: Participation) -> str:
    """Return why a company was taken in without an application; its row says why it ended."""
    statement = select(AuditEvent.note).where(
        AuditEvent.subject_type == Participation.__tablename__,
        AuditEvent.subject_id == participation.id,
        AuditEvent.action == CohortAction.JOINED.value,
    )
    return db.session.scalar(statement.order_by(AuditEvent.seq).limit(1)) or ""


def people_to_sign(participation: Participation, *, now: datetime) -> Sequence[Person]:
    """Return who can sign the agreement of a company, while it has one that nobody has signed."""
    if not participation.agreement_id or participation.signed_at or participation.left_on:
        return ()
    return people_who_bind(participation.organisation_id, now=now)


def with_cohort_and_company() -> Sequence[ORMOption]:
    """Return how a participation is loaded with its cohort, company and responsible person."""
    cohort = joinedload(Participation.cohort)
    return (
        cohort.joinedload(Cohort.programme),
        cohort.joinedload(Cohort.manager),
        joinedload(Participation.organisation),
        joinedload(Participation.responsible),
        joinedload(Participation.next_programme),
        joinedload(Participation.application),
    )


@dataclass(frozen=True)
class ParticipationMove:
    """A participation and the move that somebody asks for."""

    participation: Participation
    move: str

    @property
    def organisation_id(self) -> UUID:
        """Whose participation it is: policies ask for it."""
        return self.participation.organisation_id


def participation_to_move(id: UUID, move: str, *, actor: Actor) -> ParticipationMove:
    """Return a participation with the move that its address names. Raises Missing otherwise."""
    return ParticipationMove(participation(id, actor=actor), move)


def milestones(participation: Participation, *, actor: Actor) -> Sequence[Milestone]:
    """Return a company's milestones in order of their days, with their owners."""
    statement = Milestone.visible_to(actor).where(Milestone.participation_id == participation.id)
    owner = joinedload(Milestone.owner).load_only(Person.name)
    order = statement.order_by(Milestone.due_on, Milestone.id)
    return db.session.scalars(order.options(owner, raiseload("*"))).all()


def company_to_notify(participation: Participation, *, now: datetime) -> Sequence[Person]:
    """Return who hears about a company's part in a cohort: the responsible, else who binds it."""
    id, responsible = participation.organisation_id, Person.id == participation.responsible_id
    return people_or_representatives(id, responsible, now=now)


def lock_cohort(id: UUID) -> Cohort:
    """Return a cohort, locked: whoever changes its waiting list goes through here."""
    statement = select(Cohort).where(Cohort.id == id).with_for_update()
    return require_found(db.session.scalar(statement.execution_options(populate_existing=True)))


def lock_participation(application: Application) -> Participation | None:
    """Return how the applicant takes part, if it does, locked."""
    statement = select(Participation).where(Participation.application_id == application.id)
    locked = statement.options(*with_cohort_and_company()).with_for_update(of=Participation)
    return db.session.scalar(locked.execution_options(populate_existing=True))


def lock_waiting_applications(cohort_id: UUID, organisation_id: UUID) -> Sequence[Application]:
    """Return the applications by which a company waits for a place in a cohort, locked.

    The one that is next stands first. There may be one for each call.
    """
    calls = select(Call.id).where(Call.cohort_id == cohort_id)
    statement = select(Application).where(
        Application.call_id.in_(calls),
        Application.organisation_id == organisation_id,
        Application.state == ApplicationState.WAITLISTED,
    )
    in_order = statement.order_by(Application.waiting_rank).with_for_update(of=Application)
    return db.session.scalars(in_order.execution_options(populate_existing=True)).all()


def lock_applications_that_waited(participation: Participation) -> Sequence[Application]:
    """Return the applications that keep a company's places on the waiting list, locked."""
    calls = select(Call.id).where(Call.cohort_id == participation.cohort_id)
    statement = select(Application).where(
        Application.call_id.in_(calls),
        Application.organisation_id == participation.organisation_id,
        Application.state.in_((ApplicationState.ACCEPTED, ApplicationState.PLACED_OTHERWISE)),
        Application.waiting_rank.is_not(None),
        Application.cleared_at.is_(None),
    )
    in_order = statement.order_by(Application.waiting_rank).with_for_update(of=Application)
    return db.session.scalars(in_order.execution_options(populate_existing=True)).all()


def earlier_place(application: Application) -> Participation | None:
    """Return the place that an applicant had before in the cohort for which it applies."""
    statement = select(Participation).where(
        Participation.cohort_id == application.call.cohort_id,
        Participation.organisation_id == application.organisation_id,
    )
    return db.session.scalar(statement)


def is_untouched(participation: Participation) -> bool:
    """Tell whether a company came without an application, and nothing happened since."""
    new = participation.state is ParticipationState.ONBOARDING and not participation.signed_at
    if not new or participation.application_id or participation.desk_months:
        return False
    milestones = exists().where(
        Milestone.participation_id == participation.id, Milestone.state != MilestoneState.PLANNED
    )
    aid = exists().where(AidEntry.about_id == participation.id)
    figures = exists().where(  # that the portal asked for them is nobody's doing
        FigureRequest.participation_id == participation.id,
        or_(FigureRequest.answered_at.is_not(None), FigureRequest.values.any()),
    )
    came = exists().where(Attendance.participation_id == participation.id, Attendance.came)
    traces = (StartCheck, Mentoring, MentorSession)
    others = [exists().where(each.participation_id == participation.id) for each in traces]
    return not db.session.scalar(select(or_(milestones, aid, figures, came, *others)))


def has_left(cohort_id: UUID, organisation_id: UUID) -> bool:
    """Tell whether a company left a cohort before its end."""
    statement = exists().where(
        Participation.cohort_id == cohort_id,
        Participation.organisation_id == organisation_id,
        Participation.state.in_(LEFT),
    )
    return bool(db.session.scalar(select(statement)))


def takes_part_already(cohort_id: UUID, organisation_id: UUID) -> bool:
    """Tell whether a company is in a cohort or was."""
    statement = exists().where(
        Participation.cohort_id == cohort_id, Participation.organisation_id == organisation_id
    )
    return bool(db.session.scalar(select(statement)))


def companies_asked_for_final_figures(cohort: Cohort) -> Sequence[Participation]:
    """Return the companies that take part still and were asked for their figures of the end."""
    has_request = exists().where(
        FigureRequest.participation_id == Participation.id, FigureRequest.moment == FigureMoment.END
    )
    statement = select(Participation).where(
        Participation.cohort_id == cohort.id, Participation.state.in_(PRESENT), has_request
    )
    return db.session.scalars(statement.order_by(Participation.id)).all()


def nothing_to_sign(cohort: Cohort, *which: ColumnElement[bool]) -> Sequence[Participation]:
    """Return the companies that came without an offer before the agreement was written.

    Where staff entered what a place was worth, nothing is left to sign, nor in a cohort that was
    entered only after its last day.
    """
    if is_for_the_record(cohort):
        return []
    signed = exists().where(
        Offer.application_id == Participation.application_id, Offer.state == OfferState.ACCEPTED
    )
    statement = select(Participation).where(
        Participation.cohort_id == cohort.id,
        Participation.state.in_(PRESENT),
        Participation.agreement_id.is_(None),
        ~signed,
        ~has_known_worth(),
        *which,
    )
    return db.session.scalars(statement).all()


def waits_for_agreement(participation: Participation) -> bool:
    """Tell whether a company that was taken in is to sign an agreement that is not written yet."""
    if participation.agreement_id or participation.application_id:
        return False
    cohort, is_new = participation.cohort, participation.state is ParticipationState.ONBOARDING
    unwritten = ~exists().where(Agreement.cohort_id == cohort.id)
    return is_new and bool(nothing_to_sign(cohort, Participation.id == participation.id, unwritten))


def cohorts_attended(organisation_id: UUID) -> Sequence[Cohort]:
    """Return the cohorts that a company is in now."""
    places = select(Participation.cohort_id).where(
        Participation.organisation_id == organisation_id, Participation.state.in_(PRESENT)
    )
    return db.session.scalars(select(Cohort).where(Cohort.id.in_(places)).order_by(Cohort.id)).all()


def present_companies(cohort: Cohort) -> Sequence[Participation]:
    """Return the companies that are in a cohort now."""
    statement = select(Participation).where(
        Participation.cohort_id == cohort.id, Participation.state.in_(PRESENT)
    )
    whole = statement.options(joinedload(Participation.organisation))
    return db.session.scalars(whole.order_by(Participation.id)).all()


def lock_unsigned_places(cohort: Cohort) -> Sequence[Participation]:
    """Return the companies that came without an offer and have not signed their agreement."""
    statement = select(Participation).where(
        Participation.cohort_id == cohort.id,
        Participation.state.in_(PRESENT),
        Participation.agreement_id.is_not(None),
        Participation.signed_at.is_(None),
    )
    whole = statement.options(
        joinedload(Participation.agreement), joinedload(Participation.organisation)
    )
    locked = whole.order_by(Participation.id).with_for_update(of=Participation)
    return db.session.scalars(locked).all()


def is_being_assessed(participation: Participation) -> bool:
    """Tell whether a company in a cohort has an application for it that awaits a decision."""
    undecided = exists().where(
        Application.call.has(Call.cohort_id == participation.cohort_id),
        Application.organisation_id == participation.organisation_id,
        Application.state.in_((ApplicationState.SUBMITTED, ApplicationState.IN_REVIEW)),
    )
    return bool(db.session.scalar(select(undecided)))


def has_open_offer(cohort_id: UUID, organisation_id: UUID) -> bool:
    """Tell whether a place in a cohort is held for a company until it answers."""
    return organisation_id in db.session.scalars(select_offered_companies(cohort_id)).all()


@dataclass(frozen=True)
class Miscount:
    """A cohort whose count of held places is not what its offers and companies add up to."""

    cohort_id: UUID
    held: int
    counted: int


def miscounts() -> Sequence[Miscount]:
    """Recount the held places of every cohort, and return mismatches. Normally empty."""
    offers = (
        select(func.count(Offer.id))
        .where(Offer.cohort_id == Cohort.id, Offer.state == OfferState.OPEN)
        .correlate(Cohort)
        .scalar_subquery()
    )
    companies = (
        select(func.count(Participation.id))
        .where(Participation.cohort_id == Cohort.id, Participation.state.in_(IN_A_PLACE))
        .correlate(Cohort)
        .scalar_subquery()
    )
    counted = (offers + companies).label("counted")
    statement = select(Cohort.id, Cohort.held, counted).where(Cohort.held != counted)
    return [Miscount(*row) for row in db.session.execute(statement.order_by(Cohort.id))]
