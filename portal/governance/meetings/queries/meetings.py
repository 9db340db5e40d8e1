"""Meetings as pages and services read them: their agenda, papers and people."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, time, timedelta
from uuid import UUID
from zoneinfo import ZoneInfo

from sqlalchemy import (
    ColumnElement,
    ScalarSelect,
    Select,
    and_,
    false,
    func,
    or_,
    select,
    true,
)
from sqlalchemy.orm import aliased, joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.governance.bodies.queries.seats import open_seats
from portal.governance.meetings.audit_actions import MeetingAction
from portal.governance.meetings.rules import NOT_HELD_YET, WERE_HELD, midnight_after
from portal.models import (
    Actor,
    AgendaItem,
    AgendaPurpose,
    AuditEvent,
    Body,
    BodyKind,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    FollowUp,
    FollowUpState,
    MeetingAttendance,
    Person,
    Presence,
    Recusal,
    Resolution,
    SeatRole,
    StoredFile,
    WrittenAnswer,
    WrittenProcedure,
    seat_counts,
    stepped_out_of,
)
from portal.models.governance.bodies import seat_is_held
from portal.models.members.people import is_notified
from portal.platform import language
from portal.platform.paging import Order, PageOfRows, page
from portal.platform.versions import short_hash

LaterSeat = aliased(BodySeat)

LATEST_FIRST = Order(BodyMeeting.starts_at, BodyMeeting.id, descending=True)
RANK = {role: place for place, role in enumerate(SeatRole)}
WITH_NEIGHBOURS = joinedload(Resolution.replaced_by), joinedload(Resolution.supersedes)
#: Resolutions with who sees to them, if anybody has to.
WITH_OWNER = joinedload(Resolution.follow_up).joinedload(FollowUp.owner)
#: Resolutions with how those voted who want the minutes to say so.
WITH_VOTES = (
    joinedload(Resolution.named_votes).joinedload(WrittenAnswer.seat).joinedload(BodySeat.person)
)
#: The audit actions that change an agenda item.
CHANGES = (MeetingAction.ITEM_EDITED.value, MeetingAction.PAPER_REMOVED.value)
#: The most open follow-ups shown on the page of a meeting.
MOST_OWED = 20


def body(slug: str, *, actor: Actor) -> Body:
    """Find a body that this person may know of. Raises Missing otherwise."""
    return require_found(db.session.scalar(Body.visible_to(actor).where(Body.slug == slug)))


def meeting(id: UUID, *, actor: Actor) -> BodyMeeting:
    """Find a meeting with its body. Raises Missing for others than its people."""
    query = BodyMeeting.visible_to(actor).where(BodyMeeting.id == id)
    return require_found(db.session.scalar(query.options(joinedload(BodyMeeting.body))))


def item(id: UUID, *, actor: Actor) -> AgendaItem:
    """Find an item of an agenda. Raises Missing also for those who stepped out of it."""
    whole = joinedload(AgendaItem.meeting).joinedload(BodyMeeting.body)
    query = AgendaItem.visible_to(actor).where(AgendaItem.id == id)
    return require_found(db.session.scalar(query.options(whole)))


@dataclass(frozen=True)
class ItemPaper:
    """A paper, and the item that it belongs to."""

    item: AgendaItem
    paper: StoredFile


def item_paper(id: UUID, paper_id: UUID, *, actor: Actor) -> ItemPaper:
    """Find a paper of an item. Raises Missing otherwise."""
    agenda_item = item(id, actor=actor)
    papers = papers_of([agenda_item.id]).get(agenda_item.id, ())
    return ItemPaper(
        agenda_item, require_found(next((row for row in papers if row.id == paper_id), None))
    )


@dataclass(frozen=True)
class MeetingAnswer:
    """A meeting, and what its address says of whether somebody comes."""

    meeting: BodyMeeting
    presence: Presence


def meeting_answer(id: UUID, answer: str, *, actor: Actor) -> MeetingAnswer:
    """Find a meeting with what somebody answers. Raises Missing otherwise."""
    return MeetingAnswer(meeting(id, actor=actor), Presence.of(answer))


def recusal(id: UUID, person_id: UUID, *, actor: Actor) -> Recusal:
    """Find by which row somebody stepped out of an item that this person sees."""
    rows = select(Recusal).where(
        Recusal.item_id == item(id, actor=actor).id, Recusal.person_id == person_id
    )
    return require_found(db.session.scalar(rows.limit(1)))


def recusals_of(of: AgendaItem) -> Sequence[Recusal]:
    """Return who stepped out of an item, and why."""
    rows = select(Recusal).where(Recusal.item_id == of.id).options(joinedload(Recusal.person))
    return db.session.scalars(rows.order_by(Recusal.id)).all()


def may_see_papers(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor sees the papers of an item. Nobody sees those of a dropped one."""
    if actor is None:
        return False
    query = AgendaItem.visible_to(actor).where(AgendaItem.id == id, AgendaItem.drop_reason == "")
    return db.session.scalar(query.with_only_columns(AgendaItem.id)) is not None


def meetings(of: Body, mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of the meetings of a body, the latest first."""
    return page(BodyMeeting.visible_to(actor).where(BodyMeeting.body_id == of.id),
                LATEST_FIRST, mark)  # fmt: skip


def next_meeting(of: Body, *, actor: Actor, now: datetime) -> BodyMeeting | None:
    """Return the meeting of a body that comes next, is under way, or began within a day."""
    ahead = BodyMeeting.visible_to(actor).where(
        BodyMeeting.body_id == of.id,
        or_(BodyMeeting.starts_at > now - timedelta(days=1), BodyMeeting.ends_after(now)),
        BodyMeeting.state.in_(NOT_HELD_YET),
    )
    return db.session.scalar(ahead.order_by(BodyMeeting.starts_at, BodyMeeting.id).limit(1))


def unminuted_meetings(seat: BodySeat) -> Sequence[BodyMeeting]:
    """Return the meetings since somebody has a seat that were called, and have no minutes yet."""
    query = select(BodyMeeting).where(
        BodyMeeting.body_id == seat.body_id,
        BodyMeeting.state.in_((BodyMeetingState.CALLED, BodyMeetingState.HELD)),
        BodyMeeting.starts_at >= seat.starts_at,
    )
    return db.session.scalars(query.order_by(BodyMeeting.starts_at, BodyMeeting.id)).all()


def called_assemblies(*, now: datetime) -> Sequence[BodyMeeting]:
    """Return the called meetings to come of the members' assembly."""
    query = select(BodyMeeting).join(BodyMeeting.body).where(Body.kind == BodyKind.ASSEMBLY)
    to_come = (BodyMeeting.state == BodyMeetingState.CALLED, BodyMeeting.starts_at > now)
    return db.session.scalars(query.where(*to_come).order_by(BodyMeeting.id)).all()


def called_by_seats(*, now: datetime) -> Sequence[UUID]:
    """Return the called meetings to come, but for the assembly's: that calls everybody."""
    query = select(BodyMeeting.id).join(BodyMeeting.body)
    to_come = (BodyMeeting.state == BodyMeetingState.CALLED, BodyMeeting.starts_at > now)
    query = query.where(*to_come, Body.kind != BodyKind.ASSEMBLY)
    return db.session.scalars(query.order_by(BodyMeeting.id)).all()


@dataclass(frozen=True, kw_only=True)
class AgendaLine:
    """An item as one reader has it. Who stepped out of it has its title and no `item`."""

    id: UUID
    title: str
    purpose: AgendaPurpose
    item: AgendaItem | None
    papers: Sequence[StoredFile] = ()
    resolutions: Sequence[Resolution] = ()
    stepped_out: Sequence[Person] = field(default=())
    changed_at: datetime | None = None
    has_minutes: bool = False

    @property
    def fingerprint(self) -> str:
        """What changes when somebody else writes or resolves something that this reader sees."""
        resolved = [row.id for row in self.resolutions]
        return short_hash(self.id, self.item and self.item.version, resolved)


def agenda(of: BodyMeeting, *, actor: Actor) -> Sequence[AgendaLine]:
    """Return the agenda of a meeting, with papers and resolutions: four statements."""
    rows = db.session.execute(
        select(AgendaItem, stepped_out_of(AgendaItem.id, actor=actor), changed_since_call())
        .join(AgendaItem.meeting)
        .where(AgendaItem.meeting_id == of.id)
        .order_by(AgendaItem.position, AgendaItem.id)
    ).all()
    visible_ids = [item.id for item, is_out, _changed_at in rows if not is_out]
    papers, resolved = papers_of(visible_ids), resolutions_of(visible_ids)
    out = people_who_stepped_out(of)
    return [
        AgendaLine(
            id=item.id,
            title=item.title,
            purpose=item.purpose,
            item=None if is_out else item,
            papers=papers.get(item.id, ()),
            resolutions=resolved.get(item.id, ()),
            stepped_out=out.get(item.id, ()),
            changed_at=changed_at,
            has_minutes=bool(item.minutes_text),
        )
        for item, is_out, changed_at in rows
    ]


def changed_since_call() -> ScalarSelect[datetime]:
    """Return when an item changed last, if people were called with it before, as the audit says."""
    changes = select(func.max(AuditEvent.at)).where(
        AuditEvent.subject_type == AgendaItem.__tablename__,
        AuditEvent.subject_id == AgendaItem.id,
        AuditEvent.action.in_(CHANGES),
        AuditEvent.at > BodyMeeting.called_at,
    )
    return changes.correlate(AgendaItem, BodyMeeting).scalar_subquery()


def papers_of(item_ids: Collection[UUID]) -> Mapping[UUID, Sequence[StoredFile]]:
    """Return the papers of items, in the order in which they came."""
    rows = select(StoredFile).where(
        StoredFile.owner_type == AgendaItem.__tablename__, StoredFile.owner_id.in_(item_ids)
    )
    papers_by_item: defaultdict[UUID, list[StoredFile]] = defaultdict(list)
    for paper in db.session.scalars(rows.order_by(StoredFile.id)):
        papers_by_item[paper.owner_id].append(paper)
    return papers_by_item


def resolutions_of(item_ids: Collection[UUID]) -> Mapping[UUID, Sequence[Resolution]]:
    """Return what was resolved about items, but for what was corrected under the same item."""
    rows = select(Resolution).where(Resolution.item_id.in_(item_ids))
    resolutions_by_item: defaultdict[UUID, list[Resolution]] = defaultdict(list)
    rows = rows.options(WITH_OWNER, WITH_VOTES, *WITH_NEIGHBOURS).order_by(Resolution.id)
    every = db.session.scalars(rows).unique().all()
    corrected = {(each.item_id, each.supersedes_id) for each in every}
    for resolution in every:
        if resolution.item_id and (resolution.item_id, resolution.id) not in corrected:
            resolutions_by_item[resolution.item_id].append(resolution)
    return resolutions_by_item


def people_who_stepped_out(of: BodyMeeting) -> Mapping[UUID, Sequence[Person]]:
    """Return who stepped out of which item of a meeting."""
    rows = (
        select(Recusal.item_id, Person)
        .join(Recusal.person)
        .join(Recusal.item)
        .where(AgendaItem.meeting_id == of.id)
        .order_by(Recusal.id)
    )
    people_by_item: defaultdict[UUID, list[Person]] = defaultdict(list)
    for item_id, person in db.session.execute(rows):
        people_by_item[item_id].append(person)
    return people_by_item


@dataclass(frozen=True)
class SeatAttendance:
    """A seat at a meeting, and what is known of whether its holder comes or came."""

    seat: BodySeat
    attendance: MeetingAttendance | None
    #: When its holder got another seat with a vote, if this one ended on the meeting's days.
    next_seat_at: datetime | None = None

    @property
    def presence(self) -> Presence | None:
        """Whether they come, or came."""
        return self.attendance.presence if self.attendance else None

    def began_later(self, meeting: BodyMeeting) -> bool:
        """Tell whether somebody got the seat after a meeting had begun."""
        return self.seat.starts_at > meeting.starts_at


def counts_at(of: BodyMeeting, *, that_day: bool, now: datetime) -> ColumnElement[bool]:
    """Return the condition for a seat that counts at a meeting.

    One that began later on its days does if its holder came; all of `that_day` can be noted.
    """
    zone = language.zone()
    evening = datetime.combine(language.day_of(of.starts_at, zone), time.max, ZoneInfo(zone))
    evenings = sorted({evening, midnight_after(of) - timedelta.resolution})
    came = true() if that_day else MeetingAttendance.presence == Presence.PRESENT
    # A role in an organisation begins on the day it is entered, so perhaps after such a meeting.
    joined_by = now if of.called_elsewhere else None
    # The body may have asked for the rules on competition only after the meeting.
    noted = MeetingAttendance.presence != Presence.COMING if of.state in WERE_HELD else false()
    # Nobody can accept them for a term that was entered when it was over.
    exempt = or_(noted, BodySeat.ends_at <= BodySeat.created_at) if of.called_elsewhere else noted
    return or_(
        and_(*seat_counts(now=min(now, of.starts_at), joined_by=joined_by)),
        and_(exempt, *seat_is_held(now=min(now, of.starts_at), joined_by=joined_by)),
        *(and_(came, *seat_counts(now=min(now, each), joined_by=joined_by)) for each in evenings),
    )


def next_seat_start(of: BodyMeeting) -> ScalarSelect[datetime]:
    """Select when a seat's holder got the other seat with which they end a meeting's last day."""
    midnight = midnight_after(of)
    following = select(func.min(LaterSeat.starts_at)).where(
        LaterSeat.body_id == of.body_id,
        LaterSeat.person_id == BodySeat.person_id,
        LaterSeat.votes,
        LaterSeat.deputy_of_id.is_(None),
        LaterSeat.starts_at >= BodySeat.ends_at,
        LaterSeat.starts_at < midnight,
        or_(LaterSeat.ends_at.is_(None), LaterSeat.ends_at >= midnight),
    )
    return following.scalar_subquery()


def counted_seats(
    of: BodyMeeting, *, that_day: bool = False, now: datetime
) -> Sequence[SeatAttendance]:
    """Return the seats that count at a meeting, or counted on `that_day`, the chair first."""
    rows = (
        select(BodySeat, MeetingAttendance, next_seat_start(of))
        .outerjoin(
            MeetingAttendance,
            (MeetingAttendance.seat_id == BodySeat.id) & (MeetingAttendance.meeting_id == of.id),
        )
        .where(BodySeat.body_id == of.body_id, counts_at(of, that_day=that_day, now=now))
        .options(joinedload(BodySeat.person), joinedload(BodySeat.organisation))
    )
    every = [SeatAttendance(*row) for row in db.session.execute(rows)]
    sat = {place.seat.person_id for place in every if not place.began_later(of)}
    counting = [each for each in every if not (each.began_later(of) and each.seat.person_id in sat)]
    return sorted(counting, key=lambda place: (RANK[place.seat.role], place.seat.person.name_key))


def seat_holders(of: BodyMeeting, *, now: datetime) -> list[Person]:
    """Return who has a seat at a meeting, and who reads its items by a later one, or will."""
    seats = [*(place.seat for place in counted_seats(of, now=now)), *open_seats(of.body, now=now)]
    return list(dict.fromkeys(seat.person for seat in seats))


def people_to_call(of: BodyMeeting, *, now: datetime) -> Sequence[Person]:
    """Return who is written to about a meeting: a deputy once their member cannot come, or left."""
    all_places = counted_seats(of, now=now)
    come = {place.seat.id for place in all_places if place.presence is not Presence.APOLOGIES}
    person_ids = [
        place.seat.person_id
        for place in all_places
        if place.seat.deputy_of_id is None or place.seat.deputy_of_id not in come
    ]
    people = select(Person).where(Person.id.in_(person_ids), *is_notified())
    return db.session.scalars(people.order_by(Person.id)).all()


def select_seated(of: BodyMeeting) -> Select[UUID]:
    """Select the people who have a term when a meeting begins."""
    return select(BodySeat.person_id).where(
        BodySeat.body_id == of.body_id,
        BodySeat.starts_at <= of.starts_at,
        or_(BodySeat.ends_at.is_(None), BodySeat.ends_at > of.starts_at),
    )


def people_expected(of: BodyMeeting, *, now: datetime) -> Sequence[Person]:
    """Return who is called to a meeting: not those whose term is over by then."""
    still_there = set(db.session.scalars(select_seated(of)))
    return [each for each in people_to_call(of, now=now) if each.id in still_there]


def seats_expected(
    of: BodyMeeting, places: Sequence[SeatAttendance], *, now: datetime
) -> Sequence[SeatAttendance]:
    """Leave out of today's seats those whose holders have no term when a meeting begins."""
    ends = (place.seat.ends_at for place in places if place.seat.ends_at)
    if of.starts_at <= now or all(end > of.starts_at for end in ends):
        return places
    still_there = set(db.session.scalars(select_seated(of)))
    return [place for place in places if place.seat.person_id in still_there]


def people_who_lead(of: BodyMeeting | WrittenProcedure, *, now: datetime) -> Sequence[Person]:
    """Return the chair, the deputy chair and the secretary of a body."""
    leading = (SeatRole.CHAIR, SeatRole.VICE_CHAIR, SeatRole.SECRETARY)
    leader_ids = select(BodySeat.person_id).where(
        BodySeat.body_id == of.body_id, BodySeat.role.in_(leading), *seat_counts(now=now)
    )
    people = select(Person).where(Person.id.in_(leader_ids), *is_notified())
    return db.session.scalars(people.order_by(Person.id)).all()


def open_follow_ups(of: BodyMeeting, *, actor: Actor) -> Sequence[FollowUp]:
    """Return the open follow-ups of a body's resolutions, the earliest due first."""
    day = language.day_of(of.starts_at, language.zone())
    rows = (
        Resolution.visible_to(actor)
        .join(Resolution.follow_up)
        .with_only_columns(FollowUp, maintain_column_froms=True)
        .where(Resolution.body_id == of.body_id, Resolution.decided_on < day)
        .where(FollowUp.state == FollowUpState.OPEN)
        .options(joinedload(FollowUp.resolution), joinedload(FollowUp.owner))
        .order_by(FollowUp.due_on.is_(None), FollowUp.due_on, FollowUp.id)
    )
    return db.session.scalars(rows.limit(MOST_OWED)).all()


def own_place(of: BodyMeeting, *, actor: Actor, now: datetime) -> SeatAttendance | None:
    """Return somebody's own seat at a meeting."""
    mine = (place for place in counted_seats(of, now=now) if place.seat.person_id == actor.id)
    return next(mine, None)
