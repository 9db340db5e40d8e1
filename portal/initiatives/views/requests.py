"""Requests for help: the list, the page of each, and what both sides do there."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.initiatives import policy, rules
from portal.initiatives.audit_actions import HelpAction
from portal.initiatives.forms.requests import (
    Answer,
    AnswerForm,
    CallOffForm,
    CorrectForm,
    DeliverForm,
    RateForm,
    ReplyForm,
)
from portal.initiatives.queries import requests as queries
from portal.initiatives.queries.requests import RequestFilter
from portal.initiatives.service import requests as service
from portal.initiatives.views.blueprint import bp
from portal.initiatives.workflow import HELP
from portal.models import HelpRequest, HelpState
from portal.platform.language import moment, nameless
from portal.platform.moments import today
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.forms.form import Form


def back_to(asked: HelpRequest) -> ResponseReturnValue:
    """Lead to the page of a request."""
    return redirect(url_for(".help_request", id=asked.id))


@bp.get("/requests")
@signed_in
def help_requests() -> ResponseReturnValue:
    """List what one's companies asked for, and what one is asked for, the newest first."""
    chosen = RequestFilter.from_address(request.args)
    return render_template(
        "initiatives/requests.html",
        chosen=chosen,
        states=list(HelpState),
        found=queries.help_requests(chosen, request.args.get("mark"), actor=current_actor()),
    )


@bp.get("/requests/<uuid:id>")
@sees(on=queries.help_request)
def help_request(asked: HelpRequest) -> ResponseReturnValue:
    """Show how far a request is, and what is to be done."""
    return render_request(asked, ReplyForm.about())


def is_shut(asked: HelpRequest, move: str, form: Form) -> bool:
    """Tell whether a page is opened for something that a request is not ready for, or past."""
    return not form.accepted and not HELP.offers(move, asked, actor=current_actor())


def render_request(asked: HelpRequest, form: Form) -> tuple[str, int]:
    """Show a request, perhaps with what was wrong with what somebody sent on its page."""
    actor, now = current_actor(), request_time()
    ours, day = policy.speaks(actor, asked), today(now=now)
    return form.page(
        "initiatives/request.html",
        asked=asked,
        messages=queries.messages(asked),
        moves={move.name for move in HELP.open_to(asked, actor=actor)},
        ours=ours,
        may_correct=not ours and queries.can_be_corrected(asked, now=now),
        by_nobody=ours and queries.is_answered_by_nobody(asked, now=now),
        is_late=asked.state is HelpState.ASKED and rules.is_late(asked, day),
        unknown=None if ours else queries.unknown_aid(asked, today=day),
        keeps_aid=policy.office(actor),
        contact=queries.contact_about(asked, now=now) if ours else None,
    )


def show_answered(asked: HelpRequest, form: AnswerForm) -> ResponseReturnValue:
    """Show how far a request is that waits for no answer, with what was written in vain."""
    flash(what_happened(asked), "info")
    if not form.is_submitted():
        return back_to(asked)
    page, _status = render_request(asked, form)
    return page, 409


def what_happened(asked: HelpRequest) -> str:
    """Say why a request waits for no answer: who has answered it, or that it was withdrawn."""
    last = queries.last_answer(asked)
    if last is None:
        return str(_("This request waits for no answer now."))
    when = moment(last.at)
    if last.action == HelpAction.WITHDRAWN.value:
        company = asked.organisation.display_name
        return str(_("%(company)s withdrew this request on %(when)s.", company=company, when=when))
    if last.actor_id == current_actor().id:
        return str(_("You have answered this already, on %(when)s.", when=when))
    name = last.actor_name or nameless()
    return str(_("%(name)s has answered this already, on %(when)s.", name=name, when=when))


@bp.route("/requests/<uuid:id>/answer", methods=["GET", "POST"])
@allows(policy.answers, on=queries.help_request, form=AnswerForm)
def answer(asked: HelpRequest, form: AnswerForm) -> ResponseReturnValue:
    """Say yes, no with a reason, or ask back."""
    if asked.state is not HelpState.ASKED and not form.accepted:
        return show_answered(asked, form)
    if not form.accepted:
        return form.page(
            "initiatives/answer.html",
            asked=asked,
            messages=queries.messages(asked),
            unknown=queries.unknown_aid(asked, today=today(now=request_time())),
            keeps_aid=policy.office(current_actor()),
        )
    actor, now, text = current_actor(), request_time(), form.text.data or ""
    if form.answer.data is Answer.YES:
        service.agree(asked, form.quantity.data, text=text, actor=actor, now=now)
    elif form.answer.data is Answer.NO:
        service.decline(asked, text, actor=actor, now=now)
    else:
        service.question(asked, text, actor=actor, now=now)
    flash(_("They have your answer."), "good")
    return back_to(asked)


@bp.route("/requests/<uuid:id>/call-off", methods=["GET", "POST"])
@allows(policy.answers, on=queries.help_request, form=CallOffForm)
def call_off(asked: HelpRequest, form: CallOffForm) -> ResponseReturnValue:
    """Say that something comes to nothing, and why."""
    if is_shut(asked, "call_off", form):
        return back_to(asked)
    if not form.accepted:
        return form.page("initiatives/call_off.html", asked=asked)
    reason = form.reason.data or ""
    service.call_off(asked, reason, actor=current_actor(), now=request_time())
    flash(_("They are told why."))
    return back_to(asked)


@bp.route("/requests/<uuid:id>/deliver", methods=["GET", "POST"])
@allows(policy.answers, on=queries.help_request, form=DeliverForm)
def deliver(asked: HelpRequest, form: DeliverForm) -> ResponseReturnValue:
    """Note how much a company got."""
    if is_shut(asked, "deliver", form):
        return back_to(asked)
    if not form.accepted:
        return form.page("initiatives/deliver.html", asked=asked)
    quantity, day = form.quantity.data, form.delivered_on.data
    service.deliver(asked, quantity, delivered_on=day, actor=current_actor(), now=request_time())
    flash(_("Noted. The company is asked how it was."), "good")
    return back_to(asked)


@bp.route("/requests/<uuid:id>/correct", methods=["GET", "POST"])
@allows(policy.answers, on=queries.help_request, form=CorrectForm)
def correct(asked: HelpRequest, form: CorrectForm) -> ResponseReturnValue:
    """Put right how much a company got."""
    if is_shut(asked, "still_deliver", form):
        return back_to(asked)
    if not form.accepted:
        return form.page("initiatives/deliver.html", asked=asked)
    quantity, day = form.quantity.data, form.delivered_on.data
    service.correct(asked, quantity, delivered_on=day, actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return back_to(asked)


@bp.post("/requests/<uuid:id>/reply")
@allows(policy.speaks, on=queries.help_request, form=ReplyForm)
def reply(asked: HelpRequest, form: ReplyForm) -> ResponseReturnValue:
    """Answer what was asked back."""
    if not form.accepted:
        return render_request(asked, form)
    service.reply(asked, form.text.data or "", actor=current_actor(), now=request_time())
    flash(_("They have your answer."), "good")
    return back_to(asked)


@bp.post("/requests/<uuid:id>/take")
@allows(policy.binds, on=queries.help_request)
def take(asked: HelpRequest) -> ResponseReturnValue:
    """Take what was offered."""
    service.take(asked, actor=current_actor(), now=request_time())
    flash(_("It is agreed. They get in touch with you."), "good")
    return back_to(asked)


@bp.post("/requests/<uuid:id>/withdraw")
@allows(policy.speaks, on=queries.help_request)
def withdraw(asked: HelpRequest) -> ResponseReturnValue:
    """Need it no more."""
    service.withdraw(asked, actor=current_actor(), now=request_time())
    flash(_("It is withdrawn, and they know."))
    return back_to(asked)


@bp.post("/requests/<uuid:id>/rate")
@allows(policy.speaks, on=queries.help_request, form=RateForm)
def rate(asked: HelpRequest, form: RateForm) -> ResponseReturnValue:
    """Say how good it was."""
    if not form.accepted:
        return render_request(asked, form)
    service.rate(asked, form.rating.data, actor=current_actor(), now=request_time())
    flash(_("Thank you. They see it, and so do we."), "good")
    return back_to(asked)
