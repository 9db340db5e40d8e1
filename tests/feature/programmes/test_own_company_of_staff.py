"""Staff are not asked to do what only a colleague may do about a company of their own."""

import pytest

from portal.models import ApplicationState, CohortState
from tests.factories.base import days


@pytest.fixture
def own(make, team, company):
    make.Affiliation(person=team, organisation=company, role="member")
    return company


@pytest.mark.both_databases
@pytest.mark.parametrize("has_left", [False, True])
def test_a_colleague_is_asked_to_complete_the_cohort(browser, make, team, colleague, own, has_left):
    cohort = make.Cohort(
        manager=team, state=CohortState.RUNNING, held=1, starts_on=days(-90).date(),
        ends_on=days(-3).date(),
    )  # fmt: skip
    gone = {"state": "graduated", "left_on": days(0).date()} if has_left else {"state": "active"}
    make.Participation(cohort=cohort, organisation=own, **gone)
    browser.sign_in(colleague)
    assert ("Complete “" in browser.get("site.desk").text) is not has_left


def test_a_missed_milestone_is_for_a_colleague_to_open_again(browser, make, team, colleague, own):
    cohort = make.Cohort(manager=team, state=CohortState.RUNNING, starts_on=days(-9).date())
    place = make.Participation(cohort=cohort, organisation=own, state="active")
    make.Milestone(participation=place, state="missed")
    for reader, is_asked in ((team, False), (colleague, True)):
        browser.sign_in(reader)
        assert ("missed a milestone" in browser.get("site.desk").text) is is_asked


def test_the_waiting_list_has_no_links_for_it(browser, make, team, colleague, own):
    cohort = make.Cohort(manager=team)
    make.Application(
        call=make.Call(cohort=cohort, closed=True), organisation=own, sent=True,
        state=ApplicationState.WAITLISTED, waiting_rank=1,
    )  # fmt: skip
    for reader, links in ((team, 0), (colleague, 3)):
        browser.sign_in(reader)
        page = browser.get("programmes.cohort", id=cohort.id)
        assert len(page.select("[aria-labelledby=waiting] a")) == links


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("state", "is_open"),
    [("draft", True), ("submitted", True), ("in_review", True), ("withdrawn", False)],
)
def test_its_open_application_is_named_before_the_form_that_ends_a_cohort(
    browser, make, team, colleague, own, state, is_open
):
    cohort = make.Cohort(manager=team, state=CohortState.RUNNING, starts_on=days(-9).date())
    call = make.Call(cohort=cohort, closed=True)
    make.Application(call=call, organisation=own, sent=state != "draft", state=state)
    for reader, is_refused in ((team, is_open), (colleague, False)):
        browser.sign_in(reader)
        page = browser.get("programmes.end_cohort", id=cohort.id, move="complete")
        assert ("Somebody else on the team decides." in page.text) is is_refused
        assert bool(page.select("main form")) is not is_refused
