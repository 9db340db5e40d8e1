"""Two of the staff with one name can be told apart where one of them is chosen."""

import pytest

PAGES = {
    "assessments.change_task": lambda make: {"id": make.AssessmentTask().id},
    "label.add_document": lambda make: {"id": make.Indicator().id},
    "label.add_post": lambda make: {},
    "programmes.edit_cohort": lambda make: {"id": make.Cohort().id},
}


@pytest.mark.parametrize("endpoint", PAGES)
def test_only_namesakes_have_their_address_added(browser, make, endpoint):
    namesakes = [make.staff("programmes", name="Ola Berg") for _each in range(2)]
    make.staff("programmes", name="Ingrid Vik")
    browser.sign_in(make.staff("administrator"))
    page = browser.get(endpoint, **PAGES[endpoint](make))
    offered = {option.text for option in page.select("option")}
    assert {"Ingrid Vik", *(f"Ola Berg, {each.email}" for each in namesakes)} <= offered
