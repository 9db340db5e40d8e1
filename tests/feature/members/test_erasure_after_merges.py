"""An erasure reaches what stands under the addresses of an account that was merged."""

import pytest

from portal.extensions import db
from portal.members.privacy.queries.requests import data_subject
from portal.members.privacy.service import count_personal_data
from portal.models import DelegateState, Person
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
