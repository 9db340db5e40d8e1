"""More time that was given to the wrong organisation, and is taken back."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import ApplicationState, DeadlineExtension, OutgoingMail
from portal.programmes.jobs import lapse_drafts, remind_of_drafts
from tests.factories.base import days
from tests.feature.programmes.records import actions, mails


@pytest.fixture
def call(make):
    spring_call = make.Call(title_en="Accelerator, spring", closed=True, zone="UTC")
    make.questions(spring_call, "short")
    return spring_call


@pytest.fixture
def give(browser, session, company, founder, team):
    """Give the company three days from now, and return the extension."""

    def grant_extension(call):
        browser.sign_in(team)
        answers = {
            "organisation": company.display_name, "until": f"{days(3):%Y-%m-%dT%H:%M}",
            "reason": "You were ill.",
        }  # fmt: skip
        browser.fill("programmes.extensions", answers, id=call.id)
        return session.scalar(select(DeadlineExtension))

    return grant_extension


def take_back(browser, call):
    browser.press("programmes.extensions", "Take back", id=call.id)


def test_a_company_has_as_long_as_others_again_and_its_draft_lapses(
    browser, session, at, make, call, company, founder, give
):
    lapsed = make.Application(call=call, organisation=company, state=ApplicationState.LAPSED)
    give(call)
    assert lapsed.state is ApplicationState.DRAFT
    take_back(browser, call)
    assert lapsed.closes_at == call.closes_at
    assert actions(session)[-1] == "application.not_extended"
    assert mails(session)[-1] == (
        founder.email, "“Accelerator, spring”: you do not have more time after all"
    )  # fmt: skip
    text = session.scalars(select(OutgoingMail.text).order_by(OutgoingMail.id.desc())).first()
    assert "That was a mistake, and we are sorry." in text
    assert "for you as for everybody else" in text
    page = browser.get("programmes.extensions", id=call.id)
    assert "Nobody has more time than others." in page.text

    with browser.app.app_context():
        lapse_drafts()
    session.expire_all()
    assert lapsed.state is ApplicationState.LAPSED
    assert mails(session)[-1][1] == "Your application to “Accelerator, spring” was not sent"


def test_while_the_call_is_open_a_draft_goes_on_until_it_closes(
    browser, session, make, company, give
):
    call = make.Call(closes_at=days(2))
    draft = make.Application(call=call, organisation=company)
    give(call)
    take_back(browser, call)
    assert draft.closes_at == call.closes_at
    text = session.scalars(select(OutgoingMail.text).order_by(OutgoingMail.id.desc())).first()
    assert "You have as long as everybody else: until" in text


def test_who_sent_the_application_meanwhile_keeps_the_time(
    browser, another_browser, session, at, make, call, company, founder, give
):
    draft = make.Application(call=call, organisation=company, state=ApplicationState.LAPSED)
    make.Answer(application_id=draft.id, key="short", value="We make subtitles.")
    extension = give(call)
    another_browser.sign_in(founder)
    another_browser.fill("programmes.send", {"confirm": "y"}, id=draft.id)
    page = browser.get("programmes.extensions", id=call.id)
    assert "They have sent their application" in page.main.text
    assert not page.select("form[action$='/take-back']")
    browser.send("programmes.take_extension_back", id=extension.id, expect=409)
    assert draft.closes_at == extension.until > call.closes_at
    at(days(0) + timedelta(minutes=5))
    give(call)  # five minutes more
    browser.send("programmes.take_extension_back", id=extension.id, expect=409)


def test_who_had_sent_it_before_loses_the_time(browser, make, call, company, founder, give):
    sent = make.Application(call=call, organisation=company, sent=True)
    make.ApplicationRevision(
        application_id=sent.id, submitted_by_id=founder.id,
        form_version_id=make.questions(make.Call()).id,
    )  # fmt: skip
    give(call)
    take_back(browser, call)
    assert (sent.state, sent.closes_at) == (ApplicationState.SUBMITTED, call.closes_at)


def test_it_is_given_again_and_taken_back_once(browser, session, call, give):
    extension = give(call)
    take_back(browser, call)
    browser.send("programmes.take_extension_back", id=extension.id, expect=409)
    assert len(mails(session)) == 2
    assert give(call).until > call.closes_at
    take_back(browser, call)
    assert len(mails(session)) == 4


def test_what_has_passed_is_not_taken_back(browser, at, call, team, give):
    extension = give(call)
    later = extension.until + timedelta(seconds=1)
    browser.sign_in(team, now=later)
    at(later)
    page = browser.get("programmes.extensions", id=call.id)
    assert "They have no more time than others." in page.main.text
    browser.send("programmes.take_extension_back", id=extension.id, expect=409)


def test_what_was_sent_before_it_was_given_again_does_not_keep_the_time(
    browser, at, make, company, founder, give
):
    call = make.Call(closes_at=days(2))
    give(call)
    take_back(browser, call)
    sent = make.Application(call=call, organisation=company, sent=True)
    make.ApplicationRevision(
        application_id=sent.id, submitted_by_id=founder.id, submitted_at=days(0),
        form_version_id=make.questions(call).id,
    )  # fmt: skip
    at(days(0) + timedelta(minutes=5))
    give(call)
    take_back(browser, call)
    assert sent.closes_at == call.closes_at


def test_the_deadline_of_the_call_counts_again_for_more_time_and_for_reminders(
    browser, session, at, make, company, founder, give
):
    call = make.Call(closes_at=days(2), zone="UTC")
    make.Application(call=call, organisation=company, created_at=days(-30))
    give(call)
    take_back(browser, call)
    sooner = {
        "organisation": company.display_name, "until": f"{days(1):%Y-%m-%dT%H:%M}",
        "reason": "You were ill.",
    }  # fmt: skip
    page = browser.fill("programmes.extensions", sooner, id=call.id, expect=422)
    assert "already. Choose a later time." in page.select_one("#until-error").text
    at(call.closes_at - timedelta(hours=20))
    session.commit()
    with browser.app.app_context():
        remind_of_drafts()
    assert actions(session)[-1] == "application.reminded"


def test_what_was_sent_by_others_or_to_another_call_does_not_keep_the_time(
    browser, make, call, company, founder, give
):
    other = make.Call(closed=True, zone="UTC")
    version = make.questions(other, "short")
    give(other)
    give(call)
    for sent in (
        make.Application(call=other, organisation=company, sent=True),
        make.Application(call=call, sent=True),
    ):
        make.ApplicationRevision(
            application_id=sent.id, submitted_by_id=founder.id, submitted_at=days(1),
            form_version_id=version.id,
        )  # fmt: skip
    take_back(browser, call)
    page = browser.get("programmes.extensions", id=call.id)
    assert "Nobody has more time than others." in page.text
