"""What every template may use."""

import re
from collections.abc import Callable
from datetime import date, datetime, timedelta
from html import unescape

from flask import Flask, current_app, has_request_context, request
from flask_babel import ngettext
from jinja2 import Environment, pass_environment
from jinja2.utils import urlize
from markupsafe import Markup, escape

from portal.core.numbers import in_threes
from portal.core.vocabulary import Word
from portal.core.wording import N_
from portal.platform import cluster, language
from portal.platform.auth.who import request_time
from portal.web import navigation, unsent_forms
from portal.web.access import find_actor_if_known
from portal.web.statics import asset, asset_bootstrap

THEME = "theme"
THEMES = ("auto", "light", "dark")
SOON = timedelta(days=10)
#: What is further away is told in months.
TOLD_IN_DAYS = timedelta(days=60)
ELEMENT = re.compile(r"<[^>]*>")
#: Words that no line ends in: “e-mail”, “E-postadresse”.
SHORT_BEGINNING = re.compile(r"(?<![\w\-/\"=])(e-\w+)", re.IGNORECASE)


def init_app(app: Flask) -> None:
    """Teach templates our filters, and what they know of the request."""
    environment = app.jinja_env
    environment.filters.update(
        day=language.day,
        moment=language.moment,
        deadline=language.deadline,
        period=language.period,
        town=language.town,
        say=language.translate_sentence,
        short=language.short,
        number=language.number,
        in_threes=in_threes,
        breakable_address=breakable_address,
        meeting_place=meeting_place,
        ago=ago,
        left=time_left,
        soon=is_soon,
        plain=plain,
        unbroken=unbroken,
        written_in=language.written_in,
        quote=language.quote,
    )
    environment.globals.update(
        says=language.localized_text,
        asset=asset,
        asset_bootstrap=asset_bootstrap,
        status=status,
        span=span,
        names_of_languages=language.NAMES,
        here="",
        csrf_token=unsent_forms.form_token,
        texts_to_copy=unsent_forms.texts_to_copy,
    )
    app.context_processor(template_context)


def template_context() -> dict[str, object]:
    """Return what a page knows of its reader; a stranger's page touches no session.

    A letter that a job writes is no page, and knows nothing but what it is given.
    """
    if not has_request_context():
        return {}
    actor = find_actor_if_known()
    chosen = request.cookies.get(THEME)
    base = str(current_app.config["BASE_URL"])
    return {
        "actor": actor,
        "csrf_token": unsent_forms.form_token,  # in the place of Flask-WTF's own
        "cluster": cluster.profile(),
        "language": language.current(),
        "theme": chosen if chosen in THEMES else THEMES[0],
        "navigation": navigation.links(actor),
        "now": request_time(),
        "today": cluster.today(now=request_time()),
        "base_url": base,
        "canonical": base + request.path,
    }


def plain(text: str) -> str:
    """Return a text for an attribute or a title, which hold no elements that name a language."""
    return unescape(ELEMENT.sub("", text)) if isinstance(text, Markup) else str(text)


def unbroken(heading: Markup) -> Markup:
    """Keep words such as “e-mail” whole in a heading, whose few words would else end in “e-”."""
    return Markup(SHORT_BEGINNING.sub(r'<span class="nowrap">\1</span>', str(escape(heading))))  # noqa: S704


def ago(value: datetime) -> str:
    """Write how long ago something was: “3 days ago”."""
    length = request_time() - value
    if length < timedelta(minutes=1):
        return language.translate(N_("a moment ago"))
    return language.translate(N_("%(length)s ago"), length=language.span(length))


def time_left(value: datetime) -> str:
    """Write how long there is until something: “9 days left”."""
    length = value - request_time()
    if length <= timedelta(0):
        return language.translate(N_("closed"))
    if timedelta(days=1) <= length <= TOLD_IN_DAYS:
        return str(ngettext("%(num)s day left", "%(num)s days left", days_until(value)))
    hour = timedelta(hours=1)
    if hour <= length < 2 * hour:
        return language.translate(N_("%(num)s minutes left"), num=length // timedelta(minutes=1))
    if length > hour:
        length -= length % hour  # never more time than there is
    return language.translate(N_("%(length)s left"), length=language.span(length))


def days_until(value: datetime) -> int:
    """Count the days on a calendar until something ends; what ends at midnight ends that day."""
    zone = language.reader_zone()
    last = language.day_of(value - timedelta(seconds=1), zone)
    return max(1, (last - language.day_of(request_time(), zone)).days)


def is_soon(value: datetime) -> bool:
    """Tell whether a moment is near enough to be shown as a warning about time."""
    return timedelta(0) < value - request_time() < SOON


def meeting_place(place: str) -> Markup:
    """Write a room, or a link to join: such links are long, so their beginning stands for them."""
    return Markup(urlize(place, trim_url_limit=28, rel="noreferrer"))  # noqa: S704 - it escapes


def breakable_address(address: str) -> Markup:
    """Let the line of an e-mail address that is too long break behind its @, not anywhere."""
    whole = str(escape(address))
    return Markup(whole.replace("@", "@<wbr>"))  # noqa: S704 - escaped above


@pass_environment
def status(environment: Environment, word: Word) -> Markup:
    """Draw where something stands, without an import in each template that shows it."""
    return macro(environment, "status")(word)


@pass_environment
def span(environment: Environment, first: date, last: date) -> Markup:
    """Draw from a day to another, without an import in each template that shows it."""
    return macro(environment, "span")(first, last)


def macro(environment: Environment, name: str) -> Callable[..., Markup]:
    """Return the macro that a component of the same name defines."""
    component = environment.get_template(f"components/{name}.html").module
    macro: Callable[..., Markup] = getattr(component, name)
    return macro
