"""A board of three with a secretary, and what was sent about its meetings."""

import pytest
from sqlalchemy import select

from portal.models import (
    AgendaPurpose,
    BodyMeetingState,
    BodySeat,
    GovernanceAudience,
    OutgoingMail,
    SeatRole,
)
from tests.factories.base import days


@pytest.fixture
def board(make):
    return make.Body(slug="styret", audience=GovernanceAudience.BODY, notice_days=7)


@pytest.fixture
def elect(make, board):
    """Give somebody a seat in the board."""

    def give(name, role=SeatRole.MEMBER, **more):
        email = f"{name.split()[0].lower()}@board.example"
        return make.BodySeat(
            body=board, role=role, person=make.Person(name=name, email=email), **more
        )

    return give


@pytest.fixture
def kari(elect):
    return elect("Kari Lie", SeatRole.SECRETARY).person


@pytest.fixture
def per(elect):
    return elect("Per Dahl").person


@pytest.fixture
def eva(elect):
    return elect("Eva Moe").person


@pytest.fixture
def people(kari, per, eva):
    return [kari, per, eva]


@pytest.fixture
def meeting(make, board, people):
    """A meeting in ten days with a loan on its agenda."""
    meeting = make.BodyMeeting(body=board, title="Board meeting in May", starts_at=days(10))
    make.AgendaItem(
        meeting=meeting, title="A loan", purpose=AgendaPurpose.DECIDE, position=1,
        text="Secret terms.", proposal="The board borrows a million.",
    )  # fmt: skip
    return meeting


@pytest.fixture
def past_meeting(make, session, meeting, people):
    """The same meeting yesterday, with everybody there."""
    meeting.starts_at, meeting.state = days(-1), BodyMeetingState.HELD
    for seat in seats(session, meeting):
        make.MeetingAttendance(meeting=meeting, seat=seat)
    return meeting


def seats(session, meeting):
    return session.scalars(select(BodySeat).where(BodySeat.body_id == meeting.body_id)).all()


@pytest.fixture
def mails(session):
    """Return what was sent since it was asked last: to whom, and what about."""
    seen = set()

    def new_mails():
        session.rollback()
        rows = session.scalars(select(OutgoingMail).order_by(OutgoingMail.created_at)).all()
        fresh = [row for row in rows if row.id not in seen]
        seen.update(row.id for row in rows)
        return fresh

    return new_mails
