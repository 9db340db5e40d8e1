"""Accounts: opening one, showing that an address is yours, passwords, sessions."""

from flask import flash, make_response, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.core.errors import Refused
from portal.members.accounts import policy
from portal.members.accounts.forms.accounts import (
    AnotherLinkForm,
    ForgottenForm,
    PasswordForm,
    ProfileForm,
    ResetForm,
    SignUpForm,
    VerifyAgainForm,
    VerifyForm,
)
from portal.members.accounts.forms.sign_up_browser import mark_browser_of_sign_up
from portal.members.accounts.forms.throttling import mark_for_person, remember_browser
from portal.members.accounts.queries import email_owners, people
from portal.members.accounts.rules import display
from portal.members.accounts.service import accounts, addresses, sessions
from portal.members.accounts.views.redirects import next_path, url_with_next
from portal.members.accounts.views.sign_in import (
    current_visitor,
    first_page,
    set_language_cookie,
    start_browser_session,
)
from portal.members.blueprint import bp
from portal.models import Actor, LoginSession, Person, SignInWay, TokenPurpose
from portal.platform import demo
from portal.platform.language import chosen_language
from portal.web.access import (
    allows,
    current_actor,
    everyone,
    find_actor_if_known,
    request_time,
    require_fresh_proof,
    sees,
    signed_in,
)
from portal.web.forms.form import Form, KeyedButton


@bp.route("/sign-up", methods=["GET", "POST"])
@everyone(form=SignUpForm)
def sign_up(form: SignUpForm) -> ResponseReturnValue:
    """Open an account; what is shown does not tell whether the address had one."""
    if form.accepted:
        accounts.sign_up(form.account(after=next_path()), key=form.key.data, now=request_time())
        mark_browser_of_sign_up(form.password_hash)
        return redirect(url_with_next(".sign_up_sent"))
    return form.page("members/sign_up.html", after=next_path())


@bp.get("/sign-up/sent")
@everyone
def sign_up_sent() -> ResponseReturnValue:
    """Say that a letter is on its way, whether or not there is a new account."""
    return render_template("members/sign_up_sent.html", after=next_path())


def verify_link(token: str, *, actor: Actor | None) -> Person:
    """Find whose address a link proves. Raises Refused for one that no longer works."""
    holder = accounts.find_holder(token, TokenPurpose.VERIFY, now=request_time())
    if holder is None:
        raise Refused(accounts.USED)
    return holder


@bp.errorhandler(accounts.ConfirmedAlready)
def redirect_when_confirmed(_error: accounts.ConfirmedAlready) -> ResponseReturnValue:
    """Tell whoever presses the button of a letter again that it is done, and let them go on."""
    return render_template("members/confirmed.html", after=next_path() or url_for("site.desk"))


@bp.errorhandler(accounts.HasPassword)
def redirect_when_password_set(_error: accounts.HasPassword) -> ResponseReturnValue:
    """Let whoever chose a password with an earlier letter go on to the page of this one."""
    if not find_actor_if_known():
        flash(_("You have chosen your password already. Sign in with it."))
    return redirect(next_path() or url_for("site.desk"))


def reset_link(token: str, *, actor: Actor | None) -> Person:
    """Find whose password a link replaces. Raises ResetLinkEnded for one that no longer works."""
    holder = accounts.find_holder(token, TokenPurpose.RESET, now=request_time())
    if holder is None:
        raise accounts.ResetLinkEnded(accounts.USED)
    return holder


@bp.errorhandler(accounts.ResetLinkEnded)
def offer_another_link(_ended: accounts.ResetLinkEnded) -> ResponseReturnValue:
    """Let whoever comes with an old link have a new one sent, and tell nobody whose it was."""
    token = (request.view_args or {})["token"]
    key = KeyedButton().key.data
    return render_template("members/old_link.html", token=token, after=next_path(), key=key), 409


def address_of_letter(token: str, *, actor: Actor | None) -> str:
    """Find where the letter with a link went; for a link that never was, nothing."""
    return accounts.address_of_token(token)


@bp.post("/reset/<token>/again")
@sees(on=address_of_letter, form=AnotherLinkForm, public=True)
def ask_for_another_link(address: str, form: AnotherLinkForm) -> ResponseReturnValue:
    """Send another letter to where the first one went; where that is not known, ask for it."""
    if not address:
        flash(_("We no longer know where this link was sent. Write your address."), "warning")
        return redirect(url_with_next(".forgotten"))
    accounts.ask_for_reset(address, after=next_path(), key=form.key.data)
    return redirect(url_with_next(".forgotten_sent"))


@bp.route("/verify/<token>", methods=["GET", "POST"])
@sees(on=verify_link, form=VerifyForm, public=True)
def verify(person: Person, form: VerifyForm) -> ResponseReturnValue:
    """Take an address as proven, and let its owner go on.

    Mail scanners open links, so it takes a button. The password was typed: on this page, or in this
    browser when the account was opened.
    """
    spare = accounts.spare_address_of((request.view_args or {})["token"])
    if not form.accepted:
        return form.page("members/verify.html", email=person.email, spare=spare)
    if spare:
        addresses.replace_primary(spare, now=request_time())
    accounts.verify_address(person, now=request_time())
    actor = find_actor_if_known()
    if actor and actor.id == person.id:
        response = redirect(first_page(person))
    elif actor or not demo.may_sign_in(person.email):
        response = redirect(next_path() or url_for("site.desk"))
    else:
        visitor, way = current_visitor(person.id), SignInWay.PASSWORD
        response = start_browser_session(
            sessions.begin_session(person, way=way, visitor=visitor, now=request_time())
        )
    flash(_("Your address is confirmed."))
    return response


@bp.route("/confirm-address", methods=["GET", "POST"])
@signed_in(form=VerifyAgainForm, even_barred=True)
def confirm_address(form: VerifyAgainForm) -> ResponseReturnValue:
    """Tell somebody whose address is not proven yet what to do, and send the letter again."""
    actor = current_actor()
    if actor.verified:
        return redirect(next_path() or url_for("site.desk"))
    if not form.accepted:
        spares = email_owners.spare_addresses(actor.id)
        return form.page("members/confirm_address.html", spares=spares, after=next_path())
    after, key, now = next_path(), form.key.data, request_time()
    if address := form.address.data:
        addresses.ask_to_verify_spare(address, after=after, key=key, actor=actor, now=now)
        flash(_("We have sent an e-mail to %(email)s. Press its button.", email=address))
    else:
        accounts.ask_to_verify(after=after, key=key, actor=actor, now=now)
        flash(_("We have sent you another e-mail. Use the newest one."))
    return redirect(url_with_next(".confirm_address"))


@bp.route("/forgotten", methods=["GET", "POST"], endpoint="forgotten")
@everyone(form=ForgottenForm)
def forgotten_password(form: ForgottenForm) -> ResponseReturnValue:
    """Send a letter that lets its reader choose a password, if the address is known."""
    if form.accepted:
        accounts.ask_for_reset(form.email.data, after=next_path(), key=form.key.data)
        return redirect(url_with_next(".forgotten_sent"))
    return form.page("members/forgotten.html", after=next_path())


@bp.get("/forgotten/sent")
@everyone
def forgotten_sent() -> ResponseReturnValue:
    """Say that a letter is on its way, if the address is known."""
    return render_template("members/forgotten_sent.html", after=next_path())


@bp.route("/reset/<token>", methods=["GET", "POST"])
@sees(on=reset_link, form=ResetForm, public=True)
def reset(person: Person, form: ResetForm) -> ResponseReturnValue:
    """Choose a new password with the link of a letter; who was never here goes straight in."""
    if not form.accepted:
        return form.page("members/reset.html", email=person.email)
    first = accounts.is_newcomer(person)
    texts = form.accepts.revision_ids if form.accepts else None
    accounts.reset_password(
        person, form.password_hash, texts=texts, language=chosen_language(), now=request_time()
    )
    if first and not find_actor_if_known() and demo.may_sign_in(person.email):
        visitor, way = current_visitor(person.id), SignInWay.PASSWORD
        return start_browser_session(
            sessions.begin_session(person, way=way, visitor=visitor, now=request_time())
        )
    flash(_("Your new password is set. Sign in with it."))
    return redirect(url_with_next(".sign_in"))


def own_account(*, actor: Actor) -> Person:
    """Find the account of the person who is signed in."""
    return people.own_account(actor=actor)


@bp.route("/account", methods=["GET", "POST"])
@sees(on=own_account, form=ProfileForm, even_barred=True)
def account(person: Person, form: ProfileForm) -> ResponseReturnValue:
    """Show somebody their account, and let them change how they are called and reached.

    Staff call the number that is on file to make sure who lost a phone: it asks for a fresh proof.
    """
    actor, now = current_actor(), request_time()
    if form.accepted:
        if form.phone.data != person.phone:
            require_fresh_proof(actor)
        version = form.edited_version.data
        accounts.change_profile(form.profile(), version, actor=actor, now=now)
        flash(_("Your details are saved."))
        response = redirect(url_for(".account"))
        set_language_cookie(response, form.language.data)
        return response
    return form.page("members/account.html", person=person)


@bp.route("/account/password", methods=["GET", "POST"])
@sees(on=own_account, form=PasswordForm, fresh=True, even_barred=True)
def change_password(person: Person, form: PasswordForm) -> ResponseReturnValue:
    """Change a password, knowing the present one; other browsers are signed out."""
    if form.accepted:
        actor, known = current_actor(), mark_for_person(person.id)
        accounts.change_password(form.old_hash, form.new_hash, actor=actor, now=request_time())
        flash(_("Your password is changed. Every other browser is signed out."))
        return redirect_to_security(person, browser_mark=known)
    return form.page("members/password.html", person=person)


@bp.post("/account/sessions/<uuid:id>/end")
@allows(policy.ends_session, on=people.login_session, form=Form, even_barred=True)
def end_session(session: LoginSession, form: Form) -> ResponseReturnValue:
    """End the session of one browser."""
    sessions.end_session(session, actor=current_actor(), now=request_time())
    flash(_("That browser is signed out."))
    return redirect(return_path())


@bp.post("/account/sessions/end-others")
@sees(on=own_account, form=Form, even_barred=True)
def end_other_sessions(person: Person, form: Form) -> ResponseReturnValue:
    """End the sessions of all browsers but this one."""
    known = mark_for_person(person.id)
    ended = sessions.end_other_sessions(person, actor=current_actor(), now=request_time())
    message = ngettext("%(num)s browser is signed out.", "%(num)s browsers are signed out.", ended)
    flash(message)
    return redirect_to_security(person, browser_mark=known)


def redirect_to_security(person: Person, *, browser_mark: str | None) -> ResponseReturnValue:
    """Redirect to the security page; only this browser stays a known one."""
    response = make_response(redirect(url_for(".security")))
    if browser_mark:
        remember_browser(response, person.id)
    return response


def return_path() -> str:
    """Return to the page of the person whose session was ended, if staff did it."""
    return display.own_path(request.form.get("next", ""), url_for(".security"))
