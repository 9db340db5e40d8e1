"""Who ends a cohort, and who brings it back: two people, and nobody for a company of their own."""

from collections.abc import Collection
from uuid import UUID

from portal.core.wording import N_, Sentence
from portal.models import Actor, AuditEvent

STILL_OPEN = Sentence(
    N_("Companies, applicants or a call are still open in this cohort. Settle those first.")
)
OTHERS = Sentence(
    N_("Somebody joined, left or answered since you opened this page. Look again, then decide.")
)


def own_part(organisation_ids: Collection[UUID | None], *, actor: Actor) -> Sentence | None:
    """Refuse an actor who belongs to one of the organisations concerned."""
    if set(organisation_ids) & set(actor.own_ids):
        return Sentence(
            N_("An organisation of yours takes part in this cohort, or applied for a place."
               " Somebody else on the team decides.")
        )  # fmt: skip
    return None


def not_reopened(ending: AuditEvent | None, *, actor: Actor) -> Sentence | None:
    """Say why this person does not bring a cohort back, if so: whoever ended it never does."""
    if ending is None:
        return Sentence(N_("This cohort is not over."))
    if ending.actor_id == actor.id:
        return Sentence(
            N_(
                "You ended this cohort. Somebody else on the team has to bring it back. If you are"
                " alone, let a colleague in first."
            )
        )
    return None
