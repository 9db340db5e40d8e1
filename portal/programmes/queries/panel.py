"""The agenda of a panel meeting: the applications of a stage, those to discuss first."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from uuid import UUID

from sqlalchemy import select

from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    ApplicationDecision,
    ApplicationState,
    CallStage,
    ConflictOfInterest,
    ConflictState,
    Person,
    ResultRow,
    StageResult,
)
from portal.programmes.queries.call_applications import is_pending_decision
from portal.programmes.queries.results import corrected_at, in_stage
from portal.programmes.rules.scores import WIDE_SPREAD

#: More than any panel gets through in a day.
MOST = 200


@dataclass(frozen=True, kw_only=True)
class AgendaItem:
    """One application on the agenda: why it is talked about, and who leaves the room for it."""

    row: ResultRow
    discuss: bool
    out: Sequence[str]


def agenda(stage: CallStage, *, actor: Actor) -> Sequence[AgendaItem]:
    """Return the agenda: first what reviewers differ on or too few have read, then the rest."""
    statement = (
        in_stage(stage, actor=actor)
        .outerjoin(ApplicationDecision, is_pending_decision(actor))
        .where(Application.stage_id == stage.id, Application.state == ApplicationState.IN_REVIEW)
        .with_only_columns(
            Application.id, Application.applicant_name, Application.reference,
            StageResult.score, StageResult.reviews, StageResult.spread, StageResult.agreed,
            StageResult.agreed_reason, ApplicationDecision.outcome, ApplicationDecision.rationale,
            corrected_at,
        )
        .order_by(StageResult.score.is_(None), StageResult.score.desc(), Application.id)
        .limit(MOST)
    )  # fmt: skip
    rows = db.session.execute(statement).all()
    out = recused_names([row.id for row in rows])
    items = [
        AgendaItem(
            row=row,
            discuss=row.agreed is None
            and (row.reviews < stage.reviews_wanted or (row.spread or 0) > WIDE_SPREAD),
            out=out[row.id],
        )
        for row in rows
    ]
    return sorted(items, key=lambda item: not item.discuss)


def recused_names(ids: Sequence[UUID]) -> Mapping[UUID, Sequence[str]]:
    """Return who may not take part in talking about each application, by name."""
    statement = (
        select(ConflictOfInterest.application_id, Person.name)
        .join(Person, Person.id == ConflictOfInterest.person_id)
        .where(ConflictOfInterest.application_id.in_(ids))
        .where(ConflictOfInterest.state != ConflictState.CLEARED)
        .order_by(Person.name_key)
    )
    out: dict[UUID, list[str]] = defaultdict(list)
    for application_id, name in db.session.execute(statement):
        out[application_id].append(name)
    return out
