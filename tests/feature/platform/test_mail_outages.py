"""A mail server that is slow, refuses, hangs up or is gone: nothing is lost, nothing sent twice."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import func, select, update

from portal.core.wording import Sentence
from portal.members.privacy.retention.batches import clear_batch
from portal.members.privacy.retention.rules import BY_KEY
from portal.models import AuditEvent, EmailAddress, Job, MailOutage, MailState, OutgoingMail
from portal.platform import jobs, mail
from portal.platform.database import transaction
from portal.platform.smtp import Timeouts
from tests.support.mail_server import HANGS_UP, mail_server

NOON = datetime(2026, 6, 1, 12, tzinfo=UTC)


@pytest.fixture
def postbox(app, monkeypatch):
    with mail_server() as running:
        monkeypatch.setitem(app.config, "MAIL_URL", running.url)
        monkeypatch.setitem(app.config, "MAIL_PATIENCE", Timeouts(ready=2, taken=1, goodbye=0.1))
        yield running


@pytest.fixture
def post(app, session, at):
    """Write letters at noon, each to an address of its own."""
    at(NOON)

    def write(*subjects, **more):
        session.commit()
        with app.test_request_context(), transaction():
            mail.queue(
                *(
                    mail.Letter(
                        address=f"{subject}@example.org",
                        language="en",
                        subject=Sentence(subject),
                        paragraphs=(),
                        **more,
                    )
                    for subject in subjects
                )
            )

    return write


@pytest.fixture
def work(app, at, monkeypatch):
    """Be the worker until a moment; of what comes round only what is about mail."""
    every_so_often = {name: jobs.PERIODIC[name] for name in ("mail.probe",)}
    monkeypatch.setattr(jobs, "PERIODIC", every_so_often)

    def be_worker(since, until, every=timedelta(minutes=5)):
        with app.app_context():
            now = since
            while now <= until:
                at(now)
                jobs.record_heartbeat("one")
                jobs.drain()
                now += every

    return be_worker


def states(session):
    session.rollback()
    return session.scalars(select(OutgoingMail.state).order_by(OutgoingMail.id)).all()


def is_outage(session):
    session.rollback()
    return session.scalar(select(func.count()).select_from(MailOutage)) == 1


@pytest.mark.parametrize(
    ("step", "says"),
    [
        ("greeting", HANGS_UP),
        ("greeting", "421 Too busy"),
        ("greeting", ""),
        ("MAIL", HANGS_UP),
        ("MAIL", ""),
        ("RCPT", HANGS_UP),
        ("RCPT", "451 4.3.0 Later"),
        ("DATA", HANGS_UP),
        ("DATA", "452 4.3.1 No space"),
        ("text", "451 4.3.0 Later"),
    ],
)
def test_what_a_server_does_not_take_it_gets_again(postbox, post, work, session, step, says):
    postbox.says[step] = says
    post("kari", "ola")
    work(NOON, NOON)
    assert MailState.SENT not in states(session)
    del postbox.says[step]
    postbox.read.clear()
    work(NOON, NOON + timedelta(minutes=10), every=timedelta(minutes=1))
    assert states(session) == [MailState.SENT] * 2
    assert sorted(postbox.subjects) == ["kari", "ola"]
    assert not is_outage(session)


@pytest.mark.parametrize("says", ["421 Goodbye", HANGS_UP, ""])
def test_what_a_server_took_is_taken_whatever_it_says_afterwards(
    postbox, post, work, session, says
):
    postbox.says["QUIT"] = says
    post("kari")
    work(NOON, NOON + timedelta(hours=2))
    assert states(session) == [MailState.SENT]
    assert postbox.subjects == ["kari"]


def test_a_server_that_looks_long_at_a_text_gets_it_once(postbox, post, work, app, session):
    postbox.waits["text"] = 0.3
    app.config["MAIL_PATIENCE"] = Timeouts(ready=0.2, taken=5)
    post("kari")
    work(NOON, NOON + timedelta(hours=2))
    assert states(session) == [MailState.SENT]
    assert postbox.subjects == ["kari"]


def test_a_letter_without_an_answer_goes_again_as_the_same_one(postbox, post, work, session):
    postbox.says["text"] = HANGS_UP
    post("kari")
    work(NOON, NOON)
    del postbox.says["text"]
    work(NOON, NOON + timedelta(minutes=5))
    assert states(session) == [MailState.SENT]
    assert postbox.subjects == ["kari", "kari"]
    assert len({message["Message-ID"] for message in postbox.read}) == 1


@pytest.mark.parametrize(
    ("step", "says"),
    [
        ("RCPT", "550 relay not permitted"),
        ("RCPT", "553 5.1.8 Sender address rejected"),
        ("RCPT", "550 5.1.0 Sender address rejected: User unknown in virtual mailbox table"),
        ("MAIL", "550 5.1.7 Sender unknown"),
        ("text", "550 5.7.1 Not from you"),
        ("text", "554 5.2.0 STOREDRV.Submission.Exception:SendAsDeniedException"),
        ("text", "554 5.2.252 SendAsDenied; not allowed to send as that address"),
    ],
)
def test_a_server_that_refuses_us_is_left_alone_and_marks_nobody(
    postbox, post, work, session, make, browser, step, says
):
    names = [f"member{number}" for number in range(6)]
    for name in names:
        make.Person(email=f"{name}@example.org")
    admin = make.staff("administrator")
    postbox.says[step] = says
    post(*names)
    work(NOON, NOON)
    assert postbox.steps["MAIL"] == 3
    browser.sign_in(admin)
    desk = browser.get("site.desk").main.text
    assert "E-mail does not leave the portal" in desk
    assert "ask those who run it to take e-mail from the cluster’s sender address" in desk
    assert says in browser.get("site.failed_jobs").main.text
    del postbox.says[step]
    postbox.read.clear()
    work(NOON + timedelta(minutes=5), NOON + timedelta(minutes=15))
    assert sorted(postbox.subjects) == sorted(names)
    assert session.scalars(select(EmailAddress.delivery).distinct()).all() == ["fine"]
    assert "E-mail does not leave" not in browser.get("site.desk").main.text


def test_a_letter_that_is_refused_alone_stops_no_other(postbox, post, work, session, monkeypatch):
    postbox.says["RCPT"] = "550 5.7.1 We do not like this one"
    post("kari")
    work(NOON, NOON + timedelta(hours=3))
    del postbox.says["RCPT"]
    post("ola")
    work(NOON + timedelta(hours=3), NOON + timedelta(hours=3))
    assert "ola" in postbox.subjects


def test_letters_that_are_refused_for_different_reasons_stop_no_other(postbox, post, work):
    for name, code in (("kari", "550 5.7.1"), ("per", "554 5.6.0"), ("liv", "552 5.3.4")):
        postbox.says["RCPT"] = f"{code} Not this one"
        post(name)
        work(NOON, NOON)
    del postbox.says["RCPT"]
    post("ola")
    work(NOON, NOON)
    assert "ola" in postbox.subjects


def test_an_address_with_letters_that_a_server_cannot_take_is_no_outage(
    postbox, post, work, session
):
    post("åse")
    work(NOON, NOON)
    assert (postbox.subjects, is_outage(session)) == ([], False)


def test_the_portal_goes_on_by_itself_after_a_day_without_a_mail_server(
    postbox, post, work, session, app, make, browser
):
    admin = make.staff("administrator")
    port = postbox.server_address[1]
    names = [f"member{number}" for number in range(5)]
    postbox.shutdown()
    postbox.server_close()
    post(*names)
    work(NOON, NOON + timedelta(days=1), every=timedelta(hours=2))
    browser.sign_in(admin)
    assert "The mail server does not answer" in browser.get("site.desk").main.text
    with mail_server(port) as again:
        back = NOON + timedelta(days=1, minutes=5)
        work(back, back + timedelta(minutes=10))
        assert sorted(again.subjects) == names
    assert set(states(session)) == {MailState.SENT}
    assert "mail server" not in browser.get("site.desk").main.text


@pytest.mark.parametrize(
    "says",
    [
        "550 5.7.30 Basic authentication is not supported for Client Submission.",
        "535 5.7.139 Authentication unsuccessful, SmtpClientAuthentication is disabled",
    ],
)
def test_a_server_that_takes_passwords_no_more_is_told_as_that(
    postbox, post, work, make, browser, says
):
    postbox.says["MAIL"] = says
    post("kari")
    work(NOON, NOON)
    browser.sign_in(make.staff("administrator"))
    assert "Microsoft 365 takes a password only where" in browser.get("site.desk").main.text


def test_what_was_given_up_after_two_days_is_sent_with_one_button(
    postbox, post, work, session, make, browser
):
    admin = make.staff("administrator")
    postbox.says["greeting"] = HANGS_UP
    post("kari", "ola")
    hour = timedelta(hours=1)
    work(NOON, NOON + 47 * hour, every=6 * hour)
    assert session.scalar(select(func.count(Job.failed_at))) == 0
    work(NOON + 48 * hour, NOON + 50 * hour, every=2 * hour)
    session.rollback()
    failed = select(func.count(Job.id)).where(Job.failed_at.is_not(None))
    assert session.scalar(failed) == 2
    postbox.says.clear()
    post("per")
    work(NOON + 51 * hour, NOON + 51 * hour)
    browser.sign_in(admin)
    assert "E-mails that could not be sent: 2" in browser.get("site.desk").main.text
    browser.press("site.failed_jobs", "Try all again")
    work(NOON + 52 * hour, NOON + 52 * hour)
    assert sorted(postbox.subjects) == ["kari", "ola", "per"]
    assert set(states(session)) == {MailState.SENT}


@pytest.fixture
def given_up(postbox, post, work):
    """Let two letters be refused for two days, in words that do not mark their addresses."""
    postbox.says["RCPT"] = "552 5.2.2 Mailbox full"
    post("kari", "ola")
    work(NOON, NOON + timedelta(hours=54), every=timedelta(hours=6))
    postbox.says.clear()
    return NOON + timedelta(hours=55)


def words(session):
    session.rollback()
    return [row.subject for row in session.scalars(select(OutgoingMail)) if row.text or row.html]


@pytest.mark.both_databases
def test_a_discarded_letter_is_never_sent(postbox, given_up, work, session, make, browser):
    admin = make.staff("administrator")
    browser.sign_in(admin)
    assert "An e-mail that was written" in browser.get("site.failed_jobs").main.text
    first = session.scalar(select(Job.id).where(*mail.GIVEN_UP).order_by(Job.id))
    browser.send("site.discard_letter", id=first)
    browser.send("site.discard_letter", id=first, expect=404)
    browser.send("site.retry", id=first, expect=404)
    assert "E-mails that could not be sent: 1" in browser.get("site.desk").main.text
    browser.send("site.retry_all")
    work(given_up, given_up)
    assert postbox.subjects == words(session) == ["ola"]
    [event] = session.scalars(select(AuditEvent).where(AuditEvent.action == "job.discarded"))
    assert (event.actor_id, event.subject_id) == (admin.id, first)


@pytest.mark.both_databases
def test_discarding_all_leaves_other_work_and_letters_that_are_still_tried(
    postbox, given_up, post, work, session, make, browser
):
    report = Job(name="reports.make", arguments={}, run_at=NOON, failed_at=NOON)
    session.add(report)
    post("per")
    browser.sign_in(make.staff("administrator"))
    browser.send("site.discard_letter", id=report.id, expect=404)
    browser.press("site.failed_jobs", "Discard the e-mails")
    assert "E-mails that could not be sent:" not in browser.get("site.desk").main.text
    page = browser.get("site.failed_jobs").main.text
    assert "reports.make" in page
    assert "Discard" not in page
    work(given_up, given_up)
    assert postbox.subjects == words(session) == ["per"]


@pytest.mark.parametrize(("days", "kept"), [(89, 2), (91, 0)])
def test_a_letter_that_nobody_sends_is_discarded_after_90_days(app, given_up, session, days, kept):
    with app.app_context(), transaction():
        clear_batch(BY_KEY["unsent_letters"], now=given_up + timedelta(days=days))
    assert len(words(session)) == kept
    assert session.scalar(select(func.count(Job.failed_at))) == kept


def test_what_somebody_waits_for_at_the_screen_goes_first(postbox, post, work, session):
    post(*(f"member{number}" for number in range(9)))
    post("link", urgent=True)
    work(NOON, NOON)
    assert postbox.subjects[0] == "link"


def test_it_is_tried_in_an_outage_too(postbox, post, work, session):
    postbox.says["greeting"] = HANGS_UP
    post("kari")
    work(NOON, NOON)
    postbox.says.clear()
    post("ola")
    post("link", urgent=True)
    work(NOON + timedelta(seconds=1), NOON + timedelta(seconds=1))
    assert postbox.subjects[0] == "link"
    assert sorted(postbox.subjects[1:]) == ["kari", "ola"]


def test_letters_that_are_always_refused_hold_up_no_other(postbox, post, work, at):
    postbox.unrouteable = ("gone",)
    post("gone1", "gone2", "gone3")
    work(NOON, NOON + timedelta(hours=1))
    later = NOON + timedelta(minutes=61)
    at(later)
    post("kari")
    work(later, later + timedelta(minutes=4), every=timedelta(minutes=1))
    assert postbox.subjects == ["kari"]


def test_the_end_of_an_outage_hurries_only_letters_that_wait_for_another_try(app, session, at):
    at(NOON)
    later = NOON + timedelta(hours=1)
    with app.app_context(), transaction():
        for key, name in (("tried", mail.SEND), ("planned", mail.SEND), ("other", "mail.probe")):
            jobs.enqueue(name, {}, key=key, run_at=later)
    session.execute(update(Job).where(Job.key != "planned").values(tries=1))
    session.commit()
    with app.app_context(), transaction():
        mail.end_outage(now=NOON)
    assert session.scalars(select(Job.key).where(Job.run_at == NOON)).all() == ["tried"]
