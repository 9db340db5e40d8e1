"""Who may do what with the indicators of the label."""

from portal.models import Actor, EvidenceDocument, StaffRole


def membership_staff(actor: Actor) -> bool:
    """Staff who look after membership."""
    return actor.works_on(StaffRole.MEMBERSHIP)


def manages_records(actor: Actor, _thing: object) -> bool:
    """Staff who look after membership."""
    return membership_staff(actor)


def maintains_document(actor: Actor, document: EvidenceDocument) -> bool:
    """The person responsible for the document, and staff who look after membership."""
    return document.owner_id == actor.id or membership_staff(actor)
