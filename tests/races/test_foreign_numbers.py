"""Two spellings of a foreign number at once, both of which the unique index would let pass."""

import pytest

from portal.members.organisations.service import organisations
from tests.feature.members.conftest import FACTS

pytestmark = pytest.mark.on_postgresql


@pytest.fixture(params=["registers", "changes"])
def both(request, pending, make):
    def register(name, number):
        facts = FACTS | {"display_name": name}
        return pending(
            "members.register", facts, kind="foreign", number=number, country="SE", by=make.Person()
        )

    first = register("Norrsken", "356012-5790")
    if request.param == "registers":
        return first, register("Sydljus", "3560125790")
    other = make.Organisation(number_kind="foreign", number="356036-0793", country="SE")
    return first, pending("members.identity", {"number": "3560125790"}, slug=other.slug)


def test_the_second_is_refused(both, at_once):
    assert at_once(*both).status_code == 422


def test_without_the_lock_both_get_the_number(both, at_once, monkeypatch):
    monkeypatch.setattr(organisations, "lock_by_name", lambda _name: None)
    assert at_once(*both).status_code == 302
