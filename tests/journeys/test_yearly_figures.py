"""A company tells its figures on a phone, until a year after it left."""

from datetime import timedelta

import pytest

from portal.models import FigurePeriod, FigureTotal, FigureUnit, ParticipationState
from portal.programmes import jobs
from tests.factories.base import days
from tests.journeys.visitor import PHONE

FOUNDER = "kari@nordlys.example"
#: Key, names, unit and how it adds up, of the five figures that are asked.
FIGURES = (
    ("employees", "Employees", "Ansatte", FigureUnit.PEOPLE, FigureTotal.LATEST),
    ("turnover", "Turnover", "Omsetning", FigureUnit.MONEY, FigureTotal.LATEST),
    ("export", "Abroad", "Utlandet", FigureUnit.MONEY, FigureTotal.LATEST),
    ("grants_raised", "Grants", "Tilskudd", FigureUnit.MONEY, FigureTotal.SUM),
    ("rights_filed", "Rights filed", "Søkte rettigheter", FigureUnit.NUMBER, FigureTotal.SUM),
)  # fmt: skip


class Taps:
    """Counts what a finger does on a page."""

    def __init__(self, visitor) -> None:
        self.visitor, self.number = visitor, 0

    def follow(self, label: str) -> None:
        self.number += 1
        self.visitor.follow(label)

    def press(self, label: str) -> None:
        self.number += 1
        self.visitor.press(label)


@pytest.fixture
def place(make, variant):
    """A new company in a programme that asks for five figures."""
    today = days(0).date()
    cohort = make.Cohort(starts_on=today, ends_on=today + timedelta(days=90))
    for key, english, norwegian, unit, total in FIGURES:
        figure = make.Figure(
            key=key, name_en=english, name_nb=norwegian, unit=unit, total=total,
            period=FigurePeriod.DAY if key == "employees" else FigurePeriod.YEAR,
        )  # fmt: skip
        make.PlannedFigure(programme=cohort.programme, figure=figure)
    company = make.Organisation(display_name="Nordlys")
    founder = make.colleague(company, "administrator", email=FOUNDER, language=variant.language)
    return make.Participation(
        cohort=cohort, organisation=company, joined_on=today, responsible=founder,
        state=ParticipationState.ONBOARDING,
    )  # fmt: skip


@pytest.mark.variants(PHONE)
def test_unchanged_figures_are_two_taps_after_the_letter(
    app, db_session, make, credentials, visitors, pass_time, variant, place
):
    team = make.staff("programmes", **credentials)
    db_session.commit()
    phone = visitors(script=False)

    def let(*presses: str) -> None:
        office = visitors(script=False)
        office.sign_in(team.email)
        office.go(f"/programmes/participations/{place.id}")
        for label in presses:
            office.press(label)
        office.sees("Saved.")

    def ask() -> None:
        with app.app_context():
            jobs.ask_for_figures()
        phone.go(phone.letter(FOUNDER))

    let("Begin")
    ask()
    values = ("3", "1,2 mill", "0", "500 000", "1")
    for (_key, english, norwegian, *_), typed in zip(FIGURES, values, strict=True):
        phone.fill(norwegian if variant.language == "nb" else english, typed)
    phone.press("Send the figures")
    phone.sees("Thank you. Your figures are in.")

    pass_time(timedelta(days=91))
    let("Graduate", "Graduate")  # without scripts, the question has a page of its own
    for _time in ("at the end", "a year after"):
        ask()
        taps = Taps(phone)
        taps.press("Same as before")
        taps.press("Yes, send it")
        phone.sees("Thank you. Your figures are in.")
        assert taps.number == 2
        pass_time(timedelta(days=366))


@pytest.mark.variants(PHONE)
def test_every_row_of_buttons_above_a_request_fills_a_phone(db_session, make, credentials, visitor):
    staff = make.staff("programmes", **credentials)
    request = make.FigureRequest()
    db_session.commit()
    visitor.sign_in(staff.email)
    visitor.go(f"/programmes/manage/figure-requests/{request.id}")
    buttons = visitor.page.locator(".heading .buttons")
    boxes = [button.bounding_box() for button in buttons.locator(".btn").all()]
    ends_of_rows = {round(box["y"]): box["x"] + box["width"] for box in boxes}
    whole = buttons.bounding_box()
    for end in ends_of_rows.values():
        assert end == pytest.approx(whole["x"] + whole["width"], abs=1)
