"""Versions of the strategy, their actions with the figures of today, and reviews."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime, timedelta
from uuid import UUID

from sqlalchemy import ColumnElement, Select, exists, extract, func, or_, select, true
from sqlalchemy.orm import aliased, joinedload, selectinload

from portal.core.errors import require_found
from portal.extensions import db
from portal.governance.strategy import rules
from portal.models import (
    Actor,
    Ballot,
    Body,
    BodyKind,
    ConsultationAnswer,
    ConsultationResponse,
    Resolution,
    ResolutionOutcome,
    Strategy,
    StrategyAction,
    StrategyAim,
    StrategyReading,
    StrategyReview,
    StrategyState,
    WrittenProcedure,
)
from portal.platform import cluster, language
from portal.platform.paging import Order, PageOfRows, page

#: So many reviews, versions and resolutions are listed: more than decades bring.
MOST = 500
#: A strategy is often adopted on paper, and typed in afterwards.
TYPED_IN_WITHIN = timedelta(days=183)
Adoption = aliased(Resolution)
#: So many bodies are offered to drive an action.
MOST_BODIES = 500
#: So many thoughts are shown beside the action that they went into.
MOST_THOUGHTS = 20
#: What kinds of bodies adopt a strategy.
DECIDING = (BodyKind.BOARD, BodyKind.ASSEMBLY)
#: States of versions that a body adopted.
ONCE_IN_FORCE = (StrategyState.ADOPTED, StrategyState.REPLACED)
LaterReading, Version = aliased(StrategyReading), aliased(Strategy)


def with_content(strategies: Select[Strategy]) -> Select[Strategy]:
    """Load versions with all that their page shows."""
    actions = selectinload(Strategy.aims).selectinload(StrategyAim.actions)
    return strategies.options(
        joinedload(Strategy.resolution).joinedload(Resolution.body),
        joinedload(Strategy.resolution).joinedload(Resolution.replaced_by),
        actions.joinedload(StrategyAction.owner),
        actions.joinedload(StrategyAction.body),
    )


def strategy_in_force(*, actor: Actor | None) -> Strategy | None:
    """Return the version in force, if this visitor may read it."""
    query = Strategy.visible_to(actor).where(Strategy.state == StrategyState.ADOPTED)
    return db.session.scalar(with_content(query))


def last_replaced() -> Strategy | None:
    """Return the version that was in force before the one that is."""
    query = (
        select(Strategy).join(Strategy.resolution).where(Strategy.state == StrategyState.REPLACED)
    )
    latest = query.order_by(Resolution.decided_on.desc(), Strategy.number.desc())
    return db.session.scalar(latest.limit(1))


def version_of_year(year: int) -> Strategy | None:
    """Return the last version that was in force for a year."""
    query = select(Strategy).where(
        Strategy.state.in_(ONCE_IN_FORCE), Strategy.first_year <= year, Strategy.last_year >= year
    )
    last_adopted = Resolution.decided_on.desc(), Strategy.number.desc()
    return db.session.scalar(query.join(Strategy.resolution).order_by(*last_adopted).limit(1))


def has_review(strategy: Strategy) -> bool:
    """Tell whether somebody wrote what a year of this version brought."""
    query = select(StrategyReview.id).where(StrategyReview.strategy_id == strategy.id)
    return db.session.scalar(query.limit(1)) is not None


def strategy(id: UUID, *, actor: Actor | None) -> Strategy:
    """Find a version that this visitor may read."""
    query = Strategy.visible_to(actor).where(Strategy.id == id)
    return require_found(db.session.scalar(with_content(query)))


def strategies(*, actor: Actor | None) -> Sequence[Strategy]:
    """Return the versions that this visitor may read, the latest first."""
    query = Strategy.visible_to(actor).options(joinedload(Strategy.resolution))
    return db.session.scalars(query.order_by(Strategy.number.desc()).limit(MOST)).all()


def draft_to_read(*, actor: Actor | None) -> Strategy | None:
    """Return the draft that is given to be read, if there is one for this visitor."""
    query = Strategy.visible_to(actor).where(Strategy.state == StrategyState.PROPOSED)
    return db.session.scalar(query.order_by(Strategy.number.desc()).limit(1))


def aim(id: UUID, *, actor: Actor) -> StrategyAim:
    """Find an aim of a version that somebody may read."""
    query = StrategyAim.visible_to(actor).where(StrategyAim.id == id)
    return require_found(db.session.scalar(query.options(joinedload(StrategyAim.strategy))))


def action(id: UUID, *, actor: Actor | None) -> StrategyAction:
    """Find an action of a version that this visitor may read."""
    query = (
        StrategyAction.visible_to(actor)
        .where(StrategyAction.id == id)
        .options(
            joinedload(StrategyAction.owner),
            joinedload(StrategyAction.body),
            joinedload(StrategyAction.aim).joinedload(StrategyAim.strategy),
        )
    )
    return require_found(db.session.scalar(query))


def latest_copy(of: StrategyAction) -> StrategyAction:
    """Return an action as it was adopted last, or as it is if no version with it was adopted."""
    if of.aim.strategy.state is StrategyState.ADOPTED:
        return of
    copies = (
        select(StrategyAction)
        .join(StrategyAction.aim)
        .join(StrategyAim.strategy)
        .where((StrategyAction.id == of.history_id) | (StrategyAction.first_id == of.history_id))
        .where(Strategy.state.in_(ONCE_IN_FORCE))
        .order_by(Strategy.state != StrategyState.ADOPTED, Strategy.number.desc())
    )
    return db.session.scalar(copies.limit(1)) or of


def action_to_report(id: UUID, *, actor: Actor) -> StrategyAction:
    """Find an action to report on: for a draft's copy, the adopted one, whose figures it shares."""
    found = action(id, actor=actor)
    if found.aim.strategy.state in ONCE_IN_FORCE:
        return found
    return action(latest_copy(found).id, actor=actor)


def is_reported_in_public(action: StrategyAction) -> bool:
    """Tell whether strangers can read an action, or its copy in force: they share reports."""
    history_id = func.coalesce(StrategyAction.first_id, StrategyAction.id)
    public = StrategyAction.visible_to(None).where(
        history_id == action.history_id,
        (StrategyAction.id == action.id)
        | StrategyAction.aim.has(StrategyAim.strategy.has(state=StrategyState.ADOPTED)),
    )
    return bool(db.session.scalar(select(public.exists())))


def visible_bodies(actions: Collection[StrategyAction], *, actor: Actor | None) -> Collection[UUID]:
    """Return those of the bodies that drive some actions that a visitor may know of."""
    query = Body.visible_to(actor).where(Body.id.in_({each.body_id for each in actions}))
    return set(db.session.scalars(query.with_only_columns(Body.id)))


def review(id: UUID, *, actor: Actor) -> StrategyReview:
    """Find the review of a year."""
    query = StrategyReview.visible_to(actor).where(StrategyReview.id == id)
    return require_found(db.session.scalar(query))


def reviews(*, actor: Actor | None) -> Sequence[StrategyReview]:
    """Return what the cluster says of its years, the latest first."""
    query = StrategyReview.visible_to(actor).order_by(StrategyReview.year.desc())
    return db.session.scalars(query.limit(MOST)).all()


def review_of_year(year: int | None) -> StrategyReview | None:
    """Return the review of a year, if somebody wrote it."""
    return db.session.scalar(select(StrategyReview).where(StrategyReview.year == year).limit(1))


def waits_for_review(year: int) -> ColumnElement[bool]:
    """Return what is true when a strategy was in force for a year, and nobody wrote its review."""
    adopted = Version.state.in_(ONCE_IN_FORCE)
    in_its_years = (Version.first_year <= year, Version.last_year >= year)
    return exists().where(adopted, *in_its_years) & ~exists().where(StrategyReview.year == year)


def year_to_review(*, now: datetime) -> int:
    """Return the year whose review is to be written: the last, until it has one."""
    year = rules.local_day(now=now).year
    return year - 1 if db.session.scalar(select(waits_for_review(year - 1))) else year


def counts_for(strategy: Strategy, reading: type[StrategyReading]) -> ColumnElement[bool]:
    """Return what is true of a version's own figures, and not of those of one for later years.

    These begin when the other was adopted, but not in its first January: last figures come in then.
    """
    if strategy.state is not StrategyState.REPLACED:
        return true()
    month = extract("year", reading.read_on) * 100 + extract("month", reading.read_on)
    adopted_on = require_found(strategy.resolution).decided_on
    going_on = later_copies(reading, since=adopted_on).where(
        Strategy.first_year > strategy.first_year,
        reading.read_on > Resolution.decided_on,
        month > Strategy.first_year * 100 + 1,
    )
    return ~going_on.exists()


def is_readable(
    strategy: Strategy, reading: type[StrategyReading], *, actor: Actor | None
) -> ColumnElement[bool]:
    """Return what is true of readings but those told for another version that one may not read.

    All copies of an action share them. Only its adoption lets a version show the earlier ones.
    """
    visible = Strategy.visible_to(actor).with_only_columns(Strategy.id).correlate(None)
    if strategy.state is StrategyState.PROPOSED:
        history_id = func.coalesce(StrategyAction.first_id, StrategyAction.id)
        closed = select(StrategyAction.id).join(StrategyAction.aim).join(StrategyAim.strategy)
        closed = closed.where(Strategy.state == StrategyState.ADOPTED, Strategy.id.not_in(visible))
        return ~closed.where(history_id == reading.action_id).correlate(reading).exists()
    if strategy.state is not StrategyState.REPLACED:
        return true()
    adopted_on = require_found(strategy.resolution).decided_on
    closed = later_copies(reading, since=adopted_on).where(
        Strategy.id.not_in(visible), cluster.day_of(reading.created_at) >= Resolution.decided_on
    )
    return ~closed.exists()


def later_copies(reading: type[StrategyReading], *, since: date) -> Select[UUID]:
    """Select the copies of a reading's action in the versions that were adopted since a day."""
    return (
        select(StrategyAction.id)
        .join(StrategyAction.aim)
        .join(StrategyAim.strategy)
        .join(Strategy.resolution)
        .where(StrategyAction.first_id == reading.action_id, Strategy.state.in_(ONCE_IN_FORCE))
        .where(Resolution.decided_on >= since)
        .correlate(reading)
    )


def latest_readings(
    actions: Collection[StrategyAction], of: Strategy, *, actor: Actor | None
) -> Mapping[UUID, StrategyReading]:
    """Return how far actions are, by the `history_id` that their readings belong to."""
    latest = (
        select(LaterReading.id)
        .where(LaterReading.action_id == StrategyReading.action_id, counts_for(of, LaterReading))
        .where(is_readable(of, LaterReading, actor=actor))
        .order_by(LaterReading.read_on.desc(), LaterReading.id.desc())
        .limit(1)
        .correlate(StrategyReading)
        .scalar_subquery()
    )
    theirs = StrategyReading.action_id.in_([each.history_id for each in actions])
    query = select(StrategyReading).where(theirs, StrategyReading.id == latest)
    return {reading.action_id: reading for reading in db.session.scalars(query)}


def latest_reading(action: StrategyAction, *, actor: Actor | None) -> StrategyReading | None:
    """Return how far one action is."""
    return latest_readings([action], action.aim.strategy, actor=actor).get(action.history_id)


def readings(action: StrategyAction, mark: str | None, *, actor: Actor | None) -> PageOfRows:
    """Return a page of an action's readings, the latest first.

    What was told of a day once more puts right what was told before.
    """
    put_right = exists().where(
        LaterReading.action_id == StrategyReading.action_id,
        LaterReading.read_on == StrategyReading.read_on,
        LaterReading.id > StrategyReading.id,
    )
    query = select(StrategyReading).where(StrategyReading.action_id == action.history_id)
    query = query.where(~put_right, is_readable(action.aim.strategy, StrategyReading, actor=actor))
    return page(query, Order(StrategyReading.read_on, StrategyReading.id, descending=True), mark)


def thoughts_in(action: StrategyAction, *, actor: Actor | None) -> Sequence[ConsultationAnswer]:
    """Return thoughts that went into an action, in this version or an earlier one."""
    history = action.history_id
    same = select(StrategyAction.id).where(
        or_(StrategyAction.id == history, StrategyAction.first_id == history)
    )
    order = (ConsultationAnswer.question_id, ConsultationAnswer.id)
    # Chosen without the joins, and in the order of an index, so that SQLite stops after the first.
    first = (
        ConsultationAnswer.visible_to(actor)
        .with_only_columns(ConsultationAnswer.id)
        .where(ConsultationAnswer.action_id.in_(same), ConsultationAnswer.shows_outcome(actor))
        .order_by(*order)
        .limit(MOST_THOUGHTS)
    )
    query = (
        select(ConsultationAnswer)
        .where(ConsultationAnswer.id.in_(first))
        .options(
            joinedload(ConsultationAnswer.response).joinedload(ConsultationResponse.organisation),
            joinedload(ConsultationAnswer.response).joinedload(ConsultationResponse.person),
            joinedload(ConsultationAnswer.question),
        )
        .order_by(*order)
        .limit(MOST_THOUGHTS)
    )
    return db.session.scalars(query).all()


def resolutions(of: Strategy, *, actor: Actor) -> Sequence[Resolution]:
    """Return the resolutions that can have adopted a version.

    A board or the members adopted them, and no other version with them or after them. One from
    before the draft was begun counts if it is recent.
    """
    begun = language.day_of(of.created_at, language.zone())
    adopted_later = exists().where(
        Strategy.id != of.id,
        Strategy.state.in_(ONCE_IN_FORCE),
        Strategy.resolution_id == Adoption.id,
        Adoption.decided_on > Resolution.decided_on,
    )
    deciding = select(Body.id).where(Body.kind.in_(DECIDING))
    used = select(Strategy.resolution_id).where(Strategy.state.in_(ONCE_IN_FORCE))
    query = Resolution.visible_to(actor).where(
        Resolution.outcome == ResolutionOutcome.ADOPTED,
        ~Resolution.is_replaced(),
        Resolution.body_id.in_(deciding),
        Resolution.decided_on >= begun - TYPED_IN_WITHIN,
        ~adopted_later,
        Resolution.id.not_in(used),
    )
    latest = query.order_by(Resolution.decided_on.desc(), Resolution.id.desc()).limit(MOST)
    return db.session.scalars(latest.options(joinedload(Resolution.body))).all()


def resolution_by_mistake() -> Resolution | None:
    """Return the resolution that was written down with a mistaken version, and holds still.

    No meeting, no vote and no written procedure stands behind it.
    """
    elsewhere = (WrittenProcedure.resolution_id, Ballot.resolution_id)
    query = (
        select(Resolution)
        .join(Strategy, Strategy.resolution_id == Resolution.id)
        .where(
            Strategy.state == StrategyState.MISTAKEN,
            Resolution.item_id.is_(None),
            *(~exists().where(column == Resolution.id) for column in elsewhere),
            ~Resolution.is_replaced(),
        )
    )
    return db.session.scalar(query.order_by(Strategy.number.desc()).limit(1))


def deciding_bodies() -> Sequence[Body]:
    """Return the bodies that can adopt a strategy."""
    query = select(Body).where(Body.kind.in_(DECIDING))
    return db.session.scalars(query.order_by(Body.kind.desc(), Body.id).limit(MOST)).all()


def bodies(*, actor: Actor) -> Sequence[Body]:
    """Return the bodies that there are now."""
    query = Body.visible_to(actor).where(Body.dissolved_on.is_(None))
    rows = db.session.scalars(query.order_by(Body.id).limit(MOST_BODIES))
    return sorted(rows, key=language.by_name)


def is_public() -> bool:
    """Tell whether everybody may read the strategy in force."""
    query = Strategy.visible_to(None).where(Strategy.state == StrategyState.ADOPTED)
    return db.session.scalar(query.with_only_columns(Strategy.id).limit(1)) is not None
