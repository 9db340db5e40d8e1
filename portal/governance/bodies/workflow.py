"""What may become of a request for a seat."""

from portal.core.wording import N_
from portal.core.workflow import Move, Workflow
from portal.governance.bodies import policy
from portal.models import Actor, RequestState, SeatRequest

OPEN = (RequestState.OPEN,)

SEAT_REQUEST: Workflow[SeatRequest, Actor] = Workflow(
    Move(
        name="accept",
        label=N_("Accept"),
        sources=OPEN,
        target=RequestState.ACCEPTED,
        may=policy.answers_request,
    ),
    Move(
        name="decline",
        label=N_("Decline"),
        sources=OPEN,
        target=RequestState.DECLINED,
        may=policy.answers_request,
    ),
    Move(
        name="withdraw",
        label=N_("Take it back"),
        sources=OPEN,
        target=RequestState.WITHDRAWN,
        may=policy.withdraws_request,
    ),
    Move(
        name="lapse",
        label=N_("Close it"),
        sources=OPEN,
        target=RequestState.WITHDRAWN,
        may=policy.closes_request,
    ),
)
