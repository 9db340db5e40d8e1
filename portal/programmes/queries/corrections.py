"""Which applications of a list have a correction that is begun and not sent."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from datetime import datetime
from uuid import UUID

from sqlalchemy import func, select, tuple_
from sqlalchemy.orm import joinedload

from portal.extensions import db
from portal.models import Actor, Application, ApplicationRevision, ResultRow, Section
from portal.programmes.queries.answers import Questionnaire, with_questions


def unsent_corrections(rows: Iterable[ResultRow], *, actor: Actor, now: datetime) -> set[UUID]:
    """Return the applications of a list that differ from what was sent, and can be sent again.

    Answers are compared only where one was edited since: most lists cost nothing more.
    """
    edited = [row.id for row in rows if row.correct_by and now < row.correct_by]
    if not edited:
        return set()
    questionnaires = sent_questionnaires(edited, actor=actor)
    return {each.application.id for each in questionnaires if each.changes}


def sent_questionnaires(ids: Collection[UUID], *, actor: Actor) -> Iterator[Questionnaire]:
    """Yield the questions and answers of applications that were sent: three statements."""
    sent = newest_revisions(ids)
    forms = {revision.form_version_id for revision in sent.values()}
    sections = with_questions(select(Section).where(Section.form_version_id.in_(forms)))
    statement = (
        Application.visible_to(actor)
        .where(Application.id.in_(sent))
        .options(joinedload(Application.answers), joinedload(Application.reopening))
    )
    for application in db.session.scalars(statement).unique():
        revision = sent[application.id]
        asked = [each for each in sections if each.form_version_id == revision.form_version_id]
        answers = {answer.key: answer for answer in application.answers}
        yield Questionnaire(application, asked, answers, revision)


def newest_revisions(ids: Collection[UUID]) -> Mapping[UUID, ApplicationRevision]:
    """Return what was sent last, by the id of its application."""
    application_id, number = ApplicationRevision.application_id, ApplicationRevision.number
    newest = select(application_id, func.max(number)).where(application_id.in_(ids))
    statement = select(ApplicationRevision).where(
        tuple_(application_id, number).in_(newest.group_by(application_id))
    )
    return {revision.application_id: revision for revision in db.session.scalars(statement)}
