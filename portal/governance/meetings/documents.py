"""Minutes as a document to be kept."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import asdict
from typing import Protocol
from uuid import UUID

from portal.core.wording import N_
from portal.governance.meetings.queries.minutes import MinutedFollowUp, MinutedItem, ReadableMinutes
from portal.models import Actor, BodyMeeting, BodyMeetingState, FollowUp, Presence, Resolution
from portal.platform import cluster, language
from portal.platform.documents import write_pdf
from portal.platform.language import localized_text, translate
from portal.web.paragraphs import read_paragraphs

HIDDEN = N_("You stepped out of this item. Its minutes are not for you.")

STANDS = {BodyMeetingState.APPROVED: N_("Approved"), BodyMeetingState.HELD: N_("Being corrected")}


class Annexes(Protocol):
    """A provider of what stands after the items, each with a heading and named values."""

    def __call__(self, meeting: BodyMeeting, *, actor: Actor) -> Iterable[Mapping[str, object]]:
        """Return its annexes for this reader."""


ANNEXES: list[Annexes] = []


def write_minutes(meeting: BodyMeeting, read: ReadableMinutes, *, actor: Actor) -> bytes:
    """Write the minutes as one reader has them."""
    body = localized_text(meeting.body, "name")
    title = translate(N_("Minutes: %(title)s"), title=meeting.title)
    annexes = [annex for subject in ANNEXES for annex in subject(meeting, actor=actor)]
    content = {**contents(meeting, read), "body": body, "annexes": annexes}
    return write_pdf("minutes", title, content, at=read.minutes.created_at)


def contents(meeting: BodyMeeting, read: ReadableMinutes) -> Mapping[str, object]:
    """Return what the document says."""
    profile = cluster.profile()
    number = read.minutes.number
    return {
        "sender": profile.name if profile else "",
        "when": language.moment(meeting.starts_at),
        "where": meeting.place or meeting.link,
        "called": describe_notice(meeting),
        "stands": translate(STANDS.get(meeting.state, N_("Not approved yet"))),
        "number": translate(N_("Version %(number)s"), number=number) if number > 1 else "",
        "people": [
            {"heading": translate(presence.label), "names": ", ".join(names)}
            for presence in Presence
            if (
                names := [
                    seat.person.name for seat, attendance in read.seats if attendance is presence
                ]
            )
        ]
        + members_there(read)
        + describe_approval(read),
        "items": [item_contents(item, read.items) for item in read.items],
    }


def describe_notice(meeting: BodyMeeting) -> str:
    """Say how people were called to a meeting, where the portal did not call them."""
    how = meeting.called_elsewhere
    return translate(N_("Called elsewhere: %(how)s"), how=how) if how else ""


def members_there(read: ReadableMinutes) -> list[Mapping[str, str]]:
    """Return how many members were there and which, as the document of their assembly says it."""
    if read.members is None:
        return []
    text = N_("%(there)s of %(of)s present; it takes %(needed)s to decide.")
    names = ", ".join(f"{row.name} ({row.votes})" for row in read.members.rows)
    summary = translate(text, **asdict(read.members.quorum))
    return [
        {"heading": translate(N_("Members")), "names": summary},
        {"heading": translate(N_("Members that were there, with their votes")), "names": names},
    ]


def describe_approval(read: ReadableMinutes) -> list[Mapping[str, str]]:
    """Return when minutes were approved, by whom, and who was silent, if they are."""
    if read.approval is None:
        return []
    day = read.approval.day
    details = {
        N_("Approved on"): language.day(day) if day else "",
        N_("Approved by"): ", ".join(read.approval.by),
        N_("Did not answer"): ", ".join(read.approval.silent),
    }
    return [
        {"heading": translate(text), "names": names} for text, names in details.items() if names
    ]


def item_contents(item: MinutedItem, items: Sequence[MinutedItem] = ()) -> Mapping[str, object]:
    """Return what the document says of an item; another of `items` may replace its resolution."""
    shown = [row for each in items for row in each.resolutions]
    later = {row.id: new.number for row in item.resolutions if (new := row.successor_among(shown))}
    names = ", ".join(person.name for person in item.stepped_out)
    return {
        "title": item.title,
        "paragraphs": list(read_paragraphs(translate(HIDDEN) if item.hidden else item.text)),
        "stepped_out": translate(N_("Stepped out: %(names)s"), names=names) if names else "",
        "resolutions": [
            resolution_contents(row, item.follow_ups, later.get(row.id, ""))
            for row in item.resolutions
        ],
    }


def resolution_contents(
    row: Resolution, follow_ups: Mapping[UUID, MinutedFollowUp] | None = None, replaced_by: str = ""
) -> Mapping[str, object]:
    """Return what the document says of a resolution; without `follow_ups`, who sees to it now."""
    heading = f"{row.number} · {translate(row.outcome.label)}"
    if earlier := row.repealed:
        heading += " · " + translate(N_("replaces %(number)s"), number=earlier.number)
    if replaced_by:
        heading += " · " + translate(N_("replaced by %(number)s"), number=replaced_by)
    follow_up = row.follow_up if follow_ups is None else follow_ups.get(row.id)
    owner = name_owner(follow_up) if follow_up else ""
    votes = [
        f"{translate(vote.choice.label)}: {vote.seat.person.name}. {vote.comment}".strip()
        for vote in row.named_votes
    ]
    return {"heading": heading, "text": row.text, "owner": owner, "votes": votes}


def name_owner(follow_up: FollowUp | MinutedFollowUp) -> str:
    """Say who sees to a resolution, and by when."""
    label, who = translate(N_("Who sees to it")), follow_up.owner.name
    if follow_up.due_on is None:
        return f"{label}: {who}"
    by = translate(N_("by %(day)s"), day=language.day(follow_up.due_on))
    return f"{label}: {who}, {by}"
