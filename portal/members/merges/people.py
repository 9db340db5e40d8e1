"""Two accounts become one: history goes together, and no right comes along."""

from datetime import datetime

from sqlalchemy import delete, select, update

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.service import staff_roles
from portal.members.merges import mails, reference_rules, roles
from portal.members.merges.workflow import PERSON_MERGED
from portal.members.organisations.service import successions
from portal.models import (
    ACTIVE_STATES,
    Actor,
    Delegate,
    EmailAddress,
    Field,
    Person,
    PersonState,
    PersonVisibility,
    PrivacyRequest,
    StaffGrant,
    Succession,
    SuccessionState,
)
from portal.models.members.privacy import PrivacyState
from portal.models.members.visibility import DEFAULTS, narrower
from portal.platform import mail, personal_data, signals
from portal.platform.auth.sessions import end_sessions

UNDER_WAY = Sentence(
    N_("A request about personal data is under way for one of the two. Finish it first.")
)
KEPT_IS_CLOSED = Sentence(N_("The account that is kept must be open: its owner goes on with it."))


def check(kept: Person, lost: Person) -> None:
    """Refuse what cannot be brought together now."""
    if kept.state is not PersonState.ACTIVE:
        raise Refused(KEPT_IS_CLOSED)
    asked = select(PrivacyRequest.id).where(
        PrivacyRequest.person_id.in_((kept.id, lost.id)),
        PrivacyRequest.state.in_((PrivacyState.RECEIVED, PrivacyState.CHECKED)),
    )
    if db.session.scalar(asked.limit(1)):
        raise Refused(UNDER_WAY)


def merge(kept: Person, lost: Person, *, actor: Actor, now: datetime) -> None:
    """Make one person of two: part of a deed."""
    mail.queue(*mails.accounts_merged(kept, lost))  # while each has its address
    roles.end_roles(kept, lost, actor=actor, now=now)
    roles.lapse_requests(kept, lost, actor=actor, now=now)
    end_grants(lost, actor=actor, now=now)
    signals.send(signals.ACCOUNT_ENDED, lost, now=now)
    end_ways_in(lost, now=now)
    narrow_visibility(kept, lost, now=now)
    asked_of_both = select(Succession.organisation_id).where(
        Succession.person_id == kept.id, Succession.state == SuccessionState.OPEN
    )
    doubles = (Succession.person_id == lost.id, Succession.organisation_id.in_(asked_of_both))
    successions.call_off(*doubles, actor=actor, now=now)
    reference_rules.apply_rules(kept, lost, stay={})
    if lost.state is not PersonState.CLOSED:
        PERSON_MERGED.make("merge", lost, actor=actor, now=now)
    lost.merged_into_id = kept.id
    lost.email = f"merged-{lost.id.hex}@{personal_data.MERGED}"  # its own is free to be proven
    lost.password_hash, lost.verified_at = None, None
    db.session.flush()


def end_grants(lost: Person, *, actor: Actor, now: datetime) -> None:
    """End the staff roles of the account that goes: they are given to a person, never inherited."""
    live = select(StaffGrant).where(StaffGrant.person_id == lost.id, StaffGrant.ends_at.is_(None))
    for row in db.session.scalars(live.order_by(StaffGrant.id)).all():
        staff_roles.guard_last(lost, row.role)
        row.ends_at, row.ended_by_id = max(now, row.starts_at), actor.id


def end_ways_in(lost: Person, *, now: datetime) -> None:
    """End every session of the account that goes, and free its other addresses and its places."""
    end_sessions(lost.id, now=now, reason=roles.REASON)
    others = delete(EmailAddress).where(EmailAddress.person_id == lost.id)
    db.session.execute(others.where(EmailAddress.is_primary.is_(False)))
    held = update(Delegate).where(Delegate.person_id == lost.id, Delegate.state.in_(ACTIVE_STATES))
    db.session.execute(held.values(person_id=None, version=Delegate.version + 1))


def narrow_visibility(kept: Person, lost: Person, *, now: datetime) -> None:
    """Show of the person no more than either account let be seen."""
    ours, theirs = (
        db.session.scalar(select(PersonVisibility).where(PersonVisibility.person_id == each.id))
        for each in (kept, lost)
    )
    if ours is None and theirs is None:
        return
    row = ours or PersonVisibility(person_id=kept.id, created_at=now)
    for field in Field:
        reaches = (getattr(each, field.value, DEFAULTS[field]) for each in (ours, theirs))
        setattr(row, field.value, narrower(*reaches))
    db.session.add(row)
