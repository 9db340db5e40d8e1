"""What people fill in who come by themselves: who they are, and no more."""

from typing import Self

from flask import request
from flask_babel import lazy_gettext as _
from wtforms import RadioField
from wtforms.validators import DataRequired

from portal.core.errors import TooOften
from portal.core.networks import network_of
from portal.events.forms.fields import LINE, email_field, offer_tickets, ticket_choices
from portal.events.queries.tickets import free_tickets
from portal.events.service.registrations import Attendee
from portal.models import Event
from portal.platform import throttle, tokens
from portal.web.forms.choices import as_id
from portal.web.forms.fields import TrimmedField
from portal.web.forms.form import Form

#: High enough for a full hall of people behind one IP address.
FROM_NETWORK, FROM_EVERYBODY = "600 per 1 hour", "1000 per 5 minutes"
#: Letters to one address: the limit per network is lower, so one sender cannot use up all.
TO_ONE_FROM_NETWORK, TO_ONE = "3 per 1 hour", "10 per 1 hour"


class GuestForm(Form):
    """A name and an address. Where there is one ticket, nothing is chosen."""

    name = TrimmedField(_("Name"), [DataRequired(_("Write your name.")), LINE])
    email = email_field(
        _("E-mail"),
        DataRequired(_("Write your e-mail address.")),
        description=_("We send you a link there. With it you confirm that you come."),
    )
    ticket_id = RadioField(_("Ticket"), validators=[DataRequired(_("Choose a ticket."))])
    #: Whether another letter may go to this address now. If not, those of before work still.
    may_write = True

    @classmethod
    def about(cls, *subjects: Event) -> Self:
        """Offer the tickets that cost nothing."""
        event: Event = subjects[0]
        form = cls()
        offer_tickets(form.ticket_id, ticket_choices(free_tickets(event), every=False))
        return form

    def read(self) -> None:
        """Count the letter that is asked for."""
        super().read()
        if self.accepted:
            self.count(network_of(request.remote_addr), tokens.digest(self.email.data))

    def count(self, network: str, address: str) -> None:
        """Count one letter. Raises TooOften for a network or everybody, never for an address.

        That would tell strangers that somebody else has registered with it lately.
        """
        throttle.hit(FROM_EVERYBODY, "guests")
        throttle.hit(FROM_NETWORK, "guests-from", network)
        try:
            throttle.hit(TO_ONE_FROM_NETWORK, "guests-to-from", address, network)
            throttle.hit(TO_ONE, "guests-to", address)
        except TooOften:
            self.may_write = False

    def guest(self) -> Attendee:
        """Return who wants to come."""
        return Attendee(
            name=self.name.data or "",
            email=self.email.data or "",
            ticket_id=as_id(self.ticket_id.data),
        )
