"""What waits about meetings and resolutions: to do, to read, to approve, to answer, to write."""

from datetime import date, datetime, timedelta
from functools import partial
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Select,
    SQLColumnExpression,
    String,
    case,
    cast,
    exists,
    extract,
    func,
    select,
)
from sqlalchemy.orm import aliased

from portal.core.wording import N_, Bilingual, Sentence
from portal.governance import desk_query
from portal.governance.bodies.queries.seats import LEADING, has_left
from portal.governance.bodies.rules import DAY, first_moment
from portal.governance.desk_query import DeskLineKind, DeskQuery, DeskRow, columns
from portal.governance.meetings import policy
from portal.governance.meetings.queries.approval import IS_DISPUTED
from portal.governance.meetings.queries.calendars import is_called
from portal.governance.meetings.queries.written_procedures import select_votes
from portal.governance.meetings.rules import SILENCE
from portal.models import (
    Actor,
    AgendaItem,
    Body,
    BodyKind,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    FollowUp,
    FollowUpState,
    MeetingAttendance,
    MeetingMinutes,
    MemberAttendance,
    Person,
    PersonState,
    Presence,
    Recusal,
    Resolution,
    WrittenAnswer,
    WrittenChoice,
    WrittenProcedure,
    WrittenState,
    seat_counts,
)
from portal.models.governance.meetings import stepped_out_of
from portal.platform import language
from portal.web.panels import DeskItem

#: How far ahead a desk looks for meetings, unless their body gives longer notice.
COMING = timedelta(days=21)
#: No meeting is longer.
LONGEST = timedelta(days=2)
OF_RESOLUTION = {
    "id": Resolution.id,
    "name_en": func.coalesce(Resolution.title_en, Resolution.title),
    "name_nb": func.coalesce(Resolution.title_nb, Resolution.title),
}
OF_MEETING = {"id": BodyMeeting.id, "text": BodyMeeting.title, "at": BodyMeeting.starts_at}


def init_app() -> None:
    """Add the lines to the desks of the room."""
    desk_query.register_kinds(
        DeskLineKind(key="follow_up", rows=follow_ups, line=follow_up),
        DeskLineKind(key="left_follow_up", rows=left_follow_ups, line=left_follow_up),
        DeskLineKind(key="meeting", rows=meetings_to_come, line=meeting_to_come),
        DeskLineKind(key="meeting_now", rows=meetings_under_way, line=partial(
            make_line,
            N_("Under way: %(title)s"), N_("Here are the agenda, the papers and the link."),
            endpoint="governance.meeting", over=True, waits=False,
        )),
        DeskLineKind(key="minutes", rows=minutes_to_approve, line=minutes_that_wait),
        DeskLineKind(key="written", rows=proposals_to_answer, line=partial(
            make_line,
            N_("Answer in writing: %(title)s"), N_("Your vote is asked for."),
            endpoint="governance.procedure",
        )),
        DeskLineKind(key="uncounted", rows=proposals_to_count, line=partial(
            make_line,
            N_("Count the answers: %(title)s"),
            N_("Another resolution took the place of the one that it was to replace."),
            endpoint="governance.procedure", over=True,
        )),
        DeskLineKind(key="unwritten", rows=meetings_without_minutes, line=partial(
            make_line,
            N_("Write the minutes: %(title)s"), N_("Say who came, and what was said."),
            endpoint="governance.meeting", over=True,
        )),
        DeskLineKind(key="correction", rows=minutes_to_correct, line=partial(
            make_line,
            N_("Correct the minutes: %(title)s"), N_("Somebody who was there asks for it."),
            endpoint="governance.minutes", over=True,
        )),
        DeskLineKind(key="silence", rows=minutes_to_finalise, line=partial(
            make_line,
            N_("Close the approval: %(title)s"),
            N_("Everybody had a week to read the minutes. Silence is consent."),
            endpoint="governance.minutes", over=True,
        )),
    )  # fmt: skip


def make_line(
    title: str, why: str, row: DeskRow, *, endpoint: str, over: bool = False, waits: bool = True
) -> DeskItem:
    """Make a desk line of a row; with `over`, its moment is past."""
    return DeskItem(
        title=Sentence(title, {"title": row.text}),
        why=Sentence(why),
        endpoint=endpoint,
        values={"id": row.id},
        due=None if over else row.at,
        since=row.at if over else None,
        waits=waits,
    )


def follow_ups(*, actor: Actor, now: datetime) -> DeskQuery:
    """Select the open follow-ups of resolutions that the actor owns, and did not step out of."""
    day = cast(FollowUp.due_on, String)
    query = select(*columns(**OF_RESOLUTION, slug=day))
    return (
        query.select_from(FollowUp)
        .join(FollowUp.resolution)
        .where(actor.is_proven_as(FollowUp.owner_id), FollowUp.state == FollowUpState.OPEN)
        .where(~stepped_out_of(Resolution.item_id, actor=actor))
        .order_by(FollowUp.due_on.nulls_last())
    )


def follow_up(row: DeskRow) -> DeskItem:
    """Point to an open follow-up."""
    zone = language.zone()
    by = first_moment(date.fromisoformat(row.slug) + DAY, zone=zone) if row.slug else None
    return DeskItem(
        title=Sentence(N_("To do: %(title)s"), {"title": Bilingual.of(row, "name")}),
        why=Sentence(N_("You see to this resolution.")),
        endpoint="governance.resolution",
        values={"id": row.id},
        due=by,
    )


def left_follow_ups(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the follow-ups whose owner has left or stepped out, for those who reassign them."""
    led = led_by(actor)
    if not led and not policy.membership_staff(actor):
        return None
    stepped_out = exists().where(
        Recusal.item_id == Resolution.item_id, Recusal.person_id == FollowUp.owner_id
    )
    gone = (
        Resolution.visible_to(actor)
        .with_only_columns(*columns(**OF_RESOLUTION))
        .select_from(FollowUp)
        .join(FollowUp.resolution)
        .join(FollowUp.owner)
        .where(FollowUp.state == FollowUpState.OPEN, has_left(now=now) | stepped_out)
        .where(~stepped_out_of(Resolution.item_id, actor=actor))
        .where(~WrittenProcedure.left_by(Resolution.id, actor=actor))
    )
    return gone if policy.membership_staff(actor) else gone.where(Resolution.body_id.in_(led))


def left_follow_up(row: DeskRow) -> DeskItem:
    """Point to a follow-up that needs a new owner."""
    return DeskItem(
        title=Sentence(N_("Choose who sees to “%(title)s”"), {"title": Bilingual.of(row, "name")}),
        why=Sentence(N_("Whoever did has left.")),
        endpoint="governance.entrust_resolution",
        values={"id": row.id},
    )


def meetings_to_come(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the meetings that somebody is called to."""
    if not actor.seats:
        return None
    answered = case((has_answered(actor), 1), else_=0)
    return select(*columns(number=answered, **OF_MEETING)).where(
        is_called(actor, now=now),
        BodyMeeting.state == BodyMeetingState.CALLED,
        BodyMeeting.starts_at >= now,
        (BodyMeeting.starts_at <= now + COMING) | is_within_notice(now=now),
    )


def is_within_notice(*, now: datetime) -> ColumnElement[bool]:
    """Return the condition that no more whole days are left than the notice of a meeting's body."""
    seconds_left = extract("epoch", BodyMeeting.starts_at) - now.timestamp()
    return BodyMeeting.body.has(seconds_left < (Body.notice_days + 1) * DAY.total_seconds())


def has_answered(actor: Actor) -> ColumnElement[bool]:
    """Return the condition that the actor has answered; in the assembly, for each member."""
    seats = select(BodySeat.id).where(BodySeat.person_id == actor.id)
    in_person = exists().where(
        MeetingAttendance.meeting_id == BodyMeeting.id, MeetingAttendance.seat_id.in_(seats)
    )
    members = {each.organisation_id for each in actor.standings if each.member}
    members &= set(actor.represented_ids)
    if not members:
        return in_person
    answers = select(func.count()).where(
        MemberAttendance.meeting_id == BodyMeeting.id, MemberAttendance.organisation_id.in_(members)
    )
    assembly = [seat.body_id for seat in actor.seats if seat.kind is BodyKind.ASSEMBLY]
    for_all = answers.scalar_subquery() == len(members)
    return case((BodyMeeting.body_id.in_(assembly), for_all), else_=in_person)


def meeting_to_come(row: DeskRow) -> DeskItem:
    """Point to a meeting, and ask those who have not answered whether they come."""
    read = N_("You have said whether you come. Here are the agenda and the papers.")
    why = read if row.number else N_("Read the papers, and say whether you come.")
    return make_line(N_("Meeting: %(title)s"), why, row, endpoint="governance.meeting", waits=False)


def meetings_under_way(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the meetings that are not over yet, but for those of which one writes the minutes.

    Who joins late, or looks for a paper, finds them here.
    """
    if not actor.seats:
        return None
    return select(*columns(**OF_MEETING)).where(
        is_called(actor, now=now),
        BodyMeeting.body_id.not_in(led_by(actor)),
        BodyMeeting.state.in_((BodyMeetingState.CALLED, BodyMeetingState.HELD)),
        BodyMeeting.starts_at.between(now - LONGEST, now),
        BodyMeeting.ends_after(now),
    )


def minutes_to_approve(*, actor: Actor, now: datetime) -> DeskQuery:
    """Select the minutes that await approval by the actor or a member they represent.

    Those were there: the person with a vote, the member whoever spoke for it.
    A person who has left the body is still asked.
    """
    seats = select(BodySeat.id).where(actor.is_proven_as(BodySeat.person_id))
    in_person, for_member = (
        exists().where(
            answer.meeting_id == BodyMeeting.id,
            mine,
            answer.presence == Presence.PRESENT,
            answer.approved_number.is_(None),
            answer.correction == "",
        )
        for answer, mine in (
            (MeetingAttendance, MeetingAttendance.seat_id.in_(seats) & MeetingAttendance.had_vote),
            (MemberAttendance, MemberAttendance.organisation_id.in_(actor.represented_ids)),
        )
    )
    sits = BodyMeeting.body_id.in_(actor.body_ids)
    return select(*columns(number=case((in_person, 1), else_=0), **OF_MEETING)).where(
        BodyMeeting.state == BodyMeetingState.MINUTED,
        in_person | (sits & for_member),
    )


def minutes_that_wait(row: DeskRow) -> DeskItem:
    """Point to minutes that wait to be approved."""
    why = N_("You were there.") if row.number else N_("Your organisation was there.")
    return make_line(
        N_("Approve the minutes: %(title)s"), why, row, endpoint="governance.minutes", over=True
    )


def proposals_to_answer(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the proposals in writing that somebody with a vote has not answered."""
    if not any(seat.votes for seat in actor.seats):
        return None
    own = select(BodySeat.id).where(BodySeat.person_id == actor.id)
    votes = select_votes(BodySeat.body_id.in_(actor.body_ids), now=now)
    bodies = votes.where(BodySeat.person_id == actor.id).with_only_columns(BodySeat.body_id)
    answered = exists().where(
        WrittenAnswer.procedure_id == WrittenProcedure.id, WrittenAnswer.seat_id.in_(own)
    )
    row_columns = columns(
        id=WrittenProcedure.id, text=WrittenProcedure.title, at=WrittenProcedure.closes_at
    )
    return select(*row_columns).where(
        WrittenProcedure.body_id.in_(bodies),
        WrittenProcedure.state == WrittenState.OPEN,
        WrittenProcedure.closes_at > now,
        ~answered,
    )


def led_by(actor: Actor) -> list[UUID]:
    """Return the bodies that somebody leads."""
    return [id for id in actor.body_ids if actor.leads(id)]


def leading_seats(body_id: SQLColumnExpression[UUID], *, now: datetime) -> Select[UUID]:
    """Select the seats of those who lead a body and can sign in."""
    query = select(BodySeat.id).join(BodySeat.person).where(Person.state == PersonState.ACTIVE)
    return query.where(
        BodySeat.body_id == body_id, BodySeat.role.in_(LEADING), *seat_counts(now=now)
    )


def proposals_to_count(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the proposals that wait, for those who lead the body, to say what they replace.

    Whoever stepped out cannot count them; where no other leads, the office does.
    """
    if not (led := led_by(actor)) and not policy.membership_staff(actor):
        return None
    theirs: ColumnElement[bool] = WrittenProcedure.body_id.in_(led)
    if policy.membership_staff(actor):
        out = aliased(BodySeat)
        stepped_out = exists().where(
            WrittenAnswer.procedure_id == WrittenProcedure.id,
            WrittenAnswer.choice == WrittenChoice.STEPPED_OUT,
            WrittenAnswer.seat_id == out.id,
            out.person_id == BodySeat.person_id,
        )
        leaders = leading_seats(WrittenProcedure.body_id, now=now)
        theirs |= ~leaders.where(~stepped_out.correlate(WrittenProcedure, BodySeat)).exists()
    row_columns = columns(
        id=WrittenProcedure.id, text=WrittenProcedure.title, at=WrittenProcedure.closes_at
    )
    return (
        WrittenProcedure.visible_to(actor)
        .with_only_columns(*row_columns)
        .join(WrittenProcedure.replaces)
        .where(theirs, WrittenProcedure.state == WrittenState.OPEN)
        .where(WrittenProcedure.closes_at <= now, Resolution.is_replaced())
    )


def meetings_to_see_to(
    *which: ColumnElement[bool], actor: Actor, now: datetime
) -> DeskQuery | None:
    """Select meetings of the bodies that somebody leads; for the office, that nobody leads, too.

    Whoever stepped out of an item cannot write all of the minutes.
    """
    theirs: ColumnElement[bool] = BodyMeeting.body_id.in_(led_by(actor))
    if policy.membership_staff(actor):
        stepped_out = exists().where(
            AgendaItem.meeting_id == BodyMeeting.id,
            Recusal.item_id == AgendaItem.id,
            Recusal.person_id == BodySeat.person_id,
        )
        leaders = leading_seats(BodyMeeting.body_id, now=now)
        theirs |= ~leaders.where(~stepped_out.correlate(BodyMeeting, BodySeat)).exists()
    elif not led_by(actor):
        return None
    return select(*columns(**OF_MEETING)).where(theirs, *which)


def meetings_without_minutes(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the meetings that have begun, for those who write their minutes."""
    has_begun = (BodyMeeting.state == BodyMeetingState.CALLED) & (BodyMeeting.starts_at <= now)
    unwritten = (BodyMeeting.state == BodyMeetingState.HELD) | has_begun
    return meetings_to_see_to(unwritten, actor=actor, now=now)


def minutes_to_correct(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the minutes in which somebody asks for a correction, for those who write them."""
    are_sent = BodyMeeting.state == BodyMeetingState.MINUTED
    return meetings_to_see_to(are_sent, IS_DISPUTED, actor=actor, now=now)


def minutes_to_finalise(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the minutes that everybody had time to read, for those who write them."""
    are_sent = BodyMeeting.state == BodyMeetingState.MINUTED
    is_new = exists().where(
        MeetingMinutes.meeting_id == BodyMeeting.id, MeetingMinutes.created_at > now - SILENCE
    )
    return meetings_to_see_to(are_sent, ~is_new, ~IS_DISPUTED, actor=actor, now=now)
