"""The members vote: announced, cast by the first of two, certified by two, and read by all."""

from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import Ballot, BodyKind, Resolution

OFFICE, SECOND = "tone@cluster.example", "per@cluster.example"
ADA, BO = "ada@strime.example", "bo@strime.example"


@pytest.fixture
def people(make, credentials):
    """An assembly, a member with two people who may bind it, and two of the office."""
    make.Body(kind=BodyKind.ASSEMBLY, slug="assembly")
    strime = make.voting_member(display_name="Strime", slug="strime")
    make.colleague(strime, "administrator", name="Ada Lie", email=ADA, **credentials)
    make.colleague(strime, "representative", name="Bo Moe", email=BO, **credentials)
    make.staff("membership", name="Tone Vik", email=OFFICE, **credentials)
    make.staff("membership", name="Per Dahl", email=SECOND, **credentials)


def test_the_members_decide(visitors, db_session, people):
    db_session.commit()
    tone, ada, bo, per = (visitors() for _ in range(4))
    tone.sign_in(OFFICE)
    announce(tone)
    ada.sign_in(ADA)
    bo.sign_in(BO)
    both_vote(ada, bo)
    tone.go(tone.page.url.removeprefix(tone.address))
    tone.sees("%(used)s of %(total)s vote cast", used=1, total=1)
    tone.does_not_see("Result")
    ballot = db_session.scalars(select(Ballot)).one()
    ballot.opens_at, ballot.closes_at = (clock.now() - timedelta(hours=h) for h in (3, 1))
    db_session.commit()
    per.sign_in(SECOND)
    for person in (tone, per):
        person.go(f"/votes/{ballot.id}")
        person.sees("Adopted")
        person.confirm("Certify the protocol")
    bo.go(f"/votes/{ballot.id}")
    bo.follow("Protocol")
    bo.says(bo.page.locator("main tbody"), "In favour")
    db_session.rollback()
    assert db_session.scalars(select(Resolution.title)).all() == ["Higher fee"]
    db_session.rollback()


def announce(tone):
    """The office writes what is voted on, looks at it, and lets members know."""
    begins = clock.now().astimezone(ZoneInfo("Europe/Oslo")) - timedelta(minutes=10)
    tone.go("/votes")
    tone.follow("Prepare a vote")
    tone.fill("Title in English", "Higher fee")
    tone.fill("The whole text in English", "The fee rises by **four** per cent.")
    tone.fill("Record day", begins.date().isoformat())
    tone.fill("Opens", f"{begins:%Y-%m-%dT%H:%M}")
    tone.fill("Closes", f"{begins - timedelta(days=1):%Y-%m-%dT%H:%M}")
    tone.press("Save the draft")
    tone.sees("Choose an end after the beginning.")
    tone.fill("Closes", f"{begins + timedelta(days=7):%Y-%m-%dT%H:%M}")
    tone.press("Save the draft")
    tone.confirm("Announce the vote")
    tone.sees("Open")


def both_vote(ada, bo):
    """Both have the page open; the first vote counts, and the second reads whose it was."""
    for person in (ada, bo):
        person.go("/desk")
        person.follow_first("main a:has-text('Higher fee')")
        person.follow_first("main a.btn-primary")
    ada.tick("In favour")
    ada.press("Cast the vote")
    ada.sees("Your vote is cast. Thank you.")
    bo.tick("Against")
    bo.press("Cast the vote")
    bo.sees("Somebody had voted for your organisation already. That vote counts.")
    bo.sees("Ada Lie")
