"""The companies of a cohort on one page: who needs somebody, letters and milestones for many."""

from datetime import timedelta

import pytest
from openpyxl import load_workbook
from sqlalchemy import select

from portal.core import clock
from portal.models import (
    CohortState,
    CompanyFate,
    ContactNote,
    EmailAddress,
    FigureMoment,
    Milestone,
    MilestoneState,
    OutgoingMail,
    ParticipationState,
    SessionState,
)
from portal.models.members.addresses import Delivery
from tests.factories.base import days
from tests.feature.programmes.records import mails
from tests.support.statements import recorded_statements

LONG = days(-100).date()
ADDING = "form:has([name=days_after])"


@pytest.fixture
def cohort(make, team):
    return make.Cohort(
        name_en="Spring cohort", capacity=9, state=CohortState.RUNNING, manager=team, starts_on=LONG
    )


@pytest.fixture
def join(make, cohort):
    def join(name, **more):
        organisation = make.Organisation(display_name=name)
        make.colleague(organisation, "administrator", name=f"Head of {name}")
        given = {"state": ParticipationState.ACTIVE, "joined_on": LONG} | more
        return make.Participation(cohort=cohort, organisation=organisation, **given)

    return join


def names(page):
    return [each.select_one("a").text for each in page.select("tbody th")]


def row_of(page, name):
    [row] = [each for each in page.select("tbody tr") if name in each.select_one("th").text]
    return row.get_text(" ", strip=True)


def test_those_come_first_who_need_somebody_each_with_the_reason(browser, make, team, cohort, join):
    fine, silent, missed, owes, used = map(join, ("Fine", "Silent", "Missed", "Owes", "Used"))
    for each in (fine, missed, owes, used):
        make.ContactNote(organisation=each.organisation, held_on=days(-5).date())
    make.Milestone(
        participation=missed, title="First customer", state=MilestoneState.MISSED,
        due_on=days(-20).date(),
    )  # fmt: skip
    make.FigureRequest(participation=owes, due_on=days(-3).date())
    mentoring = make.Mentoring(participation=used, hours=2)
    make.MentorSession(
        participation=used, mentor=mentoring.mentor, state=SessionState.HELD, minutes=120,
        starts_at=days(-2), mentor_confirmed_at=days(-1), company_confirmed_at=days(-1),
    )  # fmt: skip
    browser.sign_in(team)
    page = browser.get("programmes.cohort", id=cohort.id)
    assert names(page) == ["Missed", "Owes", "Silent", "Used", "Fine"]
    assert "Missed “First customer”, which was due on" in row_of(page, "Missed")
    assert "Owes figures since" in row_of(page, "Owes")
    assert "Nothing heard since" in row_of(page, "Silent")
    assert "2 of 2" in row_of(page, "Used")
    assert "hour with a mentor" in row_of(page, "Used")
    for need, count in (("any", 4), ("silent", 1), ("missed", 1), ("figures", 1), ("", 5)):
        assert len(names(browser.get("programmes.cohort", id=cohort.id, need=need))) == count, need
    page = browser.get("programmes.cohort", id=cohort.id, need="silent")
    assert "need%3Dsilent" in page.select_one("a[href*='/talks/new']")["href"]
    page = browser.get("programmes.cohort", id=cohort.id, state="paused")
    assert names(page) == []
    assert "Write to these" not in page.text


@pytest.mark.parametrize("sign", ["session", "mentor", "milestone", "figures", "talk"])
def test_a_company_is_silent_six_weeks_after_the_last_sign(
    browser, session, make, team, cohort, join, sign
):
    company = join("Nordlys")
    for far, silent in ((-43, True), (-41, False)):
        at = days(far).replace(hour=12)
        if sign == "session":
            held = make.CohortSession(cohort=cohort, starts_at=at)
            make.Attendance(session_id=held.id, participation=company)
        elif sign == "mentor":
            hour = {"state": SessionState.HELD, "starts_at": at}
            make.MentorSession(participation=company, **hour)
        elif sign == "milestone":
            make.Milestone(
                participation=company, state=MilestoneState.DROPPED, submitted_at=at
            )  # fmt: skip
        elif sign == "figures":
            make.FigureRequest(
                participation=company, answered_at=at, state="answered", as_of=at.date(),
                moment=FigureMoment.DURING,
            )  # fmt: skip
        else:
            make.ContactNote(organisation=company.organisation, held_on=at.date())
        browser.sign_in(team)
        page = browser.get("programmes.cohort", id=cohort.id, need="silent")
        assert (names(page) == ["Nordlys"]) is silent, far


def test_signing_in_and_being_absent_are_no_signs(browser, make, team, cohort, join):
    company = join("Nordlys")
    held = make.CohortSession(cohort=cohort, starts_at=days(-2))
    make.Attendance(session_id=held.id, participation=company, came=False)
    make.MentorSession(participation=company, state=SessionState.MISSED, starts_at=days(-1))
    company.responsible = make.colleague(company.organisation, "member")
    browser.sign_in(company.responsible)
    browser.get("programmes.participation", id=company.id)
    assert company.responsible.last_signed_in_at is not None
    browser.sign_in(team)
    page = browser.get("programmes.cohort", id=cohort.id, need="silent")
    assert names(page) == ["Nordlys"]
    assert "not yet" in row_of(page, "Nordlys")


def test_what_staff_put_down_of_a_company_is_no_sign_of_it(browser, make, team, cohort, join):
    company, at = join("Nordlys"), days(-1)
    make.FigureRequest(
        participation=company, answered_at=at, accepted_at=at, state="accepted",
        fate=CompanyFate.UNREACHABLE,
    )  # fmt: skip
    browser.sign_in(team)
    assert names(browser.get("programmes.cohort", id=cohort.id, need="silent")) == ["Nordlys"]


def test_the_list_comes_as_a_file(browser, tmp_path, team, cohort, join):
    join("=SUM(A1)")
    browser.sign_in(team)
    browser.get("programmes.export_companies", id=cohort.id, kind="csv", need="silent")
    text = browser.response.data.decode("utf-8-sig")
    assert "'=SUM(A1)" in text
    assert "Nothing heard since" in text
    assert ";Last heard from;How;" in text
    browser.get("programmes.export_companies", id=cohort.id, kind="xlsx")
    file = tmp_path / "companies.xlsx"
    file.write_bytes(browser.response.data)
    sheet = load_workbook(file).active
    assert [cell.value for cell in sheet["A"]] == ["Company", "=SUM(A1)"]


def test_the_page_costs_the_same_for_many_companies_and_years(
    browser, session, make, team, cohort, join
):
    counts = []
    for size in (1, 12):
        for number in range(size):
            company = join(f"Firm {size}-{number}")
            for year in range(size):
                make.FigureRequest(
                    participation=company, as_of=days(-90 * year).date(), state="answered",
                    answered_at=days(-90 * year),
                )  # fmt: skip
        browser.sign_in(team)
        with recorded_statements() as statements:
            browser.get("programmes.cohort", id=cohort.id)
        counts.append(len(statements))
    assert counts[0] == counts[1] <= 12


def test_a_letter_reaches_everybody_once_in_their_language(
    browser, session, make, team, cohort, join
):
    one, two = join("One"), join("Two")
    reader = make.colleague(one.organisation, "member", name="Liv", language="nb")
    one.responsible = reader
    nobody = make.Participation(cohort=cohort, organisation=make.Organisation(display_name="Nil"))
    browser.sign_in(team)
    page = browser.get("programmes.write_to_companies", id=cohort.id)
    ticked = [box["value"] for box in page.select("[name=companies][checked]")]
    assert set(ticked) == {str(each.id) for each in (one, two, nobody)}
    answers = {
        "companies": ticked, "subject": "Demo day", "text": "Bring **slides**.",
        "subject_again": "Visning", "text_again": "Ta med **lysbilder**.",
    }  # fmt: skip
    for _click in range(2):
        browser.send("programmes.write_to_companies", answers, id=cohort.id)
    assert sorted(subject for _to, subject in mails(session)) == ["Demo day", "Visning"]
    assert dict(mails(session))[reader.email] == "Visning"
    letters = session.scalars(select(OutgoingMail)).all()
    assert {letter.written_by_id for letter in letters} == {team.id}
    assert (
        "Nobody can be written to at: Nil." in browser.get("programmes.cohort", id=cohort.id).text
    )


def test_an_address_whose_letters_come_back_is_not_counted_as_written_to(browser, session, make):
    place = make.Participation(organisation__display_name="Nil")
    person = make.colleague(place.organisation, "administrator")
    session.flush()
    address = session.scalars(select(EmailAddress).filter_by(person_id=person.id)).one()
    address.delivery, address.unreachable_since = Delivery.UNREACHABLE, clock.now()
    browser.sign_in(make.staff("programmes"))
    answers = {"companies": [str(place.id)], "subject": "Demo day", "text": "Come."}
    browser.send("programmes.write_to_companies", answers, id=place.cohort_id)
    page = browser.get("programmes.cohort", id=place.cohort_id)
    assert "Nobody can be written to at: Nil." in page.text


def test_ticked_companies_are_asked_about_first_and_they_alone_are_written_to(
    browser, session, make, team, cohort, join
):
    one, two = join("One"), join("Two")
    one.responsible = make.colleague(one.organisation, "member", email="liv@example.org")
    two.responsible = make.colleague(two.organisation, "member", email="per@example.org")
    browser.sign_in(team)
    ticked = {"ticked": "1", "companies": str(one.id)}
    page = browser.send("programmes.write_to_companies", ticked, id=cohort.id, expect=200)
    assert [box["value"] for box in page.select("[name=companies][checked]")] == [str(one.id)]
    assert not page.select(".errors")
    browser.send("programmes.write_to_companies", {"subject": "x"}, id=cohort.id, expect=422)
    assert mails(session) == []
    letter = {"companies": str(one.id), "subject": "Your pitch", "text": "Ten minutes."}
    browser.send("programmes.write_to_companies", letter, id=cohort.id)
    assert mails(session) == [("liv@example.org", "Your pitch")]
    make.ContactNote(organisation=one.organisation)
    letter = {"subject": "How are you?", "text": "Call us."}
    browser.fill("programmes.write_to_companies", letter, id=cohort.id, need="silent")
    assert mails(session)[1:] == [("per@example.org", "How are you?")]


def test_all_get_a_milestone_of_the_programme_once(browser, session, make, team, cohort, join):
    one, two = join("One"), join("Two")
    browser.sign_in(team)
    page = browser.get("programmes.give_milestone", id=cohort.id)
    assert "no milestones for whole cohorts yet" in page.text
    answers = {"title": "Talk to ten customers", "days_after": "120"}
    browser.fill("programmes.milestone_templates", answers, id=cohort.programme_id)
    page = browser.fill(
        "programmes.milestone_templates", answers, form=ADDING, id=cohort.programme_id, expect=422
    )
    assert "There is a milestone of this name already." in page.text
    for _click in range(2):
        browser.fill("programmes.give_milestone", id=cohort.id)
    milestones = session.scalars(select(Milestone)).all()
    assert {each.participation_id for each in milestones} == {one.id, two.id}
    assert {each.due_on for each in milestones} == {LONG + timedelta(days=120)}
    assert len(mails(session)) == 2
    late = {"due_on": days(-1).date().isoformat()}
    page = browser.fill("programmes.give_milestone", late, id=cohort.id, expect=422)
    assert "which is past" in page.text


@pytest.mark.parametrize(("first", "moved"), [(0, ["Plan"]), (120, ["Plan", "A sale"])])
def test_another_day_replaces_those_that_are_past_or_else_all(
    browser, session, make, team, cohort, join, first, moved
):
    join("One")
    browser.sign_in(team)
    ticked = [
        str(make.MilestoneTemplate(programme_id=cohort.programme_id, title=title, days_after=n).id)
        for title, n in (("Plan", first), ("A sale", 150))
    ]
    answers = {"template_ids": ticked, "due_on": days(3).date().isoformat()}
    browser.fill("programmes.give_milestone", answers, id=cohort.id)
    titles = select(Milestone.title).filter_by(due_on=days(3).date()).order_by(Milestone.id)
    assert session.scalars(titles).all() == moved


def test_several_milestones_are_given_at_once_in_one_letter(browser, session, make, team, join):
    company = join("One")
    cohort = company.cohort
    browser.sign_in(team)
    for title, after in (("Plan", "0"), ("Ten customers", "120"), ("A sale", "150")):
        words = {"title": title, "days_after": after}
        browser.fill("programmes.milestone_templates", words, form=ADDING, id=cohort.programme_id)
    make.MilestoneTemplate(programme_id=cohort.programme_id, title="A sale", days_after=160)
    browser.fill("programmes.give_milestone", id=cohort.id)  # those to come are ticked
    titles = session.scalars(select(Milestone.title).order_by(Milestone.due_on))
    assert list(titles) == ["Ten customers", "A sale"]
    [letter] = session.scalars(select(OutgoingMail))
    assert letter.subject == "New milestones for One"
    assert "“Ten customers”, due on" in letter.text
    assert "“A sale”, due on" in letter.text


def test_what_one_press_gave_is_dropped_at_once_but_for_what_somebody_touched(
    browser, session, make, team, join
):
    then = days(-1)
    first, second, touched = (
        make.Milestone(participation=join(name), created_at=then)
        for name in ("One", "Two", "Three")
    )
    browser.sign_in(team)
    browser.fill("programmes.edit_milestone", {"title": "Talk to twelve customers"}, id=touched.id)
    answers = {"reason": "For the next cohort.", "together": "y"}
    browser.fill("programmes.drop_milestone", answers, id=first.id)
    states = [each.state.value for each in (first, second, touched)]
    assert states == ["dropped", "dropped", "planned"]


def test_a_talk_is_noted_from_the_list_and_counts_at_once(browser, session, team, cohort, join):
    join("Nordlys")
    browser.sign_in(team)
    page = browser.get("programmes.cohort", id=cohort.id)
    [link] = [each["href"] for each in page.select("tbody a") if "Note a talk" in each.text]
    form = browser.open("GET", link).select_one("main form")
    answers = {box["name"]: box.get("value", "") for box in form.select("input[type=hidden]")}
    answers |= {"kind": "call", "held_on": days(0).date().isoformat(), "text": "All is well."}
    for _click in range(2):
        browser.open("POST", link, data=answers, expect=302)
    assert browser.response.location.endswith(f"/programmes/cohorts/{cohort.id}")
    assert [note.text for note in session.scalars(select(ContactNote))] == ["All is well."]
    assert "talk with us" in browser.get("programmes.cohort", id=cohort.id).text


def test_cohorts_that_go_on_are_one_click_from_all_programmes(browser, make, team, cohort):
    over = make.Cohort(name_en="Autumn cohort", state=CohortState.COMPLETED)
    browser.sign_in(team)
    page = browser.get("programmes.manage")
    assert page.select_one(f"main a[href$='/cohorts/{cohort.id}']").text == "Spring cohort"
    assert over.name_en not in page.text


def test_staff_are_told_when_they_take_in_a_company_that_nobody_confirmed(
    browser, team, cohort, company
):
    company.confirmed_at = None
    browser.sign_in(team)
    answers = {"organisation": company.display_name, "reason": "They asked."}
    browser.fill("programmes.admit", answers, id=cohort.id)
    page = browser.open("GET", browser.response.location)
    assert "Nobody has confirmed this organisation yet." in page.text


@pytest.mark.parametrize("side", ["mentor", "company"])
def test_an_hour_that_one_side_alone_confirmed_is_not_used(browser, make, team, cohort, join, side):
    mentoring = make.Mentoring(participation=join("Nordlys"), hours=1)
    make.MentorSession(
        participation=mentoring.participation, mentor=mentoring.mentor, state=SessionState.HELD,
        starts_at=days(-2), **{f"{side}_confirmed_at": days(-1)},
    )  # fmt: skip
    browser.sign_in(team)
    assert "0 of 1" in row_of(browser.get("programmes.cohort", id=cohort.id), "Nordlys")


def test_who_leaves_a_company_frees_only_their_own_tasks_in_it(browser, make):
    company = make.Organisation()
    leaver, stays = make.Affiliation(organisation=company), make.colleague(company)
    here = make.Participation(organisation=company, responsible_id=leaver.person.id)
    of_colleague = make.Participation(organisation=company, responsible_id=stays.id)
    elsewhere = make.Participation(responsible_id=leaver.person.id)
    milestone = make.Milestone(participation=here, owner_id=stays.id)
    browser.sign_in(stays)
    browser.fill("members.end_affiliation", slug=company.slug, id=leaver.id)
    assert here.responsible_id is None
    assert (of_colleague.responsible_id, milestone.owner_id) == (stays.id, stays.id)
    assert elsewhere.responsible_id == leaver.person.id


def test_two_hundred_companies_stand_on_one_page(browser, make, team, cohort):
    for _company in range(200):
        make.Participation(cohort=cohort)
    browser.sign_in(team)
    page = browser.get("programmes.cohort", id=cohort.id)
    assert (len(names(page)), page.select("a[rel=next]")) == (200, [])


@pytest.mark.both_databases
def test_the_newest_sign_is_named_with_its_day(browser, make, team, cohort, join):
    company = join("Nordlys")
    came_at, handed_in_at = (days(far).replace(hour=12) for far in (-20, -10))
    make.ContactNote(organisation=company.organisation, held_on=days(-30).date())
    held = make.CohortSession(cohort=cohort, starts_at=came_at)
    make.Attendance(session_id=held.id, participation=company)
    browser.sign_in(team)
    page = browser.get("programmes.cohort", id=cohort.id)
    assert f"{came_at:%-d %B %Y}, session of the cohort" in page.tbody.text
    make.Milestone(participation=company, state="submitted", submitted_at=handed_in_at)
    page = browser.get("programmes.cohort", id=cohort.id)
    assert f"{handed_in_at:%-d %B %Y}, milestone handed in" in page.tbody.text


def test_a_late_milestone_and_used_hours_are_said_in_words(browser, make, team, cohort, join):
    company, due_on = join("Nordlys"), days(-3).date()
    make.Milestone(participation=company, title="A sale", due_on=due_on)
    mentoring = make.Mentoring(participation=company, hours=2)
    make.MentorSession(
        participation=company, mentor=mentoring.mentor, state=SessionState.HELD, minutes=120,
        starts_at=days(-2), mentor_confirmed_at=days(-1), company_confirmed_at=days(-1),
    )  # fmt: skip
    browser.sign_in(team)
    row = row_of(browser.get("programmes.cohort", id=cohort.id), "Nordlys")
    assert f"“A sale” was due on {due_on:%-d %B %Y} and is not handed in." in row
    assert "Has used all 2 hours agreed with its mentors." in row


def test_the_file_leaves_out_whom_the_filter_does(browser, make, team, cohort, join):
    join("Silent")
    make.ContactNote(organisation=join("Heard").organisation)
    browser.sign_in(team)
    page = browser.get("programmes.cohort", id=cohort.id, need="silent")
    browser.open("GET", page.select_one("a[href*='companies.csv']")["href"])
    assert [line.split(";")[0] for line in browser.response.text.splitlines()[1:]] == ["Silent"]


@pytest.mark.both_databases
def test_silence_stands_on_the_desk_of_the_manager_alone_until_a_talk(
    browser, make, team, colleague, join
):
    one, two = join("One"), join("Two")
    browser.sign_in(colleague)
    assert "Nothing is heard" not in browser.get("site.desk").text
    browser.sign_in(team)
    assert "Nothing is heard from 2 companies" in browser.get("site.desk").text
    make.ContactNote(organisation=one.organisation)
    assert "Nothing is heard from Two" in browser.get("site.desk").text
    make.ContactNote(organisation=two.organisation)
    assert "Nothing is heard" not in browser.get("site.desk").text


def test_a_milestone_with_a_long_text_of_the_programme_is_moved(browser, session, team, join):
    cohort = join("One").cohort
    browser.sign_in(team)
    words = {"title": "A sale", "days_after": "120", "description": "x" * 5000}
    browser.fill("programmes.milestone_templates", words, id=cohort.programme_id)
    browser.fill("programmes.give_milestone", id=cohort.id)
    milestone, later = session.scalars(select(Milestone)).one(), days(40).date()
    browser.fill("programmes.edit_milestone", {"due_on": later.isoformat()}, id=milestone.id)
    assert (milestone.due_on, milestone.description) == (later, words["description"])
    another = {"description": "y" * 5000}
    page = browser.fill("programmes.edit_milestone", another, id=milestone.id, expect=422)
    assert "Write at most 4,000 characters." in page.text


@pytest.mark.parametrize("attribute", ["action", "formaction"])
def test_changing_the_language_does_not_turn_some_ticks_into_all(
    browser, team, cohort, join, attribute
):
    one, _two = join("One"), join("Two")
    browser.sign_in(team)
    answers = {"title": "Talk to ten customers", "days_after": "120"}
    browser.fill("programmes.milestone_templates", answers, id=cohort.programme_id)
    page = browser.get("programmes.cohort", id=cohort.id)
    address = page.select_one(f"[aria-labelledby=companies] [{attribute}]")[attribute]
    ticked = {"csrf_token": browser.token(), "ticked": "1", "companies": str(one.id)}
    page = browser.open("POST", address, data=ticked, expect=200)
    assert len(page.select("[name=companies][checked]")) == 1
    headers = {"Sec-Fetch-Site": "same-origin", "Referer": f"http://localhost{address}"}
    browser.open("POST", "/language", data={"language": "nb"}, headers=headers, expect=302)
    browser.language = "nb"
    page = browser.open("GET", browser.response.location)
    assert [box.has_attr("checked") for box in page.select("[name=companies]")] == [False, False]


def test_only_companies_that_take_part_can_be_ticked(browser, team, cohort, join):
    here = join("Here")
    join("Gone", state=ParticipationState.LEFT_EARLY, left_on=days(-1).date())
    browser.sign_in(team)
    page = browser.get("programmes.cohort", id=cohort.id)
    assert [box["value"] for box in page.select("[name=companies]")] == [str(here.id)]
    page = browser.get("programmes.cohort", id=cohort.id, state="left_early")
    assert names(page) == ["Gone"]
    assert "who are ticked" not in page.text
    assert not page.select("td.tick")
