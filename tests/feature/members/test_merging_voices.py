"""One person has one voice after a merge, and the preview tells what somebody has to see to."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.extensions import db
from portal.governance.strategy.service.responses import add_responses
from portal.members.merges.preview import moving_rows
from portal.models import (
    BallotEntitlement,
    Consultation,
    ConsultationResponse,
    MergeRecord,
    NumberKind,
    OfficePost,
)
from portal.platform.database import transaction
from tests.factories.base import days
from tests.feature.governance.merges import merge_organisations, merge_people

pytestmark = pytest.mark.both_databases


@pytest.fixture
def survivor(make):
    return make.Person()


@pytest.fixture
def lost(make):
    return make.Person()


@pytest.fixture
def merge(app, session, make, survivor, lost):
    return lambda: merge_people(app, session, make, survivor, lost)


def voice(make, consultation, person, *, sent):
    response = make.ConsultationResponse(
        consultation=consultation, organisation=None, person=person,
        saved_at=days(-1), sent_at=days(-1) if sent else None,
    )  # fmt: skip
    make.ConsultationAnswer(response=response, question__consultation=consultation)


@pytest.mark.parametrize(
    ("sent", "stay", "told"),
    [
        ((), ["kept"], {"drafts_deleted": 1}),
        (("kept",), ["kept"], {"drafts_deleted": 1}),
        (("lost",), ["lost"], {"drafts_deleted": 1}),
        (("kept", "lost"), ["kept", "lost"], {"answered_twice": 1}),
    ],
)
def test_nobody_can_send_a_second_answer_to_a_consultation(
    app, session, make, merge, survivor, lost, sent, stay, told
):
    body, people = make.Body(), {"kept": survivor, "lost": lost}
    consultation = make.Consultation(bodies=[body])
    make.BodySeat(body=body, person=survivor)
    for name, person in people.items():
        voice(make, consultation, person, sent=name in sent)
    preview = merge()
    with app.app_context(), transaction():
        add_responses(db.session.get_one(Consultation, consultation.id), now=days(0))
    asked = set(session.scalars(select(ConsultationResponse.person_id)))
    assert asked == {people[name].id for name in stay}
    assert preview == told


def test_a_consultation_that_is_over_stays_as_it_was(session, make, merge, survivor, lost):
    consultation = make.Consultation(closes_on=days(-2).date())
    voice(make, consultation, survivor, sent=False)
    voice(make, consultation, lost, sent=True)
    voice(make, make.Consultation(closes_on=days(-2).date()), lost, sent=False)
    assert merge() == {}
    assert len(session.scalars(select(ConsultationResponse.id)).all()) == 3


def test_the_preview_tells_of_an_answer_in_writing_that_counts_no_more(make, merge, lost):
    make.WrittenAnswer(seat__person=lost)
    assert merge() == {"answers_lapse": 1, "own_seats_end": 1}


def test_the_preview_tells_who_was_at_a_meeting_twice(make, merge, survivor, lost):
    for state in ("held", "approved"):
        meeting = make.BodyMeeting(state=state, starts_at=days(-1))
        for person in (survivor, lost):
            make.MeetingAttendance(meeting=meeting, seat__person=person)
    missed = make.BodyMeeting(state="held", starts_at=days(-1))
    make.MeetingAttendance(meeting=missed, seat__person=lost)
    make.MeetingAttendance(meeting=missed, seat__person=survivor, presence="absent")
    assert merge() == {"present_twice": 1, "own_seats_end": 3}


def test_the_preview_tells_which_resolutions_a_task_opens(make, merge, survivor, lost):
    closed = make.FollowUp(owner=lost, resolution__audience="body").resolution
    make.BodySeat(body=closed.body)
    make.BodySeat(body=closed.body, person=survivor, ends_at=days(-1))
    make.FollowUp(resolution__audience="body")
    make.FollowUp(owner=lost, resolution__audience="everybody")
    known = make.FollowUp(owner=lost, resolution__audience="body").resolution
    make.BodySeat(body=known.body, person=survivor)
    assert merge() == {"resolutions_open": 1}


def test_the_preview_tells_of_an_expert_who_cannot_sign_in_any_more(make, merge, lost):
    make.AssessmentExpert(person=lost)
    make.AssessmentExpert(person=lost, assessment__state="given_up", assessment__reason="Later.")
    assert merge() == {"expert_stays": 1}


def test_the_preview_tells_of_no_expert_whose_access_was_ended(make, merge, lost):
    make.AssessmentExpert(person=lost, ended_at=days(-1))
    assert merge() == {}


def test_the_preview_tells_of_two_posts_at_once(session, merge, survivor, lost):
    post = {"title": "Manager", "percent": 100}
    for person in (survivor, lost):
        session.add(OfficePost(person=person, from_on=date(2020, 1, 1), **post))
    session.add(OfficePost(person=lost, from_on=date(2019, 1, 1), to_on=date(2020, 1, 1), **post))
    session.add(
        OfficePost(person=survivor, from_on=date(2018, 1, 1), to_on=date(2019, 1, 1), **post)
    )
    assert merge() == {"posts_overlap": 1}


def test_the_preview_tells_of_two_places_at_one_event(make, merge, survivor, lost):
    ticket = make.ticket(make.Event(), 5)
    for person in (survivor, lost):
        make.guest(ticket, person=person, email=person.email)
    make.guest(make.ticket(make.Event(), 5), person=lost, email=lost.email)
    for event, state in ((make.Event(past=True), "confirmed"), (make.Event(), "withdrawn")):
        ticket = make.ticket(event, 5)
        for person in (survivor, lost):
            make.guest(ticket, state, person=person, email=person.email)
    assert merge() == {"places_twice": 1}


def test_the_preview_tells_of_delegates_whose_letters_are_copied_no_more(make, merge, lost):
    for event in (make.Event(), make.Event(past=True)):
        make.delegate(make.ticket(event, 5), registered_by=lost)
    ticket = make.ticket(make.Event(), 5)
    make.delegate(ticket, "withdrawn", registered_by=lost)
    make.delegate(ticket, registered_by=lost, person=lost, email=lost.email)
    assert merge() == {"coordinates_no_more": 1}


def test_of_two_mentors_the_kept_one_goes_on(session, make, merge, survivor, lost):
    own = make.Mentoring(mentor__person=survivor)
    other = make.Mentoring(mentor__person=lost, participation=own.participation)
    merge()
    session.expire_all()
    assert (own.ended_on, own.mentor.ended_on) == (None, None)
    assert other.ended_on
    assert other.mentor.ended_on


def test_the_preview_tells_of_seats_and_parts_held_for_a_company(app, session, make):
    kept, lost = make.Organisation(), make.Organisation()
    held = {"person": make.colleague(lost), "organisation": lost}
    seat, part = make.BodySeat(**held), make.InitiativePerson(**held)
    make.BodySeat(**held, ends_at=days(-1))
    request = make.HelpRequest(organisation=lost)
    preview = merge_organisations(app, session, make, kept, lost)
    session.expire_all()
    assert (seat.awaits_successor, seat.organisation, request.organisation) == (True, kept, kept)
    assert part.ended_at
    assert preview == {"people_asked": 1, "seats_end": 1, "parts_end": 1}
    moving = {name for name, _rule in moving_rows(session.scalars(select(MergeRecord)).one())}
    assert {"Seats in bodies, as history", "Roles in initiatives, as history"} <= moving


def test_the_preview_tells_of_the_draft_of_a_company_that_is_deleted(app, session, make):
    own = make.ConsultationResponse()
    lost = make.ConsultationResponse(consultation=own.consultation, saved_at=days(-1)).organisation
    make.ConsultationResponse(organisation=lost, saved_at=days(-1))
    assert merge_organisations(app, session, make, own.organisation, lost) == {"drafts_deleted": 1}


@pytest.mark.parametrize("number", [None, "310000007"], ids=["here twice", "taken over"])
def test_a_member_that_was_here_twice_goes_on_with_the_answer_that_it_sent(
    app, session, make, number
):
    kept = make.Organisation(number="300000002", number_kind=NumberKind.NORWEGIAN)
    kind = NumberKind.NORWEGIAN if number else NumberKind.NONE
    lost = make.Organisation(number=number, number_kind=kind)
    consultation = make.ConsultationResponse(organisation=kept).consultation
    make.ConsultationResponse(
        consultation=consultation, organisation=lost, saved_at=days(-1), sent_at=days(-1)
    )
    merge_organisations(app, session, make, kept, lost)
    session.expire_all()
    rows = session.scalars(select(ConsultationResponse))
    has_sent = {row.organisation: row.sent_at is not None for row in rows}
    assert has_sent == ({kept: False, lost: True} if number else {kept: True})


def test_the_preview_tells_of_answers_that_end_with_the_seat_of_an_organisation(app, session, make):
    stays, goes = make.Organisation(), make.Organisation(number=None)
    for each in (stays, goes):
        make.WrittenAnswer(seat__person=make.colleague(each), seat__organisation=each)
    held = {"seat__person": make.colleague(goes), "seat__organisation": goes}
    make.WrittenAnswer(procedure__state="cancelled", procedure__cancel_reason="Wrong.", **held)
    preview = merge_organisations(app, session, make, stays, goes)
    assert (preview["seats_end"], preview.get("answers_lapse")) == (2, 1)


def test_the_preview_tells_of_an_event_that_is_under_way(make, merge, survivor, lost):
    event = make.Event(past=True)
    event.ends_at = days(2)
    ticket = make.ticket(event, 5)
    for person in (survivor, lost):
        make.guest(ticket, person=person, email=person.email)
    make.delegate(ticket, registered_by=lost)
    assert merge() == {"places_twice": 1, "coordinates_no_more": 1}


@pytest.mark.parametrize("merged", ["accounts", "companies"])
def test_the_drafts_of_others_stay(app, session, make, survivor, lost, merged):
    draft = make.ConsultationResponse(saved_at=days(-1))
    sent = {"consultation": draft.consultation, "saved_at": days(-1), "sent_at": days(-1)}
    if merged == "accounts":
        make.ConsultationResponse(organisation=None, person=lost, **sent)
        merge_people(app, session, make, survivor, lost)
    else:
        double = make.ConsultationResponse(**sent).organisation
        merge_organisations(app, session, make, make.Organisation(), double)
    assert len(session.scalars(select(ConsultationResponse.id)).all()) == 2


def test_no_vote_lapses_in_a_secret_ballot_or_one_that_was_called_off(app, session, make):
    kept, lost = make.Organisation(), make.Organisation()
    for ballot in (make.ballot("open", secret=True), make.ballot("cancelled")):
        for each in (kept, lost):
            session.add(BallotEntitlement(ballot_id=ballot.id, organisation=each, weight=1))
    assert "votes_lapse" not in merge_organisations(app, session, make, kept, lost)


def test_the_vote_of_a_company_that_was_taken_over_makes_no_other_a_second_one(app, session, make):
    kept, bought, lost = (
        make.Organisation(number=number, number_kind=NumberKind.NORWEGIAN)
        for number in ("300000002", "310000007", "974760673")
    )
    vote = {"ballot_id": make.ballot("open").id, "weight": 1}
    used = {"voted_at": days(-0.5), "voted_by_id": make.Person().id}
    session.add(BallotEntitlement(organisation=bought, **vote, **used))
    session.add(BallotEntitlement(organisation=lost, **vote))
    merge_organisations(app, session, make, kept, bought)
    assert "votes_lapse" not in merge_organisations(app, session, make, kept, lost)


def test_the_preview_counts_no_seat_that_goes_on(app, session, make):
    kept, lost = make.Organisation(), make.Organisation()
    seat = make.BodySeat(person=make.colleague(kept), organisation=lost)
    preview = merge_organisations(app, session, make, kept, lost)
    session.expire_all()
    assert (seat.ends_at, seat.organisation) == (None, kept)
    assert preview == {}


def test_the_preview_counts_no_seat_that_was_taken_back_before_it_began(make, merge, lost):
    first = days(30)
    make.BodySeat(person=lost, starts_at=first, ends_at=first)
    assert merge() == {}
