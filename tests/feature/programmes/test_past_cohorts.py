"""A cohort that was over before the portal knew it is entered for the record."""

import pytest
from sqlalchemy import select

from portal.models import CohortState, Participation
from tests.factories.base import days

TAKEN_IN = {"organisation": "Nordlys Graphics", "reason": "From our old list."}


@pytest.fixture
def cohort(make, team):
    return make.Cohort(
        manager=team, state=CohortState.RUNNING, starts_on=days(-900).date(),
        ends_on=days(-720).date(),
    )  # fmt: skip


@pytest.fixture
def take_in(browser, session, team, cohort, company, founder):
    def admit(**answers):
        browser.sign_in(team)
        browser.fill("programmes.admit", TAKEN_IN | answers, id=cohort.id)
        return session.scalar(select(Participation))

    return admit


@pytest.mark.parametrize("answers", [{}, {"joined_on": ""}])
def test_a_company_took_part_from_its_first_day_unless_another_is_given(
    browser, cohort, take_in, answers
):
    place = take_in(**answers)
    browser.send("programmes.move_participation", id=place.id, move="begin")
    browser.send("programmes.move_participation", id=place.id, move="graduate")
    assert (place.joined_on, place.left_on) == (cohort.starts_on, cohort.ends_on)
