"""How members gave their thoughts, what became of each, and the strategy that the board adopted."""

from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import select

from portal.core.wording import Bilingual
from portal.demo.content import Entry, first_person, read, texts, title_in_both
from portal.demo.scenes.meetings import find_item
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, one
from portal.extensions import db
from portal.governance.strategy.service import consultations, readings, responses, strategies
from portal.models import (
    Consultation,
    ConsultationAnswer,
    ConsultationQuestionKind,
    ConsultationResponse,
    GovernanceAudience,
    Organisation,
    Resolution,
    Strategy,
    StrategyAction,
    ThoughtOutcome,
)

#: So long after one organisation the next one answers.
APART = timedelta(hours=9, minutes=40)


def schedule(demo: Demo) -> None:
    """Add both strategies with their consultations."""
    for script in (read("first_strategy"), read("strategy")):
        for entry in script["consultation"]:
            schedule_consultation(demo, entry)
        schedule_strategy(demo, script["strategy"])


def schedule_consultation(demo: Demo, entry: Entry) -> None:
    """Add a consultation, its answers, and what became of them."""
    at = demo.calendar.at
    demo.add(at(entry["drafted"]), draft_consultation, entry)
    opens_at = at(f"{entry['opens']} 08:00")
    demo.add(opens_at, invite_voices, entry)
    for number, answers in enumerate(entry["answer"], start=1):
        demo.add(opens_at + number * APART, answer_consultation, entry, answers)
    if "read" in entry:
        demo.add(at(entry["read"]), answer_thoughts, entry)
    if "published" in entry:
        demo.add(at(entry["published"]), publish_answers, entry)


def schedule_strategy(demo: Demo, plan: Entry) -> None:
    """Add a strategy from its draft to its review, and how far its actions are."""
    at = demo.calendar.at
    demo.add(at(plan["begun"]), write_strategy, plan)
    demo.add(at(plan["proposed"]), propose_strategy, plan)
    demo.add(at(plan["adopted"]), adopt_strategy, plan)
    for aim in plan["aim"]:
        for action in aim["action"]:
            for reading in action["readings"]:
                demo.add(at(f"{reading[0]} 15:10"), update_action, action, reading)
    demo.add(at(plan["reviewed"]), write_review, plan)


def draft_consultation(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Draft a consultation with its questions, and publish it."""
    day, actor = demo.calendar.day, demo.actor(OFFICE, now=now)
    terms = consultations.ConsultationTerms(
        **texts(entry, "title", "text"),
        opens_on=day(entry["opens"]),
        closes_on=day(entry["closes"]),
        audience=GovernanceAudience.EVERYBODY,
    )
    bodies = [demo.bodies[key] for key in entry["bodies"]]
    consultation = consultations.make_consultation(terms, bodies, actor=actor, now=now)
    db.session.flush()
    for position, question in enumerate(entry["questions"], start=1):
        words: dict[str, Any] = dict(question) | {
            "kind": ConsultationQuestionKind.of(question["kind"]),
            "options": [{"en": en, "nb": nb} for en, nb in question.get("options", ())],
        }
        question_terms = consultations.QuestionTerms(position=position, **words)
        consultations.add_question(consultation, question_terms, actor=actor, now=now)
    db.session.expire(consultation)
    consultations.publish_consultation(consultation, actor=actor, now=now)


def consultation_of(entry: Entry) -> Consultation:
    """Return the consultation of an entry."""
    return one(Consultation, title_en=entry["title_en"])


def invite_voices(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Ask everybody who has a voice."""
    consultation = consultation_of(entry)
    responses.add_responses(consultation, now=now)
    for response in voices(consultation):
        responses.invite_respondent(response, now=now)


def voices(consultation: Consultation) -> list[ConsultationResponse]:
    """Return all who are asked."""
    of_consultation = ConsultationResponse.consultation_id == consultation.id
    return list(db.session.scalars(select(ConsultationResponse).where(of_consultation)))


def voice_of(entry: Entry, organisation: Organisation) -> ConsultationResponse:
    """Return the voice of an organisation."""
    return one(
        ConsultationResponse,
        consultation_id=consultation_of(entry).id,
        organisation_id=organisation.id,
    )


def answer_consultation(demo: Demo, entry: Entry, answers: Entry, *, now: datetime) -> None:
    """Let an organisation answer through the person who is named first in it."""
    key = answers["organisation"]
    response = voice_of(entry, demo.organisations[key])
    values = [*answers["numbers"], answers.get("text", "")]
    questions = response.consultation.questions
    reply = responses.ResponseData(
        answers={each.id: value for each, value in zip(questions, values, strict=True)},
        named=answers.get("named", False),
    )
    actor = demo.actor(first_person(key), now=now)
    responses.save_response(response, reply, version=response.version, actor=actor, now=now)


def answer_thoughts(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Answer each thought."""
    for answers in (each for each in entry["answer"] if "outcome" in each):
        response = voice_of(entry, demo.organisations[answers["organisation"]])
        thought = one(ConsultationAnswer, response_id=response.id, text=answers["text"])
        verdict = consultations.ThoughtDecision(
            outcome=ThoughtOutcome.of(answers["outcome"]),
            reason=Bilingual(answers["reason_en"], answers["reason_nb"]),
            action_id=action_by_key(answers["into"]).id if "into" in answers else None,
        )
        actor = demo.actor(OFFICE, now=now)
        consultations.answer_thoughts(
            consultation_of(entry), [thought], verdict, actor=actor, now=now
        )


def publish_answers(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Tell who gave thoughts what became of them."""
    consultation = consultation_of(entry)
    consultations.publish_answers(consultation, actor=demo.actor(OFFICE, now=now), now=now)
    for response in voices(consultation):
        if any(each.text for each in response.answers):
            responses.notify_contributors(response, now=now)


def action_by_key(key: str) -> StrategyAction:
    """Return an action by its key in the content."""
    aims = read("strategy")["strategy"]["aim"]
    title = next(a["title_en"] for aim in aims for a in aim["action"] if a["key"] == key)
    return one(StrategyAction, title_en=title)


def write_strategy(demo: Demo, plan: Entry, *, now: datetime) -> None:
    """Write the draft of a strategy, without the aims of the one before."""
    actor, year = demo.actor(OFFICE, now=now), now.year + 1
    terms = strategies.StrategyTerms(
        **texts(plan, "title", "text"),
        first_year=year,
        last_year=year + plan["years"] - 1,
        audience=GovernanceAudience.EVERYBODY,
    )
    strategy = strategies.begin_strategy(terms, actor=actor, now=now)
    db.session.flush()
    for copied in list(strategy.aims):
        strategies.remove_aim(copied, actor=actor, now=now)
    db.session.expire(strategy, ["aims"])
    for place, aim in enumerate(plan["aim"], start=1):
        words = strategies.AimTerms(**texts(aim, "title", "text"), position=place)
        row = strategies.add_aim(strategy, words, actor=actor, now=now)
        for position, action in enumerate(aim["action"], start=1):
            details = action_terms(demo, action, position)
            strategies.add_action(row, details, actor=actor, now=now)


def action_terms(demo: Demo, action: Entry, position: int) -> strategies.ActionTerms:
    """Return what the script says of an action."""
    return strategies.ActionTerms(
        **texts(action, "title", "measure"),
        position=position,
        owner_id=demo.people[action["owner"]],
        body_id=demo.bodies[action["body"]].id if "body" in action else None,
        due_on=demo.calendar.day(action["due"]),
        start=action["start"] * 100,
        target=action["target"] * 100,
    )


def strategy_of(plan: Entry) -> Strategy:
    """Return the strategy of an entry."""
    return one(Strategy, title_en=plan["title_en"])


def propose_strategy(demo: Demo, plan: Entry, *, now: datetime) -> None:
    """Let members read the draft."""
    strategy = strategy_of(plan)
    db.session.expire(strategy)
    strategies.propose_strategy(strategy, actor=demo.actor(OFFICE, now=now), now=now)


def adopt_strategy(demo: Demo, plan: Entry, *, now: datetime) -> None:
    """Enter that the board adopted it at its meeting."""
    resolution = one(Resolution, title=title_in_both(find_item(plan["item"])))
    actor = demo.actor(OFFICE, now=now)
    strategies.adopt_strategy(strategy_of(plan), resolution, actor=actor, now=now)


def update_action(demo: Demo, action: Entry, reading: list[Any], *, now: datetime) -> None:
    """Let its owner tell how far an action is."""
    row, (_day, value, note) = one(StrategyAction, title_en=action["title_en"]), reading
    actor = demo.actor(action["owner"], now=now)
    readings.update_action(row, value * 100, read_on=now.date(), note=note, actor=actor, now=now)


def write_review(demo: Demo, plan: Entry, *, now: datetime) -> None:
    """Say what the year brought."""
    strategy, actor = strategy_of(plan), demo.actor(OFFICE, now=now)
    strategies.write_review(
        strategy, now.year, **texts(plan["review"], "text"), actor=actor, now=now
    )
