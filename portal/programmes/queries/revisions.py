"""What was sent of an application, and how one version differs from another."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.orm import defer

from portal.extensions import db
from portal.models import Actor, Application, ApplicationRevision, StoredFile
from portal.programmes.queries.answers import files_in, sections_of
from portal.programmes.queries.applications import application_with_call
from portal.programmes.rules import answers as rules


@dataclass(frozen=True)
class SentApplication:
    """An application with every version that was sent, the newest first, without their answers."""

    application: Application
    revisions: Sequence[ApplicationRevision]

    def revision_by_number(self, number: int | None) -> ApplicationRevision | None:
        """Return the version with this number, if there is one."""
        return next((each for each in self.revisions if each.number == number), None)


@dataclass(frozen=True)
class Comparison:
    """Two versions, and the answers that differ, with the files that these name."""

    before: ApplicationRevision
    after: ApplicationRevision
    changes: Sequence[rules.AnswerChange]
    files: Mapping[str, StoredFile]


def sent_application(id: UUID, *, actor: Actor) -> SentApplication:
    """Return an application with what was sent. Raises Missing otherwise."""
    application = application_with_call(id, actor=actor)
    statement = select(ApplicationRevision).where(ApplicationRevision.application_id == id)
    statement = statement.options(defer(ApplicationRevision.answers))
    revisions = db.session.scalars(statement.order_by(ApplicationRevision.number.desc())).all()
    return SentApplication(application, revisions)


def compare_revisions(
    sent: SentApplication, before: ApplicationRevision, after: ApplicationRevision
) -> Comparison:
    """Compare two versions, answer by answer."""
    questions = [question for each in sections_of(sent.application) for question in each.questions]
    changes = rules.changes(questions, before.answers, after.answers)
    return Comparison(before, after, changes, files_in(questions, before.answers, after.answers))
