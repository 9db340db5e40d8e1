"""One call with a great many applications in three stages, each read by two of 60 reviewers."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import timedelta
from typing import Any
from uuid import UUID

from flask import Flask
from sqlalchemy import Connection
from sqlalchemy.orm import Session
from uuid_utils.compat import uuid7

from portal.core import clock
from portal.extensions import db
from portal.models import (
    Application,
    ApplicationRevision,
    ApplicationState,
    Organisation,
    Review,
    ReviewState,
    StageResult,
)
from tests import factories
from tests.bench.browsers import sign_in
from tests.bench.measurement import Page
from tests.bench.pages import SIGNED_IN
from tests.bench.seeding import tune_for_load
from tests.bench.seeding.inserts import bulk_insert
from tests.bench.seeding.members import application, organisation
from tests.support.databases import refresh_statistics

#: So many applications lack a review in the first stage: what a plan shares out.
UNREAD = 500


def pages(refs: Mapping[str, str]) -> list[Page]:
    """Return the pages on which staff follow the assessment, and a reviewer's desk."""
    staff = {"cookie": refs["staff_cookie"], "times": SIGNED_IN}
    stage = f"/programmes/manage/stages/{refs['stage']}"
    named = f"/programmes/manage/calls/{refs['call']}/applications?q=company+0005"
    return [
        Page(name="applications, a name", endpoint="programmes.call_applications", path=named,
             **staff),
        Page(name="ranked list", endpoint="programmes.stage", path=stage, **staff),
        Page(name="ranked list, a line", endpoint="programmes.stage", path=f"{stage}?places=20",
             **staff),
        Page(name="plan for 60", endpoint="programmes.share_out", path=f"{stage}/share", **staff),
        Page(name="reviewer", endpoint="programmes.reviews", path="/programmes/reviews",
             cookie=refs["reader_cookie"], times=SIGNED_IN),
    ]  # fmt: skip


def seed(app: Flask, size: int) -> dict[str, str]:
    """Fill an empty database; return the addresses and sign-in tokens that the pages need."""
    with app.app_context(), Session(db.engine) as session, factories.filling(session):
        refs, stages, readers = seed_base(session)
        session.commit()
    with app.app_context(), db.engine.connect() as connection:
        connection.execution_options(patient=True)
        tune_for_load(connection)
        with connection.begin():
            insert_applications(connection, range(size), refs, stages=stages, readers=readers)
    refresh_statistics(app)
    who = [UUID(refs[name]) for name in ("staff", "reader")]
    staff, reader = sign_in(app, who)
    return refs | {"staff_cookie": staff.cookie, "reader_cookie": reader.cookie}


def seed_base(session: Session) -> tuple[dict[str, str], list[UUID], list[UUID]]:
    """Make the call with its stages and reviewers."""
    factories.set_up()
    factories.Organisation(display_name="Aa mine", slug="mine")  # which the floor shows
    call = factories.Call(closed=True)
    form = factories.questions(call, "short")
    stages = [factories.CallStage(call=call, position=place) for place in (1, 2, 3)]
    readers = [factories.Reviewer(stage=stages[0], capacity=500) for _number in range(60)]
    staff = factories.staff("programmes", email="staff@example.org")
    refs = {
        "call": str(call.id), "form": str(form.id), "stage": str(stages[0].id),
        "staff": str(staff.id), "reader": str(readers[0].person_id),
    }  # fmt: skip
    return refs, [stage.id for stage in stages], [reader.id for reader in readers]


def insert_applications(
    connection: Connection,
    numbers: range,
    refs: Mapping[str, str],
    *,
    stages: Sequence[UUID],
    readers: Sequence[UUID],
) -> None:
    """Put in the applications, a third in each stage, with what was sent and two reviews."""
    now = clock.now()
    base: dict[str, Any] = {"created_at": now - timedelta(days=9), "version": 1}
    firms = [(number, uuid7()) for number in numbers]
    bulk_insert(connection, Organisation.__table__, (organisation(n, id, base) for n, id in firms))
    rows = [
        application(n, id, base, call_id=UUID(refs["call"]))
        | {"state": ApplicationState.IN_REVIEW, "stage_id": stages[n % 3]}
        for n, id in firms
    ]
    bulk_insert(connection, Application.__table__, rows)
    sent = [(number, row["id"], uuid7()) for number, row in enumerate(rows)]
    bulk_insert(connection, ApplicationRevision.__table__, (
        base | {"id": revision, "application_id": id, "number": 1, "answers": {"short": "Ours."},
                "form_version_id": UUID(refs["form"]), "checksum": "0" * 64,
                "submitted_by_id": UUID(refs["staff"]), "submitted_at": now}
        for _number, id, revision in sent
    ))  # fmt: skip
    bulk_insert(connection, StageResult.__table__, (
        base | {"id": uuid7(), "application_id": id, "stage_id": stages[0], "reviews": 2,
                "score": float(number % 101), "mean": float(number % 101), "spread": 0.0}
        for number, id, _revision in sent
    ))  # fmt: skip
    bulk_insert(connection, Review.__table__, reviews(sent, stages[0], readers, base=base))


def reviews(
    sent: Sequence[tuple[int, UUID, UUID]],
    stage_id: UUID,
    readers: Sequence[UUID],
    *,
    base: Mapping[str, Any],
) -> Iterator[dict[str, Any]]:
    """Yield two reviews of each application, but for some that nobody reads yet."""
    unread = {id for number, id, _revision in sent[: 3 * UNREAD] if number % 3 == 0}
    for number, id, revision in sent:
        for reader in (
            (readers[number % 60], readers[(number + 7) % 60]) if id not in unread else ()
        ):
            yield {
                **base, "id": uuid7(), "application_id": id, "stage_id": stage_id,
                "reviewer_id": reader, "revision_id": revision, "state": ReviewState.SUBMITTED,
                "submitted_at": base["created_at"], "score": float(number % 101),
            }  # fmt: skip
