"""A company applies on a phone while the register of companies fails, or without script."""

import time
from dataclasses import replace

import pytest
from sqlalchemy import select

from portal.models import Application, ApplicationState, Cluster
from portal.registers.sources import AT_A_PAGE
from tests.journeys.visitor import Variant
from tests.support.registers import registers

EMAIL, NUMBER = "kari@blaafjell.example", "389869481"
ENGLISH, NORWEGIAN = (Variant(language=each, width=360, theme="light") for each in ("en", "nb"))
LYD = {
    "organisasjonsnummer": NUMBER, "navn": "BLÅFJELL LYD AS", "organisasjonsform": {"kode": "AS"},
    "forretningsadresse": {"poststed": "BERGEN"},
}  # fmt: skip
#: Seconds that a page may take beside the register, also on a busy machine.
PAGE = 8.0


@pytest.fixture
def register(app, db_session, monkeypatch):
    """A register on this machine that staff have switched on."""
    with registers() as answers:
        answers.bodies["/enheter"] = {"_embedded": {"enheter": [LYD]}}
        answers.bodies[f"/enheter/{NUMBER}"] = LYD
        settings = replace(app.config["SETTINGS"], companies_url=answers.address)
        monkeypatch.setitem(app.config, "SETTINGS", settings)
        db_session.scalar(select(Cluster)).asks_registers = True
        db_session.commit()
        yield answers


@pytest.fixture
def call(db_session, make):
    call = make.Call(title_en="Spring", title_nb="Vår")
    make.questions(call, "short")
    db_session.commit()
    return call


@pytest.mark.parametrize(
    ("variant", "register_does", "script"),
    [
        pytest.param(ENGLISH, {"byte_delay": 0.1}, True, id="slow"),
        pytest.param(NORWEGIAN, {"wait": 20.0}, True, id="silent"),
        pytest.param(NORWEGIAN, {}, False, id="without-script"),
    ],
)
def test_who_applies_always_gets_on(db_session, call, register, visitors, register_does, script):
    vars(register).update(register_does)
    visitor = visitors(script=script)
    visitor.go(f"/programmes/calls/{call.slug}")
    visitor.follow("Sign up to apply")
    visitor.fill("Your name", "Kari Nes")
    visitor.fill("Your e-mail address", EMAIL)
    visitor.fill("A password", "a quiet harbour at 5")
    visitor.tick("I have read the privacy notice and accept the terms")
    visitor.press("Open an account")
    visitor.go(visitor.letter(EMAIL))
    visitor.press("Confirm the address")
    find_company(visitor, found=not register_does)
    if register_does:
        write_company(visitor, answered=register.status in {404, 410})
    visitor.page.locator("main input[type=text]").fill("Ja")
    visitor.press("Save and go on")
    visitor.tick("What we wrote is true, and I may send it for the organisation")
    visitor.press("Send application")
    visitor.sees("Received")
    db_session.rollback()
    application = db_session.scalar(select(Application))
    assert application.state is ApplicationState.SUBMITTED
    assert application.organisation.number == NUMBER


def find_company(visitor, *, found):
    """Look for the company, and mind how long that takes."""
    visitor.fill("Name or organisation number", "Blåfjell Lyd")
    began = time.monotonic()
    visitor.button("Find").click()
    visitor.page.locator("#companies > *").first.wait_for()
    assert time.monotonic() - began < AT_A_PAGE + PAGE
    visitor.check_page()
    if found:
        with visitor.page.expect_navigation():
            visitor.page.get_by_role("button", name="Blåfjell Lyd AS").click()


def write_company(visitor, *, answered):
    """Write by hand what the register does not tell; where it is silent, the questions are open."""
    if answered:
        visitor.page.locator("#by-hand summary").click()
        visitor.check_page()
    visitor.fill("Number", NUMBER)
    visitor.press("Go on")
    name = visitor.page.get_by_label(visitor.label_pattern("Name"))
    assert name.input_value() == "Blåfjell Lyd"
    visitor.fill("Full legal name", "Blåfjell Lyd AS")
    visitor.choose("How many people work there?", "10 to 49 people")
    visitor.press("Register the organisation")
