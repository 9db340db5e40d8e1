"""Somebody saves in one browser while their sessions are changed from elsewhere."""

from functools import partial

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.extensions import db
from portal.members.accounts.service import sessions, staff_roles
from portal.members.merges import service as merges
from portal.models import JoinRequest, MergeRecord, Person, PersonState
from portal.platform.database import transaction
from tests.races.concurrency import load_actor
from tests.races.test_merges import approve
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.on_postgresql


def post(browser, endpoint, typed=None, **values):
    """Return what sends a form."""
    data = {"csrf_token": browser.token()} | (typed or {})
    return partial(browser.client.post, browser.address(endpoint, **values), data=data)


def test_an_account_that_is_merged_meanwhile_asks_for_nothing(app, session, make, browser):
    make.Organisation(number_kind="norwegian", number="923609016")
    kept, lost = make.Person(), make.Person()
    first, second = (make.staff("membership").id for _each in range(2))
    pair = {"kept_person_id": kept.id, "lost_person_id": lost.id}
    session.add(MergeRecord(**pair, counted={}, moved={}, reason="So.", proposed_by_id=first))
    browser.sign_in(lost)
    ask, answers = post(browser, "members.ask_to_join", country="NO", number="923609016"), []
    asking = meanwhile(app, lambda: answers.append(ask()), after=(merges, "lock_rows"))
    with app.app_context(), asking:
        approve(second)
    assert answers[0].status_code == 401
    assert session.scalars(select(JoinRequest)).all() == []


def test_signing_out_everywhere_and_a_block_do_not_wait_for_each_other(app, session, make, browser):
    person, staff = make.Person(), make.staff("administrator").id
    make.LoginSession(person=person)
    id = person.id
    browser.sign_in(person)

    @transaction()
    def block():
        person = db.session.get_one(Person, id, with_for_update={"key_share": True})
        staff_roles.block_person(person, actor=load_actor(staff), now=clock.now())

    with meanwhile(app, block, after=(sessions, "end_sessions")):
        answer = post(browser, "members.end_other_sessions")()
    assert (answer.status_code, person.state) == (302, PersonState.BLOCKED)
