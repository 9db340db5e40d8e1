"""Who could follow a company, with what they share and the time that they have."""

from collections.abc import Sequence
from datetime import datetime

from portal.models import Participation
from portal.platform.cluster import today
from portal.programmes.queries.mentors import commitments, mentors_for
from portal.programmes.rules.mentors import Candidate, candidate, free_hours


def candidates(participation: Participation, *, now: datetime) -> Sequence[Candidate]:
    """Return the mentors who could follow a company, by name."""
    organisation, agreed = participation.organisation, commitments()
    trades, first = {tag.id for tag in organisation.tags}, today(now=now)
    last = participation.cohort.ends_on
    matches = []
    for mentor in mentors_for(participation, now=now):
        free = free_hours(mentor, agreed[mentor.id], first=first, last=last)
        hours = 0 if mentor.is_away(first) else free
        matches.append(candidate(mentor, trades, organisation.sought, hours=hours))
    return matches
