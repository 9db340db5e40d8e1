"""Interests in a merge of accounts: what kept either from judging something keeps the person."""

from datetime import datetime

from sqlalchemy import ColumnElement, Select, and_, delete, exists, or_, select
from sqlalchemy.orm import aliased

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Affiliation,
    Application,
    ApplicationState,
    Ballot,
    BallotOption,
    BallotState,
    BodySeat,
    ConflictOfInterest,
    ConflictState,
    Person,
    Recusal,
    Review,
    Reviewer,
    ReviewState,
    WrittenAnswer,
    WrittenChoice,
    WrittenProcedure,
    WrittenState,
)
from portal.platform.auth.roles import WAITS_AFTER_MERGE

REVIEWS = Sentence(
    N_("One of the two reviews an application that the other has reviewed too, or has a tie to."
       " Have the programme team take that review away first.")
)  # fmt: skip
STANDS = Sentence(
    N_("The account that would go stands for election. Wait until the result is certified, or keep"
       " that account instead.")
)  # fmt: skip
BOTH_STAND = Sentence(N_("Both accounts stand for election. Wait until the result is certified."))
STEPPED_OUT = Sentence(
    N_("The account that would go has stepped out of a proposal in writing. Wait until the answers"
       " are counted.")
)  # fmt: skip
AWAITS_COUNT = Sentence(
    N_("The account that would go had a vote on a proposal in writing that has closed. Wait until"
       " the answers are counted.")
)  # fmt: skip
MILDEST_FIRST = (ConflictState.CLEARED, ConflictState.OPEN, ConflictState.UPHELD)


def check_interests(survivor: Person, duplicate: Person) -> None:
    """Refuse a merge after which somebody would judge twice, or in their own cause."""
    own = select_reviews(survivor).where(Review.state != ReviewState.VOID)
    # What the account that goes has not handed in will never count.
    handed_in = select_reviews(duplicate).where(Review.state == ReviewState.SUBMITTED)
    twice = Application.id.in_(handed_in.with_only_columns(Review.application_id).correlate(None))
    stands = select_candidacies(duplicate)
    left = select_open_answers(duplicate).where(WrittenAnswer.choice == WrittenChoice.STEPPED_OUT)
    for rows, reason in (
        (own.where(or_(twice, is_tied(duplicate))), REVIEWS),
        (handed_in.where(is_tied(survivor)), REVIEWS),
        (stands.where(select_candidacies(survivor).correlate(None).exists()), BOTH_STAND),
        (stands, STANDS),
        (left, STEPPED_OUT),
    ):
        if db.session.scalar(select(rows.exists())):
            raise Refused(reason)


def require_counted(duplicate: Person, *, now: datetime) -> None:
    """Refuse a merge that could take a voter from a proposal between its close and its count."""
    closes_at = WrittenProcedure.closes_at
    waiting = (
        select(BodySeat.id)
        .join(WrittenProcedure, WrittenProcedure.body_id == BodySeat.body_id)
        .where(WrittenProcedure.state == WrittenState.OPEN, closes_at <= now)
        .where(BodySeat.person_id == duplicate.id, BodySeat.votes)
        .where(BodySeat.starts_at < closes_at)
        .where(or_(BodySeat.ends_at.is_(None), BodySeat.ends_at >= closes_at))
    )
    if db.session.scalar(waiting.limit(1)):
        raise Refused(AWAITS_COUNT)


def select_candidacies(person: Person) -> Select[BallotOption]:
    """Select where somebody stands in an election that is not settled."""
    is_settled = Ballot.state.in_((BallotState.CERTIFIED, BallotState.CANCELLED))
    options = select(BallotOption).join(BallotOption.ballot)
    return options.where(BallotOption.person_id == person.id, ~is_settled)


def select_reviews(person: Person) -> Select[Review]:
    """Select somebody's reviews in the stages in which applications are assessed just now."""
    return (
        select(Review)
        .join(Review.reviewer)
        .join(Review.application)
        .where(Reviewer.person_id == person.id, Review.stage_id == Application.stage_id)
        .where(Application.state == ApplicationState.IN_REVIEW)
    )


def is_tied(person: Person) -> ColumnElement[bool]:
    """Return what is true of an application of somebody's own, or with a conflict of theirs."""
    belongs = exists().where(
        Affiliation.person_id == person.id,
        Affiliation.organisation_id == Application.organisation_id,
        Affiliation.ends_at.is_(None) | WAITS_AFTER_MERGE,
    )
    has_conflict = exists().where(
        ConflictOfInterest.person_id == person.id,
        ConflictOfInterest.application_id == Application.id,
        ConflictOfInterest.state != ConflictState.CLEARED,
    )
    return or_(belongs, has_conflict)


def select_open_answers(person: Person) -> Select[WrittenAnswer]:
    """Select what somebody answered to proposals in writing that are not counted yet."""
    return (
        select(WrittenAnswer)
        .join(WrittenAnswer.seat)
        .join(WrittenAnswer.procedure)
        .where(BodySeat.person_id == person.id, WrittenProcedure.state == WrittenState.OPEN)
    )


def unite_interests(survivor: Person, duplicate: Person) -> None:
    """Leave one recusal where both have one; of two conflicts the stricter counts."""
    items = select(Recusal.item_id).filter_by(person_id=survivor.id)
    twice = (Recusal.person_id == duplicate.id, Recusal.item_id.in_(items))
    db.session.execute(delete(Recusal).where(*twice))
    twin = aliased(ConflictOfInterest)
    same = and_(
        twin.application_id == ConflictOfInterest.application_id, twin.person_id == duplicate.id
    )
    pairs = select(ConflictOfInterest, twin).join(twin, same)
    for own, other in db.session.execute(
        pairs.where(ConflictOfInterest.person_id == survivor.id)
    ).all():
        if MILDEST_FIRST.index(other.state) > MILDEST_FIRST.index(own.state):
            own.state, own.judged_at = other.state, other.judged_at
            own.judged_by_id = other.judged_by_id


def rows_that_stay(survivor: Person) -> dict[str, ColumnElement[bool]]:
    """Return by table which rows stay with the duplicate. A cleared conflict would be a right."""
    own = select(ConflictOfInterest.application_id).filter_by(person_id=survivor.id)
    is_cleared = ConflictOfInterest.state == ConflictState.CLEARED
    return {"conflict_of_interest": or_(is_cleared, ConflictOfInterest.application_id.in_(own))}
