"""Where letters to the responsible person come back, the company's representatives hear."""

from sqlalchemy import select

from portal.core import clock
from portal.models import FigureRequest
from tests.factories.base import days
from tests.feature.programmes.records import mails


def test_figures_and_milestones_go_to_who_can_be_reached(
    browser, session, make, team, company, place, founder, bounce, run_jobs
):
    place.responsible = make.colleague(company, "member")
    bounce(place.responsible)
    run_jobs()
    milestone = make.Milestone(participation=place, due_on=days(30).date())
    browser.sign_in(team, now=clock.now())
    browser.fill("programmes.edit_milestone", {"due_on": str(days(20).date())}, id=milestone.id)
    assert [recipient for recipient, _subject in mails(session)] == [founder.email] * 2


def test_staff_read_that_the_only_reader_is_not_reached(
    browser, make, team, place, founder, bounce
):
    bounce(founder)
    mentoring = make.Mentoring(participation=place)
    browser.sign_in(team, now=clock.now())
    browser.send("mentors.end_mentoring", id=mentoring.id)
    assert "Our letters reach nobody at the company" in browser.get("site.desk").text


def test_a_representative_who_is_not_reached_is_not_the_contact(
    browser, session, make, team, company, place, founder, bounce, run_jobs
):
    ola = make.colleague(company, "representative", name="Øystein Berg")
    bounce(founder)
    run_jobs()
    asked = session.scalars(select(FigureRequest)).one()
    assert asked.contact == ola
    bounce(ola)
    browser.sign_in(team, now=clock.now())
    browser.send("programmes.send_figures_letter", id=asked.id)
    assert "Nobody could be written to." in browser.get("site.desk").text
