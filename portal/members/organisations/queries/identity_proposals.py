"""What the pages about proposed names and numbers find."""

from uuid import UUID

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.members.organisations.queries.organisations import includes_former
from portal.models import Actor, Organisation, OrganisationProposal, ProposalState
from portal.models.members.registration_numbers import has_number
from portal.platform.paging import Order, PageOfRows, page

OLDEST = Order(OrganisationProposal.created_at, OrganisationProposal.id)


def proposal(slug: str, id: UUID, *, actor: Actor) -> OrganisationProposal:
    """Find a change that an organisation asked for."""
    rows = (
        OrganisationProposal.visible_to(actor)
        .join(Organisation, Organisation.id == OrganisationProposal.organisation_id)
        .where(OrganisationProposal.id == id, (Organisation.slug == slug) | includes_former(slug))
        .options(
            joinedload(OrganisationProposal.organisation),
            joinedload(OrganisationProposal.proposed_by),
        )
    )
    return require_found(db.session.scalar(rows))


def open_proposals(mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of the changes that wait for staff, the oldest first."""
    rows = OrganisationProposal.visible_to(actor).where(
        OrganisationProposal.state == ProposalState.OPEN
    )
    with_both = (
        joinedload(OrganisationProposal.organisation),
        joinedload(OrganisationProposal.proposed_by),
    )
    return page(rows.options(*with_both), OLDEST, mark)


def open_proposal_id(organisation: Organisation) -> UUID | None:
    """Return the key of the change that an organisation asked for, while it waits."""
    rows = select(OrganisationProposal.id).where(
        OrganisationProposal.organisation_id == organisation.id,
        OrganisationProposal.state == ProposalState.OPEN,
    )
    return db.session.scalar(rows)


def open_proposal(organisation: Organisation) -> OrganisationProposal | None:
    """Return the change that an organisation asked for, while it waits."""
    id = open_proposal_id(organisation)
    return db.session.get_one(OrganisationProposal, id) if id else None


def holder_of_number(row: OrganisationProposal) -> Organisation | None:
    """Return the other organisation that has the number which was asked for, if there is one."""
    return other_holder(row.organisation, row.country, row.number)


def other_holder(
    organisation: Organisation, country: str, number: str | None
) -> Organisation | None:
    """Return who has a number that would be new to an organisation."""
    if number is None or (country, number) == (organisation.country, organisation.number):
        return None
    others = select(Organisation).where(
        has_number(country, number), Organisation.id != organisation.id
    )
    return db.session.scalar(others.limit(1))
