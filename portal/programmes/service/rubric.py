"""Editing the scoring criteria of a stage."""

from dataclasses import asdict, dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import delete
from uuid_utils.compat import uuid7

from portal.core.errors import Refused
from portal.extensions import db
from portal.models import Actor, CallStage, CommentRule, ReviewScore, RubricCriterion
from portal.platform.locks import lock
from portal.platform.versions import require_version
from portal.programmes.queries import stages as queries
from portal.programmes.rules import stages as rules
from portal.programmes.service import positions
from portal.programmes.service.stages import record_stage, require_planned


@dataclass(frozen=True, kw_only=True)
class CriterionWords:
    """What is scored, what a 1, a 3 and a 5 look like, and how much it counts."""

    label_en: str
    label_nb: str
    lowest_en: str = ""
    lowest_nb: str = ""
    middle_en: str = ""
    middle_nb: str = ""
    highest_en: str = ""
    highest_nb: str = ""
    weight: int = 1
    required: bool = True
    comment: CommentRule = CommentRule.NEVER
    shared: bool = False


def add_criterion(
    stage: CallStage, words: CriterionWords, *, key: UUID | None = None, actor: Actor, now: datetime
) -> RubricCriterion:
    """Add a scoring criterion to a stage, once for each key."""
    if key and (existing := db.session.get(RubricCriterion, key)):
        return existing
    require_unscored(stage)
    last = max((each.position for each in stage.criteria), default=0)
    criterion = RubricCriterion(id=key or uuid7(), stage=stage, position=last + 1, **asdict(words))
    db.session.add(criterion)
    record_stage(stage.call, stage, actor=actor, now=now)
    return criterion


def edit_criterion(
    criterion: RubricCriterion,
    words: CriterionWords,
    *,
    version: int,
    actor: Actor,
    now: datetime,
) -> None:
    """Reword a criterion; how much it counts stays once reviews were handed in."""
    theirs = {name: getattr(criterion, name) for name in asdict(words)}
    require_version(criterion, version, theirs=theirs)
    if words.weight != criterion.weight or words.required != criterion.required:
        require_unscored(criterion.stage)
    for name, value in asdict(words).items():
        setattr(criterion, name, value)
    record_stage(criterion.stage.call, criterion.stage, actor=actor, now=now)


def remove_criterion(criterion: RubricCriterion, *, actor: Actor, now: datetime) -> None:
    """Remove a scoring criterion, also from reviews that are begun."""
    require_unscored(criterion.stage)
    record_stage(criterion.stage.call, criterion.stage, actor=actor, now=now)
    db.session.execute(delete(ReviewScore).where(ReviewScore.criterion_id == criterion.id))
    db.session.delete(criterion)


def move_criterion(criterion: RubricCriterion, *, up: bool, actor: Actor, now: datetime) -> None:
    """Put a criterion one place earlier or later."""
    require_planned(criterion.stage.call)
    positions.shift_row(list(criterion.stage.criteria), criterion, up=up)
    record_stage(criterion.stage.call, criterion.stage, actor=actor, now=now)


def require_unscored(stage: CallStage) -> None:
    """Lock a stage, and require that nobody handed a review in by its criteria."""
    lock(stage)
    require_planned(stage.call)
    if reason := rules.already_scored(reviews=queries.has_reviews(stage)):
        raise Refused(reason)
