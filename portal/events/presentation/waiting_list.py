"""Where somebody stands, and why they wait, in a sentence."""

from collections.abc import Sequence
from datetime import datetime

from flask_babel import gettext as _

from portal.core.vocabulary import Word
from portal.core.wording import N_, InZone, Sentence
from portal.events import rules
from portal.events.queries.waiting_list import MOST_COUNTED
from portal.models import Delegate, DelegateOutcome, DelegateState, Event, EventState, Quota
from portal.platform import language
from portal.platform.auth.who import request_time

#: What each state of a delegate means for the person, and what happens next.
MEANINGS = {
    "requested": N_("The event team reads this request and answers it. No place is held yet."),
    "offered": N_("A place is held. Accept it in time, or it goes to the next in line."),
    "confirmed": N_("The place is booked."),
    "rejected": N_("The event team did not approve this request."),
    "withdrawn": N_("It was withdrawn, and holds no place."),
    "expired": N_("The offer was not answered in time, and the place is held no longer."),
    "cancelled": N_("The event team cancelled this registration."),
}


def full_quotas(delegate: Delegate) -> Sequence[Quota]:
    """Return the quotas of a delegate's ticket in which no place is left."""
    return [
        quota
        for quota in delegate.ticket.quotas
        if quota.size is not None and quota.held >= quota.size
    ]


def delegate_status(state: DelegateState, event: Event) -> Word:
    """Return how somebody stands: nobody waits any more once the event is over."""
    missed = rules.got_no_place(state, event, now=request_time())
    return DelegateOutcome.NO_PLACE if missed else state


def describe_state(delegate: Delegate, *, ahead: int, now: datetime) -> str:
    """Say what somebody's state means; of a waiter, the position and what has to happen first.

    `ahead` is how many wait before them.
    """
    event = delegate.event
    if event.state is EventState.CANCELLED and delegate.state is DelegateState.CANCELLED:
        return language.translate_sentence(rules.IS_CANCELLED)
    if rules.got_no_place(delegate.state, event, now=now):
        return str(_("The event is over, and there was no place for this registration."))
    if delegate.state is not DelegateState.WAITLISTED:
        return language.translate(MEANINGS[delegate.state.value])
    position = _("Number %(number)s on the waiting list.", number=ahead + 1)
    if ahead > MOST_COUNTED:
        position = _("More than %(number)s people have waited longer.", number=MOST_COUNTED)
    if full := full_quotas(delegate):
        names = (language.localized_text(quota, "name") for quota in full)
        quota_list = ", ".join(_("“%(name)s”", name=name) for name in names)
        reason = _("Every place of %(quotas)s is held.", quotas=quota_list)
    elif ahead:
        reason = _("Others have waited longer for the same places.")
    else:
        reason = ""
    return " ".join(part for part in (position, reason, offers_text(event, now=now)) if part)


def offers_text(event: Event, *, now: datetime) -> str:
    """Say until when free places are offered, or that it is done by hand."""
    if not rules.promotes_automatically(event, now=now):
        return str(_("The event team offers free places by hand."))
    until = InZone(rules.offers_end(event), event.zone)
    text = N_("Free places are offered in this order until %(when)s.")
    return language.translate_sentence(Sentence(text, {"when": until}))
