"""What is looked up of mentors: the pool, how busy each is, and what nobody in it covers."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from fractions import Fraction
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Row,
    Select,
    SQLColumnExpression,
    and_,
    exists,
    func,
    or_,
    select,
    true,
)
from sqlalchemy.orm import aliased, joinedload, selectinload
from sqlalchemy.orm.interfaces import ORMOption

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Affiliation,
    AnySelect,
    Application,
    Cohort,
    CohortState,
    ConflictOfInterest,
    ConflictState,
    Mentor,
    Mentoring,
    MentorSession,
    MentorSkill,
    Organisation,
    OrganisationService,
    Participation,
    Person,
    PersonState,
    ResultRow,
    Service,
    ServiceSide,
    SessionState,
    Tag,
    mentor_tag,
    organisation_tag,
)
from portal.platform import cluster
from portal.platform.auth.roles import select_insiders
from portal.programmes.rules.cohorts import PRESENT
from portal.programmes.rules.mentors import Commitment, monthly_hours

Earlier = aliased(Mentoring)
#: Over so many days hours that were held are counted for the pool.
LATELY = timedelta(days=30)
#: So many companies without a mentor stand above the pool.
MOST_ALONE = 50
#: What is true of a mentor whom companies can have, and of one who follows a company now.
IS_MENTOR = and_(Mentor.ended_on.is_(None), Mentor.accepted_at.is_not(None))
GOES_ON = and_(Mentoring.ended_on.is_(None), Participation.left_on.is_(None))
#: Who is blocked is given no company.
CAN_BE_CHOSEN = and_(IS_MENTOR, Mentor.person.has(Person.state == PersonState.ACTIVE))
#: Both sides say the same.
CONFIRMED = and_(
    MentorSession.mentor_confirmed_at.is_not(None), MentorSession.company_confirmed_at.is_not(None)
)


def mentors(*, actor: Actor) -> Sequence[Mentor]:
    """Return the mentors that this person may see, but for those who ended, by name."""
    statement = Mentor.visible_to(actor).where(Mentor.ended_on.is_(None)).join(Mentor.person)
    whole = statement.options(*with_person_and_skills())
    return db.session.scalars(whole.order_by(Person.name_key, Mentor.id)).all()


def with_person_and_skills() -> Sequence[ORMOption]:
    """Return how a mentor is loaded with all that says who they are."""
    return (
        joinedload(Mentor.person),
        selectinload(Mentor.trades),
        selectinload(Mentor.skills),
    )


def mentor(id: UUID, *, actor: Actor) -> Mentor:
    """Return a mentor. Raises Missing otherwise."""
    statement = Mentor.visible_to(actor).where(Mentor.id == id)
    return require_found(db.session.scalar(statement.options(*with_person_and_skills())))


def own_mentor(*, actor: Actor) -> Mentor:
    """Return somebody as the mentor that they are. Raises Missing for who is none."""
    statement = select(Mentor).where(Mentor.person_id == actor.id, Mentor.ended_on.is_(None))
    return require_found(db.session.scalar(statement.options(joinedload(Mentor.person))))


def find_own_mentor(*, actor: Actor) -> Row[UUID, datetime | None] | None:
    """Return under which id somebody is a mentor, or is asked to be one, and since when."""
    statement = select(Mentor.id, Mentor.accepted_at).where(
        Mentor.person_id == actor.id, Mentor.ended_on.is_(None)
    )
    return db.session.execute(statement).first()


def mentor_of_person(person: Person) -> Mentor | None:
    """Return somebody as a mentor, also if they are none any more."""
    return db.session.scalar(select(Mentor).where(Mentor.person_id == person.id))


@dataclass(frozen=True, kw_only=True)
class MentorLoad:
    """How busy a mentor is: companies, hours agreed a month, and what was held lately.

    `used` was confirmed by both sides, `unconfirmed` by one alone; both in minutes.
    """

    companies: int = 0
    agreed: Fraction = Fraction(0)
    used: int = 0
    unconfirmed: int = 0


def loads(*, now: datetime, mentor: Mentor | None = None) -> Mapping[UUID, MentorLoad]:
    """Return how busy every mentor is, or one of them: two statements."""
    agreed, day = commitments(mentor), cluster.today(now=now)
    minutes = held_minutes(now=now, mentor=mentor)
    return defaultdict(MentorLoad) | {
        id: MentorLoad(
            companies=len({each.organisation_id for each in agreed[id]}),
            agreed=sum((each.monthly for each in agreed[id] if each.last >= day), Fraction(0)),
            used=minutes.get((id, True), 0),
            unconfirmed=minutes.get((id, False), 0),
        )
        for id in {*agreed, *(each for each, _confirmed in minutes)}
    }


def commitments(
    mentor: Mentor | None = None, *, but: Mentoring | None = None
) -> Mapping[UUID, Sequence[Commitment]]:
    """Return what every mentor has agreed on, or one of them, perhaps but for one company."""
    rows = select_active_mentorings(mentor).where(Mentoring.id != but.id if but else true())
    agreed: dict[UUID, list[Commitment]] = defaultdict(list)
    for mentor_id, hours, first, ends_on, organisation_id in db.session.execute(rows):
        monthly = monthly_hours(max(0, hours), first=first, last=ends_on)
        agreed[mentor_id].append(Commitment(monthly, ends_on, organisation_id))
    return agreed


def counts_for_mentoring() -> ColumnElement[bool]:
    """Return what is true of a session that takes from the hours of a mentoring.

    One that has ended keeps what was held until then; the next one of the two gets the rest.
    """
    day = cluster.day_of(MentorSession.starts_at)
    of_earlier = exists().where(
        Earlier.participation_id == Mentoring.participation_id,
        Earlier.mentor_id == Mentoring.mentor_id,
        Earlier.id < Mentoring.id,
        Earlier.ended_on >= day,
    )
    return and_(
        Mentoring.participation_id == MentorSession.participation_id,
        Mentoring.mentor_id == MentorSession.mentor_id,
        or_(Mentoring.ended_on.is_(None), Mentoring.ended_on >= day),
        ~of_earlier.correlate_except(Earlier),
    )


def hours_to_spread() -> tuple[ColumnElement[int], ColumnElement[date]]:
    """Return the hours that load a mentor, and from when: once raised, those that were left."""
    held_before = select(func.coalesce(func.sum(MentorSession.minutes), 0)).where(
        Mentoring.raised_on.is_not(None),
        counts_for_mentoring(),
        MentorSession.state == SessionState.HELD,
        cluster.day_of(MentorSession.starts_at) <= Mentoring.raised_on,
    )
    hours = Mentoring.hours - held_before.scalar_subquery() // 60
    return hours, func.coalesce(Mentoring.raised_on, Mentoring.began_on)


def select_active_mentorings(mentor: Mentor | None) -> Select[UUID, int, date, date, UUID]:
    """Select what mentors have agreed on with companies, from and until when."""
    hours, first = hours_to_spread()
    statement = (
        select(Mentoring.mentor_id, hours, first, Cohort.ends_on, Participation.organisation_id)
        .join(Mentoring.participation)
        .join(Participation.cohort)
        .where(GOES_ON)
    )
    return statement.where(Mentoring.mentor_id == mentor.id) if mentor else statement


def held_minutes(*, now: datetime, mentor: Mentor | None) -> Mapping[tuple[UUID, bool], int]:
    """Return the minutes that mentors spent lately, apart by whether both sides say so."""
    confirmed = CONFIRMED.label("confirmed")
    statement = (
        select(MentorSession.mentor_id, confirmed, func.sum(MentorSession.minutes))
        .where(MentorSession.state == SessionState.HELD, MentorSession.starts_at > now - LATELY)
        .group_by(MentorSession.mentor_id, confirmed)
    )
    if mentor:
        statement = statement.where(MentorSession.mentor_id == mentor.id)
    return {(id, bool(both)): int(minutes) for id, both, minutes in db.session.execute(statement)}


def in_running_cohorts(*columns: SQLColumnExpression[object]) -> AnySelect:
    """Select something of the companies that take part in a cohort now, from cohort to company."""
    running = select(Cohort.id).where(Cohort.state.in_((CohortState.PLANNED, CohortState.RUNNING)))
    return (
        select(*columns)
        .select_from(Participation)
        .where(Participation.cohort_id.in_(running), Participation.state.in_(PRESENT))
    )


def services_not_covered() -> Sequence[Row[Service, int]]:
    """Return what companies in cohorts look for and no mentor helps with, the most wanted first."""
    covered = select(MentorSkill.skill).join(Mentor, Mentor.id == MentorSkill.mentor_id)
    demand = func.count(Participation.organisation_id.distinct()).label("companies")
    sought = and_(
        OrganisationService.organisation_id == Participation.organisation_id,
        OrganisationService.side == ServiceSide.SOUGHT,
    )
    statement = (
        in_running_cohorts(OrganisationService.service, demand)
        .join(OrganisationService, sought)
        .where(OrganisationService.service.not_in(covered.where(CAN_BE_CHOSEN)))
        .group_by(OrganisationService.service)
        .order_by(demand.desc(), OrganisationService.service)
    )
    return db.session.execute(statement.limit(20)).all()


def trades_not_covered() -> Sequence[Row[UUID, str, str, int]]:
    """Return the trades of companies in cohorts that no mentor knows, the most common first."""
    covered = select(mentor_tag.c.tag_id).join(Mentor, Mentor.id == mentor_tag.c.mentor_id)
    demand = func.count(Participation.organisation_id.distinct()).label("companies")
    theirs = organisation_tag.c.organisation_id == Participation.organisation_id
    statement = (
        in_running_cohorts(Tag.id, Tag.label_en, Tag.label_nb, demand)
        .join(organisation_tag, theirs)
        .join(Tag, Tag.id == organisation_tag.c.tag_id)
        .where(Tag.id.not_in(covered.where(CAN_BE_CHOSEN)))
        .group_by(Tag.id, Tag.label_en, Tag.label_nb, Tag.key)
        .order_by(demand.desc(), Tag.key)
    )
    return db.session.execute(statement.limit(20)).all()


def companies_without_mentor() -> Sequence[ResultRow]:
    """Return the companies in cohorts that nobody follows, those that wait longest first."""
    followed = select(Mentoring.id).where(
        Mentoring.participation_id == Participation.id, Mentoring.ended_on.is_(None)
    )
    statement = (
        in_running_cohorts(
            Participation.id, Participation.joined_on, Organisation.display_name,
            Participation.organisation_id, Cohort.name_en, Cohort.name_nb,
        )
        .join(Participation.organisation)
        .join(Participation.cohort)
        .where(~followed.exists())
        .order_by(Participation.joined_on, Participation.id)
    )  # fmt: skip
    return db.session.execute(statement.limit(MOST_ALONE)).all()


def mentors_for(participation: Participation, *, now: datetime) -> Sequence[Mentor]:
    """Return who can follow a company: nobody of its own, nor with a conflict that was upheld."""
    organisation_id = participation.organisation_id
    of_the_company = select_insiders(Affiliation.person_id, now=now).where(
        Organisation.id == organisation_id
    )
    in_conflict = (
        select(ConflictOfInterest.person_id)
        .join(ConflictOfInterest.application)
        .where(Application.organisation_id == organisation_id)
        .where(ConflictOfInterest.state == ConflictState.UPHELD)
    )
    there = select(Mentoring.mentor_id).where(
        Mentoring.participation_id == participation.id, Mentoring.ended_on.is_(None)
    )
    statement = (
        select(Mentor)
        .outerjoin(Mentor.person)  # or newer SQLite, without statistics, begins with all people
        .where(CAN_BE_CHOSEN, Mentor.id.not_in(there))
        .where(Mentor.person_id.not_in(of_the_company), Mentor.person_id.not_in(in_conflict))
        .options(*with_person_and_skills())
        .order_by(Person.name_key, Mentor.id)
    )
    return db.session.scalars(statement).all()
