"""Audit actions about votes. No line tells what somebody chose."""

from portal.core.wording import N_
from portal.platform.audit import AuditAction


class BallotAction(AuditAction):
    """Audit actions of a vote, from its draft until it is certified."""

    MADE = "ballot.made", N_("Vote prepared")
    EDITED = "ballot.edited", N_("Vote changed")
    CANDIDATE_ADDED = "ballot.candidate_added", N_("Candidate added")
    CANDIDATE_REMOVED = "ballot.candidate_removed", N_("Candidate taken off")
    SCHEDULED = "ballot.scheduled", N_("Vote announced")
    REVISED = "ballot.revised", N_("Vote made a draft again")
    OPENED = "ballot.opened", N_("Vote opened")
    DEPUTY_NAMED = "ballot.deputy_named", N_("Deputy named for a vote")
    DEPUTY_REMOVED = "ballot.deputy_removed", N_("Deputy for a vote taken off")
    CAST = "ballot.cast", N_("Voted")
    CLOSED = "ballot.closed", N_("Vote closed")
    COUNTED = "ballot.counted", N_("Counts of a secret vote entered")
    LOTS_DRAWN = "ballot.lots_drawn", N_("Lots drawn")
    FIRST_CERTIFIED = "ballot.first_certified", N_("Protocol certified by the first person")
    CERTIFIED = "ballot.certified", N_("Protocol certified")
    CANCELLED = "ballot.cancelled", N_("Vote cancelled")
