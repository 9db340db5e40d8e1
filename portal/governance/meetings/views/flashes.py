"""Warnings that the letters about a meeting or a proposal do not reach everybody."""

from collections.abc import Collection
from uuid import UUID

from flask import flash
from flask_babel import gettext as _

from portal.governance.bodies.queries.seats import count_unreached
from portal.governance.meetings.queries.meetings import people_expected, recusals_of
from portal.governance.meetings.queries.members import of_members
from portal.governance.meetings.queries.written_procedures import people_who_left, voters
from portal.models import AgendaItem, AgendaPurpose, BodyMeeting, BodyMeetingState, WrittenProcedure
from portal.platform.mail import names_not_reached
from portal.web.access import request_time
from portal.web.flashes import warn_of_unreached


def warn_of_unreached_invitees(meeting: BodyMeeting, *, but: Collection[UUID] = ()) -> bool:
    """Name who is called and gets no letter, and return whether there is anybody.

    The members' people may hide their names, so they are counted.
    """
    now = request_time()
    if meeting.called_at is None or meeting.starts_at <= now:
        return False
    if not of_members(meeting):
        people = people_expected(meeting, now=now)
        names = names_not_reached([each.email for each in people if each.id not in but])
        warn_of_unreached(names)
        return bool(names)
    if number := count_unreached(meeting.body, now=now):
        text = _(
            "Our letters to %(number)s of those who are called come back. Membership staff can"
            " look up whose letters do.",
            number=number,
        )
        flash(text, "warning")
    return bool(number)


def warn_of_unreached_about(item: AgendaItem) -> bool:
    """Do the same for news of an item; who stepped out of it is not to be told."""
    is_announced = item.purpose is AgendaPurpose.DECIDE or item.drop_reason
    if is_announced and item.meeting.state is BodyMeetingState.CALLED:
        out = {row.person_id for row in recusals_of(item)}
        return warn_of_unreached_invitees(item.meeting, but=out)
    return False


def warn_of_unreached_voters(procedure: WrittenProcedure) -> None:
    """Name who has a vote on a proposal and gets no letter; who stepped out is not to be told."""
    out = people_who_left(procedure)
    seats = [seat for seat in voters(procedure, now=request_time()) if seat.person_id not in out]
    warn_of_unreached(names_not_reached([seat.person.email for seat in seats]))
