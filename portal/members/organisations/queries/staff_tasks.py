"""What waits about people and companies: successors, proposed changes, rows to bring together."""

from collections.abc import Collection
from uuid import UUID

from sqlalchemy import Select, exists, func, literal, select
from sqlalchemy.orm import aliased

from portal.members.desk_query import TaskQuery
from portal.models import (
    Affiliation,
    AffiliationRole,
    CompanyRecord,
    MembershipApplication,
    MergeRecord,
    MergeState,
    Organisation,
    OrganisationProposal,
    Person,
    PersonState,
    ProposalState,
    StaffGrant,
    Succession,
    SuccessionState,
)
from portal.platform.unions import read_together

SUCCEED, LOOK_OVER, BRING_TOGETHER = "succeed", "look over", "bring together"
IN_REGISTER = "in register"
#: So many administrators of an organisation are named on its page.
MOST_ADMINISTRATORS = 5
LostOrganisation = aliased(Organisation)


def select_successions(
    organisation_ids: Collection[UUID] | None = None,
) -> TaskQuery:
    """Select the roles that need somebody new, in some organisations or in all.

    An administrator's comes first: nobody in the organisation can see to it.
    """
    rows = (
        select(
            literal(SUCCEED).label("kind"),
            Succession.id,
            Person.name.label("name"),
            (Organisation.slug + "\n" + Organisation.display_name).label("slug"),
            Succession.created_at.label("at"),
        )
        .join(Person, Person.id == Succession.person_id)
        .join(Organisation, Organisation.id == Succession.organisation_id)
        .where(Succession.state == SuccessionState.OPEN)
        .order_by(Succession.role != AffiliationRole.ADMINISTRATOR, Succession.created_at)
    )
    if organisation_ids is None:
        return rows
    return rows.where(Succession.organisation_id.in_(organisation_ids))


def select_proposals() -> TaskQuery:
    """Select the changes that staff must look at, the oldest first."""
    return (
        select(
            literal(LOOK_OVER).label("kind"),
            OrganisationProposal.id,
            Organisation.display_name.label("name"),
            Organisation.slug.label("slug"),
            OrganisationProposal.created_at.label("at"),
        )
        .join(Organisation, Organisation.id == OrganisationProposal.organisation_id)
        .where(OrganisationProposal.state == ProposalState.OPEN)
        .order_by(OrganisationProposal.created_at)
    )


def select_register_news() -> TaskQuery:
    """Select the companies of which their register says something new, the oldest first."""
    return (
        select(
            literal(IN_REGISTER).label("kind"),
            CompanyRecord.id,
            Organisation.display_name.label("name"),
            Organisation.slug.label("slug"),
            CompanyRecord.news_since.label("at"),
        )
        .join(Organisation, Organisation.id == CompanyRecord.organisation_id)
        .where(CompanyRecord.news_since.is_not(None))
        .order_by(CompanyRecord.news_since)
    )


def select_merges(person_id: UUID, *, of_staff: bool = True) -> TaskQuery:
    """Select what another of the staff proposed to bring together, the oldest first.

    Only with `of_staff` are merges among them that would end a role in the staff.
    """
    rows = (
        select(
            literal(BRING_TOGETHER).label("kind"),
            MergeRecord.id,
            func.coalesce(Person.name, LostOrganisation.display_name).label("name"),
            literal("").label("slug"),
            MergeRecord.created_at.label("at"),
        )
        .outerjoin(Person, Person.id == MergeRecord.lost_person_id)
        .outerjoin(LostOrganisation, LostOrganisation.id == MergeRecord.lost_organisation_id)
        .where(
            MergeRecord.state == MergeState.PROPOSED,
            MergeRecord.proposed_by_id != person_id,
        )
        .order_by(MergeRecord.created_at)
    )
    ends_role = exists().where(
        StaffGrant.person_id == MergeRecord.lost_person_id, StaffGrant.ends_at.is_(None)
    )
    return rows if of_staff else rows.where(~ends_role)


def people_to_name(organisation_id: UUID) -> dict[str, list[object]]:
    """Return whom an organisation's own page names, in one statement.

    They are whose role needs somebody new, who asked for another name or number that staff have
    to check, and the administrators. One applicant tells that it has applied for membership.
    """
    proposals = (
        select(OrganisationProposal.id, Person.name)
        .join(OrganisationProposal.proposed_by)
        .where(
            OrganisationProposal.organisation_id == organisation_id,
            OrganisationProposal.state == ProposalState.OPEN,
        )
    )
    applicants = select(MembershipApplication.applicant_id.label("id")).where(
        MembershipApplication.organisation_id == organisation_id
    )
    successions = select_successions([organisation_id])
    parts = {
        "successions": successions.with_only_columns(Succession.id, Person.name),
        "proposals": proposals,
        "administrators": select_administrators(organisation_id),
        "applicants": applicants.limit(1),
    }
    rows = read_together(parts)
    return {part: [row for row in rows if row.part == part] for part in parts}


def select_administrators(organisation_id: UUID) -> Select[UUID, str]:
    """Select the first administrators of an organisation by name."""
    return (
        select(Person.id, Person.name)
        .join(Affiliation, Affiliation.person_id == Person.id)
        .where(
            Affiliation.organisation_id == organisation_id,
            Affiliation.role == AffiliationRole.ADMINISTRATOR,
            Affiliation.ends_at.is_(None),
            Person.state == PersonState.ACTIVE,
        )
        .order_by(Person.name_key, Person.id)
        .limit(MOST_ADMINISTRATORS)
    )
