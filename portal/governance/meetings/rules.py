"""What must hold of meetings: notice, quorum, and when minutes are approved."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Protocol
from uuid import UUID

from portal.core.wording import N_, Sentence
from portal.governance.bodies.rules import DAY, first_moment, is_held, is_past, takes_room
from portal.models import (
    AgendaItem,
    AgendaPurpose,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    FollowUp,
    FollowUpState,
    MeetingAttendance,
    Presence,
    Resolution,
    ResolutionOutcome,
    WrittenChoice,
    WrittenProcedure,
)
from portal.platform import language

#: Nobody who was there has to answer longer than this; then silence is consent.
SILENCE = timedelta(days=7)
#: So long before a meeting its page leads to the video meeting at its top.
JOINED_BEFORE = timedelta(minutes=30)
DECISIONS = (ResolutionOutcome.ADOPTED, ResolutionOutcome.REJECTED)
NOT_HELD_YET = (BodyMeetingState.PLANNED, BodyMeetingState.CALLED)
#: States in which the minutes are sent, and who came can change no more.
MINUTES_SENT = (BodyMeetingState.MINUTED, BodyMeetingState.APPROVED)
WERE_HELD = (BodyMeetingState.HELD, *MINUTES_SENT)
NO_AGENDA = Sentence(N_("Put something on the agenda first."))
PAST = Sentence(N_("This meeting lies in the past. Choose another time first."))
TO_COME = Sentence(N_("The meeting has not begun yet."))
SAY_MORE = N_("Write the minutes of each item first. “%(title)s” has none.")
TO_COUNT = Sentence(N_("The time to answer is over. Now the answers count."))
WAIT = N_("Those who were there have until %(day)s to read the minutes.")
STILL_OPEN = N_("Some have not answered. It is open until %(day)s.")


def is_late(meeting: BodyMeeting, *, now: datetime, starts_at: datetime | None = None) -> bool:
    """Tell whether less than the notice of the body is left until a meeting, or another time.

    Days are counted, not hours: a week before is the same weekday, early or late.
    """
    called_on, meets_on = (
        language.day_of(moment, language.zone()) for moment in (now, starts_at or meeting.starts_at)
    )
    return meets_on - called_on < timedelta(days=meeting.body.notice_days)


def midnight_after(meeting: BodyMeeting) -> datetime:
    """Return when the last day of a meeting is over."""
    zone = language.zone()
    last_day = language.day_of(meeting.ends_at - timedelta.resolution, zone)
    return first_moment(last_day + DAY, zone=zone)


def is_joined_now(meeting: BodyMeeting, *, now: datetime) -> bool:
    """Tell whether people are about to join a video meeting, or late for it."""
    is_called = meeting.state in {BodyMeetingState.CALLED, BodyMeetingState.HELD}
    is_time = meeting.starts_at - JOINED_BEFORE <= now < meeting.ends_at
    return is_called and is_time and bool(meeting.link)


def not_to_be_called(meeting: BodyMeeting, *, now: datetime) -> Sentence | None:
    """Say why a meeting cannot be called yet."""
    if meeting.starts_at <= now:
        return PAST
    return None if meeting.items else NO_AGENDA


def not_begun(meeting: BodyMeeting, *, now: datetime) -> Sentence | None:
    """Say that a meeting is still to come."""
    return TO_COME if meeting.starts_at > now else None


def is_missed(meeting: BodyMeeting, *, now: datetime) -> bool:
    """Tell whether to cancel a meeting is to say that it did not take place."""
    return meeting.state is not BodyMeetingState.PLANNED and meeting.starts_at <= now


def came_too_late(item: AgendaItem) -> bool:
    """Tell whether an item came on the agenda when nobody could be told that it is decided."""
    late = item.meeting.called_at is not None and item.created_at > item.meeting.starts_at
    return late and item.purpose is not AgendaPurpose.DECIDE


def is_after(resolution: Resolution, moment: datetime) -> bool:
    """Tell whether something was resolved on a later day than that of a moment."""
    return resolution.decided_on > language.day_of(moment, language.zone())


def can_be_entrusted(resolution: Resolution, follow_up: FollowUp | None) -> bool:
    """Tell whether a resolution can get a new owner: it is in force and not done."""
    holds = resolution.outcome is ResolutionOutcome.ADOPTED and resolution.replaced_by is None
    return holds and (follow_up is None or follow_up.state is FollowUpState.OPEN)


def without_minutes(meeting: BodyMeeting, *, now: datetime) -> Sentence | None:
    """Name an item that the minutes say nothing about."""
    if not meeting.items:
        return NO_AGENDA
    empty = (item.title for item in meeting.items if not item.minutes_text)
    title = next(empty, None)
    return None if title is None else Sentence(SAY_MORE, {"title": title})


@dataclass(frozen=True, kw_only=True)
class Quorum:
    """How many of the votes of a body are there, and how many are needed."""

    there: int
    of: int
    needed: int

    @property
    def is_reached(self) -> bool:
        """Whether the body can decide."""
        return self.there >= self.needed


def votes_needed(votes: int, percent: int) -> int:
    """Return how many of the votes make a quorum: more than this part of them, or all of them."""
    return min(votes, votes * percent // 100 + 1) if votes else 1


class MeetingSeat(Protocol):
    """A seat at a meeting."""

    @property
    def seat(self) -> BodySeat:
        """The seat."""

    @property
    def presence(self) -> Presence | None:
        """Whether its holder comes, or came."""

    @property
    def next_seat_at(self) -> datetime | None:
        """When its holder got another seat with a vote, if this one ended."""


def vote_by_seat(places: Sequence[MeetingSeat]) -> dict[UUID, UUID]:
    """Map the seats at a meeting to the seat whose vote each casts.

    A deputy casts their member's, and whoever takes over during the day that of the one who goes.
    """
    seats = [place.seat for place in places]
    stay = {place.seat for place in places if place.next_seat_at}
    votes = {seat.id: seat.deputy_of_id or seat.id for seat in seats}
    needs = {seat: needs_room_at(seat, places) for seat in seats if takes_room(seat)}
    ends = {seat: seat.ends_at for seat in needs if seat.ends_at and seat not in stay}
    for new in sorted(needs, key=lambda seat: needs[seat]):
        if vacant := [seat for seat in ends if is_vacant(seat, at=needs[new], among=seats)]:
            gone = max(vacant, key=lambda seat: ends[seat])
            del ends[gone]
            votes |= {id: votes[gone.id] for id, vote in votes.items() if vote == new.id}
    return votes


def needs_room_at(new: BodySeat, places: Sequence[MeetingSeat]) -> datetime:
    """Return when a seat begins, or later, when whoever made way for it gets another."""
    ended = (each for each in places if is_past(each.seat, now=new.starts_at))
    return max([new.starts_at, *(each.next_seat_at for each in ended if each.next_seat_at)])


def is_vacant(seat: BodySeat, *, at: datetime, among: Sequence[BodySeat]) -> bool:
    """Tell whether a seat is handed on at a moment, or has ended and nobody stands in."""
    deputies = (each for each in among if each.deputy_of_id == seat.id and each.votes)
    has_deputy = any(is_held(each, at=at) for each in deputies)
    return seat.ends_at == at or (is_past(seat, now=at) and not has_deputy)


def count_quorum(
    seats: Sequence[BodySeat],
    presence: Mapping[UUID, Presence],
    *,
    percent: int,
    without: Collection[UUID] = (),
    vote_of: Mapping[UUID, UUID] | None = None,
) -> Quorum:
    """Count the votes present: one for each seat whose holder or deputy attends.

    `without` are the people who stepped out. Their seats do not count, neither there nor missing,
    unless a deputy is there to vote instead. `vote_of` is needed where seats changed hands.
    """
    vote_of = vote_of or {seat.id: seat.deputy_of_id or seat.id for seat in seats}
    there = {
        vote_of[seat.id]
        for seat in seats
        if seat.votes
        and presence.get(seat.id) is Presence.PRESENT
        and seat.person_id not in without
    }
    votes = {
        vote_of[seat.id]
        for seat in seats
        if seat.votes and seat.deputy_of_id not in vote_of and seat.person_id not in without
    }
    votes |= there & {seat.id for seat in seats if seat.votes}
    return Quorum(there=len(there & votes), of=len(votes), needed=votes_needed(len(votes), percent))


def quorum_of(
    meeting: BodyMeeting, places: Sequence[MeetingSeat], *, without: Collection[UUID] = ()
) -> Quorum:
    """Count the votes at a meeting, perhaps without those who stepped out of an item."""
    return count_quorum(
        [place.seat for place in places],
        {place.seat.id: place.presence for place in places if place.presence},
        percent=meeting.quorum_percent,
        without=without,
        vote_of=vote_by_seat(places),
    )


def approved_quorum(meeting: BodyMeeting) -> Quorum | None:
    """Return the votes at a meeting as its last minutes were sent with them, if any were."""
    there, of = meeting.approved_votes_there, meeting.approved_votes_in_all
    if there is None or of is None or meeting.approved_votes_needed is None:
        return None
    return Quorum(there=there, of=of, needed=meeting.approved_votes_needed)


def has_sent_minutes(meeting: BodyMeeting) -> bool:
    """Tell whether minutes were ever sent, also if they are being corrected."""
    return meeting.state in MINUTES_SENT or meeting.approved_votes_there is not None


def final_quorum(meeting: BodyMeeting) -> Quorum | None:
    """Return the votes that the minutes give, unless who came is being corrected."""
    return approved_quorum(meeting) if meeting.state in MINUTES_SENT else None


def seats_with_vote(
    places: Sequence[MeetingSeat], *, without: Collection[UUID] = ()
) -> Sequence[BodySeat]:
    """Return who was there with a vote: a deputy only in place of their member.

    `without` are the people who stepped out.
    """
    there = {
        place.seat.id: place.seat
        for place in places
        if place.presence is Presence.PRESENT and place.seat.person_id not in without
    }
    return [seat for seat in there.values() if seat.votes and seat.deputy_of_id not in there]


@dataclass(frozen=True, kw_only=True)
class WrittenResult:
    """What a body answered in writing."""

    quorum: Quorum
    yes: int
    no: int

    @property
    def is_adopted(self) -> bool:
        """Whether more were for the proposal than against it."""
        return self.yes > self.no


def count_answers(
    seats: Sequence[BodySeat], answers: Mapping[UUID, WrittenChoice], *, percent: int
) -> WrittenResult:
    """Count the answers, by person, of the seats with a vote. Who stepped out does not count."""
    choices = [answers.get(seat.person_id) for seat in seats]
    of = len(seats) - choices.count(WrittenChoice.STEPPED_OUT)
    there = len([each for each in choices if each not in {None, WrittenChoice.STEPPED_OUT}])
    return WrittenResult(
        quorum=Quorum(there=there, of=of, needed=votes_needed(of, percent)),
        yes=choices.count(WrittenChoice.YES),
        no=choices.count(WrittenChoice.NO),
    )


def written_is_over(procedure: WrittenProcedure, *, now: datetime) -> Sentence | None:
    """Say that the time to answer a proposal is over."""
    return None if written_is_open(procedure, now=now) else TO_COUNT


def written_is_open(procedure: WrittenProcedure, *, now: datetime) -> bool:
    """Tell whether a proposal can be answered: until its moment, which does not count."""
    return now < procedure.closes_at


def can_still_approve(row: MeetingAttendance) -> bool:
    """Tell whether somebody has a vote and has not approved, or a correction to take back."""
    return bool(row.correction) or (row.had_vote and row.approved_number is None)
