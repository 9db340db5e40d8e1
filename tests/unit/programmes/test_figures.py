"""When companies are asked for figures, what they type, and what registers know already."""

from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import given, settings, strategies as st

from portal.models import (
    CompanyAccounts,
    CompanyFate,
    CompanyRecord,
    FigureMoment,
    FigureRhythm,
    FigureUnit,
    PlannedFigure,
)
from portal.platform.language import LANGUAGES, in_language
from portal.programmes.presentation.figures import write_number
from portal.programmes.rules.figure_times import (
    FigureTime,
    ParticipationPeriod,
    find_due,
    times_of_stay,
)
from portal.programmes.rules.figure_values import guess_meant, read_figure
from portal.programmes.rules.register_figures import accounts_year, employees, turnover

M, U = FigureMoment, FigureUnit
STAY = ParticipationPeriod(date(2026, 1, 5), None, date(2026, 1, 31), date(2026, 11, 30))
YEARLY = PlannedFigure(at_start=True, rhythm=FigureRhythm.YEAR, at_end=True, afterwards=True)
QUARTERLY = PlannedFigure(
    at_start=False, rhythm=FigureRhythm.QUARTER, at_end=False, afterwards=False
)


def test_a_company_is_asked_from_its_first_day_to_five_years_after_its_last():
    times = [(time.moment, time.months, time.as_of) for time in times_of_stay(STAY)]
    assert times[:5] == [
        (M.START, 0, date(2026, 1, 31)),
        (M.DURING, 3, date(2026, 4, 30)),
        (M.DURING, 6, date(2026, 7, 31)),
        (M.DURING, 9, date(2026, 10, 31)),
        (M.END, 0, date(2026, 11, 30)),
    ]
    assert [time[2].year for time in times[5:]] == [2027, 2028, 2029, 2030, 2031]


def test_a_last_day_that_ends_a_quarter_is_asked_about_as_the_end():
    stay = replace(STAY, ends_on=date(2026, 7, 31))
    assert [time.moment for time in times_of_stay(stay) if time.as_of == stay.ends_on] == [M.END]


def due(today, plan=(YEARLY,), earlier=()):
    due_times = find_due(times_of_stay(STAY), plan, earlier, today=today)
    return due_times and (due_times.moment, due_times.months)


@dataclass(frozen=True)
class Asked(FigureTime):
    fate: CompanyFate | None = None


def test_each_time_is_asked_once_and_only_what_the_programme_plans():
    assert due(date(2026, 1, 30)) is None
    assert due(date(2026, 1, 31)) == (M.START, 0)
    assert due(date(2026, 1, 31), [QUARTERLY]) is None
    assert due(date(2026, 5, 1)) is None
    assert due(date(2026, 5, 1), [QUARTERLY]) == (M.DURING, 3)
    start = Asked(M.START, 0, date(2026, 1, 31))
    assert due(date(2026, 2, 1), earlier=[start]) is None
    assert due(date(2027, 12, 1), earlier=[start]) == (M.AFTERWARDS, 12)


def test_in_a_long_programme_a_company_is_asked_each_year_and_in_no_quarter_between():
    long, asked = replace(STAY, ends_on=date(2028, 6, 30)), []
    for passed in range(3 * 365):
        today = date(2026, 1, 1) + timedelta(days=passed)
        if due_times := find_due(times_of_stay(long), [YEARLY], asked, today=today):
            asked.append(Asked(due_times.moment, due_times.months, today))
    assert asked == [
        Asked(M.START, 0, date(2026, 1, 31)),
        Asked(M.DURING, 12, date(2027, 1, 31)),
        Asked(M.DURING, 24, date(2028, 1, 31)),
        Asked(M.END, 0, date(2028, 6, 30)),
    ]


def test_a_company_that_was_entered_late_is_asked_about_its_first_day():
    late = replace(STAY, entered_on=date(2026, 5, 1))
    due_times = find_due(times_of_stay(late), [YEARLY], (), today=date(2026, 5, 2))
    assert (due_times.moment, due_times.as_of) == (M.START, date(2026, 1, 31))
    assert find_due(times_of_stay(late), [YEARLY], (), today=date(2026, 7, 2)) is None


@pytest.mark.parametrize(("year", "is_asked"), [(2031, True), (2032, False)])
def test_a_company_that_left_over_five_years_ago_is_not_asked_about_its_start(year, is_asked):
    today = date(year, 6, 1)
    times = times_of_stay(replace(STAY, entered_on=today))
    assert bool(find_due(times, [YEARLY], (), today=today)) is is_asked


def test_a_company_that_closed_or_was_sold_is_not_asked_again():
    closed = Asked(M.START, 0, date(2026, 1, 31), fate=CompanyFate.CLOSED)
    assert due(date(2026, 11, 30), earlier=[closed]) is None


@pytest.mark.parametrize(
    ("typed", "unit", "hundredths"),
    [
        ("1 200 000", U.MONEY, 120_000_000),
        ("1.200.000", U.MONEY, 120_000_000),
        ("1,2 mill", U.MONEY, 120_000_000),
        ("1200000,50", U.MONEY, 120_000_050),
        ("0", U.MONEY, 0),
        ("2,5", U.PEOPLE, 250),
        ("40 %", U.PERCENT, 4000),
        ("ca 5", U.PEOPLE, 500),
        ("5 ansatte", U.PEOPLE, 500),
        ("ca. 1,2 mill", U.MONEY, 120_000_000),
        ("3-4", U.PEOPLE, None),
        ("-3", U.PEOPLE, None),
        ("some", U.PEOPLE, None),
    ],
)
def test_figures_are_read_as_people_type_them(typed, unit, hundredths):
    assert read_figure(typed, unit) == hundredths


@settings(derandomize=True, max_examples=60, deadline=None)
@given(st.integers(0, 10**16), st.sampled_from(U), st.sampled_from(LANGUAGES))
def test_what_the_form_shows_is_read_back_as_the_same(app_context, hundredths, unit, language):
    with in_language(language):
        assert read_figure(write_number(hundredths), unit) == hundredths


@pytest.fixture(scope="module")
def app_context(database):
    with database.app.app_context():
        yield


@pytest.mark.parametrize(
    ("value", "before", "meant"),
    [
        (1_200, 1_200_000, 1_200_000),
        (1, 900_000, 1_000_000),
        (1_200_000_000, 1_000_000, 1_200_000),
        (240, 1_200_000, 240_000),
        (239, 1_200_000, None),
        (900_000, 1_200_000, None),
        (12_000, 1_200_000, None),
        (0, 1_200_000, None),
        (1_200, None, None),
    ],
)
def test_a_slip_of_the_thousands_is_asked_about(value, before, meant):
    before = before and before * 100
    assert guess_meant(value * 100, before, U.MONEY) == (meant and meant * 100)
    assert guess_meant(value * 100, before, U.PEOPLE) is None


def test_one_to_four_employees_are_no_number():
    asked, day = datetime(2026, 3, 1, tzinfo=UTC), date(2026, 3, 2)
    known = employees(CompanyRecord(asked_at=asked, employees=12, few_employees=False), as_of=day)
    assert (known.hundredths, known.source) == (1200, "Enhetsregisteret 2026-03-01")
    few = employees(CompanyRecord(asked_at=asked, few_employees=True), as_of=day)
    assert few.hundredths is None
    assert "1 to 4" in few.hint.text
    assert employees(CompanyRecord(asked_at=asked, few_employees=False), as_of=day) is None
    old = CompanyRecord(asked_at=asked, employees=12, few_employees=False)
    assert employees(old, as_of=date(2027, 3, 2)) is None


def accounts(**more):
    year = {"first_on": date(2025, 1, 1), "last_on": date(2025, 12, 31)}
    asked = {"asked_at": datetime(2026, 8, 1, tzinfo=UTC), "of_group": False, "currency": "NOK"}
    return CompanyAccounts(**asked | year | more)


def known_turnover(as_of=date(2026, 9, 1), rate=None, **more):
    return turnover(
        accounts(**more), as_of=as_of,
        to_kroner=lambda amount, currency, _day: amount * 100 if currency == "NOK" else rate,
    )  # fmt: skip


def test_turnover_comes_from_the_companys_own_accounts_alone():
    turnover = known_turnover(turnover=1_200_000)
    assert (turnover.hundredths, turnover.source) == (
        120_000_000,
        "Regnskapsregisteret 2026-08-01: 2025",
    )
    assert accounts_year(turnover.source) == "2025"
    assert known_turnover(turnover=0).hundredths == 0
    assert known_turnover(turnover=None) is None
    assert known_turnover(turnover=5, of_group=True) is None
    assert known_turnover(turnover=5, as_of=date(2027, 9, 1)) is None
    assert known_turnover(turnover=5, first_on=date(2025, 9, 1)) is None


def test_accounts_in_euro_are_no_kroner():
    alone = known_turnover(turnover=100_000, currency="EUR")
    assert (alone.hundredths, alone.hint.values["currency"]) == (None, "EUR")
    turnover = known_turnover(turnover=100_000, currency="EUR", rate=117_500_000)
    assert turnover.hundredths == 117_500_000
    assert turnover.source.endswith("2025, EUR 100000")
