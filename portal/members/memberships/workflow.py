"""How an organisation comes to be a member. What is not listed here cannot happen."""

from portal.core.wording import N_
from portal.core.workflow import Move, Workflow
from portal.members.memberships import policy, policy as memberships_policy
from portal.members.memberships.rules import applications, periods
from portal.models import (
    OPEN_JOINING,
    Actor,
    EnquiryState,
    Exclusion,
    ExclusionState,
    JoiningState as S,
    MembershipApplication,
    MembershipEnquiry,
    RenewalRun,
    RenewalState,
    TierRequest,
    TierRequestState,
)

EXCLUSION: Workflow[Exclusion, Actor] = Workflow(
    Move(
        name="propose_anew",
        label=N_("Propose it, in the place of somebody who may not any more"),
        sources=(ExclusionState.PROPOSED,),
        target=ExclusionState.PROPOSED,
        may=policy.decides_exclusion,
    ),
    Move(
        name="decide",
        label=N_("Exclude the member"),
        sources=(ExclusionState.PROPOSED,),
        target=ExclusionState.DECIDED,
        may=policy.decides_exclusion,
    ),
    Move(
        name="drop",
        label=N_("Drop it"),
        sources=(ExclusionState.PROPOSED,),
        target=ExclusionState.DROPPED,
        may=policy.decides_exclusion,
    ),
)

TIER_REQUEST: Workflow[TierRequest, Actor] = Workflow(
    Move(
        name="approve_first",
        label=N_("Approve, as the first of two"),
        sources=(TierRequestState.ASKED,),
        target=TierRequestState.ASKED,
        may=policy.answers_tier_request,
    ),
    Move(
        name="grant",
        label=N_("Agree"),
        sources=(TierRequestState.ASKED,),
        target=TierRequestState.GRANTED,
        may=policy.answers_tier_request,
    ),
    Move(
        name="decline",
        label=N_("Decline"),
        sources=(TierRequestState.ASKED,),
        target=TierRequestState.DECLINED,
        may=policy.answers_tier_request,
    ),
    Move(
        name="withdraw",
        label=N_("Withdraw"),
        sources=(TierRequestState.ASKED,),
        target=TierRequestState.WITHDRAWN,
        may=policy.withdraws_tier_request,
    ),
)

RENEWAL: Workflow[RenewalRun, Actor] = Workflow(
    Move(
        name="show",
        label=N_("Show the preview"),
        sources=(RenewalState.GATHERING,),
        target=RenewalState.READY,
        may=policy.continues_renewals,
    ),
    Move(
        name="start",
        label=N_("Renew them"),
        sources=(RenewalState.READY, RenewalState.STOPPED),
        target=RenewalState.RUNNING,
        may=policy.runs_renewals,
        unless=periods.cannot_start,
    ),
    Move(
        name="stop",
        label=N_("Stop"),
        sources=(RenewalState.RUNNING,),
        target=RenewalState.STOPPED,
        may=policy.continues_renewals,
    ),
    Move(
        name="finish",
        label=N_("Finish"),
        sources=(RenewalState.RUNNING,),
        target=RenewalState.DONE,
        may=policy.continues_renewals,
    ),
    Move(
        name="discard",
        label=N_("Throw it away"),
        sources=(RenewalState.GATHERING, RenewalState.READY),
        target=RenewalState.DISCARDED,
        may=policy.continues_renewals,
        unless=periods.cannot_discard,
    ),
)

JOINING: Workflow[MembershipApplication, Actor] = Workflow(
    Move(
        name="submit",
        label=N_("Send the application"),
        sources=(S.DRAFT,),
        target=S.SUBMITTED,
        may=policy.speaks_for_applicant,
        unless=applications.cannot_send,
    ),
    Move(
        name="approve_first",
        label=N_("Approve, as the first of two"),
        sources=(S.SUBMITTED, S.DEFERRED),
        target=S.SUBMITTED,
        may=policy.handles_application,
    ),
    Move(
        name="approve",
        label=N_("Approve"),
        sources=(S.SUBMITTED, S.DEFERRED),
        target=S.APPROVED,
        may=policy.handles_application,
    ),
    Move(
        name="ask",
        label=N_("Ask a question"),
        sources=(S.SUBMITTED, S.DEFERRED),
        target=S.ASKED,
        may=policy.handles_application,
    ),
    Move(
        name="answer",
        label=N_("Answer"),
        sources=(S.ASKED,),
        target=S.SUBMITTED,
        may=policy.speaks_for_applicant,
    ),
    Move(
        name="defer",
        label=N_("Put it off"),
        sources=(S.SUBMITTED,),
        target=S.DEFERRED,
        may=policy.handles_application,
    ),
    Move(
        name="resume",
        label=N_("Take up again"),
        sources=(S.DEFERRED, S.DECLINED),
        target=S.SUBMITTED,
        may=policy.continues_application,
    ),
    Move(
        name="decline",
        label=N_("Decline"),
        sources=(S.SUBMITTED, S.ASKED, S.DEFERRED),
        target=S.DECLINED,
        may=policy.handles_application,
    ),
    Move(
        name="withdraw",
        label=N_("Withdraw"),
        sources=OPEN_JOINING,
        target=S.WITHDRAWN,
        may=policy.speaks_for_applicant,
    ),
    Move(
        name="fulfil",
        label=N_("Approve"),
        sources=(S.SUBMITTED, S.ASKED, S.DEFERRED),
        target=S.APPROVED,
        may=policy.continues_application,
    ),
    Move(
        name="supersede",
        label=N_("Withdraw"),
        sources=OPEN_JOINING,
        target=S.WITHDRAWN,
        may=policy.continues_application,
    ),
    Move(
        name="lapse",
        label=N_("Give up waiting"),
        sources=(S.ASKED,),
        target=S.WITHDRAWN,
        may=policy.is_the_portal,
        unless=applications.cannot_lapse,
    ),
)

ENQUIRY: Workflow[MembershipEnquiry, Actor] = Workflow(
    Move(
        name="take",
        label=N_("I will answer"),
        sources=(EnquiryState.NEW, EnquiryState.ANSWERED, EnquiryState.CLOSED),
        target=EnquiryState.TAKEN,
        may=memberships_policy.handles_enquiry,
    ),
    Move(
        name="answer",
        label=N_("It is answered"),
        sources=(EnquiryState.NEW, EnquiryState.TAKEN),
        target=EnquiryState.ANSWERED,
        may=memberships_policy.handles_enquiry,
    ),
    Move(
        name="close",
        label=N_("Close without an answer"),
        sources=(EnquiryState.NEW, EnquiryState.TAKEN, EnquiryState.ANSWERED),
        target=EnquiryState.CLOSED,
        may=memberships_policy.handles_enquiry,
    ),
)
