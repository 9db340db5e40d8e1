"""Pages of delegates: one of them, an offer answered by its link, and the list for staff."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any
from uuid import UUID

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.aid.service.declarations import declare_for_aid
from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.events import checks, policy, rules
from portal.events.audit_actions import DelegateAction
from portal.events.forms.delegates import (
    CancelForm,
    ChangeTicketForm,
    ChosenForm,
    CountAgainForm,
    DetailsForm,
    MessageForm,
    ReinstateForm,
    RejectForm,
    SubstituteForm,
)
from portal.events.presentation.waiting_list import delegate_status, describe_state, full_quotas
from portal.events.queries import delegates as queries, events, tickets
from portal.events.queries.delegates import DelegateFilter
from portal.events.queries.due import holder_not_reached, names_not_reached
from portal.events.queries.waiting_list import ahead_of
from portal.events.service import delegates as service, messages, ticket_changes, waiting_list
from portal.events.views.blueprint import bp
from portal.events.views.registrations import warn_if_for_members
from portal.events.workflow import DELEGATE
from portal.models import ACTIVE_STATES, PORTAL, Delegate, DelegateState, Event, ResultRow
from portal.platform import audit as audit_trail
from portal.platform.language import localized_text
from portal.platform.paging import PageOfRows
from portal.platform.versions import short_hash
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.exports import PhoneNumber, download
from portal.web.flashes import warn_of_unreached
from portal.web.forms.form import Form

TOO_MANY = Sentence(
    N_("These are more than %(most)s delegates, too many for one file. Filter the list first."),
    {"most": queries.MOST_IN_FILE},
)


@bp.get("/delegates/<uuid:id>")
@sees(on=queries.delegate)
def delegate(delegate: Delegate) -> ResponseReturnValue:
    """Show how somebody stands, why, and what can be done now."""
    actor, now = current_actor(), request_time()
    return render_template(
        "events/delegates/delegate.html",
        delegate=delegate,
        holder=short_hash(delegate.email),
        event=delegate.event,
        **where_it_stands(delegate, now=now),
        over=rules.not_held(delegate.event, now=now),
        closed=rules.not_open(delegate.event, now=now),
        moves={move.name for move in DELEGATE.open_to(delegate, actor=actor)},
        active=delegate.state in ACTIVE_STATES,
        has_left=queries.holder_has_left(delegate, now=now),
        is_erased=queries.is_erased(delegate),
        may_bind=policy.binds_delegate(actor, delegate),
        may_correct=policy.speaks_for_delegate(actor, delegate),
        may_run=policy.manages_delegate(actor, delegate),
        history=history(delegate, internal=actor.is_staff_of_any),
    )


def where_it_stands(delegate: Delegate, *, now: datetime) -> dict[str, object]:
    """Say why somebody waits if they do, and whether a free place could be offered to them now."""
    waits = delegate.state is DelegateState.WAITLISTED
    ahead = ahead_of(delegate) if waits else 0
    return {
        "why": describe_state(delegate, ahead=ahead, now=now),
        "may_offer": waits and not ahead and not full_quotas(delegate),
    }


def history(delegate: Delegate, *, internal: bool) -> PageOfRows:
    """Return what happened to a delegate, down to how it began."""
    page = audit_trail.timeline(delegate, request.args.get("mark"), internal=internal)
    return page if page.next else replace(page, rows=[*page.rows, first_entry(delegate)])


def first_entry(delegate: Delegate) -> audit_trail.TimelineEntry:
    """Return the first timeline entry, which comes from the registration as a whole."""
    registration = delegate.registration
    return audit_trail.TimelineEntry(
        at=registration.created_at,
        label=DelegateAction.REGISTERED.label,
        who=registration.registered_by.name if registration.registered_by else delegate.name,
        on_behalf="",
        note="",
    )


def redirect_with_message(delegate_id: UUID, text: str) -> ResponseReturnValue:
    """Flash a message and go to the page of the delegate."""
    flash(text, "good")
    return redirect(url_for(".delegate", id=delegate_id))


def redirect_after_letter(delegate_id: UUID, text: str) -> ResponseReturnValue:
    """Go to the page of a delegate, and say that they are told or that their letters come back."""
    unreached = names_not_reached(Delegate.id == delegate_id)
    warn_of_unreached(unreached)
    return redirect_with_message(delegate_id, _("Saved.") if unreached else text)


@bp.post("/delegates/<uuid:id>/accept")
@allows(policy.speaks_for_delegate, on=queries.delegate)
def accept(delegate: Delegate) -> ResponseReturnValue:
    """Take the place that is offered."""
    service.accept_offer(delegate, actor=current_actor(), now=request_time())
    return redirect_with_message(delegate.id, _("The place is booked. See you there!"))


@bp.post("/delegates/<uuid:id>/decline")
@allows(policy.speaks_for_delegate, on=queries.delegate)
def decline(delegate: Delegate) -> ResponseReturnValue:
    """Turn the place down that is offered."""
    service.decline_offer(delegate, actor=current_actor(), now=request_time())
    return redirect_with_message(delegate.id, _("The place is declined. Thank you for telling us."))


@bp.post("/delegates/<uuid:id>/withdraw")
@allows(policy.speaks_for_delegate, on=queries.delegate)
def withdraw(delegate: Delegate) -> ResponseReturnValue:
    """Withdraw a registration; a place that it held goes to the next at once."""
    seen = request.form.get("seen", "")
    service.withdraw_delegate(delegate, seen=seen, actor=current_actor(), now=request_time())
    return redirect_with_message(
        delegate.id, _("Withdrawn. A place that was held is free for others.")
    )


@bp.route("/delegates/<uuid:id>/substitute", methods=["GET", "POST"])
@allows(policy.binds_delegate, on=queries.delegate, form=SubstituteForm)
def substitute(delegate: Delegate, form: SubstituteForm) -> ResponseReturnValue:
    """Give the place to a colleague."""
    if form.accepted:
        new, holder, address = form.substitute(), delegate.person, delegate.email
        for_staff, now = policy.event_staff(current_actor()), request_time()
        former = holder_not_reached(delegate, for_staff=for_staff, now=now)
        service.substitute_delegate(
            delegate, new, seen=form.seen.data or "", actor=current_actor(), now=now
        )
        if holder and holder is delegate.person and address != delegate.email:
            return redirect_with_message(delegate.id, _("Saved."))
        unreached = sorted({*former, *holder_not_reached(delegate, for_staff=for_staff, now=now)})
        warn_of_unreached(unreached)
        message = _("The place is %(name)s’s now. Both are told.", name=new.name)
        return redirect_with_message(delegate.id, _("Saved.") if unreached else message)
    return delegate_form_page(
        form, delegate, "substitute", fits=delegate.state is DelegateState.CONFIRMED
    )


@bp.route("/delegates/<uuid:id>/ticket", methods=["GET", "POST"])
@allows(policy.binds_delegate, on=queries.delegate, form=ChangeTicketForm)
def change_ticket(delegate: Delegate, form: ChangeTicketForm) -> ResponseReturnValue:
    """Change to another ticket; the place is kept until the other is held."""
    if form.accepted:
        actor, now = current_actor(), request_time()
        arguments = {"purchase_reference": form.reference, "seen": form.seen.data or ""}
        ticket_changes.change_ticket(
            delegate, form.chosen_ticket_id, **arguments, actor=actor, now=now
        )
        if form.brings_aid():
            declare_for_aid(delegate.organisation_id, actor=actor, now=now)
        if policy.event_staff(actor):
            warn_if_for_members(delegate.event, [delegate.ticket], delegate.organisation_id)
        return redirect_with_message(delegate.id, _("The ticket is changed."))
    changeable = {DelegateState.CONFIRMED, DelegateState.REQUESTED}
    return delegate_form_page(form, delegate, "change_ticket", fits=delegate.state in changeable)


@bp.route("/delegates/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.speaks_for_delegate, on=queries.delegate, form=DetailsForm)
def correct(delegate: Delegate, form: DetailsForm) -> ResponseReturnValue:
    """Mend the spelling of a name, a title or a number."""
    if form.accepted:
        names = ("name", "title", "phone", "purchase_reference", "seen", "seen_details")
        arguments = {name: form[name].data or "" for name in names if name in form}
        service.correct_details(delegate, **arguments, actor=current_actor(), now=request_time())
        return redirect_with_message(delegate.id, _("Saved."))
    return delegate_form_page(form, delegate, "correct", fits=delegate.state in ACTIVE_STATES)


def delegate_form_page(
    form: Form, delegate: Delegate, page: str, *, fits: bool
) -> ResponseReturnValue:
    """Show a form about a delegate, or why there is nothing to fill in."""
    closed: Sentence | None = rules.not_held(delegate.event, now=request_time())
    return form.page(
        f"events/delegates/{page}.html",
        delegate=delegate,
        event=delegate.event,
        closed=closed,
        fits=fits,
    )


@bp.post("/delegates/<uuid:id>/approve")
@allows(policy.manages_delegate, on=queries.delegate)
def approve(delegate: Delegate) -> ResponseReturnValue:
    """Let somebody come, into a place or onto the waiting list."""
    seen = request.form.get("seen")
    service.approve_delegate(delegate, seen_ticket=seen, actor=current_actor(), now=request_time())
    if delegate.state is DelegateState.WAITLISTED:
        return redirect_with_message(
            delegate.id, _("Approved. No place is free, so it is the waiting list.")
        )
    return redirect_with_message(delegate.id, _("Approved. The place is held."))


@bp.route("/delegates/<uuid:id>/reject", methods=["GET", "POST"])
@allows(policy.manages_delegate, on=queries.delegate, form=RejectForm)
def reject(delegate: Delegate, form: RejectForm) -> ResponseReturnValue:
    """Do not let somebody come, and say why."""
    if form.accepted:
        service.reject_delegate(
            delegate,
            seen_ticket=form.seen.data,
            reason=form.reason.data or "",
            by_language=form.reason_by_language(),
            actor=current_actor(),
            now=request_time(),
        )
        return redirect_after_letter(
            delegate.id, _("The request is not approved, and the reason is sent.")
        )
    fits = DELEGATE.offers("reject", delegate, actor=current_actor())
    return delegate_form_page(form, delegate, "reject", fits=fits)


@bp.post("/delegates/<uuid:id>/offer")
@allows(policy.manages_delegate, on=queries.delegate)
def offer(delegate: Delegate) -> ResponseReturnValue:
    """Offer a free place to whoever is next."""
    waiting_list.offer_place(delegate, actor=current_actor(), now=request_time())
    message = _("The place is offered, and they are told until when it is held.")
    return redirect_after_letter(delegate.id, message)


@bp.route("/delegates/<uuid:id>/cancel", methods=["GET", "POST"])
@allows(policy.manages_delegate, on=queries.delegate, form=CancelForm)
def cancel(delegate: Delegate, form: CancelForm) -> ResponseReturnValue:
    """Cancel somebody’s registration, and say why."""
    if form.accepted:
        service.cancel_delegate(
            delegate,
            seen=form.seen.data or "",
            reason=form.reason.data or "",
            by_language=form.reason_by_language(),
            actor=current_actor(),
            now=request_time(),
        )
        return redirect_after_letter(
            delegate.id, _("The registration is cancelled, and the reason is sent.")
        )
    fits = DELEGATE.offers("cancel", delegate, actor=current_actor())
    return delegate_form_page(form, delegate, "cancel", fits=fits)


@bp.route("/delegates/<uuid:id>/reinstate", methods=["GET", "POST"])
@allows(policy.manages_delegate, on=queries.delegate, form=ReinstateForm)
def reinstate(delegate: Delegate, form: ReinstateForm) -> ResponseReturnValue:
    """Register somebody again whose registration ended: in the order of today."""
    if not form.accepted:
        return delegate_form_page(
            form, delegate, "reinstate", fits=delegate.state not in ACTIVE_STATES
        )
    registration_id = service.reinstate_delegate(
        delegate, purchase_reference=form.reference, actor=current_actor(), now=request_time()
    )
    flash(_("Registered again. Whoever was waiting comes first."), "good")
    return redirect(url_for(".registration", id=registration_id))


@bp.route("/offers/<token>", methods=["GET", "POST"])
@sees(on=queries.offered_delegate, form=Form, public=True)
def answer_offer(delegate: Delegate, form: Form) -> ResponseReturnValue:
    """Let whoever has the letter take the place or not.

    Mail scanners open links, so it takes a button.
    """
    if form.accepted:
        if request.form.get("answer") == "decline":
            service.decline_offer(delegate, actor=PORTAL, now=request_time())
        elif delegate.state is not DelegateState.CONFIRMED:  # else it was pressed twice
            service.accept_offer(delegate, actor=PORTAL, now=request_time())
        return redirect(url_for(".answer_offer", **(request.view_args or {})))
    return form.page(
        "events/delegates/offer.html",
        delegate=delegate,
        event=delegate.event,
        contact=events.contact_of(delegate.event, now=request_time()),
        open_still=rules.why_unacceptable(delegate, now=request_time()) is None,
    )


@bp.get("/<slug>/delegates")
@allows(policy.manages_event, on=events.event)
def delegates(event: Event) -> ResponseReturnValue:
    """List the delegates of an event, as somebody filters and sorts them, below the numbers."""
    actor, now, filters = current_actor(), request_time(), DelegateFilter.of(request.args)
    query = filters.select_from(event, actor=actor)
    page = queries.delegates_page(query, filters.order, request.args.get("mark"))
    return render_template(
        "events/manage/delegates.html",
        event=event,
        phase=rules.phase(event, now=now),
        over=rules.not_held(event, now=now),
        by_hand=rules.offers_by_hand(event, now=now),
        chosen=filters,
        page=page,
        total=queries.count_delegates(query),
        most_counted=queries.MOST_COUNTED,
        numbers=tickets.quota_numbers(event.id),
        ticket_names={ticket.id: localized_text(ticket, "name") for ticket in event.tickets},
        states=list(DelegateState),
    )


@bp.get("/<slug>/delegates/<any(csv, xlsx):kind>")
@allows(
    policy.manages_event,
    on=lambda slug, kind, *, actor: events.event(slug, actor=actor),
    fresh=True,
)
def export_delegates(event: Event) -> ResponseReturnValue:
    """Give the listed delegates as a file."""
    filters = DelegateFilter.of(request.args)
    rows = queries.delegates_for_file(event, filters, actor=current_actor())
    if len(rows) > queries.MOST_IN_FILE:
        raise Refused(TOO_MANY)
    kind = str((request.view_args or {})["kind"])
    name = _("delegates")
    return download(kind, f"{name}-{event.slug}", file_rows(event, rows))


def file_rows(event: Event, rows: Sequence[ResultRow]) -> Iterator[Sequence[object]]:
    """Write the headings and one row for each delegate."""
    yield [
        _("Name"), _("E-mail"), _("Phone"), _("Job title"), _("Organisation"), _("Ticket"),
        _("Status"), _("Price excluding VAT"), _("Currency"), _("Value added tax"),
        _("Purchase reference"), _("Note"), _("Registered on"), _("Registered by"),
        _("Offer expires"),
    ]  # fmt: skip
    over = rules.not_held(event, now=request_time())
    for row in rows:
        price = None if row.price_ore is None else row.price_ore / 100
        status = _(delegate_status(row.state, event).label)
        if row.is_vacant and not over:
            status = ", ".join((status, _("vacant: nobody comes instead yet")))
        address = "" if queries.is_erased(row) else row.email
        yield [
            row.name, address, PhoneNumber(row.phone), row.title, row.organisation_name,
            localized_text(row, "name"), status, price, row.currency if price else None,
            _(row.vat_code.label) if row.vat_code else None, row.purchase_reference, row.note,
            row.created_at, row.registered_by, row.offer_expires_at,
        ]  # fmt: skip


@bp.post("/<slug>/delegates/ticked")
@allows(policy.manages_event, on=events.event, form=ChosenForm)
def deal_with_ticked(event: Event, form: ChosenForm) -> ResponseReturnValue:
    """Approve the ticked delegates in the order they asked, or go on to write to them."""
    writing = request.form.get("deed") == "write"
    if not form.accepted:
        return form.page("events/manage/nobody.html", event=event, writing=writing)
    if writing:
        return redirect(url_for(".message_delegates", slug=event.slug, ids=form.ids.data))
    actor, now = current_actor(), request_time()
    ticked = queries.chosen_delegates(event, form.ids.data, actor=actor)
    asking = [each for each in ticked if each.state is DelegateState.REQUESTED]
    seen = {each.id: request.form.get(f"seen_{each.id}", "") for each in asking}
    service.approve_all(asking, seen_tickets=seen, actor=actor, now=now)
    flash(approval_text(asking), "good" if asking else "wait")
    listed: dict[str, Any] = DelegateFilter.of(request.args).to_address()
    return redirect(url_for(".delegates", slug=event.slug, **listed))


def approval_text(approved: Sequence[Delegate]) -> str:
    """Say how many were approved, and how many of them wait."""
    if not approved:
        return str(_("None of them awaits approval. Nothing was changed."))
    waiting = sum(each.state is DelegateState.WAITLISTED for each in approved)
    number = len(approved) - waiting
    text = ngettext("%(num)s has a place now.", "%(num)s have a place now.", number)
    if waiting:
        wait = ngettext(
            "%(num)s is on the waiting list.", "%(num)s are on the waiting list.", waiting
        )
        return f"{text} {wait}"
    return str(text)


@bp.route("/<slug>/delegates/message", methods=["GET", "POST"])
@allows(policy.manages_event, on=events.event, form=MessageForm)
def message_delegates(event: Event, form: MessageForm) -> ResponseReturnValue:
    """Write to delegates, to each an e-mail of their own."""
    if not form.accepted:
        return message_page(event, form, DelegateFilter.of(request.args))
    words = {"subject": form.subject.data or "", "text": form.text.data or ""}
    number = messages.message_delegates(
        event, form.ids.data, **words, actor=current_actor(), now=request_time()
    )
    flash(ngettext("%(num)s e-mail is on its way.", "%(num)s e-mails are on their way.", number))
    chosen = (Delegate.event_id == event.id, Delegate.id.in_(form.ids.data))
    warn_of_unreached(names_not_reached(*chosen))
    filters = DelegateFilter.of(request.args)
    if rest := not_listed(event, form, filters):
        return message_to_rest(event, after_listed(form, filters), rest=rest)
    return redirect(url_for(".delegates", slug=event.slug))


def not_listed(event: Event, form: MessageForm, filters: DelegateFilter) -> Sequence[Delegate]:
    """Return the next delegates of a list, where a message had no room for all of it."""
    if "ids" in request.args or not form.ids.choices:
        return ()
    listed = {choice.value for choice in form.ids.choices}
    following = queries.active_delegates(event, after_listed(form, filters), actor=current_actor())
    return [row for row in following if row.id not in listed]


def after_listed(form: MessageForm, filters: DelegateFilter) -> DelegateFilter:
    """Return the filter for those who follow the readers that a form lists."""
    return replace(filters, after=form.ids.choices[: queries.MOST_CHOSEN][-1].value)


def message_to_rest(
    event: Event, following: DelegateFilter, *, rest: Sequence[Delegate]
) -> ResponseReturnValue:
    """Show a message that was sent once more, with the next delegates as its readers."""
    form = MessageForm()  # the one that was sent keeps its readers, for a second try
    form.offer(rest)
    form.ids.data = [
        row.id for row in rest if following.state or row.state is DelegateState.CONFIRMED
    ]
    flash(_("It has not gone to those below yet. Send it to them, too."), "warning")
    args: dict[str, Any] = {**following.to_address(), "after": following.after, "slug": event.slug}
    return message_page(event, form, following, action=url_for(".message_delegates", **args))


def message_page(
    event: Event, form: MessageForm, filters: DelegateFilter, *, action: str = ""
) -> ResponseReturnValue:
    """Show the form of a message, and say so where it lists only a part of the delegates."""
    most = queries.MOST_CHOSEN if not_listed(event, form, filters) else None
    return form.page("events/manage/message.html", event=event, most=most, action=action)


@bp.route("/audit", methods=["GET", "POST"])
@signed_in(may=policy.event_staff, form=CountAgainForm)
def audit(form: CountAgainForm) -> ResponseReturnValue:
    """Count every place again, from the rows, and show what does not agree."""
    findings = checks.check_places(now=request_time()) if form.asked else None
    return form.page("events/manage/audit.html", findings=findings)
