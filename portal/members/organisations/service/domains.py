"""Naming, confirming and removing the domains of organisations."""

from datetime import datetime

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import Sentence
from portal.extensions import db
from portal.members.organisations import policy
from portal.members.organisations.audit_actions import DomainAction
from portal.members.organisations.mails import domains as domains_mails
from portal.members.organisations.queries import domains as domains_queries
from portal.members.organisations.rules import domains as domains_rules
from portal.members.organisations.service import affiliations
from portal.models import Actor, DomainProof, Organisation, OrganisationDomain
from portal.platform import audit, mail
from portal.platform.audit import AuditContext


def add_domain(
    organisation: Organisation, domain: str, *, actor: Actor, now: datetime
) -> OrganisationDomain:
    """Name a domain of an organisation. It counts once it is confirmed.

    That it is at once for an administrator of a confirmed organisation who proved an address
    there by mail, and for staff, who vouch for it.
    """
    affiliations.lock_organisation(organisation.id)
    if reason := domains_rules.wrong_domain(domain):
        raise Mistake("domain", reason)
    existing = [row.domain for row in domains_queries.domains_of(organisation.id, actor=actor)]
    if domain in existing:
        raise Mistake("domain", domains_rules.LISTED)
    if len(existing) >= domains_rules.MOST:
        raise Mistake("domain", domains_rules.ENOUGH)
    if domains_queries.name_of_holder(domain):
        raise Mistake("domain", domains_rules.OTHERS)
    row = OrganisationDomain(
        organisation=organisation, domain=domain, added_by_id=actor.id, created_at=now
    )
    db.session.add(row)
    if method := proof_of(row, actor=actor):
        confirm_domain(row, method, actor=actor, now=now)
    audit.record(
        DomainAction.ADDED, row, actor=actor, now=now, about=domain_audit_context(row, actor=actor)
    )
    return row


def proof_of(row: OrganisationDomain, *, actor: Actor) -> DomainProof | None:
    """Return by what a domain is shown to be an organisation's, if by anything yet."""
    db.session.flush()
    if policy.verifies_domain(actor, row):
        return DomainProof.STAFF
    known = row.organisation.confirmed_at is not None and actor.administers(row.organisation_id)
    return (
        DomainProof.MAIL if known and domains_queries.is_reached_at(actor.id, row.domain) else None
    )


def confirm_domain(
    row: OrganisationDomain, method: DomainProof, *, actor: Actor, now: datetime
) -> None:
    """Take a domain as the organisation's, and tell its administrators."""
    row.verified_at, row.verified_by_id, row.method = now, actor.id, method
    mail.queue(
        *domains_mails.domain_verified(row, affiliations.administrators_of(row.organisation_id))
    )


def verify_domain(row: OrganisationDomain, *, actor: Actor, now: datetime) -> None:
    """Confirm a domain that somebody named."""
    if not policy.verifies_domain(actor, row):
        raise NotAllowed
    if row.verified_at is not None:
        return
    if holder := domains_queries.name_of_holder(row.domain):
        raise Refused(Sentence(domains_rules.CONFIRMED_FOR, {"name": holder}))
    confirm_domain(row, DomainProof.STAFF, actor=actor, now=now)
    audit.record(
        DomainAction.VERIFIED,
        row,
        actor=actor,
        now=now,
        about=domain_audit_context(row, actor=actor),
    )


def remove_domain(row: OrganisationDomain, *, actor: Actor, now: datetime) -> None:
    """Name a domain no longer. Where staff do so, the administrators are told."""
    about, organisation = domain_audit_context(row, actor=actor), row.organisation
    if not actor.belongs_to(organisation.id):
        readers = affiliations.administrators_of(organisation.id)
        mail.queue(*domains_mails.domain_removed(row, readers))
    db.session.delete(row)
    audit.record(DomainAction.REMOVED, organisation, actor=actor, now=now, about=about)


def domain_audit_context(row: OrganisationDomain, *, actor: Actor) -> AuditContext:
    """Return what the organisation's timeline tells of a domain."""
    behalf = None if actor.belongs_to(row.organisation_id) else row.organisation_id
    return AuditContext(
        organisation_id=row.organisation_id, on_behalf_of_id=behalf, details={"part": row.domain}
    )
