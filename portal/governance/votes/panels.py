"""What votes show on pages of others."""

from datetime import datetime

from portal.core.hooks import hook_into
from portal.governance import desk_query
from portal.governance.bodies.panels import OF_BODY
from portal.governance.votes import desk_lines
from portal.governance.votes.queries import ballots as queries
from portal.governance.votes.rules import ballots as rules
from portal.models import Actor, Body, BodyKind
from portal.web.panels import Panel


def of_assembly(body: Body, *, actor: Actor | None, now: datetime) -> Panel | None:
    """Show the latest votes on the page of the assembly, to those who may read them."""
    if body.kind is not BodyKind.ASSEMBLY or actor is None:
        return None
    latest = queries.latest_ballots(actor=actor)
    if not latest:
        return None
    phases = {ballot.id: rules.phase(ballot, now=now) for ballot in latest}
    context = {"ballots": latest, "phases": phases}
    return Panel(template="governance/votes/of_assembly.html", rank=30, context=context)


def init_app() -> None:
    """Put votes on desks and on the page of the assembly."""
    desk_query.add(*desk_lines.PARTS)
    hook_into(OF_BODY, of_assembly)
