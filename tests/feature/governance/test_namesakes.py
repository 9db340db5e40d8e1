"""Two people of one name are told apart."""

from sqlalchemy import select

from portal.extensions import db
from portal.governance.votes.mails import result_letters
from portal.models import Ballot, Person
from portal.platform.database import transaction
from tests.factories.base import days
from tests.feature.governance.votes.test_counting import certify


def test_candidates_on_the_ballot_and_in_its_protocol(app, browser, session, make):
    member = make.voting_member(votes=1)
    ballot = make.Ballot(kind="election", seats_body=make.Body(), state="scheduled")
    options = [
        make.BallotOption(
            ballot=ballot,
            answer="candidate",
            position=position,
            person=make.Person(name="Liv Moe"),
            organisation=organisation,
        )
        for position, organisation in enumerate((None, None, member), start=1)
    ]
    browser.sign_in(make.colleague(member))
    page = browser.get("governance.cast_vote", id=ballot.id, slug=member.slug)
    assert "Liv Moe (#1)" in page.text
    assert "#3" not in page.text
    browser.fill(
        "governance.cast_vote", {"chosen": str(options[1].id)}, id=ballot.id, slug=member.slug
    )
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    certify(browser, make, ballot)
    assert "Liv Moe (#2)" in browser.get("governance.protocol", id=ballot.id).text
    session.commit()
    with app.app_context(), transaction():
        [letter] = result_letters(
            db.session.scalar(select(Ballot)), [db.session.scalar(select(Person))]
        )
    assert letter.paragraphs[0].values["names"] == "Liv Moe (#2)"
