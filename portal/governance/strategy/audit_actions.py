"""Audit actions about the strategy and consultations."""

from portal.core.wording import N_
from portal.platform.audit import AuditAction


class StrategyAuditAction(AuditAction):
    """Audit actions of a version of the strategy, of its actions and its reviews."""

    BEGUN = "strategy.begun", N_("Version of the strategy begun")
    EDITED = "strategy.edited", N_("Strategy changed")
    PROPOSED = "strategy.proposed", N_("Draft given to be read")
    TAKEN_BACK = "strategy.taken_back", N_("Draft taken back")
    DISCARDED = "strategy.discarded", N_("Draft of the strategy thrown away")
    ADOPTED = "strategy.adopted", N_("Strategy adopted")
    REPLACED = "strategy.replaced", N_("Replaced by a later version")
    MISTAKEN = "strategy.mistaken", N_("Recorded by mistake that it was adopted")
    RESTORED = "strategy.restored", N_("In force again")
    SHARED = "strategy.shared", N_("Readers of the strategy changed")
    UPDATED = "strategy_action.updated", N_("Progress on an action reported")
    UPDATE_REMOVED = "strategy_action.update_removed", N_("State of an action taken back")
    HANDED_OVER = "strategy_action.handed_over", N_("Somebody else answers for the action")
    REVIEWED = "strategy.reviewed", N_("Review of a year written")


class ConsultationAuditAction(AuditAction):
    """Audit actions of a consultation, from its draft to what became of each thought."""

    MADE = "consultation.made", N_("Consultation drafted")
    EDITED = "consultation.edited", N_("Consultation changed")
    DISCARDED = "consultation.discarded", N_("Draft of a consultation thrown away")
    PUBLISHED = "consultation.published", N_("Consultation published")
    CALLED_BACK = "consultation.called_back", N_("Consultation taken back")
    DRAFTED = "consultation.drafted", N_("Answer to a consultation kept as a draft")
    SENT = "consultation.sent", N_("Consultation answered")
    UNSENT = "consultation.unsent", N_("Answer to a consultation taken back")
    UNNAMED = "consultation.unnamed", N_("Name taken off an answer to a consultation")
    WITHDRAWN = "consultation.withdrawn", N_("Thought withdrawn from a consultation")
    HANDLED = "consultation.handled", N_("What became of thoughts written")
    ANSWERED = "consultation.answered", N_("What became of a consultation published")
