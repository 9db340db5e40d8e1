"""The page about what two have to agree on."""

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.members.accounts.queries.cluster import cluster
from portal.members.blueprint import bp
from portal.members.memberships import policy
from portal.members.memberships.forms.two_person_rule import ByTwoForm
from portal.members.memberships.service import two_person_rule
from portal.models import Cluster
from portal.web.access import allows, current_actor, request_time


@bp.route("/admin/decided-by-two", methods=["GET", "POST"])
@allows(policy.changes_two_person_rule, on=cluster, form=ByTwoForm, fresh=True)
def decided_by_two(row: Cluster, form: ByTwoForm) -> ResponseReturnValue:
    """Say what nobody of the staff decides alone."""
    if not form.accepted:
        return form.page("members/two_person_rule/decided_by_two.html")
    two_person_rule.change_rule(row, form.chosen_rule(), actor=current_actor(), now=request_time())
    flash(_("Saved."), "good")
    return redirect(url_for(".decided_by_two"))
