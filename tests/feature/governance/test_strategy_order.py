"""Aims and actions stand where they are put, and keep who answers for them."""

import pytest
from sqlalchemy import select

from portal.models import Strategy, StrategyAction, StrategyAim


@pytest.fixture(autouse=True)
def _office(browser, make):
    browser.sign_in(make.staff("membership"))


@pytest.mark.parametrize(
    ("model", "name"), [(StrategyAim, "aim"), (StrategyAction, "strategy_action")]
)
def test_a_part_stands_at_the_place_that_it_is_given(browser, session, make, model, name):
    parent = make.Strategy(state="draft", resolution=None)
    parent = parent if model is StrategyAim else make.StrategyAim(strategy=parent)

    def parts():
        rows = session.scalars(select(model).order_by(model.position))
        return {row.title_en: row for row in rows}

    for title in "ABCD":
        browser.fill(f"governance.add_{name}", {"title_en": title}, id=parent.id)
    browser.fill(f"governance.edit_{name}", {"position": "1"}, id=parts()["C"].id)
    assert "".join(parts()) == "CABD"
    for title in "AC":
        browser.send(f"governance.remove_{name}", id=parts()[title].id)
    browser.fill(f"governance.add_{name}", {"title_en": "E"}, id=parent.id)
    assert {title: row.position for title, row in parts().items()} == {"B": 1, "D": 2, "E": 3}


def test_an_action_that_is_handed_over_is_so_in_the_next_draft(browser, session, make):
    body = make.Body()
    old, new = (make.BodySeat(body=body).person for _ in range(2))
    action = make.StrategyAction(owner=old)
    browser.fill("governance.begin_strategy", {"title_en": "Next"})
    browser.fill("governance.hand_over_strategy_action", {"owner_id": str(new.id)}, id=action.id)
    draft = session.scalars(select(Strategy).filter_by(state="draft")).one()
    assert action.owner == draft.aims[0].actions[0].owner == new


def test_a_draft_keeps_the_owner_that_it_chose_when_the_action_is_handed_over(browser, make):
    new = make.BodySeat().person
    action = make.StrategyAction()
    draft = make.Strategy(state="draft", resolution=None)
    copy = make.StrategyAction(aim__strategy=draft, first_id=action.id)
    chosen = copy.owner
    browser.fill("governance.hand_over_strategy_action", {"owner_id": str(new.id)}, id=action.id)
    assert (action.owner, copy.owner) == (new, chosen)
