"""An initiative is kept by those who lead it: partners, contracts, people, news, figures."""

from datetime import date
from io import BytesIO

import pytest
from sqlalchemy import func, select

from portal.models import (
    AuditEvent,
    CatalogueItem,
    HelpState,
    HelpUnit,
    Initiative,
    InitiativeContract,
    InitiativePartner,
    InitiativeRole,
    InitiativeState,
    OutgoingMail,
    initiative_event,
)
from tests.factories.base import days

PDF = b"%PDF-1.7\n%%EOF"


@pytest.fixture
def lead(make):
    return make.InitiativePerson(role=InitiativeRole.LEAD)


def test_staff_begin_one_and_publish_it(browser, make, session):
    browser.sign_in(make.staff("programmes"))
    browser.fill("initiatives.make", {"name_nb": "Nye senteret"})
    [made] = session.scalars(select(Initiative)).all()
    assert made.slug == "nye-senteret"
    browser.sign_out()
    browser.get("initiatives.initiative", slug=made.slug, expect=404)
    browser.sign_in(make.staff("programmes"))
    browser.press("initiatives.manage", "Publish", slug=made.slug)
    browser.sign_out()
    assert "Nye senteret" in browser.get("initiatives.initiative", slug=made.slug).text
    browser.sign_in(make.staff("programmes"))
    make.HelpRequest()  # what another initiative was asked does not hold this one
    browser.press("initiatives.manage", "Make it a draft again", slug=made.slug)
    browser.sign_out()
    browser.get("initiatives.initiative", slug=made.slug, expect=404)


def test_a_draft_begun_by_mistake_is_thrown_away_with_all_that_it_has(browser, make, session):
    draft = make.Initiative(state=InitiativeState.DRAFT)
    partner = make.InitiativePartner(initiative=draft)
    told = make.InitiativePerson(initiative=draft).person.email
    make.CatalogueItem(initiative=draft)
    kept = make.InitiativePartner()
    contract = make.InitiativeContract(partner=kept)
    theirs = {"initiative_id": kept.initiative.id, "event_id": make.Event().id}
    session.execute(initiative_event.insert().values(theirs))
    browser.sign_in(make.staff("programmes"))
    story = {"articles": str(make.story().id)}
    browser.fill("initiatives.stories", story, slug=draft.slug)
    late = {"articles": [], "edited_version": "1"}
    browser.fill("initiatives.stories", late, slug=draft.slug, expect=409)
    terms = {"title": "Licences", "starts_on": "2020-01-01", "ends_on": "2040-01-01"}
    with_file = terms | {"file": (BytesIO(PDF), "signed.pdf")}
    browser.fill("initiatives.add_contract", with_file, id=partner.id)
    browser.press("initiatives.manage", "Throw the draft away", slug=draft.slug)
    assert session.scalars(select(Initiative)).all() == [kept.initiative]
    assert session.scalars(select(InitiativePartner)).all() == [kept]
    assert session.scalars(select(InitiativeContract)).all() == [contract]
    assert session.scalars(select(initiative_event.c.initiative_id)).all() == [kept.initiative.id]
    assert session.scalars(select(OutgoingMail.recipient)).all() == [told]
    page = browser.get("initiatives.manage", slug=kept.initiative.slug)
    assert "Throw the draft away" not in page.text


def test_a_partner_is_an_owner_only_by_choice(browser, session, lead):
    browser.sign_in(lead.person)
    browser.fill("initiatives.add_partner", {"name": "Lysverk"}, slug=lead.initiative.slug)
    assert session.scalars(select(InitiativePartner.role)).all() == ["consortium"]


def test_a_partner_is_one_of_ours_or_another_by_its_name(browser, make, session, lead):
    ours = make.Organisation(display_name="Nordlys")
    browser.sign_in(lead.person)
    slug = lead.initiative.slug
    for name, role in (("Nordlys", "owner"), ("Meridian Cortex", "content")):
        browser.fill("initiatives.add_partner", {"name": name, "role": role}, slug=slug)
    partners = session.scalars(select(InitiativePartner).order_by(InitiativePartner.id)).all()
    assert [(each.organisation_id, each.name) for each in partners] == [
        (ours.id, ""), (None, "Meridian Cortex"),
    ]  # fmt: skip
    twice = {"name": "Nordlys", "role": "owner"}
    browser.fill("initiatives.add_partner", twice, slug=slug, expect=422)
    again = {"name": "MERIDIAN  cortex AS", "role": "content"}
    browser.fill("initiatives.add_partner", again, slug=slug, expect=422)
    unknown = {"name": "987 654 321", "role": "owner"}
    page = browser.fill("initiatives.add_partner", unknown, slug=slug, expect=422)
    assert "no organisation with this number" in page.select_one("#name-error").text
    page = browser.get("initiatives.initiative", slug=slug).text
    assert page.index("Nordlys") < page.index("Meridian Cortex")


def test_a_contract_about_to_end_is_on_the_desk_until_somebody_says_it_may(
    browser, make, session, lead
):
    partner = make.InitiativePartner(initiative=lead.initiative)
    browser.sign_in(lead.person)
    terms = {"title": "Licences", "starts_on": "2020-01-01", "ends_on": days(40).date().isoformat()}
    with_file = terms | {"file": (BytesIO(PDF), "signed.pdf")}
    browser.fill("initiatives.add_contract", with_file, id=partner.id)
    contract = session.scalars(select(InitiativeContract)).one()
    assert "“Licences” with" in browser.get("site.desk").text
    browser.get("files.show", id=contract.file_id)
    contract.ends_on = days(0).date()  # its last day is a whole one
    assert "has ended" not in browser.get("site.desk").text
    assert "it has ended" not in browser.get("initiatives.manage", slug=lead.initiative.slug).text
    contract.created_at, contract.ends_on = days(-1000), days(-900).date()
    assert "has ended" in browser.get("site.desk").text
    assert "it has ended" in browser.get("initiatives.manage", slug=lead.initiative.slug).text
    for row, field, value in (
        (lead.initiative, "state", "ended"),
        (partner, "left_on", days(0).date()),
    ):
        before = getattr(row, field)
        setattr(row, field, value)
        assert "“Licences” with" not in browser.get("site.desk").text
        setattr(row, field, before)
    contract.ends_on, partner.left_on = days(90).date(), days(0).date()
    page = browser.get("initiatives.manage", slug=lead.initiative.slug)
    assert "this partner has left" in page.text
    contract.ends_on, partner.left_on = days(-900).date(), None
    right = make.InitiativePartner(initiative=lead.initiative)
    browser.fill(
        "initiatives.edit_contract", {"may_end": "y", "partner_id": right.id}, id=contract.id
    )
    assert contract.partner == right
    assert "“Licences” with" not in browser.get("site.desk").text
    browser.sign_in(make.InitiativePerson(initiative=lead.initiative).person)
    browser.get("files.show", id=contract.file_id, expect=404)  # an expert reads no contracts
    elsewhere = make.InitiativeContract().partner.initiative
    browser.sign_in(make.InitiativePerson(initiative=elsewhere, role=InitiativeRole.LEAD).person)
    browser.get("files.show", id=contract.file_id, expect=404)  # nor does the lead of another


def test_one_that_still_owes_something_is_not_ended(browser, make, lead):
    asked = make.HelpRequest(item=make.CatalogueItem(initiative=lead.initiative))
    browser.sign_in(make.staff("programmes"))
    slug = lead.initiative.slug
    page = browser.press("initiatives.manage", "End it", slug=slug, expect=409)
    assert "Companies still wait" in page.text
    asked.state = HelpState.WITHDRAWN
    browser.press("initiatives.manage", "End it", slug=slug)


def test_its_figures_by_year_are_a_file(browser, make, lead):
    hours = make.CatalogueItem(initiative=lead.initiative)
    places = make.CatalogueItem(initiative=lead.initiative, unit=HelpUnit.PLACES)
    company, now = make.Organisation(), days(0).date()
    done = {"organisation": company, "state": HelpState.DELIVERED, "asked_on": now}
    make.HelpRequest(item=hours, quantity=6, rating=5, **done)
    make.HelpRequest(item=places, quantity=2, rating=4, **done)
    make.HelpRequest(item=hours, asked_on=now)
    browser.sign_in(lead.person)
    slug = lead.initiative.slug
    browser.get("initiatives.export_figures", slug=slug, kind="csv")
    _headings, row = browser.response.data.decode("utf-8-sig").split()[-2:]
    assert row == f"{now.year};3;2;2;6;2;4,5"


def test_its_page_has_the_latest_years_and_its_file_has_all(browser, make, session, lead):
    of = {"item": make.CatalogueItem(initiative=lead.initiative)}
    lead.initiative.created_at = days(-9 * 365)
    year = days(0).year
    make.HelpRequest(**of, asked_on=date(year - 5, 12, 31))
    browser.sign_in(lead.person)
    slug = lead.initiative.slug

    def shown():
        rows = browser.get("initiatives.manage", slug=slug).select("tbody th")
        return [row.text for row in rows]

    assert shown() == [str(year - 5)]
    make.HelpRequest(**of, asked_on=date(year - 4, 1, 1))
    assert shown() == [str(year - 4)]
    browser.get("initiatives.export_figures", slug=slug, kind="csv")
    lines = browser.response.data.decode("utf-8-sig").split()[-2:]
    assert [line[:4] for line in lines] == [str(year - 4), str(year - 5)]


def test_what_a_draft_offers_says_when_companies_see_it(browser, make):
    draft = make.Initiative(state=InitiativeState.DRAFT)
    browser.sign_in(make.staff("programmes"))
    browser.fill("initiatives.add_item", {"name_en": "A course"}, slug=draft.slug)
    page = browser.open("GET", browser.response.location).text
    assert "Companies see this once “The AI centre” is published." in page
    assert "This is how companies see it" not in page


def test_where_there_is_nothing_to_ask_for_the_office_is_led_to_offer_something(browser, make):
    assert "Come back soon." in browser.get("initiatives.index").text
    browser.sign_in(make.staff("programmes"))
    page = browser.get("initiatives.index")
    assert "Come back soon." not in page.text
    assert page.select_one("main .empty a[href='/initiatives/catalogue/new']")


def test_what_there_is_none_of_yet_says_so(browser, make, lead):
    browser.sign_in(make.staff("programmes"))
    slug = lead.initiative.slug
    for_some = {"name_en": "A course", "audience": "tiers"}
    page = browser.fill("initiatives.add_item", for_some, slug=slug, expect=422)
    assert "There are no kinds of membership yet." in page.select_one("#tier_ids-error").text
    page = browser.get("initiatives.stories", slug=slug)
    assert "There are no news or events yet." in page.text
    assert "A contract is with a partner" in browser.get("initiatives.manage", slug=slug).text
    assert not page.select("main form")


def test_what_the_office_offers_itself_has_figures_by_year(browser, make, lead):
    advice = make.CatalogueItem(initiative=None, name_en="Help with an application")
    make.CatalogueItem(initiative=None, name_en="An introduction", is_open=False)
    make.HelpRequest(item=make.CatalogueItem(initiative=lead.initiative))
    browser.sign_in(make.staff("programmes"))
    page = browser.get("initiatives.office")
    assert "Nobody has asked for anything yet." in page.text
    assert "An introduction" in page.text
    now = days(0).date()
    make.HelpRequest(item=advice, quantity=3, rating=5, state=HelpState.DELIVERED, asked_on=now)
    [row] = browser.get("initiatives.office").select("tbody tr")
    assert row.get_text(" ", strip=True) == f"{now.year} 1 1 1 3 5 (1)"
    browser.get("initiatives.export_office_figures", kind="csv")
    assert browser.response.data.decode("utf-8-sig").split()[-1] == f"{now.year};1;1;1;3;1;5"


def test_what_costs_has_a_tax_and_what_is_aid_a_value(browser, make, session, lead):
    scheme = make.AidScheme()
    browser.sign_in(lead.person)
    words = {"name_en": "A course", "price_ore": "2500", "scheme": str(scheme.id)}
    slug = lead.initiative.slug
    page = browser.fill("initiatives.add_item", words, slug=slug, expect=422)
    assert "Write what one is worth" in page.text
    page = browser.fill(
        "initiatives.add_item", words | {"worth_ore": "2500"}, slug=slug, expect=422
    )
    assert "no more than its price" in page.select_one("#worth_ore-error").text
    dear = words | {"worth_ore": "2 000 000"}
    page = browser.fill("initiatives.add_item", dear, slug=slug, expect=422)
    assert "Write at most 1,000,000." in page.select_one("#worth_ore-error").text
    no_basis = words | {"worth_ore": "4 000", "scheme": ""}
    page = browser.fill("initiatives.add_item", no_basis, slug=slug, expect=422)
    assert "Choose the basis" in page.text
    browser.fill("initiatives.add_item", words | {"worth_ore": "4 000"}, slug=slug)
    item = session.scalars(select(CatalogueItem)).one()
    assert (item.price_ore, item.vat_code, item.worth_ore) == (2500_00, "standard", 4000_00)
    assert (
        "NOK 2,500 an hour, excluding VAT (25 % VAT)"
        in browser.get("initiatives.item", id=item.id).text
    )


def test_news_and_events_stand_on_its_page_for_those_who_may_read_them(browser, make, lead):
    story, event = make.story(), make.Event(title_en="Open day")
    browser.sign_in(lead.person)
    slug = lead.initiative.slug
    chosen = {"articles": str(story.id), "events": str(event.id)}
    browser.fill("initiatives.stories", chosen, slug=slug)
    browser.sign_out()
    page = browser.get("initiatives.initiative", slug=slug)
    assert page.select(f'a[href="/news/{story.slug}"]')
    assert "Open day" in page.text


def test_its_page_names_the_people_who_agreed_to_that_while_they_are_in_it(browser, make, lead):
    centre = lead.initiative
    make.InitiativePerson(
        initiative=centre, person__name="Gone Gran", listed=True, ended_at=days(0)
    )
    make.InitiativePerson(person__name="Else Where", listed=True)
    browser.sign_in(lead.person)
    nordlys = make.Organisation(display_name="Nordlys")
    for name, agreed in (("Yuki", {"listed": "y"}), ("Shy", {})):
        person = make.colleague(nordlys, "member", name=name)
        words = {"email": person.email, "role": "expert", "title": "Engineer"}
        browser.fill("initiatives.add_person", words | agreed, slug=centre.slug)
    browser.sign_out()
    page = browser.get("initiatives.initiative", slug=centre.slug)
    people = page.select("aside section:has(h2:-soup-contains('People')) .item > div")
    assert [each.get_text(" ", strip=True) for each in people] == ["Yuki Engineer, Nordlys"]


def test_one_catalogue_has_what_initiatives_and_the_office_offer_and_when_they_answer(
    browser, make
):
    make.CatalogueItem(initiative=None, name_en="Advice", answer_days=1)
    make.CatalogueItem(answer_days=7)
    make.CatalogueItem(initiative=None, name_en="Closed", is_open=False)
    offers = [
        (part.h2.text, row.a.text, row.p.text.rpartition(" · ")[2])
        for part in browser.get("initiatives.index").select("main section")[:-1]
        for row in part.select("li")
    ]
    assert offers == [
        ("The AI centre", "Hours with an expert", "an answer within 7 working days"),
        ("The office", "Advice", "an answer within 1 working day"),
    ]


@pytest.mark.parametrize("model", [Initiative, CatalogueItem, InitiativeContract])
def test_a_form_that_is_sent_twice_adds_one(browser, make, session, model):
    partner = make.InitiativePartner()
    terms = {"title": "Licences", "starts_on": "2020-01-01", "ends_on": "2040-01-01"}
    endpoint, answers, address = {
        Initiative: ("initiatives.make", {"name_en": "The lab"}, {}),
        CatalogueItem: ("initiatives.add_office_item", {"name_en": "A course"}, {}),
        InitiativeContract: ("initiatives.add_contract", terms, {"id": partner.id}),
    }[model]
    count = select(func.count()).select_from(model)
    before = session.scalar(count)
    browser.sign_in(make.staff("programmes"))
    hidden = browser.get(endpoint, **address).select("main form input[type=hidden]")
    answers |= {each["name"]: each["value"] for each in hidden}
    for _press in range(2):
        browser.fill(endpoint, answers, **address)
    assert session.scalar(count) == before + 1


def test_a_partner_leaves_once_however_often_that_is_sent(browser, make, session, lead):
    partner = make.InitiativePartner(initiative=lead.initiative)
    browser.sign_in(lead.person)
    for _press in range(2):
        browser.send("initiatives.end_partner", id=partner.id)
    history = select(AuditEvent).where(AuditEvent.subject_id == lead.initiative.id)
    assert len(session.scalars(history).all()) == 1


def test_a_lead_who_steps_down_is_led_to_a_page_that_is_open_to_them(browser, lead):
    browser.sign_in(lead.person)
    browser.press("initiatives.manage", "Remove", slug=lead.initiative.slug)
    browser.open("GET", browser.response.location)


def test_news_that_a_lead_may_not_read_stays_when_they_choose_others(browser, make, lead):
    for_members, public = make.story(audience="members"), make.story()
    team, slug = make.staff("programmes"), lead.initiative.slug
    browser.sign_in(team)
    browser.fill("initiatives.stories", {"articles": str(for_members.id)}, slug=slug)
    browser.sign_in(lead.person)
    assert str(for_members.id) not in str(browser.get("initiatives.stories", slug=slug))
    browser.fill("initiatives.stories", {"articles": str(public.id)}, slug=slug)
    browser.sign_in(team)
    assert len(browser.get("initiatives.initiative", slug=slug).select("a[href^='/news/']")) == 2


def test_an_event_of_it_that_is_a_draft_again_can_be_thrown_away(browser, session, make, lead):
    event, stays = make.Event(), make.Event()
    browser.sign_in(lead.person)
    both = {"events": [str(event.id), str(stays.id)]}
    browser.fill("initiatives.stories", both, slug=lead.initiative.slug)
    event.state = "draft"
    browser.sign_in(make.staff("events"))
    browser.send("events.discard_event", slug=event.slug)
    assert session.scalars(select(initiative_event.c.event_id)).all() == [stays.id]


def test_who_is_blocked_gets_no_letter_when_their_role_ends(browser, make, session):
    draft = make.Initiative(state=InitiativeState.DRAFT)
    first, _second = (
        make.InitiativePerson(initiative=draft, person__state="blocked") for _each in range(2)
    )
    browser.sign_in(make.staff("programmes"))
    browser.send("initiatives.end_person", id=first.id)
    browser.press("initiatives.manage", "Throw the draft away", slug=draft.slug)
    assert session.scalars(select(OutgoingMail)).all() == []


def test_its_page_says_what_each_partner_is_and_its_contracts_have_their_days(browser, make, lead):
    centre = lead.initiative
    for role in ("owner", "consortium", "content"):
        partner = make.InitiativePartner(initiative=centre, role=role)
    page = browser.get("initiatives.initiative", slug=centre.slug)
    roles = page.select("section:has(> h2:-soup-contains('Partners')) li p")
    assert [role.text for role in roles] == ["Owner", "Consortium partner", "Content partner"]
    browser.sign_in(lead.person)
    terms = {"title": "Licences", "starts_on": "2020-01-02", "ends_on": "2040-03-04"}
    browser.fill("initiatives.add_contract", terms, id=partner.id)
    page = browser.get("initiatives.manage", slug=centre.slug)
    days_of_contract = page.find("a", string="Licences").find_next("p").text
    assert ("2020" in days_of_contract, "2040" in days_of_contract) == (True, True)


def test_the_catalogue_says_what_each_offer_is_who_may_have_it_and_what_it_costs(browser, make):
    gold = make.MembershipTier(name_en="Gold")
    office = {"initiative": None, "price_ore": None}
    make.CatalogueItem(**office, kind="course", audience="everybody")
    make.CatalogueItem(**office, kind="data", audience="members")
    make.CatalogueItem(
        initiative=None, kind="lab", audience="tiers", tiers=[gold], price_ore=500_00,
        vat_code="standard",
    )  # fmt: skip
    offers = {
        (*row.p.text.split(" · ")[:2], list(row.stripped_strings)[-1])
        for row in browser.get("initiatives.index").select("main section li")
    }
    assert offers == {
        ("Course", "Every company", "Free"),
        ("Data", "All members", "Free"),
        ("Time in the lab", "Members: Gold", "NOK 500 an hour"),
    }


def test_a_box_that_is_sent_twice_is_ticked_once(browser, make, session, lead):
    twice = {"events": [str(make.Event().id)] * 2}
    browser.sign_in(lead.person)
    browser.fill("initiatives.stories", twice, slug=lead.initiative.slug)
    assert len(session.execute(select(initiative_event)).all()) == 1


def test_stories_that_the_page_has_no_room_for_stay_ticked(browser, make, lead):
    fairs = [make.Event(state="published") for _ in range(7)]
    browser.sign_in(make.staff("programmes"))
    slug = lead.initiative.slug
    browser.fill("initiatives.stories", {"events": [str(each.id) for each in fairs]}, slug=slug)
    browser.fill("initiatives.stories", {}, slug=slug)
    assert len(browser.get("initiatives.stories", slug=slug).select("[name=events][checked]")) == 7


@pytest.mark.both_databases
def test_a_new_file_takes_the_place_of_that_of_a_contract(browser, make, lead):
    contract = make.InitiativeContract(partner__initiative=lead.initiative)
    browser.sign_in(lead.person)
    ids = []
    for name in ("draft.pdf", "signed.pdf"):
        newer = {"new_file": (BytesIO(PDF), name)}
        browser.fill("initiatives.edit_contract", newer, id=contract.id)
        ids.append(contract.file_id)
    browser.get("files.show", id=ids[0], expect=404)
    browser.get("files.show", id=ids[1])
    assert "signed.pdf" in browser.response.headers["Content-Disposition"]


def test_an_event_stays_with_one_initiative_when_another_chooses_it(browser, session, make, lead):
    event, other = make.Event(), make.Initiative()
    session.execute(initiative_event.insert().values(initiative_id=other.id, event_id=event.id))
    browser.sign_in(lead.person)
    browser.fill("initiatives.stories", {"events": str(event.id)}, slug=lead.initiative.slug)
    chosen_by = session.scalars(select(initiative_event.c.initiative_id))
    assert set(chosen_by) == {lead.initiative.id, other.id}


@pytest.mark.parametrize("kind", ["articles", "events"])
def test_a_story_behind_thirty_later_ones_can_be_chosen(browser, make, lead, kind):
    first, *_later = (
        make.Event(starts_at=days(n), ends_at=days(n + 1)) if kind == "events" else make.story()
        for n in range(1, 32)
    )
    browser.sign_in(lead.person)
    slug, box = lead.initiative.slug, f"[value='{first.id}']"
    page = browser.get("initiatives.stories", slug=slug)
    page = browser.open("GET", page.find("a", string="Show all")["href"], expect=200)
    assert page.select(box)
    browser.fill("initiatives.stories", {kind: str(first.id)}, slug=slug, show="all")
    assert browser.get("initiatives.stories", slug=slug).select(f"{box}[checked]")
