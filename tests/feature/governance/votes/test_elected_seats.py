"""An election gives a seat as the office would: after the right one, with all that follows."""

import pytest
from sqlalchemy import select

from portal.models import (
    Ballot,
    BallotState,
    BodyJoining,
    BodySeat,
    OutgoingMail,
    RequestState,
    SeatRole,
)
from tests.factories.base import days
from tests.feature.governance.bodies.conftest import GROUP, seats
from tests.feature.governance.merges import merge_organisations, merge_people
from tests.feature.governance.votes.test_counting import certify


@pytest.fixture
def elect(browser, make):
    def hold(body, *people, organisation=None):
        member = make.voting_member(votes=1)
        ballot = make.Ballot(
            kind="election", seats=len(people), seats_body=body, state=BallotState.SCHEDULED
        )
        terms = {"ballot": ballot, "answer": "candidate", "organisation": organisation}
        options = [make.BallotOption(person=each, **terms) for each in people]
        browser.sign_in(make.colleague(member))
        chosen = {"chosen": [str(option.id) for option in options]}
        browser.fill("governance.cast_vote", chosen, id=ballot.id, slug=member.slug)
        ballot.opens_at, ballot.closes_at = days(-8), days(-1)
        certify(browser, make, ballot)

    return hold


@pytest.fixture
def appoint(browser, make):
    def give(name, **terms):
        person = make.Person(name=name)
        browser.sign_in(make.staff("membership"))
        browser.fill("governance.appoint", {"email": person.email, **terms}, slug="board")
        return person

    return give


@pytest.fixture
def board(make):
    return make.Body(slug="board", term_months=24)


def test_deputies_follow_their_own_member_into_the_new_term(session, board, appoint, elect):
    people = [appoint(name, ends_on=str(days(30).date())) for name in ("Ada", "Bo")]
    first_terms = seats(session)
    elect(board, *people)
    for seat in first_terms:
        until = str(days(400).date())
        appoint(f"For {seat.person.name}", deputy_of_id=str(seat.id), ends_on=until)
    later = [seat for seat in seats(session) if seat.deputy_of and seat.ends_at > days(100)]
    assert {
        (seat.person.name, seat.deputy_of.person.name, seat.deputy_of in first_terms)
        for seat in later
    } == {("For Ada", "Ada", False), ("For Bo", "Bo", False)}


def test_who_is_elected_just_after_their_term_keeps_the_deputy(session, make, board, elect):
    old = make.BodySeat(body=board, ends_at=days(-0.5))
    deputy = make.BodySeat(body=board, deputy_of=old).person
    elect(board, old.person)
    new = seats(session, person_id=old.person_id)[-1]
    assert seats(session, person_id=deputy.id)[-1].deputy_of == new


def test_an_outgoing_chair_is_elected_as_a_member_and_the_incoming_as_chair(
    browser, session, make, board, appoint, elect
):
    ada = appoint("Ada", role="chair", ends_on=str(days(30).date()))
    bo = make.Person()
    browser.fill("governance.hand_on_seat", {"email": bo.email}, id=seats(session)[0].id)
    elect(board, ada, bo)
    roles = [[seat.role for seat in seats(session, person_id=each.id)] for each in (ada, bo)]
    assert roles == [[SeatRole.CHAIR, SeatRole.MEMBER], [SeatRole.CHAIR, SeatRole.CHAIR]]


@pytest.mark.parametrize("way", ["election", "office", "organisation"])
def test_who_gets_a_seat_asks_for_one_no_more(browser, make, elect, way):
    group, firm = make.Body(joining=BodyJoining.REQUEST, **GROUP), make.Organisation()
    request = make.SeatRequest(body=group, person=make.colleague(firm, "member"), organisation=firm)
    left = {"ends_at": days(-1), "awaits_successor": True, "reason": "left"}
    old = make.BodySeat(body=group, organisation=firm, **left)
    if way == "election":
        elect(group, request.person)
    else:
        browser.sign_in(make.staff("membership") if way == "office" else make.colleague(firm))
        browser.fill("governance.hand_on_seat", {"email": request.person.email}, id=old.id)
    assert request.state is not RequestState.OPEN


def test_who_leaves_their_company_hears_that_a_seat_to_come_is_gone(browser, session, make, board):
    firm = make.Organisation()
    role = make.Affiliation(person=make.Person(), organisation=firm, role="member")
    make.BodySeat(body=board, person=role.person, organisation=firm, starts_at=days(10))
    browser.sign_in(make.colleague(firm))
    browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    texts = session.scalars(select(OutgoingMail.text).filter_by(person_id=role.person_id))
    assert any("is taken back" in " ".join(text.split()) for text in texts)


def test_an_incoming_chair_without_a_last_day_stays_so(browser, session, make, appoint, elect):
    board, bo = make.Body(slug="board", term_months=None), make.Person(name="Bo")
    appoint("Ada", role="chair", ends_on=str(days(30).date()))
    [ada] = seats(session)
    browser.fill("governance.hand_on_seat", {"email": bo.email}, id=ada.id)
    elect(board, bo)
    session.expire_all()
    [his] = [seat for seat in seats(session) if seat.ends_at is None]
    assert (his.person, his.role, his.starts_at) == (bo, SeatRole.CHAIR, ada.ends_at)


@pytest.mark.parametrize("has_left", [True, False])
def test_a_winner_who_left_whom_they_stood_for_goes_on_for_whom_they_sit(
    session, make, board, elect, has_left
):
    stood_for, sits_for = make.voting_member(), make.voting_member()
    per = make.colleague(sits_for)
    if has_left:
        make.Affiliation(person=per, organisation=stood_for, starts_at=days(-9), ends_at=days(-2))
    make.BodySeat(body=board, person=per, organisation=sits_for, ends_at=days(20))
    elect(board, per, organisation=stood_for)
    assert seats(session)[-1].organisation == (sits_for if has_left else stood_for)


@pytest.mark.parametrize("ends_in", [2, -0.5], ids=["still runs", "ran out"])
def test_a_chair_whose_term_ran_out_before_the_protocol_stays_so(session, make, elect, ends_in):
    body, firm = make.Body(term_months=24), make.voting_member()
    kari = make.colleague(firm)
    terms = {"role": SeatRole.CHAIR, "organisation": firm, "ends_at": days(ends_in)}
    make.BodySeat(body=body, person=kari, **terms)
    elect(body, kari)  # closed a day ago, within her term
    new = session.scalar(select(BodySeat).filter_by(person=kari).order_by(BodySeat.id.desc()))
    assert (new.role, new.organisation_id) == (SeatRole.CHAIR, firm.id)


def test_a_winner_does_not_sit_for_a_company_that_they_left(session, make, elect):
    body, firm, kari = make.Body(term_months=24), make.voting_member(), make.Person()
    make.Affiliation(
        person=kari, organisation=firm, role="member", starts_at=days(-400), ends_at=days(-2)
    )
    make.BodySeat(body=body, person=kari, organisation=firm, starts_at=days(-300), ends_at=days(-4))
    elect(body, kari)
    new = session.scalar(select(BodySeat).filter_by(person=kari).order_by(BodySeat.id.desc()))
    assert new.organisation_id is None


def test_a_newcomer_who_left_whom_they_stood_for_sits_in_person(
    browser, session, make, board, elect
):
    firm, kari, meeting = make.voting_member(), make.Person(), make.BodyMeeting(body=board)
    make.Affiliation(person=kari, organisation=firm, starts_at=days(-400), ends_at=days(-2))
    elect(board, kari, organisation=firm)
    browser.sign_in(kari)
    browser.get("governance.meeting", id=meeting.id)
    assert seats(session)[-1].organisation_id is None


def test_a_winner_whose_company_was_merged_sits_for_the_one_that_is_kept(
    app, session, make, board, elect
):
    kept, firm = make.voting_member(), make.Organisation()
    kari = make.colleague(firm)
    merge_organisations(app, session, make, kept, firm)
    elect(board, kari, organisation=firm)
    assert seats(session)[-1].organisation_id == kept.id


def test_a_winner_without_a_seat_stays_on_the_desk_after_a_merge_of_accounts(
    app, browser, session, make, board, elect
):
    board.size, sits = 1, make.BodySeat(body=board)
    old, kept = make.Person(), make.Person(name="Liv Moe")
    elect(board, old)
    merge_people(app, session, make, kept, old)
    browser.sign_in(make.staff("membership"))
    assert "Liv Moe was elected and has no seat yet" in browser.get("site.desk").text
    browser.send("governance.end_seat", id=sits.id)
    browser.fill("governance.appoint", {"email": kept.email}, slug="board")
    assert "has no seat yet" not in browser.get("site.desk").text


def test_appointing_costs_the_same_however_many_were_elected_again(browser, make, elect):
    def statements(size):
        body = make.Body(term_months=24)
        members = [make.BodySeat(body=body, ends_at=days(30)) for _each in range(size)]
        for seat in members:
            make.BodySeat(body=body, deputy_of=seat, ends_at=days(400))
        elect(body, *(seat.person for seat in members))
        browser.sign_in(make.staff("membership"))
        page = browser.get("governance.appoint", slug=body.slug)
        offered = {option["value"] for option in page.select("#deputy_of_id option")}
        assert offered == {"", *(str(seat.id) for seat in members)}
        return browser.reads

    assert statements(12) == statements(2)


def test_a_winner_whose_term_runs_out_in_a_full_body_is_on_the_desk(browser, make, board, elect):
    board.size, liv = 1, make.Person(name="Liv Moe")
    make.BodySeat(body=board, person=liv, ends_at=days(30), created_at=days(-300))
    follows = make.BodySeat(body=board, starts_at=days(31))
    elect(board, liv)
    browser.sign_in(make.staff("membership"))
    assert "Liv Moe was elected and has no seat yet" in browser.get("site.desk").text
    browser.send("governance.end_seat", id=follows.id)
    browser.fill("governance.hand_on_seat", {}, id=seats(browser.session, person_id=liv.id)[0].id)
    assert "has no seat yet" not in browser.get("site.desk").text


def test_the_vote_names_who_waits_for_a_seat_to_those_who_run_it(browser, session, make, elect):
    full, absent = make.Body(size=1), make.voting_member()
    make.BodySeat(body=full)
    elect(full, make.Person(name="Ada"))
    id = session.scalars(select(Ballot.id)).one()
    waits = "Ada was elected, and there was no empty seat."
    assert waits in browser.get("governance.ballot", id=id).text
    browser.sign_in(make.colleague(absent))
    page = browser.get("governance.ballot", id=id)
    assert "It did not vote." in page.text
    assert waits not in page.text


def test_a_seat_elsewhere_or_as_a_deputy_is_not_the_one_that_was_won(at, browser, make, elect):
    full, ada = make.Body(size=1), make.Person(name="Ada")
    make.BodySeat(body=full, person=ada, deputy_of=make.BodySeat(body=full))
    make.BodySeat(person=ada)
    elect(full, ada)
    make.BodySeat(body=full, person=ada, starts_at=days(-9000), ends_at=days(-8000))  # entered late
    assert "Ada was elected and has no seat yet" in browser.get("site.desk").text
    elect(make.Body(), make.Person())
    newest = browser.session.scalar(select(Ballot.id).where(Ballot.seats_body != full))
    assert "Ada" not in browser.get("governance.ballot", id=newest).main.text
    at(days(91))
    browser.sign_in(make.staff("membership"))
    assert "has no seat yet" not in browser.get("site.desk").text


def test_a_winner_keeps_their_seat_in_another_body(session, make, board, elect):
    chair = make.BodySeat(role=SeatRole.CHAIR)
    elect(board, chair.person)
    assert chair.ends_at is None
    assert [seat.role for seat in seats(session, body_id=board.id)] == [SeatRole.MEMBER]


def test_a_deputy_who_is_to_follow_a_member_stands_in_until_then(
    browser, session, board, appoint, elect
):
    appoint("Ada", ends_on=str(days(30).date()))
    [ada] = seats(session)
    bo = appoint("Bo", deputy_of_id=str(ada.id))
    browser.fill("governance.hand_on_seat", {"email": bo.email}, id=ada.id)
    elect(board, bo)
    session.expire_all()
    assert seats(session, person_id=bo.id)[0].ends_at == ada.ends_at
