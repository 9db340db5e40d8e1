"""What counts against a ceiling, for one organisation and all that are controlled with it."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import (
    CTE,
    BigInteger,
    ColumnElement,
    Label,
    Select,
    and_,
    case,
    cast,
    func,
    null,
    or_,
    select,
    union_all,
)
from sqlalchemy.orm import InstrumentedAttribute, aliased, joinedload

from portal.aid.pasted_lines import PastedGrant
from portal.aid.rules import (
    DE_MINIMIS,
    AidGrant,
    AidRoom,
    Undertaking,
    controlled_together,
    years_before,
)
from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    AidEntry,
    AidHistory,
    AidHold,
    AidKind,
    AidNotice,
    AidScheme,
    AnySelect,
    ControlLink,
    LinkState,
    Organisation,
    Person,
    Reminder,
    ResultRow,
    Row,
    StaffRole,
)
from portal.platform.cluster import today
from portal.platform.staff import people_who_work_on

Reversal = aliased(AidEntry)
#: Whom a line was written for, who may be a part of another organisation by now.
Recipient = aliased(Organisation)

#: What reminders of the public register are called.
REGISTER = "aid.register"
#: The kinds of lines that say what the cluster itself gave.
OUR_GRANTS = (AidKind.GRANTED, AidKind.EARLIER)
#: Whom a grant is for, its day, amount and currency, its purpose, and who gave it.
GrantKey = tuple[UUID, date, int, str, str, str]
#: A link as `controlled_together` takes it, with its first day and the day it ended on.
DatedLink = tuple[UUID, UUID, date, date | None]


def scheme(key: str) -> AidScheme:
    """Return a legal basis by its key. Raises Missing when there is none."""
    return require_found(db.session.scalar(select(AidScheme).where(AidScheme.key == key)))


def schemes(*, including: Collection[str] = ()) -> Sequence[AidScheme]:
    """Return the legal bases on offer, and archived ones whose keys are in `including`."""
    is_listed = or_(AidScheme.archived_at.is_(None), AidScheme.key.in_(including))
    return all_schemes(is_listed)


def first_day_counted(schemes: Sequence[AidScheme], *, on: date) -> date:
    """Return the day of the oldest grant that counts on a day, under any of these legal bases."""
    return years_before(on, max((scheme.years for scheme in schemes), default=0))


def all_schemes(*which: ColumnElement[bool]) -> Sequence[AidScheme]:
    """Return every legal basis, those that are still offered first.

    Small aid leads them: forms begin with the first, and most aid from others is small aid.
    """
    is_archived, is_other = AidScheme.archived_at.is_not(None), AidScheme.key != DE_MINIMIS
    order = is_archived, is_other, AidScheme.ceiling.desc(), AidScheme.key
    return db.session.scalars(select(AidScheme).where(*which).order_by(*order)).all()


def ceiling_rooms(
    organisation_id: UUID, schemes: Sequence[AidScheme], *, on: date, but: Row | None = None
) -> Sequence[AidRoom]:
    """Return what counts for an organisation under some ceilings, from a day on: two statements.

    `but` is the row whose own hold does not count.
    """
    return rooms_of_each([organisation_id], schemes, on=on, but=but)[organisation_id]


def rooms_of_each(
    organisation_ids: Collection[UUID],
    schemes: Sequence[AidScheme],
    *,
    on: date,
    but: Row | None = None,
) -> Mapping[UUID, Sequence[AidRoom]]:
    """Return the same for several organisations, with as many statements."""
    links, merged = links_and_merges()
    ever = {
        each: with_parts(controlled_together(each, [link[:2] for link in links]), merged)
        for each in organisation_ids
    }
    since = first_day_counted(schemes, on=on)
    sums = counted_sums(set().union(*ever.values()), since=since, but=but)
    by_organisation = {}
    for id, related in ever.items():
        own = [row for row in sums if row.organisation_id in related]
        ends = {last for one, _other, _first, last in links if last and one in related}
        together = undertaking_of(id, links, merged)
        by_organisation[id] = [
            make_room(id, scheme, own, undertaking=together, partings=ends) for scheme in schemes
        ]
    return by_organisation


def with_parts(together: Collection[UUID], merged: Mapping[UUID, UUID]) -> Collection[UUID]:
    """Add the organisations that were merged into any of these."""
    return {*together, *(part for part, whole in merged.items() if whole in together)}


def undertaking_of(
    organisation_id: UUID, links: Sequence[DatedLink], merged: Mapping[UUID, UUID]
) -> Undertaking:
    """Return a function that gives an organisation's single undertaking on a day."""

    def undertaking(day: date) -> Collection[UUID]:
        active_links = [
            (one, other) for one, other, first, last in links if link_holds_on(first, last, day)
        ]
        return with_parts(controlled_together(organisation_id, active_links), merged)

    return undertaking


def make_room(
    organisation_id: UUID,
    scheme: AidScheme,
    sums: Sequence[ResultRow],
    *,
    undertaking: Undertaking,
    partings: Collection[date],
) -> AidRoom:
    """Put together what counts for an organisation under a ceiling."""
    offers = open_offers(sums, scheme)
    return AidRoom(
        ceiling=scheme.ceiling,
        years=scheme.years,
        undertaking=undertaking,
        grants=[
            AidGrant(organisation_id=row.organisation_id, granted_on=row.day, cents=row.cents)
            for row in sums
            if row.scheme_id == scheme.id and row.day
        ],
        held=offers.pop(organisation_id, 0),
        held_by_others=offers,
        partings=partings,
    )


def open_offers(sums: Sequence[ResultRow], scheme: AidScheme) -> dict[UUID, int]:
    """Return what open offers on a legal basis hold, by organisation."""
    offers: dict[UUID, int] = {}
    for row in sums:
        if row.scheme_id == scheme.id and not row.day:
            offers[row.organisation_id] = offers.get(row.organisation_id, 0) + row.cents
    return offers


def link_holds_on(first: date, last: date | None, day: date) -> bool:
    """Tell whether a link holds on a day: its last day is exclusive."""
    return first <= day and (last is None or day < last)


def links_and_merges() -> tuple[Sequence[DatedLink], dict[UUID, UUID]]:
    """Return every link that staff confirmed, and which organisation is a part of which now."""
    links = select(
        ControlLink.parent_id, ControlLink.child_id, ControlLink.valid_from, ControlLink.valid_to
    ).where(ControlLink.state == LinkState.CONFIRMED)
    merges = select(Organisation.merged_into_id, Organisation.id, null(), null()).where(
        Organisation.merged_into_id.is_not(None)
    )
    rows: Sequence[ResultRow] = db.session.execute(union_all(links, merges)).all()
    merged = {row[1]: row[0] for row in rows if row[2] is None}
    return [(row[0], row[1], row[2], row[3]) for row in rows if row[2]], merged


def counted_sums(
    organisation_ids: Collection[UUID], *, since: date, but: Row | None
) -> Sequence[ResultRow]:
    """Return what organisations got since a day, with that day; open offers have none."""
    counts = AidEntry.organisation_id.in_(organisation_ids), AidEntry.granted_on >= since
    grants = select(
        AidEntry.organisation_id, AidEntry.scheme_id, AidEntry.granted_on.label("day"),
        AidEntry.cents,
    ).where(*counts)  # fmt: skip
    offers = select(
        AidHold.organisation_id, AidHold.scheme_id, null().label("day"), AidHold.cents
    ).where(AidHold.organisation_id.in_(organisation_ids))
    if but is not None:
        others = or_(AidHold.about_type != but.__tablename__, AidHold.about_id != but.id)
        offers = offers.where(others)
    return db.session.execute(union_all(grants, offers)).all()


def join_organisation(lines: AnySelect) -> AnySelect:
    """Join ledger entries to their organisation, or to the one it was merged into."""
    is_survivor = Organisation.id == func.coalesce(Recipient.merged_into_id, Recipient.id)
    return lines.join(Recipient, Recipient.id == AidEntry.organisation_id).join(
        Organisation, is_survivor
    )


def organisation_of(entry: AidEntry) -> Organisation:
    """Return whose a line of the ledger is now."""
    return survivor_of(entry.organisation)


def recipient_of(entry: AidEntry) -> Organisation:
    """Return the company that got a grant. One that was taken over has kept its number."""
    return entry.organisation if entry.organisation.number else organisation_of(entry)


def of_recipient(column: str) -> Label[str]:
    """Return a column of that company, in a statement of `join_organisation`."""
    own, kept = getattr(Recipient, column), getattr(Organisation, column)
    return case((Recipient.number.is_not(None) & (own != ""), own), else_=kept).label(column)


def survivor_of(organisation: Organisation) -> Organisation:
    """Return an organisation, or the one that it was merged into."""
    merged_into = organisation.merged_into_id
    return db.session.get_one(Organisation, merged_into) if merged_into else organisation


def not_entered(grants: Iterable[PastedGrant], scheme: AidScheme) -> Sequence[PastedGrant]:
    """Return the grants of a list that are not in the ledger, each once."""
    new: dict[GrantKey, PastedGrant] = {}
    for each in grants:
        key = (each.organisation.id, each.granted_on, each.amount, each.currency, each.purpose,
               each.grantor)  # fmt: skip
        new.setdefault(key, each)
    existing = earlier_grant_keys(scheme, {each.organisation.id for each in new.values()})
    return [each for key, each in new.items() if key not in existing]


def earlier_grant_keys(
    scheme: AidScheme, organisation_ids: Collection[UUID]
) -> Collection[GrantKey]:
    """Return the keys of the grants that organisations got on a legal basis.

    What was taken back in full is as if it had not been given.
    """
    query = (
        select(
            Organisation.id, AidEntry.granted_on, AidEntry.amount, AidEntry.currency,
            AidEntry.purpose, AidEntry.grantor,
        )
        .where(AidEntry.scheme_id == scheme.id, Organisation.id.in_(organisation_ids))
        .where(left_of(AidEntry.cents) > 0)
    )  # fmt: skip
    rows = db.session.execute(join_organisation(query))
    return {(row[0], row[1], row[2], row[3], row[4], row[5]) for row in rows}


def history_of(organisation_id: UUID) -> AidHistory | None:
    """Return since when staff know what an organisation got before, if they do."""
    return db.session.scalar(
        select(AidHistory).where(AidHistory.organisation_id == organisation_id)
    )


def granted_on_history(organisation_id: UUID, together: Collection[UUID]) -> date | None:
    """Return when aid was granted because staff knew what an organisation got before, if it was.

    That is aid to it or to those that count `together` with it, unless it was taken back in full.
    """
    known_at = select(AidHistory.created_at).where(AidHistory.organisation_id == organisation_id)
    query = select(AidEntry.granted_on).where(
        AidEntry.organisation_id.in_(together),
        AidEntry.kind == AidKind.GRANTED,
        AidEntry.created_at >= known_at.scalar_subquery(),
        left_of(AidEntry.cents) > 0,
    )
    return db.session.scalar(query.order_by(AidEntry.created_at).limit(1))


def counted_with(*organisation_ids: UUID, on: date) -> Collection[UUID]:
    """Return organisations with all that count together with one of them on a day."""
    links, _merged = links_and_merges()
    active_links = [
        (one, other) for one, other, first, last in links if link_holds_on(first, last, on)
    ]
    ids, linked = set(organisation_ids), {id for link in active_links for id in link}
    return ids.union(*(controlled_together(each, active_links) for each in ids & linked))


def counted_with_each(asking: Select[UUID, UUID], *, on: date) -> CTE:
    """Add to organisations, selected twice, the others that count together with each on a day."""
    together = asking.cte("together", recursive=True)
    ends = ControlLink.parent_id, ControlLink.child_id
    other = case((ends[0] == together.c.id, ends[1]), else_=ends[0])
    holds_then = and_(
        ControlLink.state == LinkState.CONFIRMED, ControlLink.valid_from <= on,
        or_(ControlLink.valid_to.is_(None), ControlLink.valid_to > on),
    )  # fmt: skip
    either = or_(
        *(end == together.c.id for end in ends)
    )  # each has an index, which IN does not use
    linked = select(together.c.asks, other).join(ControlLink, either)
    return together.union(linked.where(holds_then))


def without_history(organisation_ids: Collection[UUID]) -> Sequence[Organisation]:
    """Return those organisations of which nobody confirmed what they were given before."""
    with_history = select(AidHistory.organisation_id)
    query = select(Organisation).where(
        Organisation.id.in_(organisation_ids), Organisation.id.not_in(with_history),
        Organisation.merged_into_id.is_(None),
    )  # fmt: skip
    return db.session.scalars(query.order_by(Organisation.name_key, Organisation.id)).all()


def names_beside(organisation: Organisation, together: Collection[UUID]) -> Sequence[str]:
    """Return the names of the others that count together with an organisation."""
    others = set(together) - {organisation.id}
    if not others:
        return []
    query = select(Organisation.display_name).where(
        Organisation.id.in_(others), Organisation.merged_into_id.is_(None)
    )
    return db.session.scalars(query.order_by(Organisation.name_key, Organisation.id)).all()


def entries_about(row: Row) -> Sequence[AidEntry]:
    """Return the lines of the ledger that are for something, the oldest first."""
    about = and_(AidEntry.about_type == row.__tablename__, AidEntry.about_id == row.id)
    query = select(AidEntry).where(about).order_by(AidEntry.created_at, AidEntry.id)
    return db.session.scalars(query).all()


def grants_about(row: Row) -> Sequence[tuple[AidEntry, int, int]]:
    """Return our grants for something, the oldest first, each with what `left_over` says of it."""
    query = (
        select(AidEntry, left_of(AidEntry.cents), left_of(AidEntry.amount))
        .where(AidEntry.about_type == row.__tablename__, AidEntry.about_id == row.id)
        .where(AidEntry.kind.in_(OUR_GRANTS))
        .options(joinedload(AidEntry.scheme))
        .order_by(AidEntry.created_at, AidEntry.id)
    )
    return db.session.execute(query).all()


def reversals(entry: AidEntry) -> Sequence[AidEntry]:
    """Return the lines that took back something of a grant, the oldest first."""
    query = select(AidEntry).where(AidEntry.reverses_id == entry.id)
    return db.session.scalars(query.order_by(AidEntry.created_at, AidEntry.id)).all()


def taken_back(entry: AidEntry) -> int:
    """Return how much of a grant was taken back, in cents."""
    back = select(func.coalesce(func.sum(AidEntry.cents), 0)).where(
        AidEntry.reverses_id == entry.id
    )
    return -int(db.session.scalar(back) or 0)


def left_over(entry: AidEntry) -> tuple[int, int]:
    """Return what is left of a grant: in cents, and in the currency that it was given in."""
    left = select(left_of(AidEntry.cents), left_of(AidEntry.amount)).where(AidEntry.id == entry.id)
    cents, amount = db.session.execute(left).one()
    return cents, amount


def is_taken_back(entry: AidEntry, cents: int, reason: object, *, on: date) -> bool:
    """Tell whether just so much of a grant was taken back on a day, for the same reason."""
    return any(
        (-line.cents, line.reason, today(now=line.created_at)) == (cents, reason, on)
        for line in reversals(entry)
    )


def left_of(column: InstrumentedAttribute[int]) -> ColumnElement[int]:
    """Select what is left of the cents or the amount of a grant after what was taken back."""
    total = cast(func.sum(getattr(Reversal, column.key)), BigInteger)  # a decimal on PostgreSQL
    came_back = select(func.coalesce(total, 0))
    return column + came_back.where(Reversal.reverses_id == AidEntry.id).scalar_subquery()


def is_to_register() -> ColumnElement[bool]:
    """Select grants that are not in the public register as they are.

    Of a grant that was taken back the rest is registered, if there is any.
    """
    left = left_of(AidEntry.cents)
    return and_(
        or_(AidNotice.registered_on.is_(None), left != AidEntry.cents),
        func.coalesce(AidNotice.registered_cents, 0) != left,
    )


def select_notices_due(until: date) -> Select[AidNotice]:
    """Select what has to be in the public register by a day, or corrected there."""
    query = select(AidNotice).join(AidNotice.entry)
    due = query.where(is_to_register(), AidNotice.register_due_on <= until)
    return due.order_by(AidNotice.register_due_on).limit(500)


def notices_to_remind(until: date) -> Sequence[AidNotice]:
    """Return those that nobody was reminded of, locked: a correction asks for a new reminder."""
    reminded = select(Reminder.subject_id).where(
        Reminder.subject_id == AidNotice.id, Reminder.rule == REGISTER
    )
    query = select_notices_due(until).where(~reminded.exists())
    return db.session.scalars(query.with_for_update(of=AidNotice)).all()


def programme_team(*, outside: UUID | None = None, now: datetime) -> Sequence[Person]:
    """Return who is written to about programmes; without any, those who run the portal.

    Who belongs to the organisation that they are to be `outside` of is left out.
    """
    return people_who_work_on(StaffRole.PROGRAMMES, outside=outside, now=now)
