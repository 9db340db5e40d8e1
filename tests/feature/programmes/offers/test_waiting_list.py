"""The waiting list: who is offered a place that has become free, and who is not."""

import pytest
from sqlalchemy import select

from portal.models import (
    ApplicationState,
    AuditEvent,
    Offer,
    Outcome,
    OutgoingMail,
    Participation,
    ParticipationState,
    Person,
)
from tests.feature.programmes.records import actions, adds_up, approved, mails
from tests.support.open_forms import OpenForm

AGAIN = {"reason": "We meant Bris.", "waits_again": "y"}


def waiting(make, call, name, rank):
    organisation = make.Organisation(display_name=name)
    make.colleague(organisation, "representative", email=f"{name.casefold()}@example.org")
    return make.Application(
        call=call, organisation=organisation, sent=True, state=ApplicationState.WAITLISTED,
        waiting_rank=rank,
    )  # fmt: skip


def test_a_free_place_is_offered_to_the_next_when_staff_say_so(
    browser, session, make, call, agreement, team
):
    first, second = waiting(make, call, "Aurora", 1), waiting(make, call, "Brim", 2)
    other = make.Cohort()
    browser.sign_in(team)
    page = browser.get("programmes.cohort", id=call.cohort_id)
    assert [row.text for row in page.select("#waiting ~ .panel li div > a")] == [
        "1. Aurora", "2. Brim",
    ]  # fmt: skip
    assert "A place is free" in page.text
    assert "is the next on the waiting list" in browser.get("programmes.promote", id=first.id).text
    browser.fill("programmes.promote", id=first.id)

    assert (first.state, first.waiting_rank) == (ApplicationState.OFFERED, None)
    assert (second.state, second.waiting_rank) == (ApplicationState.WAITLISTED, 2)
    assert session.scalar(select(Offer.application_id)) == first.id
    assert (call.cohort.held, other.held) == (1, 0)
    assert adds_up(browser)
    assert actions(session) == ["application.offered"]
    assert mails(session) == [
        ("aurora@example.org", "You are offered a place: “Accelerator, spring”")
    ]


def test_passing_over_the_next_takes_a_reason_that_stays_with_the_team(
    browser, session, make, call, agreement, team
):
    waiting(make, call, "Aurora", 1)
    second = waiting(make, call, "Brim", 2)
    browser.sign_in(team)
    page = browser.fill("programmes.promote", id=second.id, expect=422)
    assert "Write why you pass them over." in page.text
    assert second.state is ApplicationState.WAITLISTED
    browser.fill("programmes.promote", {"reason": "Aurora is on leave."}, id=second.id)
    assert second.state is ApplicationState.OFFERED
    events = select(AuditEvent.action, AuditEvent.internal, AuditEvent.note)
    assert [tuple(event) for event in session.execute(events.order_by(AuditEvent.seq))] == [
        ("application.offered", False, ""),
        ("application.out_of_turn", True, "Aurora is on leave."),
    ]


def test_nobody_is_promoted_into_a_full_cohort(browser, session, make, call, agreement, team):
    call.cohort.held = 3
    first = waiting(make, call, "Aurora", 1)
    browser.sign_in(team)
    opened = browser.get("programmes.promote", id=first.id).main
    assert "give it more places" in opened.text
    assert not opened.form
    page = browser.send("programmes.promote", id=first.id, expect=409)
    assert "Every place in this cohort is held." in page.text
    assert (first.state, first.waiting_rank) == (ApplicationState.WAITLISTED, 1)
    assert mails(session) == []


def test_a_place_that_an_approved_offer_needs_is_not_free_for_the_next(
    browser, make, call, agreement, team, colleague
):
    first = waiting(make, call, "Aurora", 1)
    of_same_cohort = make.Call(cohort=call.cohort, closed=True)
    chosen = make.Application(call=of_same_cohort, sent=True, state=ApplicationState.IN_REVIEW)
    approved(make, chosen, team, colleague, outcome=Outcome.OFFER)
    call.cohort.held = 1
    browser.sign_in(team)
    assert "Places that are free: 1." in browser.get("site.desk").text
    assert "Approved offers" not in browser.get("programmes.promote", id=first.id).text
    call.cohort.held = 2
    assert "Offer the free place" not in browser.get("site.desk").text
    warning = "Free places: 1. Approved offers that are not published: 1."
    assert warning in browser.get("programmes.promote", id=first.id).text


def test_somebody_is_taken_off_the_waiting_list_and_told_why(browser, session, make, call, team):
    first = waiting(make, call, "Aurora", 1)
    browser.sign_in(team)
    browser.fill("programmes.release", id=first.id, expect=422)
    browser.fill("programmes.release", {"message": "The cohort is full."}, id=first.id)
    assert (first.state, first.waiting_rank) == (ApplicationState.UNSUCCESSFUL, None)
    assert first.closed_reason == "The cohort is full."
    [(address, _subject)] = mails(session)
    assert address == "aurora@example.org"
    browser.get("programmes.promote", id=first.id)
    browser.send("programmes.promote", {"reason": "x"}, id=first.id, expect=409)
    browser.send("programmes.release", {"message": "x"}, id=first.id, expect=409)


def listed(browser, call):
    """Return who waits, as staff read it, the next first."""
    page = browser.get("programmes.cohort", id=call.cohort_id)
    return [row.text.partition(" ")[2] for row in page.select("#waiting ~ .panel li div > a")]


@pytest.fixture
def taken_in(browser, session, make, call, team):
    """Brim, which waited between Aurora and Dis, and once more as the last, and was taken in."""
    names = ("Aurora", "Brim", "Dis")
    applications = [waiting(make, call, name, rank) for rank, name in enumerate(names, start=1)]
    make.Application(
        call=make.Call(cohort=call.cohort), organisation=applications[1].organisation, sent=True,
        state=ApplicationState.WAITLISTED, waiting_rank=4,
    )  # fmt: skip
    browser.sign_in(team)
    answers = {"organisation": "Brim", "reason": "A place is free."}
    browser.fill("programmes.admit", answers, id=call.cohort_id)
    assert listed(browser, call) == ["Aurora", "Dis"]
    return session.scalars(select(Participation)).one()


@pytest.mark.both_databases
def test_who_was_taken_in_by_mistake_waits_again_where_it_waited(
    browser, session, make, call, agreement, team, taken_in
):
    colleague = make.staff("programmes")
    elsewhere = waiting(make, make.Call(), "Hav", 2)
    for name, rank in (("Elv", 2), ("Foss", 1), ("Gry", None)):
        sent = make.Application(
            call=call, organisation=make.Organisation(display_name=name), sent=True,
            state=ApplicationState.IN_REVIEW,
        )  # fmt: skip
        decision = approved(
            make, sent, team, colleague, outcome=Outcome.WAITLIST, waiting_rank=rank
        )
        browser.send("programmes.publish_decision", id=decision.id)
    assert listed(browser, call) == ["Foss", "Aurora", "Elv", "Dis", "Gry"]
    assert elsewhere.waiting_rank == 2
    page = browser.get("programmes.leave_cohort", id=taken_in.id)
    assert page.main.find("a", string="It was taken in by mistake")
    browser.fill("programmes.end_participation", AGAIN, id=taken_in.id)
    browser.send("programmes.end_participation", AGAIN, id=taken_in.id, expect=409)
    assert listed(browser, call) == ["Foss", "Aurora", "Brim", "Elv", "Dis", "Brim", "Gry"]
    assert taken_in.state is ParticipationState.TERMINATED
    assert call.cohort.held == 0
    assert adds_up(browser)
    subject = "You are on the waiting list for “Spring cohort” again"
    assert mails(session)[-1] == ("brim@example.org", subject)


def test_who_was_responsible_but_no_applicant_hears_that_the_place_is_gone(
    browser, session, make, taken_in
):
    taken_in.responsible = make.colleague(taken_in.organisation, "member", email="ida@example.org")
    before = len(mails(session))
    browser.fill("programmes.end_participation", AGAIN, id=taken_in.id)
    assert sorted(mails(session)[before:]) == [
        ("brim@example.org", "You are on the waiting list for “Spring cohort” again"),
        ("ida@example.org", "Brim is not in “Spring cohort”: it was our mistake"),
    ]


def test_a_company_that_was_taken_in_by_mistake_is_gone_until_something_happened(
    browser, session, make, call, company, founder, team
):
    browser.sign_in(team)
    cohort = call.cohort
    answers = {"organisation": company.display_name, "reason": "A place is free today."}
    browser.fill("programmes.admit", answers, id=cohort.id)
    place, held = session.scalars(select(Participation)).one(), cohort.held
    make.Milestone(participation=place)
    mistake = {"reason": "We meant Ravn.", "by_mistake": "y"}
    place.state = ParticipationState.ACTIVE
    assert not browser.get("programmes.end_participation", id=place.id).select("[name=by_mistake]")
    place.state = ParticipationState.ONBOARDING
    browser.fill("programmes.end_participation", mistake, id=place.id)
    assert (session.scalars(select(Participation)).all(), cohort.held) == ([], held - 1)
    assert company.display_name not in browser.get("programmes.cohort", id=cohort.id).main.text
    assert actions(session)[-1] == "participation.taken_out"
    last = select(OutgoingMail).order_by(OutgoingMail.id.desc()).limit(1)
    assert "by mistake, and have taken that back" in session.scalar(last).text
    browser.fill("programmes.admit", answers, id=cohort.id)


def test_who_waits_again_comes_back_without_an_offer_or_withdraws(
    browser, session, call, agreement, team, taken_in
):
    application = taken_in.application
    browser.fill("programmes.end_participation", AGAIN, id=taken_in.id)
    page = browser.get("programmes.promote", id=application.id)
    assert page.main.find("a", string="Take it back into the cohort")
    browser.send("programmes.promote", {"reason": "Its turn."}, id=application.id, expect=409)
    browser.fill("programmes.readmit", {"reason": "A place is free."}, id=taken_in.id)
    assert (taken_in.state, taken_in.application) == (ParticipationState.ONBOARDING, application)
    assert listed(browser, call) == ["Aurora", "Dis"]
    assert adds_up(browser)
    browser.fill("programmes.end_participation", AGAIN, id=taken_in.id)
    assert listed(browser, call) == ["Aurora", "Brim", "Dis", "Brim"]
    browser.sign_in(session.scalars(select(Person).filter_by(email="brim@example.org")).one())
    browser.fill("programmes.withdraw", id=application.id)
    assert application.state is ApplicationState.WITHDRAWN
    assert taken_in.state is ParticipationState.TERMINATED


def test_who_waited_when_places_were_not_kept_does_not_return(browser, session, taken_in):
    taken_in.application.waiting_rank = None
    page = browser.get("programmes.end_participation", id=taken_in.id)
    assert "It came from the waiting list, and does not return to it." in page.text
    assert not page.select("[name=waits_again]")
    browser.send("programmes.end_participation", AGAIN, id=taken_in.id)
    assert taken_in.application.state is ApplicationState.ACCEPTED


def test_who_has_an_offer_by_another_call_is_not_passed_over(browser, make, team, offer, company):
    waits = {"call": make.Call(cohort=offer.cohort, closed=True), "state": "waitlisted"}
    make.Application(organisation=company, sent=True, waiting_rank=1, **waits)
    second = make.Application(sent=True, waiting_rank=2, **waits)
    browser.sign_in(team)
    browser.fill("programmes.promote", id=second.id)
    assert second.open_offer


def test_an_offer_comes_with_the_newest_agreement(browser, make, call, agreement, team):
    newest = make.Agreement(cohort_id=call.cohort.id, number=2)
    first = waiting(make, call, "Aurora", 1)
    browser.sign_in(team)
    browser.fill("programmes.promote", id=first.id)
    assert first.open_offer.agreement is newest


def test_who_stops_being_next_at_that_moment_is_not_offered_the_place_without_a_reason(
    browser, make, call, agreement, team
):
    application = waiting(make, call, "Brim", 2)
    browser.sign_in(team)
    form = OpenForm(browser, "programmes.promote", {}, id=application.id)
    said = form.refusal(meanwhile=lambda: waiting(make, call, "Aurora", 1))
    assert said == "Somebody else is next on the waiting list. Write why you pass them over."


def test_other_companies_and_cohorts_stay_as_they_are_when_one_waits_again(
    browser, make, call, agreement, taken_in
):
    elsewhere = make.Application(
        organisation=taken_in.organisation, sent=True, state="waitlisted", waiting_rank=1
    )
    for name, cohort_id in (("Brim", elsewhere.call.cohort_id), ("Dis", call.cohort_id)):
        browser.fill("programmes.admit", {"organisation": name, "reason": "Room."}, id=cohort_id)
    browser.fill("programmes.end_participation", AGAIN, id=taken_in.id)
    assert listed(browser, call) == ["Aurora", "Brim", "Brim"]
    assert elsewhere.state is ApplicationState.ACCEPTED
