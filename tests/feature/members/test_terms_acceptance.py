"""Texts are accepted in the versions that were shown, and in no others."""

import pytest
from sqlalchemy import func, select

from portal.models import ConsentEvent, MaterialChange, Page, PageRevision, Person
from tests.factories.members import LONG_AGO
from tests.feature.members.conftest import path_in
from tests.feature.members.test_accounts import NEW

TEXTS = ("privacy", "terms")


@pytest.fixture
def rewritten(session):
    """Write a text anew."""

    def done(key):
        page = session.scalar(select(Page).where(Page.key == key))
        was = page.revision
        columns = {c.name: getattr(was, c.name) for c in PageRevision.__table__.columns}
        for name in ("id", "version", "created_at"):
            columns.pop(name, None)
        page.revision = PageRevision(**columns | {"number": was.number + 1})
        session.commit()

    return done


def test_a_text_that_changed_meanwhile_is_read_before_it_is_accepted(browser, session, rewritten):
    seen = browser.get("members.sign_up").select_one("[name=texts]")["value"]
    rewritten("terms")
    page = browser.send("members.sign_up", NEW | {"texts": seen}, expect=422)
    assert "have changed since you opened this page" in page.select_one("#accepts-error").text
    assert session.scalar(select(func.count()).select_from(Person)) == 0
    browser.send("members.sign_up", NEW, expect=422)  # shown nothing at all
    now = page.select_one("[name=texts]")["value"]
    browser.send("members.sign_up", NEW | {"texts": now})
    accepted = set(session.scalars(select(ConsentEvent.revision_id)))
    assert accepted == set(session.scalars(select(Page.revision_id).where(Page.key.in_(TEXTS))))


def test_so_is_what_is_accepted_later(browser, session, make, rewritten):
    person = make.Person()
    text = session.scalar(select(Page.revision_id).where(Page.key == "privacy"))
    session.add(MaterialChange(
        revision_id=text, summary_en="New.", summary_nb="Nytt.", announced_at=LONG_AGO,
        announced_by_id=person.id,
    ))  # fmt: skip
    browser.sign_in(person)
    seen = browser.get("members.text_changes").select_one("main [name=accepts]")["value"]
    rewritten("privacy")
    page = browser.send("members.text_changes", {"accepts": seen}, expect=422)
    assert "have changed since you opened this page" in page.main.text
    assert not session.scalars(select(ConsentEvent)).all()


def test_whoever_was_added_by_others_accepts_them_with_the_first_password(
    browser, session, make, work, letters
):
    person = make.Person(password_hash=None, last_signed_in_at=None)
    browser.fill("members.forgotten", {"email": person.email})
    work()
    token = path_in(letters(person.email)[-1], "/reset/").split("/")[-1]
    assert browser.get("members.reset", token=token).select_one("main a[href='/terms']")
    browser.fill("members.reset", {"password": "another tall spruce here"}, token=token)
    assert len(session.scalars(select(ConsentEvent).filter_by(person_id=person.id)).all()) == 2
    work()
    assert letters(person.email)[-1].subject == "Your password is set"


def test_the_texts_open_beside_a_refused_sign_up(browser):
    page = browser.send("members.sign_up", NEW, expect=422)
    assert [link["href"] for link in page.select("main a[target=_blank]")] == ["/privacy", "/terms"]


@pytest.mark.parametrize("mistake", [{"password": "short"}, {"accepts": ""}])
def test_another_mistake_does_not_hide_the_change(browser, rewritten, mistake):
    seen = browser.get("members.sign_up").select_one("[name=texts]")["value"]
    rewritten("terms")
    page = browser.send("members.sign_up", NEW | {"texts": seen} | mistake, expect=422)
    assert "have changed since you opened this page" in page.select_one("#accepts-error").text
    assert not page.select("[name=accepts][checked]")


def test_nor_does_a_weak_first_password(browser, make, work, letters, rewritten):
    person = make.Person(password_hash=None, last_signed_in_at=None)
    browser.fill("members.forgotten", {"email": person.email})
    work()
    token = path_in(letters(person.email)[-1], "/reset/").split("/")[-1]
    seen = browser.get("members.reset", token=token).select_one("[name=accepts]")["value"]
    rewritten("terms")
    answers = {"accepts": seen, "password": "short"}
    page = browser.send("members.reset", answers, token=token, expect=422)
    assert "have changed since you opened this page" in page.main.text
