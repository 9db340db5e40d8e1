"""A page that shows how far long work has come."""

from sqlalchemy import select

from portal.models import FunderReport
from portal.programmes import jobs


def test_a_question_stays_open_when_the_work_ends(
    app, browser, db_session, make, credentials, visitor
):
    make.staff("programmes", email="kari@cluster.example", **credentials)
    reports = browser.address("programmes.funder_reports", id=make.Programme().id)
    db_session.commit()
    visitor.sign_in("kari@cluster.example")
    visitor.go(reports)
    visitor.press("Make the report")
    visitor.button("Throw it away").click()
    with app.app_context():
        jobs.make_report(str(db_session.scalars(select(FunderReport.id)).one()))
    for _look in range(2):
        visitor.page.wait_for_event("request", lambda request: request.resource_type == "fetch")
    with visitor.page.expect_navigation():
        visitor.button("No, go back").click()
    visitor.sees("Not handed over")


def test_a_page_stops_waiting_for_a_report_that_was_thrown_away(
    browser, db_session, make, credentials, visitor
):
    make.staff("programmes", email="kari@cluster.example", **credentials)
    reports = browser.address("programmes.funder_reports", id=make.Programme().id)
    db_session.commit()
    visitor.sign_in("kari@cluster.example")
    visitor.go(reports)
    visitor.press("Make the report")
    with visitor.page.expect_navigation() as reloaded:
        db_session.delete(db_session.scalars(select(FunderReport)).one())
        db_session.commit()
    assert reloaded.value.status == 404
