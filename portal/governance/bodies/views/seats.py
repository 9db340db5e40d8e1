"""Pages on which seats are given, handed on and ended."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.bodies import policy
from portal.governance.bodies.forms import AppointForm, NextTermForm, RulesForm
from portal.governance.bodies.queries import bodies, seats
from portal.governance.bodies.rules import is_past, why_decided, why_gone
from portal.governance.bodies.service import seats as service, wrong_terms
from portal.governance.bodies.service.deputies import continuations
from portal.governance.bodies.service.successions import require_still_member
from portal.models import Body, BodySeat
from portal.platform.language import translate_sentence
from portal.web.access import allows, current_actor, request_time
from portal.web.flashes import flash_people_notified, warn_if_unconfirmed


@bp.route("/boards/<slug>/appoint", methods=["GET", "POST"])
@allows(policy.gives_seats, on=bodies.body, form=AppointForm, fresh=True)
def appoint(body: Body, form: AppointForm) -> ResponseReturnValue:
    """Give somebody a seat."""
    if not form.accepted:
        return form.page("governance/bodies/appoint.html", body=body, closed=why_gone(body))
    actor, now = current_actor(), request_time()
    seat = service.appoint_holder(body, form.invitee(), form.terms(), actor=actor, now=now)
    flash_new(seat)
    warn_if_unconfirmed(form.organisation.found)
    if reason := service.why_inactive(seat, now=now):
        flash(translate_sentence(reason), "wait")
    return redirect(url_for(".body", slug=body.slug))


@bp.route("/boards/seats/<uuid:id>/hand-on", methods=["GET", "POST"])
@allows(policy.hands_on_seat, on=seats.seat, form=NextTermForm, fresh=True)
def hand_on_seat(seat: BodySeat, form: NextTermForm) -> ResponseReturnValue:
    """Give a seat to somebody else, or for another term."""
    actor, now = current_actor(), request_time()
    sees_body = policy.gives_seats(actor, seat.body)  # who names a successor of their own may not
    back = url_for(".body", slug=seat.body.slug) if sees_body else url_for("site.desk")
    if not form.accepted:
        return hand_on_page(seat, form, sees_body=sees_body, back=back)
    organisation = form.organisation.found if form.organisation else None
    following = service.hand_on(
        seat, form.invitee(), form.days(), organisation=organisation, actor=actor, now=now
    )
    flash_new(following, handed_on=True)
    warn_if_unconfirmed(organisation)
    if reason := service.why_inactive(following, now=now):
        flash(translate_sentence(reason), "wait")
    has_left = seat.person_id == actor.id and following.person.id != actor.id
    return redirect(url_for(".bodies") if has_left and not policy.membership_staff(actor) else back)


def hand_on_page(
    seat: BodySeat, form: NextTermForm, *, sees_body: bool, back: str
) -> ResponseReturnValue:
    """Ask who gets a seat, or say why nobody can."""
    now = request_time()
    if not sees_body:
        require_still_member(seat, now=now)
    return form.page(
        "governance/bodies/hand_on.html",
        seat=seat,
        back=back,
        leaves_empty=sees_body and seat.ends_at is not None and seat.ends_at <= now,
        closed=why_gone(seat.body) or why_decided(seat, now=now),
    )


def flash_new(seat: BodySeat, *, handed_on: bool = False) -> None:
    """Say that a seat is entered, whether its holder hears of it, and which they leave for it."""
    name = seat.person.name
    if is_past(seat, now=request_time()):
        said = _("The term of %(name)s is entered. It is over, so there is no letter.", name=name)
        flash(said, "good")
    else:
        said = _("%(name)s has a seat, and gets a letter about it.", name=name)
        flash_people_notified([seat.person.email], said)
    for given_up in service.describe_given_up(seat, handed_on=handed_on):
        flash(translate_sentence(given_up), "warning")


@bp.post("/boards/seats/<uuid:id>/end")
@allows(policy.ends_seat, on=seats.seat)
def end_seat(seat: BodySeat) -> ResponseReturnValue:
    """End a seat; one that waits for a successor is left empty."""
    actor, now = current_actor(), request_time()
    service.end_seat(seat, actor=actor, now=now)
    own = seat.person_id == actor.id
    if any(each.person_id == seat.person_id for each in seats.open_seats(seat.body, now=now)):
        flash(_("This term is gone, but %(name)s has another here.", name=seat.person.name), "wait")
    else:
        flash(_("You have left. Thank you for your work.") if own else _("The seat has ended."))
    return redirect(url_for(".bodies") if own else url_for(".body", slug=seat.body.slug))


@bp.post("/boards/seats/<uuid:id>/strike-out")
@allows(policy.strikes_out_seat, on=seats.seat)
def strike_out_seat(seat: BodySeat) -> ResponseReturnValue:
    """Strike out a term that was entered by mistake."""
    wrong_terms.strike_out(seat, actor=current_actor(), now=request_time())
    flash(_("The term of %(name)s is struck out.", name=seat.person.name))
    return redirect(url_for(".people_of_body", slug=seat.body.slug, past=1))


@bp.route("/boards/seats/<uuid:id>/rules", methods=["GET", "POST"])
@allows(policy.holds_seat, on=seats.seat, form=RulesForm)
def accept_rules(seat: BodySeat, form: RulesForm) -> ResponseReturnValue:
    """Read the rules on competition and accept them."""
    now = request_time()
    if not form.accepted:
        if is_past(seat, now=now) and (later := continuations(seat)):
            return redirect(url_for(".accept_rules", id=later[0].id))
        closed = service.why_nothing_to_accept(seat, now=now)
        return form.page("governance/bodies/rules.html", seat=seat, closed=closed)
    service.accept_rules(seat, form.shown.version, actor=current_actor(), now=now)
    if reason := service.why_inactive(seat, now=now):
        flash(_("Thank you for accepting the rules.") + " " + translate_sentence(reason), "wait")
        return redirect(url_for(".bodies"))
    flash(_("Thank you. Your seat counts from now on."), "good")
    return redirect(url_for(".body", slug=seat.body.slug))
