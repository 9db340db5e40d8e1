"""What an organisation answered in the applications that it sent before."""

from collections import defaultdict
from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import exists, select
from sqlalchemy.orm import aliased

from portal.extensions import db
from portal.models import Application, ApplicationRevision, Call, Question
from portal.programmes.rules.earlier_answers import SentAnswers

#: So many applications are looked through.
MOST = 10


def sent_answers(application: Application) -> Sequence[SentAnswers]:
    """Return what the applicant sent to other calls, the newest first, as it was last corrected."""
    later = aliased(ApplicationRevision)
    was_corrected = exists().where(
        later.application_id == ApplicationRevision.application_id,
        later.number > ApplicationRevision.number,
    )
    statement = (
        select(ApplicationRevision, Call.programme_id)
        .join(Application, Application.id == ApplicationRevision.application_id)
        .join(Application.call)
        .where(Application.organisation_id == application.organisation_id)
        .where(Application.id != application.id, ~was_corrected)
        .order_by(ApplicationRevision.submitted_at.desc(), ApplicationRevision.id.desc())
    )
    rows = db.session.execute(statement.limit(MOST)).all()
    questions = defaultdict[UUID, list[Question]](list)
    versions = {revision.form_version_id for revision, _programme_id in rows}
    for each in db.session.scalars(select(Question).where(Question.form_version_id.in_(versions))):
        questions[each.form_version_id].append(each)
    return [
        SentAnswers(
            programme_id=programme_id,
            sent_at=revision.submitted_at,
            questions=questions[revision.form_version_id],
            answers=revision.answers,
        )
        for revision, programme_id in rows
    ]
