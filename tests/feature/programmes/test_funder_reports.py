"""The report to a funder is worked out from the records, and stays as it was handed over."""

from datetime import UTC, date, datetime
from io import BytesIO

import pytest
from openpyxl import load_workbook
from sqlalchemy import insert, select

from portal.models import (
    AidKind,
    Application,
    BudgetLine,
    ConflictState,
    Expense,
    FigureValue,
    FunderReport,
    MilestoneState,
    ParticipationState,
    ReportState,
    requested_figure,
)
from portal.programmes import jobs
from portal.programmes.presentation.funder_reports import explain_number
from portal.programmes.rules.funder_reports import ReportNumber
from tests.factories import days
from tests.factories.members import today
from tests.feature.programmes.report_data import YEAR, at, made, make_year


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


def numbers(report):
    return {
        number["key"]: number["value"]
        for section in report.content["sections"]
        for number in section["numbers"]
    }


def test_every_number_is_that_of_the_records(app, browser, session, programme, year, staff):
    browser.fill("programmes.budget", {"title": "Mentors", "year": "2025", "amount": "100000"},
                 id=programme.id)  # fmt: skip
    line = browser.get("programmes.budget", id=programme.id).select_one("main .rows a")["href"]
    paid = {"text": "Fees", "spent_on": "2025-06-01", "amount": "40 000"}
    browser.open("POST", line, data=paid | {"csrf_token": browser.token()}, expect=302)
    report = made(app, browser, session, programme)
    assert report.state is ReportState.DRAFT
    made_at = browser.get("programmes.funder_reports", id=programme.id).select_one(".rows .when")
    assert str(today().year) in made_at.text  # which tells two drafts apart
    assert numbers(report) == {
        "selection.sent": 4, "selection.accepted": 4, "selection.placed_otherwise": 0,
        "selection.turned_down": 0,
        "selection.withdrawn": 0, "selection.open": 0,
        "companies.took_part": 4, "companies.places": 4, "companies.joined": 4,
        "companies.ended": 1, "companies.graduated": 0,
        "companies.finished": 0, "companies.left_early": 1,
        "companies.terminated": 0,
        "hours.confirmed": 4_50, "hours.by_one": 1_50,
        "milestones.due": 4, "milestones.achieved": 4, "milestones.open": 0,
        "milestones.ahead": 0,
        "aid.companies": 4, "aid.total": 10_000_00,
        "money.budget": 100_000_00, "money.spent": 40_000_00,
        "answers.asked": 0, "answers.answered": 0, "answers.open": 0,
    }  # fmt: skip


def test_after_a_correction_a_report_is_made_again(app, browser, session, programme, staff):
    report = made(app, browser, session, programme)
    session.add(BudgetLine(programme=programme, title="Fairs", year=2025, amount=5_000_00))
    browser.press("programmes.funder_report", "Make it again", id=report.id)
    id, asked_at = session.execute(select(FunderReport.id, FunderReport.made_at)).one()
    session.rollback()
    with app.app_context():
        jobs.make_report(str(id))
    afresh = session.get_one(FunderReport, id)
    assert (afresh.from_on, numbers(afresh)["money.budget"]) == (date(2025, 1, 1), 5_000_00)
    assert afresh.made_at > asked_at  # what was corrected until the worker began is in it


def test_a_year_begins_at_midnight_where_the_cluster_is(
    app, browser, session, make, programme, year, staff
):
    for sent_at in (datetime(2024, 12, 31, 23, 30, tzinfo=UTC), at(12, 31).replace(hour=23)):
        make.Application(call=make.Call(programme=programme), sent=True, submitted_at=sent_at)
    session.commit()
    report = made(app, browser, session, programme)
    [selection] = [s for s in report.content["sections"] if s["key"] == "selection"]
    assert [row[2] for row in selection["rows"]] == ["2025-01-01", *["2025-01-10"] * 4]


def test_a_funder_reads_no_total_of_one_or_two_companies(
    app, browser, session, programme, year, staff
):
    report = made(app, browser, session, programme)
    page = browser.get("programmes.funder_report", id=report.id)
    assert "1.5" in page.text  # staff read the hours that one company did not confirm
    copy = browser.client.get(f"/programmes/manage/reports/{report.id}/copy?kind=xlsx")
    book = load_workbook(BytesIO(copy.data))
    told = {row[1]: row[3] for row in book.worksheets[0].values}
    assert told["Programme"] == programme.name_en
    assert [told[day].date() for day in ("First day", "Last day")] == [report.from_on, report.to_on]
    assert told["Hours that both sides confirmed"] == 4.5
    assert told["Aid that came with places"] == 10_000
    assert told["Hours that one side confirmed"].startswith("Not told")
    assert book.sheetnames[0] == "Numbers"
    assert "Code book" in book.sheetnames
    names = {row[0] for row in book["Companies"].values}
    assert {"Ask", "Bjork", "Cedar", "Dun"} < names
    assert "Left early" in page.text  # which staff read of Dun, and the funder of nobody by name
    assert not [cell for row in book["Companies"].values for cell in row if cell == "Left early"]
    assert told["Had their last day in the period"] == 1
    assert told["Left early in the period"].startswith("Not told")
    assert told["Graduated in the period"].startswith("Not told")
    document = browser.client.get(f"/programmes/manage/reports/{report.id}/copy")
    assert document.data.startswith(b"%PDF")


def test_what_was_handed_over_stays_and_the_next_says_what_changed(
    app, browser, session, make, programme, year, staff
):
    report = made(app, browser, session, programme)
    page = browser.fill("programmes.funder_report", {"comment": "x"}, id=report.id, expect=422)
    assert "Look at the numbers first" in page.text
    final = {"comment": "A good year.", "is_final": "y"}
    browser.fill("programmes.funder_report", final, id=report.id)
    session.rollback()
    assert report.state is ReportState.HANDED_OVER
    before = numbers(report)
    place, _entry = year[0]
    make.Milestone(participation=place, due_on=date(2025, 8, 1))
    session.commit()
    later = made(app, browser, session, programme)
    page = browser.get("programmes.funder_report", id=later.id).text
    last = "What has changed in the last report, for 1 January 2025 to 31 December 2025"
    assert last in page
    assert "4 → 5" in page
    [differing] = browser.get("programmes.funder_report", id=later.id).select("#changes ~ details")
    cells = [cell.text for cell in differing.select("tbody th, td")]
    assert cells[:2] == ["Now", place.organisation.display_name]
    assert numbers(report) == before
    browser.send(
        "programmes.hand_over_report", {"comment": "", "is_final": "y"}, id=report.id, expect=409
    )
    refused = browser.send("programmes.discard_report", id=report.id, expect=409)
    assert "was handed over, so it stays" in refused.text
    browser.send("programmes.discard_report", id=later.id)


def test_what_funders_read_of_a_report_does_not_change_with_later_ones(
    app, browser, session, make, programme, year, staff
):
    report = made(app, browser, session, programme)
    browser.fill("programmes.funder_report", {"comment": "", "is_final": "y"}, id=report.id)
    address = f"/programmes/manage/reports/{report.id}/copy"
    before = [browser.client.get(f"{address}{kind}").data for kind in ("", "?kind=xlsx")]
    place, _entry = year[0]
    make.Milestone(participation=place, due_on=date(2025, 3, 1))
    session.commit()
    later = made(app, browser, session, programme, to_on="2025-05-01")
    browser.fill("programmes.funder_report", {"comment": "", "is_final": "y"}, id=later.id)
    programme.name_en = "Renamed"
    session.commit()
    after = [browser.client.get(f"{address}{kind}").data for kind in ("", "?kind=xlsx")]
    assert after == before


def test_a_comment_that_is_too_long_is_kept_and_said(app, browser, session, programme, year, staff):
    report = made(app, browser, session, programme)
    long = "A good year. " * 400
    page = browser.send("programmes.hand_over_report", {"comment": long}, id=report.id, expect=422)
    assert "Write at most 5,000 characters." in page.text
    assert page.select_one("textarea").text.strip() == long.strip()


def test_what_is_paid_late_is_told_in_the_year_it_is_paid_and_mistakes_are_put_right(
    app, browser, session, programme, staff
):
    browser.fill("programmes.budget", {"title": "Mentors", "year": "2024", "amount": "1000"},
                 id=programme.id)  # fmt: skip
    line = session.scalars(select(BudgetLine)).one()
    browser.fill("programmes.edit_budget_line", {"amount": "100 000"}, id=line.id)
    late = {"amount": "90 000", "edited_version": "1"}
    page = browser.fill("programmes.edit_budget_line", late, id=line.id, expect=409)
    assert "100000" in page.select_one(".theirs").text.split()
    page = browser.fill(
        "programmes.edit_budget_line", {"edited_version": "1"}, id=line.id, expect=422
    )
    assert "No answer here differs from theirs." in page.select_one(".errors").text
    assert "Nothing is sent yet" not in page.text
    for amount in ("400 000", "−360 000"):
        paid = {"text": "Fees", "spent_on": "2025-02-01", "amount": amount}
        page = browser.fill("programmes.expenses", paid, id=line.id, expect=422)
        assert "This line is for 2024." in page.select_one("#spent_on-error").text
        assert page.select_one("#other_year")
        browser.fill("programmes.expenses", paid | {"other_year": "y"}, id=line.id)
    assert "NOK 40,000 of NOK 100,000" in browser.get("programmes.expenses", id=line.id).text
    assert browser.get("programmes.expenses", id=line.id).select_one("h1").text == "Mentors · 2024"
    report = made(app, browser, session, programme)
    assert (numbers(report)["money.budget"], numbers(report)["money.spent"]) == (None, 40_000_00)
    [row] = next(s["rows"] for s in report.content["sections"] if s["key"] == "money")
    assert row == ["Mentors", 2024, "", 40_000]


def test_what_is_still_to_come_stands_apart_while_the_period_is_not_over(
    app, browser, session, make, programme, year, staff
):
    said = page_of(app, browser, session, programme).text
    assert "The period was not over" not in said
    assert "not judged yet" not in said
    for day in (-9, 9):
        make.Milestone(
            participation=year[0][0], due_on=days(day).date(), state=MilestoneState.SUBMITTED,
            evidence="Sold.", submitted_at=days(-10),
        )  # fmt: skip
    session.commit()
    period = {"from_on": days(-30).date().isoformat(), "to_on": days(30).date().isoformat()}
    report = made(app, browser, session, programme, **period)
    values = numbers(report)
    assert (values["milestones.open"], values["milestones.ahead"]) == (1, 1)
    said = browser.get("programmes.funder_report", id=report.id).text
    assert "The period was not over" in said
    assert "Some milestones are handed in and not judged yet." in said


def page_of(app, browser, session, programme):
    report = made(app, browser, session, programme)
    return browser.get("programmes.funder_report", id=report.id)


def test_lists_write_money_as_money_and_say_what_was_taken_back(
    app, browser, session, make, programme, year, staff
):
    place, entry = year[0]
    make.AidEntry(
        organisation=place.organisation, scheme=entry.scheme, kind=AidKind.GRANTED,
        cents=250_000_50, granted_on=date(2025, 4, 1), about_type="participation",
        about_id=place.id,
    )  # fmt: skip
    session.commit()
    page = page_of(app, browser, session, programme)
    aid_rows = page.select("section[aria-labelledby=aid] tr")
    rows = [[cell.text for cell in row.select("tbody th, td")] for row in aid_rows]
    assert any("250,000.50" in row and entry.scheme.name_en in row for row in rows)
    [back] = [row for row in rows if "Taken back" in row]
    assert "-2,000" in back


def test_lines_of_a_draft_lead_to_the_records_that_staff_may_open(
    app, browser, session, make, programme, year, staff
):
    session.add(BudgetLine(programme=programme, title="Fairs", year=2025, amount=5_000_00))
    for place, _entry in year[:2]:
        make.FigureRequest(participation=place, as_of=date(2025, 3, 1), due_on=date(2025, 4, 1))
    make.Affiliation(person=staff, organisation=year[1][0].organisation)
    kept = session.scalars(select(Application).where(Application.reference == "APP-2")).one()
    upheld = {"state": ConflictState.UPHELD, "judged_at": at(2)}
    make.ConflictOfInterest(application=kept, person=staff, **upheld)
    session.commit()
    report = made(app, browser, session, programme)
    closed = {}
    for part in browser.get("programmes.funder_report", id=report.id).select("main section"):
        for line in part.select("tbody tr"):
            if link := line.select_one("th a"):
                browser.open("GET", link["href"])
            else:
                closed[part["aria-labelledby"]] = line.th.text
    assert closed == {"selection": "APP-2", "answers": "Bjork"}
    browser.fill("programmes.funder_report", {"comment": "", "is_final": "y"}, id=report.id)
    assert not browser.get("programmes.funder_report", id=report.id).select("main details a")


def test_a_button_pressed_twice_asks_for_one_report_and_enters_one_line_and_one_payment(
    browser, session, programme, staff
):
    line = {"title": "Mentors", "year": "2025", "amount": "1000"}
    paid = {"text": "Fees", "spent_on": "2025-02-01", "amount": "400"}
    about = {"id": programme.id}
    for page, answers, kind in (
        ("programmes.funder_reports", YEAR, FunderReport),
        ("programmes.budget", line, BudgetLine), ("programmes.expenses", paid, Expense),
    ):  # fmt: skip
        key = browser.get(page, **about).select_one("[name=key]")["value"]
        for _time in range(2):
            browser.send(page, answers | {"key": key}, **about)
        made = session.scalars(select(kind)).one()
        about = {"id": made.id} if kind is BudgetLine else about
    page = browser.fill("programmes.expenses", paid, **about, expect=422)  # sent after going back
    assert "Just that is entered already." in page.text


def test_a_line_of_the_budget_that_nothing_was_paid_from_can_go(browser, session, programme, staff):
    for title in ("Mentors", "Mentros"):
        line = {"title": title, "year": "2025", "amount": "1000"}
        browser.fill("programmes.budget", line, id=programme.id)
    kept, mistake = session.scalars(select(BudgetLine).order_by(BudgetLine.id)).all()
    paid = {"text": "Fees", "spent_on": "2025-02-01", "amount": "10"}
    browser.fill("programmes.expenses", paid, id=kept.id)
    assert "Remove this line" not in browser.get("programmes.edit_budget_line", id=kept.id).text
    browser.send("programmes.remove_budget_line", id=kept.id, expect=409)
    browser.press("programmes.edit_budget_line", "Remove this line", id=mistake.id)
    assert session.scalars(select(BudgetLine.title)).all() == ["Mentors"]


def test_a_company_in_two_cohorts_counts_once_and_who_never_began_not_at_all(
    app, browser, session, make, programme, year, staff
):
    cohort = make.Cohort(programme=programme, starts_on=date(2025, 3, 1), ends_on=date(2025, 9, 1))
    begun = {"cohort": cohort, "joined_on": date(2025, 3, 1), "state": ParticipationState.ACTIVE}
    make.Participation(organisation=year[0][0].organisation, **begun)
    make.Participation(**begun | {"state": ParticipationState.ONBOARDING})
    gone = make.Participation(**begun | {"state": ParticipationState.ONBOARDING})
    browser.fill("programmes.leave_cohort", {"reason": "Moved."}, id=gone.id)
    gone.left_on = date(2025, 4, 1)
    later = make.Cohort(programme=programme, starts_on=date(2027, 2, 1), ends_on=date(2027, 12, 1))
    make.Participation(
        cohort=later, joined_on=date(2025, 3, 1), left_on=date(2025, 5, 1),
        state=ParticipationState.LEFT_EARLY,
    )  # fmt: skip
    session.commit()
    report = made(app, browser, session, programme)
    values = numbers(report)
    assert (values["companies.took_part"], values["companies.places"]) == (4, 5)
    assert (values["companies.joined"], values["companies.left_early"]) == (4, 1)
    page = browser.get("programmes.funder_report", id=report.id).text
    assert "Places that they had" in page


def test_the_aid_of_a_company_that_was_merged_is_that_of_the_one_that_was_kept(
    app, browser, session, programme, year, staff
):
    (ask, _), (bjork, _), *_others = year
    ask.organisation.merged_into_id = bjork.organisation_id
    session.commit()
    report = made(app, browser, session, programme)
    assert numbers(report)["aid.companies"] == 3
    [aid] = [part for part in report.content["sections"] if part["key"] == "aid"]
    assert [row[0] for row in aid["rows"]] == ["Bjork", "Bjork", "Cedar", "Dun", "Dun"]


@pytest.mark.both_databases
def test_two_companies_of_one_cohort_that_were_merged_count_as_one_that_goes_on(
    app, browser, session, make, programme, staff
):
    cohort = make.Cohort(programme=programme, starts_on=date(2025, 3, 1), ends_on=date(2026, 9, 1))
    begun = {"cohort": cohort, "joined_on": date(2025, 3, 1), "state": ParticipationState.ACTIVE}
    survivor, duplicate = (make.Participation(**begun) for _each in range(2))
    duplicate.organisation.merged_into_id = survivor.organisation_id
    duplicate.state, duplicate.left_on = ParticipationState.TERMINATED, date(2025, 6, 1)
    session.commit()
    counts = numbers(made(app, browser, session, programme))
    keys = ("places", "took_part", "joined", "ended", "terminated")
    assert [counts[f"companies.{key}"] for key in keys] == [2, 1, 1, 0, 0]


def test_who_has_a_place_before_the_cohort_begins_does_not_take_part_yet(
    app, browser, session, make, programme, staff
):
    later = make.Cohort(programme=programme, starts_on=date(2026, 2, 1), ends_on=date(2026, 12, 1))
    make.Participation(cohort=later, joined_on=date(2025, 11, 1))
    session.commit()
    assert numbers(made(app, browser, session, programme))["companies.took_part"] == 0


def test_gaps_name_what_nobody_entered_and_entering_it_is_no_correction(
    app, browser, session, make, programme, year, staff
):
    cohort = year[0][0].cohort
    make.Participation(cohort=cohort, joined_on=date(2025, 2, 1), state=ParticipationState.ACTIVE)
    session.commit()
    report = made(app, browser, session, programme)
    page = browser.get("programmes.funder_report", id=report.id)
    assert "Places whose worth nobody has entered: 1." in page.text
    assert "Nobody has entered a budget for this period." in page.text
    assert "not entered" in page.select_one("[aria-labelledby=money]").text
    browser.fill("programmes.funder_report", {"comment": "", "is_final": "y"}, id=report.id)
    session.add(BudgetLine(programme=programme, title="Fairs", year=2025, amount=5_000_00))
    session.commit()
    [change] = page_of(app, browser, session, programme).select("[aria-labelledby=changes] li")
    assert "not entered → NOK 5,000" in change.text


def test_staff_are_told_who_reads_what_aid_was_for(app, browser, session, make, programme, staff):
    make.AidScheme(key="small")
    place = make.Participation(
        cohort__programme=programme, agreement=make.Agreement(), joined_on=date(2025, 2, 1)
    )
    place.signed_at, slug = place.created_at, place.organisation.slug
    forms = [browser.get(page, slug=slug) for page in ("aid.grant", "aid.enter_earlier")]
    aid = {"scheme": "small", "purpose": "Unpaid rent", "amount": "500", "currency": "EUR"}
    browser.fill("aid.enter_earlier", aid, slug=slug, place=place.id)
    report = made(app, browser, session, programme)
    copy = browser.client.get(f"/programmes/manage/reports/{report.id}/copy?kind=xlsx")
    book = load_workbook(BytesIO(copy.data))
    assert any("Unpaid rent" in row for sheet in book for row in sheet.values)
    browser.sign_in(make.colleague(place.organisation, "administrator"))
    assert "Unpaid rent" in browser.get("aid.account", slug=slug).text
    said = "The company reads this. If the aid belongs to a place, funders do too."
    assert all(said in form.text for form in forms)


def test_a_copy_says_what_it_is_and_whether_it_is_final(
    app, browser, session, programme, year, staff
):
    report = made(app, browser, session, programme)
    address = f"/programmes/manage/reports/{report.id}/copy?kind=xlsx"
    draft = browser.client.get(address)
    browser.fill("programmes.funder_report", {"comment": "Good.", "is_final": "y"}, id=report.id)
    final = browser.client.get(address)
    names = [copy.headers["Content-Disposition"] for copy in (draft, final)]
    assert ["-draft.xlsx" in name for name in names] == [True, False]
    first = [
        [cell for row in load_workbook(BytesIO(copy.data)).worksheets[0].values for cell in row]
        for copy in (draft, final)
    ]
    assert ["Draft, as of " in " ".join(map(str, cells)) for cells in first] == [True, False]
    assert {"Sender", "As of", "Good.", "Method and gaps"} < set(first[1])


def test_a_period_must_make_sense(browser, programme, staff):
    backwards = {"from_on": "2025-12-31", "to_on": "2025-01-01"}
    browser.send("programmes.funder_reports", backwards, id=programme.id, expect=422)
    long = {"from_on": "2015-01-01", "to_on": "2025-01-01"}
    browser.send("programmes.funder_reports", long, id=programme.id, expect=422)


def test_figures_are_told_from_the_start_to_now(
    app, browser, session, make, programme, year, staff
):
    figure = make.PlannedFigure(programme=programme).figure
    for place, _entry in year[:3]:
        for as_of, jobs_then in ((date(2025, 2, 1), 2), (date(2025, 11, 1), 5)):
            asked = make.FigureRequest(
                participation=place, as_of=as_of, due_on=as_of, state="accepted", answered_at=at(11)
            )
            session.execute(
                insert(requested_figure).values(request_id=asked.id, figure_id=figure.id)
            )
            make.FigureValue(request=asked, figure=figure, hundredths=jobs_then * 100)
    session.commit()
    report = made(app, browser, session, programme)
    page = browser.get("programmes.funder_report", id=report.id).text
    assert "6 → 15" in page
    assert "3 of 3 companies" in page
    browser.fill("programmes.funder_report", {"comment": "", "is_final": "y"}, id=report.id)
    value = session.scalars(select(FigureValue).order_by(FigureValue.id)).first()
    value.hundredths = 4_00  # the start of one company was wrong
    session.commit()
    [change] = page_of(app, browser, session, programme).select("[aria-labelledby=changes] li")
    assert "at the start" in change.text
    assert "6 → 8" in change.text


@pytest.mark.parametrize(
    ("before", "said"),
    [
        (6_00, "Companies whose figure is known both times"),
        (None, "Companies that answered the last time"),
    ],
)
def test_what_adds_up_is_explained_as_what_came_since_the_start(app, before, said):
    figure = ReportNumber(key="figure.loans", name={"en": "Loans"}, value=9_00, before=before)
    with app.test_request_context():
        assert explain_number(figure).startswith(said)


def test_a_company_that_left_before_it_began_and_came_back_took_part(
    app, browser, session, make, programme, staff
):
    cohort = make.Cohort(
        programme=programme, held=1, starts_on=date(2025, 3, 1), ends_on=date(2025, 9, 1)
    )
    place = make.Participation(
        cohort=cohort, joined_on=date(2025, 3, 1), state=ParticipationState.ONBOARDING
    )
    browser.fill("programmes.leave_cohort", {"reason": "Another was meant."}, id=place.id)
    browser.fill("programmes.readmit", {"reason": "A mistake."}, id=place.id)
    browser.send("programmes.move_participation", id=place.id, move="begin")
    browser.fill("programmes.leave_cohort", {"reason": "Moved."}, id=place.id)
    assert numbers(made(app, browser, session, programme))["companies.took_part"] == 1
