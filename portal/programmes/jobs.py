"""Background jobs of the programmes."""

from datetime import timedelta
from typing import TypeVar
from uuid import UUID

from portal.core import clock
from portal.core.errors import require_found
from portal.extensions import db
from portal.models import PORTAL, Application, Participation
from portal.platform import jobs
from portal.platform.database import transaction
from portal.programmes.queries import (
    applications as application_queries,
    figure_requests as figure_queries,
    milestones as milestone_queries,
    offers as offer_queries,
    owed_figures,
    owed_reviews,
    register_lookups,
    reviews as review_queries,
)
from portal.programmes.service import (
    applications,
    assignment,
    corrections,
    figure_requests,
    funder_reports,
    milestones,
    offers,
)

T = TypeVar("T")


@jobs.job("applications.remind", every=timedelta(minutes=10))
def remind_of_drafts() -> None:
    """Remind of drafts whose deadline comes near."""
    now = clock.now()
    with transaction(writing=False):
        due = application_queries.drafts_to_remind(now=now)
    find = application_queries.any_application
    jobs.for_each(due, lambda id: applications.remind_of_deadline(find(id), actor=PORTAL, now=now))


@jobs.job("corrections.remind", every=timedelta(minutes=10))
def remind_of_corrections() -> None:
    """Remind of answers that were changed after sending and are not sent, while there is time."""
    now = clock.now()
    with transaction(writing=False):
        due = application_queries.corrections_to_remind(now=now)
    find = application_queries.any_application
    jobs.for_each(due, lambda id: corrections.remind_of_correction(find(id), actor=PORTAL, now=now))


@jobs.job("applications.lapse", every=timedelta(minutes=1))
def lapse_drafts() -> None:
    """Let drafts lapse whose deadline and grace period have passed."""
    now = clock.now()
    with transaction(writing=False):
        due = application_queries.drafts_to_lapse(now=now)
    find = application_queries.any_application
    jobs.for_each(due, lambda id: applications.lapse_application(find(id), actor=PORTAL, now=now))


@jobs.job("offers.remind", every=timedelta(minutes=10))
def remind_of_offers() -> None:
    """Remind of offers that end soon."""
    now = clock.now()
    with transaction(writing=False):
        due = offer_queries.offers_to_remind(now=now)
    find = offer_queries.any_offer
    jobs.for_each(due, lambda id: offers.remind_of_offer(find(id), actor=PORTAL, now=now))


@jobs.job("offers.lapse", every=timedelta(minutes=1))
def lapse_offers() -> None:
    """End offers whose time is up, so that their places are free."""
    now = clock.now()
    with transaction(writing=False):
        due = offer_queries.offers_to_lapse(now=now)
    find = offer_queries.any_offer
    jobs.for_each(due, lambda id: offers.lapse_offer(find(id), actor=PORTAL, now=now))


@jobs.job("reviews.remind", every=timedelta(minutes=30))
def remind_of_reviews() -> None:
    """Remind reviewers of what is due soon."""
    now = clock.now()
    with transaction(writing=False):
        due = owed_reviews.reviewers_to_remind(now=now, within=owed_reviews.REMINDERS[-1][1])
    find = review_queries.any_reviewer
    jobs.for_each(due, lambda id: assignment.remind_reviewer(find(id), now=now))


@jobs.job("milestones.remind", every=timedelta(hours=1))
def remind_of_milestones() -> None:
    """Remind of milestones whose day is near."""
    now = clock.now()
    with transaction(writing=False):
        due = milestone_queries.milestones_to_remind(now=now)
    find = milestone_queries.any_milestone
    jobs.for_each(due, lambda id: milestones.remind_of_milestone(find(id), actor=PORTAL, now=now))


@jobs.job("milestones.miss", every=timedelta(hours=1))
def miss_milestones() -> None:
    """Count as missed what nobody handed in within a week after its day."""
    now = clock.now()
    with transaction(writing=False):
        due = milestone_queries.milestones_to_miss(now=now)
    find = milestone_queries.any_milestone
    jobs.for_each(due, lambda id: milestones.miss_milestone(find(id), actor=PORTAL, now=now))


@jobs.job(funder_reports.MAKE)
def make_report(report: str) -> None:
    """Make a report to a funder, a section in each transaction."""
    now, id = clock.now(), UUID(report)
    for number in range(funder_reports.STEPS - 1):
        with transaction():
            funder_reports.make_step(id, number, now=now)
    with transaction():
        funder_reports.finish_report(id, now=now)


@jobs.job("figures.ask", every=timedelta(hours=1))
def ask_for_figures() -> None:
    """Ask companies for their figures whose day has come."""
    now = clock.now()
    with transaction(writing=False):
        companies = figure_queries.participations_to_ask(now=now)
        applicants = figure_queries.applications_to_ask(now=now)
    jobs.for_each_of(
        (
            companies,
            lambda id: figure_requests.ask_participant(find_row(Participation, id), now=now),
        ),
        (applicants, lambda id: figure_requests.ask_applicant(find_row(Application, id), now=now)),
    )


@jobs.job("figures.remind", every=timedelta(hours=1))
def remind_of_figures() -> None:
    """Remind companies of their figures, and cohort managers of who answers no reminder."""
    now = clock.now()
    with transaction(writing=False):
        due = owed_figures.requests_to_remind(now=now)
        silent = owed_figures.requests_to_call(now=now)
    find = figure_queries.any_request
    jobs.for_each_of(
        (due, lambda id: figure_requests.remind_company(find(id), now=now)),
        (silent, lambda id: figure_requests.ask_for_call_if_silent(find(id), now=now)),
    )


@jobs.job("figures.look_up", every=timedelta(hours=12))
def look_figures_up() -> None:
    """Take what registers know of companies that do not answer."""
    now = clock.now()
    with transaction(writing=False):
        silent = register_lookups.requests_to_look_up(now=now)
    find = figure_queries.any_request
    jobs.for_each(silent, lambda id: figure_requests.look_up(find(id), now=now))


def find_row(model: type[T], id: UUID) -> T:
    """Return a row without a permission check, for jobs."""
    return require_found(db.session.get(model, id))
