"""Two people at once on PostgreSQL: the second begins while the first has not committed yet.

On SQLite only one writes at a time.
"""

import re
from concurrent.futures import Future, ThreadPoolExecutor, wait

import pytest
from sqlalchemy import event, text

from portal.extensions import db
from tests.architecture.matrix import Row
from tests.architecture.sample_portal import SamplePortal
from tests.architecture.visits import ROWS, who_may

WAITING = text("SELECT count(*) FROM pg_locks WHERE NOT granted")
ACTIONS = {
    str(row).removeprefix("POST "): row
    for row in ROWS
    if row.method == "POST" and row.status(who_may(row)) < 400
}
REMOVALS = [name for name in ACTIONS if re.search(r"\.(remove|discard)|make_report_again", name)]
#: Of each pair only one can be done.
RIVALS = [
    ("aid.add_link", "aid.add_link"),
    ("events.remove_quota", "events.raise_quota"),
    ("governance.remove_aim", "governance.adopt_strategy"),
    ("governance.remove_consultation_question", "governance.publish_consultation"),
    ("mentors.end_mentoring", "mentors.plan_session"),
    ("programmes.cancel_call", "programmes.begin"),
    ("programmes.finish_participation", "programmes.move_milestone (reopen)"),
    ("members.remove_address", "members.primary_address"),
    ("programmes.remove_start_requirement", "programmes.raise_start_requirement"),
    ("programmes.section", "programmes.send"),
    ("programmes.send", "programmes.answer"),
]

pytestmark = [pytest.mark.on_postgresql, pytest.mark.usefixtures("no_throttle")]


@pytest.fixture(autouse=True)
def _needs_postgresql(dialect: str) -> None:
    if dialect == "sqlite":
        pytest.skip("On SQLite only one writes at a time")


def send(sample: SamplePortal, row: Row) -> int:
    """Send a form as somebody who may, and return the status."""
    body = sample.resolve(row.to.body)
    return sample.post(sample.path_of(row), body, kind=who_may(row)).status_code


def overlap(sample: SamplePortal, first: Row, second: Row) -> list[int]:
    """Hold the commit of one action until another is done, or waits for a lock."""
    others: list[Future[int]] = []

    def start_second(session) -> None:
        if not others:
            session.flush()
            others.append(pool.submit(send, sample, second))
            while wait(others, timeout=0.01).not_done and not session.scalar(WAITING):
                pass

    event.listen(db.session, "before_commit", start_second)
    try:
        with ThreadPoolExecutor(1) as pool:
            return [send(sample, first), others[0].result()]
    finally:
        event.remove(db.session, "before_commit", start_second)
        sample.restore()


def test_what_two_remove_at_once_is_no_failure_for_the_second(sample: SamplePortal) -> None:
    assert len(REMOVALS) > 30
    statuses = {name: overlap(sample, ACTIONS[name], ACTIONS[name]) for name in REMOVALS}
    assert {name: pair for name, pair in statuses.items() if pair[0] >= 400 or pair[1] >= 500} == {}


@pytest.mark.parametrize(("first", "second"), RIVALS)
def test_the_second_of_two_rivals_is_refused(sample: SamplePortal, first: str, second: str) -> None:
    done, refused = overlap(sample, ACTIONS[first], ACTIONS[second])
    assert done < 400 <= refused < 500
