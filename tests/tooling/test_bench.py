"""What `make bench` measures: every page opens, on rows that look as the portal's own do."""

import pytest
from sqlalchemy import select
from sqlalchemy.orm import Session

from portal.extensions import db
from portal.models import SearchDocument
from portal.search.index import rebuild
from tests.bench import aid, cohort
from tests.bench.pages import pages
from tests.bench.seeding import seed
from tests.support.statements import recorded_statements


@pytest.fixture
def known(app):
    return seed(app, 70)


def test_every_page_opens_and_is_full(app, known):
    client = app.test_client(use_cookies=False)
    for page in pages(known):
        headers = {"Cookie": f"portal={page.cookie}"} if page.cookie else {}
        answer = client.get(page.path, headers=headers)
        assert answer.status_code == 200, page.name
        wanted = {"events": "Meeting 1", "news list": "Story 000000", "search, two words": "Story",
                  "members, two filters": "Company 000008", "delegates": "Delegate 000000",
                  "news article": "Aa mine", "event": "The great fair",
                  "delegates, a filter": "Delegate 000036"}  # fmt: skip
        assert wanted.get(page.name, "") in answer.text, page.name


def test_a_cohort_of_200_with_five_years_of_figures_opens_within_the_statements_allowed(app):
    client, shown = app.test_client(use_cookies=False), {}
    for page in cohort.pages(cohort.seed(app, 4000)):
        with recorded_statements() as statements:
            answer = client.get(page.path, headers={"Cookie": f"portal={page.cookie}"})
        assert answer.status_code == 200, page.name
        assert len(statements) <= page.statements, page.name
        shown[page.name] = answer.text
    assert shown["cohort"].count("/talks/new") == 200
    assert "200 of 200 companies: 600 → 600<" in shown["portfolio"]
    assert "<h2>60 months after the start</h2>" in shown["portfolio"]
    assert "150 more stand in the file." in shown["portfolio"]


def test_200_companies_with_ten_years_of_lines_open_within_the_statements_allowed(app):
    client = app.test_client(use_cookies=False)
    for page in aid.pages(aid.seed(app, 8000)):
        with recorded_statements() as statements:
            answer = client.get(page.path, headers={"Cookie": f"portal={page.cookie}"})
        assert answer.status_code == 200, page.name
        assert len(statements) <= page.statements, page.name


def index(app):
    with app.app_context(), Session(db.engine) as session:
        columns = [c for c in SearchDocument.__table__.columns if c.name != "number"]
        return sorted(map(str, session.execute(select(*columns))))


def test_the_index_that_was_poured_in_is_the_one_that_the_portal_makes(app, known):
    poured = index(app)
    with app.app_context():
        rebuild()
    assert index(app) == poured
