"""The figures of a company that was taken over stay apart from those of its buyer."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.excellence.assessments.queries.results import results_by_year
from portal.members.privacy.retention.programme_results import remove_figures
from portal.models import FigureRequest, OutgoingMail
from portal.platform.database import transaction
from portal.programmes import jobs
from tests.feature.governance.merges import BOUGHT, BUYER, buyer_and_bought, merge_organisations
from tests.feature.programmes.figures.request_steps import newest_link, record
from tests.feature.programmes.figures.test_portfolio import cells
from tests.feature.programmes.report_data import made, make_year
from tests.feature.programmes.test_cohorts_after_merges import follow_links
from tests.feature.programmes.test_funder_copies import hand_over, workbook_of
from tests.feature.programmes.test_funder_reports import numbers

pytestmark = pytest.mark.both_databases


@pytest.fixture
def programme(make):
    return make.Programme()


@pytest.fixture
def figure(make, programme):
    row = make.Figure(key="employees")
    make.PlannedFigure(programme=programme, figure=row)
    return row


@pytest.fixture
def tell(make, figure):
    def answer(place, moment, day, number, **more):
        request = make.FigureRequest(
            participation=place, moment=moment, as_of=day, due_on=day, figures=[figure],
            state="accepted", answered_at=datetime(*day.timetuple()[:3], tzinfo=UTC), **more,
        )  # fmt: skip
        if number is not None:
            make.FigureValue(request=request, figure=figure, hundredths=number * 100)
        return request

    return answer


@pytest.fixture
def graduate(make, programme, tell):
    """Take a company through a cohort of a year, with a figure at its start and at its end."""

    def place_of(company, year, start, end):
        first, last = date(year, 2, 1), date(year, 8, 31)
        cohort = make.Cohort(programme=programme, state="completed", starts_on=first, ends_on=last)
        place = make.Participation(
            cohort=cohort, organisation=company, state="graduated", joined_on=first, left_on=last
        )
        tell(place, "start", first, start), tell(place, "end", last, end)
        return place

    return place_of


@pytest.fixture
def take_over(app, session, make, at):
    def merge(buyer, bought, **more):
        at(datetime(2025, 11, 3, 9, tzinfo=UTC))
        preview = merge_organisations(app, session, make, buyer, bought, **more)
        session.expire_all()
        return preview

    return merge


@pytest.fixture
def reported(app, browser, session, make, programme, at):
    """Return the figure at the start and now, as a funder report up to a day has it."""

    def read(to_on="2026-09-30"):
        at(datetime(2026, 10, 1, 9, tzinfo=UTC))
        browser.sign_in(make.staff("programmes"))
        report = made(app, browser, session, programme, from_on="2024-01-01", to_on=to_on)
        numbers = [each for part in report.content["sections"] for each in part["numbers"]]
        [number] = [each for each in numbers if each["key"] == "figure.employees"]
        return (number["before"] or 0) // 100, number["value"] // 100

    return read


def test_the_start_of_one_is_not_compared_with_the_end_of_the_other(
    browser, make, programme, graduate, take_over, reported
):
    buyer, bought = buyer_and_bought(make)
    graduate(bought, 2024, 2, 3), graduate(buyer, 2025, 40, 41)
    take_over(buyer, bought)
    assert reported() == (42, 44)
    page = browser.get("programmes.programme_figures", id=programme.id)
    assert "2 of 2 companies: 42 → 44" in " ".join(page.text.split())
    assert reported(to_on="2024-12-31") == (2, 3)


def test_one_company_that_was_entered_twice_has_one_start(make, graduate, take_over, reported):
    kept, twice = make.Organisation(), make.Organisation()
    graduate(twice, 2024, 2, 3), graduate(kept, 2025, 4, 6)
    take_over(kept, twice)
    assert reported() == (2, 6)


@pytest.mark.parametrize(
    ("kind", "expected"), [({"total": "sum"}, (0, 44)), ({"unit": "percent"}, (21, 22))]
)
def test_sums_add_up_and_per_cents_are_averaged(
    make, figure, graduate, take_over, reported, kind, expected
):
    for name, value in kind.items():
        setattr(figure, name, value)
    buyer, bought = buyer_and_bought(make)
    graduate(bought, 2024, 2, 3), graduate(buyer, 2025, 40, 41)
    take_over(buyer, bought)
    assert reported() == expected


@pytest.fixture
def ask_on(app, session, at):
    def ask(*day):
        at(datetime(*day, 9, tzinfo=UTC))
        session.commit()
        with app.app_context():
            jobs.ask_for_figures()

    return ask


def test_the_buyer_is_offered_its_own_last_figure(
    browser, session, make, graduate, take_over, ask_on
):
    buyer, bought = buyer_and_bought(make)
    graduate(buyer, 2024, 39, 40).responsible = make.colleague(buyer, "administrator")
    graduate(bought, 2025, 2, 3).cohort.programme = make.Programme()
    take_over(buyer, bought)
    ask_on(2026, 9, 1)
    page = browser.get("figures.answer", token=newest_link(session), same="1")
    assert page.select_one("[name=figure_employees]")["value"] == "40"


def test_the_bought_is_asked_no_more_and_counts_as_sold(
    browser, session, make, tell, graduate, take_over, ask_on
):
    buyer, bought = buyer_and_bought(make)
    graduate(buyer, 2024, 39, 40)
    place = graduate(bought, 2025, 2, 3)
    owed = make.FigureRequest(participation=place, moment="during", as_of=date(2025, 5, 1))
    tell(place, "during", date(2025, 6, 1), 3, fate="trading")
    take_over(buyer, bought)
    ask_on(2026, 9, 1)
    asked = select(FigureRequest.organisation_id).filter_by(state="open")
    assert (owed.state, session.scalars(asked).all()) == ("waived", [buyer.id])
    browser.sign_in(make.staff("programmes"))
    page = browser.get("programmes.cohort_figures", id=place.cohort_id)
    assert "In business 0 Sold or merged 1" in " ".join(page.main.get_text(" ").split())


@pytest.mark.parametrize("said_closed", [False, True])
def test_the_same_business_is_followed_under_its_new_number(
    browser, session, make, tell, graduate, take_over, ask_on, reported, said_closed
):
    new, old = buyer_and_bought(make)
    founder = make.colleague(new, "administrator")
    place = graduate(old, 2025, 2, 3)
    if said_closed:
        closed = tell(place, "afterwards", date(2025, 10, 1), None, fate="closed")
    preview = take_over(new, old, same_business=True)
    assert preview.get("said_closed", 0) == said_closed
    if said_closed:
        browser.sign_in(make.staff("programmes"))
        correction = {"fate": "trading", "figure_employees": "3", "source_note": "A new number"}
        browser.fill("programmes.enter_figures", correction, id=closed.id)
    ask_on(2026, 9, 1)
    page = browser.get("figures.answer", token=newest_link(session), same="1")
    assert page.select_one("[name=figure_employees]")["value"] == "3"
    browser.fill("figures.answer", {"figure_employees": "8"}, token=newest_link(session))
    assert reported() == (2, 8)
    page = browser.get("programmes.cohort_figures", id=place.cohort_id)
    assert "In business 1 Sold or merged 0" in " ".join(page.main.get_text(" ").split())
    browser.sign_in(founder)
    follow_links(browser, "programmes.participation", id=place.id)


def test_a_running_place_goes_on_with_a_series_of_the_buyers_own(
    browser, make, programme, figure, tell, take_over, reported
):
    buyer, bought = buyer_and_bought(make)
    first, last = date(2025, 2, 1), date(2026, 8, 31)
    cohort = make.Cohort(programme=programme, state="running", starts_on=first, ends_on=last)
    place = make.Participation(cohort=cohort, organisation=bought, state="active", joined_on=first)
    tell(place, "start", first, 2), tell(place, "during", date(2025, 8, 1), 9)
    owed = make.FigureRequest(participation=place, moment="during", as_of=date(2025, 11, 1))
    take_over(buyer, bought)
    assert (place.organisation, owed.organisation, owed.state) == (buyer, buyer, "open")
    tell(place, "during", date(2026, 2, 1), 400), tell(place, "end", last, 410)
    assert reported() == (2 + 400, 9 + 410)
    browser.sign_in(make.colleague(buyer, "administrator"))
    follow_links(browser, "programmes.participation", id=place.id)


@pytest.mark.parametrize(("buyers", "expected"), [(None, (41, 44)), (30, (31, 44))])
def test_two_of_one_cohort_each_keep_their_figures(
    make, graduate, tell, take_over, reported, buyers, expected
):
    buyer, bought = buyer_and_bought(make)
    graduate(bought, 2023, 1, 2), graduate(buyer, 2025, 40, 41)
    shared = graduate(bought, 2024, 2, 3)
    days = {"joined_on": shared.joined_on, "left_on": shared.left_on}
    own = make.Participation(cohort=shared.cohort, organisation=buyer, state="graduated", **days)
    if buyers:
        tell(own, "start", own.joined_on, buyers)
    take_over(buyer, bought)
    assert reported() == expected


def test_the_sums_of_one_time_and_the_file_keep_both(browser, make, programme, graduate, take_over):
    buyer, bought = buyer_and_bought(make)
    graduate(bought, 2024, 2, 3), graduate(buyer, 2025, 40, 41)
    take_over(buyer, bought)
    browser.sign_in(make.staff("programmes"))
    page = browser.get("programmes.programme_figures", id=programme.id, at="end-0")
    assert cells(page, "At the end") == ["Employees", "44", "22", "2 of 2"]
    browser.get("programmes.export_programme_figures", id=programme.id, kind="csv")
    assert browser.response.text.count(bought.number) == 2


def test_who_was_turned_down_stays_in_the_comparison_and_is_asked_no_more(
    browser, make, programme, tell, graduate, take_over
):
    buyer, bought = buyer_and_bought(make)
    call = make.Call(closed=True, cohort=graduate(buyer, 2023, 40, 41).cohort)
    refused = make.Application(call=call, organisation=bought, sent=True, state="unsuccessful")
    refused.figures_agreed_at = refused.submitted_at
    for year, number in ((2024, 5), (2025, 6)):
        tell(
            None, "afterwards", date(year, 1, 15), number, application=refused, organisation=bought
        )
    take_over(buyer, bought)
    browser.sign_in(make.staff("programmes"))
    page = browser.get("programmes.programme_figures", id=programme.id)
    assert cells(page, "From the start to now")[2:] == ["1 of 1 company: 5 → 6 jobs"]
    assert refused.figures_agreed_at is None


def test_a_takeover_corrects_no_report_that_was_right(
    app, session, browser, make, at, programme, graduate, take_over
):
    at(datetime(2025, 10, 10, tzinfo=UTC))
    browser.sign_in(make.staff("programmes"))
    buyer, bought = buyer_and_bought(make)
    graduate(bought, 2024, 2, 3), graduate(buyer, 2025, 40, 41)
    first = made(app, browser, session, programme, from_on="2024-01-01", to_on="2025-09-30")
    hand_over(browser, first)
    take_over(buyer, bought)
    browser.sign_in(make.staff("programmes"))
    second = made(app, browser, session, programme, from_on="2025-10-01", to_on="2025-10-31")
    assert second.content["changes"] == second.content["changed_lists"] == []


@pytest.mark.parametrize(("others", "is_told"), [(1, False), (2, True)])
def test_the_two_are_one_of_the_three_that_the_funders_total_needs(
    app, session, browser, make, programme, graduate, take_over, others, is_told
):
    buyer, bought = buyer_and_bought(make)
    graduate(bought, 2024, 2, 3), graduate(buyer, 2025, 700, 1000)
    for _each in range(others):
        graduate(make.Organisation(), 2025, 5, 7)
    take_over(buyer, bought)
    browser.sign_in(make.staff("programmes"))
    report = made(app, browser, session, programme, from_on="2024-01-01", to_on="2025-10-31")
    told = [cell for rows in workbook_of(browser, report).values() for row in rows for cell in row]
    assert (1003 + 7 * others in told) is is_told


def test_the_funders_lists_name_who_took_part_and_got_the_aid(
    app, session, browser, make, at, programme
):
    at(datetime(2026, 1, 10, tzinfo=UTC))
    browser.sign_in(make.staff("programmes"))
    bought = make_year(make, programme)[3][0].organisation  # left in June
    for name, value in BOUGHT.items():
        setattr(bought, name, value)
    merge_organisations(app, session, make, make.Organisation(**BUYER), bought)
    sheets = workbook_of(browser, made(app, browser, session, programme))
    for name in ("Companies", "Aid to companies"):
        assert {row[1] for row in sheets[name][1:]} - {None} == {BOUGHT["number"]}


@pytest.fixture
def running(make, programme):
    """Return a buyer, and the place of a company that it is going to take over."""
    buyer, bought = buyer_and_bought(make)
    first, last = date(2025, 2, 1), date(2026, 8, 31)
    cohort = make.Cohort(programme=programme, state="running", starts_on=first, ends_on=last)
    place = make.Participation(cohort=cohort, organisation=bought, state="active", joined_on=first)
    return buyer, place


def test_the_bought_gets_no_question_and_owes_no_reply(browser, make, running, tell, take_over):
    buyer, place = running
    start, later = (
        tell(place, "start", place.joined_on, 2),
        tell(place, "during", date(2025, 8, 1), 9),
    )
    later.state = "returned"
    take_over(buyer, place.organisation)
    browser.sign_in(make.staff("programmes"))
    browser.send("programmes.ask_back", {"question": "Two?"}, id=start.id, expect=409)
    assert (start.state, later.state) == ("accepted", "waived")


def test_its_figures_leave_the_reports_when_they_are_cleared(
    app, session, browser, make, at, programme, running, tell, take_over
):
    buyer, place = running
    told = tell(place, "start", place.joined_on, 2), tell(place, "during", date(2025, 8, 1), 9)
    take_over(buyer, place.organisation)
    browser.sign_in(make.staff("programmes"))
    report = made(app, browser, session, programme, from_on="2025-01-01", to_on="2025-09-30")
    ids = [each.id for each in told]
    session.commit()
    with app.app_context(), transaction():
        remove_figures(ids, now=clock.now())
    session.expire_all()
    [section] = [each for each in report.content["sections"] if each["key"] == "figures"]
    assert (section["rows"], section["numbers"][0]["who"]) == ([], {str(buyer.id): None})


def test_a_duplicate_of_the_bought_stays_out_of_its_figures(
    make, graduate, tell, take_over, reported
):
    buyer, bought = buyer_and_bought(make)
    place = graduate(bought, 2025, 2, 3)
    days = {"joined_on": place.joined_on, "left_on": place.left_on}
    twice = make.Participation(cohort=place.cohort, state="graduated", **days)
    tell(twice, "start", date(2025, 1, 31), 50)
    take_over(bought, twice.organisation), take_over(buyer, bought)
    assert reported() == (2, 3)


def letters_to(session, person):
    return session.scalars(select(OutgoingMail.subject).filter_by(recipient=person.email)).all()


@pytest.mark.parametrize("fate", ["trading", "sold", "closed", "unreachable"])
def test_the_buyer_is_asked_on_a_place_that_goes_on(
    session, make, running, tell, take_over, ask_on, fate
):
    buyer, place = running
    head = make.colleague(buyer, "administrator")
    tell(place, "start", place.joined_on, 2)
    tell(place, "during", date(2025, 8, 1), None, fate=fate, months=6)
    take_over(buyer, place.organisation)
    ask_on(2026, 8, 31)
    ends = select(FigureRequest.state).filter_by(moment="end")
    assert (session.scalars(ends).all(), len(letters_to(session, head))) == (["open"], 1)


def test_the_buyer_is_not_shown_as_closed(browser, make, running, tell, take_over):
    buyer, place = running
    tell(place, "during", date(2025, 8, 1), None, fate="closed", months=6)
    take_over(buyer, place.organisation)
    browser.sign_in(make.staff("programmes"))
    row = browser.get("programmes.cohort", id=place.cohort_id).select_one("main tbody tr")
    assert "closed" not in " ".join(row.text.lower().split())


def test_the_buyer_is_asked_about_a_day_that_was_taken_back_before(
    session, make, running, tell, take_over, ask_on
):
    buyer, place = running
    tell(place, "start", place.joined_on, 2)
    head = make.colleague(buyer, "administrator")
    last = place.cohort.ends_on = date(2025, 10, 31)  # extended by mistake, and put back
    make.FigureRequest(
        participation=place, moment="during", months=9, as_of=last, state="waived", withdrawn=True
    )
    take_over(buyer, place.organisation)
    ask_on(2025, 11, 4)
    assert len(letters_to(session, head)) == 1


def test_what_the_register_told_of_the_bought_is_not_the_buyers_start(
    make, figure, running, tell, take_over, reported
):
    buyer, place = running
    silent = make.FigureRequest(
        participation=place, moment="start", as_of=place.joined_on, figures=[figure]
    )
    make.FigureValue(request=silent, figure=figure, hundredths=2_00, source="register")
    take_over(buyer, place.organisation)
    tell(place, "during", date(2026, 2, 1), 400), tell(place, "end", date(2026, 8, 31), 410)
    before, now = reported()
    assert now - before == 10


def test_under_two_numbers_in_one_cohort_it_is_one_company_and_none_was_terminated(
    app, browser, session, make, at, programme, running, take_over
):
    new, place = running
    joined_on = date(2025, 9, 1)
    make.Participation(cohort=place.cohort, organisation=new, state="active", joined_on=joined_on)
    take_over(new, place.organisation, same_business=True)
    at(datetime(2026, 1, 10, 9, tzinfo=UTC))
    browser.sign_in(make.staff("programmes"))
    told = numbers(made(app, browser, session, programme))
    assert [told[f"companies.{key}"] for key in ("took_part", "ended", "terminated")] == [1, 0, 0]
    with app.test_request_context():
        assert dict(results_by_year(date(2026, 1, 10))["rows"])["programmes"][0] == 1


@pytest.mark.parametrize(("same_business", "companies"), [(True, 1), (False, 2)])
def test_aid_under_an_old_and_a_new_number_went_to_one_company(
    app, browser, session, make, at, programme, graduate, take_over, same_business, companies
):
    new, old = buyer_and_bought(make)
    for company, year in ((old, 2024), (new, 2025)):
        place = graduate(company, year, 2, 3)
        make.AidEntry(
            organisation=company, kind="granted", cents=1_000_00, granted_on=place.joined_on,
            about_type="participation", about_id=place.id,
        )  # fmt: skip
    take_over(new, old, same_business=same_business)
    at(datetime(2026, 1, 10, 9, tzinfo=UTC))
    browser.sign_in(make.staff("programmes"))
    told = numbers(made(app, browser, session, programme, from_on="2024-01-01"))
    assert (told["companies.took_part"], told["aid.companies"]) == (companies, companies)


def test_the_preview_counts_that_the_register_called_the_old_number_closed(
    app, session, make, at, figure, graduate, take_over, ask_on
):
    new, old = buyer_and_bought(make)
    make.colleague(old, "administrator")
    graduate(old, 2024, 2, 3)
    ask_on(2025, 9, 1)
    session.add(record(old, datetime(2025, 10, 1, tzinfo=UTC), deleted_on=date(2025, 8, 1)))
    at(datetime(2025, 10, 20, 9, tzinfo=UTC))
    session.commit()
    with app.app_context():
        jobs.look_figures_up()
    assert session.scalars(select(FigureRequest.id).filter_by(fate="closed")).one()
    assert take_over(new, old, same_business=True)["said_closed"] == 1
