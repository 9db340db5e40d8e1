"""What help is worth beyond its price is aid: held, granted, and taken back if it was not used."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import select

from portal.aid.queries.ledger import entries_about, taken_back
from portal.aid.service import ledger
from portal.aid.service.ledger import AidValue, AidWords
from portal.aid.wording import in_both, stored_text
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.models import Actor, AidEntry, AidHold, AidKind, AidScheme, HelpRequest
from portal.platform.cluster import today
from portal.platform.exchange_rates import KRONER
from portal.platform.language import in_language, localized_text

UNUSED = N_("Not used: %(number)s of %(agreed)s.")


def hold(asked: HelpRequest, *, now: datetime) -> None:
    """Hold room for the aid of help that a company still has to take. Raises Refused."""
    scheme = asked.item.scheme
    if asked.aid_ore and scheme:
        value = AidValue.of(asked.aid_ore, KRONER, on=today(now=now))
        ledger.hold(asked.organisation, scheme, value, about=asked, now=now)


def grant(asked: HelpRequest, *, actor: Actor, now: datetime) -> None:
    """Grant the aid of what was agreed, on the basis that it was offered on. Raises Refused."""
    held = select(AidScheme).join(AidHold, AidHold.scheme_id == AidScheme.id)
    held = held.where(AidHold.about_type == asked.__tablename__, AidHold.about_id == asked.id)
    scheme = db.session.scalar(held) or asked.item.scheme
    if not asked.aid_ore or scheme is None:
        return
    ledger.release(asked)
    words = AidWords(scheme=scheme, purpose=Bilingual.of(asked.item, "name"))
    value = AidValue.of(asked.aid_ore, KRONER, on=today(now=now))
    ledger.grant(asked.organisation, value, words, about=asked, actor=actor, now=now)


def grant_again(asked: HelpRequest, more: int, *, actor: Actor, now: datetime) -> None:
    """Grant the aid of so many that were given all the same. Raises Refused."""
    given = grants(entries_about(asked))
    if not (given and asked.agreed):
        return
    value = AidValue.of(given[0].amount * more // asked.agreed, KRONER, on=today(now=now))
    words = AidWords(scheme=given[0].scheme, purpose=stored_text(given[0], "purpose"))
    ledger.grant(asked.organisation, value, words, about=asked, actor=actor, now=now)


def take_back(asked: HelpRequest, unused: int, *, actor: Actor, now: datetime) -> None:
    """Take back the aid of what was agreed and not used, and let go what was held for it."""
    ledger.release(asked)
    entries = entries_about(asked)
    given = grants(entries)
    if not (given and asked.agreed and unused):
        return
    reason = in_both(Sentence(UNUSED, {"number": unused, "agreed": asked.agreed}))
    back = given[0].amount * unused // asked.agreed
    for entry in reversed(given):
        left = entry.amount + sum(e.amount for e in entries if e.reverses_id == entry.id)
        amount, cents = min(back, left), entry.cents - taken_back(entry)
        if amount < left:
            cents = min(cents, entry.cents * amount // entry.amount)
        if amount > 0 and cents > 0:
            ledger.take_back(entry, cents, amount=amount, reason=reason, actor=actor, now=now)
            back -= amount


def grants(entries: Sequence[AidEntry]) -> Sequence[AidEntry]:
    """Return the grants among lines of the ledger."""
    return [entry for entry in entries if entry.kind is AidKind.GRANTED]


def name_for(asked: HelpRequest) -> str:
    """Return what the help is called in the language of whoever asked for the company.

    That of the organisation says only in which its description is written.
    """
    with in_language(asked.asked_by.language):
        return str(localized_text(asked.item, "name"))
