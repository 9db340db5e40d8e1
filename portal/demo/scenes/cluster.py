"""The cluster is set up: its first administrator, staff, kinds of membership, subjects, pages."""

from datetime import datetime

from portal.demo import pictures
from portal.demo.content import Entry, read, texts
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, one
from portal.extensions import db
from portal.members.accounts.service import accounts, staff_roles
from portal.members.memberships.service import tiers
from portal.models import PORTAL, Page, Person, StaffRole, Tag
from portal.site import service as site


def schedule(demo: Demo, *, password_hash: str) -> None:
    """Add the founding, and all that staff put in order in the first days."""
    script = read("cluster")
    first = demo.calendar.morning(script["cluster"]["since"])
    demo.add(first, found_cluster, password_hash)
    for entry in script["staff"][1:]:
        demo.add(first, add_staff, entry, password_hash)
    demo.add(first, add_tiers_and_tags)
    for entry in read("pages")["page"]:
        demo.add(demo.calendar.at(entry["at"]), edit_page, entry)


def found_cluster(demo: Demo, password_hash: str, *, now: datetime) -> None:
    """Make the first administrator and the cluster."""
    script = read("cluster")
    cluster, admin = script["cluster"], script["staff"][0]
    person = Person(
        name=admin["name"],
        email=admin["email"],
        phone=admin["phone"],
        language=admin["language"],
        password_hash=password_hash,
        verified_at=now,
    )
    db.session.add(person)
    db.session.flush()
    demo.people[admin["key"]] = demo.people[admin["name"]] = person.id
    staff_roles.give_grant(person, StaffRole.ADMINISTRATOR, actor=PORTAL, now=now)
    details = site.ClusterDetails(
        name=cluster["name"],
        place=cluster["place"],
        sender_address=cluster["sender"],
        language=cluster["language"],
        zone=cluster["zone"],
        asks_registers=True,
    )
    actor = demo.actor("admin", now=now)
    logo = pictures.upload("harbour", "ink", "fjord-media-cluster")
    site.found_cluster(details, actor=actor, now=now, logo=logo, demo=True)


def add_staff(demo: Demo, entry: Entry, password_hash: str, *, now: datetime) -> None:
    """Give somebody an account and their roles in the staff."""
    person = open_account(demo, entry, password_hash, now=now)
    for role in entry["roles"]:
        actor = demo.actor("admin", now=now)
        staff_roles.give_grant(person, StaffRole.of(role), actor=actor, now=now)


def open_account(demo: Demo, entry: Entry, password_hash: str, *, now: datetime) -> Person:
    """Open an account whose owner has shown that the address is theirs."""
    account = accounts.Account(
        name=entry["name"],
        email=entry["email"],
        password_hash=password_hash,
        language=entry["language"],
    )
    person = accounts.sign_up(account, now=now)
    if person is None:
        raise RuntimeError(f"Two people of the demo have the address {entry['email']}")
    person.phone = entry.get("phone", "")
    accounts.verify_address(person, now=now)
    demo.people[entry.get("key", entry["name"])] = person.id
    demo.people[entry["name"]] = person.id
    return person


def add_tiers_and_tags(demo: Demo, *, now: datetime) -> None:
    """Write down the kinds of membership and the subjects that organisations choose from."""
    script = read("cluster")
    actor = demo.actor(OFFICE, now=now)
    for tier in script["tier"]:
        names = (tier["name_en"], tier["name_nb"])
        rank = tier["rank"]
        tiers.save_tier(None, tier["code"], names=names, rank=rank, actor=actor, now=now)
    for key, (english, norwegian) in script["tags"].items():
        demo.tags[key] = Tag(key=key, label_en=english, label_nb=norwegian)
        db.session.add(demo.tags[key])


def edit_page(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let the editor put the cluster's own words on a page."""
    page = one(Page, key=entry["key"])
    words = texts(entry, "title", "body")
    actor = demo.actor("editor", now=now)
    site.edit_page(page, words, version=page.version, actor=actor, now=now)
