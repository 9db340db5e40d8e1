"""Which room does something when a signal of another is sent."""

from portal.aid.service import schemes
from portal.core.hooks import hook_into
from portal.events.service import place_owners
from portal.excellence.indicators.service import first_set
from portal.governance.bodies.service import departures
from portal.governance.meetings.service import meetings
from portal.governance.votes.service import deputies
from portal.initiatives.service import initiatives
from portal.members.memberships.service import benefits
from portal.members.organisations.service import company_records, successions
from portal.news.service import articles
from portal.platform import signals
from portal.programmes.service import (
    cohort_endings,
    cohort_sessions,
    cohorts,
    figure_dictionary,
    figure_requests,
    figures,
    funder_reports,
    mentor_sessions,
    mentors,
    withdrawal,
)


def init_app() -> None:
    """Connect the rooms. Receivers are called in this order."""
    hook_into(
        signals.ACCOUNT_ENDED,
        departures.end_with_account,
        mentors.end_with_account,
        place_owners.end_with_account,
    )
    hook_into(signals.ADDRESS_PROVEN, place_owners.claim_places)
    hook_into(signals.ADDRESS_REMOVED, figure_requests.release_address)
    hook_into(signals.ADDRESS_UNREACHABLE, successions.on_unreachable)
    hook_into(
        signals.AFFILIATION_ENDED,
        place_owners.give_up_places,
        cohorts.release_tasks,
        figure_requests.release_contact,
        initiatives.end_people_of,
        departures.end_with_affiliation,
    )
    hook_into(
        signals.CLUSTER_FOUNDED,
        schemes.write_first_schemes,
        figure_dictionary.write_first_figures,
        first_set.write_first_set,
    )
    hook_into(signals.HELP_GIVEN, benefits.record_help)
    hook_into(
        signals.ORGANISATION_MERGED,
        cohort_endings.end_places_of_duplicate,
        withdrawal.end_applications_of_duplicate,
        figures.end_consents_of_duplicate,
        articles.note_merge,
        cohorts.end_waits_of_survivor,
        initiatives.continue_contracts_of_survivor,
        departures.ask_survivor_for_successors,
    )
    hook_into(
        signals.ORGANISATION_RENAMED, company_records.follow_rename, place_owners.follow_rename
    )
    hook_into(signals.OUTSIDE_DEPUTIES_ENDED, deputies.release_outsiders)
    hook_into(signals.REPORT_LISTS_EXPIRED, funder_reports.freeze_disclosure)
    hook_into(signals.ROLE_CHANGED_QUIETLY, deputies.release_quietly)
    hook_into(
        signals.ROLES_CHANGING,
        mentor_sessions.booked_times_follow,
        cohort_sessions.calendars_follow_roles,
        deputies.deputies_follow_roles,
    )
    hook_into(signals.SEAT_GIVEN, meetings.call_newcomer)
