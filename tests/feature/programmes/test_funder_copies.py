"""What a funder is given: the workbook and the document, read back, and what they leave out."""

import json
import re
from contextvars import Context
from dataclasses import replace
from datetime import date, datetime, time
from io import BytesIO

import pytest
import typst
from openpyxl import load_workbook
from sqlalchemy import select

from portal.members.privacy.retention.programme_results import without_lines, without_lists
from portal.models import (
    BudgetLine,
    Cluster,
    Expense,
    FunderReport,
    MilestoneState,
    ParticipationState,
    SessionState,
)
from portal.platform.jobs import run_one
from portal.programmes.rules.funder_reports import ReportNumber, is_disclosed
from portal.programmes.service import funder_reports as service
from tests.feature.programmes.report_data import YEAR, at, made, make_year

NOT_TOLD = "Not told: it would say something about one or two companies."


@pytest.fixture
def programme(make):
    return make.Programme(name_en="Growth", slug="growth")


@pytest.fixture
def year(make, programme):
    return make_year(make, programme)


@pytest.fixture
def staff(browser, make):
    person = make.staff("programmes")
    browser.sign_in(person)
    return person


def hand_over(browser, report):
    browser.fill("programmes.funder_report", {"comment": "", "is_final": "y"}, id=report.id)


def workbook_of(browser, report):
    """Read every cell of the funder's workbook, by sheet; a row ends with its last value."""
    browser.get("programmes.report_copy", id=report.id, kind="xlsx")
    sheets = {}
    for sheet in load_workbook(BytesIO(browser.response.data)):
        rows = sheets[sheet.title] = [list(row) for row in sheet.values]
        for row in rows:
            while row[-1] is None:
                row.pop()
    return sheets


def document_of(browser, report):
    """Return the funder's PDF, and all that its layout was given to set."""
    given, compile = [], typst.compile

    def watched(file, **how):
        given.append(json.loads(how["sys_inputs"]["content"]))
        return compile(file, **how)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(typst, "compile", watched)
        browser.get("programmes.report_copy", id=report.id)
    return browser.response.data, given[-1]


def told_in(content):
    return {each["name"]: each["value"] for part in content["parts"] for each in part["numbers"]}


def tell_figure(make, place, figure, *, start, now):
    """Let a company answer twice in the year."""
    for as_of, value in ((date(2025, 2, 1), start), (date(2025, 11, 1), now)):
        asked = make.FigureRequest(
            participation=place, as_of=as_of, due_on=as_of, state="accepted", answered_at=at(11),
            figures=[figure],
        )  # fmt: skip
        make.FigureValue(request=asked, figure=figure, hundredths=value * 100)


def midnight(month, day):
    """A day of 2025, as a spreadsheet keeps it."""
    return datetime.combine(date(2025, month, day), time())


#: What the funder reads of the year: what, at the start, value, unit, and whom it covers.
TOLD = {
    "Applications and selection": [
        ["Applications sent", None, 4], ["Accepted a place", None, 4],
        ["Place through another application", None, 0], ["Not admitted", None, 0],
        ["Withdrawn or declined", None, 0], ["Not decided yet", None, 0],
    ],
    "Companies": [
        ["Companies that took part", None, 4], ["Places that they had", None, 4],
        ["Joined in the period", None, 4], ["Had their last day in the period", None, 1],
        ["Graduated in the period", None, NOT_TOLD],
        ["Finished without graduating in the period", None, NOT_TOLD],
        ["Left early in the period", None, NOT_TOLD], ["Ended by us in the period", None, NOT_TOLD],
    ],
    "Hours with mentors": [
        ["Hours that both sides confirmed", None, 4.5, "hours"],
        ["Hours that one side confirmed", None, NOT_TOLD],
    ],
    "Milestones": [
        ["Milestones due", None, 4], ["Achieved", None, 4], ["Not achieved", None, 0],
        ["Milestones still to come", None, 0],
    ],
    "Aid to companies": [
        ["Companies that were given aid with their place", None, 4],
        ["Aid that came with places", None, 10_000, "EUR"],
    ],
    "Money spent": [["Budget", None, 5_000, "NOK"], ["Spent", None, 1_200.5, "NOK"]],
    "Who answered": [
        ["Requests for figures", None, 6], ["Answered", None, 6], ["Not answered", None, 0],
    ],
    "Figures of the companies, from their start to now": [
        ["Jobs", 2 + 2 + 2, 5 + 6 + 7, None, "3 of 3 companies"],
    ],
}  # fmt: skip
BEGUN, DESK = midnight(2, 1), ("Small aid", "A desk for a year")
LISTS = {
    "Companies": [
        ["Company", "Organisation number", "Cohort", "First day", "Last day"],
        ["Ask", "348757490", "Spring", BEGUN], ["Bjork", "376018954", "Spring", BEGUN],
        ["Cedar", "309139097", "Spring", BEGUN],
        ["Dun", "346281944", "Spring", BEGUN, midnight(6, 1)],
    ],
    "Aid to companies": [
        ["Company", "Organisation number", "Granted on", "What", "Euro", "Kroner", "Legal basis",
         "For what"],
        ["Ask", "348757490", BEGUN, "Granted by us", 3_000, None, *DESK],
        ["Bjork", "376018954", BEGUN, "Granted by us", 3_000, None, *DESK],
        ["Cedar", "309139097", BEGUN, "Granted by us", 3_000, None, *DESK],
        ["Dun", "346281944", BEGUN, "Granted by us", 3_000, None, *DESK],
        ["Dun", "346281944", BEGUN, "Taken back", -2_000, None, *DESK],
    ],
    "Money spent": [
        ["Line of the budget", "Year", "Budget", "Spent"], ["Fairs", 2025, 5_000, 1_200.5],
    ],
}  # fmt: skip


def test_the_workbook_is_read_back_whole(app, browser, session, make, programme, year, staff):
    line = BudgetLine(programme=programme, title="Fairs", year=2025, amount=5_000_00)
    paid = {"spent_on": date(2025, 6, 1), "amount": 1_200_50, "entered_by_id": staff.id}
    session.add(Expense(line=line, text="A stand", **paid))
    figure = make.Figure(name_en="Jobs")
    for number, (place, _entry) in enumerate(year):
        place.organisation.number = ("348757490", "376018954", "309139097", "346281944")[number]
        place.organisation.number_kind = "norwegian"
        if number < 3:
            tell_figure(make, place, figure, start=2, now=5 + number)
    report = made(app, browser, session, programme)
    browser.fill("programmes.funder_report", {"comment": "Good.", "is_final": "y"}, id=report.id)
    book = workbook_of(browser, report)
    assert [*book] == ["Numbers", "Companies", "Aid to companies", "Money spent", "Code book"]
    *numbers, made_on, method, uncompleted, gap = book["Numbers"]
    head, sender, name, first, last, as_of, comment, *told = numbers
    assert [head, sender, name, first, last, as_of[:3], comment] == [
        ["Section", "What", "At the start", "Value", "Unit", "Covers"],
        ["Report", "Sender", None, session.scalar(select(Cluster.name))],
        ["Report", "Programme", None, "Growth"],
        ["Report", "First day", None, midnight(1, 1)],
        ["Report", "Last day", None, midnight(12, 31)],
        ["Report", "As of", None], ["Comment", "Good."],
    ]  # fmt: skip
    assert told == [[section, *row] for section, rows in TOLD.items() for row in rows]
    assert made_on[1].endswith(f"of the portal on {as_of[3].day}\xa0{as_of[3]:%B %Y}.")
    assert method[1].endswith("Totals are told for three companies or more.")
    assert uncompleted[1].startswith("A cohort is over and not completed yet.")
    assert gap == [
        "Method and gaps",
        "Some hours with mentors are confirmed by one side only, or were settled by staff.",
    ]
    assert {name: book[name] for name in LISTS} == LISTS
    head, *meanings = book["Code book"]
    assert head == ["What", "What it means"]
    assert [name for name, _meaning in meanings[: len(told)]] == [row[1] for row in told]
    assert dict(meanings).items() >= {
        ("Hours that one side confirmed", "Held, and confirmed by one side or none."),
        ("Aid to companies: Euro", "At the rate of the grant. A sum below zero takes aid back."),
        ("Jobs", "Companies whose figure is known both times, from them or from a public register;"
                 " one that closed counts as 0."),
    }  # fmt: skip


def test_the_document_is_tagged_and_is_given_nothing_that_is_not_told(
    app, browser, session, make, programme, year, staff
):
    figure = make.Figure(name_en="Jobs")
    for place, _entry in year[:2]:
        tell_figure(make, place, figure, start=311, now=433)
    report = made(app, browser, session, programme)
    assert "622 → 866" in browser.get("programmes.funder_report", id=report.id).text
    document, content = document_of(browser, report)
    told = told_in(content)
    assert told["Hours that both sides confirmed"] == "4.5"
    assert {name for name, value in told.items() if value == NOT_TOLD} == {
        "Graduated in the period", "Finished without graduating in the period",
        "Left early in the period", "Ended by us in the period", "Hours that one side confirmed",
        "Requests for figures", "Answered", "Not answered", "Jobs",
    }  # fmt: skip
    given = json.dumps(content)
    assert not re.findall(r'311|433|622|866|2 of 2|"1\.5"|"Left early"|APP-', given)
    lists = {
        part["heading"]: {column["heading"]: column["cells"] for column in part["columns"]}
        for part in content["parts"]
        if "columns" in part
    }
    assert [*lists] == ["Companies", "Aid to companies"]
    assert lists["Companies"]["Company"] == ["Ask", "Bjork", "Cedar", "Dun"]
    assert lists["Companies"]["Last day"] == ["", "", "", "1\xa0June 2025"]
    assert lists["Aid to companies"]["Euro"] == [*["3,000"] * 4, "-2,000"]
    for mark in (b"<pdfuaid:part>1<", b"/Marked true", b"/StructTreeRoot", b"/Lang(en)"):
        assert mark in document
    # Eight sections and the method; a table of numbers in each section, and the two lists.
    tags = re.findall(rb"/StructElem/S/(\w+)", document)
    assert [tags.count(tag) for tag in (b"H1", b"H2", b"Table", b"THead")] == [1, 9, 10, 10]


def test_a_second_report_tells_no_total_that_differs_from_the_first_by_one_or_two_companies(
    app, browser, session, make, programme, year, staff
):
    hours, due = "Hours that both sides confirmed", "Milestones due"
    first = made(app, browser, session, programme, to_on="2025-06-30")
    mentor = make.Mentor()
    for number, (place, _entry) in enumerate(year[:3]):
        make.Milestone(participation=place, due_on=date(2025, 9, 1))
        if number:
            make.MentorSession(
                mentor=mentor, participation=place, state=SessionState.HELD, minutes=60,
                starts_at=at(9, number), mentor_confirmed_at=at(10), company_confirmed_at=at(10),
            )  # fmt: skip
    second = made(app, browser, session, programme)

    def read_numbers(report):
        rows = workbook_of(browser, report)["Numbers"]
        return tuple(row[3] for row in rows if row[1] in {hours, due})

    assert read_numbers(second) == (6.5, 7)  # as long as the funder has no other
    hand_over(browser, first)
    # Two companies had the two hours since June, and three the three milestones.
    assert (read_numbers(first), read_numbers(second)) == ((4.5, 4), (NOT_TOLD, 7))
    assert told_in(document_of(browser, second)[1])[hours] == NOT_TOLD
    page = browser.get("programmes.funder_report", id=second.id)
    assert page.select_one("[aria-labelledby=hours] dd").text.startswith(
        "6.5 The funder’s copy leaves it out."
    )
    assert page.select_one("[aria-labelledby=hours]").text.count("about one or two companies") == 1
    hand_over(browser, second)
    assert (read_numbers(first), read_numbers(second)) == ((4.5, 4), (NOT_TOLD, 7))


def test_of_what_has_changed_a_funder_reads_only_what_names_and_aid_say_too(
    app, browser, session, make, programme, year, staff
):
    hand_over(browser, made(app, browser, session, programme))
    make.Milestone(participation=year[0][0], due_on=date(2025, 8, 1))
    session.add(BudgetLine(programme=programme, title="Fairs", year=2025, amount=5_000_00))
    later = made(app, browser, session, programme, from_on="2026-01-01", to_on="2026-06-30")
    assert "4 → 5" in browser.get("programmes.funder_report", id=later.id).text
    assert workbook_of(browser, later)["Changes in the last report"] == [
        ["What", "Last report, for 1\xa0January 2025 to 31\xa0December 2025", "Now", "Unit"],
        ["Budget", "not entered", 5_000, "NOK"],
    ]
    [change] = document_of(browser, later)[1]["parts"][-1]["numbers"]
    assert (change["name"], change["value"].split()[-1]) == ("Budget", "5,000")
    named = "last report have changed since: Milestones. "
    assert named in str(workbook_of(browser, later))
    assert named in " ".join(document_of(browser, later)[1]["gaps"])


def test_who_was_not_reached_or_was_let_off_has_not_answered(
    app, browser, session, make, programme, year, staff
):
    requests = (
        ("answered", "trading"), ("accepted", "trading"), ("accepted", "sold"),
        ("waived", "closed"), ("open", None), ("returned", "trading"), ("waived", None),
        ("accepted", "unreachable"), ("waived", "unreachable"),
    )  # fmt: skip
    for number, (state, fate) in enumerate(requests):
        day = date(2025, number + 2, 1)
        make.FigureRequest(
            participation=year[number % 4][0], as_of=day, due_on=day, state=state, fate=fate,
            answered_at=at(11) if fate and state != "waived" else None,
        )  # fmt: skip
    make.FigureRequest(participation=year[0][0], as_of=date(2025, 12, 20), due_on=date(2026, 1, 10))
    make.FigureRequest(as_of=date(2025, 3, 1), due_on=date(2025, 3, 1))  # of another programme
    report = made(app, browser, session, programme)
    told = [row[1:] for row in workbook_of(browser, report)["Numbers"] if row[0] == "Who answered"]
    assert told == [
        ["Requests for figures", None, 9], ["Answered", None, 4], ["Not answered", None, 5],
    ]  # fmt: skip
    page = browser.get("programmes.funder_report", id=report.id)
    lines = page.select("[aria-labelledby=answers] tbody tr")
    assert [(line.th.text, line.select("td")[-1].text) for line in lines] == [
        ("Ask", "Answered"), ("Bjork", "Accepted"), ("Cedar", "Accepted"), ("Dun", "Closed down"),
        ("Ask", "Not answered"), ("Bjork", "Asked back"), ("Cedar", "Not needed"),
        ("Dun", "Not reached"), ("Ask", "Not reached"),
    ]  # fmt: skip
    assert "Some requests for figures have no answer." in page.text


def test_the_page_says_how_far_the_worker_has_come(
    app, browser, session, programme, staff, monkeypatch
):
    browser.fill("programmes.funder_reports", YEAR, id=programme.id)
    id, seen = session.scalar(select(FunderReport.id)), []

    def look():
        browser.get("programmes.report_copy", id=id, expect=404)
        seen.append(browser.get("programmes.funder_report", id=id).select_one("main h2").text)

    def watched(step):
        def look_and_go_on(*given, **named):
            Context().run(look)  # as a visitor, who sees nothing that the worker has not committed
            step(*given, **named)

        return look_and_go_on

    for name in ("make_step", "finish_report"):
        monkeypatch.setattr(service, name, watched(getattr(service, name)))
    session.rollback()
    with app.app_context():
        while run_one():
            pass
    assert seen == [f"{done} of 9 parts" for done in range(9)]
    assert "Hand over the report" in browser.get("programmes.funder_report", id=id).text


def test_staff_open_the_list_behind_the_numbers_of_each_section(
    app, browser, session, make, programme, year, staff
):
    session.add(BudgetLine(programme=programme, title="Fairs", year=2025, amount=5_000_00))
    figure = make.Figure(name_en="Jobs")
    for place, _entry in year[:3]:
        tell_figure(make, place, figure, start=2, now=5)
    page = browser.get("programmes.funder_report", id=made(app, browser, session, programme).id)
    lines = {
        section["aria-labelledby"]: len(section.select("details tbody tr"))
        for section in page.select("main section:has(.facts)")
    }
    assert lines == {
        "selection": 4, "companies": 4, "hours": 4, "milestones": 4, "aid": 5, "money": 1,
        "answers": 6, "figures": 3,
    }  # fmt: skip


def test_companies_that_closed_do_not_hide_the_one_that_is_left(
    app, browser, session, make, programme, year, staff
):
    browser.sign_in(staff)
    figure = make.Figure(name_en="Jobs")
    for number, (place, _entry) in enumerate(year[:3]):
        for when, day in (("start", date(2025, 2, 1)), ("end", date(2025, 11, 1))):
            is_closed = number > 0 and when == "end"
            request = make.FigureRequest(
                participation=place, moment=when, months=0, as_of=day, due_on=day,
                state="accepted", answered_at=at(11), figures=[figure],
                fate="closed" if is_closed else "trading",
            )  # fmt: skip
            if not is_closed:
                make.FigureValue(request=request, figure=figure, hundredths=3700)
    numbers = workbook_of(browser, made(app, browser, session, programme))["Numbers"]
    (jobs,) = (row for row in numbers if row[1] == "Jobs")
    assert jobs[3].startswith("Not told")


def test_newcomers_that_closed_do_not_hide_the_one_that_is_left():
    earlier = {id: [2, 5] for id in "abc"}
    newcomers = {"d": [4, 37], "e": [4, 0], "f": [4, 0]}
    number = ReportNumber(
        key="jobs", value=52, public=False, who=earlier | newcomers, checks_ends=True
    )
    assert is_disclosed(number, [earlier])
    assert not is_disclosed(replace(number, closed=["e", "f"]), [earlier])


def test_a_report_that_loses_its_lists_forgets_who_had_closed():
    number = {"key": "jobs", "who": {"a": [2, 5], "b": [4, 0]}, "closed": ["b"]}
    section = {"rows": [], "numbers": [number]}
    for cleared in (without_lists(section), without_lines(section, {"b"})):
        assert (cleared["numbers"][0]["who"]["b"], cleared["numbers"][0]["closed"]) == (None, [""])


def test_zeros_do_not_tell_how_the_one_company_ended_that_went_early(
    app, browser, session, programme, year, staff
):
    *others, dun = (place for place, _entry in year)
    dun.state = "terminated"
    for place in others:
        place.state, place.left_on = "graduated", date(2025, 12, 1)
    report = made(app, browser, session, programme)
    in_workbook = {row[1]: row[-1] for row in workbook_of(browser, report)["Numbers"]}
    for told in (in_workbook, told_in(document_of(browser, report)[1])):
        endings = ("Graduated", "Finished without graduating", "Left early", "Ended by us")
        assert [told[f"{ending} in the period"] for ending in endings] == [NOT_TOLD] * 4


def test_a_total_that_is_not_told_is_not_the_sum_of_its_parts(app, browser, session, make):
    browser.sign_in(make.staff("programmes"))
    cohort = make.Cohort(starts_on=date(2025, 2, 1), ends_on=date(2026, 9, 1))
    facts = {"joined_on": cohort.starts_on, "state": ParticipationState.ACTIVE}
    places = [make.Participation(cohort=cohort, **facts) for _ in range(5)]
    done = {"state": MilestoneState.ACHIEVED, "assessed_at": at(5), "evidence": "Sold."}
    for number, place in enumerate(places):
        make.Milestone(participation=place, due_on=date(2025, 5, 1), **(done if number < 3 else {}))
    for month in (9, 10):  # one company alone has milestones in the autumn
        make.Milestone(participation=places[0], due_on=date(2025, month, 1))
    told = []
    for to_on in ("2025-06-30", "2025-12-31"):
        report = made(app, browser, session, cohort.programme, to_on=to_on)
        hand_over(browser, report)
        rows = workbook_of(browser, report)["Numbers"]
        numbers = {row[1]: row[3] for row in rows if row[0] == "Milestones"}
        told.append([numbers[name] for name in ("Milestones due", "Achieved", "Not achieved")])
    assert told == [[5, NOT_TOLD, NOT_TOLD], [NOT_TOLD, NOT_TOLD, 4]]


@pytest.mark.parametrize(
    ("began_on", "missing"), [(date(2024, 12, 31), False), (date(2025, 1, 1), True)]
)
def test_only_aid_of_the_reported_time_is_called_missing(
    app, browser, session, make, began_on, missing
):
    browser.sign_in(make.staff("programmes"))
    cohort = make.Cohort(starts_on=began_on, ends_on=date(2026, 9, 1))
    make.Participation(cohort=cohort, joined_on=began_on, state=ParticipationState.ACTIVE)
    report = made(app, browser, session, cohort.programme)
    page = browser.get("programmes.funder_report", id=report.id)
    assert ("Their aid is missing in the total" in page.text) is missing
