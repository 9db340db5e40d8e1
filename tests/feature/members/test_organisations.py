"""How organisations come to exist, change and are shown."""

from io import BytesIO

import pytest
from PIL import Image
from sqlalchemy import func, select

from portal.models import (
    Affiliation,
    AffiliationRole,
    AuditEvent,
    JoinRequest,
    NumberKind,
    Organisation,
    OutgoingMail,
    RequestState,
    Service,
    StoredFile,
)
from tests.factories.base import days
from tests.feature.members.conftest import FACTS, NUMBER
from tests.support.browser import filled_in
from tests.support.statements import recorded_statements


@pytest.fixture
def founder(make, browser):
    person = make.Person(name="Ingrid Lie")
    browser.sign_in(person)
    return person


def begin(browser, kind="norwegian", number=NUMBER, country="NO", expect=302):
    answers = {"number_kind": kind, "number": number, "country": country}
    page = browser.fill("members.new_organisation", answers, expect=expect)
    return browser.response.location or page


def send(browser, address, answers, expect=302):
    page = browser.open("GET", address)
    token = page.select_one("main [name=csrf_token]")["value"]
    return browser.open("POST", address, data={"csrf_token": token} | answers, expect=expect)


def test_a_founder_registers_an_organisation_and_administers_it(browser, session, founder):
    address = begin(browser)
    send(browser, address, FACTS | {"place": "8001 Bodø"})
    organisation = session.scalar(select(Organisation))
    assert browser.response.location == "/organisations/nordlys-robotics"
    assert organisation.place == "Bodø"
    assert (organisation.number, organisation.country, organisation.confirmed_at) == (
        "923609016",
        "NO",
        None,
    )
    grant = session.scalar(select(Affiliation))
    assert (grant.person_id, grant.role) == (founder.id, AffiliationRole.ADMINISTRATOR)
    page = browser.get("members.organisation", slug="nordlys-robotics")
    assert "Not confirmed yet" in page.text
    assert "923\u00a0609\u00a0016" in page.text
    [told] = session.scalars(select(AuditEvent)).all()
    assert (told.action, told.organisation_id) == ("organisation.created", organisation.id)


WRONG_NUMBERS = [
    ("norwegian", "923609017", "NO", "not a Norwegian organisation number"),
    ("norwegian", "92360901", "NO", "not a Norwegian organisation number"),
    ("norwegian", "", "NO", "Write the number"),
    ("foreign", "5560125790", "NO", "country other than Norway"),
    ("foreign", "§", "SE", "Write the number as your register gives it"),
]


def test_a_wrong_number_is_explained(browser, founder, subtests):
    for kind, number, country, reason in WRONG_NUMBERS:
        with subtests.test(kind=kind, number=number):
            page = begin(browser, kind, number, country, expect=422)
            assert reason in page.select_one("#number-error").text


@pytest.mark.parametrize(
    ("kind", "number", "country", "kept"),
    [
        ("foreign", " 556012-5790 ", "SE", ("556012-5790", "SE")),
        ("none", "", "DK", (None, "DK")),
        ("norwegian", "NO 923 609 016 MVA", "NO", ("923609016", "NO")),
    ],
)
def test_numbers_are_kept_in_one_way(browser, session, founder, kind, number, country, kept):
    send(browser, begin(browser, kind, number, country), FACTS)
    organisation = session.scalar(select(Organisation))
    assert (organisation.number, organisation.country) == kept


def test_two_organisations_of_one_name_get_two_addresses(browser, session, founder):
    for _ in range(2):
        send(browser, begin(browser, "none", ""), FACTS)
    send(browser, begin(browser, "none", ""), FACTS | {"display_name": "New"})
    assert set(session.scalars(select(Organisation.slug))) == {
        "nordlys-robotics",
        "nordlys-robotics-2",
        "new-2",
    }


def test_a_number_that_is_here_leads_to_asking(browser, session, make, founder, letters):
    there = make.Organisation(
        number_kind=NumberKind.NORWEGIAN, number="923609016", confirmed_at=None
    )
    boss = make.colleague(there)
    address = begin(browser)
    assert address == "/organisations/join/NO/923609016"
    send(browser, address, {"message": "I work here"})
    row = session.scalar(select(JoinRequest))
    assert (row.person_id, row.state) == (founder.id, RequestState.OPEN)
    assert "asks to join" in letters(boss.email)[0].subject
    assert "You have asked to join this organisation already." in browser.open("GET", address).text
    browser.send("members.ask_to_join", expect=409, country="NO", number="923609016")
    # The step that asks for the number cannot be skipped.
    details = "/organisations/new/details?kind=norwegian&number=923609016&country=NO"
    send(browser, details, FACTS, expect=422)
    assert session.scalar(select(func.count()).select_from(Organisation)) == 1


def test_a_norwegian_number_is_in_norway_whatever_the_address_says(browser, session, founder):
    send(browser, "/organisations/new/details?kind=norwegian&number=923609016&country=SE", FACTS)
    assert session.scalars(select(Organisation.country)).all() == ["NO"]


@pytest.mark.parametrize("ended", [RequestState.DECLINED, RequestState.WITHDRAWN])
def test_whose_request_has_ended_can_ask_to_join_again(browser, session, make, founder, ended):
    there = make.Organisation(number_kind=NumberKind.NORWEGIAN, number="923609016")
    make.JoinRequest(
        organisation=there, person=founder, state=ended, answered_at=founder.created_at
    )
    send(browser, begin(browser), {"message": "I work here now"})
    assert set(session.scalars(select(JoinRequest.state))) == {ended, RequestState.OPEN}


def test_who_asked_to_join_reads_that_it_waits(browser, make):
    row = make.JoinRequest(organisation=make.Organisation(display_name="Fjordlyd"))
    browser.sign_in(row.person)
    page = browser.get("site.desk")
    assert "You asked to join Fjordlyd" in page.text
    assert "Register your organisation" not in page.text
    browser.press("members.withdraw_request", "Take it back", id=row.id)
    assert "Register your organisation" in browser.get("site.desk").text


def test_a_mentor_from_outside_needs_no_organisation(browser, make):
    browser.sign_in(make.Mentor().person)
    assert "Register your organisation" not in browser.get("site.desk").text


def test_an_administrator_lets_somebody_in(browser, session, make):
    row = make.JoinRequest(message="I am new in sales")
    browser.sign_in(make.colleague(row.organisation))
    page = browser.get("members.people", slug=row.organisation.slug)
    assert "I am new in sales" in page.text
    browser.fill("members.answer_request", {"role": "representative"}, id=row.id)
    session.rollback()
    found = select(Affiliation.role).where(Affiliation.person_id == row.person_id)
    assert session.scalar(found) is AffiliationRole.REPRESENTATIVE
    browser.send("members.answer_request", {"role": "member"}, id=row.id, expect=409)


def test_a_request_can_be_declined_and_withdrawn(browser, session, make, letters):
    row, mine = make.JoinRequest(), make.JoinRequest()
    browser.sign_in(make.staff("membership"))
    browser.press("members.answer_request", "Decline", id=row.id)
    assert row.state is RequestState.DECLINED
    assert "did not let you join" in letters(row.person.email)[0].subject
    browser.sign_in(mine.person)
    browser.send("members.withdraw_request", id=mine.id)
    assert mine.state is RequestState.WITHDRAWN


@pytest.mark.parametrize(
    ("role", "seen", "answered"),
    [("member", 403, 403), ("representative", 403, 403), (None, 404, 404)],
)
def test_who_may_not_answer_a_request(browser, make, role, seen, answered):
    row = make.JoinRequest()
    person = make.colleague(row.organisation, role) if role else make.Person()
    browser.sign_in(person)
    browser.get("members.answer_request", id=row.id, expect=seen)
    browser.send("members.answer_request", {"role": "member"}, id=row.id, expect=answered)


def picture():
    content = BytesIO()
    Image.new("RGB", (40, 20), "teal").save(content, "PNG")
    return BytesIO(content.getvalue()), "logo.png"


def test_a_logo_is_replaced_and_taken_away_with_its_file(browser, session, make, make_listed):
    organisation = make_listed()
    browser.sign_in(make.colleague(organisation))
    for _logo in range(2):
        browser.fill("members.edit_organisation", {"logo": picture()}, slug=organisation.slug)
    assert session.scalars(select(StoredFile.id)).all() == [organisation.logo_id]
    browser.fill("members.edit_organisation", {"removes_logo": "y"}, slug=organisation.slug)
    assert (organisation.logo_id, session.scalar(select(StoredFile))) == (None, None)


def test_an_administrator_changes_the_page(browser, session, make, make_listed):
    organisation = make_listed(shows_size=False, display_name="Nordlys", slug="nordlys")
    make.Tag(key="robots")
    browser.sign_in(make.colleague(organisation))
    answers = FACTS | {"tags": ["robots"], "listed": "y", "shows_people": "y", "logo": picture()}
    answers["place"] = "8001 Bodø"
    browser.fill("members.edit_organisation", answers, slug=organisation.slug)
    assert organisation.display_name == "Nordlys"  # another name waits for staff
    assert organisation.place == "Bodø"
    assert [tag.key for tag in organisation.tags] == ["robots"]
    assert not organisation.shows_size
    assert session.scalar(select(StoredFile.media_type)) == "image/webp"
    page = browser.get("members.preview", slug=organisation.slug)
    assert "This is how everybody sees you" in page.text
    assert page.select_one(".prose strong").text == "outdoors"
    browser.sign_out()
    public = browser.get("members.show", slug=organisation.slug)
    browser.open("GET", public.select_one("main img")["src"])
    assert "Fewer than 10" not in public.text


def test_of_two_who_edit_the_second_sees_both_and_loses_nothing(browser, make):
    organisation = make.Organisation(display_name="Before", confirmed_at=None)
    browser.sign_in(make.colleague(organisation))
    where = {"slug": organisation.slug}
    page = browser.get("members.edit_organisation", **where)
    version = page.select_one("main [name=edited_version]")["value"]
    browser.fill("members.edit_organisation", FACTS | {"display_name": "First"}, **where)
    mine = FACTS | {"display_name": "Second", "edited_version": version}
    page = browser.send("members.edit_organisation", mine, expect=409, **where)
    assert "First" in page.select_one(".theirs").text
    assert page.select_one("#display_name")["value"] == "Second"


def test_only_addresses_on_the_web_are_linked(browser, make, subtests):
    organisation = make.Organisation()
    browser.sign_in(make.colleague(organisation))
    for website in ["javascript:alert(1)", "ftp://files.example", "nordlys"]:
        with subtests.test(website=website):
            answers = FACTS | {"website": website}
            page = browser.fill(
                "members.edit_organisation", answers, expect=422, slug=organisation.slug
            )
            assert "https://" in page.select_one("#website-error").text


@pytest.mark.parametrize("typed", ["nordlys.example/om", "www.gård.example"])
def test_how_an_address_on_the_web_begins_need_not_be_written(browser, session, make, typed):
    organisation = make.Organisation()
    browser.sign_in(make.colleague(organisation))
    where = {"slug": organisation.slug}
    browser.fill("members.edit_organisation", FACTS | {"website": typed}, expect=302, **where)
    session.refresh(organisation)
    assert organisation.website == f"https://{typed}"


def test_who_registers_is_asked_for_little_and_sees_the_rest_where_something_is_wrong(
    browser, founder
):
    address = begin(browser)
    more = browser.open("GET", address).select_one("main details")
    assert more.select_one("#description")
    assert not more.select_one("#display_name")
    assert not more.has_attr("open")
    page = send(browser, address, FACTS | {"standfirst": "s" * 201}, expect=422)
    assert page.select_one("main details").has_attr("open")


def test_what_a_form_does_not_ask_is_not_taken(browser, make):
    organisation = make.Organisation(confirmed_at=None)
    browser.sign_in(make.colleague(organisation))
    answers = FACTS | {"confirmed_at": "2026-01-01", "number": "1", "slug": "mine", "version": "9"}
    slug = organisation.slug
    browser.fill("members.edit_organisation", answers, slug=slug)
    assert (organisation.confirmed_at, organisation.number, organisation.slug) == (None, None, slug)


RIGHTS = [
    ("administrator", 200, 200),
    ("representative", 200, 403),
    ("member", 200, 403),
    ("membership staff", 200, 200),
    ("programme staff", 200, 403),
    ("stranger", 404, 404),
]


def test_who_sees_and_who_edits_an_organisation(browser, make, subtests):
    organisation = make.Organisation()
    people = {
        "membership staff": lambda: make.staff("membership"),
        "programme staff": lambda: make.staff("programmes"),
        "stranger": make.Person,
    }
    for who, seen, edited in RIGHTS:
        with subtests.test(who=who):
            person = people[who]() if who in people else make.colleague(organisation, who)
            browser.sign_in(person)
            for endpoint in ("organisation", "people", "preview"):
                browser.get(f"members.{endpoint}", slug=organisation.slug, expect=seen)
            browser.get("members.edit_organisation", slug=organisation.slug, expect=edited)


def test_colleagues_find_their_company_and_read_who_changes_its_page(browser, make):
    firm = make.Organisation(display_name="Nordlys")
    make.colleague(firm, name="Ingrid Lie")
    browser.sign_in(make.colleague(firm, "member"))
    assert browser.get("site.desk").select_one("main a[href='/organisations/nordlys']")
    told = "Ingrid Lie can change this page."
    assert told in browser.get("members.organisation", slug=firm.slug).text


def test_a_stranger_signs_in_first(browser, make):
    browser.get("members.organisation", slug=make.Organisation().slug, expect=401)


def test_pages_of_an_organisation_stay_within_their_budget(browser, make, make_listed, subtests):
    organisation = make_listed(shows_people=True)
    boss = make.colleague(organisation)
    for _ in range(3):
        make.colleague(organisation, "member")
        make.Invitation(organisation=organisation, invited_by=boss)
        make.JoinRequest(organisation=organisation)
        organisation.tags.append(make.Tag())
    browser.sign_in(boss)
    slug = organisation.slug
    for page in ["organisation", "people", "preview", "edit_organisation"]:
        with subtests.test(page=page):
            with recorded_statements() as statements:
                browser.get(f"members.{page}", slug=slug)
            assert len(statements) <= 12, statements


def test_every_page_of_the_room_speaks_norwegian(browser, make, make_listed):
    organisation = make_listed()
    browser.sign_in(make.colleague(organisation))
    browser.language = "nb"
    for page in ("organisation", "people", "preview", "edit_organisation", "invite"):
        browser.get(f"members.{page}", slug=organisation.slug)
    for page in ("account", "change_password", "new_organisation", "register", "directory"):
        browser.get(f"members.{page}")


def test_an_organisation_without_a_number_that_is_sent_twice_is_there_once(
    browser, session, make, founder
):
    answers = filled_in(browser.get("members.register").select_one("main form")) | FACTS
    for _time in range(2):
        browser.send("members.register", answers)
    assert len(session.scalars(select(Organisation)).all()) == 1
    browser.sign_in(make.Person())
    browser.send("members.register", FACTS | {"key": answers["key"]})
    assert browser.response.location == "/organisations/nordlys-robotics-2"


def test_staff_who_send_an_organisation_twice_register_it_once(browser, make, letters):
    browser.sign_in(make.staff("membership"))
    answers = filled_in(browser.get("members.register_for").select_one("main form")) | FACTS
    answers |= {"number_kind": "none", "person_name": "Ola", "person_email": "ola@example.org"}
    for _time in range(2):
        browser.send("members.register_for", answers | {"another": "y"})
    assert len(letters("ola@example.org")) == 1


def test_a_preview_links_to_all_news_only_where_there_is_such_a_page(browser, make, make_listed):
    for organisation, links in ((make_listed(), 1), (make.Organisation(), 0)):
        make.story(title="We won", organisations=[organisation])
        browser.sign_in(make.colleague(organisation))
        page = browser.get("members.preview", slug=organisation.slug, viewer="member")
        assert "We won" in page.text
        assert len(page.select("a[href^='/news/members/']")) == links


def test_staff_are_not_led_to_their_own_request_to_join(browser, make):
    own = make.JoinRequest(person=make.staff("membership"))
    other = make.JoinRequest(organisation=own.organisation)
    browser.sign_in(own.person)
    for page in (
        browser.get("site.desk"),
        browser.get("members.staff_requests"),
        browser.get("members.people", slug=own.organisation.slug),
    ):
        assert not page.select(f"a[href$='/requests/{own.id}']")
        assert page.select(f"a[href$='/requests/{other.id}']")


def test_a_box_that_is_sent_twice_is_ticked_once(browser, session, make, founder):
    make.Tag(key="robots")
    service = next(iter(Service))
    twice = {"tags": ["robots"] * 2, "offered": [service.value] * 2, "sought": [service.value] * 2}
    send(browser, begin(browser), FACTS | twice)
    browser.fill("members.edit_organisation", twice, slug="nordlys-robotics")
    organisation = session.scalar(select(Organisation))
    assert (len(organisation.tags), organisation.offered) == (1, (service,))


def test_organisations_that_nobody_confirms_keep_no_new_one_off_the_desk(browser, make):
    make.Organisation.create_batch(10, confirmed_at=None, created_at=days(-300))
    make.Organisation(display_name="Nordlys", confirmed_at=None)
    browser.sign_in(make.staff("membership"))
    assert "Confirm Nordlys" in browser.get("site.desk").text


def test_who_belongs_somewhere_sees_their_request_to_join_another(browser, make):
    person = make.colleague(make.Organisation())
    make.JoinRequest(person=person, organisation=make.Organisation(display_name="Nordlys"))
    browser.sign_in(person)
    assert "Nordlys" in browser.get("site.desk").text


@pytest.mark.parametrize(
    ("asked", "said"), [("Nwe", "of New ourselves"), ("New", "We have checked")]
)
def test_who_asked_for_a_name_hears_what_staff_entered(browser, session, make, asked, said):
    firm = make.Organisation(slug="firm", number_kind="norwegian", number="974760673")
    asker = make.colleague(firm)
    for person, name in ((asker, asked), (make.staff("membership"), "New")):
        browser.sign_in(person)
        browser.fill("members.identity", {"display_name": name}, slug="firm")
    text = session.scalars(select(OutgoingMail.text).filter_by(recipient=asker.email)).one()
    assert said in " ".join(text.split())
