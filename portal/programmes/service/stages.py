"""How staff plan the stages of a call."""

from dataclasses import asdict, dataclass
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import delete, select
from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Call,
    CallStage,
    InterviewTime,
    Reminder,
    Reviewer,
    ReviewerState,
    StageKind,
)
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.platform.versions import require_version
from portal.programmes.audit_actions import ProgrammeAction
from portal.programmes.queries import stages as queries
from portal.programmes.queries.owed_reviews import REMINDERS
from portal.programmes.queries.reviews import reviewers
from portal.programmes.rules import stages as rules
from portal.programmes.service import positions
from portal.programmes.service.deadlines import announcing_later_answers

TOO_MANY_FROM_TRADE = Sentence(N_("Write at most as many as there are reviews."))
BLIND_STAYS = Sentence(N_("Reviews were handed in, so this cannot be changed any more."))
ADVANCED_TO = Sentence(
    N_("A prepared decision sends an application on to this stage. Take the decision back first.")
)
STILL_ASKED = Sentence(N_("People are asked to read in this stage. Release them first."))


@dataclass(frozen=True, kw_only=True)
class StagePlan:
    """What happens in a stage, until when, and who reads in it."""

    kind: StageKind
    name_en: str
    name_nb: str
    answer_on: date | None = None
    reviews_due_at: datetime | None = None
    reviews_wanted: int = 2
    reviews_from_trade: int = 0
    blind: bool = False
    shows_other_scores: bool = True


def add_stage(
    call: Call, plan: StagePlan, *, key: UUID | None = None, actor: Actor, now: datetime
) -> CallStage:
    """Plan a stage more, after the others, once for each key."""
    require_planned(call)
    if key and (existing := db.session.get(CallStage, key)):
        return existing
    require_sensible(plan)
    others = queries.stages(call)
    if not others and (
        reason := rules.assessed_without_stages(
            applications=queries.is_assessed_without_stages(call)
        )
    ):
        raise Refused(reason)
    last = max((each.position for each in others), default=0)
    stage = CallStage(id=key or uuid7(), call_id=call.id, position=last + 1, **asdict(plan))
    db.session.add(stage)
    record_stage(call, stage, actor=actor, now=now)
    return stage


def edit_stage(
    stage: CallStage, plan: StagePlan, *, version: int, actor: Actor, now: datetime
) -> None:
    """Change what happens in a stage."""
    lock(stage)
    require_version(stage, version, theirs={name: getattr(stage, name) for name in asdict(plan)})
    require_planned(stage.call)
    require_sensible(plan)
    if plan.blind != stage.blind and queries.has_reviews(stage):
        raise Mistake("blind", BLIND_STAYS)
    if plan.reviews_due_at != stage.reviews_due_at:
        remind_anew(stage, plan.reviews_due_at, now=now)
    with announcing_later_answers(stage.call, now=now):
        for name, value in asdict(plan).items():
            setattr(stage, name, value)
    record_stage(stage.call, stage, actor=actor, now=now)


def remind_anew(stage: CallStage, due_at: datetime | None, *, now: datetime) -> None:
    """Let the reminders to reviewers go out again whose time is yet to come."""
    to_come = [name for name, before in REMINDERS if due_at and now < due_at - before]
    theirs = Reminder.subject_id.in_(select(Reviewer.id).where(Reviewer.stage_id == stage.id))
    db.session.execute(delete(Reminder).where(theirs, Reminder.rule.in_(to_come)))


def require_sensible(plan: StagePlan) -> None:
    """Require that no more reviews come from the applicant's trade than there are."""
    if plan.reviews_from_trade > plan.reviews_wanted:
        raise Mistake("reviews_from_trade", TOO_MANY_FROM_TRADE)


def remove_stage(stage: CallStage, *, actor: Actor, now: datetime) -> None:
    """Drop a stage that no application has reached, with its criteria and its times for talks."""
    require_planned(stage.call)
    require_unreached(stage)
    stage_reviewers = reviewers(stage)
    if any(each.state in {ReviewerState.INVITED, ReviewerState.READY} for each in stage_reviewers):
        raise Refused(STILL_ASKED)
    for row in (*stage.criteria, *stage_reviewers):
        db.session.delete(row)
    db.session.execute(delete(InterviewTime).where(InterviewTime.stage_id == stage.id))
    record_stage(stage.call, stage, actor=actor, now=now)
    db.session.flush()
    db.session.delete(stage)


def move_stage(stage: CallStage, *, up: bool, actor: Actor, now: datetime) -> None:
    """Put a stage one place earlier or later; none that applications reached changes its place."""
    require_planned(stage.call)
    lock(stage)
    rows = list(queries.stages(stage.call))
    place = rows.index(stage)
    for each in rows[max(place - 1, 0) : place + 1] if up else rows[place : place + 2]:
        require_unreached(each)
    positions.shift_row(rows, stage, up=up)
    record_stage(stage.call, stage, actor=actor, now=now)


def require_planned(call: Call) -> None:
    """Require that the call is not over."""
    if reason := rules.not_planned(call):
        raise Refused(reason)


def require_unreached(stage: CallStage) -> None:
    """Require that no application reached a stage, or is about to."""
    if reason := rules.already_reached(applications=queries.has_applications(stage)):
        raise Refused(reason)
    if queries.is_advanced_to(stage):
        raise Refused(ADVANCED_TO)


def record_stage(call: Call, stage: CallStage, *, actor: Actor, now: datetime) -> None:
    """Record in the call's timeline that a stage was changed."""
    about = AuditContext(details=audit.in_both("part", Bilingual.of(stage, "name")))
    audit.record(ProgrammeAction.STAGE_CHANGED, call, actor=actor, now=now, about=about)
