"""Requests for help: the list, the page of each, and what both sides do there."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.aid.service.declarations import declare_for_aid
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
    RequestForm,
    TakeForm,
)
from portal.initiatives.queries import requests as queries
from portal.initiatives.queries.requests import RequestFilter
from portal.initiatives.service import requests as service
from portal.initiatives.views.blueprint import bp
from portal.initiatives.workflow import HELP
from portal.models import HelpRequest, HelpState
from portal.platform.cluster import today
from portal.platform.language import erased_name, moment
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.flashes import flash_read_by
from portal.web.forms.form import Form


def back_to(help_request: HelpRequest) -> ResponseReturnValue:
    """Lead to the page of a request."""
    return redirect(url_for(".help_request", id=help_request.id))


@bp.get("/requests")
@signed_in
def help_requests() -> ResponseReturnValue:
    """List what one's companies asked for, and what one is asked for, the newest first."""
    filters = RequestFilter.from_address(request.args)
    return render_template(
        "initiatives/requests.html",
        chosen=filters,
        states=list(HelpState),
        help_requests=queries.help_requests(
            filters, request.args.get("mark"), actor=current_actor()
        ),
    )


@bp.get("/requests/<uuid:id>")
@sees(on=queries.help_request)
def help_request(help_request: HelpRequest) -> ResponseReturnValue:
    """Show how far a request is, and what is to be done."""
    asks = TakeForm if help_request.state is HelpState.OFFERED else ReplyForm
    return render_request(help_request, asks.about(help_request))


def is_shut(help_request: HelpRequest, move: str, form: Form) -> bool:
    """Tell whether a page is opened for a move that the request does not allow now."""
    return not form.accepted and not HELP.offers(move, help_request, actor=current_actor())


def render_request(help_request: HelpRequest, form: Form) -> tuple[str, int]:
    """Show a request, perhaps with what was wrong with what somebody sent on its page."""
    actor, now = current_actor(), request_time()
    ours, day = policy.is_of_requester(actor, help_request), today(now=now)
    find_contact = queries.contact_about if ours else queries.company_contact
    offered = help_request.state is HelpState.OFFERED
    return form.page(
        "initiatives/request.html",
        help_request=help_request,
        messages=queries.messages(help_request),
        moves={move.name for move in HELP.open_to(help_request, actor=actor)},
        ours=ours,
        is_offered=rules.is_offered(help_request.item),
        no_member=service.missing_membership(help_request, now=now) if offered else None,
        is_correctable=queries.can_be_corrected(help_request, now=now),
        by_nobody=ours and queries.is_answered_by_nobody(help_request, now=now),
        is_late=help_request.state is HelpState.ASKED and rules.is_late(help_request, day),
        unknown=None if ours else queries.unknown_aid(help_request, today=day),
        aid_ore=queries.aid_left(help_request),
        keeps_aid=policy.programme_staff(actor),
        contact=find_contact(help_request, now=now),
    )


def show_answered(help_request: HelpRequest, form: AnswerForm) -> ResponseReturnValue:
    """Show a request that was answered meanwhile, with the text that was not sent."""
    flash(describe_closure(help_request), "info")
    if not form.is_submitted():
        return back_to(help_request)
    page, _status = render_request(help_request, form)
    return page, 409


def describe_closure(help_request: HelpRequest) -> str:
    """Say why a request waits for no answer: who has answered it, or that it was withdrawn."""
    last = queries.last_answer(help_request)
    if last is None:
        return str(_("This request waits for no answer now."))
    when = moment(last.at)
    if last.action == HelpAction.WITHDRAWN.value:
        company = help_request.organisation.display_name
        return str(_("%(company)s withdrew this request on %(when)s.", company=company, when=when))
    if last.actor_id == current_actor().id:
        return str(_("You have answered this already, on %(when)s.", when=when))
    name = last.actor_name or erased_name()
    return str(_("%(name)s has answered this already, on %(when)s.", name=name, when=when))


@bp.route("/requests/<uuid:id>/answer", methods=["GET", "POST"])
@allows(policy.answers_request, on=queries.help_request, form=AnswerForm)
def answer(help_request: HelpRequest, form: AnswerForm) -> ResponseReturnValue:
    """Say yes, no with a reason, or ask back."""
    if help_request.state is not HelpState.ASKED and not form.accepted:
        return show_answered(help_request, form)
    if not form.accepted:
        return form.page(
            "initiatives/answer.html",
            help_request=help_request,
            messages=queries.messages(help_request),
            unknown=queries.unknown_aid(help_request, today=today(now=request_time())),
            keeps_aid=policy.programme_staff(current_actor()),
        )
    send_answer(help_request, form)
    flash_company_notified(help_request, _("They have your answer."))
    return back_to(help_request)


def send_answer(help_request: HelpRequest, form: AnswerForm) -> None:
    """Do what the chosen answer means."""
    actor, now, text = current_actor(), request_time(), form.text.data or ""
    version = form.seen_version.data
    if form.answer.data is Answer.YES:
        service.agree_to_request(
            help_request, form.quantity.data, text=text, version=version, actor=actor, now=now
        )
    elif form.answer.data is Answer.NO:
        service.decline_request(help_request, text, version=version, actor=actor, now=now)
    else:
        service.ask_company(help_request, text, version=version, actor=actor, now=now)


def flash_company_notified(help_request: HelpRequest, text: str) -> None:
    """Say that those who asked are told, or that our letters reach none of them."""
    flash_read_by(queries.people_who_asked(help_request, now=request_time()), text)


@bp.route("/requests/<uuid:id>/call-off", methods=["GET", "POST"])
@allows(policy.answers_request, on=queries.help_request, form=CallOffForm)
def call_off(help_request: HelpRequest, form: CallOffForm) -> ResponseReturnValue:
    """Call off a request that was promised or questioned, and say why."""
    if is_shut(help_request, "call_off", form):
        return render_request(help_request, form) if form.is_submitted() else back_to(help_request)
    if not form.accepted:
        messages = queries.messages(help_request)
        return form.page("initiatives/call_off.html", help_request=help_request, messages=messages)
    reason, version = form.reason.data or "", form.seen_version.data
    service.call_off(
        help_request, reason, version=version, actor=current_actor(), now=request_time()
    )
    flash_company_notified(help_request, _("They are told why."))
    return back_to(help_request)


@bp.route("/requests/<uuid:id>/deliver", methods=["GET", "POST"])
@allows(policy.answers_request, on=queries.help_request, form=DeliverForm)
def deliver(help_request: HelpRequest, form: DeliverForm) -> ResponseReturnValue:
    """Note how much a company got."""
    if is_shut(help_request, "deliver", form):
        return back_to(help_request)
    if not form.accepted:
        return form.page("initiatives/deliver.html", help_request=help_request, closed=None)
    quantity, day = form.quantity.data, form.delivered_on.data
    service.note_delivery(
        help_request, quantity, delivered_on=day, actor=current_actor(), now=request_time()
    )
    flash(_("Noted. The company is asked how it was."), "good")
    return back_to(help_request)


@bp.route("/requests/<uuid:id>/correct", methods=["GET", "POST"])
@allows(policy.answers_request, on=queries.help_request, form=CorrectForm)
def correct(help_request: HelpRequest, form: CorrectForm) -> ResponseReturnValue:
    """Put right how much a company got."""
    if is_shut(help_request, "still_deliver", form):
        return back_to(help_request)
    if not form.accepted:
        in_time = queries.can_be_corrected(help_request, now=request_time())
        closed = None if in_time else service.TOO_LATE
        return form.page("initiatives/deliver.html", help_request=help_request, closed=closed)
    quantity, day, version = form.quantity.data, form.delivered_on.data, form.edited_version.data
    actor, now = current_actor(), request_time()
    service.correct_delivery(
        help_request, quantity, delivered_on=day, version=version, actor=actor, now=now
    )
    flash(_("Saved."))
    return back_to(help_request)


@bp.post("/requests/<uuid:id>/reply")
@allows(policy.is_of_requester, on=queries.help_request, form=ReplyForm)
def reply(help_request: HelpRequest, form: ReplyForm) -> ResponseReturnValue:
    """Answer what was asked back."""
    if not form.accepted:
        return render_request(help_request, form)
    text, version = form.text.data or "", form.seen_version.data
    service.answer_question(
        help_request, text, version=version, actor=current_actor(), now=request_time()
    )
    flash(_("They have your answer."), "good")
    return back_to(help_request)


@bp.post("/requests/<uuid:id>/drop-question")
@allows(policy.answers_request, on=queries.help_request, form=RequestForm)
def drop_question(help_request: HelpRequest, form: RequestForm) -> ResponseReturnValue:
    """Take back a question, and go on to the answer."""
    if not form.accepted:
        return back_to(help_request)
    version = form.seen_version.data
    service.drop_question(help_request, version=version, actor=current_actor(), now=request_time())
    flash(_("The question is taken back. Now give your answer."))
    return redirect(url_for(".answer", id=help_request.id))


@bp.post("/requests/<uuid:id>/take")
@allows(policy.binds_requester, on=queries.help_request, form=TakeForm)
def take(help_request: HelpRequest, form: TakeForm) -> ResponseReturnValue:
    """Take what was offered."""
    if not form.accepted:
        return render_request(help_request, form)
    actor, now = current_actor(), request_time()
    service.accept_offer(help_request, actor=actor, now=now)
    if "declares" in form:
        declare_for_aid(help_request.organisation_id, actor=actor, now=now)
    flash(_("It is agreed. They get in touch with you."), "good")
    return back_to(help_request)


@bp.post("/requests/<uuid:id>/withdraw")
@allows(policy.is_of_requester, on=queries.help_request, form=RequestForm)
def withdraw(help_request: HelpRequest, form: RequestForm) -> ResponseReturnValue:
    """Withdraw a request for the company."""
    if not form.accepted:
        return back_to(help_request)
    version, now = form.seen_version.data, request_time()
    service.withdraw_request(help_request, version=version, actor=current_actor(), now=now)
    flash(_("It is withdrawn, and they know."))
    return back_to(help_request)


@bp.post("/requests/<uuid:id>/rate")
@allows(policy.is_of_requester, on=queries.help_request, form=RateForm)
def rate(help_request: HelpRequest, form: RateForm) -> ResponseReturnValue:
    """Say how good it was."""
    if not form.accepted:
        return render_request(help_request, form)
    rating, version = form.rating.data, form.seen_version.data
    service.rate_delivery(
        help_request, rating, version=version, actor=current_actor(), now=request_time()
    )
    flash(_("Thank you. They see it, and so do we."), "good")
    return back_to(help_request)
