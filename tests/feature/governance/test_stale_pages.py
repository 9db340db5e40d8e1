"""A button that cannot be undone refuses what a colleague changed since the page was opened."""

import pytest

from portal.models import BallotKind, BallotState, ConsultationState
from tests.factories.base import days
from tests.support.browser import data_to_submit


@pytest.fixture
def colleague(another_browser, make):
    another_browser.sign_in(make.staff("membership"))
    return another_browser


def read_button(browser, page, action, id):
    """Open a page, and return what its button sends once its question is answered."""
    form = browser.get(page, id=id).select_one(f"form[action='{browser.address(action, id=id)}']")
    return {name: value for name, value in data_to_submit(form).items() if name[:4] != "ask_"}


@pytest.mark.parametrize("page", ["edit_ballot", "candidates"])
def test_a_vote_that_was_changed_is_read_before_it_is_announced(office, colleague, make, page):
    ballot = make.Ballot(state=BallotState.DRAFT, kind=BallotKind.ELECTION, seats_body=make.Body())
    ballot.record_on = days(-3).date()
    make.BallotOption(ballot=ballot, answer="abstain")
    make.BallotOption(ballot=ballot, answer="candidate", person=make.Person())
    seen = read_button(office, "governance.ballot", "governance.schedule_ballot", ballot.id)
    change = {"address": make.Person().email} if page == "candidates" else {"title_en": "Other"}
    colleague.fill(
        f"governance.{page}",
        change,
        id=ballot.id,
        form="main form:has([name=address], [name=title_en])",
    )
    refusal = office.send("governance.schedule_ballot", seen, id=ballot.id, expect=409)
    assert "changed since you opened" in refusal.text
    assert ballot.state is BallotState.DRAFT
    office.press("governance.ballot", "Announce the vote", id=ballot.id)
    assert ballot.state is BallotState.OPEN


def test_notes_that_were_changed_are_read_before_they_are_certified(office, colleague, make):
    make.voting_member()
    ballot = make.ballot(secret=True)
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    counts = {"used": "1", "votes_0": "1", "votes_1": "0", "votes_2": "0"}
    colleague.fill("governance.enter_counts", counts, id=ballot.id)
    seen = read_button(office, "governance.ballot", "governance.certify_ballot", ballot.id)
    colleague.fill("governance.enter_counts", {"notes": "Nobody objected."}, id=ballot.id)
    colleague.press("governance.ballot", "Certify the protocol", id=ballot.id)
    office.send("governance.certify_ballot", seen, id=ballot.id, expect=409)
    assert ballot.state is BallotState.CLOSED


@pytest.mark.parametrize(
    "page", ["edit_consultation", "add_consultation_question", "edit_consultation_question"]
)
def test_a_consultation_that_was_changed_is_read_before_it_is_published(
    office, colleague, make, page
):
    draft = make.Consultation(state=ConsultationState.DRAFT)
    question = make.ConsultationQuestion(consultation=draft)
    publish = "governance.publish_consultation"
    seen = read_button(office, "governance.consultation", publish, draft.id)
    change = {"title_en" if page == "edit_consultation" else "label_en": "To be reworded"}
    changed = question if page == "edit_consultation_question" else draft
    colleague.fill(f"governance.{page}", change, id=changed.id)
    assert "changed since you opened" in office.send(publish, seen, id=draft.id, expect=409).text
    assert draft.state is ConsultationState.DRAFT
    office.press("governance.consultation", "Publish", id=draft.id)
    assert draft.state is ConsultationState.PUBLISHED


@pytest.mark.parametrize("change", ["audience", "bodies", "title_en"])
def test_an_answer_waits_only_if_its_readers_were_changed(browser, colleague, make, change):
    question = make.ConsultationQuestion(consultation__audience="body")
    firm, page = make.voting_member(), "governance.consultation_response"
    response = make.ConsultationResponse(consultation=question.consultation, organisation=firm)
    browser.sign_in(make.colleague(firm))
    typed = data_to_submit(browser.get(page, id=response.id).main.form)
    typed[f"answer_{question.id.hex}"] = "We lose money."
    new = {"audience": "everybody", "bodies": str(make.Body().id), "title_en": "Other"}[change]
    colleague.fill("governance.edit_consultation", {change: new}, id=response.consultation_id)
    if change != "title_en":
        again = browser.send(page, typed, id=response.id, expect=422).main
        assert "Who can read the answers has changed" in again.text
        assert response.sent_at is None
        typed = data_to_submit(again.form)
    browser.send(page, typed, id=response.id)
    assert response.sent_at
    assert [each.text for each in response.answers] == ["We lose money."]


@pytest.mark.parametrize("had_owner", [False, True])
def test_an_older_form_takes_no_task_away_unseen(office, colleague, make, had_owner):
    ada, bo = (make.staff("editor") for _each in range(2))
    resolution, page = make.Resolution(), "governance.entrust_resolution"
    if had_owner:
        make.FollowUp(resolution=resolution, owner=ada)
    older = data_to_submit(office.get(page, id=resolution.id).main.form) | {"owner_id": ada.id}
    colleague.fill(page, {"owner_id": str(bo.id)}, id=resolution.id)
    again = office.send(page, older, id=resolution.id, expect=409).main
    assert bo.name in again.select_one(".theirs").text
    assert resolution.follow_up.owner == bo
    office.send(page, data_to_submit(again.form), id=resolution.id)
    assert resolution.follow_up.owner == ada


@pytest.mark.parametrize(
    ("page", "change"),
    [("write_minutes", {"minutes_text": "Per lied."}), ("resolve", {"outcome": "adopted"})],
)
def test_minutes_that_were_changed_are_read_before_they_are_sent(
    office, colleague, make, page, change
):
    meeting = make.BodyMeeting(state="held", starts_at=days(-1))
    make.MeetingAttendance(meeting=meeting)
    item = make.AgendaItem(meeting=meeting, minutes_text="Talked over.", proposal="We borrow.")
    item.created_at = days(-2)
    seen = read_button(office, "governance.meeting", "governance.send_minutes", meeting.id)
    colleague.fill(f"governance.{page}", change, id=item.id)
    refusal = office.send("governance.send_minutes", seen, id=meeting.id, expect=409)
    assert "changed since you opened" in refusal.text
    office.press("governance.meeting", "Send the minutes", id=meeting.id)
    assert meeting.state == "minuted"
