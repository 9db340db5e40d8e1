"""People who come by themselves: without an account, by a link that we send to their address.

Nothing is held for an address that nobody has confirmed, and it keeps nobody else out. The place is
taken when the button behind the link is pressed, in the same way and order as everybody else's.
"""

from dataclasses import replace
from datetime import datetime, timedelta

from sqlalchemy import delete

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.events import rules
from portal.events.audit_actions import DelegateAction
from portal.events.mails import guests as letters
from portal.events.queries.delegates import find_registered, is_given_up
from portal.events.service import registrations
from portal.events.service.registrations import Attendee, Booking
from portal.extensions import db
from portal.models import PORTAL, Event, UnconfirmedRegistration
from portal.platform import audit, mail

#: So long the link in the letter confirms a registration.
LINK_LASTS = timedelta(days=7)
SIGN_IN = Sentence(N_("People register for an organisation here. Sign in to do it."))


def send_link(event: Event, guest: Attendee, *, language: str, now: datetime) -> None:
    """Write to an address that somebody gave: the link takes a place, or shows the one there is."""
    if reason := rules.not_open(event, now=now):
        raise Refused(reason)
    if not event.open_to_all:
        raise Refused(SIGN_IN)
    registrations.check_name(guest.name, field="name")
    registrations.check_ticket(event, guest.ticket_id, "ticket_id", any_ticket=False)
    if registered := find_registered(event.id, guest.address):
        audit.record(DelegateAction.LINK_SENT, registered, actor=PORTAL, now=now)
        write = letters.place_left_behind if is_given_up(registered) else letters.registered_already
        mail.queue(replace(write(registered), address=guest.address))  # where they wait for it
        return
    pending = UnconfirmedRegistration(
        event=event,
        ticket_id=guest.ticket_id,
        name=" ".join(guest.name.split()),
        email=guest.address,
        language=language,
        expires_at=min(now + LINK_LASTS, event.registration_closes_at),
    )
    db.session.add(pending)
    audit.record(DelegateAction.LINK_SENT, pending, actor=PORTAL, now=now)
    mail.queue(letters.to_confirm(pending))


def confirm_guest(pending: UnconfirmedRegistration, *, now: datetime) -> None:
    """Register somebody who has shown that the address is theirs; done twice, it is done once."""
    if reason := rules.too_old(pending, now=now):
        raise Refused(reason)
    guest = Attendee(
        id=pending.id, name=pending.name, email=pending.email, ticket_id=pending.ticket_id
    )
    booking = Booking(
        organisation_id=None,
        client_token=f"confirmed:{pending.id}",
        people=(guest,),
        deed=DelegateAction.CONFIRMED_BY_LINK,
        language=pending.language,
    )
    registrations.register_delegates(pending.event, booking, actor=PORTAL, now=now)
    confirmed = delete(UnconfirmedRegistration).where(UnconfirmedRegistration.id == pending.id)
    db.session.execute(confirmed, execution_options={"synchronize_session": False})
