"""What is looked up of applications: by applicants, by staff, and by the portal when time is up."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, case, func, or_, select
from sqlalchemy.orm import joinedload, raiseload
from sqlalchemy.orm.interfaces import ORMOption

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    LIVE_STATES,
    Actor,
    Affiliation,
    Answer,
    AnySelect,
    Application,
    ApplicationDecision,
    ApplicationRevision,
    ApplicationState,
    Call,
    CallStage,
    CallState,
    DeadlineExtension,
    Offer,
    OfferState,
    Organisation,
    Outcome,
    Person,
    Programme,
    Reminder,
    Reopening,
)
from portal.models.members.people import is_notified
from portal.platform.auth.roles import in_force
from portal.platform.auth.who import actor_of
from portal.platform.organisations import BINDING, people_to_notify
from portal.platform.paging import Order, PageOfRows, page
from portal.programmes import policy
from portal.programmes.queries.interviews import has_time_to_choose
from portal.programmes.rules.answers import CORRECTED
from portal.programmes.rules.applications import (
    CORRECTION,
    GRACE_PERIOD,
    LAST_DAY,
    PAUSE,
    REMINDERS,
)

#: How many applications one run of a job deals with; the next goes on.
AT_ONCE = 500
#: Until when an application can be sent: for statements that join the call and the extension.
deadline = case(
    (DeadlineExtension.until > Call.closes_at, DeadlineExtension.until), else_=Call.closes_at
).label("closes_at")
#: The applicant's name, today's for a draft: for statements that join the organisation.
applicant = case(
    (Application.state == ApplicationState.DRAFT, Organisation.display_name),
    else_=Application.applicant_name,
).label("applicant_name")
#: Until when what was sent can be corrected: for statements that join the reopening as well.
correction_ends = case((Reopening.id.is_not(None), Reopening.until), else_=deadline.element)
sent_at = (
    select(func.max(ApplicationRevision.submitted_at))
    .where(ApplicationRevision.application_id == Application.id)
    .correlate(Application)
    .scalar_subquery()
)
#: What was sent, may be corrected, and has answers that were edited since.
is_being_corrected = and_(
    or_(
        and_(Application.state.in_(CORRECTED), Reopening.id.is_not(None)),
        and_(Application.state == ApplicationState.SUBMITTED, Call.state == CallState.PUBLISHED),
    ),
    select(Answer.id)
    .where(Answer.application_id == Application.id, Answer.edited_at > sent_at)
    .exists(),
)
correct_by = case((is_being_corrected, correction_ends)).label("correct_by")
#: The day by which an applicant hears: of its stage, where that has one.
promised_on = func.coalesce(
    select(CallStage.answer_on)
    .where(CallStage.id == Application.stage_id)
    .correlate_except(CallStage)
    .scalar_subquery(),
    Call.decision_on,
)
#: It got its answer, also if it is assessed once more: then it is never late.
was_answered = (
    select(ApplicationDecision.outcome != Outcome.ADVANCE)
    .where(ApplicationDecision.application_id == Application.id)
    .where(ApplicationDecision.published_at.is_not(None))
    .order_by(ApplicationDecision.published_at.desc())
    .limit(1)
    .correlate_except(ApplicationDecision)
    .scalar_subquery()
)
#: Until when staff wait for a correction that they asked for, and that nobody has sent.
asked_until = case(
    (and_(Application.state.in_(CORRECTED), sent_at < Reopening.created_at), Reopening.until)
).label("asked_until")


def own_applications(actor: Actor, *, mark: str | None) -> PageOfRows:
    """Return one page of the applications of one's own organisations, the newest first."""
    rows = with_open_offer(actor).with_only_columns(
        Application.id, Application.reference, Application.state, Application.submitted_at,
        applicant, Call.title_en, Call.title_nb, deadline, Call.zone,
        promised_on.label("decision_on"), Offer.expires_at, correct_by,
        was_answered.label("was_answered"),
    )  # fmt: skip
    return page(rows, Order(Application.id, Application.id, descending=True), mark)


def select_live_applications(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select the applications of one's own organisations that are not settled, for the desk."""
    if not actor.standings:
        return None
    unsettled = [state for state in LIVE_STATES if state is not ApplicationState.ACCEPTED]
    rows = with_open_offer(actor).with_only_columns(
        Application.id, Application.state.label("application_state"),
        Application.organisation_id, applicant, Application.submitted_at,
        Call.title_en, Call.title_nb, deadline, Call.zone, promised_on.label("decision_on"),
        Offer.expires_at, correct_by, asked_until, was_answered.label("was_answered"),
        has_time_to_choose(now=now).label("chooses_time"),
    )  # fmt: skip
    statement = rows.where(Application.state.in_(unsettled)).order_by(Application.id.desc())
    return statement.limit(20)


def with_open_offer(actor: Actor) -> Select[Application]:
    """Select the applications of one's own organisations with their calls and open offers."""
    open_offer = and_(Offer.application_id == Application.id, Offer.state == OfferState.OPEN)
    return (
        Application.visible_to(actor)
        .where(Application.organisation_id.in_(actor.organisation_ids))
        .join(Application.call)
        .join(Application.organisation)
        .outerjoin(Application.extension)
        .outerjoin(Application.reopening)
        .outerjoin(Offer, open_offer)
    )


def application_with_call(id: UUID, *, actor: Actor) -> Application:
    """Return an application with its call and organisation. Raises Missing otherwise."""
    statement = Application.visible_to(actor).where(Application.id == id)
    return require_found(
        db.session.scalar(statement.options(*call_and_organisation(), raiseload("*")))
    )


def application_with_history(id: UUID, *, actor: Actor) -> Application:
    """Return an application with what was sent, decided and offered. Raises Missing otherwise."""
    statement = Application.visible_to(actor).where(Application.id == id)
    decisions = joinedload(Application.decisions)  # seldom more than one or two
    history = (
        joinedload(Application.revisions).defer(ApplicationRevision.answers),
        joinedload(Application.offers),
        joinedload(Application.participation),
        decisions.joinedload(ApplicationDecision.prepared_by).load_only(Person.name),
        decisions.joinedload(ApplicationDecision.approved_by).load_only(Person.name),
    )
    whole = statement.options(*call_and_organisation(), *history)
    return require_found(db.session.scalars(whole).unique().one_or_none())


def call_and_organisation() -> Sequence[ORMOption]:
    """Return the loader options for what pages and mails show of an application."""
    call = joinedload(Application.call)
    return (
        call.joinedload(Call.contact).load_only(Person.name, Person.email, Person.language),
        call.joinedload(Call.cohort),
        call.joinedload(Call.programme).load_only(Programme.retention_months),
        joinedload(Application.organisation),
        joinedload(Application.stage),
        joinedload(Application.extension),
        joinedload(Application.reopening),
    )


def live_application(call: Call, organisation_id: UUID) -> Application | None:
    """Return an organisation's live application to a call, if any."""
    statement = select(Application).where(
        Application.call_id == call.id,
        Application.organisation_id == organisation_id,
        Application.state.in_(LIVE_STATES),
    )
    return db.session.scalar(statement)


def drafts_of(call: Call) -> Sequence[Application]:
    """Return all drafts of a call, without a permission check."""
    statement = select(Application).where(
        Application.call_id == call.id, Application.state == ApplicationState.DRAFT
    )
    for_letters = (joinedload(Application.organisation), joinedload(Application.extension))
    return db.session.scalars(statement.options(*for_letters).order_by(Application.id)).all()


def promised_days(call: Call) -> dict[Application, date]:
    """Return the applications of a call that wait for an answer, with their promised days."""
    waiting = (ApplicationState.SUBMITTED, ApplicationState.IN_REVIEW)
    statement = (
        select(Application, promised_on)
        .join(Application.call)
        .where(Application.call_id == call.id, Application.state.in_(waiting))
        .options(joinedload(Application.extension))
    )
    rows = db.session.execute(statement.order_by(Application.id))
    return {application: day for application, day in rows if day}


def applicants_to_notify(
    application: Application, *, writers: Collection[UUID] = (), now: datetime
) -> Sequence[Person]:
    """Return who hears about an application: those who bind the organisation, and who leads it.

    Of the organisation's people `writers` hear, too.
    """
    concerned: ColumnElement[bool] = or_(
        Affiliation.role.in_(BINDING), Person.id.in_({application.lead_id, *writers} - {None})
    )
    return people_to_notify(application.organisation_id, concerned, now=now)


def applicants_of_each(
    applications: Collection[Application], *, now: datetime
) -> Mapping[UUID, Sequence[Person]]:
    """Return `applicants_to_notify` by the id of each application: one statement for all."""
    if not applications:
        return {}
    companies: dict[UUID, list[tuple[Person, bool]]] = {
        each.organisation_id: [] for each in applications
    }
    binds, leads = Affiliation.role.in_(BINDING), {each.lead_id for each in applications} - {None}
    statement = (
        select(Affiliation.organisation_id, Person, binds)
        .join(Person, Person.id == Affiliation.person_id)
        .where(Affiliation.organisation_id.in_(companies), *in_force(Affiliation, now=now))
        .where(or_(binds, Person.id.in_(leads)), *is_notified())
        .order_by(Person.name_key, Person.id)
    )
    for id, person, is_binding in db.session.execute(statement):
        companies[id].append((person, is_binding))
    return {
        each.id: [
            person
            for person, is_binding in companies[each.organisation_id]
            if is_binding or person.id == each.lead_id
        ]
        for each in applications
    }


def may_see(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor may see an application, and so the files in it."""
    if actor is None:
        return False
    statement = Application.visible_to(actor).where(Application.id == id)
    return db.session.scalar(statement.with_only_columns(Application.id)) is not None


def still_assesses(person: Person, application: Application, *, now: datetime) -> bool:
    """Tell whether somebody of the team decides on an application, with no conflict in the way."""
    actor = actor_of(person, now=now)
    return policy.assesses_application(actor, application) and may_see(application.id, actor=actor)


def is_own(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether an application is of an organisation of this person's."""
    if actor is None:
        return False
    statement = select(Application.id).where(Application.id == id)
    own = statement.where(Application.organisation_id.in_(actor.organisation_ids))
    return db.session.scalar(own) is not None


def any_application(id: UUID) -> Application:
    """Return an application without a permission check, for jobs."""
    statement = select(Application).where(Application.id == id)
    return require_found(db.session.scalar(statement.options(*call_and_organisation())))


def drafts_to_lapse(*, now: datetime) -> Sequence[UUID]:
    """Return the drafts whose call is over, whoever they belong to, for jobs."""
    closed = or_(deadline <= now - GRACE_PERIOD, Call.state != CallState.PUBLISHED)
    statement = select(Application.id).join(Application.call).outerjoin(Application.extension)
    statement = statement.where(Application.state == ApplicationState.DRAFT, closed)
    return db.session.scalars(statement.order_by(Application.id).limit(AT_ONCE)).all()


def drafts_to_remind(*, now: datetime) -> Sequence[UUID]:
    """Return the drafts that may have a reminder due, for jobs."""
    nearest, farthest = REMINDERS[0], REMINDERS[-1]
    sent = select(Reminder.rule).where(Reminder.subject_id == Application.id)
    last_day = deadline <= now + nearest[1]
    unsent = or_(
        and_(last_day, ~sent.where(Reminder.rule == nearest[0]).exists()),
        and_(~last_day, ~sent.where(Reminder.rule == farthest[0]).exists()),
    )
    statement = (
        select(Application.id)
        .join(Application.call)
        .outerjoin(Application.extension)
        .where(Application.state == ApplicationState.DRAFT, Call.state == CallState.PUBLISHED)
        .where(Call.opens_at <= now, deadline > now)
        .where(deadline <= now + farthest[1], unsent)
    )
    return db.session.scalars(statement.order_by(Application.id).limit(AT_ONCE)).all()


def corrections_to_remind(*, now: datetime) -> Sequence[UUID]:
    """Return what was sent and may have changes that are not, for jobs."""
    answers = select(Answer.id).where(Answer.application_id == Application.id)
    reminded = select(Reminder.id).where(
        Reminder.subject_id == Application.id, Reminder.rule == CORRECTION
    )
    ends = correction_ends
    statement = (
        select(Application.id)
        .join(Application.call)
        .outerjoin(Application.extension)
        .outerjoin(Application.reopening)
        .where(is_being_corrected, ends > now, ends <= now + LAST_DAY, ~reminded.exists())
        .where(or_(ends <= now + PAUSE, ~answers.where(Answer.edited_at > now - PAUSE).exists()))
    )
    return db.session.scalars(statement.order_by(Application.id).limit(AT_ONCE)).all()
