"""Answers at the same moment: of colleagues, who have one voice, and as outcomes are published."""

from functools import partial
from multiprocessing.synchronize import Barrier
from time import sleep
from uuid import UUID

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.core.errors import Refused
from portal.extensions import db
from portal.governance.strategy.service import consultations, responses
from portal.governance.strategy.service.responses import ResponseData
from portal.models import Consultation, ConsultationAnswer, ConsultationResponse
from portal.platform.database import transaction
from tests.factories.base import days
from tests.races.concurrency import Race, load_actor, no_patch
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.both_databases

MANY, PAUSE = 3, 0.05


def answer(voice: UUID, question: UUID, who: UUID) -> str:
    """Answer with the voice as it was on the screen of everybody: untouched."""
    with transaction():
        response = db.session.get_one(ConsultationResponse, voice)
        given = ResponseData(answers={question: f"By {who}"})
        responses.save_response(response, given, version=1, actor=load_actor(who), now=clock.now())
    return "done"


def ask(consultation: UUID) -> str:
    """Give everybody a voice who is asked, as the worker does and whoever publishes."""
    with transaction():
        asked = db.session.get_one(Consultation, consultation)
        responses.add_responses(asked, now=clock.now())
    return "done"


def with_a_pause(_everybody: Barrier) -> None:
    """Let the portal do as it does, but hesitate once a voice was locked."""
    locked = responses.lock_response

    def pause_first(response: ConsultationResponse) -> None:
        locked(response)
        sleep(PAUSE)

    responses.lock_response = pause_first


def without_a_look(_everybody: Barrier) -> None:
    """Write without looking whether somebody answered since the form was opened."""
    responses.require_version = lambda *_given, **_more: None


@pytest.fixture
def race(app, session, tmp_path):
    return Race(app, session, tmp_path)


@pytest.fixture
def voice(make):
    return make.ConsultationResponse()


@pytest.fixture
def actions(make, voice):
    """What colleagues do at once."""
    question = make.ConsultationQuestion(consultation=voice.consultation)
    people = [make.colleague(voice.organisation, "member").id for _number in range(MANY)]
    return [(answer, voice.id, question.id, who) for who in people]


def test_of_colleagues_who_answer_at_once_one_is_heard_and_the_others_are_told(
    session, race, actions
):
    outcomes = race(actions, with_a_pause)
    assert outcomes[0] == "done"
    assert [
        each.startswith("refused: Somebody else has changed this") for each in outcomes[1:]
    ] == [True] * (MANY - 1)
    assert session.scalar(select(func.count(ConsultationAnswer.id))) == 1


@pytest.mark.on_postgresql
def test_without_a_look_they_write_over_one_another(session, race, actions):
    """Shows that the test above can fail: nobody would hear that a colleague was first."""
    assert race(actions, without_a_look) == ["done"] * MANY
    assert session.scalar(select(func.count(ConsultationAnswer.id))) == 1


def test_whoever_asks_at_once_gives_each_organisation_one_voice(session, make, race):
    member = make.Organisation()
    make.MembershipPeriod(membership=make.Membership(organisation=member))
    asked = make.Consultation()
    assert race([(ask, asked.id)] * MANY, no_patch) == ["done"] * MANY
    assert session.scalars(select(ConsultationResponse.organisation_id)).all() == [member.id]


@pytest.mark.on_postgresql
@pytest.mark.parametrize("is_first", [True, False])
def test_outcomes_are_not_published_past_a_thought_of_the_last_second(
    app, session, make, voice, actions, is_first
):
    (deed, *given), id, office = actions[0], voice.consultation_id, make.staff("administrator").id
    session.commit()

    @transaction()
    def publish():
        closed = db.session.get_one(Consultation, id)
        consultations.publish_answers(closed, actor=load_actor(office), now=days(16))

    if is_first:
        first, step, second = partial(deed, *given), (responses, "require_open"), publish
    else:
        first, step, second = publish, (consultations, "store_tallies"), partial(deed, *given)
    refused = pytest.raises(Refused, match="wait for an answer" if is_first else "not open")
    with refused, app.app_context(), meanwhile(app, second, after=step):
        first()
