"""What came with a place in a cohort, how much of it was used, and what is left."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from math import ceil
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Select,
    SQLColumnExpression,
    String,
    cast,
    exists,
    func,
    select,
)
from sqlalchemy.orm import joinedload

from portal.aid.queries.ledger import (
    OUR_GRANTS,
    counted_with,
    entries_about,
    grants_about,
    left_of,
    schemes,
    without_history,
)
from portal.core import clock
from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Agreement,
    AidEntry,
    AidHistory,
    AidKind,
    AidScheme,
    AnySelect,
    Application,
    Cohort,
    MentorSession,
    Offer,
    OfferState,
    Organisation,
    Participation,
    SessionState,
    StaffRole,
)
from portal.models.programmes.words import LEFT_STATES
from portal.platform.cluster import today
from portal.platform.exchange_rates import EURO, KRONER
from portal.programmes.queries.cohorts import participation
from portal.programmes.queries.mentor_sessions import DISPUTED
from portal.programmes.queries.programmes import is_up_to
from portal.programmes.rules.cohorts import PRESENT
from portal.programmes.rules.support import (
    SupportKind,
    SupportLine,
    draw_from_balances,
    support_lines,
    value_by_scheme,
)

#: How a company stands that left before its cohort was over.
LEFT = LEFT_STATES
#: What a place brings whose use is counted.
COUNTED = (SupportKind.HOURS, SupportKind.DESK)
#: Prefixes of the purpose that identify extra hours in older entries without `about_part`.
MORE_HOURS = ("Hours with a mentor: ", "Timer med mentor: ")


@dataclass(frozen=True, kw_only=True)
class PlaceUse:
    """The hours with mentors, or the months at a desk, that came with a place, and their use.

    `lines` are those of the agreement that are aid, and `more` were granted later, each worth as
    much as one of the first line. `without_aid` are those that the company pays in full. `used` is
    None where nobody has noted it.
    """

    participation: Participation
    kind: SupportKind
    lines: Sequence[SupportLine]
    more: int
    used: int | None
    without_aid: int = 0

    @property
    def allowance(self) -> int:
        """How many came with the place, with those granted later and not taken back."""
        return sum(line.quantity for line in self.lines) + self.without_aid + self.more

    @property
    def beyond(self) -> int:
        """How many were used beyond those that were granted."""
        return max((self.used or 0) - self.allowance, 0)


@dataclass(frozen=True, kw_only=True)
class UnusedGrant:
    """A grant, what was not taken back of it, and how much of that was not used, in cents."""

    entry: AidEntry
    left: int
    unused: int


@dataclass(frozen=True, kw_only=True)
class UnusedAid:
    """The grants of a company that left its cohort, and what it used of hours and desk."""

    participation: Participation
    grants: Sequence[UnusedGrant]
    uses: Sequence[PlaceUse]

    @property
    def remaining_cents(self) -> int:
        """What was granted and not taken back, in cents."""
        return sum(grant.left for grant in self.grants)

    @property
    def unused_cents(self) -> int:
        """What was not used of it, in cents: by its use where that is known, else by the days."""
        return sum(grant.unused for grant in self.grants)


def select_agreements_to_sign(actor: Actor, *, now: datetime) -> Select[UUID, str, str, str] | None:
    """Select the places that companies of this person have without an offer, to be signed."""
    if not actor.represented_ids:
        return None
    return (
        select(Participation.id, Cohort.name_en, Cohort.name_nb, Organisation.display_name)
        .join(Participation.cohort)
        .join(Participation.organisation)
        .where(Participation.organisation_id.in_(actor.represented_ids))
        .where(Participation.state.in_(PRESENT))
        .where(Participation.agreement_id.is_not(None), Participation.signed_at.is_(None))
        .order_by(Participation.id)
        .limit(5)
    )


def select_unused_aid(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select who left a cohort of this person early with aid that nobody has looked at since."""
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    grants = select(AidEntry.id).where(
        AidEntry.about_type == Participation.__tablename__, AidEntry.about_id == Participation.id,
        AidEntry.kind.in_(OUR_GRANTS), AidEntry.cents > 0,
    )  # fmt: skip
    return (
        select(
            Participation.id, Participation.left_on, Cohort.name_en, Cohort.name_nb,
            Organisation.display_name,
        )
        .join(Participation.cohort)
        .join(Participation.organisation)
        .where(is_up_to(actor, now=now), Participation.aid_settled_at.is_(None))
        .where(Participation.state.in_(LEFT), grants.exists())
        .where(actor.is_outside(Participation.organisation_id))
        .order_by(Participation.left_on, Participation.id)
        .limit(5)
    )  # fmt: skip


def select_places_without_history(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select who cannot sign for aid in a cohort of this person until earlier aid is confirmed."""
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    has_history = exists().where(AidHistory.organisation_id == Participation.organisation_id)
    return (
        select(
            Organisation.slug, Organisation.display_name, Cohort.name_en, Cohort.name_nb,
            Participation.joined_on,
        )
        .join(Participation.cohort)
        .join(Participation.organisation)
        .join(Participation.agreement)
        .where(is_up_to(actor, now=now), actor.is_outside(Participation.organisation_id))
        .where(Participation.state.in_(PRESENT), Participation.signed_at.is_(None))
        .where(cast(Agreement.support, String) != "[]", ~has_history)
        .order_by(Participation.joined_on, Participation.id)
        .limit(5)
    )  # fmt: skip


def lacks_history(place: Participation) -> Sequence[Organisation]:
    """Return whose earlier aid has to be known before the aid that a place brings is granted."""
    if place.agreement is None or not place_lines(place):
        return []
    return without_history(counted_with(place.organisation_id, on=today(now=clock.now())))


def unused_aid(participation_id: UUID, *, actor: Actor) -> UnusedAid:
    """Return what a company was given that is not in its cohort any more. Raises Missing."""
    place = participation(participation_id, actor=actor)
    require_found(place.left_on)
    lines, agreed, entries = place_lines(place), agreed_lines(place), entries_about(place)
    uses = [use for kind in COUNTED if (use := use_of(place, kind, agreed, entries=entries)).lines]
    used, rates, grants = worth_of_use(place, lines, uses), package_rates(lines, entries), []
    for entry, cents, amount in grants_about(place):
        share, key = share_of_days(place), (entry.scheme.key, part_of(entry))
        worth = amount if entry.currency == KRONER else cents * rates.get(key, 0)
        if worth > 0 and key in used:
            drawn = min(used[key], worth)
            used[key], share = used[key] - drawn, drawn / worth
        grants.append(UnusedGrant(entry=entry, left=cents, unused=round(cents * (1 - share))))
    return UnusedAid(participation=place, grants=grants, uses=uses)


def package_rates(
    lines: Sequence[SupportLine], entries: Sequence[AidEntry]
) -> dict[tuple[str, str | None], float]:
    """Return by legal basis how many øre of a package stand for a cent of its latest worth."""
    worth = value_by_scheme(lines)
    return {
        (entry.scheme.key, None): worth.get(entry.scheme.key, 0) / entry.cents
        for entry in entries
        if entry.kind is AidKind.EARLIER and entry.cents and part_of(entry) is None
    }


def still_taken_back(place: Participation) -> Sequence[tuple[AidEntry, int]]:
    """Return the lines that took back unused aid, each with the amount not granted anew since."""
    settled_at = place.aid_settled_at
    if settled_at is None:
        return []
    entries, lines = entries_about(place), []
    later = [entry for entry in entries if entry.created_at > settled_at]
    anew, corrected = sum_own_lines(later), corrected_parts(later)
    for back in entries:
        if (back.scheme_id, part_of(back)) in corrected:
            continue
        if back.kind is AidKind.REVERSED and back.created_at == settled_at:
            key = back.scheme_id, part_of(back), back.currency
            covered = min(max(anew[key], 0), -back.amount)
            anew[key] -= covered
            lines.append((back, -back.amount - covered))
    return [(back, amount) for back, amount in lines if amount > 0]


def has_entered_worth(place: Participation) -> ColumnElement[bool]:
    """Return what is true of a legal basis on which aid stands for a place as a whole."""
    return exists().where(
        AidEntry.about_type == Participation.__tablename__, AidEntry.about_id == place.id,
        AidEntry.about_part.is_(None), AidEntry.scheme_id == AidScheme.id,
        AidEntry.kind.in_(OUR_GRANTS), left_of(AidEntry.cents) > 0,
    )  # fmt: skip


def sum_own_lines(entries: Sequence[AidEntry]) -> Counter[tuple[UUID, str | None, str]]:
    """Add up our lines by scheme and part, and in each currency, since rates change."""
    sums: Counter[tuple[UUID, str | None, str]] = Counter()
    for entry in (each for each in entries if not each.grantor):
        key = entry.scheme_id, part_of(entry)
        sums[*key, EURO] += entry.cents
        sums[*key, KRONER] += entry.amount if entry.currency == KRONER else 0
    return sums


def corrected_parts(entries: Sequence[AidEntry]) -> set[tuple[UUID, str | None]]:
    """Return scheme and part of each worth entered anew: it replaces the whole of the old one."""
    mistaken = {  # without a reversal, a 0 says only that nothing was used
        entry.scheme_id for entry in entries if entry.kind is AidKind.REVERSED and not entry.grantor
    }
    return {
        (entry.scheme_id, part_of(entry))
        for entry in entries
        if entry.kind is AidKind.EARLIER and (entry.cents or entry.scheme_id in mistaken)
    }


def share_of_days(place: Participation) -> float:
    """Return for how much of its time in the cohort a company was there, from 0 to 1."""
    days = (place.cohort.ends_on - place.first_on).days
    there = ((place.left_on or place.cohort.ends_on) - place.first_on).days
    return min(max(there / days, 0), 1) if days > 0 else 1


def worth_of_use(
    place: Participation, lines: Sequence[SupportLine], uses: Sequence[PlaceUse]
) -> dict[tuple[str, str | None], float]:
    """Return in øre what a company used, by legal basis and by the part that grants are for.

    What nobody counted is taken as used for the days that the company was there.
    """
    worth: dict[tuple[str, str | None], float] = {(line.scheme, None): 0 for line in lines}
    counted = {use.kind: use for use in uses if use.used is not None}
    for line in lines:
        if line.what not in counted:
            worth[line.scheme, None] += line.value * share_of_days(place)
    for use in counted.values():
        quantities = [*(line.quantity for line in use.lines), use.without_aid, use.more]
        *numbers, _paid, more = draw_from_balances(use.used or 0, quantities)
        for line, number in zip(use.lines, numbers, strict=True):
            worth[line.scheme, None] += number * line.each
        worth[use.lines[0].scheme, use.kind.value] = more * use.lines[0].each
    return worth


def place_hours(participation_id: UUID, *, actor: Actor) -> PlaceUse:
    """Return how many of the hours that a place brings were held. Raises Missing."""
    place = participation(participation_id, actor=actor)
    return use_of(place, SupportKind.HOURS, agreed_lines(place), entries=entries_about(place))


def place_desk(participation_id: UUID, *, actor: Actor) -> PlaceUse:
    """Return how many of the months at a desk that a place brings were used. Raises Missing."""
    place = participation(participation_id, actor=actor)
    return use_of(place, SupportKind.DESK, agreed_lines(place), entries=entries_about(place))


def use_of(
    place: Participation,
    kind: SupportKind,
    lines: Sequence[SupportLine],
    *,
    entries: Sequence[AidEntry],
) -> PlaceUse:
    """Put together what a place brings of a kind, what was granted beyond, and what was used."""
    own = [line for line in lines if line.what is kind and line.value]
    paid = sum(line.quantity for line in lines if line.what is kind and not line.value)
    later = sum(entry.amount for entry in entries if part_of(entry) == kind.value)
    more = round(later / own[0].each) if own else 0
    used = held_hours(place) if kind is SupportKind.HOURS else place.desk_months
    return PlaceUse(
        participation=place, kind=kind, lines=own, more=more, used=used, without_aid=paid
    )


def part_of(entry: AidEntry) -> str | None:
    """Return the kind of support that a ledger entry adds to; None for the package itself."""
    unmarked_hours = entry.purpose.startswith(MORE_HOURS)
    return entry.about_part or (SupportKind.HOURS.value if unmarked_hours else None)


def held_hours(place: Participation) -> int:
    """Return how many hours a company has had with mentors, a begun one counted whole."""
    return ceil(int(db.session.scalar(select_held_minutes(place.id)) or 0) / 60)


def select_held_minutes(place_id: UUID | SQLColumnExpression[UUID]) -> Select[int]:
    """Select how long a company has been with mentors."""
    return select(func.coalesce(func.sum(MentorSession.minutes), 0)).where(
        MentorSession.participation_id == place_id,
        MentorSession.state == SessionState.HELD,
        ~DISPUTED,  # no aid is granted for an hour of which one side says that it was not held
    )


def places_with_ungranted_hours(which: ColumnElement[bool], *, actor: Actor) -> list[Participation]:
    """Return those places that bring hours as aid, and whose companies have had more of them."""
    minutes = select_held_minutes(Participation.id).scalar_subquery()
    is_signed = Participation.agreement_id.is_(None) | Participation.signed_at.is_not(None)
    offers = joinedload(Participation.application).selectinload(Application.offers)
    places = (
        Participation.visible_to(actor)
        .add_columns(minutes)
        .where(which, minutes > 0, is_signed)
        .options(joinedload(Participation.agreement), offers.joinedload(Offer.agreement))
        .options(joinedload(Participation.organisation))
        .order_by(Participation.id)
    )
    return [place for place, held in db.session.execute(places) if is_beyond_hours(place, held)]


def is_beyond_hours(place: Participation, minutes: int) -> bool:
    """Tell whether so many minutes are more than were granted; most places need no statement."""
    lines = [line for line in agreed_lines(place) if line.what is SupportKind.HOURS]
    agreed = sum(line.quantity for line in lines)
    if minutes <= 60 * agreed or not any(line.value for line in lines):
        return False
    return use_of(place, SupportKind.HOURS, lines, entries=entries_about(place)).beyond > 0


def has_unsettled_hours(place: Participation, *, now: datetime) -> bool:
    """Tell whether a company had a time with a mentor that is not reported yet, or is disputed."""
    is_unreported = (MentorSession.state == SessionState.BOOKED) & (MentorSession.starts_at <= now)
    hours = exists().where(MentorSession.participation_id == place.id, is_unreported | DISPUTED)
    return bool(db.session.scalar(select(hours)))


def aided_kinds(place: Participation) -> set[SupportKind]:
    """Return the kinds of what a place brings that is aid."""
    return {line.what for line in place_lines(place)}


def place_lines(place: Participation) -> Sequence[SupportLine]:
    """Return what a place brings that is aid."""
    return [line for line in agreed_lines(place) if line.value]


def agreed_lines(place: Participation) -> Sequence[SupportLine]:
    """Return all that a place brings."""
    agreement = place.agreement or accepted_agreement(place)
    return support_lines(agreement.support) if agreement else []


def accepted_agreement(place: Participation) -> Agreement | None:
    """Return what a company signed that came by an application."""
    offers = place.application.offers if place.application else ()
    return next((each.agreement for each in offers if each.state is OfferState.ACCEPTED), None)


def has_archived_basis(agreement: Agreement) -> bool:
    """Tell whether a place brings aid on a legal basis that is not offered any more."""
    keys = value_by_scheme(support_lines(agreement.support))
    return bool(keys) and any(scheme.archived_at for scheme in schemes(including=keys))
