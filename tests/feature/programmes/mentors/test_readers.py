"""Companies find only those who still are mentors."""

from tests.factories.base import days


def test_a_company_does_not_find_who_is_no_mentor_any_more(browser, mentor, place, founder):
    mentor.ended_on = days(-1).date()
    browser.sign_in(founder)
    browser.get("mentors.mentor", id=mentor.id, expect=404)
