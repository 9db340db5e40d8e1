"""Requests to join an organisation, invitations to one, and enquiries about membership."""

from datetime import datetime

from portal.demo.content import Entry, read
from portal.demo.scenes.cluster import open_account
from portal.demo.steps import Demo, one
from portal.extensions import db
from portal.members.accounts.service import staff_roles
from portal.members.memberships.service import enquiries
from portal.members.organisations.service import invitations, join_requests
from portal.models import (
    Affiliation,
    AffiliationRole,
    Invitation,
    JoinRequest,
    MembershipEnquiry,
    Person,
)

MOVES = {"taken": "take", "answered": "answer", "closed": "close"}


def schedule(demo: Demo, *, locked_hash: str) -> None:
    """Add requests to join, invitations and enquiries, answered and not."""
    script, at = read("people"), demo.calendar.at
    for entry in script["join_request"]:
        demo.add(at(entry["at"]), ask_to_join, entry, locked_hash)
        for name, step in (("answered", answer_join_request), ("blocked", block_person)):
            if name in entry:
                demo.add(at(entry[name]), step, entry)
    for entry in script["invitation"]:
        demo.add(at(entry["at"]), invite_colleague, entry)
        for name in ("accepted", "declined", "revoked"):
            if name in entry:
                demo.add(
                    at(entry[name]),
                    revoke_invitation if name == "revoked" else answer_invitation,
                    entry,
                    locked_hash,
                )
    for entry in script["enquiry"]:
        schedule_enquiry(demo, entry)


def ask_to_join(demo: Demo, entry: Entry, locked_hash: str, *, now: datetime) -> None:
    """Let somebody sign up and ask to belong to an organisation that is here."""
    person = open_account(demo, entry, locked_hash, now=now)
    organisation = demo.organisations[entry["organisation"]]
    actor = demo.actor(person.name, now=now)
    join_requests.ask_to_join(organisation, entry["message"], actor=actor, now=now)


def answer_join_request(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let an administrator of the organisation answer, or the requester withdraw."""
    row = one(JoinRequest, person_id=demo.people[entry["name"]])
    if entry["answer"] == "withdrawn":
        join_requests.withdraw_request(row, actor=demo.actor(entry["name"], now=now), now=now)
        return
    organisation = demo.organisations[entry["organisation"]]
    administrator = one(
        Affiliation, organisation_id=organisation.id, role=AffiliationRole.ADMINISTRATOR
    )
    actor = demo.actor(db.session.get_one(Person, administrator.person_id).name, now=now)
    if entry["answer"] == "accepted":
        join_requests.accept_request(row, AffiliationRole.MEMBER, actor=actor, now=now)
    else:
        join_requests.decline_request(row, actor=actor, now=now)


def block_person(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let an administrator block somebody's account."""
    staff_roles.block_person(
        demo.person(entry["name"]), actor=demo.actor("admin", now=now), now=now
    )


def invite_colleague(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let somebody invite a colleague."""
    invitee = invitations.Invitee(
        email=entry["email"],
        role=AffiliationRole.of(entry["role"]),
        message=entry["message"],
        language=entry["language"],
    )
    organisation = demo.organisations[entry["organisation"]]
    actor = demo.actor(entry["by"], now=now)
    invitations.invite_person(organisation, invitee, actor=actor, now=now)


def revoke_invitation(demo: Demo, entry: Entry, _locked_hash: str, *, now: datetime) -> None:
    """Let the sender revoke an invitation."""
    row = one(Invitation, email=entry["email"])
    invitations.revoke_invitation(row, actor=demo.actor(entry["by"], now=now), now=now)


def answer_invitation(demo: Demo, entry: Entry, locked_hash: str, *, now: datetime) -> None:
    """Let somebody who was invited sign up, and say yes or no."""
    person = open_account(demo, entry, locked_hash, now=now)
    row, actor = one(Invitation, email=entry["email"]), demo.actor(person.name, now=now)
    if "accepted" in entry:
        invitations.accept_invitation(row, actor=actor, now=now)
    else:
        invitations.decline_invitation(row, actor=actor, now=now)


def schedule_enquiry(demo: Demo, entry: Entry) -> None:
    """Add an enquiry about membership, and how staff handled it."""
    at = demo.calendar.at
    demo.add(at(entry["at"]), send_enquiry, entry)
    for name, move in MOVES.items():
        if name in entry:
            demo.add(at(entry[name]), handle_enquiry, entry, move)


def send_enquiry(_demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let somebody write to the cluster."""
    enquiry = enquiries.Enquiry(
        organisation_name=entry["organisation"],
        name=entry["name"],
        email=entry["email"],
        phone=entry.get("phone", ""),
        message=entry["message"],
        language=entry["language"],
    )
    enquiries.make_enquiry(enquiry, now=now)


def handle_enquiry(demo: Demo, entry: Entry, move: str, *, now: datetime) -> None:
    """Let staff take, answer or close an enquiry."""
    row = one(MembershipEnquiry, email=entry["email"])
    note = entry.get("note", "") if move != "take" else ""
    enquiries.handle_enquiry(row, move, note=note, actor=demo.actor(entry["by"], now=now), now=now)
