"""What is looked up of requests for figures: who is to be asked, and for what."""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, case, exists, func, or_, select
from sqlalchemy.orm import InstrumentedAttribute, Mapped, aliased, contains_eager, joinedload
from sqlalchemy.orm.interfaces import ORMOption

from portal.core.dates import months_after
from portal.core.errors import Missing, require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    AuditEvent,
    Call,
    Cohort,
    CohortState,
    CompanyFate,
    EmailAddress,
    Figure,
    FigureMoment,
    FigureRequest,
    FigureRequestState,
    MergeRecord,
    MergeState,
    Organisation,
    Participation,
    Person,
    PersonState,
    PlannedFigure,
    ResultRow,
)
from portal.models.programmes.cohorts import never_began
from portal.models.programmes.figures import is_withdrawn
from portal.models.programmes.words import TURNED_DOWN
from portal.platform import cluster, tokens
from portal.platform.auth.who import request_time
from portal.platform.cluster import today
from portal.platform.organisations import is_affiliated, people_of, people_who_bind
from portal.programmes.audit_actions import FigureAction
from portal.programmes.queries.portfolio_scope import is_forgotten
from portal.programmes.rules import figure_times as times
from portal.programmes.rules.figure_times import FigureTime, ParticipationPeriod

LaterRequest = aliased(FigureRequest)
#: The reminder that asks staff to call a company.
CALL = "figures-call"
#: How many requests one run of a job deals with; the next goes on.
AT_ONCE = 500
UNANSWERED = (FigureRequestState.OPEN, FigureRequestState.RETURNED)
HEX = re.compile(r"[0-9a-f]{32}")
#: Which reminders there are: one before the last day, one after it; again after a question.
RULES = {
    (FigureRequestState.OPEN, False): "figures-near",
    (FigureRequestState.OPEN, True): "figures-due",
    (FigureRequestState.RETURNED, False): "figures-again-near",
    (FigureRequestState.RETURNED, True): "figures-again-due",
}

Plans = Mapping[UUID, Sequence[PlannedFigure]]


def with_company() -> Sequence[ORMOption]:
    """Return how a request is loaded with its company, and why it is asked."""
    place = joinedload(FigureRequest.participation)
    application = joinedload(FigureRequest.application)
    return (
        joinedload(FigureRequest.organisation),
        joinedload(FigureRequest.contact),
        place.joinedload(Participation.cohort).joinedload(Cohort.manager),
        application.joinedload(Application.call),
    )


def select_request(id: UUID, *, actor: Actor) -> Select[FigureRequest]:
    """Select a request for figures that this person may see."""
    return FigureRequest.visible_to(actor).where(
        FigureRequest.id == id, ~FigureRequest.application.has(is_forgotten())
    )


def figure_request(id: UUID, *, actor: Actor) -> FigureRequest:
    """Return a request without its values, which deeds read under the lock. Raises Missing."""
    statement = select_request(id, actor=actor)
    return require_found(db.session.scalar(statement.options(*with_company())))


def load_with_values(statement: Select[FigureRequest]) -> FigureRequest:
    """Return the request that a statement selects, with what was told. Raises Missing."""
    whole = statement.options(*with_company(), joinedload(FigureRequest.values))
    return require_found(db.session.scalars(whole).unique().one_or_none())


def source_of_answer(request: FigureRequest) -> str:
    """Return the source of the last answer, if staff entered it."""
    notes = select(AuditEvent.note).where(
        AuditEvent.subject_type == FigureRequest.__tablename__,
        AuditEvent.subject_id == request.id,
        AuditEvent.action == FigureAction.ENTERED.value,
        AuditEvent.at == request.answered_at,
    )
    return db.session.scalar(notes.order_by(AuditEvent.seq.desc()).limit(1)) or ""


@dataclass(frozen=True)
class RequestMove:
    """A request for figures and the move that somebody asks for."""

    request: FigureRequest
    move: str

    @property
    def organisation_id(self) -> UUID:
        """Whose figures they are: policies ask for it."""
        return self.request.organisation_id


def request_to_move(id: UUID, move: str, *, actor: Actor) -> RequestMove:
    """Return a request with the move that its address names. Raises Missing otherwise."""
    return RequestMove(figure_request(id, actor=actor), move)


def any_request(id: UUID) -> FigureRequest:
    """Return a request for figures without a check of visibility: for jobs."""
    statement = select(FigureRequest).where(FigureRequest.id == id)
    return require_found(db.session.scalar(statement.options(*with_company())))


def link_purposes(request: FigureRequest) -> Iterator[str]:
    """Yield the signing purposes of a request's links: the contact's, then each colleague's."""
    yield f"figures:{request.contact_id}"
    for address in request.contact_email.split():
        yield f"figures:{address}"


def link_token(request: FigureRequest, *, to_colleague: bool = False) -> str:
    """Return the signed token of a request's link: the contact's, or the last colleague's."""
    purpose = list(link_purposes(request))[-1 if to_colleague else 0]
    return tokens.sign_id(request.id, purpose=purpose)


def holders_of(token: str, request: FigureRequest) -> Sequence[str]:
    """Return the address of the colleague whose link a token is, if it is of one."""
    _of_contact, *purposes = link_purposes(request)
    links = zip(request.contact_email.split(), purposes, strict=True)
    return [address for address, purpose in links if tokens.is_signed(token, purpose=purpose)]


def representative_purpose(person: Person) -> str:
    """Return the signing purpose of a link that one of several representatives gets."""
    return f"figures:representative:{person.id}"


def representative_token(request: FigureRequest, person: Person) -> str:
    """Return the signed token of a link that works while somebody represents the company."""
    return tokens.sign_id(request.id, purpose=representative_purpose(person))


def own_purpose(person_id: UUID) -> str:
    """Return the signing purpose of the link that pages show to somebody of the company."""
    return f"figures:own:{person_id}"


def own_token(request_id: UUID, *, actor: Actor) -> str:
    """Return the signed token that pages show: it works while their reader is of the company."""
    return tokens.sign_id(request_id, purpose=own_purpose(actor.id))


def is_blocked_address(address: str) -> bool:
    """Tell whether an address is that of a blocked account."""
    blocked = exists().where(
        EmailAddress.address == address,
        EmailAddress.person_id == Person.id,
        Person.state == PersonState.BLOCKED,
    )
    return bool(db.session.scalar(select(blocked)))


def is_working_link(token: str, request: FigureRequest) -> bool:
    """Tell whether a link works now: while its holder is not blocked, and still is asked."""
    contact, company_id, now = request.contact, request.organisation_id, request_time()
    if tokens.is_signed(token, purpose=next(link_purposes(request))):
        return contact is None or (
            contact.state is PersonState.ACTIVE and is_affiliated(contact.id, company_id, now=now)
        )
    if colleagues := holders_of(token, request):
        return not is_blocked_address(colleagues[0])
    return any(tokens.is_signed(token, purpose=each) for each in personal_purposes(company_id))


def personal_purposes(company_id: UUID) -> Iterator[str]:
    """Yield the signing purposes of the links of a company's representatives and other people."""
    now = request_time()
    yield from map(representative_purpose, people_who_bind(company_id, now=now))
    yield from (own_purpose(each.id) for each in people_of(company_id, now=now))


def request_by_link(token: str, *, actor: Actor | None) -> FigureRequest:
    """Return the request that a link's token names. Raises Missing.

    People of the company who are signed in may answer by any link to it, also an old one.
    """
    key = token.partition(".")[0]
    if not HEX.fullmatch(key):
        raise Missing
    request = load_with_values(select(FigureRequest).where(FigureRequest.id == UUID(key)))
    if actor and actor.belongs_to(request.organisation_id):
        return request
    if not is_working_link(token, request):
        raise PassedOn(request.contact) if was_of_colleague(token, request) else Missing
    return request


class PassedOn(Missing):
    """An old link of somebody who still belongs to the company; `now_asked` is the new contact."""

    def __init__(self, now_asked: Person | None) -> None:
        super().__init__()
        self.now_asked = now_asked.name if now_asked else ""


def was_of_colleague(token: str, request: FigureRequest) -> bool:
    """Tell whether a link was signed for somebody who belongs to the company still."""
    people = people_of(request.organisation_id, now=request_time())
    return any(tokens.is_signed(token, purpose=f"figures:{each.id}") for each in people)


def is_of(place: Participation | Application) -> ColumnElement[bool]:
    """Return what is true of the requests to a company in a cohort, or to an applicant."""
    if isinstance(place, Participation):
        return FigureRequest.participation_id == place.id
    return FigureRequest.application_id == place.id


def withdrawn_request(place: Participation | Application, as_of: date) -> FigureRequest | None:
    """Return the request about a day that was taken back, if there is one, locked."""
    statement = select(FigureRequest).where(is_of(place), FigureRequest.as_of == as_of)
    return db.session.scalar(statement.where(is_withdrawn()).with_for_update(of=FigureRequest))


def fate_of_holder() -> ColumnElement[CompanyFate | None]:
    """Return a request's fate, unless it is that of a company whose place went to its buyer."""
    moved = FigureRequest.participation.has(
        Participation.organisation_id != FigureRequest.organisation_id
    )
    return case((~moved, FigureRequest.fate)).label("fate")


def earlier_requests(place: Participation | Application) -> Sequence[ResultRow]:
    """Return when a company was asked before, in order of time, and what had become of it."""
    columns = FigureRequest.moment, FigureRequest.months, FigureRequest.as_of, fate_of_holder()
    noted_at = func.coalesce(FigureRequest.answered_at, FigureRequest.created_at).label("noted_at")
    statement = select(*columns, noted_at).where(is_of(place), ~is_withdrawn())
    return db.session.execute(statement.order_by(FigureRequest.as_of)).all()


def was_reached_since(organisation_id: UUID, day: date, *, noted_at: datetime) -> bool:
    """Tell whether a company has answered about a later day, or at all after `noted_at`."""
    later = exists().where(
        FigureRequest.organisation_id == organisation_id,
        or_(FigureRequest.as_of > day, FigureRequest.answered_at > noted_at),
        FigureRequest.answered_at.is_not(None),
        FigureRequest.fate.is_distinct_from(CompanyFate.UNREACHABLE),
    )
    return bool(db.session.scalar(select(later)))


def predates_merge() -> ColumnElement[bool]:
    """Return what is true of an answer that may be about a company which was merged in since.

    So may what staff enter later on a request that was made to that company.
    """
    merged_since = exists().where(
        MergeRecord.kept_organisation_id == FigureRequest.organisation_id,
        MergeRecord.state == MergeState.DONE,
        MergeRecord.answered_at >= FigureRequest.answered_at,
    )
    was_to_another = exists().where(
        AuditEvent.subject_type == FigureRequest.__tablename__,
        AuditEvent.subject_id == FigureRequest.id,
        AuditEvent.organisation_id != FigureRequest.organisation_id,
    )
    is_entered = FigureRequest.accepted_at.is_not_distinct_from(FigureRequest.answered_at)
    return merged_since | (is_entered & was_to_another)


def is_of_merged_company(beside: FigureRequest) -> ColumnElement[bool]:
    """Return what is true of a request untouched since it was to another company than `beside`.

    Where `beside` was made to the company that went, they are one from its first step afterwards.
    """
    steps = select(AuditEvent.organisation_id, AuditEvent.at).where(
        AuditEvent.subject_type == FigureRequest.__tablename__, AuditEvent.subject_id == beside.id
    )
    history = db.session.execute(steps.order_by(AuditEvent.seq)).all()
    company_id = history[0].organisation_id if history else beside.organisation_id
    is_same = AuditEvent.organisation_id == company_id
    if since := next((step.at for step in history if step.organisation_id != company_id), None):
        is_same |= AuditEvent.at >= since
    in_history = exists().where(
        AuditEvent.subject_type == FigureRequest.__tablename__,
        AuditEvent.subject_id == FigureRequest.id,
    )
    return in_history & ~in_history.where(is_same)


def end_reported_elsewhere(place: Participation | Application) -> CompanyFate | None:
    """Return that a company closed or was sold, if its last answer since it joined says so."""
    came_on = place.joined_on if isinstance(place, Participation) else today(now=place.created_at)
    ends = select_ends(place.organisation_id, came_on)
    return db.session.scalar(ends.order_by(FigureRequest.answered_at.desc()).limit(1))


def select_ends(
    company_id: UUID | Mapped[UUID], came_on: date | Mapped[date]
) -> Select[CompanyFate | None]:
    """Select closures and sales since a day; what staff enter about an earlier day undoes none."""
    is_own_word = LaterRequest.accepted_at.is_distinct_from(LaterRequest.answered_at)
    taken_back = exists().where(
        LaterRequest.organisation_id == company_id,
        LaterRequest.answered_at > FigureRequest.answered_at,
        LaterRequest.as_of >= case((is_own_word, came_on), else_=FigureRequest.as_of),
    )
    ends = select(FigureRequest.fate).where(
        FigureRequest.organisation_id == company_id,
        FigureRequest.as_of >= came_on,
        FigureRequest.answered_at.is_not(None),
        FigureRequest.fate.in_(times.OVER),
    )
    return ends.where(~predates_merge(), ~taken_back.correlate_except(LaterRequest))


def plan_of(programme_id: UUID) -> Sequence[PlannedFigure]:
    """Return what a programme asks for."""
    return plans(PlannedFigure.programme_id == programme_id).get(programme_id, [])


def unasked_figures_of_end(request: FigureRequest) -> Sequence[Figure]:
    """Return what the programme asks at the end and a request of that moment lacks."""
    if request.moment is not FigureMoment.END:
        return ()
    plan = plan_of(require_found(request.participation).cohort.programme_id)
    at_end = [each.figure for each in plan if each.figure and each.at_end]
    return [figure for figure in at_end if figure not in request.figures]


def plans(*conditions: ColumnElement[bool]) -> Plans:
    """Return what programmes ask for, by programme."""
    statement = (
        select(PlannedFigure)
        .outerjoin(PlannedFigure.figure)
        .where(Figure.archived_at.is_(None), *conditions)
        .options(contains_eager(PlannedFigure.figure))
        .order_by(PlannedFigure.position)
    )
    by_programme = defaultdict(list)
    for planned in db.session.scalars(statement):
        by_programme[planned.programme_id].append(planned)
    return by_programme


def participations_to_ask(*, now: datetime) -> Sequence[UUID]:
    """Return the companies of cohorts that are due to be asked for figures: for jobs."""
    today = cluster.today(now=now)
    oldest = months_after(today, -times.YEAR * times.YEARS_AFTERWARDS) - times.STILL_ASKED
    last = func.coalesce(Participation.left_on, Cohort.ends_on)
    statement = (
        select(
            Participation.id, Cohort.programme_id, Participation.joined_on, Participation.left_on,
            Cohort.starts_on, Cohort.ends_on, Participation.created_at,
        )
        .join(Participation.cohort)
        .join(Participation.organisation)
        .where(Cohort.starts_on <= today, last > oldest, Organisation.merged_into_id.is_(None))
        .where(Cohort.state != CohortState.CANCELLED, ~never_began())
    )  # fmt: skip
    rows = [(row.id, row.programme_id, times_of(row)) for row in db.session.execute(statement)]
    return find_due(rows, FigureRequest.participation_id, today=today)


def times_of(row: ResultRow) -> Iterator[FigureTime]:
    """Return when a company in a cohort can be asked."""
    entered_on = cluster.today(now=row.created_at)
    stay = ParticipationPeriod(row.joined_on, row.left_on, row.starts_on, row.ends_on, entered_on)
    return times.times_of_stay(stay)


def applications_to_ask(*, now: datetime) -> Sequence[UUID]:
    """Return the applicants who were turned down, agreed to it, and whose day has come.

    One that has taken part in the programme since is no comparison. Of several applications to one
    programme the last that was turned down counts.
    """
    took_part = (
        select(Participation.id)
        .join(Participation.cohort)
        .where(Participation.organisation_id == Application.organisation_id)
        .where(Cohort.programme_id == Call.programme_id, ~never_began())
    )
    later, its_call = aliased(Application), aliased(Call)
    again = (
        select(later.id)
        .join(its_call, its_call.id == later.call_id)
        .where(later.organisation_id == Application.organisation_id)
        .where(its_call.programme_id == Call.programme_id, later.state.in_(TURNED_DOWN))
        .where(later.figures_agreed_at.is_not(None), later.ended_at > Application.ended_at)
    )
    statement = (
        Application.open_to_figures()
        .join(Application.call)
        .where(~took_part.exists(), ~again.exists())
        .with_only_columns(Application.id, Call.programme_id, Application.ended_at)
    )
    rows = [
        (id, programme_id, times.times_afterwards(cluster.today(now=ended_at)))
        for id, programme_id, ended_at in db.session.execute(statement)
        if ended_at
    ]
    return find_due(rows, FigureRequest.application_id, today=cluster.today(now=now))


def find_due(
    rows: Iterable[tuple[UUID, UUID, Iterator[FigureTime]]],
    key: InstrumentedAttribute[UUID | None],
    *,
    today: date,
) -> Sequence[UUID]:
    """Return those of some companies that are to be asked now, as many as one run deals with."""
    programme_plans, earlier = plans(), defaultdict(list)
    recently = today - 2 * timedelta(days=366)
    requests = select(
        key.label("place"), FigureRequest.moment, FigureRequest.months, FigureRequest.as_of,
        fate_of_holder(),
    ).where(
        key.is_not(None), ~is_withdrawn(),
        or_(FigureRequest.as_of > recently, FigureRequest.fate.in_(times.OVER)),
    )  # fmt: skip
    for row in db.session.execute(requests):
        earlier[row.place].append(row)
    due = [
        id
        for id, programme_id, when in rows
        if programme_id in programme_plans
        and times.find_due(when, programme_plans[programme_id], earlier[id], today=today)
    ]
    return due[:AT_ONCE]


def is_past(*of_later: ColumnElement[bool]) -> ColumnElement[bool]:
    """Return the condition that a later request follows one that is not of the start.

    The end of a company that was entered late outlasts the year that is asked about with it.
    """
    again = exists().where(
        (LaterRequest.participation_id == FigureRequest.participation_id)
        | (LaterRequest.application_id == FigureRequest.application_id),
        LaterRequest.as_of > FigureRequest.as_of,
        (FigureRequest.moment != FigureMoment.END) | (LaterRequest.as_of > FigureRequest.due_on),
        ~is_withdrawn(LaterRequest),
        *of_later,
    )
    return and_(FigureRequest.moment != FigureMoment.START, again)


def is_replaced() -> ColumnElement[bool]:
    """Return the condition that a later request follows, and staff have not asked again since."""
    asked_again_at = FigureRequest.asked_again_at
    return is_past(asked_again_at.is_(None) | (LaterRequest.created_at > asked_again_at))
