"""Changes that wait for an answer: another name, a successor, two accounts to be merged."""

from dataclasses import replace
from datetime import datetime

from portal.demo.content import Entry, first_person, read
from portal.demo.scenes.cluster import open_account
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, one
from portal.members.merges import service
from portal.members.organisations.service import affiliations, identity_proposals
from portal.models import Affiliation, Person


def schedule(demo: Demo, *, locked_hash: str) -> None:
    """Add what waits for staff and for companies."""
    script, at = read("change_requests"), demo.calendar.at
    duplicate = script["duplicate"]
    demo.add(at(script["name_change"]["at"]), propose_name, script["name_change"])
    demo.add(at(script["departure"]["at"]), end_affiliation, script["departure"])
    demo.add(at(duplicate["at"]), sign_up_twice, duplicate, locked_hash)
    demo.add(at(duplicate["merge_proposed"]), propose_merge, duplicate)


def propose_name(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let a company ask for another name, which staff have not looked at yet."""
    key = entry["organisation"]
    row, actor = demo.organisations[key], demo.actor(first_person(key), now=now)
    identity = replace(identity_proposals.identity_of(row), display_name=entry["name"])
    identity_proposals.propose_identity(
        row, identity, message=entry["message"], actor=actor, now=now
    )


def end_affiliation(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let a representative leave, in whose place nobody is named yet."""
    key, person_id = entry["organisation"], demo.people[entry["person"]]
    row = one(Affiliation, person_id=person_id, organisation_id=demo.organisations[key].id)
    affiliations.end_affiliation(row, actor=demo.actor(first_person(key), now=now), now=now)


def sign_up_twice(demo: Demo, entry: Entry, locked_hash: str, *, now: datetime) -> None:
    """Let somebody open a second account; their name still stands for the first."""
    at_work = demo.people[entry["name"]]
    open_account(demo, entry, locked_hash, now=now)
    demo.people[entry["name"]] = at_work


def propose_merge(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let staff propose to merge the two accounts, which nobody has looked at yet."""
    at_work, at_home = demo.person(entry["name"]), one(Person, email=entry["email"])
    actor = demo.actor(OFFICE, now=now)
    service.propose_merge(at_work, at_home, entry["reason"], actor=actor, now=now)
