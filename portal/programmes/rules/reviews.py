"""What a review needs, and until when it is taken."""

from portal.core.errors import require_found
from portal.core.wording import N_, Sentence
from portal.models import (
    HIGHEST_SCORE,
    LOWEST_SCORE,
    Actor,
    ApplicationRevision,
    ApplicationState,
    CommentRule,
    DecisionState,
    Review,
    ReviewerState,
    RubricCriterion,
)

NOT_SCORED = Sentence(N_("Choose a number."))
NOT_EXPLAINED = Sentence(N_("Write a sentence that says why."))


def stage_goes_on(review: Review) -> bool:
    """Tell whether an application is still assessed in the stage of a review."""
    application = review.application
    in_review = application.state is ApplicationState.IN_REVIEW
    return in_review and application.stage_id == review.stage_id


def has_joined(review: Review, *, actor: Actor) -> bool:
    """Tell whether a reviewer belongs to the applicant while their stage goes on."""
    return actor.is_own(review.application.organisation_id) and stage_goes_on(review)


def asks_for_ties(review: Review, *, actor: Actor) -> bool:
    """Tell whether somebody has yet to say what ties them; anew once they join the applicant."""
    is_unclear = review.independent_since is None or has_joined(review, actor=actor)
    return is_unclear and not review.stage.blind


def why_not_opened(review: Review) -> Sentence | None:
    """Say that it is too late to begin reading: ties are looked for only while a stage goes on."""
    if review.independent_since or stage_goes_on(review):
        return None
    return Sentence(N_("This stage is over for the application, so you do not need to read it."))


def not_editable(review: Review) -> Sentence | None:
    """Say that a review is not taken any more, if so."""
    application = review.application
    if review.reviewer.state is not ReviewerState.READY:
        return Sentence(N_("You do not read in this stage any more."))
    if not stage_goes_on(review):
        return Sentence(N_("This stage is over for the application. Your review stays as it is."))
    decision = application.pending_decision if review.submitted_at else None
    if decision and decision.state is DecisionState.APPROVED:
        return Sentence(
            N_("The team has decided about this application. Your review stays as it is.")
        )
    return None


def revision_to_read(review: Review) -> ApplicationRevision:
    """Return what a reviewer reads: what was sent last, as long as the review can be changed."""
    return review.revision if not_editable(review) else require_found(review.application.revision)


def without_score(criterion: RubricCriterion, value: int | None) -> Sentence | None:
    """Say that a criterion has to be scored, if it was not."""
    return NOT_SCORED if criterion.required and value is None else None


def without_comment(criterion: RubricCriterion, value: int | None, comment: str) -> Sentence | None:
    """Say that a score needs a reason, if it has none."""
    extreme = value in {LOWEST_SCORE, HIGHEST_SCORE}
    has_score = value is not None or criterion.required  # what is required gets a number yet
    needs_comment = criterion.comment is CommentRule.ALWAYS and has_score
    needs_comment = needs_comment or (criterion.comment is CommentRule.EXTREMES and extreme)
    return NOT_EXPLAINED if needs_comment and not comment.strip() else None
