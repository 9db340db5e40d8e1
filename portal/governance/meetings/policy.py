"""Who may do what with meetings, their minutes and what they resolve."""

from typing import Protocol
from uuid import UUID

from portal.models import (
    PORTAL,
    Actor,
    AgendaItem,
    Body,
    BodyMeeting,
    FollowUp,
    GovernanceAudience,
    Recusal,
    Resolution,
    StaffRole,
    WrittenAnswer,
)


class OfBody(Protocol):
    """A meeting, a resolution, or a proposal in writing."""

    @property
    def body_id(self) -> UUID:
        """The body that it belongs to."""


class OfMeeting(Protocol):
    """Something about a meeting."""

    @property
    def meeting(self) -> BodyMeeting:
        """The meeting."""


class OfItem(Protocol):
    """Something about an item of an agenda."""

    @property
    def item(self) -> AgendaItem:
        """The item."""


def membership_staff(actor: Actor) -> bool:
    """Staff who look after members."""
    return actor.works_on(StaffRole.MEMBERSHIP)


def reads_meetings(actor: Actor, body: Body) -> bool:
    """Those who have a seat in the body, and staff who look after members."""
    return membership_staff(actor) or body.id in actor.body_ids


def plans_meetings(actor: Actor, body: Body) -> bool:
    """Chair, deputy chair and secretary of the body, and staff who look after members."""
    return membership_staff(actor) or actor.leads(body.id)


def prepares_business(actor: Actor, thing: OfBody) -> bool:
    """Chair, deputy chair and secretary of the body, and staff who look after members."""
    return membership_staff(actor) or actor.leads(thing.body_id)


def prepares_item(actor: Actor, item: AgendaItem) -> bool:
    """Those who prepare the meeting, except for items that they stepped out of."""
    return prepares_business(actor, item.meeting)


def sits_in_body(actor: Actor, thing: OfBody) -> bool:
    """Those who have a seat in the body."""
    return thing.body_id in actor.body_ids


def approves_minutes(actor: Actor, meeting: BodyMeeting) -> bool:
    """Those who have a seat in the body, and those who have left it and were there."""
    if sits_in_body(actor, meeting) or not membership_staff(actor):  # nobody else sees the meeting
        return True
    return any(seat.person_id == actor.id for seat in meeting.present_seats)


def attends_item(actor: Actor, item: AgendaItem) -> bool:
    """Those who have a seat in the body."""
    return sits_in_body(actor, item.meeting)


def attends_or_prepares_item(actor: Actor, item: AgendaItem) -> bool:
    """Those who have a seat in the body, and those who prepare the meeting."""
    return attends_item(actor, item) or prepares_item(actor, item)


def answers_meeting(actor: Actor, answer: OfMeeting) -> bool:
    """Those who have a seat in the body."""
    return sits_in_body(actor, answer.meeting)


def prepares_paper(actor: Actor, paper: OfItem) -> bool:
    """Those who prepare the item."""
    return prepares_item(actor, paper.item)


def ends_recusal(actor: Actor, recusal: Recusal) -> bool:
    """Those who prepare the item, but nobody themselves."""
    return prepares_item(actor, recusal.item) and actor.id != recusal.person_id


def ends_recusal_in_writing(actor: Actor, answer: WrittenAnswer) -> bool:
    """Those who lead the body, but nobody themselves."""
    return prepares_business(actor, answer.procedure) and actor.id != answer.seat.person_id


def portal_or_preparer(actor: Actor, thing: OfBody) -> bool:
    """The portal when the day has come, and those who lead the body."""
    return actor is PORTAL or prepares_business(actor, thing)


def handles_follow_up(actor: Actor, follow_up: FollowUp) -> bool:
    """Whoever is responsible for it, and those who lead the body."""
    lasts = actor.may_own_tasks or follow_up.closed_at is None  # who has left can still finish it
    owns = actor.verified and actor.id == follow_up.owner_id and lasts
    return owns or prepares_business(actor, follow_up.resolution)


def drops_follow_up(actor: Actor, follow_up: FollowUp) -> bool:
    """The portal when the resolution is replaced, and those who lead the body."""
    return portal_or_preparer(actor, follow_up.resolution)


def is_inside(actor: Actor | None) -> bool:
    """People of members, staff and whoever has a seat: they read who sees to a resolution."""
    return actor is not None and (actor.is_of_member or actor.is_staff_of_any or bool(actor.seats))


def reads_follow_up(actor: Actor | None, resolution: Resolution) -> bool:
    """Those inside; of what a body keeps to itself, only its people and the office."""
    if actor and resolution.audience is GovernanceAudience.BODY:
        return sits_in_body(actor, resolution) or membership_staff(actor)
    task = resolution.follow_up
    return is_inside(actor) or bool(actor and task and task.owner_id == actor.id)
