"""The contact of a call is named only while they are of the team."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import ApplicationState, DeadlineExtension, StaffGrant
from portal.platform.language import translate_sentence
from portal.programmes.mails import corrections, decisions, extensions, reviews
from tests.factories.base import days


@pytest.fixture(params=[True, False], ids=["of the team", "has left"])
def is_staff(request):
    return request.param


@pytest.fixture
def call(session, make, is_staff):
    nora = make.staff("programmes")
    nora.name = "Nora Dal"
    call = make.Call(contact=nora, closed=True)
    if not is_staff:
        session.delete(session.scalars(select(StaffGrant).filter_by(person_id=nora.id)).one())
    session.flush()
    return call


@pytest.fixture
def whom(is_staff):
    return "Nora Dal" if is_staff else "us"


def text_of(letter):
    return " ".join(translate_sentence(paragraph) for paragraph in letter.paragraphs)


def test_letters_to_applicants(app, session, make, call, company, founder, whom):
    application = make.Application(call=call, organisation=company, sent=True)
    offer, people = make.Offer(application=application), [founder]
    session.commit()
    with app.app_context():
        for [letter], words in (
            (decisions.expiry_notice(offer, people), f"ask {whom} soon."),
            (decisions.taken_back(offer, people), f"Ask {whom} whatever"),
            (decisions.waits_again(application, "A slip.", people), f"Ask {whom} whatever"),
            (corrections.taken_in(application, people, unsent=1), f"tell {whom}."),
        ):
            assert words in text_of(letter)


def test_letters_that_give_an_address(app, session, make, call, company, founder, whom, is_staff):
    reviewer = make.Reviewer(stage__call=call)
    session.commit()
    extension = DeadlineExtension(call=call, organisation=company, until=days(3), reason="Ill.")
    with app.app_context():
        [taken_back] = extensions.taken_back(extension, [founder], now=clock.now())
        texts = text_of(taken_back), text_of(reviews.invitation(reviewer, "https://example.org/"))
    for text in texts:
        assert f"ask {whom}: ".lower() in text.lower()
        assert (call.contact.email in text) is is_staff
        assert ("/contact" in text) is not is_staff


def test_the_invitation_of_a_reviewer(browser, make, call, is_staff):
    reviewer = make.Reviewer(stage__call=call)
    browser.sign_in(reviewer.person)
    page = browser.get("programmes.accept_reviewing", id=reviewer.id)
    assert ("Nora Dal" in page.text) is is_staff
    assert (call.contact.email in str(page)) is is_staff
    assert bool(page.select("main a[href='/contact']")) is not is_staff


def test_an_answer_that_is_late(browser, make, call, company, founder, whom):
    call.opens_at, call.closes_at, call.decision_on = days(-60), days(-30), days(-3).date()
    application = make.Application(
        call=call, organisation=company, sent=True, state=ApplicationState.IN_REVIEW
    )
    browser.sign_in(founder)
    page = browser.get("programmes.application", id=application.id)
    assert f"Ask {whom} how it stands." in page.text


def test_the_team_sees_what_applicants_read(browser, team, call, is_staff):
    browser.sign_in(team)
    assert ("Nora Dal" in browser.get("programmes.preview", id=call.id).text) is is_staff
    page = browser.get("programmes.manage_call", id=call.id)
    assert ("Nora Dal runs no programmes any more." in page.text) is not is_staff
