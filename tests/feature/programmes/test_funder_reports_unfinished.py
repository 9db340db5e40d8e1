"""A report to a funder that the worker has not finished."""

from sqlalchemy import select

from portal.models import FunderReport
from portal.programmes import jobs
from tests.feature.programmes.report_data import YEAR


def test_a_report_that_is_not_finished_can_be_thrown_away(app, browser, session, make):
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.funder_reports", YEAR, id=make.Programme().id)
    id = session.scalars(select(FunderReport.id)).one()
    browser.press("programmes.funder_report", "Throw it away", id=id)
    with app.app_context():
        jobs.make_report(str(id))  # its job ends without failing
    assert session.scalar(select(FunderReport.id)) is None
