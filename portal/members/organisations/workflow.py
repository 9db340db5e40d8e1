"""The states and moves of invitations, requests and the like. What is not listed cannot happen."""

from portal.core.wording import N_
from portal.core.workflow import Move, Workflow
from portal.members.organisations import policy as organisations_policy
from portal.members.organisations.rules import organisations
from portal.models import (
    Actor,
    Invitation,
    InvitationState,
    JoinRequest,
    OrganisationProposal,
    ProposalState,
    RequestState,
    Succession,
    SuccessionState,
)

INVITATION: Workflow[Invitation, Actor] = Workflow(
    Move(
        name="accept",
        label=N_("Accept"),
        sources=(InvitationState.PENDING,),
        target=InvitationState.ACCEPTED,
        may=organisations_policy.is_invited,
        unless=organisations.invitation_is_over,
    ),
    Move(
        name="decline",
        label=N_("Decline"),
        sources=(InvitationState.PENDING,),
        target=InvitationState.DECLINED,
        may=organisations_policy.is_invited,
    ),
    Move(
        name="revoke",
        label=N_("Withdraw"),
        sources=(InvitationState.PENDING,),
        target=InvitationState.REVOKED,
        may=organisations_policy.manages_invitation,
    ),
    Move(
        name="lapse",
        label=N_("Withdraw"),
        sources=(InvitationState.PENDING,),
        target=InvitationState.REVOKED,
        may=organisations_policy.is_side_effect,
    ),
)

REQUEST: Workflow[JoinRequest, Actor] = Workflow(
    Move(
        name="accept",
        label=N_("Let them join"),
        sources=(RequestState.OPEN,),
        target=RequestState.ACCEPTED,
        may=organisations_policy.answers_request,
    ),
    Move(
        name="decline",
        label=N_("Decline"),
        sources=(RequestState.OPEN,),
        target=RequestState.DECLINED,
        may=organisations_policy.answers_request,
    ),
    Move(
        name="withdraw",
        label=N_("Withdraw"),
        sources=(RequestState.OPEN,),
        target=RequestState.WITHDRAWN,
        may=organisations_policy.withdraws_request,
    ),
    Move(
        name="lapse",
        label=N_("Withdraw"),
        sources=(RequestState.OPEN,),
        target=RequestState.WITHDRAWN,
        may=organisations_policy.is_side_effect,
    ),
)

SUCCESSION: Workflow[Succession, Actor] = Workflow(
    Move(
        name="hand_over",
        label=N_("Hand over"),
        sources=(SuccessionState.OPEN,),
        target=SuccessionState.DONE,
        may=organisations_policy.names_successor,
    ),
    Move(
        name="drop",
        label=N_("Nobody is needed"),
        sources=(SuccessionState.OPEN,),
        target=SuccessionState.DROPPED,
        may=organisations_policy.names_successor,
    ),
    Move(
        name="fill",
        label=N_("Hand over"),
        sources=(SuccessionState.OPEN,),
        target=SuccessionState.DONE,
        may=organisations_policy.is_side_effect,
    ),
    Move(
        name="return",
        label=N_("Nobody is needed"),
        sources=(SuccessionState.OPEN,),
        target=SuccessionState.DROPPED,
        may=organisations_policy.is_side_effect,
    ),
)

PROPOSAL: Workflow[OrganisationProposal, Actor] = Workflow(
    Move(
        name="accept",
        label=N_("Make the change"),
        sources=(ProposalState.OPEN,),
        target=ProposalState.ACCEPTED,
        may=organisations_policy.answers_proposal,
    ),
    Move(
        name="decline",
        label=N_("Decline"),
        sources=(ProposalState.OPEN,),
        target=ProposalState.DECLINED,
        may=organisations_policy.answers_proposal,
    ),
    Move(
        name="withdraw",
        label=N_("Take it back"),
        sources=(ProposalState.OPEN,),
        target=ProposalState.WITHDRAWN,
        may=organisations_policy.withdraws_proposal,
    ),
    Move(
        name="replace",
        label=N_("Replace"),
        sources=(ProposalState.OPEN,),
        target=ProposalState.REPLACED,
        may=organisations_policy.is_side_effect,
    ),
)
