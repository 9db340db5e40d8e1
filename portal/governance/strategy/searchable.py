"""What can be found of the strategy as it stands, of its actions, and of consultations."""

from collections.abc import Iterator, Sequence
from uuid import UUID

from sqlalchemy import Select, select
from sqlalchemy.orm import selectinload

from portal.core.wording import N_
from portal.extensions import db
from portal.models import (
    Actor,
    Consultation,
    ConsultationQuestion,
    Strategy,
    StrategyAction,
    StrategyAim,
    StrategyState,
)
from portal.platform.language import LANGUAGES
from portal.search import Document, Source, register_source
from portal.search.texts import in_both_languages, join_texts, plain_text, title_in

#: The parts may have been read before one was added or removed.
AFRESH = {"populate_existing": True}


def init_app() -> None:
    """Register the sources of the search index."""
    for source in (STRATEGY, ACTIONS, CONSULTATIONS):
        register_source(source)


def strategy_documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of versions of the strategy, with their aims."""
    rows = select(Strategy).where(Strategy.id.in_(ids)).options(selectinload(Strategy.aims))
    for row in db.session.scalars(rows, execution_options=AFRESH):
        yield from with_parts(row, row.aims, f"/strategy/versions/{row.id}", part_field="title")


def with_parts(
    row: Strategy | Consultation,
    parts: Sequence[StrategyAim | ConsultationQuestion],
    address: str,
    *,
    part_field: str,
) -> Iterator[Document]:
    """Make a document of each language in which a row or its parts say something."""
    for language in LANGUAGES[:2]:
        texts = [plain_text(getattr(row, f"text_{language}"))]
        for part in parts:
            texts.append(getattr(part, f"{part_field}_{language}"))
            if isinstance(part, StrategyAim):  # it has no page of its own to be found on
                texts.append(plain_text(getattr(part, f"text_{language}")))
        if title := title_in(language, row, "title", paragraphs=texts):
            yield Document(
                subject_id=row.id,
                language=language,
                title=title,
                text=join_texts(*texts, between=" · "),
                address=address,
            )


def action_documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of what is done for the aims."""
    for row in db.session.scalars(select(StrategyAction).where(StrategyAction.id.in_(ids))):
        address = f"/strategy/actions/{row.id}"
        yield from in_both_languages(row, address, title="title", texts=("text",))


def consultation_documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of consultations, with their questions."""
    rows = select(Consultation).where(Consultation.id.in_(ids))
    rows = rows.options(selectinload(Consultation.questions))
    for row in db.session.scalars(rows, execution_options=AFRESH):
        yield from with_parts(row, row.questions, f"/consultations/{row.id}", part_field="label")


def visible_strategies(actor: Actor | None) -> Select[Strategy]:
    """Select the versions that a visitor may read, but for those that count no more."""
    over = (StrategyState.REPLACED, StrategyState.MISTAKEN)
    return Strategy.visible_to(actor).where(Strategy.state.not_in(over))


def visible_actions(actor: Actor | None) -> Select[StrategyAction]:
    """Select the actions of these versions."""
    read = visible_strategies(actor).with_only_columns(Strategy.id)
    aims = select(StrategyAim.id).where(StrategyAim.strategy_id.in_(read))
    return select(StrategyAction).where(StrategyAction.aim_id.in_(aims))


STRATEGY = Source(
    kind="strategy",
    label=N_("Strategy"),
    rank=47,
    model=Strategy,
    documents=strategy_documents,
    visible=visible_strategies,
    follows={StrategyAim: "strategy_id"},
)

ACTIONS = Source(
    kind="strategy_action",
    label=N_("Actions of the strategy"),
    rank=48,
    model=StrategyAction,
    documents=action_documents,
    visible=visible_actions,
)

CONSULTATIONS = Source(
    kind="consultation",
    label=N_("Consultations"),
    rank=49,
    model=Consultation,
    documents=consultation_documents,
    visible=Consultation.visible_to,
    follows={ConsultationQuestion: "consultation_id"},
)
