"""The edge where marked text becomes somebody's language."""

from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from datetime import date, datetime, timedelta
from decimal import Decimal
from functools import lru_cache, partial
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from babel.dates import format_date, format_datetime, format_timedelta, get_timezone_location
from babel.numbers import format_decimal
from flask import Flask, g, has_app_context, has_request_context, request
from flask_babel import force_locale, get_locale, get_translations
from jinja2 import pass_eval_context
from jinja2.nodes import EvalContext
from markupsafe import Markup, escape
from werkzeug.datastructures import LanguageAccept
from werkzeug.http import parse_accept_header

from portal.core.alphabet import name_key
from portal.core.vocabulary import Word
from portal.core.wording import (
    N_,
    NAMELESS,
    Bilingual,
    InZone,
    Money,
    Quotation,
    Sentence,
    TimeSpan,
)
from portal.extensions import babel
from portal.models.base import PersonName

#: The languages we speak, in the order in which we prefer them.
LANGUAGES = ("en", "nb")
#: What people call them, each in itself.
NAMES = {"en": "English", "nb": "Norsk"}
#: What is said of a text that there is in one language only.
ONLY_IN = {"en": N_("Only in English"), "nb": N_("Only in Norwegian")}
#: How a browser may ask for Norwegian.
ASKED = {"nb": "nb", "no": "nb", "nn": "nb", "en": "en", "da": "nb"}
COOKIE = "language"
ZONE = "Europe/Oslo"
#: Whose clock a time is of, and what the reader's own shows then.
CLOCK = N_("%(time)s %(place)s time")
OWN_CLOCK = N_("%(said)s (%(time)s in %(place)s)")
FROM_TO = N_("%(first)s to %(last)s")

#: British order of day and month; the same for everybody who reads English.
LOCALES = {"en": "en_GB", "nb": "nb_NO"}


def init_app(app: Flask, catalogues: Path) -> None:
    """Choose the language of each page; stop if a catalogue was left uncompiled."""
    babel.init_app(
        app, default_translation_directories=str(catalogues), locale_selector=select_language
    )
    environment: Any = app.jinja_env  # to which the extension of Jinja adds this method
    environment.install_gettext_callables(look_up, look_up_plural, newstyle=True)
    # In the place of Jinja's own, which makes each of a page's hundred texts anew.
    environment.globals["_"] = environment.globals["gettext"] = template_text
    with app.app_context():
        compiled = {locale.language for locale in babel.list_translations()}
    if missing := set(LANGUAGES) - compiled - {"en"}:
        raise RuntimeError(f"Compile the catalogues (pybabel compile -d translations): {missing}")


def erased_name() -> str:
    """Return what somebody is called whose name was erased."""
    return translate(NAMELESS)


PersonName.nameless = staticmethod(erased_name)


def select_language() -> str:
    """Return the language of this page: chosen, else the reader's own, else what the browser asks.

    The person signed in is not asked here: their language is put in the cookie when they sign in.
    """
    return read_preference() if has_request_context() else LANGUAGES[0]


def chosen_language() -> str | None:
    """Return the language that was chosen in this browser, if one was."""
    chosen = request.cookies.get(COOKIE)
    return chosen if chosen in LANGUAGES else None


def read_preference() -> str:
    """Read the cookie, or the wishes of the browser; who has neither reads the cluster's first.

    The cluster is known when a page of ours was reached; what fails before speaks English.
    """
    if chosen := chosen_language():
        return chosen
    from_header = requested_language(request.environ.get("HTTP_ACCEPT_LANGUAGE", ""))
    if from_header:
        return from_header
    cluster = g.get("cluster")
    return cluster.language if cluster else LANGUAGES[0]


@lru_cache(maxsize=1024)
def requested_language(header: str) -> str | None:
    """Return which of our languages an Accept-Language header asks for, if it asks for any."""
    best = parse_accept_header(header, LanguageAccept).best_match(list(ASKED))
    return ASKED.get(best or "")


def current() -> str:
    """Return the two letters of the language in force, in a request or in a letter.

    They are noted, because every text of a page asks for them.
    """
    if not has_app_context():
        return LANGUAGES[0]
    letters: str | None = g.get("language")
    if letters is None:
        locale = get_locale()
        letters = g.language = locale.language if locale else LANGUAGES[0]
    return letters


@contextmanager
def in_language(language: str) -> Iterator[None]:
    """Speak another language until the block ends."""
    before = current()
    with force_locale(language):
        g.language = language
        try:
            yield
        finally:
            g.language = before


def translate(text: str, /, **values: object) -> str:
    """Put a marked text into the language in force, and values into its gaps."""
    translated = look_up(text)
    return translated % values if values else translated


def look_up(text: str) -> str:
    """Return a marked text in the language in force, with its gaps."""
    return _translation(text, current())


@lru_cache(maxsize=8192)
def _translation(text: str, _language: str) -> str:
    if not text:
        return ""  # for which gettext gives what a catalogue says of itself
    return str(get_translations().ugettext(text))  # which are those of the language in force


@pass_eval_context
def template_text(context: EvalContext, text: str, /, **values: object) -> str:
    """Return a marked text for a template; what is put in its gaps is escaped on a page."""
    if not context.autoescape:
        return look_up(text) % values
    return Markup(look_up(text)) % values if values else _page_text(text, current())  # noqa: S704


@lru_cache(maxsize=8192)
def _page_text(text: str, language: str) -> Markup:
    return Markup(_translation(text, language)) % {}  # noqa: S704 - our own, in which %% is %


def look_up_plural(one: str, many: str, number: int) -> str:
    """Return a marked text for so many, in the language in force, with its gaps."""
    return str(get_translations().ungettext(one, many, number))


class OtherLanguage(str):
    """A text that its reader's language lacks, or a sentence that quotes one: HTML says which.

    `language` is that of the whole text; a sentence that quotes another language has its own.
    """

    __slots__ = ("html", "language")

    html: Markup
    language: str

    @classmethod
    def make(cls, text: str, language: str, html: Markup | None = None) -> "OtherLanguage":
        """Return a text with its language, or with the HTML that says where it changes."""
        instance = cls(text)
        instance.language = language
        instance.html = html or Markup('<span lang="{}">{}</span>').format(language, text)
        return instance

    def __html__(self) -> str:
        """Return the text for a page; browsers and screen readers then read it as what it is."""
        return self.html


def translate_sentence(sentence: Sentence) -> str:
    """Put a sentence into the language of whoever is reading, and the words in its gaps too."""
    translated = look_up(sentence.text)
    if not sentence.values:
        return translated
    gaps = PlaceholderValues(sentence.values)
    text = translated % gaps
    if gaps.in_other_language:
        return OtherLanguage.make(text, current(), escape(translated) % gaps)
    return text


def in_both(sentence: Sentence) -> Bilingual:
    """Translate a sentence into both languages, for storing."""
    texts = []
    for language in ("en", "nb"):
        with in_language(language):
            texts.append(str(translate_sentence(sentence)))
    return Bilingual(*texts)


class PlaceholderValues(dict[str, object]):
    """What stands in the gaps of a sentence, put into words only where there is such a gap."""

    in_other_language = False

    def __getitem__(self, gap: str) -> object:
        """Return what to say in a gap, and remember whether the reader's language lacks it."""
        value = translate_value(super().__getitem__(gap))
        self.in_other_language |= isinstance(value, OtherLanguage)
        return value


def translate_value(value: object) -> object:
    """Put what stands in a gap into the reader's language and zone."""
    if type(value) is str:
        return value
    return next((write(value) for kind, write in WRITTEN if isinstance(value, kind)), value)


def quote(quotation: Quotation | str) -> str:
    """Return what somebody wrote, with its language if that is not the reader's."""
    text = localized_text(quotation) if isinstance(quotation, Quotation) else quotation
    if not isinstance(text, OtherLanguage):
        return text
    marked_text = written_in(text)
    return OtherLanguage.make(f"{text} ({marked_text})", current(), text.html + f" ({marked_text})")


def localized_text(row: object, field: str = "") -> str:
    """Return a text that is kept in both languages, in the reader's, else in the other.

    One in the other language says so on a page.
    """
    first, second = ("nb", "en") if current() == "nb" else ("en", "nb")
    between = "_" if field else ""
    texts = row.get if isinstance(row, dict) else partial(getattr, row)
    if own := texts(f"{field}{between}{first}"):
        return str(own)
    other = texts(f"{field}{between}{second}")
    return OtherLanguage.make(other, second) if other else ""


def by_name(row: object) -> str:
    """Return what lists sort a row by: its name as the reader sees it, in whichever language."""
    return name_key(localized_text(row, "name"))


def in_order(text: Bilingual) -> tuple[str, str]:
    """Return what is kept in both languages, the reader's first."""
    return (text.nb, text.en) if current() == "nb" else (text.en, text.nb)


def written_in(text: str) -> str:
    """Say in which language a text is, if it is not the reader's."""
    if not isinstance(text, OtherLanguage) or text.language == current():
        return ""
    return translate(ONLY_IN[text.language])


@lru_cache(maxsize=4096)
def _day(value: date, language: str) -> str:
    pattern = "d\N{NO-BREAK SPACE}MMMM y" if language == "en" else "d.\N{NO-BREAK SPACE}MMMM y"
    return format_date(value, format=pattern, locale=LOCALES[language])


@lru_cache(maxsize=4096)
def _day_of(value: datetime, language: str, zone: str) -> str:
    return _day(value.astimezone(ZoneInfo(zone)).date(), language)


@lru_cache(maxsize=4096)
def _moment(value: datetime, language: str, zone: str) -> str:
    pattern = (
        "EEEE d\N{NO-BREAK SPACE}MMMM y 'at'\N{NO-BREAK SPACE}HH:mm"
        if language == "en"
        else "EEEE d.\N{NO-BREAK SPACE}MMMM y 'kl.'\N{NO-BREAK SPACE}HH:mm"
    )
    return format_datetime(value, pattern, tzinfo=ZoneInfo(zone), locale=LOCALES[language])


@lru_cache(maxsize=4096)
def _short(value: datetime, language: str, zone: str) -> str:
    pattern = (
        "d\N{NO-BREAK SPACE}MMM y, HH:mm"
        if language == "en"
        else "d.\N{NO-BREAK SPACE}MMM y, HH:mm"
    )
    return format_datetime(value, pattern, tzinfo=ZoneInfo(zone), locale=LOCALES[language])


def day(value: date) -> str:
    """Write a day: 2 December 2026."""
    if isinstance(value, datetime):
        return _day_of(value, current(), zone())
    return _day(value, current())


def moment(value: datetime, zone_name: str | None = None) -> str:
    """Write a moment: Tuesday 1 December 2026 at 12:00. In a zone that is given, it is named."""
    text = _moment(value, current(), zone_name or zone())
    return name_clock(text, zone_name, value) if zone_name else text


def short(value: datetime, zone_name: str | None = None) -> str:
    """Write a moment briefly, for tables and timelines: 1 Dec 2026, 12:00."""
    text = _short(value, current(), zone_name or zone())
    return name_clock(text, zone_name, value) if zone_name else text


def deadline(value: datetime) -> str:
    """Write until when something holds that has no zone of its own: on the reader's clock."""
    return moment(value, zone())


def period(first: datetime, last: datetime, zone_name: str, *, brief: bool = False) -> str:
    """Write from when to when something is; one day is said once."""
    write = _short if brief else _moment
    begins, ends = write(first, current(), zone_name), write(last, current(), zone_name)
    if day_of(first, zone_name) == day_of(last, zone_name):
        ends = _time(last, current(), zone_name)
    return name_clock(translate(FROM_TO, first=begins, last=ends), zone_name, first, last)


def name_clock(text: str, zone_name: str, *moments: datetime) -> str:
    """Say whose clock a time is of, and what the reader's own shows then if that is another."""
    if "/" in zone_name:
        text = translate(CLOCK, time=text, place=town(zone_name))
    else:
        text = f"{text} {zone_name}"  # UTC is no town's
    if zone_name == reader_zone():
        return text
    there, own = ZoneInfo(zone_name), ZoneInfo(reader_zone())
    if moments[0].astimezone(there).utcoffset() == moments[0].astimezone(own).utcoffset():
        return text
    days = {day_of(each, name) for each in moments for name in (zone_name, reader_zone())}
    weekday = "EEEE " if len(days) > 1 else ""
    times = [_time(each, current(), reader_zone(), weekday=weekday) for each in moments]
    time = times[0] if len(times) == 1 else translate(FROM_TO, first=times[0], last=times[1])
    return translate(OWN_CLOCK, said=text, time=time, place=town(reader_zone()))


def day_of(value: datetime, zone_name: str) -> date:
    """Return the day that it is somewhere at a moment."""
    return value.astimezone(ZoneInfo(zone_name)).date()


@lru_cache(maxsize=4096)
def _time(value: datetime, language: str, zone: str, *, weekday: str = "") -> str:
    pattern = f"{weekday}HH:mm"
    return format_datetime(value, pattern, tzinfo=ZoneInfo(zone), locale=LOCALES[language])


def town(zone_name: str) -> str:
    """Return the town whose clock a zone shows, as the reader calls it."""
    return _town(zone_name, current())


@lru_cache(maxsize=1024)
def _town(zone_name: str, language: str) -> str:
    return get_timezone_location(zone_name, return_city=True, locale=LOCALES[language])


def zone() -> str:
    """Return the zone of the cluster, whose clock counts where no other is named."""
    return str(g.get("zone", ZONE)) if has_app_context() else ZONE


def reader_zone() -> str:
    """Return the zone that the reader of a page or a letter lives in; else the cluster's."""
    return str(has_app_context() and g.get("reader_zone") or zone())


@contextmanager
def in_reader_zone(name: str) -> Iterator[None]:
    """Write for a while for somebody who lives in a zone; without a name, in the cluster's."""
    before = g.get("reader_zone", "")
    g.reader_zone = name
    try:
        yield
    finally:
        g.reader_zone = before


def span(length: timedelta) -> str:
    """Write a length of time in its largest unit: 9 days."""
    if length >= timedelta(hours=1):
        length = timedelta(minutes=length // timedelta(minutes=1))
    return _span(length, current())


@lru_cache(maxsize=4096)
def _span(length: timedelta, language: str) -> str:
    threshold = 1.5 if length >= timedelta(hours=1) else 1
    text = format_timedelta(length, threshold=threshold, locale=LOCALES[language])
    # CLDR counts Norwegian days as “døgn”, which people say of nights and not of deadlines.
    return text.replace("1 døgn", "1 dag") if text == "1 døgn" else text.replace("døgn", "dager")


def number(value: float | Decimal) -> str:
    """Write a number with the reader's separators."""
    return _number(value, current())


@lru_cache(maxsize=4096, typed=True)
def _number(value: float | Decimal, language: str) -> str:
    return format_decimal(value, locale=LOCALES[language])


def money(hundredths: int, currency: str) -> str:
    """Write an amount with its currency, so that no line breaks between them: NOK 4,500."""
    return _money(hundredths, currency, current())


@lru_cache(maxsize=4096)
def _money(hundredths: int, currency: str, language: str) -> str:
    pattern = "#,##0" if hundredths % 100 == 0 else "#,##0.00"
    figures = format_decimal(Decimal(hundredths) / 100, format=pattern, locale=LOCALES[language])
    return with_currency(figures, currency)


def with_currency(figures: str, currency: str) -> str:
    """Put the currency on its side of a number that is written already."""
    kroner = currency == "NOK"
    text = translate(N_("NOK %(amount)s"), amount=figures) if kroner else f"{currency} {figures}"
    return text.replace(" ", "\N{NO-BREAK SPACE}")


#: How each kind of value is written in a gap; a moment is a day too, so that it comes first.
WRITTEN: Sequence[tuple[type[Any], Callable[[Any], object]]] = (
    (Word, lambda word: translate(word.label)),
    (Sentence, translate_sentence),
    (Quotation, quote),
    (Bilingual, localized_text),
    (Money, lambda sum_: money(sum_.hundredths, sum_.currency)),
    (InZone, lambda zoned: moment(zoned.at, zoned.zone)),
    (TimeSpan, lambda time: period(time.first, time.last, zone())),
    (datetime, deadline),
    (date, day),
    (float, number),
)
#: What these were called before.
tell, say, says = translate, translate_sentence, localized_text
