"""What the site's deeds are called in a timeline."""

from portal.core.wording import N_
from portal.platform.audit import AuditAction


class SiteAction(AuditAction):
    """What people do to the portal itself."""

    SET_UP = "cluster.set_up", N_("Opened the portal")
    CLUSTER_CHANGED = "cluster.changed", N_("Changed the cluster’s details")
    PAGE_EDITED = "page.edited", N_("Published a new text")
    JOB_RETRIED = "job.retried", N_("Asked for failed work to be tried again")
    JOBS_RETRIED = "cluster.jobs_retried", N_("Asked for all failed work to be tried again")
    LETTER_DISCARDED = "job.discarded", N_("Discarded an e-mail that could not be sent")
    LETTERS_DISCARDED = "cluster.jobs_discarded", N_("Discarded all e-mails that could not be sent")
    LANGUAGE_CHOSEN = "person.language_chosen", N_("Chose another language")
