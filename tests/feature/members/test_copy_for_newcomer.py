"""Somebody who was never here gets a copy of their data."""

from sqlalchemy import select

from portal.models import PrivacyRequest
from tests.factories.base import days


def test_the_letter_leads_past_choosing_a_password(browser, session, make, letters, work):
    person = make.Person(verified_at=None, password_hash=None, last_signed_in_at=None)
    browser.sign_in(make.staff("membership"))
    answers = {"email": person.email, "kind": "access", "received_on": str(days(-1).date())}
    browser.fill("members.enter_privacy_request", answers)
    id = session.scalars(select(PrivacyRequest.id)).one()
    for move in ("check", "finish"):
        browser.fill("members.step_privacy_request", {"words": "Done."}, id=id, move=move)
    work()
    [ready] = [each for each in letters(person.email) if each.subject.endswith("is ready")]
    assert "/reset/" in ready.text
