"""What is done between the close of a proposal and its count leaves its outcome as it is."""

import pytest

from portal.core.errors import Refused
from portal.platform.language import day_of
from tests.factories.base import days
from tests.feature.governance.meetings.test_written_procedures import answer, close
from tests.feature.governance.merges import merge_organisations, merge_people


@pytest.fixture
def against(make, elect):
    """The seat of somebody who will answer no, held for a company."""
    seat = elect("Per Dahl", organisation=make.Organisation())
    make.Affiliation(person=seat.person, organisation=seat.organisation)
    return seat


@pytest.fixture
def tied(at, browser, make, board, kari, against):
    """A proposal that closed yesterday with one for and one against; the office is signed in."""
    asked = make.WrittenProcedure(body=board, closes_at=days(3))
    answer(browser, kari, asked, "yes")
    answer(browser, against.person, asked, "no")
    at(days(4))
    browser.sign_in(make.staff("membership"))
    return asked


@pytest.fixture
def count(app, at, session, tied):
    """Let the worker count the proposal, and return its outcome."""

    def outcome():
        close(app, at)
        session.expire_all()
        return tied.resolution and tied.resolution.outcome

    return outcome


def from_day(person, number):
    return {"email": person.email, "starts_on": str(day_of(days(number), "Europe/Oslo"))}


def test_a_seat_is_not_handed_on_from_before_the_close(browser, make, against, count):
    eva = make.Person()
    page = browser.fill("governance.hand_on_seat", from_day(eva, -1), id=against.id, expect=422)
    assert "Count the answers first" in page.text
    browser.fill("governance.hand_on_seat", from_day(eva, 0), id=against.id)
    assert count() == "rejected"


def test_a_seat_from_before_the_close_is_given_after_the_count(browser, make, count):
    given = from_day(make.Person(), -1)
    browser.fill("governance.appoint", given, slug="styret", expect=422)
    browser.fill("governance.appoint", given, slug=make.Body().slug)
    assert count() == "rejected"
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.appoint", given, slug="styret")


@pytest.mark.parametrize(("ended", "status"), [(-0.5, 409), (-2, 302)])
def test_a_term_that_lasted_to_the_close_is_not_struck_out(browser, elect, tied, ended, status):
    seat = elect("Eva Moe", ends_at=days(ended))
    browser.send("governance.strike_out_seat", id=seat.id, expect=status)


def test_a_voter_is_merged_only_after_the_count(app, session, make, against, count):
    with pytest.raises(Refused):
        merge_people(app, session, make, make.Person(), against.person)
    merge_people(app, session, make, against.person, make.Person())
    assert count() == "rejected"
    merge_people(app, session, make, make.Person(), against.person)


def test_an_answer_outlasts_the_merge_of_its_company(app, session, make, against, count):
    merge_organisations(app, session, make, make.Organisation(), against.organisation)
    assert count() == "rejected"


def test_a_later_proposal_names_those_who_were_counted_for_it(
    app, at, browser, session, make, board, kari, elect, count
):
    count()
    eva, later = elect("Eva Moe").person, make.WrittenProcedure(body=board, closes_at=days(3))
    for person in (kari, eva):
        answer(browser, person, later, "yes")
    close(app, at)
    browser.sign_in(kari)
    assert "Eva Moe" in browser.get("governance.procedure", id=later.id).aside.text


def test_a_seat_from_after_the_close_is_given_before_the_count(at, browser, make, tied):
    at(days(3))
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.appoint", from_day(make.Person(), -1), slug="styret")


def test_a_body_is_dissolved_after_the_count_of_what_cannot_be_taken_back(browser, tied):
    browser.send("governance.cancel_procedure", {"reason": "The end."}, id=tied.id, expect=409)
    page = browser.send("governance.dissolve_body", slug="styret", expect=409)
    assert "Count the answers first" in page.text
    browser.press("governance.procedure", "Count the answers", id=tied.id)
    browser.send("governance.dissolve_body", slug="styret")
