"""The board strikes a part of the draft that a thought went into."""

import pytest
from sqlalchemy import select

from portal.models import OutgoingMail
from portal.platform import jobs
from tests.factories.base import days

pytestmark = pytest.mark.both_databases
STRUCK = "a part of the draft strategy that was removed on"


@pytest.fixture
def consultation(make):
    return make.Consultation(opens_on=days(-9).date(), closes_on=days(-2).date())


@pytest.fixture
def draft(make):
    return make.Strategy(state="draft", resolution=None)


@pytest.fixture
def thoughts(office, make, consultation, draft):
    """Two members gave a thought each, and both became actions of one aim."""
    question = make.ConsultationQuestion(consultation=consultation)
    aim, given = make.StrategyAim(strategy=draft), []
    for title in ("Quiet rooms", "A sauna"):
        response = make.ConsultationResponse(
            consultation=consultation, sent_at=days(-3), organisation=make.voting_member()
        )
        response.author_id = make.colleague(response.organisation).id
        thought = make.ConsultationAnswer(response=response, question=question, text=title)
        into = f"action:{make.StrategyAction(aim=aim, title_en=title).id}"
        verdict = {"outcome": "taken_up", "reason": "Good.", "into": into}
        verdict["thoughts"] = [str(thought.id)]
        office.fill("governance.answer_thoughts", verdict, id=consultation.id)
        given.append(thought)
    return given


@pytest.fixture
def published(app, session, office, consultation, thoughts):
    office.press("governance.consultation", "Publish what became", id=consultation.id)
    session.commit()
    with app.app_context():
        jobs.drain()
    return thoughts


def news(app, session):
    session.commit()
    with app.app_context():
        jobs.drain()
    letters = select(OutgoingMail).where(OutgoingMail.subject.startswith("News about your"))
    return session.scalars(letters).all()


def test_the_other_thoughts_reach_the_resolution(app, office, session, make, draft, published):
    rooms, sauna = published
    office.press("governance.strategy_version", "Let it be read", id=draft.id)
    office.press("governance.strategy_action", "Remove", id=sauna.action_id)
    [letter] = news(app, session)
    assert str(sauna.response_id) in letter.text
    resolution = make.Resolution(number="2099-8", decided_on=days(0).date())
    office.fill("governance.adopt_strategy", {"resolution_id": str(resolution.id)}, id=draft.id)
    office.sign_in(make.colleague(sauna.response.organisation))
    for thought, is_struck in ((rooms, False), (sauna, True)):
        steps = office.get("governance.consultation_thought", id=thought.id).main.text
        assert (STRUCK in steps, "2099-8" in steps) == (is_struck, not is_struck)
    assert STRUCK in office.get("governance.consultation_response", id=sauna.response_id).text
    listed = office.get("governance.consultation_thoughts", id=sauna.response.consultation_id)
    assert listed.text.count(STRUCK) == 1


@pytest.mark.parametrize("endpoint", ["remove_aim", "discard_strategy"])
def test_thoughts_in_the_actions_of_an_aim_go_with_it(
    app, office, session, draft, published, endpoint
):
    id = draft.aims[0].id if endpoint == "remove_aim" else draft.id
    office.send(f"governance.{endpoint}", id=id)
    assert [(each.action_id, bool(each.struck_at)) for each in published] == [(None, True)] * 2
    assert len(news(app, session)) == 2


def test_an_unpublished_thought_holds_its_action_until_it_is_taken_back(
    app, office, session, thoughts
):
    _rooms, sauna = thoughts
    refused = office.send("governance.remove_strategy_action", id=sauna.action_id, expect=409)
    assert "Let them go elsewhere first" in refused.text
    sauna.response.sent_at = None
    office.send("governance.remove_strategy_action", id=sauna.action_id)
    assert (sauna.action_id, sauna.struck_at, news(app, session)) == (None, None, [])


def test_each_part_that_is_struck_is_news_of_its_own(app, office, session, make, published):
    rooms, sauna = published
    question = make.ConsultationQuestion(consultation=rooms.response.consultation)
    make.ConsultationAnswer(
        response=rooms.response, question=question, outcome="taken_up", action=sauna.action
    )
    for id in (rooms.action_id, sauna.action_id):
        office.send("governance.remove_strategy_action", id=id)
    assert sum(str(rooms.response_id) in letter.text for letter in news(app, session)) == 2
