"""Who was told of a seat or a candidacy hears when it comes to nothing."""

from sqlalchemy import select

from portal.governance.bodies.jobs import notify_former_holders
from portal.models import BodySeat, OutgoingMail
from tests.factories import days


def letters(session, person):
    theirs = select(OutgoingMail).filter_by(recipient=person.email).order_by(OutgoingMail.id)
    return session.scalars(theirs).all()


def test_a_candidate_who_is_taken_off_an_announced_election(browser, session, make):
    ballot = make.Ballot(
        kind="election", seats_body=make.Body(), state="draft", opens_at=days(5), closes_at=days(9)
    )
    ada = make.Person()
    option = make.BallotOption(ballot=ballot, answer="candidate", person=ada)
    browser.sign_in(make.staff("membership"))
    browser.send("governance.schedule_ballot", id=ballot.id)
    browser.send("governance.revise_ballot", id=ballot.id)
    late = make.BallotOption(ballot=ballot, answer="candidate", person=make.Person(), position=1)
    never_told = late.person
    for each in (option, late):
        browser.send("governance.remove_candidate", id=ballot.id, option_id=each.id)
    assert letters(session, never_told) == []
    assert letters(session, ada)[-1].subject.startswith("You are not a candidate")


def test_a_seat_that_is_handed_on_before_it_begins(app, at, browser, session, make):
    body, ada = make.Body(), make.Person()
    browser.sign_in(make.staff("membership"))
    term = {"starts_on": f"{days(60):%Y-%m-%d}", "ends_on": f"{days(400):%Y-%m-%d}"}
    browser.fill("governance.appoint", term | {"email": ada.email}, slug=body.slug)
    seat_id = session.scalar(select(BodySeat.id))
    browser.fill("governance.hand_on_seat", term | {"email": make.Person().email}, id=seat_id)
    at(days(61))
    session.commit()
    with app.app_context():
        notify_former_holders()
    _given, withdrawn = letters(session, ada)
    assert "is taken back" in " ".join(withdrawn.text.split())
