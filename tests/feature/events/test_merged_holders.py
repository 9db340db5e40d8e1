"""Places of an account that became a part of another."""

import pytest
from sqlalchemy import select

from portal.models import Affiliation, OutgoingMail
from tests.factories.base import days
from tests.feature.governance.merges import merge_people

OLD = "kari@earlier.example"


@pytest.fixture
def duplicate(make):
    return make.Person(name="Kari Lie", email=OLD)


def letters_to(session, address, subject):
    session.rollback()
    letters = select(OutgoingMail.text).filter_by(recipient=address)
    return session.scalars(letters.where(OutgoingMail.subject.startswith(subject))).all()


@pytest.mark.both_databases
def test_who_leaves_gives_up_the_place_of_their_merged_account(
    app, browser, session, make, duplicate
):
    firm = make.Organisation()
    boss, kari = make.colleague(firm), make.colleague(firm, "member")
    ticket, later = (make.ticket(make.Event(), 9) for _each in range(2))
    make.delegate(ticket, organisation=firm, person=duplicate, email=OLD, created_at=days(-1))
    merge_people(app, session, make, kari, duplicate)
    make.delegate(later, organisation=firm, name="Her successor", email=OLD, created_at=days(1))
    browser.sign_in(boss)
    role = session.scalar(select(Affiliation).filter_by(person_id=kari.id))
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    [letter] = letters_to(session, boss.email, "Who comes to")
    assert ticket.event.title_en in letter
