"""What follows when the first or the last day of a cohort moves."""

from datetime import date, datetime, timedelta
from uuid import UUID

from portal.core.errors import Mistake
from portal.core.wording import N_, Sentence
from portal.models import Actor, Cohort, CohortState, Participation
from portal.platform import mail
from portal.platform.cluster import today
from portal.programmes.mails import cohorts as letters
from portal.programmes.mails import decisions as decision_letters
from portal.programmes.queries import cohorts as queries
from portal.programmes.queries import milestone_templates as template_queries
from portal.programmes.queries.applications import applicants_to_notify
from portal.programmes.queries.cohort_companies import people_to_notify
from portal.programmes.queries.offers import open_offers_of
from portal.programmes.service import figure_requests, milestones

PAST = N_(
    "The milestone “%(title)s” would have been due on %(day)s. Choose a later first day, or move or"
    " drop the milestone first."
)


def move_figure_requests(
    cohort: Cohort, first_before: date, last_before: date, *, actor: Actor, now: datetime
) -> None:
    """Let what was asked about the start and the end of a cohort follow its new days."""
    is_to_begin = cohort.state is CohortState.PLANNED or cohort.starts_on > today(now=now)
    if is_to_begin and cohort.starts_on > first_before:
        figure_requests.withdraw_early_starts(cohort, actor=actor, now=now)
    if cohort.ends_on > last_before:
        for participation in queries.companies_asked_for_final_figures(cohort):
            figure_requests.count_as_during(participation, actor=actor, now=now)
    elif cohort.ends_on < last_before:
        present = (Participation.cohort_id == cohort.id, Participation.left_on.is_(None))
        figure_requests.count_as_end(cohort.ends_on, *present)


def move_start(cohort: Cohort, before: date, *, now: datetime) -> None:
    """Let milestones follow a new first day, and tell who has a place or is offered one.

    From one past day to another, it is only a correction of the record.
    """
    if cohort.starts_on == before or max(cohort.starts_on, before) < today(now=now):
        return
    moved = move_milestones(cohort, before, now=now)
    companies = queries.present_companies(cohort)
    people = people_to_notify(companies, now=now)
    for company in companies:
        readers, follow = people[company.id], company.id in moved
        mail.queue(*letters.start_moved(company, readers, before=before, with_milestones=follow))
    for offer in open_offers_of(cohort):
        applicants = applicants_to_notify(offer.application, now=now)
        mail.queue(*decision_letters.start_moved(offer, applicants, before=before))


def move_milestones(cohort: Cohort, first_before: date, *, now: datetime) -> set[UUID]:
    """Count the programme's open milestones from the new first day; return whose moved.

    Raises Mistake if one would be past, as with a mistyped year.
    """
    moved, day = set(), today(now=now)
    for template in template_queries.templates(cohort.programme_id):
        before = first_before + timedelta(days=template.days_after)
        due = template_queries.day_of(template, cohort)
        if before < day and (due < day or cohort.state is not CohortState.PLANNED):
            continue
        for milestone in template_queries.lock_open_milestones(template, cohort, due_on=before):
            if due < day and milestone.participation.left_on:  # nobody can move or drop it
                continue
            if due < day:
                raise Mistake("starts_on", Sentence(PAST, {"title": template.title, "day": due}))
            milestone.due_on = milestone.original_due_on = due
            milestones.remind_anew(milestone, now=now)
            moved.add(milestone.participation_id)
    return moved
