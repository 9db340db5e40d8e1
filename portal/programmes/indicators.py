"""The label's indicator of activities: all that the cluster offered its members in a year."""

from sqlalchemy import ColumnElement, and_, exists, func, or_, select

from portal.core.wording import N_, Bilingual
from portal.extensions import db
from portal.models import (
    Attendance,
    Cohort,
    CohortSession,
    CohortState,
    Event,
    EventState,
    HelpRequest,
    HelpState,
    IndicatorUnit,
    MentorSession,
    SessionState,
)
from portal.platform.indicators import AsOf, Calculation, ListedRow, Reading, register

#: Earlier values and frozen evidence have these words in their lists, so they stay translated.
FORMER_WORDS = N_("Help that members asked for")


def was_held() -> ColumnElement[bool]:
    """Return what is true of a past session; in a cancelled cohort, only if somebody came."""
    came = exists().where(Attendance.session_id == CohortSession.id, Attendance.came)
    ran = Cohort.state != CohortState.CANCELLED
    return and_(CohortSession.cancelled_at.is_(None), or_(CohortSession.cohort.has(ran), came))


def activities(at: AsOf) -> Reading:
    """Count events, sessions of programmes, hours with mentors, and help that was delivered."""
    since = at.earlier.now
    events = db.session.scalars(
        select(Event)
        .where(Event.state == EventState.PUBLISHED, Event.ends_at > since, Event.ends_at <= at.now)
        .order_by(Event.ends_at.desc(), Event.id)
    ).all()
    counts = {
        N_("Sessions of programmes"): select(func.count(CohortSession.id)).where(
            was_held(),
            CohortSession.starts_at > since,
            CohortSession.starts_at <= at.now,
        ),
        N_("Sessions with mentors"): select(func.count(MentorSession.id)).where(
            MentorSession.state == SessionState.HELD,
            MentorSession.starts_at > since,
            MentorSession.starts_at <= at.now,
        ),
        N_("Help that companies asked for"): select(func.count(HelpRequest.id)).where(
            HelpRequest.state == HelpState.DELIVERED,
            HelpRequest.delivered_on > at.year_ago,
            HelpRequest.delivered_on <= at.today,
        ),
    }
    others = {about: db.session.scalar(count) or 0 for about, count in counts.items()}
    total = len(events) + sum(others.values())
    return Reading(
        value=total * 100,
        numbers={"events": len(events), "others": sum(others.values())},
        counted=[
            *(ListedRow(name="", about=about, number=many) for about, many in others.items()),
            *(ListedRow(name=Bilingual.of(row, "title"), on=at.day(row.ends_at)) for row in events),
        ],
    )


CALCULATIONS = (
    Calculation(
        key="activities",
        label=N_("What the cluster offered its members"),
        unit=IndicatorUnit.NUMBER,
        formula=N_("Events in 12 months: %(events)s. Sessions of programmes or with mentors, and"
                   " other help: %(others)s."),
        todo=N_("Enter events here beforehand, also small ones, and note what was delivered."),
        endpoint="events.index",
        work_out=activities,
        details=N_("Day"),
    ),
)  # fmt: skip


def init_app() -> None:
    """Register the calculations for the label's indicators."""
    register(*CALCULATIONS)
