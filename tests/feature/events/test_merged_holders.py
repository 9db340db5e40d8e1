"""Places of an account that became a part of another."""

import pytest
from sqlalchemy import select

from portal.models import Affiliation, Delegate, OutgoingMail
from portal.platform.organisations import MERGE_REASON, ended_in_merge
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


def test_who_is_registered_again_after_a_merge_is_told(app, browser, session, make, duplicate):
    place = make.delegate(make.ticket(make.Event(), 9), "withdrawn", person=duplicate, email=OLD)
    merge_people(app, session, make, make.Person(), duplicate)
    browser.sign_in(make.staff("events"))
    browser.fill("events.reinstate", id=place.id)
    assert session.scalars(select(Delegate.email).filter_by(state="confirmed")).all() == [OLD]
    assert len(letters_to(session, OLD, "You have a place")) == 1


def test_a_message_after_the_event_reaches_a_merged_account(app, browser, session, make, duplicate):
    event = make.Event(
        starts_at=days(-3), ends_at=days(-2), registration_opens_at=days(-9),
        registration_closes_at=days(-4),
    )  # fmt: skip
    place = make.delegate(make.ticket(event, 9), person=duplicate, email=OLD)
    merge_people(app, session, make, make.Person(), duplicate)
    browser.sign_in(make.staff("events"))
    words = {"subject": "Slides", "text": "Here they are.", "ids": str(place.id)}
    browser.send("events.message_delegates", words, slug=event.slug)
    [letter] = letters_to(session, OLD, "Slides")
    assert "/events/delegates/" not in letter, "nobody can sign in with that account"


def test_only_the_role_that_ended_in_a_merge_counts_as_such(app, session, make):
    left = make.Affiliation(ends_at=days(-2))
    for same in ({"person": left.person}, {"organisation": left.organisation}):
        make.Affiliation(ends_at=days(-1), reason=MERGE_REASON, **same)
    session.commit()
    with app.app_context():
        assert not ended_in_merge(left.person_id, left.organisation_id)
