"""The aid of a place after a return, another rate or a correction."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.models import (
    AidEntry,
    CohortState,
    ExchangeRate,
    OutgoingMail,
    Participation,
    ParticipationState,
    SessionState,
)
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_aid_of_places import PACKAGE, SIGNED
from tests.feature.programmes.test_funder_reports_later import FINAL, numbers
from tests.support.open_forms import OpenForm

pytestmark = pytest.mark.both_databases

BEGINS, LEAVES, RETURNS = (datetime(2026, month, 1, 9, tzinfo=UTC) for month in (10, 11, 12))
Y2026 = {"from_on": "2026-01-01", "to_on": "2026-12-31"}
WHY = {"reason": "They said so."}


@pytest.fixture
def on(browser, make, session, at):
    """Be the programme team on a day on which a euro costs so many kroner."""
    at(BEGINS)
    team = make.staff("programmes")

    def go(moment, rate):
        at(moment)
        quote = {"quoted_on": moment.date(), "millionths": int(rate * 1e6), "asked_at": moment}
        session.add(ExchangeRate(currency="EUR", **quote))
        browser.sign_in(team)

    return go


@pytest.fixture
def head(make):
    company = make.Organisation(display_name="Fjordlyd")
    make.AidHistory(organisation_id=company.id)
    return make.colleague(company, "administrator")


@pytest.fixture
def place(browser, make, session, on, head):
    """A place with NOK 34,500 of aid, which is not signed for."""
    on(BEGINS, 11.5)
    make.AidScheme(key="small")
    days = {"starts_on": BEGINS.date(), "ends_on": BEGINS.date().replace(year=2027)}
    cohort = make.Cohort(state=CohortState.RUNNING, **days)
    make.Agreement(cohort_id=cohort.id)
    browser.fill("programmes.write_package", PACKAGE, id=cohort.id)
    browser.fill("programmes.admit", WHY | {"organisation": "Fjordlyd"}, id=cohort.id)
    return session.scalars(select(Participation)).one()


def sign(browser, head, place):
    browser.sign_in(head)
    browser.fill("programmes.sign_agreement", SIGNED, id=place.id)


@pytest.fixture
def left(browser, place, head, on):
    sign(browser, head, place)
    on(LEAVES, 11.5)
    browser.fill("programmes.leave_cohort", WHY, id=place.id)
    return place


def ledger(session):
    lines = select(AidEntry.amount, AidEntry.cents).order_by(AidEntry.created_at)
    return [(ore // 100, cents // 100) for ore, cents in session.execute(lines)]


def test_the_same_kroner_are_granted_at_the_new_rate(browser, session, left, on):
    browser.fill("programmes.settle_aid", WHY | {"amount": "2000"}, id=left.id)
    on(RETURNS, 10)
    assert "if it fits" in browser.get("programmes.readmit", id=left.id).main.text
    assert browser.fill("programmes.readmit", WHY, id=left.id, expect=422).select("#declared-error")
    browser.fill("programmes.readmit", WHY | {"declared": "y"}, id=left.id)
    assert ledger(session) == [(34_500, 3_000), (-23_000, -2_000), (23_000, 2_300)]
    assert "granted again" in browser.get("programmes.participation", id=left.id).text


def test_what_was_taken_back_on_its_account_is_not_said_to_return(browser, session, left, on):
    grant = session.scalar(select(AidEntry.id))
    browser.fill("aid.take_back", WHY | {"amount": "23000"}, id=grant)
    on(RETURNS, 10)
    browser.fill("programmes.settle_aid", WHY | {"amount": "0"}, id=left.id)
    browser.fill("programmes.readmit", WHY, id=left.id)
    assert ledger(session) == [(34_500, 3_000), (-23_000, -2_000)]
    assert "granted again" not in browser.get("programmes.participation", id=left.id).text


def test_who_had_not_signed_is_asked_to_sign_the_new_package(browser, session, place, head, on):
    browser.fill("programmes.leave_cohort", WHY, id=place.id)
    on(RETURNS, 10)
    larger = PACKAGE | {"lines-0-quantity": "40", "lines-0-worth": "2000"}
    browser.fill("programmes.write_package", larger, id=place.cohort_id)
    browser.fill("programmes.readmit", WHY, id=place.id)
    letter = session.scalars(select(OutgoingMail).order_by(OutgoingMail.id)).all()[-1]
    assert "Sign the agreement" in letter.text
    sign(browser, head, place)
    assert ledger(session) == [(91_500, 9_150)]


def test_aid_that_returns_with_a_cohort_needs_the_declarations(browser, make, place, head, on):
    sign(browser, head, place)
    on(RETURNS, 10)
    ending = WHY | {f"company_{place.id.hex}": "ends"}
    browser.fill("programmes.end_cohort", ending, id=place.cohort_id, move="cancel")
    browser.fill("programmes.settle_aid", WHY | {"amount": "2000"}, id=place.id)
    browser.sign_in(make.staff("programmes"))
    page = browser.fill("programmes.reopen_cohort", WHY, id=place.cohort_id, expect=422)
    assert page.select("#declared-error")


def enter(browser, place, amount, expect=302, **more):
    """Enter earlier aid with its place."""
    slug = place.organisation.slug
    answers = {"scheme": "small", "purpose": "The place", "currency": "EUR", "amount": amount,
               "granted_on": place.joined_on.isoformat(), **more}  # fmt: skip
    return browser.fill(
        "aid.enter_earlier", answers | {"place": str(place.id)}, expect=expect, slug=slug
    )


def old_places(browser, make, number):
    browser.sign_in(make.staff("programmes"))
    make.AidScheme(key="small")
    cohort = make.Cohort(starts_on=date(2025, 3, 1), ends_on=date(2090, 3, 1))
    facts = {"joined_on": cohort.starts_on, "state": ParticipationState.ACTIVE}
    return [make.Participation(cohort=cohort, **facts) for _ in range(number)]


def test_a_grant_entered_anew_at_the_right_rate_stays_in_its_report(
    app, browser, session, place, head, on
):
    sign(browser, head, place)
    on(datetime(2027, 1, 12, 9, tzinfo=UTC), 11.8)
    browser.fill("aid.take_back", WHY, id=session.scalar(select(AidEntry.id)))
    enter(browser, place, "34500", currency="NOK", rate="12")
    assert sum(session.scalars(select(AidEntry.cents))) == 2_875_00
    report = made(app, browser, session, place.cohort.programme, **Y2026)
    assert (numbers(report)["aid.total"]["value"], report.content["without_aid"]) == (2_875_00, 0)


def test_an_earlier_place_has_aid_on_two_legal_bases(app, browser, session, make):
    [old] = old_places(browser, make, 1)
    make.AidScheme(key="advice28")
    enter(browser, old, "1000", purpose="Desk")
    page = enter(browser, old, "2000", purpose="Hours", expect=422)
    assert "on this legal basis is entered already" in page.select_one("#place-error").text
    enter(browser, old, "2000", purpose="Hours", scheme="advice28")
    report = made(app, browser, session, old.cohort.programme)
    assert (numbers(report)["aid.total"]["value"], report.content["without_aid"]) == (3_000_00, 0)


def test_aid_from_others_with_a_place_leaves_our_own_to_be_entered(browser, session, make):
    [old] = old_places(browser, make, 1)
    make.AidScheme(key="advice28")
    enter(browser, old, "500", grantor="The county")
    enter(browser, old, "3000")
    assert sum(session.scalars(select(AidEntry.cents))) == 3_500_00


def test_aid_from_others_does_not_say_what_a_place_is_worth(app, browser, session, make):
    [old] = old_places(browser, make, 1)
    enter(browser, old, "500", grantor="The county")
    assert made(app, browser, session, old.cohort.programme).content["without_aid"] == 1


@pytest.mark.parametrize("is_taken_back", [False, True])
def test_aid_from_others_leaves_the_agreement_to_be_signed(browser, session, make, is_taken_back):
    [old] = old_places(browser, make, 1)
    enter(browser, old, "500", grantor="The county")
    if is_taken_back:
        browser.fill("aid.take_back", WHY, id=session.scalar(select(AidEntry.id)))
    browser.fill("programmes.write_agreement", {"text_en": "We help."}, id=old.cohort_id)
    assert old.agreement
    sign(browser, make.colleague(old.organisation, "administrator"), old)
    assert old.signed_at


def test_aid_that_moves_to_another_company_is_a_change(app, browser, session, make):
    wrong, right = old_places(browser, make, 2)
    enter(browser, wrong, "3000")
    first = made(app, browser, session, wrong.cohort.programme)
    browser.fill("programmes.funder_report", FINAL, id=first.id)
    browser.fill("aid.take_back", WHY, id=session.scalar(select(AidEntry.id)))
    enter(browser, right, "3000")
    content = made(app, browser, session, wrong.cohort.programme, **Y2026).content
    assert dict(content["older_aid"]) == {
        wrong.organisation.display_name: -3_000_00,
        right.organisation.display_name: 3_000_00,
    }


def test_hours_beyond_the_place_can_be_found_after_graduation(browser, make, place, head, on):
    sign(browser, head, place)
    on(LEAVES, 11.5)
    browser.send("programmes.move_participation", id=place.id, move="begin")
    make.MentorSession(participation=place, state=SessionState.HELD, minutes=22 * 60)
    browser.send("programmes.move_participation", id=place.id, move="graduate")
    assert "22 of 20" in browser.get("programmes.grant_hours", id=place.id).text
    page = browser.get("programmes.participation", id=place.id)
    assert page.select(f"a[href$='{place.id}/desk']")
    assert page.select(f"a[href$='{place.id}/hours']")


def corrected_after_settling(browser, session, make):
    [old] = old_places(browser, make, 1)
    make.AidHistory(organisation_id=old.organisation_id)
    old.cohort.held = 1
    enter(browser, old, "30000")
    wrong = session.scalar(select(AidEntry.id))
    browser.fill("programmes.end_participation", WHY, id=old.id)
    browser.fill("programmes.settle_aid", WHY | {"amount": "12000"}, id=old.id)
    browser.fill("aid.take_back", {"reason": "A zero too many."}, id=wrong)
    enter(browser, old, "3000")
    assert sum(session.scalars(select(AidEntry.cents))) == 3_000_00
    return old


def test_a_worth_that_was_corrected_to_nothing_does_not_return(browser, session, make):
    [old] = old_places(browser, make, 1)
    make.AidHistory(organisation_id=old.organisation_id)
    old.cohort.held = 1
    enter(browser, old, "30000")
    wrong = session.scalar(select(AidEntry.id))
    browser.fill("programmes.end_participation", WHY, id=old.id)
    browser.fill("programmes.settle_aid", WHY | {"amount": "12000"}, id=old.id)
    browser.fill("aid.take_back", {"reason": "It was no aid."}, id=wrong)
    enter(browser, old, "0")
    browser.send("programmes.readmit", WHY | {"declared": "y"}, id=old.id)
    assert sum(session.scalars(select(AidEntry.cents))) == 0


def test_a_wrong_worth_on_one_of_two_legal_bases_does_not_return(browser, session, make):
    [old] = old_places(browser, make, 1)
    make.AidHistory(organisation_id=old.organisation_id)
    make.AidScheme(key="advice28")
    old.cohort.held = 1
    enter(browser, old, "30000")
    wrong = session.scalar(select(AidEntry.id))
    enter(browser, old, "2000", scheme="advice28")
    assert "on this account" not in browser.open("GET", browser.response.location).text
    browser.fill("programmes.end_participation", WHY, id=old.id)
    browser.fill("programmes.settle_aid", WHY | {"amount": "16000"}, id=old.id)
    browser.fill("aid.take_back", {"reason": "A zero too many."}, id=wrong)
    enter(browser, old, "3000")
    account = browser.open("GET", browser.response.location)
    browser.fill("programmes.readmit", WHY | {"declared": "y"}, id=old.id)
    assert sum(session.scalars(select(AidEntry.cents))) == 5_000_00
    assert "take that back on this account" in account.text


def test_a_corrected_worth_is_settled_anew(browser, session, make):
    old = corrected_after_settling(browser, session, make)
    assert browser.get("programmes.settle_aid", id=old.id).select("#amount")


def test_a_corrected_worth_is_settled_anew_beside_aid_from_others(browser, session, make):
    [old] = old_places(browser, make, 1)
    old.cohort.held = 1
    enter(browser, old, "500", grantor="The county")
    enter(browser, old, "30000")
    wrong = session.scalar(select(AidEntry.id).filter_by(cents=30_000_00))
    browser.fill("programmes.end_participation", WHY, id=old.id)
    browser.fill("programmes.settle_aid", WHY | {"amount": "12000"}, id=old.id)
    browser.fill("aid.take_back", {"reason": "A zero too many."}, id=wrong)
    enter(browser, old, "3000")
    assert browser.get("programmes.settle_aid", id=old.id).select("#amount")


def test_a_wrong_worth_does_not_return_with_the_company(browser, session, make):
    old = corrected_after_settling(browser, session, make)
    browser.send("programmes.readmit", WHY | {"declared": "y"}, id=old.id)
    assert sum(session.scalars(select(AidEntry.cents))) == 3_000_00


@pytest.mark.parametrize(("amount", "grantor"), [("0", ""), ("500", "The county")])
def test_what_is_no_aid_of_ours_leaves_a_place_settled(browser, make, amount, grantor):
    [old] = old_places(browser, make, 1)
    old.cohort.held = 1
    enter(browser, old, "3000")
    browser.fill("programmes.end_participation", WHY, id=old.id)
    browser.fill("programmes.settle_aid", WHY | {"amount": "3000"}, id=old.id)
    enter(browser, old, amount, grantor=grantor)
    assert old.aid_settled_at


def test_aid_from_others_does_not_lessen_what_returns(browser, session, make):
    [old] = old_places(browser, make, 1)
    make.AidHistory(organisation_id=old.organisation_id)
    old.cohort.held = 1
    enter(browser, old, "3000")
    browser.fill("programmes.end_participation", WHY, id=old.id)
    browser.fill("programmes.settle_aid", WHY | {"amount": "3000"}, id=old.id)
    enter(browser, old, "500", grantor="The county")
    browser.fill("programmes.readmit", WHY | {"declared": "y"}, id=old.id)
    assert sum(session.scalars(select(AidEntry.cents))) == 3_500_00


def test_a_0_for_a_place_that_was_not_used_lets_its_aid_return(app, browser, session, make):
    [old] = old_places(browser, make, 1)
    make.AidHistory(organisation_id=old.organisation_id)
    old.cohort.held = 1
    enter(browser, old, "3000")
    browser.fill("programmes.end_participation", WHY, id=old.id)
    browser.fill("programmes.settle_aid", WHY | {"amount": "3000"}, id=old.id)
    assert made(app, browser, session, old.cohort.programme).content["without_aid"] == 1
    enter(browser, old, "0")
    browser.send("programmes.readmit", WHY | {"declared": "y"}, id=old.id)
    assert sum(session.scalars(select(AidEntry.cents))) == 3_000_00


def test_who_may_sign_hears_of_the_return(browser, another_browser, session, make, place, head):
    place.responsible = per = make.colleague(place.organisation, "member")
    browser.fill("programmes.leave_cohort", WHY, id=place.id)
    browser.fill("programmes.readmit", WHY, id=place.id)
    another_browser.sign_in(per)
    another_browser.send("programmes.sign_agreement", SIGNED, id=place.id, expect=403)
    sent = session.scalars(select(OutgoingMail).where(OutgoingMail.subject.endswith("again")))
    asked = {each.recipient: "Sign the agreement" in each.text for each in sent}
    assert asked == {per.email: False, head.email: True}


def test_aid_that_is_taken_back_at_that_moment_is_not_granted_again_undeclared(
    browser, another_browser, colleague, left
):
    another_browser.sign_in(colleague)
    used = WHY | {"amount": "2000"}
    settling = OpenForm(another_browser, "programmes.settle_aid", used, id=left.id)
    form = OpenForm(browser, "programmes.readmit", WHY, id=left.id)
    assert form.refusal(meanwhile=settling.send).startswith("Somebody has just taken back aid")


def test_who_takes_a_company_back_reads_that_it_was_asked_to_declare(browser, left):
    browser.fill("programmes.settle_aid", WHY | {"amount": "2000"}, id=left.id)
    browser.press("aid.account", "Ask the company to declare", slug=left.organisation.slug)
    assert "We asked for a declaration" in browser.get("programmes.readmit", id=left.id).main.text


def test_the_team_hears_again_of_a_rate_that_has_run_out_again(
    browser, session, make, at, on, head, place
):
    place.cohort.manager = make.staff("programmes")

    def letters_after_trying(day):
        at(BEGINS.replace(day=day))
        sign(browser, head, place)
        return session.scalars(select(OutgoingMail.subject)).all().count("Fjordlyd cannot sign yet")

    assert [letters_after_trying(day) for day in (10, 11)] == [1, 1]
    on(BEGINS.replace(day=12), 11.5)
    assert [letters_after_trying(day) for day in (21, 22)] == [2, 2]
