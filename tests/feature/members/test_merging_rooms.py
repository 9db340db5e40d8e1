"""A merge opens nothing in other rooms that was closed, and loses no task."""

import pytest
from sqlalchemy import select

from portal.models import JoinRequest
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
    merge_organisations(app, session, make, make.Organisation(), asked.organisation)
    browser.get("figures.answer", token=token, expect=404)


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
    if merged == "accounts":
        merge_people(app, session, make, kari, holder)
    else:
        kept = make.Affiliation(person=kari, role="administrator").organisation
        merge_organisations(app, session, make, kept, company)
    session.expire_all()
    assert (place.responsible_id, milestone.owner_id) == (kari.id, kari.id)
