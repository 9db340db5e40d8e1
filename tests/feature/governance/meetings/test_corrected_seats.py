"""A seat was entered wrongly: it is put right, and the minutes follow."""

import re
from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.models import (
    BodyKind,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    Recusal,
    Resolution,
    SeatRole,
)
from tests.factories.base import days
from tests.feature.governance.meetings.test_convocation import facts
from tests.feature.governance.merges import merge_organisations

pytestmark = pytest.mark.both_databases

FROM_THE_SECOND = {"starts_on": "2027-03-02"}


def march(day, hour=12):
    return datetime(2027, 3, day, hour, tzinfo=UTC)


@pytest.fixture
def on(browser, make, at):
    """Be the office at a moment."""
    at(march(1))
    office = make.staff("membership")

    def go(moment):
        at(moment)
        browser.sign_in(office)

    go(march(1))
    return go


@pytest.fixture
def seat(on, board, elect):
    """The seat of Per, in a full board."""
    board.size = 3
    elect("Kari Lie", SeatRole.CHAIR)
    elect("Eva Moe")
    return elect("Per Dahl")


@pytest.fixture
def liv(make):
    return make.Person(name="Liv Aas")


@pytest.fixture
def met(browser, make, session, board, seat, on):
    """The board met on 5 March, and all were noted the day after."""
    meeting = make.BodyMeeting(body=board, starts_at=march(5), called_at=march(1))
    make.AgendaItem(meeting=meeting, minutes_text="Talked.")
    on(march(6))
    note_all(browser, meeting)
    return meeting


def note_all(browser, meeting):
    page = browser.get("governance.meeting_attendance", id=meeting.id)
    there = [box["value"] for box in page.select("[name=there]")]
    browser.fill("governance.meeting_attendance", {"there": there}, id=meeting.id)


def sent_minutes(browser, meeting):
    browser.send("governance.send_minutes", id=meeting.id)
    return " ".join(browser.get("governance.minutes", id=meeting.id).main.get_text(" ").split())


def latest_seat(session, person):
    own = select(BodySeat).filter_by(person_id=person.id).order_by(BodySeat.id.desc())
    return session.scalars(own).first()


def test_who_had_no_seat_after_all_was_not_there(browser, seat, liv, met):
    browser.fill("governance.hand_on_seat", FROM_THE_SECOND | {"email": liv.email}, id=seat.id)
    note_all(browser, met)
    assert "Was there Kari Lie, Eva Moe, Liv Aas Have" in sent_minutes(browser, met)


def test_who_was_followed_in_the_meeting_was_there(browser, seat, liv, met):
    follows = {"starts_on": "2027-03-05", "email": liv.email}
    browser.fill("governance.hand_on_seat", follows, id=seat.id)
    assert "Per Dahl" in sent_minutes(browser, met)


@pytest.mark.parametrize("noted_anew", [False, True])
def test_a_corrected_term_keeps_presence_and_vote(browser, session, seat, met, noted_anew):
    vote, item = f"vote_{seat.id.hex}", met.items[0]
    words = {"outcome": "adopted", "title": "Loan", "text": "We borrow."}
    browser.fill("governance.resolve", words | {vote: "no", f"{vote}_why": "Too dear"}, id=item.id)
    browser.fill("governance.hand_on_seat", FROM_THE_SECOND | {"ends_on": "2029-03-01"}, id=seat.id)
    if noted_anew:
        note_all(browser, met)
        old = session.scalar(select(Resolution.id))
        assert "Too dear" in str(browser.get("governance.resolve", id=item.id, replaces=old))
    assert "Was there Kari Lie, Eva Moe, Per Dahl Have" in sent_minutes(browser, met)


def test_who_was_elected_again_stays_noted_when_the_year_is_corrected(browser, session, seat):
    browser.fill("governance.hand_on_seat", {"starts_on": "2027-01-01"}, id=seat.id)
    wrong = facts(march(1) - timedelta(days=380)) | {"called": "By phone"}
    browser.fill("governance.enter_meeting", wrong, slug="styret")
    meeting = session.scalars(select(BodyMeeting)).one()
    note_all(browser, meeting)
    browser.fill("governance.edit_meeting", facts(march(1) - timedelta(days=15)), id=meeting.id)
    assert "3 of 3 present" in browser.get("governance.meeting", id=meeting.id).main.text


def test_a_seat_that_was_ended_by_mistake_goes_on_from_that_moment(browser, session, seat, on):
    browser.send("governance.end_seat", id=seat.id)
    on(march(8))
    again = {"email": seat.person.email, "starts_on": "2027-03-01"}
    browser.fill("governance.appoint", again, slug="styret")
    new = latest_seat(session, seat.person)
    assert (new.starts_at, new.ends_at) == (seat.ends_at, None)


def test_a_wrong_successor_is_replaced_from_the_same_day_and_told(
    browser, make, session, seat, liv, on, mails
):
    browser.fill("governance.hand_on_seat", {"email": liv.email}, id=seat.id)
    on(march(8))
    right = make.Person()
    instead = {"email": right.email, "starts_on": "2027-03-01"}
    browser.fill("governance.hand_on_seat", instead, id=latest_seat(session, liv).id)
    assert latest_seat(session, right).starts_at == seat.ends_at
    assert "is taken back" in [each for each in mails() if each.recipient == liv.email][-1].text


def test_a_vote_is_taken_by_giving_the_seat_anew(browser, session, seat):
    browser.fill("governance.appoint", {"email": seat.person.email, "votes": []}, slug="styret")
    assert not latest_seat(session, seat.person).votes


def test_a_wrong_term_is_struck_out_and_makes_room(browser, session, seat, liv):
    browser.send("governance.strike_out_seat", id=seat.id, expect=409)
    browser.send("governance.end_seat", id=seat.id)
    right = {"email": liv.email, "starts_on": "2027-01-15"}
    browser.fill("governance.appoint", right, slug="styret", expect=422)
    browser.press("governance.people_of_body", "Strike out", slug="styret")
    browser.send("governance.strike_out_seat", id=seat.id)  # a second click
    assert "no former seat" in browser.get("governance.people_of_body", slug="styret").main.text
    browser.fill("governance.appoint", right, slug="styret")


def test_a_term_with_which_somebody_came_stays(browser, seat, met):
    browser.send("governance.end_seat", id=seat.id)
    page = browser.send("governance.strike_out_seat", id=seat.id, expect=409)
    assert "Per Dahl came to a meeting" in page.main.text


def test_minutes_that_were_typed_into_the_wrong_meeting_are_emptied(browser, seat, met):
    browser.fill("governance.write_minutes", {"minutes_text": ""}, id=met.items[0].id)
    browser.send("governance.send_minutes", id=met.id, expect=409)
    browser.fill("governance.cancel_meeting", {"reason": "Too few came."}, id=met.id)
    assert met.state is BodyMeetingState.CANCELLED
    for deed in ("governance.end_seat", "governance.strike_out_seat"):  # nobody came to it
        browser.send(deed, id=seat.id)


def test_a_meeting_whose_minutes_were_sent_took_place(browser, met):
    browser.send("governance.send_minutes", id=met.id)
    browser.send("governance.reopen_minutes", id=met.id)
    browser.fill("governance.write_minutes", {"minutes_text": ""}, id=met.items[0].id)
    assert "did not take place" not in browser.get("governance.meeting", id=met.id).main.text
    browser.send("governance.cancel_meeting", {"reason": "A slip."}, id=met.id, expect=409)


def test_minutes_that_are_opened_again_follow_a_corrected_term(browser, seat, met):
    browser.send("governance.send_minutes", id=met.id)
    browser.fill("governance.hand_on_seat", FROM_THE_SECOND, id=seat.id)
    browser.send("governance.reopen_minutes", id=met.id)
    assert "3 of 3 present" in browser.get("governance.meeting", id=met.id).main.text


def test_who_came_stays_ticked_with_a_term_that_is_over(browser, seat, met, on):
    on(march(20))
    browser.fill("governance.hand_on_seat", FROM_THE_SECOND | {"ends_on": "2027-03-10"}, id=seat.id)
    browser.fill("governance.meeting_attendance", id=met.id)
    assert "Was there Kari Lie, Eva Moe, Per Dahl Have" in sent_minutes(browser, met)


def test_a_wrong_chair_of_the_assembly_is_struck_out(browser, make, on):
    assembly = make.Body(kind=BodyKind.ASSEMBLY)
    chair = make.BodySeat(body=assembly, role=SeatRole.CHAIR, ends_at=march(1, 9))
    browser.press("governance.people_of_body", "Strike out", slug=assembly.slug, past=1)
    assert chair.ends_at == chair.starts_at


def test_apologies_count_over_what_was_said_with_an_earlier_seat(
    browser, make, session, board, seat, on
):
    meeting = make.BodyMeeting(body=board, starts_at=march(5), called_at=march(1))
    browser.fill("governance.hand_on_seat", FROM_THE_SECOND, id=seat.id)
    for each, said in ((latest_seat(session, seat.person), "apologies"), (seat, "coming")):
        make.MeetingAttendance(meeting=meeting, seat=each, presence=said)
    on(march(6))
    assert not browser.get("governance.meeting_attendance", id=meeting.id).select("[checked]")


def test_minutes_that_are_being_corrected_name_who_stepped_out_as_they_were_sent(
    browser, session, past_meeting, kari, per
):
    [item] = past_meeting.items
    session.add(Recusal(item_id=item.id, person_id=per.id, reason="Owner", recorded_by_id=kari.id))
    browser.sign_in(kari)
    browser.fill("governance.write_minutes", {"minutes_text": "Yes."}, id=item.id)
    browser.send("governance.send_minutes", id=past_meeting.id)
    browser.send("governance.reopen_minutes", id=past_meeting.id)
    browser.press("governance.step_out", "Let back in", id=item.id)
    assert f"Stepped out: {per.name}" in browser.get("governance.minutes", id=past_meeting.id).text
    browser.send("governance.send_minutes", id=past_meeting.id)
    assert "Stepped out" not in browser.get("governance.minutes", id=past_meeting.id).text


def meet(make, body, day):
    meeting = make.BodyMeeting(body=body, starts_at=march(day), called_at=march(1))
    make.AgendaItem(meeting=meeting, minutes_text="Talked.", created_at=march(1))
    return meeting


def present(browser, meeting):
    text = " ".join(browser.get("governance.meeting", id=meeting.id).main.text.split())
    return re.search(r"(\d+ of \d+) present", text)[1]


def test_a_seat_that_somebody_left_is_handed_on_from_a_past_day(
    browser, make, session, board, seat, on
):
    board.size = 4
    firm = make.Organisation()
    role = make.Affiliation(person=make.Person(), organisation=firm, role="member")
    seat = make.BodySeat(body=board, person=role.person, organisation=firm)
    liv, meeting = make.colleague(firm), meet(make, board, 2)
    on(march(20))
    note_all(browser, meeting)
    browser.sign_in(liv)
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    on(march(21))
    browser.send("governance.strike_out_seat", id=seat.id, expect=409)
    follows = {"email": liv.email, "starts_on": "2027-03-08"}
    browser.fill("governance.hand_on_seat", follows, id=seat.id)
    assert latest_seat(session, liv).starts_at == seat.ends_at == march(7, 23)


@pytest.mark.parametrize("entered", [march(5, 18), march(6)], ids=["that evening", "the day after"])
def test_who_was_followed_in_the_meeting_keeps_their_vote(browser, make, board, seat, on, entered):
    meeting, vote = meet(make, board, 5), f"vote_{seat.id.hex}"
    on(entered)
    note_all(browser, meeting)
    browser.fill(
        "governance.resolve",
        {"outcome": "adopted", "title": "Loan", "text": "We borrow."} | {vote: "no"},
        id=meeting.items[0].id,
    )
    follows = {"email": make.Person().email, "starts_on": entered.date().isoformat()}
    browser.fill("governance.hand_on_seat", follows, id=seat.id)
    browser.send("governance.send_minutes", id=meeting.id)
    assert present(browser, meeting) == "3 of 3"


def test_a_member_who_becomes_a_deputy_leaves_no_extra_vote(browser, make, board, seat, on):
    make.BodySeat(body=board, deputy_of=seat)
    page = browser.get("governance.appoint", slug="styret")
    eva = next(o["value"] for o in page.select("[name=deputy_of_id] option") if "Eva" in o.text)
    steps_down = {"email": seat.person.email, "deputy_of_id": eva}
    browser.fill("governance.appoint", steps_down, slug="styret")
    browser.fill("governance.appoint", {"email": make.Person().email}, slug="styret")
    meeting = meet(make, board, 5)
    on(march(6))
    note_all(browser, meeting)
    assert present(browser, meeting) == "3 of 3"


def tick(browser, meeting, *members):
    ticks = {"members": [str(each.id) for each in members]}
    browser.fill("governance.meeting_attendance", ticks, id=meeting.id)


@pytest.mark.parametrize("members", [1, 2])
def test_a_member_that_was_merged_since_is_there_once(app, browser, make, session, on, members):
    firms = [make.voting_member() for _each in range(3)]
    meeting = meet(make, make.Body(kind=BodyKind.ASSEMBLY), 5)
    survivor = firms[1] if members == 2 else make.Organisation()
    on(march(6))
    tick(browser, meeting, firms[0])
    merge_organisations(app, session, make, survivor, firms[0])
    tick(browser, meeting, survivor)  # the list shows it without a tick
    assert present(browser, meeting) == f"{members} of 3"


@pytest.mark.parametrize("rivals", [False, True])
def test_a_former_member_of_a_group_came_to_an_earlier_meeting(browser, make, session, on, rivals):
    make.Body(slug="group", kind=BodyKind.WORKING_GROUP, rivals=rivals)
    per = make.Person(name="Per Dahl")
    term = {"email": per.email, "starts_on": "2026-01-01", "ends_on": "2026-12-31"}
    browser.fill("governance.appoint", term, slug="group")
    held = facts(days(-120)) | {"called": "By phone"}
    browser.fill("governance.enter_meeting", held, slug="group")
    meeting = session.scalars(select(BodyMeeting)).one()
    assert "Per Dahl" in browser.get("governance.meeting_attendance", id=meeting.id).main.text


def test_a_seat_is_not_taken_from_under_a_resolution(browser, make, seat, liv, met):
    make.Resolution(body=met.body, item=met.items[0])
    follows = {"email": liv.email, "starts_on": "2027-03-05"}
    page = browser.fill("governance.hand_on_seat", follows, id=seat.id, expect=422)
    assert "Per Dahl had a vote at a meeting on this day" in page.main.text
    browser.fill("governance.hand_on_seat", follows | {"starts_on": "2027-03-06"}, id=seat.id)
    assert present(browser, met) == "3 of 3"


@pytest.mark.parametrize("holder_came", [True, False])
def test_a_seat_that_changes_hands_in_a_meeting_is_one_vote(
    browser, make, board, seat, liv, on, holder_came
):
    meeting = meet(make, board, 5)
    on(march(5, 13))
    browser.fill("governance.hand_on_seat", {"email": liv.email}, id=seat.id)
    boxes = browser.get("governance.meeting_attendance", id=meeting.id).select("[name=there]")
    there = [box["value"] for box in boxes if holder_came or box["value"] != str(seat.id)]
    assert len(there) == 3 + holder_came
    browser.fill("governance.meeting_attendance", {"there": there}, id=meeting.id)
    assert present(browser, meeting) == "3 of 3"


@pytest.mark.parametrize(("size", "has_deputy"), [(3, False), (3, True), (4, True)])
def test_a_seat_given_anew_in_a_meeting_is_one_vote_unless_its_deputy_stands_in(
    browser, make, board, seat, liv, on, size, has_deputy
):
    board.size = size
    if has_deputy:
        make.BodySeat(body=board, deputy_of=seat)
    meeting = meet(make, board, 5)
    on(march(5, 13))
    browser.send("governance.end_seat", id=seat.id)
    on(march(5, 14))
    browser.fill("governance.appoint", {"email": liv.email}, slug="styret")
    note_all(browser, meeting)
    assert present(browser, meeting) == f"{size} of {size}"


def test_who_hands_on_and_gets_another_seat_keeps_a_vote(browser, make, board, seat, liv, on):
    board.size = 4
    meeting = meet(make, board, 5)
    on(march(5, 13))
    browser.fill("governance.hand_on_seat", {"email": liv.email}, id=seat.id)
    on(march(5, 14))
    browser.fill("governance.appoint", {"email": seat.person.email}, slug="styret")
    note_all(browser, meeting)
    assert present(browser, meeting) == "4 of 4"


@pytest.mark.parametrize("hands_on_first", [True, False])
def test_who_moves_to_a_colleagues_seat_adds_no_vote(
    browser, make, board, seat, liv, on, hands_on_first
):
    board.size = 4
    leaving, meeting = make.BodySeat(body=board, role="vice_chair"), meet(make, board, 5)
    on(march(5, 13))
    if hands_on_first:
        browser.fill("governance.hand_on_seat", {"email": liv.email}, id=seat.id)
    on(march(5, 14))
    browser.fill("governance.hand_on_seat", {"email": seat.person.email}, id=leaving.id)
    if not hands_on_first:
        browser.fill("governance.appoint", {"email": liv.email}, slug="styret")
    note_all(browser, meeting)
    assert present(browser, meeting) == "4 of 4"


def test_a_seat_that_changes_hands_twice_in_a_meeting_is_one_vote(
    browser, session, make, board, seat, liv, on
):
    meeting, between = meet(make, board, 5), make.Person()
    on(march(5, 13))
    browser.fill("governance.hand_on_seat", {"email": between.email}, id=seat.id)
    on(march(5, 14))
    follows = {"email": liv.email, "starts_on": "2027-03-05"}
    browser.fill("governance.hand_on_seat", follows, id=latest_seat(session, between).id)
    note_all(browser, meeting)
    assert present(browser, meeting) == "3 of 3"


def test_a_wrong_successor_is_corrected_from_the_same_first_day(
    browser, session, make, board, seat, liv, on
):
    meeting, namesake = meet(make, board, 5), make.Person(name="Liv Aas")
    first = {"starts_on": "2027-03-05"}
    browser.fill("governance.hand_on_seat", first | {"email": namesake.email}, id=seat.id)
    on(march(6))
    note_all(browser, meeting)
    make.Resolution(body=board, item=meeting.items[0])
    wrong = latest_seat(session, namesake)
    browser.fill("governance.hand_on_seat", first | {"email": liv.email}, id=wrong.id)


def test_deputy_and_successor_do_not_both_vote(browser, session, make, board, seat, liv, on):
    deputy, meeting = make.BodySeat(body=board, deputy_of=seat), meet(make, board, 5)
    on(march(5, 13))
    browser.fill("governance.hand_on_seat", {"email": liv.email}, id=seat.id)
    boxes = browser.get("governance.meeting_attendance", id=meeting.id).select("[name=there]")
    there = [box["value"] for box in boxes if box["value"] != str(seat.id)]
    browser.fill("governance.meeting_attendance", {"there": there}, id=meeting.id)
    votes = {f"vote_{each.id.hex}": "no" for each in (deputy, latest_seat(session, liv))}
    words = {"outcome": "rejected", "title": "Loan", "text": "We borrow."}
    browser.fill("governance.resolve", words | votes, id=meeting.items[0].id, expect=422)


@pytest.mark.parametrize("what", ["quorum", "votes"])
def test_a_new_member_does_not_share_the_vote_of_one_who_stays(
    browser, session, make, board, seat, liv, on, what
):
    board.size = 4
    meeting = meet(make, board, 5)
    on(march(5, 13))
    browser.fill("governance.hand_on_seat", {"email": "", "starts_on": "2027-03-05"}, id=seat.id)
    on(march(5, 14))
    browser.fill("governance.appoint", {"email": liv.email}, slug="styret")
    note_all(browser, meeting)
    if what == "quorum":
        assert present(browser, meeting) == "4 of 4"
    else:
        votes = {f"vote_{each.id.hex}": "no" for each in (seat, latest_seat(session, liv))}
        words = {"outcome": "rejected", "title": "Loan", "text": "We borrow."}
        browser.fill("governance.resolve", words | votes, id=meeting.items[0].id)


def test_who_was_there_before_a_merge_stays_so_at_other_meetings_and_beside_others(
    app, browser, make, session, on
):
    merged, other, survivor = make.voting_member(), make.voting_member(), make.Organisation()
    assembly = make.Body(kind=BodyKind.ASSEMBLY)
    first, second = meet(make, assembly, 4), meet(make, assembly, 5)
    on(march(6))
    tick(browser, first, merged)
    merge_organisations(app, session, make, survivor, merged)
    tick(browser, second, survivor)
    tick(browser, first, other)
    assert present(browser, first) == "2 of 2"


def test_a_membership_that_had_ended_does_not_make_a_merged_member_two(
    app, browser, make, session, on
):
    merged, survivor = make.voting_member(), make.Organisation()
    make.Membership(organisation=survivor, ends_on=date(2025, 1, 1), end_reason="resigned")
    meeting = meet(make, make.Body(kind=BodyKind.ASSEMBLY), 5)
    on(march(6))
    tick(browser, meeting, merged)
    merge_organisations(app, session, make, survivor, merged)
    tick(browser, meeting, survivor)
    assert present(browser, meeting) == "1 of 1"
