"""Who governs the cluster: bodies, those who were appointed, who joined, and who asks."""

from datetime import datetime, timedelta

from portal.demo.content import Entry, read
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, one
from portal.governance.bodies import rules
from portal.governance.bodies.service import applications, bodies, seats
from portal.governance.bodies.service.competition import standing_rules
from portal.models import (
    Body,
    BodyJoining,
    BodyKind,
    BodySeat,
    GovernanceAudience,
    Organisation,
    SeatRole,
)
from portal.platform.invitees import InvitedPerson

WORDS = {"kind": BodyKind, "audience": GovernanceAudience, "joining": BodyJoining}
#: What an entry says beside the terms of its body.
OTHER = {"key", "made", "seats", "deputies", "joined", "asked"}


def schedule(demo: Demo) -> None:
    """Add every body, and who came to sit in it."""
    at = demo.calendar.at
    for entry in read("bodies")["body"]:
        demo.add(at(entry["made"]), make_body, entry)
        for seat in entry["seats"]:
            demo.add(at(f"{seat[3]} 16:00"), appoint_to_seat, entry, seat)
            if entry.get("rivals"):
                demo.add(at(f"{seat[3]} 16:00") + timedelta(hours=2), accept_rules, entry, seat)
        for deputy in entry.get("deputies", ()):
            demo.add(at(f"{deputy[3]} 16:00"), appoint_deputy, entry, deputy)
        for name, day in entry.get("joined", ()):
            demo.add(at(f"{day} 11:30"), join_body, entry, (name, ""))
        for name, day, message in entry.get("asked", ()):
            demo.add(at(f"{day} 12:40"), join_body, entry, (name, message))


def make_body(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Make a body."""
    terms = {name: value for name, value in entry.items() if name not in OTHER}
    terms |= {name: word.of(terms[name]) for name, word in WORDS.items() if name in terms}
    actor = demo.actor(OFFICE, now=now)
    demo.bodies[entry["key"]] = bodies.make_body(bodies.BodyTerms(**terms), actor=actor, now=now)


def appoint_to_seat(demo: Demo, entry: Entry, seat: list[str], *, now: datetime) -> None:
    """Give somebody a seat, for as long as the body appoints people."""
    name, organisation, role, _day = seat
    body: Body = demo.bodies[entry["key"]]
    employer: Organisation | None = demo.organisations[organisation] if organisation else None
    last = rules.last_day_of_term(body, now.date()) if organisation else None
    terms = seats.SeatTerms(
        role=SeatRole.of(role),
        votes=role != "secretary",
        organisation_id=employer.id if employer else None,
        days=rules.SeatPeriod(last=last),
    )
    invitee = InvitedPerson(email=demo.person(name).email)
    seats.appoint_holder(body, invitee, terms, actor=demo.actor(OFFICE, now=now), now=now)


def appoint_deputy(demo: Demo, entry: Entry, deputy: list[str], *, now: datetime) -> None:
    """Let somebody stand in for the holder of a seat."""
    name, organisation, holder, _day = deputy
    body = demo.bodies[entry["key"]]
    terms = seats.SeatTerms(
        organisation_id=demo.organisations[organisation].id,
        deputy_of_id=one(BodySeat, body_id=body.id, person_id=demo.people[holder]).id,
    )
    invitee = InvitedPerson(email=demo.person(name).email)
    seats.appoint_holder(body, invitee, terms, actor=demo.actor(OFFICE, now=now), now=now)


def accept_rules(demo: Demo, entry: Entry, seat: list[str], *, now: datetime) -> None:
    """Let somebody who sits with rivals accept the rules on competition."""
    row = one(BodySeat, body_id=demo.bodies[entry["key"]].id, person_id=demo.people[seat[0]])
    actor, standing = demo.actor(seat[0], now=now), standing_rules()
    rules_id = standing.id if standing else None
    seats.accept_rules(row, rules_id, actor=actor, now=now)


def join_body(demo: Demo, entry: Entry, request: tuple[str, str], *, now: datetime) -> None:
    """Let somebody join, or ask for a seat where that is not open."""
    name, message = request
    body, standing = demo.bodies[entry["key"]], standing_rules()
    rules_id = standing.id if standing and body.rivals else None
    applications.join_body(
        body, message, revision_id=rules_id, actor=demo.actor(name, now=now), now=now
    )
