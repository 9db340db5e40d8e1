"""Who could follow a company, with what they share and the time that they have."""

from collections.abc import Sequence
from datetime import datetime

from portal.models import Participation
from portal.platform.cluster import today
from portal.programmes.queries.mentors import loads, mentors_for
from portal.programmes.rules.mentors import Candidate, candidate, hours_that_fit


def candidates(participation: Participation, *, now: datetime) -> Sequence[Candidate]:
    """Return the mentors who could follow a company, by name."""
    organisation, busy = participation.organisation, loads(now=now)
    trades, first = {tag.id for tag in organisation.tags}, today(now=now)
    last = participation.cohort.ends_on
    matches = []
    for mentor in mentors_for(participation, now=now):
        free = mentor.hours_a_month - busy[mentor.id].agreed
        hours = 0 if mentor.is_away(first) else hours_that_fit(free, first=first, last=last)
        matches.append(candidate(mentor, trades, organisation.sought, hours=hours))
    return matches
