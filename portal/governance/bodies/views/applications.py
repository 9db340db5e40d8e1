"""Pages on which members join, ask for a seat, and are answered."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.bodies import policy
from portal.governance.bodies.forms import DeclineForm, JoinForm
from portal.governance.bodies.queries import bodies, seats
from portal.governance.bodies.service import applications as service
from portal.governance.bodies.workflow import SEAT_REQUEST
from portal.models import Body, BodySeat, SeatRequest
from portal.web.access import allows, current_actor, request_time
from portal.web.flashes import flash_people_notified


@bp.route("/boards/<slug>/join", methods=["GET", "POST"])
@allows(policy.is_welcome, on=bodies.body, form=JoinForm)
def join_body(body: Body, form: JoinForm) -> ResponseReturnValue:
    """Take a seat where that is open, else ask for one."""
    actor, now = current_actor(), request_time()
    service.require_no_seat(body, actor=actor)
    if not form.accepted:
        member = service.member_of(actor, now=now)
        closed = service.why_not_again(body, actor=actor, now=now)
        return form.page("governance/bodies/join.html", body=body, member=member, closed=closed)
    seat_or_request = service.join_body(body, **form.words(), actor=actor, now=now)
    joined = isinstance(seat_or_request, BodySeat)
    flash(_("Welcome.") if joined else _("Asked. You get a letter with the answer."), "good")
    return redirect(url_for(".body", slug=body.slug))


@bp.post("/boards/requests/<uuid:id>/accept")
@allows(policy.answers_request, on=seats.request, fresh=True)
def accept_request(request: SeatRequest) -> ResponseReturnValue:
    """Give somebody the seat that they asked for."""
    seat = service.accept_request(request, actor=current_actor(), now=request_time())
    text = _("%(name)s has a seat, and gets a letter about it.", name=seat.person.name)
    flash_people_notified([seat.person.email], text)
    return redirect(url_for(".body", slug=request.body.slug))


@bp.route("/boards/requests/<uuid:id>/decline", methods=["GET", "POST"])
@allows(policy.answers_request, on=seats.request, form=DeclineForm)
def decline_request(request: SeatRequest, form: DeclineForm) -> ResponseReturnValue:
    """Say no to somebody who asked for a seat."""
    if not form.accepted:
        closed = SEAT_REQUEST.why_closed("decline", request, actor=current_actor())
        return form.page("governance/bodies/decline.html", request=request, closed=closed)
    reason = form.reason.data or ""
    service.decline_request(request, reason, actor=current_actor(), now=request_time())
    flash(_("Answered."))
    return redirect(url_for(".body", slug=request.body.slug))


@bp.post("/boards/requests/<uuid:id>/withdraw")
@allows(policy.withdraws_request, on=seats.request)
def withdraw_request(request: SeatRequest) -> ResponseReturnValue:
    """Take back that one asked for a seat."""
    service.withdraw_request(request, actor=current_actor(), now=request_time())
    flash(_("Taken back."))
    return redirect(url_for(".bodies"))
