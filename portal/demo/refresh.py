"""Moving the demo to today: every date by the same number of days, at the same clock time."""

import re
from collections.abc import Sequence
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from sqlalchemy import Connection, Date, RowMapping, Table, Update, bindparam, select, text, update

from portal.core.errors import Refused
from portal.core.slugs import slug
from portal.core.wording import N_, Sentence
from portal.demo import fairs
from portal.demo.calendar import shift_moment
from portal.demo.content import folder
from portal.demo.load import DAY
from portal.extensions import db
from portal.members.memberships.service.status_changes import LAST_DAY_COUNTER
from portal.models import (
    Base,
    BudgetLine,
    Cluster,
    CompanyAccounts,
    Counter,
    Event,
    ExchangeRate,
    Heartbeat,
    Job,
    LoginSession,
    OneTimeToken,
    Row,
    Strategy,
    StrategyReview,
    Throttle,
)
from portal.models.base import Moment
from portal.platform.database import transaction

#: Tables whose dates follow the real clock, and are not moved.
REAL_TIME_TABLES = {
    model.__tablename__
    for model in (
        CompanyAccounts, ExchangeRate, Heartbeat, Job, LoginSession, OneTimeToken, Throttle,
    )
}  # fmt: skip
#: Columns that may lie in the future; every other moment is of something that has happened.
FUTURE_COLUMNS = {
    "opens_at", "closes_at", "expires_at", "offer_expires_at", "promised_at", "answer_by", "due_at",
    "event.starts_at", "event.ends_at", "event.previous_starts_at", "cohort_session.starts_at",
    "mentor_session.starts_at", "body_meeting.starts_at", "interview_time.starts_at",
    "body_seat.ends_at", "reviews_due_at", "accounts_due_at", "group_due_at", "offers_end_at",
    "registration_opens_at", "registration_closes_at", "visit_starts_at", "visit_ends_at",
}  # fmt: skip
#: Columns that lie in the future where an article is scheduled for publication.
SCHEDULED = {"published_at", "updated_at"}
#: Finds the name of an append-only trigger in its statement.
TRIGGER = re.compile(r"CREATE TRIGGER (\w+)")
NO_DEMO = Sentence(N_("This is not the demo. Its dates are people's own, and nobody moves them."))


def refresh(*, now: datetime) -> None:
    """Move all dates of the demo so that its today is today. Raises Refused if it is no demo.

    Append-only triggers are dropped and made again in the same transaction.
    """
    with transaction():
        cluster = db.session.scalar(select(Cluster))
        day = db.session.get(Counter, DAY)
        if cluster is None or not cluster.demo or day is None:
            raise Refused(NO_DEMO)
        today = now.astimezone(ZoneInfo(cluster.zone)).date()
        days = today.toordinal() - day.value
        if days:
            zone, connection = cluster.zone, db.session.connection()
            day.value = today.toordinal()
            if announced_until := db.session.get(Counter, LAST_DAY_COUNTER):
                announced_until.value += days
            move_budget(days, zone=zone)
            move_strategy(days, zone=zone)
            db.session.flush()
            db.session.expire_all()
            for table in Base.metadata.sorted_tables:
                move_table(connection, table, days, zone=zone, now=now)
            reschedule_fairs(connection, today=today)


def move_budget(days: int, *, zone: str) -> None:
    """Move each line of a budget by as many years as the day on which it was planned moves."""
    for line in db.session.scalars(select(BudgetLine)):
        line.year += count_years(line, days, zone=zone)


def move_strategy(days: int, *, zone: str) -> None:
    """Move the years of each strategy as a budget's, and of all reviews as the last one's."""
    for strategy in db.session.scalars(select(Strategy)):
        years = count_years(strategy, days, zone=zone)
        strategy.first_year += years
        strategy.last_year += years
    reviews = db.session.scalars(select(StrategyReview).order_by(StrategyReview.year)).all()
    for review in reversed(reviews) if days > 0 else reviews:
        review.year += count_years(reviews[-1], days, zone=zone)
        db.session.flush()  # a year has one review at a time


def count_years(row: Row, days: int, *, zone: str) -> int:
    """Return by how many calendar years the day moves on which a row was made."""
    made_on = row.created_at.astimezone(ZoneInfo(zone)).date()
    return (made_on + timedelta(days=days)).year - made_on.year


def move_table(
    connection: Connection, table: Table, days: int, *, zone: str, now: datetime
) -> None:
    """Move the dates of one table."""
    date_columns = [c for c in table.columns if isinstance(c.type, Moment | Date)]
    if table.name in REAL_TIME_TABLES or not date_columns:
        return
    keys = list(table.primary_key.columns)
    rows = connection.execute(select(*keys, *date_columns)).mappings().all()
    names = [column.name for column in date_columns]
    # Later days first, when they move ahead: two periods of one membership never meet on a day.
    sorted_rows = sorted(
        rows, key=lambda row: latest_date([row[n] for n in names]), reverse=days > 0
    )
    values = []
    for row in sorted_rows:
        future = future_columns(table, row)
        old_keys = {f"old_{column.name}": row[column] for column in keys}
        new_dates = {
            name: shift_date(row[name], days, zone=zone, most=None if name in future else now)
            for name in names
        }
        values.append(old_keys | new_dates)
    if values:
        where = [column == bindparam(f"old_{column.name}") for column in keys]
        change = update(table).where(*where).values({name: bindparam(name) for name in names})
        rewrite_rows(connection, table, change, values=values)


def future_columns(table: Table, values: RowMapping) -> set[str]:
    """Return the columns of a row that may lie ahead."""
    edited_at = values.get("edited_at")
    deadlines = {name for name in values if {name, f"{table.name}.{name}"} & FUTURE_COLUMNS}
    publications = {
        name for name in SCHEDULED if edited_at and values.get(name) and values[name] > edited_at
    }
    return deadlines | publications


def reschedule_fairs(connection: Connection, *, today: date) -> None:
    """Put the fairs of the demo back into their month: the coming one, seen from this day."""
    for entry in (script["event"] for script in folder("events")):
        if "fair" in entry:
            coming = fairs.moments(entry["fair"], entry["zone"], today=today)
            theirs = (Event.slug == slug(entry["title_en"])) & (Event.show == entry["show"])
            connection.execute(update(Event).where(theirs).values(**coming))


def rewrite_rows(
    connection: Connection, table: Table, change: Update, *, values: Sequence[dict[str, object]]
) -> None:
    """Change rows, also of a table whose rows are never changed."""
    triggers = table.info.get("append_only")
    statements = triggers(table.name, dialect=connection.dialect.name) if triggers else ()
    for name in (trigger[1] for each in statements if (trigger := TRIGGER.match(each))):
        on = f" ON {table.name}" if connection.dialect.name == "postgresql" else ""
        connection.execute(text(f"DROP TRIGGER {name}{on}"))
    connection.execute(change, values)
    for statement in statements:
        connection.exec_driver_sql(statement)


def latest_date(row: Sequence[date | None]) -> str:
    """Return the last of a row's dates, to sort by."""
    return max((str(value) for value in row if value is not None), default="")


def shift_date(value: date | None, days: int, *, zone: str, most: datetime | None) -> date | None:
    """Return a date so many days later; what has happened never lies ahead."""
    if isinstance(value, datetime):
        new = shift_moment(value, days, zone)
        return min(new, most) if most and value <= most else new
    return value and date.fromordinal(value.toordinal() + days)
