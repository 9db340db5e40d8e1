"""Released names of services, kept importable from here for other programs."""

from portal.members.accounts.service.accounts import (
    Account,
    AccountDetails as Profile,
    ask_to_verify,
    change_password,
    change_profile,
)
from portal.members.accounts.service.sessions import (
    NewSession as Entered,
    Proof,
    Visitor,
    act_for,
    end_other_sessions,
    end_session,
    sign_out,
)
from portal.members.accounts.service.staff_roles import (
    block_person as block,
    end_grant,
    find_or_add,
    give_grant,
    record_unlock as unlocked,
    unblock_person as unblock,
)
from portal.members.memberships.service.enquiries import Enquiry, handle_enquiry
from portal.members.memberships.service.immediate_changes import (
    change_tier_at_once,
    renew_at_once,
    start_at_once,
)
from portal.members.memberships.service.memberships import (
    change_tier,
    end_membership,
    lift_suspension,
    renew_membership as renew,
    start_membership,
    suspend_membership as suspend,
)
from portal.members.memberships.service.resignations import give_notice as resign, withdraw_notice
from portal.members.memberships.service.tiers import TierTerms, save_tier as keep_tier
from portal.members.organisations.service.affiliations import (
    affiliate_person as affiliate,
    change_role,
    end_affiliation,
)
from portal.members.organisations.service.identity_proposals import (
    Identity,
    accept_proposal,
    change_identity,
    decline_proposal,
    propose_identity as propose,
    withdraw_proposal,
)
from portal.members.organisations.service.invitations import (
    Invitee as Wish,
    accept_invitation,
    decline_invitation,
    invite_person as invite,
    resend_invitation as resend,
    revoke_invitation as revoke,
)
from portal.members.organisations.service.join_requests import (
    accept_request,
    ask_to_join,
    decline_request,
    withdraw_request,
)
from portal.members.organisations.service.organisations import (
    Facts,
    PublicVisibility as Shown,
    RegistryNumber as Registration,
    confirm_organisation as confirm,
    create_organisation,
    edit_organisation,
)

__all__ = [
    "Account",
    "Enquiry",
    "Entered",
    "Facts",
    "Identity",
    "Profile",
    "Proof",
    "Registration",
    "Shown",
    "TierTerms",
    "Visitor",
    "Wish",
    "accept_invitation",
    "accept_proposal",
    "accept_request",
    "act_for",
    "affiliate",
    "ask_to_join",
    "ask_to_verify",
    "block",
    "change_identity",
    "change_password",
    "change_profile",
    "change_role",
    "change_tier",
    "change_tier_at_once",
    "confirm",
    "create_organisation",
    "decline_invitation",
    "decline_proposal",
    "decline_request",
    "edit_organisation",
    "end_affiliation",
    "end_grant",
    "end_membership",
    "end_other_sessions",
    "end_session",
    "find_or_add",
    "give_grant",
    "handle_enquiry",
    "invite",
    "keep_tier",
    "lift_suspension",
    "propose",
    "renew",
    "renew_at_once",
    "resend",
    "resign",
    "revoke",
    "sign_out",
    "start_at_once",
    "start_membership",
    "suspend",
    "unblock",
    "unlocked",
    "withdraw_notice",
    "withdraw_proposal",
    "withdraw_request",
]
