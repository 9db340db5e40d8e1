"""What became of an hour: both sides say so, and what was agreed becomes milestones."""

import pytest
from sqlalchemy import select

from portal.models import Milestone, OutgoingMail, SessionSide, SessionState
from tests.factories.base import days
from tests.feature.programmes.records import mails
from tests.support.browser import filled_in

SECRET = "quietwordforstaff"


@pytest.fixture
def met(make, mentor, place, founder, mentoring):
    return make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, starts_at=days(-1),
        booked_by_id=founder.id,
    )  # fmt: skip


def used(browser, mentoring):
    return browser.get("mentors.mentoring", id=mentoring.id).select_one(".stat strong").text


@pytest.mark.both_databases
def test_hours_count_as_used_when_both_sides_say_that_they_met(
    browser, session, met, mentoring, ola, founder
):
    browser.sign_in(ola)
    assert "Did you meet Nordlys Graphics?" in browser.get("mentors.week").text
    browser.fill("mentors.report", {"outcome": "held"}, id=met.id)
    assert (met.state, met.company_confirmed_at) == (SessionState.HELD, None)
    assert used(browser, mentoring) == "0 of 10"
    assert "1 more that one side alone confirmed" in browser.get("mentors.week").text
    [(to, subject)] = mails(session)
    assert to == founder.email
    assert subject.startswith("Did Ola Berg and Nordlys Graphics meet on ")
    browser.sign_in(founder)
    assert "Did you meet Ola Berg?" in browser.get("site.desk").text
    browser.press("mentors.session", "Yes, we met", id=met.id)
    assert used(browser, mentoring) == "1 of 10"
    assert "Did you meet" not in browser.get("site.desk").text
    browser.send("mentors.confirm", id=met.id, outcome="mentor", expect=409)
    assert len(mails(session)) == 1


def test_both_words_stand_until_the_two_agree(browser, session, met, ola, founder, company):
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held"}, id=met.id)
    browser.sign_in(founder)
    browser.press("mentors.session", "We could not come", id=met.id)
    assert (met.state, met.company_confirmed_at) == (SessionState.HELD, None)
    facts = browser.get("mentors.session", id=met.id).select_one("#said + dl")
    said = [each.text for each in facts.select("dt, dd")]
    assert said == [ola.name, "They met", company.display_name, "The company did not come"]
    assert "Did you meet" not in browser.get("site.desk").text
    assert [to for to, _subject in mails(session)] == [founder.email, ola.email]
    browser.press("mentors.session", "Yes, we met", id=met.id)
    assert met.mentor_confirmed_at
    assert met.company_confirmed_at


def test_the_manager_of_the_cohort_says_what_counts_where_the_two_differ(
    browser, session, met, mentoring, ola, founder, team
):
    browser.sign_in(founder)
    browser.press("mentors.session", "The mentor did not come", id=met.id)
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held"}, id=met.id)
    assert (met.state, met.absent) == (SessionState.MISSED, SessionSide.MENTOR)
    assert "Change your answer" in browser.get("mentors.session", id=met.id).text
    browser.send(
        "mentors.settle", {"counts": "held", "reason": "I was there."}, id=met.id, expect=403
    )
    browser.sign_in(team)
    assert "Did Ola Berg and Nordlys Graphics meet?" in browser.get("site.desk").text
    counts = {"counts": "held", "reason": "They sat in our kitchen."}
    browser.fill("mentors.settle", counts, id=met.id)
    assert "Did Ola Berg and Nordlys" not in browser.get("site.desk").text
    assert used(browser, mentoring) == "1 of 10"
    letters = mails(session)
    browser.send("mentors.settle", counts, id=met.id)
    assert mails(session) == letters
    browser.sign_in(founder)
    page = browser.get("mentors.session", id=met.id)
    assert "The mentor did not come" in page.text
    assert counts["reason"] in page.text


def test_what_was_said_to_count_is_corrected_but_not_from_an_old_page(
    browser, met, mentoring, ola, founder, team
):
    browser.sign_in(founder)
    browser.press("mentors.session", "The mentor did not come", id=met.id)
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held"}, id=met.id)
    browser.sign_in(team)
    old = {"edited_version": str(met.version)}
    browser.fill("mentors.settle", {"counts": "held", "reason": "Ola was away."}, id=met.id)
    assert "Correct what counts" in browser.get("mentors.session", id=met.id).text
    meant = {"counts": "mentor", "reason": "Ola was away."}
    browser.fill("mentors.settle", meant | old, id=met.id, expect=409)
    browser.fill("mentors.settle", meant, id=met.id)
    assert used(browser, mentoring) == "0 of 10"


def test_the_time_that_it_took_counts_as_used(browser, met, mentoring, ola, founder):
    browser.sign_in(ola)
    form = browser.get("mentors.report", id=met.id)
    assert form.select_one("#minutes")["value"] == "60"
    browser.fill("mentors.report", {"outcome": "held", "minutes": "90"}, id=met.id)
    browser.sign_in(founder)
    assert "you met, for 90 minutes" in browser.get("mentors.session", id=met.id).text
    browser.press("mentors.session", "Yes, we met", id=met.id)
    assert used(browser, mentoring) == "1.5 of 10"


def test_a_wrong_length_that_both_confirmed_is_put_right(browser, met, mentoring, ola, founder):
    for minutes, hours in (("480", "8 of 10"), ("48", "0.8 of 10")):
        browser.sign_in(ola)
        browser.fill("mentors.report", {"outcome": "held", "minutes": minutes}, id=met.id)
        assert used(browser, mentoring) == "0 of 10"
        browser.sign_in(founder)
        browser.press("mentors.session", "Yes, we met", id=met.id)
        assert used(browser, mentoring) == hours


def test_a_company_that_confirmed_another_length_is_asked_again(
    browser, session, met, ola, founder
):
    browser.sign_in(founder)
    browser.press("mentors.session", "Yes, we met", id=met.id)
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held", "minutes": "90"}, id=met.id)
    assert (met.mentor_confirmed_at is None, met.company_confirmed_at) == (False, None)
    assert [to for to, _subject in mails(session)] == [ola.email, founder.email]


def test_nothing_is_said_of_a_time_that_has_not_begun(browser, met, ola, founder):
    met.starts_at = days(1)
    browser.sign_in(ola)
    browser.send("mentors.report", {"outcome": "held"}, id=met.id, expect=409)
    browser.sign_in(founder)
    browser.send("mentors.confirm", id=met.id, outcome="held", expect=409)
    assert met.state is SessionState.BOOKED


@pytest.mark.both_databases
def test_what_was_agreed_becomes_milestones_once(browser, session, met, place, ola, founder):
    browser.sign_in(ola)
    agreed = {"outcome": "held", "agreed": "- Call ten shops\n\n* Write a price list"}
    long = browser.fill("mentors.report", agreed | {"agreed": "x" * 161}, id=met.id, expect=422)
    assert "at most 160 characters on each line" in long.text
    browser.fill("mentors.report", agreed, id=met.id)
    due = days(20).date()
    form = "form[action$=milestones]"
    browser.fill("mentors.session", {"due_on": due.isoformat()}, id=met.id, form=form)
    made = session.scalars(select(Milestone).order_by(Milestone.title)).all()
    assert [(each.title, each.due_on, each.participation_id) for each in made] == [
        ("Call ten shops", due, place.id), ("Write a price list", due, place.id),
    ]  # fmt: skip
    to, subject = mails(session)[-1]
    assert (to, "milestones" in subject) == (founder.email, True)
    browser.sign_in(founder)
    assert "These became milestones on" in browser.get("mentors.session", id=met.id).text
    again = {"due_on": due.isoformat()}
    browser.send("mentors.plan_agreed", again, id=met.id, expect=409)
    assert len(session.scalars(select(Milestone)).all()) == 2


def test_a_mentor_is_told_that_the_team_reads_the_shared_notes(browser, met, ola, team):
    browser.sign_in(ola)
    form = browser.get("mentors.report", id=met.id)
    browser.fill("mentors.report", {"outcome": "held", "notes": "Kari may leave."}, id=met.id)
    browser.sign_in(team)
    assert "Kari may leave." in browser.get("mentors.session", id=met.id).text
    assert "Both the company and the team read this." in form.select_one("#notes").parent.text


def test_a_reopened_report_calls_its_minutes_and_notes_what_they_are(browser, met, ola):
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held", "minutes": "50"}, id=met.id)
    form = browser.get("mentors.report", id=met.id)
    assert form.select_one("#minutes")["value"] == "50"
    assert "whatever was booked" in form.text
    assert form.select_one("label[for=notes]").text.split() == ["Notes", "(optional)"]


def test_a_company_never_reads_the_notes_for_staff(
    browser, make, session, met, ola, founder, team, company
):
    browser.sign_in(ola)
    notes = {"outcome": "held", "notes": "We talked about prices.", "staff_notes": SECRET}
    browser.fill("mentors.report", notes, id=met.id)
    browser.sign_in(team)
    assert SECRET in browser.get("mentors.session", id=met.id).text
    make.StaffGrant(person=founder, role="programmes")  # who works for both reads as a company
    for person in (founder, make.colleague(company, "member")):
        browser.sign_in(person)
        page = browser.get("mentors.session", id=met.id)
        assert "We talked about prices." in page.text
        assert SECRET not in page.text
    assert not any(SECRET in mail for _to, mail in mails(session))
    [letter] = session.scalars(select(OutgoingMail.text).filter_by(recipient=founder.email))
    assert SECRET not in letter


@pytest.mark.both_databases
def test_a_mentoring_that_has_ended_keeps_its_hours_and_the_next_one_begins_with_none(
    browser, make, cohort, mentor, place, mentoring, team
):
    def hold(when, minutes):
        make.MentorSession(
            mentor=mentor, participation=place, state=SessionState.HELD, starts_at=when,
            minutes=minutes, mentor_confirmed_at=when, company_confirmed_at=when,
        )  # fmt: skip

    hold(days(-10), 180)
    mentoring.ended_on = days(-10).date()
    hold(days(-5), 60)  # an office hour, which needs no mentoring
    browser.sign_in(team)
    assert used(browser, mentoring) == "3 of 10"
    again = make.Mentoring(mentor=mentor, participation=place, hours=4, began_on=days(-3).date())
    hold(days(-1), 60)
    assert (used(browser, mentoring), used(browser, again)) == ("3 of 10", "2 of 4")
    assert "2 of 4" in browser.get("programmes.cohort", id=cohort.id).text


def test_notes_are_added_to_a_time_that_both_say_was_missed(browser, met, ola, founder):
    browser.sign_in(founder)
    browser.press("mentors.session", "We could not come", id=met.id)
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "company"}, id=met.id)
    assert not browser.get("mentors.report", id=met.id).select("[name=outcome], [name=minutes]")
    browser.fill("mentors.report", {"notes": "We try again in May."}, id=met.id)
    assert (met.state, met.notes) == (SessionState.MISSED, "We try again in May.")


def test_notes_are_changed_and_what_became_milestones_stays(browser, met, ola):
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held", "agreed": "Call ten shops"}, id=met.id)
    browser.send("mentors.plan_agreed", {"due_on": str(days(3650).date())}, id=met.id, expect=422)
    browser.send("mentors.plan_agreed", {"due_on": days(20).date().isoformat()}, id=met.id)
    assert not browser.get("mentors.report", id=met.id).select("#agreed")
    browser.fill("mentors.report", {"notes": "A good talk."}, id=met.id)
    assert (met.agreed, met.notes) == ("Call ten shops", "A good talk.")


def test_the_cohort_s_file_keeps_the_hours_of_a_graduate(
    browser, make, team, cohort, place, mentor, mentoring
):
    make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.HELD, starts_at=days(-5),
        minutes=180, mentor_confirmed_at=days(-4), company_confirmed_at=days(-4),
    )  # fmt: skip
    browser.sign_in(team)
    browser.send("programmes.move_participation", id=place.id, move="graduate")
    browser.get("programmes.export_companies", id=cohort.id, kind="csv")
    assert ";3;10" in browser.response.text


@pytest.mark.parametrize(
    ("counts", "state"), [("held", SessionState.HELD), ("company", SessionState.MISSED)]
)
def test_staff_correct_what_both_sides_got_wrong(browser, met, ola, founder, team, counts, state):
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held", "minutes": "450"}, id=met.id)
    right = {"counts": counts, "minutes": "45", "reason": "A slip."}
    browser.sign_in(team)
    assert not browser.get("mentors.settle", id=met.id).select("[name=counts]")
    browser.sign_in(founder)
    browser.press("mentors.session", "Yes, we met", id=met.id)
    browser.sign_in(team)
    assert "Correct what counts" in browser.get("mentors.session", id=met.id).main.text
    browser.fill("mentors.settle", right, id=met.id)
    browser.sign_in(ola)
    assert not browser.get("mentors.report", id=met.id).select("[name=minutes]")
    assert (met.state, met.minutes) == (state, 45)
    assert "both sides" not in browser.get("mentors.session", id=met.id).main.text


def test_a_company_confirms_only_the_length_that_it_read(
    browser, another_browser, met, ola, founder
):
    browser.sign_in(founder)
    opened = filled_in(browser.get("mentors.session", id=met.id).select_one("form[action$=held]"))
    another_browser.sign_in(ola)
    another_browser.fill("mentors.report", {"outcome": "held", "minutes": "180"}, id=met.id)
    page = browser.send("mentors.confirm", opened, id=met.id, outcome="held", expect=409)
    assert (met.minutes, met.company_confirmed_at) == (180, None)
    assert "changed to 180 minutes" in page.main.text
    browser.press("mentors.session", "Yes, we met", id=met.id)
    assert met.company_confirmed_at


def test_points_that_changed_are_read_before_they_become_milestones(
    browser, another_browser, session, met, ola, team
):
    another_browser.sign_in(ola)
    another_browser.fill("mentors.report", {"outcome": "held", "agreed": "Call shops"}, id=met.id)
    browser.sign_in(team)
    form = browser.get("mentors.session", id=met.id).select_one("form[action$=milestones]")
    another_browser.fill("mentors.report", {"agreed": "Hire a seller"}, id=met.id)
    page = browser.send("mentors.plan_agreed", filled_in(form), id=met.id, expect=422)
    assert session.scalars(select(Milestone.title)).all() == []
    assert "Hire a seller" in page.text
    browser.send("mentors.plan_agreed", filled_in(page.main.form), id=met.id)
    assert session.scalars(select(Milestone.title)).all() == ["Hire a seller"]


def test_a_mentor_is_told_which_points_came_too_late(browser, another_browser, met, ola, team):
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": "held", "agreed": "Call shops"}, id=met.id)
    opened = filled_in(browser.get("mentors.report", id=met.id).main.form)
    another_browser.sign_in(team)
    another_browser.press("mentors.session", "Make them milestones", id=met.id)
    more = {"agreed": "Call shops\nHire a seller", "notes": "A good talk."}
    browser.send("mentors.report", opened | more, id=met.id)
    assert (met.agreed, met.notes) == ("Call shops", "A good talk.")
    assert "not saved: Hire a seller" in browser.get("mentors.session", id=met.id).text


@pytest.mark.both_databases
@pytest.mark.parametrize("outcome", ["held", "company"])
def test_a_late_report_waits_on_desks(browser, at, met, ola, founder, team, outcome):
    met.starts_at = days(-59)
    browser.sign_in(ola)
    browser.fill("mentors.report", {"outcome": outcome}, id=met.id)
    for day, waits in ((days(2), True), (days(61), False)):
        at(day)
        browser.sign_in(founder)
        assert ("Did you meet Ola Berg?" in browser.get("site.desk").text) is waits
        browser.sign_in(team)
        of_team = browser.get("site.desk").select(f"a[href*='{met.mentor_id}']")
        assert bool(of_team) is (waits or outcome == "held")  # which may count for the funder
