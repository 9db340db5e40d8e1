"""Resolutions as lists, pages and files have them: each by its audience."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from sqlalchemy import Row, Select, func, or_, select, union
from sqlalchemy.orm import contains_eager, joinedload, selectinload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    AgendaItem,
    Ballot,
    Body,
    BodyMeeting,
    BodySeat,
    FollowUp,
    FollowUpState,
    Person,
    Recusal,
    Resolution,
    ResolutionOutcome,
    WrittenAnswer,
    WrittenChoice,
    WrittenProcedure,
)
from portal.platform.language import localized_text
from portal.platform.names import MOST_WORDS
from portal.platform.paging import Order, PageOfRows, fetch_for_file, page

NEWEST_FIRST = Order(Resolution.decided_on, Resolution.id, descending=True)
#: Where the words of a filter are looked for.
SEARCHED = (
    Resolution.number, Resolution.title, Resolution.text,
    Resolution.title_en, Resolution.title_nb, Resolution.text_en, Resolution.text_nb,
)  # fmt: skip
#: So many rows fit into a file; beyond it, one filters.
MOST_IN_FILE = 5_000
#: So many earlier resolutions can be chosen to be replaced: those of some decades.
MOST_REPLACEABLE = 2_000
#: So many stand on the page of a body.
MOST_OF_BODY = 5
#: So many bodies can be chosen in the list: dissolved ones stay, and add up over the years.
MOST_BODIES = 2_000
#: Read by itself: SQLite would join the few that replace another by reading all, for each row.
WITH_LATER = selectinload(Resolution.replaced_by).load_only(
    Resolution.number, Resolution.supersedes_id
)


@dataclass(frozen=True, kw_only=True)
class ResolutionFilter:
    """Which resolutions somebody wants to see."""

    body: str = ""
    outcome: ResolutionOutcome | None = None
    state: FollowUpState | None = None
    words: str = ""

    @classmethod
    def from_address(cls, args: Mapping[str, str]) -> "ResolutionFilter":
        """Read a filter from query arguments; unknown values are ignored."""
        outcomes = {word.value: word for word in ResolutionOutcome}
        states = {word.value: word for word in FollowUpState}
        return cls(
            body=args.get("body", "")[:200],
            outcome=outcomes.get(args.get("outcome", "")),
            state=states.get(args.get("state", "")),
            words=args.get("q", "").strip()[:200],
        )

    def to_address(self) -> dict[str, str]:
        """Return the filter as query arguments."""
        args = {
            "body": self.body,
            "outcome": self.outcome.value if self.outcome else "",
            "state": self.state.value if self.state else "",
            "q": self.words,
        }
        return {name: value for name, value in args.items() if value}


def select_resolutions(filters: ResolutionFilter, *, actor: Actor | None) -> Select[Resolution]:
    """Select the resolutions that match a filter and that a visitor may read."""
    rows = Resolution.visible_to(actor)
    if filters.body:
        of = select(Body.id).where(Body.slug == filters.body)
        rows = rows.where(Resolution.body_id.in_(of))
    if filters.outcome:
        rows = rows.where(Resolution.outcome == filters.outcome)
    if filters.state:
        of = select(FollowUp.resolution_id).where(FollowUp.state == filters.state)
        rows = rows.where(Resolution.id.in_(of))
    for word in filters.words.split()[:MOST_WORDS]:
        spellings = sorted({word.replace("'", "’"), word.replace("’", "'")})
        matches = (
            column.icontains(each, autoescape=True) for column in SEARCHED for each in spellings
        )
        rows = rows.where(or_(*matches))
    return rows


def resolutions(filters: ResolutionFilter, mark: str | None, *, actor: Actor | None) -> PageOfRows:
    """Return a page of resolutions, the newest first.

    Whose they are is known from `bodies_with_resolutions`, which the page reads before.
    """
    return page(select_resolutions(filters, actor=actor).options(WITH_LATER), NEWEST_FIRST, mark)


def rows_for_file(
    filters: ResolutionFilter, *, actor: Actor | None
) -> Sequence[Row[Resolution, FollowUp | None, str | None]]:
    """Return the rows of the export, with each resolution's follow-up and its owner."""
    rows = (
        select_resolutions(filters, actor=actor)
        .add_columns(FollowUp, Person.name)
        .outerjoin(FollowUp, FollowUp.resolution_id == Resolution.id)
        .outerjoin(Person, Person.id == FollowUp.owner_id)
        .options(joinedload(Resolution.body), contains_eager(Resolution.follow_up), WITH_LATER)
        .order_by(Resolution.decided_on.desc(), Resolution.id.desc())
    )
    return fetch_for_file(rows, most=MOST_IN_FILE)


def bodies_with_resolutions(*, actor: Actor | None) -> Sequence[Body]:
    """Return the bodies of which a visitor may read something."""
    readable = Resolution.visible_to(actor).with_only_columns(Resolution.body_id)
    return db.session.scalars(
        select(Body).where(Body.id.in_(readable)).order_by(Body.slug).limit(MOST_BODIES)
    ).all()


def newest_of(body: Body, *, actor: Actor | None) -> Sequence[Resolution]:
    """Return the newest resolutions of a body that hold and that a visitor may read."""
    rows = Resolution.visible_to(actor).where(
        Resolution.body_id == body.id, ~Resolution.is_replaced()
    )
    newest = rows.order_by(Resolution.decided_on.desc(), Resolution.id.desc())
    return db.session.scalars(newest.limit(MOST_OF_BODY)).all()


def resolution(id: UUID, *, actor: Actor | None) -> Resolution:
    """Find a resolution that a visitor may read. Raises Missing otherwise."""
    query = Resolution.visible_to(actor).where(Resolution.id == id)
    return require_found(db.session.scalar(query.options(joinedload(Resolution.body))))


def is_readable(of: Resolution | None, *, actor: Actor) -> bool:
    """Tell whether a visitor may read a resolution, and not only its number."""
    if of is None:
        return False
    query = Resolution.visible_to(actor).where(Resolution.id == of.id)
    return db.session.scalar(query.with_only_columns(Resolution.id)) is not None


@dataclass(frozen=True, kw_only=True)
class MadeIn:
    """Where something was resolved, and the page that shows it."""

    endpoint: str
    id: UUID
    title: str


def where_made(of: Resolution, *, actor: Actor | None) -> MadeIn | None:
    """Return the meeting, the proposal or the vote of a resolution, if one may read it."""
    if actor is None:
        return None
    item = select(AgendaItem.meeting_id).where(AgendaItem.id == of.item_id)
    if meeting := db.session.scalar(BodyMeeting.visible_to(actor).where(BodyMeeting.id.in_(item))):
        return MadeIn(endpoint="governance.meeting", id=meeting.id, title=meeting.title)
    written = WrittenProcedure.visible_to(actor).where(WrittenProcedure.resolution_id == of.id)
    if procedure := db.session.scalar(written):
        return MadeIn(endpoint="governance.procedure", id=procedure.id, title=procedure.title)
    if ballot := db.session.scalar(Ballot.visible_to(actor).where(Ballot.resolution_id == of.id)):
        title = localized_text(ballot, "title")
        return MadeIn(endpoint="governance.ballot", id=ballot.id, title=title)
    return None


def latest_in_place_of(old: Resolution) -> Resolution:
    """Return the resolution that is in force in place of an earlier one, or that one itself."""
    latest: Resolution | None = old
    while latest:
        old, latest = latest, latest.replaced_by
    return old


def left_without_successor(correction: Resolution) -> Resolution | None:
    """Return what an item replaced earlier, if a correction says that it adopted nothing."""
    return None if correction.outcome is ResolutionOutcome.ADOPTED else correction.predecessor


def neighbours(of: Resolution, *, actor: Actor | None) -> Mapping[UUID | None, Resolution]:
    """Return what a resolution replaced, and what replaced it, where a visitor may read it."""
    around = (Resolution.id == of.supersedes_id) | (Resolution.supersedes_id == of.id)
    rows = db.session.scalars(Resolution.visible_to(actor).where(around))
    return {row.id: row for row in rows}


def follow_up_of(of: Resolution) -> FollowUp | None:
    """Return who sees to a resolution, if anybody has to."""
    rows = select(FollowUp).where(FollowUp.resolution_id == of.id)
    return db.session.scalar(rows.options(joinedload(FollowUp.owner)))


def people_who_left(of: Resolution) -> set[UUID]:
    """Return who stepped out of what was resolved, at a meeting or in writing."""
    at_meeting = select(Recusal.person_id).where(Recusal.item_id == of.item_id)
    in_writing = (
        select(func.coalesce(Person.merged_into_id, Person.id))
        .select_from(WrittenAnswer)
        .join(WrittenAnswer.seat)
        .join(BodySeat.person)
        .join(WrittenAnswer.procedure)
        .where(WrittenProcedure.resolution_id == of.id)
        .where(WrittenAnswer.choice == WrittenChoice.STEPPED_OUT)
    )
    return set(db.session.scalars(union(at_meeting, in_writing)))


def named_votes(of: Resolution, *, actor: Actor | None) -> Sequence[WrittenAnswer]:
    """Return how those voted who want the minutes to say so, for those who may read the minutes."""
    if actor is None or of.item_id is None:
        return ()
    readable = AgendaItem.visible_to(actor).where(AgendaItem.id == of.item_id)
    rows = select(WrittenAnswer).where(WrittenAnswer.resolution_id == of.id, readable.exists())
    person = joinedload(WrittenAnswer.seat).joinedload(BodySeat.person)
    return db.session.scalars(rows.options(person).order_by(WrittenAnswer.id)).all()


def follow_up(id: UUID, *, actor: Actor) -> FollowUp:
    """Find what is to be done after a resolution, by its id, for those who may read that."""
    readable = Resolution.visible_to(actor).where(Resolution.id == id)
    rows = select(FollowUp).where(
        FollowUp.resolution_id.in_(readable.with_only_columns(Resolution.id))
    )
    return require_found(db.session.scalar(rows.options(joinedload(FollowUp.resolution))))


def replaceable_resolutions(
    body_id: UUID, *, until: date = date.max, actor: Actor
) -> Sequence[Resolution]:
    """Return the resolutions of a body, up to a day, that hold and that a new one may replace."""
    rows = Resolution.visible_to(actor).where(
        Resolution.body_id == body_id, Resolution.decided_on <= until, ~Resolution.is_replaced()
    )
    newest = rows.order_by(Resolution.decided_on.desc(), Resolution.id.desc())
    return db.session.scalars(newest.limit(MOST_REPLACEABLE)).all()
