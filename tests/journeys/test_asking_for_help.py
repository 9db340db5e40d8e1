"""A founder asks the AI centre for help on a phone, gets it, and says how it was."""

import pytest

from portal.models import HelpState, InitiativeRole
from tests.journeys.visitor import PHONE

FOUNDER, EXPERT = "kari@nordlys.example", "yuki@centre.example"
NAMES = {"en": "Hours with an expert", "nb": "Timer med en ekspert"}


@pytest.mark.variants(PHONE)
def test_a_founder_gets_help_with_few_taps(db_session, make, credentials, visitors, variant):
    company = make.Organisation(display_name="Nordlys")
    make.MembershipPeriod(membership=make.Membership(organisation=company))
    founder = make.colleague(company, "administrator", email=FOUNDER, **credentials)
    person = make.Person(name="Yuki Tanabe", email=EXPERT, **credentials)
    expert = make.InitiativePerson(person=person, role=InitiativeRole.LEAD, listed=True)
    make.CatalogueItem(initiative=expert.initiative, about_en="Bring a problem.")
    db_session.commit()
    phone, centre = visitors(), visitors()

    phone.sign_in(founder.email)
    phone.taps = 0
    phone.menu()
    with phone.page.expect_navigation():
        phone.tap(phone.page.locator("header nav").get_by_role("link", name=phone.t("Get help")))
    phone.check_page()
    phone.follow(NAMES[variant.language])
    phone.fill("What do you need it for?", "Our captions turn names into vegetables.")
    phone.press("Ask for it")
    assert phone.taps == 4
    phone.sees("They have it. You get an answer by the day that stands below.")

    centre.sign_in(EXPERT)
    centre.go(centre.letter(EXPERT))
    centre.follow("Answer")
    centre.tick("Yes")
    centre.fill("Your words to them", "Come on Thursday.")
    centre.press("Send the answer")
    centre.follow("Note what was delivered")
    centre.press("Save")

    phone.taps = 0
    phone.open_letter(FOUNDER)
    phone.press("5")
    assert phone.taps == 2
    phone.sees("Thank you. They see it, and so do we.")
    centre.go(f"/initiatives/{expert.initiative.slug}/manage")
    centre.sees("What it did")


def test_the_office_reads_what_came_of_its_own_offers(db_session, make, credentials, visitor):
    team = make.staff("programmes", email="team@cluster.example", **credentials)
    advice = make.CatalogueItem(initiative=None, about_en="Bring a draft.")
    make.HelpRequest(item=advice, state=HelpState.DELIVERED, rating=5)
    db_session.commit()
    visitor.sign_in(team.email)
    visitor.go("/initiatives")
    visitor.follow("What the office offers")
    visitor.sees("What came of it")
    visitor.sees("Download as CSV")
