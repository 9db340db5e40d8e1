"""Pages about what has to be in the public register of aid."""

from flask import flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.aid import policy
from portal.aid.forms import IndustryForm, RegisteredForm
from portal.aid.queries import accounts
from portal.aid.service import ledger, schemes
from portal.aid.views.blueprint import back_to, bp
from portal.aid.wording import translated_text
from portal.models import AidEntry, AidNotice, Organisation
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.exports import download
from portal.web.forms.form import Form


@bp.get("/register")
@signed_in(may=policy.manages_ledger)
def register_lines() -> ResponseReturnValue:
    """Download the lines that the public register wants."""
    kind = request.args.get("kind", "csv")
    grants = accounts.to_register(size=accounts.MOST).rows
    return download(kind, "aid-to-register", schemes.register_rows(grants))


@bp.post("/entries/<uuid:id>/to-register")
@allows(policy.lists_for_register, on=accounts.own_grant, form=Form)
def list_for_register(entry: AidEntry, form: Form) -> ResponseReturnValue:
    """List aid that was entered later for the public register."""
    ledger.list_for_register(entry, actor=current_actor(), now=request_time())
    flash(_("It is now on the list for the public register."))
    return redirect(url_for(".index"))


@bp.route("/entries/<uuid:id>/registered", methods=["GET", "POST"], endpoint="registered")
@allows(policy.registers_notice, on=accounts.notice, form=RegisteredForm)
def note_registered(notice: AidNotice, form: RegisteredForm) -> ResponseReturnValue:
    """Note that a grant is in the public register."""
    if not form.accepted:
        return form.page(
            "aid/registered.html",
            notice=notice,
            entry=notice.entry,
            translated_text=translated_text,
        )
    day, reference = form.registered_on.data, form.reference.data or ""
    actor, now = current_actor(), request_time()
    keep_sum, seen = form.keeps_sum(), form.seen_cents.data
    ledger.note_registered(
        notice, day, reference=reference, keep_sum=keep_sum, seen_cents=seen, actor=actor, now=now
    )
    flash(_("Noted. The sum is still to be corrected there.") if keep_sum else _("Noted."))
    return redirect(url_for(".index"))


@bp.post("/entries/<uuid:id>/not-registered")
@allows(policy.registers_notice, on=accounts.notice, form=Form)
def not_registered(notice: AidNotice, form: Form) -> ResponseReturnValue:
    """Take back that a grant is in the public register."""
    ledger.note_not_registered(notice, actor=current_actor(), now=request_time())
    flash(_("Noted. It is back on the list for the public register."))
    return redirect(url_for(".index"))


@bp.route("/organisations/<slug>/industry", methods=["GET", "POST"])
@allows(policy.enters_aid, on=accounts.account, form=IndustryForm)
def correct_industry(organisation: Organisation, form: IndustryForm) -> ResponseReturnValue:
    """Correct the industry code of an organisation, which the public register wants."""
    if not form.accepted:
        return form.page("aid/industry.html", organisation=organisation)
    code, actor = form.industry_code.data or "", current_actor()
    schemes.correct_industry(organisation, code, actor=actor, now=request_time())
    flash(_("Saved."))
    return back_to(organisation)
