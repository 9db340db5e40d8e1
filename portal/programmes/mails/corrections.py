"""Letters about what was sent and changes, or cannot be changed any more."""

from collections.abc import Iterable, Sequence

from portal.core.wording import N_, InZone, Sentence
from portal.models import Application, ApplicationRevision, Person, Reopening
from portal.platform import mail
from portal.platform.mail import Letter
from portal.programmes.mails.applications import OPEN, letter, sentence_values, whom_to_ask


def correction_receipt(
    application: Application, revision: ApplicationRevision, *, people: Iterable[Person]
) -> Sequence[Letter]:
    """Write the receipt of a correction: what counts now, and since when."""
    paragraphs = (
        N_("The correction to the application of %(applicant)s to “%(call)s” arrived on"
           " %(arrived)s. It takes the place of what you sent before."),
        N_("The reference is still %(reference)s. You hear from us by %(promised)s."),
    )  # fmt: skip
    subject = N_("We received your correction to %(reference)s, “%(call)s”")
    arrived = InZone(revision.submitted_at, application.call.zone)
    return [
        letter(application, person, subject=subject, paragraphs=paragraphs, arrived=arrived)
        for person in people
    ]


def correction_reminder(
    application: Application, people: Iterable[Person], *, changed: int, lacking: int
) -> Sequence[Letter]:
    """Remind of a correction that is not sent, and say that what was sent before counts."""
    paragraphs = (
        N_("Answers in the application of %(applicant)s to “%(call)s” were changed and are not sent"
           " (%(changed)s)."),
        N_("What you sent before counts, unless the changes are sent before %(until)s."),
        N_("Answers that are still missing: %(lacking)s.") if lacking
        else N_("A representative or administrator of %(applicant)s can send them now."),
    )  # fmt: skip
    subject = N_("Your correction to “%(call)s” is not sent. There is time until %(until)s")
    reopening = application.reopening
    ends = reopening.until if reopening else application.closes_at
    until = InZone(ends, application.call.zone)
    more = {"until": until, "changed": changed, "lacking": lacking}
    return [
        letter(application, person, subject=subject, paragraphs=paragraphs, **more)
        for person in people
    ]


def taken_in(
    application: Application, people: Iterable[Person], *, unsent: int
) -> Sequence[Letter]:
    """Tell before the deadline that what was sent cannot be corrected any more."""
    dropped = N_("Some answers were changed and not sent (%(unsent)s). These changes do not count."
                 " If they matter, tell %(contact)s.")  # fmt: skip
    paragraphs = (
        N_("We have begun to assess the application of %(applicant)s to “%(call)s”. From now on it"
           " cannot be changed."),
        *([dropped] if unsent else []),
        N_("What you sent counts. You hear from us by %(promised)s."),
    )  # fmt: skip
    subject = N_("We have begun to assess your application to “%(call)s”")
    more = {"unsent": unsent, **whom_to_ask(application.call)} if unsent else {}
    return [
        letter(application, person, subject=subject, paragraphs=paragraphs, **more)
        for person in people
    ]


def closed_early(application: Application, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell an applicant that the time for a correction is over sooner than was said."""
    subject = N_("Your application to “%(call)s” cannot be corrected any more")
    text = N_("We have ended the time for the correction that we asked %(applicant)s for. What you"
              " sent last counts.")  # fmt: skip
    return [letter(application, person, subject=subject, paragraphs=(text,)) for person in people]


def correction_request(
    application: Application, reopening: Reopening, *, people: Iterable[Person]
) -> Sequence[Letter]:
    """Ask an applicant to add what is missing, and say until when."""
    paragraphs = (
        N_("Something is missing in the application of %(applicant)s to “%(call)s”: %(request)s"),
        N_("You can correct it until %(until)s. What you sent before counts until you send again."),
    )
    subject = N_("Please correct your application to “%(call)s” by %(until)s")
    until = InZone(reopening.until, application.call.zone)
    request = reopening.quote_reason(reopening.request)
    more = {"request": request, "until": until}
    return [
        letter(application, person, subject=subject, paragraphs=paragraphs, **more)
        for person in people
    ]


def correction_notice(application: Application, person: Person) -> Letter:
    """Tell whoever asked for a correction that it came."""
    values = sentence_values(application)
    text = N_("%(applicant)s corrected the application to “%(call)s” as you had asked.")
    return Letter(
        **mail.to(person),
        subject=Sentence(N_("%(applicant)s sent the correction"), values),
        paragraphs=(Sentence(text, values),),
        button=(OPEN, mail.link(f"/programmes/manage/applications/{application.id}")),
        why=Sentence(N_("You get this because you asked for the correction.")),
    )
