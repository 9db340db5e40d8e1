"""Who is invited to a talk picks a time, and nobody else gets the same one."""

import pytest
from sqlalchemy import select

from portal.models import Affiliation, ConflictState, InterviewTime, OutgoingMail
from tests.factories import days

DAY = days(30).date()
TIMES = {
    "starts_at": f"{DAY}T10:00", "minutes": "30", "number": "2", "place": "Room 2",
    "zone": "Europe/Oslo",
}  # fmt: skip


@pytest.fixture
def invited(browser, make, session, team, read):
    """Two applicants in an interview, and times that are offered."""
    read.stage.kind = "interview"
    rows = [read(name, 50.0)[0].application for name in ("Alfa", "Beta")]
    people = [make.colleague(row.organisation, "administrator") for row in rows]
    browser.sign_in(team)
    browser.fill("programmes.interview_times", TIMES, id=read.stage.id)
    return list(zip(rows, people, strict=True))


def test_a_time_is_taken_and_changed(browser, session, invited):
    [(application, founder), _other] = invited
    first, second = session.scalars(select(InterviewTime).order_by(InterviewTime.starts_at))
    assert (second.starts_at - first.starts_at).total_seconds() == 1800
    browser.sign_in(founder)
    assert "Choose a time" in browser.get("programmes.application", id=application.id).text
    for time in (first, second):
        browser.fill("programmes.take_interview_time", {"time_id": time.id}, id=application.id)
    assert (first.application_id, second.application_id) == (None, application.id)
    assert "10:30" in browser.get("programmes.application", id=application.id).text
    page = browser.get("programmes.take_interview_time", id=application.id)
    assert "Room 2" in page.text
    letters = session.scalars(select(OutgoingMail.subject)).all()
    assert any("We talk on" in subject for subject in letters)


def test_a_link_to_the_talk_is_pressed_in_the_letters(browser, session, team, invited):
    [(application, founder), _other] = invited
    time = session.scalars(select(InterviewTime)).first()
    time.place, application.call.contact = "https://video.example/a", team
    browser.sign_in(founder)
    browser.fill("programmes.take_interview_time", {"time_id": time.id}, id=application.id)
    linked = OutgoingMail.html.contains('<a href="https://video.example/a">')
    readers = session.scalars(select(OutgoingMail.person_id).where(linked))
    assert set(readers) == {founder.id, team.id}


def test_times_that_are_sent_twice_are_offered_once(browser, session, read, invited):
    browser.send("programmes.interview_times", TIMES | {"number": "3"}, id=read.stage.id)
    starts = session.scalars(select(InterviewTime.starts_at)).all()
    assert len(starts) == len(set(starts)) == 3


def test_a_time_that_somebody_took_is_not_given_twice(browser, another_browser, session, invited):
    [(one, founder), (other, rival)] = invited
    time = session.scalars(select(InterviewTime)).first()
    browser.sign_in(founder)
    another_browser.sign_in(rival)
    browser.fill("programmes.take_interview_time", {"time_id": time.id}, id=one.id)
    answer = {"time_id": str(time.id)}
    page = another_browser.send(
        "programmes.take_interview_time", answer, id=other.id, expect={409, 422}
    )
    assert "time" in page.text
    session.refresh(time)
    assert time.application_id == one.id
    assert session.scalars(select(Affiliation.id)).all()


def test_the_time_of_who_withdraws_is_free_for_others(browser, session, invited):
    [(one, founder), (other, rival)] = invited
    time = session.scalars(select(InterviewTime)).first()
    browser.sign_in(founder)
    browser.fill("programmes.take_interview_time", {"time_id": time.id}, id=one.id)
    browser.fill("programmes.withdraw", id=one.id)
    browser.sign_in(rival)
    browser.send("programmes.take_interview_time", {"time_id": str(time.id)}, id=other.id)
    session.refresh(time)
    assert time.application_id == other.id


@pytest.mark.both_databases
def test_a_time_is_taken_in_each_of_two_stages_with_talks(browser, session, make, read, invited):
    [(application, founder), _other] = invited
    second = make.CallStage(call=read.stage.call, position=2, kind="interview")
    browser.fill("programmes.interview_times", TIMES, id=second.id)
    browser.sign_in(founder)
    for stage in (read.stage, second):
        application.stage = stage
        time = session.scalars(select(InterviewTime).filter_by(stage_id=stage.id)).first()
        browser.fill("programmes.take_interview_time", {"time_id": time.id}, id=application.id)
    assert session.query(InterviewTime).filter_by(application_id=application.id).count() == 2


def test_who_waits_for_a_time_hears_when_there_are_some(browser, session, read, invited):
    def count_letters():
        offers = select(OutgoingMail.recipient).where(OutgoingMail.subject.startswith("Choose a"))
        return [session.scalars(offers).all().count(person.email) for _row, person in invited]

    assert count_letters() == [1, 1]
    browser.send("programmes.interview_times", TIMES | {"number": "3"}, id=read.stage.id)
    assert count_letters() == [1, 1], "there were free times already"
    times = session.scalars(select(InterviewTime)).all()
    for number, time in enumerate(times):
        time.starts_at = time.starts_at.replace(year=2020)
        time.application_id = None if number else invited[0][0].id
    browser.send("programmes.interview_times", TIMES, id=read.stage.id)
    assert count_letters() == [1, 2]


def test_a_contact_with_a_conflict_does_not_hear_of_the_time(
    browser, session, make, invited, team, colleague
):
    [(application, founder), _other] = invited
    application.call.contact, time = team, session.scalars(select(InterviewTime)).first()
    make.ConflictOfInterest(
        application=application, person=team, state=ConflictState.UPHELD, judged_at=days(0)
    )
    browser.sign_in(founder)
    browser.fill("programmes.take_interview_time", {"time_id": time.id}, id=application.id)
    readers = session.scalars(select(OutgoingMail.person_id)).all()
    assert (team.id in readers, colleague.id in readers) == (False, True)


def test_a_talk_that_was_held_stays_with_who_withdraws(browser, session, invited):
    [(application, founder), _other] = invited
    time = session.scalars(select(InterviewTime)).first()
    time.application_id, time.starts_at = application.id, days(-1)
    browser.sign_in(founder)
    browser.fill("programmes.withdraw", id=application.id)
    assert time.application_id == application.id


@pytest.mark.parametrize("clock", ["09:15", "10:45"])
def test_talks_in_one_place_do_not_overlap(browser, session, read, invited, clock):
    more = TIMES | {"starts_at": f"{DAY}T{clock}"}
    page = browser.send("programmes.interview_times", more, id=read.stage.id, expect=422)
    assert "overlap the talk on" in page.text
    assert session.query(InterviewTime).count() == 2
    browser.send("programmes.interview_times", more | {"place": "Room 3"}, id=read.stage.id)
    before = TIMES | {"starts_at": f"{DAY}T09:00"}
    browser.send("programmes.interview_times", before, id=read.stage.id)
    assert session.query(InterviewTime).count() == 6


@pytest.mark.parametrize(
    "change", [{"minutes": "60"}, {"starts_at": f"{DAY}T10:15", "place": "room 2"}]
)
def test_nearly_the_same_times_are_refused(browser, session, read, invited, change):
    page = browser.send("programmes.interview_times", TIMES | change, id=read.stage.id, expect=422)
    assert "overlap the talk on" in page.text
    assert session.query(InterviewTime).count() == 2


@pytest.mark.parametrize("number", ["2", "3"])
def test_times_that_were_there_already_are_said_to_be(browser, read, invited, number):
    assert "offered only once" not in browser.open("GET", browser.response.location).text
    browser.send("programmes.interview_times", TIMES | {"number": number}, id=read.stage.id)
    page = browser.open("GET", browser.response.location)
    assert "offered only once" in page.text
    assert ("The times are open" in page.text) is (number == "3")


def test_times_are_offered_and_taken_within_one_stage(browser, session, make, read, invited):
    [(application, founder), (other, rival)] = invited
    for time, row in zip(session.scalars(select(InterviewTime)), (application, other), strict=True):
        time.application_id = row.id
    late, gone = (read(name, 50.0)[0].application for name in ("Gamma", "Delta"))
    gone.state = "withdrawn"
    waiting, _gone = (make.colleague(row.organisation, "administrator") for row in (late, gone))
    elsewhere = make.CallStage(kind="interview")
    browser.fill("programmes.interview_times", TIMES, id=elsewhere.id)
    browser.fill("programmes.interview_times", TIMES | {"number": "3"}, id=read.stage.id)
    told = session.scalars(select(OutgoingMail.recipient)).all()
    assert sorted(told) == sorted([founder.email, rival.email, waiting.email])
    theirs = session.scalar(select(InterviewTime).filter_by(stage_id=elsewhere.id))
    browser.sign_in(waiting)
    answer = {"time_id": str(theirs.id)}
    browser.send("programmes.take_interview_time", answer, id=late.id, expect={404, 422})
    assert theirs.application_id is None


def test_talks_in_a_mistyped_year_are_offered_to_nobody(browser, make, session, team, read):
    read.stage.kind = "interview"
    make.colleague(read("Alfa", 50.0)[0].application.organisation, "administrator")
    browser.sign_in(team)
    typed = TIMES | {"starts_at": f"{days(365 + 10):%Y-%m-%d}T10:00"}
    page = browser.fill("programmes.interview_times", typed, id=read.stage.id, expect=422)
    assert "Choose a day within a year." in page.text
    assert session.scalars(select(OutgoingMail)).all() == []
