"""What was sent is corrected: by its own people, until the deadline or until staff take it in."""

import re
from datetime import timedelta
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import select

from portal.models import (
    Answer,
    ApplicationRevision,
    ApplicationState,
    ConflictState,
    FormState,
    FormVersion,
    OutgoingMail,
    Reminder,
    StoredFile,
)
from portal.programmes import jobs
from tests.factories.base import days
from tests.feature.programmes.records import actions, mails
from tests.feature.programmes.test_answers_files import pdf, send_file
from tests.support.browser import filled_in
from tests.support.drafts import autosave
from tests.support.statements import recorded_statements


@pytest.fixture
def call(make):
    spring_call = make.Call(title_en="Accelerator, spring")
    make.questions(spring_call, "short", "number", "file")
    return spring_call


@pytest.fixture
def sent(browser, session, make, call, company, founder):
    application = make.Application(call=call, organisation=company, lead_id=founder.id)
    browser.sign_in(founder)
    send_file(
        browser, application, pdf(), "plan.pdf", answer_short="We make subtitles", answer_number=3
    )
    browser.fill("programmes.send", {"confirm": "y"}, id=application.id)
    return application


def revisions(session):
    query = select(ApplicationRevision).order_by(ApplicationRevision.number)
    return [revision.answers["short"] for revision in session.scalars(query)]


def correct(browser, application, **answers):
    given = {f"answer_{key}": value for key, value in answers.items()}
    browser.fill("programmes.section", given, id=application.id, position=1)


def test_a_correction_counts_once_it_is_sent(browser, session, sent, founder):
    reference, before = sent.reference, len(mails(session))
    page = browser.get("programmes.application", id=sent.id)
    assert "You can correct your answers until" in page.text
    assert page.select("main a[href$='/sections/1']")

    correct(browser, sent, short="We make good subtitles")
    page = browser.get("programmes.application", id=sent.id)
    assert "You have changed 1 answer and not sent it yet." in page.text
    assert "We make subtitles" in page.select_one("[aria-labelledby=answers] dl.facts").text
    assert revisions(session) == ["We make subtitles"]

    page = browser.get("programmes.send", id=sent.id)
    assert [piece.text for piece in page.select("main ins")] == ["good "]
    browser.fill("programmes.send", {"confirm": "y"}, id=sent.id)
    assert revisions(session) == ["We make subtitles", "We make good subtitles"]
    assert (sent.reference, sent.state) == (reference, ApplicationState.SUBMITTED)
    subject = f"We received your correction to {reference}, “Accelerator, spring”"
    assert mails(session)[before:] == [(founder.email, subject)]
    assert actions(session)[-1] == "application.corrected"
    page = browser.get("programmes.application", id=sent.id)
    assert "not sent" not in page.text


def test_a_correction_waits_to_be_sent_on_the_desk_in_the_list_and_at_the_top(browser, sent):
    def find_reminders():
        desk, own = browser.get("site.desk"), browser.get("programmes.applications")
        return (
            "Send the correction to “Accelerator, spring”" in desk.select_one("main ul.rows").text,
            "Send the correction before" in own.main.text,
        )

    correct(browser, sent, short="We make cocoa")
    assert find_reminders() == (True, True)
    page = browser.get("programmes.application", id=sent.id)
    assert "Check and send" in page.select_one("main .banner").text
    assert page.select_one("main .banner").find_next(class_="grid")
    correct(browser, sent, short="We make subtitles")
    assert find_reminders() == (False, False), "nothing is changed"


@pytest.mark.both_databases
def test_more_corrections_take_no_more_statements(browser, make, company, founder):
    browser.sign_in(founder)

    def send_and_correct(title, kind, *, sent, typed):
        make.questions(call := make.Call(title_en=title), kind)
        application = make.Application(call=call, organisation=company, lead_id=founder.id)
        for answer in sent:
            correct(browser, application, **{kind: answer})
            browser.fill("programmes.send", {"confirm": "y"}, id=application.id)
        for answer in typed:
            correct(browser, application, **{kind: answer})

    def find_reminders():
        desk = browser.get("site.desk").select_one("main ul.rows").text
        on_desk, own = browser.reads, browser.get("programmes.applications").main.text
        calls = set(re.findall("Send the correction to “(.*?)”", desk))
        return calls, own.count("Send the correction before"), (on_desk, browser.reads)

    send_and_correct("Spring", "short", sent=["Tea"], typed=["Cocoa"])
    *_, reads = find_reminders()
    send_and_correct("Summer", "number", sent=["1", "2"], typed=["1"])
    send_and_correct("Autumn", "short", sent=["Tea", "Milk"], typed=["Cocoa", "Milk"])
    send_and_correct("Winter", "long", sent=["Tea"], typed=["Juice"])
    assert find_reminders() == ({"Spring", "Summer", "Winter"}, 3, reads)


def test_a_correction_that_lacks_a_required_answer_is_not_sent(browser, session, sent):
    correct(browser, sent, short="")
    page = browser.send("programmes.send", {"confirm": "y"}, id=sent.id, expect=409)
    assert "Some answers are still missing." in page.text
    assert revisions(session) == ["We make subtitles"]


def test_changes_are_dropped_and_what_was_sent_stands(browser, session, sent):
    correct(browser, sent, short="We make cocoa", number="4")
    browser.press("programmes.application", "Drop the changes", id=sent.id)
    page = browser.get("programmes.section", id=sent.id, position=1)
    assert page.select_one("#answer_short")["value"] == "We make subtitles"
    assert page.select_one("#answer_number")["value"] == "3"
    page = browser.get("programmes.send", id=sent.id)
    assert "Nothing is changed." in page.text
    assert not page.select("main form")


def test_what_a_colleague_changed_meanwhile_is_not_dropped_unread(
    browser, another_browser, make, sent, company
):
    correct(browser, sent, short="We make cocoa")
    page = browser.get("programmes.application", id=sent.id)
    another_browser.sign_in(make.colleague(company, "member"))
    correct(another_browser, sent, number="4")
    seen = page.select_one("main input[name=seen]")["value"]
    page = browser.send("programmes.drop_changes", {"seen": seen}, id=sent.id, expect=409)
    assert "An answer was changed since you opened this page." in page.text


def test_files_of_a_correction_are_the_companys_until_it_is_sent(
    browser, another_browser, session, make, sent, team
):
    [old] = session.scalars(select(StoredFile.id))
    send_file(browser, sent, pdf(), "better.pdf")
    new = session.scalar(select(StoredFile.id).where(StoredFile.name == "better.pdf"))
    another_browser.sign_in(team)
    browser.get("files.show", id=new)
    another_browser.get("files.show", id=new, expect=404)
    another_browser.get("files.show", id=old)
    page = another_browser.get("programmes.assess", id=sent.id)
    assert "plan.pdf" in page.text
    assert "better.pdf" not in page.text

    rival = make.Application(sent=True)
    theirs = make.StoredFile(owner_type="correction", owner_id=rival.id).id
    another_browser.sign_in(make.colleague(rival.organisation, "administrator"))
    another_browser.get("files.show", id=new, expect=404)
    another_browser.sign_in(team)
    browser.fill("programmes.send", {"confirm": "y"}, id=sent.id)
    another_browser.get("files.show", id=new)
    another_browser.get("files.show", id=old)
    assert "better.pdf" in another_browser.get("programmes.assess", id=sent.id).text
    assert session.scalar(select(StoredFile.id).filter_by(id=theirs))


def test_dropping_removes_the_files_that_were_never_sent_and_no_other(browser, session, sent):
    send_file(browser, sent, pdf(), "better.pdf")
    browser.press("programmes.application", "Drop the changes", id=sent.id)
    assert [file.name for file in session.scalars(select(StoredFile))] == ["plan.pdf"]


def test_the_team_neither_sees_nor_makes_corrections(browser, another_browser, sent, team):
    correct(browser, sent, short="We make cocoa")
    another_browser.sign_in(team)
    another_browser.get("programmes.section", id=sent.id, position=1, expect=403)
    another_browser.get("programmes.send", id=sent.id, expect=403)
    for endpoint in ("programmes.application", "programmes.assess"):
        page = another_browser.get(endpoint, id=sent.id)
        assert "We make subtitles" in page.text
        assert "cocoa" not in page.text


@pytest.fixture
def worker_comes(app, session, at):
    """Let the worker come round at a moment, and return the letters that it wrote."""

    def run(moment):
        before = len(mails(session))
        session.commit()
        at(moment)
        with app.app_context():
            jobs.remind_of_corrections()
        return mails(session)[before:]

    return run


def test_a_correction_that_is_not_sent_is_reminded_of_once(
    browser, another_browser, session, make, at, worker_comes, sent, company, founder
):
    today, closes = days(0), sent.call.closes_at
    writer = make.colleague(company, "member", language="nb")
    another_browser.sign_in(writer)
    make.colleague(company, "member")
    correct(browser, sent, short="We make cocoa")
    correct(browser, sent, short="We make subtitles")
    assert worker_comes(closes - timedelta(hours=23)) == [], "nothing is changed"
    at(today)
    correct(another_browser, sent, short="We make cocoa")
    for answer in session.scalars(select(Answer)):
        answer.edited_at = today + timedelta(minutes=1)
    assert worker_comes(closes - timedelta(hours=25)) == []
    other = make.Application(call=sent.call, sent=True)
    make.Answer(application_id=other.id, edited_at=closes - timedelta(hours=23, minutes=1))
    for each, rule in ((other, "correction"), (sent, "deadline-week")):
        session.add(Reminder(subject_id=each.id, rule=rule, sent_at=today))
    told = worker_comes(closes - timedelta(hours=23))
    assert {recipient for recipient, _subject in told} == {founder.email, writer.email}
    assert worker_comes(closes - timedelta(hours=22)) == []
    words = select(OutgoingMail.text).where(OutgoingMail.recipient == founder.email)
    text = session.scalars(words.order_by(OutgoingMail.id.desc())).first()
    assert "What you sent before counts, unless the changes are sent before" in text
    assert actions(session)[-1] == "application.reminded"


def test_who_still_writes_is_reminded_in_the_last_hour_alone(browser, session, worker_comes, sent):
    correct(browser, sent, short="We make cocoa")
    closes = sent.call.closes_at
    changed = select(Answer).where(Answer.key == "short")
    session.scalar(changed).edited_at = closes - timedelta(hours=3)
    assert worker_comes(closes - timedelta(hours=2, minutes=30)) == []
    session.scalar(changed).edited_at = closes - timedelta(minutes=50)
    assert len(worker_comes(closes - timedelta(minutes=45))) == 1
    assert worker_comes(closes) == []


def test_who_was_asked_for_a_correction_is_reminded_before_that_day(
    browser, another_browser, session, worker_comes, sent, team
):
    correct(browser, sent, short="We make cocoa")
    assert len(worker_comes(sent.call.closes_at - timedelta(hours=3))) == 1
    another_browser.sign_in(team, now=sent.call.closes_at)
    another_browser.press("programmes.assess", "Take into assessment", id=sent.id)
    assert worker_comes(sent.call.closes_at) == []
    page = another_browser.get("programmes.reopen", id=sent.id)
    until = (sent.call.closes_at + timedelta(days=3)).replace(second=0, microsecond=0)
    given = {
        "sections": page.select_one("input[name=sections]")["value"],
        "request": "What do you make?",
        "until": until.astimezone(ZoneInfo(sent.call.zone)).strftime("%Y-%m-%dT%H:%M"),
    }
    another_browser.fill("programmes.reopen", given, id=sent.id)
    assert worker_comes(until - timedelta(days=2)) == []
    assert len(worker_comes(until - timedelta(hours=5))) == 1
    assert worker_comes(until - timedelta(hours=4)) == []


def test_staff_are_warned_before_they_end_the_time_to_correct(
    browser, another_browser, session, sent, founder, team
):
    correct(browser, sent, short="We make cocoa")
    stale = browser.get("programmes.section", id=sent.id, position=1)
    another_browser.sign_in(team)
    page = another_browser.get("programmes.assess", id=sent.id)
    [form] = page.select("form[action$='/take-in']")
    assert "The applicant can correct the application until" in form["data-confirm"]
    another_browser.press("programmes.assess", "Take into assessment", id=sent.id)
    assert mails(session)[-1] == (
        founder.email, "We have begun to assess your application to “Accelerator, spring”",
    )  # fmt: skip

    data = filled_in(stale.select_one("main form")) | {"answer_short": "We make coffee"}
    url = browser.address("programmes.section", id=sent.id, position=1)
    page = browser.open("POST", url, data=data, expect=409)
    assert "We have begun to assess this application" in page.text
    assert "We make coffee" in str(page)
    assert "error" in autosave(browser, sent, "short", "We make coffee", version=2, expect=409)
    page = browser.send("programmes.send", {"confirm": "y"}, id=sent.id, expect=409)
    assert revisions(session) == ["We make subtitles"]
    browser.send("programmes.drop_changes", id=sent.id, expect=409)
    page = browser.get("programmes.application", id=sent.id)
    assert "1 answer was changed and not sent in time." in page.text
    assert page.select_one("details ins")


def test_staff_do_not_take_in_what_they_have_not_read(browser, another_browser, sent, team):
    another_browser.sign_in(team)
    page = another_browser.get("programmes.assess", id=sent.id)
    seen = page.select_one("form[action$='/take-in'] input[name=seen]")["value"]
    correct(browser, sent, short="We make cocoa")
    browser.fill("programmes.send", {"confirm": "y"}, id=sent.id)
    page = another_browser.send("programmes.take_in", {"seen": seen}, id=sent.id, expect=409)
    assert "The applicant sent a correction since you opened this page." in page.text
    assert sent.state is ApplicationState.SUBMITTED


@pytest.mark.parametrize(("seconds", "status"), [(-1, 302), (0, 409), (1, 409)])
def test_what_was_sent_is_corrected_until_the_deadline(
    browser, session, at, sent, founder, seconds, status
):
    deadline = days(3).replace(microsecond=0)
    sent.call.closes_at = deadline
    correct(browser, sent, short="We make cocoa")
    browser.sign_in(founder, now=deadline)
    page = browser.get("programmes.send", id=sent.id)
    seen = page.select_one("input[name=seen]")["value"]
    at(deadline + timedelta(seconds=seconds))
    browser.send("programmes.send", {"confirm": "y", "seen": seen}, id=sent.id, expect=status)
    assert len(revisions(session)) == (2 if status == 302 else 1)


def test_new_questions_are_not_asked_of_what_was_sent(browser, session, make, sent, call):
    session.scalar(select(FormVersion)).state = FormState.RETIRED
    newer = make.FormVersion(call=call, number=2)
    section = make.Section(form_version_id=newer.id)
    make.Question(form_version_id=newer.id, section_id=section.id, key="more")
    page = browser.get("programmes.section", id=sent.id, position=1)
    assert page.select("#answer_short")
    autosave(browser, sent, "short", "We make cocoa", version=1)


def test_pages_of_a_correction_keep_their_budget(browser, another_browser, sent, team):
    for number in range(4):
        correct(browser, sent, short=f"We make {number} things")
        browser.fill("programmes.send", {"confirm": "y"}, id=sent.id)
    send_file(browser, sent, pdf(), "better.pdf")
    another_browser.sign_in(team)
    pages = [
        (browser, "programmes.application", {}),
        (browser, "programmes.section", {"position": 1}),
        (browser, "programmes.send", {}),
        (another_browser, "programmes.assess", {}),
    ]
    id = sent.id
    for reader, endpoint, values in pages:
        with recorded_statements() as statements:
            reader.get(endpoint, id=id, **values)
        assert len(statements) <= 12, (endpoint, len(statements), statements)


def test_staff_read_how_any_two_versions_differ(browser, another_browser, sent, team):
    another_browser.sign_in(team)
    assert "Nothing was corrected." in another_browser.get("programmes.versions", id=sent.id).text
    for text in ("We make good subtitles", "We now make good subtitles"):
        correct(browser, sent, short=text)
        browser.fill("programmes.send", {"confirm": "y"}, id=sent.id)
    page = another_browser.get("programmes.assess", id=sent.id)
    assert page.select("main a[href$='/versions']")
    page = another_browser.get("programmes.versions", id=sent.id)
    assert [piece.text for piece in page.select("main ins")] == ["now "]
    page = another_browser.get("programmes.versions", id=sent.id, before=1, after=3)
    assert [piece.text for piece in page.select("main ins")] == ["now ", "good "]
    page = another_browser.get("programmes.versions", id=sent.id, before=2, after=2)
    assert "Both versions say the same." in page.text
    another_browser.get("programmes.versions", id=sent.id, before="x", after=99)


@pytest.mark.parametrize(
    ("state", "hears"), [(ConflictState.CLEARED, True), (ConflictState.UPHELD, False)]
)
def test_who_asked_for_a_correction_hears_of_it_unless_a_conflict_came_between(
    browser, another_browser, session, make, sent, team, state, hears
):
    sent.state, sent.call.closes_at = ApplicationState.IN_REVIEW, days(-1)
    another_browser.sign_in(team)
    page = another_browser.get("programmes.reopen", id=sent.id)
    given = {
        "sections": page.select_one("input[name=sections]")["value"],
        "request": "What do you make?",
        "until": f"{days(3):%Y-%m-%d}T12:00",
    }
    another_browser.fill("programmes.reopen", given, id=sent.id)
    make.ConflictOfInterest(application=sent, person=team, state=state, judged_at=days(0))
    correct(browser, sent, short="We make cocoa")
    browser.fill("programmes.send", {"confirm": "y"}, id=sent.id)
    assert (team.email in dict(mails(session))) is hears


def test_an_unsent_correction_is_reminded_of_a_later_deadline(
    browser, call, sent, team, worker_comes
):
    correct(browser, sent, short="cocoa")
    assert len(worker_comes(call.closes_at - timedelta(hours=20))) == 1
    browser.sign_in(team)
    later = call.closes_at.astimezone(ZoneInfo(call.zone)) + timedelta(days=7)
    terms = {"closes_at": f"{later:%Y-%m-%dT%H:%M}", "contact_id": str(team.id)}
    browser.fill("programmes.edit_call", terms, id=call.id)
    assert len(worker_comes(call.closes_at - timedelta(hours=20))) == 1


def test_a_correction_that_is_sent_lets_no_other_company_be_reminded_twice(
    browser, session, make, sent
):
    other = make.Application(call=sent.call, sent=True)
    for each in (sent, other):
        session.add(Reminder(subject_id=each.id, rule="correction", sent_at=days(0)))
    correct(browser, sent, short="We make cocoa")
    browser.fill("programmes.send", {"confirm": "y"}, id=sent.id)
    assert session.scalars(select(Reminder.subject_id)).all() == [other.id]


def test_a_translation_added_to_a_request_for_correction_is_sent(browser, session, sent, team):
    sent.state, sent.call.closes_at = ApplicationState.IN_REVIEW, days(-1)
    browser.sign_in(team)
    page = browser.get("programmes.reopen", id=sent.id)
    given = {name: page.select_one(f"input[name={name}]")["value"] for name in ("sections", "key")}
    given |= {"request": "What do you make?", "until": f"{days(3):%Y-%m-%d}T12:00"}
    browser.fill("programmes.reopen", given, id=sent.id)
    before = len(mails(session))
    for _press in range(2):
        browser.fill("programmes.reopen", given | {"reason_again": "Hva lager dere?"}, id=sent.id)
    assert sent.reopening.reason_nb == "Hva lager dere?"
    assert len(mails(session)) == before + 1


def test_a_running_request_for_correction_stands_in_its_form(browser, sent, team):
    sent.state, sent.call.closes_at = ApplicationState.IN_REVIEW, days(-1)
    sent.call.zone = "Asia/Tokyo"
    browser.sign_in(team)
    section = browser.get("programmes.reopen", id=sent.id).select_one("[name=sections]")["value"]
    given = {"sections": section, "request": "Wat?", "until": f"{days(3):%Y-%m-%d}T12:00"}
    browser.fill("programmes.reopen", given | {"reason_again": "Hva?"}, id=sent.id)
    row, until = sent.reopening, sent.reopening.until
    browser.fill("programmes.reopen", given | {"request": "What?"}, id=sent.id)
    assert (row.reason_en, row.reason_nb) == ("What?", "Hva?")
    browser.fill("programmes.reopen", {"reason_again": "Hva da?"}, id=sent.id)
    assert (row.sections, row.request, row.until) == ([section], "What?", until)
    browser.press("programmes.assess", "Close them now", id=sent.id)
    assert "What?" not in browser.get("programmes.reopen", id=sent.id).main.text
