"""The pool: who is asked, who says yes, how busy everybody is, and what nobody covers."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import Mentor, MentorSession, OutgoingMail, Person, Service, SessionState
from tests.factories.base import days
from tests.feature.programmes.records import actions, mails

ANSWERS = {"hours_a_month": "8", "skills": ["export", "law"], "confidential": "y"}


def test_somebody_from_outside_is_asked_and_says_yes(browser, session, team):
    browser.sign_in(team)
    asked = {"email": " Ola@Mentors.example ", "name": "Ola Berg", "language": "nb"}
    browser.fill("mentors.invite", asked)
    assert "Has not answered yet" in browser.get("mentors.index").text
    [(to, subject)] = mails(session)
    assert (to, subject) == ("ola@mentors.example", "Vil du være mentor for bedriftene våre?")
    person = session.scalars(select(Person).filter_by(email="ola@mentors.example")).one()
    mentor = session.scalars(select(Mentor)).one()
    assert "/mentors/" in session.scalar(select(OutgoingMail.text)) or person.password_hash is None

    person.verified_at = days(0)  # by the link in the letter
    browser.sign_in(person)
    browser.get("mentors.week", expect=302)
    page = browser.fill("mentors.accept", ANSWERS | {"confidential": ""}, id=mentor.id, expect=422)
    assert "Companies can only talk freely if you do." in page.text
    browser.fill("mentors.accept", ANSWERS, id=mentor.id)
    assert (mentor.hours_a_month, mentor.accepted_at is not None) == (8, True)
    assert {row.skill for row in mentor.skills} == {Service.EXPORT, Service.LAW}
    assert "Open office hours" in browser.get("mentors.week").text
    assert actions(session) == ["mentor.invited", "mentor.accepted"]


def test_nobody_who_was_only_asked_is_shown_as_a_mentor_nor_asked_for_an_organisation(
    browser, mentor, ola, founder, place
):
    mentor.accepted_at = None
    browser.sign_in(founder)
    assert "Nobody is a mentor yet." in browser.get("mentors.index").text
    browser.sign_in(ola)
    assert "Mentors help companies" in browser.get("mentors.index").text
    page = browser.get("site.desk")
    assert "You are asked to be a mentor." in page.text
    assert "Register your organisation" not in page.text


def test_who_is_a_mentor_is_not_asked_twice_and_who_said_no_is(browser, mentor, ola, team):
    browser.sign_in(team)
    asked = {"email": ola.email, "language": "en"}
    page = browser.fill("mentors.invite", asked, expect=422)
    assert "This person is a mentor already." in page.text
    mentor.accepted_at = None
    browser.sign_in(ola)
    assert browser.get("mentors.accept", id=mentor.id).select("form[data-confirm]")
    browser.press("mentors.accept", "Decline the invitation", id=mentor.id)
    page = browser.get("mentors.accept", id=mentor.id)
    assert "This invitation is over." in page.text
    assert not page.select("main form")
    assert mentor.ended_on
    browser.get("mentors.week", expect=404)
    browser.sign_in(team)
    browser.fill("mentors.invite", asked)
    assert mentor.ended_on is None


def test_mentors_and_staff_change_what_is_offered_and_others_do_not(
    browser, mentor, ola, team, founder, place
):
    for person, hours in ((ola, 3), (team, 12)):
        browser.sign_in(person)
        browser.fill("mentors.edit", {"hours_a_month": str(hours), "skills": "law"}, id=mentor.id)
        assert mentor.hours_a_month == hours
        assert [row.skill for row in mentor.skills] == [Service.LAW]
    before = {"edited_version": str(mentor.version)}
    browser.fill("mentors.edit", {"skills": "export"}, id=mentor.id)
    page = browser.fill("mentors.edit", before | {"skills": "law"}, id=mentor.id, expect=409)
    assert page.select_one(".theirs")
    browser.sign_in(founder)
    browser.get("mentors.edit", id=mentor.id, expect=403)
    assert "ola@mentors.example" not in browser.get("mentors.mentor", id=mentor.id).text


def test_the_pool_says_how_busy_everybody_is_and_what_is_missing(
    browser, make, mentoring, mentor, company, place, team
):
    tag = make.Tag(label_en="Sound", label_nb="Lyd")
    company.tags, company.sought = [tag], [Service.EXPORT, Service.CAPITAL]
    both = {"mentor_confirmed_at": days(-2), "company_confirmed_at": days(-2)}
    held = {"mentor": mentor, "participation": place, "state": SessionState.HELD}
    make.MentorSession(**held, **both, starts_at=days(-3), minutes=90)
    make.MentorSession(**held, mentor_confirmed_at=days(-2), starts_at=days(-4), minutes=60)
    browser.sign_in(team)
    page = browser.get("mentors.index")
    row = page.select_one("table tbody tr").get_text(" ", strip=True)
    assert "2.5 of 6 agreed" in row  # ten hours in the four months of this company
    assert "1.5 and 1 that one side alone confirmed" in row
    missing = page.select_one("#missing").parent.get_text(" ", strip=True)
    assert "Capital and funding 1 company looks for it" in missing
    assert "Sound 1 company works in it" in missing
    assert "Export" not in missing


def test_who_ends_tells_the_companies_and_frees_the_calendar(
    browser, make, session, mentoring, mentor, place, founder, ola, team
):
    booked = make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, booked_by_id=founder.id
    )
    free = make.MentorSession(mentor=mentor, starts_at=booked.starts_at + timedelta(hours=1))
    browser.sign_in(team)
    browser.press("mentors.mentor", "No mentor any more", id=mentor.id)
    assert mentor.ended_on
    assert mentoring.ended_on
    assert (booked.state, free.state) == (SessionState.CANCELLED, SessionState.CANCELLED)
    assert len(session.scalars(select(MentorSession)).all()) == 2
    told = {to for to, _subject in mails(session)}
    assert told == {founder.email, ola.email}
    browser.sign_in(ola)
    browser.get("mentors.week", expect=404)


def test_who_ends_takes_back_a_whole_year_of_hours(browser, session, make, mentor, team):
    first = make.MentorSession(mentor=mentor).starts_at
    for hours in range(1, 205):
        make.MentorSession(mentor=mentor, starts_at=first + timedelta(hours=hours))
    browser.sign_in(team)
    browser.press("mentors.mentor", "No mentor any more", id=mentor.id)
    assert {*session.scalars(select(MentorSession.state))} == {SessionState.CANCELLED}


@pytest.mark.parametrize("who", ["newcomer", "founder"])
def test_others_see_the_mentors_only_while_they_take_part(browser, make, mentor, who, founder):
    browser.sign_in(founder if who == "founder" else make.Person())
    assert "Ola Berg" not in browser.get("mentors.index").text
    browser.get("mentors.mentor", id=mentor.id, expect=404)
    browser.get("mentors.invite", expect=403)


def test_a_company_sees_its_own_mentor_first_with_the_hours(browser, make, mentoring, founder):
    make.Mentor(person=make.Person(name="Anne Aas"))
    browser.sign_in(founder)
    first, second = browser.get("mentors.index").select("main .rows li")
    assert "Mentor of Nordlys Graphics: 0 of 10 hours used" in first.text
    assert "Anne Aas" in second.text


def test_staff_who_are_mentors_find_their_own_week(browser, make, team):
    mentor = make.Mentor(person=team)
    browser.sign_in(team)
    page = browser.get("mentors.mentor", id=mentor.id)
    assert page.find("a", string="Your week as a mentor")["href"] == "/mentors/week"
    other = make.Mentor(person=make.Person())
    assert "Your week as a mentor" not in browser.get("mentors.mentor", id=other.id).text


def test_the_pool_says_what_each_is_good_at_and_how_much_time_they_give(browser, mentor, team):
    mentor.hours_a_month = 7
    browser.sign_in(team)
    row = browser.get("mentors.index").select_one("table tbody tr").get_text(" ", strip=True)
    assert row.startswith("Ola Berg")
    assert "Export and market entry" in row
    assert "0 of 7 agreed" in row


def test_a_former_mentor_is_led_back_to_the_desk(browser, mentoring, mentor, ola, team):
    browser.sign_in(team)
    browser.send("mentors.end", id=mentor.id)
    browser.sign_in(ola)
    assert (
        browser.get("mentors.mentoring", id=mentoring.id).select_one(".above a")["href"] == "/desk"
    )


@pytest.mark.parametrize("has_another", [True, False])
def test_another_mentor_is_looked_for_only_where_none_is_left(
    browser, session, make, team, place, founder, mentor, mentoring, has_another
):
    if has_another:
        make.Mentoring(mentor=make.Mentor(), participation=place, began_on=days(-5).date())
    browser.sign_in(team)
    browser.send("mentors.end", id=mentor.id)
    letter = session.scalar(select(OutgoingMail.text).filter_by(recipient=founder.email))
    desk = browser.get("site.desk").text
    looks = "We look for another" in letter, "Find them another mentor" in desk
    assert looks == (not has_another,) * 2


def test_who_only_claims_the_address_does_not_become_the_mentor(browser, session, ola, team):
    ola.verified_at = None
    browser.sign_in(team)
    browser.fill("mentors.invite", {"email": ola.email, "language": "en"})
    mentor = session.scalars(select(Mentor)).one()
    browser.sign_in(ola)
    browser.send("mentors.accept", ANSWERS, id=mentor.id, expect=409)
    browser.send("mentors.decline", id=mentor.id, expect=409)
    assert (mentor.accepted_at, mentor.ended_on) == (None, None)
    page = browser.get("mentors.accept", id=mentor.id)
    assert "Confirm your e-mail address first" in page.main.text


def test_a_mentor_who_must_prove_the_address_again_reads_of_no_company(
    browser, make, ola, mentor, mentoring, company
):
    booked = make.MentorSession(
        mentor=mentor, participation=mentoring.participation, state="booked", starts_at=days(1)
    )
    browser.sign_in(ola)
    open_to_all = (("site.desk", {}), ("mentors.mentor", {"id": mentor.id}))
    assert all(company.display_name in browser.get(page, **at).text for page, at in open_to_all)
    ola.verified_at = None
    assert not any(company.display_name in browser.get(page, **at).text for page, at in open_to_all)
    browser.get("mentors.mentoring", id=mentoring.id, expect=404)
    browser.get("mentors.session", id=booked.id, expect=404)
    browser.get("mentors.week", expect=302)
    assert browser.response.location.startswith("/confirm-address")


def test_colleagues_find_another_mentor_for_the_managers_own_company(
    browser, make, team, place, mentor, mentoring
):
    make.Affiliation(person=team, organisation=place.organisation)
    browser.sign_in(make.staff("programmes"))
    browser.send("mentors.end", id=mentor.id)
    assert "Find them another mentor" in browser.get("site.desk").text
    browser.sign_in(team)
    assert "Find them another mentor" not in browser.get("site.desk").text
