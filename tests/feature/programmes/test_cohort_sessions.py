"""Sessions of a whole cohort: companies hear of them, and staff say who came."""

from datetime import UTC, date, datetime

import pytest
from icalendar import Calendar
from sqlalchemy import select, update

from portal.models import (
    Affiliation,
    Attendance,
    CohortSession,
    CohortState,
    OutgoingMail,
    ParticipationState,
    StaffGrant,
)
from portal.platform import indicators
from portal.programmes.indicators import activities
from tests.factories.base import days
from tests.feature.programmes.records import mails

ANSWERS = {"title": "Selling abroad", "starts_at": "2040-05-02T09:00", "minutes": "90"}


@pytest.fixture
def cohort(make, team):
    ends_on = date(2040, 6, 30)
    return make.Cohort(state=CohortState.RUNNING, manager=team, ends_on=ends_on)


@pytest.fixture
def place(make, cohort, company, founder):
    return make.Participation(
        cohort=cohort, organisation=company, state=ParticipationState.ACTIVE,
        joined_on=days(-30).date(),
    )  # fmt: skip


def test_companies_hear_of_a_session_and_of_every_change(
    browser, session, team, cohort, place, founder
):
    browser.sign_in(team)
    page = browser.get("programmes.plan_cohort_session", id=cohort.id)
    key = {"key": page.select_one("[name=key]")["value"]}
    for _click in range(2):
        browser.send("programmes.plan_cohort_session", ANSWERS | key, id=cohort.id)
    browser.fill("programmes.plan_cohort_session", ANSWERS, id=cohort.id)
    meeting = session.scalars(select(CohortSession)).one()
    browser.sign_in(founder)
    for page in ("programmes.cohort", "programmes.participation"):
        id = cohort.id if page == "programmes.cohort" else place.id
        assert "Selling abroad" in browser.get(page, id=id).text
    browser.get("programmes.cohort_session_calendar", id=meeting.id)
    assert b"SUMMARY:Selling abroad" in browser.response.data

    browser.sign_in(team)
    browser.fill("programmes.edit_cohort_session", {"text": "Bring a pen."}, id=meeting.id)
    assert len(mails(session)) == 1, "another text alone is no news"
    browser.fill("programmes.edit_cohort_session", {"starts_at": "2040-05-03T09:00"}, id=meeting.id)
    browser.press("programmes.cohort_session", "Cancel the session", id=meeting.id)
    browser.send("programmes.cancel_cohort_session", id=meeting.id, expect=409)
    letters = session.scalars(
        select(OutgoingMail).order_by(OutgoingMail.created_at, OutgoingMail.id)
    ).all()
    assert {letter.recipient for letter in letters} == {founder.email}
    entries = [Calendar.from_ical(letter.calendar) for letter in letters]
    assert [each["METHOD"] for each in entries] == ["REQUEST", "REQUEST", "CANCEL"]
    events = [each.walk("VEVENT")[0] for each in entries]
    assert len({each["UID"] for each in events}) == 1
    sequences = [each["SEQUENCE"] for each in events]
    assert sequences == sorted(set(sequences))
    browser.sign_in(founder)
    assert "Selling abroad" not in browser.get("programmes.cohort", id=cohort.id).text


def test_the_calendar_has_a_long_link_to_join_and_the_way_to_the_page(
    browser, session, team, cohort, place
):
    link = f"https://meet.example/{'0' * 250}"
    browser.sign_in(team)
    browser.fill("programmes.plan_cohort_session", ANSWERS | {"place": link}, id=cohort.id)
    letter = session.scalars(select(OutgoingMail)).one()
    [event] = Calendar.from_ical(letter.calendar).walk("VEVENT")
    assert (event["LOCATION"], event["DESCRIPTION"]) == (link, event["URL"])


def test_the_calendar_has_what_staff_wrote_without_its_marks(browser, session, team, cohort, place):
    browser.sign_in(team)
    browser.fill("programmes.plan_cohort_session", ANSWERS | {"text": "A **pen**."}, id=cohort.id)
    letter = session.scalars(select(OutgoingMail)).one()
    [event] = Calendar.from_ical(letter.calendar).walk("VEVENT")
    assert event["DESCRIPTION"] == f"A pen.\n\n{event['URL']}"


def test_a_link_to_join_is_pressed_on_the_page_and_the_rest_stays_text(
    browser, session, team, cohort
):
    link = f"https://meet.example/{'0' * 200}?a=1&b=2"
    browser.sign_in(team)
    answers = ANSWERS | {"place": f"<b>Loft</b> or {link}"}
    browser.fill("programmes.plan_cohort_session", answers, id=cohort.id)
    id = session.scalars(select(CohortSession.id)).one()
    lead = browser.get("programmes.cohort_session", id=id).select_one(".lead")
    assert lead.a["href"] == link
    assert lead.text.endswith("<b>Loft</b> or https://meet.example/0000000...")


def test_a_link_to_join_is_pressed_in_the_letter(browser, session, team, cohort, place):
    browser.sign_in(team)
    online = ANSWERS | {"place": "https://video.example/a"}
    browser.fill("programmes.plan_cohort_session", online, id=cohort.id)
    assert '<a href="https://video.example/a">' in session.scalar(select(OutgoingMail.html))


def test_nobody_is_said_to_be_told_or_ticked_where_no_company_is(
    browser, session, make, team, cohort
):
    browser.sign_in(team)
    browser.fill("programmes.plan_cohort_session", ANSWERS, id=cohort.id)
    meeting = session.scalars(select(CohortSession)).one()
    page = browser.get("programmes.cohort_session", id=meeting.id)
    assert "Companies that join find it on their page." in page.text
    held = make.CohortSession(cohort=cohort, starts_at=days(-1))
    page = browser.get("programmes.attendance", id=held.id)
    assert "say on the page of the session that it did not take place" in page.text


def test_who_joins_later_finds_the_sessions_in_the_calendar_that_they_follow(
    browser, make, team, cohort, founder, company
):
    make.CohortSession(cohort=cohort, title="Selling abroad", starts_at=days(9))
    make.CohortSession(title="Of another cohort", starts_at=days(9))
    make.Participation(cohort=cohort, organisation=company, responsible=founder)
    for person, there in ((founder, 1), (team, 1), (make.colleague(company, "member"), 0)):
        browser.sign_in(person)
        address = browser.send("events.own_calendar", expect=200).select_one("code.address").text
        token = address.rsplit("/", 1)[1].removesuffix(".ics")
        browser.get("events.calendar_feed", token=token)
        events = Calendar.from_ical(browser.response.data).walk("VEVENT")
        assert [str(each["SUMMARY"]) for each in events] == ["Selling abroad"] * there


def test_who_has_left_the_team_follows_the_sessions_of_their_cohort_no_more(
    browser, session, make, team, cohort
):
    make.CohortSession(cohort=cohort, starts_at=days(9))
    browser.sign_in(team)
    address = browser.send("events.own_calendar", expect=200).select_one("code.address").text
    session.execute(update(StaffGrant).filter_by(person_id=team.id).values(ends_at=days(-1)))
    session.commit()
    browser.get("events.calendar_feed", token=address.rsplit("/", 1)[1].removesuffix(".ics"))
    assert Calendar.from_ical(browser.response.data).walk("VEVENT") == []


def test_a_session_lies_ahead_and_in_a_cohort_that_goes_on(browser, session, make, team, cohort):
    browser.sign_in(team)
    at = {"id": cohort.id}
    late = ANSWERS | {"starts_at": "2020-05-02T09:00"}
    page = browser.fill("programmes.plan_cohort_session", late, expect=422, **at)
    assert "The cohort had not begun then." in page.text
    slip = ANSWERS | {"starts_at": "2041-05-02T09:00"}
    page = browser.fill("programmes.plan_cohort_session", slip, expect=422, **at)
    assert "The last day of the cohort is 30 June 2040." in page.text
    page = browser.fill("programmes.plan_cohort_session", {"minutes": "2"}, expect=422, **at)
    assert "Write a number from 5 to 1440." in page.text
    cohort.state = CohortState.COMPLETED
    browser.send("programmes.plan_cohort_session", ANSWERS, expect=409, **at)


def test_staff_say_who_came_and_all_are_ticked_at_first(
    browser, session, make, team, cohort, place
):
    late = make.Participation(cohort=cohort, joined_on=days(0).date())
    absent = make.Participation(cohort=cohort, joined_on=days(-30).date())
    held = make.CohortSession(cohort=cohort, starts_at=days(-1))
    browser.sign_in(team)
    page = browser.get("programmes.attendance", id=held.id)
    ticked = {box["value"] for box in page.select("[name=came]") if box.has_attr("checked")}
    assert ticked == {str(place.id), str(absent.id)}
    assert str(late.id) not in page.text
    for _click in range(2):
        browser.fill("programmes.attendance", {"came": str(place.id)}, id=held.id)
    kept = {row.participation_id: row.came for row in session.scalars(select(Attendance))}
    assert kept == {place.id: True, absent.id: False}
    assert held.attendance_at
    page = browser.get("programmes.attendance", id=held.id)
    assert [box["value"] for box in page.select("[name=came][checked]")] == [str(place.id)]
    stale = {"came": str(absent.id), "edited_version": "1"}
    page = browser.send("programmes.attendance", stale, id=held.id, expect=409)
    assert "Nordlys Graphics" in page.select_one(".theirs").text
    assert held.version > 1
    browser.send("programmes.cancel_cohort_session", id=held.id, expect=409)
    browser.fill("programmes.attendance", {"came": None}, id=held.id)
    browser.press("programmes.cohort_session", "It did not take place", id=held.id)
    ahead = make.CohortSession(cohort=cohort)
    browser.send("programmes.attendance", id=ahead.id, expect=409)


def test_who_came_is_said_in_norwegian_too(browser, make, team, cohort, place):
    make.Participation(cohort=cohort, joined_on=days(-30).date())
    held = make.CohortSession(cohort=cohort, starts_at=days(-1))
    browser.language = team.language = "nb"
    browser.sign_in(team)
    browser.fill("programmes.attendance", {"came": str(place.id)}, id=held.id)
    page = browser.get("programmes.cohort_session", id=held.id)
    words = sorted(each.text for each in page.select("[aria-labelledby=came] .when"))
    assert words == ["Kom", "Kom ikke"]


def test_a_session_that_was_held_is_written_down_and_nobody_gets_a_letter(
    browser, session, make, team, company
):
    cohort = make.Cohort(
        state=CohortState.RUNNING, manager=team, starts_on=days(-40).date(), ends_on=days(40).date()
    )
    make.Participation(cohort=cohort, organisation=company, joined_on=days(-30).date())
    browser.sign_in(team)
    held = ANSWERS | {"starts_at": f"{days(-3):%Y-%m-%dT%H:%M}"}
    browser.fill("programmes.plan_cohort_session", held, id=cohort.id)
    meeting = session.scalars(select(CohortSession)).one()
    assert browser.response.location.endswith(f"/manage/sessions/{meeting.id}/attendance")
    assert company.display_name in browser.get("programmes.attendance", id=meeting.id).text
    assert mails(session) == []
    browser.press("programmes.cohort_session", "It did not take place", id=meeting.id)
    assert meeting.cancelled_at
    assert mails(session) == []


def test_a_cohort_is_not_shortened_to_end_before_a_session(browser, make, team, cohort):
    make.CohortSession(cohort=cohort, starts_at=datetime(2040, 5, 1, 22, 30, tzinfo=UTC))
    cancelled_start = datetime(2040, 6, 1, 9, tzinfo=UTC)
    make.CohortSession(cohort=cohort, starts_at=cancelled_start, cancelled_at=days(-1))
    make.CohortSession(starts_at=cancelled_start)  # of another cohort
    browser.sign_in(team)
    too_early = {"ends_on": "2040-05-01"}
    page = browser.fill("programmes.edit_cohort", too_early, id=cohort.id, expect=422)
    assert "a session on 2 May 2040" in page.select_one("#ends_on-error").text
    browser.fill("programmes.edit_cohort", {"ends_on": "2040-05-02"}, id=cohort.id)
    assert cohort.ends_on == date(2040, 5, 2)


def test_the_team_reaches_every_session_of_a_year(browser, make, team, cohort):
    weekly = [make.CohortSession(cohort=cohort, starts_at=days(7 * n + 3)) for n in range(-26, 26)]
    browser.sign_in(team)
    page = browser.get("programmes.cohort", id=cohort.id)
    assert all(page.select(f"a[href*='{each.id}']") for each in weekly)


def test_a_company_sees_all_others_of_a_large_cohort(browser, make, cohort, place, founder):
    for _company in range(101):
        make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    browser.sign_in(founder)
    page = browser.get("programmes.cohort", id=cohort.id)
    assert len(page.select("[aria-labelledby=others] li")) == 101


def test_a_cancelled_session_says_so_in_the_calendar_that_is_followed(browser, make, team, cohort):
    meeting = make.CohortSession(cohort=cohort)
    browser.sign_in(team)
    browser.press("programmes.cohort_session", "Cancel the session", id=meeting.id)
    address = browser.send("events.own_calendar", expect=200).select_one("code.address").text
    browser.get("events.calendar_feed", token=address.rsplit("/", 1)[1].removesuffix(".ics"))
    [event] = Calendar.from_ical(browser.response.data).walk("VEVENT")
    assert (event["SUMMARY"], event["STATUS"]) == ("Cancelled: Selling abroad", "CANCELLED")
    browser.get("programmes.cohort_session_calendar", id=meeting.id)
    assert "SUMMARY:Cancelled: Selling abroad" in browser.response.text


@pytest.mark.both_databases
def test_sessions_pass_from_who_leaves_the_company_to_who_hears_now(
    browser, session, make, team, cohort, place, company, founder
):
    place.responsible = per = make.colleague(company, "member")
    browser.sign_in(team)
    browser.fill("programmes.plan_cohort_session", ANSWERS, id=cohort.id)
    role = session.scalars(select(Affiliation).filter_by(person_id=per.id)).one()
    browser.sign_in(founder)
    browser.fill("members.end_affiliation", slug=company.slug, id=role.id)
    entries = select(OutgoingMail).where(OutgoingMail.calendar.contains("VEVENT"))
    sent = [
        (at.recipient, Calendar.from_ical(at.calendar)["METHOD"]) for at in session.scalars(entries)
    ]
    expected = [(per.email, "REQUEST"), (per.email, "CANCEL"), (founder.email, "REQUEST")]
    assert sorted(sent) == sorted(expected)


def test_sessions_come_and_go_with_the_role_that_binds_the_company(
    browser, session, make, team, cohort, place, company, founder
):
    per = make.colleague(company, "member")
    browser.sign_in(team)
    browser.fill("programmes.plan_cohort_session", ANSWERS, id=cohort.id)
    browser.sign_in(founder)
    for role in ("representative", "administrator", "member"):
        live = select(Affiliation.id).filter_by(person_id=per.id, ends_at=None)
        at = {"slug": company.slug, "id": session.scalars(live).one()}
        browser.fill("members.change_role", {"role": role}, **at)
    entries = select(OutgoingMail.calendar).filter_by(recipient=per.email).order_by(OutgoingMail.id)
    methods = [Calendar.from_ical(each)["METHOD"] for each in session.scalars(entries) if each]
    assert methods == ["REQUEST", "CANCEL"]


def test_a_session_from_lunch_to_lunch_is_shown_until_it_ends(
    browser, make, cohort, place, founder
):
    make.CohortSession(cohort=cohort, title="Lunch to lunch", starts_at=days(-0.8), minutes=1440)
    make.CohortSession(cohort=cohort, title="Over by now", starts_at=days(-0.8))
    browser.sign_in(founder)
    for page, id in (("programmes.cohort", cohort.id), ("programmes.participation", place.id)):
        text = browser.get(page, id=id).text
        assert "Lunch to lunch" in text
        assert "Over by now" not in text


def test_the_page_of_a_session_says_when_it_ends(browser, session, team, cohort):
    browser.sign_in(team)
    browser.fill("programmes.plan_cohort_session", ANSWERS, id=cohort.id)
    meeting = session.scalars(select(CohortSession)).one()
    page = browser.get("programmes.cohort_session", id=meeting.id)
    assert "09:00 to 10:30" in page.select_one(".lead").text


def test_letters_about_a_session_say_when_it_ends(browser, session, team, cohort, place):
    browser.sign_in(team)
    browser.fill("programmes.plan_cohort_session", ANSWERS, id=cohort.id)
    meeting = session.scalars(select(CohortSession)).one()
    browser.fill("programmes.edit_cohort_session", {"minutes": "420"}, id=meeting.id)
    said = " ".join(" ".join(session.scalars(select(OutgoingMail.text))).split())
    assert "09:00 to 10:30" in said
    assert "09:00 to 16:00" in said


def listed_sessions(browser, cohort):
    page = browser.get("programmes.cohort_sessions", id=cohort.id)
    return {
        part.h2.text: [link.text for link in part.select("a")]
        for part in page.select("main section")
    }


def test_a_company_finds_earlier_sessions_and_those_far_ahead(
    browser, make, cohort, place, founder
):
    for day in (-20, -5, *range(1, 13)):
        make.CohortSession(cohort=cohort, title=f"Day {day}", starts_at=days(day))
    make.CohortSession(cohort=cohort, starts_at=days(-3), cancelled_at=days(-4))
    other = make.Participation(organisation=place.organisation).cohort
    make.CohortSession(cohort=other, starts_at=days(-3))
    browser.sign_in(founder)
    for page, id in (("programmes.cohort", cohort.id), ("programmes.participation", place.id)):
        assert browser.get(page, id=id).select(f'a[href$="/cohorts/{cohort.id}/sessions"]')
    assert listed_sessions(browser, cohort) == {
        "Sessions to come": [f"Day {day}" for day in range(1, 13)],
        "Earlier": ["Day -5", "Day -20"],
    }


def test_the_list_of_sessions_ends_where_a_company_left(browser, make, cohort, place, founder):
    place.state, place.left_on = ParticipationState.LEFT_EARLY, days(-10).date()
    for day in (-5, 5):
        make.CohortSession(cohort=cohort, starts_at=days(day))
    browser.sign_in(founder)
    assert "no sessions to show" in browser.get("programmes.cohort_sessions", id=cohort.id).text
    make.CohortSession(cohort=cohort, title="Kick-off", starts_at=days(-20))
    assert listed_sessions(browser, cohort) == {"Earlier": ["Kick-off"]}


@pytest.mark.parametrize("moment", ["starts_at", "cancelled_at"])
def test_the_last_day_ends_at_the_clusters_midnight(browser, make, cohort, place, founder, moment):
    place.state = ParticipationState.LEFT_EARLY
    place.joined_on, place.left_on = date(2025, 5, 1), date(2025, 6, 10)
    browser.sign_in(founder)
    for hour, status in ((21, 200), (22, 404)):
        times = {"starts_at": days(5), moment: datetime(2025, 6, 10, hour, 30, tzinfo=UTC)}
        row = make.CohortSession(cohort=cohort, **times)
        browser.get("programmes.cohort_session", id=row.id, expect=status)


def test_a_session_to_come_makes_it_no_dearer_to_let_companies_begin(browser, make, team):
    def statements(sessions):
        cohort = make.Cohort(state=CohortState.RUNNING, manager=team)
        places = [make.Participation(cohort=cohort) for _each in range(3)]
        for _each in range(sessions):
            make.CohortSession(cohort=cohort, starts_at=days(9))
        browser.send("programmes.begin_companies", id=cohort.id)
        assert {place.state for place in places} == {ParticipationState.ACTIVE}
        return browser.reads

    browser.sign_in(team)
    assert statements(1) == statements(0)


def test_only_what_ended_with_a_cohort_comes_back_with_it(
    browser, make, at, team, colleague, cohort, place
):
    cohort.held = 1
    held, missed, coming, dropped = (
        make.CohortSession(cohort=cohort, starts_at=days(day)) for day in (-3, 1, 20, 21)
    )
    dropped.cancelled_at = days(-1)
    parted, following = (make.Mentoring(participation=place) for _mentor in range(2))
    browser.sign_in(team)
    browser.press("mentors.mentoring", "End", id=parted.id)
    ending = {"reason": "The funding ends.", f"company_{place.id.hex}": "finishes"}
    browser.fill("programmes.end_cohort", ending, id=cohort.id, move="complete")
    at(days(2))
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", {"reason": "Too early."}, id=cohort.id)
    assert [each for each in (held, missed, coming, dropped) if each.cancelled_at] == [
        missed, dropped,
    ]  # fmt: skip
    assert (bool(parted.ended_on), following.ended_on) == (True, None)


def test_an_applicant_to_another_cohort_is_not_named_when_one_ends(browser, make, team, cohort):
    make.Application(sent=True, organisation__display_name="Ravn Interactive")
    browser.sign_in(team)
    browser.fill("programmes.end_cohort", {"reason": "No money."}, id=cohort.id, move="cancel")
    page = browser.get("programmes.manage_cohort", id=cohort.id)
    assert "everybody concerned is told" in page.text


def test_an_applicant_whose_only_reader_is_blocked_is_named_when_a_cohort_ends(
    browser, make, team, cohort, company, founder
):
    make.Application(call=make.Call(cohort=cohort), organisation=company, sent=True)
    founder.state = "blocked"
    browser.sign_in(team)
    browser.fill("programmes.end_cohort", {"reason": "No money."}, id=cohort.id, move="cancel")
    page = browser.get("programmes.manage_cohort", id=cohort.id)
    assert "everybody concerned is told" not in page.text


def test_a_cancelled_session_is_no_activity_of_the_cluster(app, session, make, cohort):
    for cancelled_at in (None, days(-9)):
        make.CohortSession(cohort=cohort, starts_at=days(-3), cancelled_at=cancelled_at)
    session.commit()
    with app.app_context():
        assert activities(indicators.as_of(now=days(0))).numbers["others"] == 1


def test_a_company_does_not_read_which_others_came(browser, make, team, cohort, place, founder):
    absent = make.Participation(cohort=cohort, joined_on=days(-30).date()).organisation
    held = make.CohortSession(cohort=cohort, starts_at=days(-1))
    browser.sign_in(team)
    browser.fill("programmes.attendance", {"came": str(place.id)}, id=held.id)
    assert absent.display_name in browser.get("programmes.cohort_session", id=held.id).text
    browser.sign_in(founder)
    assert absent.display_name not in browser.get("programmes.cohort_session", id=held.id).text
