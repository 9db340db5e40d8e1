"""A foreign company is one however its number is written, and is not its namesake elsewhere."""

import pytest
from sqlalchemy import select

from portal.models import Affiliation, MergeRecord, Organisation
from portal.platform.organisations import find_organisation
from tests.feature.members.conftest import FACTS
from tests.feature.members.import_steps import checked, csv, written
from tests.feature.members.test_organisations import begin, send

NUMBER, BARE = "356012-5790", "3560125790"
BY_NUMBER, BY_NAME = ["Bedrift", "Orgnr", "Land"], ["Bedrift", "Land", "Kontaktperson", "E-post"]
ELSA = ["Elsa Ek", "elsa@norrsken.example"]


@pytest.fixture(autouse=True)
def office(make, browser):
    browser.sign_in(make.staff("membership"))


@pytest.fixture
def swedish(make):
    def create(number=NUMBER, name="Norrsken", **more):
        identity = {"display_name": name, "number_kind": "foreign", "number": number}
        return make.Organisation(**identity, country="SE", **more)

    return create


@pytest.mark.both_databases
def test_another_spelling_of_a_number_leads_to_asking(browser, swedish):
    swedish()
    for typed in (BARE, "356012 5790", "356.012.5790", "356012–5790"):
        address = begin(browser, "foreign", typed, "SE")
        assert "Norrsken" in browser.open("GET", address).h1.text
    send(browser, f"/organisations/new/details?kind=foreign&number={BARE}&country=SE", FACTS, 422)
    assert "/new/details" in begin(browser, "foreign", BARE, "DK")


@pytest.mark.both_databases
def test_a_field_for_a_company_takes_any_spelling_and_prefers_the_stored(app, session, swedish):
    def found(*typed):
        session.commit()
        with app.app_context():
            return [getattr(find_organisation(text), "display_name", None) for text in typed]

    swedish()
    swedish("HRB 312-345", "Nordlicht")
    assert found(BARE, "356012 5790", "356.012.5790", "356012–5790") == ["Norrsken"] * 4
    assert found("hrb312345", "3560125791", "-") == ["Nordlicht", None, None]
    swedish(BARE, "Sydljus")
    assert found(NUMBER, BARE, "356.012.5790") == ["Norrsken", "Sydljus", None]


def test_no_organisation_gets_another_spelling_of_a_taken_number(browser, swedish):
    swedish()
    other = swedish("356036-0793", "Sydljus")
    page = browser.fill("members.identity", {"number": BARE}, slug=other.slug, expect=422)
    assert page.select_one("#number-error")


def test_both_of_two_stored_spellings_stay_in_use(browser, session, work, swedish):
    both = [swedish(), swedish(BARE, "Sydljus")]
    for each in both:
        address = begin(browser, "foreign", each.number, "SE")
        assert each.display_name in browser.open("GET", address).h1.text
    content = csv(BY_NUMBER, *([each.display_name, each.number, "SE"] for each in both))
    assert checked(browser, session, work, content).tallies == {"same": 2}
    browser.fill("members.identity", {"display_name": "Sydsken"}, slug=both[1].slug)
    assert "Sydsken" in browser.get("members.merge_organisation", slug=both[0].slug).main.text


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("here", "listed"), [(NUMBER, BARE), (BARE, NUMBER), ("03.12.34", "31234")]
)
def test_a_list_finds_a_company_by_another_spelling(browser, session, work, swedish, here, listed):
    swedish(here)
    written(browser, session, work, csv(BY_NUMBER, ["Polarsken", listed, "SE"]))
    company = session.scalars(select(Organisation)).one()
    assert (company.display_name, company.number) == ("Polarsken", here)


def test_two_spellings_in_one_list_are_one_company(browser, session, work):
    rows = (["Norrsken", number, "SE"] for number in (NUMBER, BARE))
    written(browser, session, work, csv(BY_NUMBER, *rows))
    assert session.scalars(select(Organisation.number)).all() == [NUMBER]


def test_another_spelling_makes_no_merged_company_anew(browser, session, work, swedish):
    swedish(merged_into_id=swedish("356036-0793", "Sydljus").id)
    row = checked(browser, session, work, csv(BY_NUMBER, ["Norrsken", BARE, "SE"]))
    assert "is a part of Sydljus now" in browser.get("members.member_import", id=row.id).text


def test_a_spelling_that_was_merged_into_the_other_finds_that_one(browser, session, work, swedish):
    swedish(BARE, slug="twice", merged_into_id=swedish().id)
    rows = (["Norrsken", number, "SE"] for number in (NUMBER, BARE))
    assert checked(browser, session, work, csv(BY_NUMBER, *rows)).tallies == {"same": 2}


def test_a_merge_of_two_spellings_is_no_takeover(browser, session, make, swedish):
    kept, lost = swedish(), swedish(BARE, "Sydljus")
    answers = {"called": kept.slug, "reason": "Registered twice."}
    browser.fill("members.merge_organisation", answers, slug=lost.slug)
    browser.sign_in(make.staff("membership"))
    browser.send("members.approve_merge", id=session.scalar(select(MergeRecord.id)))
    assert (kept.number, lost.number) == (NUMBER, None)
    assert "Norrsken" in browser.open("GET", begin(browser, "foreign", BARE, "SE")).h1.text


def test_a_row_joins_no_namesake_in_another_country(browser, session, work, swedish):
    swedish()
    row = written(browser, session, work, csv(BY_NAME, ["Norrsken", "Danmark", *ELSA]))
    assert session.scalar(select(Affiliation)) is None
    assert "another country (SE)" in browser.get("members.member_import", id=row.id).text


def test_the_country_tells_namesakes_apart(browser, session, work, make, swedish):
    make.Organisation(display_name="Norrsken", slug="in-norway")
    company = swedish()
    written(browser, session, work, csv(BY_NAME, ["Norrsken", "Sverige", *ELSA]))
    assert session.scalars(select(Affiliation.organisation_id)).all() == [company.id]


def test_a_row_without_a_country_finds_a_foreign_company(browser, session, work, swedish):
    company = swedish()
    written(browser, session, work, csv(BY_NAME, ["Norrsken", "", *ELSA]))
    assert session.scalars(select(Affiliation.organisation_id)).all() == [company.id]
