"""What the terms say of help: who has a right to it, how much of it is aid, how much is left."""

from collections.abc import Collection
from datetime import date, datetime, timedelta
from uuid import UUID

from portal.core.wording import N_, Bilingual, Sentence
from portal.models import (
    Actor,
    CatalogueItem,
    HelpAudience,
    HelpRequest,
    HelpState,
    Initiative,
    InitiativeRole,
    InitiativeState,
)

NOT_OFFERED = Sentence(N_("This cannot be asked for at the moment."))
FOR_MEMBERS = N_("“%(what)s” is for members, and %(company)s is none at the moment.")
FOR_TIERS = N_("The membership of %(company)s does not include “%(what)s”.")
NONE_LEFT = Sentence(N_("All that there is of it this year is promised."))
TOO_MANY = N_("There is not so much of it left this year: only %(left)s.")
#: For so long after it was noted, what was delivered can be put right.
CORRECTED_WITHIN = timedelta(days=30)
#: Slugs that the portal's own routes below /initiatives use.
RESERVED = frozenset({"catalogue", "contracts", "new", "partners", "people", "requests"})


def role_in(initiative: Initiative | None, *, actor: Actor) -> InitiativeRole | None:
    """Return somebody's role. It was given by their address, so it counts once that is proven."""
    team = initiative.team if initiative and actor.verified else ()
    return next((each.role for each in team if each.person_id == actor.id), None)


def is_offered(item: CatalogueItem) -> bool:
    """Tell whether something can be asked for now."""
    centre = item.initiative
    return item.is_open and (centre is None or centre.state is InitiativeState.RUNNING)


def missing_right(item: CatalogueItem, tier_id: UUID | None, *, company: str) -> Sentence | None:
    """Say why a company may not ask for something. `tier_id` is its kind of membership, if any."""
    return missing_membership(item, tier_id, company=company) if is_offered(item) else NOT_OFFERED


def missing_membership(
    item: CatalogueItem, tier_id: UUID | None, *, company: str
) -> Sentence | None:
    """Say that something is not for a company with this kind of membership, or with none."""
    values = {"what": Bilingual.of(item, "name"), "company": company}
    if item.audience is not HelpAudience.EVERYBODY and tier_id is None:
        return Sentence(FOR_MEMBERS, values)
    if item.audience is HelpAudience.TIERS and tier_id not in tier_ids(item):
        return Sentence(FOR_TIERS, values)
    return None


def tier_ids(item: CatalogueItem) -> Collection[UUID]:
    """Return the kinds of membership that bring something."""
    return {tier.id for tier in item.tiers}


def aid_of(request: HelpRequest, quantity: int) -> int:
    """Return how much of so many is aid, in øre: what they are worth beyond their price."""
    each = (request.item.worth_ore or 0) - (request.price_ore or 0)
    return max(quantity * each, 0)


def aid_of_part(request: HelpRequest, quantity: int) -> int:
    """Return how much of the aid that was granted with the yes is for so many, in øre."""
    return request.aid_ore * quantity // (request.delivered or request.agreed or 1)


def can_be_corrected(request: HelpRequest, noted_at: datetime | None, *, now: datetime) -> bool:
    """Tell whether staff may still put right how much a company got: until it said how it was."""
    is_open = request.state is HelpState.DELIVERED and request.rating is None
    return is_open and noted_at is not None and now < noted_at + CORRECTED_WITHIN


def needs_signature(request: HelpRequest, quantity: int) -> bool:
    """Tell whether somebody who binds the company has to take what it is offered.

    Whoever asked and may bind it took so many with the request, and no more; nor aid, where the
    offer became aid after they asked.
    """
    if aid_of(request, quantity) and not request.declared:
        return True
    costs = bool(request.price_ore or request.item.worth_ore)
    return costs and not is_taken_by_asking(request, quantity)


def is_taken_by_asking(request: HelpRequest, quantity: int) -> bool:
    """Tell whether somebody who may bind the company asked for at least so many."""
    return request.binding and quantity <= request.quantity


def was_offered(request: HelpRequest) -> bool:
    """Tell whether the yes to a request went to those who bind the company, for them to take.

    The request's own price and aid count: those of its item may have changed since.
    """
    costs = bool(request.price_ore or request.aid_ore)
    return costs and request.agreed is not None and not is_taken_by_asking(request, request.agreed)


def too_many(item: CatalogueItem, quantity: int, *, promised: int) -> Sentence | None:
    """Say that there are not so many left of what there is in a year."""
    left = left_of(item, promised=promised)
    if left is None or quantity <= left:
        return None
    return Sentence(TOO_MANY, {"left": left}) if left else NONE_LEFT


def left_of(item: CatalogueItem, *, promised: int) -> int | None:
    """Return how many are left of what there is in a year, if there is a limit."""
    return None if item.yearly is None else max(item.yearly - promised, 0)


def is_late(request: HelpRequest, today: date) -> bool:
    """Tell whether a company waits longer than it was promised."""
    return request.due_on < today
