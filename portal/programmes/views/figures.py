"""Figures of companies: told by a link without signing in, read by staff."""

from dataclasses import replace

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.errors import Missing
from portal.core.wording import N_, Sentence
from portal.models import FigureRequest, FigureRequestState
from portal.platform import audit
from portal.platform.mail import is_unreachable
from portal.programmes import policy
from portal.programmes.forms.figures import (
    EnterFiguresForm,
    FiguresForm,
    HandOverForm,
    QuestionForm,
    WaiveFiguresForm,
    read_shown_at,
)
from portal.programmes.presentation.figures import write_source
from portal.programmes.queries import figure_requests as queries, figure_sheets as sheets
from portal.programmes.queries.figure_curves import own_figures
from portal.programmes.queries.figure_sheets import FigureSheet
from portal.programmes.rules.figure_times import is_answered, why_not_asked
from portal.programmes.service import figure_answers as service, figure_requests
from portal.programmes.views.blueprint import bp, figures_bp
from portal.programmes.workflow import FIGURES
from portal.web.access import allows, current_actor, find_actor_if_known, request_time, sees
from portal.web.error_pages import explain_refusal
from portal.web.flashes import flash_read_by
from portal.web.forms.form import KeyedButton
from portal.web.headers import for_one_reader

ASKED_NOW = N_(
    "%(person)s is asked for these figures now. If you want to tell them yourself, sign in."
)
OLD_LINK = Sentence(
    N_("This link is no longer in use: the figures are in, or somebody else in the company is asked"
       " for them now. If you belong to the company, sign in to see them.")
)  # fmt: skip


@figures_bp.errorhandler(Missing)
def explain_old_link(error: Missing) -> ResponseReturnValue:
    """Say what became of a link. Only colleagues, who know one another, read who is asked now."""
    name = error.now_asked if isinstance(error, queries.PassedOn) else ""
    return explain_refusal(Sentence(ASKED_NOW, {"person": name}) if name else OLD_LINK, 404)


@figures_bp.route("/<token>", methods=["GET", "POST"])
@sees(on=sheets.sheet_by_link, form=FiguresForm, public=True)
def answer(sheet: FigureSheet, form: FiguresForm) -> ResponseReturnValue:
    """Let whoever has the letter tell the figures. Opening the link changes nothing."""
    figure_request = sheet.request
    if form.accepted:
        service.answer_request(figure_request, form.answer(), now=request_time())
        return redirect(url_for(".answer", **(request.view_args or {})))
    is_done = is_answered(figure_request)
    corrects = figure_request.state is FigureRequestState.ANSWERED and "correct" in request.args
    if is_done and request.method == "GET" and not corrects:
        return for_one_reader(thanks_page(figure_request))
    return for_one_reader(form.page("programmes/figures/answer.html", sheet=sheet))


def thanks_page(figure_request: FigureRequest) -> ResponseReturnValue:
    """Thank for the figures and give them back as curves.

    Once staff have accepted them, only the company's own people who are signed in see them.
    """
    place = figure_request.participation or figure_request.application
    corrects, actor = figure_request.state is FigureRequestState.ANSWERED, find_actor_if_known()
    shows = place and (corrects or (actor and actor.belongs_to(figure_request.organisation_id)))
    figures = own_figures(place, actor=actor) if place and shows else None
    page = "programmes/figures/thanks.html"
    return render_template(page, figure_request=figure_request, figures=figures, corrects=corrects)


@figures_bp.route("/<token>/hand-over", methods=["GET", "POST"])
@sees(on=queries.request_by_link, form=HandOverForm, public=True)
def hand_over(figure_request: FigureRequest, form: HandOverForm) -> ResponseReturnValue:
    """Let a colleague tell the figures: they get the link."""
    token = (request.view_args or {})["token"]
    if not form.accepted:
        closed = why_not_asked(figure_request)
        around = {"figure_request": figure_request, "token": token, "closed": closed}
        return for_one_reader(form.page("programmes/figures/hand_over.html", **around))
    address, key = form.email.data or "", form.key.data
    keep = queries.holders_of(token, figure_request) if form.replaces.data else None
    figure_requests.hand_over(figure_request, address, keep=keep, key=key, now=request_time())
    flash(_("We have sent the link to %(address)s.", address=form.email.data))
    return redirect(url_for(".answer", token=token))


@bp.get("/manage/figure-requests/<uuid:id>")
@allows(policy.checks_figures, on=sheets.figure_sheet)
def figure_request(sheet: FigureSheet) -> ResponseReturnValue:
    """Show staff what a company told, and what they can do with it."""
    moves = FIGURES.open_to(sheet.request, actor=current_actor())
    timeline = audit.timeline(sheet.request, request.args.get("mark"), internal=True)
    rows = [replace(row, note=write_source(row.note)) for row in timeline.rows]
    return render_template(
        "programmes/figures/request.html",
        sheet=sheet,
        figure_request=sheet.request,
        source=queries.source_of_answer(sheet.request),
        moves={move.name for move in moves if not move.unless(sheet.request, now=request_time())},
        unasked=queries.unasked_figures_of_end(sheet.request),
        resend=KeyedButton(),
        timeline=replace(timeline, rows=rows),
    )


@bp.post("/manage/figure-requests/<uuid:id>/<any(accept, ask_again):move>")
@allows(policy.checks_figures, on=queries.request_to_move)
def move_figures(moved: queries.RequestMove) -> ResponseReturnValue:
    """Accept what a company told, or ask it again."""
    actor, now = current_actor(), request_time()
    if moved.move == "accept":
        service.accept_figures(moved.request, shown_at=read_shown_at(), actor=actor, now=now)
    else:
        service.ask_company(moved.request, actor=actor, now=now)
    flash(_("Saved."))
    return redirect(url_for(".figure_request", id=moved.request.id))


def readers_of(figure_request: FigureRequest) -> list[str]:
    """Return the addresses of a request's contact and of the colleague who was to take over."""
    contact, colleagues = figure_request.contact, figure_request.contact_email.split()
    return list(dict.fromkeys(([contact.email] if contact else []) + colleagues[-1:]))


@bp.post("/manage/figure-requests/<uuid:id>/send-again")
@allows(policy.checks_figures, on=queries.figure_request, form=KeyedButton)
def send_figures_letter(figure_request: FigureRequest, form: KeyedButton) -> ResponseReturnValue:
    """Send a company its link once more."""
    key, actor = form.key.data, current_actor()
    figure_requests.send_again(figure_request, key=key, actor=actor, now=request_time())
    if readers := [each for each in readers_of(figure_request) if not is_unreachable(each)]:
        flash(_("We have sent the link to %(address)s.", address=", ".join(readers)))
    else:
        flash(_("Nobody could be written to."), "warning")
    return redirect(url_for(".figure_request", id=figure_request.id))


@bp.route("/manage/figure-requests/<uuid:id>/waive", methods=["GET", "POST"])
@allows(policy.checks_figures, on=queries.figure_request, form=WaiveFiguresForm)
def waive_figures(figure_request: FigureRequest, form: WaiveFiguresForm) -> ResponseReturnValue:
    """Do without the figures of a company, and say why."""
    if not form.accepted:
        closed = FIGURES.why_closed("waive", figure_request, actor=current_actor())
        page = "programmes/figures/waive.html"
        return form.page(page, figure_request=figure_request, closed=closed)
    reason = form.reason.data or ""
    figure_requests.waive_request(
        figure_request, reason=reason, actor=current_actor(), now=request_time()
    )
    flash(_("Saved."))
    return redirect(url_for(".figure_request", id=figure_request.id))


@bp.route("/manage/figure-requests/<uuid:id>/ask-back", methods=["GET", "POST"])
@allows(policy.checks_figures, on=queries.figure_request, form=QuestionForm)
def ask_back(figure_request: FigureRequest, form: QuestionForm) -> ResponseReturnValue:
    """Ask a company about its figures."""
    if not form.accepted:
        closed = FIGURES.why_closed("return", figure_request, actor=current_actor())
        page = "programmes/figures/ask_back.html"
        form.seen.current = service.answer_fingerprint(figure_request)
        return form.page(page, figure_request=figure_request, closed=closed)
    question, seen = form.question.data or "", form.seen.data
    service.ask_back(figure_request, question, seen=seen, actor=current_actor(), now=request_time())
    flash_read_by(readers_of(figure_request), _("The company has got your question."))
    return redirect(url_for(".figure_request", id=figure_request.id))


@bp.route("/manage/figure-requests/<uuid:id>/enter", methods=["GET", "POST"])
@allows(policy.checks_figures, on=sheets.figure_sheet, form=EnterFiguresForm)
def enter_figures(sheet: FigureSheet, form: EnterFiguresForm) -> ResponseReturnValue:
    """Put down what staff learned elsewhere."""
    if not form.accepted:
        return form.page("programmes/figures/enter.html", sheet=sheet, figure_request=sheet.request)
    service.enter_figures(sheet.request, form.answer(), actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return redirect(url_for(".figure_request", id=sheet.request.id))
