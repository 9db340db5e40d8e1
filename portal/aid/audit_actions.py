"""Audit actions about aid."""

from portal.core.wording import N_
from portal.platform.audit import AuditAction


class AidAction(AuditAction):
    """Audit actions of the ledger, and of links between companies."""

    GRANTED = "aid.granted", N_("Aid granted")
    ENTERED = "aid.entered", N_("Earlier aid entered")
    DECLARED = "aid.declared", N_("Aid from others declared")
    DECLARATION_ASKED = "aid.declaration_asked", N_("Asked to declare aid from others")
    DECLARATION_WAIVED = "aid.declaration_waived", N_("No longer asked to declare aid from others")
    ALL_DECLARED = "aid.all_declared", N_("Declared that all small aid from others is listed")
    TAKEN_BACK = "aid.taken_back", N_("Aid taken back")
    HISTORY_CONFIRMED = "aid.history_confirmed", N_("Earlier aid is known")
    HISTORY_REOPENED = "aid.history_reopened", N_("Earlier aid is not known after all")
    LISTED = "aid.listed", N_("Earlier aid listed for the public register")
    REGISTERED = "aid.registered", N_("Aid entered in the public register")
    NOT_REGISTERED = "aid.not_registered", N_("Aid not entered in the public register after all")
    INDUSTRY_CORRECTED = "aid.industry_corrected", N_("Industry code corrected")
    RATE_ENTERED = "aid.rate_entered", N_("Exchange rate entered")
    LINK_PROPOSED = "control_link.proposed", N_("Control by another company proposed")
    LINK_CONFIRMED = "control_link.confirmed", N_("Control by another company confirmed")
    LINK_REFUSED = "control_link.refused", N_("Not controlled by another company")
    LINK_END_PROPOSED = (
        "control_link.end_proposed",
        N_("The register of groups no longer shows control"),
    )
    LINK_ENDED = "control_link.ended", N_("Control by another company ended")
    SCHEME_ADDED = "aid_scheme.added", N_("Legal basis of aid added")
    SCHEME_ARCHIVED = "aid_scheme.archived", N_("Legal basis of aid not offered any more")
    SCHEME_RESTORED = "aid_scheme.restored", N_("Legal basis of aid offered again")
    SCHEME_EDITED = "aid_scheme.edited", N_("Legal basis of aid edited")
