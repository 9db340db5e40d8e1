"""Letters that are no invitation lead a newcomer to a password, and leave them to be invited."""

import re

import pytest
from sqlalchemy import select

from portal.members.imports.queries import select_uninvited
from portal.models import MergeRecord, NumberKind, PrivacyRequest
from tests.factories import days

IMPORTED = {"verified_at": None, "password_hash": None, "last_signed_in_at": None}


@pytest.fixture
def lost(make):
    return make.Organisation(number=None, number_kind=NumberKind.NONE)


@pytest.fixture
def newcomer(browser, make, lost):
    person = make.Person(**IMPORTED)
    make.Affiliation(person=person, organisation=lost)
    browser.sign_in(make.staff("membership"))
    return person


def approve_merge(browser, session, make):
    browser.sign_in(make.staff("membership"))
    browser.send("members.approve_merge", id=session.scalar(select(MergeRecord.id)))


def test_of_a_merge_of_accounts(browser, session, make, newcomer, letters):
    words = {"called": newcomer.email, "reason": "The same."}
    browser.fill("members.merge_person", words, id=make.Person(**IMPORTED).id)
    approve_merge(browser, session, make)
    assert ["/reset/" in letter.text for letter in letters(newcomer.email)] == [True]
    assert newcomer in session.scalars(select_uninvited()).all()


def test_of_a_merge_of_organisations(browser, session, make, newcomer, lost, letters):
    words = {"called": make.Organisation().slug, "reason": "The same."}
    browser.fill("members.merge_organisation", words, slug=lost.slug)
    approve_merge(browser, session, make)
    assert ["/reset/" in letter.text for letter in letters(newcomer.email)] == [True]
    assert newcomer.invited_at is None


def test_of_a_request_about_their_data(browser, session, newcomer, letters, work):
    request = {"email": newcomer.email, "kind": "access", "received_on": str(days(-1).date())}
    browser.fill("members.enter_privacy_request", request)
    id = session.scalars(select(PrivacyRequest.id)).one()
    for move in ("check", "finish"):
        browser.fill("members.step_privacy_request", {"words": "Done."}, id=id, move=move)
    work()
    assert ["/reset/" in letter.text for letter in letters(newcomer.email)] == [True] * 3
    [ready] = [each for each in letters(newcomer.email) if each.subject.endswith("is ready")]
    assert "/reset/" in ready.text
    assert newcomer in session.scalars(select_uninvited()).all()


def test_who_chooses_a_password_goes_straight_in(browser, newcomer, letters):
    request = {"email": newcomer.email, "kind": "access", "received_on": str(days(-1).date())}
    browser.fill("members.enter_privacy_request", request)
    token = re.search(r"/reset/([^?\s]+)", letters(newcomer.email)[0].text)[1]
    browser.sign_out()
    browser.fill("members.reset", {"password": "winter ferry at dawn"}, token=token)
    assert newcomer.last_signed_in_at
