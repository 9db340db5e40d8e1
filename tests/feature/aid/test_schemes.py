"""What the law says of aid is data that staff keep."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.aid.audit_actions import AidAction
from portal.aid.notices import contents
from portal.core import clock
from portal.models import (
    AidEntry,
    AidKind,
    AidNotice,
    AidScheme,
    AuditEvent,
    ExchangeRate,
    TicketType,
)
from portal.platform.language import in_language
from tests.support.browser import data_to_submit


@pytest.fixture
def company(make, session):
    now = clock.now()
    make.AidScheme(key="small", name_en="Small aid")
    rate = {"currency": "EUR", "millionths": 11_500_000, "asked_at": now}
    session.add(ExchangeRate(quoted_on=now.date(), **rate))
    return make.Organisation(
        display_name="Fjordlyd", slug="fjordlyd", number_kind="norwegian", number="310000014"
    )


@pytest.fixture
def staff(make):
    return make.staff("programmes")


def test_staff_add_a_legal_basis_with_a_ceiling_of_its_own(browser, session, make, company, staff):
    make.AidHistory(organisation_id=company.id)
    browser.sign_in(staff)
    fairs = {
        "name_en": "Small-aid", "name_nb": "Fiskeri", "basis_en": "A law", "basis_nb": "En lov",
        "ceiling": "30 000",
    }  # fmt: skip
    assert "edit the old basis instead" in browser.get("aid.add_scheme").text
    browser.fill("aid.add_scheme", fairs)
    added = session.scalars(select(AidScheme).where(AidScheme.name_nb == "Fiskeri")).one()
    assert (added.key, added.years, added.register_days) == ("small_aid", 3, 20)
    grant = {"scheme": added.key, "purpose": "A boat", "amount": "360 000", "declared": True}
    page = browser.fill("aid.grant", grant, slug="fjordlyd", expect=422)
    assert "has room for EUR 30,000" in page.text.replace("\u00a0", " ")


def test_ceiling_years_and_days_hold_as_staff_change_them(
    browser, session, make, company, staff, at
):
    at(datetime(2026, 5, 11, 10, tzinfo=UTC))
    make.AidHistory(organisation_id=company.id)
    session.add(
        ExchangeRate(
            currency="EUR", quoted_on=date(2026, 5, 8), millionths=10_000_000, asked_at=clock.now()
        )
    )
    scheme = session.scalars(select(AidScheme)).one()
    make.AidEntry(organisation=company, scheme=scheme, cents=90_000_00, granted_on=date(2022, 3, 1))
    browser.sign_in(staff)
    grant = {"scheme": "small", "purpose": "Advice", "amount": "200 000", "declared": "y"}
    law = {"ceiling": "100 000", "years": "5", "register_days": "5"}
    browser.fill("aid.edit_scheme", law, id=scheme.id)
    refused = browser.fill("aid.grant", grant, slug="fjordlyd", expect=422)
    said = " ".join(refused.select_one("#amount-error").text.split())
    assert "has room for EUR 10,000 " in said
    assert "It fits from 2 March 2027." in said
    browser.fill("aid.edit_scheme", {"years": "4"}, id=scheme.id)
    browser.fill("aid.grant", grant, slug="fjordlyd")
    due = session.scalars(select(AidNotice.register_due_on)).one()
    assert due == date(2026, 5, 19)  # the 14th is Ascension Day


def test_a_legal_basis_that_is_not_offered_any_more_stays_where_it_is_used(
    browser, session, make, company
):
    def bases(page, name, **about):
        return [
            each["value"] for each in browser.get(page, **about).select(f"[name={name}] option")
        ]

    old = session.scalars(select(AidScheme)).one()
    make.AidScheme(key="new", name_en="New aid")
    make.AidEntry(organisation=company, scheme=old)
    event = make.Event()
    stand = make.ticket(event, 9, aid_ore=20_000_00, aid_scheme=old)
    item = make.CatalogueItem(scheme=old, worth_ore=100_00)
    browser.sign_in(make.staff("programmes", "events"))
    browser.press("aid.edit_scheme", "Stop offering it", id=old.id)
    assert "Not offered any more" in browser.get("aid.index").text
    assert bases("aid.grant", "scheme", slug="fjordlyd") == ["new"]
    assert bases("aid.enter_earlier", "scheme", slug="fjordlyd") == ["new", "small"]
    assert bases("aid.enter_list", "scheme") == ["new", "small"]
    assert "Small aid" in browser.get("aid.account", slug="fjordlyd").select_one("aside").text
    assert bases("events.add_ticket", "aid_basis", slug=event.slug) == ["", "new"]
    assert "small" in bases("events.edit_ticket", "aid_basis", id=stand.id)
    browser.fill("events.edit_ticket", {"name_en": "Stand"}, id=stand.id)
    assert session.scalars(select(TicketType.aid_scheme_id)).all() == [old.id]
    assert str(old.id) in bases("initiatives.edit_item", "scheme", id=item.id)
    browser.press("aid.edit_scheme", "Offer it again", id=old.id)
    assert set(bases("aid.grant", "scheme", slug="fjordlyd")) == {"new", "small"}


@pytest.mark.both_databases
def test_a_grant_keeps_the_legal_basis_of_its_day(app, browser, session, make, company, staff):
    make.AidHistory(organisation_id=company.id)
    scheme = session.scalars(select(AidScheme)).one()
    browser.sign_in(staff)
    for purpose, years in (("A desk", "5"), ("Advice", "1")):
        grant = {"scheme": "small", "purpose": purpose, "amount": "11 500", "declared": "y"}
        browser.fill("aid.grant", grant, slug="fjordlyd")
        law = {"name_en": f"Aid {years}", "basis_en": f"Law {years}", "basis_nb": f"Lov {years}"}
        browser.fill("aid.edit_scheme", law | {"years": years}, id=scheme.id)
    browser.fill("aid.grant", grant | {"purpose": "A stand"}, slug="fjordlyd")
    browser.get("aid.register_lines")
    lines = browser.response.text.splitlines()
    for purpose, name, basis, time in (
        ("A desk", "Small aid", "Regulation (EU) 2023/2831", "3 years"),
        ("Advice", "Aid 5", "Law 5", "5 years"),
        ("A stand", "Aid 1", "Law 1", "one year"),
    ):
        with app.test_request_context(), in_language("en"):
            notice = contents(session.scalars(select(AidEntry).filter_by(purpose=purpose)).one())
        assert f"under {basis}." in notice["paragraphs"][0]
        assert notice["paragraphs"][0].endswith(f"for {time}.")
        assert ["Legal basis", name] in notice["facts"]
        assert basis in next(line for line in lines if purpose in line)


def test_there_is_no_notice_of_what_others_gave_or_was_taken_back(browser, make, company):
    declared = make.AidEntry(organisation=company, kind=AidKind.DECLARED, grantor="The county")
    given = make.AidEntry(organisation=company, kind=AidKind.GRANTED)
    back = make.AidEntry(
        organisation=company, kind=AidKind.REVERSED, cents=-100, reverses_id=given.id
    )
    browser.sign_in(make.colleague(company, "administrator"))
    for entry, status in ((declared, 404), (back, 404), (given, 200)):
        browser.get("aid.notice", id=entry.id, expect=status)


def test_without_a_legal_basis_on_offer_pages_say_so_and_lead_to_them(
    browser, session, make, company, staff
):
    make.AidHistory(organisation_id=company.id)
    cohort, scheme = make.Cohort(), session.scalars(select(AidScheme)).one()
    make.Agreement(cohort_id=cohort.id)
    pages = {"programmes.write_package": {"id": cohort.id}, "aid.grant": {"slug": "fjordlyd"}}
    browser.sign_in(staff)
    browser.press("aid.edit_scheme", "Stop offering it", id=scheme.id)
    for endpoint, values in pages.items():
        page = browser.get(endpoint, **values)
        assert "No legal basis is offered" in page.select_one(".empty").text
        assert page.select_one(".empty a")["href"] == "/aid/#schemes"
        assert not page.select("main form")
    typed = {"lines-0-kind": "hours", "lines-0-quantity": "20", "lines-0-scheme": "small"}
    page = browser.send("programmes.write_package", typed, id=cohort.id, expect=422)
    assert page.select_one(".empty")
    assert page.select_one("[name=lines-0-quantity]")["value"] == "20"
    browser.press("aid.edit_scheme", "Offer it again", id=scheme.id)
    for endpoint, values in pages.items():
        assert not browser.get(endpoint, **values).select(".empty")


def test_a_place_keeps_its_legal_basis_when_none_is_offered(browser, session, make, company, staff):
    cohort, scheme = make.Cohort(), session.scalars(select(AidScheme)).one()
    make.Agreement(cohort_id=cohort.id)
    browser.sign_in(staff)
    hours = {"lines-0-quantity": "20", "lines-0-worth": "1150"}
    browser.fill("programmes.write_package", hours, id=cohort.id)
    browser.press("aid.edit_scheme", "Stop offering it", id=scheme.id)
    browser.fill("programmes.write_package", {"lines-0-quantity": "10"}, id=cohort.id)


def test_who_publishes_a_call_is_told_of_a_legal_basis_that_is_not_offered(
    browser, session, make, company, staff
):
    call, scheme = (
        make.Call(state="draft", published_at=None),
        session.scalars(select(AidScheme)).one(),
    )
    make.questions(call)
    make.Agreement(cohort_id=call.cohort_id)
    browser.sign_in(staff)
    hours = {"lines-0-quantity": "20", "lines-0-worth": "1150"}
    browser.fill("programmes.write_package", hours, id=call.cohort_id)
    warning = "What a place brings stands on a legal basis that is not offered any more"
    assert warning not in browser.get("programmes.publish_call", id=call.id).text
    browser.press("aid.edit_scheme", "Stop offering it", id=scheme.id)
    assert warning in browser.get("programmes.publish_call", id=call.id).text


def test_earlier_aid_was_not_granted_on_a_day_to_come(browser, company, staff):
    browser.sign_in(staff)
    page = browser.fill(
        "aid.enter_earlier", {"granted_on": "2099-01-01"}, slug="fjordlyd", expect=422
    )
    assert page.select_one("#granted_on-error").text == "Choose a day that is not to come."


def test_a_line_of_what_a_place_brings_is_not_dropped_for_want_of_a_number(
    browser, make, company, staff
):
    cohort = make.Cohort()
    make.Agreement(cohort_id=cohort.id)
    browser.sign_in(staff)
    page = browser.fill(
        "programmes.write_package", {"lines-0-worth": "9"}, id=cohort.id, expect=422
    )
    assert "Write how many." in page.select_one("#lines-0-quantity-error").text


def test_a_legal_basis_tells_who_changed_it_and_what_held_before(browser, make, staff):
    scheme = make.AidScheme(ceiling=300_000_00, years=3, register_days=20)
    browser.sign_in(staff)
    browser.fill("aid.edit_scheme", {"ceiling": "900 000"}, id=scheme.id)
    line = browser.get("aid.edit_scheme", id=scheme.id).select_one("#timeline li").text
    assert "ceiling EUR 300,000, years 3, days to register 20." in " ".join(line.split())
    assert staff.name in line


def test_a_stored_amount_shows_both_its_decimals(browser, make, staff):
    browser.sign_in(staff)
    page = browser.get("aid.edit_scheme", id=make.AidScheme(ceiling=40_000_50).id)
    assert page.select_one("#ceiling")["value"] == "40000.50"


def test_a_basis_saved_unchanged_gets_no_history(browser, make, staff):
    scheme = make.AidScheme()
    browser.sign_in(staff)
    browser.fill("aid.edit_scheme", {}, id=scheme.id)
    assert not browser.get("aid.edit_scheme", id=scheme.id).select("#timeline li")


@pytest.mark.parametrize("field", ["name_en", "name_nb"])
def test_a_basis_cannot_take_the_name_of_another(browser, make, staff, field):
    make.AidScheme(**{field: "Støtte"}, archived_at=clock.now())
    law = {"name_en": "Fairs", "name_nb": "Messer", "basis_en": "A law", "basis_nb": "En lov"}
    law |= {"ceiling": "1000", field: "STØTTE"}
    browser.sign_in(staff)
    added = browser.fill("aid.add_scheme", law, expect=422)
    edited = browser.fill("aid.edit_scheme", law, id=make.AidScheme().id, expect=422)
    for page in added, edited:
        assert "with this name already" in page.select_one(f"#{field}-error").text


def test_bases_that_share_a_name_can_still_be_edited(browser, session, make, staff):
    make.AidScheme()
    browser.sign_in(staff)
    browser.fill("aid.edit_scheme", {"years": "5"}, id=make.AidScheme().id)
    assert sorted(session.scalars(select(AidScheme.years))) == [3, 5]


@pytest.mark.parametrize(
    ("years", "error"),
    [("0", "from 1 to 10."), ("11", "from 1 to 10."), ("three", "Write a whole number")],
)
def test_wrong_years_are_refused_in_our_words(browser, make, staff, years, error):
    browser.sign_in(staff)
    page = browser.fill("aid.edit_scheme", {"years": years}, id=make.AidScheme().id, expect=422)
    assert error in page.select_one("#years-error").text


def test_stopping_or_offering_twice_is_recorded_once(browser, session, make):
    scheme = make.AidScheme()
    browser.sign_in(make.staff("programmes"))
    for move in ("archive", "archive", "restore", "restore"):
        browser.send(f"aid.{move}_scheme", id=scheme.id)
    actions = select(AuditEvent.action).filter_by(subject_id=scheme.id).order_by(AuditEvent.seq)
    assert session.scalars(actions).all() == [AidAction.SCHEME_ARCHIVED, AidAction.SCHEME_RESTORED]


@pytest.mark.both_databases
def test_small_aid_stays_proposed_beside_a_basis_with_a_higher_ceiling(browser, make, company):
    make.AidScheme(key="de_minimis", ceiling=300_000_00)
    make.AidScheme(key="fairs", ceiling=2_200_000_00)
    browser.sign_in(make.colleague(company, "administrator"))
    form = browser.get("aid.declare", slug=company.slug).select_one("main form")
    assert data_to_submit(form)["scheme"] in ("de_minimis", ["de_minimis"])


def test_the_form_of_a_grant_reads_no_more_with_more_legal_bases(browser, make, company, staff):
    make.AidHistory(organisation_id=company.id)
    browser.sign_in(staff)
    browser.get("aid.grant", slug=company.slug)
    with_one = browser.reads
    make.AidScheme.create_batch(5, name_en="Fisheries", ceiling=30_000_00)
    assert browser.get("aid.grant", slug=company.slug).text.count("NOK 345,000") == 5
    assert browser.reads == with_one
