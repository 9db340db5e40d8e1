"""Twenty years of boards, strategy and consultations open within what a page may ask."""

from contextlib import closing
from sqlite3 import connect

from portal.platform import sqlite
from tests.bench import governance
from tests.support.statements import recorded_statements

#: SQLite's own steps, in thousands, which no machine changes. To go through all answers once takes
#: some tens of them, and to do so for each aim thousands.
MOST_STEPS = 100


def test_no_page_of_twenty_years_asks_much_or_goes_through_all_voices(app, database):
    client = app.test_client(use_cookies=False)
    for page in governance.pages(governance.seed(app, 1000)):
        with recorded_statements() as statements:
            answer = client.get(page.path, headers={"Cookie": f"portal={page.cookie}"})
        assert answer.status_code == 200, page.name
        assert len(statements) <= page.statements, page.name
        if database.file:
            plans, steps = replayed(database.file, statements)
            assert "SCAN consultation_response" not in plans, page.name
            assert steps <= MOST_STEPS, page.name


def replayed(file, statements):
    """Return how SQLite finds the rows of statements, and in how many thousand steps."""
    plans, thousands = [], []
    with closing(connect(file)) as connection:
        sqlite.connect(connection, None)
        connection.set_progress_handler(lambda: thousands.append(1), 1000)
        for each in statements:
            if each.startswith(("SELECT", "WITH")):
                connection.execute(str(each), each.parameters).fetchall()
                plans += connection.execute(f"EXPLAIN QUERY PLAN {each}", each.parameters)
    return str(plans), len(thousands)
