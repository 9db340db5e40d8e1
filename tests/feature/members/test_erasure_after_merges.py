"""An erasure reaches what stands under the addresses of an account that was merged."""

import pytest
from sqlalchemy import select

from portal.extensions import db
from portal.members.privacy.queries.requests import data_subject
from portal.members.privacy.service import count_personal_data
from portal.models import DelegateState, MergeRecord, Person
from portal.platform.personal_data import CATEGORIES
from tests.feature.governance.merges import merge_people
from tests.support.erasure import erase, tables_holding

pytestmark = pytest.mark.both_databases
OLD = "kari@earlier.example"


@pytest.fixture
def duplicate(make):
    return make.Person(name="Kari Lie", email=OLD)


@pytest.fixture
def place(make, duplicate):
    return make.delegate(
        make.TicketType(), name="Kari Lie", email=OLD, person=duplicate, organisation=None,
        organisation_name="", organisation_key="",
    )  # fmt: skip


@pytest.fixture
def kari(app, session, make, duplicate, place):
    make.Invitation(email=OLD)
    survivor = make.Person(name="Kari Lie")
    merge_people(app, session, make, survivor, duplicate)
    session.rollback()
    return survivor


def test_the_old_address_is_left_in_no_table_and_its_place_is_free(app, session, kari, place):
    erase(app, session, kari)
    assert tables_holding(session, OLD) == set()
    assert (place.name, place.state) == ("Former member", DelegateState.WITHDRAWN)


def test_an_address_that_somebody_else_has_by_now_is_theirs(app, session, make, kari, place):
    make.Person(name="Kari Moe", email=OLD)
    erase(app, session, kari)
    assert (place.email, place.state) == (OLD, DelegateState.CONFIRMED)


@pytest.mark.usefixtures("place")
def test_the_place_is_counted_for_an_erasure_and_is_in_no_copy(app, kari, duplicate):
    with app.app_context():
        kept, lost = (db.session.get_one(Person, each.id) for each in (kari, duplicate))
        assert count_personal_data(kept)["events"] == 1
        assert list(CATEGORIES["events"].rows(data_subject(kept), data_subject(lost))) == []


def test_an_erased_account_is_merged_into_no_other(app, browser, session, make, duplicate):
    proposal = {"called": make.Person().email, "reason": "Twice."}
    erase(app, session, duplicate)
    browser.sign_in(make.staff("membership"))
    assert "Here twice?" not in browser.get("members.staff_person", id=duplicate.id).text
    page = browser.fill("members.merge_person", proposal, id=duplicate.id, expect=409)
    assert "has been erased" in page.text


def test_nor_by_a_proposal_from_before_its_erasure(app, browser, session, make, duplicate):
    browser.sign_in(make.staff("membership"))
    proposal = {"called": make.Person().email, "reason": "Twice."}
    browser.fill("members.merge_person", proposal, id=duplicate.id)
    erase(app, session, duplicate)
    id = session.scalar(select(MergeRecord.id))
    browser.sign_in(make.staff("membership"))
    for page in (browser.get("members.merges"), browser.get("members.merge", id=id)):
        assert ".invalid" not in page.text
    assert "has been erased" in browser.send("members.approve_merge", id=id, expect=409).text
    assert duplicate.merged_into_id is None
    browser.send("members.decline_merge", {"reason": "Erased."}, id=id)
