"""The list of the kinds of membership, with how many members each has and what it costs."""

from flask import render_template
from flask.typing import ResponseReturnValue

from portal.members.accounts import policy
from portal.members.blueprint import bp
from portal.members.memberships.queries import register, tier_costs
from portal.platform import cluster
from portal.web.access import request_time, signed_in


@bp.get("/admin/tiers")
@signed_in(may=policy.membership_staff)
def tiers() -> ResponseReturnValue:
    """List the kinds of membership."""
    day = cluster.today(now=request_time())
    return render_template(
        "members/memberships/kinds.html",
        kinds=register.counts(cluster.tiers(), day),
        counted=register.COUNTED,
        costs=tier_costs.costs(day),
    )
