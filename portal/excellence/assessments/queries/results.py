"""What the cluster did year by year, read from what the rooms keep of it."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    ScalarSelect,
    SQLColumnExpression,
    and_,
    case,
    distinct,
    exists,
    func,
    literal,
    or_,
    select,
    union_all,
)
from sqlalchemy.orm import InstrumentedAttribute, aliased

from portal.core.wording import N_
from portal.excellence.assessments.rules import midnight
from portal.extensions import db
from portal.models import (
    AnySelect,
    AuditEvent,
    CatalogueItem,
    Delegate,
    DelegateState,
    Event,
    EventState,
    HelpRequest,
    HelpState,
    Initiative,
    InitiativeContract,
    InitiativePartner,
    InitiativeState,
    Membership,
    Participation,
    Registration,
    members_on,
)
from portal.models.members.merges import counted_as, former_holder, taken_over_after
from portal.models.programmes.cohorts import first_day_in_cohort, has_begun
from portal.platform import cluster

YEARS = 5
#: What each line is called, in the order in which they stand.
RESULTS = {
    "members": N_("Members at the end of the year"),
    "programmes": N_("Companies that began in a programme"),
    "fairs": N_("Fairs and other events"),
    "companies_at_fairs": N_("Companies that took part in them"),
    "initiatives": N_("Initiatives under way"),
    "help": N_("Times that they helped a company"),
}
#: Rows of which each column counts for a year.
Numbers = AnySelect
#: The first day of a year and the first of the next, and the same as moments.
Span = tuple[date, date]
Ended = aliased(AuditEvent)


def results_by_year(today: date, *, now: datetime | None = None) -> dict[str, object]:
    """Return the last years, and a number of each kind for each of them: one statement.

    A kind of which there was nothing in all these years is left out, and so are the years before
    the first of which anything is known: the portal may be younger than the cluster. Events count
    until `now`, as in the indicators; without it, until the day begins.
    """
    years = range(today.year - YEARS + 1, today.year + 1)
    spans = [(date(year, 1, 1), date(year + 1, 1, 1)) for year in years]
    query = select_results(spans, today, now=now or midnight(today))
    by_kind = {key: list(numbers) for key, *numbers in db.session.execute(query)}
    has_data = [any(numbers) for numbers in zip(*by_kind.values(), strict=True)]
    first = has_data.index(True) if any(has_data) else 0
    rows = [[key, by_kind[key][first:]] for key in RESULTS if any(by_kind[key])]
    return {"years": list(years)[first:], "rows": rows}


def select_results(spans: Sequence[Span], today: date, *, now: datetime) -> Any:
    """Select all lines, each with a column for each year."""
    days = [min(today, date(first.year, 12, 31)) for first, _next in spans]
    began = [in_year(first_day_in_cohort(), span) for span in spans]
    took_place = [
        and_(Event.state == EventState.PUBLISHED, is_in_span(Event.ends_at, span, until=now))
        for span in spans
    ]
    came = [and_(Delegate.state == DelegateState.CONFIRMED, each) for each in took_place]
    helped = [
        and_(HelpRequest.state == HelpState.DELIVERED, in_year(HelpRequest.delivered_on, span))
        for span in spans
    ]
    company = counted_as()
    return union_all(
        select(literal("members"), *(count_members(day) for day in days)),
        select_yearly_counts("programmes", company, began)
        .join_from(Participation, Participation.organisation)
        .join(Participation.cohort)
        .where(*has_begun(), first_day_in_cohort() <= today),
        select_yearly_counts("fairs", Event.id, took_place),
        select_yearly_counts("companies_at_fairs", company, came)
        .join_from(Registration, Registration.organisation)
        .join(Delegate, Delegate.registration_id == Registration.id)
        .join(Event, Event.id == Registration.event_id),
        select_yearly_counts("initiatives", Initiative.id, [is_under_way(span) for span in spans]),
        select_yearly_counts("help", HelpRequest.id, helped)
        .join_from(HelpRequest, HelpRequest.item)
        .where(CatalogueItem.initiative_id.is_not(None)),
    )


def select_yearly_counts(
    key: str, counted: SQLColumnExpression[UUID | None], conditions: Sequence[ColumnElement[bool]]
) -> Numbers:
    """Select how many different things there are of each year."""
    numbers = (func.count(distinct(case((each, counted)))) for each in conditions)
    return select(literal(key), *numbers)


def count_members(day: date) -> ScalarSelect[int]:
    """Count the members of a day, those in their days of grace and those taken over since too."""
    former_id = former_holder(Membership.id, taken_over_after(day))
    number = func.count(distinct(func.coalesce(former_id, Membership.organisation_id)))
    return members_on(day, day - cluster.grace()).with_only_columns(number).scalar_subquery()


def is_under_way(span: Span) -> ColumnElement[bool]:
    """Return the condition for an initiative that ran in a year, here or by a contract of it."""
    first, after = span
    begins, ends = (midnight(day) for day in span)
    initiative, running = Initiative.__tablename__, InitiativeState.RUNNING.value
    over_before = exists().where(
        Ended.subject_type == initiative,
        Ended.subject_id == AuditEvent.subject_id,
        Ended.seq > AuditEvent.seq,
        Ended.before == running,
        # Published and ended on one day, it was entered for the record: its contracts tell when.
        or_(Ended.at < begins, cluster.day_of(Ended.at) == cluster.day_of(AuditEvent.at)),
    )
    ran = select(AuditEvent.subject_id).where(
        AuditEvent.subject_type == initiative, AuditEvent.after == running, AuditEvent.at < ends
    )
    was_over = exists().where(
        Ended.subject_type == initiative,
        Ended.subject_id == InitiativePartner.initiative_id,
        Ended.before == running,
        Ended.at < begins,
    )
    by_contract = (
        select(InitiativePartner.initiative_id)
        .join(InitiativeContract, InitiativeContract.partner_id == InitiativePartner.id)
        .where(InitiativeContract.starts_on < after, InitiativeContract.ends_on >= first)
        .where(~was_over)  # a contract may outlast what it was for
    )
    published = Initiative.state != InitiativeState.DRAFT  # one may be a draft again
    ran_here = Initiative.id.in_(ran.where(~over_before))
    return and_(published, or_(ran_here, Initiative.id.in_(by_contract)))


def in_year(column: SQLColumnExpression[date | None], span: Span) -> ColumnElement[bool]:
    """Return the condition for a day in a year."""
    first, after = span
    return and_(column >= first, column < after)


def is_in_span(
    column: InstrumentedAttribute[datetime], span: Span, *, until: datetime
) -> ColumnElement[bool]:
    """Return the condition for a moment in a year, if it is past."""
    first, after = (midnight(day) for day in span)
    return and_(column >= first, column < after, column <= until)
