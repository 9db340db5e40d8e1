"""Many who approve, apply and set prices at once: processes of their own, and numbers in a row."""

from datetime import date
from multiprocessing.synchronize import Barrier
from time import sleep
from uuid import UUID

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.core.errors import Refused
from portal.core.wording import Sentence
from portal.extensions import db
from portal.members.memberships.service import (
    application_review,
    applications,
    memberships,
    prices,
)
from portal.models import (
    JoiningState,
    Membership,
    MembershipApplication,
    MembershipTier,
    Organisation,
    OutgoingMail,
    PriceBand,
    TierPrice,
    VatCode,
)
from portal.platform.database import begin, transaction
from tests.factories.members import today
from tests.races.concurrency import Race, load_actor, no_patch

pytestmark = pytest.mark.both_databases

MANY, TRIES, PAUSE = 4, 3, 0.05


def approve(id: UUID, who: UUID) -> str:
    """Approve an application as one of the staff."""
    with transaction():
        row = db.session.get(MembershipApplication, id)
        done = application_review.approve_application(
            row, today(), actor=load_actor(who), now=clock.now()
        )
    return "member" if done else "first"


def apply(organisation: UUID, tier: UUID, who: UUID) -> str:
    """Begin an application for an organisation."""
    with transaction():
        firm, kind = (
            db.session.get(Organisation, organisation),
            db.session.get(MembershipTier, tier),
        )
        row = applications.begin_application(firm, kind, actor=load_actor(who), now=clock.now())
        return str(row.id)


def price(tier: UUID, who: UUID) -> str:
    """Set a price for everybody from a day on."""
    terms = prices.PriceTerms(
        band=PriceBand.ANY, price_ore=100, vat_code=VatCode.STANDARD, from_on=date(2026, 1, 1)
    )
    with transaction():
        kind = db.session.get(MembershipTier, tier)
        prices.add_price(kind, terms, actor=load_actor(who), now=clock.now())
    return "done"


def start(organisations: tuple[UUID, ...], tier: UUID, who: UUID) -> str:
    """Make organisations members one by one; each time, change one's mind once before."""
    for id in organisations:
        for sure in (False, True):
            try:
                with transaction():
                    begun(id, tier, who)
                    if not sure:
                        raise Refused(Sentence("Not now."))
            except Refused as refusal:
                if refusal.reason.text != "Not now.":
                    raise
    return "done"


def begun(id: UUID, tier: UUID, who: UUID) -> None:
    firm, kind = db.session.get(Organisation, id), db.session.get(MembershipTier, tier)
    given = {"from_on": date(2026, 1, 1), "to_on": date(2027, 1, 1)}
    memberships.start_membership(firm, kind, **given, actor=load_actor(who), now=clock.now())


def with_a_pause(_everybody: Barrier) -> None:
    """Let the portal do as it does, but hesitate once an application was read."""
    locked = application_review.lock_application

    def pause_first(row: MembershipApplication) -> None:
        sleep(PAUSE)
        locked(row)

    application_review.lock_application = pause_first


def without_lock(everybody: Barrier) -> None:
    """Take away the lock: look in one transaction, and act on it in another."""

    def careless(row: MembershipApplication) -> None:
        seen = row.state, row.tier, row.organisation
        id = row.id
        db.session.rollback()
        everybody.wait(60)
        begin(writing=True)
        again = db.session.get(MembershipApplication, id)
        again.state = seen[0]
        row.__dict__.update(again.__dict__)

    application_review.lock_application = careless


def counting_by_looking(everybody: Barrier) -> None:
    """Number members by looking for the highest number first, as one would without a counter."""

    def careless() -> int:
        highest = db.session.scalar(select(func.max(Membership.number))) or 0
        db.session.rollback()
        everybody.wait(60)
        begin(writing=True)
        return highest + 1

    memberships.next_number = careless


@pytest.fixture
def race(app, session, tmp_path):
    return Race(app, session, tmp_path)


@pytest.fixture
def staff(make):
    return [make.staff("membership").id for _number in range(3)]


@pytest.fixture
def sent(make):
    firm = make.Organisation()
    founder = make.colleague(firm, "administrator")
    return make.MembershipApplication(organisation=firm, applicant=founder, sent=True)


def members(session):
    return session.scalars(select(Membership.number).order_by(Membership.number)).all()


def test_of_staff_who_approve_at_once_one_makes_the_member_and_the_others_find_it_done(
    session, sent, staff, race
):
    assert race([(approve, sent.id, who) for who in staff], with_a_pause) == ["member"] * 3
    assert members(session) == [1]
    assert session.scalars(select(MembershipApplication.state)).all() == [JoiningState.APPROVED]
    assert session.scalar(select(func.count(OutgoingMail.id))) == 1


@pytest.mark.on_postgresql
def test_without_the_lock_they_run_into_one_another(session, sent, staff, race):
    """Shows that the test above can fail: these people do get in one another's way."""
    outcomes = race([(approve, sent.id, who) for who in staff[:2]], without_lock)
    assert outcomes[0].startswith("failed")
    assert members(session) == [1]  # which the database itself sees to


def test_where_two_have_to_approve_two_who_do_at_once_are_two(session, sent, staff, race):
    sent.tier.two_approve = True
    outcomes = race([(approve, sent.id, who) for who in staff[:2]], with_a_pause)
    assert outcomes == ["first", "member"]
    assert members(session) == [1]


def test_one_person_who_presses_twice_at_once_is_still_one(session, sent, staff, race):
    sent.tier.two_approve = True
    outcomes = race([(approve, sent.id, staff[0])] * 2, with_a_pause)
    assert outcomes[0] == "first"
    assert outcomes[1].startswith("refused: You have approved this already.")
    assert members(session) == []


def test_colleagues_who_apply_at_once_write_one_application(session, make, race):
    firm, tier = make.Organisation(), make.MembershipTier()
    people = [make.colleague(firm, "representative").id for _number in range(3)]
    outcomes = race([(apply, firm.id, tier.id, who) for who in people], no_patch)
    [row] = session.scalars(select(MembershipApplication))
    assert outcomes == [str(row.id)] * 3


def test_of_prices_for_the_same_days_one_is_kept(session, make, staff, race):
    tier = make.MembershipTier()
    outcomes = race([(price, tier.id, who) for who in staff], no_patch)
    assert outcomes[0] == "done"
    assert [each.startswith("refused: There is a price") for each in outcomes[1:]] == [True] * 2
    assert session.scalar(select(func.count(TierPrice.id))) == 1


@pytest.fixture
def newcomers(make, staff):
    """What many of the staff do at once: each makes some organisations members."""
    tier = make.MembershipTier()
    return [
        (start, tuple(make.Organisation().id for _try in range(TRIES)), tier.id, staff[n % 3])
        for n in range(MANY)
    ]


def test_members_are_numbered_without_a_gap_whoever_thinks_better_of_it(session, newcomers, race):
    assert race(newcomers, no_patch) == ["done"] * MANY
    assert members(session) == list(range(1, MANY * TRIES + 1))


@pytest.mark.on_postgresql
def test_numbers_found_by_looking_are_given_twice(session, newcomers, race):
    """Shows that the test above can fail: they do ask for numbers at the same time."""
    alone = [(deed, firms[:1], tier, who) for deed, firms, tier, who in newcomers]
    outcomes = race(alone, counting_by_looking)
    assert any(each.startswith("failed") for each in outcomes)
