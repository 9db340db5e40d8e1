"""The agenda: items, their order and their papers."""

from dataclasses import asdict, dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import func, select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.meetings import policy
from portal.governance.meetings.audit_actions import MeetingAction
from portal.governance.meetings.queries import meetings as queries
from portal.governance.meetings.queries.minutes import latest_minutes
from portal.governance.meetings.service.letters import write_to_people
from portal.models import (
    Actor,
    AgendaItem,
    AgendaPurpose,
    BodyMeeting,
    BodyMeetingState,
    StoredFile,
)
from portal.platform import audit, files
from portal.platform.files import Upload
from portal.platform.language import translate
from portal.platform.locks import lock
from portal.platform.versions import bump_version, require_version

OPEN = (BodyMeetingState.PLANNED, BodyMeetingState.CALLED, BodyMeetingState.HELD)
FROZEN = Sentence(N_("What was resolved about this item holds on to it. It stays as it is."))
CLOSED = Sentence(N_("The minutes are written. The agenda stays as it is."))
CANCELLED = Sentence(N_("This meeting is cancelled. The agenda stays as it is."))
BEGUN = Sentence(
    N_("The meeting has begun, and nobody was told of this. It can be discussed, not decided.")
)
PROPOSAL_STAYS = Sentence(
    N_("The meeting has begun, so the proposal stays as people read it. Other words belong in the"
       " resolution.")
)  # fmt: skip
ALREADY_CALLED = Sentence(N_("The meeting is called. Say why the item is dropped."))
NOT_NOW = Sentence(N_("This can be done from the call until the meeting begins."))
DROPPED = Sentence(N_("This item was dropped. Put it on the agenda of another meeting."))
IN_SENT_MINUTES = Sentence(
    N_("The minutes were sent, and somebody stepped out of this item. It stays on the agenda.")
)
IN_MINUTES = N_("Dropped before the meeting: %(reason)s")


@dataclass(frozen=True, kw_only=True)
class ItemWords:
    """What an item is about, and what the body is asked for."""

    title: str
    purpose: AgendaPurpose
    text: str = ""
    proposal: str = ""


def add_item(
    meeting: BodyMeeting,
    words: ItemWords,
    *,
    key: UUID,
    paper: Upload | None,
    actor: Actor,
    now: datetime,
) -> AgendaItem:
    """Put an item on the agenda under a key, with its first paper; sent twice, it is there once."""
    if not policy.prepares_business(actor, meeting):
        raise NotAllowed
    lock_agenda(meeting)
    if here := db.session.get(AgendaItem, key):
        return here
    if words.purpose is AgendaPurpose.DECIDE:
        require_time(meeting, now=now)
    last = select(func.max(AgendaItem.position)).where(AgendaItem.meeting_id == meeting.id)
    position = (db.session.scalar(last.limit(1)) or 0) + 1
    item = AgendaItem(
        id=key, meeting=meeting, position=position, proposed_by_id=actor.id, created_at=now,
        **asdict(words),
    )  # fmt: skip
    db.session.add(item)
    add_paper(item, paper, actor=actor)
    audit.record(MeetingAction.ITEM_ADDED, item, actor=actor, now=now)
    if words.purpose is AgendaPurpose.DECIDE:
        announce_item(item, now=now)
    return item


def require_time(meeting: BodyMeeting, *, now: datetime) -> None:
    """Refuse something more to decide once a meeting has begun."""
    if has_begun(meeting, now=now):
        raise Mistake("purpose", BEGUN)


def has_begun(meeting: BodyMeeting, *, now: datetime) -> bool:
    """Tell whether a meeting to which people were called has begun."""
    return meeting.called_at is not None and meeting.starts_at <= now


def announce_item(item: AgendaItem, news: str = "added", *, now: datetime) -> None:
    """Tell those who were called that there is something more to decide, or in other words."""
    meeting = item.meeting
    if meeting.state is BodyMeetingState.CALLED and meeting.called_at and meeting.starts_at > now:
        meeting.changed_at = now  # each change gets a letter of its own
        db.session.flush()
        write_to_people(meeting, f"{news}:{item.id}", now=now)


def lock_agenda(meeting: BodyMeeting) -> None:
    """Lock a meeting, and refuse when its agenda is closed."""
    lock(meeting)
    if reason := why_closed(meeting):
        raise Refused(reason)


def why_closed(meeting: BodyMeeting) -> Sentence | None:
    """Say that the agenda of a meeting is closed, if it is."""
    if meeting.state is BodyMeetingState.CANCELLED:
        return CANCELLED
    return None if meeting.state in OPEN else CLOSED


def lock_item(item: AgendaItem, *, actor: Actor) -> None:
    """Lock an item that is not resolved yet, for those who prepare it."""
    if not policy.prepares_item(actor, item):
        raise NotAllowed
    lock_agenda(item.meeting)
    lock(item)
    if reason := why_not_editable(item):
        raise Refused(reason)


def why_not_editable(item: AgendaItem) -> Sentence | None:
    """Say that the agenda is closed, or that the item is dropped or resolved, if so."""
    if reason := why_closed(item.meeting) or why_dropped(item):
        return reason
    return FROZEN if queries.resolutions_of([item.id]) else None


def why_not_droppable(item: AgendaItem, *, now: datetime) -> Sentence | None:
    """Say that an item is dropped already, or its meeting is not called or has begun, if so."""
    if item.drop_reason:
        return DROPPED
    is_ahead = item.meeting.state is BodyMeetingState.CALLED and item.meeting.starts_at > now
    return None if is_ahead else NOT_NOW


def require_not_dropped(item: AgendaItem) -> None:
    """Refuse to go on with an item that was dropped."""
    if reason := why_dropped(item):
        raise Refused(reason)


def why_dropped(item: AgendaItem) -> Sentence | None:
    """Say that an item was dropped, if so."""
    return DROPPED if item.drop_reason else None


def edit_item(
    item: AgendaItem,
    words: ItemWords,
    *,
    version: int | None,
    paper: Upload | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change an item, and perhaps add a paper. What was resolved about it freezes it."""
    lock_item(item, actor=actor)
    stored = {name: getattr(item, name) for name in asdict(words)}
    require_version(item, version, theirs=stored)
    if stored == asdict(words) and paper is None:  # or members would read that it was changed
        return
    was_to_decide = item.purpose is AgendaPurpose.DECIDE
    decides = words.purpose is AgendaPurpose.DECIDE and not was_to_decide
    changed = (words.proposal, words.purpose) != (item.proposal, item.purpose) or paper is not None
    if decides:
        require_time(item.meeting, now=now)
    if item.proposal and words.proposal != item.proposal and has_begun(item.meeting, now=now):
        raise Mistake("proposal", PROPOSAL_STAYS)
    for name, value in asdict(words).items():
        setattr(item, name, value)
    if paper is not None:
        bump_version(item)  # or the same form, sent again, would add it again
    add_paper(item, paper, actor=actor)
    audit.record(MeetingAction.ITEM_EDITED, item, actor=actor, now=now)
    if decides:
        announce_item(item, now=now)
    elif changed and was_to_decide:
        announce_item(item, "edited", now=now)


def add_paper(item: AgendaItem, paper: Upload | None, *, actor: Actor) -> None:
    """Store a paper with its item."""
    if paper is not None:
        db.session.flush()
        files.store_upload(
            paper, owner_type=AgendaItem.__tablename__, owner_id=item.id, actor=actor
        )


def remove_paper(item: AgendaItem, paper: StoredFile, *, actor: Actor, now: datetime) -> None:
    """Take a paper away from an item that is not resolved yet, or whose meeting is cancelled."""
    if item.meeting.state is not BodyMeetingState.CANCELLED:
        lock_item(item, actor=actor)
    elif not policy.prepares_item(actor, item):
        raise NotAllowed
    files.discard(paper)
    audit.record(MeetingAction.PAPER_REMOVED, item, actor=actor, now=now)
    if item.purpose is AgendaPurpose.DECIDE:
        announce_item(item, "edited", now=now)


def discard_papers(item: AgendaItem) -> None:
    """Delete all papers of an item."""
    for paper in queries.papers_of([item.id]).get(item.id, ()):
        files.discard(paper)


def move_up(item: AgendaItem, *, position: int | None = None, actor: Actor, now: datetime) -> None:
    """Let an item change places with the one before it, unless it has left its `position`."""
    if not policy.prepares_item(actor, item):
        raise NotAllowed
    lock_agenda(item.meeting)
    lock(item)
    if position not in (None, item.position):
        return
    before = (
        select(AgendaItem)
        .where(AgendaItem.meeting_id == item.meeting_id, AgendaItem.position < item.position)
        .order_by(AgendaItem.position.desc())
        .limit(1)
    )
    if other := db.session.scalar(before):
        other.position, item.position = item.position, other.position
        audit.record(MeetingAction.ITEM_MOVED, item, actor=actor, now=now)


def was_called_to(item: AgendaItem) -> bool:
    """Tell whether people had an item on their agenda before the meeting began."""
    return item.meeting.called_at is not None and item.created_at < item.meeting.starts_at


def remove_item(item: AgendaItem, *, actor: Actor, now: datetime) -> None:
    """Take an item that nobody was called to off the agenda, with its papers."""
    lock_item(item, actor=actor)
    if was_called_to(item):
        raise Refused(ALREADY_CALLED)
    recusals = queries.recusals_of(item)
    if recusals and latest_minutes(item.meeting):  # they hide its part of the minutes
        raise Refused(IN_SENT_MINUTES)
    discard_papers(item)
    for recusal in recusals:
        db.session.delete(recusal)
    audit.record(MeetingAction.ITEM_REMOVED, item, actor=actor, now=now)
    db.session.delete(item)


def drop_item(item: AgendaItem, reason: str, *, actor: Actor, now: datetime) -> None:
    """Drop an item of an agenda that people have. They are told why, and its minutes say it."""
    lock_item(item, actor=actor)
    meeting = item.meeting
    if refusal := why_not_droppable(item, now=now):
        raise Refused(refusal)
    item.drop_reason, item.minutes_text = reason, translate(IN_MINUTES, reason=reason)
    discard_papers(item)
    audit.record(MeetingAction.ITEM_DROPPED, item, actor=actor, now=now)
    write_to_people(meeting, f"dropped:{item.id}", now=now)
