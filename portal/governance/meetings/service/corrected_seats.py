"""What is noted of a meeting follows seats whose days or roles were corrected afterwards."""

from datetime import datetime

from portal.extensions import db
from portal.governance.bodies.rules import first_moment
from portal.governance.meetings.queries.meetings import counted_seats
from portal.governance.meetings.queries.minutes import attendances
from portal.governance.meetings.rules import midnight_after
from portal.models import BodyMeeting, BodySeat
from portal.platform import language


def align_attendance(meeting: BodyMeeting, *, now: datetime) -> None:
    """Note everybody with the seat that they had at a meeting, and nobody who had none."""
    seated = {each.seat.person_id: each for each in counted_seats(meeting, that_day=True, now=now)}
    noted = {each.seat.id for each in seated.values() if each.attendance}
    for row in attendances(meeting):
        place = seated.get(row.seat.person_id)
        if place and place.seat.id not in noted:
            row.seat = place.seat
            noted.add(place.seat.id)
        elif row.seat_id not in noted and (place or not touches_day(row.seat, meeting)):
            db.session.delete(row)
    db.session.flush()


def touches_day(seat: BodySeat, meeting: BodyMeeting) -> bool:
    """Tell whether a seat lasted to a day of a meeting, which may have elected its successor."""
    zone = language.zone()
    morning = first_moment(language.day_of(meeting.starts_at, zone), zone=zone)
    lasted = seat.ends_at is None or (seat.ends_at >= morning and seat.ends_at > seat.starts_at)
    return lasted and seat.starts_at < midnight_after(meeting)
