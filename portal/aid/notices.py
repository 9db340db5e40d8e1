"""The notice that a company gets of each grant, as a letter that it can keep and show."""

import re
from collections.abc import Mapping
from datetime import datetime
from decimal import Decimal
from typing import Any

from portal.aid.mails import NOTHING_LEFT
from portal.aid.queries.granted_terms import quoted_terms
from portal.aid.queries.ledger import recipient_of, reversals
from portal.aid.rules import DE_MINIMIS
from portal.aid.service.valuation import AS_ENTERED
from portal.aid.wording import translated_text
from portal.core.wording import N_
from portal.models import AidEntry, Organisation
from portal.platform import cluster, language
from portal.platform.documents import write_pdf
from portal.platform.exchange_rates import write_rate
from portal.platform.language import localized_text, translate
from portal.platform.money import amount

TELL_ONE_YEAR = N_(
    "You were given aid under %(basis)s. If you are asked what aid you had, tell of this grant"
    " for one year."
)
TELL_YEARS = N_(
    "You were given aid under %(basis)s. If you are asked what aid you had, tell of this grant"
    " for %(years)s years."
)
ALL_TAKEN_BACK = N_("You were given aid under %(basis)s, and we have taken it back.")
SMALL = N_("It is de minimis aid, which is the law’s name for small aid.")
#: An address that ends so lacks its town.
POSTCODE = re.compile(r"\b[0-9]{4}\Z")


def write_notice(entry: AidEntry, *, now: datetime) -> bytes:
    """Write the notice of a grant; its sums and terms stay until something is taken back."""
    title = translate(N_("Notice of aid"))
    last = [entry, *reversals(entry)][-1]
    return write_pdf("letter", title, contents(entry), at=min(last.created_at, now))


def contents(entry: AidEntry) -> Mapping[str, object]:
    """Return what the notice says."""
    profile, organisation = cluster.profile(), recipient_of(entry)
    return {
        "sender": profile.name if profile else "",
        "recipient": [organisation.legal_name, organisation.number or "", address(organisation)],
        "date": language.day(entry.created_at),
        "paragraphs": what_to_tell(entry),
        "headings": [translate(N_("What")), translate(N_("Which"))],
        "facts": [
            [translate(label), text] for label, text in (*facts(entry), *taken_back(entry))
        ],
        "closing": [],
    }  # fmt: skip


def what_to_tell(entry: AidEntry) -> list[str]:
    """Return for how long a company tells others of a grant; of one that is taken back, never."""
    terms, lines = quoted_terms(entry), reversals(entry)
    basis = localized_text(terms, "basis")
    if lines and entry.cents + sum(line.cents for line in lines) == 0:
        return [translate(ALL_TAKEN_BACK, basis=basis), translate(NOTHING_LEFT)]
    tell = TELL_ONE_YEAR if terms.years == 1 else TELL_YEARS
    small = [translate(SMALL)] if entry.scheme.key == DE_MINIMIS else []
    return [translate(tell, basis=basis, years=terms.years), *small]


def address(organisation: Organisation) -> str:
    """Return an address with its town, which the register of companies keeps apart."""
    written, town = organisation.address, organisation.place
    if not written or written.casefold().endswith(town.casefold()):
        return written or town
    return f"{written}{' ' if POSTCODE.search(written) else ', '}{town}"


def taken_back(entry: AidEntry) -> list[tuple[str, str]]:
    """Return what was taken back of a grant since, and what is left; nothing where nothing was."""
    lines = reversals(entry)
    if not lines:
        return []
    left = entry.cents + sum(line.cents for line in lines)
    return [
        *(
            (N_("Taken back"), f"{amount(-line.cents, 'EUR')}, {language.day(line.created_at)}")
            for line in lines
        ),
        (N_("What is left of it"), amount(left, "EUR")),
    ]


def write_rate_of(entry: Any) -> str:
    """Return what one euro cost when a line was valued, with who said so, and its day."""
    rate = language.with_currency(write_rate(Decimal(entry.rate_millionths).scaleb(-6)), "NOK")
    source = entry.rate_source
    source_name = translate(source) if source == AS_ENTERED else source
    return ", ".join(filter(None, (rate, source_name, language.day(entry.rate_on))))


def facts(entry: AidEntry) -> list[tuple[str, str]]:
    """Return what a grant is, line by line."""
    lines = [
        (N_("For what"), translated_text(entry, "purpose")),
        (N_("Legal basis"), localized_text(quoted_terms(entry), "name")),
        (N_("Granted on"), language.day(entry.granted_on)),
        (N_("Worth (gross grant equivalent)"), amount(entry.cents, "EUR")),
    ]
    if entry.currency == "EUR":  # valued one to one, at no rate in kroner
        return lines
    return [
        *lines,
        (N_("Value in its own currency"), amount(entry.amount, entry.currency)),
        (N_("What one euro cost"), write_rate_of(entry)),
    ]
