"""Boards and groups on their pages: made, filled, left, handed on and written to."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import select

from portal.models import (
    Body,
    BodyKind,
    GovernanceAudience,
    OutgoingMail,
    RequestState,
    SeatRole,
)
from tests.factories.base import days
from tests.factories.members import today
from tests.feature.governance.bodies.conftest import GROUP, place_of, seats, subjects
from tests.support.browser import filled_in


def test_the_office_makes_a_board_and_gives_a_newcomer_a_seat(office, session):
    office.fill("governance.make_body", {"kind": "board", "name_en": "The board", "size": "2"})
    assert session.scalars(select(Body)).one().slug == "the-board"
    page = office.fill(
        "governance.appoint", {"email": "new@example.org", "role": "chair"}, slug="the-board",
        expect=422,
    )  # fmt: skip
    assert "Write the name, too" in page.text
    wish = {"email": "new@example.org", "name": "Ola Vik", "language": "en", "role": "chair"}
    office.fill("governance.appoint", wish, slug="the-board")
    page = office.get("governance.body", slug="the-board")
    assert "Ola Vik" in page.text
    assert "Chair" in page.text
    assert subjects(session) == {"Your seat in “The board”"}


def test_an_advisory_board_says_what_it_is_for_in_both_languages(office):
    terms = {
        "kind": "advisory_board", "name_en": "Advisers", "name_nb": "Rådet",
        "mandate_en": "They see us from **outside**.", "mandate_nb": "De ser oss **utenfra**.",
        "audience": "everybody",
    }  # fmt: skip
    office.fill("governance.make_body", terms)
    office.sign_out()
    for language, kind, mandate in (
        ("en", "Advisory board", "They see us from outside."),
        ("nb", "Rådgivende utvalg", "De ser oss utenfra."),
    ):
        office.language = language
        page = office.get("governance.body", slug="advisers")
        assert page.select_one(".lead").text == kind
        assert page.select_one("main .prose").text.strip() == mandate
        assert mandate in office.get("governance.bodies").main.text


def test_a_deputy_is_given_to_a_seat_of_this_board_and_takes_no_place(office, session, make):
    seat = make.BodySeat(body=make.Body(slug="board", size=1), person__name="Liv Moe")
    wish = {"email": make.Person(name="Ola Vik").email, "deputy_of_id": str(make.BodySeat().id)}
    office.fill("governance.appoint", wish, slug="board", expect=422)
    offered = office.get("governance.appoint", slug="board").find("option", string="Liv Moe")
    office.fill("governance.appoint", wish | {"deputy_of_id": offered["value"]}, slug="board")
    assert [each.person.name for each in seats(session, deputy_of_id=seat.id)] == ["Ola Vik"]
    row = office.get("governance.body", slug="board").find("strong", string="Ola Vik").parent
    assert "deputy of Liv Moe" in row.text
    offered = office.get("governance.appoint", slug="board").select("#deputy_of_id option")
    assert [each.text for each in offered] == ["Nobody", "Liv Moe"]


def test_there_is_one_chair_and_no_more_seats_than_there_are(office, session, make):
    board = make.Body(slug="board", size=1)
    make.BodySeat(body=board, role=SeatRole.CHAIR, person=make.Person(name="Liv Moe"))
    wish = {"email": make.Person().email, "role": "chair"}
    page = office.fill("governance.appoint", wish, slug="board", expect=422)
    assert "Liv Moe is Chair in that time" in page.text
    page = office.fill("governance.appoint", wish | {"role": "member"}, slug="board", expect=422)
    assert "Every seat with a vote is taken (1)" in page.text
    assert len(seats(session)) == 1


def test_who_sits_for_another_term_takes_no_second_seat(office, session, make):
    seat = make.BodySeat(body=make.Body(slug="board", size=2), ends_at=days(40))
    later = {"email": seat.person.email, "starts_on": f"{days(41):%Y-%m-%d}", "ends_on": ""}
    office.fill("governance.hand_on_seat", later, id=seat.id)
    assert "Empty seats in “The board”: 1" in office.get("site.desk").text
    office.fill("governance.appoint", {"email": make.Person().email}, slug="board")
    assert "Empty seats" not in office.get("site.desk").text
    wish = {"email": make.Person().email}
    assert (
        "Every seat with a vote is taken"
        in office.fill("governance.appoint", wish, slug="board", expect=422).text
    )
    assert len(seats(session)) == 3


def test_another_term_begins_the_day_after_the_last(office, make):
    midnight = datetime(2040, 2, 1, tzinfo=ZoneInfo("Europe/Oslo"))
    seat = make.BodySeat(body=make.Body(slug="board", term_months=12), ends_at=midnight)
    page = office.get("governance.hand_on_seat", id=seat.id)
    assert page.select_one("[name=starts_on]")["value"] == "2040-02-01"
    assert page.select_one("[name=ends_on]")["value"] == "2041-01-31"


def test_the_letter_says_in_days_how_long_the_term_is(office, session, make):
    make.Body(slug="board")
    term = {"starts_on": "2040-02-01", "ends_on": "2041-01-31"}
    office.fill("governance.appoint", {"email": make.Person().email} | term, slug="board")
    letter = session.scalars(select(OutgoingMail.text)).one().replace("\N{NO-BREAK SPACE}", " ")
    assert "Ordinary member, from 1 February 2040." in letter
    assert "Your term lasts until 31 January 2041." in letter


def test_without_an_address_the_same_person_has_another_term_by_the_same_rules(
    office, session, make
):
    rules = make.PageRevision()
    group = make.Body(slug="captions", rivals=True, term_months=12, **GROUP)
    seat = make.BodySeat(body=group, ends_at=days(40), rules=rules, rules_accepted_at=days(-9))
    office.fill("governance.hand_on_seat", id=seat.id)
    holders = [(each.person_id, each.rules_id) for each in seats(session)]
    assert holders == [(seat.person_id, rules.id)] * 2


def test_a_member_becomes_chair_and_keeps_the_rules_that_were_accepted(office, session, make):
    group = make.Body(slug="captions", rivals=True, **GROUP)
    rules = make.PageRevision()
    member = make.BodySeat(body=group, rules=rules, rules_accepted_at=days(-9))
    office.fill(
        "governance.appoint", {"email": member.person.email, "role": "chair"}, slug="captions"
    )
    chair = seats(session, body_id=group.id, ends_at=None)[0]
    assert (chair.role, chair.rules_id) == (SeatRole.CHAIR, rules.id)
    assert member.ends_at is not None


@pytest.mark.parametrize("ahead", [0, 30])
def test_a_deputy_or_a_member_takes_over_the_seat_of_somebody_else(office, session, make, ahead):
    board = make.Body(slug="board", size=3)
    first, second = make.Affiliation(), make.Affiliation()
    chair, member = (
        make.BodySeat(body=board, role=role, person=of.person, organisation=of.organisation)
        for role, of in ((SeatRole.CHAIR, first), (SeatRole.MEMBER, second))
    )
    deputy = make.BodySeat(body=board, deputy_of=member)
    day = {"starts_on": f"{today() + timedelta(days=ahead)}"}
    office.fill("governance.hand_on_seat", day | {"email": member.person.email}, id=chair.id)
    [next_chair] = seats(session, ends_at=None, role=SeatRole.CHAIR)
    assert next_chair.person == member.person
    assert next_chair.organisation == second.organisation
    office.fill("governance.hand_on_seat", day | {"email": deputy.person.email}, id=next_chair.id)
    [last] = seats(session, ends_at=None)
    assert (last.person, last.role, last.deputy_of) == (deputy.person, SeatRole.CHAIR, None)


@pytest.mark.both_databases
def test_a_seat_that_was_ended_or_handed_on_by_mistake_is_given_again(office, session, make):
    seat = make.BodySeat(body=make.Body(slug="board"), person__name="Liv Moe")
    deputy = make.BodySeat(body=seat.body, deputy_of=seat).person
    office.press("governance.body", "End the seat", slug="board")
    office.fill("governance.appoint", {"email": seat.person.email}, slug="board")
    [again] = seats(session, ends_at=None, person_id=seat.person_id)
    assert [each.deputy_of for each in seats(session, ends_at=None, person_id=deputy.id)] == [again]
    successor = make.Person()
    wrong = {"email": successor.email, "starts_on": f"{today() + timedelta(days=9)}"}
    office.fill("governance.hand_on_seat", wrong, id=again.id)
    assert "The term of Liv Moe ends" not in office.get("site.desk").text
    [mistake] = seats(session, person_id=successor.id)
    office.send("governance.end_seat", id=mistake.id)
    assert "The term of Liv Moe ends" in office.get("site.desk").text


def test_what_a_meeting_decided_last_week_is_entered_from_that_day(office, session, make):
    board = make.Body(slug="board")
    chair, member = make.BodySeat(body=board, role=SeatRole.CHAIR), make.BodySeat(body=board)
    last_week = {"starts_on": f"{today() - timedelta(days=7)}"}
    office.fill("governance.hand_on_seat", last_week, id=member.id)
    office.fill("governance.hand_on_seat", last_week | {"email": member.person.email}, id=chair.id)
    [now_chair] = seats(session, ends_at=None)
    assert (now_chair.person, now_chair.role) == (member.person, SeatRole.CHAIR)
    assert now_chair.starts_at == chair.ends_at < days(-5)


def test_who_gets_a_seat_of_a_strange_company_rests_and_the_office_reads_why(office, make):
    of = make.Affiliation(organisation__display_name="Strime")
    seat = make.BodySeat(person=of.person, organisation=of.organisation)
    office.fill("governance.hand_on_seat", {"email": make.Person().email}, id=seat.id)
    page = office.open("GET", office.response.location)
    assert "counts once whoever has it belongs to Strime" in page.text


def test_who_asked_and_is_appointed_has_the_answer(office, session, make, member):
    group = make.Body(slug="captions", **GROUP)
    asked = make.SeatRequest(body=group, person=member)
    office.fill("governance.appoint", {"email": member.email, "role": "chair"}, slug="captions")
    assert asked.state is RequestState.ACCEPTED
    assert subjects(session) == {"Your seat in “Captions”"}


def test_the_office_reads_why_a_seat_does_not_count_yet(office, make, member):
    make.Body(slug="captions", **GROUP)
    make.Organisation(display_name="Elvebyen")
    wish = {"email": member.email, "organisation": "Elvebyen"}
    office.fill("governance.appoint", wish, slug="captions")
    page = office.get("governance.body", slug="captions")
    assert "counts once whoever has it belongs to Elvebyen" in page.text


def test_a_term_that_ends_before_it_begins_is_explained(office, make):
    make.Body(slug="board")
    wish = {"email": make.Person().email, "starts_on": "2026-05-02", "ends_on": "2026-04-01"}
    page = office.fill("governance.appoint", wish, slug="board", expect=422)
    assert "The last day must come after the first." in page.text


def test_who_leaves_the_company_leaves_the_seat_to_a_successor(office, browser, session, make, app):
    firm = make.Organisation(display_name="Nordlys")
    head, leaver = make.colleague(firm), make.colleague(firm, "member", name="Kari Nes")
    colleague = make.colleague(firm, "member", name="Ola Vik")
    group = make.Body(slug="captions", **GROUP)
    seat = make.BodySeat(body=group, person=leaver, organisation=firm)
    place = place_of(session, leaver)
    office.send("members.end_affiliation", slug=firm.slug, id=place.id)
    assert (seat.awaits_successor, seat.reason) == (True, "left")
    assert "A seat of Nordlys in “Captions” is empty" in subjects(session)
    told = session.scalars(select(OutgoingMail.text).filter_by(person_id=leaver.id)).all()
    assert any("so your seat in “Captions” has ended" in text for text in told)
    assert "Name a successor of Kari Nes" in office.get("site.desk").text
    browser.sign_in(head)
    assert "Name a successor of Kari Nes" in browser.get("site.desk").text
    stranger = {"email": make.Person().email}
    page = browser.fill("governance.hand_on_seat", stranger, id=seat.id, expect=422)
    assert "Choose somebody who belongs to your organisation" in page.text
    browser.fill("governance.hand_on_seat", {"email": colleague.email}, id=seat.id)
    following = seats(session, person_id=colleague.id)[0]
    assert (following.organisation_id, following.ends_at) == (firm.id, None)
    assert not seat.awaits_successor


@pytest.mark.parametrize("kind", ["working_group", "board"])
def test_an_organisation_names_a_successor_from_the_letter_where_it_may(
    office, browser, session, make, kind
):
    firm = make.Organisation()
    head, leaver = make.colleague(firm), make.colleague(firm, "member")
    colleague = make.colleague(firm, "member")
    body = make.Body(kind=BodyKind.of(kind), audience=GovernanceAudience.BODY)
    seat = make.BodySeat(body=body, person=leaver, organisation=firm)
    office.send("members.end_affiliation", slug=firm.slug, id=place_of(session, leaver).id)
    letter = session.scalars(select(OutgoingMail).filter_by(person_id=head.id)).one()
    if kind == "board":
        assert "Our office sees to a successor." in letter.text
        assert "/boards/" not in letter.text
        return
    assert browser.address("site.desk") in letter.text
    browser.sign_in(head)
    assert browser.get("site.desk").select(f"a[href$='{seat.id}/hand-on']")
    page = browser.get("governance.hand_on_seat", id=seat.id)
    for link in page.select("main a[href^='/']"):
        browser.open("GET", link["href"])
    browser.fill("governance.hand_on_seat", {"email": colleague.email}, id=seat.id)
    browser.open("GET", browser.response.location)
    assert len(seats(session, person_id=colleague.id)) == 1


def test_the_chair_writes_to_the_whole_body_once(browser, session, make):
    board = make.Body(slug="board")
    chair = make.BodySeat(body=board, role=SeatRole.CHAIR).person
    make.BodySeat(body=board)
    make.BodySeat(body=board, ends_at=days(-1))
    browser.sign_in(chair)
    sent = {"subject": "Dinner", "text": "At **7**."}
    for _time in range(2):  # who goes back in the browser has the same words there
        browser.fill("governance.write_to_body", sent, slug="board")
    letters = session.scalars(select(OutgoingMail).filter_by(subject="Dinner")).all()
    assert len(letters) == 2
    assert {letter.written_by_id for letter in letters} == {chair.id}


def test_a_letter_sent_again_reaches_who_got_a_seat_since(office, session, make):
    first = make.BodySeat(body__slug="board")
    sent = {"subject": "Dinner", "text": "At seven."}
    office.fill("governance.write_to_body", sent, slug="board")
    forgotten = make.BodySeat(body=first.body)
    office.fill("governance.write_to_body", sent, slug="board")
    readers = session.scalars(select(OutgoingMail.recipient).filter_by(subject="Dinner"))
    assert sorted(readers) == sorted([first.person.email, forgotten.person.email])
    assert "Sent to 1 person." in office.get("governance.body", slug="board").text


def test_where_nobody_sits_nobody_types_a_letter_or_a_proposal(office, make):
    make.Body(slug="board")
    for page in ("governance.write_to_body", "governance.propose_in_writing"):
        assert not office.get(page, slug="board").select("main form")


def test_strangers_read_names_only_where_that_is_wanted(browser, session, make):
    seat = make.BodySeat(body__slug="board", body__audience=GovernanceAudience.EVERYBODY,
                         person__name="Liv Moe")  # fmt: skip
    assert "Liv Moe" not in browser.get("governance.body", slug="board").text
    seat.body.names_public = True
    assert "Liv Moe" in browser.get("governance.body", slug="board").text
    assert "The board" in browser.get("governance.bodies").text


def test_an_assembly_asks_for_who_leads_it_and_for_no_seats(office):
    terms = {"kind": "assembly", "name_nb": "Medlemsmøtet", "size": "40"}
    office.fill("governance.make_body", terms)
    page = office.get("governance.body", slug="medlemsmotet")
    assert "Now choose who leads it." in page.text
    assert "Give somebody a seat" not in page.text
    assert "Empty seats" not in office.get("site.desk").text


def test_whoever_represents_a_member_sits_in_the_assembly(browser, session, make, member):
    assembly = make.Body(slug="assembly", kind=BodyKind.ASSEMBLY, audience=GovernanceAudience.BODY)
    head = make.colleague(place_of(session, member).organisation, name="Liv Moe")
    browser.sign_in(member)
    browser.get("governance.body", slug="assembly", expect=404)
    browser.sign_in(head)
    browser.get("governance.body", slug=assembly.slug)
    page = browser.get("governance.people_of_body", slug="assembly")
    assert "Nordlys" in page.text
    assert "Liv Moe" in page.text


def test_experts_who_judge_the_cluster_are_led_to_no_page_that_is_closed_to_them(browser, make):
    public = {"audience": GovernanceAudience.EVERYBODY, "names_public": True}
    make.BodySeat(body=make.Body(slug="board", **public))
    browser.sign_in(make.Person())
    assert "Who sat here before" in browser.get("governance.body", slug="board").text
    browser.sign_in(make.AssessmentExpert().person)
    assert "Who sat here before" not in browser.get("governance.body", slug="board").text


def test_terms_that_end_and_empty_seats_are_on_the_desk(office, make):
    board = make.Body(slug="board", size=3)
    make.BodySeat(body=board, ends_at=days(40), person__name="Liv Moe")
    make.BodySeat(body=make.Body(slug="other"), ends_at=days(90), person__name="Ola Vik")
    page = office.get("site.desk").text
    assert "The term of Liv Moe ends" in page
    assert "Ola Vik" not in page
    assert "Empty seats in “The board”: 2" in page


def test_whoever_leaves_soon_finds_it_on_their_own_desk(browser, make, member):
    seat = make.BodySeat(body=make.Body(slug="board"), person=member, ends_at=days(40))
    browser.sign_in(member)
    assert "Your term in “The board” ends" in browser.get("site.desk").text
    make.BodySeat(body=seat.body, person=member, starts_at=days(41))
    assert "Your term" not in browser.get("site.desk").text


def test_a_dissolved_board_gives_no_rights_and_stays_to_be_read(office, browser, session, make):
    seat = make.BodySeat(body__slug="board", body__audience=GovernanceAudience.MEMBERS)
    make.SeatRequest(body=seat.body)
    office.press("governance.body", "Dissolve it", slug="board")
    assert seat.ends_at is not None
    assert subjects(session) == {
        "Your seat in “The board” has ended", "Your request for a seat in “The board”",
    }  # fmt: skip
    assert "Dissolved on" in office.get("governance.body", slug="board").text
    [link] = office.get("governance.bodies").select("main a[href='/boards/board']")
    assert link.find_parent("details").summary.text == "Dissolved boards and groups"
    browser.sign_in(seat.person)
    browser.get("governance.body", slug="board", expect=404)


def test_a_board_is_not_dissolved_while_people_wait_for_its_meeting(office, make):
    meeting = make.BodyMeeting(body__slug="board")
    page = office.send("governance.dissolve_body", slug="board", expect=409)
    assert "“Board meeting” is still to come. Cancel it first" in page.text
    office.fill("governance.cancel_meeting", {"reason": "The end."}, id=meeting.id)
    office.send("governance.dissolve_body", slug="board")


def test_two_who_edit_a_board_lose_nothing(office, make):
    body = make.Body(slug="board")
    page = office.get("governance.edit_body", slug="board")
    version = page.select_one("[name=edited_version]")["value"]
    office.fill("governance.edit_body", {"name_en": "First"}, slug="board")
    sent = {"name_en": "Second", "kind": "board", "audience": "members", "joining": "appointed",
            "notice_days": "7", "quorum_percent": "50", "edited_version": version}  # fmt: skip
    page = office.send("governance.edit_body", sent, slug=body.slug, expect=409)
    assert "First" in page.text


def test_what_everybody_may_read_is_found_and_in_the_sitemap(office, browser):
    about = {"kind": "committee", "mandate_en": "Lanterns on the quay."}
    office.fill("governance.make_body", about | {"name_en": "Open", "audience": "everybody"})
    office.fill("governance.make_body", about | {"name_en": "Closed", "audience": "body"})
    browser.sign_out()
    links = browser.get("search.results", q="lanterns").select("main a[href^='/boards/']")
    assert [link["href"] for link in links] == ["/boards/open"]
    listed = browser.client.get("/sitemap.xml").text
    assert "/boards/open" in listed
    assert "/boards/closed" not in listed


def test_the_page_of_a_member_names_its_people_in_boards(browser, session, make, member):
    firm = place_of(session, member).organisation
    make.BodySeat(body=make.Body(slug="board"), person=member, organisation=firm)
    browser.sign_in(member)
    assert "Kari Nes · Ordinary member" in browser.get("members.show", slug=firm.slug).text


@pytest.mark.both_databases
def test_a_seat_that_was_ended_before_it_began_stands_in_nobodys_way(office, make):
    board = make.Body(slug="board")
    seat = make.BodySeat(body=board, role=SeatRole.CHAIR, starts_at=days(9), person__name="Liv Moe")
    office.send("governance.end_seat", id=seat.id)
    chair = {"email": make.Person().email, "role": "chair"}
    office.fill("governance.appoint", chair, slug="board")
    assert "Liv Moe" not in office.get("governance.body", slug="board").main.text


def test_a_seat_that_has_not_begun_is_ended_once(office, session, make):
    seat = make.BodySeat(starts_at=days(9))
    office.send("governance.end_seat", id=seat.id)
    office.send("governance.end_seat", id=seat.id, expect=409)
    assert len(session.scalars(select(OutgoingMail)).all()) == 1


@pytest.mark.parametrize("slug", ["assembly", "board"])
def test_a_body_is_not_dissolved_while_members_vote_in_it_or_elect_to_it(office, make, slug):
    assembly, board = make.Body(slug="assembly", kind="assembly"), make.Body(slug="board")
    ballot = make.Ballot(
        kind="election", body=assembly, seats_body=board, state="scheduled", title_en="New chair"
    )
    page = office.send("governance.dissolve_body", slug=slug, expect=409)
    assert "“New chair” is still to come. Cancel it first" in page.text
    office.fill("governance.cancel_ballot", {"reason": "The end."}, id=ballot.id)
    office.send("governance.dissolve_body", slug=slug)


def test_who_has_a_next_term_hears_once_that_the_body_is_dissolved(office, session, make):
    seat = make.BodySeat(body__slug="board", ends_at=days(9))
    make.BodySeat(body=seat.body, person=seat.person, starts_at=seat.ends_at)
    office.send("governance.dissolve_body", slug="board")
    assert session.scalars(select(OutgoingMail.recipient)).all() == [seat.person.email]


def test_a_body_that_is_sent_twice_is_made_once(office, session):
    form = office.get("governance.make_body").select_one("main form")
    answers = filled_in(form) | {"kind": "board", "name_en": "The board"}
    for _time in range(2):
        office.send("governance.make_body", answers)
    assert session.scalars(select(Body.slug)).all() == ["the-board"]


def test_there_is_one_assembly_and_the_office_chooses_who_leads_it(office, make):
    make.Body(slug="assembly", kind=BodyKind.ASSEMBLY, name_en="The assembly")
    second = {"kind": "assembly", "name_en": "Another"}
    page = office.fill("governance.make_body", second, expect=422)
    assert "assembly already: The assembly." in page.select_one("#kind-error").text
    office.fill("governance.edit_body", {"notice_days": "14"}, slug="assembly")
    assert not office.get("governance.appoint", slug="assembly").select("#role [value=member]")
    liv = make.Person(name="Liv Moe")
    office.fill("governance.appoint", {"email": liv.email}, slug="assembly")
    page = office.get("governance.body", slug="assembly")
    assert "Chair" in page.find("strong", string="Liv Moe").parent.text


def test_a_board_gets_no_fewer_seats_than_are_taken(office, make):
    board = make.BodySeat(body__slug="board").body
    make.BodySeat(body=board, deputy_of=make.BodySeat(body=board))
    page = office.fill("governance.edit_body", {"size": "1"}, slug="board", expect=422)
    assert "a seat with a vote: 2." in page.select_one("#size-error").text
    office.fill("governance.edit_body", {"size": "2"}, slug="board")


def test_an_ordinary_seat_is_not_handed_on_in_what_became_the_assembly(office, make):
    seat = make.BodySeat(body__kind=BodyKind.ASSEMBLY)
    page = office.fill("governance.hand_on_seat", id=seat.id, expect=422)
    assert "Here you choose who leads it." in page.select_one(".errors").text


def test_an_account_alone_does_not_show_who_sits_in_a_public_body(browser, make, member):
    make.BodySeat(body__slug="board", body__audience="everybody", person__name="Liv Moe")
    for reader, reads in ((member, True), (make.Person(), False)):
        browser.sign_in(reader)
        assert ("Liv Moe" in browser.get("governance.body", slug="board").text) is reads


def test_a_body_without_notice_is_called_by_the_same_day(office, make):
    body = make.Body(notice_days=0)
    for endpoint in ("governance.body", "governance.plan_meeting"):
        assert "the same day, at the latest" in office.get(endpoint, slug=body.slug).main.text
