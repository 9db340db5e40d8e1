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


def office(actor: Actor) -> bool:
    """Staff who look after members."""
    return actor.works_on(StaffRole.MEMBERSHIP)


def reads_meetings(actor: Actor, body: Body) -> bool:
    """Those who have a seat in the body, and staff who look after members."""
    return office(actor) or body.id in actor.body_ids


def plans(actor: Actor, body: Body) -> bool:
    """Chair, deputy chair and secretary of the body, and staff who look after members."""
    return office(actor) or actor.leads(body.id)


def prepares(actor: Actor, thing: OfBody) -> bool:
    """Chair, deputy chair and secretary of the body, and staff who look after members."""
    return office(actor) or actor.leads(thing.body_id)


def prepares_item(actor: Actor, item: AgendaItem) -> bool:
    """Those who prepare the meeting, except for items that they stepped out of."""
    return prepares(actor, item.meeting)


def attends(actor: Actor, thing: OfBody) -> bool:
    """Those who have a seat in the body."""
    return thing.body_id in actor.body_ids


def approves(actor: Actor, meeting: BodyMeeting) -> bool:
    """Those who have a seat in the body, and those who have left it and were there."""
    return attends(actor, meeting) or not office(actor)  # nobody else sees the meeting


def attends_item(actor: Actor, item: AgendaItem) -> bool:
    """Those who have a seat in the body."""
    return attends(actor, item.meeting)


def attends_or_prepares_item(actor: Actor, item: AgendaItem) -> bool:
    """Those who have a seat in the body, and those who prepare the meeting."""
    return attends_item(actor, item) or prepares_item(actor, item)


def answers_meeting(actor: Actor, answer: OfMeeting) -> bool:
    """Those who have a seat in the body."""
    return attends(actor, answer.meeting)


def prepares_paper(actor: Actor, paper: OfItem) -> bool:
    """Those who prepare the item."""
    return prepares_item(actor, paper.item)


def lets_back(actor: Actor, recusal: Recusal) -> bool:
    """Those who prepare the item, but nobody themselves."""
    return prepares_item(actor, recusal.item) and actor.id != recusal.person_id


def lets_back_in_writing(actor: Actor, answer: WrittenAnswer) -> bool:
    """Those who lead the body, but nobody themselves."""
    return prepares(actor, answer.procedure) and actor.id != answer.seat.person_id


def portal_or_prepares(actor: Actor, thing: OfBody) -> bool:
    """The portal when the day has come, and those who lead the body."""
    return actor is PORTAL or prepares(actor, thing)


def sees_to(actor: Actor, follow_up: FollowUp) -> bool:
    """Whoever is responsible for it, and those who lead the body."""
    lasts = actor.may_own_tasks or follow_up.closed_at is None  # who has left can still finish it
    owns = actor.verified and actor.id == follow_up.owner_id and lasts
    return owns or prepares(actor, follow_up.resolution)


def drops(actor: Actor, follow_up: FollowUp) -> bool:
    """The portal when the resolution is replaced, and those who lead the body."""
    return portal_or_prepares(actor, follow_up.resolution)


def is_inside(actor: Actor | None) -> bool:
    """People of members, staff and whoever has a seat: they read who sees to a resolution."""
    return actor is not None and (actor.is_of_member or actor.is_staff_of_any or bool(actor.seats))


def reads_follow_up(actor: Actor | None, resolution: Resolution) -> bool:
    """Those inside; of what a body keeps to itself, only its people and the office."""
    if actor and resolution.audience is GovernanceAudience.BODY:
        return attends(actor, resolution) or office(actor)
    task = resolution.follow_up
    return is_inside(actor) or bool(actor and task and task.owner_id == actor.id)
