"""Fields and choices that several forms about people ask with."""

from collections.abc import Mapping, Sequence

from flask_babel import lazy_gettext as _
from wtforms import EmailField, HiddenField, RadioField
from wtforms.fields import SelectChoice

from portal.core.addresses import email_address
from portal.core.wording import N_, Sentence
from portal.events.presentation.tickets import availability_text, price
from portal.events.queries.registrations import Colleague
from portal.events.queries.tickets import Availability
from portal.models import TicketType
from portal.platform import language
from portal.platform.money import amount
from portal.web.forms.addresses import ADDRESS
from portal.web.forms.fields import DisplayValue, Label, MaxLength, Validator

LINE = MaxLength(120)
OFF = {"autocomplete": "off"}

NO_NAME = Sentence(N_("Write the name."))
NO_ADDRESS = Sentence(N_("Write the e-mail address."))
NO_TICKET = Sentence(N_("Choose a ticket."))
NEW_PRICE = N_("The price has changed since you opened this page. Now: %(price)s.")
NEW_AID = N_(
    "The public aid has changed since you opened this page. Now: %(sum)s for each place."
    " Price: %(price)s."
)


class PricesShown(DisplayValue, HiddenField):  # type: ignore[misc]  # WTForms has no type hints
    """What tickets cost when the page was opened: nobody takes one at a price they did not see."""

    tickets: Sequence[TicketType] = ()

    def display_value(self) -> str:
        """Note the prices and the aid as they are now."""
        return " ".join(f"{price_key(each)} {aid_key(each)}" for each in self.tickets)

    def why_outdated(self, ticket_id: str, *, gets_aid: bool = True) -> Sentence | None:
        """Say that the chosen ticket has another price, or other aid, than when the page opened."""
        ticket = next((each for each in self.tickets if str(each.id) == ticket_id), None)
        if ticket is None or not self.data:
            return None
        if gets_aid and ticket.aid_ore and aid_key(ticket) not in self.data.split():
            return Sentence(NEW_AID, {"sum": amount(ticket.aid_ore), "price": price(ticket)})
        if price_key(ticket) not in self.data.split():
            return Sentence(NEW_PRICE, {"price": price(ticket)})
        return None


def price_key(ticket: TicketType) -> str:
    """Return a ticket with its price as one word."""
    return f"{ticket.id.hex}:{ticket.price_ore or ''}:{ticket.vat_code or ''}"


def aid_key(ticket: TicketType) -> str:
    """Return a ticket with its aid as one word."""
    return f"{ticket.id.hex}:aid:{ticket.aid_ore or ''}"


def email_field(label: Label, *validators: Validator, **more: object) -> EmailField:
    """Make a field for somebody's e-mail address."""
    return EmailField(
        label,
        [*validators, *ADDRESS],
        filters=[email_address],
        render_kw=OFF,
        **more,
    )


def colleague_choices(people: Sequence[Colleague]) -> list[SelectChoice]:
    """Return colleagues to choose from, or somebody whom we do not know."""
    others = SelectChoice("", _("Choose, or write a name"))
    return [others, *(SelectChoice(str(each.id), each.name) for each in people)]


def ticket_choices(
    tickets: Mapping[TicketType, Availability], *, every: bool
) -> list[SelectChoice]:
    """Return the tickets that are given out, with price and room; staff give out every one."""
    choices = []
    for ticket, places in tickets.items():
        if every or ticket.on_sale:
            parts = (
                language.localized_text(ticket, "name"),
                price(ticket),
                availability_text(ticket, places),
            )
            choices.append(SelectChoice(str(ticket.id), " · ".join(parts)))
    return choices if len(choices) == 1 else [SelectChoice("", _("Choose a ticket")), *choices]


def offer_tickets(field: RadioField, choices: Sequence[SelectChoice]) -> None:
    """Offer tickets as radio buttons, which a phone shows whole; a single one is chosen."""
    field.choices = [each for each in choices if each.value]
    if len(field.choices) == 1 and field.raw_data is None:
        field.data = field.choices[0].value
