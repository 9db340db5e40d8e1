"""Audit actions about initiatives and requests."""

from portal.core.wording import N_
from portal.platform.audit import AuditAction


class InitiativeAction(AuditAction):
    """Audit actions of an initiative and of what it offers."""

    MADE = "initiative.made", N_("Initiative begun")
    EDITED = "initiative.edited", N_("Initiative changed")
    DISCARDED = "initiative.discarded", N_("Draft of an initiative thrown away")
    PUBLISHED = "initiative.published", N_("Initiative published")
    REVISED = "initiative.revised", N_("Initiative made a draft again")
    ENDED = "initiative.ended", N_("Initiative ended")
    RESUMED = "initiative.resumed", N_("Initiative resumed")
    PARTNER_JOINED = "initiative.partner_joined", N_("Partner added")
    PARTNER_LEFT = "initiative.partner_left", N_("Partner left")
    CONTRACT_ADDED = "initiative.contract_added", N_("Contract added")
    CONTRACT_EDITED = "initiative.contract_edited", N_("Contract changed")
    CONTRACT_REMINDED = "initiative.contract_reminded", N_("Reminded of a contract that ends")
    PERSON_JOINED = "initiative.person_joined", N_("Role in an initiative given")
    PERSON_CHANGED = "initiative.person_changed", N_("Role in an initiative changed")
    PERSON_LEFT = "initiative.person_left", N_("Role in an initiative ended")
    STORIES_CHOSEN = "initiative.stories_chosen", N_("News and events chosen")
    ITEM_ADDED = "catalogue_item.added", N_("Added to what members can ask for")
    ITEM_EDITED = "catalogue_item.edited", N_("What members can ask for changed")


class HelpAction(AuditAction):
    """Audit actions of a request for help."""

    ASKED = "help.asked", N_("Help asked for")
    LATE = "help.late", N_("Reminded of an answer that is late")
    AGREED = "help.agreed", N_("Help agreed")
    OFFERED = "help.offered", N_("Help offered")
    TAKEN = "help.taken", N_("Offered help taken")
    QUESTIONED = "help.questioned", N_("Question asked before an answer")
    REPLIED = "help.replied", N_("Question answered")
    QUESTION_DROPPED = "help.question_dropped", N_("Question taken back")
    DECLINED = "help.declined", N_("Help declined")
    CALLED_OFF = "help.called_off", N_("Promised help called off")
    WITHDRAWN = "help.withdrawn", N_("Request for help withdrawn")
    DELIVERED = "help.delivered", N_("Help delivered")
    CORRECTED = "help.corrected", N_("What was delivered put right")
    RATED = "help.rated", N_("Help rated")
