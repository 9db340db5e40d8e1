"""A company's place in a cohort is found from the company's page, also when it has ended."""

import pytest

from tests.factories.base import days


@pytest.mark.parametrize(("reader", "is_linked"), [("colleague", True), ("events", False)])
def test_its_own_people_find_it(browser, make, company, reader, is_linked):
    place = make.Participation(organisation=company, state="finished", left_on=days(-1).date())
    make.Participation(cohort=place.cohort)
    browser.sign_in(make.colleague(company) if reader == "colleague" else make.staff(reader))
    page = browser.get("members.organisation", slug=company.slug)
    links = [link["href"] for link in page.select("[aria-labelledby=cohorts] a")]
    assert links == [browser.address("programmes.participation", id=place.id)] * is_linked
