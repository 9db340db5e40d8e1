"""What staff wrote in one language only is whole, and in order, for readers of either."""

import pytest

from portal.models import BodyKind

#: In English and in Norwegian; not in the order of either.
NAMES = (("", "Åpen dag"), ("Advice", "Råd"), ("", "Økonomi"), ("eye tests", ""), ("", "Båt"))
IN_ORDER = {
    "en": ["Advice", "Båt", "eye tests", "Økonomi", "Åpen dag"],
    "nb": ["Båt", "eye tests", "Råd", "Økonomi", "Åpen dag"],
}


def names_on(page, language):
    return sorted(IN_ORDER[language], key=page.main.text.index)


@pytest.mark.parametrize("language", IN_ORDER)
@pytest.mark.parametrize(
    ("kind", "more", "endpoint"),
    [
        ("Initiative", {}, "initiatives.index"),
        ("CatalogueItem", {"initiative": None}, "initiatives.index"),
        ("CatalogueItem", {"initiative": None}, "initiatives.office"),
        ("Programme", {}, "programmes.manage"),
        ("Body", {"kind": BodyKind.WORKING_GROUP}, "governance.new_election"),
        ("Body", {"kind": BodyKind.WORKING_GROUP}, "governance.make_consultation"),
    ],
)
def test_lists_go_by_the_names_that_their_reader_sees(
    browser, make, language, kind, more, endpoint
):
    make.Body(kind=BodyKind.ASSEMBLY)
    for english, norwegian in NAMES:
        getattr(make, kind)(name_en=english, name_nb=norwegian, **more)
    browser.sign_in(make.staff("administrator", "programmes", "membership"))
    browser.language = language
    assert names_on(browser.get(endpoint), language) == IN_ORDER[language]
