"""The order of locks in this room: applications by id, a decision or an offer, the cohort, aid.

Participations come by id before their cohort, and before a mentor and what the mentor does.
The company comes before all of them.
"""

from portal.core.errors import Refused
from portal.models import Participation
from portal.platform.locks import lock
from portal.programmes.rules.cohorts import not_in_cohort


def require_in_cohort(participation: Participation) -> None:
    """Keep a company from leaving its cohort meanwhile, and refuse one that has left."""
    lock(participation, shared=True)
    if reason := not_in_cohort(participation):
        raise Refused(reason)
