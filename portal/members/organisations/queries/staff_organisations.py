"""Lists for staff who look after members."""

from collections.abc import Iterable, Sequence
from datetime import date

from sqlalchemy import ColumnElement, Select, or_, select
from sqlalchemy.orm import joinedload

from portal.core.alphabet import organisation_key
from portal.extensions import db
from portal.members.organisations.rules.domains import normalise_domain
from portal.models import (
    Actor,
    Affiliation,
    AffiliationRole,
    JoinRequest,
    Organisation,
    OrganisationDomain,
    PersonState,
    RequestState,
    members_on,
)
from portal.platform.names import are_called
from portal.platform.paging import Order, PageOfRows, fetch_for_file, page

BY_NAME = Order(Organisation.name_key, Organisation.id)
OLDEST_REQUEST = Order(JoinRequest.created_at, JoinRequest.id)


def select_organisations(
    search: str, unconfirmed: bool, *, actor: Actor, without: tuple[date, date] | None = None
) -> Select[Organisation]:
    """Select the organisations that are called so, perhaps only the unconfirmed.

    With the days that decide whose membership counts, only members for whom nobody can act.
    """
    rows = Organisation.visible_to(actor)
    if search:
        rows = rows.where(are_called(search, Organisation.id, found_in="organisation"))
    if without:
        acting = select(Affiliation.organisation_id).where(
            Affiliation.ends_at.is_(None),
            Affiliation.role != AffiliationRole.MEMBER,
            Affiliation.person.has(state=PersonState.ACTIVE),
        )
        rows = rows.where(Organisation.id.in_(members_on(*without)), Organisation.id.not_in(acting))
    return rows.where(Organisation.confirmed_at.is_(None)) if unconfirmed else rows


def organisations_for_export(
    search: str, unconfirmed: bool, *, actor: Actor, without: tuple[date, date] | None = None
) -> Sequence[Organisation]:
    """Return the organisations of a list at once, for a spreadsheet."""
    rows = select_organisations(search, unconfirmed, actor=actor, without=without)
    in_order = rows.order_by(Organisation.name_key, Organisation.id)
    return fetch_for_file(in_order)


def organisations(
    search: str,
    unconfirmed: bool,
    *,
    mark: str | None,
    actor: Actor,
    without: tuple[date, date] | None = None,
) -> PageOfRows:
    """Return a page of organisations by name: those called so, perhaps unconfirmed."""
    rows = select_organisations(search, unconfirmed, actor=actor, without=without)
    return page(rows, BY_NAME, mark)


def is_called(names: Iterable[str]) -> ColumnElement[bool]:
    """Tell which organisations have one of these names, short or in full."""
    keys = {organisation_key(name) for name in names if name}
    return or_(Organisation.name_key.in_(keys), Organisation.legal_key.in_(keys))


def organisations_alike(
    names: Iterable[str], website: str, *, actor: Actor
) -> Sequence[Organisation]:
    """Return those of one of these names, or with the domain of this website."""
    same_domain = select(OrganisationDomain.organisation_id).where(
        OrganisationDomain.domain == normalise_domain(website)
    )
    alike = or_(is_called(names), Organisation.id.in_(same_domain))
    rows = Organisation.visible_to(actor).where(alike)
    return db.session.scalars(rows.order_by(Organisation.name_key, Organisation.id).limit(20)).all()


def waiting_requests(mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of the requests to join that wait for this person, the oldest first."""
    rows = JoinRequest.visible_to(actor).where(
        JoinRequest.state == RequestState.OPEN, JoinRequest.person_id != actor.id
    )
    with_both = joinedload(JoinRequest.organisation), joinedload(JoinRequest.person)
    return page(rows.options(*with_both), OLDEST_REQUEST, mark)
