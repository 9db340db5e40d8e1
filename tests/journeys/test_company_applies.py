"""A new company applies on a phone: how many pages it opens, and how many fields it fills."""

from sqlalchemy import select

from portal.models import Application, ApplicationState, Cluster, QuestionKind

EMAIL = "kari@blaafjell.example"
PAGES, FIELDS = 11, 20
#: Every control that is shown without an answer, choices of one question once.
UNFILLED = """() => new Set([...document.querySelectorAll("main :is(input, select, textarea)")]
    .filter(each => each.checkVisibility() && (/radio|checkbox/.test(each.type)
        ? !document.querySelector(`[name="${each.name}"]:checked`) : !each.value))
    .map(each => each.name)).size"""


def test_a_registered_company_applies_on_eleven_pages_with_twenty_fields(
    db_session, make, visitors, variant
):
    cluster = db_session.scalar(select(Cluster))
    cluster.demo = cluster.asks_registers = True
    call = make.Call()
    version = make.FormVersion(call=call)
    for position in range(1, 5):
        section = make.Section(form_version_id=version.id, position=position)
        for number in range(1, 5 if position < 3 else 4):
            make.Question(
                form_version_id=version.id, section_id=section.id, position=number,
                key=f"{position}-{number}", kind=QuestionKind.SHORT,
            )  # fmt: skip
    db_session.commit()
    visitor = visitors()
    opened, fields = [], []
    visitor.page.on("domcontentloaded", lambda page: opened.append(page.url))

    visitor.go(f"/programmes/calls/{call.slug}")
    visitor.follow("Sign up to apply")
    fields.append(visitor.page.evaluate(UNFILLED))
    visitor.fill("Your name", "Kari Nes")
    visitor.fill("Your e-mail address", EMAIL)
    visitor.fill("A password", "a quiet harbour at 5")
    visitor.tick("I have read the privacy notice and accept the terms")
    visitor.press("Open an account")
    visitor.go(visitor.letter(EMAIL))
    visitor.press("Confirm the address")
    fields.append(visitor.page.evaluate(UNFILLED))
    visitor.fill("Name or organisation number", "Blåfjell Lyd")
    with visitor.page.expect_navigation():
        visitor.page.get_by_role("button", name="Blåfjell Lyd AS").click()
    for _ in range(4):
        fields.append(visitor.page.evaluate(UNFILLED))
        for box in visitor.page.locator("main textarea, main input[type=text]").all():
            box.fill("Ja")
        visitor.press("Save and go on")
    fields.append(visitor.page.evaluate(UNFILLED))
    visitor.tick("What we wrote is true, and I may send it for the organisation")
    visitor.press("Send application")
    visitor.sees("Received")

    assert len(opened) <= PAGES, opened
    assert sum(fields) <= FIELDS, fields
    db_session.rollback()
    application = db_session.scalar(select(Application))
    assert application.state is ApplicationState.SUBMITTED
    assert application.organisation.place == "Bergen"
