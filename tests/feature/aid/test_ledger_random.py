"""Whatever is granted, offered, taken back and linked, the ledger agrees with a sum on paper."""

from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from itertools import count

from dateutil.relativedelta import relativedelta
from hypothesis import HealthCheck, Phase, given, settings, strategies as st

from portal.aid.queries import ledger as queries
from portal.aid.service import ledger, undertakings
from portal.aid.service.ledger import AidWords
from portal.aid.service.valuation import AidValue
from portal.core.errors import Refused
from portal.extensions import db
from portal.models import Actor, AidScheme, Organisation, Participation, StaffRole
from portal.platform.database import begin

CEILING, COMPANIES, STEPS = 300_000_00, 3, 16


@dataclass
class Paper:
    """What is known of companies, by their numbers. It uses none of the portal's rules."""

    lines: list  # company, day, cents
    links: list  # two companies, the first day, the day on which it ended
    offers: dict  # company and cents, by what is offered

    def together(self, company, day):
        group = {company}
        for _round in range(COMPANIES):
            for two, first, ended in self.links:
                if first <= day < ended and group & two:
                    group |= two
        return group

    def room(self, company, day, *, but=None):
        ours, first = self.together(company, day), day - relativedelta(years=3)
        used = sum(cents for who, on, cents in self.lines if who in ours and first <= on <= day)
        held = sum(
            cents for key, (who, cents) in self.offers.items() if who in ours and key is not but
        )
        return CEILING - used - held


@dataclass(frozen=True)
class Step:
    """A deed for a company, so many days after the last one. `cents` None is all of its room."""

    deed: str
    company: int
    after: int
    cents: int | None
    over: int
    days: int


class Office:
    """Does each deed in the portal, and notes on paper what was done."""

    def __init__(self, scheme, companies, places, actor):
        self.scheme = db.session.get_one(AidScheme, scheme)
        self.companies = [db.session.get_one(Organisation, id) for id in companies]
        self.places, self.actor = list(places), actor
        self.paper, self.entries, self.links = Paper([], [], {}), [], {}
        self.now = datetime(2025, 2, 28, 12, tzinfo=UTC)

    @property
    def by(self):
        return {"actor": self.actor, "now": self.now}

    @property
    def words(self):
        return AidWords(scheme=self.scheme, purpose="Advice")

    def do(self, step):
        self.now += timedelta(days=step.after)
        day = self.now.date()
        getattr(self, step.deed)(step, day)
        for number, company in enumerate(self.companies):
            [room] = queries.ceiling_rooms(company.id, [self.scheme], on=day)
            assert room.left_on(day) == self.paper.room(number, day)

    def wanted(self, step, day):
        cents = step.cents or max(self.paper.room(step.company, day) + step.over, 1)
        return AidValue.of(cents, "EUR", on=day)

    def tried(self, deed, number, value, *, but=None):
        """Do what needs room: it is done if it fits on paper, and else says from when it does."""
        day = self.now.date()
        fits = value.cents <= self.paper.room(number, day, but=but)
        try:
            done = deed()
        except Refused as refusal:
            done, told = None, refusal.reason.values.get("day")
        assert (done is not None) == fits
        if not fits and told:
            days = (day + timedelta(days=later) for later in count())
            room = self.paper.room
            assert told == next(on for on in days if value.cents <= room(number, on, but=but))
        elif not fits:
            assert value.cents > self.paper.room(number, date.max - timedelta(days=1), but=but)
        return done

    def give(self, number, value, about):
        company = self.companies[number]
        entry = self.tried(
            lambda: ledger.grant_aid(company, value, self.words, about=about or company, **self.by),
            number, value, but=about,
        )  # fmt: skip
        if entry:
            self.written(entry, number, self.now.date(), value.cents)
        return entry

    def written(self, entry, number, day, cents):
        self.paper.lines.append((number, day, cents))
        self.entries.append((entry, number, day, cents))

    def grant(self, step, day):
        self.give(step.company, self.wanted(step, day), None)

    def declare(self, step, day):
        value, on = self.wanted(step, day), day - timedelta(days=step.days)
        company = self.companies[step.company]
        entry = ledger.enter_earlier_aid(
            company, value, self.words, granted_on=on, declared=True, **self.by
        )
        self.written(entry, step.company, on, value.cents)

    def offer(self, step, day):
        place = db.session.get_one(Participation, self.places.pop())
        company, value = self.companies[step.company], self.wanted(step, day)
        if self.tried(
            lambda: ledger.hold_aid(company, self.scheme, value, about=place, now=self.now),
            step.company, value,
        ):  # fmt: skip
            self.paper.offers[place] = step.company, value.cents

    def sign(self, step, day):
        """Sign for the oldest offer, which the rate may have made a cent dearer."""
        for place, (number, cents) in list(self.paper.offers.items())[:1]:
            if self.give(number, AidValue.of(cents + step.over, "EUR", on=day), place):
                self.decline(step, day)

    def decline(self, _step, _day):
        for place in list(self.paper.offers)[:1]:
            ledger.release_room(place)
            del self.paper.offers[place]

    def take_back(self, step, _day):
        if self.entries:
            entry, number, day, left = self.entries.pop(step.company % len(self.entries))
            cents = min(step.cents or left, left)
            ledger.take_back(entry, cents, reason="Not used", **self.by)
            self.paper.lines.append((number, day, -cents))
            if cents < left:
                self.entries.append((entry, number, day, left - cents))

    def link(self, step, day):
        """Link a company to the next one, or end that link, which may lie in the future."""
        two = {step.company, (step.company + 1) % COMPANIES}
        if step.company in self.links:
            link, noted = self.links.pop(step.company)
            noted[2] = day + timedelta(days=step.days)
            undertakings.end_link(link, noted[2], **self.by)
            return
        first, (parent, child) = day - timedelta(days=step.days), (self.companies[n] for n in two)
        link = undertakings.propose_link(parent, child, valid_from=first, basis="All", **self.by)
        undertakings.judge_link(link, controls=True, **self.by)
        self.paper.links.append(noted := [two, first, date.max])
        self.links[step.company] = link, noted


STEP = st.builds(
    Step,
    deed=st.sampled_from(
        ["grant", "offer", "link", "sign", "take_back", "declare", "grant", "offer", "decline"]
    ),
    company=st.integers(0, COMPANIES - 1),
    after=st.sampled_from([0, 0, 1, 365, 366, 1095, 1096]),
    cents=st.sampled_from([None, None, 40_000_00, 110_000_00, 190_000_01]),
    over=st.integers(0, 1),
    days=st.sampled_from([0, 1, 400, 1095, 1096, 1097]),
)


def test_no_grant_is_ever_larger_than_its_room_as_known_when_it_was_entered(app, session, make):
    staff, scheme, cohort = make.staff("programmes"), make.AidScheme(), make.Cohort()
    actor = Actor(id=staff.id, name=staff.name, staff=frozenset({StaffRole.PROGRAMMES}))
    companies = [make.AidHistory().organisation_id for _company in range(COMPANIES)]
    rows = scheme.id, companies, [make.Participation(cohort=cohort).id for _step in range(STEPS)]
    session.commit()

    @settings(
        derandomize=True, max_examples=25, deadline=None, phases=[Phase.generate],
        suppress_health_check=list(HealthCheck),
    )  # fmt: skip
    @given(st.lists(STEP, min_size=STEPS, max_size=STEPS))
    def run(steps):
        with app.app_context():
            begin(writing=True)
            office = Office(*rows, actor)
            for step in steps:
                office.do(step)
            db.session.rollback()

    run()
