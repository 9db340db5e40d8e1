"""The aid of an organisation as its people and staff read it, and what waits for staff."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from functools import cached_property
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Row,
    Select,
    String,
    and_,
    cast,
    exists,
    func,
    literal,
    or_,
    select,
)  # fmt: skip
from sqlalchemy.orm import aliased, joinedload

from portal.aid.queries import groups, ledger
from portal.aid.queries.granted_terms import as_granted
from portal.aid.rules import AidRoom, years_before
from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Agreement,
    AidDeclaration,
    AidEntry,
    AidHistory,
    AidHold,
    AidKind,
    AidNotice,
    AidScheme,
    Application,
    Cohort,
    ControlLink,
    LinkState,
    Offer,
    OfferState,
    Organisation,
    Participation,
    ResultRow,
    StaffRole,
)
from portal.models.programmes.cohorts import never_began
from portal.platform.cluster import aid_years
from portal.platform.exchange_rates import EURO, has_rate
from portal.platform.paging import Order, PageOfRows, page
from portal.platform.versions import short_hash

Parent = aliased(Organisation)
#: So many lines stand on a page, and so many of what staff answer one after the other.
LINES = 20
#: Counts on a desk are capped at this number.
MOST_COUNTED = 100
#: A file for the public register has no more lines than this.
MOST = 5000


@dataclass(frozen=True, kw_only=True)
class SchemeRoom:
    """How much of a ceiling an organisation has used, and from when there is more."""

    scheme: AidScheme
    room: AidRoom
    today: date

    @cached_property
    def balance(self) -> int:
        """What is left today, in cents; below zero where the ceiling is exceeded."""
        return self.room.left_on(self.today)

    @property
    def available(self) -> int:
        """What fits today, in cents."""
        return max(self.balance, 0)

    @property
    def left_to_sign(self) -> int:
        """What fits today, in cents; its own open offers that do not fit take nothing of it."""
        return self.available if self.offers_fit else max(self.balance + self.room.held, 0)

    @property
    def over(self) -> int:
        """By how much what was granted exceeds the ceiling: what was entered late can do that."""
        return max(-self.balance - self.reserved_cents, 0)

    @property
    def offers_fit(self) -> bool:
        """Whether the open offers can still be granted today."""
        return self.balance >= 0 or not self.reserved_cents

    @property
    def used(self) -> int:
        """What counts today, in cents; an open offer does."""
        return self.scheme.ceiling - self.available

    @property
    def reserved_cents(self) -> int:
        """What open offers hold today, in cents."""
        return self.room.held_on(self.today)

    @cached_property
    def grows_on(self) -> date | None:
        """The first day on which more fits than today, if there is one."""
        if self.available >= self.scheme.ceiling - self.room.held:
            return None
        return self.room.first_day(self.available + 1, self.today)


def account(slug: str, *, actor: Actor) -> Organisation:
    """Find an organisation whose aid this person may read: their own, or any as staff of aid.

    The address of one that became a part of another leads to that one.
    """
    surviving_id = select(func.coalesce(Organisation.merged_into_id, Organisation.id)).where(
        Organisation.slug == slug
    )
    query = select(Organisation).where(Organisation.id == surviving_id.scalar_subquery())
    if not actor.works_on(StaffRole.PROGRAMMES):
        query = query.where(Organisation.id.in_(actor.organisation_ids))
    return require_found(db.session.scalar(query))


def scheme_rooms(organisation: Organisation, *, today: date) -> Sequence[SchemeRoom]:
    """Return what is left to an organisation of each ceiling.

    Of those that are not offered any more, it is told where some of it is used.
    """
    schemes = ledger.all_schemes()
    all_rooms = [
        SchemeRoom(scheme=scheme, room=room, today=today)
        for scheme, room in zip(
            schemes, ledger.ceiling_rooms(organisation.id, schemes, on=today), strict=True
        )
    ]
    return [each for each in all_rooms if each.scheme.archived_at is None or each.used]


def select_with_parts(organisation: Organisation) -> Select[UUID]:
    """Select an organisation and those that were merged into it."""
    return select(Organisation.id).where(
        or_(Organisation.id == organisation.id, Organisation.merged_into_id == organisation.id)
    )


def fingerprint(organisation: Organisation) -> str:
    """Return a short hash of the lines of an account. No line changes, so their ids are enough."""
    ids = select(AidEntry.id).where(AidEntry.organisation_id.in_(select_with_parts(organisation)))
    return short_hash(*sorted(db.session.scalars(ids)))


def declaration_of(organisation: Organisation) -> AidDeclaration | None:
    """Return what an organisation last declared, or was asked to."""
    query = select(AidDeclaration).where(AidDeclaration.organisation_id == organisation.id)
    return db.session.scalar(query.options(joinedload(AidDeclaration.declared_by)))


def entries_from_others(
    organisation: Organisation, mark: str | None, *, since: date, actor: Actor
) -> PageOfRows:
    """Return what others gave an organisation since a day, but for what is taken back in full."""
    stands = (AidEntry.kind == AidKind.DECLARED) & (ledger.left_of(AidEntry.cents) > 0)
    return entries(organisation, mark, stands, AidEntry.granted_on >= since, actor=actor)


def entries(
    organisation: Organisation, mark: str | None, *which: ColumnElement[bool], actor: Actor
) -> PageOfRows:
    """Return lines of an organisation, also of what became a part of it, the newest first."""
    query = (
        AidEntry.visible_to(actor)
        .with_only_columns(
            AidEntry.id, AidEntry.granted_on, AidEntry.purpose, AidEntry.purpose_nb, AidEntry.kind,
            AidEntry.grantor, AidEntry.reason, AidEntry.reason_nb, AidEntry.cents,
            AidEntry.amount, AidEntry.currency,
            AidEntry.rate_millionths, AidEntry.rate_source, AidEntry.rate_on, AidEntry.created_at,
            AidScheme.name_en, AidScheme.name_nb,
            AidNotice.register_due_on, AidNotice.registered_on, AidNotice.register_reference,
            ledger.left_of(AidEntry.cents).label("left"),
        )
        .join(AidEntry.scheme)
        .outerjoin(AidNotice, AidNotice.entry_id == AidEntry.id)
        .where(AidEntry.organisation_id.in_(select_with_parts(organisation)), *which)
    )  # fmt: skip
    return page(query, Order(AidEntry.granted_on, AidEntry.id, descending=True), mark, size=LINES)


def places_without_aid(
    organisation: Organisation, scheme: AidScheme | None = None
) -> Sequence[Participation]:
    """Return the places in cohorts whose worth can be entered on a legal basis, or on any.

    A signature grants all that a place brings: nothing is missing until a grant is taken back.
    """
    left, is_package = ledger.left_of(AidEntry.cents), AidEntry.about_part.is_(None)
    is_ours = is_package & AidEntry.kind.in_(ledger.OUR_GRANTS)
    has_worth = has_line(is_ours & (AidEntry.scheme_id == AidScheme.id) & (left > 0))
    bases = select(AidScheme.id).where(~has_worth.correlate(AidScheme, Participation))
    if scheme:
        bases = bases.where(AidScheme.id == scheme.id)
    is_grant = AidEntry.kind == AidKind.GRANTED
    is_open = ~has_line(is_grant) | has_line(is_grant & is_package & (left == 0))
    return places_of(organisation, is_open & bases.exists() & ~awaits_signature())


def places_taken_back(organisation: Organisation) -> Sequence[Participation]:
    """Return the places in cohorts of whose aid something was taken back."""
    return places_of(organisation, has_line(AidEntry.kind == AidKind.REVERSED))


def places_of(organisation: Organisation, which: ColumnElement[bool]) -> Sequence[Participation]:
    """Return some of the places in cohorts of an organisation and its parts, the oldest first."""
    theirs = Participation.organisation_id.in_(select_with_parts(organisation))
    with_programme = joinedload(Participation.cohort).joinedload(Cohort.programme)
    query = select(Participation).where(theirs, which).options(with_programme)
    return db.session.scalars(query.order_by(Participation.joined_on).limit(50)).all()


def has_line(which: ColumnElement[bool]) -> ColumnElement[bool]:
    """Select places for which such a line is in the ledger."""
    for_places = AidEntry.about_type == Participation.__tablename__
    entries = select(AidEntry.id).where(for_places, AidEntry.about_id == Participation.id, which)
    return entries.exists()


def has_no_aid() -> ColumnElement[bool]:
    """Select places that are signed for, and of which the ledger does not say their worth.

    A signed agreement that lists what the place brings says its worth, also if none of it is aid.
    """
    by_offer = select(Offer.agreement_id).where(
        Offer.application_id == Participation.application_id, Offer.state == OfferState.ACCEPTED
    )
    signed = or_(
        and_(Agreement.id == Participation.agreement_id, Participation.signed_at.is_not(None)),
        Agreement.id.in_(by_offer.correlate(Participation)),
    )
    is_listed = exists().where(signed, cast(Agreement.support, String) != "[]")
    return ~has_known_worth() & ~is_listed.correlate(Participation) & ~awaits_signature()


def has_known_worth() -> ColumnElement[bool]:
    """Select places whose worth the ledger says; one entered and taken back in full was a slip."""
    is_ours = AidEntry.kind.in_(ledger.OUR_GRANTS)
    stands = or_(AidEntry.cents == 0, is_ours & (ledger.left_of(AidEntry.cents) > 0))
    return has_line(or_(AidEntry.kind == AidKind.GRANTED, stands))


def places_without_worth(*, today: date) -> Select[UUID]:
    """Select the places that companies got and of which nobody entered what they are worth.

    Whoever came by an offer signed that; whoever was taken in has an agreement of its own.
    Whoever began, and finished or left without signing it, had the place all the same.
    Where staff entered a worth, the company may have been given no agreement to sign.
    A cohort is left out once its aid counts on no legal basis.
    """
    recent = select(Cohort.id).where(Cohort.ends_on >= years_before(today, aid_years()))
    by_offer = and_(Participation.application_id.is_not(None), Participation.agreement_id.is_(None))
    signed = or_(by_offer, Participation.signed_at.is_not(None))
    is_over = Participation.left_on.is_not(None)
    took_part = and_(Participation.agreement_id.is_not(None), is_over, ~never_began())
    was_valued = Participation.agreement_id.is_(None) & has_line(AidEntry.kind == AidKind.EARLIER)
    query = select(Participation.id).where(Participation.cohort_id.in_(recent))
    return query.where(signed | took_part | was_valued, has_no_aid())


def places_to_value(*, today: date) -> Sequence[ResultRow]:
    """Return the places that staff are to enter the worth of, those of the latest cohorts first."""
    query = places_without_worth(today=today).add_columns(
        Participation.joined_on, Cohort.name_en, Cohort.name_nb, Organisation.slug,
        Organisation.display_name, Participation.organisation_id,
    )  # fmt: skip
    by_cohort = Cohort.starts_on.desc(), Cohort.id, Organisation.name_key
    joined_query = query.join(Participation.cohort).join(Participation.organisation)
    return db.session.execute(joined_query.order_by(*by_cohort).limit(MOST_COUNTED)).all()


def entry(id: UUID, *, actor: Actor) -> AidEntry:
    """Find a line of the ledger with its organisation. Raises Missing."""
    query = AidEntry.visible_to(actor).where(AidEntry.id == id)
    whole = query.options(joinedload(AidEntry.organisation), joinedload(AidEntry.scheme))
    return require_found(db.session.scalar(whole))


def own_grant(id: UUID, *, actor: Actor) -> AidEntry:
    """Find aid that the cluster gave: it vouches for no other line. Raises Missing."""
    line = entry(id, actor=actor)
    return require_found(line if line.kind in ledger.OUR_GRANTS else None)


def places_to_sign(
    organisation: Organisation, rooms: Sequence[SchemeRoom]
) -> Sequence[Row[str, UUID, str, str]]:
    """Return the places in cohorts that a company can sign for today, and the page to sign on."""
    names = Cohort.name_en, Cohort.name_nb
    unfit = select(AidHold.about_id).where(
        AidHold.organisation_id == organisation.id,
        AidHold.scheme_id.in_([each.scheme.id for each in rooms if not each.offers_fit]),
    )
    with_offer = (
        select(literal("programmes.accept_offer").label("page"), Application.id, *names)
        .join(Offer, Offer.application_id == Application.id)
        .join(Offer.cohort)
        .where(Application.organisation_id == organisation.id, Offer.state == OfferState.OPEN)
        .where(Offer.id.not_in(unfit))
    )
    taken_in = (
        select(literal("programmes.sign_agreement"), Participation.id, *names)
        .join(Participation.cohort)
        .where(Participation.organisation_id == organisation.id, awaits_signature())
        .where(Participation.id.not_in(unfit))
    )
    return db.session.execute(with_offer.union_all(taken_in)).all()


def awaits_signature() -> ColumnElement[bool]:
    """Select places without an offer whose agreement waits for the company's signature."""
    return and_(
        Participation.agreement_id.is_not(None),
        Participation.signed_at.is_(None),
        Participation.left_on.is_(None),
    )


def links(organisation: Organisation) -> Sequence[ResultRow]:
    """Return what staff know of who controls an organisation, or whom it controls, by its name."""
    ends = ControlLink.parent_id, ControlLink.child_id
    query = (
        select(
            ControlLink.id, ControlLink.state, ControlLink.valid_from, ControlLink.valid_to,
            ControlLink.basis, Organisation.display_name, Organisation.id.label("other_id"),
            groups.may_have_ended().label("may_have_ended"), Organisation.confirmed_at,
        )
        .join(Organisation, Organisation.id.in_(ends))
        .where(or_(*(end == organisation.id for end in ends)), Organisation.id != organisation.id)
        .where(ControlLink.state != LinkState.REFUSED)
    )  # fmt: skip
    return db.session.execute(query.order_by(ControlLink.valid_from)).all()


def undertaking(
    organisation: Organisation, rooms: Sequence[SchemeRoom]
) -> Sequence[tuple[Organisation, bool]]:
    """Return an organisation and all that share its ceilings today, at any distance.

    Each stands with whether staff have confirmed what it was given before.
    """
    together = {organisation.id}.union(*(each.room.undertaking(each.today) for each in rooms[:1]))
    query = (
        select(Organisation, AidHistory.id.is_not(None))
        .outerjoin(AidHistory, AidHistory.organisation_id == Organisation.id)
        .where(Organisation.id.in_(together), Organisation.merged_into_id.is_(None))
        .order_by(Organisation.name_key, Organisation.id)
    )
    return [(row[0], row[1]) for row in db.session.execute(query)]


def link(id: UUID, *, actor: Actor) -> ControlLink:
    """Find a link between companies, for staff. Raises Missing."""
    query = select(ControlLink).where(ControlLink.id == id)
    if not actor.works_on(StaffRole.PROGRAMMES):
        query = query.where(ControlLink.id.is_(None))
    return require_found(db.session.scalar(query))


def scheme(id: UUID, *, actor: Actor) -> AidScheme:
    """Find a legal basis. Raises Missing."""
    return require_found(db.session.get(AidScheme, id))


def waits_for_judgement() -> ColumnElement[bool]:
    """Return the condition for links that staff must judge: new ones, and perhaps ended ones."""
    return or_(ControlLink.state == LinkState.PROPOSED, groups.may_have_ended())


def links_to_judge() -> Sequence[ResultRow]:
    """Return the links that wait for staff, new ones and those that may have ended."""
    query = (
        select(
            ControlLink.id, ControlLink.basis, ControlLink.state, Organisation.slug,
            Organisation.display_name.label("child"), Parent.display_name.label("parent"),
            ControlLink.child_id, ControlLink.parent_id,
            Organisation.confirmed_at.label("child_confirmed_at"),
            Parent.confirmed_at.label("parent_confirmed_at"),
        )
        .join(Organisation, Organisation.id == ControlLink.child_id)
        .join(Parent, Parent.id == ControlLink.parent_id)
        .where(waits_for_judgement())
        .order_by(ControlLink.created_at, ControlLink.id)
        .limit(LINES)
    )  # fmt: skip
    return db.session.execute(query).all()


def lacks_rate(today: date) -> bool:
    """Tell whether nothing can be granted in kroner today, for want of a rate of exchange."""
    return not db.session.scalar(select(has_rate(EURO, today)))


def to_register(mark: str | None = None, *, size: int = LINES) -> PageOfRows:
    """Return what is not in the public register as it is, what is due first."""
    cents = ledger.left_of(AidEntry.cents)
    amount = ledger.left_of(AidEntry.amount)
    query = (
        select(
            AidEntry.id, AidEntry.granted_on, cents.label("cents"), amount.label("amount"),
            AidEntry.currency, AidNotice.registered_cents,
            AidEntry.purpose, AidEntry.purpose_nb, AidNotice.register_due_on,
            Organisation.id.label("organisation_id"), Organisation.display_name,
            ledger.of_recipient("legal_name"), ledger.of_recipient("number"), Organisation.slug,
            ledger.of_recipient("industry_code"), AidScheme.name_en, AidScheme.name_nb,
            as_granted(AidScheme.basis_en), as_granted(AidScheme.basis_nb),
        )
        .join(AidNotice, AidNotice.entry_id == AidEntry.id)
        .join(AidEntry.scheme)
        .where(ledger.is_to_register())
    )  # fmt: skip
    by_day = Order(AidNotice.register_due_on, AidEntry.id)
    return page(ledger.join_organisation(query), by_day, mark, size=size)


def notice(entry_id: UUID, *, actor: Actor) -> AidNotice:
    """Find what follows a grant. Raises Missing."""
    if not actor.works_on(StaffRole.PROGRAMMES):
        return require_found(None)
    query = select(AidNotice).where(AidNotice.entry_id == entry_id)
    whole = joinedload(AidNotice.entry).joinedload(AidEntry.organisation)
    return require_found(db.session.scalar(query.options(whole)))
