"""The letter that asks to accept the rules on competition may be opened after the seat ended."""

from tests.factories.base import days


def test_nobody_is_asked_to_accept_the_rules_for_a_seat_that_has_ended(browser, make):
    seat = make.BodySeat(body=make.Body(rivals=True), ends_at=days(-1))
    browser.sign_in(seat.person)
    page = browser.get("governance.accept_rules", id=seat.id).main
    assert "This seat has ended already." in page.text
    assert not page.select("form")
    assert seat.rules_id is None
