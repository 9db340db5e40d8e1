"""Prefilling a new draft with answers from the organisation's earlier applications.

Files are copied by the worker: no transaction waits for the store.
"""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

from sqlalchemy import select, update

from portal.extensions import db
from portal.models import (
    Answer,
    Application,
    ApplicationState,
    FactSource,
    QuestionKind,
    StoredFile,
)
from portal.platform import files, jobs
from portal.platform.database import transaction
from portal.platform.locks import lock
from portal.programmes.queries.answers import answers_of, published_sections
from portal.programmes.queries.earlier_answers import sent_answers
from portal.programmes.rules.earlier_answers import earlier_answer

COPY = "applications.copy_file"


def fill_in(application: Application) -> None:
    """Answer the questions of a new draft that were answered in an earlier application."""
    sent = sent_answers(application)
    answered = answers_of(application) if sent else {}
    questions = [
        each for section in published_sections(application.call_id) for each in section.questions
    ]
    programme_id = application.call.programme_id
    for question in questions:
        earlier = earlier_answer(question, sent, programme_id=programme_id, among=questions)
        if earlier is None or question.key in answered:
            continue
        value, sent_at = earlier
        if question.kind is QuestionKind.FILE:
            copied = {"application": str(application.id), "key": question.key, "file": value}
            jobs.enqueue(COPY, copied | {"sent_at": sent_at.isoformat()})
        else:
            add_answer(application, question.key, value, sent_at=sent_at)


def add_answer(application: Application, key: str, value: object, *, sent_at: datetime) -> None:
    """Add a prefilled answer, dated when the earlier application was sent."""
    answer = Answer(
        application_id=application.id, key=key, value=value, source=FactSource.APPLICATION,
        edited_at=sent_at,
    )  # fmt: skip
    db.session.add(answer)


@jobs.job(COPY)
def copy_file(application: str, *, key: str, file: str, sent_at: str) -> None:
    """Copy a file into a new draft, unless somebody answered there meanwhile."""
    with transaction(writing=False):
        stored = db.session.get(StoredFile, UUID(file))
        if stored is None:
            return
        db.session.expunge(stored)
    upload = files.copy_file(stored)
    with transaction():
        draft = db.session.get_one(Application, UUID(application))
        lock(draft)
        answered = select(Answer.id).where(Answer.application_id == draft.id, Answer.key == key)
        if draft.state is not ApplicationState.DRAFT or db.session.scalar(answered):
            jobs.enqueue(files.DISCARD, {"key": upload.key})
            return
        table = Application.__tablename__
        copy = files.store_upload(upload, owner_type=table, owner_id=draft.id, actor=None)
        add_answer(draft, key, str(copy.id), sent_at=datetime.fromisoformat(sent_at))


def confirm_answers(application: Application, keys: Iterable[str]) -> None:
    """Mark prefilled answers as confirmed once their page is saved.

    Their versions stay, so that a concurrent edit does not clash.
    """
    confirmed = update(Answer).where(
        Answer.application_id == application.id,
        Answer.key.in_(keys),
        Answer.source == FactSource.APPLICATION,
    )
    db.session.execute(confirmed.values(source=None))
