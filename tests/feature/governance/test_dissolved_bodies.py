"""What was being prepared for a body when it was dissolved."""

import pytest
from sqlalchemy import select

from portal.models import BallotState, BodyMeeting, ConsultationState, OutgoingMail
from tests.factories.base import days
from tests.feature.governance.votes.test_counting import certify
from tests.support.browser import filled_in


@pytest.fixture
def election(make):
    """The draft of an election to a committee, in a cluster that also has a board."""
    make.Body(slug="board")
    committee = make.Body(slug="committee", kind="committee", name_en="Nominations")
    ballot = make.Ballot(
        kind="election", body__slug="assembly", seats_body=committee, opens_at=days(2)
    )
    make.BallotOption(ballot=ballot, answer="candidate", person=make.Person())
    return ballot


def test_an_action_keeps_its_body_when_it_is_edited(office, make):
    body = make.Body(slug="board")
    action = make.StrategyAction(
        body=body, aim__strategy__state="draft", aim__strategy__resolution=None
    )
    office.send("governance.dissolve_body", slug="board")
    office.fill("governance.edit_strategy_action", {"title_en": "Workshops"}, id=action.id)
    assert (action.title_en, action.body) == ("Workshops", body)


def test_an_election_does_not_pass_to_another_body_when_it_is_edited(office, election):
    office.send("governance.dissolve_body", slug="committee")
    office.fill("governance.edit_ballot", {"seats": "2"}, id=election.id)
    assert (election.seats, election.seats_body.slug) == (2, "committee")


@pytest.mark.parametrize(
    ("slug", "name"), [("assembly", "The board"), ("committee", "Nominations")]
)
def test_a_vote_in_or_to_it_is_not_announced(office, election, slug, name):
    office.send("governance.dissolve_body", slug=slug)
    page = office.send("governance.schedule_ballot", id=election.id, expect=409)
    assert f"“{name}” was dissolved." in page.text
    assert election.state is BallotState.DRAFT


def test_members_are_not_called_to_the_meeting_that_it_planned(office, session, make):
    make.colleague(make.voting_member(), "representative")
    meeting = make.BodyMeeting(
        body__slug="assembly", body__kind="assembly", state="planned", called_at=None,
        starts_at=days(60),
    )  # fmt: skip
    make.AgendaItem(meeting=meeting)
    office.send("governance.dissolve_body", slug="assembly")
    page = office.send("governance.call_meeting", id=meeting.id, expect=409)
    assert "was dissolved." in page.text
    assert not session.scalars(select(OutgoingMail)).all()
    assert "Call the meeting" not in office.get("governance.meeting", id=meeting.id).text
    office.fill("governance.cancel_meeting", {"reason": "The end."}, id=meeting.id)


def test_no_meeting_is_planned_from_a_form_that_was_open(office, session, make):
    make.Body(slug="board")
    form = filled_in(office.get("governance.plan_meeting", slug="board").main.form)
    office.send("governance.dissolve_body", slug="board")
    form |= {"title": "Spring", "starts_at": f"{days(30):%Y-%m-%d}T10:00"}
    page = office.send("governance.plan_meeting", form, slug="board", expect=409)
    assert "was dissolved." in page.text
    assert not session.scalars(select(BodyMeeting)).all()
    page = office.get("governance.meetings", slug="board")
    assert "Plan a meeting" not in page.text
    assert "Resolve in writing" not in page.text


def test_a_consultation_that_asks_only_it_is_not_published(office, make):
    draft = make.Consultation(state="draft", asks_members=False, bodies=[make.Body(slug="board")])
    make.ConsultationQuestion(consultation=draft)
    office.send("governance.dissolve_body", slug="board")
    office.send("governance.publish_consultation", id=draft.id, expect=409)
    assert draft.state is ConsultationState.DRAFT


def test_who_sees_to_a_resolution_of_it_can_finish_that(office, make):
    seat = make.BodySeat(body__slug="board")
    task = make.FollowUp(owner=seat.person, resolution__body=seat.body)
    office.send("governance.dissolve_body", slug="board")
    office.sign_in(seat.person)
    page = office.get("governance.resolution", id=task.resolution.id)
    for link in page.select("main a[href^='/']"):
        office.open("GET", link["href"])
    office.press("governance.resolution", "It is done", id=task.resolution.id)


@pytest.mark.parametrize("view", ["strategy_version", "adopt_strategy", "adopt_first_strategy"])
def test_a_draft_of_the_strategy_warns_of_an_action_that_it_drives(office, make, view):
    action = make.StrategyAction(
        body=make.Body(slug="board"), aim__strategy__state="draft", aim__strategy__resolution=None
    )
    id = action.aim.strategy.id
    office.send("governance.dissolve_body", slug="board")
    assert "was dissolved, but this draft" in office.get(f"governance.{view}", id=id).text
    office.fill("governance.edit_strategy_action", {"body_id": ""}, id=action.id)
    assert "was dissolved, but" not in office.get(f"governance.{view}", id=id).text


def test_it_adopted_the_first_strategy_no_later_than_its_last_day(office, make):
    board = make.Body(slug="board", dissolved_on=days(-10).date())
    draft = make.StrategyAim(strategy__state="draft", strategy__resolution=None).strategy
    told = {"body_id": str(board.id), "decided_on": f"{days(-9):%F}"}
    page = office.fill("governance.adopt_first_strategy", told, id=draft.id, expect=422)
    assert "The body was dissolved on" in page.select_one("#decided_on-error").text
    told["decided_on"] = str(board.dissolved_on)
    office.fill("governance.adopt_first_strategy", told, id=draft.id)
    assert draft.resolution.decided_on == board.dissolved_on


def test_nobody_is_told_to_make_room_in_a_dissolved_body(browser, make):
    member, body = make.voting_member(), make.Body(slug="board")
    ballot = make.Ballot(kind="election", seats=1, seats_body=body, state=BallotState.SCHEDULED)
    ada = make.BallotOption(ballot=ballot, answer="candidate", person=make.Person())
    browser.sign_in(make.colleague(member))
    browser.fill("governance.cast_vote", {"chosen": str(ada.id)}, id=ballot.id, slug=member.slug)
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    browser.sign_in(make.staff("membership"))
    browser.press("governance.body", "Dissolve it", slug="board")
    certify(browser, make, ballot)
    page = browser.get("governance.ballot", id=ballot.id)
    assert "The protocol is certified" in page.text
    assert "empty seat" not in page.text


def test_what_is_over_holds_up_no_dissolution_and_a_new_assembly_follows(office, make):
    assembly, board = make.Body(slug="assembly", kind="assembly"), make.Body(slug="board")
    make.BodyMeeting(body=assembly, starts_at=days(-3), called_at=days(-30))
    make.WrittenProcedure(body=board, state="cancelled")
    declined = make.SeatRequest(body=board, state="declined", answered_at=days(-9))
    for body in (assembly, board):
        office.send("governance.dissolve_body", slug=body.slug)
    assert declined.state == "declined"
    office.fill("governance.edit_body", {"kind": "assembly"}, slug=make.Body().slug)
