"""Companies begin applications, answer, send, are reminded, withdraw or let the day pass."""

from collections.abc import Callable
from datetime import datetime, timedelta
from typing import Any

from portal.demo import pictures
from portal.demo.content import (
    Entry,
    applications,
    call_entry,
    organisation_entry,
    read,
)
from portal.demo.steps import Demo
from portal.models import PORTAL, QuestionKind
from portal.platform.files import Upload
from portal.programmes.service import answers, messages
from portal.programmes.service import applications as applying

#: When drafts are reminded of, before their call closes.
REMINDERS = (timedelta(days=7), timedelta(days=1))


def schedule(demo: Demo) -> None:
    """Add what applicants do, in every round."""
    for round, entry in applications():
        schedule_application(demo, round["call"], entry)


def schedule_application(demo: Demo, call: str, entry: Entry) -> None:
    """Add one application, from its first word to where its applicant leaves it."""
    at = demo.calendar.at
    begun = at(entry["begun"])
    demo.add(begun, begin, call, entry)
    sent = at(entry["sent"]) if "sent" in entry else None
    schedule_answers(demo, call, entry, begun=begun, sent=sent)
    if sent:
        demo.add(sent, send, call, entry)
    for message in entry.get("messages", ()):
        demo.add(at(message["at"]), write, call, (entry, message))
    closes = at(call_entry(call)["closes"])
    for before in REMINDERS:
        reminded = closes - before + timedelta(minutes=1)
        if begun < reminded and (sent is None or reminded < sent):
            demo.add(reminded, tend, (call, entry["organisation"]), applying.remind)
    if entry["status"] == "lapsed":
        demo.add(closes + timedelta(minutes=1), tend, (call, entry["organisation"]), applying.lapse)
    if entry["status"] == "withdrawn":
        demo.add(at(entry["over"]), withdraw, call, entry)


def schedule_answers(
    demo: Demo, call: str, entry: Entry, *, begun: datetime, sent: datetime | None
) -> None:
    """Add the evenings on which the answers were written, a few at a time."""
    form = call_entry(call)["form"]
    written = entry["answers"]
    pages = [
        [script["key"] for script in page["question"] if script["key"] in written]
        for page in read(f"forms/{form}")["section"]
    ]
    end = sent or min(begun + timedelta(days=2), demo.now)
    pages = [keys for keys in pages if keys]
    for place, keys in enumerate(pages, start=1):
        at = begun + (end - begun) * place / (len(pages) + 1)
        demo.add(at, answer, call, (form, entry, keys))


def begin(demo: Demo, call: str, entry: Entry, *, now: datetime) -> None:
    """Begin a draft; staff may, on the telephone."""
    actor = demo.actor(entry.get("helped_by", entry["by"]), now=now)
    organisation = demo.organisations[entry["organisation"]]
    row = applying.begin(demo.calls[call], organisation, actor=actor, now=now)
    demo.applications[call, entry["organisation"]] = row


def answer(demo: Demo, call: str, page: tuple[str, Entry, list[str]], *, now: datetime) -> None:
    """Keep the answers of one page."""
    form, entry, keys = page
    given = [read_answer(demo, form, entry, key=key) for key in keys]
    actor = demo.actor(entry.get("helped_by", entry["by"]), now=now)
    row = demo.applications[call, entry["organisation"]]
    answers.answer(row, given, actor=actor, now=now)


def read_answer(demo: Demo, form: str, entry: Entry, *, key: str) -> answers.AnswerInput:
    """Return an answer of the demo as the service takes it."""
    theirs, kind, codes = demo.questions[form][key]
    value: Any = entry["answers"][key]
    if kind is QuestionKind.FILE:
        return answers.AnswerInput(key=theirs, upload=demo.uploads[f"deck:{entry['organisation']}"])
    if kind is QuestionKind.DATE:
        value = demo.calendar.day(int(value.removeprefix("@"))).isoformat()
    elif kind is QuestionKind.MULTIPLE:
        value = [codes[code] for code in value]
    elif kind is QuestionKind.SINGLE:
        value = codes[value]
    return answers.AnswerInput(key=theirs, value=value)


def write(demo: Demo, call: str, written: tuple[Entry, Entry], *, now: datetime) -> None:
    """Write to the other side."""
    entry, message = written
    row = demo.applications[call, entry["organisation"]]
    actor = demo.actor(message["by"], now=now)
    messages.write(row, message["text"], actor=actor, now=now)


def send(demo: Demo, call: str, entry: Entry, *, now: datetime) -> None:
    """Send an application."""
    actor = demo.actor(entry["by"], now=now)
    row = demo.applications[call, entry["organisation"]]
    applying.submit(row, actor=actor, now=now)


def tend(demo: Demo, key: tuple[str, str], deed: Callable[..., None], *, now: datetime) -> None:
    """Let the portal remind of a draft, or end one that was not sent."""
    deed(demo.applications[key], actor=PORTAL, now=now)


def withdraw(demo: Demo, call: str, entry: Entry, *, now: datetime) -> None:
    """Withdraw an application, with a reason."""
    actor = demo.actor(entry["by"], now=now)
    row = demo.applications[call, entry["organisation"]]
    applying.withdraw(row, reason=entry["reason"], actor=actor, now=now)


def enclosures() -> dict[str, Upload]:
    """Draw what applicants enclose: heavy work, done before anything is written."""
    found: dict[str, Upload] = {}
    for _round, entry in applications():
        if "file" in entry["answers"].values():
            owner = organisation_entry(entry["organisation"])
            mark, palette = owner["logo"].split()
            words = entry["answers"].get("pitch") or entry["answers"]["product"]
            found[f"deck:{owner['key']}"] = pictures.presentation(
                owner["name"], [words, owner["place"]], mark=mark, palette=palette
            )
    return found
