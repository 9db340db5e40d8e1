"""Pages about the legal bases of aid, and the rate of exchange."""

from decimal import Decimal

from flask import flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.aid import policy
from portal.aid.forms import EditSchemeForm, NewSchemeForm
from portal.aid.queries import accounts, rates
from portal.aid.rate_fields import RateForm
from portal.aid.service import schemes
from portal.aid.views.blueprint import bp
from portal.models import AidScheme
from portal.platform import audit
from portal.platform.cluster import today
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.forms.form import Form


@bp.route("/schemes/new", methods=["GET", "POST"])
@signed_in(may=policy.manages_ledger, form=NewSchemeForm)
def add_scheme(form: NewSchemeForm) -> ResponseReturnValue:
    """Add a legal basis, with its ceiling."""
    if not form.accepted:
        return form.page("aid/scheme.html", scheme=None)
    schemes.add_scheme(form.data, id=form.key.data, actor=current_actor(), now=request_time())
    flash(_("Saved."))
    return redirect(url_for(".index"))


@bp.route("/schemes/<uuid:id>", methods=["GET", "POST"])
@allows(policy.manages_scheme, on=accounts.scheme, form=EditSchemeForm)
def edit_scheme(scheme: AidScheme, form: EditSchemeForm) -> ResponseReturnValue:
    """Change what the law says of a kind of aid."""
    if not form.accepted:
        history = audit.timeline(scheme, request.args.get("mark"), internal=True, most=10)
        return form.page("aid/scheme.html", scheme=scheme, history=history)
    version, actor = form.edited_version.data, current_actor()
    schemes.edit_scheme(scheme, form.data, version=version, actor=actor, now=request_time())
    flash(_("Saved."))
    return redirect(url_for(".index"))


@bp.post("/schemes/<uuid:id>/archive")
@allows(policy.manages_scheme, on=accounts.scheme, form=Form)
def archive_scheme(scheme: AidScheme, form: Form) -> ResponseReturnValue:
    """Offer a legal basis for new aid no more."""
    schemes.stop_offering(scheme, actor=current_actor(), now=request_time())
    flash(_("It is not offered any more. What was granted on it stays as it is."))
    return redirect(url_for(".index"))


@bp.post("/schemes/<uuid:id>/restore")
@allows(policy.manages_scheme, on=accounts.scheme, form=Form)
def restore_scheme(scheme: AidScheme, form: Form) -> ResponseReturnValue:
    """Offer a legal basis for new aid again."""
    schemes.offer_again(scheme, actor=current_actor(), now=request_time())
    flash(_("It is offered again."))
    return redirect(url_for(".index"))


@bp.route("/rate", methods=["GET", "POST"])
@signed_in(may=policy.manages_ledger, form=RateForm)
def enter_rate(form: RateForm) -> ResponseReturnValue:
    """Enter what one euro costs today, where no bank told it, or correct an earlier rate."""
    if not form.accepted:
        return form.page("aid/rate.html", history=rates.entered_rates(request.args.get("mark")))
    rate, day, now = form.rate.euro or Decimal(0), form.quoted_on.data, request_time()
    schemes.enter_rate(rate, source=form.source.data or "", on=day, actor=current_actor(), now=now)
    if day and day < today(now=now):
        flash(_("The rate is corrected. What was granted or offered at the old one keeps its sum."))
    else:
        flash(_("Saved. Aid can be granted for a week."))
    return redirect(url_for(".index"))
