"""Who may apply for membership, and who decides."""

from portal.members.accounts import policy
from portal.members.accounts.policy import administrator, membership_staff
from portal.models import (
    PORTAL,
    Actor,
    Benefit,
    BenefitUse,
    Cluster,
    Exclusion,
    Membership,
    MembershipApplication,
    MembershipEnquiry,
    MembershipTier,
    RenewalLine,
    RenewalRun,
    TierPrice,
    TierRequest,
)


def changes_two_person_rule(actor: Actor, _cluster: Cluster) -> bool:
    """Administrators of the portal."""
    return administrator(actor)


def records_use(actor: Actor, membership: Membership) -> bool:
    """Membership staff, but not for an organisation of their own."""
    return policy.membership_staff(actor) and not actor.is_own(membership.organisation_id)


def reverses_use(actor: Actor, use: BenefitUse) -> bool:
    """Membership staff, but not for an organisation of their own."""
    return records_use(actor, use.membership)


def manages_benefits(actor: Actor, _tier: MembershipTier) -> bool:
    """Staff who look after membership."""
    return policy.membership_staff(actor)


def manages_benefit(actor: Actor, _benefit: Benefit) -> bool:
    """Staff who look after membership."""
    return policy.membership_staff(actor)


def requests_tier(actor: Actor, membership: Membership) -> bool:
    """Whoever may bind the organisation."""
    return actor.represents(membership.organisation_id)


def withdraws_tier_request(actor: Actor, row: TierRequest) -> bool:
    """Whoever may bind the organisation that asked."""
    return actor.represents(row.membership.organisation_id)


def answers_tier_request(actor: Actor, row: TierRequest) -> bool:
    """Membership staff, but not for an organisation of their own."""
    return records_use(actor, row.membership)


def proposes_exclusion(actor: Actor, membership: Membership) -> bool:
    """Membership staff, but not from an organisation of their own."""
    return policy.membership_staff(actor) and not actor.is_own(membership.organisation_id)


def decides_exclusion(actor: Actor, exclusion: Exclusion) -> bool:
    """Membership staff, but not for an organisation of their own."""
    return proposes_exclusion(actor, exclusion.membership)


def runs_renewals(actor: Actor, _run: RenewalRun) -> bool:
    """Staff who look after membership."""
    return policy.membership_staff(actor)


def selects_renewals(actor: Actor, _line: RenewalLine) -> bool:
    """Staff who look after membership."""
    return policy.membership_staff(actor)


def continues_renewals(actor: Actor, run: RenewalRun) -> bool:
    """The portal itself, when its worker has come to the end of what it was told to do."""
    return actor is PORTAL or runs_renewals(actor, run)


def applies_for_membership(actor: Actor) -> bool:
    """People who proved their address and may bind an organisation."""
    return actor.verified and bool(actor.represented_ids)


def speaks_for_applicant(actor: Actor, row: MembershipApplication) -> bool:
    """Administrators and representatives of the organisation that applies."""
    return actor.represents(row.organisation_id)


def handles_application(actor: Actor, row: MembershipApplication) -> bool:
    """Staff who look after membership, but nobody who belongs to the organisation."""
    return membership_staff(actor) and not actor.is_own(row.organisation_id)


def continues_application(actor: Actor, row: MembershipApplication) -> bool:
    """Whoever handles the application, and the portal itself when a day has come."""
    return actor is PORTAL or handles_application(actor, row)


def is_the_portal(actor: Actor, _row: MembershipApplication) -> bool:
    """The portal itself, when the time for an answer has run out."""
    return actor is PORTAL


def manages_prices(actor: Actor, _tier: MembershipTier) -> bool:
    """Staff who look after membership."""
    return membership_staff(actor)


def manages_price(actor: Actor, _price: TierPrice) -> bool:
    """Staff who look after membership."""
    return membership_staff(actor)


def changes_membership(actor: Actor, membership: Membership) -> bool:
    """Membership staff, but not for an organisation of their own."""
    return membership_staff(actor) and not actor.is_own(membership.organisation_id)


def changes_invoices(actor: Actor, membership: Membership) -> bool:
    """Whoever may bind the organisation, and membership staff on behalf of any but their own."""
    return actor.represents(membership.organisation_id) or changes_membership(actor, membership)


def gives_notice(actor: Actor, membership: Membership) -> bool:
    """Whoever may bind the organisation, and membership staff on behalf of any but their own."""
    return actor.represents(membership.organisation_id) or changes_membership(actor, membership)


def manages_tier(actor: Actor, _tier: MembershipTier) -> bool:
    """Staff who look after membership."""
    return membership_staff(actor)


def handles_enquiry(actor: Actor, _enquiry: MembershipEnquiry) -> bool:
    """Staff who look after membership."""
    return membership_staff(actor)
