"""The label: won some years ago, its recommendations done, and its renewal under way."""

from datetime import datetime
from typing import Any

from uuid_utils.compat import uuid7

from portal.core.errors import require_found
from portal.demo import pictures
from portal.demo.content import Entry, read
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, one
from portal.excellence.assessments.queries import assessments as queries
from portal.excellence.assessments.service import (
    assessments,
    certificates,
    experts,
    packs,
    preparation,
    results,
)
from portal.excellence.assessments.service.certificates import CertificateWords
from portal.excellence.assessments.service.preparation import TaskWords
from portal.excellence.indicators.service import readings
from portal.extensions import db
from portal.members.accounts.service import accounts
from portal.models import (
    Assessment,
    AssessmentPack,
    AssessmentScore,
    AssessmentTask,
    ExpertQuestion,
)
from portal.platform.database import transaction
from portal.platform.files import Upload
from portal.platform.invitees import InvitedPerson


def schedule(demo: Demo, *, locked_hash: str) -> None:
    """Add the assessment that was passed, and the one that the cluster gets ready for."""
    script, at = read("assessments"), demo.calendar.at
    passed_assessment = script["won"]
    demo.add(at(passed_assessment["begun"]), begin_assessment, passed_assessment)
    for entry in passed_assessment["document"]:
        demo.add(at(passed_assessment["begun"]), add_document, entry)
    demo.add(at(passed_assessment["frozen"]), freeze_evidence, passed_assessment, locked_hash)
    for entry in passed_assessment["expert"]:
        demo.add(at(entry["came_in"]), verify_expert, entry)
        demo.add(at(entry["scored"]), give_expert_scores, entry)
    for entry in passed_assessment["asked"]:
        demo.add(at(entry["at"]), ask_question, entry)
        demo.add(at(entry["answered"]), answer_question, entry)
    demo.add(at(passed_assessment["reported"]), enter_result, passed_assessment)
    for entry in passed_assessment["recommended"]:
        demo.add(at(passed_assessment["reported"]), give_task, entry)
        demo.add(at(entry["done"]), finish_task, entry)
    renewal = script["renewal"]
    demo.add(at(renewal["begun"]), begin_assessment, renewal)
    for entry in renewal["document"]:
        demo.add(at(renewal["begun"]), add_document, entry)
    for entry in renewal["task"]:
        demo.add(at(renewal["begun"]), give_task, entry)


def draw_documents() -> dict[str, Upload]:
    """Write the documents of the evidence: slow, so done before the transaction."""
    script = read("assessments")
    entries = *script["won"]["document"], *script["renewal"]["document"], *read("label")["document"]
    return {
        f"label:{entry['title']}": pictures.presentation(
            entry["title"], entry["lines"], mark="wind", palette="fjord"
        )
        for entry in entries
        if "lines" in entry
    }


def begin_assessment(demo: Demo, script: Entry, *, now: datetime) -> None:
    """Begin to get ready: plan the visit, and give the own scores."""
    actor, day = demo.actor(OFFICE, now=now), demo.calendar.day
    assessment = assessments.begin_assessment(actor=actor, now=now)
    first, last = map(day, script["visit"])
    assessments.plan_visit(assessment, first, last, actor=actor, now=now)
    notes = comments_of(script)
    for score, points in zip(queries.scores(assessment), script["points"], strict=False):
        note = notes.get(score.indicator.position, "")
        preparation.give_score(score, points, note, version=score.version, actor=actor, now=now)


def comments_of(script: Entry) -> dict[int, str]:
    """Return what somebody writes beside their points, by the place of the question."""
    return {entry["question"]: entry["text"] for entry in script["comment"]}


def freeze_evidence(demo: Demo, script: Entry, locked_hash: str, *, now: datetime) -> None:
    """Hand the evidence to two experts."""
    assessment, actor = current_assessment(), demo.actor(OFFICE, now=now)
    for entry in script["expert"]:
        invitee = InvitedPerson(email=entry["email"], name=entry["name"], language="nb")
        expert = experts.invite_expert(assessment, invitee, actor=actor, now=now)
        expert.person.password_hash = locked_hash
        demo.people[entry["name"]] = expert.person.id
    packs.freeze_pack(assessment, values=readings.work_out(now=now), actor=actor, now=now)


def make_archive() -> None:
    """Make the archive of the frozen evidence once the demo is stored, as the worker would."""
    with transaction(writing=False):
        pack_id = one(AssessmentPack).id
    packs.make_archive(pack_id)


def verify_expert(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Verify an expert's address, as the link in the invitation does."""
    accounts.verify_address(demo.person(entry["name"]), now=now)


def give_expert_scores(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Give an expert's points for every question, with a comment on some."""
    assessment, actor = current_assessment(), demo.actor(entry["name"], now=now)
    comments = comments_of(entry)
    for score, points in zip(queries.scores(assessment), entry["points"], strict=True):
        comment = comments.get(score.indicator.position, "")
        experts.give_score(
            assessment, score.indicator_id, points, comment=comment, actor=actor, now=now
        )


def ask_question(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Ask the office what an expert wants to know."""
    about, actor = score_of(entry["question"]).indicator_id, demo.actor(entry["expert"], now=now)
    experts.ask_question(
        current_assessment(), about, entry["text"], key=uuid7(), actor=actor, now=now
    )


def answer_question(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Answer an expert."""
    question, actor = one(ExpertQuestion, question=entry["text"]), demo.actor(OFFICE, now=now)
    experts.answer_question(
        question, entry["answer"], version=question.version, actor=actor, now=now
    )


def enter_result(demo: Demo, script: Entry, *, now: datetime) -> None:
    """Enter what the report says, and the certificate."""
    assessment, actor, day = current_assessment(), demo.actor(OFFICE, now=now), demo.calendar.day
    scores = queries.scores(assessment)
    points = {
        score.indicator_id: each for score, each in zip(scores, script["points"], strict=True)
    }
    arguments: dict[str, Any] = {"version": assessment.version, "actor": actor, "now": now}
    results.enter_result(assessment, points, (), note=script["note"], **arguments)
    first, last = map(day, script["valid"])
    words = CertificateWords(
        certificate_name=script["certificate"], certificate_from=first, certificate_to=last,
        on_about=True,
    )  # fmt: skip
    db.session.flush()
    arguments["version"] = assessment.version
    certificates.enter_certificate(assessment, words, None, **arguments)


def give_task(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Give somebody a task: for a question, or because the report recommends it."""
    score = score_of(entry["question"]) if "question" in entry else None
    owner, due_on = demo.person(entry["owner"]), demo.calendar.day(entry["due"])
    preparation.give_task(
        queries.assessments(actor=demo.actor(OFFICE, now=now))[0],
        TaskWords(title=entry["title"], owner_id=owner.id, due_on=due_on),
        indicator_id=score.indicator_id if score else None,
        recommended=score is None,
        key=uuid7(),
        actor=demo.actor(OFFICE, now=now),
        now=now,
    )


def finish_task(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Do what was recommended."""
    task = one(AssessmentTask, title=entry["title"])
    actor = demo.actor(entry["owner"], now=now)
    preparation.finish_task(task, entry["note"], actor=actor, now=now)


def add_document(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Add a document to the evidence."""
    score, upload = score_of(entry["question"]), demo.uploads[f"label:{entry['title']}"]
    actor = demo.actor(OFFICE, now=now)
    preparation.add_document(score, entry["title"], upload, key=uuid7(), actor=actor, now=now)


def score_of(position: int) -> AssessmentScore:
    """Return the score of a question in the assessment that is under way."""
    return queries.scores(current_assessment())[position - 1]


def current_assessment() -> Assessment:
    """Return the assessment that has no result yet."""
    return require_found(queries.under_way())
