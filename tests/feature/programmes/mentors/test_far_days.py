"""Days with a mistyped year, or after a cohort's last."""

import pytest
from sqlalchemy import func, select

from portal.models import Milestone, MilestoneState, OutgoingMail, ParticipationState, SessionState
from portal.platform import jobs
from tests.factories.base import days
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_funder_reports import numbers


@pytest.mark.parametrize("deed", ["open again", "ask for more", "go on"])
def test_more_time_does_not_take_a_milestone_out_of_the_report(
    app, browser, session, make, team, cohort, place, deed, at
):
    cohort.ends_on, place.joined_on = days(3).date(), cohort.starts_on
    states = {"open again": MilestoneState.MISSED, "ask for more": MilestoneState.SUBMITTED}
    milestone = make.Milestone(
        participation=place,
        due_on=days(-10).date(),
        evidence="A contract.",
        state=states.get(deed, MilestoneState.IN_PROGRESS),
    )
    browser.sign_in(team)
    if deed == "open again":
        browser.press("programmes.milestone", "Open again", id=milestone.id)
    elif deed == "ask for more":
        browser.fill(
            "programmes.judge_milestone", {"verdict": "more", "note": "Who?"}, id=milestone.id
        )
    else:
        browser.press("programmes.participation", "Pause", id=place.id)
        browser.press("programmes.participation", "Go on", id=place.id)
    at(days(5))
    browser.sign_in(team)
    answers = {f"company_{place.id.hex}": "finishes", "reason": "Over."}
    browser.fill("programmes.end_cohort", answers, id=cohort.id, move="complete")
    period = {"from_on": str(cohort.starts_on), "to_on": str(days(60).date())}
    found = numbers(made(app, browser, session, cohort.programme, **period))
    assert found["milestones.due"] == 1


def test_who_is_asked_for_more_after_the_last_day_has_a_week(
    app, at, browser, session, make, team, cohort, place
):
    def state_after_job():
        session.commit()
        with app.app_context():
            jobs.REGISTRY["milestones.miss"]()
        session.refresh(milestone)
        return milestone.state

    cohort.ends_on = days(-10).date()
    milestone = make.Milestone(
        participation=place, due_on=days(-12).date(), state="submitted", evidence="A contract."
    )
    browser.sign_in(team)
    browser.fill("programmes.judge_milestone", {"verdict": "more", "note": "Who?"}, id=milestone.id)
    assert "You have until" not in session.scalars(select(OutgoingMail.text)).one()
    assert state_after_job() is MilestoneState.IN_PROGRESS
    at(days(8))
    assert state_after_job() is MilestoneState.MISSED


@pytest.mark.parametrize(
    ("first", "last", "field"), [(40 - 365, 47, "away_from"), (4, 7 + 365, "away_until")]
)
def test_a_mistyped_year_of_an_absence_cancels_nothing(
    browser, make, mentor, place, ola, first, last, field
):
    booked = make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, starts_at=days(9)
    )
    browser.sign_in(ola)
    answers = {"away_from": str(days(first).date()), "away_until": str(days(last).date())}
    page = browser.fill("mentors.away", answers, id=mentor.id, expect=422)
    assert [each["name"] for each in page.select("[aria-invalid=true]")] == [field]
    assert booked.state is SessionState.BOOKED


def test_an_absence_that_began_long_ago_can_last_longer(browser, mentor, ola):
    mentor.away_from, mentor.away_until = days(-100).date(), days(3).date()
    browser.sign_in(ola)
    browser.fill("mentors.away", {"away_until": str(days(30).date())}, id=mentor.id)
    assert mentor.away_until == days(30).date()


def test_no_time_is_planned_moved_or_opened_in_a_mistyped_year(
    browser, make, mentoring, mentor, place, ola
):
    booked = make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, starts_at=days(5)
    )
    browser.sign_in(ola)
    day = str(days(370).date())
    for page, answers, row in (
        ("mentors.plan_session", {"starts_at": f"{day}T12:00"}, mentoring),
        ("mentors.move", {"starts_at": f"{day}T12:00"}, booked),
        ("mentors.open_hours", {"day": day, "first": "13:00", "last": "16:00"}, mentor),
    ):
        assert "within a year" in browser.fill(page, answers, id=row.id, expect=422).text


def test_the_proposed_day_of_agreed_points_lies_within_the_cohort(
    browser, make, session, cohort, mentoring, mentor, place, ola
):
    cohort.ends_on = days(10).date()
    met = make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, starts_at=days(-1)
    )
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held", "agreed": "Call ten shops"}, id=met.id)
    browser.press("mentors.session", "Make them milestones", id=met.id)
    assert session.scalars(select(Milestone)).one().due_on == cohort.ends_on


def test_nobody_is_taken_in_after_the_last_day(browser, team, cohort, company, founder):
    cohort.starts_on, cohort.ends_on = days(-500).date(), days(-380).date()
    browser.sign_in(team)
    answers = {"organisation": company.display_name, "reason": "Took part."}
    late = answers | {"joined_on": str(days(-480 + 365).date())}
    page = browser.fill("programmes.admit", late, id=cohort.id, expect=422)
    assert "The last day of the cohort is" in page.text
    browser.fill("programmes.admit", answers | {"joined_on": str(cohort.ends_on)}, id=cohort.id)


@pytest.mark.parametrize(("after_cohort", "status"), [(300, 302), (3650, 422)])
@pytest.mark.parametrize("deed", ["plan", "edit"])
def test_a_milestone_with_a_mistyped_year_is_refused(
    browser, make, team, cohort, place, deed, after_cohort, status
):
    cohort.ends_on = days(400).date()
    row = place if deed == "plan" else make.Milestone(participation=place)
    browser.sign_in(team)
    answers = {"title": "A customer", "due_on": str(days(400 + after_cohort).date())}
    page = browser.fill(f"programmes.{deed}_milestone", answers, id=row.id, expect=status)
    assert bool(page.select("#due_on-error")) is (status == 422)


def test_a_milestone_that_lies_far_ahead_can_be_reworded(browser, make, team, place):
    milestone = make.Milestone(participation=place, due_on=days(3650).date())
    browser.sign_in(team)
    browser.fill("programmes.edit_milestone", {"title": "Ten customers"}, id=milestone.id)
    assert milestone.title == "Ten customers"


@pytest.mark.parametrize(("ahead", "warned"), [(89, False), (92, True)])
def test_a_company_is_warned_of_a_time_after_its_cohort(
    browser, make, mentor, place, founder, ahead, warned
):
    free = make.MentorSession(mentor=mentor, starts_at=days(ahead))
    browser.sign_in(founder)
    page = browser.get("mentors.book", id=free.id)
    assert ("This is after the last day of “Spring cohort”" in page.text) is warned


@pytest.mark.parametrize(("after_cohort", "status"), [(300, 302), (3650, 422)])
def test_no_cohort_is_given_a_milestone_in_a_mistyped_year(
    browser, session, make, team, after_cohort, status
):
    cohort = make.Cohort(ends_on=days(400).date())
    make.MilestoneTemplate(programme_id=cohort.programme_id, title="Ten", days_after=60)
    make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    browser.sign_in(team)
    day = {"due_on": str(days(400 + after_cohort).date())}
    page = browser.fill("programmes.give_milestone", day, id=cohort.id, expect=status)
    assert bool(page.select("#due_on-error")) is (status == 422)
    assert session.scalar(select(func.count(Milestone.id))) == (status == 302)
