"""Sets of indicators: the one that a portal begins with, and the official one that replaces it."""

from datetime import UTC, datetime, timedelta
from io import BytesIO

import pytest
from sqlalchemy import select

from portal.excellence.indicators.rules import IndicatorStatus, indicator_status
from portal.excellence.indicators.service import first_set
from portal.models import Indicator, IndicatorSet, IndicatorUnit
from portal.platform import signals
from portal.platform.database import transaction
from portal.platform.indicators import CALCULATIONS

NOW = datetime(2026, 5, 11, 10, tzinfo=UTC)


@pytest.fixture
def founded(app):
    with app.app_context(), transaction():
        signals.send(signals.CLUSTER_FOUNDED, now=NOW)


def test_a_portal_begins_with_31_indicators_that_are_not_official(app, founded, session):
    own = session.scalars(select(IndicatorSet)).one()
    assert (len(own.indicators), own.official, own.pass_percent) == (31, False, 80)
    assert all(one.minimum is None for one in own.indicators), "no threshold is known"
    first = own.indicators[0]
    assert (first.code, first.unit, first.aim) == ("1.1", IndicatorUnit.PERCENT, 75_00)
    assert all(one.name_nb and one.measure_nb and one.evidence_nb for one in own.indicators)


def test_the_portal_works_these_23_out_from_its_own_records(founded, session):
    live = session.scalars(select(Indicator).where(Indicator.calculation != "")).all()
    assert {one.code: one.calculation for one in live} == {
        "1.1": "committed_share", "1.2": "business_share", "1.3": "committed_members",
        "2.1": "management_years", "2.2": "posts_per_50_members", "2.4": "training_days",
        "2.5": "team_stayed", "2.6": "members_stayed", "2.7": "deciding_bodies",
        "2.8": "members_contacted", "2.9": "members_cooperating", "2.10": "innovation_partners",
        "4.1": "strategy_process", "4.2": "written_strategy", "4.3": "action_plan",
        "4.5": "strategy_review", "4.6": "monitored_targets", "4.8": "activities",
        "4.9": "targets_met", "4.10": "working_groups", "4.12": "months_with_news",
        "5.2": "success_stories", "5.3": "satisfaction_answers",
    }  # fmt: skip
    assert {one.calculation for one in live} <= CALCULATIONS.keys()


def test_the_first_set_is_written_once(app, founded, session):
    with app.app_context(), transaction():
        first_set.write_first_set(now=NOW)
    assert len(session.scalars(select(Indicator.id)).all()) == 31


SHEET = "No;Indicator;Minimum\n1.1;Committed participants;90 %\n9.9;Something new;\n"


def test_the_official_sheet_counts_when_it_was_seen(app, founded, session, browser, make):
    browser.sign_in(make.staff("membership"))
    words = {"name": "Indicators 2027", "valid_from": "2026-05-11", "language": "en"}
    page = browser.fill("label.bring_set", words | {"lines": SHEET}, expect=200)
    assert "We read 2 indicators" in page.text
    assert len(session.scalars(select(IndicatorSet)).all()) == 1, "nothing is kept yet"
    seen = page.select_one("input[name=seen]")["value"]
    changed = words | {"lines": SHEET + "9.10;One more;\n", "seen": seen}
    assert "We read 3" in browser.fill("label.bring_set", changed, expect=200).text
    browser.fill("label.bring_set", words | {"lines": SHEET, "seen": seen})
    official = session.scalars(select(IndicatorSet).where(IndicatorSet.official)).one()
    first, new = official.indicators
    assert (first.minimum, first.calculation, first.aim) == (90_00, "committed_share", 75_00)
    assert first.name_nb == "Forpliktede deltakere", "as it was called before"
    assert (new.minimum, new.calculation, new.name_nb) == (None, "", "")
    page = browser.get("label.index")
    assert len(page.select("tbody tr")) == 2
    assert "not official" not in page.text


def test_a_minimum_that_cannot_be_read_is_named(founded, session, browser, make):
    browser.sign_in(make.staff("membership"))
    words = {"name": "Indicators 2027", "valid_from": "2026-05-11", "language": "en"}
    sheet = "Number;Indicator;Minimum\n1.1;Committed members;at most 10 %\n"
    page = browser.fill("label.bring_set", words | {"lines": sheet}, expect=200)
    assert "“at most 10 %”: enter it by hand afterwards" in page.text
    assert "We found no official minimum." not in page.text
    without_headings = words | {"lines": "1.1;Committed members;75 %\n1.2;Kinds of members;3\n"}
    page = browser.fill("label.bring_set", without_headings, expect=200)
    assert "We found no official minimum." in page.text


def test_a_minimum_that_cannot_be_read_is_remembered_until_it_is_entered(
    founded, session, browser, make
):
    browser.sign_in(make.staff("membership"))
    read_set(browser, "Number;Indicator;Minimum\n1.1;Committed members;at most 10 %\n")
    own = session.scalars(select(Indicator).where(Indicator.unread != "")).one()
    row = browser.get("label.index").select_one("tbody tr").text
    assert "at most 10 %" in row
    assert "Enter the official minimum" in row
    assert "“at most 10 %”" in browser.get("label.edit_indicator", id=own.id).text
    browser.fill("label.edit_indicator", {"at_most": "y"}, id=own.id)
    assert not own.at_most, "without a number there is no limit, and zero shows nothing"
    browser.fill("label.edit_indicator", {"minimum": "10", "at_most": "y"}, id=own.id)
    assert [indicator_status(own, value) for value in (0, 10_00, 10_01)] == [
        IndicatorStatus.REACHED, IndicatorStatus.REACHED, IndicatorStatus.MISSED,
    ]  # fmt: skip
    assert "Official minimum: at most 10 %" in browser.get("label.indicator", id=own.id).text


@pytest.mark.on_postgresql
def test_a_minimum_that_is_too_large_to_keep_is_left_to_people(founded, session, browser, make):
    browser.sign_in(make.staff("membership"))
    read_set(browser, "Number;Indicator;Minimum\n1.1;Turnover of members;NOK 25000000\n")
    own = session.scalars(select(Indicator).where(Indicator.unread != "")).one()
    assert (own.minimum, own.unread) == (None, "NOK 25000000")


def test_who_sent_the_sheet_as_a_file_need_not_choose_it_again(founded, browser, make):
    browser.sign_in(make.staff("membership"))
    sheet = {"name": "Indicators 2027", "file": (BytesIO(SHEET.encode()), "sheet.csv")}
    page = browser.fill("label.bring_set", sheet, expect=200)
    assert "We read 2 indicators" in page.text
    assert "Choose the file again" not in page.text


def read_set(browser, lines, name="Indicators 2027"):
    """Bring a sheet and use it; return what the page said of it before."""
    words = {"name": name, "valid_from": "2026-05-11", "language": "en"}
    page = browser.fill("label.bring_set", words | {"lines": lines}, expect=200)
    seen = page.select_one("input[name=seen]")["value"]
    browser.fill("label.bring_set", words | {"lines": lines, "seen": seen})
    return page.text


OTHERWISE = """No.;Indicator;Minimum
1.1;Number of newsletters;12 letters
1.2;Composition of the cluster participants;at least 3 types
1.3;Number of committed cluster participants in total;40
1.4;Newsletters;
2.1;Maturity of the cluster management;48 months
2.2;Human resources available for the cluster management;2 people
2.6;Stability of cluster participation;90
6.1;Success Stories;2
"""


def test_what_is_measured_otherwise_has_no_value_and_is_named(founded, session, browser, make):
    browser.sign_in(make.staff("membership"))
    page = read_set(browser, OTHERWISE)
    assert "Until now, this number was “Committed participants”" in page
    assert "Until now, this number was “Geographical concentration”" in page
    assert "Its minimum is “at least 3 types”" in page
    assert page.count("enter it by hand afterwards") == 2
    own = session.scalars(select(IndicatorSet).where(IndicatorSet.official)).one()
    assert [(one.calculation, one.unit, one.minimum) for one in own.indicators] == [
        ("", IndicatorUnit.NUMBER, 12_00),
        ("", IndicatorUnit.NUMBER, 3_00),
        ("committed_members", IndicatorUnit.NUMBER, 40_00),
        ("", None, None),
        ("management_years", IndicatorUnit.YEARS, 4_00),
        ("posts_per_50_members", IndicatorUnit.NUMBER, None),
        ("members_stayed", IndicatorUnit.PERCENT, None),
        ("success_stories", IndicatorUnit.NUMBER, 2_00),
    ]
    assert [bool(one.name_nb) for one in own.indicators] == [False, True, True, False, *[True] * 4]
    answers = {"calculation": "business_share", "unit": "number"}
    page = browser.fill("label.edit_indicator", answers, id=own.indicators[1].id, expect=422)
    assert "has another unit: “Percent”" in page.text


def test_a_wrong_set_is_thrown_away_and_spoils_no_other(founded, session, browser, make):
    browser.sign_in(make.staff("membership"))
    read_set(browser, "1.1 Structure of it all\n9.9 More", name="Wrong")
    read_set(browser, "1.1 Committed cluster participation\n9.9 More", name="Right")
    right = session.scalars(select(IndicatorSet).where(IndicatorSet.name == "Right")).one()
    assert right.indicators[0].calculation == "committed_share"
    make.Assessment(indicator_set=right)
    session.commit()
    assert len(browser.get("label.sets").select("main form")) == 1
    browser.send("label.remove_set", id=right.id, expect=409)
    browser.press("label.sets", "Throw away")
    names = session.scalars(select(IndicatorSet.name).order_by(IndicatorSet.name)).all()
    assert names == [first_set.NAME, "Right"]
    kept = set(session.scalars(select(Indicator.set_id)))
    assert kept == set(session.scalars(select(IndicatorSet.id)))


def test_only_an_official_minimum_fails(make):
    below = {"unit": IndicatorUnit.PERCENT, "aim": 80_00}
    assert indicator_status(make.Indicator(**below), 50_00) is IndicatorStatus.BELOW
    assert indicator_status(make.Indicator(minimum=60_00, **below), 50_00) is IndicatorStatus.MISSED
    assert indicator_status(make.Indicator(minimum=60_00, **below), 0) is IndicatorStatus.MISSED
    assert (
        indicator_status(make.Indicator(minimum=40_00, **below), 50_00) is IndicatorStatus.REACHED
    )


def test_without_minimum_or_aim_only_what_has_to_be_there_is_reached(make):
    present, number = (
        make.Indicator(unit=unit) for unit in (IndicatorUnit.PRESENT, IndicatorUnit.NUMBER)
    )
    assert indicator_status(present, 100) is IndicatorStatus.REACHED
    assert indicator_status(number, 100) is IndicatorStatus.KNOWN


def test_minimums_stay_once_the_cluster_was_assessed_by_them(app, session, browser, make):
    indicator = make.Indicator(unit="percent", minimum=50_00)
    make.Assessment(indicator_set=indicator.indicator_set, state="given_up", reason="Too early")
    session.commit()
    browser.sign_in(make.staff("membership"))
    browser.fill("label.edit_indicator", {"minimum": "60", "aim": "70"}, id=indicator.id)
    assert (indicator.minimum, indicator.aim) == (60_00, 70_00)
    visit = {"visit_starts_at": NOW, "visit_ends_at": NOW + timedelta(days=2)}
    frozen = {"state": "frozen", "frozen_at": NOW}
    make.Assessment(indicator_set=indicator.indicator_set, **frozen, **visit)
    session.commit()
    browser.fill("label.edit_indicator", {"minimum": "40"}, id=indicator.id, expect=422)
    page = browser.fill("label.edit_indicator", {"unit": "years"}, id=indicator.id, expect=422)
    assert "so its units stay" in page.text
    browser.fill("label.edit_indicator", {"aim": "80"}, id=indicator.id)
    assert (indicator.minimum, indicator.aim) == (60_00, 80_00)


def test_a_sheet_that_is_sent_twice_is_one_set(founded, session, browser, make):
    browser.sign_in(make.staff("membership"))
    words = {"name": "Indicators 2027", "language": "en", "lines": SHEET}
    page = browser.fill("label.bring_set", words, expect=200)
    hidden = {each["name"]: each["value"] for each in page.select("main form input[type=hidden]")}
    for _press in range(2):
        browser.fill("label.bring_set", words | hidden)
    assert len(session.scalars(select(IndicatorSet).where(IndicatorSet.official)).all()) == 1


def test_our_own_aims_are_the_placeholders_and_no_others(founded, session):
    with_aim = session.scalars(select(Indicator).where(Indicator.aim.is_not(None)))
    assert {one.code: one.aim / 100 for one in with_aim} == {
        "1.1": 75, "1.2": 50, "1.3": 40, "1.4": 60, "2.1": 4, "2.2": 1, "2.4": 2, "2.5": 75,
        "2.6": 90, "2.8": 60, "2.9": 40, "3.1": 2, "3.2": 20, "4.5": 1, "4.9": 80, "4.10": 2,
        "4.12": 12, "5.1": 12, "5.2": 3, "5.3": 30,
    }  # fmt: skip


def test_lines_that_cannot_be_read_come_back_with_the_reason(founded, browser, make):
    browser.sign_in(make.staff("membership"))
    words = {"name": "Indicators 2027", "lines": "1.1;One\n1.1;Two"}
    page = browser.fill("label.bring_set", words, expect=422)
    assert "1.1 is in this list twice." in page.select_one("#lines-error").text
    assert "1.1;Two" in page.select_one("#lines").text


def test_a_limit_stays_one_in_the_next_sheet(browser, session, make, founded):
    sheet = "Number;Indicator;Minimum\n1.1;Committed members;10 %\n"
    browser.sign_in(make.staff("membership"))
    read_set(browser, sheet)
    limits = select(Indicator).where(Indicator.minimum == 10_00)
    browser.fill("label.edit_indicator", {"at_most": "y"}, id=session.scalars(limits).one().id)
    read_set(browser, sheet, name="2028")
    assert [each.at_most for each in session.scalars(limits)] == [True, True]


def test_a_sheet_keeps_the_scale_and_pass_mark_that_were_entered(founded, session, browser, make):
    browser.sign_in(make.staff("membership"))
    words = {"name": "Stricter", "lines": SHEET, "most_points": "5", "pass_percent": "90"}
    seen = browser.fill("label.bring_set", words, expect=200).select_one("[name=seen]")["value"]
    browser.fill("label.bring_set", words | {"seen": seen})
    official = session.scalars(select(IndicatorSet).where(IndicatorSet.official)).one()
    assert (official.most_points, official.pass_percent) == (5, 90)


def test_the_tick_for_a_maximum_says_that_it_is_not_for_our_aim(browser, make):
    indicator = make.Indicator()
    browser.sign_in(make.staff("membership"))
    page = browser.get("label.edit_indicator", id=indicator.id)
    assert "not to our own aim" in page.select_one("label[for=at_most]").text


def test_each_room_registers_the_figures_of_its_own_records(app):
    room_of = {key: each.work_out.__module__.split(".")[1] for key, each in CALCULATIONS.items()}
    expected = {
        "members_stayed": "members", "deciding_bodies": "governance", "success_stories": "news",
        "innovation_partners": "initiatives", "training_days": "excellence",
    }  # fmt: skip
    assert {key: room_of[key] for key in expected} == expected
    assert {key for key, room in room_of.items() if room == "excellence"} == {
        "management_years", "posts_per_50_members", "training_days", "team_stayed",
    }  # fmt: skip
