"""Office hours: opened several at once, booked by one company, moved and cancelled."""

from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import select

from portal.models import MentorSession, OutgoingMail, ParticipationState, SessionState
from tests.factories.base import days
from tests.feature.programmes.records import mails

OSLO = ZoneInfo("Europe/Oslo")
DAY = days(10).date()
HOURS = {
    "day": DAY.isoformat(), "first": "13:00", "last": "15:30", "minutes": "45", "place": "Room 2",
}  # fmt: skip


def sessions(session):
    query = select(MentorSession).order_by(MentorSession.starts_at, MentorSession.created_at)
    return session.scalars(query).all()


@pytest.fixture
def free(make, mentor):
    return make.MentorSession(mentor=mentor, place="Room 2")


@pytest.fixture
def booked(make, mentor, place, founder):
    return make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, booked_by_id=founder.id,
        is_office_hour=True,
    )  # fmt: skip


def test_a_mentor_opens_several_hours_each_week_by_the_clock(browser, session, mentor, ola):
    browser.sign_in(ola)
    until = (DAY + timedelta(days=20)).isoformat()
    page = browser.fill("mentors.open_hours", HOURS | {"until": until}, id=mentor.id)
    hours = sessions(session)
    told = [f"{each.starts_at.astimezone(OSLO):%H:%M}" for each in hours]
    assert told == ["13:00", "13:45", "14:30"] * 3
    assert {each.state for each in hours} == {SessionState.FREE}
    page = browser.fill("mentors.open_hours", HOURS, id=mentor.id, expect=422)
    assert "You have other times then, or are away." in page.text
    browser.fill("mentors.open_hours", HOURS | {"last": "17:00"}, id=mentor.id)
    assert "Left out for other times or an absence: 3." in browser.get("mentors.week").text
    assert len(sessions(session)) == 11
    browser.press("mentors.week", "Take all back")
    assert {each.state for each in sessions(session)} == {SessionState.CANCELLED}


def test_a_mentor_abroad_reads_both_clocks(browser, mentor, ola):
    ola.zone = "Asia/Tokyo"
    browser.sign_in(ola)
    page = browser.get("mentors.open_hours", id=mentor.id)
    assert "Times are read on the clock in Oslo. There it is now" in page.text
    browser.fill("mentors.open_hours", HOURS, id=mentor.id)
    page = browser.get("mentors.week")
    assert "The first is on" in page.text
    told = page.select_one(".rows strong").text
    assert "13:00 Oslo time (" in told
    assert "in Tokyo" in told


def test_the_link_to_a_video_meeting_can_be_pressed(browser, booked, ola):
    booked.place = "Room 2, or https://video.example/ola"
    browser.sign_in(ola)
    [link] = browser.get("mentors.session", id=booked.id).select("dl a")
    assert link["href"] == "https://video.example/ola"


IMPOSSIBLE_HOURS = [
    ({"last": "13:30"}, "last"),
    ({"last": "12:00"}, "last"),
    ({"day": "2020-01-01"}, "day"),
    ({"until": "2020-01-01"}, "until"),
    ({"until": "2190-01-01"}, "until"),
    ({"minutes": "1"}, "minutes"),
    ({"first": "noon"}, "first"),
    ({"minutes": "5", "until": (DAY + timedelta(days=100)).isoformat()}, "until"),
]


def test_hours_that_cannot_be_opened_are_told_at_the_field(browser, session, mentor, ola, subtests):
    browser.sign_in(ola)
    for answers, field in IMPOSSIBLE_HOURS:
        with subtests.test(str(answers)):
            page = browser.fill("mentors.open_hours", HOURS | answers, id=mentor.id, expect=422)
            assert page.select_one(f"#{field}-error")
            assert sessions(session) == []


def test_the_link_to_a_video_meeting_is_pressed_in_the_letters(
    browser, session, free, place, founder
):
    free.place = "Room 2, or https://video.example/a"
    browser.sign_in(founder)
    browser.fill("mentors.book", {"topic": "See https://firm.example"}, id=free.id)
    html = "".join(session.scalars(select(OutgoingMail.html)))
    assert html.count('<a href="https://video.example/a">') == 2
    assert 'href="https://firm.example' not in html


def test_a_company_books_a_time_and_both_sides_are_told(
    browser, make, session, free, mentor, place, founder, ola
):
    browser.sign_in(founder)
    browser.fill("mentors.book", {"topic": ""}, id=free.id, expect=422)
    browser.fill("mentors.book", {"topic": "Prices abroad"}, id=free.id)
    assert (free.state, free.participation_id) == (SessionState.BOOKED, place.id)
    assert [to for to, _subject in mails(session)] == [ola.email, founder.email]
    page = browser.send("mentors.book", {"topic": "Again"}, id=free.id, expect=409)
    assert "You have booked this time already." in page.text
    assert "Time with Ola Berg" in browser.get("site.desk").text
    browser.sign_in(ola)
    assert "Prices abroad" in browser.get("mentors.week").text


def test_all_sides_read_that_the_agreed_hours_are_used_and_who_agrees_on_more(
    browser, make, free, mentor, place, mentoring, founder, ola, team
):
    browser.sign_in(founder)
    used = "Nordlys Graphics has used all hours agreed with Ola Berg in “"
    assert used not in browser.get("mentors.book", id=free.id).text
    make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.HELD, starts_at=days(-9),
        minutes=mentoring.hours * 60, mentor_confirmed_at=days(-8), company_confirmed_at=days(-8),
    )  # fmt: skip
    page = browser.get("mentors.book", id=free.id)
    assert used in page.text
    assert page.select_one(".banner a")["href"] == f"mailto:{team.email}"
    team.state = "closed"
    assert browser.get("mentors.book", id=free.id).select_one(".banner a").text == "Write to us"
    team.state = "active"
    browser.sign_in(ola)
    assert used in browser.get("mentors.mentoring", id=mentoring.id).text
    browser.sign_in(team)
    page = browser.get("mentors.mentoring", id=mentoring.id)
    assert page.select_one(".banner a").text == "Agree on more hours"


@pytest.mark.parametrize(
    ("typed", "minutes"), [("45 min", 45), ("1,5 time", 90), ("2 hours", 120), ("50", 50)]
)
def test_how_long_a_time_is_may_have_its_unit(browser, session, mentor, ola, typed, minutes):
    browser.sign_in(ola)
    browser.fill("mentors.open_hours", HOURS | {"minutes": typed}, id=mentor.id)
    assert {each.minutes for each in sessions(session)} == {minutes}


def test_who_comes_second_keeps_the_topic_and_books_another_hour(
    browser, make, booked, mentor, cohort
):
    other = make.MentorSession(mentor=mentor, starts_at=booked.starts_at + timedelta(days=1))
    rival = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    browser.sign_in(make.colleague(rival.organisation, "administrator"))
    page = browser.send("mentors.book", {"topic": "Prices abroad"}, id=booked.id, expect=422)
    assert "This time is not free any more." in page.text
    assert not page.select("#topic-error")
    assert page.select_one("[name=topic]").text.strip() == "Prices abroad"
    [button] = page.select("button[formaction]")
    typed = {"topic": "Prices abroad", "csrf_token": browser.token()}
    browser.open("POST", button["formaction"], data=typed, expect=302)
    assert (other.participation_id, other.topic) == (rival.id, "Prices abroad")


@pytest.mark.both_databases
def test_a_company_has_one_time_at_once_whoever_the_mentor_is(
    browser, make, session, booked, founder
):
    also = make.MentorSession(starts_at=booked.starts_at + timedelta(minutes=30))
    after = make.MentorSession(starts_at=booked.ends_at)
    browser.sign_in(founder)
    page = browser.fill("mentors.book", {"topic": "Prices"}, id=also.id, expect=422)
    assert "The company has another time with a mentor then." in page.text
    browser.fill("mentors.book", {"topic": "Prices"}, id=after.id)
    assert (also.state, after.state) == (SessionState.FREE, SessionState.BOOKED)


def test_who_has_left_books_nothing(browser, free, place, founder):
    place.state, place.left_on = ParticipationState.LEFT_EARLY, days(-1).date()
    browser.sign_in(founder)
    browser.get("mentors.book", id=free.id, expect=404)


@pytest.mark.both_databases
def test_who_cancels_leaves_the_old_row_and_a_free_one(
    browser, session, booked, founder, ola, make
):
    browser.sign_in(founder)
    browser.fill("mentors.cancel", {"reason": "We are ill."}, id=booked.id)
    old, new = sessions(session)
    assert (old.id, old.state, old.reason) == (booked.id, SessionState.CANCELLED, "We are ill.")
    assert (new.state, new.starts_at, new.participation_id) == (
        SessionState.FREE, old.starts_at, None,
    )  # fmt: skip
    assert {to for to, _subject in mails(session)} == {ola.email, founder.email}
    browser.send("mentors.cancel", {"reason": ""}, id=booked.id, expect=409)
    assert len(sessions(session)) == 2


def test_a_time_of_their_own_is_open_to_nobody_when_the_company_cancels(
    browser, session, booked, founder
):
    booked.is_office_hour = False
    browser.sign_in(founder)
    browser.fill("mentors.cancel", {"reason": "We are ill."}, id=booked.id)
    assert [each.state for each in sessions(session)] == [SessionState.CANCELLED]


def test_a_mentor_who_cannot_come_opens_nothing_unless_they_say_so(browser, session, booked, ola):
    browser.sign_in(ola)
    page = browser.get("mentors.cancel", id=booked.id)
    assert page.select_one("#reopen")
    browser.fill("mentors.cancel", {"reason": "A meeting."}, id=booked.id)
    [old] = sessions(session)
    assert old.state is SessionState.CANCELLED


def test_a_time_moves_to_where_both_are_free(browser, make, session, booked, mentor, ola, founder):
    taken = make.MentorSession(
        mentor=mentor, starts_at=booked.starts_at + timedelta(hours=3), state=SessionState.BOOKED,
        participation=make.Participation(cohort=booked.participation.cohort),
    )  # fmt: skip
    before = booked.starts_at
    browser.sign_in(ola)
    for wrong in (taken.starts_at, days(-1)):
        typed = f"{wrong.astimezone(OSLO):%Y-%m-%dT%H:%M}"
        browser.fill("mentors.move", {"starts_at": typed}, id=booked.id, expect=422)
    assert booked.starts_at == before
    typed = f"{before.astimezone(OSLO) + timedelta(minutes=30):%Y-%m-%dT%H:%M}"
    browser.fill("mentors.move", {"starts_at": typed}, id=booked.id)
    assert timedelta(minutes=28) < booked.starts_at - before < timedelta(minutes=31)
    assert {subject.split(":")[0] for _to, subject in mails(session)} == {"New time"}
    browser.sign_in(founder)
    browser.get("mentors.move", id=booked.id, expect=403)


def test_a_time_that_moves_to_a_free_hour_uses_it_up(browser, make, booked, mentor, ola):
    free = make.MentorSession(mentor=mentor, starts_at=booked.starts_at + timedelta(hours=3))
    browser.sign_in(ola)
    typed = f"{free.starts_at.astimezone(OSLO):%Y-%m-%dT%H:%M}"
    browser.fill("mentors.move", {"starts_at": typed}, id=booked.id)
    assert free.state is SessionState.CANCELLED


def test_a_mentor_takes_back_what_is_free_and_plans_what_was_agreed(
    browser, session, free, mentoring, ola
):
    browser.sign_in(ola)
    browser.press("mentors.week", "Take back", id=None)
    assert free.state is SessionState.CANCELLED
    typed = f"{free.starts_at.astimezone(OSLO):%Y-%m-%dT%H:%M}"
    browser.fill("mentors.plan_session", {"starts_at": typed}, id=mentoring.id)
    made = sessions(session)[0] if sessions(session)[0].id != free.id else sessions(session)[1]
    assert (made.state, made.participation_id) == (
        SessionState.BOOKED, mentoring.participation_id,
    )  # fmt: skip
    browser.fill("mentors.plan_session", {"starts_at": typed}, id=mentoring.id, expect=422)


def test_a_time_that_was_written_down_for_the_wrong_company_is_taken_back(
    browser, session, mentoring, ola
):
    browser.sign_in(ola)
    typed = f"{days(-2).astimezone(OSLO):%Y-%m-%dT%H:%M}"
    browser.fill("mentors.plan_session", {"starts_at": typed}, id=mentoring.id)
    [made] = sessions(session)
    assert browser.get("mentors.session", id=made.id).main.find("a", string="Take back")
    browser.fill("mentors.cancel", id=made.id)
    assert made.state is SessionState.CANCELLED
    assert session.scalars(select(OutgoingMail)).all() == []


@pytest.fixture
def reported(browser, session, mentoring, ola):
    """A time that the mentor wrote down afterwards, as held."""
    browser.sign_in(ola)
    typed = f"{days(-2).astimezone(OSLO):%Y-%m-%dT%H:%M}"
    browser.fill("mentors.plan_session", {"starts_at": typed}, id=mentoring.id)
    [made] = sessions(session)
    browser.fill("mentors.report", {"outcome": "held", "notes": "Cash is low."}, id=made.id)
    return made


def test_a_time_that_the_mentor_alone_reported_is_taken_back(browser, reported, mentoring):
    assert browser.get("mentors.session", id=reported.id).main.find("a", string="Take back")
    browser.fill("mentors.cancel", id=reported.id)
    assert (reported.state, reported.mentor_confirmed_at) == (SessionState.CANCELLED, None)
    assert reported.notes == ""
    typed = f"{reported.starts_at.astimezone(OSLO):%Y-%m-%dT%H:%M}"
    browser.fill("mentors.plan_session", {"starts_at": typed}, id=mentoring.id)


def test_the_company_takes_back_nothing_and_its_answer_holds_a_time(
    browser, reported, founder, ola
):
    browser.sign_in(founder)
    browser.send("mentors.cancel", id=reported.id, expect=403)
    browser.press("mentors.session", "Yes, we met", id=reported.id)
    browser.sign_in(ola)
    browser.send("mentors.cancel", id=reported.id, expect=409)
    assert reported.state is SessionState.HELD


def test_staff_take_back_no_reported_time_of_their_own_company(
    browser, make, reported, company, team
):
    make.Affiliation(person=team, organisation=company)
    browser.sign_in(team)
    browser.send("mentors.cancel", id=reported.id, expect=403)
    assert not browser.get("mentors.session", id=reported.id).main.find("a", string="Take back")
    browser.sign_in(make.staff("programmes"))
    browser.fill("mentors.cancel", id=reported.id)
    assert reported.state is SessionState.CANCELLED


def test_nobody_else_touches_a_time(browser, make, booked, cohort):
    rival = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    for person in (make.colleague(rival.organisation, "administrator"), make.Mentor().person):
        browser.sign_in(person)
        browser.get("mentors.session", id=booked.id, expect=404)
        browser.send("mentors.cancel", {"reason": ""}, id=booked.id, expect=404)


@pytest.mark.parametrize("has_booked", [True, False])
def test_who_parts_hears_of_cancelled_times_only_where_there_were_some(
    browser, make, session, mentoring, mentor, place, team, has_booked
):
    if has_booked:
        make.MentorSession(mentor=mentor, participation=place, state=SessionState.BOOKED)
    browser.sign_in(team)
    browser.press("mentors.mentoring", "End", id=mentoring.id)
    ended = OutgoingMail.subject.contains("mentor")
    letters = session.scalars(select(OutgoingMail.text).where(ended)).all()
    told = ["Times that you had booked are cancelled." in text for text in letters]
    assert told == [has_booked] * 2


def test_a_company_whose_mentor_stops_reads_where_it_finds_help_until_there_is_another(
    browser, session, mentor, mentoring, team, founder, ola
):
    browser.sign_in(team)
    browser.press("mentors.mentor", "No mentor any more", id=mentor.id)
    letters = {each.recipient: each.text for each in session.scalars(select(OutgoingMail))}
    theirs, his = letters[founder.email], letters[ola.email]
    assert "We look for another mentor for you." in theirs
    assert "Book a time with one of our mentors" in theirs
    assert "Thank you for your help." in his
    assert "another mentor" not in his


def test_a_mentor_who_goes_away_is_booked_by_nobody_and_companies_hear_of_it(
    browser, make, session, mentor, mentoring, booked, free, founder, ola
):
    later = make.MentorSession(mentor=mentor, starts_at=days(40))
    free.starts_at = booked.starts_at + timedelta(hours=2)
    browser.sign_in(ola)
    away = {"away_from": days(0).date().isoformat(), "away_until": days(30).date().isoformat()}
    for wrong in ({"away_until": ""}, {"away_until": days(-1).date().isoformat()}):
        page = browser.fill("mentors.away", away | wrong, id=mentor.id, expect=422)
        assert page.select_one("#away_until-error")
    browser.fill("mentors.away", away | {"reason": "A new baby."}, id=mentor.id)
    cancelled = SessionState.CANCELLED
    assert [each.state for each in (booked, free, later)] == [cancelled, cancelled, "free"]
    letters = session.scalars(select(OutgoingMail).where(OutgoingMail.recipient == founder.email))
    texts = " ".join(letter.text for letter in letters)
    assert "Why: A new baby." in texts
    assert "is away from" in texts
    page = browser.fill("mentors.open_hours", HOURS, id=mentor.id, expect=422)
    assert "or are away" in page.text
    browser.sign_in(founder)
    assert "Away from" in browser.get("mentors.index").text
    browser.sign_in(ola)
    browser.fill("mentors.away", {"away_from": "", "away_until": ""}, id=mentor.id)
    browser.fill("mentors.open_hours", HOURS, id=mentor.id)


def test_staff_plan_and_move_nothing_to_a_day_on_which_a_mentor_is_away(
    browser, booked, mentor, mentoring, ola, team
):
    mentor.away_from, mentor.away_until = days(20).date(), days(29).date()
    when = {"starts_at": f"{days(25):%Y-%m-%dT12:00}"}
    browser.sign_in(team)
    for page, id in (("mentors.move", booked.id), ("mentors.plan_session", mentoring.id)):
        refused = browser.fill(page, when, id=id, expect=422)
        assert "The mentor is away that day." in refused.text
    browser.sign_in(ola)
    browser.fill("mentors.move", when, id=booked.id)


def test_a_mentor_who_is_away_is_not_proposed(browser, make, session, mentor, place, team):
    mentor.away_from, mentor.away_until = days(-1).date(), days(30).date()
    browser.sign_in(team)
    page = browser.get("mentors.match", id=place.id)
    assert not page.select("[name=mentor_id]")
    assert page.select_one(f"#other_id option[value='{mentor.id}']")


def test_an_absence_that_is_sent_twice_is_told_once(browser, session, mentor, mentoring, ola):
    browser.sign_in(ola)
    away = {"away_from": days(1).date().isoformat(), "away_until": days(30).date().isoformat()}
    for _time in range(2):
        browser.fill("mentors.away", away, id=mentor.id)
    assert len(mails(session)) == 1
    assert "nothing new is sent" in browser.get("mentors.mentor", id=mentor.id).text


def test_who_is_no_mentor_any_more_opens_no_hours(browser, mentor, ola):
    mentor.ended_on = days(0).date()
    browser.sign_in(ola)
    page = browser.send("mentors.open_hours", HOURS, id=mentor.id, expect=409)
    assert "no mentor any more" in page.text


def test_an_office_hour_is_cancelled_when_its_mentor_stops(
    browser, session, mentor, booked, team, founder
):
    browser.sign_in(team)
    browser.press("mentors.mentor", "No mentor any more", id=mentor.id)
    assert [each.state for each in sessions(session)] == [SessionState.CANCELLED]
    [subject] = [subject for to, subject in mails(session) if to == founder.email]
    assert subject.startswith("Cancelled")


def test_only_what_changes_is_called_new(browser, session, booked, ola):
    browser.sign_in(ola)
    browser.fill("mentors.move", id=booked.id)
    browser.fill("mentors.move", {"place": "Room 3"}, id=booked.id)
    subjects = session.scalars(select(OutgoingMail.subject))
    assert [subject.partition(":")[0] for subject in subjects] == ["New place"] * 2


def test_only_times_of_the_last_two_months_are_written_down(browser, session, mentoring, ola):
    browser.sign_in(ola)
    old, recent = (f"{days(ago).astimezone(OSLO):%Y-%m-%d}T12:00" for ago in (-62, -58))
    page = browser.fill("mentors.plan_session", {"starts_at": old}, id=mentoring.id, expect=422)
    assert "Only times of the last two months can be added." in page.text
    browser.fill("mentors.plan_session", {"starts_at": recent}, id=mentoring.id)
    assert len(sessions(session)) == 1


def test_who_parts_from_one_mentor_keeps_the_times_with_another(
    browser, make, mentoring, booked, place, team
):
    other = make.MentorSession(participation=place, state=SessionState.BOOKED, starts_at=days(6))
    browser.sign_in(team)
    browser.press("mentors.mentoring", "End", id=mentoring.id)
    assert (booked.state, other.state) == (SessionState.CANCELLED, SessionState.BOOKED)


def test_a_time_that_was_moved_for_one_company_is_not_opened_to_others(
    browser, make, mentor, place, founder, ola
):
    hour = make.MentorSession(mentor=mentor, place="Room 2", is_office_hour=True)
    other = make.Participation(cohort=place.cohort, state=ParticipationState.ACTIVE)
    browser.sign_in(founder)
    browser.fill("mentors.book", {"topic": "Prices"}, id=hour.id)
    browser.sign_in(ola)
    visit = {"starts_at": f"{days(12):%Y-%m-%d}T19:00", "place": "At Nordlys, door code 4711"}
    browser.fill("mentors.move", visit, id=hour.id)
    browser.sign_in(founder)
    browser.fill("mentors.cancel", {"reason": "We are ill."}, id=hour.id)
    browser.sign_in(make.colleague(other.organisation))
    assert "door code" not in browser.get("mentors.mentor", id=mentor.id).main.text
    late = browser.send("mentors.book", {"topic": "Export"}, id=hour.id, expect=422).main.text
    assert "not free any more" in late
    assert "Export" in late
    assert "door code" not in late


def test_a_mentor_sees_a_booking_behind_many_free_hours(browser, make, mentor, place, founder, ola):
    late = make.MentorSession(mentor=mentor, starts_at=days(85))
    browser.sign_in(founder)
    browser.fill("mentors.book", {"topic": "Prices abroad"}, id=late.id)
    browser.sign_in(ola)
    weekly = {"first": "09:00", "last": "14:00", "minutes": "30", "until": str(days(80).date())}
    for day in (days(10), days(11)):
        browser.fill("mentors.open_hours", weekly | {"day": str(day.date())}, id=mentor.id)
    page = browser.get("mentors.week")
    assert page.select_one(".lead").text.startswith("Next: Nordlys Graphics")
    assert "Prices abroad" in page.text
