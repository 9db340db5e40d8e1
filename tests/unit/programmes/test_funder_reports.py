"""What a funder may read without learning about one or two companies."""

import pytest

from portal.programmes.rules.funder_reports import (
    ReportNumber,
    ReportSection,
    changed_lists,
    changed_numbers,
    disclosed_keys,
    follow_merges,
    is_disclosed,
    is_few_missing,
    is_start_disclosed,
)


def number(who, **more):
    return ReportNumber(key="hours", value=5, public=False, who=who, **more)


@pytest.mark.parametrize(
    ("who", "earlier", "told"),
    [
        ("abc", [], True),
        ("ab", [], False),
        ("abc", ["abc"], True),
        ("abcd", ["abc"], False),
        ("abcde", ["abc"], False),
        ("abcdef", ["abc"], True),
        ("abcd", ["abce"], False),
        ("abcd", ["xyz"], True),
        ("abc", ["xyz", "abcd"], False),
        ("abcdefg", ["abcdxy", "efg"], False),
        ("abcdefg", ["abcdxyz", "efg"], True),
        ("efgxy", ["abcdefg", "abcd"], False),
        ("efgxyz", ["abcdefg", "abcd"], True),
    ],
)
def test_no_total_tells_of_fewer_than_three_also_not_beside_another(who, earlier, told):
    shares = [dict.fromkeys(each, 1) for each in earlier]
    assert is_disclosed(number(dict.fromkeys(who, 1)), shares) is told


@pytest.mark.parametrize(("closed", "told"), [("d", True), ("cd", False)])
def test_companies_that_closed_are_none_of_the_three(closed, told):
    assert is_disclosed(number(dict.fromkeys("abcd", 1), closed=list(closed)), []) is told


def test_what_one_company_brought_since_is_not_told_by_a_second_total():
    spring, year = {"a": 60, "b": 60, "c": 60}, {"a": 90, "b": 60, "c": 60}
    assert not is_disclosed(number(year), [spring])
    assert is_disclosed(number(spring), [spring])
    assert is_disclosed(number({"a": 90, "b": 90, "c": 90}), [spring])


def test_two_totals_together_leave_nobody_alone_in_a_third():
    first, second = dict.fromkeys("abcd", 1), dict.fromkeys("efg", 1)
    assert not is_disclosed(number(first | second | {"h": 1}), [first, second])
    assert not is_disclosed(number(second), [first, first | second | {"h": 1}])
    assert is_disclosed(number(first | second | dict.fromkeys("hij", 1)), [first, second])


def test_a_half_is_not_told_where_the_whole_came_before_the_other_half():
    first, second = dict.fromkeys("abcd", 1), dict.fromkeys("efg", 1)
    assert not is_disclosed(number(second), [first | second | {"h": 1}, first])


@pytest.mark.parametrize(("more", "told"), [(0, True), (1, False), (2, False), (3, True)])
@pytest.mark.parametrize("last", ["spring", "autumn", "year"])
def test_among_many_reports_two_halves_and_their_year_leave_nobody_alone(last, more, told):
    companies = [str(each) for each in range(200)]
    totals = {
        "spring": dict.fromkeys(companies, 60),
        "autumn": dict.fromkeys(companies, 90),
        "year": dict.fromkeys(companies, 150) | dict.fromkeys(companies[200 - more :], 180),
    }
    others = [dict.fromkeys(companies, 1_000 * each) for each in range(1, 40)]
    new = totals.pop(last)
    assert is_disclosed(number(new), [*others, *totals.values()]) is told


def test_of_a_figure_it_is_not_told_that_one_or_two_companies_are_missing():
    missing = [
        is_few_missing(number({"a": 1, "b": 1, "c": 1}, asked=asked)) for asked in range(3, 7)
    ]
    assert missing == [False, True, True, False]


def test_figures_do_not_add_up_over_totals():
    told = {"a": [1, 2], "b": [1, 2], "c": [1, 2]}
    assert is_disclosed(number(told), [told, told])


@pytest.mark.parametrize(("checks_ends", "told"), [(True, False), (False, True)])
def test_the_start_is_kept_back_but_not_in_what_was_handed_over_with_it(checks_ends, told):
    spring = number({id: [1, 2] for id in "abc"}, before=3)
    year = number({id: [1, 3] for id in "abcd"}, before=4, checks_ends=checks_ends)
    assert is_disclosed(year, [spring.who])
    assert is_start_disclosed(year, {spring.start.key: [spring.start.who]}) is told


@pytest.mark.parametrize(("checks_ends", "told"), [(True, False), (False, True)])
def test_a_lone_change_is_kept_back_but_not_in_what_was_handed_over_with_it(checks_ends, told):
    spring = {id: [1, 2] for id in "abc"}
    year = number({"a": [0, 2], "b": [0, 2], "c": [1, 9]}, before=1, checks_ends=checks_ends)
    assert is_disclosed(year, [spring]) is told


def test_a_part_that_is_not_told_cannot_be_worked_out_from_the_others():
    """Earlier reports keep the second part back, and the third is nothing at all."""
    numbers = [counted("all", "abcdef"), counted("0", "abcdef", "all"), counted("1", "", "all")]
    assert disclosed_keys(numbers, {"0": [dict.fromkeys("abcde", 1)]}) == {"1"}


def test_reports_that_name_only_the_companies_are_read_too():
    kept = {"key": "hours", "value": 5, "public": False, "who": ["a", "b", "c"]}
    assert is_disclosed(ReportNumber.of(kept), [{"a": 1, "b": 2, "c": 3}])
    assert not is_disclosed(ReportNumber.of(kept), [{"a": 1, "b": 2, "c": 3, "d": 1}])


def counted(key, who, part_of=""):
    shares = dict.fromkeys(who, 1)
    return ReportNumber(key=key, value=len(who), public=False, who=shares, part_of=part_of)


@pytest.mark.parametrize(
    ("parts", "told"),
    [
        (("abc", "def"), {"all", "0", "1"}),
        (("abcd", "e"), {"all"}),
        (("abcd", "efg", "h"), {"all", "0"}),
        (("abcd", "ef", "gh"), {"all", "0"}),
        (("abcd", ""), {"all", "0", "1"}),
        (("ab", ""), set()),
    ],
)
def test_parts_that_are_told_leave_nobody_alone_in_the_rest(parts, told):
    numbers = [counted(str(place), who, "all") for place, who in enumerate(parts)]
    assert disclosed_keys([counted("all", "".join(parts)), *numbers], {}) == told


def test_two_parts_of_one_company_each_do_not_hide_each_other():
    parts = [counted(str(place), who, "all") for place, who in enumerate(("abcd", "e", "f"))]
    assert disclosed_keys([counted("all", "abcdef"), *parts], {}) == {"all"}


def test_names_and_aid_are_told_anyway():
    assert is_disclosed(ReportNumber(key="aid", value=1, who={"a": 1}), [])


def test_what_changed_is_told_by_number():
    was = ReportSection(key="hours", numbers=[ReportNumber(key="a", value=1)])
    now = ReportSection(key="hours", numbers=[ReportNumber(key="a", value=2)])
    [change] = changed_numbers([was], [now])
    assert (change.key, change.was, change.now) == ("a", 1, 2)
    assert changed_numbers([was], [was]) == []


@pytest.mark.parametrize(("then", "today"), [(True, False), (False, True)])
def test_a_change_is_public_only_if_both_numbers_are(then, today):
    was = ReportSection(key="hours", numbers=[ReportNumber(key="a", value=1, public=then)])
    now = ReportSection(key="hours", numbers=[ReportNumber(key="a", value=2, public=today)])
    [change] = changed_numbers([was], [now])
    assert not change.public


def test_lines_that_differ_are_those_behind_numbers_that_changed():
    def listed(value, *rows):
        numbers = [ReportNumber(key="a", value=value)]
        return ReportSection(key="hours", numbers=numbers, columns=("company",), rows=rows)

    was, now = listed(2, ["Ask"], ["Ask"], ["Dun"]), listed(3, ("Ask",), ("Dun",), ("Elm",))
    [section] = changed_lists([was], [now])
    assert section.rows == [["last", "Ask"], ["now", "Elm"]]
    assert changed_lists([was], [listed(2, ["Elm"])]) == []


@pytest.mark.parametrize(("hides_zeros", "told"), [(True, {"all"}), (False, {"all", "1"})])
def test_zeros_beside_a_public_total_are_kept_back_but_not_in_what_was_handed_over_with_them(
    hides_zeros, told
):
    who = dict.fromkeys("abcd", 1)
    total = ReportNumber(key="all", value=4, who=who, hides_zeros=hides_zeros)
    numbers = [total, counted("0", "abcd", "all"), counted("1", "", "all")]
    assert disclosed_keys(numbers, {"0": [dict.fromkeys("abc", 1)]}) == told


def test_a_line_whose_company_was_only_renamed_does_not_differ():
    def listed(**rows):
        return ReportSection(
            key="hours", numbers=[ReportNumber(key="a", value=len(rows))],
            columns=("company", "hours"), rows=list(rows.values()), records=list(rows),
        )  # fmt: skip

    was, now = listed(a=["Ask", 1], b=["Dun", 1]), listed(a=["Alm", 1], b=["Dun", 2], c=["Elm", 1])
    [section] = changed_lists([was], [now])
    assert section.rows == [["last", "Dun", 1], ["now", "Dun", 2], ["now", "Elm", 1]]


def test_only_the_shares_of_merged_companies_change_when_merges_are_followed():
    jobs, grants = {"a": [2, 3], "b": [4, 5], "c": [1, 1]}, {"a": [None, 7], "c": [None, 9]}
    disclosed = {"jobs": [jobs], "grants": [grants], "hours": [{"a": 2, "b": 3}, {"a": None}]}
    follow_merges(disclosed, {})
    assert (disclosed["jobs"], disclosed["grants"]) == ([jobs], [grants])
    follow_merges(disclosed, {"a": "b"})
    assert disclosed == {
        "jobs": [{"b": [6, 8], "c": [1, 1]}],
        "grants": [{"b": [None, 7], "c": [None, 9]}],
        "hours": [{"b": 5}, {"b": None}],
    }
