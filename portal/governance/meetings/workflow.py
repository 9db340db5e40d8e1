"""The life of a meeting, of what a resolution asks for, and of a proposal in writing."""

from portal.core.wording import N_
from portal.core.workflow import Move, Workflow
from portal.governance.meetings import policy, rules
from portal.models import (
    Actor,
    BodyMeeting,
    BodyMeetingState as M,
    FollowUp,
    FollowUpState as F,
    WrittenProcedure,
    WrittenState as W,
)

MEETING: Workflow[BodyMeeting, Actor] = Workflow(
    Move(name="call", label=N_("Call the meeting"), sources=(M.PLANNED,), target=M.CALLED,
         may=policy.prepares_business, unless=rules.not_to_be_called),
    Move(name="enter_call", label=N_("It was held"), sources=(M.PLANNED,), target=M.CALLED,
         may=policy.prepares_business, unless=rules.not_begun),
    Move(name="cancel", label=N_("Cancel the meeting"), sources=(M.PLANNED, M.CALLED, M.HELD),
         target=M.CANCELLED, may=policy.prepares_business),
    Move(name="hold", label=N_("Say who came"), sources=(M.CALLED, M.HELD), target=M.HELD,
         may=policy.prepares_business, unless=rules.not_begun),
    Move(name="send_minutes", label=N_("Send the minutes"), sources=(M.HELD,), target=M.MINUTED,
         may=policy.prepares_business, unless=rules.without_minutes),
    Move(name="approve", label=N_("Approve the minutes"), sources=(M.MINUTED,), target=M.APPROVED,
         may=policy.approves_minutes),
    Move(name="settle", label=N_("Close the approval"), sources=(M.MINUTED,), target=M.APPROVED,
         may=policy.prepares_business),
    Move(name="reopen", label=N_("Correct the minutes"), sources=(M.MINUTED, M.APPROVED),
         target=M.HELD, may=policy.prepares_business),
)  # fmt: skip

FOLLOW_UP: Workflow[FollowUp, Actor] = Workflow(
    Move(name="finish", label=N_("Done"), sources=(F.OPEN,), target=F.DONE,
         may=policy.handles_follow_up),
    Move(name="drop", label=N_("No longer needed"), sources=(F.OPEN,), target=F.DROPPED,
         may=policy.drops_follow_up),
    Move(name="reopen", label=N_("Not done after all"), sources=(F.DONE, F.DROPPED),
         target=F.OPEN, may=policy.handles_follow_up),
)  # fmt: skip

WRITTEN: Workflow[WrittenProcedure, Actor] = Workflow(
    Move(name="decide", label=N_("Count the answers"), sources=(W.OPEN,), target=W.DECIDED,
         may=policy.portal_or_preparer),
    Move(name="lapse", label=N_("Too few answered"), sources=(W.OPEN,), target=W.NO_QUORUM,
         may=policy.portal_or_preparer),
    Move(name="cancel", label=N_("Take the proposal back"), sources=(W.OPEN,), target=W.CANCELLED,
         may=policy.prepares_business, unless=rules.written_is_over),
)  # fmt: skip
