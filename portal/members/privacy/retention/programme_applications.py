"""Applications to programmes that led to no place: what they say goes, what is counted stays."""

from collections.abc import Mapping, Sequence
from datetime import UTC, datetime, time
from typing import Any
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Select,
    SQLColumnExpression,
    and_,
    delete,
    false,
    or_,
    select,
    update,
)
from sqlalchemy.orm import joinedload

from portal.core.dates import months_after
from portal.extensions import db
from portal.members.privacy.retention.batches import empty_audit_notes, execute_bulk
from portal.models import (
    Answer,
    Application,
    ApplicationDecision,
    ApplicationMessage,
    ApplicationRevision,
    AuditEvent,
    Call,
    ConflictOfInterest,
    DeadlineExtension,
    EligibilityCheck,
    InterviewTime,
    Offer,
    Organisation,
    Participation,
    Programme,
    Reopening,
    Review,
    ReviewScore,
    StageResult,
    StoredFile,
    SubmittedReview,
)
from portal.platform import files, mail

#: Who owns the files of an application, and of a correction that was not sent.
OWNERS = ("application", "correction")
#: What staff wrote to an applicant, by language.
REASON = ("reason_en", "reason_nb")
#: What people wrote beside an application, by table.
TEXTS: Mapping[Any, Sequence[str]] = {
    ApplicationDecision: ("rationale", "feedback", *REASON),
    ConflictOfInterest: ("note",),
    EligibilityCheck: ("note",),
    InterviewTime: ("place",),
    Offer: ("answer_note", *REASON),
    Reopening: ("request", *REASON),
    Review: ("note", "feedback", "void_reason"),
    StageResult: ("agreed_reason",),
}


def select_ended(*, now: datetime) -> Select[UUID]:
    """Select applications that ended without a place before the months of their programme."""
    months = db.session.scalars(select(Programme.retention_months).distinct()).all()
    over = [ended_before(number, now=now) for number in months]
    took_part = select(Participation.id).where(Participation.application_id == Application.id)
    statement = select(Application.id).join(Application.call).join(Call.programme)
    conditions = (Application.cleared_at.is_(None), ~took_part.exists())
    return statement.where(*conditions, or_(false(), *over)).order_by(Application.id)


def ended_before(months: int, *, now: datetime) -> ColumnElement[bool]:
    """Return what is true of applications whose last day is over: see `Application.kept_until`."""
    first_kept = datetime.combine(months_after(now.date(), -months), time(), UTC)
    return and_(
        Programme.retention_months == months,
        Application.ended_at < first_kept,
        Call.closes_at < first_kept,
    )


def clear_applications(keys: Sequence[UUID], *, now: datetime) -> None:
    """Empty what was written, and remove files and contacts. States, dates and scores stay."""
    statement = select(Application).where(Application.id.in_(keys)).order_by(Application.id)
    organisation = joinedload(Application.organisation, innerjoin=True)
    for row in db.session.scalars(statement.options(organisation).with_for_update(of=Application)):
        row.cleared_at, row.closed_reason = now, ""
        row.save_reason(None)
        if row.figures_agreed_at is None:
            row.remove_contact()
    db.session.flush()  # the append-only tables allow emptying from here on
    theirs = (StoredFile.owner_type.in_(OWNERS), StoredFile.owner_id.in_(keys))
    for file in db.session.scalars(select(StoredFile).where(*theirs)):
        files.discard(file)
    for table in (Answer, ApplicationMessage):
        execute_bulk(delete(table).where(table.application_id.in_(keys)))
    empty_texts(keys)
    extended = db.session.scalars(select_extensions(keys)).all()
    about = AuditEvent.subject_type == Application.__tablename__, AuditEvent.subject_id.in_(keys)
    empty_audit_notes(or_(and_(*about), is_about_extension(extended)), now=now)
    reasons = dict.fromkeys(("reason", *REASON), "")
    execute_bulk(
        update(DeadlineExtension).where(DeadlineExtension.id.in_(extended)).values(reasons)
    )
    mail.clear_letters_about([*keys, *extended], now=now)


def select_extensions(keys: Sequence[UUID]) -> Select[UUID]:
    """Select the extensions of applicants of whose applications to the call none is kept."""
    to_call = select(Application.id).where(Application.call_id == DeadlineExtension.call_id)
    cleared = to_call.where(Application.id.in_(keys), had_extension(Application.organisation_id))
    uncleared = to_call.where(
        had_extension(Application.organisation_id), Application.cleared_at.is_(None)
    )
    return select(DeadlineExtension.id).where(cleared.exists(), ~uncleared.exists())


def had_extension(organisation_id: SQLColumnExpression[UUID | None]) -> ColumnElement[bool]:
    """Return what is true of an extension's company, and of those that it was merged with."""
    holder_id = DeadlineExtension.organisation_id
    merged = select(Organisation.id).where(Organisation.merged_into_id == holder_id)
    kept = select(Organisation.merged_into_id).where(Organisation.id == holder_id)
    others = (organisation_id.in_(each.correlate_except(Organisation)) for each in (merged, kept))
    return or_(organisation_id == holder_id, *others)


def is_about_extension(extended: Sequence[UUID]) -> ColumnElement[bool]:
    """Return what is true of lines in a call's timeline that say why somebody had more time."""
    extensions = select(DeadlineExtension.id).where(
        DeadlineExtension.id.in_(extended),
        DeadlineExtension.call_id == AuditEvent.subject_id,
        had_extension(AuditEvent.organisation_id),
    )
    return extensions.exists()


def empty_texts(keys: Sequence[UUID]) -> None:
    """Empty what was sent, and what was written about it."""
    revisions = update(ApplicationRevision).where(ApplicationRevision.application_id.in_(keys))
    execute_bulk(revisions.values(answers={}, checksum=""))
    for table, columns in TEXTS.items():
        about = update(table).where(table.application_id.in_(keys))
        execute_bulk(about.values(dict.fromkeys(columns, "")))
    reviews = select(Review.id).where(Review.application_id.in_(keys))
    execute_bulk(update(ReviewScore).where(ReviewScore.review_id.in_(reviews)).values(comment=""))
    execute_bulk(
        update(SubmittedReview).where(SubmittedReview.review_id.in_(reviews)).values(scores={})
    )
