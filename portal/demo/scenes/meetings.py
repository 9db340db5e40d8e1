"""What the board and a working group met for, and what the board and members are called to."""

from datetime import datetime, timedelta

from uuid_utils.compat import uuid7

from portal.demo import pictures
from portal.demo.content import Entry, read, text_in_both, title_in_both
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, one
from portal.extensions import db
from portal.governance.meetings.queries import (
    meetings as queries,
    resolutions as resolution_queries,
)
from portal.governance.meetings.queries.minutes import attendances
from portal.governance.meetings.service import (
    attendance,
    items,
    meetings,
    minutes,
    resolutions,
    written_procedures,
)
from portal.models import (
    AgendaItem,
    AgendaPurpose,
    BodyMeeting,
    GovernanceAudience,
    Presence,
    Resolution,
    ResolutionOutcome,
    WrittenChoice,
    WrittenProcedure,
)
from portal.platform.files import Upload

DAY = timedelta(days=1)


def draw_papers() -> dict[str, Upload]:
    """Draw the papers of the meetings: slow, so done before the transaction."""
    titles = [each["paper"] for entry in read("meetings")["meeting"] for each in entry["item"]
              if "paper" in each]  # fmt: skip
    lines = read("meetings")["paper_lines"]
    return {
        f"paper:{title}": pictures.presentation(title, lines, mark="waves", palette="fjord")
        for title in titles
    }


def schedule(demo: Demo) -> None:
    """Add every meeting from its plan to its approved minutes, and a proposal in writing."""
    for entry in read("meetings")["meeting"]:
        begins = demo.calendar.at(entry["begins"])
        called_at = begins - entry.get("notice", 10) * DAY
        demo.add(called_at - 2 * DAY, plan_meeting, entry)
        demo.add(called_at, call_meeting, entry)
        for name in (*entry.get("coming", ()), *entry.get("away", ())):
            demo.add(called_at + DAY, answer_call, entry, name)
        demo.add(begins + timedelta(hours=3), record_meeting, entry)
        demo.add(begins + 2 * DAY, send_minutes, entry)
        demo.add(begins + 4 * DAY, approve_minutes, entry)
        for item in entry["item"]:
            if "done" in item:
                demo.add(demo.calendar.morning(item["done"]), finish_follow_up, item)
    for entry in read("meetings")["written"]:
        demo.add(demo.calendar.at(entry["asked"]), propose_in_writing, entry)
        demo.add(demo.calendar.at(entry["closes"]), close_procedure, entry)


def plan_meeting(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Plan a meeting and its agenda."""
    actor = demo.actor(OFFICE, now=now)
    facts = meetings.MeetingFacts(
        title=title_in_both(entry), starts_at=demo.calendar.at(entry["begins"]), minutes=150,
        place=entry["place"],
    )  # fmt: skip
    body = demo.bodies[entry.get("body", "board")]
    meeting = meetings.plan_meeting(body, facts, key=uuid7(), actor=actor, now=now)
    for item in entry["item"]:
        words = items.ItemWords(
            title=title_in_both(item), purpose=AgendaPurpose.of(item["purpose"]),
            text=text_in_both(item, "text"), proposal=text_in_both(item, "proposal"),
        )  # fmt: skip
        paper = demo.uploads.get(f"paper:{item.get('paper')}")
        items.add_item(meeting, words, key=uuid7(), paper=paper, actor=actor, now=now)


def meeting_of(entry: Entry) -> BodyMeeting:
    """Return the meeting of an entry."""
    return one(BodyMeeting, title=title_in_both(entry))


def find_item(key: str) -> Entry:
    """Return an item of any meeting by its key in the content."""
    every: list[Entry] = [item for entry in read("meetings")["meeting"] for item in entry["item"]]
    return next(item for item in every if item.get("key") == key)


def call_meeting(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Call a meeting in time."""
    meeting = meeting_of(entry)
    db.session.expire(meeting, ["items"])
    meetings.call_meeting(meeting, reason="", actor=demo.actor(OFFICE, now=now), now=now)


def answer_call(demo: Demo, entry: Entry, name: str, *, now: datetime) -> None:
    """Let somebody say whether they come."""
    presence = Presence.COMING if name in entry.get("coming", ()) else Presence.APOLOGIES
    attendance.answer_call(meeting_of(entry), presence, actor=demo.actor(name, now=now), now=now)


def record_meeting(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Say that everybody came but the deputies, write the minutes, and number what was resolved."""
    meeting, actor = meeting_of(entry), demo.actor(OFFICE, now=now)
    seats = [place.seat for place in queries.counted_seats(meeting, now=now)]
    presences = {seat.id: Presence.PRESENT for seat in seats if not seat.deputy_of_id}
    attendance.save_attendance(meeting, presences, actor=actor, now=now)
    for item_entry in entry["item"]:
        item = one(AgendaItem, meeting_id=meeting.id, title=title_in_both(item_entry))
        for name in item_entry.get("out", ()):
            attendance.step_out(item, demo.people[name], reason="", actor=actor, now=now)
        text = text_in_both(item_entry, "minutes")
        minutes.write_item_minutes(item, text, version=item.version, actor=actor, now=now)
        if "outcome" in item_entry:
            words, earlier = resolution_words(demo, item_entry), item_entry.get("replaces")
            old = one(Resolution, title=title_in_both(find_item(earlier))) if earlier else None
            resolutions.resolve_item(item, words, key=uuid7(), replaces=old, actor=actor, now=now)


def resolution_words(demo: Demo, item_entry: Entry) -> resolutions.ResolutionWords:
    """Return what was resolved about an item."""
    return resolutions.ResolutionWords(
        title=title_in_both(item_entry),
        text=text_in_both(item_entry, "proposal"),
        outcome=ResolutionOutcome.of(item_entry["outcome"]),
        audience=GovernanceAudience.of(item_entry.get("audience", "members")),
        owner_id=demo.people[item_entry["owner"]] if "owner" in item_entry else None,
        due_on=demo.calendar.day(item_entry["due"]) if "due" in item_entry else None,
    )


def send_minutes(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Send the minutes to those who were there."""
    minutes.send_minutes(meeting_of(entry), actor=demo.actor(OFFICE, now=now), now=now)


def approve_minutes(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let those who were there approve the minutes: all of them, or those who are named."""
    meeting, names = meeting_of(entry), {id: name for name, id in demo.people.items()}
    waiting = minutes.pending_approvers(meeting, attendances(meeting), now=now)
    person_ids = [row.seat.person_id for row in waiting]
    for id in person_ids:
        if names[id] in entry.get("approved_by", names.values()):
            minutes.approve_minutes(meeting, actor=demo.actor(names[id], now=now), now=now)


def finish_follow_up(demo: Demo, item: Entry, *, now: datetime) -> None:
    """Let somebody say that what was resolved is done."""
    resolution = one(Resolution, title=title_in_both(item))
    follow_up = resolution_queries.follow_up_of(resolution)
    if follow_up:
        actor = demo.actor(item["owner"], now=now)
        resolutions.finish_follow_up(follow_up, note="", actor=actor, now=now)


def propose_in_writing(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Send a proposal to be answered in writing, and let everybody answer."""
    words = resolutions.ResolutionWords(
        title=title_in_both(entry), text=text_in_both(entry, "proposal"),
        outcome=ResolutionOutcome.ADOPTED, audience=GovernanceAudience.MEMBERS,
    )  # fmt: skip
    proposal = written_procedures.WrittenProposal(
        words=words,
        reasons=text_in_both(entry, "text"),
        closes_at=demo.calendar.at(entry["closes"]),
    )
    actor = demo.actor(OFFICE, now=now)
    procedure = written_procedures.propose_in_writing(
        demo.bodies["board"], proposal, key=uuid7(), paper=None, actor=actor, now=now
    )
    for choice in (WrittenChoice.YES, WrittenChoice.NO):
        for name in entry[choice.value]:
            written_procedures.answer_proposal(
                procedure, choice, comment="", actor=demo.actor(name, now=now), now=now
            )


def close_procedure(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Count the answers."""
    procedure = one(WrittenProcedure, title=title_in_both(entry))
    written_procedures.close_procedure(
        procedure, replaces_id=None, actor=demo.actor(OFFICE, now=now), now=now
    )
