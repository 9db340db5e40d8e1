"""A cohort ends with all that is open in it, and a second person brings it back."""

import pytest
from sqlalchemy import select

from portal.models import (
    Application,
    ApplicationState,
    AuditEvent,
    CallState,
    CohortState,
    FigureMoment,
    MilestoneState,
    OfferState,
    OutgoingMail,
    Participation,
    ParticipationState,
)
from tests.factories.base import days
from tests.feature.programmes.records import adds_up, approved, mails

REASON = {"reason": "The funding ends."}


def becomes(outcome, *companies):
    """Choose what becomes of companies."""
    return {f"company_{company.id.hex}": outcome for company in companies}


@pytest.fixture
def cohort(make, team):
    return make.Cohort(capacity=5, held=3, state=CohortState.RUNNING, manager=team)


@pytest.fixture
def call(make, cohort):
    """A call that is still open."""
    return make.Call(cohort=cohort, title_en="Late places")


@pytest.fixture
def active(make, cohort, company, founder):
    return make.Participation(cohort=cohort, organisation=company, state=ParticipationState.ACTIVE)


@pytest.fixture
def starting(make, cohort):
    """A company that has not begun, and so cannot graduate."""
    other = make.Organisation(display_name="Havbris Audio")
    make.colleague(other, "administrator", name="Liv Dal")
    return make.Participation(cohort=cohort, organisation=other)


@pytest.fixture
def offer(make, call):
    organisation = make.Organisation(display_name="Ravn Interactive")
    make.colleague(organisation, "administrator", name="Ola Moe")
    application = make.Application(
        call=call, organisation=organisation, sent=True, state=ApplicationState.OFFERED
    )
    return make.Offer(application=application)


def applicant(make, call, state, **more):
    return make.Application(call=call, organisation=make.Organisation(), state=state, **more)


@pytest.mark.both_databases
def test_what_is_open_is_named_and_settled_on_one_page(
    browser, session, make, team, cohort, call, active, starting, offer
):
    waiting = applicant(make, call, ApplicationState.WAITLISTED, sent=True, waiting_rank=1)
    draft = applicant(make, call, ApplicationState.DRAFT)
    browser.sign_in(team)
    ending = {"id": cohort.id, "move": "complete"}
    page = browser.get("programmes.end_cohort", **ending)
    for name in ("Nordlys Graphics", "Havbris Audio", "Ravn Interactive", "Late places"):
        assert name in page.text
    page = browser.fill("programmes.end_cohort", becomes("graduates", active), expect=422, **ending)
    assert page.select_one("#reason-error")
    assert cohort.state is CohortState.RUNNING
    browser.fill("programmes.end_cohort", REASON | becomes("graduates", active), **ending)
    assert cohort.state is CohortState.COMPLETED
    assert active.state is ParticipationState.GRADUATED
    assert (starting.state, starting.reason) == (ParticipationState.LEFT_EARLY, REASON["reason"])
    assert offer.state is OfferState.REVOKED
    states = [each.state for each in (offer.application, waiting, draft)]
    assert states == [ApplicationState.UNSUCCESSFUL] * 2 + [ApplicationState.LAPSED]
    assert call.state is CallState.CANCELLED
    assert cohort.held == 1
    assert adds_up(browser)
    assert {subject for _to, subject in mails(session)} == {
        "Nordlys Graphics has graduated from “Spring cohort”",
        "Havbris Audio’s part in “Spring cohort” has ended",
        "“Spring cohort” takes no more companies",
    }


def test_who_is_in_a_cohort_that_is_completed_late_was_there_to_its_last_day(
    browser, team, cohort, active, starting
):
    cohort.starts_on, cohort.ends_on = days(-90).date(), days(-10).date()
    active.joined_on = starting.joined_on = cohort.starts_on
    browser.sign_in(team)
    answers = REASON | becomes("graduates", active)
    browser.fill("programmes.end_cohort", answers, id=cohort.id, move="complete")
    assert {active.left_on, starting.left_on} == {cohort.ends_on}


@pytest.mark.both_databases
def test_a_cohort_does_not_end_past_its_page_while_something_is_open(browser, team, cohort, active):
    browser.sign_in(team)
    page = browser.send("programmes.move_cohort", id=cohort.id, move="complete", expect=409)
    assert "Settle those first." in page.text
    assert cohort.state is CohortState.RUNNING


def test_open_milestones_are_dropped_for_a_graduate_and_come_back_with_the_cohort(
    browser, make, team, colleague, cohort, active
):
    milestone = make.Milestone(participation=active, state=MilestoneState.IN_PROGRESS)
    cohort.held = 1
    browser.sign_in(team)
    ending = {"id": cohort.id, "move": "complete"}
    page = browser.fill("programmes.end_cohort", REASON, expect=422, **ending)
    assert "Choose what becomes of this company." in page.text
    graduates = {f"company_{active.id.hex}": "graduates"}
    browser.fill("programmes.end_cohort", graduates, expect=422, **ending)
    browser.fill("programmes.end_cohort", graduates | REASON, **ending)
    assert active.state is ParticipationState.GRADUATED
    assert (milestone.state, milestone.note) == (MilestoneState.DROPPED, REASON["reason"])
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", {"reason": "Too early."}, id=cohort.id)
    assert active.state is ParticipationState.ACTIVE
    assert (milestone.state, milestone.note) == (MilestoneState.IN_PROGRESS, "")


def test_who_handed_in_what_nobody_read_does_not_graduate_with_the_cohort(
    browser, make, team, cohort, active
):
    make.Milestone(participation=active, state=MilestoneState.SUBMITTED, evidence="A contract.")
    browser.sign_in(team)
    page = browser.get("programmes.end_cohort", id=cohort.id, move="complete")
    assert "nobody has read yet" in page.text
    answers = REASON | {f"company_{active.id.hex}": "graduates"}
    browser.fill("programmes.end_cohort", answers, id=cohort.id, move="complete", expect=422)
    assert active.state is ParticipationState.ACTIVE


def test_who_joins_meanwhile_is_not_passed_over(browser, make, team, cohort, active):
    cohort.held = 1
    browser.sign_in(team)
    ending = {"id": cohort.id, "move": "complete"}
    form = browser.get("programmes.end_cohort", **ending).select_one("main form")
    seen = {"seen": form.select_one("[name=seen]")["value"]}
    late = make.Participation(cohort=cohort)
    answers = seen | REASON | {f"company_{each.id.hex}": "leaves" for each in (active, late)}
    page = browser.send("programmes.end_cohort", answers, expect=422, **ending)
    assert "Look again, then decide." in page.text
    assert late.state is ParticipationState.ONBOARDING
    browser.send(
        "programmes.end_cohort",
        answers | {"seen": page.select_one("[name=seen]")["value"]},
        **ending,
    )
    assert late.state is ParticipationState.LEFT_EARLY


def test_a_forgotten_reason_does_not_hide_a_new_call(browser, make, team, cohort, active):
    browser.sign_in(team)
    ending = {"id": cohort.id, "move": "complete"}
    seen = browser.get("programmes.end_cohort", **ending).select_one("[name=seen]")["value"]
    make.Call(cohort=cohort)
    answers = {"seen": seen} | becomes("leaves", active)
    page = browser.send("programmes.end_cohort", answers, expect=422, **ending)
    assert "Look again, then decide." in page.text
    assert page.select("#reason-error")


def test_an_offer_of_a_cohort_that_is_over_is_not_accepted(
    browser, session, make, cohort, call, offer
):
    cohort.state = CohortState.COMPLETED
    head = make.colleague(offer.application.organisation, "representative")
    browser.sign_in(head)
    at = {"id": offer.application_id}
    page = browser.get("programmes.offer", **at)
    assert "This cohort is over." in page.text
    assert not page.select("a[href$='/accept']")
    signing = {"name": "Ola Moe", "agrees": "y"}
    browser.send("programmes.accept_offer", signing, expect=409, **at)
    assert session.scalars(select(Participation)).all() == []


def test_a_second_person_brings_back_what_ended(
    browser, session, make, team, colleague, cohort, call, active, starting, offer
):
    draft = applicant(make, call, ApplicationState.DRAFT)
    browser.sign_in(team)
    answers = REASON | becomes("graduates", active)
    browser.fill("programmes.end_cohort", answers, id=cohort.id, move="complete")
    page = browser.get("programmes.reopen_cohort", id=cohort.id)
    assert "Somebody else on the team has to bring it back." in page.text
    why = {"reason": "It was the other cohort.", "reason_again": "Det var det andre kullet."}
    browser.send("programmes.reopen_cohort", why, id=cohort.id, expect=409)
    assert cohort.state is CohortState.COMPLETED

    written = len(mails(session))
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", why, id=cohort.id)
    assert cohort.state is CohortState.RUNNING
    assert (active.state, active.left_on) == (ParticipationState.ACTIVE, None)
    assert (starting.state, starting.left_on) == (ParticipationState.ONBOARDING, None)
    assert call.state is CallState.PUBLISHED
    assert draft.state is ApplicationState.DRAFT
    assert offer.application.state is ApplicationState.IN_REVIEW
    assert offer.state is OfferState.REVOKED
    assert cohort.held == 2
    assert adds_up(browser)
    assert len(mails(session)) == written + 3
    told = session.scalars(select(OutgoingMail.text).order_by(OutgoingMail.id.desc()).limit(3))
    assert all("It was the other cohort." in text and "kullet" not in text for text in told)
    browser.send("programmes.reopen_cohort", why, id=cohort.id, expect=409)


@pytest.mark.parametrize(("move", "word"), [("complete", "completed"), ("cancel", "cancelled")])
def test_the_timeline_says_how_a_cohort_moved_on(browser, make, team, move, word):
    cohort = make.Cohort(starts_on=days(-30).date(), ends_on=days(-1).date())
    browser.sign_in(team)
    for each in ("start", move):
        browser.send("programmes.move_cohort", id=cohort.id, move=each)
    page = browser.get("programmes.manage_cohort", id=cohort.id)
    lines = [line.text for line in page.select("#timeline strong")]
    assert lines == [f"Cohort {word}", "Cohort started"]
    assert "This cohort had no sessions." in browser.get("programmes.cohort", id=cohort.id).text


def test_only_a_call_that_goes_on_promises_a_decision(browser, make, team, call):
    cancelled = make.Call(state=CallState.CANCELLED)
    browser.sign_in(team)
    assert "is promised by" in browser.get("programmes.call_applications", id=call.id).text
    lead = browser.get("programmes.call_applications", id=cancelled.id).select_one(".lead").text
    assert "Cancelled" in lead
    assert "promised" not in lead


def test_only_a_call_that_can_still_be_answered_waits_for_applications(browser, make, team):
    closed = make.Call(state=CallState.PUBLISHED, opens_at=days(-30), closes_at=days(-1))
    cancelled = make.Call(state=CallState.CANCELLED)
    coming = make.Call(state=CallState.PUBLISHED, opens_at=days(1), closes_at=days(9))
    browser.sign_in(team)
    for call in (closed, cancelled, coming):
        page = browser.get("programmes.call_applications", id=call.id).text
        assert ("No application was sent." in page) is (call is not coming)
        assert ("Nothing was sent yet." in page) is (call is coming)


def test_what_the_audit_calls_withdrawn_comes_back_too(browser, session, make, team, colleague):
    cohort = make.Cohort(state=CohortState.CANCELLED)
    call = make.Call(cohort=cohort)
    unsent = applicant(make, call, ApplicationState.LAPSED)
    sent = applicant(make, call, ApplicationState.UNSUCCESSFUL, sent=True)
    session.flush()
    who = {"actor_id": colleague.id, "actor_name": colleague.name, "at": days(-1)}
    for subject, action, before, after in (
        (unsent, "application.cohort_over", "draft", "withdrawn"),
        (sent, "application.cohort_over", "submitted", "withdrawn"),
        (cohort, "cohort.moved", "running", "cancelled"),
    ):
        about = {"subject_type": subject.__tablename__, "subject_id": subject.id, "details": {}}
        session.add(AuditEvent(action=action, before=before, after=after, **who, **about))
    browser.sign_in(team)
    browser.fill("programmes.reopen_cohort", {"reason": "Too early."}, id=cohort.id)
    assert [unsent.state, sent.state] == [ApplicationState.DRAFT, ApplicationState.SUBMITTED]


def test_nobody_ends_or_brings_back_a_cohort_of_their_own_company(
    browser, session, make, team, company, cohort, active
):
    insider = make.staff("programmes", name="Kim Ås")
    make.Affiliation(person=insider, organisation=company)
    browser.sign_in(insider)
    page = browser.get("programmes.end_cohort", id=cohort.id, move="complete")
    assert "Somebody else on the team decides." in page.text
    ends = {"reason": "Done."} | becomes("graduates", active)
    browser.send("programmes.end_cohort", ends, id=cohort.id, move="complete", expect=409)
    browser.sign_in(team)
    browser.fill("programmes.end_cohort", ends, id=cohort.id, move="complete")
    browser.sign_in(insider)
    browser.send("programmes.reopen_cohort", REASON, id=cohort.id, expect=409)
    assert active.state is ParticipationState.GRADUATED
    assert session.scalars(select(Application)).all() == []


def test_a_call_is_not_published_for_a_cohort_that_is_over(browser, make, team, cohort):
    call = make.Call(cohort=cohort, draft=True)
    make.Agreement(cohort_id=cohort.id)
    make.questions(call)
    cohort.state = CohortState.CANCELLED
    browser.sign_in(team)
    browser.send("programmes.publish_call", id=call.id, expect=409)
    assert call.state is CallState.DRAFT


def test_who_stayed_without_graduating_has_finished_and_goes_on_elsewhere(
    browser, session, make, team, colleague, cohort, active
):
    cohort.held = 1
    active.state = ParticipationState.PAUSED
    milestone = make.Milestone(participation=active)
    make.FigureRequest(participation=active)
    browser.sign_in(team)
    ending = {"id": cohort.id, "move": "complete"}
    page = browser.get("programmes.end_cohort", **ending)
    assert "We go on asking for them" in page.text
    finishes = {f"company_{active.id.hex}": "finishes"}
    browser.fill("programmes.end_cohort", REASON | finishes, **ending)
    assert (active.state, milestone.state) == (ParticipationState.FINISHED, MilestoneState.DROPPED)
    assert cohort.held == 1, "its place went to nobody else"
    assert [subject for _to, subject in mails(session)] == [f"“{cohort.name_en}” is over"]
    programme = make.Programme(name_en="Export club")
    chosen = {"next_programme_id": str(programme.id)}
    browser.fill("programmes.name_next_step", chosen, id=active.id)
    assert "Export club" in browser.get("programmes.participation", id=active.id).text
    assert active.state is ParticipationState.FINISHED
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", {"reason": "Too early."}, id=cohort.id)
    assert active.state is ParticipationState.PAUSED
    assert milestone.state is MilestoneState.PLANNED


def test_sessions_mentors_and_figures_go_on_with_a_cohort_that_comes_back(
    browser, session, make, team, colleague, cohort, active
):
    cohort.held = 1
    coming = make.CohortSession(cohort=cohort, title="Pitching", starts_at=days(20))
    mentoring = make.Mentoring(participation=active, goal="Two customers")
    browser.sign_in(team)
    ending = {"id": cohort.id, "move": "complete"}
    assert "Pitching" in browser.get("programmes.end_cohort", **ending).text
    browser.fill("programmes.end_cohort", becomes("graduates", active), **ending)
    assert coming.cancelled_at
    assert mentoring.ended_on
    today = days(0).date()
    end = make.FigureRequest(participation=active, as_of=today, moment=FigureMoment.END)
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", {"reason": "Too early."}, id=cohort.id)
    assert (coming.cancelled_at, mentoring.ended_on) == (None, None)
    assert (end.moment, end.state.value) == (FigureMoment.DURING, "waived")
    subjects = [subject for _to, subject in mails(session)]
    assert sum("Pitching" in subject for subject in subjects) == 2


def test_an_unread_milestone_is_dropped_when_its_company_finishes(
    browser, make, team, cohort, active
):
    milestone = make.Milestone(
        participation=active, state=MilestoneState.SUBMITTED, evidence="A contract."
    )
    browser.sign_in(team)
    finishes = REASON | {f"company_{active.id.hex}": "finishes"}
    browser.fill("programmes.end_cohort", finishes, id=cohort.id, move="complete")
    assert milestone.state is MilestoneState.DROPPED


def test_figures_that_are_owed_are_asked_still_called_for_or_given_up(
    browser, session, make, team, colleague, cohort
):
    firms = [make.Organisation(display_name=name) for name in ("Asker", "<i>Called", "Excused")]
    owing = {}
    for firm in firms:
        place = make.Participation(
            cohort=cohort, organisation=firm, state=ParticipationState.ACTIVE
        )  # fmt: skip
        owing[firm.display_name] = make.FigureRequest(participation=place)
    browser.sign_in(team)
    ending = {"id": cohort.id, "move": "complete"}
    page = browser.get("programmes.end_cohort", **ending)
    assert "Figures that <i>Called owes" in page.text
    answers = becomes("graduates", *(each.participation for each in owing.values())) | {
        f"figures_{owing['<i>Called'].participation_id.hex}": "called",
        f"figures_{owing['Excused'].participation_id.hex}": "excused",
    }
    page = browser.fill("programmes.end_cohort", answers, expect=422, **ending)
    assert page.select_one("#excuse-error")
    browser.fill("programmes.end_cohort", answers | {"excuse": "It was sold."}, **ending)
    states = [owing[firm.display_name].state.value for firm in firms]
    assert states == ["open", "open", "waived"]
    assert [subject for to, subject in mails(session) if to == team.email] != []
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", {"reason": "Too early."}, id=cohort.id)
    assert owing["Excused"].state.value == "open"


def test_why_a_company_came_and_why_its_part_ended_stand_apart(
    browser, session, make, team, colleague, cohort
):
    company = make.Organisation(display_name="Ravn Interactive")
    browser.sign_in(team)
    came = {"organisation": company.display_name, "reason": "Moved from the autumn cohort."}
    browser.fill("programmes.admit", came, id=cohort.id)
    place = session.scalars(select(Participation)).one()
    place.state = ParticipationState.ACTIVE
    finishes = {f"company_{place.id.hex}": "finishes"}
    browser.fill("programmes.end_cohort", REASON | finishes, id=cohort.id, move="complete")
    facts = browser.get("programmes.participation", id=place.id).select_one("dl.facts")
    said = {term.text: term.find_next("dd").text for term in facts.select("dt")}
    assert said["How it came here"] == came["reason"]
    assert said["Why it ended"] == REASON["reason"]
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", {"reason": "Too early."}, id=cohort.id)
    assert place.reason == came["reason"]


def test_only_who_achieved_its_milestones_is_proposed_as_a_graduate(
    browser, make, team, cohort, active
):
    missed = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    make.Milestone(participation=missed, state=MilestoneState.MISSED)
    achieved = {"state": MilestoneState.ACHIEVED, "assessed_at": days(-1)}
    make.Milestone(participation=active, **achieved)
    browser.sign_in(team)
    page = browser.get("programmes.end_cohort", id=cohort.id, move="complete")
    ticked = {box["name"]: box["value"] for box in page.select("[type=radio][checked]")}
    assert ticked == becomes("graduates", active)
    assert page.text.count("It achieved all its milestones.") == 1
    assert "It is paused" not in page.text
    missed.state = ParticipationState.PAUSED
    page = browser.get("programmes.end_cohort", id=cohort.id, move="complete")
    assert "It is paused, so it cannot graduate." in page.text


def test_what_nobody_has_read_or_ticked_is_named_before_a_cohort_ends(
    browser, make, team, cohort, active
):
    make.FigureRequest(participation=active, state="answered", answered_at=days(-1))
    make.CohortSession(cohort=cohort, title="Pitching", starts_at=days(-3))
    make.CohortSession(cohort=cohort, title="Prices", starts_at=days(-9), attendance_at=days(-8))
    mentor = make.Mentor()
    make.MentorSession(mentor=mentor, participation=active, state="booked", starts_at=days(-9))
    browser.sign_in(team)
    text = browser.get("programmes.end_cohort", id=cohort.id, move="complete").text
    assert "It told figures that nobody has read yet." in text
    assert "Pitching" in text
    assert "Prices" not in text
    assert "Hours that it booked with mentors are cancelled." not in text


@pytest.mark.parametrize("whole_cohort", [False, True])
def test_what_came_due_while_a_company_was_out_has_a_week_more(
    browser, make, team, colleague, cohort, active, whole_cohort
):
    milestone = make.Milestone(participation=active)
    browser.sign_in(team)
    if whole_cohort:
        ending = REASON | becomes("finishes", active)
        browser.fill("programmes.end_cohort", ending, id=cohort.id, move="complete")
    else:
        browser.fill("programmes.end_participation", REASON, id=active.id)
    milestone.due_on = days(-20).date()
    browser.sign_in(colleague)
    page, id = ("reopen_cohort", cohort.id) if whole_cohort else ("readmit", active.id)
    browser.fill(f"programmes.{page}", {"reason": "A mistake."}, id=id)
    assert (milestone.state, milestone.due_on) == (MilestoneState.PLANNED, days(7).date())


def test_a_decision_that_was_not_published_goes_with_the_cohort(
    browser, make, team, colleague, cohort, call
):
    application = applicant(make, call, ApplicationState.IN_REVIEW, sent=True)
    decision = approved(make, application, team, colleague)
    browser.sign_in(team)
    browser.fill("programmes.end_cohort", REASON, id=cohort.id, move="cancel")
    assert (decision.state, application.state) == ("revoked", ApplicationState.UNSUCCESSFUL)


def test_who_missed_one_milestone_of_two_is_not_proposed_as_a_graduate(
    browser, make, team, cohort, active
):
    make.Milestone(participation=active, state=MilestoneState.ACHIEVED, assessed_at=days(-1))
    make.Milestone(participation=active, state=MilestoneState.MISSED)
    browser.sign_in(team)
    page = browser.get("programmes.end_cohort", id=cohort.id, move="complete")
    assert page.select("[type=radio][value=graduates]")
    assert not page.select("[type=radio][checked]")


@pytest.mark.both_databases
def test_open_offers_stand_before_the_waiting_list(browser, make, team, cohort, call, offer):
    waiting = applicant(make, call, ApplicationState.WAITLISTED, sent=True, waiting_rank=1)
    browser.sign_in(team)
    text = browser.get("programmes.end_cohort", id=cohort.id, move="complete").main.text
    assert text.index(offer.application.applicant_name) < text.index(waiting.applicant_name)
