"""Resolutions: written once with a number, replaced by later ones, and carried out."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Clash, Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies.queries.seats import has_left
from portal.governance.letters import recipients_among
from portal.governance.meetings import policy, rules
from portal.governance.meetings.audit_actions import ResolutionAction
from portal.governance.meetings.mails import resolutions as letters
from portal.governance.meetings.queries import meetings as meeting_queries, resolutions as queries
from portal.governance.meetings.queries.members import votes_on
from portal.governance.meetings.queries.minutes import has_stepped_out
from portal.governance.meetings.rules import DECISIONS, came_too_late
from portal.governance.meetings.service.items import require_not_dropped
from portal.governance.meetings.service.minutes import require_held
from portal.governance.meetings.workflow import FOLLOW_UP
from portal.models import (
    PORTAL,
    Actor,
    AgendaItem,
    Body,
    BodySeat,
    FollowUp,
    FollowUpState,
    GovernanceAudience,
    Person,
    Resolution,
    ResolutionOutcome,
    WrittenAnswer,
    WrittenChoice,
)
from portal.models.members.people import is_notified
from portal.platform import audit, counters, language, mail
from portal.platform.locks import lock

TOO_FEW = N_("Too few are there to decide this: %(there)s, and it takes %(needed)s. Put it off.")
REPLACED = N_("This was replaced already, by %(number)s.")
CAME_LATER = Sentence(N_("That was resolved after this meeting. Choose an earlier one, or none."))
AFTER_CLOSE = N_("%(number)s was resolved after this closed, so it holds. Choose that this is new.")
OF_ANOTHER = Sentence(N_("Another body resolved this. Choose one of this body."))
STEPPED_OUT = Sentence(N_("They stepped out of this item. Choose somebody else."))
HAS_INTEREST = Sentence(
    N_("You stepped out of this. Leave it to another who leads the body, or to the office.")
)
WHO = Sentence(N_("Choose who sees to it by that day."))
MEANWHILE = N_(
    "This was written down about the item meanwhile: %(numbers)s. Choose what this replaces, or"
    " that it is new."
)
NOT_ADOPTED = Sentence(
    N_("Only what was adopted takes the place of an earlier resolution. Choose that it is new.")
)
NOTHING_TO_DO = Sentence(
    N_("Only what was adopted is carried out. Choose that nobody has to do anything.")
)
NOT_TOLD = Sentence(
    N_("This came on the agenda after the meeting began. It can be taken note of or put off.")
)
NO_VOTE = Sentence(N_("They were not there for this item, or had no vote on it."))
SAME_SEAT = N_("%(name)s has voted for the same member. Only one deputy can.")
NO_DAY = Sentence(N_("Only what was adopted is carried out. Leave the day empty."))
NOT_OPEN = Sentence(
    N_("Nothing is to be done about this: it was not adopted, was replaced, or is done.")
)
TOO_EARLY = N_("The day of the decision is %(day)s. Choose that one or a later one.")
#: How the form field for a seat's vote begins.
VOTE = "vote_"


@dataclass(frozen=True, kw_only=True)
class NamedVote:
    """How somebody voted who wants the minutes to say so, and why, in their own words."""

    seat_id: UUID
    choice: WrittenChoice
    comment: str = ""


@dataclass(frozen=True, kw_only=True)
class ResolutionWords:
    """What a body resolved, who may read it, and who sees to it by when."""

    title: str
    text: str
    outcome: ResolutionOutcome
    audience: GovernanceAudience
    owner_id: UUID | None = None
    due_on: date | None = None


def resolve_item(
    item: AgendaItem,
    words: ResolutionWords,
    *,
    key: UUID,
    replaces: Resolution | None,
    seen_numbers: str | None = None,
    votes: Sequence[NamedVote] = (),
    actor: Actor,
    now: datetime,
) -> Resolution:
    """Record a meeting's resolution on an item; idempotent by key.

    `seen_numbers` is what `numbers_about` returned when the page was read; it detects concurrent
    edits.
    """
    if not policy.prepares_item(actor, item):
        raise NotAllowed
    require_held(item.meeting)
    require_not_dropped(item)
    if here := db.session.get(Resolution, key):
        return here
    written = numbers_about(item)
    if replaces is None and seen_numbers is not None and seen_numbers != written:
        raise Mistake("replaces_id", Sentence(MEANWHILE, {"numbers": written}))
    there = votes_on(item, now=now)
    quorum = there.quorum
    if words.outcome in DECISIONS and not quorum.is_reached:
        values = {"there": quorum.there, "needed": quorum.needed}
        raise Mistake("outcome", Sentence(TOO_FEW, values))
    if words.outcome in DECISIONS and came_too_late(item):
        raise Mistake("outcome", NOT_TOLD)
    if words.owner_id and has_stepped_out(item.id, words.owner_id):
        raise Mistake("owner_id", STEPPED_OUT)
    on = language.day_of(item.meeting.starts_at, language.zone())
    require_earlier(replaces, than=on)
    check_follow_up(words, decided_on=on)
    require_voters(there.seats, votes, vote_of=there.vote_of)
    resolution = Resolution(id=key, item_id=item.id, decided_on=on)
    add_resolution(resolution, item.meeting.body, words, replaces=replaces, actor=actor, now=now)
    for vote in votes:
        answer = WrittenAnswer(
            resolution=resolution, answered_at=now, created_at=now, **asdict(vote)
        )
        db.session.add(answer)
    return resolution


def require_earlier(old: Resolution | None, *, than: date) -> None:
    """Refuse that a meeting which is entered late replaces what was resolved after it."""
    if old and old.decided_on > than:
        raise Mistake("replaces_id", CAME_LATER)


def require_voters(
    seats: Sequence[BodySeat], votes: Sequence[NamedVote], *, vote_of: Mapping[UUID, UUID]
) -> None:
    """Refuse the vote of somebody who was not there or had none, and a second one for a seat."""
    voters = {seat.id: seat for seat in seats}
    voted_for: dict[UUID, BodySeat] = {}
    for vote in votes:
        seat = voters.get(vote.seat_id)
        if seat is None:
            raise Mistake(name_vote(vote.seat_id), NO_VOTE)
        first = voted_for.setdefault(vote_of[seat.id], seat)
        if first is not seat:
            raise Mistake(name_vote(seat.id), Sentence(SAME_SEAT, {"name": first.person.name}))


def name_vote(seat_id: UUID) -> str:
    """Return the name of the form field for a seat's vote."""
    return f"{VOTE}{seat_id.hex}"


def numbers_about(item: AgendaItem) -> str:
    """Return the numbers of what was resolved about an item, and holds."""
    return ", ".join(row.number for row in meeting_queries.resolutions_of([item.id])[item.id])


def check_follow_up(words: ResolutionWords, *, decided_on: date) -> None:
    """Refuse a follow-up of what was not adopted, and a due day that is too early or nobody's."""
    adopted = words.outcome is ResolutionOutcome.ADOPTED
    if words.owner_id and not adopted:
        raise Mistake("owner_id", NOTHING_TO_DO)
    if words.due_on and not adopted:
        raise Mistake("due_on", NO_DAY)
    if words.due_on and words.due_on < decided_on:
        raise Mistake("due_on", Sentence(TOO_EARLY, {"day": decided_on}))
    if words.due_on and not words.owner_id:
        raise Mistake("owner_id", WHO)


def add_resolution(
    resolution: Resolution,
    body: Body,
    words: ResolutionWords,
    *,
    replaces: Resolution | None = None,
    actor: Actor,
    now: datetime,
) -> Resolution:
    """Number and save a new resolution with its follow-up. Callers check permission."""
    dropped = None
    if replaces is not None:
        require_same_body(replaces, body)
        corrects = resolution.item_id is not None and replaces.item_id == resolution.item_id
        if words.outcome is not ResolutionOutcome.ADOPTED and not corrects:
            raise Mistake("replaces_id", NOT_ADOPTED)
        dropped = supersede_resolution(replaces, resolution, now=now)
    resolution.number = next_number(resolution.decided_on.year)
    resolution.body_id, resolution.created_at = body.id, now
    resolution.title, resolution.text = words.title, words.text
    resolution.outcome, resolution.audience = words.outcome, words.audience
    db.session.add(resolution)
    audit.record(ResolutionAction.RESOLVED, resolution, actor=actor, now=now)
    if words.owner_id:
        follow_up = FollowUp(
            resolution=resolution, owner_id=words.owner_id, due_on=words.due_on, created_at=now
        )
        db.session.add(follow_up)
        notify_owner(follow_up, actor=actor, now=now)
    if dropped and dropped.owner_id != words.owner_id:
        notify_former_owner(dropped, actor=actor, now=now)
    return resolution


def next_number(year: int) -> str:
    """Return the number of the next resolution of a year, whichever body it is of."""
    return f"{year}-{counters.take_next_number(f'resolution-{year}')}"


def require_same_body(old: Resolution, body: Body) -> None:
    """Refuse to replace what another body resolved."""
    if old.body_id != body.id:
        raise Mistake("replaces_id", OF_ANOTHER)


def why_not_in_force(old: Resolution) -> Sentence | None:
    """Say what replaced a resolution, if anything did."""
    later = select(Resolution.number).where(Resolution.supersedes_id == old.id)
    number = db.session.scalar(later)
    return Sentence(REPLACED, {"number": number}) if number else None


def require_in_force(old: Resolution) -> None:
    """Refuse to replace what was replaced already."""
    if reason := why_not_in_force(old):
        raise Mistake("replaces_id", reason)


def require_replaceable(id: UUID | None, body: Body, *, actor: Actor) -> None:
    """Refuse to propose that a body replaces what it cannot. Without an id it replaces nothing."""
    if id is not None:
        old = queries.resolution(id, actor=actor)
        require_same_body(old, body)
        require_in_force(old)


def supersede_resolution(old: Resolution, new: Resolution, *, now: datetime) -> FollowUp | None:
    """Let a new resolution supersede an earlier one; return the follow-up that lapses.

    The words of the earlier one stay. Refuses one that was replaced. The new one is not kept yet:
    no resolution is changed.
    """
    lock(old)
    require_in_force(old)
    follow_up = queries.follow_up_of(old)
    dropped = follow_up if follow_up and follow_up.state is FollowUpState.OPEN else None
    if dropped:
        close_follow_up(dropped, "drop", actor=PORTAL, now=now)
    new.supersedes_id = old.id
    return dropped


def choose_replaced(
    old: Resolution | None, chosen_id: UUID | None, *, closes_at: datetime
) -> Resolution | None:
    """Return what an adopted proposal replaces: what it was to replace, while that is in force.

    Where another took its place meanwhile, somebody chooses that one, or nothing.
    """
    latest = queries.latest_in_place_of(old) if old else None
    if latest is None or latest is old:
        return old
    if chosen_id is None:
        return None
    if rules.is_after(latest, closes_at):
        raise Mistake("replaces_id", Sentence(AFTER_CLOSE, {"number": latest.number}))
    if chosen_id != latest.id:
        raise Mistake("replaces_id", Sentence(REPLACED, {"number": latest.number}))
    return latest


def notify_owner(follow_up: FollowUp, *, actor: Actor, now: datetime) -> None:
    """Notify the owner of a follow-up, unless they assigned it themselves."""
    for owner in recipients_among({follow_up.owner_id} - {actor.id}):
        mail.queue(letters.to_owner(follow_up, owner, now=now))


def notify_former_owner(follow_up: FollowUp | None, *, actor: Actor, now: datetime) -> None:
    """Notify the former owner of a follow-up, unless they have left, or stepped out of it."""
    if follow_up is None or follow_up.owner_id == actor.id:
        return
    if owner := reachable_owner(follow_up, now=now):
        mail.queue(letters.to_former_owner(follow_up.resolution, owner))


def reachable_owner(follow_up: FollowUp, *, now: datetime) -> Person | None:
    """Return the owner of a follow-up, unless they have left, or stepped out of it."""
    if follow_up.owner_id in queries.people_who_left(follow_up.resolution):
        return None
    here = (Person.id == follow_up.owner_id, ~has_left(now=now), *is_notified())
    return db.session.scalar(select(Person).where(*here))


def why_not_entrusted(resolution: Resolution, follow_up: FollowUp | None) -> Sentence | None:
    """Say that a resolution leaves nothing to see to, if so."""
    return None if rules.can_be_entrusted(resolution, follow_up) else NOT_OPEN


def open_moves(resolution: Resolution, follow_up: FollowUp | None, *, actor: Actor) -> set[str]:
    """Return what somebody can do about the task of a resolution: nothing if they stepped out."""
    moves = (
        {move.name for move in FOLLOW_UP.open_to(follow_up, actor=actor)} if follow_up else set()
    )
    if policy.prepares_business(actor, resolution) and rules.can_be_entrusted(
        resolution, follow_up
    ):
        moves.add("entrust")
    return set() if moves and actor.id in queries.people_who_left(resolution) else moves


def require_impartial(resolution: Resolution, *, actor: Actor) -> None:
    """Refuse whoever stepped out of a resolution: they may still read it as a member."""
    if actor.id in queries.people_who_left(resolution):
        raise NotAllowed(HAS_INTEREST)


def reassign_follow_up(
    resolution: Resolution,
    owner_id: UUID,
    due_on: date | None,
    *,
    version: int | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Reassign the follow-up of a resolution and set its due date. `version` is 0 without one."""
    if not policy.prepares_business(actor, resolution):
        raise NotAllowed
    require_impartial(resolution, actor=actor)
    lock(resolution)
    follow_up = queries.follow_up_of(resolution)
    if reason := why_not_entrusted(resolution, follow_up):
        raise Refused(reason)
    if owner_id in queries.people_who_left(resolution):
        raise Mistake("owner_id", STEPPED_OUT)
    if due_on and due_on < resolution.decided_on:
        raise Mistake("due_on", Sentence(TOO_EARLY, {"day": resolution.decided_on}))
    before, was_due = (follow_up.owner_id, follow_up.due_on) if follow_up else (None, None)
    is_other = (owner_id, due_on) != (before, was_due)
    if follow_up and is_other and version not in (None, follow_up.version):
        raise Clash({"owner_id": before, "due_on": was_due}, version=follow_up.version)
    if owner_id != before:
        notify_former_owner(follow_up, actor=actor, now=now)
    follow_up = follow_up or FollowUp(resolution=resolution, created_at=now)
    follow_up.owner_id, follow_up.due_on = owner_id, due_on
    db.session.add(follow_up)
    audit.record(ResolutionAction.ENTRUSTED, resolution, actor=actor, now=now)
    if is_other:
        notify_owner(follow_up, actor=actor, now=now)


def finish_follow_up(follow_up: FollowUp, *, note: str, actor: Actor, now: datetime) -> None:
    """Say that what a resolution asks for is done."""
    require_impartial(follow_up.resolution, actor=actor)
    close_follow_up(follow_up, "finish", actor=actor, now=now)
    follow_up.note = note
    audit.record(ResolutionAction.DONE, follow_up.resolution, actor=actor, now=now)


def drop_follow_up(follow_up: FollowUp, *, actor: Actor, now: datetime) -> None:
    """Say that what a resolution asks for is no longer needed."""
    require_impartial(follow_up.resolution, actor=actor)
    close_follow_up(follow_up, "drop", actor=actor, now=now)
    notify_former_owner(follow_up, actor=actor, now=now)
    audit.record(ResolutionAction.DROPPED, follow_up.resolution, actor=actor, now=now)


def close_follow_up(follow_up: FollowUp, move: str, *, actor: Actor, now: datetime) -> None:
    """Close what is to be done, under a lock."""
    lock(follow_up)
    with db.session.no_autoflush:  # state and time must be saved together
        FOLLOW_UP.make(move, follow_up, actor=actor, now=now)
        follow_up.closed_at = now


def reopen_follow_up(follow_up: FollowUp, *, actor: Actor, now: datetime) -> None:
    """Say that something is to be done after all, while its resolution holds."""
    require_impartial(follow_up.resolution, actor=actor)
    lock(follow_up.resolution)
    lock(follow_up)
    if reason := why_not_in_force(follow_up.resolution):
        raise Refused(reason)
    with db.session.no_autoflush:
        FOLLOW_UP.make("reopen", follow_up, actor=actor, now=now)
        follow_up.closed_at, follow_up.note = None, ""
    audit.record(ResolutionAction.REOPENED, follow_up.resolution, actor=actor, now=now)
    if reachable_owner(follow_up, now=now):
        notify_owner(follow_up, actor=actor, now=now)
