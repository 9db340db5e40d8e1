"""What the desk counts is what the page of aid lists."""

import pytest
from sqlalchemy import select

from portal.aid import jobs
from portal.models import AidKind, AidNotice, OutgoingMail
from portal.platform import language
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


def test_the_reminder_of_a_grant_goes_to_somebody_who_may_register_it(app, browser, session, make):
    team, administrator = make.staff("programmes"), make.staff("administrator")
    own, *others = (make.AidEntry(kind=AidKind.GRANTED) for _ in range(3))
    make.Affiliation(person=team, organisation=own.organisation)
    for entry in (own, *others):
        session.add(AidNotice(entry_id=entry.id, register_due_on=days(3).date()))
    browser.sign_in(team)
    browser.get("aid.registered", id=own.id, expect=403)
    with app.app_context():
        jobs.remind_of_register()
    counted = [(each.recipient, each.subject[-1]) for each in session.scalars(select(OutgoingMail))]
    assert sorted(counted) == sorted([(team.email, "2"), (administrator.email, "1")])


def test_the_letter_counts_and_dates_what_is_still_to_register(app, browser, session, make, at):
    staff, scheme = make.staff("programmes"), make.AidScheme()
    first, second = days(2).date(), days(12).date()
    for due in (first, first, second):
        entry = make.AidEntry(scheme=scheme, kind=AidKind.GRANTED)
        session.add(AidNotice(entry_id=entry.id, register_due_on=due))
    session.commit()
    for moment in (days(0), days(6)):  # by then the first two are overdue
        at(moment)
        with app.app_context():
            jobs.remind_of_register()
    browser.sign_in(staff)
    line = "Grants to enter or correct in the public register: 3"
    assert line in browser.get("site.desk").text
    letter = session.scalars(select(OutgoingMail).order_by(OutgoingMail.id.desc())).first()
    with app.test_request_context():
        says = f"The earliest deadline is {language.day(first)}"
    assert letter.subject == line
    assert says in letter.text
