"""Where letters to the responsible person come back, the company's representatives hear."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import EmailAddress
from portal.models.members.addresses import Delivery
from tests.factories.base import days
from tests.feature.programmes.records import mails


@pytest.fixture
def bounce(session):
    def mark(person):
        address = session.scalars(select(EmailAddress).filter_by(person_id=person.id)).one()
        address.delivery, address.unreachable_since = Delivery.UNREACHABLE, clock.now()
        session.commit()

    return mark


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
