"""What somebody may do: their roles, read from dated grants each time.

Every page for people who are signed in asks for them. To build this statement takes longer than to
run it, so it is built once, and each request brings its values.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import (
    BindParameter,
    ColumnElement,
    CompoundSelect,
    Select,
    SQLColumnExpression,
    and_,
    bindparam,
    case,
    exists,
    literal,
    or_,
    select,
    true,
)
from sqlalchemy.orm import QueryableAttribute

from portal.models import (
    Affiliation,
    AffiliationRole,
    AnySelect,
    AssessmentExpert,
    Body,
    BodyKind,
    BodySeat,
    CallStage,
    InitiativePerson,
    JoinRequest,
    Membership,
    Mentor,
    Organisation,
    RequestState,
    ResultRow,
    Reviewer,
    ReviewerState,
    SeatHeld,
    SeatRole,
    StaffGrant,
    StaffRole,
    Standing,
    seat_counts,
)
from portal.models.members.membership import counts_now
from portal.platform import cluster
from portal.platform.database import read_columns
from portal.platform.organisations import MERGE_REASON
from portal.platform.unions import select_together

PERSON: BindParameter[UUID] = bindparam("person_id", type_=Affiliation.person_id.type)
NOW: BindParameter[datetime] = bindparam("now", type_=Affiliation.starts_at.type)
TODAY: BindParameter[date] = bindparam("today", type_=Membership.ends_on.type)
GRACE_SINCE: BindParameter[date] = bindparam("grace_since", type_=Membership.ends_on.type)
#: True of an affiliation's organisation, and of those that were merged into it.
IS_OR_WAS_MERGED_INTO = or_(
    Organisation.id == Affiliation.organisation_id,
    Organisation.merged_into_id == Affiliation.organisation_id,
)
#: True of a role that a merge ended, while its holder waits to join the organisation that was kept.
WAITS_AFTER_MERGE = and_(
    Affiliation.reason == MERGE_REASON,
    exists()
    .where(JoinRequest.person_id == Affiliation.person_id, JoinRequest.state == RequestState.OPEN)
    .where(JoinRequest.organisation_id == Affiliation.organisation_id)
    .correlate(Affiliation),
)


@dataclass(frozen=True, kw_only=True)
class Roles:
    """What somebody is in organisations, in the staff and in bodies at a moment.

    `factor_since` is since when one of these roles asks for a second factor.
    """

    standings: tuple[Standing, ...] = ()
    staff: frozenset[StaffRole] = frozenset()
    seats: tuple[SeatHeld, ...] = ()
    merged_ids: tuple[UUID, ...] = ()
    expert: bool = False
    factor_since: datetime | None = None


def in_force(
    grant: type[Affiliation] | type[StaffGrant], *, now: datetime | SQLColumnExpression[datetime]
) -> Sequence[ColumnElement[bool]]:
    """Return what is true of a dated grant at a moment in which it counts."""
    return (grant.starts_at <= now, (grant.ends_at.is_(None)) | (grant.ends_at > now))


def select_staff_ids(role: StaffRole | None = None, *, now: datetime) -> Select[UUID]:
    """Select who is of the staff at a moment; given a role, its holders and the administrators."""
    staff = select(StaffGrant.person_id).where(*in_force(StaffGrant, now=now))
    return staff.where(StaffGrant.role.in_((role, StaffRole.ADMINISTRATOR))) if role else staff


def select_insiders(*columns: Any, now: datetime) -> AnySelect:
    """Select from affiliations and the organisations that they make one's own (`Actor.is_own`)."""
    return (
        select(*columns)
        .join_from(Affiliation, Organisation, IS_OR_WAS_MERGED_INTO)
        .where(and_(*in_force(Affiliation, now=now)) | WAITS_AFTER_MERGE)
    )


def represents_member(
    person_id: UUID | QueryableAttribute[UUID], *, now: datetime
) -> ColumnElement[bool]:
    """Return what is true where somebody represents a member in good standing at a moment."""
    return represents_member_on(cluster.counting_days(now=now), person_id, now=now)


def represents_member_on(
    days: tuple[date | SQLColumnExpression[date], date | SQLColumnExpression[date]],
    person_id: UUID | SQLColumnExpression[UUID],
    *,
    now: datetime | SQLColumnExpression[datetime],
) -> ColumnElement[bool]:
    """Return the same, given the days that decide whose membership counts."""
    return exists().where(
        Affiliation.person_id == person_id,
        Affiliation.role.in_((AffiliationRole.REPRESENTATIVE, AffiliationRole.ADMINISTRATOR)),
        *in_force(Affiliation, now=now),
        Membership.organisation_id == Affiliation.organisation_id,
        *counts_now(*days),
    )


def helps_here(
    person_id: UUID | SQLColumnExpression[UUID], *, now: datetime | SQLColumnExpression[datetime]
) -> ColumnElement[bool]:
    """Return what is true of a mentor, a reviewer, or somebody who works in an initiative."""
    reads = (
        select(Reviewer.id)
        .join(Reviewer.stage)
        .where(
            Reviewer.person_id == person_id,
            Reviewer.state != ReviewerState.DECLINED,
            or_(CallStage.reviews_due_at.is_(None), CallStage.reviews_due_at > now),
        )
    )
    return or_(
        exists().where(Mentor.person_id == person_id, Mentor.ended_on.is_(None)),
        exists().where(
            InitiativePerson.person_id == person_id, InitiativePerson.ended_at.is_(None)
        ),
        reads.exists(),
    )


def select_grants() -> CompoundSelect[*tuple[Any, ...]]:
    """Select what somebody is in organisations, in the staff, in bodies, and as an expert.

    In the members' assembly sits whoever represents a member in good standing.
    """
    staff = select(StaffGrant.starts_at, StaffGrant.role.label("staff")).where(
        StaffGrant.person_id == PERSON, *in_force(StaffGrant, now=NOW)
    )
    of_seat = BodySeat.body_id, Body.kind, BodySeat.role.label("seat"), BodySeat.votes
    is_backdated = BodySeat.created_at > BodySeat.starts_at  # days of grace begin when it is known
    known_at = case((is_backdated, BodySeat.created_at), else_=BodySeat.starts_at)
    seats = (
        select(known_at.label("starts_at"), *of_seat)
        .join(BodySeat.body)
        .where(BodySeat.person_id == PERSON, Body.dissolved_on.is_(None), *seat_counts(now=NOW))
    )
    seat = literal(SeatRole.MEMBER, BodySeat.role.type).label("seat"), true().label("votes")
    assembly = select(Body.id.label("body_id"), Body.kind, *seat).where(
        Body.kind == BodyKind.ASSEMBLY,
        Body.dissolved_on.is_(None),
        represents_member_on((TODAY, GRACE_SINCE), PERSON, now=NOW),
    )
    expert = select(AssessmentExpert.created_at.label("starts_at")).where(
        AssessmentExpert.person_id == PERSON,
        AssessmentExpert.ended_at.is_(None),
        ~helps_here(PERSON, now=NOW),
    )
    parts = {"staff": staff, "seat": seats, "assembly": assembly, "expert": expert}
    own = {"affiliation": AFFILIATIONS, "merged": MERGED, "merging": MERGING}
    return select_together(own | parts)


AFFILIATIONS = (
    select(
        Affiliation.role,
        Affiliation.starts_at,
        Organisation.id,
        Organisation.display_name,
        Organisation.slug,
        Organisation.confirmed_at,
        exists()
        .where(Membership.organisation_id == Organisation.id, *counts_now(TODAY, GRACE_SINCE))
        .correlate(Organisation)
        .label("member"),
    )
    .join(Affiliation.organisation)
    .where(Affiliation.person_id == PERSON, *in_force(Affiliation, now=NOW))
)
MERGED = (
    select(Organisation.id)
    .join(Affiliation, Affiliation.organisation_id == Organisation.merged_into_id)
    .where(Affiliation.person_id == PERSON, *in_force(Affiliation, now=NOW))
)
#: Written out: as a parameter that decides on a partial index, SQLite would plan anew at each run.
OPEN = literal(RequestState.OPEN, JoinRequest.state.type, literal_execute=True)
#: Where a merge ended somebody's role, and they wait to join the organisation that was kept.
MERGING = (
    select(Organisation.id)
    .join_from(Affiliation, JoinRequest, JoinRequest.organisation_id == Affiliation.organisation_id)
    .join(Organisation, IS_OR_WAS_MERGED_INTO)
    .where(Affiliation.person_id == PERSON, Affiliation.reason == MERGE_REASON)
    .where(JoinRequest.person_id == PERSON, JoinRequest.state == OPEN)
)
GRANTS = select_grants()


def read_roles(person_id: UUID, *, now: datetime) -> Roles:
    """Read somebody's roles; staff, boards and administrators of organisations need two factors."""
    today, grace_since = cluster.counting_days(now=now)
    values = {"person_id": person_id, "now": now, "today": today, "grace_since": grace_since}
    rows = read_columns(GRANTS, values).all()
    affiliations = [row for row in rows if row.part == "affiliation"]
    grants, seats = [row for row in rows if row.staff], [row for row in rows if row.body_id]
    administers = [row for row in affiliations if row.role is AffiliationRole.ADMINISTRATOR]
    boards = [row for row in seats if row.kind is BodyKind.BOARD]
    since = [row.starts_at for row in [*administers, *grants, *boards]]
    return Roles(
        standings=tuple(sorted((standing(row) for row in affiliations), key=by_role)),
        staff=frozenset(row.staff for row in grants),
        seats=tuple(
            SeatHeld(body_id=row.body_id, kind=row.kind, role=row.seat, votes=row.votes)
            for row in seats
        ),
        merged_ids=tuple(row.id for row in rows if row.part in {"merged", "merging"}),
        expert=any(row.part == "expert" for row in rows) and not (grants or seats or affiliations),
        factor_since=min(since, default=None),
    )


def standing(row: ResultRow) -> Standing:
    """Say what somebody is in one organisation."""
    return Standing(
        organisation_id=row.id,
        organisation_name=row.display_name,
        slug=row.slug,
        role=row.role,
        confirmed=row.confirmed_at is not None,
        member=row.member,
    )


def by_role(standing: Standing) -> tuple[int, str, str]:
    """Sort what somebody is: the largest role first, and within one by the organisations' names."""
    rank = list(AffiliationRole).index(standing.role)
    return rank, standing.organisation_name, standing.slug
