"""The catalogue: what an initiative or the office offers, on which terms."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import update

from portal.core.errors import Mistake, NotAllowed
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.initiatives import policy
from portal.initiatives.audit_actions import InitiativeAction
from portal.initiatives.queries.catalogue import is_asked_for
from portal.models import (
    Actor,
    CatalogueItem,
    HelpAudience,
    HelpKind,
    HelpRequest,
    HelpState,
    HelpUnit,
    Initiative,
    MembershipTier,
    VatCode,
)
from portal.platform import audit
from portal.platform.versions import bump_version, require_version

FIELDS = (
    "kind", "name_en", "name_nb", "about_en", "about_nb", "audience", "unit", "price_ore",
    "vat_code", "worth_ore", "scheme_id", "answer_days", "yearly", "benefit_key", "is_open",
)  # fmt: skip
UNIT_STAYS = Sentence(
    N_("What companies asked for and got is counted in the old unit. Keep it. For another unit,"
       " untick “It can be asked for now” and make a new offer.")
)  # fmt: skip


@dataclass(frozen=True, kw_only=True)
class ItemTerms:
    """What is offered, to whom, what it costs and is worth, and how soon there is an answer."""

    kind: HelpKind
    name_en: str = ""
    name_nb: str = ""
    about_en: str = ""
    about_nb: str = ""
    audience: HelpAudience = HelpAudience.MEMBERS
    tiers: Sequence[MembershipTier] = ()
    unit: HelpUnit = HelpUnit.HOURS
    price_ore: int | None = None
    vat_code: VatCode | None = None
    worth_ore: int | None = None
    scheme_id: UUID | None = None
    answer_days: int = 5
    yearly: int | None = None
    benefit_key: str = ""
    is_open: bool = True


def add_item(
    initiative: Initiative | None, terms: ItemTerms, *, key: UUID, actor: Actor, now: datetime
) -> CatalogueItem:
    """Offer something, once under one key; without an initiative it is the office's."""
    if not policy.leads_initiative(actor, initiative):
        raise NotAllowed
    if existing := db.session.get(CatalogueItem, key):
        return existing
    item = CatalogueItem(id=key, initiative=initiative, created_at=now)
    store_terms(item, terms)
    db.session.add(item)
    audit.record(InitiativeAction.ITEM_ADDED, item, actor=actor, now=now)
    return item


def edit_item(
    item: CatalogueItem, terms: ItemTerms, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Change the terms; what was agreed before stays as it was."""
    require_version(item, version, theirs=saved_answers(item))
    if terms.unit is not item.unit and is_asked_for(item):
        raise Mistake("unit", UNIT_STAYS)
    is_worth_more = (terms.worth_ore or 0) > (item.worth_ore or 0)
    store_terms(item, terms)
    bump_version(item)
    if is_worth_more:
        void_declarations(item)
    audit.record(InitiativeAction.ITEM_EDITED, item, actor=actor, now=now)


def void_declarations(item: CatalogueItem) -> None:
    """Let those who wait for an answer take the aid first: it is more than they read of."""
    waiting = update(HelpRequest).where(
        HelpRequest.item_id == item.id,
        HelpRequest.state.in_((HelpState.ASKED, HelpState.QUESTIONED)),
    )
    db.session.execute(waiting.values(declared=False))


def saved_answers(item: CatalogueItem) -> dict[str, object]:
    """Return what an item says now, by field of the form."""
    answers = {name: getattr(item, name) for name in FIELDS}
    if item.price_ore is None:  # its form shows a tax all the same
        del answers["vat_code"]
    return answers | {
        "tier_ids": [tier.id for tier in item.tiers],
        "scheme": str(item.scheme_id or ""),
    }


def store_terms(item: CatalogueItem, terms: ItemTerms) -> None:
    """Write the terms into an item."""
    for name in FIELDS:
        setattr(item, name, getattr(terms, name))
    item.tiers = [*terms.tiers] if terms.audience is HelpAudience.TIERS else []
