"""A reviewer who said yes and has nothing to read yet."""

import pytest

from portal.models import ReviewerState
from tests.factories import days


@pytest.mark.both_databases
@pytest.mark.parametrize(("due_in", "is_shown"), [(None, True), (9, True), (-1, False)])
def test_the_desk_leads_back_to_a_yes_before_there_is_anything_to_read(
    browser, make, read, due_in, is_shown
):
    read.stage.reviews_due_at = days(due_in) if due_in else None
    reader = make.Person()
    make.Reviewer(stage=read.stage, person=reader, state=ReviewerState.READY)
    browser.sign_in(reader)
    link = browser.get("site.desk").select_one("main a[href='/programmes/reviews']")
    assert bool(link) is is_shown
    assert "Change how many" in browser.get("programmes.reviews").text
