"""A cohort comes back, but its call can no longer be answered."""

import pytest

from portal.models import ApplicationState, CohortState
from portal.programmes.jobs import lapse_drafts
from tests.factories.base import days
from tests.feature.programmes.records import mails
from tests.feature.programmes.reviews.test_lasting_conflicts import give_time

REASON = {"reason": "The funding ends."}


@pytest.mark.parametrize("meanwhile", ["closed", "archived"])
def test_a_draft_that_cannot_be_sent_is_not_said_to_go_on_with_its_cohort(
    browser, session, make, team, colleague, company, founder, meanwhile
):
    cohort = make.Cohort(state=CohortState.PLANNED)
    call = make.Call(cohort=cohort)
    draft = make.Application(call=call, organisation=company)
    browser.sign_in(team)
    browser.fill("programmes.end_cohort", REASON, id=cohort.id, move="cancel")
    if meanwhile == "archived":
        browser.send("programmes.archive_call", id=call.id)
    else:
        call.opens_at, call.closes_at = days(-9), days(-1)
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", {"reason": "New funding."}, id=cohort.id)
    session.commit()
    with browser.app.app_context():
        lapse_drafts()
    session.expire_all()
    assert draft.state is ApplicationState.LAPSED
    assert [subject for _to, subject in mails(session)] == [
        "“Spring cohort” takes no more companies"
    ]
    if meanwhile == "closed":
        give_time(browser, call, company)
        assert (draft.state, draft.closed_reason) == (ApplicationState.DRAFT, "")


def test_nobody_is_invited_back_to_a_call_that_was_archived_while_its_cohort_was_over(
    browser, session, make, team, colleague, company, founder
):
    call = make.Call(cohort=make.Cohort(state=CohortState.PLANNED), closed=True)
    browser.sign_in(team)
    more = {"organisation": company.display_name, "until": f"{days(3):%Y-%m-%dT%H:%M}"}
    browser.fill("programmes.extensions", more | {"reason": "You were ill."}, id=call.id)
    make.Application(call=call, sent=True)
    browser.fill("programmes.end_cohort", REASON, id=call.cohort_id, move="cancel")
    browser.send("programmes.archive_call", id=call.id)
    before = [each for each in mails(session) if each[0] == founder.email]
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", {"reason": "New funding."}, id=call.cohort_id)
    assert [each for each in mails(session) if each[0] == founder.email] == before
