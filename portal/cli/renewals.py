"""Renewing memberships from the command line, with progress."""

from datetime import date
from uuid import UUID

import click
from sqlalchemy import select

from portal.core import clock
from portal.core.dates import is_meant
from portal.core.errors import Refused
from portal.extensions import db
from portal.members.memberships.queries import renewals as renewals_queries
from portal.members.memberships.queries.tier_requests import other_kind_is_asked
from portal.members.memberships.rules.periods import renewal_count
from portal.members.memberships.service import renewal_runs, renewals as renewals_service
from portal.models import (
    Actor,
    MembershipTier,
    RenewalOutcome,
    RenewalRun,
    RenewalState,
    RenewalVerdict,
)
from portal.platform.database import transaction
from portal.platform.language import translate, translate_sentence

#: So often is said how far it has come.
EVERY = 1_000
OTHER_KIND = (
    "Another kind of membership is asked for at /admin/membership/requests, and not answered yet:"
    " a run renews each member in the kind that it has, at that price."
)


def run_renewals(first: date, last: date, code: str | None, *, dry_run: bool, actor: Actor) -> None:
    """Begin a run, say what it would do, and do it: what is cut short here, the worker finishes."""
    if not (is_meant(first) and is_meant(last)):
        raise click.ClickException("Choose a year between 1900 and 2199.")
    try:
        run_id = begin_run(first, last, code, actor=actor)
        total = preview_run(run_id)
        with transaction():
            run = renewals_queries.run(run_id, actor=actor)
            if dry_run or not total:
                renewals_service.discard_run(run, actor=actor, now=clock.now())
            else:
                renewals_service.start_run(run, run.version, actor=actor, now=clock.now())
    except Refused as refusal:
        raise click.ClickException(translate_sentence(refusal.reason)) from refusal
    if dry_run or not total:
        click.echo("Nobody was renewed.")
    else:
        renew_batches(run_id, total)


def begin_run(first: date, last: date, code: str | None, *, actor: Actor) -> UUID:
    """Begin a run and look up its members; return its key."""
    with transaction():
        tier = None
        if code:
            tier = db.session.scalar(select(MembershipTier).where(MembershipTier.code == code))
            if tier is None:
                raise click.ClickException(f"There is no kind of membership with the code {code}.")
        run_id = renewals_service.begin_run(first, last, tier=tier, actor=actor, now=clock.now()).id
    more = True
    while more:
        with transaction():
            more = renewals_service.gather_members(run_id, now=clock.now())
    return run_id


def preview_run(run_id: UUID) -> int:
    """Say whom the run would renew, and who is left out; return how many it would renew."""
    with transaction(writing=False):
        run = db.session.get_one(RenewalRun, run_id)
        tallies, is_asked = run.tallies, other_kind_is_asked(run)
    for verdict in RenewalVerdict:
        click.echo(f"{translate(verdict.label)}: {tallies.get(verdict.value, 0)}")
    if is_asked:
        click.echo(OTHER_KIND)
    return renewal_count(tallies)


def renew_batches(run_id: UUID, total: int) -> None:
    """Renew lot by lot, and say how far it has come."""
    more, reported = True, 0
    while more:
        with transaction():
            more = renewal_runs.renew_batch(run_id, now=clock.now())
            run = db.session.get_one(RenewalRun, run_id)
            handled, tallies, state = run.handled, run.tallies, run.state
        if handled - reported >= EVERY or (not more and handled > reported):
            reported = handled
            click.echo(f"{handled} of {total} members")
    for outcome in RenewalOutcome:
        click.echo(f"{translate(outcome.label)}: {tallies.get(outcome.value, 0)}")
    if state is RenewalState.STOPPED:
        raise click.ClickException(f"The run was stopped. Go on at /admin/renewals/{run_id}")
