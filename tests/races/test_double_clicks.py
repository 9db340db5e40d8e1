"""A form arrives a second time while the first is being saved."""

import pytest
from sqlalchemy import func, select

from portal.models import Agreement, Initiative
from tests.support.overlaps import click_twice

pytestmark = pytest.mark.on_postgresql


def test_both_halves_of_a_double_click_lead_to_what_was_made(app, browser, session, make):
    browser.sign_in(make.staff("administrator"))
    answers = click_twice(app, browser, "initiatives.make", {"name_en": "Test centre"})
    assert [each.status_code for each in answers] == [302, 302]
    assert answers[0].location == answers[1].location
    assert session.scalar(select(func.count(Initiative.id))) == 1


def test_what_a_place_brings_makes_one_version_of_the_agreement(app, browser, session, make):
    cohort = make.Cohort()
    make.Agreement(cohort_id=cohort.id)
    line = {"kind": "hours", "quantity": "20", "worth": "1150", "scheme": make.AidScheme().key}
    hours = {f"lines-0-{name}": value for name, value in line.items()}
    browser.sign_in(make.staff("programmes"))
    answers = click_twice(app, browser, "programmes.write_package", hours, id=cohort.id)
    assert sorted(each.status_code for each in answers) == [302, 422]
    assert session.scalar(select(func.max(Agreement.number))) == 2
