"""A mentor's week: invited from outside, booked by a company, met, and milestones made of it."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import CohortState, Milestone, ParticipationState
from tests.factories.base import days
from tests.journeys.test_reviewing import LANGUAGES
from tests.journeys.visitor import PASSWORD

OUTSIDE = "ola@abroad.example"
LINK = "https://meet.example/ola"


@pytest.fixture
def founder(make, credentials):
    cohort = make.Cohort(state=CohortState.RUNNING, held=1, ends_on=days(100).date())
    company = make.Organisation(display_name="Nordlys")
    make.Participation(cohort=cohort, organisation=company, state=ParticipationState.ACTIVE)
    return make.colleague(company, "administrator", email="kari@nordlys.example", **credentials)


def test_a_mentors_week(db_session, make, credentials, visitors, founder, pass_time):
    leader = make.staff("programmes", email="ingrid@cluster.example", **credentials)
    db_session.commit()
    staff, mentor, company = visitors(), visitors(), visitors()
    staff.sign_in(leader.email)
    staff.go("/mentors/")
    staff.follow("Invite a mentor")
    staff.fill("E-mail", OUTSIDE)
    staff.fill("Name, if they are new here", "Ola Berg")
    staff.choose("Language, if they are new here", LANGUAGES[staff.variant.language])
    staff.press("Send the invitation")

    say_yes(mentor)
    open_hours(mentor)
    choose_mentor(staff)

    company.sign_in(founder.email)
    company.go(company.letter(founder.email))
    company.follow_first("main a[href$=book]")
    company.fill("What do you want to talk about?", "Prices abroad")
    company.press("Book this time")

    mentor.go("/mentors/week")
    mentor.sees("Prices abroad")
    mentor.page.locator(f"#coming + div a[href='{LINK}']").click(trial=True)  # not under its row's
    pass_time(timedelta(days=2))
    mentor.go("/mentors/week")
    mentor.sign_in(OUTSIDE)
    mentor.follow("Did you meet %(company)s?", company="Nordlys")
    mentor.tick("Yes, we met")
    mentor.fill("What did you agree on?", "Call ten shops\nWrite a price list")
    mentor.press("Save")

    company.go(company.letter(founder.email))
    company.sign_in(founder.email)
    company.press("Yes, we met")
    company.press("Make them milestones")
    db_session.rollback()
    titles = db_session.scalars(select(Milestone.title).order_by(Milestone.title)).all()
    assert titles == ["Call ten shops", "Write a price list"]
    mentor.go("/mentors/week")
    mentor.follow("Nordlys")
    mentor.sees("Call ten shops")
    mentor.sees("%(reached)s of %(all)s", reached="0,8" if mentor.words else "0.8", all=6)


def say_yes(mentor):
    """Come in by the letter: a password, what one can help with, and the week is there."""
    mentor.go(mentor.letter(OUTSIDE))
    mentor.fill("Your new password", PASSWORD)
    mentor.press("Set the password")
    mentor.fill("How many hours a month?", "6")
    mentor.tick("Export and market entry")
    mentor.tick("I keep to myself what companies tell me.")
    mentor.press("Yes, I am in")


def open_hours(mentor):
    mentor.follow("Open office hours")
    mentor.fill("Day", days(1).date().isoformat())
    mentor.fill("From", "13:00")
    mentor.fill("To", "16:00")
    mentor.page.fill("[name=place]", LINK)
    mentor.press("Open these hours")
    mentor.sees("%(num)s times are open.", num=4)


def choose_mentor(staff):
    staff.go("/mentors/")
    staff.follow_first("main a[href*=match]")
    staff.tick("Ola Berg")
    staff.fill("What shall they reach together?", "A customer abroad")
    staff.fill("How many hours in all?", "6")
    staff.press("Choose this mentor")
