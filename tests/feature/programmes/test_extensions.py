"""More time for one applicant, pages that are opened again, and beginning anew."""

from datetime import UTC, timedelta

import pytest
from sqlalchemy import delete, select

from portal.models import (
    Answer,
    Application,
    ApplicationRevision,
    ApplicationState,
    OutgoingMail,
    Section,
    StaffGrant,
    StoredFile,
)
from portal.programmes.jobs import lapse_drafts
from tests.factories.base import days
from tests.feature.programmes.records import actions, mails
from tests.feature.programmes.test_answers_files import pdf, send_file
from tests.support.drafts import autosave

GIVEN = {"reason": "You were ill."}


def typed(moment):
    return f"{moment.astimezone(UTC):%Y-%m-%dT%H:%M}"  # the zone of the call


@pytest.fixture
def call(make):
    spring_call = make.Call(title_en="Accelerator, spring", closed=True, zone="UTC")
    make.questions(spring_call, "short", "file")
    return spring_call


@pytest.fixture
def lapsed(make, call, company, founder):
    application = make.Application(call=call, organisation=company, state=ApplicationState.LAPSED)
    make.Answer(application_id=application.id, key="short", value="We make subtitles.")
    return application


def test_a_lapsed_draft_opens_again_for_one_company(
    browser, another_browser, session, lapsed, founder, team
):
    another_browser.sign_in(team)
    page = another_browser.get("programmes.assess", id=lapsed.id)
    assert page.select("main a[href$='/extend']")
    until = GIVEN | {"until": typed(days(3))}
    another_browser.fill("programmes.extend", until, id=lapsed.id)
    assert lapsed.state is ApplicationState.DRAFT
    assert actions(session)[-1] == "application.extended"
    [(recipient, subject)] = mails(session)
    assert recipient == founder.email
    assert subject.startswith("You have more time for “Accelerator, spring”: until")
    with browser.app.app_context():
        lapse_drafts()
    session.expire_all()
    assert lapsed.state is ApplicationState.DRAFT
    browser.sign_in(founder)
    browser.fill("programmes.section", {"answer_short": "Better"}, id=lapsed.id, position=1)
    send_file(browser, lapsed, pdf(), "plan.pdf")
    assert (
        "Nothing is sent yet. Send the application before"
        in browser.get("programmes.application", id=lapsed.id).select_one(".lead").text
    )
    browser.fill("programmes.send", {"confirm": "y"}, id=lapsed.id)
    assert lapsed.state is ApplicationState.SUBMITTED


def test_a_company_that_had_not_begun_may_and_no_other(
    browser, another_browser, session, make, call, company, founder, team
):
    another_browser.sign_in(team)
    given = GIVEN | {"until": typed(days(3)), "organisation": company.display_name}
    another_browser.fill("programmes.extensions", given, id=call.id)
    assert company.display_name in another_browser.get("programmes.extensions", id=call.id).text
    browser.sign_in(founder)
    browser.press("programmes.call", "Begin your application", slug=call.slug)
    assert session.scalar(select(Application)).organisation_id == company.id
    browser.sign_in(make.colleague(make.Organisation(), "administrator"))
    assert not browser.get("programmes.call", slug=call.slug).select("form[action$='/apply']")
    browser.send("programmes.begin", {}, slug=call.slug, expect={409, 422})


def test_more_time_is_for_one_call_and_opens_no_other_draft(
    browser, make, call, company, founder, team
):
    other = make.Call(closed=True)
    drafts = [
        make.Application(call=other, organisation=company, state=ApplicationState.LAPSED),
        make.Application(call=call, state=ApplicationState.LAPSED),
    ]
    browser.sign_in(team)
    given = GIVEN | {"until": typed(days(3)), "organisation": company.display_name}
    browser.fill("programmes.extensions", given, id=call.id)
    assert [draft.state for draft in drafts] == [ApplicationState.LAPSED] * 2
    browser.sign_in(founder)
    ours = {"organisation": str(company.id)}
    page = browser.send("programmes.begin", ours, slug=other.slug, expect=409)
    assert "This call closed on" in page.text


def test_staff_begin_after_the_deadline_for_who_has_more_time_and_for_no_other(
    browser, session, at, make, call, company, team
):
    make.Organisation(display_name="Sørlys Film")
    browser.sign_in(team)
    for endpoint in ("programmes.manage_call", "programmes.call_applications"):
        assert not browser.get(endpoint, id=call.id).select("main a[href$='/begin']")
    page = browser.get("programmes.begin_for_others", id=call.id)
    assert "This call closed on" in page.text
    assert page.select("main .buttons a[href$='/extensions']")

    until = days(3).replace(second=0, microsecond=0)
    given = GIVEN | {"until": typed(until), "organisation": company.display_name}
    browser.fill("programmes.extensions", given, id=call.id)
    for endpoint in ("programmes.manage_call", "programmes.call_applications"):
        assert browser.get(endpoint, id=call.id).select("a[href$='/begin']"), endpoint
    begin = "programmes.begin_for_others"
    page = browser.fill(begin, {"organisation": "Sørlys Film"}, id=call.id, expect=422)
    assert "Give them more time first" in page.select_one("#organisation-error").text
    assert page.select_one("#organisation")["value"] == "Sørlys Film"
    assert session.scalar(select(Application)) is None
    browser.fill(begin, {"organisation": company.display_name}, id=call.id)
    assert session.scalar(select(Application)).organisation_id == company.id
    browser.sign_in(team, now=until)
    at(until)
    page = browser.send(begin, {"organisation": "Sørlys Film"}, id=call.id, expect=422)
    assert not page.select("main form #organisation")


@pytest.mark.parametrize(
    ("moment", "words"),
    [(days(-2), "This time has passed."), (days(60), "decision")],
)
def test_what_is_no_later_deadline_is_refused_at_the_field(browser, lapsed, team, moment, words):
    browser.sign_in(team)
    until = GIVEN | {"until": typed(moment)}
    page = browser.fill("programmes.extend", until, id=lapsed.id, expect=422)
    assert words in page.select_one("#until-error").text
    assert lapsed.state is ApplicationState.LAPSED


def test_an_extension_ends_to_the_second(browser, session, at, lapsed, founder, team):
    until = days(3).replace(second=0, microsecond=0)
    browser.sign_in(team)
    browser.fill("programmes.extend", GIVEN | {"until": typed(until)}, id=lapsed.id)
    browser.sign_in(founder, now=until)
    at(until - timedelta(seconds=1))
    autosave(browser, lapsed, "short", "In time", version=1)
    at(until)
    autosave(browser, lapsed, "short", "Too late", version=2, expect=409)
    at(until + timedelta(minutes=3))
    with browser.app.app_context():
        lapse_drafts()
    session.expire_all()
    assert lapsed.state is ApplicationState.LAPSED


def test_who_begins_again_keeps_answers_and_files(browser, session, make, company, founder):
    call = make.Call()
    make.questions(call, "short", "file")
    browser.sign_in(founder)
    browser.send("programmes.begin", {"organisation": str(company.id)}, slug=call.slug)
    first = session.scalar(select(Application))
    send_file(browser, first, pdf(), "plan.pdf", answer_short="We make subtitles")
    browser.fill("programmes.send", {"confirm": "y"}, id=first.id)
    send_file(browser, first, pdf(), "better.pdf")
    browser.fill("programmes.withdraw", id=first.id)

    rival = make.Application(call=call)
    theirs = make.StoredFile(owner_type="application", owner_id=rival.id)
    browser.press("programmes.application", "Begin again", id=first.id)
    assert theirs.owner_id == rival.id
    second = session.scalar(select(Application).where(Application.id.not_in([first.id, rival.id])))
    page = browser.get("programmes.send", id=second.id)
    assert "We make subtitles" in page.text
    assert "better.pdf" in page.text
    browser.fill("programmes.send", {"confirm": "y"}, id=second.id)
    browser.sign_in(make.staff("programmes"))
    for file in session.scalars(select(StoredFile.id).where(StoredFile.id != theirs.id)).all():
        browser.get("files.show", id=file)


@pytest.fixture
def reviewed(make, call, company, founder):
    """An application in assessment, with two pages of answers."""
    version = make.questions(make.Call(closed=True, zone="UTC", title_en="Two pages"), "short")
    page = make.Section(form_version_id=version.id, title_en="Numbers", position=2)
    make.Question(form_version_id=version.id, section_id=page.id, key="more")
    application = make.Application(call=version.call, organisation=company, reviewed=True)
    answers = {"short": "Subtitles", "more": "Three"}
    make.ApplicationRevision(
        application_id=application.id, form_version_id=version.id, answers=answers,
        submitted_by_id=founder.id,
    )  # fmt: skip
    for key, value in answers.items():
        make.Answer(application_id=application.id, key=key, value=value)
    return application


def reopen(browser, application, **more):
    page = browser.get("programmes.reopen", id=application.id)
    second = page.select("input[name=sections]")[1]["value"]
    given = {"sections": second, "request": "How many?", "until": typed(days(3))} | more
    return browser.fill("programmes.reopen", given, id=application.id)


def test_staff_open_one_page_again_and_only_that(
    browser, another_browser, session, reviewed, founder, team
):
    session.scalar(select(Answer).where(Answer.key == "short")).value = "Never sent"
    another_browser.sign_in(team)
    reopen(another_browser, reviewed)
    assert mails(session)[0][0] == founder.email
    assert actions(session)[-1] == "application.reopened"
    another_browser.send(
        "programmes.prepare_decision", {"outcome": "waitlist"}, id=reviewed.id, expect=409
    )

    browser.sign_in(founder)
    assert "Correct your application to" in browser.get("site.desk").text
    page = browser.get("programmes.application", id=reviewed.id)
    assert "How many?" in page.text
    assert [a["href"][-1] for a in page.select("main a[href*='/sections/']")] == ["2"]
    browser.get("programmes.section", id=reviewed.id, position=1, expect=302)
    autosave(browser, reviewed, "short", "Sneaky", version=2, expect=409)
    browser.fill("programmes.section", {"answer_more": "Four"}, id=reviewed.id, position=2)
    browser.fill("programmes.send", {"confirm": "y"}, id=reviewed.id)
    session.expire_all()
    assert reviewed.revision.answers == {"short": "Subtitles", "more": "Four"}
    assert reviewed.state is ApplicationState.IN_REVIEW
    assert mails(session)[-1] == (team.email, f"{reviewed.applicant_name} sent the correction")
    assert "Correct your application to" not in browser.get("site.desk").text
    page = browser.get("programmes.application", id=reviewed.id)
    assert "Your correction is here." in page.text
    assert "Please correct this" not in page.text

    reopen(another_browser, reviewed, request="And since when?")
    assert "And since when?" in browser.get("programmes.application", id=reviewed.id).text
    assert "Correct your application to" in browser.get("site.desk").text


def test_a_page_that_was_opened_again_closes_by_itself_or_by_staff(
    browser, another_browser, at, reviewed, founder, team
):
    another_browser.sign_in(team)
    reopen(another_browser, reviewed)
    another_browser.press("programmes.assess", "Close them now", id=reviewed.id)
    browser.sign_in(founder)
    autosave(browser, reviewed, "more", "Four", version=1, expect=409)
    reopen(another_browser, reviewed)
    autosave(browser, reviewed, "more", "Four", version=1)
    until = reviewed.reopening.until
    browser.sign_in(founder, now=until)
    at(until)
    told = autosave(browser, reviewed, "more", "Five", version=2, expect=409)
    assert told["error"].startswith("This could be corrected until")


def pages_of(session, application):
    theirs = Section.form_version_id == application.revisions[0].form_version_id
    return session.scalars(select(Section).where(theirs).order_by(Section.position)).all()


def test_a_required_question_on_a_closed_page_is_not_demanded(
    browser, another_browser, make, session, reviewed, founder, team
):
    page = pages_of(session, reviewed)[0]
    make.Question(form_version_id=page.form_version_id, section_id=page.id, key="since")
    another_browser.sign_in(team)
    reopen(another_browser, reviewed)
    browser.sign_in(founder)
    browser.fill("programmes.section", {"answer_more": "Four"}, id=reviewed.id, position=2)
    autosave(browser, reviewed, "since", "Sneaky", version=0, expect=409)
    browser.fill("programmes.send", {"confirm": "y"}, id=reviewed.id)
    assert newest(session, reviewed) == {"short": "Subtitles", "since": None, "more": "Four"}


def test_what_a_corrected_answer_asks_for_is_answered_on_a_closed_page(
    browser, another_browser, make, session, reviewed, founder, team
):
    """Customers? Only if so: how many, on a third page that stays closed, and who, on the same."""
    sections = pages_of(session, reviewed)
    version = sections[0].form_version_id
    third = make.Section(form_version_id=version, title_en="Customers", position=3)
    asked = {
        "customers": (sections[1], "yesno", ""),
        "town": (third, "short", ""),
        "number": (third, "yesno", "customers"),
        "who": (third, "short", "number"),
    }
    for position, (key, (section, kind, source)) in enumerate(asked.items(), 5):
        make.Question(
            form_version_id=version, section_id=section.id, key=key, kind=kind, position=position,
            condition_key=source, condition_code="yes" if source else "",
        )  # fmt: skip
    answers = {"short": "Subtitles", "more": "Three", "customers": "no", "town": "Bergen"}
    make.ApplicationRevision(
        application_id=reviewed.id, form_version_id=version, answers=answers, number=2,
        submitted_by_id=founder.id,
    )  # fmt: skip
    make.Answer(application_id=reviewed.id, key="customers", value="no")
    make.Answer(application_id=reviewed.id, key="town", value="Never sent")
    another_browser.sign_in(team)
    reopen(another_browser, reviewed)

    browser.sign_in(founder)
    id = reviewed.id
    browser.get("programmes.section", id=id, position=3, expect=302)
    browser.fill("programmes.section", {"answer_customers": "yes"}, id=id, position=2)
    page = browser.get("programmes.send", id=id)
    assert [a["href"].partition("/sections/")[2] for a in page.select("#missing + ul a")] == [
        "3#answer_number-0"
    ]
    page = browser.get("programmes.section", id=id, position=3)
    assert page.select("#answer_who")
    assert not page.select("#answer_town")
    given = {"answer_number": "yes", "answer_who": "Two ferries"}
    browser.fill("programmes.section", given, id=id, position=3)
    browser.fill("programmes.send", {"confirm": "y"}, id=id)
    told = {"customers": "yes", "number": "yes", "who": "Two ferries"}
    assert newest(session, reviewed) == answers | told


def newest(session, application):
    query = select(ApplicationRevision).where(ApplicationRevision.application_id == application.id)
    return session.scalars(query.order_by(ApplicationRevision.number.desc())).first().answers


def test_who_left_the_team_does_not_hear_of_the_correction(
    browser, session, reviewed, founder, team
):
    browser.sign_in(team)
    reopen(browser, reviewed)
    session.execute(delete(StaffGrant).where(StaffGrant.person_id == team.id))
    browser.sign_in(founder)
    browser.fill("programmes.section", {"answer_more": "Four"}, id=reviewed.id, position=2)
    browser.fill("programmes.send", {"confirm": "y"}, id=reviewed.id)
    assert team.email not in dict(mails(session))


def test_more_time_is_later_than_what_they_have_and_for_nobody_in_assessment(
    browser, lapsed, reviewed, team
):
    browser.sign_in(team)
    browser.fill("programmes.extend", GIVEN | {"until": typed(days(3))}, id=lapsed.id)
    sooner = GIVEN | {"until": typed(days(2))}
    page = browser.fill("programmes.extend", sooner, id=lapsed.id, expect=422)
    assert "already. Choose a later time." in page.select_one("#until-error").text
    named = sooner | {"organisation": reviewed.applicant_name}
    page = browser.fill("programmes.extensions", named, id=reviewed.call_id, expect=409)
    assert "More time would change nothing." in page.text


def test_more_time_opens_all_pages_where_one_was_opened_again(browser, reviewed, founder, team):
    reviewed.state = ApplicationState.SUBMITTED
    browser.sign_in(team)
    reopen(browser, reviewed)
    browser.fill("programmes.extend", GIVEN | {"until": typed(days(5))}, id=reviewed.id)
    browser.sign_in(founder)
    browser.fill("programmes.section", {"answer_short": "Dubbing"}, id=reviewed.id, position=1)
    browser.fill("programmes.send", {"confirm": "y"}, id=reviewed.id)
    assert reviewed.revision.answers["short"] == "Dubbing"


def test_a_call_is_not_closed_as_decided_while_somebody_has_more_time(browser, call, company, team):
    browser.sign_in(team)
    given = GIVEN | {"until": typed(days(3)), "organisation": company.display_name}
    browser.fill("programmes.extensions", given, id=call.id)
    page = browser.send("programmes.decide_call", id=call.id, expect=409)
    assert "Somebody was given more time" in page.text


def test_a_draft_that_has_not_lapsed_yet_says_that_the_call_is_closed(browser, lapsed, founder):
    lapsed.state = ApplicationState.DRAFT
    browser.sign_in(founder)
    page = browser.get("programmes.application", id=lapsed.id)
    assert "A draft cannot be sent any more." in page.select_one(".lead").text


def test_an_applicant_hears_that_a_correction_is_closed_early(browser, session, reviewed, team):
    browser.sign_in(team)
    reopen(browser, reviewed)
    browser.press("programmes.assess", "Close them now", id=reviewed.id)
    subjects = session.scalars(select(OutgoingMail.subject).order_by(OutgoingMail.id)).all()
    assert subjects[-1].endswith("cannot be corrected any more")


def test_more_time_does_not_open_what_was_withdrawn(browser, make, call, company, team):
    withdrawn = make.Application(call=call, organisation=company, sent=True, state="withdrawn")
    browser.sign_in(team)
    more = GIVEN | {"organisation": company.display_name, "until": typed(days(3))}
    browser.fill("programmes.extensions", more, id=call.id)
    assert withdrawn.state is ApplicationState.WITHDRAWN
    assert "You were ill." not in browser.get("programmes.assess", id=withdrawn.id).text
