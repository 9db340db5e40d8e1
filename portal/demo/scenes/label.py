"""What the office keeps for the label, and what its indicators were over the years."""

from datetime import datetime, timedelta

from uuid_utils.compat import uuid7

from portal.demo.content import Entry, organisation_entry, read
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, one
from portal.excellence.indicators.service import documents, office, readings
from portal.excellence.indicators.service.documents import DocumentWords
from portal.excellence.indicators.service.office import PostWords
from portal.extensions import db
from portal.members.memberships.service import memberships
from portal.models import Indicator, Membership, OfficePost


def schedule(demo: Demo) -> None:
    """Add what was kept, and the days on which the indicators were worked out."""
    script, at = read("label"), demo.calendar.morning
    demo.add(at(-1460), found_office, script["founded"])
    for post in script["posts"]:
        demo.add(at(max(post[3], -1460)), add_post, post)
    for training in script["trainings"]:
        demo.add(at(training[2] + 1), add_training, training)
    for organisation in script["signed"]:
        demo.add(
            at(organisation_entry(organisation)["membership"]["since"]),
            note_agreement,
            organisation,
        )
    for document in script["document"]:
        demo.add(at(document["filed"]), file_document, document)
    for day in script["read"]:
        demo.add(at(day), calculate_indicators)
    demo.add(demo.now, calculate_indicators)


def found_office(demo: Demo, day: int, *, now: datetime) -> None:
    """Say since when there is a cluster management."""
    office.found_office(demo.calendar.day(day), actor=demo.actor(OFFICE, now=now), now=now)


def add_post(demo: Demo, post: list[str | int], *, now: datetime) -> None:
    """Enter somebody of the office."""
    name, title, percent, first = post
    words = PostWords(title=str(title), percent=int(percent), from_on=demo.calendar.day(int(first)))
    person, actor = demo.people[str(name)], demo.actor(OFFICE, now=now)
    office.add_post(person, words, key=uuid7(), actor=actor, now=now)


def add_training(demo: Demo, training: list[str | int], *, now: datetime) -> None:
    """Note training that somebody had."""
    name, title, day, half_days = training
    office.add_training(
        one(OfficePost, person_id=demo.people[str(name)]), str(title),
        held_on=demo.calendar.day(int(day)), half_days=int(half_days), key=uuid7(),
        actor=demo.actor(OFFICE, now=now), now=now,
    )  # fmt: skip


def note_agreement(demo: Demo, organisation: str, *, now: datetime) -> None:
    """Note that a member signed its agreement when it joined."""
    membership = one(Membership, organisation_id=demo.organisations[organisation].id)
    day, actor = membership.approved_at.date(), demo.actor(OFFICE, now=now)
    memberships.note_agreement(membership, day, actor=actor, now=now)


def file_document(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """File a document, or ask somebody to get it."""
    indicator = one(Indicator, code=entry["code"])
    words = DocumentWords(
        title=entry["title"], url=entry.get("url", ""), owner_id=demo.people[entry["owner"]],
        due_on=(now + timedelta(days=entry["until"] - entry["filed"])).date(),
        upload=demo.uploads.get(f"label:{entry['title']}"),
    )  # fmt: skip
    actor = demo.actor(OFFICE, now=now)
    documents.add_document(indicator, words, key=uuid7(), actor=actor, now=now)


def calculate_indicators(_demo: Demo, *, now: datetime) -> None:
    """Work out the indicators, as the worker does every hour."""
    db.session.flush()
    readings.save_reading(*readings.work_out(now=now))
