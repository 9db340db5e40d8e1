"""Letters about a call as a whole."""

from collections.abc import Iterable, Sequence
from datetime import date, datetime

from portal.core.wording import N_, Bilingual, InZone, Sentence
from portal.models import Application, Call, Person, Question
from portal.platform import mail
from portal.platform.mail import Letter
from portal.programmes.mails.applications import letter


def contact_notice(call: Call, contact: Person) -> Letter:
    """Tell somebody of the team that they answer for a call from now on."""
    values = {"call": Bilingual.of(call, "title")}
    text = N_("Your name and address stand on the page of “%(call)s”, and applicants write to you.")
    return Letter(
        **mail.to(contact),
        subject=Sentence(N_("You answer for the call “%(call)s” now"), values),
        paragraphs=(Sentence(text, values),),
        button=(Sentence(N_("Open the call")), mail.link(f"/programmes/manage/calls/{call.id}")),
        why=Sentence(N_("You get this because somebody chose you for it.")),
    )


def call_cancelled(application: Application, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell those who apply that there will be no decision, and why."""
    paragraphs = (
        N_("We have cancelled the call “%(call)s”, so %(applicant)s’s application ends here."),
        N_("Why: %(reason)s"),
        N_("You can still read what you wrote. Its page says until when we keep it."),
    )
    subject = N_("“%(call)s” has been cancelled")
    return [
        letter(application, person, subject=subject, paragraphs=paragraphs) for person in people
    ]


def deadline_moved(
    application: Application, people: Iterable[Person], *, before: datetime
) -> Sequence[Letter]:
    """Tell those who are writing that they have longer than was announced."""
    was = InZone(before, application.call.zone)
    paragraphs = (
        N_("“%(call)s” closes later than we announced: on %(closes)s, and no longer on %(was)s."),
        N_("The application of %(applicant)s is not sent yet. What you wrote is kept, and you"
           " have until then to send it."),
        N_("You hear from us by %(promised)s."),
    )  # fmt: skip
    subject = N_("“%(call)s” closes later: on %(closes)s")
    return [
        letter(application, person, subject=subject, paragraphs=paragraphs, was=was)
        for person in people
    ]


def decision_day_moved(
    application: Application, people: Iterable[Person], *, before: date
) -> Sequence[Letter]:
    """Tell those who have sent an application that its answer comes later."""
    paragraphs = (
        N_("We promised %(applicant)s an answer by %(was)s, and need longer. We are sorry."),
        N_("You hear from us by %(promised)s."),
    )
    subject = N_("The answer about “%(call)s” comes later")
    return [
        letter(application, person, subject=subject, paragraphs=paragraphs, was=before)
        for person in people
    ]


def questions_changed(
    application: Application, people: Iterable[Person], *, questions: Sequence[Question]
) -> Sequence[Letter]:
    """Tell those who are writing what is asked that was not asked before, or not like that."""
    paragraphs = (
        N_("We have changed the questions of “%(call)s”. New, or not asked like that before:"
           " %(questions)s"),
        N_("Look at them in the application of %(applicant)s before you send it. There is time"
           " until %(closes)s."),
    )  # fmt: skip
    subject = N_("The questions of “%(call)s” have changed")
    labels = Bilingual(
        ", ".join(f"“{each.label_en or each.label_nb}”" for each in questions),
        ", ".join(f"«{each.label_nb or each.label_en}»" for each in questions),
    )
    return [
        letter(application, person, subject=subject, paragraphs=paragraphs, questions=labels)
        for person in people
    ]
