"""Whatever happens in whatever order: a seat without a live source gives no right."""

from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import example, given, settings, strategies as st
from sqlalchemy import select

from portal.core.errors import Refused
from portal.extensions import db
from portal.governance.bodies.rules import SeatPeriod
from portal.governance.bodies.service import seats
from portal.governance.bodies.service.seats import SeatTerms
from portal.members.organisations.service import affiliations
from portal.models import Affiliation, AffiliationRole, Body, BodySeat, Organisation, Person
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from portal.platform.invitees import InvitedPerson

START = datetime(2026, 3, 1, 12, tzinfo=UTC)
who, where = st.integers(0, 2), st.integers(0, 1)
steps = st.lists(
    st.one_of(
        st.tuples(st.just("belong"), who, where),
        st.tuples(st.just("leave"), who, where),
        st.tuples(st.just("appoint"), who, where, st.sampled_from([None, 0, 1]), st.booleans()),
        st.tuples(st.just("end"), who, where),
        st.tuples(st.just("hand_on"), who, where, who),
        st.tuples(st.just("wait"), st.integers(1, 40)),
    ),
    min_size=5,
    max_size=14,
)
EXAMPLES = {"sqlite": 20, "postgresql": 4}
#: Every way in which a seat gains and loses its source, which a few random stories would miss.
EVERY_WAY = [
    ("appoint", 0, 0, 0, False), ("belong", 0, 0), ("leave", 0, 0), ("belong", 0, 0),
    ("appoint", 1, 1, None, True), ("wait", 12),
    ("appoint", 2, 1, None, False), ("hand_on", 2, 1, 1), ("end", 1, 1),
]  # fmt: skip


class Story:
    """Does one thing after another; what is refused changes nothing."""

    def __init__(self, world):
        self.world, self.now = world, START
        self.refused = []

    def run_step(self, step):
        self.now += timedelta(hours=1)
        try:
            with transaction():
                getattr(self, step[0])(*step[1:])
        except Refused:
            self.refused.append(step)

    def row(self, model, kind, n):
        return db.session.get_one(model, self.world[kind][n])

    @property
    def by(self):
        staff = self.row(Person, "staff", 0)
        return {"actor": actor_of(staff, now=self.now), "now": self.now}

    def belong(self, n, m):
        person, firm = self.row(Person, "people", n), self.row(Organisation, "firms", m)
        affiliations.affiliate_person(person, firm, role=AffiliationRole.MEMBER, **self.by)

    def leave(self, n, m):
        of = {"person_id": self.world["people"][n], "organisation_id": self.world["firms"][m]}
        for row in db.session.scalars(select(Affiliation).filter_by(**of, ends_at=None)).all():
            affiliations.end_affiliation(row, **self.by)

    def appoint(self, n, m, firm, short):
        last = (self.now + timedelta(days=10)).date() if short else None
        organisation_id = None if firm is None else self.world["firms"][firm]
        terms = SeatTerms(organisation_id=organisation_id, days=SeatPeriod(last=last))
        invited = InvitedPerson(email=self.row(Person, "people", n).email)
        seats.appoint_holder(self.row(Body, "bodies", m), invited, terms, **self.by)

    def seat(self, n, m):
        of = {"person_id": self.world["people"][n], "body_id": self.world["bodies"][m]}
        latest_first = select(BodySeat).filter_by(**of).order_by(BodySeat.id.desc())
        return db.session.scalars(latest_first.limit(1)).first()

    def end(self, n, m):
        if seat := self.seat(n, m):
            seats.end_seat(seat, **self.by)

    def hand_on(self, n, m, other):
        if seat := self.seat(n, m):
            invited = InvitedPerson(email=self.row(Person, "people", other).email)
            seats.hand_on(seat, invited, SeatPeriod(), **self.by)

    def wait(self, length):
        self.now += timedelta(days=length)

    def check(self):
        """Compare the rights that the guard reads with the rows, looked at one by one."""
        with transaction(writing=False):
            lasting = db.session.scalars(select(Affiliation).where(Affiliation.ends_at.is_(None)))
            live = {(row.person_id, row.organisation_id) for row in lasting}
            held, never = set(), datetime.max.replace(tzinfo=UTC)
            for seat in db.session.scalars(select(BodySeat)):
                in_time = seat.starts_at <= self.now < (seat.ends_at or never)
                source = (seat.person_id, seat.organisation_id)
                sourced = seat.organisation_id is None or source in live
                if in_time and sourced:
                    assert (seat.person_id, seat.body_id) not in held
                    held.add((seat.person_id, seat.body_id))
            for id in self.world["people"]:
                actor = actor_of(db.session.get_one(Person, id), now=self.now)
                assert {(id, body) for body in actor.body_ids} == {p for p in held if p[0] == id}


@pytest.fixture
def worlds(session, make):
    def made():
        kinds = {
            "people": [make.Person() for _ in range(3)],
            "firms": [make.Organisation() for _ in range(2)],
            "bodies": [make.Body(size=2), make.Body()],
            "staff": [make.staff("membership")],
        }
        ids = {name: [row.id for row in rows] for name, rows in kinds.items()}
        session.commit()
        return ids

    return made


@pytest.mark.both_databases
def test_a_seat_without_a_live_source_gives_no_right(app, worlds, dialect):
    @settings(max_examples=EXAMPLES[dialect], deadline=None, derandomize=True)
    @given(told=steps)
    @example(told=EVERY_WAY)
    def holds(told):
        story = Story(worlds())
        with app.app_context():
            for step in told:
                story.run_step(step)
                story.check()
        if told == EVERY_WAY:
            assert story.refused == []

    holds()
