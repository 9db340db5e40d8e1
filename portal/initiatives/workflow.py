"""The life of an initiative, and of a request for help."""

from portal.core.wording import N_
from portal.core.workflow import Move, Workflow
from portal.initiatives import policy
from portal.models import Actor, HelpRequest, HelpState as S, Initiative, InitiativeState

INITIATIVE: Workflow[Initiative, Actor] = Workflow(
    Move(name="publish", label=N_("Publish"), sources=(InitiativeState.DRAFT,),
         target=InitiativeState.RUNNING, may=policy.manages_initiative),
    Move(name="revise", label=N_("Make it a draft again"), sources=(InitiativeState.RUNNING,),
         target=InitiativeState.DRAFT, may=policy.manages_initiative),
    Move(name="end", label=N_("End it"), sources=(InitiativeState.RUNNING,),
         target=InitiativeState.ENDED, may=policy.manages_initiative),
    Move(name="resume", label=N_("Let it go on"), sources=(InitiativeState.ENDED,),
         target=InitiativeState.RUNNING, may=policy.manages_initiative),
)  # fmt: skip

HELP: Workflow[HelpRequest, Actor] = Workflow(
    Move(name="agree", label=N_("Yes"), sources=(S.ASKED,), target=S.AGREED,
         may=policy.answers_request),
    Move(name="offer", label=N_("Yes"), sources=(S.ASKED,), target=S.OFFERED,
         may=policy.answers_request),
    Move(name="question", label=N_("Ask back"), sources=(S.ASKED,), target=S.QUESTIONED,
         may=policy.answers_request),
    Move(name="decline", label=N_("No"), sources=(S.ASKED,), target=S.DECLINED,
         may=policy.answers_request),
    Move(name="reply", label=N_("Answer"), sources=(S.QUESTIONED,), target=S.ASKED,
         may=policy.is_of_requester),
    Move(name="drop_question", label=N_("Take back the question"), sources=(S.QUESTIONED,),
         target=S.ASKED, may=policy.answers_request),
    Move(name="take", label=N_("Take it"), sources=(S.OFFERED,), target=S.AGREED,
         may=policy.binds_requester),
    Move(name="call_off", label=N_("Call it off"), sources=(S.QUESTIONED, S.OFFERED, S.AGREED),
         target=S.DECLINED, may=policy.answers_request),
    Move(name="withdraw", label=N_("Withdraw the request"),
         sources=(S.ASKED, S.QUESTIONED, S.OFFERED, S.AGREED), target=S.WITHDRAWN,
         may=policy.is_of_requester),
    Move(name="deliver", label=N_("Note what was delivered"), sources=(S.AGREED,),
         target=S.DELIVERED, may=policy.answers_request),
    Move(name="still_deliver", label=N_("Put it right"), sources=(S.DELIVERED,), target=S.AGREED,
         may=policy.answers_request),
)  # fmt: skip
