"""The audit trail: written in the transaction that does the deed, read as a timeline."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Any, Self
from uuid import UUID

from flask import g, has_request_context
from sqlalchemy import ColumnElement, SQLColumnExpression, case, select
from sqlalchemy.orm import aliased

from portal.core.vocabulary import Word
from portal.core.wording import Bilingual
from portal.core.workflow import Step
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    AffiliationRole,
    AuditEvent,
    Organisation,
    Person,
    ResultRow,
    Row,
    StaffRole,
)
from portal.platform.language import current, erased_name, translate
from portal.platform.paging import Order, PageOfRows, page

#: What each deed is called in a timeline; every room adds its own when it is put together.
LABELS: dict[str, str] = {}
#: What a deed is called by the state that it led to, where one deed leads to several.
OUTCOMES: dict[tuple[str, str], str] = {}
#: As it was written: moments may be alike, and those of two processes out of step.
OnBehalfOf = aliased(Organisation)
NEWEST_FIRST = Order(AuditEvent.seq, AuditEvent.seq, descending=True)
#: Under which `details` keep the key of the person whose name is the note.
NAMED = "person"


#: How a timeline calls the subject of a deed that is told of elsewhere, by its table.
TITLES: dict[str, Callable[[Any], Bilingual]] = {}


class AuditAction(Word):
    """A deed as the audit keeps it, with the words that a timeline shows."""


def register_actions(deeds: type[AuditAction]) -> None:
    """Register the audit actions of a room."""
    LABELS.update({deed.value: deed.label for deed in deeds})


def name_outcomes(deed: AuditAction, labels: Mapping[Word, str]) -> None:
    """Learn what a timeline calls a deed by the state that it led to."""
    OUTCOMES.update({(deed.value, state.value): label for state, label in labels.items()})


def name_subjects(kind: type[Row], title: Callable[[Any], Bilingual]) -> None:
    """Learn what a timeline calls rows of a kind, where other things are told of too."""
    TITLES[kind.__tablename__] = title


def in_both(name: str, text: Bilingual) -> dict[str, str]:
    """Return a text as `details` keep it: read in the language of the page."""
    return {name: text.en or text.nb, f"{name}_nb": text.nb or text.en}


@dataclass(frozen=True, kw_only=True)
class AuditContext:
    """What an audit line holds beside its action and subject.

    `organisation_id` puts it in that organisation's timeline too. `on_behalf_of_id` says for whom
    staff acted. `internal` keeps it among staff. `details` must hold no personal data; its `title`
    names the subject where other things are told of too, its `part` names a part of the subject.
    """

    organisation_id: UUID | None = None
    on_behalf_of_id: UUID | None = None
    step: Step | None = None
    note: str = ""
    internal: bool = False
    details: dict[str, Any] = field(default_factory=dict)

    def naming(self, person: Person | Actor, *, typed: str = "") -> Self:
        """Return it with somebody's name as its note, which an erasure finds after a new name."""
        details = self.details | {NAMED: str(person.id)}
        return replace(self, note=typed or person.name, details=details)


def record(
    deed: AuditAction,
    subject: Row,
    *,
    actor: Actor,
    now: datetime,
    about: AuditContext | None = None,
) -> None:
    """Write down who did what, in the transaction that does it.

    Flushes first: a subject made a moment ago has its id only then.
    """
    db.session.flush()
    about = about or AuditContext()
    title = TITLES.get(subject.__tablename__) if about.organisation_id else None
    details = (in_both("title", title(subject)) if title else {}) | about.details
    db.session.add(
        AuditEvent(
            at=now,
            action=deed.value,
            actor_id=None if actor is PORTAL else actor.id,
            actor_name=actor.name,
            subject_type=subject.__tablename__,
            subject_id=subject.id,
            organisation_id=about.organisation_id,
            on_behalf_of_id=about.on_behalf_of_id,
            before=about.step and about.step.before.value,
            after=about.step and about.step.after.value,
            note=about.note,
            internal=about.internal,
            details=details,
            request_id=g.get("request_id", "") if has_request_context() else "",
        )
    )


@dataclass(frozen=True, kw_only=True)
class TimelineEntry:
    """One line of a timeline."""

    at: datetime
    label: str
    who: str
    on_behalf: str
    note: str
    what: str = ""


def timeline(
    subject: Row,
    mark: str | None,
    *,
    internal: bool,
    most: int = 50,
    with_organisation: bool = False,
) -> PageOfRows:
    """Return what happened to something, newest first; `internal` includes what is for staff.

    `mark` is where to go on, as in every list. `with_organisation` adds what happened to anything
    that belongs to the subject, an organisation.
    """
    return timeline_of(
        type(subject),
        subject.id,
        mark,
        internal=internal,
        most=most,
        with_organisation=with_organisation,
    )


def timeline_of(
    kind: type[Row],
    id: UUID,
    mark: str | None,
    *,
    internal: bool,
    most: int = 50,
    with_organisation: bool = False,
    only: ColumnElement[bool] | None = None,
) -> PageOfRows:
    """Return the timeline of something by its key; `only` narrows it to some of its lines.

    Staff also read what happened to the organisations that were merged into one, by name.
    """
    concerned = (AuditEvent.subject_type == kind.__tablename__) & (AuditEvent.subject_id == id)
    for_whom: SQLColumnExpression[UUID | None] = AuditEvent.on_behalf_of_id
    if with_organisation:
        concerned |= AuditEvent.organisation_id == id
    if with_organisation and internal:
        merged = select(Organisation.id).where(Organisation.merged_into_id == id)
        # Read first: beside OR, PostgreSQL uses no index for a subquery.
        parts = db.session.scalars(merged).all()
        of_part = AuditEvent.organisation_id.in_(parts)
        on_part = (AuditEvent.subject_type == kind.__tablename__) & AuditEvent.subject_id.in_(parts)
        concerned |= of_part | on_part
        for_whom = case(
            (of_part, AuditEvent.organisation_id), (on_part, AuditEvent.subject_id), else_=for_whom
        )
    if only is not None:
        concerned &= only
    events = (
        select(
            AuditEvent.seq,
            AuditEvent.at,
            AuditEvent.action,
            AuditEvent.after,
            AuditEvent.actor_id,
            AuditEvent.actor_name,
            AuditEvent.note,
            OnBehalfOf.display_name,
            AuditEvent.subject_id,
            AuditEvent.details,
        )
        .outerjoin(OnBehalfOf, OnBehalfOf.id == for_whom)
        .where(concerned)
    )
    if not internal:
        events = events.where(AuditEvent.internal.is_(False))
    history = page(events, NEWEST_FIRST, mark, size=most)
    return replace(history, rows=[timeline_entry(id, row) for row in history.rows])


def timeline_entry(page_id: UUID, row: ResultRow) -> TimelineEntry:
    """Put a row of the audit into words, for the page of its subject or of another."""
    title = "" if row.subject_id == page_id else in_own_language(row.details, "title")
    return TimelineEntry(
        at=row.at,
        label=OUTCOMES.get((row.action, row.after)) or LABELS.get(row.action, row.action),
        who=(row.actor_name or erased_name()) if row.actor_id else "",
        on_behalf=row.display_name or "",
        note=row.note,
        what=in_own_language(row.details, "part") or role_of(row) or title,
    )


def in_own_language(details: Mapping[str, Any], name: str) -> str:
    """Return a text of `in_both` in the reader's language."""
    return details.get(f"{name}_{current()}") or details.get(name) or ""


def role_of(row: ResultRow) -> str:
    """Return which role a deed is about, if it is about one."""
    role = row.details.get("role")
    kind = StaffRole if row.action.startswith("staff_grant.") else AffiliationRole
    return translate(kind.of(role).label) if role else ""


#: The names of earlier versions, which other programs may use.
About = AuditContext
Deed = AuditAction
learn = register_actions
