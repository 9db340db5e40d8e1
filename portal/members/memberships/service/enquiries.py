"""Those who would like to join: a task for staff until somebody answers."""

from dataclasses import asdict, dataclass
from datetime import datetime
from uuid import UUID

from uuid_utils.compat import uuid7

from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.memberships.mails import enquiries
from portal.members.memberships.workflow import ENQUIRY
from portal.models import PORTAL, Actor, MembershipEnquiry, StaffRole
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.staff import people_who_work_on

ACTIONS = {
    "take": MemberAction.ENQUIRY_TAKEN,
    "answer": MemberAction.ENQUIRY_ANSWERED,
    "close": MemberAction.ENQUIRY_CLOSED,
}


@dataclass(frozen=True, kw_only=True)
class Enquiry:
    """What somebody writes who would like to join."""

    organisation_name: str
    name: str
    email: str
    phone: str = ""
    message: str = ""
    language: str = "en"


def make_enquiry(enquiry: Enquiry, *, key: UUID | None = None, now: datetime) -> MembershipEnquiry:
    """Ask to become a member: thanked by mail, and put on the desk of staff.

    Once for each key, unless somebody went back to the form and corrected it.
    """
    answers = asdict(enquiry)
    existing = db.session.get(MembershipEnquiry, key) if key else None
    if existing and all(getattr(existing, name) == value for name, value in answers.items()):
        return existing
    row = MembershipEnquiry(id=key if key and not existing else uuid7(), **answers, created_at=now)
    db.session.add(row)
    db.session.flush()
    mail.queue(enquiries.enquiry_received(row))
    mail.queue(*enquiries.enquiry_to_staff(row, people_who_work_on(StaffRole.MEMBERSHIP, now=now)))
    audit.record(MemberAction.ENQUIRED, row, actor=PORTAL, now=now)
    return row


def handle_enquiry(
    row: MembershipEnquiry, move: str, *, note: str = "", actor: Actor, now: datetime
) -> None:
    """Take an enquiry, say that it is answered, or close it."""
    step = ENQUIRY.make(move, row, actor=actor, now=now)
    row.handled_by_id, row.handled_at = actor.id, now
    row.note = note or row.note
    about = AuditContext(step=step, internal=True)
    audit.record(ACTIONS[move], row, actor=actor, now=now, about=about)
