"""A draft whose time has passed says so, and is not offered to be published."""

from portal.models import ConsultationState
from tests.factories.base import days


def test_a_vote_that_would_be_over(browser, make):
    ballot = make.ballot("draft", opens_at=days(-5), closes_at=days(-1))
    browser.sign_in(make.staff("membership"))
    page = browser.get("governance.ballot", id=ballot.id)
    assert "It would be over already." in page.text
    assert "Announce the vote" not in page.text


def test_a_consultation_that_would_be_over(browser, make):
    consultation = make.Consultation(
        state=ConsultationState.DRAFT, opens_on=days(-9).date(), closes_on=days(-2).date()
    )
    make.ConsultationQuestion(consultation=consultation)
    browser.sign_in(make.staff("membership"))
    page = browser.get("governance.consultation", id=consultation.id)
    assert "Its last day is over." in page.text
    assert not page.select("form[action$='/publish']")
