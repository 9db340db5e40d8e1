"""A page that waits for the worker says so when nothing moves, in the part that it refreshes."""

from datetime import timedelta
from uuid import UUID

import pytest
from bs4 import BeautifulSoup
from sqlalchemy import update

from portal.core import clock
from portal.extensions import db
from portal.models import FunderReport, MemberImport, RenewalRun, RetentionRun
from portal.platform.database import transaction

PAGES = [
    ("members.member_import", "import_checking", MemberImport.moved_at),
    ("members.renewal_run", "renewals_running", RenewalRun.moved_at),
    ("members.clearing", "clearing_running", RetentionRun.moved_at),
    ("programmes.funder_report", "making_report", FunderReport.made_at),
]


@pytest.mark.parametrize(("minutes", "warned"), [(2, False), (4, True)])
@pytest.mark.parametrize(("endpoint", "known", "moved_at"), PAGES)
def test_work_that_stands_still(sample, endpoint, known, moved_at, minutes, warned):
    id, model = UUID(sample.known[known]), moved_at.class_
    with sample.app.test_request_context(), transaction():
        moved = {moved_at: clock.now() - timedelta(minutes=minutes)}
        db.session.execute(update(model).where(model.id == id).values(moved))
        path = sample.app.url_for(endpoint, id=id)
    page = BeautifulSoup(sample.open("GET", path, kind="boss").text, "html.parser")
    sample.restore()
    assert ("Nothing has moved" in page.select_one("[data-progress]").text) is warned
