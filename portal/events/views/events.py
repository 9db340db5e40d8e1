"""Pages of events: for everybody, and those on which staff make, publish, move and cancel them."""

from collections.abc import Mapping

from flask import current_app, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.events import policy, rules
from portal.events.forms.events import (
    CancelForm,
    DuplicateForm,
    EditEventForm,
    MoveForm,
    NewEventForm,
)
from portal.events.presentation.structured_data import event_data
from portal.events.queries import delegates, due, events as queries
from portal.events.queries.eligibility import obstacles
from portal.events.queries.tickets import Availability, tickets_of
from portal.events.service import duplicates, events as service
from portal.events.service.tickets import add_first_places
from portal.events.views.blueprint import bp
from portal.events.workflow import EVENT
from portal.models import Event, EventState, TicketType
from portal.platform import audit, cluster
from portal.web.access import (
    allows,
    current_actor,
    everyone,
    find_actor_if_known,
    request_time,
    sees,
    signed_in,
)
from portal.web.flashes import warn_of_unreached


@bp.get("")
@everyone
def index() -> ResponseReturnValue:
    """List the events to come, the next first."""
    actor, now, mark = find_actor_if_known(), request_time(), request.args.get("mark")
    return render_template(
        "events/public/index.html",
        page=queries.coming_page(mark, now=now),
        called_off=() if mark else queries.cancelled_events(now=now),
        may_run=bool(actor and policy.event_staff(actor)),
    )


@bp.get("/past")
@everyone
def past() -> ResponseReturnValue:
    """List the events that are over, the latest first."""
    page = queries.past_page(request.args.get("mark"), now=request_time())
    return render_template("events/public/past.html", page=page)


@bp.get("/<slug>")
@sees(on=queries.public_event, public=True)
def event(event: Event) -> ResponseReturnValue:
    """Show an event: when and where it is, its tickets, and the way to a place."""
    actor, now = find_actor_if_known(), request_time()
    tickets, closed = tickets_of(event.id), rules.not_open(event, now=now)
    return render_template(
        "events/public/event.html",
        event=event,
        phase=rules.phase(event, now=now),
        closed=closed,
        contact=event.contact,
        tickets=tickets,
        own=delegates.own_delegates(event, actor=actor) if actor else (),
        obstacles=obstacles(event, actor=actor, now=now) if actor and not closed else {},
        may_run=bool(actor and policy.event_staff(actor)),
        takes_guests=rules.takes_guests(event, tickets),
        data=structured_data(event, tickets),
    )


def structured_data(
    event: Event, tickets: Mapping[TicketType, Availability]
) -> dict[str, object] | None:
    """Return what search engines read of an event; of a draft, nothing."""
    if event.state is EventState.DRAFT:
        return None
    base, holder = str(current_app.config["BASE_URL"]), cluster.profile()
    url = f"{base}/events/{event.slug}"
    return event_data(event, tickets, url=url, of=holder.name if holder else "", base=base)


@bp.get("/manage")
@signed_in(may=policy.event_staff)
def manage() -> ResponseReturnValue:
    """Show staff the drafts and, page by page, every other event."""
    actor, mark = current_actor(), request.args.get("mark")
    cancelled = request.args.get("state") == EventState.CANCELLED.value
    state = EventState.CANCELLED if cancelled else EventState.PUBLISHED
    return render_template(
        "events/manage/events.html",
        page=queries.managed_page(state, mark, actor=actor),
        drafts=() if mark or cancelled else queries.drafts(actor=actor),
        state=state,
        phase_of=lambda event: rules.phase(event, now=request_time()),
    )


@bp.route("/new", methods=["GET", "POST"])
@signed_in(may=policy.event_staff, form=NewEventForm)
def make_event(form: NewEventForm) -> ResponseReturnValue:
    """Make an event: a draft, or public at once."""
    if not form.accepted:
        return form.page("events/manage/make.html")
    if existing := queries.find_event(form.key.data, actor=current_actor()):
        return to_event(existing)
    actor, now = current_actor(), request_time()
    picture, key, places = form.chosen_picture(), form.key.data, form.places.data
    new_event = service.make_event(form.terms(), picture=picture, key=key, actor=actor, now=now)
    add_first_places(new_event, places, free_for=form.free_for.data, actor=actor, now=now)
    if form.publish.data:
        service.publish_at_once(new_event, actor=actor, now=now)
        flash(_("The event is public."), "good")
    elif form.free_for.data:
        flash(_("The draft is made. Publish it when it is ready."), "good")
    else:
        flash(_("The draft is made. Say next how many places there are, and add tickets."), "good")
    return to_event(new_event)


def to_event(event: Event) -> ResponseReturnValue:
    """Go to the page on which an event is managed."""
    return redirect(url_for(".manage_event", slug=event.slug))


@bp.get("/<slug>/manage")
@allows(policy.manages_event, on=queries.whole_event)
def manage_event(event: Event) -> ResponseReturnValue:
    """Show staff one event: its terms, quotas and tickets, and what happened to it."""
    actor, now = current_actor(), request_time()
    lacking = (
        service.publication_obstacles(event, now=now) if event.state is EventState.DRAFT else ()
    )
    moves = {move.name for move in EVENT.open_to(event, actor=actor)}
    return render_template(
        "events/manage/event.html",
        event=event,
        phase=rules.phase(event, now=now),
        by_hand=rules.offers_by_hand(event, now=now),
        moves=moves,
        contact=queries.contact_of(event, now=now),
        duplicate=DuplicateForm(),
        settled=rules.why_not_editable(event, now=now),
        may_unpublish="unpublish" in moves and not service.has_registrations(event),
        lacking=lacking,
        history=audit.timeline(event, request.args.get("mark"), internal=True, most=20),
    )


@bp.route("/<slug>/edit", methods=["GET", "POST"])
@allows(policy.manages_event, on=queries.whole_event, form=EditEventForm)
def edit_event(event: Event, form: EditEventForm) -> ResponseReturnValue:
    """Change what an event says of itself and its terms."""
    if not form.accepted:
        closed = rules.why_not_editable(event, now=request_time())
        return form.page("events/manage/edit.html", event=event, closed=closed)
    arguments = {"version": form.edited_version.data, "picture": form.chosen_picture()}
    service.edit_event(
        event, form.terms(event), **arguments, actor=current_actor(), now=request_time()
    )
    flash(_("Saved."), "good")
    return to_event(event)


@bp.post("/<slug>/publish")
@allows(policy.manages_event, on=queries.whole_event)
def publish_event(event: Event) -> ResponseReturnValue:
    """Make an event public."""
    service.publish_event(event, actor=current_actor(), now=request_time())
    flash(_("The event is public."), "good")
    return to_event(event)


@bp.post("/<slug>/unpublish")
@allows(policy.manages_event, on=queries.whole_event)
def unpublish_event(event: Event) -> ResponseReturnValue:
    """Make a draft again of what was published too early."""
    service.unpublish_event(event, actor=current_actor(), now=request_time())
    flash(_("The event is a draft again. Only the event team sees it."), "good")
    return to_event(event)


@bp.route("/<slug>/move", methods=["GET", "POST"])
@allows(policy.manages_event, on=queries.whole_event, form=MoveForm)
def move_event(event: Event, form: MoveForm) -> ResponseReturnValue:
    """Move an event to other dates or another place, and tell everybody why."""
    if form.accepted:
        arguments = {
            "version": form.edited_version.data,
            "actor": current_actor(),
            "now": request_time(),
        }
        reason = form.reason.data or ""
        arguments["by_language"] = form.reason_by_language()
        service.move_event(event, form.move(), reason=reason, **arguments)
        flash(_("The event is moved, and everybody who is registered is told."), "good")
        warn_of_unreached(due.names_not_reached(due.is_concerned(event, "moved")))
        return to_event(event)
    may = event.state is EventState.PUBLISHED and not rules.why_over(event, now=request_time())
    return form.page("events/manage/move.html", event=event, may=may)


@bp.route("/<slug>/cancel", methods=["GET", "POST"])
@allows(policy.manages_event, on=queries.whole_event, form=CancelForm)
def cancel_event(event: Event, form: CancelForm) -> ResponseReturnValue:
    """Cancel an event, and tell everybody why."""
    if form.accepted:
        service.cancel_event(
            event,
            reason=form.reason.data or "",
            by_language=form.reason_by_language(),
            actor=current_actor(),
            now=request_time(),
        )
        flash(_("The event is cancelled, and everybody who is registered is told."), "good")
        warn_of_unreached(due.names_not_reached(due.is_concerned(event, "cancelled")))
        return to_event(event)
    may = EVENT.offers("cancel", event, actor=current_actor())
    closed = rules.why_over(event, now=request_time())
    return form.page("events/manage/cancel.html", event=event, may=may, closed=closed)


@bp.post("/<slug>/duplicate")
@allows(policy.manages_event, on=queries.whole_event, form=DuplicateForm)
def duplicate_event(event: Event, form: DuplicateForm) -> ResponseReturnValue:
    """Draft the same event a year later, with its tickets and without its people."""
    key, actor = form.key.data, current_actor()
    duplicate = duplicates.duplicate_event(event, key=key, actor=actor, now=request_time())
    flash(_("A draft is made from it, a year later. Look at its dates first."), "good")
    if event.picture_id:
        flash(_("The picture is not taken over. Choose one for the new year."), "wait")
    return to_event(duplicate)


@bp.post("/<slug>/discard")
@allows(policy.manages_event, on=queries.whole_event)
def discard_event(event: Event) -> ResponseReturnValue:
    """Throw a draft away."""
    service.discard_event(event, actor=current_actor(), now=request_time())
    flash(_("The draft is gone."), "good")
    return redirect(url_for(".manage"))
