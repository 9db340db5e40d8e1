"""What staff enter by hand or by a list has the same sequel as what a member does itself."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import Affiliation, Person, PersonState, Succession, TierRequest
from tests.feature.members.conftest import path_in
from tests.feature.members.import_steps import csv, written
from tests.feature.members.test_organisation_confirmation import FACTS

BY_PHONE = FACTS | {
    "number_kind": "none", "number": "", "person_name": "Ola", "person_email": "ola@example.org",
}  # fmt: skip
THIS_YEAR = ["Bedrift", "Medlemskap", "Fra", "Til"], ["Fjord", "gull", "2026-01-01", "2026-12-31"]


@pytest.fixture(autouse=True)
def office(time_machine, make, browser):
    time_machine.move_to("2026-06-10T09:00:00+02:00", tick=True)
    staff = make.staff("membership")
    browser.sign_in(staff)
    return staff


@pytest.mark.parametrize("way", ["start", "list"])
def test_a_return_answers_the_request_to_renew(browser, session, make, work, office, way):
    tier, fjord = make.MembershipTier(code="gull"), make.Organisation(display_name="Fjord")
    year = {"from_on": date(2025, 1, 1), "to_on": date(2026, 1, 1)}
    make.MembershipPeriod(membership=make.Membership(organisation=fjord), tier=tier, **year)
    browser.sign_in(make.colleague(fjord))
    asked = {"tier": str(tier.id), "takes": "next_period"}
    browser.send("members.ask_about_membership", asked, slug=fjord.slug)
    browser.sign_in(office)
    if way == "list":
        written(browser, session, work, csv(*THIS_YEAR))
    else:
        start = {"tier": str(tier.id), "from_on": "2026-01-01"}
        browser.fill("members.start_membership", start, slug=fjord.slug)
    assert session.scalar(select(TierRequest.state)) == "granted"


def test_a_list_that_answers_an_application_confirms_the_organisation(browser, session, make, work):
    fjord = make.Organisation(display_name="Fjord", confirmed_at=None)
    make.MembershipApplication(organisation=fjord, tier=make.MembershipTier(code="gull"), sent=True)
    written(browser, session, work, csv(*THIS_YEAR))
    session.refresh(fjord)
    assert fjord.confirmed_at is not None


def test_who_was_registered_by_phone_counts_as_invited(browser, session):
    browser.fill("members.register_for", BY_PHONE)
    assert session.scalar(select(Person.invited_at).filter_by(email="ola@example.org"))


def test_a_blocked_account_does_not_become_the_only_administrator(browser, session, make):
    make.Person(email="ola@example.org", state=PersonState.BLOCKED)
    page = browser.fill("members.register_for", BY_PHONE, expect=422)
    assert "account is blocked or closed" in page.text
    assert session.scalars(select(Affiliation)).all() == []


def test_an_invitation_does_not_promise_to_end_the_earlier_holders_role(browser, session, make):
    firm = make.Organisation()
    old = make.colleague(firm, "representative")
    row = Succession(organisation=firm, person=old, role="representative", cause="unreachable")
    session.add(row)
    session.flush()
    browser.sign_in(make.colleague(firm, "administrator"))
    both = {"email": "new@example.org", "ends": "y"}
    page = browser.fill("members.hand_over", both, slug=firm.slug, id=row.id, expect=422)
    assert "An invitation ends no role." in page.text


def test_a_past_year_is_no_answer_to_the_request_to_renew(browser, session, make, office):
    tier, fjord = make.MembershipTier(), make.Organisation()
    year = {"from_on": date(2024, 1, 1), "to_on": date(2025, 1, 1)}
    make.MembershipPeriod(membership=make.Membership(organisation=fjord), tier=tier, **year)
    browser.sign_in(make.colleague(fjord))
    asked = {"tier": str(tier.id), "takes": "next_period"}
    browser.send("members.ask_about_membership", asked, slug=fjord.slug)
    browser.sign_in(office)
    start = {"tier": str(tier.id), "from_on": "2025-01-01", "to_on": "2025-12-31"}
    browser.fill("members.start_membership", start, slug=fjord.slug)
    assert session.scalar(select(TierRequest.state)) == "asked"


def choose_english(browser):
    headers = {"Sec-Fetch-Site": "same-origin"}
    browser.open("POST", "/language", data={"language": "en"}, headers=headers, expect=302)


@pytest.mark.parametrize(("is_new", "language"), [(True, "en"), (False, "nb")])
def test_the_language_that_a_newcomer_chose_replaces_the_guess_of_staff(
    browser, session, make, work, letters, is_new, language
):
    last_here = None if is_new else clock.now()
    person = make.Person(language="nb", password_hash=None, last_signed_in_at=last_here)
    browser.fill("members.forgotten", {"email": person.email})
    work()
    token = path_in(letters(person.email)[-1], "/reset/").split("/")[-1]
    choose_english(browser)
    browser.fill("members.reset", {"password": "another tall spruce here"}, token=token)
    assert letters(person.email)[-1].language == language


def test_a_newcomer_who_enters_by_a_link_keeps_their_language_too(
    browser, session, make, work, letters
):
    person = make.Person(language="nb", password_hash=None, last_signed_in_at=None)
    choose_english(browser)
    browser.fill("members.ask_for_link", {"email": person.email})
    work()
    token = path_in(letters(person.email)[-1], "/sign-in/link/").split("/")[-1]
    browser.fill("members.enter_by_link", token=token)
    assert person.language == "en"
