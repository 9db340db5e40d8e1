"""The turn of a day: what became of memberships, told once to their people and in timelines.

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
from portal.platform.audit import About
from portal.platform.mail import Letter

#: Where is kept which day was told last, as its ordinal.
TOLD = "membership-day"
#: After a long sleep no older days are told: nobody wants the news of last year.
MOST_DAYS = 31
#: So many memberships are looked at in one unit.
LOT = 200

Is, Turn = MembershipStatus, MembershipTurn
#: What is told when a membership stood so yesterday and stands so today.
TELLS: Mapping[tuple[MembershipStatus, MembershipStatus], MembershipTurn] = {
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
DEEDS = {
    Turn.RENEWAL_DUE: MembershipAction.FELL_DUE,
    Turn.LAPSED: MembershipAction.LAPSED,
    Turn.REINSTATED: MembershipAction.COUNTS_AGAIN,
    Turn.OVER: MembershipAction.IS_OVER,
}


def days_to_announce(*, today: date) -> Sequence[date]:
    """Return the days to tell, up to today; on the very first only today.

    The one that was told last is looked at again, for what staff entered later that day.
    """
    kept = db.session.get(Counter, TOLD)
    last = date.fromordinal(kept.value) if kept else today
    first = max(last, today - timedelta(days=MOST_DAYS))
    return [first + timedelta(days=n) for n in range((today - first).days + 1)]


def mark_announced(day: date) -> None:
    """Keep that a day was told."""
    kept = db.session.get(Counter, TOLD)
    if kept is None:
        db.session.add(Counter(series=TOLD, value=day.toordinal()))
    else:
        kept.value = max(kept.value, day.toordinal())


def note_return(membership: Membership, from_on: date, *, now: datetime) -> None:
    """Keep that a letter says from when a lapsed member counts again: the day needs no other."""
    back = memberships_rules.comes_back(periods_of(membership), from_on, grace=cluster.grace())
    told = status_changes.notified_changes([membership.id], from_on)
    if back and (membership.id, Turn.REINSTATED) not in told:
        notice = MembershipNotice(
            membership_id=membership.id, turn=Turn.REINSTATED, on_day=from_on, told_at=now
        )
        db.session.add(notice)


def notify_part(day: date, after: UUID | None, *, now: datetime) -> UUID | None:
    """Tell what became of some memberships on a day; return the last of them, if there is more.

    Done again it tells nothing twice: each turn of a membership on a day is noted once.
    """
    found = status_changes.memberships_changing_on(day, after, most=LOT, grace=cluster.grace())
    told = status_changes.notified_changes([row.id for row in found], day)
    turned = [(row, turn) for row, turn in changes_on(found, day) if (row.id, turn) not in told]
    if turned:
        notice = [
            {"id": uuid7(), "membership_id": row.id, "turn": turn, "on_day": day, "told_at": now}
            for row, turn in turned
        ]
        db.session.execute(insert(MembershipNotice), notice)
        for row, turn in turned:
            about = About(organisation_id=row.organisation_id)
            audit.record(DEEDS[turn], row, actor=PORTAL, now=now, about=about)
        mail.queue(*letters(turned, now=now))
    return found[-1].id if len(found) == LOT else None


def changes_on(
    found: Sequence[Membership], day: date
) -> Iterator[tuple[Membership, MembershipTurn]]:
    """Compare how memberships stood the day before with how they stand on a day."""
    former: dict[UUID, list[FormerSuspension]] = {}
    for each in status_changes.former_suspensions([row.id for row in found]):
        former.setdefault(each.membership_id, []).append(each)
    grace = cluster.grace()
    for row in found:
        rested = former.get(row.id, [])
        before, after = (
            memberships_rules.status(row, row.periods, today=each, grace=grace, former=rested)
            for each in (day - timedelta(days=1), day)
        )
        if turn := status_change(row, before, after, day=day):
            yield row, turn


def status_change(
    row: Membership, before: MembershipStatus, after: MembershipStatus, *, day: date
) -> MembershipTurn | None:
    """Say what it is for a membership to stand so after it stood so, if anything is told of it."""
    if (before, after) == (Is.UPCOMING, Is.ACTIVE) and any(p.to_on < day for p in row.periods):
        return Turn.REINSTATED  # it had lapsed, and it was known when it would count again
    return TELLS.get((before, after))


def letters(
    turned: Sequence[tuple[Membership, MembershipTurn]], *, now: datetime
) -> Iterator[Letter]:
    """Write to the people of each membership what became of it."""
    ids = [row.organisation_id for row, _turn in turned]
    hear = exclusions.people_to_notify(ids, *is_asked(), now=now)
    months = terms.terms().reinstatement_months
    asked = tier_requests.memberships_that_ask([row.id for row, _turn in turned])
    for row, turn in turned:
        last = max((each.to_on for each in row.periods), default=cluster.today(now=now))
        lapses = last + cluster.grace()
        is_due = turn is Turn.RENEWAL_DUE
        until = day_before(lapses) if is_due else months_after(lapses, months)
        has_asked = row.id in asked and turn in (Turn.RENEWAL_DUE, Turn.LAPSED)
        for person in hear.get(row.organisation_id, ()):
            yield memberships_mails.status_changed(
                turn, row.organisation, until, has_asked=has_asked, to=person
            )
