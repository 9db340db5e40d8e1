"""Tasks and unused voices end with the seat that they came from."""

import pytest
from sqlalchemy import select

from portal.governance.strategy import jobs
from portal.models import (
    Affiliation,
    ConsultationResponse,
    FollowUp,
)
from tests.factories.base import days
from tests.factories.members import today
from tests.feature.programmes.records import mails
from tests.support.own_data import in_copy


@pytest.fixture
def office(another_browser, make):
    another_browser.sign_in(make.staff("membership"))
    return another_browser


@pytest.mark.parametrize("page", ["update_strategy_action", "remove_strategy_reading"])
def test_who_has_left_changes_no_figure_of_the_strategy(browser, office, make, page):
    action = make.StrategyAction(aim__strategy__audience="everybody")
    office.send("governance.end_seat", id=make.BodySeat(person=action.owner).id)
    assert "Whoever did has left." in office.get("site.desk").text
    browser.sign_in(action.owner)
    desk = browser.get("site.desk").text
    office.fill("governance.update_strategy_action", {"value": "31"}, id=action.id)
    told = {"value": "0", "read_on": str(today())}
    browser.send(f"governance.{page}", told, id=action.id, expect=403)
    assert "How far is" not in desk


@pytest.mark.parametrize("page", ["consultation", "consultation_response"])
def test_the_unused_voice_of_a_company_ends_with_its_seat(
    app, browser, office, session, make, page
):
    firm, board = make.Organisation(), make.Body(audience="body")
    gone = make.BodySeat(body=board, person=make.colleague(firm), organisation=firm)
    stays = make.BodySeat(body=board).person
    asked = make.Consultation(bodies=[board], asks_members=False, audience="body")
    question = make.ConsultationQuestion(consultation=asked)
    session.commit()
    with app.app_context():
        jobs.invite_respondents()
    office.send("governance.end_seat", id=gone.id)
    voices = {row.person_id: row for row in session.scalars(select(ConsultationResponse))}
    browser.sign_in(gone.person)
    if page == "consultation_response":
        answer = {f"answer_{question.id.hex}": "Keep us.", "edited_version": voices[None].version}
        browser.send(f"governance.{page}", answer, id=voices[None].id, expect=404)
        return
    voices[stays.id].sent_at, asked.closes_on = days(-3), days(-2).date()
    thought = make.ConsultationAnswer(
        response=voices[stays.id], question=question, text="Sue them.", outcome="taken_up"
    )
    office.press("governance.consultation", "Publish what became of it", id=asked.id)
    assert "Sue them." in office.get("governance.consultation_thought", id=thought.id).text
    browser.get("governance.consultation_thought", id=thought.id, expect=404)


@pytest.mark.parametrize("step", ["reads", "reopens"])
def test_who_has_left_has_no_part_in_a_finished_task(browser, office, session, make, step):
    seat = make.BodySeat(body__audience="body")
    made = make.Resolution(body=seat.body, audience="body")
    office.fill("governance.entrust_resolution", {"owner_id": str(seat.person_id)}, id=made.id)
    office.send("governance.end_seat", id=seat.id)
    browser.sign_in(seat.person)
    office.fill("governance.resolution", {"note": "Settled for two millions."}, id=made.id)
    if step == "reads":
        assert "two millions" not in browser.get("governance.resolution", id=made.id).text
    else:
        browser.send("governance.reopen_follow_up", id=made.id, expect=403)
    assert session.scalar(select(FollowUp.note)) == "Settled for two millions."


@pytest.mark.parametrize("step", ["reminded", "takes_back"])
def test_a_seat_that_waits_for_a_successor_keeps_its_whole_voice(app, browser, session, make, step):
    firm, board = make.Organisation(), make.Body()
    boss, holder = make.colleague(firm, "administrator"), make.colleague(firm, "member")
    seat = make.BodySeat(body=board, person=holder, organisation=firm)
    asked = make.Consultation(bodies=[board], asks_members=False, closes_on=days(2).date())
    question = make.ConsultationQuestion(consultation=asked)
    session.commit()
    with app.app_context():
        jobs.invite_respondents()
    voice = session.scalars(select(ConsultationResponse)).one()
    voice.invited_at = days(-10)
    role = session.scalar(select(Affiliation).filter_by(person_id=holder.id))
    browser.sign_in(boss)
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    assert seat.awaits_successor
    assert "Tell us what you think" in browser.get("site.desk").text
    if step == "reminded":
        before = len(mails(session))
        session.commit()
        with app.app_context():
            jobs.remind_respondents()
        assert len(mails(session)) == before + 1
        return
    answer = {f"answer_{question.id.hex}": "Too soon.", "edited_version": voice.version}
    browser.send("governance.consultation_response", answer, id=voice.id)
    assert voice.sent_at
    browser.send("governance.take_response_back", id=voice.id, expect=302)


@pytest.mark.both_databases
@pytest.mark.parametrize(("audience", "later"), [("body", ""), ("members", "Two millions.")])
def test_a_copy_has_no_note_of_others_on_what_a_body_keeps_to_itself(
    app, browser, office, make, audience, later
):
    seat = make.BodySeat()
    made = make.Resolution(body=seat.body, audience=audience)
    office.fill("governance.entrust_resolution", {"owner_id": str(seat.person_id)}, id=made.id)
    office.send("governance.end_seat", id=seat.id)
    browser.sign_in(seat.person)
    browser.fill("governance.resolution", {"note": "I phoned."}, id=made.id)
    other = make.FollowUp(resolution__body=seat.body).resolution
    office.fill("governance.resolution", {"note": "Bought."}, id=other.id)
    assert [row["note"] for row in in_copy(app, seat.person, "follow_ups")] == ["I phoned."]
    office.send("governance.reopen_follow_up", id=made.id)
    office.fill("governance.resolution", {"note": "Two millions."}, id=made.id)
    assert [row["note"] for row in in_copy(app, seat.person, "follow_ups")] == [later]


def test_the_file_does_not_tell_who_left_a_board_who_sees_to_its_resolution(browser, office, make):
    meeting = make.BodyMeeting(starts_at=days(-1), called_at=days(-20), state="minuted")
    seat = make.MeetingAttendance(meeting=meeting).seat
    make.BodySeat(person=seat.person)
    item = make.AgendaItem(meeting=meeting)
    made = make.Resolution(body=meeting.body, item_id=item.id, audience="body")
    office.send("governance.end_seat", id=seat.id)
    owner = make.BodySeat(body=meeting.body, person__name="Siri Successor").person
    office.fill("governance.entrust_resolution", {"owner_id": str(owner.id)}, id=made.id)
    browser.sign_in(seat.person)
    assert owner.name not in browser.get("governance.resolution", id=made.id).text
    assert owner.name in office.get("governance.export_resolutions").text
    assert owner.name not in browser.get("governance.export_resolutions").text
