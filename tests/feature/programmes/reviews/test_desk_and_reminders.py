"""The desk and the reminders ask for what the pages of a call ask for."""

import pytest
from sqlalchemy import select

from portal.models import ApplicationState, CallState, ConflictOfInterest, OutgoingMail
from portal.programmes import jobs
from tests.factories.base import days
from tests.feature.programmes.reviews import test_reviewing

pytestmark = pytest.mark.both_databases
reader, task = test_reviewing.reader, test_reviewing.task


@pytest.fixture
def mails(session):
    def read_all():
        session.commit()
        rows = session.scalars(select(OutgoingMail).filter_by(recipient="eva@abroad.example"))
        return " ".join(" ".join(f"{each.subject} {each.text}" for each in rows).split())

    return read_all


def desk(browser):
    return [each.get_text(" ", strip=True) for each in browser.get("site.desk").select("main li")]


@pytest.fixture
def tied(browser, reader, task):
    browser.sign_in(reader)
    browser.fill("programmes.ties", {"kind": "family", "note": "My sister."}, id=task.id)
    assert "The team looks at your tie" in browser.get("programmes.reviews").text
    browser.get("programmes.review", id=task.id, expect=302)
    return task


def test_the_desk_asks_for_no_review_that_waits_for_the_team(browser, session, make, reader, tied):
    assert not any("waits for your review" in each for each in desk(browser))
    browser.sign_in(make.staff("programmes"))
    browser.send("programmes.clear_conflict", id=session.scalar(select(ConflictOfInterest.id)))
    browser.sign_in(reader)
    assert any("waits for your review" in each for each in desk(browser))


def test_a_waiting_list_of_two_calls_is_one_on_the_desk(browser, make):
    cohort = make.Cohort(capacity=1)
    first, second = (make.Call(closed=True, cohort=cohort) for _ in range(2))
    for rank, call in enumerate((first, first, second), start=1):
        make.Application(call=call, sent=True, state=ApplicationState.WAITLISTED, waiting_rank=rank)
    browser.sign_in(make.staff("programmes"))
    page = browser.get("programmes.cohort", id=cohort.id)
    assert len(page.select("#waiting ~ .panel li")) == 3
    lines = [each for each in desk(browser) if "Offer the free place" in each]
    assert len(lines) == 1, lines
    assert "Places that are free: 1. Waiting for one: 3." in lines[0]


def test_an_invitation_to_read_for_a_drafted_call_stands_on_the_desk(browser, make, mails):
    stage = make.CallStage(call=make.Call(state=CallState.DRAFT, published_at=None))
    person = make.Person(email="eva@abroad.example")
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.reviewers", {"people": person.email}, id=stage.id)
    assert "Would you read applications" in mails()
    browser.sign_in(person)
    assert "You are asked to read applications" in browser.get("programmes.reviews").text
    assert any("Would you read applications?" in each for each in desk(browser))


@pytest.mark.parametrize("is_blind", [False, True])
@pytest.mark.parametrize("by_hand", [False, True])
def test_a_review_that_waits_for_the_team_is_reminded_of_only_in_a_blind_stage(
    app, browser, session, make, tied, mails, by_hand, is_blind
):
    tied.stage.reviews_due_at, tied.stage.blind = days(3), is_blind
    if by_hand:
        browser.sign_in(make.staff("programmes"))
        browser.send("programmes.remind_reviewers", id=tied.stage_id)
    else:
        session.commit()
        with app.app_context():
            jobs.remind_of_reviews()
    assert ("still wait for your review" in mails()) is is_blind
