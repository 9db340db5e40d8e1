"""The day by which somebody is to see to what is proposed in writing."""

from sqlalchemy import select

from portal.models import WrittenProcedure
from tests.factories.base import days
from tests.feature.governance.meetings.test_written_procedures import proposal


def test_a_due_day_needs_somebody_who_sees_to_it(browser, session, board, people):
    browser.sign_in(people[0])
    given = proposal(due_on=days(60).date().isoformat())
    page = browser.fill("governance.propose_in_writing", given, slug="styret", expect=422)
    assert "Choose who sees to it by that day." in page.select_one("#owner_id-error").text
    assert session.scalar(select(WrittenProcedure)) is None
