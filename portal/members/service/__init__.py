"""Released names of services, kept importable from here for other programs."""

from portal.members.accounts.service.accounts import (
    Account,
    ask_to_verify,
    change_password,
    change_profile,
)
from portal.members.accounts.service.accounts import (
    AccountDetails as Profile,
)
from portal.members.accounts.service.sessions import (
    NewSession as Entered,
)
from portal.members.accounts.service.sessions import (
    Proof,
    Visitor,
    act_for,
    end_other_sessions,
    end_session,
    sign_out,
)
from portal.members.accounts.service.staff_roles import (
    block,
    end_grant,
    find_or_add,
    give_grant,
    unblock,
)
from portal.members.accounts.service.staff_roles import (
    record_unlock as unlocked,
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
    renew,
    start_membership,
    suspend,
)
from portal.members.memberships.service.resignations import resign, withdraw_notice
from portal.members.memberships.service.tiers import TierTerms
from portal.members.memberships.service.tiers import save_tier as keep_tier
from portal.members.organisations.service.affiliations import (
    affiliate,
    change_role,
    end_affiliation,
)
from portal.members.organisations.service.identity_proposals import (
    Identity,
    accept_proposal,
    change_identity,
    decline_proposal,
    propose,
    withdraw_proposal,
)
from portal.members.organisations.service.invitations import Invitee as Wish
from portal.members.organisations.service.invitations import (
    accept_invitation,
    decline_invitation,
    invite,
    resend,
    revoke,
)
from portal.members.organisations.service.join_requests import (
    accept_request,
    ask_to_join,
    decline_request,
    withdraw_request,
)
from portal.members.organisations.service.organisations import (
    Facts,
    confirm,
    create_organisation,
    edit_organisation,
)
from portal.members.organisations.service.organisations import (
    PublicVisibility as Shown,
)
from portal.members.organisations.service.organisations import (
    RegistryNumber as Registration,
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
