"""A long list: what is read of it once, and how one sees how far it is."""

import pytest

from portal.core import clock
from portal.members.imports.apply import BATCH, write_batch
from portal.platform.database import transaction
from tests.feature.members.import_steps import HEADINGS, checked, csv
from tests.support.statements import recorded_statements

ROWS = 1000


@pytest.fixture(scope="session")
def server():
    """No server: how long a list may be is the same on every database, so it is tried on one."""


def test_a_thousand_rows_are_shown_before_anything_is_written_and_then_one_sees_how_far_it_is(
    app, browser, session, work, make
):
    lines = [
        [f"Firma {n}", "", "Ålesund", f"Person {n}", f"p{n}@firma{n}.example", "Administrator"]
        for n in range(ROWS)
    ]
    browser.sign_in(make.staff("membership"))
    with recorded_statements() as statements:
        row = checked(browser, session, work, csv(HEADINGS, *lines))
    assert len(statements) < ROWS + 200  # each row is written once, and read with all others
    assert (row.state, row.total, row.tallies) == ("ready", ROWS, {"new": ROWS})
    page = browser.get("members.member_import", id=row.id)
    assert "Write 1000 rows" in page.text.replace(",", "")
    assert page.text.count("Firma ") >= 25

    browser.press("members.member_import", "Write 1000 rows", id=row.id)
    for _batch in range(3):
        with app.app_context(), transaction():
            assert write_batch(row.id, now=clock.now())
    page = browser.get("members.member_import", id=row.id)
    assert f"{3 * BATCH} of 1,000 rows" in page.h2.text
    assert page.select(f"progress[max='1000'][value='{3 * BATCH}']")
