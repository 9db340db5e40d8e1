"""A call is assessed in stages: reviewers are asked, get applications, and score some of them."""

from datetime import datetime, timedelta

from sqlalchemy import select

from portal.demo.content import Entry, read, texts
from portal.demo.staff import PROGRAMME_MANAGER
from portal.demo.steps import Demo, one
from portal.extensions import db
from portal.models import CallStage, CommentRule, Review, Reviewer, StageKind
from portal.platform.invitees import InvitedPerson
from portal.programmes.queries import assignment as pools
from portal.programmes.queries.owed_reviews import REMINDERS
from portal.programmes.queries.stages import stages
from portal.programmes.rules.assignment import propose_assignment
from portal.programmes.service import (
    assignment,
    conflicts,
    reviewers,
    reviews,
    rubric,
    stages as stage_service,
)


def schedule(demo: Demo) -> None:
    """Add how the stages are planned and gone through."""
    script, at = read("reviews"), demo.calendar.at
    demo.add(at(script["planned"]), plan_stages, script)
    for place, entry in enumerate(script["reviewer"]):
        later = timedelta(minutes=9 * place)
        demo.add(at(script["invited"]) + later, invite_reviewer, script, entry)
        demo.add(at(script["accepted"]) + later * 7, accept_invitation, entry)
        for number in range(len(entry["reviews"])):
            read_at = at(script["shared_out"]) + timedelta(days=1 + 2 * number, minutes=41 * place)
            demo.add(read_at, write_review, entry, number)
    demo.add(at(script["shared_out"]), assign_reviews, script)
    due = at(script["stage"][0]["due"])
    for _name, before in REMINDERS:
        demo.add(due - before + timedelta(minutes=1), remind_reviewers, script)


def plan_stages(demo: Demo, script: Entry, *, now: datetime) -> None:
    """Plan the stages, and what is scored in the first."""
    actor, call = demo.actor(PROGRAMME_MANAGER, now=now), demo.calls[script["call"]]
    for entry in script["stage"]:
        stage = stage_service.StagePlan(
            kind=StageKind.of(entry["kind"]),
            **texts(entry, "name"),
            answer_on=demo.calendar.day(entry["answer"]),
            reviews_due_at=demo.calendar.at(entry["due"]) if "due" in entry else None,
            reviews_wanted=entry["reviews"],
        )
        stage_service.add_stage(call, stage, actor=actor, now=now)
    for entry in script["criterion"]:
        comment = CommentRule.of(entry["comment"])
        words = rubric.CriterionWords(**{**entry, "comment": comment})
        rubric.add_criterion(first_stage(demo, script), words, actor=actor, now=now)
        db.session.expire_all()


def first_stage(demo: Demo, script: Entry) -> CallStage:
    """Return the stage in which reviewers read."""
    return stages(demo.calls[script["call"]])[0]


def invite_reviewer(demo: Demo, script: Entry, entry: Entry, *, now: datetime) -> None:
    """Invite somebody as a reviewer."""
    person, actor = demo.person(entry["name"]), demo.actor(PROGRAMME_MANAGER, now=now)
    invitee = InvitedPerson(email=person.email)
    reviewers.invite_reviewer(first_stage(demo, script), invitee, actor=actor, now=now)


def reviewer_of(demo: Demo, entry: Entry) -> Reviewer:
    """Return somebody as a reviewer."""
    return one(Reviewer, person_id=demo.people[entry["name"]])


def accept_invitation(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let a reviewer accept the invitation."""
    commitment = reviewers.ReviewerCapacity(
        capacity=entry["offers"],
        trades=[demo.tags[key].id for key in entry["trades"]],
        ties=entry.get("ties", ()),
    )
    actor = demo.actor(entry["name"], now=now)
    reviewers.accept_invitation(reviewer_of(demo, entry), commitment, actor=actor, now=now)


def assign_reviews(demo: Demo, script: Entry, *, now: datetime) -> None:
    """Assign applications to reviewers as the portal proposes."""
    stage = first_stage(demo, script)
    pool = pools.pool(stage)
    fingerprint = assignment.fingerprint(propose_assignment(pool.readers, pool.needs))
    assignment.share_out(
        stage, seen=fingerprint, actor=demo.actor(PROGRAMME_MANAGER, now=now), now=now
    )


def remind_reviewers(demo: Demo, script: Entry, *, now: datetime) -> None:
    """Let the portal remind those who have not read everything."""
    for entry in script["reviewer"]:
        assignment.remind_reviewer(reviewer_of(demo, entry), now=now)


def write_review(demo: Demo, entry: Entry, number: int, *, now: datetime) -> None:
    """Read an application and hand a review in."""
    own_reviews = select(Review).where(Review.reviewer_id == reviewer_of(demo, entry).id)
    row = db.session.scalars(own_reviews.order_by(Review.id)).all()[number]
    actor = demo.actor(entry["name"], now=now)
    conflicts.declare_ties(row, None, actor=actor, now=now)
    db.session.flush()
    values, feedback = entry["reviews"][number]
    scores = {
        criterion.id: reviews.ScoreInput(value=value, comment=feedback if value in {1, 5} else "")
        for criterion, value in zip(row.stage.criteria, values, strict=True)
    }
    opinion = reviews.ReviewAnswers(scores=scores, feedback=feedback)
    reviews.fill_in(row, opinion, finished=True, version=row.version, actor=actor, now=now)
