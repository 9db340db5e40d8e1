"""What the desk counts is what the page of aid lists."""

import pytest

from portal.models import AidKind, AidNotice
from tests.factories.base import days


@pytest.mark.both_databases
def test_once_a_grant_is_due_the_desk_counts_all_for_the_register(browser, session, make):
    def grant(due_in):
        entry = make.AidEntry(kind=AidKind.GRANTED)
        session.add(AidNotice(entry_id=entry.id, register_due_on=days(due_in).date()))

    browser.sign_in(make.staff("programmes"))
    grant(20)
    assert "public register" not in browser.get("site.desk").text
    grant(3)
    assert len(browser.get("aid.index").select("[aria-labelledby=register] tbody tr")) == 2
    assert "in the public register: 2" in browser.get("site.desk").text
