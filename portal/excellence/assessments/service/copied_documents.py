"""Copies of documents that go into the evidence: what they are copied from may change or go."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from math import ceil
from uuid import UUID

from uuid_utils.compat import uuid7

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.excellence.assessments import rules
from portal.excellence.assessments.queries import assessments as queries
from portal.excellence.assessments.service.preparation import MOST_BYTES
from portal.excellence.indicators.service.plans import successors
from portal.extensions import db
from portal.models import Assessment, AssessmentDocument, StoredFile
from portal.platform import files
from portal.platform.files import Upload

TOO_LARGE = N_(
    "The documents have %(size)s megabytes together, and may have 100. The largest is “%(title)s”:"
    " take it away, or replace it with a smaller file."
)
LOST = N_("The file of “%(title)s” is lost. Take the document away, and add it again.")


@dataclass(frozen=True, kw_only=True)
class CopiedDocument:
    """A copy of a document, and which indicator it is about."""

    indicator_id: UUID
    title: str
    upload: Upload


def copy_filed_documents(assessment: Assessment) -> Sequence[CopiedDocument]:
    """Copy what is filed for the indicators, before the transaction that freezes it."""
    indicators = [score.indicator for score in queries.scores(assessment)]
    by_code = {indicator.code: indicator.id for indicator in indicators}
    enclosed = queries.enclosed_documents(indicators)
    size = queries.size_of_documents(assessment) + sum(file.size for _row, file in enclosed)
    if size > MOST_BYTES:
        own = [(row.file.size, row.title) for row in queries.documents(assessment)]
        _size, largest = max(own + [(file.size, row.title) for row, file in enclosed])
        raise Refused(Sentence(TOO_LARGE, {"size": ceil(size / 2**20), "title": largest}))
    for document in queries.documents(assessment):
        require_stored(document.file, document.title)
    for row, file in enclosed:
        require_stored(file, row.title)
    return [
        CopiedDocument(
            indicator_id=by_code[row.code], title=row.title, upload=files.copy_file(file)
        )
        for row, file in enclosed
    ]


def require_stored(file: StoredFile, title: str) -> None:
    """Refuse a document that the store has lost: no archive could be made of the evidence."""
    try:
        files.read(file)
    except FileNotFoundError as gone:
        raise Refused(Sentence(LOST, {"title": title})) from gone


def copy_earlier_documents(*, now: datetime) -> Sequence[CopiedDocument]:
    """Copy the documents of an assessment that was given up, before the next one begins.

    What was copied from the indicators when it was frozen is left out: freezing copies it anew.
    """
    earlier, in_force = queries.last_given_up(), queries.set_in_force(rules.own_day(now))
    if earlier is None or in_force is None or queries.under_way():
        return ()
    goes_on = successors(earlier.indicator_set, in_force)
    copies = []
    for row in queries.documents(earlier):
        if row.created_at != earlier.frozen_at and (later := goes_on.get(row.indicator_id)):
            with suppress(FileNotFoundError):  # nobody can take a lost one out of what was given up
                upload = files.copy_file(row.file)
                copies.append(CopiedDocument(indicator_id=later.id, title=row.title, upload=upload))
    return copies


def save_copies(assessment: Assessment, copies: Sequence[CopiedDocument], *, now: datetime) -> None:
    """Put copies of filed documents into the evidence."""
    owner = AssessmentDocument.__tablename__
    for copy in copies:
        key = uuid7()
        # Nobody's upload, or it would be in the copy of the data of whoever pressed the button.
        stored = files.store_upload(copy.upload, owner_type=owner, owner_id=key, actor=None)
        document = AssessmentDocument(
            id=key, assessment=assessment, indicator_id=copy.indicator_id, title=copy.title,
            file=stored, created_at=now,
        )  # fmt: skip
        db.session.add(document)
