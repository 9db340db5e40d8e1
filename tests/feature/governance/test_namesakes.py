"""Two people of one name are told apart."""

import pytest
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


@pytest.mark.parametrize("is_office", [True, False])
def test_lists_of_a_meeting_show_addresses_only_to_the_office(browser, make, is_office):
    body, people = make.Body(), []
    item = make.AgendaItem(
        meeting__body=body, meeting__starts_at=days(-0.01), meeting__state="held"
    )
    for name in ("Nordlys", "Havbris"):
        firm = make.Organisation(display_name=name)
        people.append(make.colleague(firm, name="Liv Moe"))
        seat = make.BodySeat(body=body, person=people[-1], organisation=firm, starts_at=days(-400))
        make.MeetingAttendance(meeting=item.meeting, seat=seat)
    make.BodySeat(person__name="Liv Moe", body__audience="body", body__name_en="Takeover")
    make.BodySeat(body=body, person=people[1], starts_at=days(-900), ends_at=days(-400))
    chair = make.BodySeat(body=body, role="chair").person
    browser.sign_in(make.staff("membership") if is_office else chair)
    for page in (
        browser.get("governance.meeting_attendance", id=item.meeting.id),
        browser.get("governance.step_out", id=item.id),
        browser.get("governance.resolve", id=item.id),
        browser.get("governance.propose_in_writing", slug=body.slug),
    ):
        assert (people[0].email in page.text) is is_office
        assert ("Liv Moe, Havbris, Ordinary member (The board)" in page.text) is not is_office
        assert "Takeover" not in page.text


@pytest.mark.parametrize("deed", ["edit_strategy_action", "hand_over_strategy_action"])
def test_the_owner_of_an_action_who_has_left_and_a_namesake(office, make, deed):
    gone, other = make.Person(name="Liv Moe"), make.BodySeat(person__name="Liv Moe").person
    action = make.StrategyAction(
        owner=gone, aim__strategy__state="draft", aim__strategy__resolution=None
    )
    options = office.get(f"governance.{deed}", id=action.id).select("#owner_id option")
    assert {f"Liv Moe, {each.email}" for each in (gone, other)} <= {each.text for each in options}
