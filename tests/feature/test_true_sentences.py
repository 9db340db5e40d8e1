"""Sentences about what is not there hold for whoever reads them."""

import pytest
from sqlalchemy import select

from portal.models import ApplicationState, ConflictState, OutgoingMail, Strategy
from tests.factories.base import days


def test_a_conflict_hides_a_name_on_the_waiting_list_but_not_its_place(browser, make):
    team, cohort = make.staff("programmes"), make.Cohort()
    call = make.Call(cohort=cohort, programme=cohort.programme)
    hidden, second = (
        make.Application(call=call, sent=True, state=ApplicationState.WAITLISTED, waiting_rank=rank)
        for rank in (1, 2)
    )
    make.ConflictOfInterest(
        application=hidden, person=team, state=ConflictState.UPHELD, judged_at=days(0)
    )
    browser.sign_in(team)
    listed = browser.get("programmes.cohort", id=cohort.id).main
    assert f"2. {second.applicant_name}" in listed.text
    assert str(hidden.id) not in str(listed)
    offer = browser.get("programmes.promote", id=second.id).main
    assert "Another applicant is the next" in offer.text
    assert hidden.applicant_name not in listed.text + offer.text
    browser.sign_in(make.staff("programmes"))
    assert hidden.applicant_name in browser.get("programmes.promote", id=second.id).main.text


def test_who_writes_to_a_body_from_outside_is_promised_no_copy(browser, make):
    chair = make.BodySeat(role="chair")
    for writer, gets_one in ((make.staff("membership"), False), (chair.person, True)):
        browser.sign_in(writer)
        page = browser.get("governance.write_to_body", slug=chair.body.slug)
        assert ("you too" in page.main.text) is gets_one


def test_a_visitor_is_not_told_that_members_are_asked_nothing(browser):
    assert "Members may see more" in browser.get("governance.consultations").main.text


def test_who_answered_for_an_action_hears_that_another_does(browser, make, session):
    former, following = make.BodySeat().person, make.BodySeat().person
    action = make.StrategyAction(owner=former)
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.hand_over_strategy_action", {"owner_id": following.id}, id=action.id)
    letters = dict(session.execute(select(OutgoingMail.recipient, OutgoingMail.subject)).all())
    assert letters[former.email].startswith("You need not see to")
    assert letters[following.email].startswith("You answer for")


@pytest.mark.parametrize("typed", ["60", "60%", " 60 % ", "60\u00a0%"])
def test_a_quorum_is_read_with_its_sign(browser, make, typed):
    board = make.Body()
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.edit_body", {"quorum_percent": typed}, slug=board.slug)
    assert board.quorum_percent == 60


def test_an_action_that_changes_hands_with_a_version_is_told_to_both(browser, make, session):
    former, following = make.BodySeat().person, make.staff("editor")
    before = make.StrategyAction(owner=former).aim.strategy
    browser.sign_in(make.staff("membership"))
    years = {"first_year": str(before.first_year), "last_year": str(before.last_year)}
    browser.fill("governance.begin_strategy", {"title_en": "Amended"} | years)
    draft = session.scalars(select(Strategy).filter_by(state="draft")).one()
    draft.aims[0].actions[0].owner = following
    adopted = make.Resolution(decided_on=days(0).date())
    browser.fill("governance.adopt_strategy", {"resolution_id": str(adopted.id)}, id=draft.id)
    assert {*session.scalars(select(OutgoingMail.recipient))} == {former.email, following.email}


def test_the_new_contact_of_an_event_is_told_once(browser, make, session):
    event, contact = make.Event(title_en="IBC"), make.staff("events")
    make.ticket(event, 5)
    browser.sign_in(make.staff("events"))
    for _time in range(2):
        browser.fill("events.edit_event", {"contact_id": str(contact.id)}, slug=event.slug)
    letters = session.execute(select(OutgoingMail.recipient, OutgoingMail.subject)).all()
    assert letters == [(contact.email, "You answer for “IBC” now")]
    browser.send("events.duplicate_event", slug=event.slug)
    assert session.scalars(select(OutgoingMail.recipient)).all() == [contact.email] * 2
