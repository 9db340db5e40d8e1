"""Merging two accounts: their history is joined, and no right is inherited."""

from datetime import datetime

from sqlalchemy import delete, select, update

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.service import staff_roles
from portal.members.accounts.service.factor_proofs import withdraw_removal
from portal.members.merges import consultations, interests, mails, reference_rules, roles
from portal.members.merges.workflow import PERSON_MERGED
from portal.members.organisations.service import successions
from portal.models import (
    ACTIVE_STATES,
    Actor,
    Delegate,
    EmailAddress,
    Event,
    Field,
    Person,
    PersonState,
    PersonVisibility,
    PrivacyRequest,
    StaffGrant,
    Succession,
    SuccessionCause,
    SuccessionState,
)
from portal.models.members.privacy import PrivacyState
from portal.models.members.visibility import DEFAULTS, narrower_reach
from portal.platform import mail, personal_data, signals
from portal.platform.auth.sessions import end_sessions
from portal.platform.organisations import MERGE_REASON

UNDER_WAY = Sentence(
    N_("A request about personal data is under way for one of the two. Finish it first.")
)
KEPT_IS_CLOSED = Sentence(N_("The account that is kept must be open: its owner goes on with it."))
WAS_ERASED = Sentence(
    N_("The account that would go has been erased. The two stay apart, or what it did would have"
       " a name again.")
)  # fmt: skip


def check(survivor: Person, duplicate: Person) -> None:
    """Refuse what cannot be brought together now."""
    if survivor.state is not PersonState.ACTIVE:
        raise Refused(KEPT_IS_CLOSED)
    if duplicate.pseudonymised_at:
        raise Refused(WAS_ERASED)
    under_way = select(PrivacyRequest.id).where(
        PrivacyRequest.person_id.in_((survivor.id, duplicate.id)),
        PrivacyRequest.state.in_((PrivacyState.RECEIVED, PrivacyState.CHECKED)),
    )
    if db.session.scalar(under_way.limit(1)):
        raise Refused(UNDER_WAY)
    interests.check_interests(survivor, duplicate)


def merge(survivor: Person, duplicate: Person, *, actor: Actor, now: datetime) -> None:
    """Merge the duplicate into the survivor. The caller checks rights."""
    interests.require_counted(duplicate, now=now)
    if survivor.last_signed_in_at is None and duplicate.last_signed_in_at:
        survivor.language, survivor.zone = duplicate.language, duplicate.zone  # their own choice
    mail.queue(*mails.accounts_merged(survivor, duplicate, now=now))  # while each has its address
    roles.end_roles(survivor, duplicate, actor=actor, now=now)
    roles.lapse_requests(survivor, duplicate, actor=actor, now=now)
    end_grants(duplicate, actor=actor, now=now)
    withdraw_removal(duplicate, by=actor, now=now)
    addresses = db.session.scalars(select(EmailAddress.address).filter_by(person_id=duplicate.id))
    former_addresses = " ".join(sorted({duplicate.email, *addresses}))
    end_access(duplicate, now=now)  # first: places at events are detached, not given up
    signals.send(signals.ACCOUNT_ENDED, duplicate, now=now)
    narrow_visibility(survivor, duplicate, now=now)
    asked_of_both = select(Succession.organisation_id).where(
        Succession.person_id == survivor.id, Succession.state == SuccessionState.OPEN
    )
    doubles = (Succession.person_id == duplicate.id, Succession.organisation_id.in_(asked_of_both))
    successions.cancel_successions(*doubles, actor=actor, now=now)
    # A block or letters that come back end with the account; a role that is left empty stays so.
    away = (Succession.person_id == duplicate.id, Succession.cause != SuccessionCause.LEFT)
    successions.cancel_successions(*away, actor=actor, now=now)
    interests.unite_interests(survivor, duplicate)
    consultations.drop_unsent(survivor, duplicate, now=now)
    reference_rules.apply_rules(survivor, duplicate, stay=interests.rows_that_stay(survivor))
    if duplicate.state is not PersonState.CLOSED:
        PERSON_MERGED.make("merge", duplicate, actor=actor, now=now)
    duplicate.merged_into_id, duplicate.former_addresses = survivor.id, former_addresses
    # Its own address is free to be proven.
    duplicate.email = f"merged-{duplicate.id.hex}@{personal_data.MERGED}"
    duplicate.password_hash, duplicate.verified_at = None, None
    db.session.flush()


def end_grants(duplicate: Person, *, actor: Actor, now: datetime) -> None:
    """End the staff roles of the duplicate: they are never inherited."""
    live = select(StaffGrant).where(
        StaffGrant.person_id == duplicate.id, StaffGrant.ends_at.is_(None)
    )
    for row in db.session.scalars(live.order_by(StaffGrant.id)).all():
        staff_roles.guard_last(duplicate, row.role)
        row.ends_at, row.ended_by_id = max(now, row.starts_at), actor.id


def end_access(duplicate: Person, *, now: datetime) -> None:
    """End the duplicate's sessions, and detach its other addresses and its places to come."""
    end_sessions(duplicate.id, now=now, reason=MERGE_REASON)
    others = delete(EmailAddress).where(EmailAddress.person_id == duplicate.id)
    db.session.execute(others.where(EmailAddress.is_primary.is_(False)))
    places = update(Delegate).where(
        Delegate.person_id == duplicate.id,
        Delegate.state.in_(ACTIVE_STATES),
        Delegate.event.has(Event.ends_at > now),
    )
    db.session.execute(places.values(person_id=None, version=Delegate.version + 1))


def narrow_visibility(survivor: Person, duplicate: Person, *, now: datetime) -> None:
    """Show of the person no more than either account let be seen."""
    ours, theirs = (
        db.session.scalar(select(PersonVisibility).where(PersonVisibility.person_id == each.id))
        for each in (survivor, duplicate)
    )
    if ours is None and theirs is None:
        return
    row = ours or PersonVisibility(person_id=survivor.id, created_at=now)
    for field in Field:
        reaches = (getattr(each, field.value, DEFAULTS[field]) for each in (ours, theirs))
        setattr(row, field.value, narrower_reach(*reaches))
    db.session.add(row)
