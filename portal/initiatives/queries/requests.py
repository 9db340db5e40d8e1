"""Requests for help: as the company and those who answer read them, and on their desks."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Row,
    Select,
    SQLColumnExpression,
    Subquery,
    and_,
    case,
    cast,
    exists,
    func,
    literal,
    null,
    or_,
    select,
    union_all,
)
from sqlalchemy.orm import joinedload

from portal.aid.queries.ledger import (
    counted_with,
    counted_with_each,
    entries_about,
    programme_team,
    without_history,
)
from portal.core.errors import require_found
from portal.extensions import db
from portal.initiatives import policy, rules
from portal.initiatives.audit_actions import HelpAction
from portal.models import (
    OPEN_HELP,
    Actor,
    Affiliation,
    AidHistory,
    AnySelect,
    AuditEvent,
    CatalogueItem,
    HelpMessage,
    HelpRequest,
    HelpState,
    Initiative,
    InitiativeContract,
    InitiativePartner,
    InitiativePerson,
    InitiativeRole,
    InitiativeState,
    Organisation,
    Person,
    ResultRow,
)
from portal.models.members.addresses import is_reachable
from portal.models.members.people import is_notified
from portal.platform.auth.roles import select_insiders
from portal.platform.cluster import day_of
from portal.platform.organisations import (
    people_or_representatives,
)
from portal.platform.paging import Order, PageOfRows, page

NEWEST = Order(HelpRequest.created_at, HelpRequest.id, descending=True)
#: What is about to end is on the desk for so long, and what was delivered waits for its rating.
ENDS_SOON, RATED_WITHIN = timedelta(days=60), timedelta(days=30)
#: A company that neither answers a question nor takes an offer is asked about after so long.
SILENT = timedelta(days=14)
ON_DESK = 30
#: The same request within this time counts as a duplicate submission.
SENT_AGAIN = timedelta(hours=1)
CONTRACT, ASKED_BY_US, ASKED_OF_US = "contract", "ours", "theirs"


@dataclass(frozen=True, kw_only=True)
class RequestedHelp:
    """What a company asks for: how much, for what, and which version of the offer it read."""

    quantity: int
    text: str
    seen_version: int | None = None


@dataclass(frozen=True, kw_only=True)
class RequestFilter:
    """Which requests somebody wants to see: those that are open, or all in one state."""

    state: HelpState | None = None
    is_open: bool = False

    @classmethod
    def from_address(cls, args: Mapping[str, str]) -> "RequestFilter":
        """Read a filter from query arguments; unknown values are ignored."""
        states = {state.value: state for state in HelpState}
        value = args.get("state", "")
        return cls(state=states.get(value), is_open=value == "open")

    def to_address(self) -> dict[str, str]:
        """Return the filter as query arguments."""
        state = self.state.value if self.state else "open" if self.is_open else ""
        return {"state": state} if state else {}


def help_requests(filters: RequestFilter, mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of the requests that a person may see, the newest first."""
    query = HelpRequest.visible_to(actor).options(
        joinedload(HelpRequest.item), joinedload(HelpRequest.organisation)
    )
    if filters.state:
        query = query.where(HelpRequest.state == filters.state)
    elif filters.is_open:
        query = query.where(HelpRequest.state.in_(OPEN_HELP))
    return page(query, NEWEST, mark)


def help_request(id: UUID, *, actor: Actor) -> HelpRequest:
    """Find a request with the company and those who are asked. Raises Missing."""
    item = joinedload(HelpRequest.item)
    whole = (
        item.joinedload(CatalogueItem.initiative).selectinload(Initiative.team),
        item.joinedload(CatalogueItem.scheme),
        joinedload(HelpRequest.organisation),
        joinedload(HelpRequest.asked_by),
    )
    query = HelpRequest.visible_to(actor).where(HelpRequest.id == id)
    return require_found(db.session.scalar(query.options(*whole)))


def same_request(
    item: CatalogueItem,
    organisation: Organisation,
    requested: RequestedHelp,
    *,
    actor: Actor,
    now: datetime,
) -> HelpRequest | None:
    """Return what the same person asked for a moment ago with the same words, if it is open."""
    query = select(HelpRequest).where(
        HelpRequest.organisation_id == organisation.id,
        HelpRequest.created_at > now - SENT_AGAIN,
        HelpRequest.item_id == item.id,
        HelpRequest.asked_by_id == actor.id,
        HelpRequest.quantity == requested.quantity,
        HelpRequest.wish == requested.text,
        HelpRequest.state.in_(OPEN_HELP),
    )
    return db.session.scalar(query.limit(1))


def messages(request: HelpRequest) -> Sequence[Row[bool, str, datetime, str]]:
    """Return what both sides wrote to each other, the oldest first."""
    query = (
        select(
            HelpMessage.from_us, HelpMessage.text, HelpMessage.created_at.label("at"), Person.name
        )
        .join(HelpMessage.author)
        .where(HelpMessage.request_id == request.id)
    )
    latest = query.order_by(HelpMessage.created_at.desc(), HelpMessage.id.desc())
    return db.session.execute(latest.limit(500)).all()[::-1]  # of too many, the oldest go


def aid_left(request: HelpRequest) -> int | None:
    """Return the aid of a request in øre: once it is granted, what the ledger has left of it."""
    entries = entries_about(request) if request.aid_ore and request.agreed else ()
    return sum(entry.amount for entry in entries) if entries else request.aid_ore


def select_moments_noted(request: HelpRequest) -> Select[datetime]:
    """Select each moment at which a delivery was noted or put right."""
    return select(AuditEvent.at).where(
        AuditEvent.subject_type == request.__tablename__,
        AuditEvent.subject_id == request.id,
        AuditEvent.action.in_((HelpAction.DELIVERED.value, HelpAction.CORRECTED.value)),
    )


def moments_noted(request: HelpRequest) -> tuple[datetime, ...]:
    """Return each moment at which a delivery was noted or put right."""
    return tuple(db.session.scalars(select_moments_noted(request)))


def noted_between(request: HelpRequest) -> tuple[datetime | None, datetime | None]:
    """Return when the delivery that counts was noted, and when it was last put right or noted."""
    delivered_at = func.max(AuditEvent.at).filter(AuditEvent.action == HelpAction.DELIVERED.value)
    query = select_moments_noted(request).with_only_columns(delivered_at, func.max(AuditEvent.at))
    first, last = db.session.execute(query).one()
    return first, last


def can_be_corrected(request: HelpRequest, *, now: datetime) -> bool:
    """Tell whether staff may still put right how much a company got."""
    is_done = request.state is HelpState.DELIVERED
    return is_done and rules.can_be_corrected(request, noted_between(request)[0], now=now)


def unknown_aid(request: HelpRequest, *, today: date) -> Organisation | None:
    """Return whose earlier aid the office still has to confirm before anybody can say yes."""
    waits = request.state in (HelpState.ASKED, HelpState.QUESTIONED)
    if not (waits and rules.aid_of(request, 1)):
        return None
    return next(iter(without_history(counted_with(request.organisation_id, on=today))), None)


def contact_about(request: HelpRequest, *, now: datetime) -> Person | None:
    """Return whom the company can write to about what it was promised, or is said to have got.

    That is who said yes, or another who answers it where they do so no more.
    """
    is_unrated = request.state is HelpState.DELIVERED and request.rating is None
    if request.state not in (HelpState.OFFERED, HelpState.AGREED) and not is_unrated:
        return None
    approvers = select(AuditEvent.actor_id).where(
        AuditEvent.subject_type == request.__tablename__,
        AuditEvent.subject_id == request.id,
        AuditEvent.action.in_((HelpAction.AGREED.value, HelpAction.OFFERED.value)),
    )
    id = db.session.scalar(approvers.order_by(AuditEvent.at.desc()).limit(1))
    team = programme_team(outside=request.organisation_id, now=now)
    people = [*people_who_answer(request, now=now), *team]
    return next((person for person in people if person.id == id), next(iter(people), None))


def company_contact(request: HelpRequest, *, now: datetime) -> Person | None:
    """Return whom those who answer can write to in the company, unless the request is over."""
    if request.state in (HelpState.DELIVERED, HelpState.WITHDRAWN):
        return None
    return next(iter(people_who_asked(request, now=now)), None)


def last_answer(request: HelpRequest) -> AuditEvent | None:
    """Return by whom and when a request was answered last, or withdrawn."""
    answers = (
        HelpAction.AGREED.value, HelpAction.OFFERED.value, HelpAction.QUESTIONED.value,
        HelpAction.DECLINED.value, HelpAction.CALLED_OFF.value, HelpAction.WITHDRAWN.value,
    )  # fmt: skip
    query = select(AuditEvent).where(
        AuditEvent.subject_type == request.__tablename__,
        AuditEvent.subject_id == request.id,
        AuditEvent.action.in_(answers),
    )
    return db.session.scalar(query.order_by(AuditEvent.seq.desc()).limit(1))


def latest_help(organisation_id: UUID) -> Sequence[HelpRequest]:
    """Return the last that an organisation was promised or given."""
    query = select(HelpRequest).where(
        HelpRequest.organisation_id == organisation_id,
        HelpRequest.state.in_((HelpState.AGREED, HelpState.DELIVERED)),
    )
    item = joinedload(HelpRequest.item).joinedload(CatalogueItem.initiative)
    newest = query.order_by(HelpRequest.created_at.desc(), HelpRequest.id.desc())
    return db.session.scalars(newest.options(item).limit(5)).all()


def has_requests(initiative: Initiative, states: Collection[HelpState] = tuple(HelpState)) -> bool:
    """Tell whether somebody asked an initiative for something, and how far that is."""
    query = (
        select(HelpRequest.id)
        .join(HelpRequest.item)
        .where(CatalogueItem.initiative_id == initiative.id, HelpRequest.state.in_(states))
    )
    return db.session.scalar(query.limit(1)) is not None


def may_answer(
    initiative_id: UUID | SQLColumnExpression[UUID | None],
    organisation_id: UUID | SQLColumnExpression[UUID | None],
    *,
    now: datetime,
) -> tuple[ColumnElement[bool], ...]:
    """Return the condition for people of an initiative who do not belong to whoever asks it."""
    own = (
        select_insiders(Affiliation.id, now=now)
        .where(Affiliation.person_id == InitiativePerson.person_id)
        .where(Organisation.id == organisation_id)
        .correlate(InitiativePerson, HelpRequest)  # also what lies further out than the person
        .exists()
    )
    return (
        InitiativePerson.initiative_id == initiative_id, InitiativePerson.ended_at.is_(None), ~own
    )  # fmt: skip


def people_who_answer(request: HelpRequest, *, now: datetime) -> Sequence[Person]:
    """Return who is told of a request: the people of the initiative, else the programme team."""
    if request.item.initiative_id is None:
        return programme_team(outside=request.organisation_id, now=now)
    works = select(InitiativePerson.person_id).where(
        *may_answer(request.item.initiative_id, request.organisation_id, now=now)
    )
    query = select(Person).where(Person.id.in_(works), *is_notified(), is_reachable())
    return db.session.scalars(query.order_by(Person.id).limit(50)).all() or programme_team(
        outside=request.organisation_id, now=now
    )


def is_answered_by_nobody(request: HelpRequest, *, now: datetime) -> bool:
    """Tell whether everybody who could answer belongs to the company that asks."""
    return request.state is HelpState.ASKED and not people_who_answer(request, now=now)


def people_who_lead(initiative: Initiative, *, now: datetime) -> Sequence[Person]:
    """Return who looks after an initiative: those who lead it, else the programme team."""
    leads = select(InitiativePerson.person_id).where(
        InitiativePerson.initiative_id == initiative.id,
        InitiativePerson.ended_at.is_(None),
        InitiativePerson.role == InitiativeRole.LEAD,
    )
    query = select(Person).where(Person.id.in_(leads), *is_notified(), is_reachable())
    return db.session.scalars(query.order_by(Person.id).limit(50)).all() or programme_team(now=now)


def people_who_work_on(request: HelpRequest, *, now: datetime) -> Sequence[Person]:
    """Return who answers a request, and the company's contact about it if that is somebody else."""
    people, contact = people_who_answer(request, now=now), contact_about(request, now=now)
    return people if contact is None or contact in people else [*people, contact]


def people_who_asked(request: HelpRequest, *, now: datetime) -> Sequence[Person]:
    """Return who hears of an answer: whoever asked, or those who bind the company they left."""
    whoever = Affiliation.person_id == (request.asked_by.merged_into_id or request.asked_by_id)
    return people_or_representatives(request.organisation_id, whoever, now=now)


def late_requests(*, today: date) -> Select[HelpRequest]:
    """Select the requests whose promised day has passed without an answer."""
    late = (HelpRequest.state == HelpState.ASKED, HelpRequest.due_on < today)
    return select(HelpRequest).where(*late).order_by(HelpRequest.id)


def ends_soon(*, today: date) -> ColumnElement[bool]:
    """Return the condition for a contract that ends soon, or did, and nobody said that it may.

    Nobody renews one with a partner that left, or of an initiative that is over, or one that was
    entered for the record after its end.
    """
    goes_on = (
        select(InitiativePartner.id)
        .join(InitiativePartner.initiative)
        .where(InitiativePartner.left_on.is_(None), Initiative.state != InitiativeState.ENDED)
    )
    ends_on = InitiativeContract.ends_on
    near = ends_on <= today + ENDS_SOON
    for_the_record = (ends_on < today) & (ends_on < day_of(InitiativeContract.created_at))
    unsaid = InitiativeContract.accepted.is_(False)
    return near & unsaid & ~for_the_record & InitiativeContract.partner_id.in_(goes_on)


def contracts_to_renew(*, today: date) -> Select[InitiativeContract]:
    """Select the contracts that end soon and of which nobody said that they may."""
    query = select(InitiativeContract).where(ends_soon(today=today))
    return query.order_by(InitiativeContract.id)


def desk_rows(*, actor: Actor, today: date, now: datetime) -> Sequence[ResultRow]:
    """Return what waits for a person, and what they wait for: one statement for all of it.

    What was agreed and is still to be delivered comes last, whatever there is no room for.
    """
    parts = [
        select_requests_to_handle(actor, today=today, now=now),
        ending_contracts(actor, today=today),
    ]
    if actor.organisation_ids:
        parts.append(select_own_open_requests(actor, today=today))
    lines = union_all(*parts).subquery()
    agreed_last = case((lines.c.state == HelpState.AGREED, 1), else_=0)
    query = select(lines).order_by(agreed_last, lines.c.due_on, lines.c.id)
    return db.session.execute(query.limit(ON_DESK)).all()


def request_lines(
    whose: str, unknown: ColumnElement[str] | None = None, *, actor: Actor
) -> AnySelect:
    """Select requests as a desk tells them, and whose earlier aid is `unknown`, if that matters."""
    return (
        HelpRequest.visible_to(actor)
        .join(HelpRequest.item)
        .join(HelpRequest.organisation)
        .with_only_columns(
            literal(whose).label("whose"), HelpRequest.id, HelpRequest.state,
            CatalogueItem.name_en, CatalogueItem.name_nb,
            Organisation.display_name.label("company"), HelpRequest.due_on,
            func.coalesce(
                HelpRequest.delivered_on, HelpRequest.agreed_on, HelpRequest.asked_on
            ).label("since"),
            (null() if unknown is None else unknown).label("unknown"),
            HelpRequest.organisation_id,
        )
    )  # fmt: skip


def select_requests_to_handle(actor: Actor, *, today: date, now: datetime) -> AnySelect:
    """Select what waits for an answer or for its delivery by this person, or for a silent company.

    The office finds its own there, that of initiatives without people who may answer, what others
    let wait for too long, and what waits for it to confirm earlier aid.
    """
    silent = is_silent(today=today, now=now)
    waits = and_(
        or_(HelpRequest.state.in_((HelpState.ASKED, HelpState.AGREED)), silent),
        actor.is_outside(HelpRequest.organisation_id),
    )
    mine = CatalogueItem.initiative_id.in_(InitiativePerson.initiatives_of(actor))
    unknown = select_unknown_aid(today=today)
    blocked = and_(HelpRequest.state == HelpState.ASKED, is_aid(), unknown.c.company.is_not(None))
    query = request_lines(ASKED_OF_US, case((blocked, unknown.c.company)), actor=actor)
    query = query.outerjoin(unknown, unknown.c.asks == HelpRequest.organisation_id)
    if not policy.programme_staff(actor):
        return query.where(waits, mine)
    late = and_(HelpRequest.state == HelpState.ASKED, HelpRequest.due_on < today)
    manned = exists().where(
        *may_answer(CatalogueItem.initiative_id, HelpRequest.organisation_id, now=now),
        Person.id == InitiativePerson.person_id,
        *is_notified(),
        is_reachable(),
    )
    return query.where(waits, or_(mine, ~manned, late, blocked))


def is_silent(*, today: date, now: datetime) -> ColumnElement[bool]:
    """Return the condition for a question or an offer that a company has left alone for long."""
    written_lately = exists().where(
        HelpMessage.request_id == HelpRequest.id, HelpMessage.created_at > now - SILENT
    )
    return and_(
        HelpRequest.state.in_((HelpState.QUESTIONED, HelpState.OFFERED)),
        func.coalesce(HelpRequest.agreed_on, HelpRequest.asked_on) <= today - SILENT,
        or_(HelpRequest.state == HelpState.OFFERED, ~written_lately),
    )


def select_unknown_aid(*, today: date) -> Subquery:
    """Select companies that get no yes before earlier aid is confirmed, and that of which company.

    It is that of the one that asks, or of one that counts together with it.
    """
    asks = HelpRequest.organisation_id
    waits = select(asks.label("asks"), asks.label("id")).join(HelpRequest.item)
    together = counted_with_each(
        waits.where(HelpRequest.state == HelpState.ASKED, is_aid()), on=today
    )
    has_history = exists().where(AidHistory.organisation_id == Organisation.id)
    query = select(together.c.asks, func.min(Organisation.display_name).label("company"))
    query = query.join(Organisation, Organisation.id == together.c.id)
    unknown = query.where(~has_history, Organisation.merged_into_id.is_(None))
    return unknown.group_by(together.c.asks).subquery()


def is_aid() -> ColumnElement[bool]:
    """Return the condition for a request for something that is worth more than it costs."""
    return CatalogueItem.worth_ore > func.coalesce(HelpRequest.price_ore, 0)


def select_own_open_requests(actor: Actor, *, today: date) -> AnySelect:
    """Select what this person's companies asked for and is not over for them."""
    noted_lately = exists().where(
        AuditEvent.subject_type == HelpRequest.__tablename__,
        AuditEvent.subject_id == HelpRequest.id,
        AuditEvent.action == HelpAction.DELIVERED.value,
        day_of(AuditEvent.at) >= today - RATED_WITHIN,
    )
    unrated = and_(
        HelpRequest.state == HelpState.DELIVERED,
        HelpRequest.rating.is_(None),
        or_(HelpRequest.delivered_on >= today - RATED_WITHIN, noted_lately),
    )
    return request_lines(ASKED_BY_US, actor=actor).where(
        HelpRequest.organisation_id.in_(actor.organisation_ids),
        or_(HelpRequest.state.in_(OPEN_HELP), unrated),
    )


def ending_contracts(actor: Actor, *, today: date) -> AnySelect:
    """Select the contracts that end soon and of which nobody said that they may."""
    name = func.coalesce(Organisation.display_name, InitiativePartner.name)
    return (
        InitiativeContract.visible_to(actor)
        .join(InitiativeContract.partner)
        .outerjoin(InitiativePartner.organisation)
        .where(ends_soon(today=today))
        .with_only_columns(
            literal(CONTRACT).label("whose"), InitiativeContract.id,
            cast(null(), HelpRequest.state.type).label("state"),
            InitiativeContract.title, InitiativeContract.title, name.label("company"),
            InitiativeContract.ends_on, InitiativeContract.starts_on.label("since"),
            null().label("unknown"), InitiativePartner.organisation_id,
        )
    )  # fmt: skip
