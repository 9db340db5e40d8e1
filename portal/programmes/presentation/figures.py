"""Figures of companies in words and numbers."""

from datetime import date
from decimal import Decimal

from babel.dates import format_date

from portal.core.wording import N_, Sentence
from portal.models import Figure, FigureMoment, FigureUnit
from portal.platform import language, money
from portal.platform.language import translate, translate_sentence
from portal.programmes.rules.portfolio import FigureChange
from portal.programmes.rules.register_figures import EMPLOYEES, source_in_words

#: What a time is called by which companies are compared.
AT_START, AT_END = N_("At the start"), N_("At the end")
DURING = N_("%(months)s months after the start")
A_YEAR_AFTER, AFTER = N_("A year after the programme"), N_("%(years)s years after the programme")

COMPARED = N_("%(companies)s: %(before)s → %(now)s")
AVERAGED = N_("%(companies)s: %(before)s → %(now)s on average")
ADDED = N_("%(companies)s: %(now)s since the start")
NOBODY, NOTHING_TO_COMPARE = N_("Nobody has answered yet"), N_("Nothing to compare yet")
NOT_LAST_TIME = N_("No company gave it when it was last asked")
JOB, JOBS = N_("%(number)s job"), N_("%(number)s jobs")
OF_ONE, OF_MANY = N_("%(counted)s of %(asked)s company"), N_("%(counted)s of %(asked)s companies")
#: Why companies are in neither sum, or count as nothing.
NOTES = (
    ("closed", N_("closed: %(number)s")),
    ("sold", N_("sold, without a figure: %(number)s")),
    ("unreachable", N_("not reached: %(number)s")),
    ("silent", N_("an answer is missing: %(number)s")),
    ("incomparable", N_("cannot be compared: %(number)s")),
)


def write_number(hundredths: int | None) -> str:
    """Write a figure without its unit, as a form shows it."""
    return "" if hundredths is None else language.number(Decimal(hundredths) / 100)


def write_figure(hundredths: int | None, unit: FigureUnit) -> str:
    """Write a figure with its unit; what nobody answered is no 0."""
    if hundredths is None:
        return "–"
    if unit is FigureUnit.MONEY:
        return money.amount(hundredths)
    number = write_number(hundredths)
    return f"{number}\N{NO-BREAK SPACE}%" if unit is FigureUnit.PERCENT else number


def write_source(note: str) -> str:
    """Write where a value was looked up; a note that is no register's stays as it is."""
    words = source_in_words(note)
    return translate_sentence(words) if words else note


def write_month(day: date) -> str:
    """Write a month briefly, as below a curve: Mar ’26, which nobody takes for a day."""
    locale = language.LOCALES[language.current()]
    return str(format_date(day, "LLL ’yy", locale=locale)).replace(".", "")


def name_time(moment: FigureMoment, months: int) -> str:
    """Say when companies were asked, counted from their first day or their last."""
    if moment is FigureMoment.DURING:
        return translate(DURING, months=months)
    if moment is FigureMoment.AFTERWARDS:
        return translate(A_YEAR_AFTER) if months == 12 else translate(AFTER, years=months // 12)
    return translate(AT_START if moment is FigureMoment.START else AT_END)


def count_companies(counted: int, asked: int) -> str:
    """Say how many of the companies that were asked are counted: “2 of 3 companies”."""
    return translate(OF_ONE if asked == 1 else OF_MANY, counted=counted, asked=asked)


def describe_change(figure: Figure, change: FigureChange) -> str:
    """Say what came of a figure from the start to now: “2 of 3 companies: 5 → 5 jobs”."""
    if not change.counted:
        no_sum = NOT_LAST_TIME if change.companies else NOBODY
        return translate(no_sum if change.before is None else NOTHING_TO_COMPARE)
    share = change.counted if figure.is_share else 1  # which nobody adds up
    now = write_figure(round(change.now / share), figure.unit)
    if figure.key == EMPLOYEES and figure.unit is FigureUnit.PEOPLE:
        now = translate(JOB if now == "1" else JOBS, number=now)
    values = {"companies": count_companies(change.counted, change.companies), "now": now}
    if change.before is None:
        return translate_sentence(Sentence(ADDED, values))
    before = write_figure(round(change.before / share), figure.unit)
    words = AVERAGED if figure.is_share else COMPARED
    return translate_sentence(Sentence(words, values | {"before": before}))


def describe_missing(change: FigureChange) -> str:
    """Say which companies closed, and which are in neither sum."""
    notes = [(text, getattr(change, name)) for name, text in NOTES]
    return ", ".join(translate(text, number=number) for text, number in notes if number)
