"""What the figures of many companies add up to: over those who answered both times."""

from hypothesis import given, settings, strategies as st

from portal.models import CompanyFate, FigureTotal
from portal.programmes.rules.portfolio import (
    FigureAnswer,
    add_up,
    compare_start_and_now,
    find_middle_half,
)

LATEST, SUM = FigureTotal.LATEST, FigureTotal.SUM


def jobs(number, fate=None, **more):
    return FigureAnswer(None if number is None else number * 100, fate, **more)


def test_from_start_to_now_counts_those_who_answered_both_times():
    companies = [
        [jobs(2), jobs(5)],
        [jobs(4), jobs(None)],
        [jobs(3), jobs(None, CompanyFate.CLOSED)],
    ]
    change = compare_start_and_now(companies, LATEST)
    assert (change.counted, change.companies) == (2, 3)
    assert (change.before, change.now) == (500, 500)
    assert (change.closed, change.silent) == (1, 1)


def test_sold_and_unreachable_companies_are_noted_and_leave_both_sums():
    companies = [
        [jobs(2), jobs(5)],
        [jobs(10), jobs(None, CompanyFate.SOLD)],
        [jobs(20), jobs(25, CompanyFate.UNREACHABLE)],
        [jobs(30), jobs(40, CompanyFate.SOLD)],
        [jobs(None), jobs(7)],
    ]
    change = compare_start_and_now(companies, LATEST)
    assert (change.counted, change.companies) == (2, 5)
    assert (change.before, change.now) == (3200, 4500)
    assert (change.sold, change.unreachable, change.silent) == (1, 1, 1)


def test_a_company_that_closed_without_start_figures_stands_in_one_note():
    change = compare_start_and_now([[jobs(None), jobs(None, CompanyFate.CLOSED)]], LATEST)
    assert (change.counted, change.companies) == (0, 1)
    assert (change.closed, change.silent) == (1, 0)


def test_accounts_are_not_compared_with_the_same_months():
    of_2023, of_2024 = jobs(2, accounts="2023"), jobs(5, accounts="2024")
    companies = [
        [of_2023, of_2024],
        [of_2024, of_2024],
        [jobs(9, year=2024), of_2024],
        [of_2024, jobs(9, year=2025)],
        [of_2023, jobs(None, CompanyFate.CLOSED)],
    ]
    change = compare_start_and_now(companies, LATEST)
    assert (change.counted, change.companies) == (2, 5)
    assert (change.incomparable, change.silent) == (3, 0)
    assert (change.before, change.now) == (400, 500)


def test_accounts_are_compared_with_what_was_typed_about_other_months():
    of_2024 = jobs(5, accounts="2024")
    companies = [[jobs(1, year=2023), of_2024], [of_2024, jobs(9, year=2026)]]
    change = compare_start_and_now(companies, LATEST)
    assert (change.counted, change.before, change.now) == (2, 600, 1400)


def test_what_adds_up_is_what_came_since_the_start():
    raised = [[jobs(100), jobs(7, since_start=1200)], [jobs(1), jobs(None, since_start=300)]]
    change = compare_start_and_now(raised, SUM)
    assert (change.counted, change.companies, change.before, change.now) == (1, 2, None, 1200)


def test_what_a_company_raised_before_it_closed_counts():
    assert add_up([jobs(1), jobs(9, CompanyFate.CLOSED)], SUM).total == 1000


def test_sum_and_median_are_of_those_who_answered():
    totals = add_up([jobs(1), jobs(None), jobs(0), jobs(8), jobs(9, CompanyFate.CLOSED)], LATEST)
    assert (totals.companies, totals.answered, totals.total, totals.middle) == (5, 4, 900, 50)


@settings(derandomize=True, max_examples=80, deadline=None)
@given(st.lists(st.integers(0, 10**9).map(lambda n: n * 100), max_size=23), st.integers(0, 10**9))
def test_of_fewer_than_five_others_nothing_is_told_also_not_by_subtracting(others, one_more):
    middle_half = find_middle_half(others)
    assert (middle_half is None) is (len(others) < 5)
    if middle_half:
        assert middle_half[0] <= middle_half[1]
    if len(others) % 5 != 4:
        assert find_middle_half([*others, one_more * 100]) == middle_half


def test_the_middle_half_does_not_follow_the_largest():
    assert find_middle_half([900_00, 2_00, 1_00, 7_00, 3_00]) == (2_00, 7_00)
