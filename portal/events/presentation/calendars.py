"""Events and places as entries of a calendar, in the reader's language."""

from typing import Any

from flask_babel import gettext as _

from portal.core.wording import N_
from portal.events.presentation.events import country, hours
from portal.models import (
    ACTIVE_STATES,
    Delegate,
    DelegateState,
    Event,
    EventState,
    FormerDelegate,
)
from portal.platform import language
from portal.platform.calendar import CalendarEntry, uid

#: Outlook shows what is cancelled like everything else, so the title says it.
CANCELLED = N_("Cancelled: %(event)s")
PLACE_CANCELLED = N_("Cancelled: place at %(event)s")


def ended_title(event: Event) -> str:
    """Return the title template of a place that was cancelled or given up."""
    return CANCELLED if event.state is EventState.CANCELLED else PLACE_CANCELLED


def in_paragraphs(*parts: str) -> str:
    """Return the text of an entry, without what is empty."""
    return "\n\n".join(part for part in parts if part)


def event_entry(event: Event, *, base: str) -> CalendarEntry:
    """Return a public event as an entry."""
    url, cancelled = f"{base}/events/{event.slug}", event.state is EventState.CANCELLED
    title = language.localized_text(event, "title")
    return CalendarEntry(
        uid=uid("event", event.id),
        title=language.translate(CANCELLED, event=title) if cancelled else title,
        text=in_paragraphs(language.localized_text(event, "standfirst"), hours(event), url),
        url=url,
        sequence=event.sequence,
        changed_at=event.updated_at,
        cancelled=cancelled,
        **when_and_where(event),
    )


def when_and_where(event: Event) -> dict[str, Any]:
    """Return when and where an event is."""
    parts = [" ".join(event.address.split()), event.place, country(event.country)]
    return {
        "starts_at": event.starts_at,
        "ends_at": event.ends_at,
        "place": ", ".join(part for part in parts if part),
    }


def delegate_entry(delegate: Delegate, *, base: str, with_name: bool) -> CalendarEntry:
    """Return somebody's place at an event as an entry; `with_name` says whose it is."""
    event = delegate.event
    # who has no account could not open the page of their place
    page = f"delegates/{delegate.id}" if delegate.person_id else event.slug
    url = f"{base}/events/{page}"
    title = language.localized_text(event, "title")
    if with_name:
        title = str(_("%(event)s: %(name)s", event=title, name=delegate.name))
    cancelled = delegate.state not in ACTIVE_STATES or event.state is EventState.CANCELLED
    if cancelled:
        title = language.translate(ended_title(event), event=title)
    state, standfirst = _(delegate.state.label), language.localized_text(event, "standfirst")
    return CalendarEntry(
        uid=uid("delegate", delegate.id),
        title=title,
        text=in_paragraphs(state, standfirst, hours(event), url),
        url=url,
        sequence=event.sequence + delegate.sequence,
        changed_at=max(event.updated_at, delegate.updated_at),
        cancelled=cancelled,
        sure=delegate.state is DelegateState.CONFIRMED,
        **when_and_where(event),
    )


def former_entry(former: FormerDelegate, event: Event, *, base: str) -> CalendarEntry:
    """Return the entry of a place that a colleague has now: it is cancelled, and names nobody."""
    url = f"{base}/events/{event.slug}"
    text = str(_("A colleague has this place now."))
    return CalendarEntry(
        uid=uid("delegate", former.delegate_id),
        title=language.translate(ended_title(event), event=language.localized_text(event, "title")),
        text=in_paragraphs(text, url),
        url=url,
        sequence=event.sequence + former.sequence,
        changed_at=max(event.updated_at, former.left_at),
        cancelled=True,
        sure=False,
        **when_and_where(event),
    )
