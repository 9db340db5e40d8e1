"""What reviewers see of applications, and staff of reviewers."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from uuid import UUID

from sqlalchemy import ColumnElement, and_, func, or_, select
from sqlalchemy.orm import aliased, joinedload, selectinload
from sqlalchemy.orm.interfaces import ORMOption

from portal.core.errors import Missing, require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    ApplicationState,
    Call,
    CallStage,
    ConflictKind,
    ConflictOfInterest,
    ConflictState,
    FormState,
    FormVersion,
    Person,
    PersonState,
    Question,
    ResultRow,
    Review,
    Reviewer,
    ReviewerState,
    ReviewerTie,
    ReviewScore,
    ReviewState,
    RubricCriterion,
    Section,
    StoredFile,
    Tag,
)
from portal.models.members.people import is_notified
from portal.programmes.queries.answers import files_in, sections_of_version
from portal.programmes.queries.programmes import select_accounts
from portal.programmes.rules.reviews import asks_for_ties, revision_to_read
from portal.programmes.rules.stages import PLANNED

#: So many stand on a reviewer's desk; nobody reads more in one stage.
MOST = 500
#: A reviewer's page shows so many stages, the latest, each with all its reviews.
MOST_STAGES = 50


def reviewer(id: UUID, *, actor: Actor) -> Reviewer:
    """Return somebody who was asked to read, with the stage. Raises Missing otherwise."""
    statement = Reviewer.visible_to(actor).where(Reviewer.id == id)
    return require_found(db.session.scalar(statement.options(*with_stage())))


def with_stage() -> Sequence[ORMOption]:
    """Return how a reviewer is loaded with the stage, its call and who they are."""
    call = joinedload(Reviewer.stage).joinedload(CallStage.call)
    return (call.joinedload(Call.contact), joinedload(Reviewer.person))


def reviewers(stage: CallStage) -> Sequence[Reviewer]:
    """Return everybody who was asked to read in a stage, by name."""
    statement = select(Reviewer).join(Reviewer.person).where(Reviewer.stage_id == stage.id)
    whole = statement.options(joinedload(Reviewer.person))
    return db.session.scalars(whole.order_by(Person.name_key, Reviewer.id).limit(MOST)).all()


def earlier_reviewers(stage: CallStage) -> Sequence[ResultRow]:
    """Return who read for the same programme before, since when, and if they are asked."""
    invited = select(Reviewer.person_id).where(
        Reviewer.stage_id == stage.id,
        Reviewer.state.in_((ReviewerState.INVITED, ReviewerState.READY)),
    )
    statement = (
        select(
            Person.id, Person.name, Person.email, Person.id.in_(invited).label("asked"),
            func.max(Reviewer.created_at).label("asked_at"),
        )
        .join(Reviewer, Reviewer.person_id == Person.id)
        .join(Reviewer.stage)
        .join(CallStage.call)
        .where(Call.programme_id == stage.call.programme_id, Reviewer.stage_id != stage.id)
        .where(Reviewer.state == ReviewerState.READY, *is_notified())
        .group_by(Person.id)
        .order_by(Person.name_key, Person.id)
    )  # fmt: skip
    return db.session.execute(statement.limit(MOST)).all()


def ties_named(reviewer: Reviewer) -> Sequence[str]:
    """Return the companies to which somebody said that they have ties."""
    statement = select(ReviewerTie.name).where(ReviewerTie.person_id == reviewer.person_id)
    return db.session.scalars(statement.order_by(ReviewerTie.id)).all()


def reviewer_of(stage: CallStage, person: Person) -> Reviewer | None:
    """Return what somebody is in a stage, if they were asked to read in it."""
    statement = select(Reviewer).where(
        Reviewer.stage_id == stage.id, Reviewer.person_id == person.id
    )
    return db.session.scalar(statement)


def progress(
    stage: CallStage, *, actor: Actor | None = None
) -> Mapping[tuple[UUID, ReviewState], int]:
    """Count the reviews of a stage by reviewer and state; open ones only while they are owed.

    What the `actor` may not see is left out: the numbers would tell who reads it.
    """
    statement = (
        select(Review.reviewer_id, Review.state, func.count())
        .join(Review.application)
        .where(Review.stage_id == stage.id, or_(Review.state != ReviewState.ASSIGNED, is_owed()))
        .group_by(Review.reviewer_id, Review.state)
    )
    if actor:
        visible = Review.visible_to(actor).where(Review.stage_id == stage.id)
        statement = statement.where(Review.id.in_(visible.with_only_columns(Review.id)))
    return {(id, state): number for id, state, number in db.session.execute(statement)}


def applicants_by_reviewer(stage: CallStage, *, actor: Actor) -> Mapping[UUID, Sequence[str]]:
    """Return whose applications each reviewer of a stage was given, as far as staff may know."""
    applicants: dict[UUID, list[str]] = defaultdict(list)
    statement = (
        Review.visible_to(actor)
        .where(Review.stage_id == stage.id, or_(Review.state == ReviewState.SUBMITTED, is_owed()))
        .with_only_columns(Review.reviewer_id, Application.applicant_name)
        .order_by(Application.applicant_key)
    )
    for reviewer_id, name in db.session.execute(statement):
        applicants[reviewer_id].append(name)
    return applicants


def own_reviewers(actor: Actor) -> Sequence[Reviewer]:
    """Return the stages in which somebody reads or was asked to."""
    goes_on = Reviewer.stage.has(CallStage.call.has(Call.state.in_(PLANNED)))
    is_asked = and_(Reviewer.state == ReviewerState.INVITED, goes_on)
    statement = select(Reviewer).where(
        Reviewer.person_id == actor.id, or_(Reviewer.state == ReviewerState.READY, is_asked)
    )
    return db.session.scalars(
        statement.options(*with_stage()).order_by(Reviewer.id.desc()).limit(MOST_STAGES)
    ).all()


def own_reviews(actor: Actor) -> Sequence[ResultRow]:
    """Return a reviewer's reviews in order of assignment, in the last stages that they read in.

    `open_tie` is false in a blind stage, where it would reveal the applicant. `number` is that of
    `number_of`.
    """
    earlier = aliased(Review)
    number = select(func.count()).where(
        earlier.reviewer_id == Review.reviewer_id, earlier.id <= Review.id
    )
    open_tie = select(ConflictOfInterest.id).where(
        ConflictOfInterest.application_id == Review.application_id,
        ConflictOfInterest.person_id == actor.id,
        ConflictOfInterest.state == ConflictState.OPEN,
    )
    begun = select(ReviewScore.id).where(ReviewScore.review_id == Review.id)
    own = select(Reviewer.id).where(actor.is_proven_as(Reviewer.person_id))
    ready = own.where(Reviewer.state == ReviewerState.READY)
    latest = ready.order_by(Reviewer.id.desc()).limit(MOST_STAGES)
    statement = (
        select(
            Review.id, Review.state, Review.reviewer_id, Application.applicant_name,
            CallStage.blind, begun.exists().label("begun"), is_changeable().label("changeable"),
            and_(~CallStage.blind, open_tie.exists()).label("open_tie"),
            number.correlate(Review).scalar_subquery().label("number"),
        )
        .join(Review.application)
        .join(Review.stage)
        .where(Review.reviewer_id.in_(latest), Review.state != ReviewState.VOID)
        .order_by(Review.id)
    )  # fmt: skip
    return db.session.execute(statement).all()


def is_changeable() -> ColumnElement[bool]:
    """Say whether the application of a review is still in the stage that the review is for."""
    return and_(
        Application.state == ApplicationState.IN_REVIEW, Application.stage_id == Review.stage_id
    )


def is_owed() -> ColumnElement[bool]:
    """Say whether a review is not handed in, and still can be."""
    return and_(Review.state == ReviewState.ASSIGNED, is_changeable())


def is_unscored() -> ColumnElement[bool]:
    """Say whether a review was handed in without a score, in a stage that has scores."""
    weighted = select(RubricCriterion.id).where(
        RubricCriterion.stage_id == Review.stage_id, RubricCriterion.weight > 0
    )
    has_scores = weighted.correlate(Review).exists()
    return and_(Review.state == ReviewState.SUBMITTED, Review.score.is_(None), has_scores)


def count_owed(reviewer: Reviewer) -> int:
    """Return how many reviews somebody has yet to hand in."""
    statement = select(func.count(Review.id)).join(Review.application)
    return db.session.scalar(statement.where(Review.reviewer_id == reviewer.id, is_owed())) or 0


def own_review(id: UUID, *, actor: Actor) -> Review:
    """Return an application that somebody reads, with what is scored. Raises Missing otherwise."""
    own = select(Reviewer.id).where(Reviewer.person_id == actor.id)
    statement = Review.visible_to(actor).where(Review.id == id, Review.reviewer_id.in_(own))
    statement = statement.where(Review.state != ReviewState.VOID)
    stage, application = joinedload(Review.stage), joinedload(Review.application)
    whole = (
        stage.joinedload(CallStage.call),
        stage.selectinload(CallStage.criteria),
        application.joinedload(Application.organisation),
        application.selectinload(Application.revisions),
        application.joinedload(Application.decisions),
        joinedload(Review.reviewer),
        joinedload(Review.revision),
        selectinload(Review.scores),
    )
    return require_found(db.session.scalars(statement.options(*whole)).unique().first())


def answers_shown(review: Review) -> Mapping[str, object]:
    """Return what a reviewer reads: section by section, without what is closed to blind ones."""
    sections = open_questions(review)
    visible = [question for _section, questions in sections for question in questions]
    revision = revision_to_read(review)
    return {
        "sections": [(section, questions) for section, questions in sections if questions],
        "values": revision.answers,
        "files": files_in(visible, revision.answers),
        "corrected_at": None if revision is review.revision else revision.submitted_at,
    }


def open_questions(review: Review) -> Sequence[tuple[Section, Sequence[Question]]]:
    """Return the questions that were asked and whose answers a reviewer sees, by section."""
    revision = revision_to_read(review)
    sections, keys = sections_of_version(revision.form_version_id), set(revision.answers)
    if review.stage.blind:
        keys &= keys_open_to_blind(review.stage.call_id)
    return [(each, [q for q in each.questions if q.key in keys]) for each in sections]


def keys_open_to_blind(call_id: UUID) -> set[str]:
    """Return which answers blind reviewers see: as each question was last published."""
    oldest_first = (
        select(Question.key, Question.for_blind_reviewers)
        .join(FormVersion)
        .where(FormVersion.call_id == call_id, FormVersion.state != FormState.DRAFT)
        .order_by(FormVersion.number)
    )
    ticks = {row.key: row.for_blind_reviewers for row in db.session.execute(oldest_first)}
    return {key for key, is_open in ticks.items() if is_open}


def file_of(id: UUID, key: str, *, actor: Actor) -> tuple[Review, Question, StoredFile]:
    """Return a file that somebody reads, and what it answers. Raises Missing otherwise."""
    review = own_review(id, actor=actor)
    if asks_for_ties(review, actor=actor):
        raise Missing
    questions = [q for _section, shown in open_questions(review) for q in shown if q.key == key]
    answers = revision_to_read(review).answers
    stored = require_found(next(iter(files_in(questions, answers).values()), None))
    return review, questions[0], stored


def other_reviews(review: Review, *, actor: Actor | None = None) -> Sequence[Review]:
    """Return what others gave, once one's own review is in and the stage shows it."""
    if actor and actor.is_own(review.application.organisation_id):
        return []
    if review.reviewer.state is not ReviewerState.READY:
        return []
    if review.state is not ReviewState.SUBMITTED or not review.stage.shows_other_scores:
        return []
    statement = select(Review).where(
        Review.application_id == review.application_id,
        Review.stage_id == review.stage_id,
        Review.state == ReviewState.SUBMITTED,
        Review.id != review.id,
    )
    return db.session.scalars(statement.order_by(Review.id)).all()


def unread_by(reviewer: Reviewer) -> Sequence[Review]:
    """Return what a reviewer was given and did not hand in."""
    statement = select(Review).where(
        Review.reviewer_id == reviewer.id, Review.state == ReviewState.ASSIGNED
    )
    return db.session.scalars(statement.options(joinedload(Review.application))).all()


def changeable_reviews(*which: ColumnElement[bool]) -> Sequence[Review]:
    """Return reviews that count and can still be changed, with their reviewers."""
    statement = (
        select(Review)
        .join(Review.application)
        .join(Review.reviewer)
        .where(Reviewer.state == ReviewerState.READY, Review.state != ReviewState.VOID)
        .where(is_changeable(), *which)
    )
    reviewer = joinedload(Review.reviewer)
    stage = reviewer.joinedload(Reviewer.stage)
    whole = reviewer.joinedload(Reviewer.person), stage.joinedload(CallStage.call)
    return db.session.scalars(statement.options(*whole).order_by(Review.id)).all()


def review_by(reviewer: Reviewer, application: Application) -> Review | None:
    """Return the review of an application by somebody, also one that does not count."""
    statement = select(Review).where(
        Review.reviewer_id == reviewer.id, Review.application_id == application.id
    )
    return db.session.scalar(statement)


def conflict(id: UUID, *, actor: Actor) -> ConflictOfInterest:
    """Return a possible conflict of interest. Raises Missing otherwise."""
    statement = ConflictOfInterest.visible_to(actor).where(ConflictOfInterest.id == id)
    whole = (
        joinedload(ConflictOfInterest.application).joinedload(Application.organisation),
        joinedload(ConflictOfInterest.person),
    )
    return require_found(db.session.scalar(statement.options(*whole)))


def conflict_between(person_id: UUID, application_id: UUID) -> ConflictOfInterest | None:
    """Return what is known to tie somebody to an application."""
    statement = select(ConflictOfInterest).where(
        ConflictOfInterest.person_id == person_id,
        ConflictOfInterest.application_id == application_id,
    )
    return db.session.scalar(statement)


def conflicts(stage: CallStage, *, actor: Actor) -> Sequence[ConflictOfInterest]:
    """Return the conflicts about a call's applications, those first that wait to be judged.

    Whose own company applies has one with each application: those stand behind the others.
    """
    statement = (
        ConflictOfInterest.visible_to(actor)
        .join(ConflictOfInterest.application)
        .where(Application.call_id == stage.call_id, actor.is_outside(Application.organisation_id))
        .options(joinedload(ConflictOfInterest.application), joinedload(ConflictOfInterest.person))
        .order_by(
            ConflictOfInterest.state != ConflictState.OPEN,
            ConflictOfInterest.kind == ConflictKind.COMPETITOR,
            ConflictOfInterest.id.desc(),
        )
    )
    return db.session.scalars(statement.limit(MOST)).all()


def reviews_of(person_id: UUID, application_id: UUID) -> Sequence[Review]:
    """Return what somebody reads or read of an application, in any stage, by any account."""
    accounts = select_accounts(person_id)
    statement = (
        select(Review)
        .join(Review.reviewer)
        .where(Reviewer.person_id.in_(accounts), Review.application_id == application_id)
        .options(joinedload(Review.application), joinedload(Review.reviewer))
    )
    return db.session.scalars(statement).all()


def trades() -> Sequence[Tag]:
    """Return the trades that organisations work in."""
    return db.session.scalars(select(Tag).order_by(Tag.key).limit(MOST)).all()


def number_of(review: Review) -> int:
    """Return the ordinal of a review among its reviewer's; it names a blind application."""
    statement = select(func.count()).where(
        Review.reviewer_id == review.reviewer_id, Review.id <= review.id
    )
    return db.session.scalar(statement) or 1


def reviewers_who_owe(call_id: UUID) -> Sequence[Reviewer]:
    """Return who has applications of a call still to read, each person once."""
    owed = select(Review.id).join(Review.application).where(Review.reviewer_id == Reviewer.id)
    statement = select(Reviewer).where(
        Reviewer.stage.has(call_id=call_id),
        Reviewer.state == ReviewerState.READY,
        owed.where(is_owed()).exists(),
    )
    reviewers = db.session.scalars(statement.options(*with_stage()).order_by(Reviewer.id))
    return list({each.person_id: each for each in reviewers}.values())


def any_reviewer(id: UUID) -> Reviewer:
    """Return a reviewer without a permission check, for jobs."""
    statement = select(Reviewer).where(Reviewer.id == id)
    return require_found(db.session.scalar(statement.options(*with_stage())))


def free_reviewers(application: Application) -> Sequence[Reviewer]:
    """Return those who read in the stage of an application and were not given it yet."""
    if application.state is not ApplicationState.IN_REVIEW:
        return []
    assigned = select(Review.reviewer_id).where(
        Review.application_id == application.id, Review.state != ReviewState.VOID
    )
    statement = (
        select(Reviewer)
        .join(Reviewer.person)
        .where(Reviewer.stage_id == application.stage_id, Reviewer.state == ReviewerState.READY)
        .where(Reviewer.id.not_in(assigned), Person.state == PersonState.ACTIVE)
        .options(joinedload(Reviewer.person))
    )
    return db.session.scalars(statement.order_by(Person.name_key, Reviewer.id).limit(MOST)).all()


def reviews_to(application: Application) -> Sequence[Review]:
    """Return every review of an application with what was given, stage by stage."""
    statement = select(Review).join(Review.stage).where(Review.application_id == application.id)
    whole = statement.options(
        joinedload(Review.stage),
        joinedload(Review.reviewer).joinedload(Reviewer.person),
        selectinload(Review.scores).joinedload(ReviewScore.criterion),
    )
    return db.session.scalars(whole.order_by(CallStage.position, Review.id)).all()


def any_review(id: UUID, *, actor: Actor) -> Review:
    """Return a review to those who assess the application. Raises Missing otherwise."""
    statement = Review.visible_to(actor).where(Review.id == id)
    whole = (joinedload(Review.application), joinedload(Review.reviewer))
    return require_found(db.session.scalar(statement.options(*whole)))
