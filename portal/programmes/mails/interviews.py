"""Letters about times for talks."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime

from portal.core.wording import N_, Bilingual, InZone, Sentence
from portal.models import Application, InterviewTime, Person
from portal.platform import mail
from portal.platform.mail import Letter
from portal.programmes.mails.applications import why_contact

BELONGING = N_("You get this because you belong to %(applicant)s, which applied.")


def times_offered(application: Application, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell an applicant that there are times to choose from."""
    values: dict[str, object] = {
        "applicant": application.applicant_name,
        "call": Bilingual.of(application.call, "title"),
        "about": str(application.id),
    }
    text = N_("There are times for our talk with %(applicant)s now. Choose the one that suits you.")
    link = mail.link(f"/programmes/applications/{application.id}")
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(N_("Choose a time for our talk: “%(call)s”"), values),
            paragraphs=(Sentence(text, values),),
            button=(Sentence(N_("Open the application")), link),
            why=Sentence(BELONGING, values),
        )
        for person in people
    ]


def time_taken(
    application: Application,
    time: InterviewTime,
    people: Iterable[Person],
    *,
    team: Iterable[Person],
) -> Sequence[Letter]:
    """Confirm a time to the applicant, and tell it to whoever answers for the call."""
    call = application.call
    values: dict[str, object] = {
        "applicant": application.applicant_name,
        "call": Bilingual.of(call, "title"),
        "when": InZone(time.starts_at, call.zone),
        "minutes": time.minutes,
        "place": time.place,
        "about": str(application.id),
    }
    subject = Sentence(N_("We talk on %(when)s: “%(call)s”"), values)
    paragraphs = (
        Sentence(N_("%(applicant)s and we talk on %(when)s, for %(minutes)s minutes."), values),
        *((Sentence(N_("Where: %(place)s"), values),) if time.place else ()),
    )
    theirs = (
        Sentence(N_("Open the application")),
        mail.link(f"/programmes/applications/{application.id}"),
    )
    ours = theirs[0], mail.link(f"/programmes/manage/applications/{application.id}")
    return [
        *(
            Letter(
                **mail.to(person), subject=subject, paragraphs=paragraphs, button=theirs,
                why=Sentence(BELONGING, values), place=time.place,
            )
            for person in people
        ),
        *(
            Letter(
                **mail.to(person), subject=subject, paragraphs=paragraphs, button=ours,
                why=why_contact(call, person), place=time.place,
            )
            for person in team
        ),
    ]  # fmt: skip


def with_talk_off(letters: Sequence[Letter], talk: datetime | None, zone: str) -> Sequence[Letter]:
    """Add to letters that the talk which was booked does not take place, if one was."""
    if talk is None:
        return letters
    off = Sentence(N_("Our talk on %(talk)s does not take place."), {"talk": InZone(talk, zone)})
    return [replace(letter, paragraphs=(*letter.paragraphs, off)) for letter in letters]
