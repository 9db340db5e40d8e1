"""The database sorts and narrows the companies of a cohort as the reasons say that we write."""

from datetime import date, datetime
from random import Random
from urllib.parse import parse_qs, urlsplit
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import update

from portal.models import Cluster, CohortState, ParticipationState, SessionState
from portal.platform.auth.who import actor_of
from portal.programmes.queries import cohort_companies as queries
from portal.programmes.queries.cohort_companies import CompanyFilter
from portal.programmes.rules.cohort_needs import Need
from tests.factories.base import days
from tests.feature.programmes.figures.request_steps import record

pytestmark = pytest.mark.both_databases

STATES = ("onboarding", "active", "active", "paused", "left_early")
NUMBER = 45


@pytest.fixture
def cohort(make, team):
    return make.Cohort(
        state=CohortState.RUNNING, manager=team, starts_on=days(-100).date(), capacity=NUMBER
    )


@pytest.fixture
def companies(make, session, cohort):
    """Companies with whatever may be true of one, drawn alike each time."""
    draw = Random(7)  # noqa: S311 - no secret
    for number in range(NUMBER):
        state = ParticipationState.of(draw.choice(STATES))
        left = {"left_on": days(-1).date()} if state is ParticipationState.LEFT_EARLY else {}
        place = make.Participation(
            cohort=cohort, state=state, joined_on=days(draw.choice((-90, -43, -42, -41, 0))).date(),
            organisation=make.Organisation(display_name=f"Firm {draw.randrange(99)}.{number}"),
            **left,
        )  # fmt: skip
        for _milestone in range(draw.randrange(3)):
            given = {"due_on": days(draw.choice((-60, -20, -1, 0, 9))).date()}
            kind = draw.choice(("missed", "submitted", "planned", "dropped"))
            given |= {"submitted_at": days(-50)} if kind == "submitted" else {}
            make.Milestone(participation=place, state=kind, **given)
        if draw.random() < 0.3:
            make.FigureRequest(participation=place, due_on=days(draw.choice((-9, -1, 0))).date())
        if draw.random() < 0.1:
            make.FigureRequest(participation=place, state="waived", fate="closed")
        if draw.random() < 0.1:
            session.add(record(place.organisation, days(-3), bankrupt=True))
        if draw.random() < 0.6:
            far = draw.choice((-80, -43, -42, -41, 0))
            make.ContactNote(organisation=place.organisation, held_on=days(far).date())
        if draw.random() < 0.3:
            mentoring = make.Mentoring(participation=place, hours=draw.choice((1, 2)))
            make.MentorSession(
                participation=place, mentor=mentoring.mentor, minutes=60, starts_at=days(-44),
                state=SessionState.HELD, mentor_confirmed_at=days(-43),
                company_confirmed_at=draw.choice((None, days(-43))),
            )  # fmt: skip
    session.commit()


def place(line):
    """Return where a company belongs: its first need, since when, its name."""
    if not line.reasons:
        return len(Need), date.min, line.company.name.casefold()
    first = line.reasons[0]
    return list(Need).index(first.need), first.since, line.company.name.casefold()


def test_both_say_the_same_of_every_company(app, companies, cohort, team):
    with app.app_context():
        asked = {"actor": actor_of(team, now=days(0)), "now": days(0)}
        company_lines = queries.all_lines(cohort, CompanyFilter(), **asked)
        assert len(company_lines) == NUMBER
        assert company_lines == sorted(company_lines, key=place)
        for need in Need:
            wanted = {
                line.company.id
                for line in company_lines
                if need in {each.need for each in line.reasons}
            }
            assert wanted, need
            assert set(queries.chosen_ids(cohort, CompanyFilter(need=need), **asked)) == wanted
        needy = {line.company.id for line in company_lines if line.reasons}
        assert set(queries.chosen_ids(cohort, CompanyFilter(need="any"), **asked)) == needy


def test_milestones_are_counted_by_need_and_the_first_of_each_is_named(browser, make, cohort, team):
    place = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    for title, state, day in (
        ("Dropped", "dropped", -9), ("Late", "planned", -9), ("Missed", "missed", -9),
        ("Later", "in_progress", -1), ("Soon", "planned", 3), ("Today", "planned", 0),
        ("Today too", "planned", 0),
    ):  # fmt: skip
        make.Milestone(participation=place, title=title, state=state, due_on=days(day).date())
    browser.sign_in(team)
    page = browser.get("programmes.cohort", id=cohort.id)
    missed, overdue, *_others, coming = (each.text for each in page.select("tbody p"))
    assert missed.startswith("Missed “Missed”")
    assert overdue.startswith("2 milestones are past their day")
    assert coming.startswith("Next: Today, ")


def test_the_list_is_paged_in_the_order_of_need_and_files_have_all(
    browser, companies, cohort, team, monkeypatch
):
    monkeypatch.setattr(queries, "SIZE", 20)
    browser.sign_in(team)
    browser.get("programmes.export_companies", id=cohort.id, kind="csv")
    whole = [line.split(";")[0] for line in browser.response.text.splitlines()[1:]]
    page, shown = browser.get("programmes.cohort", id=cohort.id), []
    for _page in range(3):
        names = [each.select_one("a").text for each in page.select("tbody th")]
        assert len(names) <= 20
        shown += names
        link = page.select_one("a[rel=next]")
        page = browser.open("GET", link["href"]) if link else page
    assert shown == whole
    [onward] = parse_qs(urlsplit(page.select_one("a[href*='/talks/new']")["href"]).query)["next"]
    after_a_talk = browser.open("GET", onward)
    assert [each.select_one("a").text for each in after_a_talk.select("tbody th")] == whole[40:]
    back = browser.open("GET", page.select_one("a[rel=prev]")["href"])
    assert [each.select_one("a").text for each in back.select("tbody th")] == whole[20:40]
    form = browser.get("programmes.write_to_companies", id=cohort.id, need="any")
    assert len(form.select("[name=companies][checked]")) > 20


@pytest.mark.parametrize("zone", ["Europe/Oslo", "America/New_York"])
def test_six_weeks_of_silence_are_counted_in_the_days_of_the_cluster(
    app, session, make, team, cohort, zone
):
    session.execute(update(Cluster).values(zone=zone))
    cohort.starts_on, clock = date(2026, 1, 1), ZoneInfo(zone)
    silent, heard = (
        make.Participation(cohort=cohort, state="active", joined_on=cohort.starts_on)
        for _each in range(2)
    )
    for company, at in ((silent, (2026, 2, 1, 23, 30)), (heard, (2026, 2, 2, 0, 30))):
        submitted_at = datetime(*at, tzinfo=clock)
        make.Milestone(participation=company, state="submitted", submitted_at=submitted_at)
    session.commit()
    now = datetime(2026, 3, 15, 12, tzinfo=clock)
    with app.app_context():
        actor, only_silent = actor_of(team, now=days(0)), CompanyFilter(need=Need.SILENT)
        assert list(queries.chosen_ids(cohort, only_silent, actor=actor, now=now)) == [silent.id]
