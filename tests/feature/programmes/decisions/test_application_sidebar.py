"""What staff find beside the answers: whom to call, other applications, the next in the list."""

import pytest

from tests.factories.base import days


@pytest.fixture
def call(make, team):
    return make.Call(contact=team, closed=True)


def apply(make, call, name, sent, **more):
    company = make.Organisation(display_name=name)
    return make.Application(
        call=call, organisation=company, sent=True, submitted_at=days(-sent), **more
    )


def test_staff_see_whom_to_call_and_what_else_the_company_sent(browser, make, call, team):
    application = apply(make, call, "Nordlys", 1)
    company = application.organisation
    boss = make.colleague(company, "administrator", name="Åse Moe")
    boss.phone = "+47 55 00 00 00"
    lead = make.colleague(company, "member", name="Zoe Lie")
    application.lead_id = lead.id
    make.colleague(company, "member", name="Nobody Asked")
    earlier = make.Call(title_en="Last spring", closed=True)
    make.Application(call=earlier, organisation=company, sent=True, state="unsuccessful")
    make.Application(call=make.Call(title_en="Only begun"), organisation=company)
    browser.sign_in(team)
    panel = browser.get("programmes.assess", id=application.id).select_one(
        "[aria-labelledby=contacts]"
    )
    assert [dt.text for dt in panel.select("dt")] == ["Zoe Lie", "Åse Moe"]
    assert panel.select_one("a[href='tel:+4755000000']")
    assert panel.select_one(f"a[href='mailto:{lead.email}']")
    [other] = panel.select("li")
    assert "Last spring" in other.text
    assert "Not admitted" in other.text


def test_the_next_application_is_that_of_the_list_which_somebody_came_from(
    browser, make, call, team
):
    for name, sent in (("Berg", 3), ("Alm", 2), ("Dal", 1)):
        apply(make, call, name, sent)
    apply(make, call, "Cold", 0, state="ineligible")
    own = apply(make, call, "Bygd", 4)
    make.Affiliation(person=team, organisation=own.organisation)
    browser.sign_in(team)
    page = browser.get("programmes.call_applications", id=call.id, sort="name", state="submitted")
    link, seen = page.select_one("tbody a"), []
    while link:
        page = browser.open("GET", link["href"])
        seen.append(page.h1.text)
        link = page.find("a", string="Next application")
        browser.open("GET", link["href"], expect=302)
        link = (
            None if "/calls/" in browser.response.location else {"href": browser.response.location}
        )
    assert seen == ["Alm", "Berg", "Dal"]
    assert "sort=name" in browser.response.location
    page = browser.open("GET", browser.response.location)
    assert "That was the last application in the list." in page.text
