"""Somebody is erased while they, or others, act on their account or their organisation."""

from contextlib import ExitStack
from functools import partial
from unittest.mock import Mock

import pytest
from sqlalchemy import select, update

from portal.core import clock
from portal.core.errors import Mistake, Refused
from portal.core.wording import Sentence
from portal.events.service import delegates, registrations
from portal.extensions import db
from portal.governance.bodies.service import seats
from portal.initiatives.service import initiatives
from portal.members.accounts.service import staff_roles
from portal.members.organisations.service import affiliations
from portal.members.organisations.views import identity_proposals as identity_views
from portal.members.privacy import erasure, service
from portal.models import (
    Affiliation,
    AffiliationRole,
    AuditEvent,
    Body,
    Delegate,
    EmailAddress,
    Event,
    Initiative,
    InitiativeRole,
    LoginSession,
    Organisation,
    OutgoingMail,
    Person,
    PrivacyKind,
    PrivacyRequest,
    StaffRole,
    UnsentForm,
)
from portal.platform import jobs, mail
from portal.platform.database import transaction
from portal.platform.invitees import InvitedPerson
from portal.platform.smtp import AddressRefused
from tests.factories.base import days
from tests.races.concurrency import load_actor
from tests.support.browser import data_to_submit
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.on_postgresql


@pytest.fixture
def firm(make):
    return make.Organisation().id


@pytest.fixture
def administrators(session, make, firm):
    """Who is to be erased, and their colleague."""
    return [make.colleague(session.get(Organisation, firm)).id for _each in range(2)]


@pytest.fixture
def staff(make):
    return [make.staff("membership", "administrator").id for _each in range(2)]


@pytest.fixture
def erase(app, session, administrators, staff):
    """Return what erases somebody, whose request is checked."""
    session.commit()
    with app.app_context(), transaction():
        asks, now = load_actor(administrators[0]), clock.now()
        row = service.request_privacy(PrivacyKind.ERASE, "", actor=asks, now=now)
        service.check_identity(row, "Called.", actor=load_actor(staff[0]), now=now)

    @transaction()
    def finish():
        row = db.session.scalar(select(PrivacyRequest))
        erasure.erase_person(row, "", actor=load_actor(staff[1]), now=clock.now())

    return finish


@pytest.fixture
def erase_while(app, session, erase):
    """Return what erases somebody, and does something else once it has found no reason against."""

    def overlap(other):
        session.commit()
        checked = (erasure, "reason_against_erasure")
        with app.app_context(), meanwhile(app, transaction()(other), after=checked):
            erase()

    return overlap


def give_role(person, organisation, *, by):
    subjects = db.session.get_one(Person, person), db.session.get_one(Organisation, organisation)
    role = AffiliationRole.MEMBER
    affiliations.affiliate_person(*subjects, role=role, actor=load_actor(by), now=clock.now())


@pytest.mark.parametrize("is_theirs", [True, False])
def test_they_get_no_role_in_an_organisation(
    make, erase_while, firm, administrators, staff, is_theirs
):
    where = firm if is_theirs else make.Organisation().id
    with pytest.raises(Refused, match="closed"):
        erase_while(partial(give_role, administrators[0], where, by=staff[0]))


@pytest.mark.parametrize(
    "step", [(erasure, "reason_against_erasure"), (affiliations, "lock_organisation")]
)
def test_of_an_erasure_and_a_role_in_the_staff_the_second_is_refused(
    app, session, make, erase, administrators, staff, step
):
    """A role in the staff shortens the sessions, which the erasure ends."""
    make.LoginSession(person=session.get(Person, administrators[0]), expires_at=days(14))
    session.commit()

    @transaction()
    def give():
        person, actor = db.session.get_one(Person, administrators[0]), load_actor(staff[0])
        staff_roles.give_grant(person, StaffRole.EVENTS, actor=actor, now=clock.now())

    reason = "closed" if step[0] is erasure else "work for the cluster"
    with pytest.raises(Refused, match=reason), app.app_context(), meanwhile(app, give, after=step):
        erase()


def test_the_other_administrator_cannot_leave(erase_while, administrators):
    def leave():
        row = db.session.scalar(select(Affiliation).filter_by(person_id=administrators[1]))
        affiliations.end_affiliation(row, actor=load_actor(administrators[1]), now=clock.now())

    with pytest.raises(Refused, match="administrator"):
        erase_while(leave)


@pytest.mark.parametrize("is_first", [True, False])
def test_what_they_send_at_that_moment_leaves_no_name(
    app, session, browser, erase, firm, administrators, is_first
):
    """A proposal locks the organisation, as the erasure does: neither may wait for the other."""
    person, page = session.get(Person, administrators[0]), "members.identity"
    name, slug, answers = person.name, session.get(Organisation, firm).slug, []
    browser.sign_in(person)
    form = browser.get(page, slug=slug).select_one("main form[method=post]")
    address, typed = browser.address(page, slug=slug), data_to_submit(form) | {"legal_name": "Ny"}

    def send():
        answers.append(browser.client.post(address, data=typed))

    if is_first:
        with meanwhile(app, erase, after=(identity_views, "current_actor")):
            send()
    else:
        with app.app_context(), meanwhile(app, send, after=(erasure, "reason_against_erasure")):
            erase()
    assert name not in session.scalars(select(AuditEvent.actor_name)).all()
    assert answers[0].status_code == (302 if is_first else 401)


def test_what_they_send_after_their_session_has_ended_is_not_kept(
    app, session, browser, erase, firm, administrators
):
    page, slug = "members.identity", session.get(Organisation, firm).slug
    browser.sign_in(session.get(Person, administrators[0]))
    form = browser.get(page, slug=slug).select_one("main form[method=post]")
    address, typed = browser.address(page, slug=slug), data_to_submit(form) | {"legal_name": "Ny"}
    session.execute(update(LoginSession).values(expires_at=clock.now()))
    session.commit()
    send = partial(browser.client.post, address, data=typed)
    with app.app_context(), meanwhile(app, send, after=(erasure, "reason_against_erasure")):
        erase()
    assert session.scalars(select(UnsentForm)).all() == []


@pytest.mark.parametrize("step", [(jobs, "claim"), (mail, "deliver"), (db.session, "get")])
def test_a_letter_that_is_on_its_way_to_them_is_no_error(
    app, session, erase, administrators, caplog, monkeypatch, step
):
    with app.test_request_context(), ExitStack() as stack:
        with transaction():
            queue_letter(administrators[0])
        erasing = meanwhile(app, erase, after=step)
        if step[0] is db.session:  # when the letter has left, and its row is read again
            monkeypatch.setattr(mail, "deliver", lambda _message: stack.enter_context(erasing))
        else:
            stack.enter_context(erasing)
        jobs.run_one()
    assert [each.message for each in caplog.records if each.levelname == "ERROR"] == []
    assert "Hi" not in session.scalars(select(OutgoingMail.subject)).all()


def queue_letter(person):
    reader = mail.to(db.session.get_one(Person, person))
    mail.queue(mail.Letter(**reader, subject=Sentence("Hi"), paragraphs=(), urgent=True))


def test_a_letter_that_is_written_to_them_meanwhile_is_not_kept(
    session, erase_while, administrators
):
    erase_while(partial(queue_letter, administrators[0]))
    theirs = select(OutgoingMail.subject).filter_by(person_id=administrators[0])
    assert session.scalars(theirs).all() == ["Your data is erased"]


def test_a_letter_that_comes_back_meanwhile_is_no_error(
    app, session, erase, administrators, caplog, monkeypatch
):
    monkeypatch.setattr(mail, "deliver", Mock(side_effect=AddressRefused("550 No such user")))
    with app.test_request_context():
        with transaction():
            queue_letter(administrators[0])
        with meanwhile(app, erase, after=(mail, "mark_refused")):
            jobs.run_one()
    assert [each.message for each in caplog.records if each.levelname != "INFO"] == []
    assert not any(session.scalars(select(EmailAddress.refusal)))


def appoint(email, **by):
    body = db.session.scalar(select(Body))
    seats.appoint_holder(body, InvitedPerson(email=email), seats.SeatTerms(), **by)


def add_to_initiative(email, **by):
    colleague = initiatives.NewTeamMember(email=email, role=next(iter(InitiativeRole)))
    initiatives.add_person(db.session.scalar(select(Initiative)), colleague, **by)


@pytest.mark.parametrize("give", [appoint, add_to_initiative])
def test_they_get_no_task_by_their_address(session, make, erase_while, administrators, staff, give):
    make.Body(), make.Initiative()
    person = session.get(Person, administrators[0])
    email, person.last_signed_in_at = person.email, clock.now()
    with pytest.raises(Mistake, match="account"):
        erase_while(lambda: give(email, actor=load_actor(staff[0]), now=clock.now()))


def test_a_place_that_is_booked_meanwhile_does_not_name_their_account(
    session, make, erase_while, administrators
):
    ticket, team = make.ticket(make.Event()), make.staff("events").id
    email = session.get(Person, administrators[0]).email
    people = (registrations.Attendee(name="Kari", email=email, ticket_id=ticket.id),)
    booking = registrations.Booking(
        organisation_id=make.Organisation().id, client_token="a", people=people
    )

    def register():
        event = db.session.scalar(select(Event))
        registrations.register_delegates(event, booking, actor=load_actor(team), now=clock.now())

    erase_while(register)
    assert session.scalars(select(Delegate.person_id)).all() == [None]


@pytest.mark.parametrize(
    "step", [(erasure, "reason_against_erasure"), (affiliations, "lock_organisation")]
)
def test_nor_does_a_place_that_is_passed_to_them(
    app, session, make, erase, administrators, firm, step
):
    ticket = make.ticket(make.Event(), aid_ore=100_00, aid_scheme_id=make.AidScheme().id)
    place = make.delegate(ticket, organisation=session.get(Organisation, firm))
    new = delegates.Substitute(name="Kari", email=session.get(Person, administrators[0]).email)
    session.commit()

    @transaction()
    def substitute():
        delegate = db.session.scalar(select(Delegate))
        delegates.substitute_delegate(
            delegate, new, actor=load_actor(administrators[1]), now=clock.now()
        )

    with app.app_context(), meanwhile(app, substitute, after=step):
        erase()
    assert (place.name, place.person_id) == ("Kari", None)
