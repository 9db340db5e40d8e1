"""Letters about the sessions of a cohort, each with its time for the reader's calendar."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from portal.core.wording import N_, Bilingual, InZone, Sentence, TimeSpan
from portal.models import CohortSession, Person
from portal.platform import language, mail
from portal.platform.calendar import CalendarEntry, uid
from portal.platform.mail import Letter
from portal.web.paragraphs import plain_text

Words = tuple[str, Sequence[str]]

TAKES_PART = N_("You get this because your company takes part in “%(cohort)s”.")
WHERE = N_("Where: %(place)s")
FOLLOWS = N_("The time comes with this letter, and your calendar follows it.")
PLANNED: Words = (
    N_("“%(title)s” on %(when)s"),
    (N_("“%(cohort)s” meets on %(period)s: “%(title)s”."), WHERE, FOLLOWS),
)
CHANGED: Words = (
    N_("Changed: “%(title)s” on %(when)s"),
    (N_("“%(title)s” is now on %(period)s."), WHERE, FOLLOWS),
)
CANCELLED: Words = (
    N_("Cancelled: “%(title)s” on %(when)s"),
    (N_("“%(title)s” on %(when)s does not take place. Your calendar strikes it out."),),
)
RELEASED: Words = (
    N_("Out of your calendar: “%(title)s” on %(when)s"),
    (N_("You are no longer responsible for a company in “%(cohort)s”. “%(title)s” will show as"
        " cancelled in your calendar."),),
)  # fmt: skip


def letters(session: CohortSession, people: Iterable[Person], words: Words) -> Sequence[Letter]:
    """Tell people about a session: that it is planned, has changed or is cancelled."""
    values = {
        "title": session.title,
        "cohort": Bilingual.of(session.cohort, "name"),
        "when": InZone(session.starts_at, language.zone()),
        "period": TimeSpan(session.starts_at, session.ends_at),
        "place": session.place,
    }
    paragraphs = [text for text in words[1] if text != WHERE or session.place]
    url = address_of(session)
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(words[0], values),
            paragraphs=tuple(Sentence(text, values) for text in paragraphs),
            prose="" if session.cancelled_at else session.text,
            button=(Sentence(N_("Open the session")), url),
            why=Sentence(TAKES_PART, values),
            entry=entry_for(session, person),
            place=session.place,
        )
        for person in people
    ]


def releases(session: CohortSession, people: Iterable[Person]) -> Sequence[Letter]:
    """Take a session that goes on out of the calendars of people who are expected no more."""
    entry = replace(calendar_entry(session), cancelled=True)
    why = Sentence(N_("You get this because we sent you this session earlier."))
    notices = letters(session, people, RELEASED)
    return [replace(each, entry=entry, prose="", button=None, why=why) for each in notices]


def address_of(session: CohortSession) -> str:
    """Return the link to a session."""
    return mail.link(f"/programmes/sessions/{session.id}")


def entry_for(session: CohortSession, person: Person) -> CalendarEntry:
    """Return a session as calendars read it, in somebody's language."""
    with language.in_language(person.language):
        return calendar_entry(session)


def calendar_entry(session: CohortSession) -> CalendarEntry:
    """Return a session as calendars read it; its version says how often it was changed."""
    url, title = address_of(session), session.title
    if session.cancelled_at:  # Outlook shows what is cancelled like everything else
        title = language.translate(N_("Cancelled: %(event)s"), event=title)
    return CalendarEntry(
        uid=uid("cohort-session", session.id),
        title=title,
        starts_at=session.starts_at,
        ends_at=session.ends_at,
        place=session.place,
        text=f"{plain_text(session.text)}\n\n{url}".strip(),
        url=url,
        sequence=session.version,
        changed_at=session.changed_at,
        cancelled=session.cancelled_at is not None,
    )
