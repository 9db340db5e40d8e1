"""A company declares that all aid from others is listed: on its account, or as it asks for aid."""

from datetime import datetime
from uuid import UUID

from portal.aid import mails as letters
from portal.aid.audit_actions import AidAction
from portal.aid.queries import accounts, ledger as queries
from portal.aid.service.ledger import EARLIER_AID
from portal.aid.service.undertakings import CHANGED
from portal.core.errors import Mistake
from portal.extensions import db
from portal.models import Actor, AidDeclaration, Organisation
from portal.platform import audit, mail
from portal.platform.cluster import today
from portal.platform.database import lock_by_name
from portal.platform.organisations import people_who_bind


def ask_for_declaration(organisation: Organisation, *, actor: Actor, now: datetime) -> None:
    """Write to those who bind a company, at most once a day while it has not answered."""
    declaration = lock_declaration(organisation, now=now)
    if declaration.asked_at and today(now=declaration.asked_at) == today(now=now):
        return
    declaration.asked_at, declaration.asked_by_id = now, actor.id
    audit.record(AidAction.DECLARATION_ASKED, organisation, actor=actor, now=now)
    mail.queue(*letters.asked_to_declare(organisation, people_who_bind(organisation.id, now=now)))


def take_back_request(organisation: Organisation, *, actor: Actor, now: datetime) -> None:
    """Stop waiting for a declaration, unless it has come meanwhile. An earlier one stays."""
    declaration = lock_latest(organisation)
    if declaration and declaration.asked_at:
        declaration.asked_at = declaration.asked_by_id = None
        audit.record(AidAction.DECLARATION_WAIVED, organisation, actor=actor, now=now)


def declare_all_listed(
    organisation: Organisation, *, seen: str, actor: Actor, now: datetime
) -> None:
    """Keep a company's word about the list that it has `seen`."""
    lock_by_name(EARLIER_AID)  # so that the list stays as it is
    if seen != accounts.fingerprint(organisation):
        raise Mistake("seen", CHANGED)
    keep_declaration(organisation, seen=seen, actor=actor, now=now)


def declare_for_aid(organisation_id: UUID | None, *, actor: Actor, now: datetime) -> None:
    """Keep on the account what was ticked for a place or for help, if by one who binds it."""
    if actor.represents(organisation_id):
        organisation = db.session.get_one(Organisation, organisation_id)
        seen = accounts.fingerprint(organisation)
        keep_declaration(organisation, seen=seen, actor=actor, now=now)


def keep_declaration(organisation: Organisation, *, seen: str, actor: Actor, now: datetime) -> None:
    """Make this a company's latest declaration, and tell who asked for one."""
    declaration = lock_declaration(organisation, now=now)
    if is_repeated(declaration, seen=seen, actor=actor, now=now):
        return
    if declaration.asked_at:
        team = queries.programme_team(outside=organisation.id, now=now)
        readers = [person for person in team if person.id == declaration.asked_by_id] or team
        mail.queue(*letters.has_declared(organisation, readers))
    declaration.asked_at = declaration.asked_by_id = None
    declaration.declared_at, declaration.declared_by_id = now, actor.id
    declaration.entries_fingerprint = seen
    audit.record(AidAction.ALL_DECLARED, organisation, actor=actor, now=now)


def is_repeated(declaration: AidDeclaration, *, seen: str, actor: Actor, now: datetime) -> bool:
    """Tell whether the same person said so of the same list today, and nobody has asked since."""
    if declaration.asked_at or not declaration.declared_at:
        return False
    is_same = declaration.declared_by_id == actor.id and declaration.entries_fingerprint == seen
    return is_same and today(now=declaration.declared_at) == today(now=now)


def lock_declaration(organisation: Organisation, *, now: datetime) -> AidDeclaration:
    """Return a company's declaration, or a blank one."""
    declaration = lock_latest(organisation)
    if declaration is None:
        declaration = AidDeclaration(organisation_id=organisation.id, created_at=now)
        db.session.add(declaration)
    return declaration


def lock_latest(organisation: Organisation) -> AidDeclaration | None:
    """Return a company's declaration, if any; locked by name, as there may be no row yet."""
    lock_by_name(f"declaration:{organisation.id}")
    return accounts.declaration_of(organisation)
