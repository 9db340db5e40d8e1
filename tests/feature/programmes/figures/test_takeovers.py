"""The figures of a company that was taken over stay apart from those of its buyer."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.models import FigureRequest
from portal.programmes import jobs
from tests.feature.governance.merges import buyer_and_bought, merge_organisations
from tests.feature.programmes.figures.request_steps import newest_link
from tests.feature.programmes.report_data import made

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
    def merge(buyer, bought):
        at(datetime(2025, 11, 3, 9, tzinfo=UTC))
        merge_organisations(app, session, make, buyer, bought)
        session.expire_all()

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


@pytest.mark.parametrize(
    ("told", "fate", "expected"), [(400, None, (2, 3)), (None, "sold", (0, 0))]
)
def test_what_the_buyer_tells_of_itself_is_no_growth_of_the_bought(
    make, graduate, tell, take_over, reported, told, fate, expected
):
    buyer, bought = buyer_and_bought(make)
    place = graduate(bought, 2025, 2, 3)
    take_over(buyer, bought)
    tell(place, "afterwards", date(2026, 8, 31), told, months=12, fate=fate)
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


def test_that_the_bought_was_sold_stops_no_letter_to_its_buyer(
    session, make, graduate, tell, take_over, ask_on
):
    buyer, bought = buyer_and_bought(make)
    own, place = graduate(buyer, 2024, 39, 40), graduate(bought, 2025, 2, 3)
    take_over(buyer, bought)
    tell(place, "afterwards", date(2026, 8, 31), None, months=12, fate="sold")
    ask_on(2026, 9, 1)
    asked = select(FigureRequest).filter_by(participation_id=own.id, moment="afterwards")
    assert [(row.state, row.fate) for row in session.scalars(asked)] == [("open", None)]
