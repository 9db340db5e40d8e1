"""Members are asked with their assembly, and stay asked."""

from datetime import timedelta

from sqlalchemy import select

from portal.models import Consultation
from tests.factories.members import today


def test_asking_the_assembly_asks_every_member(browser, make, session):
    assembly = make.Body(kind="assembly")
    browser.sign_in(make.staff("membership"))
    days = {"opens_on": str(today()), "closes_on": str(today() + timedelta(days=14))}
    asked = {"title_en": "Next?", "text_en": "Say.", "asks_members": [], "bodies": str(assembly.id)}
    browser.fill("governance.make_consultation", days | asked)
    assert session.scalars(select(Consultation)).one().asks_members


def test_members_stay_asked_once_it_has_opened(browser, make):
    consultation = make.Consultation(opens_on=today(), bodies=[make.Body()])
    browser.sign_in(make.staff("membership"))
    answers = {"asks_members": []}
    page = browser.fill("governance.edit_consultation", answers, id=consultation.id, expect=422)
    assert "the members stay asked" in page.text


def test_a_body_stays_asked_once_it_has_opened(browser, make):
    consultation = make.Consultation(opens_on=today(), bodies=[make.Body()])
    browser.sign_in(make.staff("membership"))
    page = browser.fill(
        "governance.edit_consultation", {"bodies": []}, id=consultation.id, expect=422
    )
    assert "stay asked" in page.select_one("#bodies-error").text
