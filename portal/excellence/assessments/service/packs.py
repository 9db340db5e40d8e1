"""Freezing the evidence: its content at once, its archive by the worker."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime
from io import BytesIO
from typing import Any
from uuid import UUID
from zipfile import ZIP_DEFLATED, ZipFile

from sqlalchemy import select, update

from portal.excellence.assessments import mails, rules
from portal.excellence.assessments.audit_actions import AssessmentAction
from portal.excellence.assessments.presentation.archive import write_pages
from portal.excellence.assessments.presentation.evidence import EnclosedDocument, all_evidence
from portal.excellence.assessments.queries import assessments as queries, packs
from portal.excellence.assessments.queries.results import results_by_year
from portal.excellence.assessments.service.copied_documents import CopiedDocument, save_copies
from portal.excellence.assessments.workflow import ASSESSMENT
from portal.excellence.indicators.presentation import write_formula
from portal.excellence.indicators.service import readings
from portal.excellence.indicators.service.readings import ValuesOfDay
from portal.extensions import db
from portal.models import Actor, Assessment, AssessmentExpert, AssessmentPack, AssessmentScore
from portal.platform import audit, files, jobs, language, mail
from portal.platform.audit import AuditContext
from portal.platform.database import transaction
from portal.platform.files import Upload
from portal.platform.invitees import link_for
from portal.platform.locks import lock

MAKE = "assessments.make_archive"
WORDS = ("group", "name", "measure", "evidence")


def freeze_pack(
    assessment: Assessment,
    copies: Sequence[CopiedDocument] = (),
    values: ValuesOfDay | None = None,
    *,
    actor: Actor,
    now: datetime,
) -> AssessmentPack:
    """Freeze the evidence as it is now, with `values` of this moment. A pack is never edited."""
    lock(assessment)
    with db.session.no_autoflush:  # constraints hold only once all is set
        ASSESSMENT.make("freeze", assessment, actor=actor, now=now)
        assessment.frozen_at = now
    save_copies(assessment, copies, now=now)
    if values:
        readings.save_reading(*values)
    db.session.flush()
    pack = AssessmentPack(
        assessment=assessment, content=content_of(assessment, now=now), created_at=now
    )
    db.session.add(pack)
    audit.record(AssessmentAction.FROZEN, assessment, actor=actor, now=now)
    jobs.enqueue(MAKE, {"pack": str(pack.id)}, key=f"{MAKE}:{pack.id}", urgent=True)
    notify_experts(assessment, now=now)
    return pack


def reopen_pack(assessment: Assessment, *, actor: Actor, now: datetime) -> None:
    """Take frozen evidence back, to correct it or because the visit was postponed.

    What experts said and asked stays. What the indicators had on file was copied, and is again.
    """
    lock(assessment)
    with db.session.no_autoflush:  # as above
        step = ASSESSMENT.make("reopen", assessment, actor=actor, now=now)
        pack, archive = packs.pack(assessment.id, actor=actor), assessment.pack_file
        assessment.frozen_at = assessment.pack_file = None
    assessment.progress = 0
    documents = queries.documents(assessment)
    copied = [each for each in documents if each.created_at == pack.created_at]
    for row in (pack, *copied):
        db.session.delete(row)
    db.session.flush()
    for file in filter(None, (archive, *(each.file for each in copied))):
        files.discard(file)
    audit.record(
        AssessmentAction.REOPENED, assessment, actor=actor, now=now, about=AuditContext(step=step)
    )
    mail.queue(*map(mails.evidence_reopened, readers_of(assessment, now=now)))


def readers_of(assessment: Assessment, *, now: datetime) -> Sequence[AssessmentExpert]:
    """Return the experts who hear of the evidence: it opens for nobody with a role here."""
    experts = queries.experts_with_roles(assessment, now=now)
    return [each for each, has_role in experts.items() if rules.gets_letters(each) and not has_role]


def notify_experts(assessment: Assessment, *, now: datetime) -> None:
    """Write to the experts that they can read; who was never here chooses a password first."""
    for expert in readers_of(assessment, now=now):
        link = link_for(expert.person, mails.EVIDENCE, now=now)
        mail.queue(mails.evidence_ready(expert, link))


def content_of(assessment: Assessment, *, now: datetime) -> dict[str, object]:
    """Return everything that shows how the cluster is run, as it is now."""
    today, scores = rules.own_day(now), queries.scores(assessment)
    newest = queries.newest_readings([score.indicator for score in scores], with_lists=True)
    enclosed: dict[UUID, list[dict[str, str]]] = {}
    for document in queries.documents(assessment):
        row = {"id": str(document.file_id), "title": document.title, "name": document.file.name}
        enclosed.setdefault(document.indicator_id, []).append(row)
    return {
        "frozen_on": today.isoformat(),
        "results": results_by_year(today, now=now),
        "recommended": recommended_before(assessment),
        "questions": [
            question_of(score, newest.get(score.indicator.calculation))
            | {"documents": enclosed.get(score.indicator_id, [])}
            for score in scores
        ],
    }


def recommended_before(assessment: Assessment) -> list[dict[str, str | None]]:
    """Return what the report before recommended, and what came of it; not who saw to it."""
    return [
        {
            "title": task.title,
            "due_on": task.due_on.isoformat(),
            "done_on": rules.own_day(task.done_at).isoformat() if task.done_at else None,
            # One that was given again still has its old note.
            "note": task.note if task.done_at else "",
        }
        for task in queries.tasks_with_advice(assessment)
        if task.assessment_id != assessment.id
    ]


def question_of(score: AssessmentScore, reading: Any) -> dict[str, object]:
    """Return one question with its value and the rows that it counted; what lacks is left out."""
    indicator = score.indicator
    words = {f"{name}_{each}": getattr(indicator, f"{name}_{each}")
             for name in WORDS for each in ("en", "nb")}  # fmt: skip
    for each in language.LANGUAGES if reading is not None else ():
        with language.in_language(each):
            words[f"formula_{each}"] = write_formula(reading)
    has_value = reading is not None and reading.value is not None
    behind = reading.listed.items() if has_value else ()
    listed = {name: rows for name, rows in behind if name not in ("missing", "lacks")}
    return {
        "id": str(indicator.id),
        "code": indicator.code,
        "words": words,
        "unit": indicator.unit,
        "calculation": indicator.calculation,
        "value": reading.value if has_value else None,
        "as_of": reading.as_of.isoformat() if has_value else None,
        "listed": listed,
        "note": score.own_note,
    }


def make_archive(id: UUID) -> None:
    """Put the pages and the documents of a pack into one archive, and say how far it has come."""
    with transaction(writing=False):
        pack = db.session.get(AssessmentPack, id)
        if pack is None or pack.assessment.pack_id:  # opened again, or made already
            return
        content, assessment_id = pack.content, pack.assessment_id
        documents = [document for each in all_evidence(content) for document in each.documents]
        pages = list(write_pages(pack.assessment, content))
    archive = BytesIO()
    with ZipFile(archive, "w", ZIP_DEFLATED) as written:
        for name, page in pages:
            written.writestr(name, page)
        enclose_documents(written, documents, assessment_id)
    hand_over(id, archive.getvalue())


def enclose_documents(
    archive: ZipFile, documents: Sequence[EnclosedDocument], assessment_id: UUID
) -> None:
    """Put the documents into an archive one by one."""
    with transaction(writing=False):
        stored = packs.stored_files([document.id for document in documents])
        db.session.expunge_all()
    for number, document in enumerate(documents, start=1):
        archive.writestr(document.place, files.read(stored[document.id]))
        with transaction():
            so_far = update(Assessment).where(Assessment.id == assessment_id)
            db.session.execute(so_far.values(progress=number))


def hand_over(id: UUID, content: bytes) -> None:
    """Store the archive of a pack, unless another worker was first or the pack is gone."""
    archive = Upload(content=content, name="evidence.zip", media_type="application/zip")
    upload = files.store_bytes(archive, folder=AssessmentPack.__tablename__)
    of_pack = select(AssessmentPack.assessment_id).where(AssessmentPack.id == id)
    with transaction():
        locked = select(Assessment).where(Assessment.id.in_(of_pack)).with_for_update()
        assessment = db.session.scalar(locked)
        there = db.session.scalar(of_pack)  # it may have gone while we waited for the lock
        if assessment and there and assessment.pack_id is None:
            owner = AssessmentPack.__tablename__
            row = files.store_upload(upload, owner_type=owner, owner_id=id, actor=None)
            assessment.pack_id = row.id
            return
    with suppress(FileNotFoundError):
        files.remove_bytes(upload.key)
