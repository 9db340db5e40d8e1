"""What a manager cannot see to is up to the team: they have left, or the company is their own."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.core.wording import Sentence
from portal.extensions import db
from portal.models import (
    AidKind,
    CohortState,
    FigureRequest,
    FigureRequestState,
    OutgoingMail,
    ParticipationState,
    SessionState,
    SessionWord,
    StaffGrant,
)
from portal.platform.database import transaction
from portal.programmes.service.figure_requests import ask_for_call
from portal.programmes.service.support import notify_postponement
from tests.factories.base import days
from tests.feature.governance.merges import merge_organisations


def answer_figures(make, place):
    make.FigureRequest(participation=place, state=FigureRequestState.ANSWERED, answered_at=days(-1))


def leave_aid_unused(make, place):
    make.AidEntry(
        organisation=place.organisation, kind=AidKind.GRANTED, about_type="participation",
        about_id=place.id,
    )  # fmt: skip


def leave_hour_unconfirmed(make, place):
    make.MentorSession(participation=place, state=SessionState.BOOKED, starts_at=days(-9))


def dispute_hour(make, place):
    make.MentorSession(
        participation=place, state=SessionState.HELD, starts_at=days(-9),
        mentor_said=SessionWord.HELD, mentor_confirmed_at=days(-8), company_said="company",
    )  # fmt: skip


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("cause", "line"),
    [
        (answer_figures, "Accept what fits, or ask back."),
        (leave_aid_unused, "not use of its aid?"),
        (leave_hour_unconfirmed, "Hours that a side has not confirmed"),
        (leave_hour_unconfirmed, "confirmed: 1. Ask them to say whether they met."),
        (dispute_hour, "The two say different things."),
    ],
)
def test_what_waited_for_a_manager_who_left_is_on_the_desks_of_the_team(
    browser, session, make, team, cause, line
):
    cohort = make.Cohort(state=CohortState.COMPLETED, manager=team)
    left = {"state": ParticipationState.LEFT_EARLY, "left_on": days(-5).date()}
    cause(make, make.Participation(cohort=cohort, joined_on=days(-30).date(), **left))
    browser.sign_in(team)
    assert line in browser.get("site.desk").text
    browser.sign_in(make.staff("programmes"))
    assert line not in browser.get("site.desk").text
    grant = session.scalars(select(StaffGrant).filter_by(person_id=team.id)).one()
    grant.starts_at, grant.ends_at = days(-9), days(-1)
    assert line in browser.get("site.desk").text


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("cause", "line"),
    [
        (answer_figures, "Accept what fits, or ask back."),
        (leave_aid_unused, "not use of its aid?"),
        (dispute_hour, "The two say different things."),
    ],
)
def test_what_waits_about_the_managers_own_company_is_on_the_desks_of_the_others(
    browser, make, team, cause, line
):
    cohort = make.Cohort(state=CohortState.RUNNING, manager=team)
    left = {"state": ParticipationState.LEFT_EARLY, "left_on": days(-5).date()}
    place = make.Participation(cohort=cohort, joined_on=days(-30).date(), **left)
    cause(make, place)
    browser.sign_in(make.staff("programmes"))
    assert line not in browser.get("site.desk").text
    make.Affiliation(person=team, organisation=place.organisation)
    assert line in browser.get("site.desk").text
    browser.sign_in(team)
    assert line not in browser.get("site.desk").text


def test_what_the_managers_own_company_hands_in_goes_to_the_others(browser, session, make, team):
    cohort = make.Cohort(state=CohortState.RUNNING, manager=team)
    place = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    milestone, other = make.Milestone(participation=place), make.staff("programmes")
    make.Affiliation(person=team, organisation=place.organisation)
    browser.sign_in(make.colleague(place.organisation, "administrator"))
    browser.fill("programmes.hand_in", {"evidence": "A signed contract."}, id=milestone.id)
    assert session.scalars(select(OutgoingMail.recipient)).all() == [other.email]


@pytest.mark.both_databases
def test_a_hand_in_goes_to_the_others_while_a_merge_leaves_the_manager_waiting(
    app, browser, session, make, team
):
    cohort = make.Cohort(state=CohortState.RUNNING, manager=team)
    place = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    milestone, other = make.Milestone(participation=place), make.staff("programmes")
    make.Affiliation(person=team, organisation=place.organisation)
    survivor = make.Organisation()
    founder = make.colleague(survivor, "administrator")
    merge_organisations(app, session, make, survivor, place.organisation)
    earlier = session.scalars(select(OutgoingMail.id)).all()
    browser.sign_in(founder)
    browser.fill("programmes.hand_in", {"evidence": "A signed contract."}, id=milestone.id)
    new = select(OutgoingMail.recipient).where(OutgoingMail.id.not_in(earlier))
    assert session.scalars(new).all() == [other.email]


@pytest.mark.both_databases
@pytest.mark.parametrize("waits", [True, False])
def test_a_place_that_stayed_with_a_merged_company_of_the_managers_is_up_to_the_others(
    app, browser, session, make, team, waits
):
    cohort = make.Cohort(state=CohortState.RUNNING, manager=team)
    left = {"state": ParticipationState.LEFT_EARLY, "left_on": days(-5).date()}
    place = make.Participation(cohort=cohort, joined_on=days(-30).date(), **left)
    leave_aid_unused(make, place)
    duplicate = place.organisation
    survivor = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE).organisation
    make.colleague(survivor)
    make.Affiliation(person=team, organisation=duplicate if waits else survivor)
    merge_organisations(app, session, make, survivor, duplicate)
    browser.sign_in(make.staff("programmes"))
    assert "not use of its aid?" in browser.get("site.desk").text
    browser.sign_in(team)
    assert "not use of its aid?" not in browser.get("site.desk").text


def answer_no_letter(make, place):
    request = make.FigureRequest(participation=place)
    return lambda: ask_for_call(db.session.get(FigureRequest, request.id), now=clock.now())


def fail_to_sign(make, place):
    reason = Sentence("There is no room.")
    company, cohort = place.organisation, place.cohort
    return lambda: notify_postponement(company, cohort, reason, about=place, now=clock.now())


@pytest.mark.parametrize("trouble", [answer_no_letter, fail_to_sign])
def test_the_others_hear_of_trouble_with_the_managers_own_company(
    app, session, make, team, trouble
):
    cohort = make.Cohort(state=CohortState.RUNNING, manager=team)
    place = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    other = make.staff("programmes")
    make.Affiliation(person=team, organisation=place.organisation)
    report = trouble(make, place)
    session.commit()
    with app.app_context(), transaction():
        report()
    session.rollback()
    assert session.scalars(select(OutgoingMail.recipient)).all() == [other.email]
