"""Lists of things that have a name in each language follow the reader's."""

import pytest

from portal.models import BodyKind
from tests.factories.base import days
from tests.feature.members.test_privacy_retention import work_off

THINGS = {
    "services_offered": lambda make, **names: make.CatalogueItem(created_at=days(-1), **names),
    "working_groups": lambda make, **names: make.Body(kind=BodyKind.WORKING_GROUP, **names),
}
ORDER = {"en": ["Advice", "Export", "Ørret"], "nb": ["Eksport", "Råd", "Ørret"]}


@pytest.mark.parametrize("language", ORDER)
@pytest.mark.parametrize("calculation", THINGS)
def test_names_are_in_the_readers_order(app, browser, make, calculation, language):
    for en, nb in (("Advice", "Råd"), ("Export", "Eksport"), ("", "Ørret")):
        THINGS[calculation](make, name_en=en, name_nb=nb)
    indicator = make.Indicator(calculation=calculation, unit="number")
    browser.sign_in(make.staff("membership"))
    browser.language = language
    browser.send("label.read")
    work_off(app)
    rows = browser.get("label.indicator", id=indicator.id).select("tbody tr > :first-child")
    assert [row.text for row in rows if row.text in ORDER[language]] == ORDER[language]
