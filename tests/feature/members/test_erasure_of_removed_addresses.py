"""An erasure reaches what stood under an address before its owner removed it, and nothing later."""

from email.utils import make_msgid

import pytest

from portal.extensions import db
from portal.members.privacy.queries.requests import data_subject
from portal.members.privacy.service import count_personal_data
from portal.models import EmailAddress, OutgoingMail, Person
from portal.platform.personal_data import CATEGORIES
from tests.factories.base import days
from tests.feature.governance.merges import merge_people
from tests.support.erasure import erase, tables_holding

pytestmark = pytest.mark.both_databases
OLD = "post@earlier.example"


@pytest.fixture
def leave_traces(session, make):
    def leave(at):
        make.Invitation(email=OLD, created_at=at)
        make.MembershipEnquiry(email=OLD, created_at=at)
        words = {
            "subject": "An enquiry",
            "html": "",
            "language": "en",
            "state": "sent",
            "sent_at": at,
        }
        letters = [
            OutgoingMail(
                recipient=recipient,
                text=text,
                message_id=make_msgid(domain="example.org"),
                created_at=at,
                **words,
            )
            for recipient, text in ((OLD, "Thanks."), ("office@example.org", f"Answer {OLD}."))
        ]
        session.add_all(letters)
        return letters

    return leave


@pytest.fixture
def kari(browser, session, make):
    person = make.Person(name="Kari Lie")
    row = EmailAddress(person=person, address=OLD, domain="earlier.example", verified_at=days(-9))
    session.add(row)
    browser.sign_in(person)
    browser.send("members.remove_address", id=row.id)
    return person


@pytest.mark.parametrize("is_merged", [False, True])
def test_the_address_is_left_in_no_table(app, session, make, kari, leave_traces, is_merged):
    leave_traces(days(-1))
    erased = make.Person() if is_merged else kari
    if is_merged:
        merge_people(app, session, make, erased, kari)
    erase(app, session, erased)
    assert tables_holding(session, OLD) == set()


def test_what_came_later_stays_and_so_does_where_invoices_go(
    app, session, make, kari, leave_traces
):
    letters = leave_traces(days(1))
    make.Membership(billing_email=OLD, created_at=days(-1))
    erase(app, session, kari)
    assert tables_holding(session, OLD) >= {"invitation", "membership_enquiry", "membership"}
    assert [letter.text for letter in letters] == ["Thanks.", f"Answer {OLD}."]


def test_an_address_that_somebody_else_has_by_now_is_theirs(app, session, make, kari, leave_traces):
    leave_traces(days(-1))
    make.Person(email=OLD)
    erase(app, session, kari)
    assert tables_holding(session, OLD) >= {"invitation", "membership_enquiry", "outgoing_mail"}


def test_an_erasure_counts_it_and_a_copy_has_the_address_alone(app, session, kari, leave_traces):
    leave_traces(days(-1))
    session.commit()
    with app.app_context():
        person = db.session.get_one(Person, kari.id)
        assert count_personal_data(person)["enquiries"] == 1
        assert list(CATEGORIES["enquiries"].rows(data_subject(person))) == []
        [removed] = CATEGORIES["removed_addresses"].rows(data_subject(person))
        assert removed["address"] == OLD
