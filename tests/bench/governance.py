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
from portal.governance.meetings import jobs as meeting_jobs
from portal.governance.strategy import jobs as strategy_jobs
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
from tests.bench.measurement import Page
from tests.bench.pages import ON_A_DESK, SIGNED_IN
from tests.bench.seeding import assembly, strategy, tune_for_load
from tests.bench.seeding.inserts import bulk_insert
from tests.bench.seeding.members import Firms, insert_memberships, organisation
from tests.bench.seeding.references import References
from tests.support.databases import refresh_statistics

#: Every body meets six times a year, about four items, and resolves half of them.
BODIES, MEETINGS, ITEMS = 5, 120, 4


def pages(refs: Mapping[str, str]) -> list[Page]:
    """Return what the office and members open."""
    of = {"cookie": refs["cookie"], "times": SIGNED_IN}
    board, meeting = f"/boards/{refs['board']}", f"/boards/meetings/{refs['meeting']}"
    vote = f"/votes/{refs['vote']}"
    return [
        Page(name="boards", endpoint="governance.bodies", path="/boards", **of),
        Page(name="board", endpoint="governance.body", path=board, **of),
        Page(name="its meetings", endpoint="governance.meetings", path=f"{board}/meetings", **of),
        Page(name="meeting", endpoint="governance.meeting", path=meeting, **of),
        *of_assembly(refs),
        Page(name="resolutions", endpoint="governance.resolutions", path="/resolutions", **of),
        Page(name="votes", endpoint="governance.ballots", path="/votes", **of),
        Page(name="open vote", endpoint="governance.ballot", path=vote, **of),
        *of_strategy(refs),
        Page(name="strategy", endpoint="governance.strategy", path="/strategy", **of),
        Page(name="get help", endpoint="initiatives.index", path="/initiatives", **of),
        Page(name="label", endpoint="label.index", path="/label/", **of),
        Page(name="desk, office", endpoint="site.desk", path="/desk", statements=ON_A_DESK, **of),
    ]  # fmt: skip


def of_assembly(refs: Mapping[str, str]) -> list[Page]:
    """Return minutes, and the pages that name members: who sits, who came, who voted how."""
    annual, vote = f"/boards/meetings/{refs['annual']}", f"/votes/{refs['certified']}"
    return signed_in(refs, [
        ("minutes", "minutes", f"/boards/meetings/{refs['minuted']}/minutes"),
        ("assembly, people", "people_of_body", f"/boards/{refs['assembly']}/people"),
        ("assembly, meeting", "meeting", annual),
        ("assembly, attendance", "meeting_attendance", f"{annual}/attendance"),
        ("assembly, minutes", "minutes", f"{annual}/minutes"),
        ("certified vote", "ballot", vote),
        ("protocol", "protocol", f"{vote}/protocol"),
    ])  # fmt: skip


def of_strategy(refs: Mapping[str, str]) -> list[Page]:
    """Return how the strategy came about, from the consultation that asked all members."""
    path = f"/consultations/{refs['consultation']}"
    return signed_in(refs, [
        ("consultations", "consultations", "/consultations"),
        ("what came in", "consultation", path),
        ("thoughts", "consultation_thoughts", f"{path}/thoughts"),
        ("a thought", "consultation_thought", f"/consultations/thoughts/{refs['thought']}"),
        ("an action", "strategy_action", f"/strategy/actions/{refs['action']}"),
        ("versions", "strategy_versions", "/strategy/versions"),
    ])  # fmt: skip


def signed_in(refs: Mapping[str, str], named: list[tuple[str, str, str]]) -> list[Page]:
    """Return pages of this room, each by its name, view and address, as the office opens them."""
    of = {"cookie": refs["cookie"], "times": SIGNED_IN}
    return [
        Page(name=name, endpoint=f"governance.{view}", path=path, **of)
        for name, view, path in named
    ]


def seed(app: Flask, size: int) -> dict[str, str]:
    """Fill an empty database; return the addresses and the sign-in token that the pages need."""
    with app.app_context(), Session(db.engine) as session, factories.filling(session):
        ids = seed_base(size)
        session.commit()
    with app.app_context(), db.engine.connect() as connection:
        connection.execution_options(patient=True)
        tune_for_load(connection)
        with connection.begin():
            ids |= seed_bulk(connection, size, ids)
    refresh_statistics(app)
    with app.app_context():  # what approval and closing store
        meeting_jobs.freeze_counts()
        strategy_jobs.store_tallies()
    refresh_statistics(app)
    [browser] = sign_in(app, [ids["staff"]])
    named = ("board", "meeting", "minuted", "assembly", "annual", "vote", "thought")
    consultation, _questions, actions = ids["years"][-1]
    return {name: str(ids[name]) for name in named} | {
        "consultation": str(consultation), "action": str(actions[0]),
        "certified": str(ids["certified"][0]), "cookie": browser.cookie,
    }  # fmt: skip


def seed_base(size: int) -> dict[str, Any]:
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


def seed_bulk(connection: Connection, size: int, ids: Mapping[str, Any]) -> dict[str, UUID]:
    """Insert members with all that they did, and meetings; return a thought and a meeting."""
    refs = References(
        now=clock.now(), staff_id=ids["staff"], tiers=[ids["tier"]], tags=(), terms_id=uuid7()
    )
    firms = insert_members(connection, size, tier_id=ids["tier"], vote_id=ids["vote"])
    people = assembly.insert_representatives(connection, firms, refs)
    assembly.insert_attendance(connection, ids["annual"], firms, refs)
    assembly.insert_votes(connection, ids["certified"], firms, people, refs)
    return {
        "thought": strategy.insert_answers(connection, ids["years"], firms, refs.base),
        "meeting": insert_meetings(connection, ids["bodies"], now=refs.now),
    }


def insert_members(connection: Connection, size: int, *, tier_id: UUID, vote_id: UUID) -> Firms:
    """Make as many members, all of which may vote."""
    base: dict[str, Any] = {"created_at": clock.now(), "version": 1}
    firms = [(number, uuid7()) for number in range(size)]
    rows = (organisation(number, id, base) for number, id in firms)
    bulk_insert(connection, Organisation.__table__, rows)
    insert_memberships(connection, firms, base, tier_id)
    may_vote = ({"ballot_id": vote_id, "organisation_id": id, "weight": 1} for _number, id in firms)
    bulk_insert(connection, BallotEntitlement.__table__, may_vote)
    return firms


def insert_meetings(connection: Connection, bodies: list[UUID], *, now: datetime) -> UUID:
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
    bulk_insert(connection, BodyMeeting.__table__, meetings)
    bulk_insert(connection, AgendaItem.__table__, items)
    bulk_insert(connection, Resolution.__table__, (
        base | {"id": uuid7(), "number": f"2000-{number}", "title": "Budget", "text": "Adopted.",
                "body_id": meetings[number // (ITEMS // 2)]["body_id"], "item_id": item["id"],
                "outcome": ResolutionOutcome.ADOPTED, "audience": GovernanceAudience.MEMBERS,
                "decided_on": meetings[number // (ITEMS // 2)]["starts_at"].date()}
        for number, item in enumerate(items[::2])
    ))  # fmt: skip
    latest: UUID = meetings[0]["id"]
    return latest
