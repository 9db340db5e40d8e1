"""A cohort that was over before the portal knew it is entered for the record."""

import pytest
from sqlalchemy import select

from portal.models import CohortState, Participation, ParticipationState
from tests.factories.base import days
from tests.feature.programmes.records import mails

TAKEN_IN = {"organisation": "Nordlys Graphics", "reason": "From our old list."}
REASON = {"reason": "So it was."}


@pytest.fixture
def cohort(make, team):
    return make.Cohort(
        manager=team, state=CohortState.RUNNING, starts_on=days(-900).date(),
        ends_on=days(-720).date(),
    )  # fmt: skip


@pytest.fixture
def take_in(browser, session, team, cohort, company, founder):
    def admit(**answers):
        browser.sign_in(team)
        browser.fill("programmes.admit", TAKEN_IN | answers, id=cohort.id)
        return session.scalar(select(Participation))

    return admit


@pytest.mark.parametrize("answers", [{}, {"joined_on": ""}])
def test_a_company_took_part_from_its_first_day_unless_another_is_given(
    browser, cohort, take_in, answers
):
    place = take_in(**answers)
    browser.send("programmes.move_participation", id=place.id, move="begin")
    browser.send("programmes.move_participation", id=place.id, move="graduate")
    assert (place.joined_on, place.left_on) == (cohort.starts_on, cohort.ends_on)


@pytest.mark.parametrize("outcome", ["graduates", "finishes", "leaves"])
def test_nobody_is_welcomed_to_it_or_told_how_it_ended(
    browser, session, colleague, cohort, take_in, outcome
):
    place = take_in()
    browser.send("programmes.move_participation", id=place.id, move="begin")
    pages = [browser.get("programmes.admit", id=cohort.id)]
    pages.append(browser.get("programmes.participation", id=place.id))
    answers = REASON | {f"company_{place.id.hex}": outcome}
    browser.fill("programmes.end_cohort", answers, id=cohort.id, move="complete")
    pages.append(browser.get("programmes.cohort", id=cohort.id))
    assert place.left_on
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", REASON, id=cohort.id)
    pages.append(browser.get("programmes.cohort", id=cohort.id))
    assert place.state is ParticipationState.ACTIVE
    assert mails(session) == []
    assert not any("is told" in str(page.select_one("body")) for page in pages)


def test_nobody_hears_of_a_mistake_in_its_list(browser, session, cohort, take_in):
    place = take_in()
    browser.fill("programmes.end_participation", REASON | {"by_mistake": "y"}, id=place.id)
    assert mails(session) == []
    assert "Saved." in browser.get("programmes.cohort", id=cohort.id).text


def test_a_company_that_has_an_agreement_to_sign_hears_of_it(session, make, cohort, take_in):
    make.Agreement(cohort_id=cohort.id)
    take_in()
    assert [subject for _to, subject in mails(session)] == ["Welcome to “Spring cohort”"]


def test_a_cohort_that_is_only_completed_late_has_its_letters(browser, session, cohort, take_in):
    cohort.created_at = days(-901)
    place = take_in()
    browser.send("programmes.move_participation", id=place.id, move="begin")
    browser.send("programmes.move_participation", id=place.id, move="graduate")
    assert len(mails(session)) == 2
