"""Twenty years of the label: values of every day, an assessment every other year, and members."""

from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from flask import Flask
from sqlalchemy import Connection, select
from sqlalchemy.orm import Session
from uuid_utils.compat import uuid7

from portal.core import clock
from portal.excellence.assessments.service import packs
from portal.excellence.indicators.service import readings
from portal.excellence.indicators.service.first_set import write_first_set
from portal.extensions import db
from portal.models import (
    Assessment,
    AssessmentPack,
    AssessmentState,
    ContactKind,
    ContactNote,
    IndicatorReading,
    IndicatorSet,
    OfficePost,
    OfficeTraining,
    Organisation,
    Person,
)
from portal.platform.database import transaction
from portal.platform.indicators import CALCULATIONS, Reading
from tests import factories
from tests.bench.browsers import sign_in
from tests.bench.measurement import Page
from tests.bench.pages import ON_A_DESK, SIGNED_IN
from tests.bench.seeding import tune_for_load
from tests.bench.seeding.inserts import bulk_insert
from tests.bench.seeding.members import insert_memberships, organisation
from tests.support.databases import refresh_statistics

YEARS = 20
#: The question about talks with members: half of them count, and the other half is missing.
TALKS = 12


def pages(refs: Mapping[str, str]) -> list[Page]:
    """Return what the office opens, and what an expert does."""
    of = {"cookie": refs["cookie"], "times": SIGNED_IN}
    expert = of | {"cookie": refs["expert_cookie"]}
    ready, frozen, won = (f"/label/assessments/{refs[key]}" for key in ("ready", "frozen", "won"))
    return [
        Page(name="label", endpoint="label.index", path="/label/", **of),
        Page(name="indicator", endpoint="label.indicator",
             path=f"/label/indicators/{refs['indicator']}", **of),
        Page(name="the office", endpoint="label.team", path="/label/team", **of),
        Page(name="platforms", endpoint="label.platforms", path="/label/platforms", **of),
        Page(name="sets", endpoint="label.sets", path="/label/sets", **of),
        Page(name="assessments", endpoint="assessments.index", path="/label/assessments/", **of),
        Page(name="getting ready", endpoint="assessments.assessment", path=ready, **of),
        Page(name="question", endpoint="assessments.question", path=f"{ready}/questions/{TALKS}",
             **of),
        Page(name="freeze", endpoint="assessments.freeze", path=f"{ready}/freeze", **of),
        Page(name="result", endpoint="assessments.result", path=f"{won}/result", **of),
        Page(name="evidence", endpoint="assessments.pack", path=f"{frozen}/evidence", **expert),
        Page(name="evidence, question", endpoint="assessments.pack_question",
             path=f"{frozen}/evidence/{TALKS}", **expert),
        Page(name="desk, office", endpoint="site.desk", path="/desk", statements=ON_A_DESK, **of),
    ]  # fmt: skip


def seed(app: Flask, size: int) -> dict[str, str]:
    """Fill an empty database; return the addresses and the sign-in tokens that the pages need."""
    now = clock.now()
    with app.app_context(), transaction():
        write_first_set(now=now)
    with app.app_context(), Session(db.engine) as session, factories.filling(session):
        refs = seed_base(session)
        session.commit()
    with app.app_context(), db.engine.connect() as connection:
        tune_for_load(connection)
        with connection.begin():
            insert_members(connection, size, refs, now=now)
            insert_readings(connection, now=now)
    refresh_statistics(app)
    with app.app_context(), transaction():
        readings.save_reading(*readings.work_out(now=now))
        db.session.flush()
        for key in ("frozen", "won"):
            assessment = db.session.get_one(Assessment, refs[key])
            content = packs.content_of(assessment, now=now)
            db.session.add(AssessmentPack(assessment=assessment, content=content))
    staff, expert = sign_in(app, [refs["staff"], refs["expert"]])
    cookies = {"cookie": staff.cookie, "expert_cookie": expert.cookie}
    return {key: str(id) for key, id in refs.items()} | cookies


def seed_base(session: Session) -> dict[str, UUID]:
    """Make the office and its assessments; one is frozen and one is not, to open pages of both."""
    factories.set_up()
    factories.Organisation(display_name="Aa mine", slug="mine")  # which the floor shows
    staff = factories.staff("membership", email="staff@example.org")
    employ(session)
    label_set = session.scalars(select(IndicatorSet)).one()
    earlier = [make_passed(label_set, staff, years_ago=years) for years in range(YEARS, 0, -2)]
    frozen = factories.FrozenAssessment(indicator_set=label_set)
    visit = {"visit_starts_at": factories.days(17), "visit_ends_at": factories.days(19)}
    ready = factories.Assessment(indicator_set=label_set, **visit)
    experts = [factories.AssessmentExpert(assessment=frozen) for _number in range(2)]
    for indicator in label_set.indicators:
        for assessment in (frozen, ready):
            factories.AssessmentScore(assessment=assessment, indicator=indicator)
            factories.AssessmentDocument(assessment=assessment, indicator=indicator)
        for expert in experts:
            factories.ExpertScore(expert=expert, indicator=indicator)
    for indicator in label_set.indicators[TALKS - 5 : TALKS]:
        factories.ExpertQuestion(expert=experts[0], indicator=indicator)
        factories.AssessmentTask(assessment=ready, indicator=indicator, owner=staff)
    return {
        "staff": staff.id, "expert": experts[0].person_id, "tier": factories.MembershipTier().id,
        "ready": ready.id, "frozen": frozen.id, "won": earlier[-1].id,
        "indicator": label_set.indicators[TALKS - 1].id,
    }  # fmt: skip


def employ(session: Session) -> None:
    """Let somebody begin in the office each year, stay for five, and take a course in each."""
    for began in range(1, YEARS + 1):
        days = [factories.days(365 * (year - began)).date() for year in range(6)]
        post = OfficePost(
            person_id=factories.Person().id, title="Adviser", percent=100, from_on=days[0],
            to_on=days[-1] if began >= 5 else None,
        )  # fmt: skip
        post.trainings = [
            OfficeTraining(title="Course", held_on=day, half_days=4)
            for day in days[: min(began + 1, 5)]
        ]
        session.add(post)


def make_passed(label_set: IndicatorSet, staff: Person, *, years_ago: int) -> Assessment:
    """Make an assessment that was passed, with what its report recommended."""
    visit = factories.days(-365 * years_ago)
    assessment = factories.FrozenAssessment(
        indicator_set=label_set, state=AssessmentState.PASSED, points=124,
        created_at=visit - timedelta(days=90), frozen_at=visit - timedelta(days=17),
        visit_starts_at=visit, visit_ends_at=visit + timedelta(days=2), certificate_name="Gold",
        certificate_from=visit.date(), certificate_to=visit.date() + timedelta(days=800),
    )  # fmt: skip
    for indicator in label_set.indicators:
        factories.AssessmentScore(assessment=assessment, indicator=indicator, final_points=4)
    for _number in range(3):
        done_at = visit + timedelta(days=200)
        factories.AssessmentTask(
            assessment=assessment, owner=staff, recommended=True, done_at=done_at
        )
    return assessment


def insert_members(
    connection: Connection, size: int, refs: Mapping[str, UUID], *, now: datetime
) -> None:
    """Make as many members; the office talked with every other one."""
    base: dict[str, Any] = {"created_at": now, "version": 1}
    firms = [(number, uuid7()) for number in range(size)]
    bulk_insert(connection, Organisation.__table__, (organisation(n, id, base) for n, id in firms))
    insert_memberships(connection, firms, base, refs["tier"])
    bulk_insert(connection, ContactNote.__table__, (
        base | {"id": uuid7(), "organisation_id": id, "author_id": refs["staff"],
                "kind": ContactKind.CALL, "held_on": (now - timedelta(days=number % 300)).date(),
                "text": "They look for a first customer abroad."}
        for number, id in firms[::2]
    ))  # fmt: skip


def insert_readings(connection: Connection, *, now: datetime) -> None:
    """Let every value have changed on every day; no page reads the lists of earlier days."""
    listed = readings.as_json(Reading(value=None))
    moments = [now - timedelta(days=days) for days in range(365 * YEARS, 1, -1)]
    bulk_insert(connection, IndicatorReading.__table__, (
        {"id": uuid7(), "created_at": at, "version": 1, "calculation": key, "as_of": at.date(),
         "value": number, "listed": listed, "calculated_at": at}
        for number, at in enumerate(moments) for key in CALCULATIONS
    ))  # fmt: skip
