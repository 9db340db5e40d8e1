"""Every page and every form once more, so that each statement is read by PostgreSQL as well.

On SQLite, `test_pages` and `test_actions` open and send them.
"""

import pytest

from tests.architecture.sample_portal import SamplePortal
from tests.architecture.visits import ROWS, who_may
from tests.support.browser import status_of

ROOMS = sorted({row.endpoint.partition(".")[0] for row in ROWS})

pytestmark = [pytest.mark.on_postgresql, pytest.mark.usefixtures("no_throttle")]


@pytest.mark.parametrize("room", ROOMS)
def test_whatever_is_opened_or_sent_works_there_too(sample: SamplePortal, room: str) -> None:
    wrong = {}
    for row in ROWS:
        if row.endpoint.partition(".")[0] == room:
            kind, path = who_may(row), sample.path_of(row)
            if row.method == "GET":
                response = sample.open("GET", path, kind=kind)
            else:
                response = sample.post(path, sample.resolve(row.to.body), kind=kind)
                sample.restore()
            if status_of(response) != row.status(kind):
                wrong[str(row)] = response.status
    assert wrong == {}
