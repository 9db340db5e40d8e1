"""Mail that leaves after the work is saved: a letter is a row, and so is the job that sends it."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from email import message_from_string
from email.headerregistry import Address
from email.message import EmailMessage
from email.policy import SMTP
from pathlib import Path
from typing import NotRequired, TypedDict
from urllib.parse import urlsplit
from uuid import UUID

from flask import current_app
from sqlalchemy import delete, select, update
from uuid_utils.compat import uuid7

from portal.config.addresses import ascii_host
from portal.core import clock
from portal.core.addresses import is_web_address
from portal.core.legible import legible
from portal.core.wording import Bilingual, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Delivery,
    EmailAddress,
    Job,
    MailOutage,
    MailState,
    OutgoingMail,
    Person,
)
from portal.models.members.addresses import is_reachable
from portal.models.members.people import is_notified
from portal.platform import cluster, jobs, mail_outages, signals, smtp, tokens
from portal.platform.calendar import CalendarEntry, method_of, write_invitation
from portal.platform.database import transaction
from portal.platform.language import in_language, in_reader_zone, translate_sentence
from portal.platform.locks import lock_account
from portal.platform.personal_data import ERASED, MERGED
from portal.platform.smtp import AddressRefused, Undelivered

SEND = "mail.send"
#: How long letters are tried before an administrator has to say that they are sent after all.
PATIENCE = timedelta(days=2)
#: What is true of the job of a letter that nobody tries any more.
GIVEN_UP = (Job.name == SEND, Job.failed_at.is_not(None))
HELD_BACK = "held back"
#: Whom letters are from while the cluster has no address.
NO_ADDRESS = "portal@localhost"
#: Not every server takes eight bits (RFC 6152), and a relay that recodes them breaks DKIM.
SEVEN_BITS = SMTP.clone(cte_type="7bit", max_line_length=76)
#: Words, and the address in the portal to which they lead.
Link = tuple[Sentence, str]
#: What may be a web address in a line, without the marks of the sentence behind it.
ADDRESS = re.compile(r"""(https?://[^\s<>"]*[^\s<>"'’”».,;:!?)])""")


@dataclass(frozen=True, kw_only=True)
class Letter:
    """A message to one address, not yet in its reader's language.

    `button` and some paragraphs lead to a page of ours. `why` tells why the reader gets this.
    `secret` says that whoever reads it can use the button: its words are not kept once it is sent.
    `urgent` is for what somebody waits for at the screen: it goes before all others.
    `prose` is what `written_by_id` wrote with a few marks, as pages show it; answers go to them.
    `entry` is a time that the reader's calendar takes in, moves or strikes out by itself.
    `place` is where people meet: its web addresses are links where a paragraph prints them.
    `farewell` is the one letter that goes to somebody who is erased.
    """

    address: str
    language: str
    subject: Sentence
    paragraphs: tuple[Sentence | Link, ...]
    name: str = ""
    zone: str = ""
    person_id: UUID | None = None
    button: Link | None = None
    why: Sentence | None = None
    secret: bool = False
    urgent: bool = False
    prose: str = ""
    written_by_id: UUID | None = None
    entry: CalendarEntry | None = None
    place: str = ""
    farewell: bool = False


class Recipient(TypedDict):
    """The part of a letter that says whom it goes to. A guest has no account and no zone."""

    address: str
    language: str
    name: str
    zone: NotRequired[str]
    person_id: NotRequired[UUID]


def to(person: Person | Actor) -> Recipient:
    """Return the part of a letter that says whom it goes to."""
    return {
        "address": person.email,
        "language": person.language,
        "zone": person.zone,
        "name": person.name,
        "person_id": person.id,
    }


def link(path: str) -> str:
    """Return the address that a letter may print for a page of ours."""
    return f"{current_app.config['BASE_URL']}{path}"


def queue(*letters: Letter) -> None:
    """Leave letters for the worker, each in its reader's language, with the deed they announce."""
    db.session.flush()  # they may be to people, or about things, that this deed makes
    sender, erased = cluster.profile(), erased_meanwhile(letters)
    wanted: dict[bool, list[tuple[str, Mapping[str, object], str]]] = {True: [], False: []}
    for letter in letters:
        if letter.address.endswith((ERASED, MERGED)) or letter.person_id in erased:
            continue
        with in_language(letter.language), in_reader_zone(letter.zone):
            row = render_letter(letter, sender)
        db.session.add(row)
        how = {"secret": letter.secret, "urgent": letter.urgent}
        arguments = {"mail": str(row.id)} | {name: True for name, is_set in how.items() if is_set}
        wanted[letter.urgent].append((SEND, arguments, f"{SEND}:{row.id}"))
    for urgent, letters_of_kind in wanted.items():
        jobs.enqueue_all(letters_of_kind, urgent=urgent)


def erased_meanwhile(letters: Iterable[Letter]) -> set[UUID]:
    """Return which readers were erased since the deed read them; a later erasure has to wait."""
    ids = {letter.person_id for letter in letters if letter.person_id and not letter.farewell}
    if not ids or db.engine.dialect.name == "sqlite":  # which has one writer at a time
        return set()
    readers = select(Person.id, Person.pseudonymised_at).where(Person.id.in_(ids))
    locked = readers.order_by(Person.id).with_for_update(read=True, key_share=True)
    return {id for id, erased_at in db.session.execute(locked) if erased_at}


def queue_to_notified(*letters: Letter) -> None:
    """Leave those letters whose readers are written to: not to an account that is blocked."""
    ids = {letter.person_id for letter in letters}
    readers = set(db.session.scalars(select(Person.id).where(Person.id.in_(ids), *is_notified())))
    queue(*(letter for letter in letters if letter.person_id in readers))


def render_letter(letter: Letter, sender: cluster.ClusterProfile | None) -> OutgoingMail:
    """Write a letter: text and HTML from the same words."""
    subject = translate_sentence(letter.subject)
    context = {
        "paragraphs": [say_paragraph(each) for each in letter.paragraphs],
        "split_at_addresses": ADDRESS.split,
        "links_to_join": set(filter(is_web_address, ADDRESS.findall(letter.place))),
        "button": letter.button and (translate_sentence(letter.button[0]), letter.button[1]),
        "prose": letter.prose.replace("](/", f"]({link('/')}"),  # in a letter, a path leads nowhere
        "why": letter.why and translate_sentence(letter.why),
        "cluster_name": sender.name if sender else "",
        "language": letter.language,
        "subject": " ".join(subject.split()),
        "heading": subject,
    }
    host = urlsplit(current_app.config["BASE_URL"]).hostname or "localhost"
    template = current_app.jinja_env.get_template
    return OutgoingMail(
        id=uuid7(),
        message_id=f"<{tokens.new_secret()}@{host}>",
        person_id=letter.person_id,
        written_by_id=letter.written_by_id,
        recipient=letter.address,
        recipient_name=letter.name,
        subject=context["subject"],
        text=template("mail/letter.txt").render(context),
        html=template("mail/letter.html").render(context),
        calendar=letter.entry and invitation(letter, letter.entry, sender) or "",
        named=placeholder_values(letter),
        language=letter.language,
    )


def say_paragraph(paragraph: Sentence | Link) -> tuple[str, str]:
    """Return the words of a paragraph, and the address to which they lead, if they do."""
    sentence, address = paragraph if isinstance(paragraph, tuple) else (paragraph, "")
    return translate_sentence(sentence), address


def invitation(letter: Letter, entry: CalendarEntry, sender: cluster.ClusterProfile | None) -> str:
    """Write the time that a letter brings, from the cluster to its reader."""
    address = sender.sender_address if sender else ""
    return write_invitation(entry, organiser=address or NO_ADDRESS, guest=letter.address)


def placeholder_values(letter: Letter) -> str:
    """Return what fills the gaps of a letter, but for its reader's own name, each on a line."""
    parts = (letter.subject, *letter.paragraphs, letter.button, letter.why)
    sentences = [each[0] if isinstance(each, tuple) else each for each in parts if each]
    once = {id(sentence.values): sentence for sentence in sentences}  # most share their values
    texts = {" ".join(text.split()) for each in once.values() for text in values_in(each)}
    texts |= {" ".join(part.split()) for part in letter.prose.split("\n\n")} - {""}
    return "\n".join(["", *sorted(texts - {letter.name}), ""])


def values_in(sentence: object) -> Iterator[str]:
    """Yield the texts in the gaps of a sentence, and of the sentences in them."""
    for value in sentence.values.values() if isinstance(sentence, Sentence) else ():
        if isinstance(value, str):
            yield value
        elif isinstance(value, Bilingual):
            yield from (value.en, value.nb)
        else:
            yield from values_in(value)


@dataclass(frozen=True)
class DeliveryAttempt:
    """A letter on its way to the mail server."""

    message: EmailMessage
    person_id: UUID | None
    is_first: bool
    in_outage: bool
    in_demo: bool


@jobs.job(SEND, patience=PATIENCE)
def send(mail: str, *, secret: bool = False, urgent: bool = False) -> None:
    """Hand one letter to the mail server, and write down that it took it.

    Of a `secret` one only the demo keeps the words: its people read their mail here. An `urgent`
    one is tried while others wait for the end of an outage.

    Between the server's 250 and our commit there is one moment in which a crash makes us send
    again; the letter then has the same Message-ID, by which servers and people know it is one.
    """
    attempt = begin_attempt(UUID(mail), urgent=urgent)
    if attempt is None:
        return
    refusal = refusal_of(attempt)
    with transaction():
        if refusal and attempt.person_id:  # an erasure locks their address before their letters
            lock_account(attempt.person_id, shared=True)
        row, now = db.session.get(OutgoingMail, UUID(mail), with_for_update=True), clock.now()
        if row is None:  # its reader was erased meanwhile
            return
        if refusal:
            mark_refused(row, refusal, now=now)
            signals.send(signals.MAIL_REFUSED, row.recipient, refusal, now=now)
        else:
            row.state, row.sent_at = MailState.SENT, now
            if attempt.in_outage:
                end_outage(now=now)
        if secret and not attempt.in_demo:
            row.text = row.html = row.calendar = row.named = ""


def begin_attempt(id: UUID, *, urgent: bool) -> DeliveryAttempt | None:
    """Take up a letter, unless it is sent, held back or gone. Raises Postponed in an outage."""
    with transaction():
        row, now = db.session.get(OutgoingMail, id, with_for_update=True), clock.now()
        if row is None or row.state is MailState.SENT or row.refused_at:
            return None
        if is_unreachable(row.recipient):
            mark_refused(row, HELD_BACK, now=now)
            return None
        outage = mail_outages.find_outage()
        if outage and not urgent and mail_outages.is_pause(outage, now=now):
            raise jobs.Postponed(outage.answer)
        is_first, row.state = row.state is MailState.QUEUED, MailState.SENDING
        sender = cluster.profile()
        return DeliveryAttempt(
            message=as_message(row, sender, writer_of(row)),
            person_id=row.person_id,
            is_first=is_first,
            in_outage=outage is not None,
            in_demo=bool(sender and sender.demo),
        )


def refusal_of(attempt: DeliveryAttempt) -> str:
    """Hand a letter over; return why the server turned it down for good, or nothing.

    Raises Postponed when it may take the letter later.
    """
    try:
        deliver(attempt.message)
    except AddressRefused as returned:
        return str(returned)
    except Undelivered as error:
        if error.fault:
            with transaction():
                mail_outages.record_outage(
                    error.fault, str(error), is_first_try=attempt.is_first, now=clock.now()
                )
        raise jobs.Postponed(str(error)) from error
    return ""


def end_outage(*, now: datetime) -> None:
    """Send all that waits: the mail server takes letters again, or is to be asked at once."""
    db.session.execute(delete(MailOutage))
    jobs.retry_now(SEND, now=now)


@jobs.job("mail.probe", every=timedelta(minutes=5))
def probe() -> None:
    """Ask the mail server during an outage whether it takes a letter again."""
    with transaction():
        if mail_outages.find_outage():
            jobs.retry_now(SEND, now=clock.now(), most=1)


def is_unreachable(address: str) -> bool:
    """Tell whether letters to an address come back, so that none is sent there any more."""
    known = select(EmailAddress.id).where(
        EmailAddress.address == address, EmailAddress.delivery == Delivery.UNREACHABLE
    )
    return db.session.scalar(known) is not None


def names_not_reached(addresses: Collection[str]) -> Sequence[str]:
    """Name the owners of some addresses whose letters are known to come back."""
    owners = select(EmailAddress.person_id).where(EmailAddress.address.in_(addresses))
    names = select(Person.name).where(Person.id.in_(owners), ~is_reachable())
    return db.session.scalars(names.order_by(Person.name_key)).all()


def mark_refused(row: OutgoingMail, refusal: str, *, now: datetime) -> None:
    """Write down that a letter does not arrive, and keep no words of it."""
    row.refused_at, row.refusal = now, refusal[:500]
    row.text = row.html = row.calendar = row.named = ""


def clear_letters_about(ids: Collection[UUID], *, now: datetime) -> None:
    """Empty the letters that speak of some rows."""
    wanted = {str(id) for id in ids}
    written = select(OutgoingMail.id, OutgoingMail.named).where(OutgoingMail.named != "")
    rows = db.session.execute(written.execution_options(yield_per=1000))
    letter_ids = [id for id, named in rows if not wanted.isdisjoint((named or "").split("\n"))]
    clear_letters(letter_ids, now=now)


def discard(job_ids: Collection[UUID], *, now: datetime) -> int:
    """Empty letters that were given up, named by their jobs, and end those. Return how many."""
    ended = update(Job).where(Job.id.in_(job_ids), *GIVEN_UP).values(failed_at=None, done_at=now)
    letter_ids = [UUID(each["mail"]) for each in db.session.scalars(ended.returning(Job.arguments))]
    clear_letters(letter_ids, now=now)
    return len(letter_ids)


def clear_letters(ids: Collection[UUID], *, now: datetime) -> None:
    """Empty some letters. What has not left yet is not sent any more."""
    theirs, quiet = OutgoingMail.id.in_(ids), {"synchronize_session": False}
    unsent = update(OutgoingMail).where(
        theirs, OutgoingMail.sent_at.is_(None), OutgoingMail.refused_at.is_(None)
    )
    db.session.execute(unsent.values(refused_at=now, refusal=HELD_BACK), execution_options=quiet)
    emptied = dict.fromkeys(("subject", "text", "html", "calendar", "named"), "")
    db.session.execute(update(OutgoingMail).where(theirs).values(emptied), execution_options=quiet)


def writer_of(row: OutgoingMail) -> Person | None:
    """Return who wrote a letter, if anybody did who still has an address."""
    writer = row.written_by_id and db.session.get(Person, row.written_by_id)
    return writer if writer and not writer.email.endswith((ERASED, MERGED)) else None


def as_message(
    row: OutgoingMail, sender: cluster.ClusterProfile | None, writer: Person | None = None
) -> EmailMessage:
    """Make the message that travels."""
    message = EmailMessage(SEVEN_BITS)
    address = sender.sender_address if sender else ""
    message["From"] = mailbox(sender.name if sender else "", address or NO_ADDRESS)
    message["To"] = mailbox(row.recipient_name, row.recipient)
    if writer:
        message["Reply-To"] = mailbox(writer.name, writer.email)
    message["Subject"] = in_header(row.subject)
    message["Message-ID"] = row.message_id
    message["Date"] = row.created_at
    message["Auto-Submitted"] = "auto-generated"
    message["Content-Language"] = row.language
    message.set_content(row.text)
    message.add_alternative(row.html, subtype="html")
    if row.calendar:
        method = {"method": method_of(row.calendar)}
        message.add_alternative(row.calendar, subtype="calendar", params=method)
    fold_without_loss(message)  # last, so that the lines of the body stay short
    return message


def fold_without_loss(message: EmailMessage) -> None:
    """Choose how long lines are so that each header is read again as it was written.

    Some versions of Python lose a space where a line ends: in “Høgskulen på Vestlandet”, say. A
    quoted name that is longer than a line loses its quotes, so it gets the longest line there is.
    """
    for length in (*range(78, 40, -1), 998):
        message.policy = message.policy.clone(max_line_length=length)
        folded = "".join(message.policy.fold(name, value) for name, value in message.items())
        if message_from_string(folded, policy=message.policy).items() == message.items():
            return


def mailbox(name: str, address: str) -> Address:
    """Write whom a letter goes to; a domain with letters of its own travels in plain ones.

    As one address, and not as text: a name such as “Åse <a@b.no>” would be read as another.
    """
    local, _at, domain = address.rpartition("@")
    return Address(in_header(name), local, ascii_host(domain))


def in_header(text: str) -> str:
    """Keep a text to one header: a name that looks encoded must not be decoded into more lines."""
    return " ".join(legible(text).split()).replace("=?", "= ?")


def reaches_nobody() -> bool:
    """Tell whether letters of a real portal only go into a folder, for want of a mail server."""
    known = cluster.profile()
    is_demo = known is not None and known.demo
    return str(current_app.config["MAIL_URL"]).startswith("file:") and not is_demo


def deliver(message: EmailMessage) -> None:
    """Give a message to the mail server, or lay it in the folder that stands in for one."""
    address = str(current_app.config["MAIL_URL"])
    if address.startswith("file:"):
        write_file(message, Path(current_app.config["MAIL_FOLDER"]))
    else:
        smtp.send(message, address, current_app.config.get("MAIL_PATIENCE", smtp.PATIENCE))


def write_file(message: EmailMessage, folder: Path) -> None:
    """Keep a message as a file, named so that files sort by age; the same letter, the same file."""
    folder.mkdir(parents=True, exist_ok=True)
    name = str(message["Message-ID"]).strip("<>").partition("@")[0]
    (folder / f"{name}.eml").write_bytes(bytes(message))
