"""Who may do what with people, organisations and membership."""

from portal.members.accounts import policy
from portal.members.accounts.policy import membership_staff
from portal.models import (
    Actor,
    Affiliation,
    CompanyRecord,
    ContactNote,
    Invitation,
    JoinRequest,
    Organisation,
    OrganisationDomain,
    OrganisationProposal,
    Person,
    Succession,
)


def manages_domain(actor: Actor, row: OrganisationDomain) -> bool:
    """Administrators of the organisation, and membership staff."""
    return actor.administers(row.organisation_id) or policy.membership_staff(actor)


def verifies_domain(actor: Actor, row: OrganisationDomain) -> bool:
    """Membership staff, for organisations that they do not belong to."""
    return policy.membership_staff(actor) and not actor.is_own(row.organisation_id)


def edits_organisation(actor: Actor, organisation: Organisation) -> bool:
    """The organisation's administrators, and membership staff on its behalf."""
    return actor.administers(organisation.id) or membership_staff(actor)


def checks_identity(actor: Actor, organisation: Organisation) -> bool:
    """Membership staff, for an organisation that they do not belong to."""
    return membership_staff(actor) and not actor.is_own(organisation.id)


def compares_with_register(actor: Actor, row: CompanyRecord) -> bool:
    """Membership staff, for an organisation that they do not belong to."""
    return membership_staff(actor) and not actor.is_own(row.organisation_id)


def answers_proposal(actor: Actor, row: OrganisationProposal) -> bool:
    """Membership staff, for an organisation that they do not belong to."""
    return membership_staff(actor) and not actor.is_own(row.organisation_id)


def withdraws_proposal(actor: Actor, row: OrganisationProposal) -> bool:
    """The organisation's administrators."""
    return actor.administers(row.organisation_id)


def sees_people(actor: Actor, organisation: Organisation) -> bool:
    """Everybody who belongs to the organisation, and staff."""
    return actor.belongs_to(organisation.id) or actor.is_staff_of_any


def reads_notes(actor: Actor, organisation: Organisation) -> bool:
    """Staff in any role, but not about an organisation that they belong to."""
    return actor.is_staff_of_any and not actor.is_own(organisation.id)


def corrects_note(actor: Actor, note: ContactNote) -> bool:
    """Whoever wrote the note."""
    return reads_notes(actor, note.organisation) and note.author_id == actor.id


def manages_people(actor: Actor, organisation: Organisation) -> bool:
    """The organisation's administrators, and membership staff."""
    return actor.administers(organisation.id) or membership_staff(actor)


def confirms_organisation(actor: Actor, _organisation: Organisation) -> bool:
    """Staff who look after membership."""
    return membership_staff(actor)


def manages_membership(actor: Actor, organisation: Organisation) -> bool:
    """Membership staff, but not for an organisation of their own."""
    return membership_staff(actor) and not actor.is_own(organisation.id)


def changes_affiliation(actor: Actor, affiliation: Affiliation) -> bool:
    """The organisation's administrators, and membership staff, but not for themselves."""
    others = membership_staff(actor) and affiliation.person_id != actor.id
    return actor.administers(affiliation.organisation_id) or others


def ends_affiliation(actor: Actor, affiliation: Affiliation) -> bool:
    """Whoever manages the people of that organisation, and the person in question."""
    return changes_affiliation(actor, affiliation) or affiliation.person_id == actor.id


def manages_invitation(actor: Actor, invitation: Invitation) -> bool:
    """Whoever manages the people of the organisation that invites."""
    return actor.administers(invitation.organisation_id) or membership_staff(actor)


def is_side_effect(
    _actor: Actor, _thing: Invitation | JoinRequest | OrganisationProposal | Person | Succession
) -> bool:
    """Whoever does the deed that brings it about: it is never done by itself."""
    return True


def names_successor(actor: Actor, row: Succession) -> bool:
    """The organisation's administrators, and membership staff."""
    return actor.administers(row.organisation_id) or membership_staff(actor)


def is_invited(actor: Actor, invitation: Invitation) -> bool:
    """The person whose proven address the invitation went to, if it is not from themselves."""
    theirs = actor.email == invitation.email or actor.id == invitation.holder_id
    return actor.verified and theirs and actor.id != invitation.invited_by_id


def answers_request(actor: Actor, request: JoinRequest) -> bool:
    """Administrators of the organisation that was asked, and membership staff but who asks."""
    others = membership_staff(actor) and request.person_id != actor.id
    return actor.administers(request.organisation_id) or others


def withdraws_request(actor: Actor, request: JoinRequest) -> bool:
    """The person who asked."""
    return request.person_id == actor.id
