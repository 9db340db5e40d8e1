"""Minutes as a document to be kept."""

from collections.abc import Iterator, Mapping
from dataclasses import asdict
from typing import Any

from portal.core.wording import N_
from portal.governance.meetings.queries.minutes import MinutedItem, ReadableMinutes
from portal.models import BodyMeeting, BodyMeetingState, FollowUp, Presence, Resolution
from portal.platform import cluster, language
from portal.platform.documents import write_pdf
from portal.platform.language import localized_text, translate
from portal.web.markdown import reader
from portal.web.pasted_text import as_markdown

HIDDEN = N_("You stepped out of this item. Its minutes are not for you.")


def write_minutes(meeting: BodyMeeting, read: ReadableMinutes) -> bytes:
    """Write the minutes as one reader has them."""
    body = localized_text(meeting.body, "name")
    title = translate(N_("Minutes: %(title)s"), title=meeting.title)
    return write_pdf("minutes", title, {**contents(meeting, read), "body": body},
                     at=read.minutes.created_at)  # fmt: skip


def contents(meeting: BodyMeeting, read: ReadableMinutes) -> Mapping[str, object]:
    """Return what the document says."""
    profile = cluster.profile()
    approved = meeting.state is BodyMeetingState.APPROVED
    number = read.minutes.number
    return {
        "sender": profile.name if profile else "",
        "when": language.moment(meeting.starts_at),
        "where": meeting.place or meeting.link,
        "called": describe_notice(meeting),
        "stands": translate(N_("Approved") if approved else N_("Not approved yet")),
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
        "items": [item_contents(item) for item in read.items],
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


def item_contents(item: MinutedItem) -> Mapping[str, object]:
    """Return what the document says of an item."""
    names = ", ".join(person.name for person in item.stepped_out)
    return {
        "title": item.title,
        "paragraphs": list(paragraphs(translate(HIDDEN) if item.hidden else item.text)),
        "stepped_out": translate(N_("Stepped out: %(names)s"), names=names) if names else "",
        "resolutions": [resolution_contents(row) for row in item.resolutions],
    }


def paragraphs(text: str) -> Iterator[Mapping[str, object]]:
    """Yield the paragraphs of a marked text; lists and quotations with their level and mark."""
    level, mark, in_heading = 0, "", False
    for token in reader().parse(as_markdown(text)):
        if token.type.startswith(("bullet_list", "ordered_list", "blockquote")):
            level += token.nesting
        elif token.type.startswith("heading"):
            in_heading = token.nesting > 0
        elif token.type == "list_item_open":
            mark = f"{token.info}." if token.info else "–"
        elif token.content or (mark and token.type == "list_item_close"):
            yield {"level": level, "mark": mark, "heading": in_heading, "words": list(words(token))}
            mark = ""


def words(paragraph: Any) -> Iterator[Mapping[str, object]]:
    """Yield the words of a paragraph, and which of them are bold. Links say where they lead."""
    strong, address = 0, ""
    for token in paragraph.children or [paragraph]:
        text = "\n" if token.type.endswith("break") else token.content
        if token.type.startswith("strong"):
            strong += token.nesting
        elif token.type == "link_open":
            address = token.attrs["href"]
        elif token.type == "link_close" and address:
            text = f" ({address})"
        elif text and address.endswith(text):
            address = ""
        if text:
            yield {"text": text, "strong": strong > 0}


def resolution_contents(row: Resolution) -> Mapping[str, object]:
    """Return what the document says of a resolution."""
    heading = f"{row.number} · {translate(row.outcome.label)}"
    owner = name_owner(row.follow_up) if row.follow_up else ""
    votes = [
        f"{translate(vote.choice.label)}: {vote.seat.person.name}. {vote.comment}".strip()
        for vote in row.named_votes
    ]
    return {"heading": heading, "text": row.text, "owner": owner, "votes": votes}


def name_owner(follow_up: FollowUp) -> str:
    """Say who sees to a resolution, and by when."""
    label, who = translate(N_("Who sees to it")), follow_up.owner.name
    if follow_up.due_on is None:
        return f"{label}: {who}"
    by = translate(N_("by %(day)s"), day=language.day(follow_up.due_on))
    return f"{label}: {who}, {by}"
