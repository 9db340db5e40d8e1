"""Who may do what, as one table: a row for each kind of person, a column for each policy."""

import inspect
from types import SimpleNamespace as Thing

import pytest

from portal.models import ApplicationState
from portal.programmes import policy
from tests.unit.programmes.people import OURS, PEOPLE, somebody

APPLICATION = Thing(organisation_id=OURS, state=ApplicationState.DRAFT)
SENT = Thing(organisation_id=OURS, state=ApplicationState.SUBMITTED)
DECISION = Thing(application=APPLICATION, prepared_by_id=PEOPLE["preparer"].id)
OFFER = Thing(application=APPLICATION)
REVIEWER = Thing(person_id=PEOPLE["member"].id)
REVIEW = Thing(application=APPLICATION, reviewer=REVIEWER)
CONFLICT = Thing(application=APPLICATION, person_id=PEOPLE["preparer"].id)
PARTICIPATION = Thing(organisation_id=OURS)
MILESTONE = Thing(participation=PARTICIPATION)
PART = Thing(application=APPLICATION)
MENTOR = Thing(person_id=PEOPLE["nobody's"].id)
MENTORING = Thing(mentor=MENTOR, participation=PARTICIPATION)
SESSION = Thing(mentor=MENTOR, participation=PARTICIPATION, created_at=1, starts_at=2)

#: Every policy about a thing, with the thing, and who may: written by hand, never read from there.
TEAM = {"team", "preparer", "team, own company", "team, elsewhere", "portal admin"}
IMPARTIAL = TEAM - {"team, own company"}
COMPANY = {"member", "representative", "manager", "team, own company"}
BINDING = COMPANY - {"member"}
TABLE = {
    "manages_programme": (object(), TEAM),
    "fills_in_application": (APPLICATION, COMPANY | TEAM),
    "edits_application": (APPLICATION, COMPANY | TEAM),
    "edits_part": (PART, COMPANY | TEAM),
    "binds_applicant": (APPLICATION, BINDING),
    "assesses_application": (APPLICATION, IMPARTIAL),
    "cancels_application": (APPLICATION, TEAM),
    "prepares_decision": (DECISION, IMPARTIAL),
    "voids_decision": (DECISION, BINDING | {"portal"}),
    "approves_decision": (DECISION, IMPARTIAL - {"preparer"}),
    "answers_offer": (OFFER, BINDING),
    "makes_offer": (OFFER, IMPARTIAL),
    "is_invited_reviewer": (REVIEWER, {"member"}),
    "chooses_reviewer": (REVIEWER, TEAM),
    "writes_review": (REVIEW, {"member"}),
    "reviews_file": ((REVIEW, object(), object()), {"member"}),
    "assigns_review": (REVIEW, IMPARTIAL),
    "gives_up": (REVIEW, IMPARTIAL | {"member"}),
    "leaves_unread": (REVIEW, TEAM | {"member"}),
    "shares_out_reviews": (REVIEW, TEAM),
    "judges_conflict": (CONFLICT, IMPARTIAL - {"preparer"}),
    "has_conflict": (CONFLICT, {"preparer"}),
    "runs_time": (object(), TEAM),
    "is_the_portal": (APPLICATION, {"portal"}),
    "portal_or_assessor": (APPLICATION, IMPARTIAL | {"portal"}),
    "guides_company": (PARTICIPATION, IMPARTIAL),
    "takes_part": (PARTICIPATION, COMPANY | IMPARTIAL),
    "signs_agreement": (PARTICIPATION, BINDING),
    "adjusts_aid": (MILESTONE, IMPARTIAL),
    "checks_start": (MILESTONE, IMPARTIAL),
    "manages_report": (object(), TEAM),
    "manages_budget": (object(), TEAM),
    "leaves_cohort": (PARTICIPATION, BINDING | IMPARTIAL),
    "checks_figures": (PARTICIPATION, IMPARTIAL),
    "reports_figures": (PARTICIPATION, {"portal"}),
    "portal_or_checks_figures": (PARTICIPATION, IMPARTIAL | {"portal"}),
    "works_on_milestone": (MILESTONE, COMPANY | IMPARTIAL),
    "judges_milestone": (MILESTONE, IMPARTIAL),
    "portal_or_guide": (PARTICIPATION, IMPARTIAL | {"portal"}),
    "portal_or_judge": (MILESTONE, IMPARTIAL | {"portal"}),
    "is_mentor": (MENTOR, {"nobody's"}),
    "manages_hours": (MENTOR, TEAM | {"nobody's"}),
    "runs_mentor": (MENTOR, TEAM),
    "runs_mentoring": (MENTORING, IMPARTIAL),
    "plans_hours": (MENTORING, IMPARTIAL | {"nobody's"}),
    "books_session": (SESSION, COMPANY | {"other member", "team, elsewhere"}),
    "is_session_mentor": (SESSION, {"nobody's"}),
    "hosts_session": (SESSION, TEAM | {"nobody's"}),
    "is_of_booking_company": (SESSION, COMPANY),
    "attends_session": (SESSION, COMPANY | {"nobody's"}),
    "arranges_session": (SESSION, COMPANY | TEAM | {"nobody's"}),
    "portal_or_host": (SESSION, TEAM | {"nobody's", "portal"}),
    "portal_or_arranger": (SESSION, COMPANY | TEAM | {"nobody's", "portal"}),
    "cancels_session": (SESSION, COMPANY | TEAM | {"nobody's", "portal"}),
    "takes_back_report": (SESSION, IMPARTIAL | {"nobody's"}),
    "resolves_dispute": (SESSION, IMPARTIAL),
    "reads_staff_notes": (SESSION, IMPARTIAL | {"nobody's"}),
}
#: Policies about the person alone.
ALONE = {
    "runs_programmes": TEAM,
    "applies_to_calls": COMPANY | {"other member", "team, elsewhere"},
}


def test_every_policy_has_its_row():
    ours = {
        name
        for name, function in inspect.getmembers(policy, inspect.isfunction)
        if function.__module__ == policy.__name__
    }
    assert ours == TABLE.keys() | ALONE.keys()


@pytest.mark.parametrize("name", TABLE)
def test_who_may_do_what_with_a_thing(name):
    thing, who = TABLE[name]
    said = {kind: getattr(policy, name)(person, thing) for kind, person in PEOPLE.items()}
    assert said == {kind: kind in who for kind in PEOPLE}


@pytest.mark.parametrize("name", ALONE)
def test_who_may_do_what_at_all(name):
    said = {kind: getattr(policy, name)(person) for kind, person in PEOPLE.items()}
    assert said == {kind: kind in ALONE[name] for kind in PEOPLE}


def test_who_has_not_confirmed_an_address_applies_for_nobody():
    assert policy.applies_to_calls(somebody(1, "administrator", verified=False)) is False


def test_the_team_edits_drafts_and_never_what_was_sent():
    who = {kind for kind, person in PEOPLE.items() if policy.edits_application(person, SENT)}
    assert who == COMPANY


def test_staff_who_prepared_nothing_may_approve_and_who_prepared_may_not():
    assert policy.approves_decision(PEOPLE["team"], DECISION) is True
    assert policy.approves_decision(PEOPLE["preparer"], DECISION) is False


def test_a_mentor_on_the_team_settles_no_dispute_about_their_own_hour():
    own = Thing(mentor=Thing(person_id=PEOPLE["team"].id), participation=PARTICIPATION)
    assert not policy.resolves_dispute(PEOPLE["team"], own)
    assert policy.resolves_dispute(PEOPLE["preparer"], own)
