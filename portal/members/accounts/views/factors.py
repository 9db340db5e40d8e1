"""What somebody signs in with: one page that shows it, and those that change it."""

from flask import flash, redirect, render_template, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import one_time_codes, passkey_ceremonies, policy
from portal.members.accounts.forms.factors import (
    AppForm,
    CodesForm,
    NameForm,
    NewPasskeyForm,
    TryForm,
)
from portal.members.accounts.queries import factors, people
from portal.members.accounts.service import authenticator_apps, passkeys, recovery_codes
from portal.members.accounts.views.accounts import own_account
from portal.members.blueprint import bp
from portal.models import Passkey, Person
from portal.platform import cluster
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.forms.form import Form


@bp.get("/account/security")
@sees(on=own_account, even_barred=True)
def security(person: Person) -> ResponseReturnValue:
    """Show somebody how they sign in, and where they are signed in."""
    actor, now = current_actor(), request_time()
    return render_template(
        "members/factors/security.html",
        person=person,
        factors=factors.factors(person.id),
        sessions=people.live_sessions(person.id, now=now, actor=actor),
    )


@bp.get("/account/security/passkeys/challenge")
@signed_in(may=policy.sets_up_factors, fresh=True, even_barred=True)
def new_passkey_challenge() -> ResponseReturnValue:
    """Tell the browser what kind of passkey to make; those that are here already are left out."""
    actor = current_actor()
    own_passkeys = factors.factors(actor.id).passkeys
    return passkey_ceremonies.creation_options(
        actor.id, email=actor.email, name=actor.name, passkeys=own_passkeys, now=request_time()
    )


@bp.route("/account/security/passkeys/new", methods=["GET", "POST"])
@signed_in(may=policy.sets_up_factors, form=NewPasskeyForm, fresh=True, even_barred=True)
def new_passkey(form: NewPasskeyForm) -> ResponseReturnValue:
    """Add a passkey."""
    if not form.accepted or form.registration is None:
        closed = passkeys.why_no_more(current_actor())
        return form.page("members/factors/new_passkey.html", closed=closed)
    passkeys.add_passkey(
        form.registration, form.name.data or "", actor=current_actor(), now=request_time()
    )
    flash(_("The passkey is added. Next time you can sign in with it alone."), "good")
    return redirect(url_for(".security"))


@bp.route("/account/security/passkeys/<uuid:id>", methods=["GET", "POST"])
@allows(policy.owns_passkey, on=factors.passkey, form=NameForm, fresh=True, even_barred=True)
def rename_passkey(row: Passkey, form: NameForm) -> ResponseReturnValue:
    """Call a passkey something else."""
    if not form.accepted:
        return form.page("members/factors/passkey_name.html", row=row)
    passkeys.rename_passkey(row, form.name.data or "", actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return redirect(url_for(".security"))


@bp.post("/account/security/passkeys/<uuid:id>/remove")
@allows(policy.owns_passkey, on=factors.passkey, form=Form, fresh=True, even_barred=True)
def remove_passkey(row: Passkey, form: Form) -> ResponseReturnValue:
    """Remove a passkey."""
    passkeys.remove_passkey(row, actor=current_actor(), now=request_time())
    flash(_("The passkey is removed. If you do not know where else you are signed in, end the other"
            " sessions below."))  # fmt: skip
    return redirect(url_for(".security"))


@bp.post("/account/security/app/begin")
@signed_in(may=policy.sets_up_factors, form=Form, fresh=True, even_barred=True)
def begin_app(form: Form) -> ResponseReturnValue:
    """Begin to set up an authenticator app."""
    authenticator_apps.begin_app(actor=current_actor(), now=request_time())
    return redirect(url_for(".set_up_app"))


@bp.route("/account/security/app", methods=["GET", "POST"])
@signed_in(may=policy.sets_up_factors, form=AppForm, fresh=True, even_barred=True)
def set_up_app(form: AppForm) -> ResponseReturnValue:
    """Show the secret of the app that is being set up, and take it into use by its first code."""
    if form.app is None:
        return redirect(url_for(".security"))
    if not form.accepted:
        secret = one_time_codes.in_groups(form.secret, " ")
        return form.page("members/factors/app.html", picture=qr_code(form), secret=secret)
    authenticator_apps.confirm_app(form.step, form.salt, actor=current_actor(), now=request_time())
    flash(_("The app is set up. Make recovery codes next, for the day it is lost."), "good")
    return redirect(url_for(".security"))


def qr_code(form: AppForm) -> str:
    """Return the QR code for the app as an inline image."""
    import segno  # noqa: PLC0415 - needed on this page, only

    served = cluster.profile()
    name = served.name if served else passkey_ceremonies.relying_party_id()
    account = current_actor().email
    drawn: segno.QRCode = segno.make(
        one_time_codes.provisioning_uri(form.secret, account=account, issuer=name), error="m"
    )
    return str(drawn.svg_data_uri(scale=5, border=4, dark="#000", light="#fff"))


@bp.post("/account/security/app/remove")
@signed_in(form=Form, fresh=True, even_barred=True)
def remove_app(form: Form) -> ResponseReturnValue:
    """Remove the authenticator app."""
    authenticator_apps.remove_app(actor=current_actor(), now=request_time())
    flash(_("The authenticator app is removed. If you do not know where else you are signed in, end"
            " the other sessions below."))  # fmt: skip
    return redirect(url_for(".security"))


@bp.post("/account/security/codes")
@signed_in(may=policy.sets_up_factors, form=CodesForm, fresh=True, even_barred=True)
def make_codes(form: CodesForm) -> ResponseReturnValue:
    """Make recovery codes and show them, this once."""
    recovery_codes.make_codes(form.hashes, actor=current_actor(), now=request_time())
    return render_template("members/factors/codes.html", sheet=form.sheet, form=TryForm(None))


@bp.route("/account/security/codes/try", methods=["GET", "POST"])
@signed_in(may=policy.sets_up_factors, form=TryForm, fresh=True, even_barred=True)
def try_code(form: TryForm) -> ResponseReturnValue:
    """Take the newest sheet into use, by one of its codes."""
    if not form.accepted or form.proof is None or form.proof.id is None:
        return form.page("members/factors/try_code.html")
    recovery_codes.try_code(form.proof.id, actor=current_actor(), now=request_time())
    flash(_("Your recovery codes are ready. Seven are left; each works once."), "good")
    return redirect(url_for(".security"))
