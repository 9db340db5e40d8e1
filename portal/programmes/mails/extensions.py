"""Letters to those who are given more time to apply."""

from collections.abc import Iterable, Sequence
from datetime import datetime

from portal.core.wording import N_, Bilingual, InZone, Sentence
from portal.models import Call, DeadlineExtension, Person
from portal.platform import mail
from portal.platform.mail import Letter
from portal.programmes.mails.applications import whom_to_ask

SUBJECT = N_("You have more time for “%(call)s”: until %(until)s")
PARAGRAPHS = (
    N_("%(applicant)s can send its application to “%(call)s” until %(until)s. What comes after"
       " that is not taken."),
    N_("Why: %(reason)s"),
    N_("If you had begun, your answers are still there."),
)  # fmt: skip
NOT_SO = N_("“%(call)s”: you do not have more time after all")
TAKEN_BACK = (
    N_("We wrote to you that %(applicant)s could send its application to “%(call)s” until"
       " %(until)s. That was a mistake, and we are sorry."),
    N_("You have as long as everybody else: until %(closes)s. What comes after that is not taken."),
)  # fmt: skip
CLOSED = N_("The call closed on %(closes)s, for you as for everybody else.")
CANCELLED = N_(
    "We gave %(applicant)s more time to apply to “%(call)s”, but have now cancelled the call."
)
QUESTIONS = N_("If you have questions about it, ask %(contact)s: %(email)s.")
WHY = N_("You get this because you belong to %(applicant)s.")


def extension_notice(
    call: Call, extension: DeadlineExtension, people: Iterable[Person]
) -> Sequence[Letter]:
    """Tell an organisation until when it can apply, and why it has more time."""
    values = sentence_values(call, extension)
    page = f"/programmes/calls/{call.slug}/apply?for={extension.organisation_id}"
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(SUBJECT, values),
            paragraphs=tuple(Sentence(text, values) for text in PARAGRAPHS),
            button=(Sentence(N_("Go on with the application")), mail.link(page)),
            why=Sentence(WHY, values),
        )
        for person in people
    ]


def taken_back(
    extension: DeadlineExtension, people: Iterable[Person], *, now: datetime
) -> Sequence[Letter]:
    """Tell an organisation that it has no more time than others, and until when that is."""
    call = extension.call
    values = sentence_values(call, extension) | whom_to_ask(call)
    mistake, as_others = TAKEN_BACK
    paragraphs = (mistake, as_others if now < call.closes_at else CLOSED, QUESTIONS)
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(NOT_SO, values),
            paragraphs=tuple(Sentence(text, values) for text in paragraphs),
            button=(Sentence(N_("Open the call")), mail.link(f"/programmes/calls/{call.slug}")),
            why=Sentence(WHY, values),
        )
        for person in people
    ]


def call_cancelled(
    extension: DeadlineExtension, people: Iterable[Person], *, reason: object
) -> Sequence[Letter]:
    """Tell an organisation that had more time, and had not begun, that the call is cancelled."""
    call = extension.call
    values = sentence_values(call, extension) | {"reason": reason}
    paragraphs = (CANCELLED, N_("Why: %(reason)s"))
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(N_("“%(call)s” has been cancelled"), values),
            paragraphs=tuple(Sentence(text, values) for text in paragraphs),
            button=(Sentence(N_("Open the call")), mail.link(f"/programmes/calls/{call.slug}")),
            why=Sentence(WHY, values),
        )
        for person in people
    ]


def sentence_values(call: Call, extension: DeadlineExtension) -> dict[str, object]:
    """Return the placeholder values of these letters."""
    return {
        "applicant": extension.organisation.display_name,
        "call": Bilingual.of(call, "title"),
        "until": InZone(extension.until, call.zone),
        "closes": InZone(call.closes_at, call.zone),
        "reason": extension.quote_reason(extension.reason),
        "about": str(extension.id),
    }
