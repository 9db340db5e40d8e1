"""Consultations, who has a voice in them, what came in, and thoughts with what became of them."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, func, or_, select
from sqlalchemy.orm import joinedload, selectinload

from portal.core.errors import present
from portal.extensions import db
from portal.governance.strategy import rules
from portal.models import (
    Actor,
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
    found = Consultation.visible_to(actor).where(Consultation.id == id)
    loaded = found.options(selectinload(Consultation.questions), selectinload(Consultation.bodies))
    return present(db.session.scalar(loaded))


def question(id: UUID, *, actor: Actor) -> ConsultationQuestion:
    """Find a question of a consultation that somebody may read."""
    found = ConsultationQuestion.visible_to(actor).where(ConsultationQuestion.id == id)
    return present(db.session.scalar(found.options(joinedload(ConsultationQuestion.consultation))))


def with_names(responses: Select[Any]) -> Select[Any]:
    """Load voices with whose they are."""
    return responses.options(
        joinedload(ConsultationResponse.organisation),
        joinedload(ConsultationResponse.person),
        joinedload(ConsultationResponse.author),
    )


def response(id: UUID, *, actor: Actor) -> ConsultationResponse:
    """Find a voice that somebody has, with its answers."""
    found = with_names(ConsultationResponse.visible_to(actor)).where(ConsultationResponse.id == id)
    loaded = found.options(
        joinedload(ConsultationResponse.consultation).selectinload(Consultation.questions),
        selectinload(ConsultationResponse.answers),
    )
    voice: ConsultationResponse = present(db.session.scalar(loaded))
    return voice


def own_responses(
    consultations: Collection[Consultation], *, actor: Actor | None
) -> Mapping[UUID, Sequence[ConsultationResponse]]:
    """Return the voices that somebody has, by consultation."""
    found: defaultdict[UUID, list[ConsultationResponse]] = defaultdict(list)
    if actor is None:
        return found
    of_these = ConsultationResponse.consultation_id.in_([each.id for each in consultations])
    # Asked by itself, so that SQLite begins with these few and not with all who were asked.
    ids = ConsultationResponse.visible_to(actor).with_only_columns(ConsultationResponse.id)
    own = with_names(select(ConsultationResponse)).where(ConsultationResponse.id.in_(ids), of_these)
    for each in db.session.scalars(own.order_by(ConsultationResponse.id).limit(MOST_PARTS)):
        found[each.consultation_id].append(each)
    return found


def organisations_to_ask(consultation: Consultation, *, now: datetime) -> set[UUID]:
    """Return the organisations that have a voice now: members, and those with a seat for them."""
    asked: set[UUID] = set()
    if consultation.asks_members:
        today = rules.local_day(now=now)
        members = select(Membership.organisation_id).join(
            MembershipPeriod, MembershipPeriod.membership_id == Membership.id
        )
        asked |= set(db.session.scalars(members.where(*counts_now(today, today - cluster.grace()))))
    seats = select_seats(consultation, now=now).with_only_columns(BodySeat.organisation_id)
    asked |= {id for id in db.session.scalars(seats) if id}
    return asked


def people_to_ask(consultation: Consultation, *, now: datetime) -> set[UUID]:
    """Return who has a voice of their own now: who sits in a body that is asked, in person."""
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
    """Return the voices that were not asked yet."""
    return db.session.scalars(
        select(ConsultationResponse.id).where(
            ConsultationResponse.consultation_id == consultation_id,
            ConsultationResponse.invited_at.is_(None),
        )
    ).all()


def responses_to_remind(*, now: datetime) -> Sequence[UUID]:
    """Return the voices that have not answered though the last day is near, and were not told."""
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
    """Return the voices that gave thoughts and were not told yet what became of them."""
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
    """Return the voices that were told of a thought that went into a version of the strategy."""
    aims = select(StrategyAim.id).where(StrategyAim.strategy_id == strategy.id)
    actions = select(StrategyAction.id).where(StrategyAction.aim_id.in_(aims))
    went = or_(ConsultationAnswer.aim_id.in_(aims), ConsultationAnswer.action_id.in_(actions))
    thoughts = select(ConsultationAnswer.response_id).where(went)
    told = with_names(select(ConsultationResponse)).where(
        ConsultationResponse.told_at.is_not(None), ConsultationResponse.id.in_(thoughts)
    )
    return db.session.scalars(told.options(joinedload(ConsultationResponse.consultation))).all()


def any_response(id: UUID) -> ConsultationResponse:
    """Return a voice to the portal itself, locked: one letter goes out once."""
    found = select(ConsultationResponse).where(ConsultationResponse.id == id)
    return present(db.session.scalar(found.with_for_update()))


@dataclass(frozen=True, kw_only=True)
class Turnout:
    """How many were asked, and how many answered."""

    asked: int
    answered: int


def turnout(consultation: Consultation) -> Turnout:
    """Count the voices of a consultation."""
    counted = select(
        func.count(ConsultationResponse.id), func.count(ConsultationResponse.sent_at)
    ).where(ConsultationResponse.consultation_id == consultation.id)
    asked, answered = db.session.execute(counted.limit(1)).one()
    return Turnout(asked=asked, answered=answered)


def tallies(consultation: Consultation) -> Mapping[UUID, Mapping[int, int]]:
    """Count the answers to each question that is chosen or rated, by their number."""
    counted = (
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
    found: defaultdict[UUID, dict[int, int]] = defaultdict(dict)
    for question_id, number, times in db.session.execute(counted):
        found[question_id][number or 0] = times
    return found


def is_thought_of(consultation: Consultation) -> ColumnElement[bool]:
    """Return what is true of an answer in words to a question of a consultation."""
    asked = [
        each.id for each in consultation.questions if each.kind is ConsultationQuestionKind.TEXT
    ]
    return ConsultationAnswer.question_id.in_(asked)


def select_thoughts(consultation: Consultation, *, actor: Actor | None) -> Select[Any]:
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
    found = select_thoughts(consultation, actor=actor)
    return page(found, Order(ConsultationAnswer.id, ConsultationAnswer.id), mark)


def thoughts_to_answer(
    consultation: Consultation, *, only: UUID | None = None, actor: Actor
) -> Sequence[ConsultationAnswer]:
    """Return the next thoughts whose givers do not know yet what became of them, or `only` one."""
    waits = ConsultationAnswer.outcome.is_(None) if only is None else ConsultationAnswer.id == only
    found = select_thoughts(consultation, actor=actor).where(waits)
    return db.session.scalars(found.order_by(ConsultationAnswer.id).limit(AT_ONCE)).all()


def unanswered_thought(consultation: Consultation) -> bool:
    """Tell whether nobody has said yet what became of some thought."""
    found = (
        select(ConsultationAnswer.id)
        .join(ConsultationAnswer.response)
        .where(
            ConsultationResponse.consultation_id == consultation.id,
            ConsultationResponse.sent_at.is_not(None),
            ConsultationAnswer.text != "",
            ConsultationAnswer.outcome.is_(None),
        )
    )
    return db.session.scalar(found.limit(1)) is not None


def thought(id: UUID, *, actor: Actor | None) -> ConsultationAnswer:
    """Find a thought with all that came of it, for whoever may read it."""
    response = joinedload(ConsultationAnswer.response)
    strategy = joinedload(StrategyAim.strategy).joinedload(Strategy.resolution)
    into = joinedload(ConsultationAnswer.action).joinedload(StrategyAction.aim)
    found = (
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
    return present(db.session.scalar(found))


def reviews_since(thought: ConsultationAnswer, strategy: Strategy) -> Sequence[StrategyReview]:
    """Return the reviews of a version that were written after a thought came in."""
    found = select(StrategyReview).where(
        StrategyReview.strategy_id == strategy.id,
        StrategyReview.created_at > thought.response.sent_at,
    )
    return db.session.scalars(found.order_by(StrategyReview.year).limit(MOST_PARTS)).all()


def strategies_from(consultation: Consultation, *, actor: Actor | None) -> Sequence[Strategy]:
    """Return the versions of the strategy that thoughts of a consultation went into."""
    aims = (
        select(func.coalesce(ConsultationAnswer.aim_id, StrategyAction.aim_id))
        .select_from(ConsultationAnswer)
        .outerjoin(ConsultationAnswer.action)
        .where(is_thought_of(consultation))
    )
    went = select(StrategyAim.strategy_id).where(StrategyAim.id.in_(aims))
    found = Strategy.visible_to(actor).where(Strategy.id.in_(went))
    loaded = found.options(joinedload(Strategy.resolution).joinedload(Resolution.body))
    return db.session.scalars(loaded.order_by(Strategy.number).limit(MOST_PARTS)).all()


def parts_to_choose() -> Sequence[StrategyAim]:
    """Return the aims, with their actions, that a thought can have gone into.

    Those of the newest version: the draft, if there is one.
    """
    over = (StrategyState.REPLACED, StrategyState.MISTAKEN)
    newest = select(func.max(Strategy.number)).where(Strategy.state.not_in(over))
    found = (
        select(StrategyAim)
        .join(StrategyAim.strategy)
        .where(and_(Strategy.number == newest.limit(1).scalar_subquery()))
        .options(selectinload(StrategyAim.actions))
        .order_by(StrategyAim.position, StrategyAim.id)
        .limit(MOST_PARTS)
    )
    return db.session.scalars(found).all()


def asks_satisfaction_elsewhere(consultation: Consultation) -> bool:
    """Tell whether another consultation of that year asks already how satisfied members are."""
    year = consultation.closes_on.year
    found = (
        select(ConsultationQuestion.id)
        .join(ConsultationQuestion.consultation)
        .where(
            ConsultationQuestion.satisfaction.is_(True),
            Consultation.id != consultation.id,
            Consultation.closes_on.between(date(year, 1, 1), date(year, 12, 31)),
        )
    )
    return db.session.scalar(found.limit(1)) is not None


def readable_strategy(id: UUID, *, actor: Actor | None) -> Strategy | None:
    """Return a version that a thought went into, if this visitor may read it."""
    found = Strategy.visible_to(actor).where(Strategy.id == id)
    loaded = found.options(joinedload(Strategy.resolution).joinedload(Resolution.body))
    return db.session.scalar(loaded)
