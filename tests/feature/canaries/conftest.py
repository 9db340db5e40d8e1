"""One portal full of secrets for all tests of a worker, and a browser for each kind of visitor."""

from collections.abc import Callable, Iterator
from types import SimpleNamespace
from typing import Any

import pytest

from tests.feature.canaries.sample_data import build
from tests.support.browser import Browser
from tests.support.databases import Database, temporary_database


@pytest.fixture(scope="session")
def canary_portal(server: str | None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Any]:
    """An app on a database of its own, and the id of each kind of person."""
    folder = tmp_path_factory.mktemp("canaries")
    with temporary_database(server, folder) as url:
        database = Database(url, folder)
        yield database.app, build(database.app)
        database.close()


@pytest.fixture(scope="session")
def browse(canary_portal: Any) -> Callable[[str], Any]:
    """Return the browser of a kind of visitor."""

    def sign_in(kind: str) -> Any:
        app, everybody = canary_portal
        browser = Browser(app)
        if kind != "stranger":
            browser.sign_in(SimpleNamespace(id=everybody[kind]))
        return browser.client

    return sign_in
