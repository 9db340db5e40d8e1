"""Members join working groups: at once, by asking, and under the rules for competitors."""

from sqlalchemy import select

from portal.governance.bodies.queries import bodies as queries
from portal.models import (
    Affiliation,
    BodyJoining,
    GovernanceAudience,
    OutgoingMail,
    PageRevision,
    RequestState,
    SeatRequest,
    SeatRole,
)
from tests.factories.base import days
from tests.feature.governance.bodies.conftest import GROUP, seats, subjects


def test_one_click_is_enough_where_a_group_is_open(browser, session, make, member):
    make.Body(slug="export", joining=BodyJoining.OPEN, term_months=12, **GROUP)
    browser.sign_in(member)
    browser.press("governance.body", "Join", slug="export")
    [seat] = seats(session)
    assert (seat.person_id, seat.organisation.display_name) == (member.id, "Nordlys")
    assert "Leave" in browser.get("governance.body", slug="export").text
    browser.press("governance.body", "Leave", slug="export")
    assert seat.ends_at is not None


def test_who_joins_a_full_group_is_told_whom_to_ask(browser, make, member):
    make.BodySeat(body=make.Body(slug="export", joining=BodyJoining.OPEN, size=1, **GROUP))
    browser.sign_in(member)
    page = browser.send("governance.join_body", slug="export", expect=409)
    assert "Ask whoever leads the group" in page.text


def test_who_is_no_member_any_more_is_not_let_in_by_their_old_request(office, make, session):
    firm = make.Organisation(display_name="Strime")
    asks = make.colleague(firm, "member")
    request = make.SeatRequest(body=make.Body(**GROUP), person=asks, organisation=firm)
    page = office.send("governance.accept_request", id=request.id, expect=409)
    assert "Strime is no member in good standing any more." in page.text
    assert (request.state, seats(session)) == (RequestState.OPEN, [])


def test_only_members_in_good_standing_join(browser, make):
    make.Body(slug="export", joining=BodyJoining.OPEN, **GROUP)
    make.Body(slug="open", joining=BodyJoining.OPEN, audience=GovernanceAudience.EVERYBODY, **GROUP)
    browser.sign_in(make.colleague(make.Organisation()))
    browser.get("governance.body", slug="export", expect=404)
    page = browser.send("governance.join_body", slug="open", expect=409)
    assert "members in good standing" in page.text


def test_who_also_belongs_elsewhere_reads_for_whom_they_join(browser, session, make, member):
    make.Body(slug="captions", joining=BodyJoining.REQUEST, **GROUP)
    make.Affiliation(person=member, organisation=make.Organisation(display_name="Aas Consulting"))
    browser.sign_in(member)
    page = browser.get("governance.join_body", slug="captions")
    assert "You sit there for Nordlys." in page.text
    browser.fill("governance.join_body", slug="captions")
    assert session.scalars(select(SeatRequest)).one().organisation.display_name == "Nordlys"


def test_a_request_reaches_the_chair_who_accepts_or_declines(browser, session, make, member):
    group = make.Body(slug="captions", joining=BodyJoining.REQUEST, **GROUP)
    chair = make.BodySeat(body=group, role=SeatRole.CHAIR).person
    browser.sign_in(member)
    browser.fill("governance.join_body", {"message": "We caption."}, slug="captions")
    browser.send("governance.join_body", slug="captions", expect=409)  # pressed twice
    assert "Kari Nes would like a seat in “Captions”" in subjects(session)
    browser.sign_in(chair)
    assert "Kari Nes would like a seat" in browser.get("site.desk").text
    asked = session.scalars(select(SeatRequest)).one()
    browser.fill("governance.decline_request", {"reason": "We are full."}, id=asked.id)
    assert asked.state is RequestState.DECLINED
    browser.sign_in(member)
    browser.fill("governance.join_body", {}, slug="captions")
    browser.sign_in(chair)
    browser.press("governance.body", "Accept", slug="captions")
    assert [seat.person_id for seat in seats(session)] == [chair.id, member.id]


def test_rivals_accept_the_rules_first_in_the_version_that_they_read(
    office, browser, session, make, member
):
    terms = {"kind": "working_group", "name_en": "Rivals", "joining": "open", "rivals": "y"}
    office.fill("governance.make_body", terms)
    browser.sign_in(member)
    page = browser.fill("governance.join_body", slug="rivals", expect=422)
    assert "keep to them. Read the rules, and accept them first." in page.text
    old = session.scalars(select(PageRevision).filter_by(page_key="competition")).one()
    browser.sign_in(make.staff("editor"))
    browser.fill("site.edit_page", {"title_en": "Our rules"}, key="competition")
    browser.sign_in(member)
    sent = {"shown": str(old.id), "accepts": "y"}
    page = browser.send("governance.join_body", sent, slug="rivals", expect=422)
    assert "The rules were changed a moment ago" in page.text
    browser.fill("governance.join_body", {"accepts": "y"}, slug="rivals")
    [seat] = seats(session)
    assert (seat.rules.number, seat.rules.title_en) == (2, "Our rules")


def test_an_appointed_rivals_seat_counts_once_the_rules_are_accepted(
    office, browser, session, make
):
    office.fill("governance.make_body", {"kind": "committee", "name_en": "Rivals", "rivals": "y",
                                         "audience": "body"})  # fmt: skip
    person = make.Person()
    office.fill("governance.appoint", {"email": person.email}, slug="rivals")
    [seat] = seats(session)
    browser.sign_in(person)
    browser.get("governance.body", slug="rivals", expect=404)
    assert "Accept the rules on competition" in browser.get("site.desk").text
    browser.fill("governance.accept_rules", {"accepts": "y"}, id=seat.id)
    browser.get("governance.body", slug="rivals")


def test_who_asks_for_a_seat_among_rivals_accepts_the_rules_first(office, browser, session, member):
    terms = {"kind": "working_group", "name_en": "Rivals", "joining": "request", "rivals": "y"}
    office.fill("governance.make_body", terms)
    browser.sign_in(member)
    page = browser.fill("governance.join_body", slug="rivals", expect=422)
    rules = session.scalars(select(PageRevision).filter_by(page_key="competition")).one()
    assert rules.title_en in page.main.text
    assert session.scalars(select(SeatRequest)).all() == []
    browser.fill("governance.join_body", {"accepts": "y"}, slug="rivals")
    assert session.scalars(select(SeatRequest.rules_id)).one() == rules.id


def test_who_asked_and_is_appointed_does_not_accept_the_rules_again(office, make, member):
    group = make.Body(slug="rivals", rivals=True, audience=GovernanceAudience.BODY, **GROUP)
    make.SeatRequest(body=group, person=member, rules_id=make.PageRevision().id)
    office.fill("governance.appoint", {"email": member.email}, slug="rivals")
    office.sign_in(member)
    assert "accept the rules" not in office.get("governance.body", slug="rivals").text


def test_who_accepts_the_rules_early_reads_from_when_the_seat_counts(office, session, member):
    terms = {"kind": "committee", "name_en": "Rivals", "rivals": "y", "audience": "body"}
    office.fill("governance.make_body", terms)
    later = {"email": member.email, "starts_on": "2040-02-01"}
    office.fill("governance.appoint", later, slug="rivals")
    office.sign_in(member)
    office.fill("governance.accept_rules", {"accepts": "y"}, id=seats(session)[0].id)
    page = office.open("GET", office.response.location)
    assert "Thank you for accepting the rules. The seat counts from 1 February 2040." in page.text


def test_who_has_a_seat_from_a_later_day_does_not_join_as_well(browser, make, member):
    group = make.Body(slug="export", joining=BodyJoining.OPEN, **GROUP)
    make.BodySeat(body=group, person=member, starts_at=days(9))
    browser.sign_in(member)
    assert not browser.get("governance.join_body", slug="export").select("main form")
    page = browser.send("governance.join_body", slug="export", expect=422)
    assert "Kari Nes has a seat here in that time already." in page.main.text


def test_who_is_of_no_member_is_not_offered_to_join(browser, make):
    make.Body(slug="open", joining=BodyJoining.OPEN, audience=GovernanceAudience.EVERYBODY, **GROUP)
    browser.sign_in(make.colleague(make.Organisation()))
    assert not browser.get("governance.body", slug="open").select("main [action$=join]")


def test_who_belongs_to_two_organisations_reads_for_which_they_join(browser, make, member):
    make.Body(slug="export", joining=BodyJoining.OPEN, **GROUP)
    make.Affiliation(person=member, organisation=make.Organisation())
    browser.sign_in(member)
    assert browser.get("governance.body", slug="export").select("main a[href$=join]")
    assert "You sit there for Nordlys." in browser.get("governance.join_body", slug="export").text


def test_the_search_and_its_page_say_that_a_group_is_dissolved(office, make):
    make.Body(slug="export", name_en="Lanterns", kind="working_group")
    office.send("governance.dissolve_body", slug="export")
    [found] = office.get("search.results", q="lanterns").select("main a[href^='/boards/']")
    assert found.text.strip() == "Lanterns (Dissolved)"
    page = office.get("governance.body", slug="export")
    assert ("Its seats ended" in page.text, page.select("a[href$=appoint]")) == (True, [])


def test_who_opens_a_group_reads_that_its_earlier_papers_open_too(office, make):
    page = office.get("governance.edit_body", slug=make.Body(**GROUP).slug)
    assert "also of earlier meetings" in page.main.text


def test_a_chair_who_mistypes_is_offered_no_hidden_organisation(browser, make, member):
    group = make.Body(slug="captions", **GROUP)
    make.Organisation(display_name="Ravn Film", listed=True, confirmed_at=days(-1))
    make.Organisation(display_name="Ravn Stealth", listed=False)
    chair = make.BodySeat(body=group, role=SeatRole.CHAIR).person
    answers = {"email": member.email, "organisation": "Ra"}
    for person, reads in ((make.staff("membership"), True), (chair, False)):
        browser.sign_in(person)
        page = browser.fill("governance.appoint", answers, slug="captions", expect=422)
        told = page.select_one("#organisation-error").text
        assert "Ravn Film" in told
        assert ("Ravn Stealth" in told) is reads


def test_a_withdrawn_request_leaves_the_desk_of_the_chair(browser, make, member):
    group = make.Body(slug="captions", joining=BodyJoining.REQUEST, **GROUP)
    chair = make.BodySeat(body=group, role=SeatRole.CHAIR).person
    make.BodySeat(body=group, role=SeatRole.SECRETARY, ends_at=days(-1))
    make.BodySeat(body=group, role=SeatRole.VICE_CHAIR, person__state="blocked")
    make.BodySeat(body=group, role=SeatRole.MEMBER)
    browser.sign_in(member)
    browser.fill("governance.join_body", {}, slug="captions")
    assert browser.session.scalars(select(OutgoingMail.person_id)).all() == [chair.id]
    browser.press("governance.body", "Take it back", slug="captions")
    browser.sign_in(chair)
    assert "Kari Nes would like a seat" not in browser.get("site.desk").text


def test_who_leaves_the_company_hears_that_their_request_has_lapsed(browser, session, make):
    organisation = make.Organisation(display_name="Nordlys")
    request = make.SeatRequest(organisation=organisation, person=make.colleague(organisation))
    role = session.scalars(select(Affiliation).filter_by(person_id=request.person_id)).one()
    browser.sign_in(make.colleague(organisation, "administrator"))
    browser.fill("members.end_affiliation", slug=organisation.slug, id=role.id)
    about = OutgoingMail.subject.startswith("Your request for a seat")
    letter = session.scalars(select(OutgoingMail).where(about)).one()
    assert (request.state, letter.recipient) == ("withdrawn", request.person.email)
    assert "your role at Nordlys ended" in " ".join(letter.text.split())


def test_the_last_of_a_large_group_can_leave_it(browser, make, member, monkeypatch):
    monkeypatch.setattr(queries, "MOST", 2)
    group = make.Body(slug="export", joining=BodyJoining.OPEN, **GROUP)
    left = {"starts_at": days(-9), "ends_at": days(-1), "awaits_successor": True}
    make.BodySeat(body=group, person=make.Person(name="Anne Aas"), **left)
    make.BodySeat(body=group, person=make.Person(name="Bo Berg"))
    seat = make.BodySeat(body=group, person=member)
    browser.sign_in(member)
    page = browser.get("governance.body", slug="export")
    assert "The first 2 are shown." in page.main.text
    page = browser.open("GET", page.select_one("[aria-labelledby=people] > p a")["href"])
    assert page.select(f"form[action*='{seat.id}']")
    assert "are shown" not in page.main.text
