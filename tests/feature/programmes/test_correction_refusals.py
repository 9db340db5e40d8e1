"""What applicants and staff are told when a correction cannot be sent, or asked for."""

import pytest
from sqlalchemy import select

from portal.models import Affiliation, AffiliationRole, Section
from tests.factories.base import days
from tests.feature.programmes.test_corrections import call, correct, sent
from tests.support.open_forms import OpenForm, unchanged

__all__ = ["call", "sent"]


@pytest.fixture
def asking(browser, session, team, call, sent):
    """A request for a correction after the call has closed, filled in."""
    call.closes_at = days(-1)
    browser.sign_in(team)
    typed = {"sections": session.scalars(select(Section.id)).one(), "request": "Add a budget."}
    until = {"until": f"{days(3):%Y-%m-%dT12:00}"}
    return OpenForm(browser, "programmes.reopen", typed | until, id=sent.id)


def test_pages_are_not_opened_until_a_time_that_has_passed(asking):
    asking.data["until"] = asking.typed["until"] = f"{days(-2):%Y-%m-%dT12:00}"
    assert asking.refusal(at="until") == "This time has passed. Choose a later one."


def test_pages_are_not_opened_until_a_mistyped_year(asking):
    asking.data["until"] = asking.typed["until"] = f"{days(365 + 3):%Y-%m-%dT12:00}"
    assert asking.refusal(at="until") == "Choose a day within a year."


def test_no_pages_are_opened_when_the_deadline_was_moved_meanwhile(call, asking):
    call.closes_at = days(5)
    assert asking.refusal() == "The applicant can correct everything still. Write to them instead."


def test_a_correction_that_changed_since_it_was_read_is_not_sent(browser, sent):
    correct(browser, sent, short="We make good subtitles")
    form = OpenForm(browser, "programmes.send", {"confirm": "y"}, id=sent.id)
    correct(browser, sent, short="We make films")
    assert form.refusal(at="confirm").startswith("An answer was changed since you opened")


def test_who_no_longer_binds_the_company_sends_no_correction(browser, session, founder, sent):
    correct(browser, sent, short="We make good subtitles")
    form = OpenForm(browser, "programmes.send", {"confirm": "y"}, id=sent.id)
    role = session.scalars(select(Affiliation).filter_by(person=founder)).one()
    role.role = AffiliationRole.MEMBER
    with unchanged(session):
        said = form.send(403).select_one(".refusal .lead").text
    assert said == "You do not have permission to do this."
