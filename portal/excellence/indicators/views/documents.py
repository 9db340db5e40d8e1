"""Documents that show an indicator: filed, replaced when they run out, taken away."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.excellence.indicators import policy
from portal.excellence.indicators.forms.records import DocumentForm, EditDocumentForm
from portal.excellence.indicators.queries import indicators as queries, records
from portal.excellence.indicators.service import documents as service
from portal.excellence.indicators.views.blueprint import bp
from portal.models import EvidenceDocument, Indicator
from portal.web.access import allows, current_actor, request_time
from portal.web.forms.form import Form


@bp.route("/indicators/<uuid:id>/documents", methods=["GET", "POST"])
@allows(policy.manages_records, on=queries.indicator, form=DocumentForm)
def add_document(indicator: Indicator, form: DocumentForm) -> ResponseReturnValue:
    """File a document that shows an indicator, or ask somebody to get it."""
    if not form.accepted:
        return form.page("excellence/indicators/document.html", indicator=indicator, document=None)
    actor, now = current_actor(), request_time()
    service.add_document(indicator, form.words(), key=form.key.data, actor=actor, now=now)
    flash(_("Saved. It comes to their desk a month before its day."))
    return redirect(url_for(".indicator", id=indicator.id))


@bp.route("/documents/<uuid:id>", methods=["GET", "POST"])
@allows(policy.maintains_document, on=records.document, form=EditDocumentForm)
def document(document: EvidenceDocument, form: EditDocumentForm) -> ResponseReturnValue:
    """Replace a document that ran out, or hand it to somebody else."""
    if not form.accepted:
        return form.page("excellence/indicators/document.html", indicator=None, document=document)
    version, actor, now = form.edited_version.data, current_actor(), request_time()
    code = form.code.data if "code" in form else None
    service.edit_document(document, form.words(), code=code, version=version, actor=actor, now=now)
    flash(_("Saved."))
    return redirect_back(document.code)


@bp.post("/documents/<uuid:id>/remove")
@allows(policy.maintains_document, on=records.document, form=Form)
def remove_document(document: EvidenceDocument, form: Form) -> ResponseReturnValue:
    """Take a document out of the evidence."""
    code = document.code
    service.remove_document(document, actor=current_actor(), now=request_time())
    flash(_("The document is gone."))
    return redirect_back(code)


def redirect_back(code: str) -> ResponseReturnValue:
    """Go to the indicator of a document, or to the desk of somebody who may not see that."""
    if not policy.membership_staff(current_actor()):
        return redirect(url_for("site.desk"))
    own = queries.set_in_force(queries.today())
    indicator = next((each for each in own.indicators if each.code == code), None) if own else None
    return redirect(url_for(".indicator", id=indicator.id) if indicator else url_for(".index"))
