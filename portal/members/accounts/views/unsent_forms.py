"""Forms that were submitted after the session had expired, shown again after signing in."""

from flask import redirect, render_template, url_for
from flask.typing import ResponseReturnValue

from portal.members.accounts.queries import unsent_forms
from portal.members.blueprint import bp
from portal.web.access import current_actor, request_time, signed_in


@bp.get("/account/unsent", endpoint="unsent")
@signed_in(even_barred=True)
def list_unsent_forms() -> ResponseReturnValue:
    """Lead somebody back to what they wrote; nobody else sees it."""
    waiting = unsent_forms.unsent_forms(actor=current_actor(), now=request_time())
    if not waiting:
        return redirect(url_for("site.desk"))
    return render_template("members/unsent.html", waiting=waiting)
