"""Letters to those who apply."""

from collections.abc import Iterable, Sequence

from portal.core import clock
from portal.core.wording import N_, Bilingual, InZone, Sentence
from portal.models import Application, ApplicationState, Call, Person
from portal.platform import mail
from portal.platform.mail import Letter
from portal.programmes.queries.programmes import contact_of
from portal.programmes.rules.answers import Progress
from portal.programmes.rules.applications import US, promised_on

BELONGING = N_("You get this because you belong to %(applicant)s, which applies.")
OPEN = Sentence(N_("Open the application"))
GO_ON = Sentence(N_("Go on with the application"))
CONTACT = Sentence(N_("You get this because you answer for this call."))
#: The same whether the contact has left or has a conflict of interest, so that it tells of neither.
NO_CONTACT = Sentence(N_("You get this because you work on programmes."))


def whom_to_ask(call: Call) -> dict[str, object]:
    """Return the name and address of a call's contact; the office's page once they have left."""
    contact = contact_of(call, now=clock.now())
    if contact is None:
        return {"contact": US, "email": mail.link("/contact")}
    return {"contact": contact.name, "email": contact.email}


def why_contact(call: Call, person: Person) -> Sentence:
    """Say why somebody on the team reads of a call: they answer for it, or all of them read it."""
    return CONTACT if person.id == call.contact_id else NO_CONTACT


def receipt(application: Application, people: Iterable[Person]) -> Sequence[Letter]:
    """Write the receipt: what arrived, when, under which reference, and when an answer comes."""
    paragraphs = (
        N_("The application of %(applicant)s to “%(call)s” arrived on %(sent)s."),
        N_("Its reference is %(reference)s. Give it whenever you ask us about the application."),
        N_("You can correct it until %(closes)s, as long as we have not begun to assess it."),
        N_("What you sent is kept as it is. You hear from us by %(promised)s."),
    )
    subject = N_("We received your application %(reference)s to “%(call)s”")
    return [
        letter(application, person, subject=subject, paragraphs=paragraphs) for person in people
    ]


def withdrawal_receipt(
    application: Application, people: Iterable[Person], *, had_place: bool = False
) -> Sequence[Letter]:
    """Confirm that an application is withdrawn."""
    paragraphs = (
        N_("%(applicant)s has withdrawn from “%(call)s”, and has left its place in the cohort.")
        if had_place
        else N_(
            "The application of %(applicant)s to “%(call)s” is withdrawn. Nobody decides on it."
        ),
        N_("You can still read what you wrote. Its page says until when we keep it."),
    )
    subject = N_("Your application to “%(call)s” is withdrawn")
    return [
        letter(application, person, subject=subject, paragraphs=paragraphs) for person in people
    ]


def withdrawal_notice(application: Application, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell whoever answers for a call that an applicant withdrew."""
    paragraphs = (
        N_("%(applicant)s withdrew its application %(reference)s to “%(call)s”."),
        *([N_("What they say about it: %(reason)s")] if application.closed_reason else []),
    )
    values = sentence_values(application)
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(N_("%(applicant)s withdrew from “%(call)s”"), values),
            paragraphs=tuple(Sentence(text, values) for text in paragraphs),
            button=(OPEN, mail.link(f"/programmes/manage/applications/{application.id}")),
            why=why_contact(application.call, person),
        )
        for person in people
    ]


def lapse_notice(application: Application, people: Iterable[Person]) -> Sequence[Letter]:
    """Say kindly that a draft was not sent in time."""
    paragraphs = (
        N_("“%(call)s” closed on %(closes)s, and the application of %(applicant)s was not sent."),
        N_("Nobody reads it now. Your answers are kept, so that you can use them another time."),
    )
    subject = N_("Your application to “%(call)s” was not sent")
    return [
        letter(application, person, subject=subject, paragraphs=paragraphs) for person in people
    ]


def reminder(
    application: Application, progress: Progress, people: Iterable[Person]
) -> Sequence[Letter]:
    """Remind of a draft before its deadline, and say what it still lacks."""
    open_ones = {"missing": len(progress.lacks), "total": progress.total}
    still = N_("Of its %(total)s questions, %(missing)s still need you.")
    if len(progress.lacks) == 1:
        still = N_("One question still needs you.")
    ready = N_("Every question is answered. A representative of %(applicant)s has to send it.")
    paragraphs = (
        N_("The application of %(applicant)s to “%(call)s” is not sent yet."),
        N_("The call closes on %(closes)s. What comes after that is not taken."),
        ready if progress.ready else still,
    )
    subject = N_("“%(call)s” closes on %(closes)s, and your application is not sent")
    return [
        letter(application, each, subject=subject, paragraphs=paragraphs, **open_ones)
        for each in people
    ]


def letter(
    application: Application,
    person: Person,
    *,
    subject: str,
    paragraphs: Iterable[str],
    **more: object,
) -> Letter:
    """Put an applicant's letter together."""
    values = sentence_values(application) | more
    button = GO_ON if application.state is ApplicationState.DRAFT else OPEN
    return Letter(
        **mail.to(person),
        subject=Sentence(subject, values),
        paragraphs=tuple(Sentence(text, values) for text in paragraphs),
        button=(button, mail.link(f"/programmes/applications/{application.id}")),
        why=Sentence(BELONGING, values),
    )


def sentence_values(application: Application) -> dict[str, object]:
    """Return the placeholder values of these letters."""
    call = application.call
    return {
        "applicant": application.applicant,
        "call": Bilingual.of(call, "title"),
        "reference": application.reference or "",
        "sent": InZone(application.submitted_at, call.zone) if application.submitted_at else "",
        "closes": InZone(application.closes_at, call.zone),
        "promised": promised_on(application),
        "reason": application.quote_reason(application.closed_reason),
        "about": str(application.id),
    }
