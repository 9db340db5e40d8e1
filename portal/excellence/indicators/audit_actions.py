"""Audit actions about indicators."""

from portal.core.wording import N_
from portal.platform.audit import AuditAction


class IndicatorAction(AuditAction):
    """Audit actions about sets of indicators, documents that prove them, and the office."""

    SET_BROUGHT = "indicator_set.brought", N_("New set of indicators")
    SET_REMOVED = "indicator_set.removed", N_("Set of indicators thrown away")
    EDITED = "indicator.edited", N_("Aim of an indicator changed")
    DOCUMENT_ADDED = "evidence.added", N_("Document for the label added")
    DOCUMENT_EDITED = "evidence.edited", N_("Document for the label changed")
    DOCUMENT_REMOVED = "evidence.removed", N_("Document for the label removed")
    POST_ADDED = "office.post_added", N_("Post in the office entered")
    POST_EDITED = "office.post_edited", N_("Post in the office changed")
    POST_REMOVED = "office.post_removed", N_("Post in the office taken out")
    TRAINING_ADDED = "office.training_added", N_("Training in the office noted")
    TRAINING_REMOVED = "office.training_removed", N_("Training in the office taken out")
    FOUNDED = "office.founded", N_("Founding day of the cluster management entered")
