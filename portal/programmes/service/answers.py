"""Filling in an application, before it is sent and to correct it.

Each answer has its own version, so that concurrent edits are detected.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime

from portal.core.errors import Clash, Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Actor, Answer, Application, Question, StoredFile
from portal.platform import audit, files
from portal.platform.audit import AuditContext
from portal.platform.files import Upload
from portal.platform.locks import lock
from portal.programmes import policy
from portal.programmes.audit_actions import ApplicationAction
from portal.programmes.queries import answers as queries
from portal.programmes.queries.extensions import earlier_application
from portal.programmes.rules import answers as rules

NOT_ASKED = Sentence(N_("This answer cannot be changed now. Load the page again."))


@dataclass(frozen=True, kw_only=True)
class AnswerInput:
    """A submitted answer: a value of `answer_values.read_answer`, or a checked upload.

    `version` is the one that was on the screen, 0 when there was no answer; None replaces whatever
    is there. `touched` is False when the answer stands as it was shown.
    """

    key: str
    value: object = None
    upload: Upload | None = None
    version: int | None = None
    touched: bool = True


class AnswersClash(Clash):
    """An edit conflict. `theirs` holds the stored answers by question key."""

    theirs: Mapping[str, Answer]

    def __init__(self, theirs: Mapping[str, Answer]) -> None:
        super().__init__(theirs, version=0)


def save_answers(
    application: Application, inputs: Sequence[AnswerInput], *, actor: Actor, now: datetime
) -> Mapping[str, Answer]:
    """Save the changed answers, all or none, and return all current answers.

    Raises AnswersClash when somebody else answered one of them since it was on the screen.
    """
    lock(application)  # first: staff may help only until it is sent
    if not policy.edits_application(actor, application):
        raise NotAllowed
    if reason := rules.not_answerable(application, now=now):
        raise Refused(reason)
    questionnaire = queries.questionnaire_of(application)
    answers = dict(questionnaire.answers)
    changed = [each for each in inputs if is_changed(each, answers.get(each.key))]
    answerable = [each for each in questionnaire.questions if questionnaire.is_answerable(each)]
    check_answers(changed, {question.key: question for question in answerable}, answers)
    if application.reference is None:
        replaced = {each.key: answers[each.key].value for each in changed if each.key in answers}
        discard_uploads(application, queries.files_in(answerable, replaced).values())
    for each in changed:
        before = answers.get(each.key)
        answers[each.key] = save_answer(application, each, before, actor=actor, now=now)
    return answers


def discard_uploads(draft: Application, replaced: Iterable[StoredFile]) -> None:
    """Discard files of a draft; those that came with an earlier application go back to it."""
    for file in (each for each in replaced if each.owner_id == draft.id):
        if file.created_at >= draft.created_at:
            files.discard(file)
        elif earlier := earlier_application(draft.call, draft.organisation_id, but=draft):
            file.owner_id = earlier.id  # or it would outlast the clearing of that one


def is_changed(entry: AnswerInput, answer: Answer | None) -> bool:
    """Tell whether there is anything to save: an answer that nobody touched never clashes."""
    if entry.upload is not None:
        return True
    before = answer.value if answer else None
    untouched = not entry.touched and entry.version != (answer.version if answer else 0)
    return entry.value != before and not untouched


def check_answers(
    changed: Iterable[AnswerInput], questions: Mapping[str, Question], answers: Mapping[str, Answer]
) -> None:
    """Validate the answers, and raise AnswersClash on an edit conflict."""
    clashing: dict[str, Answer] = {}
    for entry in changed:
        if entry.key not in questions:
            raise Refused(NOT_ASKED)
        if reason := rules.format_error(questions[entry.key], entry.value):
            raise Mistake(entry.key, reason)
        before = answers.get(entry.key)
        if before and entry.version is not None and entry.version != before.version:
            clashing[entry.key] = before
    if clashing:
        raise AnswersClash(clashing)


def save_answer(
    application: Application,
    entry: AnswerInput,
    before: Answer | None,
    *,
    actor: Actor,
    now: datetime,
) -> Answer:
    """Save one answer."""
    value = entry.value
    if entry.upload is not None:
        owner = Application.__tablename__ if application.reference is None else queries.CORRECTION
        stored = files.store_upload(
            entry.upload, owner_type=owner, owner_id=application.id, actor=actor
        )
        value = str(stored.id)
    answer = before or Answer(application_id=application.id, key=entry.key)
    answer.value, answer.edited_by_id, answer.edited_at = value, actor.id, now
    answer.source = None
    db.session.add(answer)
    record_answer(application, answer, actor=actor, now=now)
    return answer


def record_answer(application: Application, answer: Answer, *, actor: Actor, now: datetime) -> None:
    """Audit an answer on its own timeline, so that the application's stays readable.

    When staff answer for an organisation, the application's timeline shows it once an hour.
    """
    if actor.belongs_to(application.organisation_id):
        audit.record(ApplicationAction.ANSWERED, answer, actor=actor, now=now)
        return
    recorded = queries.helped_recently(application, actor=actor, now=now)
    subject = answer if recorded else application
    about = AuditContext(on_behalf_of_id=application.organisation_id)
    audit.record(ApplicationAction.ANSWERED, subject, actor=actor, now=now, about=about)
