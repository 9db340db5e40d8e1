"""A place brings aid: checked when it is offered, granted when the company signs."""

from datetime import timedelta

import pytest
from sqlalchemy import delete, select

from portal.core import clock
from portal.models import (
    Agreement,
    AidEntry,
    AidHistory,
    AidHold,
    AidKind,
    AidScheme,
    ApplicationState,
    CohortState,
    DecisionState,
    ExchangeRate,
    Offer,
    OfferState,
    OutgoingMail,
    Participation,
    ParticipationState,
    SessionState,
)
from tests.factories import days

SIGNED = {"name": "Kari Nes", "agrees": "y", "declares": "y"}
PACKAGE = {
    "lines-0-kind": "hours", "lines-0-quantity": "20", "lines-0-worth": "1150",
    "lines-0-price": "0", "lines-0-scheme": "small",
    "lines-1-kind": "desk", "lines-1-quantity": "10", "lines-1-worth": "2300",
    "lines-1-price": "1150", "lines-1-scheme": "small",
}  # fmt: skip


@pytest.fixture
def rate(session):
    now = clock.now()
    row = ExchangeRate(currency="EUR", quoted_on=now.date(), millionths=11_500_000, asked_at=now)
    session.add(row)
    return row


@pytest.fixture
def company(make, rate):
    company = make.Organisation(display_name="Fjordlyd", slug="fjordlyd")
    make.AidHistory(organisation_id=company.id)
    return company


@pytest.fixture
def founder(make, company):
    return make.colleague(company, "administrator", name="Kari Nes")


@pytest.fixture
def staff(make):
    return make.staff("programmes")


@pytest.fixture
def waiting(browser, session, make, company, staff):
    """An applicant next in line for a place that brings EUR 3,000."""
    make.AidScheme(key="small", name_en="Small aid")
    cohort = make.Cohort(manager=staff)
    make.Agreement(cohort_id=cohort.id)
    call = make.Call(closed=True, cohort=cohort)
    application = make.Application(
        call=call, organisation=company, sent=True, state=ApplicationState.WAITLISTED,
        waiting_rank=1,
    )  # fmt: skip
    browser.sign_in(staff)
    browser.fill("programmes.write_package", PACKAGE, id=cohort.id)
    latest = session.scalars(select(Agreement).order_by(Agreement.number.desc())).first()
    assert [line["quantity"] for line in latest.support] == [20, 10]
    stale = PACKAGE | {"edited_version": "1"}
    page = browser.fill("programmes.write_package", stale, id=cohort.id, expect=422)
    assert "A colleague saved this while you were writing." in page.text
    page = browser.fill("programmes.write_package", {"lines-0-worth": ""}, id=cohort.id, expect=422)
    assert "Write what one is worth." in page.select_one("#lines-0-worth-error").text
    return application


def test_who_is_next_in_line_is_asked_about_in_time(browser, session, company, waiting):
    assert company.display_name not in browser.get("aid.index").text
    session.execute(delete(AidHistory))
    assert company.display_name in browser.get("aid.index").text
    page = browser.get("programmes.promote", id=waiting.id)
    assert "Nobody has confirmed yet what Fjordlyd was given before." in page.main.text


def spend(session, make, company, cents, on=-100):
    scheme = session.scalar(select(AidScheme).limit(1))
    make.AidEntry(organisation=company, scheme=scheme, cents=cents, granted_on=days(on).date())
    session.commit()


def test_who_is_nearly_at_the_ceiling_is_not_offered_a_place_and_staff_read_from_when(
    browser, session, make, company, waiting
):
    spend(session, make, company, 298_000_00)
    warned = browser.get("programmes.promote", id=waiting.id).select_one(".banner")
    assert "It fits from" in warned.text
    assert warned.select_one("a[href$='/fjordlyd']")
    refused = browser.send("programmes.promote", id=waiting.id, expect=409)
    assert (
        "Fjordlyd has room for EUR 2,000 (NOK 23,000) under “Small aid”, and this is"
        " EUR 3,000 (NOK 34,500). It fits from" in refused.text.replace("\u00a0", " ")
    )
    assert session.scalars(select(Offer)).all() == []


def test_an_open_offer_that_does_not_fit_any_more_is_not_over_the_ceiling(
    browser, session, make, company, founder, waiting
):
    browser.send("programmes.promote", id=waiting.id)
    spend(session, make, company, 298_000_00)
    page = browser.get("aid.account", slug="fjordlyd").select_one("aside").text
    assert "Open offers need EUR 3,000. That does not fit today." in page
    assert "EUR 2,000 can be given today" in page.replace("\u00a0", " ")
    assert "more than the ceiling" not in page
    browser.sign_in(founder)
    assert "room for EUR 2,000" in browser.get("programmes.offer", id=waiting.id).text
    assert "Sign the agreement" not in browser.get("aid.account", slug="fjordlyd").text
    session.execute(delete(AidHistory))
    page = browser.get("aid.account", slug="fjordlyd").select_one("aside").text
    assert "is not known until earlier aid is confirmed" in page
    assert "can be given today, of" not in page


def test_an_offer_holds_its_aid_and_a_signature_grants_it(
    browser, session, make, company, founder, waiting
):
    browser.send("programmes.promote", id=waiting.id)
    assert session.scalars(select(AidHold.cents)).all() == [3_000_00]
    browser.sign_in(founder)
    page = browser.get("programmes.offer", id=waiting.id).text
    assert "Hours with a mentor" in page
    assert "NOK 34,500" in page
    assert "Regulation (EU) 2023/2831" in page
    silent = SIGNED | {"declares": None}
    page = browser.fill("programmes.accept_offer", silent, id=waiting.id, expect=422)
    assert [each["id"] for each in page.select("[id$=-error]")] == ["declares-error"]
    assert session.scalars(select(AidEntry)).all() == []
    browser.fill("programmes.accept_offer", SIGNED, id=waiting.id)
    [place] = session.scalars(select(Participation)).all()
    [entry] = session.scalars(select(AidEntry)).all()
    assert (entry.cents, entry.amount, entry.about_id) == (3_000_00, 34_500_00, place.id)
    assert session.scalars(select(AidHold)).all() == []


def test_a_place_whose_worth_nobody_entered_is_asked_about_until_somebody_has(
    browser, session, make, company, staff
):
    make.AidScheme(key="small")
    place = make.Participation(
        organisation=company, agreement=make.Agreement(), signed_at=clock.now()
    )
    browser.sign_in(staff)
    assert "Enter what places were worth: 1" in browser.get("site.desk").text
    address = browser.get("aid.index").select_one("[aria-labelledby=worth] a")["href"]
    page = browser.open("GET", address)
    assert page.select_one("#place [selected]")["value"] == str(place.id)
    answers = {"place": str(place.id), "scheme": "small", "purpose": "A desk", "currency": "EUR",
               "granted_on": place.joined_on.isoformat()}  # fmt: skip
    nothing = answers | {"place": "", "amount": "0"}
    browser.send("aid.enter_earlier", nothing, slug="fjordlyd", expect=422)
    browser.send("aid.enter_earlier", answers | {"amount": "0"}, slug="fjordlyd")
    assert session.scalars(select(AidEntry.cents)).all() == [0]
    assert not browser.get("aid.index").select("[aria-labelledby=worth]")
    assert "Enter what places were worth" not in browser.get("site.desk").text


def test_all_places_that_the_desk_counts_are_listed(browser, make, company, staff):
    for _place in range(21):
        make.Participation(organisation=company, agreement=make.Agreement(), signed_at=clock.now())
    browser.sign_in(staff)
    assert "Enter what places were worth: 21" in browser.get("site.desk").text
    assert len(browser.get("aid.index").select("[aria-labelledby=worth] li")) == 21


def test_whoever_lists_aid_from_others_is_led_back_to_the_signature(
    browser, make, founder, waiting
):
    browser.send("programmes.promote", id=waiting.id)
    place = make.Participation(
        organisation=waiting.organisation, agreement=make.Agreement(support=[{}])
    )
    browser.sign_in(founder)
    page = browser.get("aid.account", slug="fjordlyd")
    for name, id in (
        ("programmes.accept_offer", waiting.id),
        ("programmes.sign_agreement", place.id),
    ):
        assert page.select_one(f'a[href$="{browser.address(name, id=id)}"]')


def test_a_declined_offer_lets_its_room_go(browser, session, founder, waiting):
    browser.send("programmes.promote", id=waiting.id)
    browser.sign_in(founder)
    browser.fill("programmes.decline_offer", id=waiting.id)
    assert session.scalars(select(AidHold)).all() == []


def test_a_signature_that_does_not_fit_any_more_leaves_the_offer_open(
    browser, session, make, company, founder, waiting, rate, staff
):
    browser.send("programmes.promote", id=waiting.id)
    spend(session, make, company, 297_000_00)
    rate.millionths = 11_000_000
    session.scalars(select(Offer)).one().expires_at = clock.now() + timedelta(hours=1)
    session.commit()
    browser.sign_in(founder)
    for _time in range(2):
        browser.fill("programmes.accept_offer", SIGNED, id=waiting.id)
    letters = session.scalars(select(OutgoingMail).where(OutgoingMail.recipient == staff.email))
    assert [each.subject for each in letters].count("Fjordlyd cannot sign yet") == 1
    assert "You cannot sign today" in browser.get("programmes.offer", id=waiting.id).text
    assert "It fits from" in browser.get("programmes.offer", id=waiting.id).text
    offer = session.scalars(select(Offer)).one()
    assert offer.state is OfferState.OPEN
    assert offer.expires_at > clock.now() + timedelta(days=waiting.call.offer_days - 1)
    assert session.scalars(select(Participation)).all() == []
    browser.sign_in(staff)
    assert "It fits from" in browser.get("programmes.assess", id=waiting.id).text


def test_an_offer_whose_aid_does_not_fit_waits_and_the_others_are_published(
    browser, session, make, company, waiting
):
    spend(session, make, company, 298_000_00)
    other = make.Application(call=waiting.call, sent=True, state=ApplicationState.IN_REVIEW)
    make.AidHistory(organisation_id=other.organisation_id)
    waiting.state, waiting.waiting_rank = ApplicationState.IN_REVIEW, None
    for application in (waiting, other):
        make.ApplicationDecision(
            application=application,
            state=DecisionState.APPROVED,
            approved_by=make.Person(),
            approved_at=clock.now(),
        )
    session.commit()
    page = browser.get("programmes.publish_decisions", id=waiting.call_id)
    assert "It fits from" in page.select_one(".banner").text
    assert "Publish 1 decision" in page.text
    browser.fill("programmes.publish_decisions", id=waiting.call_id)
    assert session.scalars(select(Offer.application_id)).all() == [other.id]
    page = browser.get("programmes.call_applications", id=waiting.call_id)
    assert "1 decision is published. Offers that wait, for their aid: 1." in page.text
    page = browser.get("programmes.publish_decisions", id=waiting.call_id)
    assert "Nothing can be published today." in page.text
    assert not page.select("main form")
    session.execute(delete(AidHistory))
    session.execute(delete(AidEntry))
    session.commit()
    assert not browser.get("programmes.publish_decisions", id=waiting.call_id).select("main form")


def test_who_came_without_an_application_signs_before_it_begins(
    browser, session, make, company, founder, waiting, staff
):
    cohort = waiting.call.cohort
    browser.fill("programmes.admit", {"organisation": "Fjordlyd", "reason": "Twice."}, id=cohort.id)
    place = session.scalars(select(Participation)).one()
    begin = {"id": place.id, "move": "begin"}
    assert (
        "signs the agreement first"
        in browser.send("programmes.move_participation", expect=409, **begin).text
    )
    browser.sign_in(make.colleague(company, "member"))
    page = browser.get("programmes.participation", id=place.id)
    assert page.select_one("main .status").text.strip() == "Starting"
    assert f"{founder.name} can sign it." in page.text
    assert not page.select("a[href$=sign]")
    browser.sign_in(founder)
    assert "Sign the agreement for “" in browser.get("site.desk").text
    sign = SIGNED
    page = browser.fill("programmes.sign_agreement", {"agrees": None}, id=place.id, expect=422)
    assert "offer" not in page.select_one("#agrees-error").text
    silent = SIGNED | {"declares": None}
    page = browser.fill("programmes.sign_agreement", silent, id=place.id, expect=422)
    assert [each["id"] for each in page.select("[id$=-error]")] == ["declares-error"]
    assert place.signed_at is None
    browser.fill("programmes.sign_agreement", sign, id=place.id)
    browser.send("programmes.sign_agreement", sign, id=place.id, expect=409)
    browser.sign_in(make.colleague(company, "member"))
    page = browser.get("programmes.participation", id=place.id)
    assert page.select_one("dd a[href$='/agreement']").text.startswith("Signed on")
    page = browser.get("programmes.sign_agreement", id=place.id)
    assert "signed it on" in page.text
    assert not page.select("main form")
    assert session.scalars(select(AidEntry.cents)).all() == [3_000_00]
    browser.sign_in(staff)
    browser.send("programmes.move_participation", **begin)
    assert place.state is ParticipationState.ACTIVE


def test_who_comes_without_an_application_needs_room_too_and_it_is_held_until_it_signs(
    browser, session, make, company, founder, waiting, staff
):
    cohort, answers = waiting.call.cohort, {"organisation": "Fjordlyd", "reason": "Twice."}
    spend(session, make, company, 298_000_00)
    page = browser.fill("programmes.admit", answers, id=cohort.id, expect=422)
    said = "Fjordlyd has room for EUR 2,000 (NOK 23,000) under “Small aid”"
    assert said in page.select_one("#organisation-error").text
    assert page.select_one("#reason").text.strip() == "Twice."
    assert session.scalars(select(Participation)).all() == []
    session.expire_all()
    assert cohort.held == 0
    session.scalars(select(AidScheme)).one().ceiling = 301_000_00
    session.commit()
    browser.fill("programmes.admit", answers, id=cohort.id)
    place = session.scalars(select(Participation)).one()
    assert session.scalars(select(AidHold.about_id)).all() == [place.id]
    browser.sign_in(founder)
    browser.fill("programmes.sign_agreement", SIGNED, id=place.id)
    assert session.scalars(select(AidHold)).all() == []


def test_who_leaves_before_it_signs_lets_its_room_go(browser, session, waiting):
    answers = {"organisation": "Fjordlyd", "reason": "Twice."}
    browser.fill("programmes.admit", answers, id=waiting.call.cohort.id)
    place = session.scalars(select(Participation)).one()
    assert session.scalars(select(AidHold.cents)).all() == [3_000_00]
    browser.fill("programmes.leave_cohort", {"reason": "Moved."}, id=place.id)
    assert session.scalars(select(AidHold)).all() == []


def test_who_has_no_known_history_is_told_to_wait_and_the_team_is_told_why(
    browser, session, make, waiting, staff
):
    other = make.Organisation(display_name="Nordlyd", slug="nordlyd")
    cohort = waiting.call.cohort
    browser.sign_in(staff)
    browser.fill("programmes.admit", {"organisation": "Nordlyd", "reason": "Twice."}, id=cohort.id)
    page = browser.get("aid.index")
    assert "Nordlyd signs once you have." in page.text
    assert page.select_one('a[href$="/nordlyd"]')
    place = session.scalars(select(Participation)).one()
    browser.sign_in(make.colleague(other, "administrator"))
    browser.fill("programmes.sign_agreement", SIGNED, id=place.id)
    assert "You cannot sign today." in browser.get("programmes.participation", id=place.id).text
    assert place.signed_at is None
    letter = session.scalars(
        select(OutgoingMail).where(OutgoingMail.recipient == staff.email)
    ).all()[-1]
    assert "Nordlyd cannot sign yet" in letter.subject
    browser.sign_in(staff)
    browser.press("aid.account", "All earlier aid is entered", slug="nordlyd")
    assert not browser.get("aid.index").select_one('a[href$="/nordlyd"]')
    held = browser.get("aid.account", slug="nordlyd").text.replace("\u00a0", " ")
    assert "Open offers hold another EUR 3,000." in held  # since the day on which it was taken in


def test_what_a_company_that_left_early_did_not_use_is_taken_back(
    browser, session, make, company, founder, waiting, staff
):
    browser.send("programmes.promote", id=waiting.id)
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", SIGNED, id=waiting.id)
    place = session.scalars(select(Participation)).one()
    browser.fill("programmes.leave_cohort", {"reason": "Moved."}, id=place.id)
    browser.sign_in(staff)
    asks = "What did Fjordlyd not use of its aid?"
    assert asks in browser.get("site.desk").text
    page = browser.get("programmes.settle_aid", id=place.id)
    assert page.select_one("#amount")["value"] == "3000"  # it left before the cohort began
    browser.send(
        "programmes.settle_aid", {"amount": "3001", "reason": "Left"}, id=place.id, expect=422
    )
    browser.fill("programmes.settle_aid", {"amount": "2000", "reason": "Left"}, id=place.id)
    assert asks not in browser.get("site.desk").text
    assert session.scalars(select(AidEntry.cents).order_by(AidEntry.id)).all() == [
        3_000_00,
        -2_000_00,
    ]
    browser.fill("programmes.readmit", {"reason": "They stay.", "declared": "y"}, id=place.id)
    assert "is granted again" in browser.get("programmes.participation", id=place.id).text
    assert sum(session.scalars(select(AidEntry.cents))) == 3_000_00


def test_who_comes_back_without_having_signed_holds_its_room_once(
    browser, session, company, waiting, staff
):
    cohort, answers = waiting.call.cohort, {"organisation": "Fjordlyd", "reason": "Twice."}
    browser.fill("programmes.admit", answers, id=cohort.id)
    place = session.scalars(select(Participation)).one()
    browser.fill("programmes.end_participation", {"reason": "A mistake."}, id=place.id)
    assert session.scalars(select(AidHold.cents)).all() == []
    browser.fill("programmes.readmit", {"reason": "They stay."}, id=place.id)
    assert session.scalars(select(AidHold.cents)).all() == [3_000_00]


def test_a_company_that_comes_back_with_its_cohort_has_its_aid_again(
    browser, session, make, company, founder, waiting, staff
):
    browser.send("programmes.promote", id=waiting.id)
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", SIGNED, id=waiting.id)
    place = session.scalars(select(Participation)).one()
    place.cohort.state = CohortState.RUNNING
    session.commit()
    browser.sign_in(staff)
    ending = {"reason": "It is over.", f"company_{place.id.hex}": "ends"}
    browser.fill("programmes.end_cohort", ending, id=place.cohort_id, move="cancel")
    browser.fill("programmes.settle_aid", {"amount": "2000", "reason": "Over"}, id=place.id)
    browser.sign_in(make.staff("programmes"))
    why = {"reason": "It was another.", "declared": "y"}
    browser.fill("programmes.reopen_cohort", why, id=place.cohort_id)
    lines = session.scalars(select(AidEntry.cents).order_by(AidEntry.id)).all()
    assert lines == [3_000_00, -2_000_00, 2_000_00]
    assert place.aid_settled_at is None
    assert "0 of 20" in browser.get("programmes.grant_hours", id=place.id).text


def test_each_legal_basis_gets_back_its_share_of_what_was_not_used(
    browser, session, make, company, waiting
):
    place = make.Participation(
        cohort=waiting.call.cohort, organisation=company, left_on=days(-1).date(),
        state=ParticipationState.LEFT_EARLY,
    )  # fmt: skip
    for cents in (100_00, 0, 100_00, 100_00):
        make.AidEntry(
            organisation=company, scheme=make.AidScheme(), kind=AidKind.GRANTED, cents=cents,
            about_type="participation", about_id=place.id,
        )  # fmt: skip
    browser.fill("programmes.settle_aid", {"amount": "100", "reason": "Left"}, id=place.id)
    back = select(AidEntry.cents).where(AidEntry.kind == AidKind.REVERSED).order_by(AidEntry.id)
    assert session.scalars(back).all() == [-33_33, -33_33, -33_34]


def test_hours_beyond_those_of_the_place_are_aid_of_their_own(
    browser, session, make, company, founder, waiting, staff
):
    browser.send("programmes.promote", id=waiting.id)
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", SIGNED, id=waiting.id)
    place = session.scalars(select(Participation)).one()
    make.MentorSession(participation=place, state=SessionState.HELD, minutes=21 * 60 + 30)
    browser.sign_in(staff)
    page = browser.get("programmes.grant_hours", id=place.id)
    assert "22 of 20" in page.text
    assert page.select_one("#number")["value"] == "2"
    key = {"number": "2", "key": page.select_one("[name=key]")["value"]}
    refused = browser.send("programmes.grant_hours", key, id=place.id, expect=422)
    assert "Ask the company first" in refused.text
    key["declared"] = "y"
    for _time in range(2):
        browser.send("programmes.grant_hours", key, id=place.id)
    assert session.scalars(select(AidEntry.cents).order_by(AidEntry.id)).all() == [3_000_00, 200_00]
    assert "22 of 22" in browser.get("programmes.grant_hours", id=place.id).text
    more = session.scalar(select(AidEntry.id).where(AidEntry.cents == 200_00))
    browser.fill("aid.take_back", {"amount": "1 150", "reason": "One too many"}, id=more)
    assert "22 of 21" in browser.get("programmes.grant_hours", id=place.id).text


def test_who_left_before_it_signed_signs_nothing_and_is_granted_nothing(
    browser, session, founder, waiting
):
    answers = {"organisation": "Fjordlyd", "reason": "Twice."}
    browser.fill("programmes.admit", answers, id=waiting.call.cohort.id)
    place = session.scalars(select(Participation)).one()
    browser.fill("programmes.end_participation", {"reason": "A mistake."}, id=place.id)
    browser.sign_in(founder)
    browser.send("programmes.sign_agreement", SIGNED, id=place.id, expect=409)
    assert session.scalars(select(AidEntry)).all() == []
    assert not browser.get("programmes.sign_agreement", id=place.id).select("main form")


def test_nobody_is_asked_the_worth_of_a_place_that_was_left_unsigned(browser, session, waiting):
    answers = {"organisation": "Fjordlyd", "reason": "From the waiting list."}
    browser.fill("programmes.admit", answers, id=waiting.call.cohort.id)
    place = session.scalars(select(Participation)).one()
    browser.fill("programmes.leave_cohort", {"reason": "Moved."}, id=place.id)
    assert "Enter what places were worth" not in browser.get("site.desk").text


def test_who_graduates_without_having_signed_lets_its_room_go(
    browser, session, make, company, staff
):
    make.AidScheme(key="small")
    place = make.Participation(organisation=company, state=ParticipationState.ACTIVE)
    browser.sign_in(staff)
    browser.fill("programmes.write_agreement", {"text_en": "Work hard."}, id=place.cohort_id)
    browser.fill("programmes.write_package", PACKAGE, id=place.cohort_id)
    assert session.scalars(select(AidHold.cents)).all() == [3_000_00]
    browser.send("programmes.move_participation", id=place.id, move="graduate")
    assert session.scalars(select(AidHold.cents)).all() == []


def test_aid_that_does_not_fit_gives_an_expired_offer_no_time(browser, session, founder, waiting):
    browser.send("programmes.promote", id=waiting.id)
    session.execute(delete(AidHistory))
    session.scalars(select(Offer)).one().expires_at = clock.now()
    browser.sign_in(founder)
    page = browser.send("programmes.accept_offer", SIGNED, id=waiting.id, expect=409)
    assert "This offer expired on" in page.text
