"""Who may do what with initiatives, and with what members ask for."""

from typing import Protocol

from portal.initiatives.rules import role_in
from portal.models import (
    Actor,
    CatalogueItem,
    HelpRequest,
    Initiative,
    InitiativeContract,
    InitiativeRole,
    StaffRole,
)


class PartOfInitiative(Protocol):
    """A partner or somebody of an initiative."""

    @property
    def initiative(self) -> Initiative:
        """The initiative that it is a part of."""


def programme_staff(actor: Actor) -> bool:
    """The programme team."""
    return actor.works_on(StaffRole.PROGRAMMES)


def manages_initiative(actor: Actor, _initiative: Initiative) -> bool:
    """The programme team."""
    return programme_staff(actor)


def works_in_initiative(actor: Actor, initiative: Initiative | None) -> bool:
    """Everybody of the initiative, and the programme team."""
    return programme_staff(actor) or role_in(initiative, actor=actor) is not None


def leads_initiative(actor: Actor, initiative: Initiative | None) -> bool:
    """Those who lead the initiative, and the programme team."""
    return programme_staff(actor) or role_in(initiative, actor=actor) is InitiativeRole.LEAD


def leads_part(actor: Actor, part: PartOfInitiative) -> bool:
    """Those who lead the initiative, and the programme team."""
    return leads_initiative(actor, part.initiative)


def manages_contract(actor: Actor, contract: InitiativeContract) -> bool:
    """Those who lead the initiative, and the programme team."""
    return leads_initiative(actor, contract.partner.initiative)


def manages_item(actor: Actor, item: CatalogueItem) -> bool:
    """Those who lead the initiative that offers it, and the programme team."""
    return leads_initiative(actor, item.initiative)


def requests_help(actor: Actor, _item: CatalogueItem) -> bool:
    """People with a confirmed address who belong to an organisation."""
    return actor.verified and bool(actor.standings)


def answers_request(actor: Actor, request: HelpRequest) -> bool:
    """Those who were asked, and the programme team, but not for an organisation of their own."""
    is_asked = works_in_initiative(actor, request.item.initiative)
    return is_asked and not actor.is_own(request.organisation_id)


def is_of_requester(actor: Actor, request: HelpRequest) -> bool:
    """Everybody of the company that asked."""
    return actor.belongs_to(request.organisation_id)


def binds_requester(actor: Actor, request: HelpRequest) -> bool:
    """Whoever may bind the company that asked."""
    return actor.represents(request.organisation_id)
