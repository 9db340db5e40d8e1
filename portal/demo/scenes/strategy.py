"""How members gave their thoughts, what became of each, and the strategy that the board adopted."""

from datetime import datetime, timedelta
from typing import Any

from sqlalchemy import select

from portal.core.wording import Bilingual
from portal.demo.content import (
    Entry,
    first_person,
    read,
    text_in_both,
    texts,
    title_in_both,
)
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, one
from portal.extensions import db
from portal.governance.meetings.service import resolutions
from portal.governance.strategy.service import consultations, responses, strategies
from portal.models import (
    Consultation,
    ConsultationAnswer,
    ConsultationQuestionKind,
    ConsultationResponse,
    GovernanceAudience,
    Organisation,
    Resolution,
    ResolutionOutcome,
    Strategy,
    StrategyAction,
    ThoughtOutcome,
)

#: So long after one organisation the next one answers.
APART = timedelta(hours=9, minutes=40)
YEARS = 4


def schedule(demo: Demo) -> None:
    """Add both consultations, the strategy between them, and how far its actions are."""
    script, at = read("strategy"), demo.calendar.at
    for entry in script["consultation"]:
        demo.add(at(entry["drafted"]), draft, entry)
        opened = at(f"{entry['opens']} 08:00")
        demo.add(opened, invite, entry)
        for number, given in enumerate(entry["answer"], start=1):
            demo.add(opened + number * APART, answer, entry, given)
        if "published" in entry:
            demo.add(at(entry["read"]), say_what_became, entry)
            demo.add(at(entry["published"]), publish_answers, entry)
    plan = script["strategy"]
    demo.add(at(plan["begun"]), write, plan)
    demo.add(at(plan["proposed"]), propose)
    demo.add(at(plan["adopted"]), adopt, plan)
    for aim in plan["aim"]:
        for action in aim["action"]:
            for reading in action["readings"]:
                demo.add(at(f"{reading[0]} 15:10"), update, action, reading)
    demo.add(at(plan["reviewed"]), review, plan)


def draft(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Draft a consultation with its questions, and publish it."""
    day, actor = demo.calendar.day, demo.actor(OFFICE, now=now)
    terms = consultations.ConsultationTerms(
        **texts(entry, "title", "text"),
        opens_on=day(entry["opens"]),
        closes_on=day(entry["closes"]),
        audience=GovernanceAudience.EVERYBODY,
    )
    asked = [demo.bodies[key] for key in entry["bodies"]]
    made = consultations.make_consultation(terms, asked, actor=actor, now=now)
    db.session.flush()
    for position, question in enumerate(entry["questions"], start=1):
        words: dict[str, Any] = dict(question) | {
            "kind": ConsultationQuestionKind.of(question["kind"]),
            "options": [{"en": en, "nb": nb} for en, nb in question.get("options", ())],
        }
        asked_for = consultations.QuestionTerms(position=position, **words)
        consultations.add_question(made, asked_for, actor=actor, now=now)
    db.session.expire(made)
    consultations.publish(made, actor=actor, now=now)


def find(entry: Entry) -> Consultation:
    """Return the consultation that an entry tells of."""
    return one(Consultation, title_en=entry["title_en"])


def invite(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Ask everybody who has a voice."""
    consultation = find(entry)
    responses.add_voices(consultation, now=now)
    for response in voices(consultation):
        responses.invite(response, now=now)


def voices(consultation: Consultation) -> list[ConsultationResponse]:
    """Return all who are asked."""
    asked = ConsultationResponse.consultation_id == consultation.id
    return list(db.session.scalars(select(ConsultationResponse).where(asked)))


def voice_of(entry: Entry, organisation: Organisation) -> ConsultationResponse:
    """Return the voice of an organisation."""
    return one(
        ConsultationResponse, consultation_id=find(entry).id, organisation_id=organisation.id
    )


def answer(demo: Demo, entry: Entry, given: Entry, *, now: datetime) -> None:
    """Let an organisation answer through the person who is named first in it."""
    key = given["organisation"]
    response = voice_of(entry, demo.organisations[key])
    values = [*given["numbers"], given.get("text", "")]
    questions = response.consultation.questions
    said = responses.Given(
        answers={each.id: value for each, value in zip(questions, values, strict=True)},
        named=given.get("named", False),
    )
    actor = demo.actor(first_person(key), now=now)
    responses.answer(response, said, version=response.version, actor=actor, now=now)


def say_what_became(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Answer each thought."""
    for given in (each for each in entry["answer"] if "outcome" in each):
        response = voice_of(entry, demo.organisations[given["organisation"]])
        thought = one(ConsultationAnswer, response_id=response.id, text=given["text"])
        verdict = consultations.Verdict(
            outcome=ThoughtOutcome.of(given["outcome"]),
            reason=Bilingual(given["reason_en"], given["reason_nb"]),
            action_id=action_called(given["into"]).id if "into" in given else None,
        )
        actor = demo.actor(OFFICE, now=now)
        consultations.answer_thoughts(find(entry), [thought], verdict, actor=actor, now=now)


def publish_answers(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Tell who gave thoughts what became of them."""
    consultation = find(entry)
    consultations.publish_answers(consultation, actor=demo.actor(OFFICE, now=now), now=now)
    for response in voices(consultation):
        if any(each.text for each in response.answers):
            responses.notify_contributors(response, now=now)


def action_called(key: str) -> StrategyAction:
    """Return the action that the script calls so."""
    aims = read("strategy")["strategy"]["aim"]
    title = next(a["title_en"] for aim in aims for a in aim["action"] if a["key"] == key)
    return one(StrategyAction, title_en=title)


def write(demo: Demo, plan: Entry, *, now: datetime) -> None:
    """Write the draft of the strategy."""
    actor, year = demo.actor(OFFICE, now=now), now.year + 1
    terms = strategies.StrategyTerms(
        **texts(plan, "title", "text"),
        first_year=year,
        last_year=year + YEARS - 1,
        audience=GovernanceAudience.EVERYBODY,
    )
    made = strategies.begin_strategy(terms, actor=actor, now=now)
    for place, aim in enumerate(plan["aim"], start=1):
        words = strategies.AimTerms(**texts(aim, "title", "text"), position=place)
        row = strategies.add_aim(made, words, actor=actor, now=now)
        for position, action in enumerate(aim["action"], start=1):
            given = action_terms(demo, action, position)
            strategies.add_action(row, given, actor=actor, now=now)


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


def propose(demo: Demo, *, now: datetime) -> None:
    """Let members read the draft."""
    strategy = one(Strategy, number=1)
    db.session.expire(strategy)
    strategies.propose(strategy, actor=demo.actor(OFFICE, now=now), now=now)


def adopt(demo: Demo, plan: Entry, *, now: datetime) -> None:
    """Let the board adopt it."""
    day = demo.calendar.day(int(plan["adopted"].split()[0]))
    words = resolutions.ResolutionWords(
        title=title_in_both(plan["resolution"]),
        text=text_in_both(plan["resolution"], "text"),
        outcome=ResolutionOutcome.ADOPTED,
        audience=GovernanceAudience.EVERYBODY,
    )
    actor = demo.actor(OFFICE, now=now)
    resolution = resolutions.write(
        Resolution(decided_on=day), demo.bodies["board"], words, actor=actor, now=now
    )
    strategies.adopt(one(Strategy, number=1), resolution, actor=actor, now=now)


def update(demo: Demo, action: Entry, reading: list[Any], *, now: datetime) -> None:
    """Let its owner tell how far an action is."""
    row, (_day, value, note) = action_called(action["key"]), reading
    actor = demo.actor(action["owner"], now=now)
    strategies.update_action(row, value * 100, read_on=now.date(), note=note, actor=actor, now=now)


def review(demo: Demo, plan: Entry, *, now: datetime) -> None:
    """Say what the year brought."""
    strategy, actor = one(Strategy, number=1), demo.actor(OFFICE, now=now)
    strategies.write_review(
        strategy, now.year, **texts(plan["review"], "text"), actor=actor, now=now
    )
