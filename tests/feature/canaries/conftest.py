"""One portal full of secrets for all tests of a worker, and a browser for each kind of visitor."""

from collections.abc import Callable, Iterator
from types import SimpleNamespace
from typing import Any

import pytest

from tests.feature.canaries.sample_data import build
from tests.support.browser import Browser
from tests.support.databases import Database, temporary_database


@pytest.fixture(scope="session")
def kept(server: str | None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Any]:
    """A portal on a database of its own, and everybody's key by kind."""
    folder = tmp_path_factory.mktemp("canaries")
    with temporary_database(server, folder) as url:
        database = Database(url, folder)
        yield database.app, build(database.app)
        database.close()


@pytest.fixture(scope="session")
def browse(kept: Any) -> Callable[[str], Any]:
    """Return the browser of a kind of visitor."""

    def sign_in(kind: str) -> Any:
        app, everybody = kept
        browser = Browser(app)
        if kind != "stranger":
            browser.sign_in(SimpleNamespace(id=everybody[kind]))
        return browser.client

    return sign_in
