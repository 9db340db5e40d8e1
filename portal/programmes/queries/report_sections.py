"""The sections of a funder report, computed from the portal's records."""

from collections import Counter
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, time, timedelta
from operator import attrgetter
from typing import Any
from uuid import UUID
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, and_, case, exists, func, literal, or_, select
from sqlalchemy.orm import aliased

from portal.aid.queries.ledger import join_organisation, of_recipient
from portal.core.vocabulary import Word
from portal.extensions import db
from portal.models import (
    AidEntry,
    AidScheme,
    Application,
    ApplicationState,
    BudgetLine,
    Call,
    Cohort,
    CompanyFate,
    Expense,
    FigureRequest,
    FigureRequestState,
    Mentor,
    MentorSession,
    Milestone,
    MilestoneState,
    Organisation,
    Participation,
    ParticipationState,
    Person,
    Programme,
    ResultRow,
    SessionState,
)
from portal.models.members.merges import counted_as
from portal.models.programmes.cohorts import first_day_in_cohort, has_begun
from portal.models.programmes.figures import is_withdrawn
from portal.platform import language
from portal.platform.exchange_rates import KRONER
from portal.programmes.queries.figure_requests import UNANSWERED
from portal.programmes.queries.offers import was_taken_in_late
from portal.programmes.queries.portfolio_scope import is_of_participant
from portal.programmes.rules.cohorts import LEFT, OPEN_MILESTONES
from portal.programmes.rules.figure_times import ANSWER_WITHIN
from portal.programmes.rules.funder_reports import ReportNumber, ReportSection

Rows = Sequence[ResultRow]
#: A place or an application can stay with a merged company, which is one with its survivor.
COMPANY_ID = func.coalesce(Organisation.merged_into_id, Organisation.id).label("organisation_id")
#: A sold or closed company counts as having answered, whatever the source.
GONE = (CompanyFate.SOLD, CompanyFate.CLOSED)
#: Numbers that are counted by state: which states belong to each part of a total.
PARTS: Mapping[str, Mapping[str, Collection[Word]]] = {
    "selection.sent": {
        "selection.accepted": {ApplicationState.ACCEPTED},
        "selection.placed_otherwise": {ApplicationState.PLACED_OTHERWISE},
        "selection.turned_down": {ApplicationState.UNSUCCESSFUL, ApplicationState.INELIGIBLE},
        "selection.withdrawn": {
            ApplicationState.WITHDRAWN, ApplicationState.DECLINED, ApplicationState.OFFER_LAPSED,
        },
    },
    "milestones.due": {"milestones.achieved": {MilestoneState.ACHIEVED}},
    "answers.asked": {
        "answers.answered": {FigureRequestState.ANSWERED, FigureRequestState.ACCEPTED, *GONE},
    },
}  # fmt: skip

#: How a place can end.
ENDINGS = (
    ParticipationState.GRADUATED, ParticipationState.FINISHED, ParticipationState.LEFT_EARLY,
    ParticipationState.TERMINATED,
)  # fmt: skip


@dataclass(frozen=True)
class ReportPeriod:
    """The time that a report is about, both days included, as it looks `today`."""

    from_on: date
    to_on: date
    today: date

    @property
    def instants(self) -> tuple[datetime, datetime]:
        """When it begins, and when it is over (exclusive), on the clocks where the cluster is."""
        zone, after = ZoneInfo(language.zone()), self.to_on + timedelta(days=1)
        return (
            datetime.combine(self.from_on, time(), zone), datetime.combine(after, time(), zone)
        )  # fmt: skip


def write_day(moment: datetime) -> str:
    """Return the date of a moment in the cluster's zone, in ISO format."""
    return language.day_of(moment, language.zone()).isoformat()


def selection(programme: Programme, period: ReportPeriod) -> ReportSection:
    """Return the applications that were sent, and what became of them."""
    first, after = period.instants
    # Whoever leaves a cohort by withdrawing the application had accepted a place all the same.
    left = (Application.state == ApplicationState.WITHDRAWN) & Application.participation.has()
    accepted = literal(ApplicationState.ACCEPTED, Application.state.type)
    state = case((left | was_taken_in_late(), accepted), else_=Application.state).label("state")
    applications = db.session.execute(
        select(
            Application.id, Application.reference, Application.applicant_name,
            Application.submitted_at, state, COMPANY_ID,
        )
        .join(Application.call)
        .join(Application.organisation)
        .where(Call.programme_id == programme.id)
        .where(Application.submitted_at >= first, Application.submitted_at < after)
        .order_by(Application.submitted_at, Application.id)
    ).all()  # fmt: skip
    numbers = count_by_state("selection.sent", applications)
    rows = [
        (row.reference, row.applicant_name, write_day(row.submitted_at), row.state.value)
        for row in applications
    ]
    columns = ("reference", "company", "sent_on", "application_state")
    return ReportSection(
        key="selection", numbers=numbers, columns=columns, rows=rows, records=ids_of(applications)
    )


def ids_of(rows: Rows) -> Sequence[str]:
    """Return the ids of rows as strings."""
    return [str(row.id) for row in rows]


def companies(programme: Programme, period: ReportPeriod) -> ReportSection:
    """Return the companies that took part, and how they stand: a line for each of their places."""
    participations = cohort_places(programme, period)
    over = [row for row in participations if row.left_on and row.left_on <= period.to_on]
    over = [row for row in over if is_ending(row, participations)]
    joined = [row for row in participations if row.joined_on >= period.from_on]
    numbers = [
        ReportNumber(key="companies.took_part", value=count_companies(participations)),
        ReportNumber(key="companies.places", value=len(participations)),
        ReportNumber(key="companies.joined", value=count_companies(joined)),
        *count_endings(over),
    ]
    rows = [
        (
            row.display_name, row.number or "", in_both_languages(row),
            row.joined_on.isoformat(), row.left_on.isoformat() if row.left_on else "",
            row.state.value,
        )
        for row in participations
    ]  # fmt: skip
    columns = ("company", "number", "cohort", "joined_on", "left_on", "participation_state")
    return ReportSection(
        key="companies", numbers=numbers, columns=columns, rows=rows, records=ids_of(participations)
    )


def is_ending(place: ResultRow, participations: Rows) -> bool:
    """Tell whether the end of a place is its company's.

    One that stayed with a duplicate is only if it was completed and the kept one has none.
    """
    if place.company_id == place.organisation_id:
        return True
    in_cohort = {row.organisation_id for row in participations if row.cohort_id == place.cohort_id}
    return place.state not in LEFT and place.merged_into_id not in in_cohort


def count_endings(over: Rows) -> Sequence[ReportNumber]:
    """Count the companies whose places ended; only the total is public, not how they ended."""
    ended = ReportNumber(
        key="companies.ended", value=count_companies(over), who=companies_by_holder(over),
        hides_zeros=True, always_hides_zeros=True,
    )  # fmt: skip
    by_state = {state.value: [row for row in over if row.state is state] for state in ENDINGS}
    parts = (
        ReportNumber(
            key=f"companies.{state}", value=count_companies(rows), public=False,
            who=companies_by_holder(rows), part_of=ended.key,
        )
        for state, rows in by_state.items()
    )  # fmt: skip
    return [ended, *parts]


def companies_by_holder(places: Rows) -> dict[str, int]:
    """Count the companies of some places under the one that each is a part of now."""
    holders = {row.company_id: str(row.merged_into_id or row.organisation_id) for row in places}
    return dict(Counter(holders.values()))


def cohort_places(programme: Programme, period: ReportPeriod) -> Rows:
    """Return the places that companies had in a time, by the name of the company."""
    first_day = first_day_in_cohort()
    # A place that is ended late gets its cohort's last day.
    may_last = or_(Cohort.ends_on >= period.from_on, first_day >= period.from_on)
    return db.session.execute(
        select(
            Participation.id, Participation.organisation_id, Organisation.display_name,
            Organisation.number, Cohort.name_en, Cohort.name_nb, first_day.label("joined_on"),
            Participation.left_on, Participation.state, Organisation.merged_into_id,
            Participation.cohort_id, counted_as().label("company_id"),
        )
        .join(Participation.organisation)
        .join(Participation.cohort)
        .where(Cohort.programme_id == programme.id, first_day <= period.to_on, *has_begun())
        .where(
            or_(
                and_(Participation.left_on.is_(None), may_last),
                and_(Participation.left_on >= period.from_on, Participation.left_on >= first_day),
            )
        )
        .order_by(Organisation.name_key, Participation.id)
    ).all()  # fmt: skip


def count_companies(places: Rows) -> int:
    """Count companies: one may have a place in several cohorts, or two in one after a merge."""
    return len({row.company_id for row in places})


def hours(programme: Programme, period: ReportPeriod) -> ReportSection:
    """Return the hours with mentors that were held; what one side alone confirmed stands apart."""
    first, after = period.instants
    sessions = db.session.execute(
        select(
            MentorSession.id, COMPANY_ID, Organisation.display_name,
            Person.name, MentorSession.starts_at, MentorSession.minutes,
            MentorSession.mentor_confirmed_at, MentorSession.company_confirmed_at,
            MentorSession.mentor_said, MentorSession.company_said, MentorSession.reason,
        )
        .join(MentorSession.participation)
        .join(Participation.organisation)
        .join(Participation.cohort)
        .join(MentorSession.mentor)
        .join(Mentor.person)
        .where(Cohort.programme_id == programme.id, MentorSession.state == SessionState.HELD)
        .where(MentorSession.starts_at >= first, MentorSession.starts_at < after)
        .order_by(MentorSession.starts_at, MentorSession.id)
    ).all()  # fmt: skip
    both = [row for row in sessions if is_confirmed_by_both(row)]
    one = [row for row in sessions if not is_confirmed_by_both(row)]
    numbers = []
    for key, rows in (("hours.confirmed", both), ("hours.by_one", one)):
        minutes: Counter[str] = Counter()
        for row in rows:
            minutes[str(row.organisation_id)] += row.minutes
        value = round(minutes.total() * 100 / 60)
        numbers.append(
            ReportNumber(key=key, value=value, unit="hours", public=False, who=dict(minutes))
        )
    listed = [
        (
            row.display_name, row.name, write_day(row.starts_at), row.minutes / 60,
            "both" if is_confirmed_by_both(row) else "one",
        )
        for row in sessions
    ]  # fmt: skip
    columns = ("company", "mentor", "held_on", "hours", "confirmed_by")
    return ReportSection(
        key="hours", numbers=numbers, columns=columns, rows=listed, records=ids_of(sessions)
    )


def is_confirmed_by_both(hour: ResultRow) -> bool:
    """Tell whether both sides confirmed an hour. One that staff settled has their reason."""
    has_both = hour.mentor_confirmed_at and hour.company_confirmed_at
    return bool(has_both and hour.mentor_said == hour.company_said and not hour.reason)


def is_planned_anew() -> ColumnElement[bool]:
    """Return what is true of a dropped milestone that its company has been given again."""
    other = aliased(Milestone)
    again = exists().where(
        other.participation_id == Milestone.participation_id,
        or_(other.title == Milestone.title, other.template_id == Milestone.template_id),
        other.created_at > Milestone.created_at,
    )
    return and_(Milestone.state == MilestoneState.DROPPED, again)


def never_comes_due(today: date) -> ColumnElement[bool]:
    """Return what is true of a milestone that its company left before, or that is dropped ahead."""
    has_left = and_(Participation.left_on.is_not(None), Participation.left_on < Milestone.due_on)
    return or_(
        and_(has_left, Milestone.state != MilestoneState.ACHIEVED),
        and_(Milestone.due_on > today, Milestone.state == MilestoneState.DROPPED),
    )


def milestones(programme: Programme, period: ReportPeriod) -> ReportSection:
    """Return the milestones whose day was in the period; those still to come stand apart."""
    all_milestones = db.session.execute(
        select(
            Milestone.id, COMPANY_ID, Organisation.display_name,
            Milestone.title, Milestone.due_on, Milestone.state,
        )
        .join(Milestone.participation)
        .join(Participation.organisation)
        .join(Participation.cohort)
        .where(Cohort.programme_id == programme.id, *has_begun())
        .where(Milestone.due_on.between(period.from_on, period.to_on))
        .where(~is_planned_anew(), ~never_comes_due(period.today))
        .order_by(Milestone.due_on, Milestone.id)
    ).all()  # fmt: skip
    due: list[Any] = []
    ahead: list[Any] = []
    for row in all_milestones:
        (ahead if row.due_on > period.today and row.state in OPEN_MILESTONES else due).append(row)
    companies = Counter(str(row.organisation_id) for row in ahead)
    numbers = [
        *count_by_state("milestones.due", due),
        ReportNumber(key="milestones.ahead", value=len(ahead), public=False, who=dict(companies)),
    ]
    rows = [
        (row.display_name, row.title, row.due_on.isoformat(), row.state.value)
        for row in all_milestones
    ]
    columns = ("company", "milestone", "due_on", "milestone_state")
    return ReportSection(
        key="milestones",
        numbers=numbers,
        columns=columns,
        rows=rows,
        records=ids_of(all_milestones),
    )


def came_with_a_place(programme: Programme) -> ColumnElement[bool]:
    """Tell whether a line of the ledger is for a place in a programme."""
    places = (
        select(Participation.id)
        .join(Participation.cohort)
        .where(Cohort.programme_id == programme.id)
    )
    return and_(AidEntry.about_type == Participation.__tablename__, AidEntry.about_id.in_(places))


def aid(programme: Programme, period: ReportPeriod) -> ReportSection:
    """Return the aid that companies were given with their places, less what was taken back."""
    company = select(counted_as()).where(Organisation.id == AidEntry.organisation_id)
    lines = (
        select(
            company.correlate(AidEntry).label("company_id"),
            Organisation.slug, of_recipient("display_name"),
            of_recipient("number"), AidEntry.granted_on, AidEntry.kind, AidEntry.cents,
            AidEntry.amount, AidEntry.currency,
            AidEntry.purpose, AidEntry.purpose_nb, AidScheme.name_en, AidScheme.name_nb,
        )
        .join(AidEntry.scheme)
        .where(came_with_a_place(programme))
        .where(AidEntry.granted_on.between(period.from_on, period.to_on))
        .order_by(Organisation.name_key, AidEntry.granted_on, AidEntry.id)
    )  # fmt: skip
    entries = db.session.execute(join_organisation(lines)).all()
    cents_by_company: Counter[UUID] = Counter()
    for row in entries:
        cents_by_company[row.company_id] += row.cents
    numbers = [
        ReportNumber(
            key="aid.companies", value=sum(cents > 0 for cents in cents_by_company.values())
        ),
        ReportNumber(key="aid.total", value=sum(row.cents for row in entries), unit="euro"),
    ]
    rows = [
        (
            row.display_name, row.number or "", row.granted_on.isoformat(), row.kind.value,
            row.cents / 100, row.amount / 100 if row.currency == KRONER else "",
            in_both_languages(row), purpose_in_both(row),
        )
        for row in entries
    ]  # fmt: skip
    columns = (
        "company", "number", "granted_on", "aid_kind", "euro", "kroner", "legal_basis", "purpose",
    )  # fmt: skip
    accounts = [row.slug for row in entries]
    return ReportSection(key="aid", numbers=numbers, columns=columns, rows=rows, records=accounts)


def money(programme: Programme, period: ReportPeriod) -> ReportSection:
    """Return what was paid in the period, also from other years' lines, and its years' budget.

    A sum that nobody entered is None, not 0.
    """
    spent = (
        select(Expense.line_id, func.sum(Expense.amount).label("spent"))
        .where(Expense.spent_on.between(period.from_on, period.to_on))
        .group_by(Expense.line_id)
        .subquery()
    )
    years = (period.from_on.year, period.to_on.year)
    lines = db.session.execute(
        select(BudgetLine.id, BudgetLine.title, BudgetLine.year, BudgetLine.amount, spent.c.spent)
        .outerjoin(spent, spent.c.line_id == BudgetLine.id)
        .where(BudgetLine.programme_id == programme.id)
        .where(or_(BudgetLine.year.between(*years), spent.c.spent.is_not(None)))
        .order_by(BudgetLine.year, BudgetLine.title, BudgetLine.id)
    ).all()
    paid = [int(row.spent) for row in lines if row.spent is not None]
    planned = {row.id: row.amount for row in lines if years[0] <= row.year <= years[1]}
    rows = [
        (row.title, row.year, planned[row.id] / 100 if row.id in planned else "",
         "" if row.spent is None else int(row.spent) / 100)
        for row in lines
    ]  # fmt: skip
    return ReportSection(
        key="money",
        numbers=[
            ReportNumber(key=key, value=sum(sums) if sums else None, unit="kroner")
            for key, sums in (("money.budget", planned.values()), ("money.spent", paid))
        ],
        columns=("budget_line", "year", "budget", "spent"),
        rows=rows,
        records=ids_of(lines),
    )


def answers(programme: Programme, period: ReportPeriod) -> ReportSection:
    """Return who was asked for figures in the period, and who answered or is overdue."""
    so_far = replace(period, to_on=period.today - timedelta(days=1))
    requests = db.session.execute(
        select(
            FigureRequest.id, COMPANY_ID, Organisation.display_name,
            FigureRequest.as_of, FigureRequest.state, FigureRequest.fate,
        )
        .join(FigureRequest.organisation)
        .where(is_of_participant(programme), was_first_due_in(period), ~is_withdrawn())
        .where(FigureRequest.state.not_in(UNANSWERED) | was_first_due_in(so_far))
        .order_by(FigureRequest.as_of, Organisation.name_key)
    ).all()  # fmt: skip
    numbers = count_by_state("answers.asked", requests, state_of=outcome_of)
    rows = [(row.display_name, row.as_of.isoformat(), outcome_of(row).value) for row in requests]
    columns = ("company", "as_of", "figure_state")
    return ReportSection(
        key="answers", numbers=numbers, columns=columns, rows=rows, records=ids_of(requests)
    )


def was_first_due_in(period: ReportPeriod) -> ColumnElement[bool]:
    """Select requests by the day that they had at first: more time does not move them."""
    days = period.from_on - ANSWER_WITHIN, period.to_on - ANSWER_WITHIN
    since, until = replace(period, from_on=days[0], to_on=days[1]).instants
    return and_(
        (FigureRequest.due_on >= period.from_on) & (FigureRequest.created_at >= since),
        (FigureRequest.due_on <= period.to_on) | (FigureRequest.created_at < until),
    )


def outcome_of(request: ResultRow) -> Word:
    """Return what came of a request for figures: its state, unless the company's fate says more."""
    is_gone = request.state is FigureRequestState.WAIVED and request.fate in GONE
    is_lost = request.fate is CompanyFate.UNREACHABLE
    outcome: Word = request.fate if is_gone or is_lost else request.state
    return outcome


def count_by_state(
    total: str, rows: Rows, *, state_of: Callable[[Any], Word] = attrgetter("state")
) -> Sequence[ReportNumber]:
    """Count rows: all of them, those in the states of each part, and the rest."""
    rest = total.partition(".")[0] + ".open"
    counted: dict[str, Counter[str]] = {key: Counter() for key in (*PARTS[total], rest)}
    for row in rows:
        state = state_of(row)
        key = next((key for key, states in PARTS[total].items() if state in states), rest)
        counted[key][str(row.organisation_id)] += 1
    everybody = sum(counted.values(), Counter[str]())
    return [
        ReportNumber(
            key=total, value=len(rows), public=False, who=dict(everybody), hides_a_part=True
        ),
        *(
            ReportNumber(key=key, value=who.total(), public=False, who=dict(who), part_of=total)
            for key, who in counted.items()
        ),
    ]


def in_both_languages(row: Any) -> Mapping[str, str]:
    """Return a row's name by language."""
    return {"en": row.name_en, "nb": row.name_nb}


def purpose_in_both(row: ResultRow) -> str | Mapping[str, str]:
    """Return what aid is for, in both languages where the portal wrote it."""
    norwegian = row.purpose_nb
    return row.purpose if norwegian is None else {"en": row.purpose, "nb": norwegian}


#: In the order in which a report tells them.
SECTIONS: Sequence[Callable[[Programme, ReportPeriod], ReportSection]] = (
    selection, companies, hours, milestones, aid, money, answers,
)  # fmt: skip
