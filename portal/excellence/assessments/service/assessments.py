"""The life of an assessment: begun, its visit planned, perhaps given up."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta

from sqlalchemy import delete

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.excellence.assessments import mails, policy, rules
from portal.excellence.assessments.audit_actions import AssessmentAction
from portal.excellence.assessments.queries import assessments as queries
from portal.excellence.assessments.service.copied_documents import CopiedDocument, save_copies
from portal.excellence.assessments.service.preparation import PAST
from portal.excellence.assessments.service.reminders import FREEZE
from portal.excellence.assessments.workflow import ASSESSMENT
from portal.excellence.indicators.service.plans import successors
from portal.extensions import db
from portal.models import (
    Actor,
    Assessment,
    AssessmentScore,
    Reminder,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.platform.versions import require_version

LONGEST_VISIT = timedelta(days=14)

NO_SET = Sentence(N_("There are no indicators yet. Enter them first."))
BACKWARDS = Sentence(N_("The last day must not come before the first."))
TOO_LONG = Sentence(N_("A visit lasts at most 14 days."))


def begin_assessment(
    copies: Sequence[CopiedDocument] = (), *, actor: Actor, now: datetime
) -> Assessment:
    """Begin to get ready with the indicators in force; while one is under way, that is it.

    What was said and shown in one that was given up goes on in it, `copies` of its documents too.
    """
    if not policy.membership_staff(actor):
        raise NotAllowed
    if under_way := queries.under_way():
        return under_way
    in_force = queries.set_in_force(rules.own_day(now))
    if in_force is None:
        raise Refused(NO_SET)
    earlier = queries.last_given_up()
    assessment = Assessment(indicator_set=in_force, created_at=now)
    db.session.add(assessment)
    for indicator in in_force.indicators:
        db.session.add(AssessmentScore(assessment=assessment, indicator=indicator, created_at=now))
    save_copies(assessment, copies, now=now)
    if earlier:
        hand_on(earlier, assessment)
    audit.record(AssessmentAction.BEGUN, assessment, actor=actor, now=now)
    return assessment


def hand_on(earlier: Assessment, assessment: Assessment) -> None:
    """Carry the scores, notes and open tasks of the same indicators over to a new assessment."""
    goes_on = successors(earlier.indicator_set, assessment.indicator_set)
    earlier_scores = {goes_on.get(score.indicator_id): score for score in queries.scores(earlier)}
    for score in queries.scores(assessment):
        if before := earlier_scores.get(score.indicator):
            score.own_note = before.own_note
            if earlier.indicator_set.most_points == assessment.indicator_set.most_points:
                score.own_points = before.own_points
    for task in queries.tasks(earlier):
        if task.done_at is None and task.indicator and task.indicator.id in goes_on:
            task.assessment, task.indicator = assessment, goes_on[task.indicator.id]


def give_up(assessment: Assessment, reason: str, *, actor: Actor, now: datetime) -> None:
    """Give up an assessment that was begun, and tell its experts. All of it stays to be read."""
    lock(assessment)
    with db.session.no_autoflush:  # the row is whole again only with its reason
        step = ASSESSMENT.make("give_up", assessment, actor=actor, now=now)
        assessment.reason = reason
    about = AuditContext(step=step, note=reason)
    audit.record(AssessmentAction.GIVEN_UP, assessment, actor=actor, now=now, about=about)
    have_visited = rules.not_over(assessment, now=now) is None
    letter = mails.part_ended if have_visited else mails.assessment_abandoned
    mail.queue(*(letter(each) for each in queries.experts(assessment) if rules.gets_letters(each)))


def plan_visit(
    assessment: Assessment,
    first: date,
    last: date,
    *,
    version: int | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Say when the experts come, also to them. They see the evidence until their last day ends."""
    if not policy.prepares_assessment(actor, assessment):
        raise NotAllowed
    lock(assessment)
    if reason := rules.not_under_way(assessment):
        raise Refused(reason)
    require_possible_days(first, last, now=now)
    planned = rules.visit_days(assessment)
    is_new = planned != (first, last)
    if is_new and version is not None:
        require_version(assessment, version, theirs={"first": planned[0], "last": planned[1]})
    assessment.visit_starts_at = rules.midnight(first)
    assessment.visit_ends_at = rules.midnight(last + timedelta(days=1))
    is_outdated = is_new and rules.is_old(assessment, now=now)
    if is_outdated or rules.not_freezable(assessment, now=now):  # the reminder is sent again
        remind = Reminder.subject_id == assessment.id, Reminder.rule == FREEZE
        db.session.execute(delete(Reminder).where(*remind))
    audit.record(AssessmentAction.VISIT_PLANNED, assessment, actor=actor, now=now)
    if is_new:
        experts = filter(rules.gets_letters, queries.experts(assessment))
        mail.queue(*map(mails.visit_planned, experts))


def require_possible_days(first: date, last: date, *, now: datetime) -> None:
    """Refuse a visit that runs backwards, lasts too long, or is over."""
    if last < first:
        raise Mistake("last", BACKWARDS)
    if last - first >= LONGEST_VISIT:
        raise Mistake("last", TOO_LONG)
    if last < rules.own_day(now):
        raise Mistake("last", PAST)
