"""Copies of everything that is kept about somebody: asked for, put together, deleted again."""

import json
from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta
from enum import Enum
from io import BytesIO
from uuid import UUID
from zipfile import ZIP_DEFLATED, ZipFile

from sqlalchemy import func, select

from portal.core import clock
from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.privacy import mails
from portal.members.privacy.audit_actions import PrivacyAction
from portal.members.privacy.queries import requests
from portal.members.privacy.workflow import COPY
from portal.models import PORTAL, Actor, ExportState, Person, PersonalExport, StoredFile
from portal.platform import audit, files, jobs, mail, personal_data
from portal.platform.database import transaction
from portal.platform.files import Upload
from portal.platform.language import in_language, translate, translate_sentence
from portal.platform.personal_data import DataCategory, DataSubject
from portal.web.exports import as_csv

MAKE = "members.make_copy"
#: How long a copy can be fetched.
RETENTION = timedelta(days=7)
#: Files beyond this are named and not enclosed, in bytes: a copy is put together in memory.
MOST = 200 * 1024 * 1024

#: How many copies one person has at a time.
MOST_COPIES = 3
ENOUGH = Sentence(
    N_("Three copies of your data wait for you already. Fetch the newest, or come back in a week.")
)

ABOUT = (
    Sentence(N_("This is everything that we hold about you.")),
    Sentence(N_("Each file has one kind of data: as JSON for programs, as CSV for a spreadsheet.")),
    Sentence(N_("Passwords, codes and keys are not in it: we keep only what checks them.")),
    Sentence(
        N_("Nor are notes that our staff wrote of talks: they are found by name alone, and could be"
           " about somebody else. Ask us for them.")
    ),
)  # fmt: skip
TOO_LARGE = Sentence(
    N_("These files are too large to enclose. Fetch them where you uploaded them:")
)
LOST = Sentence(
    N_("These files are missing from our storage and are not enclosed. Ask us about them:")
)

Rows = Sequence[Mapping[str, object]]


def request_export(*, actor: Actor, now: datetime) -> PersonalExport:
    """Ask for a copy of one's own data; while one is being made, that is it."""
    person = db.session.get_one(Person, actor.id, with_for_update=True)
    require_few_exports(person)
    row = begin_export(person, now=now)
    audit.record(PrivacyAction.COPY_ASKED, row, actor=actor, now=now)
    return row


def require_few_exports(person: Person) -> None:
    """Refuse to make copy after copy: each is kept for days, and may be large."""
    count = select(func.count()).where(
        PersonalExport.person_id == person.id, PersonalExport.state == ExportState.READY
    )
    if (db.session.scalar(count) or 0) >= MOST_COPIES:
        raise Refused(ENOUGH)


def begin_export(person: Person, *, now: datetime) -> PersonalExport:
    """Create an export and enqueue its job. The caller checks rights."""
    under_way = select(PersonalExport).where(
        PersonalExport.person_id == person.id, PersonalExport.state == ExportState.WAITING
    )
    existing = db.session.scalar(under_way)
    if existing is not None:
        return existing
    row = PersonalExport(
        person_id=person.id,
        asked_at=now,
        total=len(personal_data.exported_categories()),
        created_at=now,
    )
    db.session.add(row)
    db.session.flush()
    jobs.enqueue(MAKE, {"copy": str(row.id)}, key=f"{MAKE}:{row.id}")
    return row


def write_export(id: UUID) -> None:
    """Write a copy, kind by kind, and say on its row how far it has come."""
    with transaction(writing=False):
        row = db.session.get(PersonalExport, id)
        if row is None or row.state is not ExportState.WAITING:
            return
        person = db.session.get_one(Person, row.person_id)
        whose, language = requests.data_subject(person), person.language
        merged = [requests.data_subject(each) for each in requests.merged_accounts(person.id)]
    content = BytesIO()
    with ZipFile(content, "w", ZIP_DEFLATED) as archive:
        for number, category in enumerate(personal_data.exported_categories(), start=1):
            enclose_rows(archive, category, whose, *merged)
            with transaction():
                row = db.session.get(PersonalExport, id, with_for_update=True)
                if row is None:  # its owner was erased meanwhile
                    return
                row.handled = number
        too_large, lost = enclose_files(archive, whose, *merged)
        archive.writestr("README.txt", read_me(language, too_large, lost))
    finish_export(id, content.getvalue())


def enclose_rows(
    archive: ZipFile, category: DataCategory, whose: DataSubject, *merged: DataSubject
) -> None:
    """Put one kind of data into a copy, where there is any."""
    with transaction(writing=False):
        rows: Rows = [row_as_json(row) for row in category.rows(whose, *merged)]
        if not rows:
            return
        archive.writestr(f"{category.key}.json", json.dumps(rows, indent=2, ensure_ascii=False))
        cells = [list(row.values()) for row in rows]
        archive.writestr(f"{category.key}.csv", as_csv([list(rows[0]), *cells]))


def row_as_json(row: Mapping[str, object]) -> dict[str, object]:
    """Return a row as JSON takes it."""
    return {name: value_as_json(value) for name, value in row.items()}


def value_as_json(value: object) -> object:
    """Return a value as JSON takes it."""
    if isinstance(value, datetime | date):
        return value.isoformat()
    if isinstance(value, Enum):
        return value.value
    return str(value) if isinstance(value, UUID) else value


def enclose_files(
    archive: ZipFile, whose: DataSubject, *merged: DataSubject
) -> tuple[list[str], list[str]]:
    """Put the files that somebody uploaded into a copy; name those too large, and those lost."""
    too_large, lost, size = [], [], 0
    with transaction(writing=False):
        for row in uploaded_files(whose, *merged):
            if size + row.size > MOST:
                too_large.append(row.name)
                continue
            try:
                archive.writestr(f"files/{row.id.hex[-8:]}-{row.name}", files.read(row))
            except FileNotFoundError:
                lost.append(row.name)
            else:
                size += row.size
    return too_large, lost


def uploaded_files(whose: DataSubject, *merged: DataSubject) -> Iterator[StoredFile]:
    """Find the files that somebody uploaded."""
    ids = [account.id for account in (whose, *merged)]
    rows = select(StoredFile).where(StoredFile.uploaded_by_id.in_(ids))
    yield from db.session.scalars(rows.order_by(StoredFile.id))


def read_me(language: str, left_out: Sequence[str], lost: Sequence[str] = ()) -> str:
    """Say in the reader's language what the files of a copy are."""
    with in_language(language):
        kinds = [
            f"{each.key}: {translate(each.label)}" for each in personal_data.exported_categories()
        ]
        more = ["", translate_sentence(TOO_LARGE), *left_out] if left_out else []
        more += ["", translate_sentence(LOST), *lost] if lost else []
        return "\n".join(
            [*(translate_sentence(sentence) for sentence in ABOUT), "", *kinds, *more, ""]
        )


def finish_export(id: UUID, content: bytes) -> None:
    """Store the finished export, and notify its owner."""
    now = clock.now()
    upload = files.store_bytes(
        Upload(content=content, name=f"data-{now:%Y-%m-%d}.zip", media_type="application/zip")
    )
    with transaction():
        row = db.session.get(PersonalExport, id, with_for_update=True)
        if row is None or row.state is not ExportState.WAITING:
            jobs.enqueue(files.DISCARD, {"key": upload.key})
            return
        stored_file = files.store_upload(
            upload, owner_type="personal_export", owner_id=row.id, actor=None
        )
        with db.session.no_autoflush:  # the row meets its constraints only with its file
            COPY.make("finish", row, actor=PORTAL, now=now)
            row.file_id, row.ready_at, row.expires_at = stored_file.id, now, now + RETENTION
        audit.record(PrivacyAction.COPY_MADE, row, actor=PORTAL, now=now)
        person = db.session.get_one(Person, row.person_id)
        mail.queue(mails.copy_ready(person, row, now=clock.now()))


def delete_file(row: PersonalExport, *, now: datetime) -> None:
    """Delete the file of an export; its row stays."""
    file = db.session.get_one(StoredFile, row.file_id)
    with db.session.no_autoflush:
        COPY.make("forget", row, actor=PORTAL, now=now)
        row.file_id = None
    db.session.flush()
    files.discard(file)


def forget_all(person_id: UUID) -> None:
    """Delete every copy of somebody's data, whatever its state: part of erasing."""
    rows = select(StoredFile).join(PersonalExport, PersonalExport.file_id == StoredFile.id)
    exports = db.session.scalars(rows.where(PersonalExport.person_id == person_id)).all()
    for row in db.session.scalars(
        select(PersonalExport).where(PersonalExport.person_id == person_id)
    ):
        db.session.delete(row)
    db.session.flush()
    for file in exports:
        files.discard(file)
