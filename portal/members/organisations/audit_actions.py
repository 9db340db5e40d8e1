"""Audit actions about domains and contact notes."""

from portal.core.wording import N_
from portal.platform.audit import AuditAction


class DomainAction(AuditAction):
    """Audit actions about the domains of organisations."""

    ADDED = "organisation_domain.added", N_("Named a domain of the organisation")
    VERIFIED = "organisation_domain.verified", N_("Confirmed a domain of the organisation")
    REMOVED = "organisation_domain.removed", N_("Removed a domain of the organisation")


class ContactAction(AuditAction):
    """Audit actions about contact notes."""

    NOTED = "contact_note.written", N_("Talk noted")
    CORRECTED = "contact_note.corrected", N_("Note of a talk corrected")
    REMOVED = "contact_note.removed", N_("Note of a talk removed")
