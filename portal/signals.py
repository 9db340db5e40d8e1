"""Which room does something when a signal of another is sent."""

from collections.abc import Callable
from typing import Any

from portal.aid.service import schemes
from portal.events.service import place_owners
from portal.excellence.indicators.service import first_set
from portal.governance.bodies.service import departures
from portal.governance.meetings.service import meetings
from portal.governance.votes.service import deputies
from portal.initiatives.service import initiatives
from portal.members.memberships.service import benefits
from portal.members.organisations.service import successions
from portal.platform import signals
from portal.programmes.service import (
    cohort_endings,
    cohorts,
    figure_dictionary,
    figure_requests,
    mentors,
    withdrawal,
)

RECEIVERS: tuple[tuple[list[Any], Callable[..., None]], ...] = (
    (signals.ACCOUNT_ENDED, departures.end_with_account),
    (signals.ACCOUNT_ENDED, mentors.end_with_account),
    (signals.ACCOUNT_ENDED, place_owners.end_with_account),
    (signals.ADDRESS_PROVEN, place_owners.claim_places),
    (signals.ADDRESS_UNREACHABLE, successions.on_unreachable),
    (signals.AFFILIATION_ENDED, place_owners.give_up_places),
    (signals.AFFILIATION_ENDED, cohorts.release_tasks),
    (signals.AFFILIATION_ENDED, figure_requests.release_contact),
    (signals.AFFILIATION_ENDED, initiatives.end_people_of),
    (signals.AFFILIATION_ENDED, departures.end_with_affiliation),
    (signals.AFFILIATION_ENDED, deputies.release_with_affiliation),
    (signals.CLUSTER_FOUNDED, schemes.write_first_schemes),
    (signals.CLUSTER_FOUNDED, figure_dictionary.write_first_figures),
    (signals.CLUSTER_FOUNDED, first_set.write_first_set),
    (signals.HELP_GIVEN, benefits.record_help),
    (signals.ORGANISATION_MERGED, cohort_endings.end_places_of_duplicate),
    (signals.ORGANISATION_MERGED, withdrawal.end_applications_of_duplicate),
    (signals.SEAT_GIVEN, meetings.call_newcomer),
)


def init_app() -> None:
    """Connect the rooms."""
    for signal, receiver in RECEIVERS:
        signals.connect(signal, receiver)
