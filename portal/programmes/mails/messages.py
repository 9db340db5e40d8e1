"""Letters that quote a message about an application. It is answered on the application's page."""

from collections.abc import Iterable, Sequence

from portal.core.wording import N_, Bilingual, Sentence
from portal.models import ApplicationMessage, Person
from portal.platform import mail
from portal.platform.mail import Letter
from portal.programmes.mails.applications import BELONGING

TO_APPLICANTS = N_("%(writer)s writes to you about your application to “%(call)s”")
TO_STAFF = N_("%(applicant)s writes about its application to “%(call)s”")
ANSWER = N_("Answer on the page of the application: there, everybody who works on it reads it.")
TEAM = N_("You get this because you answer for this call, or wrote to %(applicant)s last.")


def message(
    entry: ApplicationMessage, people: Iterable[Person], *, writer: str
) -> Sequence[Letter]:
    """Bring a message to the other side, word for word."""
    application = entry.application
    values = {
        "writer": writer,
        "applicant": application.applicant_name,
        "call": Bilingual.of(application.call, "title"),
        "text": entry.text,
        "about": str(application.id),
    }
    page = "applications" if entry.from_staff else "manage/applications"
    button = Sentence(
        N_("Read and answer") if entry.settled_at is None else N_("Open the messages")
    )
    paragraphs = [N_("%(writer)s writes:"), N_("“%(text)s”")] + (
        [] if entry.settled_at else [ANSWER]
    )
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(TO_APPLICANTS if entry.from_staff else TO_STAFF, values),
            paragraphs=tuple(Sentence(text, values) for text in paragraphs),
            button=(button, mail.link(f"/programmes/{page}/{application.id}#messages")),
            why=Sentence(BELONGING if entry.from_staff else TEAM, values),
        )
        for person in people
    ]
