"""Making, editing and dissolving bodies."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import Update, exists, or_, select, update
from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.slugs import distinct_name, slug
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.governance.bodies import mails, policy, rules
from portal.governance.bodies.audit_actions import BodyAction
from portal.governance.bodies.queries import seats as queries
from portal.governance.bodies.rules import first_terms
from portal.governance.bodies.service import competition
from portal.governance.bodies.service.departures import close_requests
from portal.models import (
    Actor,
    Ballot,
    BallotState,
    Body,
    BodyJoining,
    BodyKind,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    GovernanceAudience,
    SeatRequest,
    WrittenProcedure,
    WrittenState,
)
from portal.platform import audit, cluster, mail, signals
from portal.platform.locks import lock
from portal.platform.versions import require_version

#: Slugs that the portal's own routes use.
RESERVED = frozenset({"meetings", "new", "requests", "resolutions", "seats", "votes"})
#: Why a seat ended, as its row keeps it.
DISSOLVED = "dissolved"
STANDS_IN = N_(
    "%(name)s stands in for a seat that has ended, and would be a vote too many. End this deputy’s"
    " seat first."
)
TAKEN = N_("So many have a seat with a vote: %(number)s. End some seats first.")
CANCEL_FIRST = N_(
    "“%(title)s” is still to come. Cancel it first, so that everybody who was asked hears of it."
)
OTHER_READERS = Sentence(
    N_("It has meetings or votes already, and the assembly has other readers than the other kinds."
       " Make a new one instead.")
)  # fmt: skip
HAS_MEMBERS = Sentence(
    N_("It has ordinary members, and the assembly has seats only for those who lead it. End those"
       " seats first.")
)  # fmt: skip
COUNT_FIRST = N_(
    "A proposal in writing is open, and only the answers of those who accept the rules would count."
    " Tick this once it is counted or taken back."
)
AWAITS_COUNT = Sentence(
    N_("A proposal in writing has closed, and this could change its result. Count the answers"
       " first, under Meetings.")
)  # fmt: skip
UNCOUNTED = Sentence(
    N_("A proposal in writing has closed. Count the answers first, under Meetings.")
)
ONE_ASSEMBLY = N_("There is a members’ assembly already: %(name)s.")


@dataclass(frozen=True, kw_only=True)
class BodyTerms:
    """What a body is for, who reads of it, and who comes to sit in it."""

    kind: BodyKind
    name_en: str
    name_nb: str
    mandate_en: str = ""
    mandate_nb: str = ""
    audience: GovernanceAudience = GovernanceAudience.MEMBERS
    names_public: bool = False
    joining: BodyJoining = BodyJoining.APPOINTED
    rivals: bool = False
    size: int | None = None
    term_months: int | None = None
    notice_days: int = 7
    quorum_percent: int = 50


def make_body(terms: BodyTerms, *, key: UUID | None = None, actor: Actor, now: datetime) -> Body:
    """Make a body, once for each key. Its address comes from its English name and stays."""
    if not policy.membership_staff(actor):
        raise NotAllowed
    if key and (existing := db.session.get(Body, key)):
        return existing
    require_one_assembly(terms)
    base_slug = slug(terms.name_en or terms.name_nb) or "board"
    alike = select(Body.slug).where(Body.slug.startswith(base_slug))
    used_slugs = RESERVED | set(db.session.scalars(alike))
    body = Body(
        id=key or uuid7(),
        slug=distinct_name(base_slug, used_slugs),
        **asdict(terms),
        created_at=now,
    )
    db.session.add(body)
    if terms.rivals:
        competition.write_first_rules(now=now)
    audit.record(BodyAction.MADE, body, actor=actor, now=now)
    return body


def require_one_assembly(terms: BodyTerms, *, but: Body | None = None) -> None:
    """Refuse a second assembly: its people are those of all members."""
    if terms.kind is not BodyKind.ASSEMBLY:
        return
    query = select(Body).where(Body.kind == BodyKind.ASSEMBLY, Body.dissolved_on.is_(None))
    for other in db.session.scalars(query):
        if other is not but:
            raise Mistake("kind", Sentence(ONE_ASSEMBLY, {"name": Bilingual.of(other, "name")}))


def require_same_readers(body: Body, kind: BodyKind) -> None:
    """Refuse to turn a body that has met or resolved into the assembly, or the other way round."""
    if (kind is BodyKind.ASSEMBLY) == (body.kind is BodyKind.ASSEMBLY):
        return
    records = (BodyMeeting, WrittenProcedure, Ballot)
    if db.session.scalar(select(or_(*(exists().where(r.body_id == body.id) for r in records)))):
        raise Mistake("kind", OTHER_READERS)


def require_seats_fit(body: Body, kind: BodyKind, seats: Sequence[BodySeat]) -> None:
    """Refuse to turn a body into the assembly while it has seats that nobody is given there."""
    becomes_assembly = kind is BodyKind.ASSEMBLY and body.kind is not BodyKind.ASSEMBLY
    if becomes_assembly and any(seat.role not in rules.OF_ASSEMBLY for seat in seats):
        raise Mistake("kind", HAS_MEMBERS)


def require_no_open_proposal(body: Body) -> None:
    """Refuse to ask for the rules on competition while that would take votes from a proposal."""
    proposals = select(WrittenProcedure.id).filter_by(body_id=body.id, state=WrittenState.OPEN)
    if db.session.scalar(proposals.limit(1)):
        raise Mistake("rivals", Sentence(COUNT_FIRST))


def awaits_count(body: Body, *, closed_by: datetime, closed_after: datetime | None = None) -> bool:
    """Tell whether a proposal in writing that closed within a time is not counted yet."""
    proposals = select(WrittenProcedure.id).filter_by(body_id=body.id, state=WrittenState.OPEN)
    closed = proposals.where(WrittenProcedure.closes_at <= closed_by)
    if closed_after:
        closed = closed.where(WrittenProcedure.closes_at > closed_after)
    return db.session.scalar(closed.limit(1)) is not None


def require_rules_can_change(body: Body, *, now: datetime) -> None:
    """Refuse to ask for or drop the rules on competition while a proposal's count depends on it."""
    if not body.rivals:
        require_no_open_proposal(body)
    elif awaits_count(body, closed_by=now):
        raise Mistake("rivals", AWAITS_COUNT)


def edit_body(
    body: Body,
    terms: BodyTerms,
    *,
    version: int | None,
    corrects_quorum: bool = False,
    actor: Actor,
    now: datetime,
) -> None:
    """Edit a body. Once it is marked as seating competitors, all must accept the rules.

    Another quorum holds from now on, unless it `corrects_quorum` that was entered wrongly.
    """
    if not policy.manages_body(actor, body):
        raise NotAllowed
    require_present(body)
    require_version(body, version, theirs={name: getattr(body, name) for name in asdict(terms)})
    require_one_assembly(terms, but=body)
    require_same_readers(body, terms.kind)
    seats = queries.open_seats(body, now=now)
    require_seats_fit(body, terms.kind, seats)
    require_room(body, terms.size, seats, now=now)
    changes_rivals = terms.rivals != body.rivals
    if changes_rivals:
        require_rules_can_change(body, now=now)
    if terms.quorum_percent != body.quorum_percent:
        keep_former_quorum(body, now=now)
    if corrects_quorum:
        forget_former_quorum(body)
    for name, value in asdict(terms).items():
        setattr(body, name, value)
    if changes_rivals:
        announce_rules(body, [seat for seat in seats if not seat.rules_id], now=now)
    audit.record(BodyAction.EDITED, body, actor=actor, now=now)


def require_room(body: Body, size: int | None, seats: Sequence[BodySeat], *, now: datetime) -> None:
    """Refuse a new size that is too small for the seats given, or for a deputy who stands in."""
    if size is None or size == body.size:
        return
    most = rules.most_at_once(rules.Term(now, None), seats)
    if size < most:
        raise Mistake("size", Sentence(TAKEN, {"number": most}))
    occupied = len([seat for seat in seats if seat.starts_at <= now and rules.takes_room(seat)])
    deputies = rules.deputies_of_nobody(seats, at=now)
    if deputies and size == occupied:
        raise Mistake("size", Sentence(STANDS_IN, {"name": deputies[0].person.name}))


def announce_rules(body: Body, unaccepted: list[BodySeat], *, now: datetime) -> None:
    """Ask for the rules on competition; if they are dropped, call those whose seats now count."""
    if body.rivals:
        competition.write_first_rules(now=now)
        mail.queue_to_notified(*map(mails.rules_to_accept, first_terms(unaccepted)))
    else:
        for seat in unaccepted:
            signals.send(signals.SEAT_GIVEN, seat, now=now)


def keep_former_quorum(body: Body, *, now: datetime) -> None:
    """Store the quorum of a body with meetings that have begun and proposals that are open."""
    begun = update(BodyMeeting).where(
        BodyMeeting.body_id == body.id,
        BodyMeeting.state != BodyMeetingState.PLANNED,
        BodyMeeting.starts_at <= now,
        BodyMeeting.former_quorum_percent.is_(None),
    )
    sent = update_open_proposals(body).where(WrittenProcedure.former_quorum_percent.is_(None))
    for rows in (begun, sent):
        db.session.execute(rows.values(former_quorum_percent=body.quorum_percent))


def forget_former_quorum(body: Body) -> None:
    """Let the quorum of a body hold for its open proposals, and where minutes are to be sent."""
    unminuted = update(BodyMeeting).where(
        BodyMeeting.body_id == body.id,
        BodyMeeting.state.in_((BodyMeetingState.CALLED, BodyMeetingState.HELD)),
    )
    for rows in (unminuted, update_open_proposals(body)):
        db.session.execute(rows.values(former_quorum_percent=None))


def update_open_proposals(body: Body) -> Update:
    """Begin an update of a body's proposals in writing that are not counted yet."""
    return update(WrittenProcedure).filter_by(body_id=body.id, state=WrittenState.OPEN)


def require_present(body: Body) -> None:
    """Lock a body; refuse if it is dissolved."""
    db.session.refresh(body, with_for_update=True)
    if reason := rules.why_gone(body):
        raise Refused(reason)


def require_undissolved(body: Body) -> None:
    """Keep a body from being dissolved until the deed is done; refuse, with its name, if it was."""
    lock(body, shared=True)
    if reason := rules.why_gone(body):
        raise Refused(reason)


def still_to_come(body: Body, *, now: datetime) -> str | Bilingual | None:
    """Return the title of a pending meeting, written proposal or vote, if there is one."""
    meetings = select(BodyMeeting.title).where(
        BodyMeeting.body_id == body.id,
        BodyMeeting.state == BodyMeetingState.CALLED,
        BodyMeeting.starts_at > now,
    )
    proposals = select(WrittenProcedure.title).where(
        WrittenProcedure.body_id == body.id, WrittenProcedure.state == WrittenState.OPEN
    )
    ballots = select(Ballot).where(
        or_(Ballot.body_id == body.id, Ballot.seats_body_id == body.id),
        Ballot.state.in_((BallotState.SCHEDULED, BallotState.OPEN)),
        Ballot.closes_at > now,
    )
    if ballot := db.session.scalar(ballots.limit(1)):
        return Bilingual.of(ballot, "title")
    return db.session.scalar(meetings.limit(1)) or db.session.scalar(proposals.limit(1))


def dissolve_body(body: Body, *, actor: Actor, now: datetime) -> None:
    """End a body and every seat in it, and tell its people. What it did stays to be read."""
    if not policy.manages_body(actor, body):
        raise NotAllowed
    require_present(body)
    if awaits_count(body, closed_by=now):  # it cannot be taken back any more
        raise Refused(UNCOUNTED)
    if title := still_to_come(body, now=now):
        raise Refused(Sentence(CANCEL_FIRST, {"title": title}))
    body.dissolved_on = cluster.today(now=now)
    lasting = or_(queries.not_over(now=now), BodySeat.awaits_successor)
    seats = db.session.scalars(select(BodySeat).where(BodySeat.body_id == body.id, lasting)).all()
    ending = [seat for seat in seats if not seat.awaits_successor]
    for seat in seats:
        seat.awaits_successor = False
    for seat in ending:
        seat.ends_at, seat.ended_by_id, seat.reason = max(now, seat.starts_at), actor.id, DISSOLVED
    for seat in first_terms(ending):  # whoever has a next term has two seats
        write = mails.seat_withdrawn_letter if seat.starts_at > now else mails.seat_ended_letter
        mail.queue_to_notified(write(seat))
    closed_requests = close_requests(SeatRequest.body_id == body.id, now=now)
    mail.queue_to_notified(*(mails.request_declined_letter(each, "") for each in closed_requests))
    audit.record(BodyAction.DISSOLVED, body, actor=actor, now=now)
