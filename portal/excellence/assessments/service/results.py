"""What came of a visit: the points of the report, what it recommends, and the certificate."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from uuid import UUID

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.core.workflow import Step
from portal.excellence.assessments import policy
from portal.excellence.assessments.audit_actions import AssessmentAction
from portal.excellence.assessments.queries import assessments as queries
from portal.excellence.assessments.rules import Tally
from portal.excellence.assessments.workflow import ASSESSMENT
from portal.extensions import db
from portal.models import Actor, Assessment, AssessmentScore, AssessmentState
from portal.platform import audit, files
from portal.platform.audit import About
from portal.platform.files import Upload
from portal.platform.locks import lock
from portal.platform.versions import bump_version, require_version

NOT_PASSED = Sentence(N_("There is a certificate only for an assessment that was passed."))
BACKWARDS = Sentence(N_("Choose a day after the first."))
TOO_SHORT = Sentence(N_("Choose a day that is not before the certificate ends."))


@dataclass(frozen=True, kw_only=True)
class CertificateWords:
    """What a certificate is called, how long it holds, and where it is shown.

    It can be renewed until `renewable_to`, also after it has ended.
    """

    certificate_name: str
    certificate_from: date
    certificate_to: date
    renewable_to: date | None = None
    on_home: bool = False
    on_about: bool = False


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
    about = About(step=step)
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


def enter_certificate(
    assessment: Assessment,
    words: CertificateWords,
    upload: Upload | None,
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Enter a certificate: what it is called, how long it holds, where the public sees it."""
    if not policy.prepares(actor, assessment):
        raise NotAllowed
    lock(assessment)
    if assessment.state is not AssessmentState.PASSED:
        raise Refused(NOT_PASSED)
    require_version(
        assessment, version, theirs={name: getattr(assessment, name) for name in vars(words)}
    )
    if words.certificate_to <= words.certificate_from:
        raise Mistake("certificate_to", BACKWARDS)
    if words.renewable_to and words.renewable_to < words.certificate_to:
        raise Mistake("renewable_to", TOO_SHORT)
    for name, value in vars(words).items():
        setattr(assessment, name, value)
    if upload:
        before, owner = assessment.certificate, Assessment.__tablename__
        stored = files.keep(upload, owner_type=owner, owner_id=assessment.id, actor=actor)
        assessment.certificate = stored
        db.session.flush()
        if before:
            files.discard(before)
    audit.record(AssessmentAction.CERTIFIED, assessment, actor=actor, now=now)
