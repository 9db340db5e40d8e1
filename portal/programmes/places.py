"""Places in cohorts. No other code changes how many are held.

A place is held by an open offer and by a company that takes part. The statement that counts also
asks whether there is room and whether the cohort still takes companies, so two offers cannot both
get the last place, and none gets one in a cohort that ends at the same moment.
"""

from uuid import UUID

from sqlalchemy import select, update

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Cohort
from portal.programmes.rules.offers import COHORT_OVER, OVER

FULL = Sentence(N_("Every place in this cohort is held. Nothing was changed."))
TOO_FEW = Sentence(N_("More places are held than that. Choose a higher number."))


def take_place(cohort_id: UUID) -> None:
    """Hold one place. Raises Refused when there is none, or when the cohort is over."""
    with_room = (Cohort.held < Cohort.capacity, Cohort.state.not_in(OVER))
    one_more = update(Cohort).where(Cohort.id == cohort_id, *with_room).values(held=Cohort.held + 1)
    if db.session.scalar(one_more.returning(Cohort.held)) is None:
        state = db.session.scalar(select(Cohort.state).where(Cohort.id == cohort_id))
        raise Refused(COHORT_OVER if state in OVER else FULL)


def give_back(cohort_id: UUID) -> None:
    """Free one place. Call it once for each departure, after the move that ends it."""
    one_less = update(Cohort).where(Cohort.id == cohort_id, Cohort.held > 0)
    db.session.execute(one_less.values(held=Cohort.held - 1))


def resize_places(cohort_id: UUID, capacity: int) -> None:
    """Change how many places there are. Raises Refused below what is held."""
    enough = update(Cohort).where(Cohort.id == cohort_id, Cohort.held <= capacity)
    if db.session.scalar(enough.values(capacity=capacity).returning(Cohort.id)) is None:
        raise Refused(TOO_FEW)
