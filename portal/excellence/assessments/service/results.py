"""What came of a visit: the points of the report, and whether they pass."""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from uuid import UUID

from portal.core.workflow import Step
from portal.excellence.assessments.audit_actions import AssessmentAction
from portal.excellence.assessments.queries import assessments as queries
from portal.excellence.assessments.rules import Tally
from portal.excellence.assessments.workflow import ASSESSMENT
from portal.extensions import db
from portal.models import Actor, Assessment, AssessmentScore
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.platform.versions import bump_version, require_version


def enter_result(
    assessment: Assessment,
    points: Mapping[UUID, int],
    missed: Collection[UUID],
    *,
    note: str = "",
    version: int | None,
    actor: Actor,
    now: datetime,
) -> Tally:
    """Enter the points of the report, by indicator, and say whether they pass."""
    lock(assessment)
    scores = queries.scores(assessment)
    require_version(assessment, version, theirs=result_values(assessment, scores))
    bump_version(assessment)
    for score in scores:
        score.final_points = points[score.indicator_id]
        score.minimum_missed = score.indicator_id in missed
    scale = assessment.indicator_set
    tally = Tally(
        points=sum(points[score.indicator_id] for score in scores),
        most=len(scores) * scale.most_points,
        pass_percent=scale.pass_percent,
        missed=[score.indicator.code for score in scores if score.minimum_missed],
    )
    step = decide_outcome(assessment, tally, actor=actor, now=now)
    assessment.points, assessment.report_note = tally.points, note
    about = AuditContext(step=step)
    audit.record(AssessmentAction.RESULT, assessment, actor=actor, now=now, about=about)
    return tally


def result_values(assessment: Assessment, scores: Sequence[AssessmentScore]) -> dict[str, object]:
    """Return what was entered of the report, by the names of the form's fields."""
    return {
        **{point_field(score): score.final_points for score in scores},
        "missed": [score.indicator_id for score in scores if score.minimum_missed],
        "note": assessment.report_note,
    }


def point_field(score: AssessmentScore) -> str:
    """Name the field for the points of an indicator."""
    return f"points_{score.indicator.position}"


def decide_outcome(assessment: Assessment, tally: Tally, *, actor: Actor, now: datetime) -> Step:
    """Count an assessment as passed or not."""
    with db.session.no_autoflush:  # nothing is flushed before the move is permitted
        move = "pass" if tally.passes else "fail"
        return ASSESSMENT.make(move, assessment, actor=actor, now=now)
