"""The life of a version of the strategy, and of a consultation."""

from portal.core.wording import N_
from portal.core.workflow import Move, Workflow
from portal.governance.strategy import policy, rules
from portal.models import Actor, Consultation, ConsultationState as C, Strategy, StrategyState as S

STRATEGY: Workflow[Strategy, Actor] = Workflow(
    Move(name="propose", label=N_("Let it be read"), sources=(S.DRAFT,), target=S.PROPOSED,
         may=policy.writes_strategy),
    Move(name="take_back", label=N_("Take it back to write on"), sources=(S.PROPOSED,),
         target=S.DRAFT, may=policy.writes_strategy),
    Move(name="adopt", label=N_("Enter that it is adopted"), sources=(S.DRAFT, S.PROPOSED),
         target=S.ADOPTED, may=policy.writes_strategy),
    Move(name="replace", label=N_("Replace it"), sources=(S.ADOPTED,), target=S.REPLACED,
         may=policy.writes_strategy),
)  # fmt: skip

CONSULTATION: Workflow[Consultation, Actor] = Workflow(
    Move(name="publish", label=N_("Publish"), sources=(C.DRAFT,), target=C.PUBLISHED,
         may=policy.manages_consultation, unless=rules.is_incomplete),
    Move(name="call_back", label=N_("Take it back"), sources=(C.PUBLISHED,), target=C.DRAFT,
         may=policy.manages_consultation, unless=rules.has_opened),
    Move(name="answer", label=N_("Publish what became of it"), sources=(C.PUBLISHED,),
         target=C.ANSWERED, may=policy.manages_consultation, unless=rules.is_not_over),
)  # fmt: skip
