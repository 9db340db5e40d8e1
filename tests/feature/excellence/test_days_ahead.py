"""Documents, posts, contracts and results whose days change or lie ahead."""

from datetime import UTC, date, datetime
from io import BytesIO

import pytest
from sqlalchemy import select

from portal.models import Assessment, EvidenceDocument, InitiativeRole, OfficePost

NOW = datetime(2026, 5, 11, 10, tzinfo=UTC)

pytestmark = pytest.mark.both_databases


@pytest.fixture
def office(at, browser, make):
    at(NOW)
    person = make.staff("membership")
    browser.sign_in(person)
    return person


@pytest.fixture
def indicator(make, office):
    return make.Indicator(position=1, code="4.4")


def freeze(browser, session):
    """Begin an assessment, and freeze its evidence."""
    browser.press("assessments.index", "Begin to get ready")
    id = session.scalars(select(Assessment.id)).one()
    browser.fill("assessments.visit", {"first": "2026-05-28", "last": "2026-05-29"}, id=id)
    browser.press("assessments.freeze", "Freeze the evidence", id=id)
    return id


def test_a_file_that_ran_out_is_not_renewed_by_a_link(browser, session, indicator):
    file = (BytesIO(b"%PDF-1.4 budget of 2025"), "budget.pdf")
    old = {"title": "Budget 2025", "file": file, "due_on": "2025-12-31"}
    browser.fill("label.add_document", old, id=indicator.id)
    assert "Shown by documents" not in browser.get("label.index").text
    new = {"title": "Budget 2026", "url": "https://own.example/2026", "due_on": "2026-12-31"}
    id = session.scalar(select(EvidenceDocument.id))
    assert "Choose the new file" in browser.fill("label.document", new, id=id, expect=422).text
    browser.fill("label.document", new | {"file": (BytesIO(b"%PDF-1.4 2026"), "new.pdf")}, id=id)
    assert "Shown by documents" in browser.get("label.index").text


@pytest.mark.parametrize("last_on", ["", "2027-12-31"])
def test_training_is_noted_for_whoever_works_in_the_office_today(browser, session, office, last_on):
    post = {"person_id": office.id, "title": "Adviser", "percent": "100", "from_on": "2026-01-01"}
    browser.fill("label.add_post", post | {"last_on": last_on})
    id = session.scalars(select(OfficePost.id)).one()
    pages = browser.get("label.team"), browser.get("label.edit_post", id=id)
    assert any(page.select(f"a[href$='/{id}/training']") for page in pages)


@pytest.mark.parametrize("role", ["consortium", "content"])
def test_a_contract_that_is_prolonged_after_its_partner_came_back_is_reminded_of(
    at, browser, make, role
):
    at(NOW)
    lead = make.InitiativePerson(role=InitiativeRole.LEAD)
    slug = lead.initiative.slug
    partner = make.InitiativePartner(
        initiative=lead.initiative, organisation=None, name="Berlin Cluster", role="consortium"
    )
    contract = make.InitiativeContract(
        partner=partner, title="Licences", starts_on=date(2025, 5, 1), ends_on=date(2026, 4, 30)
    )
    browser.sign_in(lead.person)
    browser.send("initiatives.end_partner", id=partner.id)
    browser.fill("initiatives.add_partner", {"name": "Berlin Cluster", "role": role}, slug=slug)
    browser.fill("initiatives.edit_contract", {"ends_on": "2026-12-31"}, id=contract.id)
    at(datetime(2026, 12, 1, 10, tzinfo=UTC))
    browser.sign_in(lead.person)
    has_left = "this partner has left" in browser.get("initiatives.manage", slug=slug).text
    is_on_desk = "“Licences” with Berlin Cluster ends" in browser.get("site.desk").text
    assert (has_left, is_on_desk) == (False, True)


@pytest.mark.usefixtures("indicator")
def test_results_count_no_company_whose_cohort_is_still_to_begin(browser, session, make, office):
    cohort = make.Cohort(
        state="planned", starts_on=date(2026, 9, 1), ends_on=date(2027, 3, 1), held=1
    )
    place = make.Participation(cohort=cohort, joined_on=date(2026, 5, 1))
    browser.sign_in(make.staff("programmes"))
    browser.press("programmes.participation", "Begin", id=place.id)
    browser.sign_in(office)
    page = browser.get("assessments.pack", id=freeze(browser, session))
    assert "Companies that began in a programme" not in page.text
