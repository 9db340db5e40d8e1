"""Privacy requests, the visibility of people, and the e-mail domains of organisations."""

from datetime import datetime

from portal.demo.content import Entry, organisations, read
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, one
from portal.members.organisations.service import domains as domains_service, people_visibility
from portal.members.privacy import service
from portal.models import Field, PrivacyKind, PrivacyRequest, Reach


def schedule(demo: Demo) -> None:
    """Add choices of what is shown, domains with and without proof, and requests that wait."""
    script, at = read("privacy"), demo.calendar.at
    usual = script["usual_visibility"]
    for organisation in organisations():
        if organisation.get("shows_people"):
            for name, *_rest in organisation["people"]:
                demo.add(at(usual["at"]), choose_visibility, usual, name)
    for entry in script["visibility"]:
        demo.add(at(entry["at"]), choose_visibility, entry, entry["person"])
    for entry in script["domain"]:
        demo.add(at(entry["at"]), add_domain, entry)
    for entry in script["request"]:
        demo.add(at(entry["at"]), send_request, entry)
        if "checked" in entry:
            demo.add(at(entry["checked"][0]), check_identity, entry, entry["checked"][1])


def choose_visibility(demo: Demo, entry: Entry, person: str, *, now: datetime) -> None:
    """Let somebody choose who sees what of them."""
    reaches = {field: Reach.of(entry[field.value]) for field in Field}
    people_visibility.choose_visibility(reaches, actor=demo.actor(person, now=now), now=now)


def add_domain(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let an administrator name a domain, which counts at once where their own address is."""
    organisation = demo.organisations[entry["organisation"]]
    actor = demo.actor(entry["by"], now=now)
    domains_service.add_domain(organisation, entry["domain"], actor=actor, now=now)


def send_request(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let somebody ask something about their own data."""
    actor = demo.actor(entry["person"], now=now)
    service.request_privacy(PrivacyKind.of(entry["kind"]), entry["message"], actor=actor, now=now)


def check_identity(demo: Demo, entry: Entry, method: str, *, now: datetime) -> None:
    """Let staff check the requester's identity."""
    row = one(PrivacyRequest, person_id=demo.people[entry["person"]])
    service.check_identity(row, method, actor=demo.actor(OFFICE, now=now), now=now)
