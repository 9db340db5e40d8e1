"""What follows when the first or the last day of a cohort moves, or those of a company in it."""

from datetime import date, datetime, timedelta
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Actor, Cohort, CohortState, FigureMoment, Participation
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.language import in_both
from portal.platform.locks import lock
from portal.platform.versions import require_version
from portal.programmes import policy
from portal.programmes.audit_actions import CohortAction
from portal.programmes.mails import cohorts as letters, decisions as decision_letters
from portal.programmes.queries import cohorts as queries, milestone_templates as template_queries
from portal.programmes.queries.applications import applicants_to_notify
from portal.programmes.queries.cohort_companies import people_to_notify
from portal.programmes.queries.figure_requests import earlier_requests, withdrawn_request
from portal.programmes.queries.offers import open_offers_of
from portal.programmes.rules import cohorts as rules, figure_times as times
from portal.programmes.service import figure_requests, milestones

FROM_TO = N_("%(first)s to %(last)s")
INSTEAD = N_("%(days)s instead of %(before)s")
NOT_BETWEEN = N_("Choose a day from %(first)s to %(last)s.")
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
    if not is_new_start(cohort, before, now=now):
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


def is_new_start(cohort: Cohort, before: date, *, now: datetime) -> bool:
    """Tell whether the first day has moved, other than from one past day to another."""
    return cohort.starts_on != before and max(cohort.starts_on, before) >= today(now=now)


def announce_end(cohort: Cohort, first_before: date, last_before: date, *, now: datetime) -> None:
    """Tell of a new last day that is to come, unless the letter about the first day names it."""
    is_news = cohort.ends_on != last_before and cohort.ends_on >= today(now=now)
    if not is_news or is_new_start(cohort, first_before, now=now):
        return
    companies = queries.present_companies(cohort)
    people = people_to_notify(companies, now=now)
    for company in companies:
        mail.queue(*letters.end_moved(company, people[company.id], before=last_before))
    for offer in open_offers_of(cohort):
        applicants = applicants_to_notify(offer.application, now=now)
        mail.queue(*decision_letters.end_moved(offer, applicants, before=last_before))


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


def move_company_days(
    cohort: Cohort, first_before: date, last_before: date, *, now: datetime
) -> None:
    """Let the days that companies got from a cohort that was entered afterwards follow its own."""
    if min(cohort.ends_on, last_before) >= today(now=cohort.created_at):
        return
    starts_on, ends_on = (min(day, today(now=now)) for day in (cohort.starts_on, cohort.ends_on))
    places = select(Participation).filter_by(cohort_id=cohort.id).order_by(Participation.id)
    for place in db.session.scalars(places).all():
        first = starts_on if place.joined_on == first_before else place.joined_on
        last = ends_on if place.left_on == last_before else place.left_on
        if last is None or first <= last:
            place.joined_on, place.left_on = first, last


def correct_days(
    place: Participation,
    first: date,
    last: date | None,
    *,
    version: int | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Correct from when to when a company takes part. What it told and was given keeps its days.

    One that is still there has no last day.
    """
    if not policy.guides_company(actor, place):
        raise NotAllowed
    lock(place)
    day, last = today(now=now), place.left_on and (last or place.left_on)
    if reason := rules.without_days(place, today=day):
        raise Refused(reason)
    if (first, last) == (place.first_on, place.left_on):
        return
    if version is not None:
        theirs = {"joined_on": place.first_on, "left_on": place.left_on}
        require_version(place, version, theirs=theirs)
    latest = max(min(day, place.cohort.ends_on), place.left_on or place.first_on)
    if last and last < place.first_on and first in {place.first_on, place.joined_on}:
        first = place.joined_on  # it withdrew before the cohort began
    else:
        require_between("joined_on", first, (place.cohort.starts_on, latest))
    if last:
        require_between("left_on", last, (first, latest))
    days = {"days": write_days(first, last), "before": write_days(place.first_on, place.left_on)}
    place.joined_on, place.left_on = first, last
    details = audit.in_both("part", in_both(Sentence(INSTEAD, days)))
    about = AuditContext(organisation_id=place.organisation_id, details=details)
    audit.record(CohortAction.DAYS_CORRECTED, place, actor=actor, now=now, about=about)
    if last:
        move_end(place, last, actor=actor, now=now)


def move_end(place: Participation, last: date, *, actor: Actor, now: datetime) -> None:
    """Let a company's figures of the end be about its last day, while that can still be asked."""
    earlier = earlier_requests(place)
    is_gone = any(each.fate in times.OVER for each in earlier)
    if not is_gone and last > today(now=now) - times.STILL_ASKED:
        ends = [each.as_of for each in earlier if each.moment is FigureMoment.END]
        # A day that is put back gets its own request again, however near the one that stood in.
        close_enough = timedelta() if withdrawn_request(place, last) else times.ANSWER_WITHIN
        if ends and ends[-1] < last - close_enough:
            figure_requests.count_as_during(place, actor=actor, now=now)
            return
        figure_requests.withdraw_after(last + times.ANSWER_WITHIN, place, actor=actor, now=now)
    figure_requests.count_as_end(last, Participation.id == place.id)


def require_between(field: str, day: date, limits: tuple[date, date]) -> None:
    """Raise Mistake at a field whose day lies outside two others."""
    first, last = limits
    if not first <= day <= last:
        raise Mistake(field, Sentence(NOT_BETWEEN, {"first": first, "last": last}))


def write_days(first: date, last: date | None) -> Sentence | date:
    """Return a company's days as a timeline tells of them."""
    return Sentence(FROM_TO, {"first": first, "last": last}) if last else first
