"""What staff write to delegates."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from uuid import UUID, uuid5

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.events.audit_actions import EventAction
from portal.events.mails import delegates as letters
from portal.events.queries.delegates import is_blocked, is_given_up
from portal.events.service.events import require_staff
from portal.extensions import db
from portal.models import Actor, Delegate, Event, Person, Registration
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.reminders import claim_first_sending

#: The most letters that one message may send.
MOST = 200
#: The rule under which it is noted that a message went out.
SENT = "event-message"

NOBODY = Sentence(N_("Choose whom to write to."))
TOO_MANY = Sentence(N_("Write to at most %(most)s people at once."), {"most": MOST})
NO_SUBJECT = Sentence(N_("Write a subject."))
NO_TEXT = Sentence(N_("Write what you want to say."))


def message_delegates(
    event: Event, ids: Sequence[UUID], *, subject: str, text: str, actor: Actor, now: datetime
) -> int:
    """Write to delegates of an event, each in a letter of their own. Returns to how many.

    The same message to the same places reaches each holder once a day. Who has left the
    organisation whose place it is gets none, nor does a blocked account.
    """
    require_staff(actor=actor)
    if not subject.strip():
        raise Mistake("subject", NO_SUBJECT)
    if not text.strip():
        raise Mistake("text", NO_TEXT)
    if len(ids) > MOST:
        raise Refused(TOO_MANY)
    query = (
        select(Delegate)
        .where(Delegate.event_id == event.id, Delegate.id.in_(ids))
        .options(
            joinedload(Delegate.ticket),
            joinedload(Delegate.person),
            joinedload(Delegate.registration).joinedload(Registration.registered_by),
        )
        .order_by(Delegate.id)
    )
    delegates = db.session.scalars(query).all()
    if not delegates:
        raise Refused(NOBODY)
    lock(event)
    key = uuid5(event.id, repr((today(now=now), subject, text, [each.id for each in delegates])))
    unreached = claim_readers(key, delegates, now=now)
    number = len(unreached)
    if not number:  # a second click
        return sum(map(is_written_to, delegates))
    about = AuditContext(note=subject, internal=True, details={"people": number})
    audit.record(EventAction.WRITTEN_TO, event, actor=actor, now=now, about=about)
    queue_letters(event, unreached, among=delegates, subject=subject, text=text, actor=actor)
    return number


def claim_readers(key: UUID, delegates: Sequence[Delegate], *, now: datetime) -> Sequence[Delegate]:
    """Return the places whose holder has not had a message, and note who gets it now."""
    places = {uuid5(key, f"{each.id} {each.email}"): each for each in delegates}
    readers = (id for id, each in places.items() if is_written_to(each))
    new = claim_first_sending(key, readers, rule=SENT, now=now)
    return [each for id, each in places.items() if id in new]


def is_written_to(delegate: Delegate) -> bool:
    """Tell whether the holder of a place gets what staff write."""
    return not (is_given_up(delegate) or is_blocked(delegate))


def queue_letters(
    event: Event,
    delegates: Sequence[Delegate],
    *,
    among: Sequence[Delegate],
    subject: str,
    text: str,
    actor: Actor,
) -> None:
    """Queue a letter to each delegate, and a copy to whoever registered them.

    `among` are all whom the message is for, also those who have had it.
    """
    words = {"subject": subject, "text": text}
    mail.queue(
        *(letters.message(each, **words, writer=actor) for each in delegates),
        *(
            letters.message_copy(event, coordinator, names, **words, writer=actor)
            for coordinator, names in delegates_by_coordinator(delegates, among=among).items()
        ),
    )


def delegates_by_coordinator(
    delegates: Sequence[Delegate], *, among: Sequence[Delegate] = ()
) -> Mapping[Person, Sequence[str]]:
    """Return the names of delegates by who registered them, where that is somebody else.

    Who left the organisation hears no more of them, and who gets the letter anyway needs no copy.
    """
    read_it = {key for each in (*delegates, *among) for key in (each.email, each.person_id)}
    names: dict[Person, list[str]] = {}
    for delegate in delegates:
        by = delegate.registration.registered_by
        if by and read_it.isdisjoint((by.email, by.id)) and delegate.registration.coordinates_still:
            names.setdefault(by, []).append(delegate.name)
    return names
