"""Pages on paper, and pages enlarged."""

import pytest
from sqlalchemy import select

from portal.core.wording import Sentence
from portal.models import ApplicationState, Cluster
from portal.platform import mail, paging

EMAIL = "frode@sval.example"
FURNITURE = "header .menu, footer form, footer a, main .buttons, .skip"
DARK_ON_LIGHT = """() => {
  const brightness = colour => colour.match(/[0-9.]+/g).slice(0, 3).reduce((a, b) => a + +b, 0);
  const text = getComputedStyle(document.querySelector("main dd"));
  const paper = getComputedStyle(document.body);
  return brightness(text.color) < 200 && brightness(paper.backgroundColor) > 700;
}"""


@pytest.fixture
def sent(db_session, make, credentials):
    """An application that was sent, and one of those who sent it."""
    organisation = make.Organisation(display_name="Sval")
    frode = make.colleague(organisation, name="Frode Lie", email=EMAIL, **credentials)
    call = make.Call()
    version = make.questions(call)
    application = make.Application(call=call, organisation=organisation, sent=True)
    assert application.state is ApplicationState.SUBMITTED
    answers = {"short": "Cold stores without power", "long": "Salt melts and keeps the fish. " * 9}
    make.ApplicationRevision(
        application_id=application.id, form_version_id=version.id, answers=answers,
        submitted_by_id=frode.id,
    )  # fmt: skip
    db_session.commit()
    return f"/programmes/applications/{application.id}"


def test_an_application_on_paper_is_its_text_alone(sent, visitor):
    visitor.sign_in(EMAIL)
    visitor.page.locator("footer button[value=dark]").click()
    visitor.go(sent)
    visitor.page.emulate_media(media="print")
    furniture = visitor.page.locator(FURNITURE)
    assert furniture.count() > 5
    assert not any(each.is_visible() for each in furniture.all())
    assert visitor.page.locator("h1").is_visible()
    assert visitor.page.get_by_text("Cold stores without power").is_visible()
    assert visitor.page.evaluate(DARK_ON_LIGHT), "dark text on white, whatever the theme"
    visitor.save_screenshot()


@pytest.mark.parametrize("page", ["/applications/{id}", "/manage/applications/{id}"])
def test_what_was_sent_is_printed_with_its_tables_and_nothing_to_press(
    db_session, make, credentials, visitor, page
):
    staff = make.staff("programmes", email=EMAIL, **credentials)
    call = make.Call(contact=staff)
    make.Criterion(call_id=call.id)
    version = make.questions(call, "long", "rows", "amount")
    application = make.Application(call=call, sent=True)
    rows = [{"no": "Aud Lie", "eu": "60 %"}, {"no": "Even Moe", "eu": "40 %"}]
    make.ApplicationRevision(
        application_id=application.id, form_version_id=version.id, submitted_by_id=staff.id,
        answers={"long": "Salt melts and keeps the fish. " * 60, "rows": rows, "amount": "1250000"},
    )  # fmt: skip
    db_session.commit()
    visitor.sign_in(EMAIL)
    visitor.go("/programmes" + page.format(id=application.id))
    visitor.page.emulate_media(media="print")
    visitor.page.set_viewport_size({"width": 718, "height": 1000})  # A4 between its margins
    buttons = visitor.page.locator("main :is(button, input, textarea, .timeline, .btn)")
    assert buttons.count() > 1
    assert not any(each.is_visible() for each in buttons.all())
    table = visitor.page.locator("main dd table")
    assert table.locator("th").first.is_visible()
    assert table.locator("tr").nth(1).bounding_box()["height"] < 50
    visitor.save_screenshot()


def test_a_list_on_paper_is_a_table_and_says_what_it_leaves_out(
    db_session, make, credentials, visitor
):
    make.staff("membership", email=EMAIL, **credentials)
    for number in range(paging.SIZE + 1):
        make.Organisation(display_name=f"Sval {number:02}")
    db_session.commit()
    visitor.sign_in(EMAIL)
    visitor.go("/admin/organisations?begins=Sval")
    part = visitor.page.get_by_text(visitor.t("This is only a part of the list."))
    assert not part.is_visible()
    visitor.page.emulate_media(media="print")
    visitor.page.set_viewport_size({"width": 718, "height": 1000})
    visitor.check_page()
    assert part.is_visible()
    assert visitor.page.locator(".filters input[value=Sval]").is_visible()
    assert visitor.page.locator("tbody tr").first.bounding_box()["height"] < 60
    visitor.go("/admin/organisations?begins=Sval+07")
    visitor.sees("Sval 07")
    assert not part.count()


def test_a_story_on_paper_is_its_text_alone(make, db_session, visitor):
    make.story(
        slug="ferry", title="A ferry", standfirst="It sails.", language=visitor.variant.language,
        body="It **sailed** at noon. See [the plan](https://sea.example/plan).",
    )  # fmt: skip
    db_session.commit()
    visitor.go("/news/ferry")
    visitor.page.emulate_media(media="print")
    furniture = visitor.page.locator(FURNITURE)
    assert furniture.count() > 2
    assert not any(each.is_visible() for each in furniture.all())
    for words in ("A ferry", "It sails.", "sailed"):
        assert visitor.page.locator("main").get_by_text(words, exact=True).first.is_visible()
    assert visitor.page.evaluate(DARK_ON_LIGHT.replace("main dd", "main .prose p"))
    visitor.save_screenshot()


@pytest.mark.parametrize("path", ["/", "/programmes", "/sign-up", "/members"])
def test_everybodys_pages_can_be_enlarged_to_twice_their_size(db_session, visitor, path):
    visitor.enlarge()
    visitor.go(path)
    assert visitor.page.locator("h1").is_visible()


def test_an_application_can_be_enlarged_to_twice_its_size(sent, visitor):
    visitor.enlarge()
    visitor.sign_in(EMAIL)
    visitor.go(sent)
    visitor.sees("Received")
    visitor.menu()
    visitor.check_page()


def test_a_letter_with_a_long_link_fits_a_phone(app, chrome):
    link = f"https://meet.example/{'0' * 120}"
    letter = mail.Letter(
        address=EMAIL, language="en", subject=Sentence(link), paragraphs=(Sentence(link),),
        prose=f"```\n{'pasted words ' * 9}\n```", why=Sentence(link),
        button=(Sentence("Open"), link),
    )  # fmt: skip
    with app.test_request_context():
        html = mail.render_letter(letter, None).html
    with chrome.new_context(viewport={"width": 360, "height": 800}) as context:
        page = context.new_page()
        page.set_content(html)
        assert page.evaluate("document.documentElement.scrollWidth") == 360
        words = page.locator(".address").evaluate("each => getComputedStyle(each).wordBreak")
        assert words != "break-all", "words that fit a line stay whole"


def test_names_that_are_one_long_word_fit_a_phone(db_session, make, credentials, visitor):
    word = "Havbruksteknologiutviklingsselskapssamarbeidet"
    db_session.scalars(select(Cluster)).one().name = word
    organisation = make.voting_member(display_name=word)
    person = make.colleague(organisation, name=word, email=EMAIL, **credentials)
    initiative = make.InitiativePerson(person=person, listed=True).initiative
    asked = make.ConsultationResponse(organisation=organisation).consultation
    call = make.Call()
    for section in make.questions(call).sections:
        section.title_en = section.title_nb = word
    application = make.Application(call=call, organisation=organisation, sent=True)
    make.ApplicationRevision(
        application_id=application.id, form_version_id=section.form_version_id, answers={},
        submitted_by_id=person.id,
    )  # fmt: skip
    db_session.commit()
    visitor.page.set_viewport_size({"width": 360, "height": 800})
    visitor.sign_in(EMAIL)
    for path in (
        "/desk", "/events/registrations?whose=own", f"/consultations/{asked.id}",
        f"/initiatives/{initiative.slug}", f"/programmes/applications/{application.id}",
    ):  # fmt: skip
        visitor.go(path)
        assert visitor.page.locator("main").get_by_text(word).count(), path
    visitor.menu()
    visitor.check_page()
