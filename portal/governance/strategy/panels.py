"""Desk lines and sitemap entries of the strategy and its consultations."""

from collections.abc import Iterable
from datetime import date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from flask import url_for
from sqlalchemy import ColumnElement, String, case, cast, exists, false, func, literal, select

from portal.core.hooks import hook_into
from portal.core.wording import N_, Bilingual, Sentence
from portal.governance import desk_query
from portal.governance.bodies.queries.seats import has_left
from portal.governance.bodies.rules import first_moment
from portal.governance.desk_query import DeskLineKind, DeskQuery, DeskRow, columns
from portal.governance.strategy import policy, rules
from portal.governance.strategy.queries import strategies as queries
from portal.models import (
    Actor,
    Consultation,
    ConsultationQuestionKind,
    ConsultationResponse,
    ConsultationState,
    Organisation,
    Strategy,
    StrategyAction,
    StrategyAim,
    StrategyReading,
    StrategyState,
)
from portal.platform import language
from portal.web import panels
from portal.web.panels import DeskItem

#: How often the owner of an action is asked to report progress.
UPDATE_EVERY = timedelta(days=90)
MINUTES = N_("It takes a few minutes, and you hear what became of it.")
FOR_COMPANY = N_("For %(company)s. It takes a few minutes, and you hear what became of it.")
SURVEY = N_("It takes a few minutes.")
SURVEY_FOR_COMPANY = N_("For %(company)s. It takes a few minutes.")
TITLE = {"name_en": Consultation.title_en, "name_nb": Consultation.title_nb}


def unsent_responses(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the actor's unsent responses to open consultations."""
    if not (actor.standings or actor.seats):
        return None
    today, last = rules.local_day(now=now), cast(Consultation.closes_on, String)
    whose = Organisation.display_name
    in_words = case((Consultation.questions.any(kind=ConsultationQuestionKind.TEXT), 1), else_=0)
    line = columns(id=ConsultationResponse.id, text=last, whose=whose, number=in_words, **TITLE)
    both = select(*line).join_from(ConsultationResponse, Consultation)
    return both.outerjoin(ConsultationResponse.organisation).where(
        Consultation.state == ConsultationState.PUBLISHED,
        Consultation.opens_on <= today,
        Consultation.closes_on >= today,
        ConsultationResponse.sent_at.is_(None),
        ConsultationResponse.id.in_(
            ConsultationResponse.visible_to(actor).with_only_columns(ConsultationResponse.id)
        ),
    )


def unsent_response(row: DeskRow) -> DeskItem:
    """Ask for an answer before the last day is over. Only thoughts in words get an outcome."""
    own, for_company = (MINUTES, FOR_COMPANY) if row.number else (SURVEY, SURVEY_FOR_COMPANY)
    return DeskItem(
        title=Sentence(N_("Tell us what you think: “%(title)s”"), title_values(row)),
        why=Sentence(for_company if row.whose else own, {"company": row.whose}),
        endpoint="governance.consultation_response",
        values={"id": row.id},
        due=end_of(row.text),
    )


def end_of(last_day: str) -> datetime:
    """Return when a last day is over where the cluster is."""
    after = date.fromisoformat(last_day) + timedelta(days=1)
    return datetime.combine(after, time(), ZoneInfo(language.zone()))


def title_values(row: DeskRow) -> dict[str, object]:
    """Return the title of a row for a sentence."""
    return {"title": Bilingual.of(row, "name")}


def closed_consultations(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the closed consultations whose outcomes are not published yet."""
    if not policy.membership_staff(actor):
        return None
    last = cast(Consultation.closes_on, String)
    answered = exists().where(
        ConsultationResponse.consultation_id == Consultation.id,
        ConsultationResponse.sent_at.is_not(None),
    )
    number = case((answered, 1), else_=0)
    query = select(*columns(id=Consultation.id, text=last, number=number, **TITLE))
    return query.where(
        Consultation.state == ConsultationState.PUBLISHED,
        Consultation.closes_on < rules.local_day(now=now),
    )


def closed_consultation(row: DeskRow) -> DeskItem:
    """Point the office to thoughts that wait for an answer, or to a consultation without any."""
    heard = N_("It is closed, and members wait to hear.")
    silent = N_("It is closed, and nobody answered. Publish that, and it is over.")
    return DeskItem(
        title=Sentence(N_("Say what became of “%(title)s”"), title_values(row)),
        why=Sentence(heard if row.number else silent),
        endpoint="governance.consultation",
        values={"id": row.id},
        since=end_of(row.text),
    )


def is_own_reading() -> ColumnElement[bool]:
    """Return the condition for a progress report of the enclosing action, in any version."""
    return StrategyReading.action_id == func.coalesce(StrategyAction.first_id, StrategyAction.id)


def is_done(*, now: datetime) -> ColumnElement[bool]:
    """Return the condition for an action whose day is past and whose newest figure is at target."""
    target, upwards = StrategyAction.target, StrategyAction.target > StrategyAction.start
    is_met = case((upwards, StrategyReading.value >= target), else_=StrategyReading.value <= target)
    newest = (
        select(is_met)
        .where(is_own_reading(), StrategyReading.value.is_not(None))
        .order_by(StrategyReading.read_on.desc(), StrategyReading.id.desc())
        .limit(1)
        .correlate(StrategyAction)
    )
    is_past = StrategyAction.due_on < rules.local_day(now=now)
    return func.coalesce(is_past & newest.scalar_subquery(), false())


def silent_actions(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the actor's actions in force that have no recent progress report."""
    if not actor.may_own_tasks:
        return None
    cutoff = rules.local_day(now=now) - UPDATE_EVERY
    of_action = is_own_reading()
    has_update = exists().where(of_action, StrategyReading.read_on > cutoff)
    last = select(func.max(StrategyReading.read_on)).where(of_action).correlate(StrategyAction)
    since = {"text": cast(last.scalar_subquery(), String), "at": StrategyAction.created_at}
    title = {"name_en": StrategyAction.title_en, "name_nb": StrategyAction.title_nb}
    return (
        Strategy.visible_to(actor)
        .with_only_columns(*columns(id=StrategyAction.id, **since, **title))
        .select_from(StrategyAction)
        .join(StrategyAction.aim)
        .join(StrategyAim.strategy)
        .where(
            StrategyAction.owner_id == actor.id,
            Strategy.state == StrategyState.ADOPTED,
            ~has_update,
            ~is_done(now=now),
        )
    )


def left_actions(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the actions in force that nobody answers for, since whoever did has left."""
    if not policy.membership_staff(actor):
        return None
    title = {"name_en": StrategyAction.title_en, "name_nb": StrategyAction.title_nb}
    query = select(*columns(id=StrategyAction.id, **title)).select_from(StrategyAction)
    whole = query.join(StrategyAction.aim).join(StrategyAim.strategy).join(StrategyAction.owner)
    in_force = Strategy.state == StrategyState.ADOPTED
    return whole.where(in_force, has_left(now=now), ~is_done(now=now))


def left_action(row: DeskRow) -> DeskItem:
    """Point to an action that needs somebody else to answer for it."""
    return DeskItem(
        title=Sentence(N_("Choose who answers for “%(title)s”"), title_values(row)),
        why=Sentence(N_("Whoever did has left.")),
        endpoint="governance.hand_over_strategy_action",
        values={"id": row.id},
    )


def missing_reviews(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the strategy in force while the last year has no review."""
    if not policy.membership_staff(actor):
        return None
    last_year = rules.local_day(now=now).year - 1
    query = select(*columns(id=Strategy.id, number=literal(last_year)))
    in_force = Strategy.state == StrategyState.ADOPTED
    return query.where(in_force, queries.waits_for_review(last_year))


def missing_review(row: DeskRow) -> DeskItem:
    """Ask the office what a year brought."""
    return DeskItem(
        title=Sentence(N_("Write the review of %(year)s"), {"year": str(row.number)}),
        why=Sentence(N_("Whoever reads the strategy sees what each year brought.")),
        endpoint="governance.write_review",
        values={"id": row.id},
    )


def silent_action(row: DeskRow) -> DeskItem:
    """Ask whoever answers for an action how far it is."""
    read_on = date.fromisoformat(row.text) if row.text else None
    return DeskItem(
        title=Sentence(N_("How far is “%(title)s”?"), title_values(row)),
        why=Sentence(N_("A figure and a word are enough. Readers of the strategy see them.")),
        endpoint="governance.update_strategy_action",
        values={"id": row.id},
        since=first_moment(read_on, zone=language.zone()) if read_on else row.at,
    )


PARTS = (
    DeskLineKind(key="consultation_voice", rows=unsent_responses, line=unsent_response),
    DeskLineKind(key="consultation_closed", rows=closed_consultations, line=closed_consultation),
    DeskLineKind(key="left_action", rows=left_actions, line=left_action),
    DeskLineKind(key="missing_review", rows=missing_reviews, line=missing_review),
    DeskLineKind(key="strategy_action", rows=silent_actions, line=silent_action),
)


def in_sitemap(*, now: datetime) -> Iterable[str]:
    """Name the strategy and its consultations where everybody may read them."""
    if queries.is_public():
        yield url_for("governance.strategy")
        yield url_for("governance.consultations")


def init_app() -> None:
    """Register the desk lines and sitemap entries of the strategy."""
    desk_query.register_kinds(*PARTS)
    hook_into(panels.SITEMAP, in_sitemap)
