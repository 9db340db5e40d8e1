"""Among competitors, an answer in writing outlasts its giver's next term."""

import pytest
from sqlalchemy import select

from portal.models import BodySeat
from portal.platform.language import day_of
from tests.factories.base import days
from tests.feature.governance.meetings.test_written_procedures import answer, close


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


def test_who_comes_back_later_accepts_the_rules_anew(browser, session, make, elect, accepted):
    per = elect("Per Dahl", starts_at=days(-90), ends_at=days(-30), **accepted)
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.appoint", {"email": per.person.email}, slug="styret")
    assert session.scalars(select(BodySeat).filter_by(ends_at=None)).one().rules_id is None
