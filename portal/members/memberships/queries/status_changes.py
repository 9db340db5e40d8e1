"""Memberships whose status may change on a day, and the changes already announced."""

from collections.abc import Sequence
from datetime import date, timedelta
from uuid import UUID

from sqlalchemy import exists, or_, select
from sqlalchemy.orm import joinedload, selectinload

from portal.extensions import db
from portal.models import (
    FormerSuspension,
    Membership,
    MembershipNotice,
    MembershipPeriod,
    MembershipTurn,
)


def memberships_changing_on(
    day: date,
    after: UUID | None,
    *,
    most: int,
    grace: timedelta,
    former_grace: timedelta | None = None,
) -> Sequence[Membership]:
    """Return memberships for which something begins or ends on a day, by their keys.

    A membership stands otherwise than the day before only on a day that one of its dates names,
    or where the days of grace were others.
    """
    first, last = sorted((day - grace, day - (grace if former_grace is None else former_grace)))
    ends = or_(MembershipPeriod.to_on == day, MembershipPeriod.to_on.between(first, last))
    period = select(MembershipPeriod.membership_id)
    rows = select(Membership).where(
        or_(
            Membership.id.in_(period.where(ends)),
            Membership.id.in_(period.where(MembershipPeriod.from_on == day)),
            Membership.ends_on == day,
            Membership.suspended_from == day,
            Membership.suspended_to == day,
        )
    )
    if after:
        rows = rows.where(Membership.id > after)
    with_all = rows.options(selectinload(Membership.periods), joinedload(Membership.organisation))
    return db.session.scalars(with_all.order_by(Membership.id).limit(most)).all()


def notified_changes(ids: Sequence[UUID], day: date) -> set[tuple[UUID, MembershipTurn]]:
    """Return the status changes of these memberships already announced for a day."""
    rows = select(MembershipNotice.membership_id, MembershipNotice.turn).where(
        MembershipNotice.membership_id.in_(ids), MembershipNotice.on_day == day
    )
    return {(membership_id, turn) for membership_id, turn in db.session.execute(rows)}


def has_membership_after(organisation_id: UUID, day: date) -> bool:
    """Tell whether an organisation has a membership that has begun and not ended by a day."""
    goes_on = exists().where(
        Membership.organisation_id == organisation_id,
        or_(Membership.ends_on.is_(None), Membership.ends_on > day),
        Membership.periods.any(MembershipPeriod.from_on <= day),
    )
    return bool(db.session.scalar(select(goes_on)))


def former_suspensions(ids: Sequence[UUID]) -> Sequence[FormerSuspension]:
    """Return the suspensions of the past of these memberships."""
    rows = select(FormerSuspension).where(FormerSuspension.membership_id.in_(ids))
    return db.session.scalars(rows).all()
