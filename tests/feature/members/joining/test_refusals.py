"""What applicants and staff are told when an application moved on while their page was open."""

import pytest
from sqlalchemy import select

from portal.models import JoiningState, MembershipApplication, StaffGrant
from tests.support.browser import filled_in
from tests.support.open_forms import OpenForm, refusal_of_button, unchanged
from tests.support.refusals import before_saving, change, count, error_at

WHY = {"why": "We build robots."}


@pytest.fixture
def draft(make, firm, founder, tier):
    return make.MembershipApplication(organisation=firm, applicant=founder, tier=tier)


@pytest.fixture
def handle(browser, submission, staff):
    """Sign staff in, and return a function that gives the application to somebody."""
    browser.sign_in(staff)
    return lambda person: browser.send(
        "members.assign_joining", {"handler": str(person.id)}, expect=422, id=submission.id
    )


def test_who_is_overtaken_in_beginning_is_led_to_the_same_draft(
    browser, another_browser, session, make, firm, founder, tier
):
    browser.sign_in(founder)
    another_browser.sign_in(make.colleague(firm))
    with before_saving(lambda: another_browser.fill("members.begin_joining")):
        browser.fill("members.begin_joining")
    assert browser.response.location == another_browser.response.location
    assert count(session, MembershipApplication) == 1


@pytest.mark.parametrize(
    ("move", "answers", "said"),
    [("send", {"accepts": "y"}, "was sent already"), ("withdraw", {}, "It is “Withdrawn”")],
)
def test_words_for_a_draft_that_is_none_any_more_are_kept(
    browser, another_browser, make, firm, founder, draft, move, answers, said
):
    browser.sign_in(founder)
    form = OpenForm(browser, "members.edit_joining", WHY, id=draft.id)
    another_browser.sign_in(make.colleague(firm))
    another_browser.fill(f"members.{move}_joining", answers, id=draft.id)
    assert said in form.refusal()


def test_a_kind_that_is_closed_while_a_draft_is_saved(browser, session, make, founder, draft):
    silver = make.MembershipTier(code="silver")
    browser.sign_in(founder)
    form = OpenForm(browser, "members.edit_joining", WHY | {"tier": silver.id}, id=draft.id)
    said = form.refusal(at="tier", meanwhile=lambda: change(session, silver, open_to_apply=False))
    assert "not offered any more" in said


def test_an_answer_that_comes_second_is_kept(
    browser, another_browser, make, firm, founder, open_question
):
    browser.sign_in(founder)
    form = OpenForm(browser, "members.answer_joining", {"text": "Twelve."}, id=open_question.id)
    another_browser.sign_in(make.colleague(firm))
    another_browser.fill("members.answer_joining", {"text": "Ten."}, id=open_question.id)
    assert "It is “With us”" in form.refusal()


@pytest.mark.parametrize(("move", "writer"), [("decline", "staff"), ("withdraw", "founder")])
def test_a_reason_for_an_application_that_is_over_is_kept(
    request, browser, session, submission, move, writer
):
    browser.sign_in(request.getfixturevalue(writer))
    form = OpenForm(browser, f"members.{move}_joining", {"reason": "Too soon."}, id=submission.id)
    change(session, submission, state=JoiningState.WITHDRAWN, decided_at=submission.submitted_at)
    assert "It is “Withdrawn”" in form.refusal()


def test_staff_hear_why_a_colleague_is_not_given_their_own_application(session, make, firm, handle):
    colleague = make.staff("membership")
    make.Affiliation(person=colleague, organisation=firm)
    with unchanged(session):
        page = handle(colleague)
    assert "belongs to the organisation" in error_at(page, "handler")
    assert filled_in(page.select_one("form[action$='/assign']"))["handler"] == str(colleague.id)


def test_staff_hear_that_a_colleague_has_left(session, make, handle):
    colleague = make.staff("membership")
    grant = session.scalars(select(StaffGrant).filter_by(person_id=colleague.id)).one()
    with unchanged(session, but_for=lambda: change(session, grant, ends_at=make.days(-1))):
        assert "does not look after membership any more" in error_at(handle(colleague), "handler")
    assert "Choose from what is offered now" in error_at(handle(colleague), "handler")


def test_nothing_is_put_off_for_more_than_a_year(browser, make, submission, staff):
    browser.sign_in(staff)
    typed = {"until": make.days(400).date(), "reason": "Ask again."}
    form = OpenForm(browser, "members.defer_joining", typed, id=submission.id)
    assert "within a year" in form.refusal(at="until")


def test_what_was_declined_is_not_taken_up_beside_a_new_application(
    browser, make, firm, founder, tier, submission, staff
):
    browser.sign_in(staff)
    browser.fill("members.decline_joining", {"reason": "Too soon."}, id=submission.id)
    make.MembershipApplication(organisation=firm, applicant=founder, tier=tier, sent=True)
    assert "applied anew" in refusal_of_button(browser, "members.resume_joining", id=submission.id)
