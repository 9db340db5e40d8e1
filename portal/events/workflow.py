"""The lives of events and of delegates."""

from portal.core.wording import N_
from portal.core.workflow import Move, Workflow
from portal.events import policy, rules
from portal.models import ACTIVE_STATES, Actor, Delegate, DelegateState as D, Event, EventState as E

EVENT: Workflow[Event, Actor] = Workflow(
    Move(name="publish", label=N_("Publish event"), sources=(E.DRAFT,), target=E.PUBLISHED,
         may=policy.manages_event, unless=rules.not_ready),
    Move(name="unpublish", label=N_("Unpublish"), sources=(E.PUBLISHED,),
         target=E.DRAFT, may=policy.manages_event, unless=rules.why_over),
    Move(name="cancel", label=N_("Cancel event"), sources=(E.PUBLISHED,), target=E.CANCELLED,
         may=policy.manages_event, unless=rules.why_over),
)  # fmt: skip

DELEGATE: Workflow[Delegate, Actor] = Workflow(
    Move(name="approve", label=N_("Approve"), sources=(D.REQUESTED,), target=D.CONFIRMED,
         may=policy.manages_delegate, unless=rules.too_late),
    Move(name="wait", label=N_("Approve, on the waiting list"), sources=(D.REQUESTED,),
         target=D.WAITLISTED, may=policy.manages_delegate, unless=rules.too_late),
    Move(name="reject", label=N_("Do not approve"), sources=(D.REQUESTED,), target=D.REJECTED,
         may=policy.manages_delegate),
    Move(name="promote", label=N_("Offer the free place"), sources=(D.WAITLISTED,),
         target=D.OFFERED, may=policy.portal_or_staff, unless=rules.too_late),
    Move(name="accept", label=N_("Accept the place"), sources=(D.OFFERED,), target=D.CONFIRMED,
         may=policy.answers_for_delegate, unless=rules.why_unacceptable),
    Move(name="decline", label=N_("Decline the place"), sources=(D.OFFERED,), target=D.WITHDRAWN,
         may=policy.answers_for_delegate),
    Move(name="expire", label=N_("Let the offer expire"), sources=(D.OFFERED,), target=D.EXPIRED,
         may=policy.is_the_portal, unless=rules.not_expired),
    Move(name="withdraw", label=N_("Withdraw the registration"), sources=ACTIVE_STATES,
         target=D.WITHDRAWN, may=policy.answers_for_delegate, unless=rules.too_late),
    Move(name="cancel", label=N_("Cancel the registration"), sources=ACTIVE_STATES,
         target=D.CANCELLED, may=policy.manages_delegate),
)  # fmt: skip
