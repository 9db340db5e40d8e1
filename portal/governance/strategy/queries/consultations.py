"""Queries for consultations, their respondents, answers, and thoughts with their outcomes."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Select, exists, func, or_, select
from sqlalchemy.orm import contains_eager, joinedload, selectinload

from portal.core.errors import require_found
from portal.extensions import db
from portal.governance.strategy import rules
from portal.governance.strategy.audit_actions import ConsultationAuditAction
from portal.models import (
    Actor,
    AuditEvent,
    BodySeat,
    Consultation,
    ConsultationAnswer,
    ConsultationQuestion,
    ConsultationQuestionKind,
    ConsultationResponse,
    ConsultationState,
    Membership,
    MembershipPeriod,
    Resolution,
    SeatRole,
    Strategy,
    StrategyAction,
    StrategyAim,
    StrategyReview,
    StrategyState,
    consultation_body,
    seat_counts,
)
from portal.models.members.membership import counts_now
from portal.platform import cluster
from portal.platform.paging import Order, PageOfRows, page
from portal.platform.versions import short_hash

#: So many thoughts are answered at once at most, and shown to choose from.
AT_ONCE = 25
#: A consultation has no more questions with options than would fill so many rows.
MOST_ROWS = 1000
MOST_PARTS = 200
BY_LAST_DAY = Order(Consultation.closes_on, Consultation.id, descending=True)


def consultations(mark: str | None, *, actor: Actor | None) -> PageOfRows:
    """Return a page of the consultations that this visitor may read, the latest first."""
    return page(Consultation.visible_to(actor), BY_LAST_DAY, mark)


def consultation(id: UUID, *, actor: Actor | None) -> Consultation:
    """Find a consultation that this visitor may read."""
    query = Consultation.visible_to(actor).where(Consultation.id == id)
    loaded = query.options(selectinload(Consultation.questions), selectinload(Consultation.bodies))
    return require_found(db.session.scalar(loaded))


def question(id: UUID, *, actor: Actor) -> ConsultationQuestion:
    """Find a question of a consultation that somebody may read."""
    query = ConsultationQuestion.visible_to(actor).where(ConsultationQuestion.id == id)
    return require_found(
        db.session.scalar(query.options(joinedload(ConsultationQuestion.consultation)))
    )


def with_names(responses: Select[ConsultationResponse]) -> Select[ConsultationResponse]:
    """Load responses with their organisation or person."""
    return responses.options(
        joinedload(ConsultationResponse.organisation),
        joinedload(ConsultationResponse.person),
        joinedload(ConsultationResponse.author),
    )


def response(id: UUID, *, actor: Actor) -> ConsultationResponse:
    """Find one of the actor's responses, with its answers."""
    query = with_names(ConsultationResponse.visible_to(actor)).where(ConsultationResponse.id == id)
    loaded = query.options(
        joinedload(ConsultationResponse.consultation).selectinload(Consultation.questions),
        selectinload(ConsultationResponse.answers),
    )
    own_response: ConsultationResponse = require_found(db.session.scalar(loaded))
    return own_response


def own_responses(
    consultations: Collection[Consultation], *, actor: Actor | None
) -> Mapping[UUID, Sequence[ConsultationResponse]]:
    """Return the actor's responses, by consultation."""
    by_consultation: defaultdict[UUID, list[ConsultationResponse]] = defaultdict(list)
    if actor is None:
        return by_consultation
    of_these = ConsultationResponse.consultation_id.in_([each.id for each in consultations])
    # Asked by itself, so that SQLite begins with these few and not with all who were asked.
    ids = ConsultationResponse.visible_to(actor).with_only_columns(ConsultationResponse.id)
    own = with_names(select(ConsultationResponse)).where(ConsultationResponse.id.in_(ids), of_these)
    for each in db.session.scalars(own.order_by(ConsultationResponse.id).limit(MOST_PARTS)):
        by_consultation[each.consultation_id].append(each)
    return by_consultation


def organisations_to_ask(consultation: Consultation, *, now: datetime) -> set[UUID]:
    """Return the organisations to consult: members, and those with a seat in a consulted body."""
    organisation_ids: set[UUID] = set()
    if consultation.asks_members:
        today = rules.local_day(now=now)
        members = select(Membership.organisation_id).join(
            MembershipPeriod, MembershipPeriod.membership_id == Membership.id
        )
        organisation_ids |= set(
            db.session.scalars(members.where(*counts_now(today, today - cluster.grace())))
        )
    seats = select_seats(consultation, now=now).with_only_columns(BodySeat.organisation_id)
    organisation_ids |= {id for id in db.session.scalars(seats) if id}
    return organisation_ids


def people_to_ask(consultation: Consultation, *, now: datetime) -> set[UUID]:
    """Return the people to consult in person: those with a personal seat in a consulted body."""
    seats = select_seats(consultation, now=now).with_only_columns(BodySeat.person_id)
    return set(db.session.scalars(seats.where(BodySeat.organisation_id.is_(None))))


def select_seats(consultation: Consultation, *, now: datetime) -> Select[BodySeat]:
    """Select the seats in the bodies that are asked, but for those of secretaries."""
    bodies = select(consultation_body.c.body_id).where(
        consultation_body.c.consultation_id == consultation.id
    )
    return select(BodySeat).where(
        BodySeat.body_id.in_(bodies), BodySeat.role != SeatRole.SECRETARY, *seat_counts(now=now)
    )


def open_consultations(*, today: date) -> Sequence[UUID]:
    """Return the consultations that take answers on a day."""
    return db.session.scalars(
        select(Consultation.id).where(
            Consultation.state == ConsultationState.PUBLISHED,
            Consultation.opens_on <= today,
            Consultation.closes_on >= today,
        )
    ).all()


def responses_to_invite(consultation_id: UUID) -> Sequence[UUID]:
    """Return the responses whose invitation is not sent yet."""
    return db.session.scalars(
        select(ConsultationResponse.id).where(
            ConsultationResponse.consultation_id == consultation_id,
            ConsultationResponse.invited_at.is_(None),
        )
    ).all()


def responses_to_remind(*, now: datetime) -> Sequence[UUID]:
    """Return the unsent responses that are due a reminder."""
    today, asked_before = rules.local_day(now=now), now - rules.REMINDED_BEFORE
    return db.session.scalars(
        select(ConsultationResponse.id)
        .join(ConsultationResponse.consultation)
        .where(
            Consultation.state == ConsultationState.PUBLISHED,
            Consultation.closes_on >= today,
            Consultation.closes_on <= today + rules.REMINDED_BEFORE,
            ConsultationResponse.sent_at.is_(None),
            ConsultationResponse.reminded_at.is_(None),
            ConsultationResponse.invited_at <= asked_before,
        )
    ).all()


def responses_to_notify(consultation_id: UUID) -> Sequence[UUID]:
    """Return the responses with thoughts whose authors were not told the outcome yet."""
    thoughts = select(ConsultationAnswer.response_id).where(ConsultationAnswer.text != "")
    return db.session.scalars(
        select(ConsultationResponse.id).where(
            ConsultationResponse.consultation_id == consultation_id,
            ConsultationResponse.sent_at.is_not(None),
            ConsultationResponse.told_at.is_(None),
            ConsultationResponse.id.in_(thoughts),
        )
    ).all()


def notified_responses(strategy: Strategy) -> Sequence[ConsultationResponse]:
    """Return the responses whose authors were told that a thought went into this strategy."""
    aims = select(StrategyAim.id).where(StrategyAim.strategy_id == strategy.id)
    actions = select(StrategyAction.id).where(StrategyAction.aim_id.in_(aims))
    went = or_(ConsultationAnswer.aim_id.in_(aims), ConsultationAnswer.action_id.in_(actions))
    thoughts = select(ConsultationAnswer.response_id).where(went)
    query = with_names(select(ConsultationResponse)).where(
        ConsultationResponse.told_at.is_not(None), ConsultationResponse.id.in_(thoughts)
    )
    return db.session.scalars(query.options(joinedload(ConsultationResponse.consultation))).all()


def any_response(id: UUID) -> ConsultationResponse:
    """Return a response for a job, locked so that each letter is sent once."""
    query = select(ConsultationResponse).where(ConsultationResponse.id == id)
    return require_found(db.session.scalar(query.with_for_update()))


@dataclass(frozen=True, kw_only=True)
class ResponseCount:
    """How many were asked, and how many answered."""

    asked: int
    answered: int


def turnout(consultation: Consultation) -> ResponseCount:
    """Return how many were invited to a consultation and answered: as stored, else counted."""
    if consultation.asked_count is None or consultation.answered_count is None:
        return count_turnout(consultation)
    return ResponseCount(asked=consultation.asked_count, answered=consultation.answered_count)


def is_anybody_asked(consultation: Consultation) -> bool:
    """Tell whether somebody has been given a response to fill in."""
    asked = exists().where(ConsultationResponse.consultation_id == consultation.id)
    return bool(db.session.scalar(select(asked)))


def count_turnout(consultation: Consultation) -> ResponseCount:
    """Count who was invited to a consultation, and who answered."""
    query = select(
        func.count(ConsultationResponse.id), func.count(ConsultationResponse.sent_at)
    ).where(ConsultationResponse.consultation_id == consultation.id)
    invited, answered = db.session.execute(query.limit(1)).one()
    return ResponseCount(asked=invited, answered=answered)


def tallies(consultation: Consultation) -> Mapping[UUID, Mapping[int, int]]:
    """Return how often each number was answered to each question: as stored, else counted."""
    if consultation.answered_count is None:
        return count_tallies(consultation)
    return {UUID(id): dict(pairs) for id, pairs in consultation.tallies.items()}


def count_tallies(consultation: Consultation) -> Mapping[UUID, Mapping[int, int]]:
    """Count the answers to each question that is chosen or rated, by their number."""
    query = (
        select(ConsultationAnswer.question_id, ConsultationAnswer.number, func.count())
        .join(ConsultationAnswer.response)
        .where(
            ConsultationResponse.consultation_id == consultation.id,
            ConsultationResponse.sent_at.is_not(None),
            ConsultationAnswer.number.is_not(None),
        )
        .group_by(ConsultationAnswer.question_id, ConsultationAnswer.number)
        .limit(MOST_ROWS)
    )
    counts: defaultdict[UUID, dict[int, int]] = defaultdict(dict)
    for question_id, number, times in db.session.execute(query):
        counts[question_id][number or 0] = times
    return counts


def closed_without_tallies(*, today: date) -> Sequence[UUID]:
    """Return the consultations that are closed on a day, and whose answers are not counted yet."""
    query = select(Consultation.id).where(
        Consultation.state != ConsultationState.DRAFT,
        Consultation.closes_on < today,
        Consultation.answered_count.is_(None),
    )
    return db.session.scalars(query.order_by(Consultation.id)).all()


def is_thought_of(consultation: Consultation) -> ColumnElement[bool]:
    """Return the condition for an answer in words to a question of a consultation."""
    question_ids = [
        each.id for each in consultation.questions if each.kind is ConsultationQuestionKind.TEXT
    ]
    return ConsultationAnswer.question_id.in_(question_ids)


def select_thoughts(
    consultation: Consultation, *, actor: Actor | None
) -> Select[ConsultationAnswer]:
    """Select the thoughts of a consultation that this visitor may read, with whose they are."""
    response = joinedload(ConsultationAnswer.response)
    return (
        ConsultationAnswer.visible_to(actor)
        .where(is_thought_of(consultation))
        .options(
            response.joinedload(ConsultationResponse.organisation),
            response.joinedload(ConsultationResponse.person),
            joinedload(ConsultationAnswer.question),
            joinedload(ConsultationAnswer.aim),
            joinedload(ConsultationAnswer.action),
        )
    )


def thoughts(consultation: Consultation, mark: str | None, *, actor: Actor | None) -> PageOfRows:
    """Return a page of thoughts, in the order in which they came."""
    query = select_thoughts(consultation, actor=actor)
    return page(query, Order(ConsultationAnswer.id, ConsultationAnswer.id), mark)


def thoughts_to_answer(
    consultation: Consultation, *, only: UUID | None = None, actor: Actor
) -> Sequence[ConsultationAnswer]:
    """Return the next thoughts without an outcome, or `only` one."""
    waits = ConsultationAnswer.outcome.is_(None) if only is None else ConsultationAnswer.id == only
    query = select_thoughts(consultation, actor=actor).where(waits)
    return db.session.scalars(query.order_by(ConsultationAnswer.id).limit(AT_ONCE)).all()


def unanswered_thought(consultation: Consultation) -> bool:
    """Tell whether nobody has said yet what became of some thought."""
    query = (
        select(ConsultationAnswer.id)
        .join(ConsultationAnswer.response)
        .where(
            ConsultationResponse.consultation_id == consultation.id,
            ConsultationResponse.sent_at.is_not(None),
            ConsultationAnswer.text != "",
            ConsultationAnswer.outcome.is_(None),
        )
    )
    return db.session.scalar(query.limit(1)) is not None


def outcomes_fingerprint(consultation: Consultation, *, actor: Actor) -> str:
    """Return a short hash that changes when anybody else says what became of a thought."""
    by_others = select(AuditEvent.seq).where(
        AuditEvent.subject_type == Consultation.__tablename__,
        AuditEvent.subject_id == consultation.id,
        AuditEvent.action == ConsultationAuditAction.HANDLED.value,
        AuditEvent.actor_id != actor.id,
    )
    return short_hash(db.session.scalar(by_others.order_by(AuditEvent.seq.desc()).limit(1)))


def thought(id: UUID, *, actor: Actor | None) -> ConsultationAnswer:
    """Find a thought with all that came of it, for whoever may read it."""
    response = joinedload(ConsultationAnswer.response)
    strategy = joinedload(StrategyAim.strategy).joinedload(Strategy.resolution)
    into = joinedload(ConsultationAnswer.action).joinedload(StrategyAction.aim)
    query = (
        ConsultationAnswer.visible_to(actor)
        .where(ConsultationAnswer.id == id)
        .options(
            response.joinedload(ConsultationResponse.consultation),
            response.joinedload(ConsultationResponse.organisation),
            response.joinedload(ConsultationResponse.person),
            joinedload(ConsultationAnswer.question),
            joinedload(ConsultationAnswer.aim).options(strategy.joinedload(Resolution.body)),
            into.options(strategy.joinedload(Resolution.body)),
        )
    )
    return require_found(db.session.scalar(query))


def reviews_since(
    thought: ConsultationAnswer, strategy: Strategy, *, actor: Actor | None
) -> Sequence[StrategyReview]:
    """Return the reviews written after a thought came in: of a version, also as it was amended."""
    is_own = StrategyReview.strategy_id == strategy.id
    of_its_years = StrategyReview.year.between(strategy.first_year, strategy.last_year)
    query = StrategyReview.visible_to(actor).where(
        is_own | of_its_years if strategy.state is StrategyState.REPLACED else is_own,
        StrategyReview.created_at > thought.response.sent_at,
    )
    return db.session.scalars(query.order_by(StrategyReview.year).limit(MOST_PARTS)).all()


def strategies_from(consultation: Consultation, *, actor: Actor | None) -> Sequence[Strategy]:
    """Return the versions of the strategy that thoughts of a consultation went into."""
    thought = exists().where(is_thought_of(consultation), ConsultationAnswer.shows_outcome(actor))
    of_actions = select(StrategyAction.aim_id).where(
        thought.where(ConsultationAnswer.action_id == StrategyAction.id)
    )
    into_aim = thought.where(ConsultationAnswer.aim_id == StrategyAim.id)
    went = select(StrategyAim.strategy_id).where(or_(into_aim, StrategyAim.id.in_(of_actions)))
    query = Strategy.visible_to(actor).where(Strategy.id.in_(went))
    loaded = query.options(joinedload(Strategy.resolution).joinedload(Resolution.body))
    return db.session.scalars(loaded.order_by(Strategy.number).limit(MOST_PARTS)).all()


def strategies_of_response(response: ConsultationResponse, *, actor: Actor) -> Sequence[Strategy]:
    """Return the versions that the thoughts of one response went into, if somebody reads them."""
    aims = (each.action.aim if each.action else each.aim for each in response.answers)
    went = Strategy.id.in_({aim.strategy_id for aim in aims if aim})
    return db.session.scalars(Strategy.visible_to(actor).where(went)).all()


def parts_to_choose() -> Sequence[StrategyAim]:
    """Return the aims, with their actions, that a thought can have gone into.

    Those of the newest version, and then of the one in force: a draft may have lost to it.
    """
    over = (StrategyState.REPLACED, StrategyState.MISTAKEN)
    newest = select(func.max(Strategy.number)).where(Strategy.state.not_in(over))
    is_newest = Strategy.number == newest.limit(1).scalar_subquery()
    query = (
        select(StrategyAim)
        .join(StrategyAim.strategy)
        .where(is_newest | (Strategy.state == StrategyState.ADOPTED))
        .options(selectinload(StrategyAim.actions), contains_eager(StrategyAim.strategy))
        .order_by(Strategy.number.desc(), StrategyAim.position, StrategyAim.id)
        .limit(MOST_PARTS)
    )
    return db.session.scalars(query).all()


def asks_satisfaction_elsewhere(consultation: Consultation, year: int) -> bool:
    """Tell whether another consultation of a year asks already how satisfied members are."""
    query = (
        select(ConsultationQuestion.id)
        .join(ConsultationQuestion.consultation)
        .where(
            ConsultationQuestion.satisfaction.is_(True),
            Consultation.id != consultation.id,
            Consultation.closes_on.between(date(year, 1, 1), date(year, 12, 31)),
        )
    )
    return db.session.scalar(query.limit(1)) is not None


def readable_strategy(id: UUID, *, actor: Actor | None) -> Strategy | None:
    """Return a version that a thought went into, if this visitor may read it."""
    query = Strategy.visible_to(actor).where(Strategy.id == id)
    loaded = query.options(joinedload(Strategy.resolution).joinedload(Resolution.body))
    return db.session.scalar(loaded)
