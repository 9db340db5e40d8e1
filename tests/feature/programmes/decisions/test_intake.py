"""Taking many applications into assessment at once."""

from datetime import timedelta

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.models import ApplicationState, DeadlineExtension, EligibilityCheck
from tests.feature.programmes.records import actions
from tests.support.browser import data_to_submit

S = ApplicationState


@pytest.fixture
def others(make, call):
    """Two more that were sent."""
    return [
        make.Application(call=call, organisation=make.Organisation(display_name=name), sent=True)
        for name in ("Aurora", "Brim")
    ]


def test_staff_take_in_all_that_are_shown(browser, session, call, submission, others, team):
    browser.sign_in(team)
    page = browser.get("programmes.call_applications", id=call.id)
    assert "Check 3 new applications" in page.text
    page = browser.get("programmes.take_in_together", id=call.id, tick="all")
    assert "Registered in the EEA" in page.text
    unmet = page.select(f"input[name=met][value^='{others[0].id}:']")[1]["value"]
    met = [box["value"] for box in page.select("input[name=met]") if box["value"] != unmet]

    browser.fill("programmes.take_in_together", {"met": met}, id=call.id, tick="all")
    page = browser.get("programmes.call_applications", id=call.id)

    assert "3 applications are taken into assessment." in page.text
    assert {each.state for each in (submission, *others)} == {S.IN_REVIEW}
    assert session.scalar(select(func.count(EligibilityCheck.id))) == 6
    left = select(EligibilityCheck.application_id).where(EligibilityCheck.met.is_(False))
    assert session.scalars(left).all() == [others[0].id]
    assert sorted(actions(session)) == ["application.checked"] * 3 + ["application.taken_in"] * 3


@pytest.mark.both_databases
def test_one_that_cannot_be_taken_in_does_not_stop_the_others(
    browser, another_browser, session, call, submission, others, team, colleague
):
    """One was withdrawn, and of one a colleague said otherwise; a second press does no harm."""
    aurora, brim = others
    browser.sign_in(team)
    another_browser.sign_in(colleague)
    page = browser.get("programmes.take_in_together", id=call.id, tick="all")
    given = {
        name: [box["value"] for box in page.select(f"main input[name={name}]")]
        for name in ("applications", "met")
    }
    aurora.state = S.WITHDRAWN
    said = {"met": False, "checked_by_id": colleague.id, "checked_at": clock.now()}
    term = call.criteria[0]
    session.add(EligibilityCheck(application_id=brim.id, criterion_id=term.id, **said))
    session.commit()

    browser.send("programmes.take_in_together", given, id=call.id)
    page = browser.get("programmes.call_applications", id=call.id)
    assert "1 application is taken into assessment." in page.text
    assert "Not taken in: Aurora. The checklist is closed. The application is “Withdrawn”." in (
        page.text
    )
    assert "Not taken in: Brim. Somebody else has changed this since you opened it." in page.text
    assert [submission.state, brim.state] == [S.IN_REVIEW, S.SUBMITTED]
    assert session.scalars(
        select(EligibilityCheck.met).where(EligibilityCheck.application_id == brim.id)
    ).all() == [False]

    another_browser.send("programmes.take_in_together", given, id=call.id)
    page = another_browser.get("programmes.call_applications", id=call.id)
    assert "1 application was in assessment already." in page.text
    assert actions(session).count("application.taken_in") == 1


def test_what_can_be_corrected_waits(browser, session, call, submission, others, team):
    until = clock.now() + timedelta(days=2)
    whose = {"call_id": call.id, "organisation_id": submission.organisation_id, "reason": ""}
    session.add(DeadlineExtension(until=until, granted_by_id=team.id, **whose))
    session.commit()
    browser.sign_in(team)
    page = browser.get("programmes.take_in_together", id=call.id)
    assert len(page.select("input[name=applications]")) == 2
    assert "Can still be corrected" in page.text
    given = {"applications": f"{submission.id}:1:0"}
    browser.send("programmes.take_in_together", given, id=call.id)
    page = browser.get("programmes.call_applications", id=call.id)
    assert "Not taken in: Nordlys Graphics. Can be corrected until" in page.text
    assert submission.state is S.SUBMITTED


def test_a_refused_form_shows_the_terms_of_what_came_or_changed_meanwhile(
    browser, session, make, call, others, team, colleague
):
    (aurora, brim), term = others, call.criteria[0]
    browser.sign_in(team)
    page = browser.get("programmes.take_in_together", id=call.id)
    mine, theirs = f"{aurora.id}:{term.id}", f"{brim.id}:{term.id}"
    del page.select_one(f"[value='{mine}']")["checked"]
    make.Application(call=call, sent=True)
    said = {"met": False, "checked_by_id": colleague.id, "checked_at": clock.now()}
    session.add(EligibilityCheck(application_id=brim.id, criterion_id=term.id, **said))

    given = data_to_submit(page.select_one("main form"))
    page = browser.send("programmes.take_in_together", given, id=call.id, expect=422)

    assert {box["value"] for box in page.select("[name=met]:not([checked])")} == {mine, theirs}
