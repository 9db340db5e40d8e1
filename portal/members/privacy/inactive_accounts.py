"""People who were not here for two years and belong nowhere: asked first, then made nameless."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import ColumnElement, Select, delete, exists, func, or_, select
from sqlalchemy.orm import aliased

from portal.extensions import db
from portal.members.privacy import erasure, mails
from portal.members.privacy.audit_actions import PrivacyAction
from portal.members.privacy.queries import requests
from portal.members.privacy.queries.namesakes import has_namesake
from portal.models import (
    PORTAL,
    Affiliation,
    AssessmentExpert,
    Ballot,
    BallotOption,
    BodySeat,
    Delegate,
    EmailAddress,
    Initiative,
    InitiativePerson,
    InitiativeState,
    Invitation,
    InvitationState,
    Membership,
    MembershipPeriod,
    Mentor,
    OfficePost,
    Person,
    PersonState,
    PrivacyRequest,
    Reminder,
    Reviewer,
    StaffGrant,
)
from portal.platform import audit, mail

SILENCE, PATIENCE = timedelta(days=730), timedelta(days=60)
RULE = "privacy.dormant"

LAST_HERE = func.coalesce(Person.last_signed_in_at, Person.created_at)
ASKED = (
    select(Reminder.sent_at)
    .where(Reminder.subject_id == Person.id, Reminder.rule == RULE)
    .correlate(Person)
    .scalar_subquery()
)


def belongs_nowhere(*, now: datetime) -> Sequence[ColumnElement[bool]]:
    """Return what is true of somebody without a place anywhere, now or in the last two years."""
    since = now - SILENCE

    def is_recent(
        grant: type[Affiliation] | type[BodySeat] | type[StaffGrant],
    ) -> ColumnElement[bool]:
        lasting = (grant.ends_at.is_(None)) | (grant.ends_at > since)
        # One that was taken back before its first day counts from when it was given.
        counts = grant.ends_at.is_distinct_from(grant.starts_at) | (grant.created_at > since)
        return exists().where(grant.person_id == Person.id, lasting, counts)

    took_part = [
        exists().where(part.person_id == Person.id, part.created_at > since)
        for part in (Delegate, Reviewer, AssessmentExpert)
    ]
    awaits_answer = exists().where(PrivacyRequest.person_id == Person.id, requests.UNDER_WAY)
    still_mentors = or_(Mentor.ended_on.is_(None), Mentor.ended_on > since.date())
    was_mentor = exists().where(Mentor.person_id == Person.id, still_mentors)
    merged = aliased(Person)
    used_another = select(merged.merged_into_id).where(
        merged.merged_into_id.is_not(None), merged.last_signed_in_at > since
    )
    return (
        Person.state == PersonState.ACTIVE,
        Person.pseudonymised_at.is_(None),
        Person.merged_into_id.is_(None),
        since > LAST_HERE,
        Person.id.not_in(used_another),
        ~is_recent(Affiliation),
        ~is_recent(StaffGrant),
        ~is_recent(BodySeat),
        ~or_(*took_part),
        ~or_(*holds_something(since)),
        ~or_(*is_still_needed(now=now)),
        ~was_mentor,
        ~awaits_answer,
    )


def holds_something(since: datetime) -> Sequence[ColumnElement[bool]]:
    """Return the ways to have had a role in an initiative, a post or a place by address lately."""
    running = select(Initiative.id).where(Initiative.state != InitiativeState.ENDED)
    goes_on = InitiativePerson.ended_at.is_(None) & InitiativePerson.initiative_id.in_(running)
    in_role = or_(goes_on, InitiativePerson.ended_at > since, InitiativePerson.created_at > since)
    in_post = or_(OfficePost.to_on.is_(None), OfficePost.to_on > since.date())
    is_booked = (Delegate.email == Person.email, Delegate.person_id.is_(None))
    return (
        exists().where(InitiativePerson.person_id == Person.id, in_role),
        exists().where(OfficePost.person_id == Person.id, in_post),
        exists().where(*is_booked, Delegate.created_at > since),
    )


def is_still_needed(*, now: datetime) -> Sequence[ColumnElement[bool]]:
    """Return the ways to be needed by others: as a candidate, as invited, or for invoices."""
    elections = select(Ballot.id).where(Ballot.closes_at > now - SILENCE)
    invited = select(Invitation.email).where(
        Invitation.state == InvitationState.PENDING, Invitation.expires_at > now
    )
    goes_on = or_(Membership.ends_on.is_(None), Membership.ends_on > now.date())
    is_recent = Membership.periods.any(MembershipPeriod.to_on > (now - SILENCE).date())
    invoiced = select(Membership.billing_email).where(goes_on, is_recent)
    is_in_use = EmailAddress.address.in_(invited.union(invoiced))
    return (
        exists().where(BallotOption.person_id == Person.id, BallotOption.ballot_id.in_(elections)),
        Person.id.in_(select(EmailAddress.person_id).where(is_in_use)),
    )


def is_warned(*, now: datetime) -> ColumnElement[bool]:
    """Return what is true of somebody who was asked, and has not been here since.

    After two years the letter counts no more: a role may have kept the account meanwhile.
    """
    return ASKED.is_not(None) & (ASKED >= LAST_HERE) & (now - SILENCE < ASKED)


def select_inactive(*, now: datetime) -> Select[UUID]:
    """Select who was not here for two years and was not asked since."""
    not_asked = ~is_warned(now=now)
    return select(Person.id).where(*belongs_nowhere(now=now), not_asked).order_by(Person.id)


def select_unanswered(*, now: datetime) -> Select[UUID]:
    """Select who was asked, and has not been here since."""
    return (
        select(Person.id)
        .where(*belongs_nowhere(now=now), is_warned(now=now), now - PATIENCE >= ASKED)
        .order_by(Person.id)
    )


def ask_to_stay(keys: Sequence[UUID], *, now: datetime) -> None:
    """Ask people whether they still need their account."""
    before = delete(Reminder).where(Reminder.subject_id.in_(keys), Reminder.rule == RULE)
    db.session.execute(before, execution_options={"synchronize_session": False})
    for person in db.session.scalars(select(Person).where(Person.id.in_(keys))):
        db.session.add(Reminder(subject_id=person.id, rule=RULE, sent_at=now))
        mail.queue(mails.inactivity_warning(person, PATIENCE.days))
        audit.record(PrivacyAction.DORMANT_ASKED, person, actor=PORTAL, now=now)


def anonymise_people(keys: Sequence[UUID], *, now: datetime) -> None:
    """Take the names and addresses of people who did not answer."""
    for key in keys:
        person = db.session.get_one(Person, key, with_for_update=True)
        if not db.session.scalar(select_unanswered(now=now).where(Person.id == key)):
            continue  # they came back after the list was read
        goodbye, by_name = mails.inactivity_farewell(person), not has_namesake(person)
        erasure.wipe_identity(person, goodbye=goodbye, by_name=by_name, actor=PORTAL, now=now)
        audit.record(PrivacyAction.DORMANT_CLEARED, person, actor=PORTAL, now=now)
