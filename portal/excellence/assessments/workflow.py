"""The life of an assessment."""

from portal.core.wording import N_
from portal.core.workflow import Move, Workflow
from portal.excellence.assessments import policy, rules
from portal.models import Actor, Assessment, AssessmentState as S

#: A result that was entered wrongly is entered again.
REPORTED = (S.FROZEN, S.PASSED, S.FAILED)

ASSESSMENT: Workflow[Assessment, Actor] = Workflow(
    Move(name="freeze", label=N_("Freeze the evidence"), sources=(S.PREPARING,), target=S.FROZEN,
         may=policy.prepares_assessment, unless=rules.not_freezable),
    Move(name="reopen", label=N_("Open the evidence again"), sources=(S.FROZEN,),
         target=S.PREPARING, may=policy.prepares_assessment, unless=rules.not_reopenable),
    Move(name="pass", label=N_("Passed"), sources=REPORTED, target=S.PASSED,
         may=policy.prepares_assessment, unless=rules.not_over),
    Move(name="fail", label=N_("Not passed"), sources=REPORTED, target=S.FAILED,
         may=policy.prepares_assessment, unless=rules.not_over),
    Move(name="give_up", label=N_("Give it up"), sources=(S.PREPARING, S.FROZEN),
         target=S.GIVEN_UP, may=policy.prepares_assessment),
)  # fmt: skip
