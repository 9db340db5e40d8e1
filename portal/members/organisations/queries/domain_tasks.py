"""What desks say of domains: whose domain waits for staff, and where newcomers may belong."""

from uuid import UUID

from sqlalchemy import exists, literal, select

from portal.members.desk_query import TaskQuery
from portal.models import Affiliation, EmailAddress, JoinRequest, Organisation, OrganisationDomain

OFFER, LOOK_AT = "offer", "look at domain"


def select_offers(person_id: UUID) -> TaskQuery:
    """Select the organisations whose domain somebody has an address at, unless they asked there."""
    theirs = select(EmailAddress.domain).where(
        EmailAddress.person_id == person_id, EmailAddress.verified_at.is_not(None)
    )
    has_request = exists().where(
        JoinRequest.organisation_id == Organisation.id, JoinRequest.person_id == person_id
    )
    belonged = exists().where(
        Affiliation.organisation_id == Organisation.id, Affiliation.person_id == person_id
    )
    return (
        select(
            literal(OFFER).label("kind"),
            Organisation.id,
            Organisation.display_name.label("name"),
            Organisation.slug.label("slug"),
            OrganisationDomain.verified_at.label("at"),
        )
        .join(OrganisationDomain, OrganisationDomain.organisation_id == Organisation.id)
        .where(
            OrganisationDomain.verified_at.is_not(None),
            OrganisationDomain.domain.in_(theirs),
            Organisation.confirmed_at.is_not(None),
            ~has_request,
            ~belonged,
        )
        .order_by(OrganisationDomain.verified_at)
    )


def select_unverified() -> TaskQuery:
    """Select the domains of confirmed organisations that wait for staff, the oldest first."""
    return (
        select(
            literal(LOOK_AT).label("kind"),
            OrganisationDomain.id,
            OrganisationDomain.domain.label("name"),
            Organisation.slug.label("slug"),
            OrganisationDomain.created_at.label("at"),
        )
        .join(Organisation, Organisation.id == OrganisationDomain.organisation_id)
        .where(OrganisationDomain.verified_at.is_(None), Organisation.confirmed_at.is_not(None))
        .order_by(OrganisationDomain.created_at)
    )
