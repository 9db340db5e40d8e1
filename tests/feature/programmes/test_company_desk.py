"""The places of one's own companies on the desk."""

from datetime import date

from portal.core import clock
from portal.models import AffiliationRole
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from portal.programmes.queries import desk, mentor_sessions


def test_a_place_names_its_company_unless_one_acts_for_that(browser, make, company, founder):
    other = make.Organisation(display_name="Zeta Sound")
    make.Affiliation(person=founder, organisation=other, role=AffiliationRole.MEMBER)
    theirs = make.Participation(organisation=other)
    browser.sign_in(founder)

    def panel(place):
        page = browser.get("site.desk")
        assert page.select_one(".acting").text == company.display_name
        address = browser.address("programmes.participation", id=place.id)
        return page.select_one(f".head:has(a[href='{address}']) + .panel").text

    assert "Zeta Sound" in panel(theirs)
    assert company.display_name not in panel(make.Participation(organisation=company))


def test_the_company_that_one_acts_for_comes_first_without_being_chosen(
    app, session, make, company, founder
):
    other = make.Organisation(display_name="Zeta Sound")
    make.Affiliation(person=founder, organisation=other, role=AffiliationRole.MEMBER)
    places = [
        make.Participation(organisation=firm, cohort=make.Cohort(starts_on=day), joined_on=day)
        for firm, day in ((company, date(2020, 1, 1)), (other, date(2021, 1, 1)))
    ]
    session.commit()
    with app.app_context(), transaction(writing=False):
        actor = actor_of(founder, now=clock.now())
        for listed in (desk.own_participations(actor), mentor_sessions.own_participations(actor)):
            assert [each.id for each in listed] == [each.id for each in places]
