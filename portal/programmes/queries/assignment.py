"""The input of the reviewer assignment: reviewers, needs and ties."""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from uuid import UUID

from sqlalchemy import CompoundSelect, Select, and_, func, literal, null, or_, select, union_all
from sqlalchemy.orm import aliased, joinedload, selectinload

from portal.core.alphabet import organisation_key
from portal.extensions import db
from portal.models import (
    Affiliation,
    AnySelect,
    Application,
    ApplicationRevision,
    ApplicationState,
    CallStage,
    ConflictKind,
    ConflictOfInterest,
    ConflictState,
    EmailAddress,
    Mentor,
    Mentoring,
    Organisation,
    OrganisationDomain,
    Participation,
    Person,
    PersonState,
    Review,
    Reviewer,
    ReviewerState,
    ReviewerTie,
    ReviewState,
    organisation_tag,
)
from portal.platform.auth.roles import WAITS_AFTER_MERGE
from portal.programmes.queries.reviews import is_owed, is_unscored
from portal.programmes.rules.assignment import LEFT, Reader, ReviewsNeeded, less_given_from_trade

#: Marks a tie that is already stored, as a conflict or a review.
RECORDED = "told"
#: So many applications are planned for at once; the next plan goes on.
MOST = 2000
#: The shortest prefix by which two company names count as alike.
SHORTEST_PREFIX = 4
#: What somebody did with an account that was merged since, they did.
KEPT_ACCOUNT = func.coalesce(Person.merged_into_id, Person.id)
Author = aliased(Reviewer)


@dataclass(frozen=True)
class DetectedTie:
    """A tie between a reviewer and an applicant. No kind means that it is already stored."""

    application_id: UUID
    reviewer_id: UUID
    person_id: UUID
    kind: ConflictKind | None


@dataclass(frozen=True, kw_only=True)
class Pool:
    """Those who read in a stage, the applications that lack reviews, and the ties between them.

    `left` are the reviews that were left unread, by application and reviewer: they can come back.
    `application_ids` are those that have or lack a review.
    """

    readers: Sequence[Reader]
    needs: Sequence[ReviewsNeeded]
    ties: Sequence[DetectedTie]
    left: Mapping[tuple[UUID, UUID], UUID] = field(default_factory=dict)
    application_ids: Collection[UUID] = ()

    def is_among(self, visible_ids: Collection[UUID]) -> bool:
        """Tell whether the readers' numbers count only applications that somebody may see."""
        return all(id in visible_ids for id in self.application_ids)


def pool(stage: CallStage) -> Pool:
    """Return the input of the assignment for a stage. Who cannot sign in reads nothing more."""
    reviews = db.session.execute(select_reviews(stage)).all()
    counted = [row for row in reviews if row.counts]
    ties = detect_ties(stage)
    barred: dict[UUID, set[UUID]] = defaultdict(set)
    for application_id, reviewer_id in [
        *((row.application_id, row.reviewer_id) for row in reviews if not row.was_left),
        *((tie.application_id, tie.reviewer_id) for tie in ties),
    ]:
        barred[application_id].add(reviewer_id)
    ready = readers(stage, Counter(row.reviewer_id for row in counted))
    assignments = [(row.application_id, row.reviewer_id) for row in counted if not row.unscored]
    lacking = needs(
        stage, Counter(application_id for application_id, _reviewer in assignments), barred
    )
    return Pool(
        readers=ready,
        needs=less_given_from_trade(lacking, ready, assignments),
        ties=ties,
        left={(row.application_id, row.reviewer_id): row.id for row in reviews if row.was_left},
        application_ids={row.application_id for row in counted} | {each.id for each in lacking},
    )


def select_reviews(stage: CallStage) -> Select[UUID, UUID, UUID, bool, bool, bool]:
    """Select the reviews of a stage: whether each counts, was left unread, or gave no score."""
    unscored = is_unscored().label("unscored")
    will_come = and_(is_owed(), Person.state == PersonState.ACTIVE)
    counts = or_(Review.state == ReviewState.SUBMITTED, will_come).label("counts")
    was_left = (Review.void_reason == LEFT).label("was_left")
    return (
        select(Review.id, Review.application_id, Review.reviewer_id, counts, was_left, unscored)
        .join(Review.application)
        .join(Review.reviewer)
        .join(Reviewer.person)
        .where(Review.stage_id == stage.id)
    )


def readers(stage: CallStage, review_counts: Mapping[UUID, int]) -> Sequence[Reader]:
    """Return those who read in a stage, with what they offered and have."""
    statement = select(Reviewer).where(
        Reviewer.stage_id == stage.id,
        Reviewer.state == ReviewerState.READY,
        Reviewer.person.has(Person.state == PersonState.ACTIVE),
    )
    whole = statement.options(selectinload(Reviewer.trades), joinedload(Reviewer.person))
    rows = db.session.scalars(whole.order_by(Reviewer.id))
    return [
        Reader(
            id=row.id,
            name=row.person.name,
            offered=row.capacity,
            assigned=review_counts[row.id],
            trades=frozenset(tag.id for tag in row.trades),
        )
        for row in rows
    ]


def needs(
    stage: CallStage, reviewed: Mapping[UUID, int], barred: Mapping[UUID, set[UUID]]
) -> Sequence[ReviewsNeeded]:
    """Return the applications of a stage that lack reviews, the oldest first."""
    statement = select(Application.id, Application.organisation_id).where(
        Application.stage_id == stage.id, Application.state == ApplicationState.IN_REVIEW
    )
    rows = db.session.execute(statement.order_by(Application.id)).all()
    lacking = [row for row in rows if reviewed[row.id] < stage.reviews_wanted][:MOST]
    trades = trades_of({row.organisation_id for row in lacking})
    return [
        ReviewsNeeded(
            id=row.id,
            wanted=stage.reviews_wanted - reviewed[row.id],
            from_trade=stage.reviews_from_trade,
            trades=frozenset(trades[row.organisation_id]),
            barred=frozenset(barred[row.id]),
        )
        for row in lacking
    ]


def trades_of(organisation_ids: Collection[UUID]) -> Mapping[UUID, set[UUID]]:
    """Return the trades of organisations."""
    tags: dict[UUID, set[UUID]] = defaultdict(set)
    statement = select(organisation_tag.c.organisation_id, organisation_tag.c.tag_id)
    among = statement.where(organisation_tag.c.organisation_id.in_(organisation_ids))
    for organisation_id, tag_id in db.session.execute(among):
        tags[organisation_id].add(tag_id)
    return tags


def select_barred_pairs(stage: CallStage) -> Select[UUID, UUID, UUID, str]:
    """Select who may not read which application: for a conflict, or until staff have judged it."""
    return (
        select(
            ConflictOfInterest.application_id, Reviewer.id, Reviewer.person_id, literal(RECORDED)
        )
        .join(Reviewer, Reviewer.person_id == ConflictOfInterest.person_id)
        .join(ConflictOfInterest.application)
        .where(Reviewer.stage_id == stage.id, Application.stage_id == stage.id)
        .where(ConflictOfInterest.state != ConflictState.CLEARED)
    )


def select_reviewed_before_merge(stage: CallStage) -> Select[UUID, UUID, UUID, str]:
    """Select who handed in a review of which application with an account that was merged since."""
    return (
        select(Review.application_id, Reviewer.id, Reviewer.person_id, literal(RECORDED))
        .join(Author, Author.id == Review.reviewer_id)
        .join(Person, Person.id == Author.person_id)
        .join(Reviewer, Reviewer.person_id == Person.merged_into_id)
        .where(Author.stage_id == stage.id, Reviewer.stage_id == stage.id)
        .where(Review.state == ReviewState.SUBMITTED)
    )


def has_reviewed_before_merge(reviewer: Reviewer, application: Application) -> bool:
    """Tell whether a review by this reviewer would be the same person's second."""
    pair = Reviewer.id == reviewer.id, Review.application_id == application.id
    return db.session.scalar(select_reviewed_before_merge(reviewer.stage).where(*pair)) is not None


def select_ties(stage: CallStage) -> CompoundSelect[*tuple[Any, ...]]:
    """Select what ties reviewers to applicants; names that we do not know have no application.

    That is their own company now or earlier, one with their domain of e-mail, one that they follow
    or followed as a mentor, or one they named; and all, where their own company applies, too.
    """
    worked = and_(
        Affiliation.person_id == Reviewer.person_id,
        Affiliation.organisation_id == Application.organisation_id,
    )
    theirs = OrganisationDomain.organisation_id == Application.organisation_id
    writes_from = and_(
        EmailAddress.person_id == Reviewer.person_id,
        EmailAddress.domain == OrganisationDomain.domain,
    )
    is_declared = and_(
        ReviewerTie.person_id == Reviewer.person_id,
        ReviewerTie.organisation_id == Application.organisation_id,
    )
    employed, mentors, other = (
        each.value for each in (ConflictKind.EMPLOYMENT, ConflictKind.BUSINESS, ConflictKind.OTHER)
    )
    competes = Reviewer.id.in_(select_competitors(stage))
    return union_all(
        pairs(stage, ConflictKind.COMPETITOR.value).where(competes),
        pairs(stage, other).join(ReviewerTie, is_declared),
        pairs(stage, mentors)
        .join(Participation, Participation.organisation_id == Application.organisation_id)
        .join(Mentoring, Mentoring.participation_id == Participation.id)
        .join(Mentoring.mentor)
        .join(Mentor.person)
        .where(Reviewer.person_id == KEPT_ACCOUNT),
        pairs(stage, employed).join(OrganisationDomain, theirs).join(EmailAddress, writes_from),
        pairs(stage, employed).join(Affiliation, worked),
        select_barred_pairs(stage),
        select_reviewed_before_merge(stage),
        select_unknown_ties(stage),
    )


def detect_ties(stage: CallStage) -> Sequence[DetectedTie]:
    """Find what ties reviewers to applicants, each pair once."""
    ties: dict[tuple[UUID, UUID], tuple[UUID, str]] = {}
    tie_names: dict[UUID, list[str]] = defaultdict(list)
    for application_id, reviewer_id, person_id, kind in db.session.execute(select_ties(stage)):
        if application_id is None:
            tie_names[reviewer_id].append(kind)
        else:
            ties[application_id, reviewer_id] = person_id, kind
    alike = alike_ties(stage, tie_names)
    return [
        *(tie for tie in alike if (tie.application_id, tie.reviewer_id) not in ties),
        *(
            DetectedTie(*pair, person_id, None if kind == RECORDED else ConflictKind.of(kind))
            for pair, (person_id, kind) in ties.items()
        ),
    ]


def select_unknown_ties(stage: CallStage) -> AnySelect:
    """Select the companies that readers of a stage named and we did not find: of no application."""
    return (
        select(null(), Reviewer.id, Reviewer.person_id, ReviewerTie.name)
        .join(ReviewerTie, ReviewerTie.person_id == Reviewer.person_id)
        .where(Reviewer.stage_id == stage.id, ReviewerTie.organisation_id.is_(None))
    )


def unknown_ties(stage: CallStage) -> Mapping[UUID, Sequence[str]]:
    """Return the companies that each reader of a stage named and we did not find."""
    tie_names: dict[UUID, list[str]] = defaultdict(list)
    statement = select_unknown_ties(stage).order_by(ReviewerTie.id)
    for _none, reviewer_id, _person, name in db.session.execute(statement):
        tie_names[reviewer_id].append(name)
    return tie_names


def alike_ties(stage: CallStage, tie_names: Mapping[UUID, Sequence[str]]) -> Sequence[DetectedTie]:
    """Return the applicants that are called much like what a reader named, for staff to judge.

    It may be written in another way, before the company was here, or as a name that several have.
    """
    if not tie_names:
        return []
    statement = pairs(stage, ConflictKind.OTHER.value).where(Reviewer.id.in_(tie_names))
    legal_key = select(Organisation.legal_key).where(Organisation.id == Application.organisation_id)
    return [
        DetectedTie(application_id, reviewer_id, person_id, ConflictKind.OTHER)
        for application_id, reviewer_id, person_id, _kind, applicant, legal in db.session.execute(
            statement.add_columns(Application.applicant_name, legal_key.scalar_subquery())
        )
        if any(
            is_alike(name, applicant) or organisation_key(name) == legal
            for name in tie_names[reviewer_id]
        )
    ]


def is_alike(name: str, other: str) -> bool:
    """Tell whether one name begins with the other, unless that is too short to say much.

    The first may also be a phrase, or a line of a list, with the other in it: “Chair of Alfa AS”.
    """
    named, key = organisation_key(name), organisation_key(other)
    short, long = sorted((named, key), key=len)
    is_within = f" {key} " in f" {named.replace(',', ' ')} "
    return short == long or (
        len(short) >= SHORTEST_PREFIX and (long.startswith(short) or is_within)
    )


def tie_between(reviewer: Reviewer, application: Application) -> DetectedTie | None:
    """Return what ties a reviewer to an applicant, if anything does that staff did not clear."""
    pair = application.id, reviewer.id
    ties = detect_ties(reviewer.stage)
    return next((tie for tie in ties if (tie.application_id, tie.reviewer_id) == pair), None)


def cleared_conflicts(
    person_id: UUID, organisation_ids: Collection[UUID]
) -> Sequence[ConflictOfInterest]:
    """Return what staff cleared between somebody and some applicants that are still assessed."""
    assessed = Application.state.in_((ApplicationState.SUBMITTED, ApplicationState.IN_REVIEW))
    statement = (
        select(ConflictOfInterest)
        .filter_by(person_id=person_id, state=ConflictState.CLEARED)
        .join(ConflictOfInterest.application)
        .where(assessed, Application.organisation_id.in_(organisation_ids))
    )
    return db.session.scalars(statement.order_by(ConflictOfInterest.id)).all()


def select_competitors(stage: CallStage) -> CompoundSelect[UUID]:
    """Select the reviewers of a stage whose own company applies to its call, or did."""
    gone = ApplicationState.WITHDRAWN, ApplicationState.LAPSED
    applying = select(Application.organisation_id).where(
        Application.call_id == stage.call_id, Application.state.not_in(gone)
    )
    readers = select(Reviewer.id).where(Reviewer.stage_id == stage.id)
    belongs = Affiliation.ends_at.is_(None) | WAITS_AFTER_MERGE
    works = and_(Affiliation.person_id == Reviewer.person_id, belongs)
    same_domain = OrganisationDomain.domain == EmailAddress.domain
    return union_all(
        readers.join(Affiliation, works).where(Affiliation.organisation_id.in_(applying)),
        readers.join(EmailAddress, EmailAddress.person_id == Reviewer.person_id)
        .join(OrganisationDomain, same_domain)
        .where(OrganisationDomain.organisation_id.in_(applying)),
    )


def pairs(stage: CallStage, kind: str) -> Select[UUID, UUID, UUID, str]:
    """Select each pair of application and reviewer in a stage that has no stored conflict."""
    recorded = select(ConflictOfInterest.id).where(
        ConflictOfInterest.application_id == Application.id,
        ConflictOfInterest.person_id == Reviewer.person_id,
    )
    return (
        select(Application.id, Reviewer.id, Reviewer.person_id, literal(kind))
        .join(Reviewer, Reviewer.stage_id == Application.stage_id)
        .where(Application.stage_id == stage.id, ~recorded.exists())
    )


def newest_revision_ids(application_ids: Collection[UUID]) -> Mapping[UUID, UUID]:
    """Return the id of what was sent last of each application."""
    statement = select(ApplicationRevision.application_id, ApplicationRevision.id).where(
        ApplicationRevision.application_id.in_(application_ids)
    )
    rows = db.session.execute(statement.order_by(ApplicationRevision.number))
    return {application_id: id for application_id, id in rows}
