"""What a request costs in all."""

from portal.models import HelpState


def test_the_sum_is_of_what_was_delivered(browser, make, item, expert):
    price = {"price_ore": 500_00, "vat_code": "standard"}
    row = make.HelpRequest(item=item, state=HelpState.AGREED, quantity=10, **price)
    browser.sign_in(expert.person)
    assert "5,000 in all" in browser.get("initiatives.help_request", id=row.id).main.text
    browser.fill("initiatives.deliver", {"quantity": "7", "was_all": "y"}, id=row.id)
    page = browser.get("initiatives.help_request", id=row.id).main.text
    assert ("3,500 in all" in page, "5,000" in page) == (True, False)
