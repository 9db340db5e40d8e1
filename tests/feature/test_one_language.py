"""What staff wrote in one language only is whole, and in order, for readers of either."""

import pytest

from portal.initiatives.personal_data import CATEGORIES
from portal.models import BodyKind, StartRule
from portal.platform.personal_data import DataSubject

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


def test_indicators_of_a_norwegian_sheet_stand_in_their_groups(browser, make):
    own = make.IndicatorSet()
    for group in ("Struktur", "Styring", "Styring", "Finansiering"):
        make.Indicator(indicator_set=own, group_en="", group_nb=group)
    browser.sign_in(make.staff("membership"))
    headings = browser.get("label.index").select("h2[id^=group-]")
    assert [each.text for each in headings] == ["Struktur", "Styring", "Finansiering"]
    browser.press("assessments.index", "Begin to get ready")
    page = browser.open("GET", browser.response.location.partition("/questions")[0])
    headings = page.select("section[aria-labelledby=questions] h3")
    assert [each.text for each in headings] == ["Struktur", "Styring", "Finansiering"]


def test_a_group_stays_one_where_only_some_of_it_was_translated_before(browser, make):
    own = make.IndicatorSet()
    for english in ("", "Structure", ""):
        make.Indicator(indicator_set=own, group_en=english, group_nb="Struktur")
    browser.sign_in(make.staff("membership"))
    assert len(browser.get("label.index").select("h2[id^=group-]")) == 1


def test_a_copy_of_somebodys_data_names_what_has_a_norwegian_name_only(app, session, make):
    centre = make.Initiative(name_en="", name_nb="Lydsenteret")
    person = make.InitiativePerson(initiative=centre).person
    make.HelpRequest(item=make.CatalogueItem(name_en="", name_nb="Råd"), asked_by=person)
    session.commit()
    whose = DataSubject(id=person.id, name=person.name, addresses=())
    with app.app_context():
        rows = [row for category in CATEGORIES for row in category.rows(whose)]
    assert [row["name_nb"] for row in rows] == ["Lydsenteret", "Råd"]


def test_the_timeline_says_what_was_waived_in_its_readers_language(browser, make):
    place = make.Participation()
    owed = make.StartRequirement(
        programme_id=place.cohort.programme_id, rule=StartRule.MILESTONE, title_en="", title_nb=""
    )
    browser.sign_in(make.staff("programmes"))
    waived = {"answer": "waived", "waived_because": "Senere."}
    browser.fill("programmes.settle_start", waived, id=place.id, requirement_id=owed.id)
    browser.language = "nb"
    page = browser.get("programmes.participation", id=place.id)
    assert "Senere." in page.select_one(".timeline").text
    assert "A milestone is planned" not in page.text


def test_a_meter_says_a_unit_that_has_one_language_as_plain_text(browser, make):
    period = make.MembershipPeriod()
    make.Benefit(tier=period.tier, unit_en="")
    company = period.membership.organisation
    browser.sign_in(make.colleague(company, "representative"))
    page = browser.get("members.membership", slug=company.slug)
    assert page.select_one(".meter")["aria-label"] == "4 of 4 billetter left"


def test_a_body_with_a_name_in_one_language_is_a_plain_choice_among_resolutions(browser, make):
    make.Resolution(body=make.Body(name_en="", name_nb="Styret"))
    browser.sign_in(make.staff("administrator"))
    [_all, board] = browser.get("governance.resolutions").select("#body option")
    assert board.contents == ["Styret"]
