"""Speaking with mail servers: encrypted, with those who are who they say, and what they answer."""

import re
from contextlib import suppress
from dataclasses import dataclass
from email.message import EmailMessage
from ssl import CERT_NONE, SSLContext, SSLError, create_default_context
from typing import TYPE_CHECKING
from urllib.parse import SplitResult, unquote, urlsplit

from portal.config.addresses import ascii_host
from portal.core.legible import legible, without_addresses
from portal.models import MailFault

if TYPE_CHECKING:
    from smtplib import SMTP

#: What speaks of the recipient’s mailbox (RFC 3463): it is not there, has moved or is closed. Much
#: that begins with 5.1 or 5.7 speaks of the sender, which is us.
GONE = re.compile(r"5\d\d\s+(5\.1\.(1|2|3|6|10)|5\.2\.1)(?!\d)")
#: What speaks of one address or one mailbox, so that the next letter may well be taken.
OF_ONE_LETTER = re.compile(r"\d{3}\s+[45]\.[12]\.")
#: Those of them that speak of the sender: Postfix says 5.1.0, Microsoft 365 5.2.0 or 5.2.252.
OF_SENDER = re.compile(r"\d{3}\s+([45]\.1\.[078]|5\.2\.(0|252))\b")
#: A sign-in is wanted, or passwords are no longer taken, which Microsoft 365 may say late.
WANTS_SIGN_IN = re.compile(r"530|5\d\d\s+5\.7\.(30|139)(?!\d)")
#: This machine: nobody else hears what is said to it.
LOOPBACK = frozenset({"localhost", "127.0.0.1", "::1"})


@dataclass(frozen=True)
class Timeouts:
    """How many seconds to wait for a mail server: until it is ready, and until it took a letter.

    It may look long at a text before it answers, and has taken it all the same: whoever does not
    wait sends the letter twice. RFC 5321 (4.5.3.2.6) asks for ten minutes.
    """

    ready: float = 30
    taken: float = 600
    goodbye: float = 5


PATIENCE = Timeouts()


class Unencrypted(Exception):
    """A mail server asks for a password where others could listen."""


class SignInRefused(Exception):
    """A mail server does not take the name and password that it is told."""


class AddressRefused(Exception):
    """A mail server turned an address down for good."""


class Undelivered(Exception):
    """A mail server did not take a letter, and may take it later.

    `fault` is what is wrong between it and us, or nothing where it is about this letter alone.
    """

    def __init__(self, fault: MailFault | None, answer: str) -> None:
        super().__init__(answer)
        self.fault = fault


def send(message: EmailMessage, address: str, patience: Timeouts = PATIENCE) -> None:
    """Speak SMTP: smtp:// with STARTTLS when the server offers it, smtps:// encrypted at once.

    Raises AddressRefused when there is no such mailbox, and never will be, else Undelivered.
    """
    from smtplib import SMTPException  # noqa: PLC0415 - the worker's business, not the web's

    try:
        connection = connect(urlsplit(address), patience)
        try:
            hand_over(connection, message, patience)
        finally:
            disconnect(connection, patience)
    except (OSError, SMTPException, SignInRefused, Unencrypted) as error:
        answer = answer_of(error)
        if GONE.match(answer) and has_recipient(error):
            raise AddressRefused(answer) from error
        raise Undelivered(fault_of(error, answer), without_addresses(answer)) from error


def connect(server: SplitResult, patience: Timeouts) -> "SMTP":
    """Open a line to a mail server and sign in.

    Whoever encrypts has to be who they say, by a certificate that this machine trusts; a password
    is told to nobody else. A server on this machine itself needs neither.
    """
    from smtplib import SMTP, SMTP_SSL  # noqa: PLC0415 - as above

    host, port, at_home = (
        ascii_host(server.hostname or ""),
        server.port or 0,
        server.hostname in LOOPBACK,
    )
    encrypted = server.scheme == "smtps"
    if encrypted:
        context = create_default_context()
        connection: SMTP = SMTP_SSL(host, port, timeout=patience.ready, context=context)
    else:
        connection = SMTP(host, port, timeout=patience.ready)
    try:
        connection.ehlo()
        if not encrypted and not at_home and connection.has_extn("starttls"):
            connection.starttls(context=create_default_context())
            encrypted = True
        if server.username:
            if not encrypted and at_home and hides_sign_in(connection):
                connection.starttls(context=context_at_home())
            if not encrypted and not at_home:
                raise Unencrypted("the server does not encrypt, so it is told no password")
            sign_in(connection, unquote(server.username), unquote(server.password or ""))
    except BaseException:
        connection.close()
        raise
    return connection


def hides_sign_in(connection: "SMTP") -> bool:
    """Tell whether a server takes no password before the line is encrypted, as on port 587."""
    return connection.has_extn("starttls") and not connection.has_extn("auth")


def context_at_home() -> SSLContext:
    """Return how to encrypt with this machine itself: nobody certifies the name “localhost”."""
    context = create_default_context()
    context.check_hostname, context.verify_mode = False, CERT_NONE
    return context


def sign_in(connection: "SMTP", name: str, password: str) -> None:
    """Say who we are."""
    from smtplib import SMTPException, SMTPServerDisconnected  # noqa: PLC0415 - as above

    try:
        connection.login(name, password)
    except SMTPServerDisconnected:
        raise
    except SMTPException as error:
        raise SignInRefused(answer_of(error)) from error
    except UnicodeError:  # which holds the password
        raise SignInRefused(
            "the name or password has a letter outside ASCII, or a % that is not written as %25"
        ) from None


def hand_over(connection: "SMTP", message: EmailMessage, patience: Timeouts) -> None:
    """Send a message, and wait until the server says that it took it."""
    from smtplib import SMTPDataError  # noqa: PLC0415 - as above

    if connection.sock:
        connection.sock.settimeout(patience.taken)
    try:
        connection.send_message(message)
    except SMTPDataError as error:
        if not 200 <= error.smtp_code < 300:
            raise


def disconnect(connection: "SMTP", patience: Timeouts) -> None:
    """Close the line, politely where that works: nothing that happens now counts any more."""
    from smtplib import SMTPException  # noqa: PLC0415 - as above

    with suppress(OSError, SMTPException):
        if connection.sock:
            connection.sock.settimeout(patience.goodbye)
        connection.quit()
    connection.close()


def answer_of(error: Exception) -> str:
    """Return what a server said, with its code, or what happened instead, on one line."""
    from smtplib import SMTPRecipientsRefused, SMTPResponseException  # noqa: PLC0415 - as above

    answer: str | bytes = str(error) or type(error).__name__
    code = 0
    if isinstance(error, SMTPRecipientsRefused):
        [(code, answer)] = error.recipients.values()  # a letter has one recipient
    elif isinstance(error, SMTPResponseException) and error.smtp_code > 0:
        code, answer = error.smtp_code, error.smtp_error
    if isinstance(answer, bytes):
        answer = answer.decode(errors="replace")
    answer = f"{code} {answer}" if code else answer
    return " ".join(legible(answer).split())[:500]


def has_recipient(error: Exception) -> bool:
    """Tell whether a server had heard whom a letter goes to. Some look only after the text."""
    from smtplib import SMTPDataError, SMTPRecipientsRefused  # noqa: PLC0415 - as above

    return isinstance(error, (SMTPRecipientsRefused, SMTPDataError))


def fault_of(error: Exception, answer: str) -> MailFault | None:
    """Tell what is wrong between a mail server and us; nothing if it is about one letter alone."""
    from smtplib import SMTPNotSupportedError  # noqa: PLC0415 - as above

    if isinstance(error, (SSLError, Unencrypted)):
        return MailFault.ENCRYPTION
    if isinstance(error, SignInRefused) or WANTS_SIGN_IN.match(answer):
        return MailFault.SIGN_IN
    if isinstance(error, SMTPNotSupportedError):  # an address with letters of its own
        return None
    if not answer[:3].isdigit() or answer.startswith("421"):
        return MailFault.SILENT
    if OF_ONE_LETTER.match(answer) and not OF_SENDER.match(answer):
        return None
    return MailFault.DELAY if answer.startswith("4") else MailFault.REFUSAL
