"""When and where an event is, and until when one can register, in words."""

from datetime import timedelta
from functools import lru_cache

from babel import Locale
from babel.dates import format_date
from flask_babel import gettext as _, ngettext

from portal.core.alphabet import name_key
from portal.core.wording import N_
from portal.events import rules
from portal.models import Event, EventPhase
from portal.platform import language
from portal.platform.auth.who import request_time

#: ISO 3166 codes that are reserved for other uses than countries.
NO_COUNTRIES = {"EU", "EZ", "QO", "UN", "XA", "XB", "ZZ"}
TERMS = {
    EventPhase.OPEN: N_("Register before %(when)s"),
    EventPhase.ANNOUNCED: N_("Registration opens %(when)s"),
}


def days(event: Event) -> str:
    """Write on which days an event is: “10 to 13 September 2027”.

    One that ends at midnight ends on the day before.
    """
    first = language.day_of(event.starts_at, event.zone)
    last = language.day_of(event.ends_at - timedelta(microseconds=1), event.zone)
    if first == last:
        return language.day(first)
    begins = language.day(first)
    if first.year == last.year:
        spoken = language.current()
        dot = "." if spoken == "nb" else ""
        short = f"d{dot}" if first.month == last.month else f"d{dot}\N{NO-BREAK SPACE}MMMM"
        begins = format_date(first, short, locale=language.LOCALES[spoken])
    return str(_("%(first)s to %(last)s", first=begins, last=language.day(last)))


def hours(event: Event) -> str:
    """Write when an event begins and ends on the clock where it is held."""
    return language.period(event.starts_at, event.ends_at, event.zone)


@lru_cache(maxsize=8)
def countries(spoken: str) -> dict[str, str]:
    """Return the names of all countries by their codes, in the order of their names."""
    names = Locale.parse(language.LOCALES[spoken]).territories
    by_code = {
        code: name
        for code, name in names.items()
        if len(code) == 2 and code.isalpha() and code not in NO_COUNTRIES
    }
    return dict(sorted(by_code.items(), key=lambda each: name_key(each[1])))


def country(code: str) -> str:
    """Return what a country is called."""
    return countries(language.current()).get(code, code)


def days_until(event: Event) -> str:
    """Write how many days there are until an event, as a calendar counts them where it is held."""
    now = request_time()
    if event.starts_at <= now:
        return str(_("on now"))
    number = (language.day_of(event.starts_at, event.zone) - language.day_of(now, event.zone)).days
    if number == 0:
        return str(_("today"))
    if number == 1:
        return str(_("tomorrow"))
    return str(ngettext("in %(num)s day", "in %(num)s days", number))


def registration_term(event: Event) -> str:
    """Write until or from when people can register, or where the event stands."""
    phase = rules.phase(event, now=request_time())
    if phase not in TERMS:
        return language.translate(phase.label)
    opens, closes = event.registration_opens_at, event.registration_closes_at
    when = closes if phase is EventPhase.OPEN else opens
    return language.translate(TERMS[phase], when=language.short(when, event.zone))
