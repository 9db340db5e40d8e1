"""Every page: who gets it, whether it is fit to be shown, and what it asks of the database."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.parse import urlencode

import pytest
from flask import Flask, request, request_finished

from portal.core import clock
from tests.architecture import query_limits
from tests.architecture.bulk_data import add_rows
from tests.architecture.forms import NASTY, is_explained
from tests.architecture.matrix import Row
from tests.architecture.pseudo_locale import (
    PSEUDO,
    pseudo_locale,
    texts_to_read,
    untranslatable_texts,
)
from tests.architecture.sample_portal import SamplePortal
from tests.architecture.visits import readers, row_params, visitors, who_may
from tests.support.browser import status_of
from tests.support.databases import Database, temporary_database
from tests.support.page_checks import check_page
from tests.support.statements import Statement, recorded_statements

FEW, MANY = 10, 1000
#: What pages read from their addresses.
ASKED = ("mark", "q", "begins", "show", "to", "state", "sort", "kind", "number", "country", "next",
         "language", "like")  # fmt: skip


@pytest.fixture(scope="module", autouse=True)
def clock_stands_still() -> Iterator[None]:
    """No page writes down that somebody was here while its statements are counted."""
    moment = clock.now()
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(clock, "now", lambda: moment)
        yield


@contextmanager
def filled(folder: Path, size: int) -> Iterator[SamplePortal]:
    """Lend a portal with so many of everything, which speaks the pseudo-locale as well."""
    with pseudo_locale(folder / "catalogue"), temporary_database(None, folder) as url:
        database = Database(url, folder)
        sample = SamplePortal(database)
        add_rows(database.app, sample.known, size)
        yield sample
        database.close()


@pytest.fixture(scope="module")
def few(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SamplePortal]:
    with filled(tmp_path_factory.mktemp("few"), FEW) as sample:
        sample.save_baseline()
        yield sample


@pytest.fixture(scope="module")
def many(tmp_path_factory: pytest.TempPathFactory) -> Iterator[SamplePortal]:
    with filled(tmp_path_factory.mktemp("many"), MANY) as sample:
        yield sample


@pytest.fixture(scope="module")
def refusals() -> set[str]:
    """The pages that refuse somebody and were read before: most of them say the same."""
    return set()


@pytest.mark.parametrize("row", row_params(method="GET"))
def test_a_page(few: SamplePortal, many: SamplePortal, refusals: set[str], row: Row) -> None:
    path, close = few.path_of(row), readers(row)
    with noted_questions(few.app) as questions:
        for kind in visitors(row):
            if kind not in close:
                response = few.open("GET", path, kind=kind, language=PSEUDO)
                assert status_of(response) == row.status(kind), kind
                if response.status_code >= 400 and response.mimetype == "text/html":
                    speaks_our_words(response.text, path, refusals)
        for kind in close:
            asked = is_fit_to_be_shown(few, path, kind=kind)
            keeps_to_its_statements(few, many, row, asked, kind=kind)
    if questions:
        takes_any_question(few, row)
    assert few.changed_rows() == {}
    few.restore()  # so that the next page need not be compared because of this one


@contextmanager
def noted_questions(app: Flask) -> Iterator[set[str]]:
    """Note the addresses whose questions were read meanwhile."""
    questions: set[str] = set()

    def note(_app: Flask, **_response: object) -> None:
        if "args" in vars(request):  # kept there once they are read
            questions.add(request.path)

    with request_finished.connected_to(note, app):
        yield questions


def takes_any_question(sample: SamplePortal, row: Row) -> None:
    """Fail when a page fails on what somebody wrote in its address."""
    path, kind = sample.path_of(row).partition("?")[0], who_may(row)
    for text in (NASTY["a huge number"], NASTY["a formula of words"]):
        asked = f"{path}?{urlencode(dict.fromkeys(ASKED, text))}"
        mad = sample.open("GET", asked, kind=kind)
        assert is_explained(mad) or status_of(mad) == row.status(kind), mad.status


def speaks_our_words(html: str, path: str, refusals: set[str]) -> None:
    """Fail when a refusal says something that nobody can translate; read each only once."""
    said = texts_to_read(html, path)
    if said not in refusals:
        assert untranslatable_texts(html) == set(), path
        refusals.add(said)


def is_fit_to_be_shown(sample: SamplePortal, path: str, *, kind: str) -> list[Statement]:
    """Fail unless a page is well-formed, and every text of it can be translated.

    Returns what it asked of the database.
    """
    with recorded_statements() as asked:
        response = sample.open("GET", path, kind=kind, language=PSEUDO)
    assert response.status_code == 200, kind
    if response.mimetype == "text/html":
        check_page(response.text, PSEUDO)
        assert untranslatable_texts(response.text) == set(), kind
    return asked


def keeps_to_its_statements(
    few: SamplePortal, many: SamplePortal, row: Row, before: list[Statement], *, kind: str
) -> None:
    """Fail when a page asks much, or more of many rows than of few, or goes past the indexes."""
    asked = query_limits.page_statements(many, row, kind=kind)
    if len(asked) != len(before):  # once, a portal may ask for what it keeps from then on
        asked = query_limits.page_statements(many, row, kind=kind)
        before = query_limits.page_statements(few, row, kind=kind)
    query_limits.check_budget(row, asked, before)
    for statement in asked:
        query_limits.check_bounded(statement)
    query_limits.check_indexes(row, query_limits.query_plans(many, asked))
