"""What votes show on pages of others."""

from collections.abc import Sequence
from datetime import datetime

from portal.core.hooks import hook_into
from portal.governance import desk_query
from portal.governance.bodies.panels import OF_BODY
from portal.governance.meetings.documents import ANNEXES
from portal.governance.meetings.panels import OF_MEETING
from portal.governance.votes import desk_lines, protocols
from portal.governance.votes.queries import ballots as queries
from portal.governance.votes.rules import ballots as rules
from portal.models import Actor, Ballot, Body, BodyKind, BodyMeeting
from portal.web.panels import Panel


def of_assembly(body: Body, *, actor: Actor | None, now: datetime) -> Panel | None:
    """Show the latest votes on the page of the assembly, to those who may read them."""
    if body.kind is not BodyKind.ASSEMBLY or actor is None:
        return None
    latest = queries.latest_ballots(actor=actor, now=now)
    return list_ballots("governance/votes/of_assembly.html", latest, now=now)


def of_meeting(meeting: BodyMeeting, *, actor: Actor, now: datetime) -> Panel | None:
    """Show the secret votes of a meeting of the assembly, with their certified counts."""
    if meeting.body.kind is not BodyKind.ASSEMBLY:
        return None
    return list_ballots(
        "governance/votes/of_meeting.html", queries.secret_ballots(meeting, actor=actor), now=now
    )


def list_ballots(template: str, ballots: Sequence[Ballot], *, now: datetime) -> Panel | None:
    """Return a panel of votes, unless there are none."""
    if not ballots:
        return None
    phases = {ballot.id: rules.phase(ballot, now=now) for ballot in ballots}
    context = {"ballots": ballots, "phases": phases}
    return Panel(template=template, rank=30, context=context)


def init_app() -> None:
    """Put votes on desks, on the pages of the assembly and its meetings, and into minutes."""
    desk_query.register_kinds(*desk_lines.PARTS)
    hook_into(OF_BODY, of_assembly)
    hook_into(OF_MEETING, of_meeting)
    hook_into(ANNEXES, protocols.annexes_to_minutes)
