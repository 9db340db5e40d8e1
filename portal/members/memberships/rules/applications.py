"""Prices by day and size, first periods, what an application lacks, whose turn it is."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime
from typing import Protocol

from portal.core.wording import N_, Sentence
from portal.members.organisations.rules.memberships import CORRECTED_WITHIN, next_span
from portal.models import (
    JoiningState,
    MembershipApplication,
    MembershipTier,
    MembershipYear,
    PriceBand,
    SizeClass,
    TierPrice,
)
from portal.platform import language

OVERLAPS = Sentence(
    N_(
        "There is a price for this size in these days already. Let that one end first, or take it"
        " away."
    )
)
NO_LENGTH = Sentence(N_("The first day after must come later than the first day."))
NO_REASON = Sentence(N_("Tell us why you would like to join."))
NO_SIZE = Sentence(N_("Say on the page of your organisation how many people work there."))
NO_BILLING = Sentence(N_("Say where invoices go."))
NOT_OFFERED = Sentence(N_("This kind of membership is not offered any more. Choose another."))
NOT_OVER = Sentence(N_("There is still time to answer."))


class Span(Protocol):
    """Anything in force from a day, with an optional exclusive end."""

    from_on: date
    to_on: date | None


def wrong_price(others: Iterable[Span], from_on: date, to_on: date | None) -> Sentence | None:
    """Say why a price cannot be kept beside the others of its tier and size."""
    if to_on is not None and to_on <= from_on:
        return NO_LENGTH
    overlaps = (
        (other.to_on is None or from_on < other.to_on) and (to_on is None or other.from_on < to_on)
        for other in others
    )
    return OVERLAPS if any(overlaps) else None


def price_to_follow(others: Iterable[TierPrice], from_on: date, *, today: date) -> TierPrice | None:
    """Return the price that ends when another begins. What held on days gone by stays."""
    if from_on < today:
        return None
    earlier = (row for row in others if row.from_on < from_on)
    return next((row for row in earlier if in_force(row, today=from_on)), None)


def in_force(span: Span, *, today: date) -> bool:
    """Tell whether something is in force on a day."""
    return span.from_on <= today and (span.to_on is None or today < span.to_on)


def price_for(
    prices: Sequence[TierPrice], size: SizeClass | None, *, today: date
) -> TierPrice | None:
    """Return what a year costs an organisation of a size: its own price, else that of any size."""
    now = {row.band: row for row in prices if in_force(row, today=today)}
    own = PriceBand.of(size.value) if size else PriceBand.ANY
    return now.get(own) or now.get(PriceBand.ANY)


def first_day_without_price(prices: Sequence[TierPrice], *, today: date) -> date | None:
    """Return the first day from today on which a size has no price, though it had one."""
    ends = [(row.band, max(row.to_on, today)) for row in prices if row.to_on]
    gaps = (
        day
        for band, day in ends
        for size in SizeClass
        if band in {PriceBand.of(size.value), PriceBand.ANY}
        if price_for(prices, size, today=day) is None
    )
    return min(gaps, default=None)


def first_period(year: MembershipYear, from_on: date) -> tuple[date, date]:
    """Return the first period of a membership: its first day, and the first day after it.

    What little is left of a calendar year belongs to the next, as it does in renewals.
    """
    if year is MembershipYear.CALENDAR:
        return next_span(from_on, year)
    try:
        return from_on, from_on.replace(year=from_on.year + 1)
    except ValueError:
        return from_on, date(from_on.year + 1, 3, 1)


def missing_answers(row: MembershipApplication) -> list[Sentence]:
    """Return what has to be there before an application can be sent, and is not."""
    reasons = (
        (not row.answers.get("why"), NO_REASON),
        (row.organisation.size is None, NO_SIZE),
        (not row.billing_email, NO_BILLING),
        (not row.tier.open_to_apply, NOT_OFFERED),
    )
    return [reason for missing, reason in reasons if missing]


def cannot_send(row: MembershipApplication, *, now: datetime) -> Sentence | None:
    """Say why an application cannot be sent."""
    return next(iter(missing_answers(row)), None)


def cannot_lapse(row: MembershipApplication, *, now: datetime) -> Sentence | None:
    """Say why an application cannot lapse yet: its question may still be answered."""
    return NOT_OVER if row.answer_by is None or now < row.answer_by else None


def needs_two(tier: MembershipTier, *, always: bool) -> bool:
    """Tell whether becoming such a member takes two approvals."""
    return always or tier.two_approve


def waits_for_us(row: MembershipApplication) -> bool:
    """Tell whether it is our turn."""
    return row.state is JoiningState.SUBMITTED


def is_late(promised_at: datetime | None, state: JoiningState, *, now: datetime) -> bool:
    """Tell whether we broke our promise: an answer was due, and it is our turn."""
    ours = state is JoiningState.SUBMITTED
    return ours and promised_at is not None and promised_at <= now


def is_new_price(price: TierPrice, *, today: date) -> bool:
    """Tell whether a price may be a mistake: it had not begun yesterday, or was entered lately."""
    entered_on = language.day_of(price.created_at, language.zone())
    return price.from_on >= today or entered_on > today - CORRECTED_WITHIN
