"""What all actions on an application share: the lock, recipients, the audit context."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.workflow import Step
from portal.extensions import db
from portal.members.memberships.rules.applications import is_late
from portal.members.organisations.service import affiliations
from portal.models import MembershipApplication, Person, ResultRow, StaffRole
from portal.models.members.people import is_notified
from portal.platform.audit import AuditContext
from portal.platform.cluster import end_of_day
from portal.platform.organisations import BINDING
from portal.platform.staff import people_who_work_on


def lock_application(row: MembershipApplication) -> None:
    """Lock an application until the transaction ends, and reload it."""
    db.session.execute(
        select(MembershipApplication.id).where(MembershipApplication.id == row.id).with_for_update()
    )
    db.session.refresh(row)


def applicant_recipients(row: MembershipApplication) -> list[Person]:
    """Return the applicant's recipients: whoever sent it, and administrators."""
    recipients = {
        person.id: person for person in affiliations.administrators_of(row.organisation_id)
    }
    still = select(Person).where(Person.id == row.applicant_id, *is_notified())
    applicant = db.session.scalar(still)
    place = applicant and affiliations.live_affiliation(applicant.id, row.organisation_id)
    if applicant and place and place.role in BINDING:  # others cannot open the application
        recipients[applicant.id] = applicant
    return sorted(recipients.values(), key=lambda person: person.id)


def staff_recipients(row: MembershipApplication, *, now: datetime) -> list[Person]:
    """Return the recipients among staff: its handler, else all who may decide."""
    people = deciders(row, now=now)
    able = people
    if row.handler_id not in {None, *(person.id for person in people)}:
        able = impartial_staff(row, StaffRole.ADMINISTRATOR, now=now)
    return [person for person in able if person.id == row.handler_id] or people


def deciders(row: MembershipApplication, *, but: UUID | None = None, now: datetime) -> list[Person]:
    """Return who looks after members and may decide; where none of them is left, administrators."""
    return people_who_work_on(StaffRole.MEMBERSHIP, but=but, outside=row.organisation_id, now=now)


def impartial_staff(row: MembershipApplication, role: StaffRole, *, now: datetime) -> list[Person]:
    """Return who works in a role, but for those who belong to the organisation."""
    return people_who_work_on(role, outside=row.organisation_id, now=now)


def audit_context(
    row: MembershipApplication, *, step: Step | None = None, note: str = "", internal: bool = False
) -> AuditContext:
    """Return what timelines tell; the organisation's names the application by its reference."""
    db.session.flush()  # a new one has its organisation's id only then
    return AuditContext(
        organisation_id=row.organisation_id,
        step=step,
        note=note,
        internal=internal,
        details={"title": row.reference or ""},
    )


def is_overdue(row: MembershipApplication | ResultRow, *, now: datetime) -> bool:
    """Tell whether our answer is late: what was promised is a day, so all of it counts."""
    return is_late(row.promised_at and end_of_day(row.promised_at), row.state, now=now)
