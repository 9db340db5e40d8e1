"""Audit actions about applications, memberships and the two-person rule."""

from portal.core.wording import N_
from portal.platform.audit import AuditAction


class AgreementAction(AuditAction):
    """Audit actions about the two-person rule."""

    CHANGED = "decided_by_two.changed", N_("Changed what two people have to agree on")


class MembershipAction(AuditAction):
    """Audit actions about benefits, exclusions, tier requests and renewals."""

    TERMS_CHANGED = "membership_terms.changed", N_("Changed the terms of membership")
    #: Found in older audit lines only.
    ASKED = "membership.asked", N_("Asked about the membership")
    REQUEST_SENT = "tier_request.sent", N_("Asked for another year or another kind of membership")
    REQUEST_FIRST = "tier_request.first_approved", N_("Agreed as the first of two")
    REQUEST_GRANTED = "tier_request.granted", N_("Agreed to what the member asked for")
    REQUEST_DECLINED = "tier_request.declined", N_("Declined what the member asked for")
    REQUEST_WITHDRAWN = "tier_request.withdrawn", N_("Took back what was asked for")
    EXCLUSION_PROPOSED = "exclusion.proposed", N_("Proposed to exclude the member")
    EXCLUSION_DECIDED = "exclusion.decided", N_("Excluded the member")
    EXCLUSION_DROPPED = "exclusion.dropped", N_("Dropped the exclusion")

    BENEFIT_ADDED = "benefit.added", N_("Added a benefit")
    BENEFIT_CHANGED = "benefit.changed", N_("Changed a benefit")
    BENEFIT_USED = "benefit.used", N_("Noted that a benefit was used")
    BENEFIT_TAKEN_BACK = "benefit.taken_back", N_("Took back that a benefit was used")

    FELL_DUE = "membership.fell_due", N_("Renewal fell due")
    LAPSED = "membership.lapsed", N_("The membership lapsed")
    COUNTS_AGAIN = "membership.counts_again", N_("The membership counts again")
    IS_OVER = "membership.is_over", N_("The membership is over")

    RENEWALS_BEGUN = "renewal_run.begun", N_("Began a run of renewals")
    RENEWALS_STARTED = "renewal_run.started", N_("Started a run of renewals")
    RENEWALS_STOPPED = "renewal_run.stopped", N_("Stopped a run of renewals")
    RENEWALS_FINISHED = "renewal_run.finished", N_("Finished a run of renewals")
    RENEWALS_DISCARDED = "renewal_run.discarded", N_("Threw a run of renewals away")
    LEFT_OUT = "renewal_line.left_out", N_("Left a member out of a run of renewals")
    TAKEN_IN = "renewal_line.taken_in", N_("Took a member into a run of renewals again")


class MembershipApplicationAction(AuditAction):
    """Audit actions about applications for membership, and prices."""

    PRICE_ADDED = "tier_price.added", N_("Set a price")
    PRICE_ENDED = "tier_price.ended", N_("Let a price end")
    PRICE_TAKEN_AWAY = "tier_price.taken_away", N_("Took away a price that had not begun")
    PROMISED = "joining_terms.changed", N_("Changed what is promised to new members")

    BEGUN = "joining.begun", N_("Began an application for membership")
    WRITTEN = "joining.written", N_("Changed the draft of the application")
    SUBMITTED = "joining.submitted", N_("Applied for membership")
    ASSIGNED = "joining.assigned", N_("Gave the application to a colleague")
    ASKED = "joining.asked", N_("Asked a question about the application")
    REMINDED = "joining.reminded", N_("Reminded of the question")
    ANSWERED = "joining.answered", N_("Answered the question about the application")
    DEFERRED = "joining.deferred", N_("Put the application off")
    RESUMED = "joining.resumed", N_("Took the application up again")
    FIRST_APPROVED = (
        "joining.first_approved",
        N_("Approved the application, as the first of two"),
    )
    APPROVED = "joining.approved", N_("Approved the application")
    DECLINED = "joining.declined", N_("Declined the application")
    WITHDRAWN = "joining.withdrawn", N_("Withdrew the application")
    SUPERSEDED = "joining.superseded", N_("Closed the application: the organisation is a member")
    LAPSED = "joining.lapsed", N_("Nobody answered the question in time")
