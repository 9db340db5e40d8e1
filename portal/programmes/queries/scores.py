"""All reviews of a stage, for a file."""

from collections.abc import Sequence

from sqlalchemy.orm import joinedload, selectinload

from portal.models import Actor, CallStage, Review, Reviewer, ReviewState
from portal.platform.paging import fetch_for_file

#: How many reviews fit in one file.
MOST = 20_000


def reviews_for_file(stage: CallStage, *, actor: Actor) -> Sequence[Review]:
    """Return the reviews of a stage that somebody may see, application by application."""
    statement = Review.visible_to(actor).where(
        Review.stage_id == stage.id, Review.state != ReviewState.VOID
    )
    whole = statement.options(
        joinedload(Review.application),
        joinedload(Review.reviewer).joinedload(Reviewer.person),
        selectinload(Review.scores),
    )
    ordered = whole.order_by(Review.application_id, Review.id)
    return fetch_for_file(ordered, most=MOST)
