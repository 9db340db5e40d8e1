"""The desk counts a mentor's load as the pool does, also once hours were raised."""

from datetime import UTC, date, datetime

import pytest

from portal.models import SessionState


@pytest.mark.both_databases
@pytest.mark.parametrize(("held", "raised", "load"), [(6, 10, 4), (22, 24, 2)])
def test_hours_that_were_held_before_load_nobody(browser, make, at, team, held, raised, load):
    at(datetime(2026, 8, 1, 10, tzinfo=UTC))
    cohort = make.Cohort(starts_on=date(2026, 3, 2), ends_on=date(2026, 8, 31), manager=team)
    place = make.Participation(cohort=cohort, state="active", joined_on=cohort.starts_on)
    mentor = make.Mentor(person=make.Person(name="Ola Berg"), hours_a_month=4)
    both = {"mentor": mentor, "participation": place}
    mentoring = make.Mentoring(**both, hours=held, began_on=cohort.starts_on)
    for day in range(1, held + 1):
        then = datetime(2026, 4, day, 9, tzinfo=UTC)
        make.MentorSession(
            **both, starts_at=then, minutes=60, state=SessionState.HELD,
            mentor_confirmed_at=then, company_confirmed_at=then,
        )  # fmt: skip
    browser.sign_in(team)
    browser.fill("mentors.change_terms", {"hours": str(raised)}, id=mentoring.id)
    assert f"{load} of 4" in browser.get("mentors.index").text
    assert ("Ola Berg has no time left" in browser.get("site.desk").text) is (load == 4)
