"""Getting ready: our own scores, the documents, and who does what by when."""

from dataclasses import asdict, dataclass
from datetime import date, datetime
from uuid import UUID

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.excellence.assessments import mails, policy, rules
from portal.excellence.assessments.audit_actions import AssessmentAction
from portal.excellence.assessments.queries import assessments as queries
from portal.excellence.indicators.queries.records import colleagues
from portal.excellence.indicators.service.plans import successors
from portal.extensions import db
from portal.models import (
    Actor,
    Assessment,
    AssessmentDocument,
    AssessmentScore,
    AssessmentState,
    AssessmentTask,
    Person,
)
from portal.platform import audit, files, mail
from portal.platform.files import Upload
from portal.platform.locks import lock
from portal.platform.versions import require_version

#: All documents go into one archive, which is put together in memory.
MOST_BYTES = 100 * 1024 * 1024

PAST = Sentence(N_("Choose a day that is not past."))
TOO_MUCH = Sentence(N_("All documents together may have 100 megabytes. Choose a smaller file."))
DONE_ALREADY = Sentence(N_("Somebody has said already that this is done, and what came of it."))
NOT_OURS = Sentence(N_("Choose somebody who works for the cluster."))


@dataclass(frozen=True, kw_only=True)
class TaskWords:
    """What is to be done, by whom, and by when."""

    title: str
    owner_id: UUID
    due_on: date


def require_preparing(assessment: Assessment, *, actor: Actor) -> None:
    """Require that somebody may change the evidence, and keep it from being frozen meanwhile."""
    if not policy.prepares_assessment(actor, assessment):
        raise NotAllowed
    lock(assessment)
    if reason := rules.not_preparing(assessment):
        raise Refused(reason)


def give_score(
    score: AssessmentScore,
    points: int | None,
    note: str,
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Say how many points we would give ourselves, and what experts are to know."""
    require_preparing(score.assessment, actor=actor)
    if (points, note) == (score.own_points, score.own_note):
        return
    theirs = {"own_points": score.own_points, "own_note": score.own_note}
    require_version(score, version, theirs=theirs)
    score.own_points, score.own_note = points, note
    audit.record(AssessmentAction.ANSWERED, score, actor=actor, now=now)


def previous_score(score: AssessmentScore) -> AssessmentScore | None:
    """Return the last assessment's score of the same indicator, while this one is empty."""
    if score.own_note or score.own_points is not None:
        return None
    reported = queries.reported_scores(score.assessment)
    said = [each for each in reported if each.own_note or each.own_points is not None]
    if not said:
        return None
    goes_on = successors(said[0].assessment.indicator_set, score.assessment.indicator_set)
    return next((each for each in said if goes_on.get(each.indicator_id) is score.indicator), None)


def offered_answer(previous: AssessmentScore, score: AssessmentScore) -> tuple[int | None, str]:
    """Return the points and the note that are filled in from last time; points keep their scale."""
    scales = {each.assessment.indicator_set.most_points for each in (previous, score)}
    return previous.own_points if len(scales) == 1 else None, previous.own_note


def without_offer(score: AssessmentScore, points: int | None, note: str) -> tuple[int | None, str]:
    """Leave out an answer that was filled in from last time, if nobody changed any of it."""
    previous = previous_score(score)
    is_untouched = previous and (points, note) == offered_answer(previous, score)
    return (None, "") if is_untouched else (points, note)


def add_document(
    score: AssessmentScore, title: str, upload: Upload, *, key: UUID, actor: Actor, now: datetime
) -> AssessmentDocument:
    """Add a document that shows something; what is sent twice under one key is added once."""
    require_preparing(score.assessment, actor=actor)
    if here := db.session.get(AssessmentDocument, key):
        return here
    if queries.size_of_documents(score.assessment) + len(upload.content) > MOST_BYTES:
        raise Mistake("file", TOO_MUCH)
    owner = AssessmentDocument.__tablename__
    stored = files.store_upload(upload, owner_type=owner, owner_id=key, actor=actor)
    document = AssessmentDocument(
        id=key, assessment=score.assessment, indicator=score.indicator, title=title, file=stored,
        created_at=now,
    )  # fmt: skip
    db.session.add(document)
    audit.record(AssessmentAction.DOCUMENT_ADDED, document, actor=actor, now=now)
    return document


def remove_document(document: AssessmentDocument, *, actor: Actor, now: datetime) -> None:
    """Take a document out of the evidence."""
    require_preparing(document.assessment, actor=actor)
    audit.record(AssessmentAction.DOCUMENT_REMOVED, document.assessment, actor=actor, now=now)
    db.session.delete(document)
    db.session.flush()
    files.discard(document.file)


def give_task(
    assessment: Assessment,
    words: TaskWords,
    *,
    indicator_id: UUID | None = None,
    recommended: bool = False,
    key: UUID,
    actor: Actor,
    now: datetime,
) -> AssessmentTask:
    """Give somebody a task; what is sent twice under one key is given once."""
    if not policy.prepares_assessment(actor, assessment):
        raise NotAllowed
    if here := db.session.get(AssessmentTask, key):
        return here
    if assessment.state is AssessmentState.GIVEN_UP:
        raise Refused(rules.GIVEN_UP)
    require_colleague(words, now=now)
    if words.due_on < rules.own_day(now):
        raise Mistake("due_on", PAST)
    task = AssessmentTask(
        id=key, assessment=assessment, indicator_id=indicator_id, recommended=recommended,
        created_at=now, **asdict(words),
    )  # fmt: skip
    db.session.add(task)
    audit.record(AssessmentAction.TASK_GIVEN, task, actor=actor, now=now)
    notify_owner(task, actor=actor)
    return task


def change_task(
    task: AssessmentTask, words: TaskWords, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Reword a task, move its day, or give it to somebody else; one that is done is given again."""
    if not policy.prepares_assessment(actor, task):
        raise NotAllowed
    if task.assessment.state is AssessmentState.GIVEN_UP:
        raise Refused(rules.GIVEN_UP)
    before, was_done = task.owner, task.done_at is not None
    require_version(task, version, theirs={name: getattr(task, name) for name in asdict(words)})
    is_new, is_moved = words.owner_id != before.id, words.due_on != task.due_on
    if is_new or was_done:
        require_colleague(words, now=now)
    if words.due_on < rules.own_day(now) and is_moved:
        raise Mistake("due_on", PAST)
    for name, value in asdict(words).items():
        setattr(task, name, value)
    task.done_at = None
    audit.record(AssessmentAction.TASK_CHANGED, task, actor=actor, now=now)
    if is_new or was_done or (is_moved and is_colleague(before.id, now=now)):
        notify_owner(task, only_moved=not (is_new or was_done), actor=actor)
    if is_new and not was_done:
        notify_former_owner(task, before, actor=actor, now=now)


def finish_task(
    task: AssessmentTask, note: str, *, version: int | None = None, actor: Actor, now: datetime
) -> None:
    """Say that a task is done, and what came of it."""
    if not policy.completes_task(actor, task):
        raise NotAllowed
    lock(task)
    if task.done_at is None:
        if version is not None:  # it may have been reworded, of which nobody gets a letter
            require_version(task, version, theirs={})
        task.done_at, task.note = now, note
        audit.record(AssessmentAction.TASK_DONE, task, actor=actor, now=now)
    elif note not in ("", task.note):
        raise Refused(DONE_ALREADY)


def is_colleague(person_id: UUID, *, now: datetime) -> bool:
    """Tell whether somebody works for the cluster."""
    return person_id in {person.id for person in colleagues(now=now)}


def require_colleague(words: TaskWords, *, now: datetime) -> None:
    """Require that a task goes to somebody who works for the cluster."""
    if not is_colleague(words.owner_id, now=now):
        raise Mistake("owner_id", NOT_OURS)


def notify_owner(task: AssessmentTask, *, only_moved: bool = False, actor: Actor) -> None:
    """Write to whoever got a task, or a new day for it, from somebody else."""
    if task.owner_id != actor.id:
        db.session.refresh(task, ["owner"])
        mail.queue(mails.task_given(task, only_moved=only_moved))


def notify_former_owner(
    task: AssessmentTask, former: Person, *, actor: Actor, now: datetime
) -> None:
    """Write to whoever has a task no more, while they work here."""
    if former.id != actor.id and is_colleague(former.id, now=now):
        mail.queue(mails.task_taken(task, former))
