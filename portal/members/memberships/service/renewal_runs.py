"""Carrying out a renewal run in batches, each committed whole, so that it can stop anywhere."""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.wording import Bilingual
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.memberships import policy
from portal.members.memberships.audit_actions import MembershipAction
from portal.members.memberships.mails import memberships as memberships_mails
from portal.members.memberships.queries import exclusions, renewals as renewals_queries
from portal.members.memberships.service.memberships import audit_membership
from portal.members.memberships.service.renewals import add_tallies, lock_run, stop_run
from portal.members.memberships.service.tier_requests import close_fulfilled
from portal.members.memberships.workflow import RENEWAL
from portal.members.organisations.rules import memberships as memberships_rules
from portal.models import (
    OPEN_JOINING,
    PORTAL,
    Actor,
    Membership,
    MembershipApplication,
    MembershipPeriod,
    MembershipTier,
    Organisation,
    Person,
    RenewalLine,
    RenewalOutcome,
    RenewalRun,
    RenewalState,
    RenewalVerdict,
)
from portal.platform import audit, cluster, mail
from portal.platform.audit import AuditContext
from portal.platform.auth.who import actor_of
from portal.platform.mail import Letter

#: So many members are renewed at once: whoever saves something meanwhile waits a moment for them.
LOT = 100


def renew_batch(run_id: UUID, *, now: datetime) -> bool:
    """Renew the next members of a run, in the caller's transaction.

    Return whether there is more. Done twice, it renews nobody twice: a line says what became of it,
    and a membership has one period from a day. It stops when whoever started it may no longer.
    """
    run = lock_run(run_id)
    if run.state is not RenewalState.RUNNING:
        return False
    actor = starting_actor(run, now=now)
    if not policy.runs_renewals(actor, run):
        stop_run(run, actor=PORTAL, now=now)
        return False
    lines = next_lines(run)
    if not lines:
        finish_run(run, actor=actor, now=now)
        return False
    renewed = list(renew_members(lines, actor=actor, now=now))
    store_prices([line for line, _company in renewed])
    tier_ids = {line.membership_id: line.tier_id for line, _company in renewed}
    close_fulfilled(tier_ids, actor=actor, now=now)
    renewed_ids = {line.id for line, _company in renewed}
    for line in lines:
        line.outcome = RenewalOutcome.RENEWED if line.id in renewed_ids else RenewalOutcome.SKIPPED
    run.tallies = add_tallies(
        run.tallies, Counter(line.outcome.value for line in lines if line.outcome)
    )
    run.reached, run.moved_at = lines[-1].number, now
    run.handled += len(lines)
    mail.queue(*renewal_letters(renewed, now=now))
    return True


def next_lines(run: RenewalRun) -> Sequence[RenewalLine]:
    """Return the lines of a run that are renewed next."""
    rows = select(RenewalLine).where(
        RenewalLine.run_id == run.id,
        RenewalLine.number > run.reached,
        RenewalLine.verdict == RenewalVerdict.RENEW,
        RenewalLine.outcome.is_(None),
    )
    return db.session.scalars(rows.order_by(RenewalLine.number).limit(LOT)).all()


def starting_actor(run: RenewalRun, *, now: datetime) -> Actor:
    """Return who started the run, with the rights that they have now: blocked, with none."""
    return actor_of(db.session.get_one(Person, run.confirmed_by_id), now=now)


def renew_members(
    lines: Sequence[RenewalLine], *, actor: Actor, now: datetime
) -> Iterator[tuple[RenewalLine, Organisation]]:
    """Give each member its period, and return those that got one, with their companies."""
    ids = [line.membership_id for line in lines]
    members = lock_members(ids)
    last_periods = last_periods_of(ids)
    of_lines = Organisation.id.in_([line.organisation_id for line in lines])
    companies = {row.id: row for row in db.session.scalars(select(Organisation).where(of_lines))}
    tiers = {tier.id: tier for tier in cluster.tiers()}
    today, applying = cluster.today(now=now), applicants_among(list(companies))
    good = [
        line
        for line in lines
        if last_periods.get(line.membership_id) == (line.from_on, line.tier_id)
        and members[line.membership_id].organisation_id == line.organisation_id
        and still_fits(members[line.membership_id], today=today, to_on=line.to_on)
        and is_whole_or_last(line, members[line.membership_id], tiers[line.tier_id])
        and companies[line.organisation_id].confirmed_at is not None
        and line.organisation_id not in applying
    ]
    db.session.add_all(period_of(line, now=now) for line in good)
    for line in good:
        member, tier = members[line.membership_id], tiers[line.tier_id]
        audit_membership(MemberAction.MEMBERSHIP_RENEWED, member, tier=tier, actor=actor, now=now)
        yield line, companies[line.organisation_id]


def applicants_among(organisation_ids: Sequence[UUID]) -> set[UUID]:
    """Return who has lapsed and applied since the preview: the answer gives their period."""
    sent = select(MembershipApplication.organisation_id).where(
        MembershipApplication.organisation_id.in_(organisation_ids),
        MembershipApplication.state.in_(OPEN_JOINING),
        MembershipApplication.submitted_at.is_not(None),
    )
    return set(db.session.scalars(sent))


def lock_members(ids: Sequence[UUID]) -> dict[UUID, Membership]:
    """Lock memberships in the order of their keys, so that no two ever wait for each other."""
    rows = select(Membership).where(Membership.id.in_(ids)).order_by(Membership.id)
    fresh = rows.with_for_update().execution_options(populate_existing=True)
    return {row.id: row for row in db.session.scalars(fresh)}


def last_periods_of(ids: Sequence[UUID]) -> dict[UUID, tuple[date, UUID]]:
    """Return the end and the tier of the last period of each membership."""
    rows = (
        select(MembershipPeriod.membership_id, MembershipPeriod.to_on, MembershipPeriod.tier_id)
        .where(MembershipPeriod.membership_id.in_(ids))
        .order_by(MembershipPeriod.to_on)
    )
    return {id: (to_on, tier_id) for id, to_on, tier_id in db.session.execute(rows)}


def still_fits(membership: Membership, *, today: date, to_on: date = date.max) -> bool:
    """Tell whether a membership may still be renewed up to a day, as the preview said."""
    lasts = membership.ends_on is None or membership.ends_on >= to_on
    return lasts and not memberships_rules.is_suspended(membership, today=today)


def is_whole_or_last(line: RenewalLine, membership: Membership, tier: MembershipTier) -> bool:
    """Tell whether a line gives what its price is for: a whole period, or all up to the end."""
    _first, after = memberships_rules.next_span(line.from_on, tier.year)
    return line.to_on in (after, membership.ends_on)


def period_of(line: RenewalLine, *, now: datetime) -> MembershipPeriod:
    """Return the period that a line gives."""
    return MembershipPeriod(
        created_at=now,
        membership_id=line.membership_id,
        tier_id=line.tier_id,
        from_on=line.from_on,
        to_on=line.to_on,
        year_from_on=line.from_on,
    )


def store_prices(lines: Sequence[RenewalLine]) -> None:
    """Store on each line the price that the member is told, whatever changes later."""
    prices = renewals_queries.prices_now(lines)
    for line in lines:
        line.price_ore, line.vat_code = prices[line.id]


def renewal_letters(
    renewed: Sequence[tuple[RenewalLine, Organisation]], *, now: datetime
) -> Iterator[Letter]:
    """Tell the people of each member that it goes on."""
    names = {tier.id: tier_name(tier) for tier in cluster.tiers()}
    recipients = exclusions.people_to_notify([company.id for _line, company in renewed], now=now)
    of_lines = Membership.id.in_([line.membership_id for line, _company in renewed])
    ends = {
        id: day
        for id, day in db.session.execute(select(Membership.id, Membership.ends_on).where(of_lines))
    }
    for line, company in renewed:
        is_last = ends[line.membership_id] == line.to_on
        for person in recipients.get(company.id, ()):
            yield memberships_mails.membership_renewed(
                line, company, names[line.tier_id], to=person, is_last=is_last
            )


def tier_name(tier: MembershipTier) -> Bilingual:
    """Return what a tier is called in both languages."""
    return Bilingual(tier.name_en, tier.name_nb)


def finish_run(run: RenewalRun, *, actor: Actor, now: datetime) -> None:
    """Mark a run as finished."""
    step = RENEWAL.make("finish", run, actor=PORTAL, now=now)
    run.finished_at = run.moved_at = now
    about = AuditContext(step=step, details=dict(run.tallies))
    audit.record(MembershipAction.RENEWALS_FINISHED, run, actor=actor, now=now, about=about)
