"""Minutes as their readers have them: without what a reader stepped out of."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.orm import joinedload, undefer

from portal.core.errors import require_found
from portal.extensions import db
from portal.governance.meetings.queries.approval import Approval, read_approval
from portal.governance.meetings.queries.meetings import (
    WITH_NEIGHBOURS,
    WITH_OWNER,
    WITH_VOTES,
    people_who_stepped_out,
)
from portal.governance.meetings.queries.members import MembersThere, members_there, of_members
from portal.models import (
    Actor,
    BodyMeeting,
    BodySeat,
    MeetingAttendance,
    MeetingMinutes,
    Person,
    Presence,
    Recusal,
    Resolution,
)

#: So many members are named on the page of the assembly's minutes. Their document names all.
MOST_NAMED = 200


@dataclass(frozen=True, kw_only=True)
class MinutedFollowUp:
    """Who was to see to a resolution when the minutes were sent, and by when."""

    owner: Person
    due_on: date | None


@dataclass(frozen=True, kw_only=True)
class MinutedItem:
    """An item of the minutes. For those who stepped out of it, it is `hidden` and holds no more.

    `follow_ups` are by the id of their resolution; older minutes kept none.
    """

    title: str
    text: str = ""
    resolutions: Sequence[Resolution] = ()
    follow_ups: Mapping[UUID, MinutedFollowUp] | None = None
    stepped_out: Sequence[Person] = ()
    hidden: bool = False


@dataclass(frozen=True, kw_only=True)
class ReadableMinutes:
    """A version of the minutes of a meeting for one reader.

    Those of the members' assembly say how many `members` were there, and which.
    """

    minutes: MeetingMinutes
    items: Sequence[MinutedItem]
    seats: Sequence[tuple[BodySeat, Presence]]
    attendances: Sequence[MeetingAttendance]
    members: MembersThere | None = None
    approval: Approval | None = None


def latest_minutes(meeting: BodyMeeting) -> MeetingMinutes | None:
    """Return the minutes of a meeting that were sent last."""
    rows = select(MeetingMinutes).where(MeetingMinutes.meeting_id == meeting.id)
    return db.session.scalar(rows.order_by(MeetingMinutes.number.desc()).limit(1))


def attendances(meeting: BodyMeeting) -> Sequence[MeetingAttendance]:
    """Return who was at a meeting, and who was not."""
    rows = select(MeetingAttendance).where(MeetingAttendance.meeting_id == meeting.id)
    seat = joinedload(MeetingAttendance.seat).joinedload(BodySeat.person)
    whole = rows.options(seat, undefer(MeetingAttendance.had_vote))
    return db.session.scalars(whole.order_by(MeetingAttendance.id)).all()


def readable_minutes(
    meeting: BodyMeeting, *, most: int | None = None, actor: Actor
) -> ReadableMinutes:
    """Return the latest minutes as somebody may read them, naming so many members at `most`.

    Raises Missing before they are sent.
    """
    minutes, there = require_found(latest_minutes(meeting)), attendances(meeting)
    members = members_there(meeting, most=most) if names_members(meeting) else None
    return ReadableMinutes(
        minutes=minutes,
        items=readable_items(meeting, minutes, actor=actor),
        seats=seats_of(minutes),
        attendances=there,
        members=members,
        approval=read_approval(meeting, there, members.rows if members else ()),
    )


def names_members(meeting: BodyMeeting) -> bool:
    """Tell whether minutes count members: as they were sent, whatever kind the body is since."""
    if meeting.approved_votes_there is None:
        return of_members(meeting)
    return meeting.approved_members_there is not None


def readable_items(
    meeting: BodyMeeting, minutes: MeetingMinutes, *, actor: Actor
) -> Sequence[MinutedItem]:
    """Return the items of minutes; of those that somebody stepped out of, the title alone."""
    out = people_who_stepped_out(meeting)
    resolutions, follow_ups = read_resolutions(minutes)
    items = []
    for each in minutes.items:
        people = out.get(UUID(each["id"]), ())
        is_out = any(person.id == actor.id for person in people)
        if "stepped_out" in each:  # older minutes kept no names
            people = [db.session.get_one(Person, UUID(id)) for id in each["stepped_out"]]
        if is_out:
            items.append(MinutedItem(title=each["title"], stepped_out=people, hidden=True))
            continue
        resolved = [resolutions[id] for id in each["resolutions"]]
        item = MinutedItem(
            title=each["title"], text=each["text"], resolutions=resolved, stepped_out=people,
            follow_ups=follow_ups if "follow_ups" in each else None,
        )  # fmt: skip
        items.append(item)
    return items


def read_resolutions(
    minutes: MeetingMinutes,
) -> tuple[Mapping[str, Resolution], Mapping[UUID, MinutedFollowUp]]:
    """Return the resolutions of minutes, and who was to see to them then, in one statement."""
    ids = [UUID(id) for each in minutes.items for id in each["resolutions"]]
    tasks = {id: task for each in minutes.items for id, task in each.get("follow_ups", {}).items()}
    is_owner = Person.id.in_([UUID(owner_id) for owner_id, _day in tasks.values()])
    query = select(Resolution, Person).outerjoin(Person, is_owner).where(Resolution.id.in_(ids))
    query = query.options(WITH_OWNER, WITH_VOTES, *WITH_NEIGHBOURS)
    rows = db.session.execute(query).unique().all()
    people = {str(person.id): person for _row, person in rows if person}
    return {str(row.id): row for row, _person in rows}, {
        UUID(id): MinutedFollowUp(owner=people[owner_id], due_on=day and date.fromisoformat(day))
        for id, (owner_id, day) in tasks.items()
    }


def seats_of(minutes: MeetingMinutes) -> Sequence[tuple[BodySeat, Presence]]:
    """Return who was there and who was not, whether or not they had said so before.

    The session has their seats from `attendances`, but for one that was struck out since.
    """
    there = Presence.PRESENT
    return [
        (
            db.session.get_one(BodySeat, UUID(id), options=[joinedload(BodySeat.person)]),
            there if Presence.of(stored_value) is there else Presence.ABSENT,
        )
        for id, stored_value in minutes.presence.items()
    ]


def has_stepped_out(item_id: UUID, person_id: UUID) -> Recusal | None:
    """Return by which row somebody stepped out of an item."""
    rows = select(Recusal).where(Recusal.item_id == item_id, Recusal.person_id == person_id)
    return db.session.scalar(rows.limit(1))
