"""Audit actions about bodies."""

from portal.core.wording import N_
from portal.platform.audit import AuditAction


class BodyAction(AuditAction):
    """Audit actions of bodies and their seats."""

    MADE = "body.made", N_("Board or group made")
    EDITED = "body.edited", N_("Board or group edited")
    DISSOLVED = "body.dissolved", N_("Board or group dissolved")
    WRITTEN_TO = "body.written_to", N_("Everybody in it written to")
    APPOINTED = "body_seat.appointed", N_("Seat given")
    JOINED = "body_seat.joined", N_("Joined")
    ENDED = "body_seat.ended", N_("Seat ended")
    HANDED_ON = "body_seat.handed_on", N_("Seat handed on")
    LEFT_EMPTY = "body_seat.left_empty", N_("Seat left empty")
    STRUCK_OUT = "body_seat.struck_out", N_("Term struck out")
    RULES_ACCEPTED = "body_seat.rules_accepted", N_("Rules on competition accepted")
    ASKED = "seat_request.asked", N_("Asked for a seat")
    ACCEPTED = "seat_request.accepted", N_("Request for a seat accepted")
    DECLINED = "seat_request.declined", N_("Request for a seat declined")
    WITHDRAWN = "seat_request.withdrawn", N_("Request for a seat withdrawn")
