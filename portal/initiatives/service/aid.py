"""What help is worth beyond its price is aid: held, granted, and taken back if it was not used."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import select

from portal.aid.queries.ledger import entries_about, taken_back
from portal.aid.service import ledger
from portal.aid.service.ledger import AidWords
from portal.aid.service.valuation import AidValue
from portal.aid.wording import stored_text
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.models import Actor, AidEntry, AidHold, AidKind, AidScheme, HelpRequest
from portal.platform.cluster import today
from portal.platform.exchange_rates import KRONER
from portal.platform.language import in_both, in_language, localized_text

UNUSED = N_("Not used: %(number)s of %(agreed)s.")


def hold_help_aid(request: HelpRequest, *, now: datetime) -> None:
    """Hold room for the aid of help that a company still has to take. Raises Refused."""
    scheme = request.item.scheme
    if request.aid_ore and scheme:
        value = AidValue.of(request.aid_ore, KRONER, on=today(now=now))
        ledger.hold_aid(request.organisation, scheme, value, about=request, now=now)


def grant_agreed_aid(request: HelpRequest, *, actor: Actor, now: datetime) -> None:
    """Grant the aid of what was agreed, on the basis that it was offered on. Raises Refused."""
    held_scheme = select(AidScheme).join(AidHold, AidHold.scheme_id == AidScheme.id)
    held_scheme = held_scheme.where(
        AidHold.about_type == request.__tablename__, AidHold.about_id == request.id
    )
    scheme = db.session.scalar(held_scheme) or request.item.scheme
    if not request.aid_ore or scheme is None:
        return
    ledger.release_room(request)
    words = AidWords(scheme=scheme, purpose=Bilingual.of(request.item, "name"))
    value = AidValue.of(request.aid_ore, KRONER, on=today(now=now))
    ledger.grant_aid(request.organisation, value, words, about=request, actor=actor, now=now)


def grant_again(request: HelpRequest, more: int, *, actor: Actor, now: datetime) -> None:
    """Grant the aid of so many that were given all the same. Raises Refused."""
    granted_entries = grants_among(entries_about(request))
    if not (granted_entries and request.agreed):
        return
    value = AidValue.of(
        granted_entries[0].amount * more // request.agreed, KRONER, on=today(now=now)
    )
    words = AidWords(
        scheme=granted_entries[0].scheme, purpose=stored_text(granted_entries[0], "purpose")
    )
    ledger.grant_aid(request.organisation, value, words, about=request, actor=actor, now=now)


def take_back(request: HelpRequest, unused: int, *, actor: Actor, now: datetime) -> None:
    """Take back the aid of what was agreed and not used, and release what was held for it.

    What staff took back by hand counts towards it: the aid of what was delivered stays.
    """
    ledger.release_room(request)
    granted_entries = grants_among(entries_about(request))
    if not (granted_entries and request.agreed and unused):
        return
    ledger.lock_scheme(granted_entries[0].scheme)  # staff may be taking back a part
    entries = entries_about(request)
    reason = in_both(Sentence(UNUSED, {"number": unused, "agreed": request.agreed}))
    whole, missing = granted_entries[0].amount, request.agreed - (request.delivered or 0)
    stays = whole - whole * missing // request.agreed
    back = sum(entry.amount for entry in entries) - stays
    for entry in reversed(granted_entries):
        left = entry.amount + sum(e.amount for e in entries if e.reverses_id == entry.id)
        amount, cents = min(back, left), entry.cents - taken_back(entry)
        if amount < left:
            cents = min(cents, entry.cents * amount // entry.amount)
        if amount > 0 and cents > 0:
            ledger.take_back(entry, cents, amount=amount, reason=reason, actor=actor, now=now)
            back -= amount


def grants_among(entries: Sequence[AidEntry]) -> Sequence[AidEntry]:
    """Return the grants among lines of the ledger."""
    return [entry for entry in entries if entry.kind is AidKind.GRANTED]


def name_for(request: HelpRequest) -> str:
    """Return what the help is called in the language of whoever asked for the company.

    That of the organisation says only in which its description is written.
    """
    with in_language(request.asked_by.language):
        return str(localized_text(request.item, "name"))
