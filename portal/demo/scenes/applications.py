"""Companies begin applications, answer, send, are reminded, withdraw or let the day pass."""

from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Any

from portal.demo import pictures
from portal.demo.content import Entry, applications, call_entry, organisation_entry, read
from portal.demo.steps import Demo
from portal.models import PORTAL, QuestionKind
from portal.platform.files import Upload
from portal.programmes.service import answers, applications as application_service, messages

#: When drafts are reminded of, before their call closes.
REMINDERS = (timedelta(days=7), timedelta(days=1))


def schedule(demo: Demo) -> None:
    """Add what applicants do, in every round."""
    for round, entry in applications():
        schedule_application(demo, round["call"], entry)


def schedule_application(demo: Demo, call: str, entry: Entry) -> None:
    """Add one application, from its draft until it is sent, withdrawn or lapsed."""
    at = demo.calendar.at
    begun_at = at(entry["begun"])
    demo.add(begun_at, begin_application, call, entry)
    sent_at = at(entry["sent"]) if "sent" in entry else None
    schedule_answers(demo, call, entry, begun_at=begun_at, sent_at=sent_at)
    if sent_at:
        demo.add(sent_at, submit_application, call, entry)
    for message in entry.get("messages", ()):
        demo.add(at(message["at"]), write_message, call, (entry, message))
    closes = at(call_entry(call)["closes"])
    for before in REMINDERS:
        reminded_at = closes - before + timedelta(minutes=1)
        if begun_at < reminded_at and (sent_at is None or reminded_at < sent_at):
            demo.add(
                reminded_at,
                act_as_portal,
                (call, entry["organisation"]),
                application_service.remind_of_deadline,
            )
    if entry["status"] == "lapsed":
        demo.add(
            closes + timedelta(minutes=1),
            act_as_portal,
            (call, entry["organisation"]),
            application_service.lapse_application,
        )
    if entry["status"] == "withdrawn":
        demo.add(at(entry["over"]), withdraw_application, call, entry)


def schedule_answers(
    demo: Demo, call: str, entry: Entry, *, begun_at: datetime, sent_at: datetime | None
) -> None:
    """Add the evenings on which the answers were written, a few at a time."""
    form = call_entry(call)["form"]
    values = entry["answers"]
    pages = [
        [script["key"] for script in page["question"] if script["key"] in values]
        for page in read(f"forms/{form}")["section"]
    ]
    end = sent_at or min(begun_at + timedelta(days=2), demo.now)
    pages = [keys for keys in pages if keys]
    for place, keys in enumerate(pages, start=1):
        at = begun_at + (end - begun_at) * place / (len(pages) + 1)
        demo.add(at, save_answers, call, (form, entry, keys))


def begin_application(demo: Demo, call: str, entry: Entry, *, now: datetime) -> None:
    """Begin a draft; staff may, on the telephone."""
    actor = demo.actor(entry.get("helped_by", entry["by"]), now=now)
    organisation = demo.organisations[entry["organisation"]]
    row = application_service.begin_application(
        demo.calls[call], organisation, actor=actor, now=now
    )
    demo.applications[call, entry["organisation"]] = row


def save_answers(
    demo: Demo, call: str, page: tuple[str, Entry, list[str]], *, now: datetime
) -> None:
    """Save the answers of one page."""
    form, entry, keys = page
    page_answers = [read_answer(demo, form, entry, key=key) for key in keys]
    actor = demo.actor(entry.get("helped_by", entry["by"]), now=now)
    row = demo.applications[call, entry["organisation"]]
    answers.save_answers(row, page_answers, actor=actor, now=now)


def read_answer(demo: Demo, form: str, entry: Entry, *, key: str) -> answers.AnswerInput:
    """Return an answer of the demo as the service takes it."""
    question_key, kind, codes = demo.questions[form][key]
    value: Any = entry["answers"][key]
    if kind is QuestionKind.FILE:
        return answers.AnswerInput(
            key=question_key, upload=demo.uploads[f"deck:{entry['organisation']}"]
        )
    if kind is QuestionKind.DATE:
        value = demo.calendar.day(int(value.removeprefix("@"))).isoformat()
    elif kind is QuestionKind.MULTIPLE:
        value = [codes[code] for code in value]
    elif kind is QuestionKind.SINGLE:
        value = codes[value]
    return answers.AnswerInput(key=question_key, value=value)


def write_message(demo: Demo, call: str, details: tuple[Entry, Entry], *, now: datetime) -> None:
    """Write a message between the applicant and staff."""
    entry, message = details
    row = demo.applications[call, entry["organisation"]]
    actor = demo.actor(message["by"], now=now)
    messages.send_message(row, message["text"], actor=actor, now=now)


def submit_application(demo: Demo, call: str, entry: Entry, *, now: datetime) -> None:
    """Send an application."""
    actor = demo.actor(entry["by"], now=now)
    row = demo.applications[call, entry["organisation"]]
    application_service.submit_application(row, actor=actor, now=now)


def act_as_portal(
    demo: Demo, key: tuple[str, str], action: Callable[..., None], *, now: datetime
) -> None:
    """Let the portal remind of a draft, or end one that was not sent."""
    action(demo.applications[key], actor=PORTAL, now=now)


def withdraw_application(demo: Demo, call: str, entry: Entry, *, now: datetime) -> None:
    """Withdraw an application, with a reason."""
    actor = demo.actor(entry["by"], now=now)
    row = demo.applications[call, entry["organisation"]]
    application_service.withdraw_application(row, reason=entry["reason"], actor=actor, now=now)


def draw_decks() -> dict[str, Upload]:
    """Draw what applicants enclose: slow, so done before the transaction."""
    decks: dict[str, Upload] = {}
    for _round, entry in applications():
        if "file" in entry["answers"].values():
            owner = organisation_entry(entry["organisation"])
            mark, palette = owner["logo"].split()
            words = entry["answers"].get("pitch") or entry["answers"]["product"]
            decks[f"deck:{owner['key']}"] = pictures.presentation(
                owner["name"], [words, owner["place"]], mark=mark, palette=palette
            )
    return decks
