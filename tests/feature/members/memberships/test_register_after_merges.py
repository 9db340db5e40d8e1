"""The register of an earlier day names the organisations of that day, also after a takeover."""

import pytest

from tests.feature.members.memberships import test_corrected_years
from tests.feature.members.memberships.test_corrected_years import YEAR

go, merge = test_corrected_years.go, test_corrected_years.merge
pytestmark = pytest.mark.both_databases


@pytest.fixture
def firms(make):
    return [make.Organisation(display_name=name) for name in ("Alfa", "Beta", "Gamma")]


@pytest.fixture
def names_on(browser):
    def read(day, endpoint="members.export_register"):
        browser.get(endpoint, day=day, show="all")
        return [line.split(";")[1] for line in browser.response.text.splitlines()[1:]]

    return read


def test_a_membership_that_ends_by_the_takeover_keeps_its_name(firms, member, merge, names_on):
    alfa, beta, _ = firms
    member(YEAR, organisation=alfa), member(YEAR, organisation=beta)
    merge(alfa, beta)
    assert names_on("2026-11-09") == names_on("2026-11-10") == ["Alfa", "Beta"]


def test_a_membership_that_goes_on_is_named_by_who_had_it(firms, member, merge, go, names_on):
    alfa, beta, gamma = firms
    member(YEAR, organisation=alfa)
    merge(alfa, beta)
    go("2026-11-20")
    merge(beta, gamma)
    found = [names_on(f"2026-11-{day}") for day in ("09", "10", "19", "20")]
    assert found == [["Alfa"], ["Beta"], ["Beta"], ["Gamma"]]


def test_a_role_stays_one_in_the_company_that_gave_it(make, firms, merge, go, names_on):
    alfa, beta, gamma = firms
    make.colleague(alfa, "administrator"), make.colleague(beta, "administrator")
    go("2026-11-15")
    merge(alfa, beta)
    go("2026-11-20")
    merge(beta, gamma)
    found = [names_on(f"2026-11-{day}", "members.export_register_roles") for day in (14, 15, 20)]
    assert found == [["Alfa", "Beta"], ["Beta"], []]


@pytest.mark.parametrize("endpoint", ["members.member_register", "members.register_roles"])
def test_the_page_leads_to_who_took_over(browser, make, firms, member, merge, go, endpoint):
    alfa, beta, _ = firms
    member(YEAR, organisation=alfa), make.colleague(alfa, "administrator")
    go("2026-11-15")
    merge(alfa, beta)
    link = browser.get(endpoint, day="2026-11-14").select_one("tbody a")
    assert link.parent.get_text(" ", strip=True) == "Alfa Now a part of Beta"
    assert beta.slug in link["href"]
