"""The places of one's own companies on the desk."""

from portal.models import AffiliationRole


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
