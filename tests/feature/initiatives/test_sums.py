"""What a request costs in all, and how requests were rated."""

from portal.models import HelpState
from tests.feature.initiatives.request_steps import NOW


def test_the_sum_is_of_what_was_delivered(browser, make, item, expert):
    price = {"price_ore": 500_00, "vat_code": "standard"}
    row = make.HelpRequest(item=item, state=HelpState.AGREED, quantity=10, **price)
    browser.sign_in(expert.person)
    assert "5,000 in all" in browser.get("initiatives.help_request", id=row.id).main.text
    browser.fill("initiatives.deliver", {"quantity": "7", "was_all": "y"}, id=row.id)
    page = browser.get("initiatives.help_request", id=row.id).main.text
    assert ("3,500 in all" in page, "5,000" in page) == (True, False)


def test_a_mean_rating_is_rounded_as_people_do(browser, make, item, expert, that_day):
    for rating in (4, 4, 4, 5):
        make.HelpRequest(item=item, state=HelpState.DELIVERED, rating=rating)
    browser.sign_in(expert.person, now=NOW)
    page = browser.get("initiatives.manage", slug=expert.initiative.slug)
    assert page.select_one("td[data-label='Rating of 5']").text == "4.3 (4)"
