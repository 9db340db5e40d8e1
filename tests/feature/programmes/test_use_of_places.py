"""Hours and desks draw on what a place brings, and what was not used is taken back."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import (
    AidEntry,
    AidHold,
    AidKind,
    ExchangeRate,
    Participation,
    ParticipationState,
    SessionState,
)
from tests.factories import days
from tests.feature.programmes.records import mails
from tests.feature.programmes.test_aid_of_places import PACKAGE, SIGNED
from tests.support.statements import recorded_statements


@pytest.fixture
def company(make, session):
    now = clock.now()
    session.add(
        ExchangeRate(currency="EUR", quoted_on=now.date(), millionths=11_500_000, asked_at=now)
    )
    company = make.Organisation(display_name="Fjordlyd", slug="fjordlyd")
    make.AidHistory(organisation_id=company.id)
    return company


@pytest.fixture
def signed(browser, make, company):
    """Sign for a place with some parts, each EUR 100 of aid apiece; then staff are signed in."""

    def sign(*parts):
        for key in {scheme for _kind, _number, scheme in parts}:
            make.AidScheme(key=key)
        lines = [
            {"kind": kind, "quantity": number, "worth": 2_300_00, "price": 1_150_00, "scheme": key}
            for kind, number, key in parts
        ]
        cohort = make.Cohort(held=1)
        agreement = make.Agreement(cohort_id=cohort.id, support=lines)
        place = make.Participation(cohort=cohort, organisation=company, agreement=agreement)
        browser.sign_in(make.colleague(company, "administrator"))
        browser.fill("programmes.sign_agreement", {"agrees": "y", "declares": "y"}, id=place.id)
        browser.sign_in(make.staff("programmes"))
        return place

    return sign


@pytest.fixture
def place(signed):
    return signed(("hours", 20, "small"), ("desk", 10, "small"))


def ledger_lines(session):
    return session.scalars(select(AidEntry.cents).order_by(AidEntry.id)).all()


def leave_after_a_quarter(session, place):
    today = days(0).date()
    begun = today - timedelta(days=25)
    place.cohort.starts_on, place.cohort.ends_on = begun, today + timedelta(days=75)
    place.joined_on, place.left_on = begun, today
    place.state = ParticipationState.LEFT_EARLY
    session.commit()


def proposed(browser, place):
    return browser.get("programmes.settle_aid", id=place.id).select_one("#amount")["value"]


def test_months_at_a_desk_draw_on_the_place_and_only_those_beyond_are_granted(
    browser, session, make, company, place
):
    assert browser.get("programmes.participation", id=place.id).select("main a[href$='/desk']")
    assert "no use is noted" in browser.get("programmes.note_desk", id=place.id).text
    for wrong in ("", "-1", "1.5"):
        browser.fill("programmes.note_desk", {"months": wrong}, id=place.id, expect=422)
    for _time in range(2):
        browser.fill("programmes.note_desk", {"months": "10"}, id=place.id)
    page = browser.open("GET", browser.response.location)
    assert page.select_one("#timeline").text.count("Months at a desk: 10") == 1

    browser.fill("programmes.note_desk", {"months": "13"}, id=place.id)
    page = browser.open("GET", browser.response.location)
    assert "13 of 10" in page.text
    assert page.select_one("#number")["value"] == "3"
    assert ledger_lines(session) == [3_000_00]
    browser.fill("programmes.grant_months", id=place.id, expect=422)  # the company was not asked
    browser.fill("programmes.grant_months", {"declared": "y"}, id=place.id)
    assert ledger_lines(session) == [3_000_00, 300_00]
    assert "Months at a desk: 3" in browser.get("aid.account", slug="fjordlyd").text
    assert "13 of 13" in browser.get("programmes.note_desk", id=place.id).text
    assert "0 of 20" in browser.get("programmes.grant_hours", id=place.id).text

    scheme = session.scalars(select(AidEntry)).first().scheme
    make.AidEntry(organisation=company, scheme=scheme, cents=296_601_00)
    one_more = {"number": "1", "declared": "y"}
    refused = browser.fill("programmes.grant_months", one_more, id=place.id, expect=409)
    assert "has room for EUR 99 " in refused.text.replace("\u00a0", " ")


def test_a_place_without_a_desk_has_none_to_note_or_grant(browser, make, company):
    place = make.Participation(organisation=company)
    browser.sign_in(make.staff("programmes"))
    assert not browser.get("programmes.participation", id=place.id).select("main a[href$='/desk']")
    assert "brings no desk" in browser.get("programmes.note_desk", id=place.id).text
    browser.send("programmes.note_desk", {"months": "1"}, id=place.id, expect=409)


@pytest.mark.both_databases
def test_what_is_proposed_to_take_back_follows_use_where_it_is_known_and_else_the_days(
    browser, session, make, place
):
    make.MentorSession(participation=place, state=SessionState.HELD, minutes=12 * 60)
    make.MentorSession(participation=place, state=SessionState.MISSED)
    leave_after_a_quarter(session, place)
    assert proposed(browser, place) == "1550"  # 8 hours, and three quarters of the desk
    for months, euro in (("0", "1800"), ("12", "800"), ("4", "1400")):
        browser.fill("programmes.note_desk", {"months": months}, id=place.id)
        assert proposed(browser, place) == euro
    shown = browser.get("programmes.settle_aid", id=place.id).select(".stat strong")
    assert [each.text for each in shown] == ["12 of 20", "4 of 10"]
    package = session.scalars(select(AidEntry.id)).one()
    browser.fill("aid.take_back", {"amount": "5 750", "reason": "Half the desk"}, id=package)
    assert proposed(browser, place) == "900"


def test_more_months_that_were_not_used_are_taken_back_and_return_with_the_company(
    browser, session, make, place
):
    make.MentorSession(participation=place, state=SessionState.HELD, minutes=20 * 60)
    for number in ("1", "3"):  # the eleventh month draws on one of the two
        browser.fill("programmes.grant_months", {"number": number, "declared": "y"}, id=place.id)
    browser.fill("programmes.note_desk", {"months": "11"}, id=place.id)
    browser.fill("programmes.leave_cohort", {"reason": "Moved."}, id=place.id)
    browser.fill("programmes.settle_aid", {"reason": "Left"}, id=place.id)
    assert ledger_lines(session) == [3_000_00, 100_00, 300_00, -300_00]
    assert "11 of 11" in browser.get("programmes.note_desk", id=place.id).text
    browser.fill("programmes.readmit", {"reason": "They stay.", "declared": "y"}, id=place.id)
    assert "11 of 14" in browser.get("programmes.note_desk", id=place.id).text


def test_more_hours_count_as_such_whatever_became_of_the_package(
    browser, session, make, company, place
):
    package = session.scalars(select(AidEntry)).one()
    make.AidEntry(
        organisation=company, scheme=package.scheme, kind=AidKind.GRANTED, cents=200_00,
        amount=2_300_00, currency="NOK", purpose="Timer med mentor: 2",
        about_type="participation", about_id=place.id,
    )  # fmt: skip
    browser.fill("aid.take_back", {"amount": "11 500", "reason": "No desk"}, id=package.id)
    assert "0 of 22" in browser.get("programmes.grant_hours", id=place.id).text


@pytest.mark.parametrize(
    ("typed", "back"),
    [
        ({}, {"advice": -1_100_00, "small": -200_00}),
        ({"amount": "650"}, {"advice": -550_00, "small": -100_00}),
        ({"amount": "2550"}, {"advice": -1_250_00, "small": -1_300_00}),
    ],
)
def test_each_legal_basis_gets_back_what_was_not_used_of_its_own(
    browser, session, make, signed, typed, back
):
    """Of small aid, 22 of 24 hours were used; of advice, 2 of 10 months and 1 of 4 days."""
    place = signed(
        ("hours", 20, "small"), ("desk", 10, "advice"), ("hours", 4, "small"),
        ("training", 4, "advice"),
    )  # fmt: skip
    make.MentorSession(participation=place, state=SessionState.HELD, minutes=22 * 60)
    browser.fill("programmes.note_desk", {"months": "2"}, id=place.id)
    leave_after_a_quarter(session, place)
    browser.fill("programmes.settle_aid", {"reason": "Left"} | typed, id=place.id)
    lines = session.scalars(select(AidEntry).where(AidEntry.kind == AidKind.REVERSED))
    assert {line.scheme.key: line.cents for line in lines} == back


@pytest.fixture
def survivor(make, session, company, place):
    """The company is a part of another now. Its place stayed: the other has one in the cohort."""
    other = make.Organisation(display_name="Storlyd", slug="storlyd")
    make.AidHistory(organisation_id=other.id)
    company.merged_into_id = other.id
    session.commit()
    return other


def test_more_hours_for_a_company_that_was_merged_count_with_the_one_that_was_kept(
    browser, session, make, place, survivor
):
    head = make.colleague(survivor, "administrator")
    scheme = session.scalars(select(AidEntry)).one().scheme
    make.AidEntry(organisation=survivor, scheme=scheme, cents=296_900_00)
    hours = {"number": "2", "declared": "y"}
    refused = browser.fill("programmes.grant_hours", hours, id=place.id, expect=409)
    assert "Storlyd has room for EUR 100 " in refused.text.replace("\u00a0", " ")
    browser.fill("programmes.grant_hours", hours | {"number": "1"}, id=place.id)
    assert mails(session)[-1] == (head.email, "Aid to Storlyd")


def test_nobody_takes_back_aid_of_a_company_that_is_a_part_of_their_own(
    browser, session, make, survivor
):
    own = make.staff("programmes")
    make.Affiliation(person=own, organisation=survivor)
    browser.sign_in(own)
    entry = session.scalars(select(AidEntry)).one()
    for page in ("aid.take_back", "aid.registered"):
        browser.get(page, id=entry.id, expect=403)


def test_the_worth_of_a_place_that_stayed_with_a_merged_company_can_be_entered(
    browser, make, company, survivor
):
    old = make.Participation(organisation=company, signed_at=days(-9), signed_name="Kari Nes")
    assert "Enter what places were worth: 1" in browser.get("site.desk").text
    assert browser.get("aid.enter_earlier", slug="fjordlyd").select(f"[value='{old.id}']")


def test_no_desk_asks_for_the_unused_aid_of_ones_own_company(
    browser, session, make, company, place
):
    manager = make.staff("programmes")
    place.cohort.manager = manager
    make.Affiliation(person=manager, organisation=company)
    leave_after_a_quarter(session, place)
    browser.sign_in(manager)
    browser.get("programmes.settle_aid", id=place.id, expect=403)
    assert "not use of its aid" not in browser.get("site.desk").text


def test_nothing_is_taken_back_without_a_reason(browser, session, place):
    leave_after_a_quarter(session, place)
    package = session.scalars(select(AidEntry.id)).one()
    for endpoint, id in (("programmes.settle_aid", place.id), ("aid.take_back", package)):
        page = browser.fill(endpoint, {"amount": "100", "reason": " "}, id=id, expect=422)
        assert page.select_one("#reason-error"), endpoint
    assert ledger_lines(session) == [3_000_00]


def test_what_was_not_used_is_read_with_as_many_statements_for_any_number_of_grants(
    browser, make, company
):
    place = make.Participation(
        organisation=company, left_on=days(-1).date(), state=ParticipationState.LEFT_EARLY
    )
    browser.sign_in(make.staff("programmes"))
    counts = []
    for more in (1, 5):
        for _ in range(more):
            make.AidEntry(
                organisation=company, scheme=make.AidScheme(), kind=AidKind.GRANTED,
                about_type="participation", about_id=place.id,
            )  # fmt: skip
        browser.get("programmes.settle_aid", id=place.id)
        with recorded_statements() as statements:
            browser.get("programmes.settle_aid", id=place.id)
        counts.append(len(statements))
    assert counts[0] == counts[1] <= 12


@pytest.fixture
def entered_later(browser, session, make, company):
    """Let a company leave a place whose worth staff entered by hand, in euro."""

    def enter(cents):
        manager = make.staff("programmes")
        place = make.Participation(organisation=company, cohort=make.Cohort(manager=manager))
        make.AidEntry(
            organisation=company, kind=AidKind.EARLIER, cents=cents, amount=cents, currency="EUR",
            about_type="participation", about_id=place.id,
        )  # fmt: skip
        leave_after_a_quarter(session, place)
        browser.sign_in(manager)
        return place

    return enter


def test_unused_aid_that_was_entered_later_is_taken_back_too(browser, session, entered_later):
    place = entered_later(4_000_00)
    assert "not use of its aid" in browser.get("site.desk").text
    browser.fill("programmes.settle_aid", {"reason": "Left"}, id=place.id)
    assert ledger_lines(session) == [4_000_00, -3_000_00]
    assert "not use of its aid" not in browser.get("site.desk").text


def test_all_aid_can_be_taken_back_and_not_a_cent_more(browser, session, entered_later):
    place = entered_later(4_000_00)
    too_much = {"reason": "Left", "amount": "4000.01"}
    page = browser.fill("programmes.settle_aid", too_much, id=place.id, expect=422)
    assert "more than the company was given" in page.select_one("#amount-error").text
    browser.fill("programmes.settle_aid", too_much | {"amount": "4000"}, id=place.id)
    assert ledger_lines(session) == [4_000_00, -4_000_00]


def test_no_desk_asks_about_a_place_that_was_no_aid(browser, entered_later):
    entered_later(0)
    assert "not use of its aid" not in browser.get("site.desk").text


def test_a_place_whose_worth_nobody_entered_is_not_said_to_be_worth_nothing(
    browser, session, make, company
):
    make.AidScheme()
    place = make.Participation(organisation=company)
    leave_after_a_quarter(session, place)
    browser.sign_in(make.staff("programmes"))
    page = browser.get("programmes.settle_aid", id=place.id)
    assert not page.select("main form")
    earlier = browser.open("GET", page.select_one(".empty a")["href"])
    assert earlier.select_one("#place [selected]")["value"] == str(place.id)


def test_a_disputed_hour_is_not_used_until_it_is_settled(browser, session, make, signed):
    place = signed(("hours", 2, "small"))
    said = {"mentor_said": "held", "mentor_confirmed_at": days(-8), "company_said": "company"}
    hour = make.MentorSession(
        participation=place, state=SessionState.HELD, starts_at=days(-9), minutes=60, **said
    )
    assert "0 of 2" in browser.get("programmes.grant_hours", id=place.id).text
    hour.company_confirmed_at = days(-1)
    assert "1 of 2" in browser.get("programmes.grant_hours", id=place.id).text
    hour.minutes = 75  # an hour that has begun counts whole
    assert "2 of 2" in browser.get("programmes.grant_hours", id=place.id).text


def test_no_more_hours_are_granted_before_the_agreement_is_signed(browser, place):
    place.signed_at = None
    hours = {"number": "2", "declared": "y"}
    for endpoint in ("programmes.grant_hours", "programmes.grant_months"):
        opened = browser.get(endpoint, id=place.id).main
        assert "signs the agreement first" in opened.text
        assert not opened.form
    page = browser.send("programmes.grant_hours", hours, id=place.id, expect=409)
    assert "signs the agreement first" in page.text


def test_who_has_not_signed_gets_the_corrected_package(browser, session, make, company):
    make.AidScheme(key="small")
    cohort = make.Cohort()
    make.Agreement(cohort_id=cohort.id)
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.admit", {"organisation": "Fjordlyd", "reason": "Known."}, id=cohort.id)
    for worth in ("11500", "1150"):
        browser.fill("programmes.write_package", PACKAGE | {"lines-0-worth": worth}, id=cohort.id)
    assert session.scalars(select(AidHold.cents)).all() == [3000_00]
    for worth in ("200000", "1150"):  # what does not fit leaves the room held as it was
        browser.fill("programmes.write_package", PACKAGE | {"lines-0-worth": worth}, id=cohort.id)
        assert session.scalars(select(AidHold.cents)).all() == [3000_00]
    browser.sign_in(make.colleague(company, "administrator"))
    browser.fill("programmes.sign_agreement", SIGNED, id=session.scalar(select(Participation.id)))
    assert ledger_lines(session) == [3000_00]


def test_what_is_granted_anew_counts_with_the_place_and_is_not_granted_a_third_time(
    browser, session, place
):
    assert not browser.get("aid.grant", slug="fjordlyd").select("#place")
    browser.fill("programmes.end_participation", {"reason": "Moved."}, id=place.id)
    browser.fill("programmes.settle_aid", {"amount": "2000", "reason": "Left."}, id=place.id)
    anew = {"scheme": "small", "purpose": "The place", "amount": "20700", "declared": "y"}
    browser.fill("aid.grant", anew | {"place": str(place.id)}, slug="fjordlyd")
    browser.fill("programmes.readmit", {"reason": "It stays.", "declared": "y"}, id=place.id)
    assert ledger_lines(session) == [3000_00, -2000_00, 1800_00, 200_00]
    assert set(session.scalars(select(AidEntry.about_id))) == {place.id}


def test_a_place_that_was_entered_as_no_aid_gets_its_worth_after_all(
    browser, session, make, company
):
    make.AidScheme(key="small")
    place = make.Participation(
        organisation=company, agreement=make.Agreement(), signed_at=clock.now()
    )
    browser.sign_in(make.staff("programmes"))
    line = {
        "place": str(place.id), "scheme": "small", "purpose": "A desk", "currency": "EUR",
        "granted_on": place.joined_on.isoformat(),
    }  # fmt: skip
    for amount, status in (("0", 302), ("50000", 302), ("5000", 422)):
        browser.send("aid.enter_earlier", line | {"amount": amount}, slug="fjordlyd", expect=status)
    wrong = session.scalar(select(AidEntry.id).where(AidEntry.cents > 0))
    browser.fill("aid.take_back", {"reason": "A zero too many."}, id=wrong)
    browser.send("aid.enter_earlier", line | {"amount": "5000"}, slug="fjordlyd")
    assert ledger_lines(session) == [0, 50000_00, -50000_00, 5000_00]


def test_as_many_hours_again_on_one_day_are_refused_at_the_number(browser, place):
    two = {"number": "2", "declared": "y"}
    browser.fill("programmes.grant_hours", two, id=place.id)
    page = browser.fill("programmes.grant_hours", two, id=place.id, expect=422)
    assert "Grant another number" in page.select_one("#number-error").text


def test_months_that_a_company_pays_in_full_are_no_aid_beyond_its_place(browser, make, company):
    make.AidScheme(key="small")
    free = {"kind": "desk", "quantity": 3, "worth": 1150_00, "price": 0, "scheme": "small"}
    cohort = make.Cohort(held=1)
    lines = [free, free | {"quantity": 9, "price": 1150_00}]
    agreement = make.Agreement(cohort_id=cohort.id, support=lines)
    place = make.Participation(cohort=cohort, organisation=company, agreement=agreement)
    browser.sign_in(make.colleague(company, "administrator"))
    browser.fill("programmes.sign_agreement", {"agrees": "y", "declares": "y"}, id=place.id)
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.note_desk", {"months": "12"}, id=place.id)
    assert browser.response.location == browser.address("programmes.participation", id=place.id)
    browser.fill("programmes.note_desk", {"months": "13"}, id=place.id)
    assert browser.open("GET", browser.response.location).select_one("#number")["value"] == "1"


@pytest.mark.parametrize("kind", ["desk", "hours"])
def test_the_page_of_a_place_leads_only_to_what_it_brings(browser, signed, kind):
    page = browser.get("programmes.participation", id=signed((kind, 1, "small")).id)
    links = page.select("main a[href$='/desk'], main a[href$='/hours']")
    assert [link["href"].rpartition("/")[2] for link in links] == [kind]


def test_one_month_at_a_desk_is_in_the_singular(browser, signed):
    page = browser.get("programmes.note_desk", id=signed(("desk", 1, "small")).id)
    assert "1 month at a desk, and no use" in page.main.get_text(" ", strip=True)


def test_staff_read_what_one_more_hour_is_worth_before_they_grant_it(browser, session, place):
    basis = session.scalars(select(AidEntry)).one().scheme.name_en
    page = browser.get("programmes.grant_hours", id=place.id).text.replace("\u00a0", " ")
    assert f"Each one is NOK 1,150 of aid. Legal basis: {basis}." in page


def test_a_place_brings_what_its_company_accepted(browser, make, company, team):
    desk = {"kind": "desk", "quantity": 10, "worth": 2_300_00, "price": 0, "scheme": "small"}
    application = make.Application(organisation=company, sent=True, state="accepted")
    cohort, answer = application.call.cohort, {"answered_at": clock.now()}
    signed = answer | {"state": "accepted", "accepted_name": "Kari Nes", "answered_by_id": team.id}
    make.Offer(application__state="accepted", **signed)  # to another company
    make.Offer(application=application, state="revoked", **answer)
    newer = make.Agreement(cohort_id=cohort.id, number=2, support=[desk])
    make.Offer(application=application, agreement=newer, **signed)
    make.AidScheme(key="small")
    place = make.Participation(cohort=cohort, organisation=company, application=application)
    browser.sign_in(team)
    assert browser.get("programmes.participation", id=place.id).select("main a[href$='/desk']")


def test_who_grants_more_reads_what_the_company_declared(browser, make, company, place):
    head = make.colleague(company, "administrator")
    browser.sign_in(head)
    browser.fill("aid.declaration", {"declares": "y"}, slug="fjordlyd")
    browser.sign_in(make.staff("programmes"))
    assert f"{head.name} declared on" in browser.get("programmes.grant_hours", id=place.id).text


@pytest.mark.both_databases
@pytest.mark.parametrize("ending", ["graduate", "finish", "complete"])
@pytest.mark.parametrize("case", ["beyond", "within", "granted", "unsigned"])
def test_hours_beyond_the_place_are_named_when_it_ends(browser, make, signed, ending, case):
    place = signed(("hours", 2, "small"))
    place.state, place.cohort.state = ParticipationState.ACTIVE, "running"
    place.cohort.starts_on, place.cohort.ends_on = days(-60).date(), days(0).date()
    minutes = 120 if case == "within" else 180
    make.MentorSession(
        participation=place, state=SessionState.HELD, starts_at=days(-9), minutes=minutes
    )
    if case == "unsigned":
        place.signed_at = None
    if case == "granted":
        browser.fill("programmes.grant_hours", {"declared": "y"}, id=place.id)
    if ending == "graduate":
        browser.send("programmes.move_participation", id=place.id, move="graduate")
    elif ending == "finish":
        browser.fill("programmes.finish_participation", {"reason": "No product."}, id=place.id)
    else:
        answers = {"reason": "Over.", f"company_{place.id.hex}": "graduates"}
        browser.fill("programmes.end_cohort", answers, id=place.cohort_id, move="complete")
    is_named = "than the place brings: Fjordlyd" in browser.get("site.desk").text
    assert is_named is (case == "beyond")
    if is_named:
        browser.fill("programmes.grant_hours", {"declared": "y"}, id=place.id)
        assert "3 of 3" in browser.get("programmes.grant_hours", id=place.id).text
