"""Organisations arrive with their people, are confirmed, and become members."""

import unicodedata
from datetime import datetime, timedelta

from portal.demo.content import Entry, first_person, organisations, read
from portal.demo.scenes.cluster import open_account
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, one
from portal.members.memberships.service import memberships
from portal.members.organisations.service import (
    affiliations,
    organisations as organisations_service,
)
from portal.models import (
    Affiliation,
    AffiliationRole,
    EndReason,
    Membership,
    MembershipTier,
    NumberKind,
    Organisation,
    OrganisationKind,
    Person,
    Service,
    SizeClass,
)

YEAR = 365
#: Letters that Unicode does not decompose into a base letter and an accent.
PLAIN = str.maketrans({"ø": "o", "æ": "ae", "å": "aa", "đ": "d", "ł": "l"})


def schedule(demo: Demo, *, locked_hash: str, password_hash: str) -> None:
    """Add every organisation. Its people have accounts that no password opens: `locked_hash`."""
    guests = read("cluster")["guest"]
    for entry in organisations():
        at = demo.calendar.at(f"{entry['since']} 10:{len(entry['key']) + 10}")
        founder = next((g for g in guests if is_founder(g, entry)), None)
        demo.add(
            at,
            add_organisation,
            entry,
            founder,
            password_hash if founder else locked_hash,
            locked_hash,
        )
        if entry.get("confirmed", True):
            demo.add(at + timedelta(days=1), confirm_organisation, entry)
        schedule_membership(demo, entry)
    for guest in guests:
        if all(role != "administrator" for _key, role, _title in guest["belongs"]):
            demo.add(demo.calendar.at("-100 13:30"), add_guest, guest, password_hash)


def is_founder(guest: Entry, entry: Entry) -> bool:
    """Tell whether a guest, whose sign-in is printed at start, registered an organisation."""
    return any(k == entry["key"] and r == "administrator" for k, r, _t in guest["belongs"])


def add_organisation(
    demo: Demo,
    entry: Entry,
    founder: Entry | None,
    *hashes: str,
    now: datetime,
) -> None:
    """Let somebody sign up, register their organisation and bring their colleagues.

    `hashes` are of the founder's password and of the colleagues'.
    """
    founder_hash, locked_hash = hashes
    colleagues = list(entry["people"])
    if founder:
        first, title = open_account(demo, founder, founder_hash, now=now), founder["belongs"][0][2]
    else:
        name, title, _role, language = colleagues.pop(0)
        first = open_account(demo, person_of(entry, name, language), founder_hash, now=now)
    row = register_organisation(demo, entry, first, now=now)
    affiliation = one(Affiliation, person_id=first.id, organisation_id=row.id)
    affiliation.title = title
    for name, title, role, language in colleagues:
        person = open_account(demo, person_of(entry, name, language), locked_hash, now=now)
        actor = demo.actor(first.name, now=now)
        role = AffiliationRole.of(role)
        affiliations.affiliate_person(person, row, role=role, title=title, actor=actor, now=now)


def person_of(entry: Entry, name: str, language: str) -> Entry:
    """Return an account for one of an organisation's people, at its own address."""
    return {"name": name, "language": language, "email": address_of(name, entry["key"])}


def address_of(name: str, organisation: str) -> str:
    """Return the address of somebody at an organisation, by its key."""
    return f"{mailbox(name)}@{organisation}.example"


def mailbox(name: str) -> str:
    """Return a name as it stands before the @."""
    parts = unicodedata.normalize("NFKD", name.lower().translate(PLAIN))
    plain = "".join(c if c.isascii() and c.isalnum() else " " for c in parts if c != "\u0301")
    return ".".join(word for word in plain.split() if word != "professor")


def register_organisation(
    demo: Demo, entry: Entry, first: Person, *, now: datetime
) -> Organisation:
    """Create the organisation, with its logo and subjects, and choose what it shows."""
    number = entry.get("number")
    foreign = entry.get("country", "NO") != "NO"
    kind = NumberKind.FOREIGN if foreign else NumberKind.NORWEGIAN
    registration = organisations_service.RegistryNumber(
        number_kind=kind if number else NumberKind.NONE,
        number=number,
        country=entry.get("country", "NO"),
    )
    facts = facts_of(entry)
    tags = [demo.tags[key] for key in entry["tags"]]
    actor = demo.actor(first.name, now=now)
    row = organisations_service.create_organisation(
        registration, facts, tags=tags, logo=demo.uploads[entry["key"]], actor=actor, now=now
    )
    demo.organisations[entry["key"]] = row
    visibility = organisations_service.PublicVisibility(
        listed=entry.get("listed", True), shows_people=entry.get("shows_people", False)
    )
    if visibility != organisations_service.PublicVisibility():
        actor, version = demo.actor(first.name, now=now), row.version
        organisations_service.edit_organisation(
            row, facts, shown=visibility, tags=tags, version=version, actor=actor, now=now
        )
    return row


def facts_of(entry: Entry) -> organisations_service.Facts:
    """Return an organisation's profile."""
    return organisations_service.Facts(
        legal_name=entry["legal"],
        display_name=entry["name"],
        kind=OrganisationKind.of(entry["kind"]),
        size=SizeClass.of(entry["size"]),
        place=entry["place"],
        website=f"https://{entry['key']}.example",
        standfirst=entry["standfirst"],
        description=entry["description"].strip(),
        language=entry["language"],
        offered=tuple(Service.of(key) for key in entry.get("offers", ())),
        sought=tuple(Service.of(key) for key in entry.get("seeks", ())),
    )


def confirm_organisation(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let staff confirm an organisation."""
    actor = demo.actor(OFFICE, now=now)
    organisations_service.confirm_organisation(
        demo.organisations[entry["key"]], actor=actor, now=now
    )


def add_guest(demo: Demo, guest: Entry, password_hash: str, *, now: datetime) -> None:
    """Let somebody sign up and be made part of organisations by their administrators."""
    person = open_account(demo, guest, password_hash, now=now)
    for key, role, title in guest["belongs"]:
        row = demo.organisations[key]
        actor = demo.actor(first_person(key), now=now)
        role = AffiliationRole.of(role)
        affiliations.affiliate_person(person, row, role=role, title=title, actor=actor, now=now)


def schedule_membership(demo: Demo, entry: Entry) -> None:
    """Add the membership of an organisation: its first period, renewals, suspension and end."""
    if not (script := entry.get("membership")):
        return
    since, until = script["since"], script.get("until")
    approved_at = demo.calendar.at(f"{min(since - 6, -2)} 11:20")
    first_end = until if until and until - since <= YEAR else since + YEAR
    demo.add(approved_at, start_membership, entry, (since, first_end))
    schedule_renewals(demo, entry, since=since, before=until - 30 if until else 1)
    if suspension := script.get("suspended"):
        at = demo.calendar.at(f"{suspension[0] - 3} 14:15")
        demo.add(at, suspend_membership, entry, suspension)
    if end := script.get("ended"):
        at = demo.calendar.at(f"{end[0] - 30} 10:50")
        demo.add(at, end_membership, entry, end)


def schedule_renewals(demo: Demo, entry: Entry, *, since: int, before: int) -> None:
    """Add a renewal for each further year that begins before a day."""
    for begins in range(since + YEAR, before, YEAR):
        demo.add(
            demo.calendar.at(f"{begins - 20} 09:40"),
            renew_membership,
            entry,
            (begins, begins + YEAR),
        )


def start_membership(demo: Demo, entry: Entry, span: tuple[int, int], *, now: datetime) -> None:
    """Make an organisation a member."""
    from_on, to_on = map(demo.calendar.day, span)
    tier = one(MembershipTier, code=entry["membership"]["tier"])
    row, actor = demo.organisations[entry["key"]], demo.actor(OFFICE, now=now)
    member = memberships.start_membership(
        row, tier, from_on=from_on, to_on=to_on, actor=actor, now=now
    )
    member.billing_email = f"faktura@{entry['key']}.example"


def renew_membership(demo: Demo, entry: Entry, span: tuple[int, int], *, now: datetime) -> None:
    """Renew a membership."""
    from_on, to_on = map(demo.calendar.day, span)
    tier = one(MembershipTier, code=entry["membership"]["tier"])
    row, actor = membership(demo, entry["key"]), demo.actor(OFFICE, now=now)
    memberships.renew_membership(row, tier, from_on=from_on, to_on=to_on, actor=actor, now=now)


def suspend_membership(demo: Demo, entry: Entry, suspension: list[int], *, now: datetime) -> None:
    """Suspend a membership."""
    from_on, to_on = map(demo.calendar.day, suspension)
    actor = demo.actor(OFFICE, now=now)
    memberships.suspend_membership(
        membership(demo, entry["key"]), from_on, to_on=to_on, actor=actor, now=now
    )


def end_membership(demo: Demo, entry: Entry, end: list[object], *, now: datetime) -> None:
    """End a membership."""
    actor = demo.actor(OFFICE, now=now)
    day, reason = demo.calendar.day(int(str(end[0]))), EndReason.of(str(end[1]))
    memberships.end_membership(
        membership(demo, entry["key"]), day, reason=reason, actor=actor, now=now
    )


def membership(demo: Demo, key: str) -> Membership:
    """Return the membership of an organisation."""
    return one(Membership, organisation_id=demo.organisations[key].id)
