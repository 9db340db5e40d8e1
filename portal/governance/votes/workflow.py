"""The life of a vote."""

from portal.core.wording import N_
from portal.core.workflow import Move, Workflow
from portal.governance.votes import policy
from portal.governance.votes.rules import ballots as rules
from portal.models import Actor, Ballot, BallotState as S

BALLOT: Workflow[Ballot, Actor] = Workflow(
    Move(name="schedule", label=N_("Announce the vote"), sources=(S.DRAFT,), target=S.SCHEDULED,
         may=policy.manages_ballot, unless=rules.cannot_schedule),
    Move(name="revise", label=N_("Make it a draft again"), sources=(S.SCHEDULED,), target=S.DRAFT,
         may=policy.manages_ballot, unless=rules.has_opened),
    Move(name="open", label=N_("Open the vote"), sources=(S.SCHEDULED,), target=S.OPEN,
         may=policy.is_the_portal, unless=rules.opens_later),
    Move(name="close", label=N_("Close"), sources=(S.OPEN,), target=S.CLOSED,
         may=policy.is_the_portal, unless=rules.closes_later),
    Move(name="certify", label=N_("Certify the protocol"), sources=(S.CLOSED,), target=S.CERTIFIED,
         may=policy.certifies_ballot),
    Move(name="cancel", label=N_("Cancel the vote"),
         sources=(S.DRAFT, S.SCHEDULED, S.OPEN, S.CLOSED), target=S.CANCELLED,
         may=policy.cancels_ballot, unless=rules.has_result),
)  # fmt: skip
