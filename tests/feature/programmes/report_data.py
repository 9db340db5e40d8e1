"""A year to report on, and a report that the worker has made."""

from datetime import UTC, date, datetime

from sqlalchemy import select

from portal.models import (
    AidKind,
    ApplicationState,
    FunderReport,
    MilestoneState,
    ParticipationState,
    SessionState,
)
from portal.programmes import jobs

YEAR = {"from_on": "2025-01-01", "to_on": "2025-12-31"}


def at(month, day=1):
    return datetime(2025, month, day, 12, tzinfo=UTC)


def make_year(make, programme):
    """A year of four companies, of which one left early."""
    cohort = make.Cohort(
        programme=programme, name_en="Spring", created_at=at(1),
        starts_on=date(2025, 2, 1), ends_on=date(2025, 12, 1),
    )  # fmt: skip
    scheme = make.AidScheme()
    mentor = make.Mentor()
    call = make.Call(closed=True, cohort=cohort)
    places = []
    for number, name in enumerate(("Ask", "Bjork", "Cedar", "Dun")):
        left = number == 3
        place = make.Participation(
            cohort=cohort, organisation=make.Organisation(display_name=name),
            joined_on=date(2025, 2, 1), left_on=date(2025, 6, 1) if left else None,
            state=ParticipationState.LEFT_EARLY if left else ParticipationState.ACTIVE,
        )  # fmt: skip
        make.Application(
            call=call, organisation=place.organisation, sent=True, submitted_at=at(1, 10),
            state=ApplicationState.ACCEPTED, reference=f"APP-{number}",
        )  # fmt: skip
        entry = make.AidEntry(
            organisation=place.organisation, scheme=scheme, kind=AidKind.GRANTED, cents=3_000_00,
            granted_on=date(2025, 2, 1), about_type="participation", about_id=place.id,
        )  # fmt: skip
        make.Milestone(participation=place, due_on=date(2025, 5, 1), state=MilestoneState.ACHIEVED,
                       assessed_at=at(5), evidence="Sold.")  # fmt: skip
        make.MentorSession(
            mentor=mentor, participation=place, state=SessionState.HELD, minutes=90,
            starts_at=at(3, number + 1),
            mentor_confirmed_at=at(4), company_confirmed_at=at(4) if number else None,
        )  # fmt: skip
        places.append((place, entry))
    place, entry = places[-1]
    make.AidEntry(
        organisation=place.organisation, scheme=scheme, kind=AidKind.REVERSED, cents=-2_000_00,
        granted_on=date(2025, 2, 1), reverses_id=entry.id, about_type="participation",
        about_id=place.id,
    )  # fmt: skip
    return places


def made(app, browser, session, programme, **period):
    """Ask for a report, let the worker make it, and return it."""
    browser.fill("programmes.funder_reports", YEAR | period, id=programme.id)
    report = session.scalars(select(FunderReport).order_by(FunderReport.id.desc())).first()
    assert "0 of" in browser.get("programmes.funder_report", id=report.id).text
    with app.app_context():
        jobs.make_report(str(report.id))
    session.expire_all()
    session.rollback()
    return report
