"""Staff take back a call, or more time, at the moment in which somebody answers."""

from multiprocessing.synchronize import Barrier
from time import sleep
from uuid import UUID

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.extensions import db
from portal.models import (
    Application,
    ApplicationState,
    Call,
    CallState,
    DeadlineExtension,
    Organisation,
)
from portal.platform.database import transaction
from portal.programmes.queries.applications import any_application
from portal.programmes.service import applications, calls, extensions
from tests.factories.base import days
from tests.races.concurrency import Race, load_actor

pytestmark = pytest.mark.both_databases

MOMENT = 0.5


def begin(who: UUID) -> None:
    with transaction():
        call = db.session.scalar(select(Call))
        organisation = db.session.scalar(select(Organisation))
        applications.begin_application(call, organisation, actor=load_actor(who), now=clock.now())


def unpublish(who: UUID) -> None:
    with transaction():
        calls.unpublish_call(
            db.session.scalar(select(Call)), actor=load_actor(who), now=clock.now()
        )


def submit(who: UUID, id: UUID) -> None:
    """Send an application that was read before the lock was had."""
    with transaction():
        application = any_application(id)
        sleep(MOMENT / 2)
        applications.submit_application(application, actor=load_actor(who), now=clock.now())


def take_back(who: UUID, id: UUID) -> None:
    with transaction():
        extension = db.session.get_one(DeadlineExtension, id)
        extensions.take_back(extension, actor=load_actor(who), now=clock.now())


def hesitating(module, name: str) -> None:
    """Let a deed take its time before one of its steps."""
    step = getattr(module, name)

    def pause_first(*given, **more):
        sleep(MOMENT)
        return step(*given, **more)

    setattr(module, name, pause_first)


def slow_to_begin(_everybody: Barrier) -> None:
    hesitating(applications, "lock_organisation")


def slow_to_take_back(_everybody: Barrier) -> None:
    hesitating(calls, "unpublish_form")
    hesitating(extensions, "people_who_bind")


@pytest.fixture
def race(app, session, tmp_path):
    return Race(app, session, tmp_path)


@pytest.fixture
def founder(make):
    return make.colleague(make.Organisation(), "administrator")


@pytest.mark.parametrize("patch", [slow_to_begin, slow_to_take_back])
def test_no_application_is_begun_to_a_draft(session, race, make, founder, patch):
    call = make.Call()
    make.questions(call, "short")
    outcomes = race([(begin, founder.id), (unpublish, make.staff("programmes").id)], patch)
    assert [each.partition(":")[0] for each in outcomes] == ["done", "refused"], outcomes
    begun = session.scalar(select(func.count(Application.id)))
    assert (call.state is CallState.DRAFT) == (begun == 0)


def test_nothing_is_sent_in_time_that_was_taken_back(session, race, make, founder):
    team, company = make.staff("programmes"), session.scalar(select(Organisation))
    call = make.Call(closed=True)
    make.questions(call, "short")
    draft = make.Application(call=call, organisation=company)
    make.Answer(application_id=draft.id, key="short")
    extension = DeadlineExtension(
        call_id=call.id, organisation_id=company.id, until=days(3), reason="Ill.",
        granted_by_id=team.id,
    )  # fmt: skip
    session.add(extension)
    session.flush()
    actions = [(submit, founder.id, draft.id), (take_back, team.id, extension.id)]
    outcomes = race(actions, slow_to_take_back)
    assert [each.partition(":")[0] for each in outcomes] == ["done", "refused"], outcomes
    sent = draft.state is ApplicationState.SUBMITTED
    assert (extension.until > call.closes_at) == sent
