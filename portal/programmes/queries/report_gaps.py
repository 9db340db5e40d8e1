"""What the records lack of a programme's time, so that a report can say so."""

from sqlalchemy import select

from portal.aid.queries.accounts import has_no_aid
from portal.extensions import db
from portal.models import Cohort, Participation, Programme
from portal.platform import cluster
from portal.programmes.queries.report_sections import ReportPeriod, cohort_places


def count_places_without_aid(programme: Programme, period: ReportPeriod) -> int:
    """Count the places that began in a time, and of which nobody entered their worth.

    The aid of an earlier place belongs to the report of its own time.
    """
    statement = select(Participation.id).join(Participation.cohort)
    unknown = db.session.scalars(statement.where(Cohort.programme_id == programme.id, has_no_aid()))
    began = {row.id for row in cohort_places(programme, period) if row.joined_on >= period.from_on}
    return len(began.intersection(unknown))


def has_unrecorded_days(programme: Programme, period: ReportPeriod) -> bool:
    """Tell whether a cohort ran in a time before it was entered here."""
    entered_on = cluster.day_of(Cohort.created_at)
    statement = select(Cohort.id).where(
        Cohort.id.in_({row.cohort_id for row in cohort_places(programme, period)}),
        Cohort.starts_on < entered_on,
        entered_on > period.from_on,
    )
    return db.session.scalar(statement.limit(1)) is not None


def has_uncompleted_cohort(programme: Programme, period: ReportPeriod) -> bool:
    """Tell whether a cohort was over in a time, and some of its companies have no last day yet."""
    statement = select(Cohort.id).where(
        Cohort.id.in_(
            {row.cohort_id for row in cohort_places(programme, period) if not row.left_on}
        ),
        Cohort.ends_on <= period.to_on,
        Cohort.ends_on < period.today,
    )
    return db.session.scalar(statement.limit(1)) is not None
