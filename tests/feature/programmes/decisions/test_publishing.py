"""Decisions taking effect: one by one or all of a call together, and what applicants hear."""

from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import func, select

from portal.models import (
    ApplicationState,
    Cohort,
    DecisionState,
    Offer,
    Outcome,
    OutgoingMail,
)
from tests.feature.programmes.records import actions, adds_up, approved, decided, mails


def test_what_is_decided_and_not_published_still_reads_being_assessed(
    browser, session, make, in_review, team, colleague, founder
):
    approved(make, in_review, team, colleague, feedback="A secret so far.", outcome="offer")
    browser.sign_in(colleague)
    assert "A secret so far." in browser.get("programmes.assess", id=in_review.id).text

    browser.sign_in(founder)
    for endpoint, address in (
        ("programmes.application", {"id": in_review.id}),
        ("programmes.applications", {}),
        ("site.desk", {}),
        ("members.organisation", {"slug": in_review.organisation.slug}),
    ):
        page = browser.get(endpoint, **address)
        if endpoint != "members.organisation":
            assert "eing assessed" in page.text, endpoint
        for word in ("A secret so far", "ecision prepared", "ecision approved", "Offer"):
            assert word not in page.text, (endpoint, word)
    browser.get("programmes.offer", id=in_review.id, expect=404)


def test_publishing_an_offer_holds_a_place_and_writes_to_the_applicant(
    browser, session, make, call, in_review, team, colleague, founder, at
):
    now = datetime(2026, 3, 17, 9, 30, tzinfo=UTC)
    decision = approved(make, in_review, team, colleague, feedback="You convinced us.")
    at(now)
    browser.sign_in(team)
    browser.press("programmes.assess", "Publish", id=in_review.id)

    assert decision.state is DecisionState.PUBLISHED
    assert in_review.state is ApplicationState.OFFERED
    offer = session.scalar(select(Offer))
    noon = datetime(2026, 3, 31, 12, tzinfo=ZoneInfo("Europe/Oslo"))  # in summer time by then
    assert offer.expires_at == noon
    assert session.scalar(select(Cohort.held)) == 1
    assert actions(session) == ["decision.published"]
    assert mails(session) == [(founder.email, "You are offered a place: “Accelerator, spring”")]
    text = session.scalar(select(OutgoingMail.text))
    assert "You convinced us." in text
    assert "31\N{NO-BREAK SPACE}March 2026 at\N{NO-BREAK SPACE}12:00" in text
    assert f"/programmes/applications/{in_review.id}/offer" in text
    assert adds_up(browser)


@pytest.mark.parametrize(
    ("outcome", "state", "subject"),
    [
        ("waitlist", "waitlisted", "You are on the waiting list for “Accelerator, spring”"),
        ("unsuccessful", "unsuccessful", "Our answer to your application to “Accelerator, spring”"),
        ("ineligible", "ineligible", "Your application to “Accelerator, spring” does not meet its"
         " terms"),
    ],
)  # fmt: skip
def test_publishing_tells_the_applicant_what_was_decided(
    browser, session, make, in_review, team, colleague, founder, outcome, state, subject
):
    approved(
        make,
        in_review,
        team,
        colleague,
        outcome=Outcome.of(outcome),
        feedback="Show us a customer.",
    )
    browser.sign_in(colleague)
    browser.press("programmes.assess", "Publish", id=in_review.id)
    assert in_review.state.value == state
    assert in_review.waiting_rank == (1 if outcome == "waitlist" else None)
    assert mails(session) == [(founder.email, subject)]
    browser.sign_in(founder)
    page = browser.get("programmes.application", id=in_review.id)
    assert "Show us a customer." in page.text


@pytest.mark.parametrize("outcome", ["unsuccessful", "waitlist"])
def test_what_was_decided_by_mistake_is_assessed_once_more(
    browser, session, make, in_review, team, colleague, founder, outcome
):
    approved(make, in_review, team, colleague, outcome=outcome, feedback="Too early.")
    browser.sign_in(team)
    browser.press("programmes.assess", "Publish", id=in_review.id)
    reason = {"reason": "We mixed up two companies."}
    browser.fill("programmes.assess_again", reason, id=in_review.id)
    assert (in_review.state, in_review.waiting_rank) == (ApplicationState.IN_REVIEW, None)
    assert mails(session)[-1][1].startswith("Your application is assessed once more")
    browser.get("programmes.prepare_decision", id=in_review.id)
    browser.sign_in(founder)
    page = browser.get("programmes.application", id=in_review.id).main.text
    assert "Too early." not in page


@pytest.mark.both_databases
def test_publishing_twice_is_refused_and_sends_one_letter(
    browser, session, make, in_review, team, colleague
):
    decision = approved(make, in_review, team, colleague)
    browser.sign_in(team)
    browser.send("programmes.publish_decision", id=decision.id)
    browser.send("programmes.publish_decision", id=decision.id, expect=409)
    assert session.scalar(select(func.count(OutgoingMail.id))) == 1
    assert session.scalar(select(Cohort.held)) == 1


@pytest.mark.both_databases
def test_what_only_one_has_seen_is_not_published(browser, session, make, in_review, team):
    decision = decided(make, in_review, team)
    browser.sign_in(team)
    page = browser.send("programmes.publish_decision", id=decision.id, expect=409)
    assert "It is “Prepared”." in page.text
    assert in_review.state is ApplicationState.IN_REVIEW


def test_an_offer_without_a_free_place_changes_nothing(
    browser, session, make, call, in_review, team, colleague
):
    call.cohort.capacity, call.cohort.held = 1, 1
    decision = approved(make, in_review, team, colleague)
    browser.sign_in(team)
    page = browser.send("programmes.publish_decision", id=decision.id, expect=409)
    assert "Every place in this cohort is held." in page.text
    assert (decision.state, in_review.state.value) == (DecisionState.APPROVED, "in_review")
    assert session.scalars(select(Offer)).all() == []
    assert mails(session) == []


def test_an_offer_without_an_agreement_changes_nothing(
    browser, session, make, in_review, team, colleague
):
    call = make.Call(closed=True)
    in_review.call = call
    decision = approved(make, in_review, team, colleague)
    browser.sign_in(team)
    page = browser.send("programmes.publish_decision", id=decision.id, expect=409)
    assert "Write the agreement first." in page.text
    assert session.scalar(select(Cohort.held).where(Cohort.id == call.cohort_id)) == 0


def three(make, call, team, colleague):
    """Three approved decisions about one call: two offers and a place on the waiting list."""
    made = []
    for name, outcome in (("Aurora", "offer"), ("Brim", "offer"), ("Cirrus", "waitlist")):
        organisation = make.Organisation(display_name=name)
        make.colleague(organisation, "representative")
        application = make.Application(call=call, organisation=organisation, reviewed=True)
        made.append(approved(make, application, team, colleague, outcome=Outcome.of(outcome)))
    return made


def test_all_approved_decisions_of_a_call_are_published_together(
    browser, session, make, call, in_review, team, colleague
):
    decisions = three(make, call, team, colleague)
    decided(make, in_review, team)
    browser.sign_in(team)
    page = browser.get("programmes.call_applications", id=call.id)
    assert "Publish 3 decisions" in page.text
    assert "1 prepared decision waits" in page.text

    page = browser.get("programmes.publish_decisions", id=call.id)
    assert "2 of them are offers." in page.text
    browser.fill("programmes.publish_decisions", id=call.id)

    assert {decision.state for decision in decisions} == {DecisionState.PUBLISHED}
    assert [d.application.state.value for d in decisions] == ["offered", "offered", "waitlisted"]
    assert session.scalar(select(Cohort.held)) == 2
    assert len(mails(session)) == 3
    assert actions(session) == ["decision.published"] * 3
    assert in_review.state is ApplicationState.IN_REVIEW
    letters = len(mails(session))
    browser.send("programmes.publish_decisions", {"seen": ""}, id=call.id)
    assert len(mails(session)) == letters


def test_more_offers_than_places_publish_nothing(browser, session, make, call, team, colleague):
    decisions = three(make, call, team, colleague)
    call.cohort.capacity = 1
    browser.sign_in(team)
    page = browser.get("programmes.publish_decisions", id=call.id)
    assert "Approved offers: 2. Free places: 1." in page.text
    browser.fill("programmes.publish_decisions", id=call.id, expect=409)
    assert {decision.state for decision in decisions} == {DecisionState.APPROVED}
    assert session.scalar(select(Cohort.held)) == 0
    assert mails(session) == []


def test_what_was_approved_since_the_page_was_opened_is_not_published_unseen(
    browser, session, make, call, in_review, team, colleague
):
    decisions = three(make, call, team, colleague)
    browser.sign_in(team)
    page = browser.get("programmes.publish_decisions", id=call.id)
    seen = page.select_one("input[name=seen]")["value"]
    approved(make, in_review, team, colleague)
    page = browser.send("programmes.publish_decisions", {"seen": seen}, id=call.id, expect=422)
    assert "since you opened this page" in page.text
    assert {decision.state for decision in decisions} == {DecisionState.APPROVED}
    assert page.select_one("input[name=seen]")["value"] != seen


def test_a_wished_place_on_the_waiting_list_moves_the_others_back(
    browser, session, make, call, in_review, team, colleague
):
    first, second = (
        make.Application(call=call, sent=True, state=ApplicationState.WAITLISTED, waiting_rank=rank)
        for rank in (1, 2)
    )
    decision = approved(
        make, in_review, team, colleague, outcome=Outcome.WAITLIST, waiting_rank=2
    )  # fmt: skip
    browser.sign_in(team)
    browser.send("programmes.publish_decision", id=decision.id)
    assert (first.waiting_rank, in_review.waiting_rank, second.waiting_rank) == (1, 2, 3)


def test_a_call_is_not_closed_as_decided_before_its_decisions_are_published(
    browser, make, in_review, team, colleague
):
    approved(make, in_review, team, colleague)
    browser.sign_in(team)
    page = browser.send("programmes.decide_call", id=in_review.call_id, expect=409)
    assert "Some prepared decisions are not published yet." in page.text


def test_nothing_is_assessed_once_more_in_a_decided_call_or_once_it_is_cleared(
    browser, make, in_review, team
):
    in_review.state, in_review.call.state = ApplicationState.UNSUCCESSFUL, "decided"
    browser.sign_in(team)
    page = browser.get("programmes.assess_again", id=in_review.id)
    assert "so nothing more is decided in it." in page.text
    in_review.cleared_at = make.days(-1)
    page = browser.get("programmes.assess_again", id=in_review.id)
    assert "What the applicant wrote is deleted" in page.text


def test_a_decision_about_another_call_is_not_published_with_them(
    browser, make, call, in_review, team, colleague
):
    own = approved(make, in_review, team, colleague)
    elsewhere = make.Application(call=make.Call(cohort=call.cohort, closed=True), reviewed=True)
    other = approved(make, elsewhere, team, colleague)
    browser.sign_in(team)
    browser.fill("programmes.publish_decisions", id=call.id)
    assert (own.state, other.state) == (DecisionState.PUBLISHED, DecisionState.APPROVED)


def test_a_place_in_another_cohort_does_not_stand_in_the_way_of_an_offer(
    browser, make, call, in_review, company, team, colleague
):
    make.Participation(organisation=company)
    approved(make, in_review, team, colleague)
    browser.sign_in(team)
    page = browser.get("programmes.publish_decisions", id=call.id)
    assert "takes part in this cohort already" not in page.text


def test_places_that_are_held_are_not_free_for_approved_offers(
    browser, make, call, team, colleague
):
    three(make, call, team, colleague)
    call.cohort.capacity, call.cohort.held = 3, 2
    browser.sign_in(team)
    page = browser.fill("programmes.publish_decisions", id=call.id, expect=409)
    assert "Approved offers: 2. Free places: 1." in page.text


def test_an_offer_stands_for_the_days_that_staff_entered(
    browser, session, make, call, in_review, team, colleague, at
):
    approved(make, in_review, team, colleague)
    browser.sign_in(team)
    browser.fill("programmes.edit_call", {"offer_days": "5"}, id=call.id)
    at(datetime(2026, 3, 17, 9, 30, tzinfo=UTC))
    browser.sign_in(team)
    browser.press("programmes.assess", "Publish", id=in_review.id)
    assert session.scalar(select(Offer.expires_at)) == datetime(2026, 3, 22, 11, tzinfo=UTC)
    assert "22\u00a0March 2026" in session.scalar(select(OutgoingMail.text))
