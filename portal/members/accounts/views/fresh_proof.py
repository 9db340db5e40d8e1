"""Re-authentication before sensitive actions."""

from flask import redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue

from portal.members.accounts import passkey_ceremonies
from portal.members.accounts.forms.factor_proofs import ConfirmForm
from portal.members.accounts.forms.pending_forms import pack_form, unpack_form
from portal.members.accounts.queries import factors
from portal.members.accounts.rules import display
from portal.members.accounts.service import factor_proofs
from portal.members.accounts.views.redirects import next_path
from portal.members.accounts.views.second_step import refuse_cloned_passkey
from portal.members.blueprint import bp
from portal.platform.auth.sessions import replace_in_browser
from portal.web import error_pages
from portal.web.access import current_actor, request_time, signed_in
from portal.web.authentication import FreshProofRequired
from portal.web.view_wrapper import SAFE

PAGE = "members/factors/confirm.html"


@bp.route("/account/confirm", methods=["GET", "POST"])
@signed_in(form=ConfirmForm, even_barred=True)
def prove(form: ConfirmForm) -> ResponseReturnValue:
    """Ask somebody to show again that it is them, and lead them back to what they were doing."""
    if not form.accepted or form.proof is None:
        return form.page(PAGE, after=next_path())
    if form.proof.twin:
        return refuse_cloned_passkey(form.proof)
    actor = current_actor()
    replace_in_browser(factor_proofs.confirm_identity(form.proof, actor=actor, now=request_time()))
    carried = unpack_form(form.carried.data, actor.session_id)
    if carried is None:
        return redirect(next_path() or url_for(".security"))
    path = display.own_path(carried.path, url_for(".security"))
    return render_template("members/factors/again.html", carried=carried, path=path)


@bp.get("/account/confirm/challenge")
@signed_in(even_barred=True)
def prove_challenge() -> ResponseReturnValue:
    """Return the WebAuthn options for re-authentication."""
    passkeys = factors.factors(current_actor().id).passkeys
    return passkey_ceremonies.request_options(passkeys, now=request_time())


def ask_for_proof(error: FreshProofRequired) -> ResponseReturnValue:
    """Have somebody whose proof is old prove it again; what they sent is kept in the page."""
    if error_pages.wants_json():
        return error_pages.explain_refusal(error.reason, 403)
    if request.method in SAFE:
        return redirect(url_for("members.prove", next=request.full_path.rstrip("?")))
    form = ConfirmForm.about(formdata=None)
    form.carried.data = pack_form(current_actor().session_id)
    address = url_for("members.prove")
    return render_template(PAGE, form=form, after="", address=address), 403
