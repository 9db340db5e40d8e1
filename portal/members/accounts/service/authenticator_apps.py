"""The authenticator app: begun, confirmed by a code, removed."""

import secrets
from datetime import datetime

from sqlalchemy import delete

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts import one_time_codes
from portal.members.accounts.audit_actions import SecondFactorAction
from portal.members.accounts.mails import factors as factors_mails
from portal.members.accounts.queries import factors as factors_queries
from portal.members.accounts.service.factor_locks import lock_person, update_factor_since
from portal.members.accounts.service.factor_proofs import withdraw_removal
from portal.members.accounts.service.passkeys import notify_owner
from portal.models import Actor, AuthenticatorApp, Person
from portal.platform import audit

NOT_BEGUN = Sentence(N_("Begin again: this set-up is over."))
NO_APP = Sentence(N_("You have no authenticator app here."))


def begin_app(*, actor: Actor, now: datetime) -> None:
    """Make a secret for an app. The one in use, if any, works until this one has shown a code."""
    person = lock_person(db.session.get_one(Person, actor.id))
    waiting = delete(AuthenticatorApp).where(
        AuthenticatorApp.person_id == person.id, AuthenticatorApp.confirmed_at.is_(None)
    )
    db.session.execute(waiting)
    salt = one_time_codes.sign_salt(secrets.token_urlsafe(32))
    db.session.add(AuthenticatorApp(person_id=person.id, salt=salt))
    audit.record(SecondFactorAction.APP_BEGUN, person, actor=actor, now=now)


def confirm_app(step: int, salt: str, *, actor: Actor, now: datetime) -> None:
    """Activate an app that showed the right code; it replaces an earlier one."""
    person = lock_person(db.session.get_one(Person, actor.id))
    in_use = factors_queries.app_in_use(person.id)
    if in_use is not None and in_use.salt == salt:
        return  # pressed twice
    row = factors_queries.app_to_confirm(person.id)
    if row is None or row.salt != salt:
        raise Refused(NOT_BEGUN)
    used = delete(AuthenticatorApp).where(
        AuthenticatorApp.person_id == person.id, AuthenticatorApp.confirmed_at.is_not(None)
    )
    db.session.execute(used)
    row.confirmed_at, row.last_step = now, step
    update_factor_since(person, now=now)
    withdraw_removal(person, now=now)
    notify_owner(person, factors_mails.APP_ADDED)
    audit.record(SecondFactorAction.APP_ADDED, person, actor=actor, now=now)


def remove_app(*, actor: Actor, now: datetime) -> None:
    """Remove the authenticator app."""
    person = lock_person(db.session.get_one(Person, actor.id))
    row = factors_queries.app_in_use(person.id)
    if row is None:
        raise Refused(NO_APP)
    db.session.delete(row)
    update_factor_since(person, now=now)
    notify_owner(person, factors_mails.APP_REMOVED)
    audit.record(SecondFactorAction.APP_REMOVED, person, actor=actor, now=now)
