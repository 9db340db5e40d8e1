"""Warnings that the letters about a meeting or a proposal do not reach everybody."""

from flask import flash
from flask_babel import gettext as _

from portal.governance.meetings.queries.meetings import people_expected
from portal.governance.meetings.queries.members import count_unreached, of_members
from portal.governance.meetings.queries.written_procedures import people_who_left, voters
from portal.models import BodyMeeting, WrittenProcedure
from portal.platform.mail import names_not_reached
from portal.web.access import request_time
from portal.web.flashes import warn_of_unreached


def warn_of_unreached_invitees(meeting: BodyMeeting) -> None:
    """Name who is called and gets no letter; the members' people may hide their names."""
    now = request_time()
    if meeting.called_at is None or meeting.starts_at <= now:
        return
    if not of_members(meeting):
        people = people_expected(meeting, now=now)
        warn_of_unreached(names_not_reached([person.email for person in people]))
    elif number := count_unreached(meeting, now=now):
        text = _(
            "Our letters to %(number)s of those who are called come back. Membership staff can"
            " look up whose letters do.",
            number=number,
        )
        flash(text, "warning")


def warn_of_unreached_voters(procedure: WrittenProcedure) -> None:
    """Name who has a vote on a proposal and gets no letter; who stepped out is not to be told."""
    out = people_who_left(procedure)
    seats = [seat for seat in voters(procedure, now=request_time()) if seat.person_id not in out]
    warn_of_unreached(names_not_reached([seat.person.email for seat in seats]))
