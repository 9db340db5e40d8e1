"""Daily status changes of memberships, announced once by e-mail and in timelines.

Rights never wait for this: it only compares what `status` said yesterday with what it says today.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime, timedelta
from uuid import UUID

from sqlalchemy import insert
from uuid_utils.compat import uuid7

from portal.core.dates import months_after
from portal.extensions import db
from portal.members.accounts.rules.display import day_before
from portal.members.memberships.audit_actions import MembershipAction
from portal.members.memberships.mails import memberships as memberships_mails
from portal.members.memberships.queries import exclusions, status_changes, terms, tier_requests
from portal.members.memberships.service import lapse_reminders
from portal.members.memberships.service.memberships import periods_of
from portal.members.organisations.rules import memberships as memberships_rules
from portal.models import (
    PORTAL,
    Counter,
    FormerSuspension,
    Membership,
    MembershipNotice,
    MembershipStatus,
    MembershipTurn,
)
from portal.models.members.people import is_asked
from portal.platform import audit, cluster, mail
from portal.platform.audit import AuditContext
from portal.platform.mail import Letter

#: The counter that stores the last announced day, as its ordinal.
LAST_DAY_COUNTER = "membership-day"
#: The counter that stores the days of grace by which that day was announced.
GRACE_COUNTER = "membership-grace"
#: After a long outage, days older than this are not announced.
MOST_DAYS = 31
#: So many memberships are looked at in one transaction.
LOT = 200

Is, Turn = MembershipStatus, MembershipTurn
#: The change to announce, by yesterday's and today's status.
CHANGES: Mapping[tuple[MembershipStatus, MembershipStatus], MembershipTurn] = {
    (Is.ACTIVE, Is.GRACE): Turn.RENEWAL_DUE,
    (Is.SUSPENDED, Is.GRACE): Turn.RENEWAL_DUE,
    (Is.ACTIVE, Is.LAPSED): Turn.LAPSED,
    (Is.GRACE, Is.LAPSED): Turn.LAPSED,
    (Is.SUSPENDED, Is.LAPSED): Turn.LAPSED,
    (Is.LAPSED, Is.ACTIVE): Turn.REINSTATED,
    (Is.LAPSED, Is.GRACE): Turn.REINSTATED,
    (Is.SUSPENDED, Is.ACTIVE): Turn.REINSTATED,
    (Is.UPCOMING, Is.RESIGNED): Turn.OVER,
    (Is.ACTIVE, Is.RESIGNED): Turn.OVER,
    (Is.GRACE, Is.RESIGNED): Turn.OVER,
    (Is.SUSPENDED, Is.RESIGNED): Turn.OVER,
    (Is.ACTIVE, Is.ENDED): Turn.OVER,
    (Is.GRACE, Is.ENDED): Turn.OVER,
    (Is.SUSPENDED, Is.ENDED): Turn.OVER,
}
#: How a membership stands for as long as the letter about a change is true.
STANDS = {
    Turn.RENEWAL_DUE: (Is.GRACE,),
    Turn.LAPSED: (Is.LAPSED,),
    Turn.REINSTATED: (Is.ACTIVE, Is.GRACE),
    Turn.OVER: (Is.RESIGNED, Is.ENDED),
}
ACTIONS = {
    Turn.RENEWAL_DUE: MembershipAction.FELL_DUE,
    Turn.LAPSED: MembershipAction.LAPSED,
    Turn.REINSTATED: MembershipAction.COUNTS_AGAIN,
    Turn.OVER: MembershipAction.IS_OVER,
}


def days_to_announce(*, today: date) -> Sequence[date]:
    """Return the days to announce, up to today; on the very first run only today.

    The last announced day is looked at again, for what staff entered later that day.
    """
    counter = db.session.get(Counter, LAST_DAY_COUNTER)
    last = date.fromordinal(counter.value) if counter else today
    first = max(last, today - timedelta(days=MOST_DAYS))
    return [first + timedelta(days=n) for n in range((today - first).days + 1)]


def mark_announced(day: date) -> None:
    """Store the last announced day, and the days of grace that held."""
    db.session.merge(Counter(series=GRACE_COUNTER, value=cluster.grace().days))
    counter = db.session.get(Counter, LAST_DAY_COUNTER)
    if counter is None:
        db.session.add(Counter(series=LAST_DAY_COUNTER, value=day.toordinal()))
    else:
        counter.value = max(counter.value, day.toordinal())


def announced_grace() -> timedelta:
    """Return the days of grace that members were last told by: staff may have changed them."""
    counter = db.session.get(Counter, GRACE_COUNTER)
    return timedelta(days=counter.value) if counter else cluster.grace()


def note_return(membership: Membership, from_on: date, *, now: datetime) -> None:
    """Mark a lapsed member's return as announced, since another letter says it."""
    back = memberships_rules.comes_back(periods_of(membership), from_on, grace=cluster.grace())
    announced = status_changes.notified_changes([membership.id], from_on)
    if back and (membership.id, Turn.REINSTATED) not in announced:
        notice = MembershipNotice(
            membership_id=membership.id, turn=Turn.REINSTATED, on_day=from_on, told_at=now
        )
        db.session.add(notice)


def status_of(membership: Membership, *, now: datetime) -> MembershipStatus:
    """Say how a membership stands today."""
    today, grace = cluster.today(now=now), cluster.grace()
    return memberships_rules.status(membership, membership.periods, today=today, grace=grace)


def announce_return(membership: Membership, from_on: date, *, now: datetime) -> None:
    """Tell a lapsed member that it counts again, where the job sees no change.

    That is from a past day, or from the very day on which it was told that it lapsed.
    """
    today = cluster.today(now=now)
    told = status_changes.notified_changes([membership.id], today)
    is_unseen = from_on < today or (from_on == today and (membership.id, Turn.LAPSED) in told)
    if is_unseen and status_of(membership, now=now) in STANDS[Turn.REINSTATED]:
        note_return(membership, from_on, now=now)
        mail.queue(*status_letters([(membership, Turn.REINSTATED)], now=now))


def notify_part(day: date, after: UUID | None, *, now: datetime) -> UUID | None:
    """Announce a day's changes for a batch; return its last id, if there is more.

    Safe to repeat: each change of a membership on a day is recorded once.
    """
    rows = status_changes.memberships_changing_on(
        day, after, most=LOT, grace=cluster.grace(), former_grace=announced_grace()
    )
    announced = status_changes.notified_changes([row.id for row in rows], day)
    turned = [(row, turn) for row, turn in changes_on(rows, day) if (row.id, turn) not in announced]
    if turned:
        notice = [
            {"id": uuid7(), "membership_id": row.id, "turn": turn, "on_day": day, "told_at": now}
            for row, turn in turned
        ]
        db.session.execute(insert(MembershipNotice), notice)
        for row, turn in turned:
            about = AuditContext(organisation_id=row.organisation_id)
            audit.record(ACTIONS[turn], row, actor=PORTAL, now=now, about=about)
        news = [(row, turn) for row, turn in turned if is_news(row, turn, day=day, now=now)]
        mail.queue(*status_letters(news, now=now))
    return rows[-1].id if len(rows) == LOT else None


def changes_on(
    rows: Sequence[Membership], day: date
) -> Iterator[tuple[Membership, MembershipTurn]]:
    """Compare how memberships stood the day before with how they stand on a day."""
    former: dict[UUID, list[FormerSuspension]] = {}
    for each in status_changes.former_suspensions([row.id for row in rows]):
        former.setdefault(each.membership_id, []).append(each)
    told_by = announced_grace()
    days = (day - timedelta(days=1), told_by), (day, told_by), (day, cluster.grace())
    for row in rows:
        rested = former.get(row.id, [])
        before, as_told, after = (
            memberships_rules.status(row, row.periods, today=each, grace=grace, former=rested)
            for each, grace in days
        )
        turn = status_change(row, before, after, day=day)
        # Other days of grace may undo a change that was told earlier on the same day.
        if turn := turn or status_change(row, as_told, after, day=day):
            yield row, turn


def status_change(
    row: Membership, before: MembershipStatus, after: MembershipStatus, *, day: date
) -> MembershipTurn | None:
    """Return the change to announce between two statuses, if any."""
    if (before, after) == (Is.UPCOMING, Is.ACTIVE) and any(p.to_on < day for p in row.periods):
        return Turn.REINSTATED  # it had lapsed, and it was known when it would count again
    turn = CHANGES.get((before, after))
    if turn is Turn.RENEWAL_DUE and memberships_rules.ends_before_lapse(row, grace=cluster.grace()):
        return None
    if turn is Turn.OVER and status_changes.has_membership_after(row.organisation_id, day):
        return None  # as after a merge: the organisation stays a member
    return turn


def is_news(row: Membership, turn: MembershipTurn, *, day: date, now: datetime) -> bool:
    """Tell whether a letter about a day's change still holds, when the worker comes to it late."""
    today, grace = cluster.today(now=now), cluster.grace()
    if day == today:
        return True
    if turn is Turn.RENEWAL_DUE and lapse_reminders.has_come(row, today=today, grace=grace):
        return False
    return status_of(row, now=now) in STANDS[turn]


def status_letters(
    turned: Sequence[tuple[Membership, MembershipTurn]], *, now: datetime
) -> Iterator[Letter]:
    """Write to the people of each membership what became of it."""
    ids = [row.organisation_id for row, _turn in turned]
    hear = exclusions.people_to_notify(ids, *is_asked(), now=now)
    months = terms.terms().reinstatement_months
    today, grace = cluster.today(now=now), cluster.grace()
    with_request = tier_requests.memberships_that_ask([row.id for row, _turn in turned])
    for row, turn in turned:
        lapses = memberships_rules.lapses_on(row.periods, today=today, grace=grace)
        is_due = turn is Turn.RENEWAL_DUE
        until = day_before(lapses) if is_due else months_after(lapses, months)
        if turn is Turn.OVER and row.ends_on:
            until = day_before(row.ends_on)
        # As after a long suspension, or where the membership has a last day.
        is_too_late = turn is Turn.LAPSED and (until < today or row.ends_on is not None)
        has_asked = row.id in with_request and turn in (Turn.RENEWAL_DUE, Turn.LAPSED)
        for person in hear.get(row.organisation_id, ()):
            yield memberships_mails.status_changed(
                turn,
                row.organisation,
                None if is_too_late else until,
                has_asked=has_asked,
                to=person,
            )
