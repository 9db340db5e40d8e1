"""What becomes of a delegate: approved or not, accepted, withdrawn, cancelled, or changed."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import func, select

from portal.core.addresses import email_address
from portal.core.errors import Clash, Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence, list_names
from portal.events import policy, rules
from portal.events.audit_actions import DelegateAction
from portal.events.mails import delegates as letters
from portal.events.queries.delegates import (
    current_address,
    details_of,
    holder_has_left,
    is_erased,
    is_given_up,
    owners_of,
    registered_addresses,
)
from portal.events.service import capacity, place_aid, registrations
from portal.events.service.delegate_history import add_change, make_step, record_action
from portal.events.service.notifications import people_for_vacancy
from portal.events.service.registrations import Attendee, Booking
from portal.events.service.waiting_list import fill_places, is_free, join_waiting_list
from portal.events.workflow import DELEGATE
from portal.extensions import db
from portal.models import (
    ACTIVE_STATES,
    PORTAL,
    Actor,
    Delegate,
    DelegateState,
    Event,
    FormerDelegate,
    PersonState,
    Registration,
)
from portal.platform import mail
from portal.platform.mail import Letter
from portal.platform.versions import short_hash

NO_REASON = Sentence(N_("Say why. Those who are told read it."))
TOO_LATE = Sentence(N_("This offer has ended, and the place is held no longer."))
ONLY_CONFIRMED = Sentence(N_("Only a confirmed place can be given to a colleague."))
OTHER_HOLDER = Sentence(N_("The place was given to somebody else since you opened this page."))
HAS_ENDED = Sentence(N_("This registration has ended. It stays as it was."))
OTHER_TICKET = Sentence(N_("The ticket was changed since you opened this page. Look at it again."))
HAS_LEFT = Sentence(N_("They have left the organisation. It can register somebody anew."))
NONE_APPROVED = N_("Nobody was approved, because %(name)s could not be. %(reason)s")
AFTER_OTHERS = N_("If %(names)s had been approved: %(reason)s")
REFERENCE_NOT_SAVED = Sentence(
    N_("They are registered again already, without this reference. Open their new registration"
       " and choose “Correct the details”.")
)  # fmt: skip
STILL_THERE = Sentence(N_("This registration has not ended."))


@dataclass(frozen=True, kw_only=True)
class Substitute:
    """The colleague who comes instead."""

    name: str
    email: str
    phone: str = ""
    title: str = ""


def lock_event_of(delegate: Delegate) -> Event:
    """Lock the event of a delegate, and read the delegate as they are now."""
    place_aid.lock_companies((Delegate.id == delegate.id) | place_aid.waits_at(delegate.event_id))
    event = capacity.lock_event(delegate.event_id)
    db.session.refresh(delegate)
    return event


def approve_delegate(
    delegate: Delegate, *, seen_ticket: str | None = None, actor: Actor, now: datetime
) -> None:
    """Let somebody come: into a place when there is one and nobody waits, else onto the list."""
    event = lock_event_of(delegate)
    waiting, move = fill_places(event, now=now), "approve"
    require_ticket(delegate, seen_ticket)
    if delegate.state is DelegateState.REQUESTED and not is_free(delegate.ticket.quotas, waiting):
        move = "wait"
        join_waiting_list([delegate], event, now=now)
    step = make_step(delegate, move, actor=actor, now=now)
    record_action(DelegateAction.APPROVED, delegate, actor=actor, now=now, step=step)
    mail.queue(*letters.approval_letters(delegate, people_for_vacancy(delegate, now=now)))


def require_ticket(delegate: Delegate, seen: str | None) -> None:
    """Refuse a decision on a request that is for another ticket than the one that was `seen`."""
    if delegate.state is DelegateState.REQUESTED and seen and seen != str(delegate.ticket_id):
        raise Refused(OTHER_TICKET)


def approve_all(
    delegates: Sequence[Delegate],
    *,
    seen_tickets: Mapping[UUID, str] | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Approve several in the order they asked, or none: a refusal says whom it is about."""
    in_order = sorted(delegates, key=lambda each: each.id)
    for at, delegate in enumerate(in_order):
        try:
            seen = seen_tickets.get(delegate.id) if seen_tickets else None
            approve_delegate(delegate, seen_ticket=seen, actor=actor, now=now)
        except Refused as refusal:
            reason = refusal.reason
            if names := place_aid.names_sharing_room(delegate, in_order[:at], now=now):
                reason = Sentence(AFTER_OTHERS, {"names": list_names(names), "reason": reason})
            why = {"name": delegate.name, "reason": reason}
            raise Refused(Sentence(NONE_APPROVED, why)) from None


def reject_delegate(
    delegate: Delegate,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
    seen_ticket: str | None = None,
) -> None:
    """Tell somebody that they cannot come, and why."""
    require_reason(reason)
    lock_event_of(delegate)
    require_ticket(delegate, seen_ticket)
    step = make_step(
        delegate, "reject", reason=reason, by_language=by_language, actor=actor, now=now
    )
    record_action(DelegateAction.REJECTED, delegate, actor=actor, now=now, step=step, reason=reason)
    mail.queue(*letters.rejection_letters(delegate, people_for_vacancy(delegate, now=now)))


def accept_offer(delegate: Delegate, *, actor: Actor, now: datetime) -> None:
    """Take the offered place, which is held already; never a moment after its end.

    Whoever answers by the link in their letter need not be signed in: the portal acts for them.
    """
    event = lock_event_of(delegate)
    can_accept = DELEGATE.offers("accept", delegate, actor=actor)
    if can_accept and now < event.ends_at and rules.why_expired(delegate, now=now):
        raise Refused(TOO_LATE)
    step = make_step(delegate, "accept", actor=actor, now=now)
    action = DelegateAction.ACCEPTED_BY_LINK if actor is PORTAL else DelegateAction.ACCEPTED
    record_action(action, delegate, actor=actor, now=now, step=step)
    mail.queue(*letters.acceptance_letters(delegate))


def decline_offer(delegate: Delegate, *, actor: Actor, now: datetime) -> None:
    """Turn the offered place down; it goes to the next at once."""
    action = DelegateAction.DECLINED_BY_LINK if actor is PORTAL else DelegateAction.DECLINED
    end_delegate(
        delegate, "decline", action, letters_to=letters.withdrawal_letters, actor=actor, now=now
    )


def withdraw_delegate(delegate: Delegate, *, seen: str = "", actor: Actor, now: datetime) -> None:
    """Withdraw a registration; a place that it held goes to the next at once."""
    if seen:
        lock_event_of(delegate)
        require_holder(delegate, seen)
    action = DelegateAction.WITHDRAWN_BY_LINK if actor is PORTAL else DelegateAction.WITHDRAWN
    end_delegate(
        delegate, "withdraw", action, letters_to=letters.withdrawal_letters, actor=actor, now=now
    )


def cancel_delegate(
    delegate: Delegate,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
    seen: str = "",
) -> None:
    """Take somebody's registration away, and say why."""
    require_reason(reason)
    if seen:
        lock_event_of(delegate)
        require_holder(delegate, seen)
    action = DelegateAction.CANCELLED
    end_delegate(
        delegate,
        "cancel",
        action,
        letters_to=lambda row: letters.cancellation_letters(row, people_for_vacancy(row, now=now)),
        reason=reason,
        by_language=by_language,
        actor=actor,
        now=now,
    )


def end_delegate(
    delegate: Delegate,
    move: str,
    action: DelegateAction,
    *,
    letters_to: Callable[[Delegate], list[Letter]],
    reason: str = "",
    by_language: Bilingual | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """End a registration, tell those concerned, and offer the place that is free to the next."""
    event = lock_event_of(delegate)
    step = make_step(delegate, move, reason=reason, by_language=by_language, actor=actor, now=now)
    record_action(action, delegate, actor=actor, now=now, step=step, reason=reason)
    mail.queue(*letters_to(delegate))
    fill_places(event, now=now)


def cancel_all(
    event: Event, *, reason: str, by_language: Bilingual | None, actor: Actor, now: datetime
) -> int:
    """End every registration for an event that is cancelled. Returns how many there were."""
    active = select(Delegate).where(
        Delegate.event_id == event.id, Delegate.state.in_(ACTIVE_STATES)
    )
    ordered = active.order_by(Delegate.id).execution_options(populate_existing=True)
    delegates = db.session.scalars(ordered).all()
    for delegate in delegates:
        step = make_step(
            delegate, "cancel", reason=reason, by_language=by_language, actor=actor, now=now
        )
        record_action(DelegateAction.CANCELLED, delegate, actor=actor, now=now, step=step)
    return len(delegates)


def require_reason(reason: str) -> None:
    """Require that a decision against somebody says why."""
    if not reason.strip():
        raise Mistake("reason", NO_REASON)


def substitute_delegate(
    delegate: Delegate, new: Substitute, *, seen: str = "", actor: Actor, now: datetime
) -> None:
    """Give a confirmed place to a colleague. It is never free in between."""
    email = email_address(new.email)
    place_aid.lock_companies((Delegate.id == delegate.id) | place_aid.waits_at(delegate.event_id))
    owners = owners_of([email], lock=True)  # company, person, event: as an erasure locks them
    lock_event_of(delegate)
    require_right(delegate, policy.binds_delegate, actor=actor, now=now)
    if delegate.state is not DelegateState.CONFIRMED:
        raise Refused(ONLY_CONFIRMED)
    registrations.check_name(new.name, field="name")
    name = " ".join(new.name.split())
    holder = delegate.name, delegate.email, delegate.phone, delegate.title
    if holder == (name, email, new.phone, new.title) and not is_given_up(delegate):  # sent twice
        return
    require_holder(delegate, seen)
    if registered_addresses(delegate.event_id, [email], owners, besides=delegate.id):
        raise Mistake("email", registrations.why_taken(delegate.event_id, email))
    former_id, person = delegate.person_id, owners.get(email)
    if person and person.id == former_id and email != delegate.email:  # another of their addresses
        delegate.email = email
        correct_details(delegate, name=name, phone=new.phone, title=new.title, actor=actor, now=now)
        return
    farewell = letters.replacement_letters(delegate) if email != delegate.email else []
    delegate.replaced_name = delegate.name
    delegate.name, delegate.email = name, email
    delegate.phone, delegate.title = new.phone, new.title
    delegate.person = person if person and person.state is PersonState.ACTIVE else None
    add_change(delegate, "substitute", before=delegate.state.value, actor=actor, now=now)
    save_former_holder(delegate, former_id, now=now)
    record_action(DelegateAction.SUBSTITUTED, delegate, actor=actor, now=now)
    mail.queue(*farewell, *letters.substitute_letters(delegate))


def save_former_holder(delegate: Delegate, former_id: UUID | None, *, now: datetime) -> None:
    """Record the former holder of a place, so that their calendar drops it."""
    db.session.flush()
    if former_id is None or former_id == delegate.person_id:
        return
    former = FormerDelegate(
        delegate_id=delegate.id, person_id=former_id, left_at=now, sequence=delegate.sequence
    )
    db.session.add(former)


def correct_details(
    delegate: Delegate,
    *,
    name: str,
    phone: str,
    title: str,
    purchase_reference: str | None = None,
    seen: str = "",
    seen_details: str = "",
    actor: Actor,
    now: datetime,
) -> None:
    """Mend a name, a number, a title or the purchase reference of the holder who was `seen`."""
    lock_event_of(delegate)
    require_right(delegate, policy.speaks_for_delegate, actor=actor, now=now)
    require_holder(delegate, seen)
    registrations.check_name(name, field="name")
    if delegate.state not in ACTIVE_STATES:
        raise Refused(HAS_ENDED)
    saved = details_of(delegate, with_reference=purchase_reference is not None)
    typed = {"name": name, "title": title, "phone": phone, "purchase_reference": purchase_reference}
    if seen_details not in {"", short_hash(saved)} and not saved.items() <= typed.items():
        raise Clash(saved, version=delegate.version)
    if purchase_reference is not None:
        require_right(delegate, policy.binds_delegate, actor=actor, now=now)
        correct_reference(delegate.registration, purchase_reference)
    delegate.name, delegate.phone, delegate.title = " ".join(name.split()), phone, title
    delegate.updated_at = now
    record_action(DelegateAction.CORRECTED, delegate, actor=actor, now=now)


def require_holder(delegate: Delegate, seen: str) -> None:
    """Refuse what was meant for somebody whose place has been given to another since."""
    if seen and seen != short_hash(delegate.email):
        raise Refused(OTHER_HOLDER)


def correct_reference(registration: Registration, reference: str) -> None:
    """Replace a purchase reference; it is emptied only where no ticket asks for one."""
    needs_reference = any(each.ticket.needs_purchase_reference for each in registration.delegates)
    if needs_reference and registration.purchase_reference:
        registrations.require_reference(reference)
    registration.purchase_reference = reference


def require_right(
    delegate: Delegate,
    may: Callable[[Actor, Delegate], bool],
    *,
    actor: Actor,
    now: datetime,
) -> None:
    """Require permission, and that the event is not over."""
    if not may(actor, delegate):
        raise NotAllowed
    if reason := rules.too_late(delegate, now=now):
        raise Refused(reason)


def reinstate_delegate(
    delegate: Delegate, *, purchase_reference: str = "", actor: Actor, now: datetime
) -> UUID:
    """Register somebody again whose registration ended: a new row, in the order of today.

    What ended stays ended. Asked twice, it is done once. Returns the id of the registration.
    """
    if not policy.event_staff(actor):
        raise NotAllowed
    if delegate.state in ACTIVE_STATES:
        raise Refused(STILL_THERE)
    if holder_has_left(delegate, now=now):
        raise Refused(HAS_LEFT)
    if is_erased(delegate):
        raise Refused(HAS_ENDED)
    again = Attendee(
        name=delegate.name,
        email=current_address(delegate),
        ticket_id=delegate.ticket_id,
        phone=delegate.phone,
        title=delegate.title,
    )
    before = delegate.registration
    stays = before.coordinates_still or before.registered_by_id == delegate.person_id
    booking = Booking(
        organisation_id=delegate.organisation_id,
        client_token=token_to_reinstate(delegate),
        people=(again,),
        purchase_reference=purchase_reference or before.purchase_reference,
        note=before.note,
        deed=DelegateAction.REINSTATED,
        language=before.language,
        coordinator_id=before.registered_by_id if stays else None,
    )
    registration_id = registrations.register_delegates(
        delegate.event, booking, actor=actor, now=now
    )
    if purchase_reference:
        require_saved_reference(registration_id, purchase_reference)
    return registration_id


def require_saved_reference(registration_id: UUID, reference: str) -> None:
    """Refuse a reference that came too late: a repeated registration keeps the one it has."""
    if db.session.get_one(Registration, registration_id).purchase_reference != reference:
        raise Mistake("purchase_reference", REFERENCE_NOT_SAVED)


def token_to_reinstate(delegate: Delegate) -> str:
    """Return a token that stays the same until the place that it gave is lost again."""
    token = f"reinstated:{delegate.id}"
    lost = select(func.count()).select_from(Delegate).join(Delegate.registration).where(
        Registration.event_id == delegate.event_id,
        Registration.client_token.startswith(token),
        Delegate.state.not_in(ACTIVE_STATES) | (Delegate.email != current_address(delegate)),
    )  # fmt: skip
    times = db.session.scalar(lost)
    return f"{token}:{times}" if times else token
