"""Among competitors, an answer in writing outlasts its giver's next term."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import BodySeat
from portal.platform.language import day_of
from tests.factories.base import days
from tests.feature.governance.meetings.test_written_procedures import answer, close
from tests.support.browser import data_to_submit


@pytest.fixture
def accepted(make, board):
    board.rivals = True
    return {"rules": make.PageRevision(), "rules_accepted_at": days(-90)}


@pytest.mark.parametrize("by_mistake", [False, True])
def test_an_answer_counts_when_the_seat_is_given_anew(
    app, at, browser, session, make, board, elect, accepted, by_mistake
):
    kari, per = elect("Kari Lie", **accepted), elect("Per Dahl", ends_at=days(0.5), **accepted)
    asked = make.WrittenProcedure(body=board, closes_at=days(3))
    answer(browser, kari.person, asked, "yes")
    answer(browser, per.person, asked, "no")
    browser.sign_in(make.staff("membership"))
    if by_mistake:
        browser.send("governance.end_seat", id=per.id)
    first = day_of(days(0 if by_mistake else 2), "Europe/Oslo")
    again = {"email": per.person.email, "starts_on": str(first)}
    browser.fill("governance.appoint", again, slug="styret")
    close(app, at)
    session.expire_all()
    assert asked.resolution.outcome == "rejected"


def test_an_answer_counts_when_the_seat_is_handed_back_from_its_first_day(
    app, at, browser, session, make, board, elect, accepted
):
    kari, per = elect("Kari Lie", **accepted), elect("Per Dahl", starts_at=days(-20), **accepted)
    asked, wrong = make.WrittenProcedure(body=board, closes_at=days(3)), make.Person()
    answer(browser, kari.person, asked, "yes")
    answer(browser, per.person, asked, "no")
    browser.sign_in(make.staff("membership"))
    first = {"starts_on": str(day_of(per.starts_at, "Europe/Oslo"))}
    browser.fill("governance.hand_on_seat", first | {"email": wrong.email}, id=per.id)
    slip = session.scalars(select(BodySeat).filter_by(person_id=wrong.id)).one()
    browser.fill("governance.hand_on_seat", first | {"email": per.person.email}, id=slip.id)
    close(app, at)
    session.expire_all()
    assert asked.resolution.outcome == "rejected"


def test_who_comes_back_later_accepts_the_rules_anew(browser, session, make, elect, accepted):
    per = elect("Per Dahl", starts_at=days(-90), ends_at=days(-30), **accepted)
    make.WrittenAnswer(procedure__body=per.body, procedure__state="cancelled", seat=per)
    elsewhere = make.BodySeat(body__rivals=True, person=per.person, ends_at=days(9), **accepted)
    make.WrittenAnswer(procedure__body=elsewhere.body, seat=elsewhere)
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.appoint", {"email": per.person.email}, slug="styret")
    assert session.scalars(select(BodySeat).filter_by(ends_at=None)).one().rules_id is None


def test_who_gets_a_vote_when_the_rules_are_dropped_is_asked(
    office, make, board, elect, accepted, per, mails
):
    elect("Kari Lie", **accepted)
    make.WrittenProcedure(body=board, closes_at=days(3))
    office.fill("governance.edit_body", {"rivals": ""}, slug="styret")
    assert [each.person_id for each in mails() if "Answer by" in each.subject] == [per.id]


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("minutes", "state"),
    [([-1], "no_quorum"), ([0], "decided"), ([1], "decided"), ([-1, 1], "no_quorum")],
)
def test_only_who_accepted_the_rules_before_it_closed_is_counted(
    app, at, office, browser, session, make, board, elect, minutes, state
):
    kari, per = elect("Kari Lie"), elect("Per Dahl")
    office.fill("governance.edit_body", {"rivals": "y"}, slug="styret")
    browser.sign_in(kari.person)
    browser.fill("governance.accept_rules", {"accepts": "y"}, id=kari.id)
    asked = make.WrittenProcedure(body=board, closes_at=days(0.1))
    answer(browser, kari.person, asked, "yes")
    browser.sign_in(per.person)
    form = data_to_submit(browser.get("governance.accept_rules", id=per.id).main.form)
    for minute in minutes:
        at(asked.closes_at + timedelta(minutes=minute))
        browser.send("governance.accept_rules", form | {"accepts": "y"}, id=per.id)
    close(app, at)
    session.expire_all()
    assert asked.state == state


def test_the_rules_are_not_dropped_between_the_close_and_the_count(
    app, at, browser, session, make, board, elect, accepted, per, eva
):
    asked, staff = make.WrittenProcedure(body=board, closes_at=days(3)), make.staff("membership")
    answer(browser, elect("Kari Lie", **accepted).person, asked, "yes")
    at(asked.closes_at)
    browser.sign_in(staff)
    page = browser.fill("governance.edit_body", {"rivals": ""}, slug="styret", expect=422)
    assert "Count the answers first" in page.text
    close(app, at)
    session.expire_all()
    assert asked.resolution.outcome == "adopted"
    browser.sign_in(staff)
    browser.fill("governance.edit_body", {"rivals": ""}, slug="styret")
