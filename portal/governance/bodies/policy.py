"""Who may do what with bodies and their seats."""

from portal.models import (
    PORTAL,
    Actor,
    Body,
    BodyJoining,
    BodyKind,
    BodySeat,
    SeatRequest,
    StaffRole,
)

#: Bodies whose own chair gives seats; those of the others are given by the office.
GROUPS = (BodyKind.WORKING_GROUP, BodyKind.COMMITTEE)
#: Bodies in which members may ask for a seat, but never take one themselves.
BOARDS = (BodyKind.BOARD, BodyKind.ADVISORY_BOARD)


def membership_staff(actor: Actor) -> bool:
    """Staff who look after members."""
    return actor.works_on(StaffRole.MEMBERSHIP)


def manages_body(actor: Actor, _body: Body) -> bool:
    """Staff who look after members."""
    return membership_staff(actor)


def gives_seats(actor: Actor, body: Body) -> bool:
    """Staff who look after members; of a group also its chair, deputy chair and secretary."""
    return membership_staff(actor) or (body.kind in GROUPS and actor.leads(body.id))


def writes_to_body(actor: Actor, body: Body) -> bool:
    """Chair, deputy chair and secretary of a body, and staff who look after members."""
    return membership_staff(actor) or actor.leads(body.id)


def requests_seat(actor: Actor, body: Body) -> bool:
    """People of members who have no seat in a body that takes them."""
    return is_welcome(actor, body) and body.id not in actor.body_ids


def is_welcome(actor: Actor, body: Body) -> bool:
    """People of members, in a body that takes them."""
    if body.joining is BodyJoining.OPEN and body.kind in BOARDS:
        return False
    takes_members = body.joining is not BodyJoining.APPOINTED and body.kind is not BodyKind.ASSEMBLY
    joins = takes_members and body.dissolved_on is None
    return joins and actor.verified and bool(actor.standings)


def reads_names(actor: Actor) -> bool:
    """People of members, and staff."""
    return actor.is_of_member or actor.is_staff_of_any


def ends_seat(actor: Actor, seat: BodySeat) -> bool:
    """Whoever has the seat, and those who give seats in this body."""
    own = actor.verified and seat.person_id == actor.id and not seat.awaits_successor
    return own or gives_seats(actor, seat.body)


def hands_on_seat(actor: Actor, seat: BodySeat) -> bool:
    """Those who give seats in this body; in a group also the organisation whose person left."""
    own = seat.awaits_successor and actor.represents(seat.organisation_id)
    return gives_seats(actor, seat.body) or (seat.body.kind in GROUPS and own)


def strikes_out_seat(actor: Actor, seat: BodySeat) -> bool:
    """Those who give seats in this body."""
    return gives_seats(actor, seat.body)


def holds_seat(actor: Actor, seat: BodySeat) -> bool:
    """The person whose seat it is."""
    return actor.verified and seat.person_id == actor.id


def answers_request(actor: Actor, request: SeatRequest) -> bool:
    """Those who give seats in the body that is asked."""
    return gives_seats(actor, request.body)


def withdraws_request(actor: Actor, request: SeatRequest) -> bool:
    """The person who asked."""
    return request.person_id == actor.id


def closes_request(actor: Actor, _request: SeatRequest) -> bool:
    """The portal itself, once the body or the person who asked is gone."""
    return actor is PORTAL
