"""Calendars: of the public events, of one delegate, and somebody's own by a secret address."""

from collections.abc import Sequence

from flask import Response, current_app, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.events.presentation.calendars import delegate_entry, event_entry, former_entry
from portal.events.queries import calendars as queries
from portal.events.service import calendars as service
from portal.events.views.blueprint import bp
from portal.models import CalendarFeed, Delegate, Person
from portal.platform import calendar, cluster
from portal.platform.calendar import CalendarEntry
from portal.platform.language import in_language
from portal.web.access import current_actor, everyone, request_time, sees, signed_in
from portal.web.forms.form import Form

MEDIA_TYPE = "text/calendar; charset=utf-8"


def base_url() -> str:
    """Return the portal's own address."""
    return str(current_app.config["BASE_URL"])


def cluster_name() -> str:
    """Return what the cluster is called."""
    profile = cluster.profile()
    return profile.name if profile else ""


def calendar_file(
    entries: Sequence[CalendarEntry], *, name: str, file: str, feed: bool = True
) -> Response:
    """Return a calendar as a file to save, or as a feed to follow."""
    content = calendar.write_calendar(entries, name=name, feed=feed)
    response = Response(content, content_type=MEDIA_TYPE)
    disposition = "inline" if feed else "attachment"
    response.headers.set("Content-Disposition", disposition, filename=f"{file}.ics")
    if not feed:  # an entry that drops out of a feed leaves no moment behind; the ETag tells
        response.last_modified = calendar.last_modified(entries)
    return response


def make_conditional(scope: str, response: Response) -> Response:
    """Add cache headers and an ETag to a feed, and answer conditional requests."""
    response.headers["Cache-Control"] = f"{scope}, no-cache"
    response.add_etag(weak=True)
    return response.make_conditional(request)  # type: ignore[return-value]  # it is itself


@bp.get("/calendar.ics")
@everyone
def calendar_of_all() -> ResponseReturnValue:
    """Give the public events as a calendar to follow."""
    entries = [
        event_entry(event, base=base_url()) for event in queries.public_events(now=request_time())
    ]
    name = _("Events of %(cluster)s", cluster=cluster_name())
    response = calendar_file(entries, name=name, file="events")
    response.headers["Vary"] = "Accept-Language, Cookie"
    return make_conditional("public", response)


@bp.get("/delegates/<uuid:id>/calendar.ics")
@sees(on=queries.entry)
def calendar_entry(delegate: Delegate) -> ResponseReturnValue:
    """Give one delegate's entry, to be saved in a calendar."""
    return entry_file(delegate)


def entry_file(delegate: Delegate) -> Response:
    """Return the calendar with the entry of one delegate."""
    entries = [delegate_entry(delegate, base=base_url(), with_name=True)]
    return calendar_file(entries, name=cluster_name(), file=delegate.event.slug, feed=False)


@bp.get("/feeds/<token>.ics")
@sees(on=queries.feed_holder, public=True)
def calendar_feed(holder: Person) -> ResponseReturnValue:
    """Give the holder of a secret address what is theirs, in their language."""
    with in_language(holder.language):
        own = queries.places_of(holder.id, now=request_time())
        all_entries = [
            delegate_entry(delegate, base=base_url(), with_name=False) for delegate in own
        ]
        former = queries.former_places_of(holder.id, now=request_time())
        all_entries += [former_entry(*each, base=base_url()) for each in former]
        for entries in calendar.OWN:
            all_entries += entries(holder.id, base=base_url(), now=request_time())
        name = _("%(cluster)s, %(name)s", cluster=cluster_name(), name=holder.name)
        response = calendar_file(all_entries, name=name, file="calendar")
    response.headers["X-Robots-Tag"] = "noindex"
    return make_conditional("private", response)


@bp.route("/calendar", methods=["GET", "POST"])
@signed_in(form=Form)
def own_calendar(form: Form) -> ResponseReturnValue:
    """Show whether somebody has an address for their calendar; make one, or a fresh one.

    The address is shown once: only its hash is kept.
    """
    actor, now, address = current_actor(), request_time(), None
    if form.accepted:
        token = service.make_feed(actor=actor, now=now)
        address = base_url() + url_for(".calendar_feed", token=token)
    feed = queries.find_feed(actor=actor)
    page = "events/calendar/own.html"
    return render_template(page, form=form, feed=feed, address=address, of_all=all_events())


def all_events() -> str:
    """Return the address of the calendar of public events."""
    return base_url() + url_for(".calendar_of_all")


@bp.post("/calendar/end")
@sees(on=queries.own_feed)
def end_calendar(feed: CalendarFeed) -> ResponseReturnValue:
    """Revoke a person's calendar feed."""
    service.end_feed(feed, actor=current_actor(), now=request_time())
    flash(_("The address goes nowhere now. Calendars that followed it stay as they are."), "good")
    return redirect(url_for(".own_calendar"))
