"""The second step of signing in, sign-in by passkey, and lost factors."""

from flask import flash, redirect, session
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts import passkey_ceremonies
from portal.members.accounts.forms.factor_proofs import PasskeyForm, SecondForm
from portal.members.accounts.forms.factor_removals import LostForm
from portal.members.accounts.queries import factors
from portal.members.accounts.service import factor_proofs, factor_removals, passkeys, sessions
from portal.members.accounts.views.redirects import next_path, url_with_next
from portal.members.accounts.views.sign_in import current_visitor, start_browser_session
from portal.members.blueprint import bp
from portal.platform.auth.sessions import half_session
from portal.web.access import everyone, find_actor_if_known, request_time
from portal.web.forms.form import Form


@bp.get("/sign-in/passkey/challenge")
@everyone
def passkey_challenge() -> ResponseReturnValue:
    """Return the WebAuthn options; at the second step, with that person's passkeys."""
    half = half_session(now=request_time())
    passkeys = factors.factors(half.person_id).passkeys if half else ()
    return passkey_ceremonies.request_options(passkeys, now=request_time())


@bp.post("/sign-in/passkey")
@everyone(form=PasskeyForm)
def sign_in_with_passkey(form: PasskeyForm) -> ResponseReturnValue:
    """Let somebody in with a passkey alone, which is both factors at once."""
    proof = form.proof
    if not form.accepted or proof is None:
        return form.page("members/factors/passkey.html", after=next_path())
    if proof.twin:
        return refuse_cloned_passkey(proof)
    before = find_actor_if_known()
    visitor = current_visitor(proof.person_id)
    return start_browser_session(
        factor_proofs.enter_with_passkey(proof, visitor, replacing=before, now=request_time())
    )


@bp.route("/sign-in/second", methods=["GET", "POST"])
@everyone(form=SecondForm)
def second_step(form: SecondForm) -> ResponseReturnValue:
    """Ask for the second factor of somebody who showed the first."""
    half, proof = form.half, form.proof
    if half is None:
        return redirect(url_with_next(".sign_in"))
    if not form.accepted or proof is None:
        return form.page("members/factors/second.html", half=half, after=next_path())
    if proof.twin:
        return refuse_cloned_passkey(proof)
    return start_browser_session(
        factor_proofs.finish_sign_in(
            half, proof, current_visitor(half.person_id), now=request_time()
        )
    )


def refuse_cloned_passkey(proof: factor_proofs.FactorProof) -> ResponseReturnValue:
    """Let nobody in with a passkey that may have a copy, and tell its owner."""
    row = factors.passkey_by_key(proof.id)
    passkeys.report_clone(row, now=request_time())
    flash(_("We refused this passkey, because there may be a copy of it. We have written to its"
            " owner. Use another way to sign in."), "error")  # fmt: skip
    return redirect(url_with_next(".sign_in"))


@bp.post("/sign-in/second/leave")
@everyone(form=Form)
def leave_second_step(form: Form) -> ResponseReturnValue:
    """Go back to the beginning; where somebody was heading stays known."""
    half = half_session(now=request_time())
    if half is not None:
        sessions.abandon_session(half, now=request_time())
    session.clear()
    return redirect(url_with_next(".sign_in"))


@bp.route("/sign-in/second/lost", methods=["GET", "POST"])
@everyone(form=LostForm)
def lost_factors(form: LostForm) -> ResponseReturnValue:
    """Let somebody who lost their second factors ask for a reset."""
    half = form.half
    if half is None:
        if form.is_submitted():
            flash(_("That took too long, and nothing was sent. Sign in and ask again."), "warning")
        return redirect(url_with_next(".sign_in"))
    if not form.accepted:
        waiting = factors.live_removal(half.person_id)
        return form.page("members/factors/lost.html", waiting=waiting, after=next_path())
    factor_removals.ask_for_removal(half.person, form.reason.data or "", now=request_time())
    return redirect(url_with_next(".lost_factors"))
