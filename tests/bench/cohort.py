"""A cohort of 200 companies, with as many figures that they answered as the size says.

Asked each quarter, 800 are one year and 4,000 are five. Staff have read all but the latest.
"""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from flask import Flask
from sqlalchemy.orm import Session
from uuid_utils.compat import uuid7

from portal.core import clock
from portal.extensions import db
from portal.models import (
    Attendance,
    CohortSession,
    CohortState,
    ContactKind,
    ContactNote,
    FigureMoment,
    FigureRequest,
    FigureRequestState,
    FigureSource,
    FigureValue,
    Milestone,
    MilestoneState,
    Organisation,
    Participation,
    ParticipationState,
    requested_figure,
)
from tests import factories
from tests.bench.browsers import sign_in
from tests.bench.measurement import Page
from tests.bench.pages import ON_A_DESK, SIGNED_IN
from tests.bench.seeding import tune_for_load
from tests.bench.seeding.inserts import bulk_insert
from tests.bench.seeding.members import organisation
from tests.support.databases import refresh_statistics

COMPANIES, FIGURES, QUARTER = 200, 5, timedelta(days=91)


def pages(refs: Mapping[str, str]) -> list[Page]:
    """Return the page of the cohort, whole and narrowed, its figures, and its manager's desk."""
    path, cookie = f"/programmes/cohorts/{refs['cohort']}", refs["cookie"]
    return [
        Page(name="cohort", endpoint="programmes.cohort", path=path, cookie=cookie,
             times=SIGNED_IN),
        Page(name="cohort, the silent", endpoint="programmes.cohort", path=f"{path}?need=silent",
             cookie=cookie, times=SIGNED_IN),
        Page(name="portfolio", endpoint="programmes.cohort_figures", cookie=cookie,
             path=f"/programmes/manage/cohorts/{refs['cohort']}/figures", times=SIGNED_IN),
        Page(name="manager's desk", endpoint="site.desk", path="/desk", cookie=cookie,
             statements=ON_A_DESK, times=SIGNED_IN),
    ]  # fmt: skip


def seed(app: Flask, size: int) -> dict[str, str]:
    """Fill an empty database; return the address and the sign-in token that the pages need."""
    with app.app_context(), Session(db.engine) as session, factories.filling(session):
        factories.set_up()
        factories.Organisation(display_name="Aa mine", slug="mine")  # which the floor shows
        staff = factories.staff("programmes", email="staff@example.org")
        starts = (clock.now() - timedelta(days=200)).date()
        cohort = factories.Cohort(
            manager=staff, state=CohortState.RUNNING, capacity=COMPANIES, starts_on=starts
        )
        figures = [figure.id for figure in factories.Figure.create_batch(FIGURES)]
        refs = {"cohort": cohort.id, "staff": staff.id, "figures": figures}
        session.commit()
    with app.app_context(), db.engine.connect() as connection:
        tune_for_load(connection)
        with connection.begin():
            for table, rows in rows_by_table(refs, size).items():
                bulk_insert(connection, table, rows)
    refresh_statistics(app)
    [browser] = sign_in(app, [refs["staff"]])
    return {"cohort": str(refs["cohort"]), "cookie": browser.cookie}


def rows_by_table(refs: Mapping[str, Any], size: int) -> dict[Any, list[dict[str, Any]]]:
    """Return the rows of each table, in the order in which they are put in."""
    now = clock.now()
    base: dict[str, Any] = {"created_at": now - timedelta(days=200), "version": 1}
    day, staff = base["created_at"].date(), refs["staff"]
    firms = [(number, uuid7(), uuid7()) for number in range(COMPANIES)]
    met = {"id": uuid7(), "cohort_id": refs["cohort"], "title": "Start", "minutes": 60}
    return {
        Organisation.__table__: [organisation(n, firm, base) for n, firm, _place in firms],
        Participation.__table__: [
            base | {"id": place, "cohort_id": refs["cohort"], "organisation_id": firm,
                    "joined_on": day, "state": ParticipationState.ACTIVE}
            for _n, firm, place in firms
        ],
        Milestone.__table__: [
            base | {"id": uuid7(), "participation_id": place, "title": f"Goal {goal}",
                    "original_due_on": day, "due_on": day + timedelta(days=40 * goal),
                    "state": MilestoneState.MISSED if n % 9 == 0 else MilestoneState.PLANNED}
            for n, _firm, place in firms for goal in range(8)
        ],
        CohortSession.__table__: [
            base | met | {"starts_at": now - timedelta(days=60), "changed_at": now,
                          "attendance_at": now}
        ],
        Attendance.__table__: [
            base | {"id": uuid7(), "session_id": met["id"], "participation_id": place,
                    "came": n % 3 == 0}
            for n, _firm, place in firms
        ],
        ContactNote.__table__: [
            base | {"id": uuid7(), "organisation_id": firm, "kind": ContactKind.CALL, "text": "Ok.",
                    "held_on": (now - timedelta(days=n)).date(), "author_id": staff}
            for n, firm, _place in firms
        ],
    } | figure_rows(refs, firms, base, size)  # fmt: skip


def figure_rows(
    refs: Mapping[str, Any], firms: list[Any], base: dict[str, Any], size: int
) -> dict[Any, list[dict[str, Any]]]:
    """Return so many requests for figures, a quarter apart for each company, with their values."""
    now, day = clock.now(), base["created_at"].date()
    requests = [
        (uuid7(), firms[number % COMPANIES], QUARTER * (number // COMPANIES))
        for number in range(size)
    ]
    return {
        FigureRequest.__table__: [
            base | {"id": id, "organisation_id": firm, "participation_id": place,
                    "moment": FigureMoment.DURING, "as_of": day - ago, "due_on": day - ago,
                    "months": 3 * (size // COMPANIES - ago // QUARTER),
                    "answered_at": base["created_at"] - ago, "earlier_replies": [],
                    "state": FigureRequestState.ACCEPTED if ago else FigureRequestState.ANSWERED,
                    "accepted_at": now - ago if ago else None}
            for id, (_n, firm, place), ago in requests
        ],
        requested_figure: [
            {"request_id": id, "figure_id": figure}
            for id, _firm, _ago in requests for figure in refs["figures"]
        ],
        FigureValue.__table__: [
            base | {"id": uuid7(), "request_id": id, "figure_id": figure,
                    "hundredths": 300, "source": FigureSource.COMPANY}
            for id, _firm, _ago in requests for figure in refs["figures"]
        ],
    }  # fmt: skip
