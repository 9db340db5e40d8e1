"""A cohort or a milestone gets another day: who is told, and what follows it."""

from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.models import (
    CohortState,
    FigureRequest,
    Milestone,
    OutgoingMail,
    ParticipationState,
    StartRule,
)
from tests.factories.base import days
from tests.feature.programmes.records import mails
from tests.feature.programmes.test_start_requirements import lines

pytestmark = pytest.mark.both_databases

AUTUMN = {"starts_on": "2026-09-01", "ends_on": "2027-03-01"}


@pytest.fixture
def planned(browser, team, cohort, place, later):
    later(2026, 2, 21)
    cohort.state, place.state = CohortState.PLANNED, ParticipationState.ONBOARDING
    browser.sign_in(team)
    return cohort


def test_companies_and_open_offers_hear_of_the_new_day(browser, session, make, planned, founder):
    applicant = make.colleague(other := make.Organisation(), "administrator")
    application = make.Application(
        call=make.Call(closed=True, cohort=planned), organisation=other, sent=True, state="offered"
    )
    offer = make.Offer(application=application)
    make.colleague(make.Offer().application.organisation, "administrator")  # for another cohort
    declined = make.Application(call=application.call, sent=True, state="declined")
    make.Offer(
        application=declined, agreement=offer.agreement, state="declined", answered_at=days(0)
    )
    make.colleague(declined.organisation, "administrator")
    browser.fill("programmes.edit_cohort", AUTUMN, id=planned.id)
    subject = "“Spring cohort” has a new first day: 1 September 2026"
    assert sorted(mails(session)) == sorted([(founder.email, subject), (applicant.email, subject)])
    for text in session.scalars(select(OutgoingMail.text)):
        assert "was to begin on 2 March 2026" in " ".join(text.split())


def test_the_milestones_of_the_programme_follow_there_and_back(
    browser, session, make, planned, place
):
    make.MilestoneTemplate(programme_id=planned.programme_id, title="Pitch", days_after=30)
    browser.fill("programmes.give_milestone", id=planned.id)
    make.Milestone(participation=place, title="Our launch", due_on=date(2026, 4, 1))
    days = select(Milestone.due_on).order_by(Milestone.title)
    browser.fill("programmes.edit_cohort", AUTUMN, id=planned.id)
    assert session.scalars(days).all() == [date(2026, 4, 1), date(2026, 10, 1)]
    browser.fill("programmes.edit_cohort", {"starts_on": "2026-03-02"}, id=planned.id)
    assert session.scalars(days).all() == [date(2026, 4, 1), date(2026, 4, 1)]


def test_staff_read_of_sessions_that_stay_behind(browser, make, planned):
    make.CohortSession(cohort=planned, starts_at=datetime(2026, 3, 3, 9, tzinfo=UTC))
    browser.fill("programmes.edit_cohort", AUTUMN, id=planned.id)
    page = browser.get("programmes.manage_cohort", id=planned.id)
    assert "Sessions are planned before the new first day." in page.text


def test_a_past_day_is_corrected_without_a_letter(browser, session, team, cohort, place, later):
    later(2026, 4, 1)
    browser.sign_in(team)
    browser.fill("programmes.edit_cohort", {"starts_on": "2026-03-03"}, id=cohort.id)
    assert mails(session) == []


def test_figures_that_were_taken_back_are_not_in(
    browser, make, team, planned, place, later, run_jobs
):
    make.StartRequirement(
        programme_id=planned.programme_id, rule=StartRule.FIGURES, title_en="", title_nb=""
    )
    later(2026, 3, 3)
    run_jobs()
    browser.sign_in(team)
    browser.fill("programmes.edit_cohort", AUTUMN, id=planned.id)
    assert set(lines(browser.get("programmes.participation", id=place.id)).values()) == {"Missing"}


def test_a_cohort_that_was_started_is_asked_about_its_real_start(
    browser, session, team, cohort, figure_request, later, run_jobs
):
    browser.sign_in(team)
    browser.fill("programmes.edit_cohort", AUTUMN, id=cohort.id)
    later(2026, 9, 1)
    run_jobs()
    asked = select(FigureRequest.as_of).where(FigureRequest.state == "open")
    assert session.scalars(asked).all() == [date(2026, 9, 1)]


def test_a_mistyped_year_does_not_put_milestones_in_the_past(browser, session, make, planned):
    make.MilestoneTemplate(programme_id=planned.programme_id, days_after=30)
    browser.fill("programmes.give_milestone", id=planned.id)
    page = browser.fill(
        "programmes.edit_cohort", {"starts_on": "2025-03-09"}, id=planned.id, expect=422
    )
    assert "would have been due on 8 April 2025" in page.select_one("#starts_on-error").text
    assert session.scalar(select(Milestone.due_on)) == date(2026, 4, 1)


def test_a_company_hears_when_staff_move_or_drop_a_milestone(
    browser, session, make, team, place, founder
):
    milestone = make.Milestone(participation=place, title="Budget", due_on=date(2026, 5, 1))
    for who, day in ((founder, "2026-05-04"), (team, "2026-03-06")):
        browser.sign_in(who)
        browser.fill("programmes.edit_milestone", {"due_on": day}, id=milestone.id)
    browser.fill("programmes.drop_milestone", {"reason": "Not needed."}, id=milestone.id)
    browser.press("programmes.milestone", "Open again", id=milestone.id)
    subjects = [
        "“Budget” is due on 6 March 2026",
        "Fewer milestones for Nordlys Graphics",
        "“Budget” is due on 16 March 2026",
    ]
    assert mails(session) == [(founder.email, subject) for subject in subjects]


def test_what_was_given_together_is_dropped_together_after_a_move(
    browser, session, make, planned, founder
):
    make.Participation(cohort=planned)
    make.MilestoneTemplate(programme_id=planned.programme_id, days_after=30)
    browser.fill("programmes.give_milestone", id=planned.id)
    browser.fill("programmes.edit_cohort", AUTUMN, id=planned.id)
    answers = {"reason": "A slip.", "together": "y"}
    browser.fill("programmes.drop_milestone", answers, id=session.scalar(select(Milestone.id)))
    assert session.scalars(select(Milestone.state)).all() == ["dropped", "dropped"]


def test_a_milestone_whose_day_has_passed_follows_a_cohort_that_never_began(
    browser, session, make, team, planned, later
):
    make.MilestoneTemplate(programme_id=planned.programme_id, days_after=3)
    browser.fill("programmes.give_milestone", id=planned.id)
    later(2026, 3, 6)
    browser.sign_in(team)
    browser.fill("programmes.edit_cohort", AUTUMN, id=planned.id)
    assert session.scalar(select(Milestone.due_on)) == date(2026, 9, 4)


def test_the_milestone_of_a_company_that_left_holds_up_no_earlier_day(
    browser, make, planned, place
):
    make.MilestoneTemplate(programme_id=planned.programme_id, days_after=3)
    browser.fill("programmes.give_milestone", id=planned.id)
    browser.fill("programmes.leave_cohort", {"reason": "They moved."}, id=place.id)
    browser.fill("programmes.edit_cohort", {"starts_on": "2026-02-16"}, id=planned.id)
    assert planned.starts_on == date(2026, 2, 16)


def test_companies_and_open_offers_hear_of_a_new_last_day(
    browser, session, make, team, cohort, place, founder
):
    applicant = make.colleague(other := make.Organisation(), "administrator")
    call = make.Call(closed=True, cohort=cohort)
    application = make.Application(call=call, organisation=other, sent=True, state="offered")
    make.Offer(application=application)
    browser.sign_in(team)
    sooner = cohort.ends_on - timedelta(days=60)
    for _time in range(2):
        browser.fill("programmes.edit_cohort", {"ends_on": str(sooner)}, id=cohort.id)
    subject = f"“Spring cohort” has a new last day: {sooner.day} {sooner:%B %Y}"
    assert sorted(mails(session)) == sorted([(founder.email, subject), (applicant.email, subject)])


def test_a_milestone_that_was_moved_handed_in_or_is_of_another_cohort_keeps_its_day(
    browser, make, planned, place
):
    make.MilestoneTemplate(programme_id=planned.programme_id, title="Pitch", days_after=30)
    pitch = {"title": "Pitch", "due_on": date(2026, 4, 1)}
    staying = [
        make.Milestone(participation=place, title="Pitch", due_on=date(2026, 4, 8)),
        make.Milestone(participation__cohort=planned, state="submitted", evidence="Held.", **pitch),
        make.Milestone(participation__cohort__programme=planned.programme, **pitch),
    ]
    browser.fill("programmes.edit_cohort", AUTUMN, id=planned.id)
    assert [each.due_on.month for each in staying] == [4, 4, 4]


def test_new_days_take_back_no_figures_of_other_cohorts_or_of_who_has_left(
    browser, make, team, cohort, figure_request
):
    left = make.Participation(cohort=cohort, state="terminated", left_on=date(2026, 3, 2))
    make.FigureRequest(participation__cohort=cohort, as_of=date(2026, 3, 2), state="waived")
    staying = [
        make.FigureRequest(as_of=date(2026, 3, 2)),
        make.FigureRequest(moment="end", as_of=date(2026, 9, 1)),
        make.FigureRequest(participation=left, moment="end", as_of=left.left_on),
    ]
    browser.sign_in(team)
    browser.fill("programmes.edit_cohort", AUTUMN, id=cohort.id)
    assert figure_request.state == "waived"
    assert [each.state for each in staying] == ["open"] * 3


def test_a_start_is_asked_still_once_a_later_day_was(browser, make, team, planned, place, later):
    start = make.FigureRequest(participation=place, as_of=date(2026, 3, 2))
    make.FigureRequest(participation=place, moment="during", months=3, as_of=date(2026, 6, 2))
    later(2026, 6, 2)
    browser.sign_in(team)
    browser.fill("programmes.edit_cohort", {"starts_on": "2026-05-20"}, id=planned.id)
    assert start.state == "open"
