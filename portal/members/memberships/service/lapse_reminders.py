"""A last reminder to members that were not renewed, before their membership lapses."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from functools import partial
from uuid import UUID

from sqlalchemy import exists, select
from sqlalchemy.orm import aliased, joinedload, selectinload

from portal.extensions import db
from portal.members.memberships.mails import memberships as memberships_mails
from portal.members.memberships.queries import exclusions, tier_requests
from portal.members.organisations.rules import memberships as rules
from portal.models import Membership, MembershipPeriod, MembershipStatus, Reminder
from portal.models.members.people import is_asked
from portal.platform import cluster, mail

LaterPeriod = aliased(MembershipPeriod)
#: So long before a membership lapses its people hear of it again.
WARNING = timedelta(days=14)
RULE = "membership.lapses"
#: So many are told in one run; the next run takes those that are left.
MOST = 500


def has_come(membership: Membership, *, today: date, grace: timedelta) -> bool:
    """Tell whether it is time for the last reminder to a member, if there is one."""
    return grace >= 2 * WARNING and today >= rules.end_of(membership.periods) + grace - WARNING


def to_remind(*, now: datetime) -> Sequence[UUID]:
    """Return the last periods of memberships whose days of grace are nearly over.

    Where there are few of these days, the letter that renewal is due says enough.
    """
    grace, today = cluster.grace(), cluster.today(now=now)
    if grace < 2 * WARNING:
        return []
    renewed = exists().where(
        LaterPeriod.membership_id == MembershipPeriod.membership_id,
        LaterPeriod.to_on > MembershipPeriod.to_on,
    )
    was_reminded = exists().where(Reminder.subject_id == MembershipPeriod.id, Reminder.rule == RULE)
    ended = MembershipPeriod.to_on.between(
        today - grace + timedelta(days=1), today - grace + WARNING
    )
    # Who has left is never reminded, and would fill the lot of every run.
    has_left = exists().where(
        Membership.id == MembershipPeriod.membership_id, Membership.ends_on <= today
    )
    statement = select(MembershipPeriod.id).where(ended, ~renewed, ~was_reminded, ~has_left)
    return db.session.scalars(statement.order_by(MembershipPeriod.id).limit(MOST)).all()


def remind_of_lapse(id: UUID, *, now: datetime) -> None:
    """Tell the people of a member once until when it counts, if it still stands so."""
    statement = select(Membership).join(Membership.periods).where(MembershipPeriod.id == id)
    with_all = statement.options(
        selectinload(Membership.periods), joinedload(Membership.organisation)
    )
    membership = db.session.scalars(with_all.with_for_update(of=Membership)).one()
    today, grace = cluster.today(now=now), cluster.grace()
    stands = rules.status(membership, membership.periods, today=today, grace=grace)
    if stands is not MembershipStatus.GRACE or rules.ends_before_lapse(membership, grace=grace):
        return
    db.session.add(Reminder(subject_id=id, rule=RULE, sent_at=now))
    lapses, organisation = rules.end_of(membership.periods) + grace, membership.organisation
    hear = exclusions.people_to_notify([organisation.id], *is_asked(), now=now)
    write = partial(
        memberships_mails.lapses_soon,
        organisation,
        lapses,
        has_asked=tier_requests.has_open_request(membership),
    )
    mail.queue(*(write(to=each) for each in hear.get(organisation.id, ())))
