"""Who may do what with the indicators of the label."""

from portal.models import Actor, EvidenceDocument, StaffRole


def office(actor: Actor) -> bool:
    """Staff who look after membership."""
    return actor.works_on(StaffRole.MEMBERSHIP)


def manages(actor: Actor, _thing: object) -> bool:
    """Staff who look after membership."""
    return office(actor)


def looks_after(actor: Actor, document: EvidenceDocument) -> bool:
    """The person responsible for the document, and staff who look after membership."""
    return document.owner_id == actor.id or office(actor)
