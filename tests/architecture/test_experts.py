"""An expert's account, at every address that there is: the evidence, their own account, no more."""

from sqlalchemy import update

from portal.extensions import db
from portal.models import Assessment
from portal.platform.database import transaction
from tests.architecture.sample_data.people import visitor
from tests.architecture.visits import ROWS
from tests.factories.base import days
from tests.support.browser import status_of

#: What an expert opens beside what every stranger reads and the pages of their own account.
EVIDENCE = {"assessments.pack", "assessments.pack_question", "assessments.ask"}

#: What they do: of the assessment, and of their own account.
DEEDS = {
    "assessments.score", "assessments.ask", "members.sign_out", "members.confirm_address",
}  # fmt: skip


def test_everything_else_is_closed_to_experts(sample, no_throttle):
    sample.visitors["expert"] = visitor(sample.app, "expert")
    opened = set()
    for row in ROWS:
        path = sample.path_of(row)
        if row.method != "GET" or path.startswith("/account") or row.status("stranger") == 200:
            continue
        if status_of(sample.open("GET", path, kind="expert")) == 200:
            opened.add(row.endpoint)
    assert opened == EVIDENCE


def test_experts_do_nothing_but_score_and_ask(sample, no_throttle):
    sample.visitors["expert"] = visitor(sample.app, "expert")
    done = set()
    for row in ROWS:
        path = sample.path_of(row)
        if row.method != "POST" or path.startswith("/account") or row.status("stranger") < 400:
            continue
        if sample.post(path, sample.resolve(row.to.body), kind="expert").status_code < 400:
            done.add(row.endpoint)
        sample.restore()
    assert done == DEEDS


def test_once_the_visit_is_over_experts_open_and_do_nothing(sample, no_throttle):
    sample.visitors["expert"] = visitor(sample.app, "expert")
    over = update(Assessment).values(visit_starts_at=days(-3), visit_ends_at=days(-1))
    reached = set()
    for row in ROWS:
        path = sample.path_of(row)
        if path.startswith("/account") or row.status("stranger") < 400:
            continue
        with sample.app.app_context(), transaction():
            db.session.execute(over.filter_by(state="frozen"))
        if row.method == "GET":
            is_open = status_of(sample.open("GET", path, kind="expert")) == 200
        else:
            is_open = (
                sample.post(path, sample.resolve(row.to.body), kind="expert").status_code < 400
            )
        if is_open:
            reached.add(row.endpoint)
        sample.restore()
    # The welcome says that there is nothing to read.
    assert reached == {"assessments.welcome", "members.sign_out", "members.confirm_address"}
