"""What the terms of an offer say: how long it stands, whose turn it is, when to remind of it."""

from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

from portal.core.wording import N_, InZone, Sentence
from portal.models import Cohort, CohortState, Offer

#: How long before its end people are reminded of an offer, the first rule being the nearest.
OFFER_REMINDERS = (("offer-day", timedelta(days=1)), ("offer-days", timedelta(days=4)))
#: A reminder that is due within this time of the offer itself is left out.
TOO_SOON = timedelta(hours=12)
NOON = time(12)
#: The states of a cohort that takes nobody any more.
OVER = (CohortState.COMPLETED, CohortState.CANCELLED)
COHORT_OVER = Sentence(N_("This cohort is over. It takes no more companies."))
COHORT_FULL = Sentence(
    N_("Every place in this cohort is held. Wait until one is free, or edit the cohort to give it"
       " more places.")
)  # fmt: skip


def already_expired(offer: Offer, *, now: datetime) -> Sentence | None:
    """Say that an offer has run out, if it has: its end is exclusive."""
    if now >= offer.expires_at:
        return Sentence(
            N_("This offer expired on %(when)s."),
            {"when": InZone(offer.expires_at, offer.application.call.zone)},
        )
    return None


def not_acceptable(offer: Offer, *, now: datetime) -> Sentence | None:
    """Say why an offer cannot be accepted any more, if so: it ran out, or its cohort is over."""
    return already_expired(offer, now=now) or cohort_over(offer.cohort)


def not_expired(offer: Offer, *, now: datetime) -> Sentence | None:
    """Refuse to let an offer lapse before it expires."""
    if now < offer.expires_at:
        return Sentence(N_("This offer is still open."))
    return None


def answer_until(offered_at: datetime, days: int, zone: str) -> datetime:
    """Return when an offer ends: the first noon, where the call is, that leaves so many days."""
    local = offered_at.astimezone(ZoneInfo(zone))
    noon = datetime.combine(local.date() + timedelta(days=days), NOON, ZoneInfo(zone))
    if local.time() > NOON:
        noon = datetime.combine(noon.date() + timedelta(days=1), NOON, ZoneInfo(zone))
    return noon.astimezone(offered_at.tzinfo)


def out_of_turn(*, is_next: bool, reason: str) -> Sentence | None:
    """Refuse to pass over the next on the waiting list without a reason."""
    if is_next or reason.strip():
        return None
    return Sentence(N_("Somebody else is next on the waiting list. Write why you pass them over."))


def all_promised(offers: int, free: int) -> Sentence | None:
    """Say that approved offers need every place that is free, if they do."""
    if not 0 < free <= offers:
        return None
    values = {"offers": offers, "free": free}
    return Sentence(
        N_("Free places: %(free)s. Approved offers that are not published: %(offers)s. If you offer"
           " a place here, there are too few for them."),
        values,
    )  # fmt: skip


def no_free_place(cohort: Cohort) -> Sentence | None:
    """Say that a cohort is over or full, if so: for the page of a form that takes a place."""
    return cohort_over(cohort) or (COHORT_FULL if cohort.held >= cohort.capacity else None)


def cohort_over(cohort: Cohort) -> Sentence | None:
    """Say that a cohort takes nobody any more, if it is over."""
    return COHORT_OVER if cohort.state in OVER else None


def offer_reminder_of(offer: Offer, *, now: datetime) -> str | None:
    """Name the reminder of an offer whose time it is, if any.

    One that would follow soon after the offer itself is none.
    """
    left = offer.expires_at - now
    if left <= timedelta(0):
        return None
    name = next((name for name, before in OFFER_REMINDERS if left <= before), None)
    if name and offer.offered_at + TOO_SOON < offer.expires_at - dict(OFFER_REMINDERS)[name]:
        return name
    return None
