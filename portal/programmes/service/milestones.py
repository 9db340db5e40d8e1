"""Milestones: planned and handed in by companies, judged by staff, marked as missed by a job."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import date, datetime, timedelta
from uuid import UUID

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.core.workflow import Step
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    Milestone,
    MilestoneState,
    Participation,
    Person,
    Reminder,
)
from portal.platform import audit, language, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.organisations import is_affiliated, people_of
from portal.platform.reminders import was_reminded
from portal.platform.versions import require_version, short_hash
from portal.programmes import policy
from portal.programmes.audit_actions import CohortAction
from portal.programmes.mails import cohorts as letters
from portal.programmes.queries import milestones as queries
from portal.programmes.queries.cohorts import company_to_notify
from portal.programmes.queries.programmes import responsible_staff
from portal.programmes.rules import cohorts as cohort_rules
from portal.programmes.service.deadlines import forget_reminder
from portal.programmes.workflow import MILESTONE

NOT_OURS = Sentence(N_("Choose somebody who belongs to the company."))
TOO_EARLY = Sentence(N_("Choose a day that is not past."))
TOO_FAR = N_("That is over a year after the cohort’s last day, %(day)s. Check the year.")
WHY = Sentence(N_("Write what is missing, so that the company knows what to do."))
REWORDED = Sentence(N_("The milestone was changed since you opened this page. Read it once more."))
BEFORE = N_("Before: “%(title)s”, due on %(due)s")
#: The audit action of each move.
AUDIT_ACTIONS = {
    "start": CohortAction.MILESTONE_STARTED,
    "submit": CohortAction.MILESTONE_HANDED_IN,
    "achieve": CohortAction.MILESTONE_ACHIEVED,
    "return": CohortAction.MILESTONE_RETURNED,
    "miss": CohortAction.MILESTONE_MISSED,
    "judge_again": CohortAction.MILESTONE_REOPENED,
    "reopen": CohortAction.MILESTONE_REOPENED,
    "drop": CohortAction.MILESTONE_DROPPED,
}


@dataclass(frozen=True, kw_only=True)
class MilestoneWords:
    """What a company means to reach, by when, and who sees to it."""

    title: str
    due_on: date
    description: str = ""
    owner_id: UUID | None = None


def plan_milestone(
    participation: Participation, words: MilestoneWords, *, actor: Actor, now: datetime
) -> Milestone:
    """Plan a milestone of a company; one that is planned just so already is not planned twice.

    The day planned first is remembered when it moves.
    """
    if not policy.takes_part(actor, participation):
        raise NotAllowed
    lock(participation)
    same = queries.open_milestone(participation, **asdict(words))
    return same or add_milestone(participation, words, actor=actor, now=now)


def plan_and_announce(
    participation: Participation, words: MilestoneWords, *, actor: Actor, now: datetime
) -> None:
    """Plan one milestone, and tell the company unless it did so itself."""
    lock(participation)
    require_likely_day(participation, words.due_on, now=now)
    is_new = queries.open_milestone(participation, **asdict(words)) is None
    milestone = plan_milestone(participation, words, actor=actor, now=now)
    if is_new:
        announce_milestones([milestone], actor=actor, now=now)


def require_likely_day(participation: Participation, due_on: date, *, now: datetime) -> None:
    """Refuse a mistyped year: the milestone would bring no reminder and be in no report."""
    ends_on = participation.cohort.ends_on
    if due_on - max(ends_on, today(now=now)) > timedelta(days=366):
        raise Mistake("due_on", Sentence(TOO_FAR, {"day": ends_on}))


def announce_milestones(planned: Sequence[Milestone], *, actor: Actor, now: datetime) -> None:
    """Tell a company of new milestones with one owner; only that one if it planned them itself."""
    db.session.flush()
    if not actor.belongs_to(planned[0].participation.organisation_id):
        mail.queue(*letters.new_milestones(planned, people_to_notify(planned[0], now=now)))
        return
    for milestone in planned:
        notify_owner(milestone, actor=actor)


def notify_owner(milestone: Milestone, *, actor: Actor) -> None:
    """Write to whoever sees to a milestone from now on, unless they took it themselves."""
    if milestone.owner and milestone.owner_id != actor.id:
        mail.queue_to_notified(letters.owner_notice(milestone, milestone.owner))


def add_milestone(
    participation: Participation, words: MilestoneWords, *, actor: Actor, now: datetime
) -> Milestone:
    """Add a milestone to those of a company, for whoever may do so."""
    if reason := cohort_rules.not_in_cohort(participation):
        raise Refused(reason)
    require_own_person(words, participation, now=now)
    if words.due_on < today(now=now):
        raise Mistake("due_on", TOO_EARLY)
    milestone = Milestone(
        participation=participation, original_due_on=words.due_on, created_at=now, **asdict(words)
    )
    db.session.add(milestone)
    about = audit_context(milestone, actor=actor)
    audit.record(CohortAction.MILESTONE_PLANNED, milestone, actor=actor, now=now, about=about)
    return milestone


def edit_milestone(
    milestone: Milestone, words: MilestoneWords, *, version: int, actor: Actor, now: datetime
) -> None:
    """Reword a milestone or move its day, while it is not handed in."""
    if not policy.works_on_milestone(actor, milestone):
        raise NotAllowed
    lock(milestone)
    participation = milestone.participation
    if reason := cohort_rules.not_in_cohort(participation) or cohort_rules.not_editable(milestone):
        raise Refused(reason)
    theirs = {name: getattr(milestone, name) for name in asdict(words)}
    require_version(milestone, version, theirs=theirs | {"owner_id": str(milestone.owner_id or "")})
    require_own_person(words, participation, now=now, before=milestone.owner_id)
    if words.due_on != milestone.due_on:
        require_likely_day(participation, words.due_on, now=now)
        if words.due_on < today(now=now):
            raise Mistake("due_on", TOO_EARLY)
    details = {"from": milestone.due_on.isoformat(), "to": words.due_on.isoformat()}
    details |= earlier_words(milestone, words)
    former = milestone.description if milestone.description != words.description else ""
    before, owner_id = milestone.due_on, milestone.owner_id
    for name, value in asdict(words).items():
        setattr(milestone, name, value)
    remind_anew(milestone, now=now)
    db.session.flush()
    db.session.expire(milestone, ["owner"])
    if milestone.owner_id != owner_id:
        notify_owner(milestone, actor=actor)
    if milestone.due_on != before and not actor.belongs_to(participation.organisation_id):
        mail.queue(*letters.milestone_moved(milestone, people_to_notify(milestone, now=now)))
    about = audit_context(milestone, actor=actor, note=former, details=details)
    audit.record(CohortAction.MILESTONE_EDITED, milestone, actor=actor, now=now, about=about)


def earlier_words(milestone: Milestone, words: MilestoneWords) -> dict[str, str]:
    """Return the previous title and due date for the audit, in each language."""
    if (milestone.title, milestone.due_on) == (words.title, words.due_on):
        return {}
    sentence = Sentence(BEFORE, {"title": milestone.title, "due": milestone.due_on})
    details = {}
    for each in language.LANGUAGES:
        with language.in_language(each):
            details[f"part_{each}"] = language.translate_sentence(sentence)
    return details


def require_own_person(
    words: MilestoneWords,
    participation: Participation,
    *,
    now: datetime,
    before: UUID | None = None,
) -> None:
    """Require that a milestone belongs to somebody of the company, if to anybody."""
    if words.owner_id is None or words.owner_id == before:
        return
    ours = {person.id for person in people_of(participation.organisation_id, now=now)}
    if words.owner_id not in ours:
        raise Mistake("owner_id", NOT_OURS)


def start_milestone(milestone: Milestone, *, actor: Actor, now: datetime) -> None:
    """Begin to work on a milestone."""
    step = make_move("start", milestone, actor=actor, now=now)
    record_move("start", milestone, step, actor=actor, now=now)


def fingerprint(milestone: Milestone) -> str:
    """Return a short hash of what is to be reached, to detect changes since a page was read."""
    return short_hash(milestone.title, milestone.description)


def hand_in(
    milestone: Milestone, *, evidence: str, seen: str | None = None, actor: Actor, now: datetime
) -> None:
    """Say that a milestone is reached and what shows it; staff read it next."""
    lock(milestone)
    if seen and seen != fingerprint(milestone):
        raise Mistake("seen", REWORDED)
    milestone.evidence = evidence
    step = make_move("submit", milestone, actor=actor, now=now)
    milestone.submitted_at = now
    record_move("submit", milestone, step, note=evidence, actor=actor, now=now)
    place = milestone.participation
    people = responsible_staff(place.cohort, outside=place.organisation_id, now=now)
    recipients = [person for person in people if person.id != actor.id]
    mail.queue(*letters.handed_in(milestone, recipients))


def evidence_fingerprint(milestone: Milestone) -> str:
    """Return a short hash of what is judged: what is to be reached, and what shows it."""
    return short_hash(fingerprint(milestone), milestone.evidence)


def judge_milestone(
    milestone: Milestone,
    *,
    achieved: bool,
    seen: str | None = None,
    note: str = "",
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """Count a milestone as achieved, or ask the company for more and say for what."""
    if not achieved and not note.strip():
        raise Mistake("note", WHY)
    name = "achieve" if achieved else "return"
    lock(milestone)
    if seen and seen != evidence_fingerprint(milestone):
        raise Mistake("seen", REWORDED)
    with db.session.no_autoflush:  # constraints hold only after all changes
        step = make_move(name, milestone, actor=actor, now=now)
        milestone.note = note
        milestone.save_reason(by_language)
        if achieved:
            milestone.assessed_at, milestone.assessed_by_id = now, actor.id
        else:
            give_time(milestone, now=now)
    record_move(name, milestone, step, note=note, actor=actor, now=now)
    people, day = people_to_notify(milestone, now=now), today(now=now)
    mail.queue(*letters.milestone_verdict(milestone, people, achieved=achieved, today=day))


def judge_again(milestone: Milestone, *, actor: Actor, now: datetime) -> None:
    """Take back that a milestone is achieved, or missed: it keeps its day.

    The company hears what comes of it then.
    """
    lock(milestone.participation)
    with db.session.no_autoflush:  # constraints hold only after all changes
        step = make_move("judge_again", milestone, actor=actor, now=now)
        milestone.assessed_at = milestone.assessed_by_id = None
        forget_note(milestone)
    forget_former_owner(milestone, now=now)
    record_move("judge_again", milestone, step, actor=actor, now=now)


def forget_note(milestone: Milestone) -> None:
    """Clear the staff's note on a milestone; the timeline keeps it."""
    milestone.note = ""
    milestone.save_reason(None)


def forget_former_owner(milestone: Milestone, *, now: datetime) -> None:
    """Take a milestone that goes on from an owner who left the company while it was closed."""
    company_id = milestone.participation.organisation_id
    if milestone.owner_id and not is_affiliated(milestone.owner_id, company_id, now=now):
        milestone.owner = None


def reopen_milestone(milestone: Milestone, *, actor: Actor, now: datetime) -> None:
    """Let a company go on with a milestone that it missed, or that was dropped by mistake."""
    lock(milestone.participation)
    step = make_move("reopen", milestone, actor=actor, now=now)
    if step.before is MilestoneState.DROPPED:
        forget_note(milestone)
        forget_former_owner(milestone, now=now)
    give_time(milestone, now=now)
    record_move("reopen", milestone, step, actor=actor, now=now)
    if step.before is MilestoneState.DROPPED:  # its last letter said that it is dropped
        mail.queue(*letters.milestone_reminder(milestone, people_to_notify(milestone, now=now)))


def give_time(milestone: Milestone, *, now: datetime) -> None:
    """Give a company two weeks from today, within its cohort: reports count no later day."""
    until = min(today(now=now) + cohort_rules.MORE_TIME, milestone.participation.cohort.ends_on)
    milestone.due_on = max(milestone.due_on, until)
    remind_anew(milestone, now=now)


def remind_anew(milestone: Milestone, *, now: datetime) -> None:
    """Reset the reminder if the due date is no longer near."""
    if milestone.due_on > today(now=now) + cohort_rules.MILESTONE_NEAR:
        forget_reminder(milestone.id, queries.NEAR)


def progress_fingerprint(milestone: Milestone) -> str:
    """Return a short hash of what is to be reached, and of whether it waits to be read."""
    return short_hash(evidence_fingerprint(milestone), milestone.state is MilestoneState.SUBMITTED)


def drop_milestone(
    milestone: Milestone,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
    together: bool = False,
    seen: str | None = None,
) -> None:
    """Drop a milestone with a reason; with `together`, also untouched ones planned with it."""
    lock(milestone)
    if seen and seen != progress_fingerprint(milestone):
        raise Mistake("seen", REWORDED)
    siblings = queries.planned_together(milestone) if together else ()
    dropped = defaultdict(list)
    for each in (
        milestone,
        *(other for other in siblings if policy.judges_milestone(actor, other)),
    ):
        give_up(each, reason, by_language, actor=actor, now=now)
        dropped[each.participation].append(each)
    for company, theirs in dropped.items():
        if not actor.belongs_to(company.organisation_id):
            mail.queue(*letters.dropped_milestones(theirs, people_to_notify(theirs[0], now=now)))


def give_up(
    milestone: Milestone, reason: str, by_language: Bilingual | None, *, actor: Actor, now: datetime
) -> None:
    """Drop one milestone, without a letter."""
    step = make_move("drop", milestone, actor=actor, now=now)
    milestone.note = reason
    milestone.save_reason(by_language)
    record_move("drop", milestone, step, note=reason, actor=actor, now=now)


def drop_open(
    participation: Participation,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """Give up what a company has not reached when it stays to the end.

    What the worker has yet to count as missed is missed, without the letter about opening it again.
    """
    overdue = queries.milestones_to_miss(Participation.id == participation.id, now=now)
    for milestone in participation.milestones:
        if milestone.id in overdue:
            step = make_move("miss", milestone, actor=PORTAL, now=now)
            record_move("miss", milestone, step, actor=PORTAL, now=now)
        elif milestone.state in cohort_rules.OPEN_MILESTONES:
            give_up(milestone, reason, by_language, actor=actor, now=now)


def give_time_after_pause(participation: Participation, *, actor: Actor, now: datetime) -> None:
    """Give a company that goes on a week, within its cohort, for what came due while it was out."""
    soon = min(today(now=now) + cohort_rules.MILESTONE_NEAR, participation.cohort.ends_on)
    waiting = [each for each in participation.milestones if each.state in cohort_rules.EDITABLE]
    for milestone in waiting:
        if milestone.due_on < today(now=now) <= soon:
            details = earlier_words(milestone, MilestoneWords(title=milestone.title, due_on=soon))
            details |= {"from": milestone.due_on.isoformat(), "to": soon.isoformat()}
            milestone.due_on = soon
            forget_reminder(milestone.id, queries.NEAR)
            about = audit_context(milestone, actor=actor, own=False, details=details)
            audit.record(
                CohortAction.MILESTONE_EDITED, milestone, actor=actor, now=now, about=about
            )


def miss_milestone(milestone: Milestone, *, actor: Actor, now: datetime) -> None:
    """Count a milestone as missed that nobody handed in. The portal does this by itself."""
    step = make_move("miss", milestone, actor=actor, now=now)
    record_move("miss", milestone, step, actor=actor, now=now)
    mail.queue(*letters.missed_milestone_notice(milestone, people_to_notify(milestone, now=now)))


def remind_of_milestone(milestone: Milestone, *, actor: Actor, now: datetime) -> bool:
    """Remind of a milestone whose day is near, once. One planned that late needs no reminder."""
    lock(milestone)
    if milestone.state not in cohort_rules.EDITABLE or was_reminded(milestone.id, queries.NEAR):
        return False
    if milestone.due_on > today(now=now) + cohort_rules.MILESTONE_NEAR:  # moved meanwhile
        return False
    db.session.add(Reminder(subject_id=milestone.id, rule=queries.NEAR, sent_at=now))
    if today(now=milestone.created_at) >= milestone.due_on - cohort_rules.MILESTONE_NEAR:
        return False
    audit.record(CohortAction.MILESTONE_REMINDED, milestone, actor=actor, now=now)
    mail.queue(*letters.milestone_reminder(milestone, people_to_notify(milestone, now=now)))
    return True


def make_move(name: str, milestone: Milestone, *, actor: Actor, now: datetime) -> Step:
    """Move a milestone; of a company that has left, only what it handed in is still judged."""
    with db.session.no_autoflush:  # do not flush the input before the permission check
        if not db.session.is_modified(milestone):
            lock(milestone)
        step = MILESTONE.make(name, milestone, actor=actor, now=now)
        is_verdict = step.before is MilestoneState.SUBMITTED and name in cohort_rules.VERDICTS
        if not is_verdict and (reason := cohort_rules.not_in_cohort(milestone.participation)):
            raise Refused(reason)
    return step


def record_move(
    name: str, milestone: Milestone, step: Step, *, note: str = "", actor: Actor, now: datetime
) -> None:
    """Write a move in the milestone's timeline, and for whom staff made it."""
    about = audit_context(
        milestone, actor=actor, step=step, note=note, own=name in {"start", "submit"}
    )
    audit.record(AUDIT_ACTIONS[name], milestone, actor=actor, now=now, about=about)


def audit_context(
    milestone: Milestone,
    *,
    actor: Actor,
    step: Step | None = None,
    note: str = "",
    own: bool = True,
    details: dict[str, str] | None = None,
) -> AuditContext:
    """Return the audit context; for the company's `own` actions, staff act on its behalf."""
    id = milestone.participation.organisation_id
    helped = own and actor is not PORTAL and not actor.belongs_to(id)
    return AuditContext(
        organisation_id=id,
        on_behalf_of_id=id if helped else None,
        step=step,
        note=note,
        details={"title": milestone.title, **(details or {})},
    )


def people_to_notify(milestone: Milestone, *, now: datetime) -> Sequence[Person]:
    """Return who hears about a milestone: whoever sees to it and whoever is responsible."""
    people = list(company_to_notify(milestone.participation, now=now))
    ours = {person.id for person in people_of(milestone.participation.organisation_id, now=now)}
    owner = milestone.owner
    if owner is not None and owner.id in ours and owner not in people:
        people.append(owner)
    return people


#: The names of earlier versions, which other programs may use.
plan = plan_milestone
edit = edit_milestone
start = start_milestone
judge = judge_milestone
reopen = reopen_milestone
drop = drop_milestone
miss = miss_milestone
remind = remind_of_milestone
