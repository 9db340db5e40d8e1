"""The cluster that this portal serves, as every page needs it."""

from collections.abc import Sequence
from datetime import UTC, date, datetime, time, timedelta
from typing import Any, NamedTuple
from uuid import UUID
from zoneinfo import ZoneInfo

from flask import g
from sqlalchemy import ColumnElement, Date, SQLColumnExpression, func, select

from portal.extensions import db
from portal.models import (
    FIGURE_YEARS,
    GRACE,
    LEDGER_YEARS,
    NOTE_YEARS,
    AidScheme,
    Cluster,
    MembershipTerms,
    MembershipTier,
)
from portal.platform.database import read_columns

COLUMNS = (
    Cluster.name.label("cluster_name"),
    Cluster.place,
    Cluster.language.label("cluster_language"),
    Cluster.zone,
    Cluster.sender_address,
    Cluster.logo_id,
    Cluster.demo,
    Cluster.factors_from,
    Cluster.factor_days,
    Cluster.asks_registers,
    func.coalesce(select(MembershipTerms.grace_days).scalar_subquery(), GRACE.days).label("grace"),
    select(func.coalesce(func.max(AidScheme.years), 0)).scalar_subquery().label("aid_years"),
    Cluster.note_years,
    Cluster.figure_years,
    Cluster.ledger_years,
)
PROFILE = select(*COLUMNS)  # built once, as every page asks for it


class ClusterProfile(NamedTuple):
    """What pages say of the cluster, in the order of `COLUMNS`. `demo` marks the invented one."""

    name: str
    place: str
    language: str
    zone: str
    sender_address: str
    logo_id: UUID | None
    demo: bool
    factors_from: datetime | None
    factor_days: int
    asks_registers: bool
    grace_days: int
    aid_years: int = 0
    note_years: int = NOTE_YEARS
    figure_years: int = FIGURE_YEARS
    ledger_years: int = LEDGER_YEARS

    def factor_by(self, since: datetime | None) -> datetime | None:
        """Return until when somebody has to have a second factor who has a role since then."""
        if since is None or self.factors_from is None:
            return None
        return max(since, self.factors_from) + timedelta(days=self.factor_days)


def profile() -> ClusterProfile | None:
    """Return the cluster, or nothing while the portal is empty. A request reads it once."""
    if "cluster" not in g:
        cache_profile(read_columns(PROFILE).first())
    cached: ClusterProfile | None = g.cluster
    return cached


def cache_profile(row: Sequence[Any] | None) -> None:
    """Keep the cluster for this request, from a row of `COLUMNS`."""
    stored = ClusterProfile(*row) if row else None
    g.cluster, g.zone = stored, stored.zone if stored else "Europe/Oslo"


def grace() -> timedelta:
    """Return how long after its last day a membership that was not renewed still counts."""
    cluster = profile()
    return timedelta(days=cluster.grace_days) if cluster else GRACE


def aid_years() -> int:
    """Return for how many years a grant of aid counts at most, on any legal basis."""
    cluster = profile()
    return cluster.aid_years if cluster else 0


def note_years() -> int:
    """Return for how many years notes of talks and of times with mentors are kept."""
    cluster = profile()
    return cluster.note_years if cluster else NOTE_YEARS


def figure_years() -> int:
    """Return for how many years the figures of companies are kept, also in reports."""
    cluster = profile()
    return cluster.figure_years if cluster else FIGURE_YEARS


def ledger_years() -> int:
    """Return for how many years a line stays in the ledger of aid."""
    cluster = profile()
    return cluster.ledger_years if cluster else LEDGER_YEARS


def zone() -> str:
    """Return the zone whose midnight begins the cluster's days."""
    cluster = profile()
    return cluster.zone if cluster else "Europe/Oslo"


def today(*, now: datetime) -> date:
    """Return the day it is where the cluster is."""
    return now.astimezone(ZoneInfo(zone())).date()


def end_of_day(moment: datetime) -> datetime:
    """Return the last moment of the day on which a moment lies where the cluster is."""
    return datetime.combine(today(now=moment), time.max, ZoneInfo(zone()))


def days_after(moment: datetime, days: int) -> datetime:
    """Return the same time on the cluster's clock so many days on, also across summer time."""
    return (moment.astimezone(ZoneInfo(zone())) + timedelta(days=days)).astimezone(UTC)


def day_of(moment: SQLColumnExpression[datetime | None]) -> ColumnElement[date]:
    """Return, for a statement, on which day a stored moment lies where the cluster is."""
    return func.date(func.timezone(zone(), moment), type_=Date)


def counting_days(*, now: datetime) -> tuple[date, date]:
    """Return the days that decide whose membership counts: today, and since when grace goes on."""
    day = today(now=now)
    return day, day - grace()


def tiers() -> Sequence[MembershipTier]:
    """Return the kinds of membership, in their order."""
    query = select(MembershipTier).order_by(MembershipTier.rank, MembershipTier.id)
    return db.session.scalars(query).all()


def forget_profile() -> None:
    """Read the cluster afresh: it was made or changed in this very request."""
    g.pop("cluster", None)
