"""A vote that takes the place of an earlier resolution."""

import pytest
from sqlalchemy import select

from portal.models import (
    Ballot,
    BallotState,
    OutgoingMail,
)
from tests.factories.base import days
from tests.feature.governance.votes.conftest import end


@pytest.fixture
def office(make):
    return make.staff("membership", name="Office")


@pytest.fixture
def fees(make):
    """What the assembly resolved about fees."""
    assembly = make.Body(slug="assembly", kind="assembly")
    return make.Resolution(body=assembly, number="2039-4", title="Fees")


@pytest.mark.both_databases
@pytest.mark.parametrize("choice", ["for", "against"])
def test_a_vote_replaces_an_earlier_resolution_once_it_is_adopted(
    browser, session, make, office, vote, members, fees, choice
):
    ballot = make.ballot(body=fees.body, replaces=fees)
    owner = make.FollowUp(resolution=fees, owner=make.staff("programmes")).owner
    vote(ballot, members[0], choice)
    end(ballot)
    browser.sign_in(office)
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    assert fees.replaced_by is None
    browser.sign_in(make.staff("membership"))
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    session.expire_all()
    assert ballot.resolution.supersedes_id == (fees.id if choice == "for" else None)
    told = session.scalars(select(OutgoingMail.subject).filter_by(person_id=owner.id)).all()
    assert told == (["You need not see to resolution 2039-4: Fees"] if choice == "for" else [])
    browser.get("governance.protocol_document", id=ballot.id)


def test_what_was_replaced_during_a_vote_is_chosen_anew(
    browser, session, make, office, vote, members, fees
):
    ballot = make.ballot(body=fees.body, replaces=fees)
    vote(ballot, members[0], "for")
    end(ballot)
    later = make.Resolution(body=fees.body, number="2039-5", supersedes_id=fees.id)
    browser.sign_in(office)
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    browser.sign_in(make.staff("membership"))
    shown = browser.get("governance.ballot", id=ballot.id).select_one("[name=counts]")["value"]
    page = browser.send("governance.certify_ballot", {"counts": shown}, expect=422, id=ballot.id)
    assert "replaced already, by 2039-5" in page.select_one("#replaces_id-error").text
    assert page.select_one("[name=counts]")["value"] == shown
    assert ballot.state is not BallotState.CERTIFIED
    chosen = {"counts": shown, "replaces_id": str(later.id)}
    browser.send("governance.certify_ballot", chosen, id=ballot.id)
    session.expire_all()
    assert ballot.resolution.supersedes_id == later.id


def test_a_vote_replaces_nothing_that_was_resolved_after_it_closed(
    browser, session, make, office, vote, members, fees
):
    ballot = make.ballot(body=fees.body, replaces=fees)
    vote(ballot, members[0], "for")
    ballot.opens_at, ballot.closes_at = days(-9), days(-3)
    later = make.Resolution(
        body=fees.body, number="2039-5", supersedes_id=fees.id, decided_on=days(-1).date()
    )
    browser.sign_in(office)
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    browser.sign_in(make.staff("membership"))
    shown = browser.get("governance.ballot", id=ballot.id).select_one("[name=counts]")["value"]
    chosen = {"counts": shown, "replaces_id": str(later.id)}
    for sent in (chosen, {"counts": shown}):
        page = browser.send("governance.certify_ballot", sent, expect=422, id=ballot.id)
    assert "2039-5 was resolved after this closed" in page.select_one("#replaces_id-error").text
    assert [each["value"] for each in page.select("#replaces_id option")] == [""]
    browser.send("governance.certify_ballot", chosen | {"replaces_id": ""}, id=ballot.id)
    session.expire_all()
    assert (ballot.resolution.supersedes_id, later.replaced_by) == (None, None)


def test_who_prepares_a_vote_chooses_what_it_replaces_and_who_votes_reads_it(
    browser, session, make, office, members, fees
):
    browser.sign_in(office)
    terms = {
        "title_en": "New fees", "text_en": "Fees rise.", "record_on": days(0).date().isoformat(),
        "opens_at": f"{days(1):%Y-%m-%dT%H:%M}", "closes_at": f"{days(9):%Y-%m-%dT%H:%M}",
        "replaces_id": str(fees.id),
    }  # fmt: skip
    elsewhere = {"replaces_id": str(make.Resolution().id)}
    page = browser.fill("governance.new_ballot", terms | elsewhere, expect=422)
    assert "Another body" in page.select_one("#replaces_id-error").text
    browser.fill("governance.new_ballot", terms)
    ballot = session.scalars(select(Ballot)).one()
    browser.fill("governance.edit_ballot", {"title_en": "Newer fees"}, id=ballot.id)
    assert ballot.replaces_id == fees.id
    browser.press("governance.ballot", "Announce the vote", id=ballot.id)
    ballot.opens_at = days(-1)
    browser.sign_in(make.colleague(members[0]))
    for page, more in (("ballot", {}), ("cast_vote", {"slug": members[0].slug})):
        said = browser.get(f"governance.{page}", id=ballot.id, **more).main.text
        assert "If it is adopted, it replaces: 2039-4" in said


def test_no_vote_is_announced_on_replacing_what_holds_no_more(browser, make, office, fees):
    ballot = make.ballot("draft", body=fees.body, replaces=fees, opens_at=days(1))
    make.Resolution(body=fees.body, number="2039-5", supersedes_id=fees.id)
    browser.sign_in(office)
    page = browser.send("governance.schedule_ballot", id=ballot.id, expect=409)
    assert "replaced already, by 2039-5" in page.text
    browser.fill("governance.edit_ballot", {"replaces_id": ""}, id=ballot.id)
    browser.press("governance.ballot", "Announce the vote", id=ballot.id)
