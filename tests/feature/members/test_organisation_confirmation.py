"""What staff do with organisations: confirm them, and register them for others."""

import csv
from io import BytesIO

import openpyxl
import pytest
from sqlalchemy import select

from portal.models import Affiliation, AffiliationRole, Person
from tests.feature.governance.merges import merge_organisations
from tests.feature.members.conftest import FACTS, NUMBER
from tests.support.browser import filled_in


def test_staff_confirm_an_organisation_once(browser, make, letters):
    organisation = make.Organisation(confirmed_at=None)
    boss = make.colleague(organisation)
    staff = make.staff("membership")
    browser.sign_in(staff)
    page = browser.get("members.staff_organisations", show="unconfirmed")
    assert organisation.display_name in page.text
    browser.press("members.organisation", "Confirm it", slug=organisation.slug)
    assert organisation.confirmed_by_id == staff.id
    assert "is confirmed" in letters(boss.email)[0].subject
    browser.send("members.confirm", slug=organisation.slug, expect=409)
    page = browser.get("members.staff_organisations", show="unconfirmed")
    assert organisation.display_name not in page.text


def test_its_own_people_do_not_confirm_an_organisation(browser, make):
    organisation = make.Organisation(confirmed_at=None)
    browser.sign_in(make.colleague(organisation))
    browser.send("members.confirm", slug=organisation.slug, expect=403)
    assert organisation.confirmed_at is None


def test_staff_do_not_confirm_an_organisation_that_they_belong_to(
    browser, another_browser, make, letters
):
    organisation = make.Organisation(confirmed_at=None)
    staff = make.staff("membership")
    make.Affiliation(person=staff, organisation=organisation)
    browser.sign_in(staff)
    to_do = f"Confirm {organisation.display_name}"
    assert to_do not in browser.get("site.desk").main.text
    page = browser.get("members.organisation", slug=organisation.slug)
    assert "somebody else of the staff confirms it" in page.text
    assert not page.select("form[action$='/confirm']")
    page = browser.send("members.confirm", slug=organisation.slug, expect=409)
    assert "somebody else of the staff confirms it" in page.main.text
    assert (organisation.confirmed_at, letters(staff.email)) == (None, [])
    another_browser.sign_in(make.staff("membership"))
    assert to_do in another_browser.get("site.desk").main.text
    another_browser.press("members.organisation", "Confirm it", slug=organisation.slug)
    assert organisation.confirmed_at is not None


def test_staff_register_an_organisation_for_somebody_and_the_timeline_says_so(
    browser, session, make, letters
):
    browser.sign_in(make.staff("membership", name="Marit Staff"))
    answers = FACTS | {
        "number_kind": "norwegian",
        "number": NUMBER,
        "country": "NO",
        "person_name": "Ola Nordmann",
        "person_email": "Ola@Example.org",
    }
    browser.fill("members.register_for", answers)
    person = session.scalar(select(Person).where(Person.email == "ola@example.org"))
    assert (person.name, person.password_hash, person.verified_at) == ("Ola Nordmann", None, None)
    grant = session.scalar(select(Affiliation))
    assert (grant.person_id, grant.role) == (person.id, AffiliationRole.ADMINISTRATOR)
    page = browser.get("members.organisation", slug="nordlys-robotics")
    told = page.select_one(".timeline").text
    assert "Marit Staff" in told
    assert "for Nordlys Robotics" in told
    assert letters("ola@example.org")


def test_staff_see_who_is_alike_before_they_register_a_company_twice(browser, session, make):
    make.Organisation(display_name="Nordlys", legal_name="Nordlys Robotics AS", place="Hammerfest")
    browser.sign_in(make.staff("membership"))
    answers = FACTS | {
        "number_kind": "none", "number": "", "person_name": "Ola", "person_email": "ola@example.org"
    }  # fmt: skip
    page = browser.fill("members.register_for", answers, expect=422)
    assert "Hammerfest" in page.main.text
    assert session.scalar(select(Affiliation)) is None
    browser.send("members.register_for", answers | {"another": "y"})
    assert session.scalar(select(Affiliation)) is not None


@pytest.mark.parametrize("kind", ["csv", "xlsx"])
def test_the_list_of_organisations_opens_clean_in_a_spreadsheet(browser, make, kind):
    make.Organisation(display_name="=1+1", name_key="=1+1", slug="sum")
    make.Organisation(display_name="Berg", slug="berg", confirmed_at=None)
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.staff_organisations", show="unconfirmed")
    assert page.select(f".exports a[href*='kind={kind}']")
    content = browser.client.get(f"/admin/organisations/export?kind={kind}").data
    if kind == "xlsx":
        sheet = openpyxl.load_workbook(BytesIO(content)).active
        rows = [[cell.value for cell in row] for row in sheet.iter_rows()]
        sums = next(cell for row in sheet.iter_rows() for cell in row if cell.value == "=1+1")
        assert (sums.data_type, sums.quotePrefix) == ("s", True)
    else:
        rows = list(csv.reader(content.decode("utf-8-sig").splitlines(), delimiter=";"))
    assert [row[0].lstrip("'") for row in rows] == ["Name", "=1+1", "Berg"]
    assert rows[1][0].startswith("'") is (kind == "csv")
    assert rows[1][4] == "Start-up"
    narrowed = browser.client.get("/admin/organisations/export?show=unconfirmed&begins=b").text
    assert "Berg" in narrowed
    assert "1+1" not in narrowed


def test_a_name_that_staff_did_not_read_is_not_confirmed(browser, another_browser, make):
    organisation = make.Organisation(confirmed_at=None, slug="firm")
    browser.sign_in(make.staff("membership"))
    form = browser.get("members.organisation", slug="firm").select_one("form[action$='/confirm']")
    another_browser.sign_in(make.colleague(organisation))
    another_browser.fill("members.edit_organisation", {"legal_name": "Other AS"}, slug="firm")
    browser.send("members.confirm", filled_in(form), slug="firm", expect=409)
    assert (organisation.legal_name, organisation.confirmed_at) == ("Other AS", None)
    browser.press("members.organisation", "Confirm it", slug="firm")
    assert organisation.confirmed_at is not None


def test_one_that_never_had_people_waits_for_staff_until_it_is_merged(app, browser, session, make):
    kept, listed = make.Organisation(), make.Organisation(confirmed_at=None)
    make.Affiliation(organisation=kept, ends_at=make.days(-1))
    browser.sign_in(make.staff("membership"))
    assert f"Confirm {listed.display_name}" in browser.get("site.desk").main.text
    merge_organisations(app, session, make, kept, listed)
    assert f"Confirm {listed.display_name}" not in browser.get("site.desk").main.text


def test_staff_find_the_members_for_whom_nobody_can_act(browser, make, make_listed):
    led, left, plain = (make_listed(display_name=name) for name in ("Led", "Left", "Plain"))
    make.Organisation(display_name="No member")
    make.colleague(led, "representative")
    make.Affiliation(organisation=left, ends_at=make.days(-1))
    make.colleague(plain, "member")
    make.colleague(make_listed(display_name="Shut out"), state="blocked")
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.staff_organisations", show="unrepresented")
    assert [row.a.text for row in page.select("tbody tr")] == ["Left", "Plain", "Shut out"]
