"""Signing in and out."""

from collections.abc import Callable
from uuid import UUID

from flask import Response, current_app, flash, make_response, redirect, request, session, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _
from werkzeug.wrappers import Response as BaseResponse

from portal.members.accounts.forms.sign_in import ActForForm, SignInForm
from portal.members.accounts.forms.throttling import mark_for_person, remember_browser
from portal.members.accounts.queries import email_owners, unsent_forms
from portal.members.accounts.rules import display
from portal.members.accounts.service import sessions
from portal.members.accounts.views.redirects import next_path, url_with_next
from portal.members.blueprint import bp
from portal.models import Person
from portal.platform.auth.sessions import store_half_session, store_in_browser
from portal.platform.auth.who import forget_rights
from portal.platform.language import COOKIE
from portal.web.access import current_actor, everyone, find_actor_if_known, request_time, signed_in
from portal.web.forms.form import Form
from portal.web.referrer import came_from

#: Where something stands in the way of going on: each returns a page to see first, or nothing.
DETOURS: list[Callable[[Person, str], str | None]] = []

A_YEAR = 365 * 24 * 3600


@bp.route("/sign-in", methods=["GET", "POST"])
@everyone(form=SignInForm)
def sign_in(form: SignInForm) -> ResponseReturnValue:
    """Let somebody in who knows the password."""
    if not form.accepted or form.proof is None:
        return form.page("members/sign_in.html", after=next_path())
    visitor = current_visitor(form.proof.person_id)
    before = find_actor_if_known()
    return start_browser_session(
        sessions.sign_in(form.proof, visitor, replacing=before, now=request_time())
    )


def current_visitor(person_id: UUID) -> sessions.Visitor:
    """Return the browser and network address of this request."""
    return sessions.Visitor(
        browser=request.user_agent.string,
        address=request.remote_addr or "",
        known=mark_for_person(person_id) is not None,
        after=next_path(),
    )


def start_browser_session(entered: sessions.NewSession) -> BaseResponse:
    """Give the browser its session; one that is half leads to where the second factor is asked."""
    if entered.half:
        store_half_session(entered.token)
        return redirect(url_with_next(".second_step"))
    store_in_browser(entered.token)
    return redirect_after_sign_in(entered)


def redirect_after_sign_in(entered: sessions.NewSession) -> Response:
    """Send somebody to where they wanted, in their language, from a browser that we know again."""
    for address in email_owners.unreachable_addresses(entered.person.id):
        message = _("We cannot reach you at %(email)s: our letters come back.", email=address)
        if entered.person.verified_at:  # others cannot open that page
            message += " " + _("Look after your addresses on your account’s page.")
        flash(message, "warning")
    response = make_response(redirect(first_page(entered.person)))
    set_language_cookie(response, entered.person.language)
    remember_browser(response, entered.person.id)
    return response


def first_page(person: Person) -> str:
    """Return where somebody goes who has signed in: where they wanted, past what comes first."""
    wanted = next_path()
    if unsent_forms.has_any(person.id, now=request_time()):
        wanted = url_for(".unsent")
    if person.verified_at is None:
        return url_for(".confirm_address", next=wanted or None)
    wanted = wanted or url_for("site.desk")
    return next((page for detour in DETOURS if (page := detour(person, wanted))), wanted)


def set_language_cookie(response: BaseResponse, language: str) -> None:
    """Set the browser's language cookie."""
    response.set_cookie(
        COOKIE,
        language,
        max_age=A_YEAR,
        secure=bool(current_app.config["SESSION_COOKIE_SECURE"]),
        httponly=True,
        samesite="Lax",
    )


@bp.post("/sign-out")
@signed_in(form=Form, even_barred=True)
def sign_out(form: Form) -> ResponseReturnValue:
    """End this browser's session, and have it clear its cache of our pages."""
    sessions.sign_out(actor=current_actor(), now=request_time())
    session.clear()
    forget_rights()
    response = make_response(redirect(url_for("site.home")))
    response.headers["Clear-Site-Data"] = '"cache", "storage"'
    return response


@bp.post("/act-for")
@signed_in(form=ActForForm)
def act_for(form: ActForForm) -> ResponseReturnValue:
    """Choose for which organisation to act, in this browser."""
    if not form.accepted:
        flash(_("You do not belong to this organisation any more."), "error")
        return redirect(url_for("site.desk"))
    sessions.act_for(form.chosen_organisation_id(), actor=current_actor(), now=request_time())
    page = came_from(without={"for", "mark"})  # the former organisation, and the page of its list
    return redirect(display.own_path(page, url_for("site.desk")))
