"""What somebody wrote when their session had ended survives their signing in, and is theirs."""

from datetime import timedelta
from io import BytesIO

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import LoginSession, MembershipEnquiry, Organisation, UnsentForm
from portal.web import unsent_forms
from tests.feature.members.conftest import PASSWORD
from tests.support.browser import filled_in

LONG = "\n".join(f"Line {number}: what we make – også om vinteren." for number in range(40))


@pytest.fixture
def kari(holder):
    return holder(email="kari@example.org", name="Kari Nes")


@pytest.fixture
def firm(make, kari):
    organisation = make.Organisation(slug="kari")
    make.Affiliation(person=kari, organisation=organisation, role="administrator")
    return organisation


def enter(browser, person, **more):
    answers = {"email": person.email, "password": PASSWORD}
    return browser.fill("members.sign_in", answers, **more)


def open_form(browser, slug="kari"):
    """Open a form as a tab has it: what it would send, with its token."""
    page = browser.get("members.edit_organisation", slug=slug)
    return browser.address("members.edit_organisation", slug=slug), filled_in(
        page.select_one("main form[method=post]")
    )


def end_all(session):
    for row in session.scalars(select(LoginSession)):
        row.ended_at, row.end_reason = clock.now(), "ended"
    session.commit()


def follow(browser, page, expect=200):
    """Press the button that shows a form again."""
    form = page.select_one("form:has([name=shown_again])")
    return browser.open("POST", form["action"], data=filled_in(form), expect=expect)


def is_back(page, text=LONG):
    assert page.select_one("#description").text.removeprefix("\r\n").replace("\r\n", "\n") == text


def test_what_was_written_survives_a_session_that_ended(browser, session, kari, firm):
    enter(browser, kari)
    path, answers = open_form(browser)
    end_all(session)
    page = browser.open("POST", path, data=answers | {"description": LONG}, expect=401)
    assert "kept for a day" in page.main.text
    assert "Line 3" not in page.text
    enter(browser, kari)
    assert browser.response.location == "/account/unsent"
    page = follow(browser, browser.open("GET", "/account/unsent"))
    is_back(page)
    assert "Nothing is sent yet" in page.main.text
    assert session.scalars(select(UnsentForm)).all() == []
    answers = filled_in(page.select_one("main form[method=post]"))
    browser.open("POST", path, data=answers, expect=302)
    assert session.scalar(select(Organisation.description)) == LONG


def test_also_after_half_a_day_without_a_page(browser, session, kari, firm, at):
    enter(browser, kari)
    path, answers = open_form(browser)
    late = clock.now() + timedelta(hours=12, minutes=1)
    at(late)
    browser.open("POST", path, data=answers | {"description": LONG}, expect=401)
    enter(browser, kari)
    is_back(follow(browser, browser.open("GET", browser.response.location)))


def test_a_page_from_before_signing_in_again_shows_at_once_what_was_written(browser, kari, firm):
    enter(browser, kari)
    path, answers = open_form(browser)
    browser.press("site.desk", "Sign out")
    enter(browser, kari)
    page = browser.open("POST", path, data=answers | {"description": LONG}, expect=400)
    is_back(follow(browser, page))


def test_after_signing_out_in_another_tab_too(browser, kari, firm):
    enter(browser, kari)
    path, answers = open_form(browser)
    browser.press("site.desk", "Sign out")
    browser.open("POST", path, data=answers | {"description": LONG}, expect=401)
    enter(browser, kari)
    is_back(follow(browser, browser.open("GET", browser.response.location)))


def test_nobody_else_who_signs_in_there_sees_it(browser, another_browser, kari, firm, holder):
    enter(browser, kari)
    path, answers = open_form(browser)
    browser.press("site.desk", "Sign out")
    browser.open("POST", path, data=answers | {"description": LONG}, expect=401)
    ola = holder(email="ola@example.org")
    enter(browser, ola)
    assert browser.response.location == "/desk"
    browser.get("members.unsent", expect=302)
    page = browser.open("POST", path, data=answers | {"description": LONG + "."}, expect=400)
    assert "opened by somebody else" in page.main.text
    assert "Line 3" not in page.text
    enter(another_browser, kari)
    assert len(another_browser.get("members.unsent").select("[name=shown_again]")) == 2


def test_a_visitors_form_is_shown_again_to_whoever_has_signed_in_since(browser, kari, session):
    page = browser.get("members.enquire")
    answers = filled_in(page.select_one("main form[method=post]"))
    enter(browser, kari)
    written = answers | {"organisation": "Kari AS", "message": "May we come?"}
    page = browser.open("POST", "/join/ask", data=written, expect=400)
    page = follow(browser, page)
    assert page.select_one("[name=message]").text.strip() == "May we come?"
    assert session.scalars(select(MembershipEnquiry)).all() == []


def test_files_are_not_kept_and_the_page_says_so(browser, session, kari, firm):
    enter(browser, kari)
    path, answers = open_form(browser)
    end_all(session)
    logo = {"logo": (BytesIO(b"x"), "logo.png")}
    browser.open("POST", path, data=answers | logo | {"description": LONG}, expect=401)
    enter(browser, kari)
    assert "Files are not kept" in browser.get("members.unsent").main.text


def test_passwords_are_not_kept(browser, session, kari):
    enter(browser, kari)
    answers = filled_in(browser.get("members.sign_up").select_one("main form[method=post]"))
    browser.press("site.desk", "Sign out")
    answers |= {"name": "Another Kari", "password": "not to be kept"}
    page = browser.open("POST", "/sign-up", data=answers, expect=401)
    assert "not to be kept" not in page.prettify()
    row = session.scalars(select(UnsentForm)).one()
    assert dict(row.texts)["name"] == "Another Kari"
    assert {"password", "csrf_token"} & set(dict(row.texts)) == set()


def test_it_is_kept_for_a_day_once_and_five_at_most(browser, session, kari, firm, at):
    enter(browser, kari)
    path, answers = open_form(browser)
    end_all(session)
    for number in [*range(7), 6]:
        data = answers | {"description": f"Text {number}"}
        browser.open("POST", path, data=data, expect=401)
    kept = session.scalars(select(UnsentForm).order_by(UnsentForm.id)).all()
    assert [dict(row.texts)["description"] for row in kept] == [f"Text {n}" for n in range(2, 7)]
    at(clock.now() + unsent_forms.VALID)
    enter(browser, kari)
    assert browser.response.location == "/desk"


def test_each_form_is_kept_until_its_own_writer_has_it_back(browser, session, make, kari, firm):
    kept = {"files": False, "expires_at": clock.now() + timedelta(hours=1), "texts": []}
    others = [UnsentForm(person_id=make.Person().id, path=f"/{n}", **kept) for n in range(5)]
    session.add_all(others)
    enter(browser, kari)
    path, answers = open_form(browser)
    end_all(session)
    browser.open("POST", path, data=answers | {"description": LONG}, expect=401)
    enter(browser, kari)
    again = filled_in(browser.get("members.unsent").select_one("form:has([name=shown_again])"))
    for key in (str(others[0].id), "no key", again["shown_again"]):
        is_back(browser.open("POST", path, data=again | {"shown_again": key}))
    assert set(session.scalars(select(UnsentForm))) == set(others)


def test_without_a_token_of_ours_nothing_is_kept_or_shown(browser, session, kari, firm):
    enter(browser, kari)
    path, answers = open_form(browser)
    for token in ("", "made up", "IjEuMiI.aaaa.bbbb"):
        data = answers | {"description": LONG, "csrf_token": token}
        page = browser.open("POST", path, data=data, expect=400)
        assert "Line 3" not in page.text
    assert session.scalars(select(UnsentForm)).all() == []


def test_a_button_alone_leaves_nothing_to_be_kept(browser, session, kari):
    enter(browser, kari)
    page = browser.get("site.desk")
    answers = filled_in(page.select_one("form[action='/sign-out']"))
    end_all(session)
    browser.open("POST", "/sign-out", data=answers, expect=401)
    assert session.scalars(select(UnsentForm)).all() == []


@pytest.mark.parametrize("status", [409, 503])
def test_what_was_written_stays_when_the_portal_says_no(
    browser, kari, firm, monkeypatch, app, status
):
    from sqlalchemy.exc import OperationalError  # noqa: PLC0415

    from portal.core.errors import Refused  # noqa: PLC0415
    from portal.core.wording import Sentence  # noqa: PLC0415
    from portal.members.organisations.service import organisations  # noqa: PLC0415

    enter(browser, kari)

    def fail(*_, **__):
        if status == 409:
            raise Refused(Sentence("Not today."))
        raise OperationalError("UPDATE", {}, Exception("locked"))

    monkeypatch.setitem(app.config, "PROPAGATE_EXCEPTIONS", False)
    monkeypatch.setattr(organisations, "edit_organisation", fail)
    answers = {"description": LONG}
    page = browser.fill("members.edit_organisation", answers, slug="kari", expect=status)
    is_back(follow(browser, page))


def test_only_what_was_typed_is_offered_to_be_copied(browser, session, make, kari):
    path = browser.address("events.register", slug=make.Event().slug, step="1")
    texts = [["prices", "first:: second::"], ["note", "A quiet corner"]]
    kept = {"person_id": kari.id, "files": False, "expires_at": clock.now() + timedelta(hours=1)}
    session.add(UnsentForm(path=path, texts=texts, **kept))
    session.add(UnsentForm(path="/no/such/form", texts=[["note", "Still mine"]], **kept))
    browser.sign_in(kari)
    shown = browser.get("members.unsent").select(".said")
    assert {each.text for each in shown} == {"A quiet corner", "Still mine"}


def test_what_is_past_its_day_is_not_shown_while_it_waits_to_be_cleared(browser, session, kari):
    old = {"person_id": kari.id, "files": False, "expires_at": clock.now()}
    session.add(UnsentForm(path="/no/such/form", texts=[["note", "Of yesterday"]], **old))
    browser.sign_in(kari)
    assert "Of yesterday" not in browser.get("members.unsent", expect={200, 302}).text
