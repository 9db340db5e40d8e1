"""Twenty years of a cluster's bodies, strategy and consultations, and votes of all members."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from flask import Flask
from sqlalchemy import Connection
from sqlalchemy.orm import Session
from uuid_utils.compat import uuid7

from portal.core import clock
from portal.extensions import db
from portal.models import (
    AgendaItem,
    AgendaPurpose,
    BallotEntitlement,
    BallotState,
    BodyKind,
    BodyMeeting,
    BodyMeetingState,
    GovernanceAudience,
    Organisation,
    Resolution,
    ResolutionOutcome,
    SeatRole,
)
from tests import factories
from tests.bench.browsers import sign_in
from tests.bench.measuring import Page
from tests.bench.pages import ON_A_DESK, SIGNED_IN
from tests.bench.seeding import assembly, hurry, strategy
from tests.bench.seeding.known import Known
from tests.bench.seeding.members import Firms, organisation, pour_memberships
from tests.bench.seeding.pouring import pour
from tests.support.databases import refresh_statistics

#: Every body meets six times a year, about four items, and resolves half of them.
BODIES, MEETINGS, ITEMS = 5, 120, 4


def pages(known: Mapping[str, str]) -> list[Page]:
    """Return what the office and members open."""
    of = {"cookie": known["cookie"], "times": SIGNED_IN}
    board, meeting = f"/boards/{known['board']}", f"/boards/meetings/{known['meeting']}"
    vote = f"/votes/{known['vote']}"
    return [
        Page(name="boards", endpoint="governance.bodies", path="/boards", **of),
        Page(name="board", endpoint="governance.body", path=board, **of),
        Page(name="its meetings", endpoint="governance.meetings", path=f"{board}/meetings", **of),
        Page(name="meeting", endpoint="governance.meeting", path=meeting, **of),
        *of_assembly(known),
        Page(name="resolutions", endpoint="governance.resolutions", path="/resolutions", **of),
        Page(name="votes", endpoint="governance.ballots", path="/votes", **of),
        Page(name="open vote", endpoint="governance.ballot", path=vote, **of),
        *of_strategy(known),
        Page(name="strategy", endpoint="governance.strategy", path="/strategy", **of),
        Page(name="get help", endpoint="initiatives.index", path="/initiatives", **of),
        Page(name="label", endpoint="label.index", path="/label/", **of),
        Page(name="desk, office", endpoint="site.desk", path="/desk", statements=ON_A_DESK, **of),
    ]  # fmt: skip


def of_assembly(known: Mapping[str, str]) -> list[Page]:
    """Return minutes, and the pages that name members: who sits, who came, who voted how."""
    annual, vote = f"/boards/meetings/{known['annual']}", f"/votes/{known['certified']}"
    return signed_in(known, [
        ("minutes", "minutes", f"/boards/meetings/{known['minuted']}/minutes"),
        ("assembly, people", "people_of_body", f"/boards/{known['assembly']}/people"),
        ("assembly, meeting", "meeting", annual),
        ("assembly, attendance", "meeting_attendance", f"{annual}/attendance"),
        ("assembly, minutes", "minutes", f"{annual}/minutes"),
        ("certified vote", "ballot", vote),
        ("protocol", "protocol", f"{vote}/protocol"),
    ])  # fmt: skip


def of_strategy(known: Mapping[str, str]) -> list[Page]:
    """Return how the strategy came about, from the consultation that asked all members."""
    asked = f"/consultations/{known['consultation']}"
    return signed_in(known, [
        ("consultations", "consultations", "/consultations"),
        ("what came in", "consultation", asked),
        ("thoughts", "consultation_thoughts", f"{asked}/thoughts"),
        ("a thought", "consultation_thought", f"/consultations/thoughts/{known['thought']}"),
        ("an action", "strategy_action", f"/strategy/actions/{known['action']}"),
        ("versions", "strategy_versions", "/strategy/versions"),
    ])  # fmt: skip


def signed_in(known: Mapping[str, str], named: list[tuple[str, str, str]]) -> list[Page]:
    """Return pages of this room, each by its name, view and address, as the office opens them."""
    of = {"cookie": known["cookie"], "times": SIGNED_IN}
    return [
        Page(name=name, endpoint=f"governance.{view}", path=path, **of)
        for name, view, path in named
    ]


def seed(app: Flask, size: int) -> dict[str, str]:
    """Fill an empty database; return the addresses and the sign-in token that the pages need."""
    with app.app_context(), Session(db.engine) as session, factories.filling(session):
        made = few(size)
        session.commit()
    with app.app_context(), db.engine.connect() as connection:
        connection.execution_options(patient=True)
        hurry(connection)
        with connection.begin():
            made |= many(connection, size, made)
    refresh_statistics(app)
    [browser] = sign_in(app, [made["staff"]])
    named = ("board", "meeting", "minuted", "assembly", "annual", "vote", "thought")
    consultation, _questions, actions = made["years"][-1]
    return {name: str(made[name]) for name in named} | {
        "consultation": str(consultation), "action": str(actions[0]),
        "certified": str(made["certified"][0]), "cookie": browser.cookie,
    }  # fmt: skip


def few(size: int) -> dict[str, Any]:
    """Make what there is as much of in a small cluster as in a large one."""
    factories.set_up()
    factories.Organisation(display_name="Aa mine", slug="mine")  # which the floor shows
    staff = factories.staff("membership", email="staff@example.org")
    bodies = [factories.Body() for _number in range(BODIES)]
    seats = [[factories.BodySeat(body=body) for _number in range(9)] for body in bodies]
    members = factories.Body(kind=BodyKind.ASSEMBLY)
    chair = factories.BodySeat(body=members, role=SeatRole.CHAIR)
    return {
        "staff": staff.id,
        "tier": factories.MembershipTier().id,
        "bodies": [body.id for body in bodies],
        "board": bodies[0].slug,
        "minuted": assembly.make_minuted(bodies[0], seats[0]),
        "assembly": members.slug,
        "annual": assembly.make_minuted(members, [chair], electorate=size),
        "vote": factories.Ballot(body=members, state=BallotState.OPEN, total_votes=size).id,
        "certified": assembly.make_certified(members, [staff, chair.person], size=size),
        "years": strategy.make_years(bodies[0], staff),
    }


def many(connection: Connection, size: int, made: Mapping[str, Any]) -> dict[str, UUID]:
    """Pour in members with all that they did, and meetings; return a thought and a meeting."""
    known = Known(
        now=clock.now(), staff_id=made["staff"], tiers=[made["tier"]], tags=(), terms_id=uuid7()
    )
    firms = pour_members(connection, size, tier_id=made["tier"], vote_id=made["vote"])
    people = assembly.pour_representatives(connection, firms, known)
    assembly.pour_attendance(connection, made["annual"], firms, known)
    assembly.pour_votes(connection, made["certified"], firms, people, known)
    return {
        "thought": strategy.pour_answers(connection, made["years"], firms, known.base),
        "meeting": pour_meetings(connection, made["bodies"], now=known.now),
    }


def pour_members(connection: Connection, size: int, *, tier_id: UUID, vote_id: UUID) -> Firms:
    """Make as many members, all of which may vote."""
    base: dict[str, Any] = {"created_at": clock.now(), "version": 1}
    firms = [(number, uuid7()) for number in range(size)]
    rows = (organisation(number, id, base) for number, id in firms)
    pour(connection, Organisation.__table__, rows)
    pour_memberships(connection, firms, base, tier_id)
    may_vote = ({"ballot_id": vote_id, "organisation_id": id, "weight": 1} for _number, id in firms)
    pour(connection, BallotEntitlement.__table__, may_vote)
    return firms


def pour_meetings(connection: Connection, bodies: list[UUID], *, now: datetime) -> UUID:
    """Let every body meet for twenty years; return the latest meeting of the first."""
    base: dict[str, Any] = {"created_at": now, "version": 1}
    meetings = [
        base | {"id": uuid7(), "body_id": body, "title": "Meeting", "minutes": 120,
                "starts_at": now - timedelta(days=61 * number + 7), "called_at": now,
                "changed_at": now, "state": BodyMeetingState.APPROVED}
        for body in bodies for number in range(MEETINGS)
    ]  # fmt: skip
    items = [
        base | {"id": uuid7(), "meeting_id": meeting["id"], "position": position, "title": "Budget",
                "purpose": AgendaPurpose.DECIDE}
        for meeting in meetings for position in range(1, ITEMS + 1)
    ]  # fmt: skip
    pour(connection, BodyMeeting.__table__, meetings)
    pour(connection, AgendaItem.__table__, items)
    pour(connection, Resolution.__table__, (
        base | {"id": uuid7(), "number": f"2000-{number}", "title": "Budget", "text": "Adopted.",
                "body_id": meetings[number // (ITEMS // 2)]["body_id"], "item_id": item["id"],
                "outcome": ResolutionOutcome.ADOPTED, "audience": GovernanceAudience.MEMBERS,
                "decided_on": meetings[number // (ITEMS // 2)]["starts_at"].date()}
        for number, item in enumerate(items[::2])
    ))  # fmt: skip
    latest: UUID = meetings[0]["id"]
    return latest
