"""Applications for membership: one's own, one for its page, who may handle it."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import Row, Select, and_, exists, or_, select, tuple_
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.models import (
    OPEN_JOINING,
    QUEUED_JOINING,
    Actor,
    AuditEvent,
    JoiningMessage,
    JoiningState,
    Membership,
    MembershipApplication,
    MembershipPeriod,
    MembershipTier,
    Organisation,
    Page,
    Person,
    PersonState,
    ResultRow,
    StaffRole,
)
from portal.models.base import is_one_of
from portal.platform.auth.roles import select_staff_ids
from portal.platform.cluster import counting_days
from portal.platform.paging import select_count

#: The queue is counted up to this length.
LONGEST = 1000


def application(id: UUID, *, actor: Actor) -> MembershipApplication:
    """Find an application for membership."""
    rows = MembershipApplication.visible_to(actor).where(MembershipApplication.id == id)
    return require_found(
        db.session.scalar(
            rows.options(
                joinedload(MembershipApplication.organisation),
                joinedload(MembershipApplication.tier),
                joinedload(MembershipApplication.applicant),
                joinedload(MembershipApplication.handler),
                joinedload(MembershipApplication.first_approved_by),
                joinedload(MembershipApplication.membership),
            )
        )
    )


def messages(id: UUID) -> Sequence[Row[bool, str, datetime, str]]:
    """Return what was asked and answered, the first first."""
    rows = (
        select(JoiningMessage.from_us, JoiningMessage.text, JoiningMessage.at, Person.name)
        .join(Person, Person.id == JoiningMessage.person_id)
        .where(JoiningMessage.application_id == id)
        .order_by(JoiningMessage.at, JoiningMessage.id)
    )
    return db.session.execute(rows).all()


def invoice_details(row: MembershipApplication) -> tuple[str, str]:
    """Return the address and reference for invoices: each as sent, unless it was changed since."""
    saved_since = (
        select(Membership, AuditEvent.details)
        .join(AuditEvent, AuditEvent.subject_id == Membership.id)
        .where(
            Membership.organisation_id == row.organisation_id,
            AuditEvent.subject_type == Membership.__tablename__,
            AuditEvent.action == MemberAction.INVOICES_CHANGED.value,
            AuditEvent.at > row.submitted_at,
        )
    )
    later = {
        name: getattr(membership, name)
        for membership, details in db.session.execute(saved_since.order_by(AuditEvent.seq))
        for name in details.get("changed", ())
    }
    email = later.get("billing_email") or row.billing_email
    return email, later.get("invoice_reference", row.invoice_reference)


def membership_situations(*, actor: Actor, now: datetime) -> Sequence[ResultRow]:
    """Return the open application or membership of each organisation somebody may bind."""
    today, grace_since = counting_days(now=now)
    applied = and_(
        MembershipApplication.organisation_id == Organisation.id,
        MembershipApplication.state.in_(OPEN_JOINING),
    )
    goes_on = exists().where(
        MembershipPeriod.membership_id == Membership.id, MembershipPeriod.to_on > grace_since
    )
    belongs = and_(
        Membership.organisation_id == Organisation.id,
        or_(Membership.ends_on.is_(None), Membership.ends_on > today),
        goes_on,
    )
    rows = (
        select(
            Organisation.id,
            Organisation.display_name,
            Organisation.slug,
            Organisation.size,
            MembershipApplication.id.label("application_id"),
            Membership.number,
        )
        .select_from(Organisation)
        .outerjoin(MembershipApplication, applied)
        .outerjoin(Membership, belongs)
        .where(Organisation.id.in_(actor.represented_ids))
        .order_by(Organisation.name_key)
    )
    return db.session.execute(rows).all()


def queue_position(row: MembershipApplication) -> tuple[int, int]:
    """Return the place in the queue, the first being 1, and how many are in it."""
    # that it is one of the open states too lets a database find it by the index of those
    waiting = select(MembershipApplication.id).where(
        is_one_of(MembershipApplication.state, QUEUED_JOINING),
        MembershipApplication.state == JoiningState.SUBMITTED,
    )
    promised = tuple_(MembershipApplication.promised_at, MembershipApplication.id)
    before = waiting.where(promised < tuple_(row.promised_at, row.id))
    counts = (select_count(rows, up_to=LONGEST).scalar_subquery() for rows in (before, waiting))
    ahead, everybody = db.session.execute(select(*counts)).one()
    return ahead + 1, everybody


def own_applications(*, actor: Actor) -> Sequence[ResultRow]:
    """Return the applications of one's organisations, the newest first."""
    rows = (
        MembershipApplication.visible_to(actor)
        .where(MembershipApplication.organisation_id.in_(actor.represented_ids))
        .join(Organisation, Organisation.id == MembershipApplication.organisation_id)
        .join(MembershipTier, MembershipTier.id == MembershipApplication.tier_id)
        .with_only_columns(
            MembershipApplication.id,
            MembershipApplication.state,
            MembershipApplication.reference,
            MembershipApplication.created_at,
            MembershipApplication.submitted_at,
            Organisation.display_name,
            MembershipTier.name_en,
            MembershipTier.name_nb,
        )
        .order_by(MembershipApplication.id.desc())
        .limit(50)
    )
    return db.session.execute(rows).all()


def select_handlers(*, now: datetime) -> Select[Person]:
    """Select who looks after membership now: they may be given an application."""
    granted = select_staff_ids(StaffRole.MEMBERSHIP, now=now)
    return select(Person).where(Person.state == PersonState.ACTIVE, Person.id.in_(granted))


def handlers(*, now: datetime) -> Sequence[Person]:
    """Return who may be given an application, by name."""
    return db.session.scalars(select_handlers(now=now).order_by(Person.name_key, Person.id)).all()


def handler_of(row: MembershipApplication, *, now: datetime) -> Person | None:
    """Return who looks after an application: nobody once its handler has left the staff."""
    if row.handler_id is None:
        return None
    return db.session.scalar(select_handlers(now=now).where(Person.id == row.handler_id))


def organisation(id: UUID, *, actor: Actor) -> Organisation:
    """Find an organisation that somebody may bind."""
    rows = Organisation.visible_to(actor).where(
        Organisation.id == id, Organisation.id.in_(actor.represented_ids)
    )
    return require_found(db.session.scalar(rows))


def terms_in_force() -> UUID | None:
    """Return the version of the terms that is accepted today."""
    return db.session.scalar(select(Page.revision_id).where(Page.key == "terms"))
