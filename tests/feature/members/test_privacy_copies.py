"""What one person asks about their data leaves the copies and requests of others alone."""

from sqlalchemy import select

from portal.members.privacy import data_exports
from portal.models import PersonalExport, PrivacyRequest
from portal.platform import jobs
from tests.factories.base import days
from tests.feature.members.test_privacy_erasing import erase
from tests.support.erasure import erase as wipe


def copies_of(session, person):
    session.rollback()
    rows = select(PersonalExport).filter_by(person_id=person.id)
    return session.scalars(rows.order_by(PersonalExport.id)).all()


def test_two_who_ask_at_once_get_a_copy_each_and_an_erasure_takes_only_one(
    app, browser, session, make, work
):
    kari, ola = make.Person(), make.Person()
    for person in (kari, ola):
        browser.sign_in(person)
        browser.send("members.ask_for_copy")
    work()
    wipe(app, session, kari)
    work()
    assert copies_of(session, kari) == []
    [copy] = copies_of(session, ola)
    browser.open("GET", f"/files/{copy.file_id}")


def test_the_copy_of_another_is_not_opened_by_having_one_and_counts_not_as_ones_own(
    browser, session, make, work, monkeypatch
):
    monkeypatch.setattr(data_exports, "MOST_COPIES", 1)
    kari, ola = make.Person(), make.Person()
    for person in (kari, ola):
        browser.sign_in(person)
        browser.send("members.ask_for_copy")
        work()
    browser.send("members.ask_for_copy", expect=409)
    browser.open("GET", f"/files/{copies_of(session, kari)[0].file_id}", expect=404)


def test_a_copy_stays_when_an_older_one_is_cleared(app, at, browser, session, make, work):
    person = make.Person()
    for _each in range(2):
        browser.sign_in(person)
        browser.send("members.ask_for_copy")
        work()
        at(days(4))
    with app.app_context():
        jobs.REGISTRY["members.clear_tonight"]()
    work()
    assert [copy.state for copy in copies_of(session, person)] == ["gone", "ready"]


def test_an_erasure_withdraws_no_request_of_another(browser, another_browser, session, make):
    for kind in ("object", "erase"):
        browser.sign_in(make.Person())
        browser.fill("members.ask_privacy", {"kind": kind, "wish": "Please."})
    erase(browser, another_browser, session, [make.staff("membership") for _each in range(2)])
    assert session.scalar(select(PrivacyRequest.state).filter_by(kind="object")) == "received"
