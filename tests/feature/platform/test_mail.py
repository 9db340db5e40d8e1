"""Letters: rows of the deed's transaction, two forms of the same words, sent over real SMTP."""

from dataclasses import replace
from datetime import UTC, datetime
from email import message_from_bytes, policy

import pytest
from aiosmtpd.controller import Controller
from bs4 import BeautifulSoup
from icalendar import Calendar
from sqlalchemy import select, update

from portal.core.wording import N_, Sentence
from portal.members.accounts.mails.accounts import password_changed
from portal.models import Cluster, Job, OutgoingMail
from portal.platform import jobs, mail
from portal.platform.calendar import CalendarEntry
from portal.platform.database import transaction
from tests.support.ports import free_port


class Postbox:
    """A mail server's hand: takes what comes, or refuses as told."""

    def __init__(self):
        self.taken, self.refuse = [], False

    async def handle_DATA(self, server, session, envelope):  # noqa: N802 - aiosmtpd's name
        if self.refuse:
            return "451 Not now"
        self.taken.append(message_from_bytes(envelope.content, policy=policy.default))
        return "250 Taken"


@pytest.fixture
def postbox(app, monkeypatch):
    box = Postbox()
    port = free_port()
    server = Controller(box, hostname="127.0.0.1", port=port)
    server.start()
    monkeypatch.setitem(app.config, "MAIL_URL", f"smtp://127.0.0.1:{port}")
    yield box
    server.stop()


def letter(**more):
    given = {
        "address": "kari@example.org",
        "language": "en",
        "name": "Kari Nordmann",
        "subject": Sentence(N_("A letter to %(name)s"), {"name": "Kari <b>"}),
        "paragraphs": (Sentence(N_("First & foremost.")), Sentence(N_("Then this."))),
        "button": (Sentence(N_("Open the page")), "http://127.0.0.1:8000/desk"),
    }
    return mail.Letter(**(given | more))


@pytest.fixture
def inside(app, session):
    session.commit()
    with app.test_request_context():
        yield


def post(**more):
    with transaction():
        mail.queue(letter(**more))


def test_a_letter_arrives_as_text_and_html_of_the_same_words(inside, postbox):
    post()
    jobs.drain()
    [message] = postbox.taken
    assert message["To"] == "Kari Nordmann <kari@example.org>"
    assert message["From"] == "Test Cluster <portal@cluster.example>"
    assert message["Subject"] == "A letter to Kari <b>"
    assert message["Auto-Submitted"] == "auto-generated"
    text = message.get_body(["plain"]).get_content()
    html = message.get_body(["html"]).get_content()
    for words in ("Then this.", "Open the page", "http://127.0.0.1:8000/desk"):
        assert words in text
        assert words in html
    assert "First & foremost." in text
    assert "First &amp; foremost." in html


def test_what_somebody_wrote_is_shown_as_on_pages_and_answered_to_them(app, session, make, postbox):
    ingrid = make.Person(name="Ingrid Vik", email="ingrid@cluster.example")
    session.commit()
    with app.test_request_context():
        post(prose="Bring **your pass**, see [the plan](https://fair.example/plan).",
             written_by_id=ingrid.id)  # fmt: skip
        jobs.drain()
    [message] = postbox.taken
    assert message["Reply-To"] == "Ingrid Vik <ingrid@cluster.example>"
    assert message["From"] == "Test Cluster <portal@cluster.example>"
    html = message.get_body(["html"]).get_content()
    assert "<strong>your pass</strong>" in html
    assert 'href="https://fair.example/plan"' in html
    text = message.get_body(["plain"]).get_content()
    assert "Bring your pass, see the plan (https://fair.example/plan)." in text


def test_a_warning_that_waits_reaches_an_account_that_was_blocked_since(
    app, browser, session, make, postbox
):
    kari, admin = make.Person(), make.staff("administrator")
    session.commit()
    with app.test_request_context(), transaction():
        mail.queue(password_changed(kari))
    session.rollback()
    browser.sign_in(admin)
    browser.send("members.run_account", id=kari.id, move="block")
    with app.app_context():
        jobs.drain()
    assert [message["Subject"] for message in postbox.taken] == ["Your password was changed"]


def test_a_written_link_to_a_page_of_ours_leads_there_from_a_letter(inside):
    row = mail.render_letter(letter(prose="See [the news](/news)."), None)
    assert 'href="http://127.0.0.1:8000/news"' in row.html
    assert "(http://127.0.0.1:8000/news)" in row.text


def test_a_letter_brings_a_time_that_the_readers_calendar_follows(inside, postbox):
    starts = datetime(2026, 12, 1, 9, tzinfo=UTC)
    entry = CalendarEntry(
        uid="session-1@portal", title="Selling abroad", starts_at=starts, ends_at=starts,
        place="Room 2", text="", url="http://127.0.0.1:8000/", sequence=1, changed_at=starts,
    )  # fmt: skip
    post(entry=entry)
    post(entry=replace(entry, sequence=2, cancelled=True))
    jobs.drain()
    asked = []
    for message in postbox.taken:
        assert message.get_body(["html"])
        [part] = [each for each in message.walk() if each.get_content_type() == "text/calendar"]
        calendar = Calendar.from_ical(part.get_content())
        [event] = calendar.walk("VEVENT")
        assert event["UID"] == "session-1@portal"
        assert event["ATTENDEE"] == "mailto:kari@example.org"
        assert calendar["METHOD"] == part.get_param("method")
        asked.append((calendar["METHOD"], event["SEQUENCE"]))
    assert sorted(asked) == [("CANCEL", 2), ("REQUEST", 1)]


def test_a_letter_of_a_deed_that_was_rolled_back_is_never_sent(inside, postbox, session):
    with pytest.raises(ValueError, match="failed"), transaction():
        mail.queue(letter())
        raise ValueError("the deed failed")
    assert jobs.drain() == 0
    assert postbox.taken == []
    assert session.scalars(select(OutgoingMail)).all() == []


def test_a_server_that_says_not_now_is_asked_again_with_the_same_message_id(
    inside, postbox, session
):
    post()
    postbox.refuse = True
    assert jobs.run_one()
    [job] = session.scalars(select(Job)).all()
    assert (job.done_at, job.failed_at, job.tries) == (None, None, 1)
    postbox.refuse = False
    with transaction():
        mail.send(**job.arguments)
    [message] = postbox.taken
    assert message["Message-ID"] == session.scalars(select(OutgoingMail.message_id)).one()


def test_a_letter_that_was_sent_is_not_sent_again(inside, postbox, session):
    post()
    jobs.drain()
    job = session.scalars(select(Job)).one()
    mail.send(**job.arguments)
    assert len(postbox.taken) == 1


def test_a_header_takes_no_second_line(inside, postbox, session):
    post(subject=Sentence("%(x)s", {"x": "Hello\r\nBcc: everybody@example.org"}))
    jobs.drain()
    [message] = postbox.taken
    assert message["Bcc"] is None
    assert message["Subject"] == "Hello Bcc: everybody@example.org"


def test_norwegian_letters_travel_in_seven_bits_and_keep_their_line_ends():
    words = "Møte på Øvre Årdal\n" * 3
    row = OutgoingMail(
        recipient="kari@example.org", recipient_name="Kåre", subject="Møte", language="nb",
        message_id="<one@example.org>", created_at=datetime.now(UTC), text=words,
        html="<p>Velkommen til møtet i kantinen</p>" * 9,
        calendar=f"BEGIN:VCALENDAR\r\nMETHOD:REQUEST\r\nSUMMARY:{'øå' * 15}\r\nEND:VCALENDAR\r\n",
    )  # fmt: skip
    sent = bytes(mail.as_message(row, None))
    assert sent.isascii()
    assert max(map(len, sent.partition(b"\r\n\r\n")[2].splitlines())) == 76  # RFC 2045
    text, _html, calendar = message_from_bytes(sent, policy=policy.default).iter_parts()
    assert text.get_content().splitlines() == words.splitlines()
    assert calendar.get_content() == row.calendar


def test_without_a_server_letters_are_laid_down_as_files(inside, session, tmp_path, app):
    folder = tmp_path / "mail"
    app.config["MAIL_FOLDER"], before = str(folder), app.config["MAIL_FOLDER"]
    try:
        post()
        jobs.drain()
    finally:
        app.config["MAIL_FOLDER"] = before
    [file] = folder.glob("*.eml")
    message = message_from_bytes(file.read_bytes(), policy=policy.default)
    assert message["Subject"] == "A letter to Kari <b>"


@pytest.mark.parametrize(
    ("secret", "demo", "kept"),
    [(True, False, False), (False, False, True), (True, True, True)],
)
def test_the_words_of_a_secret_letter_are_not_kept_once_it_is_sent(
    inside, postbox, session, secret, demo, kept
):
    session.execute(update(Cluster).values(demo=demo))
    session.commit()
    post(secret=secret)
    postbox.refuse = True
    assert jobs.run_one()
    row = session.scalars(select(OutgoingMail)).one()
    assert "Then this." in row.text, "it is not sent yet"
    postbox.refuse = False
    mail.send(**session.scalars(select(Job.arguments)).one())
    session.rollback()
    assert ("Then this." in row.text, "Then this." in row.html) == (kept, kept)
    assert (row.recipient, row.subject) == ("kari@example.org", "A letter to Kari <b>")
    assert row.message_id == postbox.taken[0]["Message-ID"]
    assert "Then this." in postbox.taken[0].get_body(["plain"]).get_content()


@pytest.mark.parametrize(
    ("place", "links"),
    [
        ("https://video.example/a?b=1&c=%40", ["https://video.example/a?b=1&c=%40"]),
        ("Room 2 (or http://video.example/ola).", ["http://video.example/ola"]),
        ('https://video.example/"><b>bold</b>', ["https://video.example/"]),
        ("https://cluster.example@other.example/", []),
        ("javascript:alert(1) www.video.example ola@video.example https://", []),
    ],
)
def test_a_web_address_in_the_place_is_a_link_and_all_else_stays_text(inside, place, links):
    said = [f"Where: {place}", "See https://video.example/another."]
    paragraphs = tuple(Sentence("%(words)s", {"words": words}) for words in said)
    row = mail.render_letter(letter(paragraphs=paragraphs, place=place, button=None), None)
    html = BeautifulSoup(row.html, "html.parser")
    assert [(a["href"], a.text) for a in html.select("a")] == [(each, each) for each in links]
    assert [each.text for each in html.select(".said")] == said
    assert row.text.startswith("\n\n".join(said))
