"""Whose places are when an address is proven, somebody leaves or is erased, or a name changes."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, exists, false, or_, select, update

from portal.events.audit_actions import DelegateAction
from portal.events.mails.delegates import vacancy_letter
from portal.events.queries.delegates import IS_VACANT, PASSED_ON
from portal.events.queries.eligibility import is_of
from portal.events.service.delegates import end_delegate, save_former_holder
from portal.events.service.notifications import owners_of_vacancy
from portal.extensions import db
from portal.models import (
    ACTIVE_STATES,
    PORTAL,
    Delegate,
    EmailAddress,
    Event,
    FormerDelegate,
    MergeRecord,
    MergeState,
    Organisation,
    Person,
)
from portal.platform import mail
from portal.platform.organisations import ended_in_merge
from portal.platform.personal_data import former_addresses


def claim_places(person: Person, *, now: datetime) -> None:
    """Give somebody the places of their addresses, those that are proven.

    The version grows, so that a colleague who is being put in their place at this moment is not
    taken for them. What anybody gave up when they left a company stays the company's, until it
    gives the place to somebody.
    """
    if person.verified_at is None or person.verified_at > now:
        return
    gave_up = exists().where(FormerDelegate.delegate_id == Delegate.id, ~PASSED_ON)
    proven = select(EmailAddress.address).where(
        EmailAddress.person_id == person.id, EmailAddress.verified_at.is_not(None)
    )
    merged = select(Person.id).where(Person.merged_into_id == person.id)
    is_free = Delegate.person_id.is_(None) | Delegate.person_id.in_(merged)
    theirs = update(Delegate).where(Delegate.email.in_(proven), is_free, ~gave_up)
    db.session.execute(theirs.values(person_id=person.id, version=Delegate.version + 1))


def give_up_places(person_id: UUID, organisation_id: UUID, *, now: datetime) -> None:
    """Take from somebody the places that a company booked for them at events to come.

    The company is told, and gives them to a colleague or cancels them. From the holder's own
    calendar they fall away. Whose role ends in a merge has not left, and keeps them.
    """
    if ended_in_merge(person_id, organisation_id):
        return
    address = select(Person.email).where(Person.id == person_id).scalar_subquery()
    names_them = (Delegate.email == address) | of_merged_accounts(person_id)
    unproven = Delegate.person_id.is_(None) & names_them & ~IS_VACANT
    theirs = (
        select(Delegate)
        .join(Event, Event.id == Delegate.event_id)
        .where(
            (Delegate.person_id == person_id) | unproven,
            is_of([organisation_id]),
            Delegate.state.in_(ACTIVE_STATES),
            Event.ends_at > now,
        )
        .order_by(Delegate.id)
        .with_for_update(of=Delegate)
    )
    for delegate in db.session.scalars(theirs).all():
        vacate_place(delegate, person_id, now=now)


def vacate_place(
    delegate: Delegate, holder_id: UUID, *, erased: bool = False, now: datetime
) -> None:
    """Take a company's place from its holder, and ask the company who comes instead."""
    delegate.person_id, delegate.updated_at = None, now
    delegate.sequence += 1
    save_former_holder(delegate, holder_id, now=now)
    owners = owners_of_vacancy(delegate, now=now)
    mail.queue(*(vacancy_letter(delegate, each, erased=erased) for each in owners))


def of_merged_accounts(person_id: UUID) -> ColumnElement[bool]:
    """Return the condition for places booked for somebody's other accounts before their merge."""
    merged = (
        select(Person, MergeRecord.answered_at)
        .join(MergeRecord, MergeRecord.lost_person_id == Person.id)
        .where(Person.merged_into_id == person_id, MergeRecord.state == MergeState.DONE)
    )
    booked = (
        Delegate.email.in_(former_addresses(account)) & (Delegate.created_at <= merged_at)
        for account, merged_at in db.session.execute(merged).all()
    )
    return or_(false(), *booked)


def follow_rename(organisation_id: UUID, *, now: datetime) -> None:
    """Give an organisation's places at events to come its present name; past ones keep theirs."""
    organisation = db.session.get_one(Organisation, organisation_id)
    outdated = (
        select(Delegate)
        .join(Event, Event.id == Delegate.event_id)
        .where(
            Delegate.organisation_id == organisation_id,
            Delegate.organisation_name != organisation.display_name,
            Event.ends_at > now,
        )
        .order_by(Delegate.id)
        .with_for_update(of=Delegate)
    )
    for delegate in db.session.scalars(outdated).all():
        delegate.organisation_name = organisation.display_name
        delegate.organisation_key = organisation.name_key


def end_with_account(person: Person, *, now: datetime) -> None:
    """Withdraw somebody from the events to come that they attend by themselves, without a letter.

    What a company booked stays the company's, and is vacant: also where they had no role in it.
    """
    merge = select(MergeRecord.id).filter_by(lost_person_id=person.id, state=MergeState.DONE)
    # A merge ends an account too: it keeps the places, and has no former addresses before its end.
    addresses = former_addresses(person) if db.session.scalar(merge) else [person.email]
    detached = Delegate.person_id.is_(None) & Delegate.email.in_(addresses)
    own = (
        select(Delegate)
        .join(Event, Event.id == Delegate.event_id)
        .where(
            (Delegate.person_id == person.id) | detached,
            Delegate.organisation_id.is_(None),
            Delegate.state.in_(ACTIVE_STATES),
            Event.starts_at > now,
        )
        .order_by(Event.id)
    )
    action = DelegateAction.WITHDRAWN
    for delegate in db.session.scalars(own).all():
        end_delegate(
            delegate, "withdraw", action, letters_to=lambda _delegate: [], actor=PORTAL, now=now
        )
    booked = select(Delegate).where(
        (Delegate.person_id == person.id) | (detached & ~IS_VACANT),
        Delegate.organisation_id.is_not(None),
        Delegate.state.in_(ACTIVE_STATES),
        Delegate.event.has(Event.ends_at > now),
    )
    for delegate in db.session.scalars(booked.order_by(Delegate.id).with_for_update()).all():
        vacate_place(delegate, person.id, erased=True, now=now)
