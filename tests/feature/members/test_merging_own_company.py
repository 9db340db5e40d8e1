"""Staff whose role a merge ended decide nothing about their company while they wait to join it."""

import pytest
from sqlalchemy import select

from portal.models import HelpState, MergeRecord, OutgoingMail
from portal.platform.auth.who import actor_of
from portal.programmes.queries.funder_reports import closed_records
from tests.factories.base import days
from tests.feature.governance.merges import merge_organisations
from tests.feature.members.import_steps import csv, written
from tests.feature.platform.test_timelines import add_history

NUMBER = "312345013"


@pytest.fixture
def staff(make):
    return make.staff("administrator")


@pytest.fixture
def company(app, browser, session, make, staff):
    """Return the company that was kept, and sign in who waits to join it."""
    own = make.Organisation()
    kept = make.Organisation(display_name="Fjordlyd", number=NUMBER, number_kind="norwegian")
    make.colleague(kept, "administrator")
    make.Affiliation(person=staff, organisation=own)
    merge_organisations(app, session, make, kept, own)
    browser.sign_in(staff)
    return kept


def test_they_do_not_admit_it(browser, make, company):
    cohort = make.Cohort()
    typed = {"organisation": NUMBER, "reason": "It fits."}
    browser.fill("programmes.admit", typed, id=cohort.id, expect=403)
    assert cohort.held == 0


def test_they_give_it_no_more_time(browser, make, company):
    typed = {"organisation": NUMBER, "until": f"{days(10):%Y-%m-%dT12:00}", "reason": "Ill."}
    page = browser.fill("programmes.extensions", typed, id=make.Call().id, expect=403)
    assert "Somebody else on the team" in page.main.text


def test_they_paste_no_aid_for_it(browser, make, company):
    make.AidScheme(key="small")
    typed = {"scheme": "small", "lines": "Fjordlyd;31.12.2025;1000;EUR;;A stand"}
    page = browser.fill("aid.enter_list", typed, expect=422)
    assert "Fjordlyd is an organisation of yours" in page.main.text


def test_they_do_not_judge_who_controls_it(browser, make, company):
    link = make.ControlLink(child=company, state="proposed", basis="Heard at a dinner")
    for page in browser.get("aid.index"), browser.get("aid.account", slug=link.parent.slug):
        assert link.basis not in page.text
    browser.send("aid.confirm_link", id=link.id, expect=403)


def test_they_do_not_answer_its_request_for_help(browser, make, company):
    request = make.HelpRequest(organisation=company)
    browser.get("initiatives.answer", id=request.id, expect=403)


@pytest.mark.both_databases
def test_its_request_for_help_goes_to_others(browser, session, make, staff, company):
    request, other = make.HelpRequest(organisation=company), make.staff("administrator")
    make.InitiativePerson(initiative=request.item.initiative, person=staff)
    browser.sign_in(other)
    assert str(request.id) in str(browser.get("site.desk"))
    browser.sign_in(make.colleague(company, "administrator"))
    earlier = session.scalars(select(OutgoingMail.id)).all()
    browser.send("initiatives.withdraw", id=request.id)
    told = select(OutgoingMail.recipient).where(OutgoingMail.id.not_in(earlier))
    assert {staff.email, other.email} & set(session.scalars(told)) == {other.email}


def test_its_application_for_membership_is_in_the_lists_of_others(browser, make, company):
    application = make.MembershipApplication(organisation=company, sent=True)

    def pages():
        return browser.get("site.desk"), browser.get("members.joining_queue")

    assert not any(str(application.id) in str(page) for page in pages())
    browser.sign_in(make.staff("membership"))
    assert all(str(application.id) in str(page) for page in pages())


def test_they_do_not_rename_it_by_a_list(browser, session, work, company):
    content = csv(["Bedrift", "Orgnr"], ["Renamed", NUMBER], ["Other", ""])
    row = written(browser, session, work, content)
    assert (row.tallies["refused"], company.display_name) == (1, "Fjordlyd")


def test_they_approve_no_further_merge_of_it(browser, session, make, company):
    merge = MergeRecord(
        kept_organisation_id=company.id, lost_organisation_id=make.Organisation().id, counted={},
        moved={}, reason="Twice.", proposed_by_id=make.staff("membership").id,
    )  # fmt: skip
    session.add(merge)
    session.flush()
    browser.send("members.approve_merge", id=merge.id, expect=403)


def test_they_read_nothing_in_its_timeline_that_is_for_staff(browser, session, make, company):
    add_history(session, company, 1, 1, internal=True)
    assert "secret 1" not in browser.get("members.organisation", slug=company.slug).text
    browser.sign_in(make.staff("membership"))
    assert "secret 1" in browser.get("members.organisation", slug=company.slug).text


def test_they_do_not_end_its_cohort(browser, make, company):
    place = make.Participation(organisation=company)
    page = browser.get("programmes.end_cohort", id=place.cohort_id, move="cancel")
    assert "Somebody else on the team decides." in page.text


def test_no_report_leads_them_to_its_figures(app, session, make, staff, company):
    request = make.FigureRequest(participation=make.Participation(organisation=company))
    session.commit()
    with app.app_context():
        assert closed_records(actor=actor_of(staff, now=days(0))) == {str(request.id)}


@pytest.mark.both_databases
def test_its_application_that_they_handled_is_nobodys(browser, make, staff, company):
    application = make.MembershipApplication(organisation=company, sent=True, handler=staff)
    browser.sign_in(make.staff("membership"))
    assert str(application.id) in str(browser.get("site.desk"))


def test_they_are_not_given_its_application(browser, make, staff, company):
    application = make.MembershipApplication(organisation=company, sent=True)
    browser.sign_in(make.staff("membership"))
    typed = {"handler": str(staff.id)}
    browser.send("members.assign_joining", typed, expect=422, id=application.id)
    assert application.handler_id is None


def test_they_are_not_led_to_correct_the_help_that_it_got(browser, another_browser, make, company):
    request = make.HelpRequest(organisation=company, state=HelpState.AGREED)
    another_browser.sign_in(make.staff("programmes"))
    another_browser.fill("initiatives.deliver", {}, id=request.id)
    assert "Put it right" in another_browser.get("initiatives.help_request", id=request.id).text
    assert "Put it right" not in browser.get("initiatives.help_request", id=request.id).text


@pytest.mark.both_databases
def test_they_are_not_proposed_as_its_mentor(browser, make, staff, company):
    place = make.Participation(organisation=company, state="active")
    own, other = make.Mentor(person=staff), make.Mentor()
    browser.sign_in(make.staff("programmes"))
    page = str(browser.get("mentors.match", id=place.id))
    assert (str(own.id) in page, str(other.id) in page) == (False, True)


@pytest.mark.both_databases
def test_they_are_not_asked_to_review_its_competitors(browser, make, staff, company):
    stage = make.CallStage()
    make.Application(call=stage.call, organisation=company)
    browser.sign_in(make.staff("programmes"))
    typed = {"people": f"Kim <{staff.email}>"}
    page = browser.fill("programmes.reviewers", typed, id=stage.id, expect=422)
    assert "Their own company applies to this call." in page.main.text
