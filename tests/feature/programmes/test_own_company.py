"""Lists of the programme team lead nobody to what they may not do about their own company."""

import pytest

from portal.models import (
    AidNotice,
    ApplicationMessage,
    ParticipationState,
    SessionState,
    SessionWord,
)
from tests.factories import days
from tests.feature.governance.merges import merge_organisations


def links_to(page, address):
    return page.select(f"[href^='{address}'], [action^='{address}']")


def test_the_figures_of_a_cohort_name_the_own_company_without_a_link(browser, make, team):
    request = make.FigureRequest(participation=make.Participation(state=ParticipationState.ACTIVE))
    address = browser.address("programmes.figure_request", id=request.id)
    cohort_id = request.participation.cohort_id
    browser.sign_in(team)
    assert links_to(browser.get("programmes.cohort_figures", id=cohort_id), address)
    make.Affiliation(person=team, organisation=request.organisation)
    page = browser.get("programmes.cohort_figures", id=cohort_id)
    assert request.organisation.display_name in page.main.text
    assert not links_to(page, address)


def test_the_page_of_aid_has_no_buttons_about_the_own_company(browser, session, make, team):
    company = make.Organisation()
    link = make.ControlLink(parent=company, state="proposed")
    entry = make.AidEntry(organisation=company, kind="granted")
    session.add(AidNotice(entry_id=entry.id, register_due_on=entry.granted_on))
    make.Participation(organisation=company, application=make.Application(organisation=company))
    addresses = [
        browser.address("aid.confirm_link", id=link.id),
        browser.address("aid.registered", id=entry.id),
        browser.address("aid.enter_earlier", slug=company.slug),
    ]
    browser.sign_in(team)
    page = browser.get("aid.index")
    assert all(links_to(page, address) for address in addresses)
    make.Affiliation(person=team, organisation=company)
    page = browser.get("aid.index")
    assert not any(links_to(page, address) for address in addresses)
    browser.send("aid.confirm_link", id=link.id, expect=403)


def test_a_note_on_who_controls_the_own_company_is_for_others(browser, make, team):
    link = make.ControlLink(state="proposed", basis="Heard at a dinner")
    browser.sign_in(team)

    def pages():
        return browser.get("aid.index"), browser.get("aid.account", slug=link.parent.slug)

    assert all(link.basis in page.text for page in pages())
    make.Affiliation(person=team, organisation=link.child)
    for page in pages():
        assert link.basis not in page.text
        assert not links_to(page, browser.address("aid.confirm_link", id=link.id))


@pytest.fixture
def twice(make, team):
    """The company of somebody of the team, and the same under another name."""
    own, duplicate = make.Organisation(), make.Organisation()
    make.Affiliation(person=team, organisation=own)
    return own, duplicate


@pytest.mark.both_databases
def test_a_place_that_stays_with_a_duplicate_is_the_own_company_s(
    app, browser, session, make, team, twice
):
    cohort = make.Cohort()
    _own, place = (make.Participation(cohort=cohort, organisation=each) for each in twice)
    hour = make.MentorSession(
        participation=place, state=SessionState.HELD, starts_at=days(-3), staff_notes="Unprepared",
        mentor_said=SessionWord.HELD, mentor_confirmed_at=days(-2),
    )  # fmt: skip
    browser.sign_in(team)
    assert "Unprepared" in browser.get("mentors.session", id=hour.id).text
    merge_organisations(app, session, make, *twice)
    assert place.organisation_id == twice[1].id
    assert "Unprepared" not in browser.get("mentors.session", id=hour.id).text
    browser.get("programmes.participation", id=place.id)
    browser.get("programmes.settle_aid", id=place.id, expect=403)


def test_so_is_a_disputed_hour_that_stays_with_one(app, browser, session, make, team, twice):
    cohort = make.Cohort()
    _own, place = (make.Participation(cohort=cohort, organisation=each) for each in twice)
    hour = make.MentorSession(
        participation=place, state=SessionState.HELD, starts_at=days(-3), company_said="mentor",
        mentor_said=SessionWord.HELD, mentor_confirmed_at=days(-2),
    )  # fmt: skip
    merge_organisations(app, session, make, *twice)
    answers = {"counts": "mentor", "minutes": "60", "reason": "Nobody came."}
    browser.sign_in(team)
    browser.send("mentors.settle", answers, id=hour.id, expect=403)
    browser.sign_in(make.staff("programmes"))
    browser.fill("mentors.settle", answers, id=hour.id)
    assert hour.state is SessionState.MISSED


def test_so_is_an_application_that_stays_with_one(app, browser, session, make, team, twice):
    call = make.Call(closed=True)
    _own, stays = (make.Application(call=call, organisation=each, sent=True) for each in twice)
    written = {"author_id": team.id, "from_staff": True, "internal": True, "settled_at": days(-1)}
    session.add(ApplicationMessage(application_id=stays.id, text="Thin budget", **written))
    browser.sign_in(team)
    assert "Thin budget" in browser.get("programmes.assess", id=stays.id).text
    merge_organisations(app, session, make, *twice)
    browser.get("programmes.assess", id=stays.id, expect=403)
    assert "Thin budget" not in browser.get("programmes.application", id=stays.id).text
