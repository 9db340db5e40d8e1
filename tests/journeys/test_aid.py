"""Aid in a browser: a company nearly at its ceiling, and a report that was handed over."""

import re
from datetime import date

from portal.core import clock
from portal.models import ApplicationState, ExchangeRate, FunderReport, ParticipationState
from portal.programmes import jobs

MANAGER = "petra@cluster.example"
PACKAGE = [
    {
        "kind": "hours", "quantity": 20, "worth": 115_000, "price": 0, "scheme": "small",
        "title_en": "With people who have sold abroad", "title_nb": "Med folk som har solgt ute",
    }
]  # fmt: skip


def test_a_manager_reads_why_a_place_cannot_be_offered_and_from_when(
    db_session, make, credentials, visitors, variant
):
    manager = make.staff("programmes", email=MANAGER, **credentials)
    now = clock.now()
    db_session.add(
        ExchangeRate(currency="EUR", quoted_on=now.date(), millionths=11_500_000, asked_at=now)
    )
    company = make.Organisation(display_name="Fjordlyd")
    make.AidHistory(organisation_id=company.id)
    scheme = make.AidScheme(key="small", name_en="Small aid", name_nb="Liten støtte")
    given_on = date(now.year - 1, 6, 1)
    make.AidEntry(organisation=company, scheme=scheme, cents=299_000_00, granted_on=given_on)
    cohort = make.Cohort(manager=manager)
    make.Agreement(cohort_id=cohort.id, support=PACKAGE)
    application = make.Application(
        call=make.Call(closed=True, cohort=cohort), organisation=company, sent=True,
        state=ApplicationState.WAITLISTED, waiting_rank=1,
    )  # fmt: skip
    db_session.commit()

    petra = visitors()
    petra.sign_in(MANAGER)
    petra.go(f"/programmes/manage/applications/{application.id}/promote")
    petra.page.locator("main form button.btn-primary").click()
    petra.page.get_by_text("Fjordlyd", exact=False).first.wait_for()
    said = petra.page.locator("main").inner_text()
    assert re.search(r"\b1[,\s]000\b", said)  # what is left, in euro
    fits = {"en": "It fits from 2 June", "nb": "fra 2. juni"}[variant.language]
    assert f"{fits} {now.year + 2}." in " ".join(said.split())
    petra.go(f"/aid/organisations/{company.slug}")
    petra.sees("What it was given")


def test_the_report_of_last_year_stays_and_the_next_says_what_changed(
    db_session, app, make, credentials, visitors
):
    make.staff("programmes", email=MANAGER, **credentials)
    programme = make.Programme()
    year = clock.now().year - 1
    cohort = make.Cohort(programme=programme, starts_on=date(year, 2, 1), ends_on=date(year, 9, 1))
    for name in ("Ask", "Bjork", "Cedar"):
        make.Participation(
            cohort=cohort, organisation=make.Organisation(display_name=name),
            joined_on=date(year, 2, 1), state=ParticipationState.ACTIVE,
        )  # fmt: skip
    db_session.commit()

    petra = visitors()
    petra.sign_in(MANAGER)
    make_report(petra, app, db_session, programme)
    petra.fill("What do you want to say to the funder?", "Three companies, three first customers.")
    petra.tick("It is right, and stays as it is from now on")
    petra.press("Hand over the report")
    petra.sees("Handed over")

    db_session.rollback()
    make.Participation(
        cohort=cohort, organisation=make.Organisation(display_name="Dun"),
        joined_on=date(year, 3, 1), state=ParticipationState.ACTIVE,
    )  # fmt: skip
    db_session.commit()
    make_report(petra, app, db_session, programme)
    petra.page.locator("#changes").wait_for()
    assert "3 → 4" in petra.page.locator("main").inner_text()


def make_report(petra, app, db_session, programme):
    """Ask for the report of last year, let the worker make it, and look at it."""
    petra.go(f"/programmes/manage/programmes/{programme.id}/reports")
    petra.press("Make the report")
    db_session.rollback()
    report = db_session.query(FunderReport).order_by(FunderReport.id.desc()).first()
    with app.app_context():
        jobs.make_report(str(report.id))
    petra.go(f"/programmes/manage/reports/{report.id}")
