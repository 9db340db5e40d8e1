"""Letters about minutes: to be approved, and to be corrected."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime

from portal.core.wording import N_, Bilingual, Sentence
from portal.governance.meetings.rules import SILENCE
from portal.models import Actor, BodyMeeting, MeetingMinutes, Person
from portal.platform import invitees, mail
from portal.platform.mail import Letter

WHY = N_("You get this because you have or had a seat in %(body)s.")


def to_approve(minutes: MeetingMinutes, people: Iterable[Person]) -> Sequence[Letter]:
    """Ask those who were there to approve the minutes; of a later version it says that it is."""
    meeting, now = minutes.meeting, minutes.created_at
    subject = N_("Approve the minutes of “%(title)s”")
    text = N_(
        "The minutes of “%(title)s” on %(when)s are written. Read them, and approve them or ask for"
        " a correction. Without an answer by %(until)s they may count as approved."
    )
    if minutes.number > 1:
        subject = N_("Corrected: approve the minutes of “%(title)s” anew")
        text = N_(
            "The minutes of “%(title)s” on %(when)s are corrected, and this is a new version. Read"
            " it, and approve it or ask for a correction. Without an answer by %(until)s it may"
            " count as approved."
        )
    values = {"until": now + SILENCE}
    return [letter(meeting, person, subject, text=text, more=values, now=now) for person in people]


def to_read(minutes: MeetingMinutes, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell those who are not asked to approve minutes that they are there to read."""
    subject = N_("The minutes of “%(title)s”")
    text = N_("The minutes of “%(title)s” on %(when)s are written. You can read them here.")
    if minutes.number > 1:
        subject = N_("Corrected: the minutes of “%(title)s”")
        text = N_("The minutes of “%(title)s” on %(when)s are corrected. You can read them here.")
    now = minutes.created_at
    return [letter(minutes.meeting, each, subject, text=text, more={}, now=now) for each in people]


def correction_asked(
    meeting: BodyMeeting, people: Iterable[Person], *, text: str, by: Actor, now: datetime
) -> Sequence[Letter]:
    """Tell those who lead the body that somebody asks for a correction; the page says which."""
    subject = N_("A correction to the minutes of “%(title)s”")
    words = N_("%(name)s asks for a correction to the minutes of “%(title)s”. The page says which.")
    more = {"name": by.name}
    return [
        letter(meeting, each, subject, text=words, more=more, now=now)
        for each in people
        if each.id != by.id
    ]


def letter(
    meeting: BodyMeeting,
    person: Person,
    subject: str,
    *,
    text: str,
    more: Mapping[str, object],
    now: datetime,
) -> Letter:
    """Put a letter about minutes together."""
    body = Bilingual.of(meeting.body, "name")
    values = {"title": meeting.title, "when": meeting.starts_at, "body": body, **more}
    page = f"/boards/meetings/{meeting.id}/minutes"
    return Letter(
        **mail.to(person),
        subject=Sentence(subject, values),
        paragraphs=(Sentence(text, values),),
        **invitees.lead_to(person, page, Sentence(N_("Read the minutes")), now=now),
        why=Sentence(WHY, values),
    )
