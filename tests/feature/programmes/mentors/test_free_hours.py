"""The desk, the pool and the choice of a mentor agree on who has time."""

import re
from datetime import UTC, date, datetime

from portal.models import PersonState


def text(page):
    return " ".join(page.main.text.split())


def test_hours_of_a_cohort_whose_last_day_is_past_load_nobody(browser, make, at):
    at(datetime(2026, 9, 10, 10, tzinfo=UTC))
    team = make.staff("programmes")
    running = {"manager": team, "state": "running"}
    spring = make.Cohort(starts_on=date(2026, 3, 2), ends_on=date(2026, 8, 31), **running)
    autumn = make.Cohort(starts_on=date(2026, 9, 1), ends_on=date(2027, 3, 9), **running)
    mentor = make.Mentor(person=make.Person(name="Ola Berg"), hours_a_month=4)
    old = make.Participation(cohort=spring, state="active", joined_on=spring.starts_on)
    make.Mentoring(mentor=mentor, participation=old, hours=24, began_on=spring.starts_on)
    new = make.Participation(cohort=autumn, state="active", joined_on=autumn.starts_on)
    browser.sign_in(team)
    assert "24 hours free" in text(browser.get("mentors.match", id=new.id))
    browser.fill(
        "mentors.match", {"mentor_id": mentor.id, "goal": "Sell", "hours": "12"}, id=new.id
    )
    pool, desk = text(browser.get("mentors.index")), text(browser.get("site.desk"))
    load = re.search(r"\d+ of 4 agreed( Too many)?", pool)[0]
    assert (load, "no time left" in desk) == ("2 of 4 agreed", False)


def test_the_pool_offers_no_hours_of_a_mentor_who_is_blocked(browser, make):
    make.Mentor(hours_a_month=4)
    make.Mentor(hours_a_month=6, person=make.Person(name="Ola Berg", state=PersonState.BLOCKED))
    place = make.Participation(state="active")
    browser.sign_in(make.staff("programmes"))
    assert "Ola Berg" not in text(browser.get("mentors.match", id=place.id))
    stats = browser.get("mentors.index").select_one(".stats")
    assert " ".join(stats.get_text(" ").split()).startswith("4 hours offered a month")
    assert "Ola Berg Blocked" in text(browser.get("mentors.index"))
