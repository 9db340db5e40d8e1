"""What can be reached in two ways is asked, done and told alike in both."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.governance.meetings.queries.written_procedures import select_votes
from portal.models import (
    BodyJoining,
    BodySeat,
    EmailAddress,
    OutgoingMail,
    Recusal,
    RequestState,
    SeatRole,
)
from tests.factories.base import days
from tests.feature.governance.bodies.conftest import GROUP, seats
from tests.feature.governance.merges import merge_organisations, merge_people


def letters_to(session, person):
    texts = session.scalars(select(OutgoingMail.text).filter_by(person_id=person.id))
    return " ".join(" ".join(texts).split())


def add_address(session, person):
    address = {"address": "second@data.example", "domain": "data.example", "is_primary": False}
    session.add(EmailAddress(person=person, verified_at=days(-1), **address))
    return address["address"]


def test_who_accepts_a_request_for_a_seat_proves_anew_who_they_are(at, office, session, make):
    firm = make.voting_member()
    request = make.SeatRequest(person=make.colleague(firm), organisation=firm)
    at(days(0) + timedelta(minutes=16))
    office.send("governance.accept_request", id=request.id, expect=403)
    assert (request.state, seats(session)) == (RequestState.OPEN, [])


@pytest.mark.parametrize("way", ["appointed", "accepted", "joins"])
def test_a_body_that_is_full_from_a_later_day_has_no_vote_too_many(office, session, make, way):
    joining = BodyJoining.OPEN if way == "joins" else BodyJoining.REQUEST
    group, firm = make.Body(slug="export", size=2, joining=joining, **GROUP), make.voting_member()
    ended = make.BodySeat(body=group, ends_at=days(-5), reason="ended")
    make.BodySeat(body=group, deputy_of=ended)
    make.BodySeat(body=group, starts_at=days(10))
    kari = make.colleague(firm)
    if way == "appointed":
        office.fill("governance.appoint", {"email": kari.email}, slug="export")
    elif way == "accepted":
        request = make.SeatRequest(body=group, person=kari, organisation=firm)
        office.send("governance.accept_request", id=request.id)
    else:
        office.sign_in(kari)
        office.send("governance.join_body", slug="export")
    votes = select_votes(BodySeat.body_id == group.id, now=days(11))
    assert len(session.scalars(votes).all()) == group.size


def test_who_asked_and_joins_once_the_group_is_open_asks_no_more(browser, make):
    group, firm = make.Body(slug="export", joining=BodyJoining.OPEN, **GROUP), make.voting_member()
    chair = make.BodySeat(body=group, role=SeatRole.CHAIR).person
    request = make.SeatRequest(body=group, person=make.colleague(firm), organisation=firm)
    browser.sign_in(request.person)
    browser.send("governance.join_body", slug="export")
    browser.sign_in(chair)
    assert "would like a seat" not in browser.get("site.desk").text


@pytest.mark.parametrize("kind", ["working_group", "board"])
def test_after_a_merge_the_organisation_that_is_kept_is_asked_for_a_successor(
    app, session, make, kind
):
    kept, firm = make.voting_member(), make.Organisation(display_name="Strime")
    asked, kari = make.colleague(kept), make.colleague(firm, "member", name="Kari Nes")
    owner = make.colleague(firm)
    make.BodySeat(body__kind=kind, person=kari, organisation=firm)
    make.BodySeat(organisation=kept, ends_at=days(-9), reason="left", awaits_successor=True)
    merge_organisations(app, session, make, kept, firm)
    assert "Kari Nes sat in" not in letters_to(session, owner)
    assert "Kari Nes sat in “The board” for Strime, which is now" in letters_to(session, asked)
    assert session.query(OutgoingMail).filter_by(person_id=asked.id).count() == 1


def test_after_a_merge_of_accounts_the_organisation_is_asked_for_a_successor(app, session, make):
    firm = make.voting_member()
    asked, kari = make.colleague(firm), make.colleague(firm, "member", name="Kari Nes")
    make.BodySeat(person=kari, organisation=firm)
    merge_people(app, session, make, make.Person(), kari)
    assert "Kari Nes sat in" in letters_to(session, asked)


def test_who_never_sat_in_a_body_that_is_dissolved_is_not_thanked(office, session, make):
    board = make.Body(slug="board")
    to_come, sits = (make.BodySeat(body=board, starts_at=days(9)).person for _each in range(2))
    make.BodySeat(body=board, person=sits, ends_at=days(9))
    office.send("governance.dissolve_body", slug="board")
    assert "is taken back" in letters_to(session, to_come)
    assert "Thank you for your work" in letters_to(session, sits)
    assert session.query(OutgoingMail).count() == 2


def test_a_candidate_is_found_by_a_second_address(office, session, make):
    election = make.Ballot(kind="election", state="draft", seats_body=make.Body())
    liv = make.Person()
    office.fill("governance.candidates", {"address": add_address(session, liv)}, id=election.id)
    assert liv in [option.person for option in election.options]


def test_an_interest_is_noted_by_a_second_address(office, session, make):
    item = make.AgendaItem(meeting__body__kind="assembly")
    liv = make.colleague(make.voting_member())
    answers = {"address": add_address(session, liv), "reason": "Her own company."}
    office.fill("governance.step_out", answers, id=item.id)
    assert session.scalars(select(Recusal.person_id)).all() == [liv.id]


def test_the_resolution_of_a_first_strategy_is_read_in_both_its_languages(office, make):
    words = {
        "title_en": "Growth",
        "title_nb": "Vekst",
        "text_en": "We grow.",
        "text_nb": "Vi gror.",
    }
    draft = make.Strategy(state="draft", resolution=None, **words)
    make.StrategyAim(strategy=draft)
    told = {"body_id": str(make.Body().id), "decided_on": "2024-05-02"}
    office.fill("governance.adopt_first_strategy", told, id=draft.id)
    titles, texts = draft.resolution.titles, draft.resolution.texts
    assert [titles.en, titles.nb, texts.en, texts.nb] == [*words.values()]
