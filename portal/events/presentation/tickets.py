"""What a ticket costs and whether there is room, in words."""

from collections.abc import Iterable

from flask_babel import gettext as _, ngettext

from portal.core.alphabet import name_key
from portal.events.queries.tickets import MOST_WAITING, Availability
from portal.events.queries.waiting_list import MOST_COUNTED
from portal.models import Delegate, Quota, TicketType
from portal.platform import language
from portal.platform.money import amount


def price(ticket: TicketType | Delegate) -> str:
    """Write what a ticket costs, and that value added tax comes on top."""
    if ticket.price_ore is None or ticket.vat_code is None:
        return str(_("Free"))
    cost, vat = amount(ticket.price_ore, ticket.currency), _(ticket.vat_code.label)
    return str(_("%(amount)s excluding VAT (%(vat)s)", amount=cost, vat=vat))


def availability_text(ticket: TicketType, places: Availability) -> str:
    """Write whether there is room: so many places, or the waiting list and how many wait."""
    if not ticket.on_sale:
        return str(_("Not on offer at the moment"))
    if places.waiting:
        wait = ngettext("%(num)s person waits", "%(num)s people wait", places.waiting)
        if places.waiting > MOST_WAITING:
            wait = _("more than %(number)s people wait", number=MOST_WAITING)
        return str(_("Waiting list: %(waiting)s", waiting=wait))
    if places.left is None:
        return str(_("Places available"))
    if places.left < 1:
        return str(_("Full. There is a waiting list."))
    return str(ngettext("%(num)s place left", "%(num)s places left", places.left))


def quota_names(quotas: Iterable[Quota]) -> str:
    """Name quotas in the reader's language, in order."""
    return ", ".join(
        sorted((language.localized_text(quota, "name") for quota in quotas), key=name_key)
    )


def write_count(number: int) -> str:
    """Write a count, or “more than …” above the cap."""
    if number <= MOST_COUNTED:
        return str(number)
    return str(_("more than %(number)s", number=language.number(MOST_COUNTED)))
