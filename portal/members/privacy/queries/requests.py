"""What the pages about people's own data find."""

from collections.abc import Sequence
from dataclasses import replace
from uuid import UUID

from sqlalchemy import exists, select
from sqlalchemy.orm import aliased, joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.members.accounts.queries.current_texts import TEXTS
from portal.models import (
    Actor,
    Affiliation,
    AffiliationRole,
    ConsentEvent,
    EmailAddress,
    ExportState,
    MaterialChange,
    Organisation,
    Page,
    PageRevision,
    Person,
    PersonalExport,
    PersonState,
    PrivacyKind,
    PrivacyRequest,
    PrivacyState,
    RemovedAddress,
    ResultRow,
    RetentionRun,
)
from portal.models.base import is_one_of
from portal.platform.paging import Order, PageOfRows, page
from portal.platform.personal_data import DataSubject, former_addresses

#: What is true of requests that wait for an answer.
UNDER_WAY = is_one_of(PrivacyRequest.state, (PrivacyState.RECEIVED, PrivacyState.CHECKED))


def data_subject(person: Person) -> DataSubject:
    """Return what rows about somebody are found by."""
    own_addresses = select(EmailAddress.address).where(EmailAddress.person_id == person.id)
    addresses = {person.email, *db.session.scalars(own_addresses)}
    return DataSubject(id=person.id, name=person.name, addresses=tuple(sorted(addresses)))


def erasure_subject(person: Person) -> DataSubject:
    """Return the same with earlier addresses that no account has now. A copy uses none of them."""
    taken = select(EmailAddress.id).where(EmailAddress.address == RemovedAddress.address)
    removed = select(RemovedAddress).filter_by(person_id=person.id).where(~taken.exists())
    whose = data_subject(person)
    return replace(
        whose,
        addresses=(*whose.addresses, *former_addresses(person)),
        removed_addresses=tuple(
            (row.address, row.created_at) for row in db.session.scalars(removed)
        ),
    )


def owns_copy(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a copy is of this visitor's own data, and still there."""
    # A copy holds what stands under an address, and anybody can sign up with that of another.
    if actor is None or not actor.verified:
        return False
    mine = PersonalExport.visible_to(actor).where(
        PersonalExport.id == id, PersonalExport.state == ExportState.READY
    )
    return db.session.scalar(mine.with_only_columns(PersonalExport.id)) is not None


def data_exports_of(*, actor: Actor) -> Sequence[ResultRow]:
    """Return the copies that somebody asked for, the newest first."""
    rows = PersonalExport.visible_to(actor).with_only_columns(
        PersonalExport.id, PersonalExport.state, PersonalExport.asked_at, PersonalExport.handled,
        PersonalExport.total, PersonalExport.file_id, PersonalExport.expires_at,
    )  # fmt: skip
    return db.session.execute(rows.order_by(PersonalExport.asked_at.desc()).limit(5)).all()


def own_requests(*, actor: Actor) -> Sequence[ResultRow]:
    """Return what somebody asked about their own data, the newest first."""
    rows = (
        select(PrivacyRequest)
        .where(PrivacyRequest.person_id == actor.id)
        .with_only_columns(
            PrivacyRequest.id, PrivacyRequest.kind, PrivacyRequest.state, PrivacyRequest.wish,
            PrivacyRequest.received_at, PrivacyRequest.due_at, PrivacyRequest.extension,
            PrivacyRequest.answer, PrivacyRequest.closed_at,
        )
    )  # fmt: skip
    return db.session.execute(rows.order_by(PrivacyRequest.received_at.desc()).limit(20)).all()


def own_request(id: UUID, *, actor: Actor) -> PrivacyRequest:
    """Find something that somebody asked for themselves."""
    rows = select(PrivacyRequest).where(
        PrivacyRequest.id == id, PrivacyRequest.person_id == actor.id
    )
    return require_found(db.session.scalar(rows))


def consents(*, actor: Actor) -> Sequence[ResultRow]:
    """Return which texts somebody accepted, in which version, when."""
    rows = (
        select(
            PageRevision.id, PageRevision.page_key, PageRevision.number, PageRevision.title_en,
            PageRevision.title_nb, ConsentEvent.at,
        )
        .join(PageRevision, PageRevision.id == ConsentEvent.revision_id)
        .where(ConsentEvent.person_id == actor.id)
    )  # fmt: skip
    newest_first = rows.order_by(ConsentEvent.at.desc(), PageRevision.page_key)
    return db.session.execute(newest_first.limit(50)).all()


def accepted_text(id: UUID, *, actor: Actor) -> PageRevision:
    """Find a text as it stood when somebody accepted it."""
    accepted = exists().where(
        ConsentEvent.revision_id == PageRevision.id, ConsentEvent.person_id == actor.id
    )
    return require_found(
        db.session.scalar(select(PageRevision).where(PageRevision.id == id, accepted))
    )


def texts_to_read(person_id: UUID) -> Sequence[ResultRow]:
    """Return the changes of texts that somebody has not accepted yet, in that version or later."""
    newer = aliased(PageRevision)
    accepted = (
        exists()
        .where(
            ConsentEvent.person_id == person_id,
            newer.id == ConsentEvent.revision_id,
            newer.page_key == PageRevision.page_key,
            newer.number >= PageRevision.number,
        )
        .correlate(PageRevision)
    )
    rows = (
        select(
            MaterialChange.summary_en, MaterialChange.summary_nb, MaterialChange.announced_at,
            PageRevision.page_key, PageRevision.title_en, PageRevision.title_nb,
        )
        .join(PageRevision, PageRevision.id == MaterialChange.revision_id)
        .where(~accepted)
        .order_by(MaterialChange.announced_at)
        .limit(20)
    )  # fmt: skip
    return db.session.execute(rows).all()


def announceable_texts() -> Sequence[ResultRow]:
    """Return the texts as they stand, and whether everybody was asked to read them."""
    rows = (
        select(
            PageRevision.id, PageRevision.page_key, PageRevision.number, PageRevision.title_en,
            PageRevision.title_nb, PageRevision.at, MaterialChange.announced_at,
        )
        .join(Page, Page.revision_id == PageRevision.id)
        .outerjoin(MaterialChange, MaterialChange.revision_id == PageRevision.id)
        .where(Page.key.in_(TEXTS))
    )  # fmt: skip
    return db.session.execute(rows.order_by(Page.key)).all()


def request(id: UUID, *, actor: Actor) -> PrivacyRequest:
    """Find a request that this person may see."""
    rows = PrivacyRequest.visible_to(actor).where(PrivacyRequest.id == id)
    return require_found(
        db.session.scalar(
            rows.options(
                joinedload(PrivacyRequest.person),
                joinedload(PrivacyRequest.asked_by),
                joinedload(PrivacyRequest.checked_by),
                joinedload(PrivacyRequest.closed_by),
            )
        )
    )


def queue(everything: bool, mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of requests: those under way, the first due first, or all, the newest first."""
    rows = PrivacyRequest.visible_to(actor).options(joinedload(PrivacyRequest.person))
    if everything:
        newest = Order(PrivacyRequest.received_at, PrivacyRequest.id, descending=True)
        return page(rows, newest, mark)
    return page(rows.where(UNDER_WAY), Order(PrivacyRequest.due_at, PrivacyRequest.id), mark)


def runs(mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of retention runs, the newest first."""
    order = Order(RetentionRun.counted_at, RetentionRun.id, descending=True)
    rows = (
        RetentionRun.visible_to(actor)
        .outerjoin(Person, Person.id == RetentionRun.counted_by_id)
        .with_only_columns(
            RetentionRun.id, RetentionRun.counted_at, RetentionRun.state, RetentionRun.handled,
            RetentionRun.total, RetentionRun.tallies, RetentionRun.counted_by_id,
            Person.name.label("who"),
        )
    )  # fmt: skip
    return page(rows, order, mark)


def run(id: UUID, *, actor: Actor) -> RetentionRun:
    """Find a retention run."""
    return require_found(
        db.session.scalar(RetentionRun.visible_to(actor).where(RetentionRun.id == id))
    )


def alone_in(person_id: UUID) -> Sequence[str]:
    """Return the organisations of which somebody is the last administrator, by name."""
    other = aliased(Affiliation)
    them = aliased(Person)
    others = (
        exists()
        .where(
            other.organisation_id == Affiliation.organisation_id,
            other.role == AffiliationRole.ADMINISTRATOR,
            other.ends_at.is_(None),
            other.person_id != person_id,
            them.id == other.person_id,
            them.state == PersonState.ACTIVE,
        )
        .correlate(Affiliation)
    )
    alone = (
        select(Organisation.display_name)
        .join(Affiliation, Affiliation.organisation_id == Organisation.id)
        .where(
            Affiliation.person_id == person_id,
            Affiliation.role == AffiliationRole.ADMINISTRATOR,
            Affiliation.ends_at.is_(None),
            ~others,
        )
    )
    return db.session.scalars(alone.order_by(Organisation.name_key)).all()


def live_affiliations(person_id: UUID) -> Sequence[Affiliation]:
    """Return somebody's current affiliations."""
    rows = select(Affiliation).where(
        Affiliation.person_id == person_id, Affiliation.ends_at.is_(None)
    )
    return db.session.scalars(rows.order_by(Affiliation.organisation_id)).all()


def merged_accounts(person_id: UUID) -> Sequence[Person]:
    """Return the accounts that became a part of somebody's and still have a name."""
    rows = select(Person).where(
        Person.merged_into_id == person_id, Person.pseudonymised_at.is_(None)
    )
    return db.session.scalars(rows.order_by(Person.id)).all()


def open_requests_of(person_id: UUID) -> Sequence[PrivacyRequest]:
    """Return what somebody asked and has no answer to yet."""
    rows = select(PrivacyRequest).where(PrivacyRequest.person_id == person_id, UNDER_WAY)
    return db.session.scalars(rows.order_by(PrivacyRequest.id)).all()


def person_by_address(address: str) -> Person | None:
    """Find whom an address belongs to."""
    rows = select(Person).join(EmailAddress, EmailAddress.person_id == Person.id)
    return db.session.scalar(rows.where(EmailAddress.address == address))


def is_under_way(person_id: UUID, kind: PrivacyKind) -> bool:
    """Tell whether somebody asked this already and has no answer yet."""
    rows = select(PrivacyRequest.id).where(
        PrivacyRequest.person_id == person_id, PrivacyRequest.kind == kind, UNDER_WAY
    )
    return db.session.scalar(rows.limit(1)) is not None


def current_text(id: UUID, *, actor: Actor) -> PageRevision:
    """Find a text that everybody accepts, as it stands now."""
    rows = PageRevision.visible_to(actor).where(
        PageRevision.id == id, PageRevision.id.in_(select(Page.revision_id)),
        PageRevision.page_key.in_(TEXTS),
    )  # fmt: skip
    return require_found(db.session.scalar(rows))
