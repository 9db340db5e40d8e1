"""Staff pick the wrong person or the wrong way round: they are warned, or can put it right."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import (
    AffiliationRole,
    EndReason,
    MergeRecord,
    PrivacyRequest,
    PrivacyState,
    Succession,
    SuccessionState,
)
from tests.factories.members import LONG_AGO, today
from tests.feature.members.import_steps import checked, csv


@pytest.fixture
def admin(make):
    return make.staff("administrator", factor_since=LONG_AGO)


@pytest.fixture
def propose(browser, session, make):
    """Propose a merge, and sign in as the second of two."""

    def proposed(endpoint, called, **lost):
        browser.sign_in(make.staff("membership"))
        browser.fill(endpoint, {"called": called, "reason": "The same."}, **lost)
        browser.sign_in(make.staff("membership"))
        return session.scalars(select(MergeRecord)).one()

    return proposed


def test_a_merge_into_an_empty_double_says_what_is_lost(browser, make, propose):
    real = make.Organisation(standfirst="Cold robots")
    double = make.Organisation(confirmed_at=None, listed=False, standfirst="")
    row = propose("members.merge_organisation", double.slug, slug=real.slug)
    text = browser.get("members.merge", id=row.id).text
    for warning in ("the right way round?", "not listed in public", "do not come along"):
        assert warning in text


@pytest.mark.parametrize(("kept", "marks"), [({}, 1), ({"confirmed_at": None}, 2)])
def test_a_merge_marks_each_unconfirmed_organisation(browser, make, propose, kept, marks):
    lost = make.Organisation(confirmed_at=None)
    row = propose("members.merge_organisation", make.Organisation(**kept).slug, slug=lost.slug)
    text = browser.get("members.merge", id=row.id).text
    assert text.count("organisation not confirmed yet") == marks


def test_a_seat_and_a_mentor_since_the_proposal_stand_in_the_preview(browser, make, propose):
    kept, lost = make.Person(), make.Person()
    row = propose("members.merge_person", kept.email, id=lost.id)
    make.BodySeat(person=lost)
    make.Mentor(person=lost)
    browser.press("members.merge", "Bring them together", id=row.id)
    text = browser.get("members.merge", id=row.id).text
    assert "Seats in bodies that end with the account that goes: 1." in text
    assert "The account that goes is a mentor." in text


def test_a_merge_warns_of_keeping_an_address_that_is_gone(browser, make, propose):
    old, new = make.Person(), make.Person()
    browser.sign_in(make.staff("membership"))
    browser.press("members.person_addresses", "Stop writing to it", id=old.id)
    row = propose("members.merge_person", old.email, id=new.id)
    assert "that is kept comes back" in browser.get("members.merge", id=row.id).text


def test_who_was_asked_for_a_successor_hears_that_the_block_is_over(browser, make, admin, letters):
    company = make.Organisation(display_name="Nordlys")
    boss, rita = make.colleague(company), make.colleague(company, "representative", name="Rita")
    browser.sign_in(admin)
    for button in ("Block", "Unblock"):
        browser.press("members.staff_person", button, id=rita.id)
    assert [letter.subject for letter in letters(boss.email)] == [
        "Name a successor for Rita at Nordlys",
        "Rita needs no successor at Nordlys",
    ]


def test_a_block_leaves_open_the_role_that_a_merge_emptied(browser, session, make, admin, propose):
    company = make.Organisation()
    lost, kept = make.colleague(company), make.colleague(company, "representative")
    row = propose("members.merge_person", kept.email, id=lost.id)
    browser.press("members.merge", "Bring them together", id=row.id)
    browser.sign_in(admin)
    for button in ("Block", "Unblock"):
        browser.press("members.staff_person", button, id=kept.id)
    still = session.scalars(select(Succession).filter_by(state=SuccessionState.OPEN)).one()
    assert still.role is AffiliationRole.ADMINISTRATOR


def test_a_place_that_was_booked_during_a_block_is_theirs_after_it(browser, make, admin):
    person = make.Person(state="blocked")
    place = make.delegate(make.ticket(make.Event()), person=None, email=person.email)
    browser.sign_in(admin)
    browser.press("members.staff_person", "Unblock", id=person.id)
    assert place.person_id == person.id


def test_a_request_that_was_written_down_by_mistake_is_taken_back(browser, session, make, letters):
    person = make.Person()
    asked = {"email": person.email, "kind": "erase", "received_on": today().isoformat()}
    browser.sign_in(make.staff("membership"))
    browser.fill("members.enter_privacy_request", asked | {"wish": "I have moved abroad."})
    row = session.scalars(select(PrivacyRequest)).one()
    assert person.email in browser.get("members.privacy_request", id=row.id).text
    words = {"words": "It was your namesake."}
    browser.fill("members.step_privacy_request", words, id=row.id, move="strike")
    assert (row.state, row.wish) == (PrivacyState.WITHDRAWN, "")
    assert "We wrote this request down by mistake" in letters(person.email)[-1].text
    browser.fill("members.enter_privacy_request", asked)


def test_staff_do_not_take_back_what_somebody_asked_themselves(browser, session, make):
    browser.sign_in(make.Person())
    browser.fill("members.ask_privacy", {"kind": "erase"})
    row = session.scalars(select(PrivacyRequest)).one()
    browser.sign_in(make.staff("membership"))
    assert "by mistake" not in browser.get("members.privacy_request", id=row.id).text
    words = {"words": "No."}
    browser.send("members.step_privacy_request", words, id=row.id, move="strike", expect=403)


def member_between(make, first, last, **period):
    """Make a membership whose one period begins and ends so many days from today."""
    from_on, to_on = (today() + timedelta(days=each) for each in (first, last))
    return make.MembershipPeriod(from_on=from_on, to_on=to_on, **period).membership


def test_an_end_that_is_taken_back_closes_a_new_application(browser, make):
    membership = member_between(make, -100, 265)
    membership.ends_on, membership.end_reason = today() - timedelta(days=3), EndReason.RESIGNED
    organisation = membership.organisation
    application = make.MembershipApplication(
        organisation=organisation, applicant=make.colleague(organisation), sent=True
    )
    browser.sign_in(make.staff("membership"))
    browser.send("members.withdraw_notice", slug=organisation.slug)
    assert application.state == "withdrawn"


def test_who_grew_while_lapsed_is_not_renewed_in_too_small_a_kind(browser, make):
    organisation = member_between(make, -465, -100, tier=make.MembershipTier(seats=2)).organisation
    for _person in range(3):
        make.colleague(organisation, "member")
    browser.sign_in(make.staff("membership"))
    page = browser.fill("members.renew", expect=422, slug=organisation.slug)
    assert "3" in page.select_one("#tier-error").text
    long_ago = {"to_on": f"{today() - timedelta(days=95)}"}
    browser.fill("members.renew", long_ago, slug=organisation.slug)


def test_both_who_confirm_a_list_hear_of_the_own_row_of_the_first(browser, session, make, work):
    make.MembershipTier(code="gold", two_approve=True)
    first = make.staff("membership")
    make.Affiliation(person=first, organisation=make.Organisation(display_name="Egen"))
    browser.sign_in(first)
    names = csv(["Bedrift"], ["Egen"], ["Nord"])
    row = checked(browser, session, work, names, tier="gold", from_on="2026-01-01")
    assert "two colleagues have to" in browser.get("members.member_import", id=row.id).main.text
    browser.press("members.member_import", "Confirm as the first", id=row.id)
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.member_import", id=row.id)
    assert "left out if they begin a membership: 2." in page.main.text
