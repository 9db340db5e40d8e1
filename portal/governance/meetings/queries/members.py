"""Meetings of the members' assembly, at which members are there, whoever speaks for them."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Label, Row, Select, case, exists, func, select
from sqlalchemy.orm import aliased

from portal.core.alphabet import name_key
from portal.extensions import db
from portal.governance.bodies.queries.electorate import is_member, select_voting_members
from portal.governance.bodies.queries.seats import select_people
from portal.governance.meetings import rules
from portal.governance.meetings.queries.meetings import (
    SeatAttendance,
    counted_seats,
    people_expected,
    people_who_stepped_out,
    seats_expected,
)
from portal.governance.meetings.rules import Quorum
from portal.models import (
    Actor,
    AgendaItem,
    AnySelect,
    BodyKind,
    BodyMeeting,
    BodySeat,
    FormerHolder,
    MemberAttendance,
    Membership,
    Organisation,
    Presence,
    ResultRow,
)
from portal.models.members.merges import former_holder, taken_over_after, was_taken_over
from portal.platform import language
from portal.platform.names import are_called
from portal.platform.paging import Order, PageOfRows, page

BY_NAME = Order(Organisation.name_key, Organisation.id)
#: So many members stand on a page when somebody notes who came.
ON_A_PAGE = 50
#: Who has the memberships of an organisation now: a merge moves them, and not who came.
MEMBER_ID = func.coalesce(Organisation.merged_into_id, Organisation.id)


def of_members(meeting: BodyMeeting) -> bool:
    """Tell whether members are counted at a meeting, and not seats."""
    return meeting.body.kind is BodyKind.ASSEMBLY


def select_members(
    meeting: BodyMeeting, *, now: datetime
) -> Select[UUID, str, str, Presence | None]:
    """Select who is a member on the day of a meeting, with what was answered for each."""
    answer = (MemberAttendance.organisation_id == Organisation.id) & (
        MemberAttendance.meeting_id == meeting.id
    )
    columns = (Organisation.id, Organisation.display_name, Organisation.name_key)
    return (
        select(*columns, MemberAttendance.presence)
        .outerjoin(MemberAttendance, answer)
        .where(is_member(now=min(now, meeting.starts_at)))
    )


def attendance_before_merge(
    meeting: BodyMeeting, member_ids: Collection[UUID]
) -> dict[UUID, MemberAttendance]:
    """Return by member what is noted of a duplicate merged into it, unless both were members."""
    memberships = select(func.count()).where(
        Membership.organisation_id == Organisation.merged_into_id,
        Membership.ends_on.is_(None) | (Membership.ends_on >= day_of(meeting)),
    )
    rows = (
        select(MEMBER_ID, MemberAttendance)
        .join_from(MemberAttendance, Organisation)
        .where(MemberAttendance.meeting_id == meeting.id)
        .where(Organisation.merged_into_id.in_(member_ids), memberships.scalar_subquery() == 1)
    )
    return dict(db.session.execute(rows).all())


def own_members(
    meeting: BodyMeeting, *, actor: Actor, now: datetime
) -> Sequence[Row[UUID, str, str, Presence | None]]:
    """Return the members for which somebody comes, with what was answered for them."""
    if not of_members(meeting):
        return ()
    own = select_members(meeting, now=now).where(Organisation.id.in_(actor.represented_ids))
    return db.session.execute(own.order_by(Organisation.name_key, Organisation.id)).all()


def members(meeting: BodyMeeting, words: str, mark: str | None, *, now: datetime) -> PageOfRows:
    """Return a page of the members by name, perhaps of those whose name has some words."""
    rows = select_members(meeting, now=now)
    if words:
        rows = rows.where(are_called(words, Organisation.id, found_in="organisation"))
    return page(rows, BY_NAME, mark, size=ON_A_PAGE)


@dataclass(frozen=True, kw_only=True)
class MemberAnswers:
    """How many members come, cannot come, and were there; and what somebody's own answered.

    `own` names the members that somebody represents; `presence` is what all of them answered.
    """

    coming: int
    away: int
    there: int
    quorum: Quorum
    represents: bool
    presence: Presence | None
    own: Sequence[str] = ()


def read_answers(meeting: BodyMeeting, *, actor: Actor, now: datetime) -> MemberAnswers:
    """Read what members answered, in one statement: counted, until the minutes are sent."""
    own_answer = own_answer_columns(meeting, actor=actor, now=now)
    if quorum := rules.final_quorum(meeting):
        row = db.session.execute(select(*own_answer)).one()
        coming, away, there = 0, 0, meeting.approved_members_there or 0
    else:
        row = db.session.execute(select_counts(meeting, now=now).add_columns(*own_answer)).one()
        coming, away, there, quorum = row.coming, row.away, row.there, quorum_of(meeting, row.votes)
    return MemberAnswers(
        coming=coming,
        away=away,
        there=there,
        quorum=quorum,
        represents=row.names is not None,
        presence=row.presence,
        own=sorted(row.names.split("\n"), key=name_key) if row.names else (),
    )


def own_answer_columns(
    meeting: BodyMeeting, *, actor: Actor, now: datetime
) -> tuple[Label[str], Label[Presence | None]]:
    """Return the `names` of somebody's members, a line each, and the `presence` that all share."""
    own = Organisation.id.in_(actor.represented_ids)
    members = select_members(meeting, now=now).where(own).subquery()
    names, presence = func.aggregate_strings(members.c.display_name, "\n"), members.c.presence
    all_agree = (func.count(presence) == func.count()) & (func.min(presence) == func.max(presence))
    return (
        select(names).scalar_subquery().label("names"),
        select(case((all_agree, func.min(presence)))).scalar_subquery().label("presence"),
    )


def select_counts(meeting: BodyMeeting, *, now: datetime) -> Select[int, int, int, int]:
    """Select how many members are `coming`, `away` and `there`, and the `votes` there."""
    presence = MemberAttendance.presence
    still_member = MemberAttendance.organisation.has(is_member(now=min(now, meeting.starts_at)))
    return select(
        func.count().filter(presence == Presence.COMING, still_member).label("coming"),
        func.count().filter(presence == Presence.APOLOGIES, still_member).label("away"),
        func.count().filter(presence == Presence.PRESENT).label("there"),
        select_votes_there(meeting).scalar_subquery().label("votes"),
    ).where(MemberAttendance.meeting_id == meeting.id)


def attendance_summary(
    meeting: BodyMeeting, *, actor: Actor, now: datetime
) -> Mapping[str, object]:
    """Return what the page of a meeting says of who comes, and of the reader among them."""
    places = counted_seats(meeting, now=now)
    expected = seats_expected(meeting, places, now=now)
    mine = next((each for each in expected if each.seat.person_id == actor.id), None)
    if not of_members(meeting):
        quorum = rules.final_quorum(meeting) or rules.quorum_of(meeting, places)
        return {"places": expected, "mine": mine, "quorum": quorum}
    answers = read_answers(meeting, actor=actor, now=now)
    own = answers if answers.represents else mine
    return {"answers": answers, "mine": own, "quorum": answers.quorum}


def whom_to_call(meeting: BodyMeeting, *, now: datetime) -> Mapping[str, object]:
    """Return the people who get a letter about a meeting; of the assembly, how many they are."""
    if not of_members(meeting):
        return {"people": people_expected(meeting, now=now)}
    people = select_people(meeting.body, now=now).subquery()
    return {"number": db.session.scalar(select(func.count()).select_from(people))}


def count_electorate(meeting: BodyMeeting) -> int:
    """Count the members that have a vote on the day of a meeting."""
    voting = select_voting_members(day_of(meeting)).subquery()
    return db.session.scalar(select(func.count()).select_from(voting)) or 0


def current_electorate(meeting: BodyMeeting) -> int:
    """Count them as the register has it now; two that were merged since still count as two."""
    merged = db.session.scalar(select(members_merged_since(day_of(meeting))))
    before = meeting.electorate if merged else None
    return max(before or 0, count_electorate(meeting))


def members_merged_since(day: date) -> ColumnElement[bool]:
    """Return the condition that a merge has given one organisation two memberships of a day."""
    other = aliased(Membership)
    return exists().where(
        FormerHolder.to_on >= day,
        FormerHolder.held_id == Membership.id,
        other.organisation_id == Membership.organisation_id,
        other.id != Membership.id,
        *(each.ends_on.is_(None) | (each.ends_on >= day) for each in (Membership, other)),
    )


def count_quorum(
    meeting: BodyMeeting, places: Sequence[SeatAttendance], *, without: Collection[UUID] = ()
) -> Quorum:
    """Count the votes at a meeting: in the members' assembly, one for each member that has any.

    Seats are counted `without` those who stepped out. For a member somebody else speaks then.
    """
    if not of_members(meeting):
        return rules.quorum_of(meeting, places, without=without)
    return quorum_of(meeting, db.session.scalar(select_votes_there(meeting)) or 0)


@dataclass(frozen=True, kw_only=True)
class ItemVotes:
    """The votes that were there for an item, the seats that have them, and who stepped out.

    In the members' assembly members have votes, and no seats.
    """

    quorum: Quorum
    seats: Sequence[BodySeat]
    out: Collection[UUID]
    #: For each seat, the one whose vote it casts.
    vote_of: Mapping[UUID, UUID]


def votes_on(item: AgendaItem, *, now: datetime) -> ItemVotes:
    """Return who was there for an item with a vote, without those who stepped out."""
    out = {person.id for person in people_who_stepped_out(item.meeting).get(item.id, ())}
    there = counted_seats(item.meeting, now=now)
    # A merge of accounts moves that somebody stepped out, and not their seat.
    out |= {each.seat.person_id for each in there if each.seat.person.merged_into_id in out}
    return ItemVotes(
        quorum=count_quorum(item.meeting, there, without=out),
        seats=() if of_members(item.meeting) else rules.seats_with_vote(there, without=out),
        out=out,
        vote_of=rules.vote_by_seat(there),
    )


def select_votes_there(meeting: BodyMeeting) -> Select[int]:
    """Select how many members were there that have a vote."""
    voting = select_own_votes(day_of(meeting))
    has_vote = voting.with_only_columns(Membership.id).group_by(None).exists()
    return (
        select(func.count())
        .join_from(MemberAttendance, Organisation)
        .where(MemberAttendance.meeting_id == meeting.id)
        .where(MemberAttendance.presence == Presence.PRESENT, has_vote)
        .correlate(None)
    )


@dataclass(frozen=True, kw_only=True)
class MembersThere:
    """The members that were at a meeting by name, or the first of them where there are `more`."""

    rows: Sequence[ResultRow]
    more: bool
    quorum: Quorum


def members_there(meeting: BodyMeeting, *, most: int | None) -> MembersThere:
    """Return who was there, each with the votes that it had, and the quorum that all made."""
    quorum = rules.approved_quorum(meeting)
    query = select_approved_members(meeting) if quorum else select_members_there(meeting)
    rows = db.session.execute(query.limit(most + 1 if most else None)).all()
    quorum = quorum or quorum_of(meeting, rows[0].counted if rows else 0)
    return MembersThere(rows=rows[:most], more=len(rows) > (most or len(rows)), quorum=quorum)


def select_members_there(meeting: BodyMeeting) -> AnySelect:
    """Select the members that were there by name, with their votes and how many are `counted`."""
    return (
        select(
            Organisation.display_name.label("name"),
            votes_of_member(meeting).label("votes"),
            MemberAttendance.approved_number,
            select_votes_there(meeting).scalar_subquery().label("counted"),
        )
        .join(MemberAttendance, MemberAttendance.organisation_id == Organisation.id)
        .where(MemberAttendance.meeting_id == meeting.id)
        .where(MemberAttendance.presence == Presence.PRESENT)
        .order_by(Organisation.name_key, Organisation.id)
    )


def select_approved_members(meeting: BodyMeeting) -> AnySelect:
    """Select the members that were there as sent minutes name them, with their votes."""
    return (
        select(
            MemberAttendance.approved_name.label("name"),
            MemberAttendance.approved_votes.label("votes"),
            MemberAttendance.approved_number,
        )
        .where(MemberAttendance.meeting_id == meeting.id)
        .where(MemberAttendance.approved_name_key.is_not(None))
        .order_by(MemberAttendance.approved_name_key, MemberAttendance.organisation_id)
    )


def votes_of_member(meeting: BodyMeeting) -> ColumnElement[int]:
    """Return how many votes an organisation has on the day of a meeting."""
    voting = select_own_votes(day_of(meeting))
    own = voting.with_only_columns(voting.selected_columns.weight)
    return func.coalesce(own.scalar_subquery(), 0)


def select_own_votes(day: date) -> Select[UUID, int]:
    """Select the votes of the enclosing statement's organisation on a day.

    After a takeover the buyer has both memberships, and each counts for who had it then.
    """
    as_itself = FormerHolder.organisation_id == Organisation.id
    bought = select(FormerHolder.organisation_id).where(as_itself, taken_over_after(day)).limit(1)
    own_id = case((was_taken_over(), bought.correlate(Organisation).scalar_subquery()))
    was_own = former_holder(Membership.id, taken_over_after(day)).is_not_distinct_from(own_id)
    return select_voting_members(day).where(Membership.organisation_id == MEMBER_ID, was_own)


def quorum_of(meeting: BodyMeeting, there: int) -> Quorum:
    """Return how many votes of the members were there, and how many are needed."""
    of = meeting.electorate or 0
    needed = rules.votes_needed(of, meeting.quorum_percent)
    return Quorum(there=there, of=of, needed=needed)


def day_of(meeting: BodyMeeting) -> date:
    """Return the day of a meeting where the cluster is."""
    return language.day_of(meeting.starts_at, language.zone())
