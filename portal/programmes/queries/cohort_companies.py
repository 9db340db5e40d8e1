"""The companies of a cohort, those first that need somebody: a page, or all of them."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Self
from uuid import UUID

from sqlalchemy import ColumnElement, RowMapping, Select, case, exists, func, or_, select
from sqlalchemy.orm import aliased

from portal.core.wording import Bilingual
from portal.extensions import db
from portal.models import (
    Actor,
    Affiliation,
    AnySelect,
    Cohort,
    CohortState,
    Milestone,
    MilestoneState,
    Organisation,
    Participation,
    ParticipationState,
    Person,
    Programme,
    ResultRow,
)
from portal.models.members.addresses import is_reachable
from portal.models.members.people import is_notified
from portal.platform.auth.roles import in_force
from portal.platform.cluster import today
from portal.platform.organisations import BINDING
from portal.platform.paging import Order, PageOfRows, page
from portal.programmes.queries.cohorts import with_cohort_and_company
from portal.programmes.queries.company_needs import (
    FOLLOWED,
    closed_since,
    first_day_owed,
    latest_of,
    mentor_hours,
    needed_since,
    signs_of_life,
    urgency,
)
from portal.programmes.queries.programmes import is_up_to
from portal.programmes.rules import cohort_needs as rules
from portal.programmes.rules.cohort_needs import (
    FollowedCompany,
    MilestoneGroup,
    Need,
    Reason,
    SignOfLife,
)
from portal.programmes.rules.cohorts import EDITABLE, PRESENT

#: More companies than any cohort has.
MOST = 1000
#: So many stand on one page, sorted by what they need.
SIZE = 200
#: Milestones are shown so long before their day.
AHEAD = timedelta(weeks=4)
NEEDS = "any"
Newcomer = aliased(Participation)


@dataclass(frozen=True, kw_only=True)
class CompanyFilter:
    """Which companies of a cohort somebody looks at: by what they need, and by their state."""

    need: str = ""
    state: ParticipationState | None = None

    @classmethod
    def of(cls, args: Mapping[str, str]) -> Self:
        """Read the filter from query arguments; unknown values are ignored."""
        need, state = args.get("need", ""), args.get("state", "")
        return cls(
            need=need if need in {NEEDS, *Need} else "",
            state=ParticipationState.of(state) if state in set(ParticipationState) else None,
        )

    def query_args(self) -> dict[str, str]:
        """Return the filter as query arguments, for links."""
        args = {"need": self.need, "state": self.state.value if self.state else ""}
        return {name: value for name, value in args.items() if value}


@dataclass(frozen=True)
class CompanyLine:
    """A company with the reasons why it needs somebody."""

    company: FollowedCompany
    reasons: Sequence[Reason]


def page_of_companies(
    cohort: Cohort,
    chosen: CompanyFilter,
    mark: str | None = None,
    *,
    size: int | None = None,
    actor: Actor,
    now: datetime,
) -> PageOfRows:
    """Return companies of a cohort, those first that need somebody: three statements."""
    order = urgency(needed_since(actor=actor, now=now)).label("urgency")
    companies = select_chosen(cohort, chosen, actor=actor, now=now)
    places = companies.with_only_columns(Participation.id, order).limit(MOST).subquery()
    sorted_by = Order(places.c.urgency, places.c.id)
    # Details are looked up of those alone that are shown.
    id_page = page(select(places), sorted_by, mark, size=size or SIZE)
    day = today(now=now)
    company_lines = [
        CompanyLine(company, rules.reasons(company, today=day))
        for company in followed_companies(
            cohort, [row.id for row in id_page.rows], day, actor=actor
        )
    ]
    return PageOfRows(company_lines, id_page.next, id_page.previous)


def all_lines(
    cohort: Cohort, chosen: CompanyFilter, *, actor: Actor, now: datetime
) -> Sequence[CompanyLine]:
    """Return all companies that the list shows on its pages."""
    return page_of_companies(cohort, chosen, size=MOST, actor=actor, now=now).rows


def chosen_ids(
    cohort: Cohort, chosen: CompanyFilter, *, actor: Actor, now: datetime
) -> Sequence[UUID]:
    """Return which companies of a cohort somebody looks for."""
    statement = select_chosen(cohort, chosen, actor=actor, now=now)
    return db.session.scalars(statement.with_only_columns(Participation.id).limit(MOST)).all()


def select_chosen(
    cohort: Cohort, chosen: CompanyFilter, *, actor: Actor, now: datetime
) -> Select[Participation]:
    """Select the companies of a cohort that somebody looks for."""
    statement = (
        Participation.visible_to(actor)
        .join(Participation.organisation)
        .join(Participation.cohort)
        .where(Participation.cohort_id == cohort.id)
    )
    if chosen.state:
        statement = statement.where(Participation.state == chosen.state)
    if chosen.need:
        days = needed_since(actor=actor, now=now)
        need_days = days.values() if chosen.need == NEEDS else [days[Need.of(chosen.need)]]
        statement = statement.where(FOLLOWED, or_(*(since.is_not(None) for since in need_days)))
    return statement


@dataclass(frozen=True, kw_only=True)
class NeedSummary:
    """How many companies of a cohort have one need, since when, and the name of the first."""

    need: Need
    cohort_id: UUID
    cohort: Bilingual
    number: int
    company: str
    since: date


def causes_of_manager(
    needs: Collection[Need], *, actor: Actor, now: datetime
) -> Sequence[NeedSummary]:
    """Return what the companies of running cohorts need that are up to somebody: one statement."""
    days = needed_since(actor=actor, now=now)
    companies = (
        Participation.visible_to(actor)
        .join(Participation.organisation)
        .join(Participation.cohort)
        .where(is_up_to(actor, now=now), Cohort.state == CohortState.RUNNING)
        .where(Participation.state.in_(PRESENT), actor.is_outside(Participation.organisation_id))
        .with_only_columns(
            Participation.cohort_id, Cohort.name_en, Cohort.name_nb, Organisation.display_name,
            *(days[need].label(need.name) for need in needs),
        )
        .limit(MOST)
        .subquery()
    )  # fmt: skip
    cohort = companies.c.cohort_id, companies.c.name_en, companies.c.name_nb
    statement = select(*cohort).group_by(*cohort).order_by(companies.c.cohort_id)
    for need in needs:
        since = companies.c[need.name]
        name = func.min(case((since.is_not(None), companies.c.display_name)))
        statement = statement.add_columns(func.count(since), name, func.min(since))
    return [
        cause for row in db.session.execute(statement.limit(20)) for cause in causes(row, needs)
    ]


def causes(row: ResultRow, needs: Collection[Need]) -> Iterator[NeedSummary]:
    """Yield what companies of one cohort need: three columns of a row are about each need."""
    for place, need in enumerate(needs):
        number, company, since = row[3 * place + 3 : 3 * place + 6]
        if number:
            yield NeedSummary(
                need=need, cohort_id=row.cohort_id, cohort=Bilingual.of(row, "name"),
                number=number, company=company, since=since,
            )  # fmt: skip


def followed_companies(
    cohort: Cohort, ids: Sequence[UUID], day: date, *, actor: Actor
) -> Sequence[FollowedCompany]:
    """Return companies of a cohort with their milestones as of a day, in the order of their ids."""
    if not ids:
        return []
    statement = select_companies(cohort, actor=actor).where(Participation.id.in_(ids))
    rows = {row["id"]: row for row in db.session.execute(statement).mappings()}
    milestones = milestone_groups(ids, day)
    return [followed_company(rows[id], cohort, milestones[id]) for id in ids if id in rows]


def select_companies(cohort: Cohort, *, actor: Actor) -> AnySelect:
    """Select companies with what their latest signs are, what they owe and their mentor hours."""
    newcomers = exists().where(
        Newcomer.cohort_id == cohort.id, Newcomer.state == ParticipationState.ONBOARDING
    )
    return (
        Participation.visible_to(actor)
        .join(Participation.organisation)
        .outerjoin(Participation.responsible)
        .outerjoin(Programme, Programme.id == Participation.next_programme_id)
        .with_only_columns(
            Participation.id, Participation.state, Participation.joined_on,
            Participation.organisation_id, Organisation.display_name, Organisation.slug,
            Person.name.label("responsible"), Programme.name_en, Programme.name_nb,
            newcomers.label("newcomers"),
            *(latest_of(times).label(sign.value) for sign, times in signs_of_life(actor).items()),
            first_day_owed().label("figures_due_on"),
            closed_since().label("closed_on"),
            *(column.label(name) for name, column in mentor_hours().items()),
        )
    )  # fmt: skip


def milestone_need(day: date) -> ColumnElement[str]:
    """Return what a milestone that is open or missed needs on a day; NULL if it is yet to come."""
    return case(
        (Milestone.state == MilestoneState.MISSED, Need.MISSED.value),
        (Milestone.state == MilestoneState.SUBMITTED, Need.UNREAD.value),
        (Milestone.due_on < day, Need.OVERDUE.value),
    )


def milestone_groups(
    ids: Sequence[UUID], day: date
) -> Mapping[UUID, Mapping[Need | None, MilestoneGroup]]:
    """Return, by company and need, how many milestones have it and which is due first."""
    need = milestone_need(day)
    near = Milestone.state.in_(EDITABLE) & (Milestone.due_on <= day + AHEAD)
    is_listed = or_(near, Milestone.state.in_((MilestoneState.SUBMITTED, MilestoneState.MISSED)))
    owner, due_on = Milestone.participation_id, func.min(Milestone.due_on).label("due_on")
    counts = (
        select(owner, need.label("need"), due_on, func.count().label("number"))
        .where(owner.in_(ids), is_listed)
        .group_by(owner, "need")
        .limit(MOST * len(Need))
        .subquery()
    )
    firsts = (
        select(
            owner, counts.c.need, Milestone.id, Milestone.title, Milestone.due_on, counts.c.number
        )
        .join(counts, (owner == counts.c.participation_id) & (Milestone.due_on == counts.c.due_on))
        .where(is_listed, need.is_not_distinct_from(counts.c.need))
        .order_by(Milestone.id)
    )
    groups: dict[UUID, dict[Need | None, MilestoneGroup]] = defaultdict(dict)
    for id, word, *first in db.session.execute(firsts):
        groups[id].setdefault(Need.of(word) if word else None, MilestoneGroup(*first))
    return groups


def followed_company(
    row: RowMapping, cohort: Cohort, milestones: Mapping[Need | None, MilestoneGroup]
) -> FollowedCompany:
    """Read a row of `select_companies`."""
    next_programme = row["name_en"], row["name_nb"]
    return FollowedCompany(
        id=row["id"],
        organisation_id=row["organisation_id"],
        name=row["display_name"],
        slug=row["slug"],
        state=row["state"],
        joined_on=row["joined_on"],
        responsible=row["responsible"] or "",
        next_programme=Bilingual(*next_programme) if any(next_programme) else None,
        cohort_state=cohort.state,
        cohort_starts_on=cohort.starts_on,
        cohort_has_newcomers=row["newcomers"],
        last_sign=last_sign(row),
        figures_due_on=row["figures_due_on"],
        closed_on=row["closed_on"],
        hours_used=int(row["minutes_used"] or 0) / 60,
        hours_agreed=int(row["hours_agreed"] or 0),
        milestones=milestones,
    )


def last_sign(row: RowMapping) -> tuple[SignOfLife, date] | None:
    """Return by what a company was heard of last, and on which day."""
    moments = [(sign, row[sign]) for sign in SignOfLife]
    days = [(sign, today(now=at) if isinstance(at, datetime) else at) for sign, at in moments if at]
    return max(days, key=lambda sign: sign[1], default=None)


def chosen_companies(
    cohort: Cohort, ids: Sequence[UUID] | None = None, *, actor: Actor
) -> Sequence[Participation]:
    """Return the companies that take part in a cohort, or those of them with these ids."""
    statement = Participation.visible_to(actor).join(Participation.organisation)
    statement = statement.where(
        Participation.cohort_id == cohort.id, Participation.state.in_(PRESENT)
    )
    if ids is not None:
        statement = statement.where(Participation.id.in_(ids))
    in_order = statement.order_by(Organisation.name_key, Participation.id)
    return db.session.scalars(in_order.limit(MOST).options(*with_cohort_and_company())).all()


def is_looked_after_by(person_id: UUID, *, now: datetime) -> ColumnElement[bool]:
    """Return what is true of a company's part that is somebody's, or nobody's and they bind it."""
    binds = select(Affiliation.organisation_id).where(
        Affiliation.person_id == person_id,
        Affiliation.role.in_(BINDING),
        *in_force(Affiliation, now=now),
    )
    is_nobodys = Participation.responsible_id.is_(None) & Participation.organisation_id.in_(binds)
    return or_(Participation.responsible_id == person_id, is_nobodys)


def people_to_notify(
    participations: Sequence[Participation], *, now: datetime
) -> Mapping[UUID, Sequence[Person]]:
    """Return, for each company, the responsible, else who binds it: one statement for all."""
    ids = [each.id for each in participations]
    responsible: ColumnElement[bool] = Person.id == Participation.responsible_id
    statement = (
        select(Participation.id, responsible.label("responsible"), Person)
        .join(Affiliation, Affiliation.organisation_id == Participation.organisation_id)
        .join(Person, Person.id == Affiliation.person_id)
        .where(Participation.id.in_(ids), Affiliation.starts_at <= now)
        .where(or_(Affiliation.ends_at.is_(None), Affiliation.ends_at > now))
        .where(or_(responsible, Affiliation.role.in_(BINDING)), *is_notified(), is_reachable())
        .order_by(Person.name_key, Person.id)
    )
    people: dict[UUID, dict[bool, list[Person]]] = {id: {True: [], False: []} for id in ids}
    for id, is_responsible, person in db.session.execute(statement):
        people[id][bool(is_responsible)].append(person)
    return {id: both[True] or both[False] for id, both in people.items()}
