"""December's help is finished in January."""

from datetime import UTC, date, datetime

JANUARY = datetime(2027, 1, 4, 9, tzinfo=UTC)


def test_a_refused_correction_names_the_year_that_is_used_up(browser, make, item, expert, at):
    at(JANUARY)
    agreed = {"item": item, "state": "agreed", "agreed_on": date(2026, 12, 10)}
    request = make.HelpRequest(quantity=10, agreed=10, **agreed)
    browser.sign_in(expert.person, now=JANUARY)
    sent = {"quantity": "3", "was_all": "y", "delivered_on": "2026-12-15"}
    browser.fill("initiatives.deliver", sent, id=request.id)
    make.HelpRequest(quantity=15, agreed=15, **agreed)
    make.HelpRequest(item=item, state="agreed", agreed=4, agreed_on=date(2027, 1, 1))
    make.HelpRequest(quantity=2, agreed=2, **agreed | {"state": "withdrawn"})
    page = browser.fill("initiatives.correct", {"quantity": "6"}, id=request.id, expect=422)
    assert "left for 2026, when it was agreed: only 5." in page.select_one("#quantity-error").text
    browser.fill("initiatives.correct", {"quantity": "5"}, id=request.id)
    make.HelpRequest(quantity=5, agreed=5, **agreed)
    page = browser.fill("initiatives.correct", {"quantity": "6"}, id=request.id, expect=422)
    assert "only 5." in page.select_one("#quantity-error").text
