"""Initiatives with their partners and people, what can be asked for, and requests."""

import factory

from portal import models
from portal.models import (
    HelpKind,
    HelpState,
    InitiativeRole,
    InitiativeState,
    PartnerRole,
)
from tests.factories import base, members


class Initiative(base.Maker):
    class Meta:
        model = models.Initiative

    slug = factory.Sequence("centre-{}".format)
    name_en = "The AI centre"
    name_nb = "KI-senteret"
    state = InitiativeState.RUNNING


class InitiativePartner(base.Maker):
    """A member of ours; without an organisation it needs a name."""

    class Meta:
        model = models.InitiativePartner

    initiative = factory.SubFactory(Initiative)
    organisation = factory.SubFactory(members.Organisation)
    role = PartnerRole.CONSORTIUM


class InitiativeContract(base.Maker):
    class Meta:
        model = models.InitiativeContract

    partner = factory.SubFactory(InitiativePartner)
    title = "Content and licences"
    starts_on = factory.LazyFunction(lambda: base.days(-300).date())
    ends_on = factory.LazyFunction(lambda: base.days(30).date())


class InitiativePerson(base.Maker):
    class Meta:
        model = models.InitiativePerson

    initiative = factory.SubFactory(Initiative)
    person = factory.SubFactory(members.Person)
    role = InitiativeRole.EXPERT
    title = "Engineer"


class CatalogueItem(base.Maker):
    """Something of an initiative; with `initiative=None` it is the office's."""

    class Meta:
        model = models.CatalogueItem

    initiative = factory.SubFactory(Initiative)
    kind = HelpKind.EXPERT
    name_en = "Hours with an expert"
    name_nb = "Timer med en ekspert"


class HelpRequest(base.Maker):
    """A request that waits; `agreed` and `delivered` follow from its state."""

    class Meta:
        model = models.HelpRequest

    item = factory.SubFactory(CatalogueItem)
    organisation = factory.SubFactory(members.Organisation)
    asked_by = factory.SubFactory(members.Person)
    asked_on = factory.LazyFunction(lambda: base.days(-2).date())
    due_on = factory.LazyFunction(lambda: base.days(5).date())
    binding = True
    declared = factory.LazyAttribute(lambda request: request.item.scheme is not None)
    quantity = 3
    wish = "Help us sort our pictures."
    agreed = factory.LazyAttribute(
        lambda request: request.quantity if request.state in models.PROMISED_HELP else None
    )
    agreed_on = factory.LazyAttribute(lambda request: request.agreed and base.days(0).date())
    delivered = factory.LazyAttribute(
        lambda request: request.agreed if request.state is HelpState.DELIVERED else None
    )
    delivered_on = factory.LazyAttribute(lambda request: request.delivered and request.agreed_on)
    state = HelpState.ASKED


class HelpMessage(base.Maker):
    class Meta:
        model = models.HelpMessage

    request = factory.SubFactory(HelpRequest)
    author = factory.SubFactory(members.Person)
    from_us = True
    text = "How many pictures do you have?"
