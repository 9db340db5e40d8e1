"""A merge opens nothing in other rooms that was closed, and loses no task."""

import pytest
from sqlalchemy import select

from portal.models import ControlLink, DeadlineExtension, JoinRequest
from portal.platform.personal_data import CATEGORIES, DataSubject
from portal.programmes.queries.figure_requests import link_token
from tests.factories.base import days
from tests.feature.governance.merges import merge_organisations, merge_people

pytestmark = pytest.mark.both_databases


def test_a_link_for_figures_that_the_bought_company_passed_on_is_void(app, browser, session, make):
    asked = make.FigureRequest(figures=[make.Figure()], contact_email="books@outside.example")
    with app.app_context():
        token = link_token(asked, to_colleague=True)
    browser.get("figures.answer", token=token)
    other = make.FigureRequest(contact_email="books@other.example")
    merge_organisations(app, session, make, make.Organisation(), asked.organisation)
    browser.get("figures.answer", token=token, expect=404)
    assert other.contact_email == "books@other.example"


def test_staff_do_not_assess_their_company_while_they_wait_to_join_it_again(
    app, browser, session, make
):
    staff, kept, own = make.staff("programmes"), make.Organisation(), make.Organisation()
    make.Affiliation(person=staff, organisation=own, role="administrator")
    application = make.Application(organisation=own, sent=True)
    merge_organisations(app, session, make, kept, own)
    browser.sign_in(staff)
    browser.get("programmes.assess", id=application.id, expect=403)
    browser.get("members.contact_notes", slug=kept.slug, expect=403)
    request = session.scalars(select(JoinRequest)).one()
    request.state, request.answered_at = "declined", days(0)
    browser.get("programmes.assess", id=application.id)


def test_who_waits_to_join_after_a_merge_is_not_taken_for_an_expert(app, browser, session, make):
    own = make.Organisation()
    person = make.colleague(own, "member")
    merge_organisations(app, session, make, make.Organisation(), own)
    browser.sign_in(person)
    browser.get("site.desk")


@pytest.mark.parametrize("named", [True, False])
def test_a_copy_has_only_the_named_answers_of_a_merged_account(app, session, make, named):
    kept, lost = make.Person(), make.Person()
    voice = make.ConsultationResponse(organisation=None, person=lost, sent_at=days(-1), named=named)
    question = make.ConsultationQuestion(consultation=voice.consultation)
    make.ConsultationAnswer(response=voice, question=question, text="The manager should go.")
    merge_people(app, session, make, kept, lost)
    both = [DataSubject(id=each.id, name=each.name, addresses=()) for each in (kept, lost)]
    with app.app_context():
        assert len(list(CATEGORIES["consultation_answers"].rows(*both))) == named


@pytest.mark.parametrize("merged", ["accounts", "companies"])
def test_who_stays_in_the_company_keeps_its_place_and_milestones(app, session, make, merged):
    company = make.Organisation()
    kari = holder = make.colleague(company, "administrator")
    if merged == "accounts":
        holder = make.colleague(company, "member")
    place = make.Participation(organisation=company, state="active", responsible=holder)
    milestone = make.Milestone(participation=place, owner=holder)
    nobodys = make.Milestone(participation=place)
    if merged == "accounts":
        merge_people(app, session, make, kari, holder)
    else:
        kept = make.Affiliation(person=kari, role="administrator").organisation
        merge_organisations(app, session, make, kept, company)
    session.expire_all()
    assert (place.responsible_id, milestone.owner_id) == (kari.id, kari.id)
    assert nobodys.owner_id is None


def test_the_later_of_two_extensions_for_a_call_holds_and_the_others_stay(app, session, make):
    kept, lost, third = (make.Organisation() for _each in range(3))
    calls, by = [make.Call() for _each in range(3)], make.Person().id
    for call, until in zip(
        calls, ({kept: 9, lost: 12}, {kept: 11, lost: 10}, {kept: 8, third: 20}), strict=True
    ):
        for each, number in until.items():
            given = {"until": days(number), "reason": f"{number} days", "granted_by_id": by}
            session.add(DeadlineExtension(call=call, organisation=each, **given))
    merge_organisations(app, session, make, kept, lost)
    reasons = select(DeadlineExtension.reason).filter_by(organisation_id=kept.id)
    assert set(session.scalars(reasons)) == {"12 days", "11 days", "8 days"}


def test_links_that_ended_or_were_refused_stay_as_they_are(app, session, make):
    judged = {"judged_at": days(-1), "valid_from": days(-900).date()}
    going_on = make.ControlLink(state="confirmed", judged_at=days(-1))
    pair = {"parent": going_on.parent, "child": going_on.child}
    ended = make.ControlLink(state="confirmed", valid_to=days(-500).date(), **pair, **judged)
    refused = make.ControlLink(state="refused", judged_at=days(-1), **pair)
    merge_organisations(app, session, make, going_on.child, make.Organisation())
    assert set(session.scalars(select(ControlLink))) == {going_on, ended, refused}


def test_an_application_that_was_withdrawn_is_in_the_way_of_none(app, session, make):
    kept, lost = make.Organisation(), make.Organisation()
    moving = []
    for own, other in (("withdrawn", "submitted"), ("submitted", "withdrawn")):
        call = make.Application(organisation=kept, sent=True, state=own).call
        moving.append(make.Application(call=call, organisation=lost, sent=True, state=other))
    assert merge_organisations(app, session, make, kept, lost) == {}
    session.expire_all()
    assert [row.organisation for row in moving] == [kept, kept]


def test_drafts_keep_no_companies_apart(app, session, make, make_listed):
    kept, lost = make.Organisation(), make_listed()
    make.Application(call=make.Application(organisation=kept).call, organisation=lost)
    make.MembershipApplication(organisation=kept)
    assert merge_organisations(app, session, make, kept, lost)["applications_end"] == 1


@pytest.mark.parametrize("kept_has_place", [True, False])
def test_others_go_on_waiting_for_the_cohort(app, session, make, kept_has_place):
    place = make.Participation(cohort__held=1, state="active")
    waits = {"sent": True, "state": "waitlisted", "waiting_rank": 1}
    waiting = make.Application(call=make.Call(cohort=place.cohort), **waits)
    pair = [place.organisation, make.Organisation()]
    preview = merge_organisations(app, session, make, *(pair if kept_has_place else pair[::-1]))
    session.expire_all()
    assert (preview, waiting.state) == ({}, "waitlisted")


@pytest.mark.parametrize("kept_waits", [True, False])
def test_a_place_that_was_left_ends_no_wait(app, session, make, kept_waits):
    place = make.Participation(state="left_early", left_on=days(-1).date())
    waits = {"sent": True, "state": "waitlisted", "waiting_rank": 1}
    waiting = make.Application(call=make.Call(cohort=place.cohort), **waits)
    pair = [waiting.organisation, place.organisation]
    assert merge_organisations(app, session, make, *(pair if kept_waits else pair[::-1])) == {}


def test_a_place_that_ends_with_the_merge_ends_no_wait(app, session, make):
    left = make.Participation(cohort__held=1, state="left_early", left_on=days(-1).date())
    place = make.Participation(cohort=left.cohort, state="active")
    waits = {"sent": True, "state": "waitlisted", "waiting_rank": 1}
    make.Application(call=make.Call(cohort=left.cohort), organisation=left.organisation, **waits)
    preview = merge_organisations(app, session, make, left.organisation, place.organisation)
    assert "waits_end" not in preview


def test_an_application_that_ends_is_not_also_counted_as_a_wait(app, session, make):
    kept = make.Application(sent=True, state="accepted")
    make.Participation(cohort=kept.call.cohort, organisation=kept.organisation, application=kept)
    lost = make.Application(call=kept.call, sent=True, state="waitlisted", waiting_rank=1)
    preview = merge_organisations(app, session, make, kept.organisation, lost.organisation)
    assert (preview["applications_end"], preview.get("waits_end")) == (1, None)


def test_nothing_is_merged_into_a_company_that_is_gone(app, browser, session, make):
    gone, other = make.Organisation(slug="gone"), make.Organisation()
    merge_organisations(app, session, make, make.Organisation(), gone)
    browser.sign_in(make.staff("membership"))
    answers = {"called": "gone", "reason": "So."}
    page = browser.fill("members.merge_organisation", answers, slug=other.slug, expect=422)
    assert "Nothing is found by this." in page.select_one("#called-error").text
