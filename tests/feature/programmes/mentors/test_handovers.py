"""What changes hands half-way: whoever takes over is told, and nobody is sent to who has left."""

import pytest
from sqlalchemy import select

from portal.models import Affiliation, MentorSession, OutgoingMail, ParticipationState, StaffGrant
from tests.factories.base import days
from tests.feature.members import test_merging_organisations
from tests.feature.programmes.mentors.test_time_ahead import entries
from tests.feature.programmes.records import mails

staff, merged = test_merging_organisations.staff, test_merging_organisations.merged


@pytest.fixture
def planned(browser, session, mentoring, ola):
    browser.sign_in(ola)
    when = {"starts_at": f"{days(10):%Y-%m-%d}T10:00"}
    browser.fill("mentors.plan_session", when, id=mentoring.id)
    return session.scalars(select(MentorSession)).one()


def test_a_booked_time_goes_to_whoever_becomes_responsible(
    browser, make, session, planned, place, founder, company
):
    successor = make.colleague(company, "member")
    browser.sign_in(founder)
    browser.send("programmes.name_responsible", {"responsible_id": str(successor.id)}, id=place.id)
    (_, sent), (method, taken) = entries(session, founder)
    assert (method, taken > sent) == ("CANCEL", True)
    assert entries(session, successor) == [("REQUEST", taken)]


def test_a_booked_time_leaves_the_calendar_of_who_leaves_the_company(
    browser, make, session, planned, founder, company
):
    head = make.colleague(company, "administrator")
    role = session.scalars(select(Affiliation).filter_by(person_id=founder.id)).one()
    browser.sign_in(head)
    browser.send("members.end_affiliation", slug=company.slug, id=role.id)
    assert [method for method, _ in entries(session, founder)] == ["REQUEST", "CANCEL"]
    assert [method for method, _ in entries(session, head)] == ["REQUEST"]


def test_nobody_is_sent_to_a_manager_who_has_left_the_team(
    browser, session, team, colleague, place, mentor, founder
):
    place.responsible = None
    browser.sign_in(founder)
    assert team.email in browser.get("programmes.participation", id=place.id).text
    role = session.scalars(select(StaffGrant).filter_by(person_id=team.id)).one()
    role.starts_at, role.ends_at = days(-50), days(-1)
    assert team.email not in browser.get("programmes.participation", id=place.id).text
    browser.sign_in(colleague)
    terms = {"goal": "Sell", "mentor_id": str(mentor.id), "hours": "1"}
    browser.fill("mentors.match", terms, id=place.id)
    texts = " ".join(" ".join(session.scalars(select(OutgoingMail.text))).split())
    assert "Write to the programme team" in texts


def test_the_new_owner_of_a_milestone_is_told_once(browser, make, session, team, place, company):
    milestone = make.Milestone(participation=place, title="Pilot", due_on=days(2).date())
    owner = make.colleague(company, "member")
    browser.sign_in(team)
    for _time in range(2):
        browser.fill("programmes.edit_milestone", {"owner_id": str(owner.id)}, id=milestone.id)
    assert mails(session) == [(owner.email, "You answer for “Pilot”")]


def test_the_new_contact_of_a_call_is_told_unless_they_took_it(
    browser, make, session, team, colleague
):
    call = make.Call(contact=team, title_en="Spring")
    browser.sign_in(team)
    for contact in (colleague, colleague, team):
        browser.fill("programmes.edit_call", {"contact_id": str(contact.id)}, id=call.id)
    assert mails(session) == [(colleague.email, "You answer for the call “Spring” now")]
    assert f"/programmes/manage/calls/{call.id}" in session.scalar(select(OutgoingMail.text))
    assert browser.client.get(f"/programmes/manage/calls/{call.id}").status_code == 200


def test_who_is_given_a_milestone_by_a_colleague_is_told(browser, make, session, place, founder):
    owner = make.colleague(place.organisation, "member")
    browser.sign_in(founder)
    words = {"title": "Pilot", "due_on": f"{days(9):%Y-%m-%d}", "owner_id": str(owner.id)}
    browser.fill("programmes.plan_milestone", words, id=place.id)
    assert mails(session) == [(owner.email, "You answer for “Pilot”")]


def test_a_former_owner_is_not_told_the_new_day(browser, make, session, team, place, company):
    former, owner = make.colleague(company, "member"), make.colleague(company, "member")
    milestone = make.Milestone(participation=place, owner=former, due_on=days(2).date())
    browser.sign_in(team)
    words = {"owner_id": str(owner.id), "due_on": f"{days(9):%Y-%m-%d}"}
    browser.fill("programmes.edit_milestone", words, id=milestone.id)
    readers = {address for address, _subject in mails(session)}
    assert (former.email in readers, owner.email in readers) == (False, True)


@pytest.mark.parametrize("has_left", [True, False])
@pytest.mark.parametrize("way", ["reopen", "judge_again", "readmitted"])
def test_a_milestone_that_goes_on_is_not_left_with_who_has_left(
    browser, make, session, team, place, company, founder, way, has_left
):
    owner = make.colleague(company, "member")
    milestone = make.Milestone(participation=place, owner=owner, due_on=days(20).date())
    browser.sign_in(team)
    if way == "reopen":
        browser.fill("programmes.drop_milestone", {"reason": "Not needed."}, id=milestone.id)
    elif way == "judge_again":
        milestone.assessed_by_id, milestone.assessed_at = team.id, days(0)
        milestone.state, milestone.submitted_at = "achieved", days(-1)
    else:
        browser.fill("programmes.finish_participation", {"reason": "Done early."}, id=place.id)
    if has_left:
        role = session.scalars(select(Affiliation).filter_by(person_id=owner.id)).one()
        browser.sign_in(founder)
        browser.send("members.end_affiliation", slug=company.slug, id=role.id)
        browser.sign_in(team)
    if way == "readmitted":
        browser.fill("programmes.readmit", {"reason": "It goes on."}, id=place.id)
    else:
        browser.send("programmes.move_milestone", id=milestone.id, move=way)
    page = browser.get("programmes.milestone", id=milestone.id)
    named = page.find("dt", string="Who sees to it").find_next("dd").text
    assert named == ("Nobody in particular" if has_left else owner.name)


def test_calendars_follow_a_company_into_the_one_that_it_is_merged_with(
    browser, make, session, planned, team, cohort, company, founder, merged
):
    browser.sign_in(team)
    pitch = {"title": "Pitch", "starts_at": f"{days(20):%Y-%m-%d}T09:00", "minutes": "90"}
    browser.fill("programmes.plan_cohort_session", pitch, id=cohort.id)
    kept = make.Organisation()
    head = make.colleague(kept)
    merged(company, kept)
    assert [method for method, _ in entries(session, founder)] == ["REQUEST"] * 2 + ["CANCEL"] * 2
    assert [method for method, _ in entries(session, head)] == ["REQUEST"] * 2


def test_a_time_that_a_merge_cancels_leaves_the_calendar(
    make, session, planned, cohort, company, founder, merged
):
    kept = make.Organisation()
    make.Participation(cohort=cohort, organisation=kept, state=ParticipationState.ACTIVE)
    cohort.held = 2
    merged(company, kept)
    assert [method for method, _ in entries(session, founder)] == ["REQUEST", "CANCEL"]


@pytest.mark.both_databases
def test_another_mentor_plans_nothing_at_the_same_time(browser, make, mentoring, planned):
    other = make.Mentoring(participation=mentoring.participation)
    browser.sign_in(other.mentor.person)
    when = {"starts_at": f"{planned.starts_at:%Y-%m-%d}T10:30"}
    page = browser.fill("mentors.plan_session", when, id=other.id, expect=422)
    assert "company" in page.select_one("#starts_at-error").text
