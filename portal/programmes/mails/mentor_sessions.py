"""Letters about hours with mentors, each with the entry that its reader's calendar follows."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from portal.core.wording import N_, Sentence
from portal.models import MentorSession, Person, SessionState, SessionWord
from portal.platform import language, mail
from portal.platform.calendar import CalendarEntry
from portal.platform.mail import Letter
from portal.programmes.calendars import session_entry
from portal.programmes.mails.mentors import MENTOR

COMPANY = N_("You get this because %(company)s has booked this time.")
WHERE, TOPIC = N_("Where: %(place)s"), N_("What about: %(topic)s")
IN_CALENDAR = N_("A calendar entry is attached. You get an update if the session is moved.")


def booking_confirmation(session: MentorSession, people: Iterable[Person]) -> Sequence[Letter]:
    """Confirm a time to both sides."""
    subject = N_("%(mentor)s and %(company)s meet on %(when)s")
    text = N_("%(mentor)s and %(company)s meet on %(when)s, for %(minutes)s minutes.")
    return letters(session, people, (subject, (text, *details(session), IN_CALENDAR)))


def new_time_notice(session: MentorSession, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell both sides that a time has moved."""
    subject = N_("New time: %(mentor)s and %(company)s meet on %(when)s")
    text = N_("%(mentor)s and %(company)s now meet on %(when)s, for %(minutes)s minutes.")
    return letters(session, people, (subject, (text, *details(session), IN_CALENDAR)))


def new_place_notice(session: MentorSession, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell both sides that they meet elsewhere, at the time that they know."""
    subject = N_("New place: %(mentor)s and %(company)s meet on %(when)s")
    text = N_("%(mentor)s and %(company)s meet on %(when)s, for %(minutes)s minutes.")
    return letters(session, people, (subject, (text, *details(session), IN_CALENDAR)))


def cancellation_notice(session: MentorSession, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell both sides that a time is cancelled."""
    subject = N_("Cancelled: %(mentor)s and %(company)s on %(when)s")
    text = N_("%(mentor)s and %(company)s do not meet on %(when)s.")
    why = (N_("Why: %(reason)s"),) if session.reason else ()
    return letters(session, people, (subject, (text, *why, N_("Your calendar takes it out."))))


def releases(session: MentorSession, people: Iterable[Person]) -> Sequence[Letter]:
    """Take a time that goes on out of the calendars of people who look after it no more."""
    subject = N_("Out of your calendar: %(mentor)s and %(company)s on %(when)s")
    text = N_("You are no longer the contact at %(company)s for this session. It is still booked,"
              " but will show as cancelled in your calendar.")  # fmt: skip
    why = Sentence(N_("You get this because we sent you this time earlier."))
    return [
        replace(
            each, entry=each.entry and replace(each.entry, cancelled=True), button=None, why=why
        )
        for each in letters(session, people, (subject, (text,)))
    ]


def confirmation_request(
    session: MentorSession, people: Iterable[Person], outcome: SessionWord
) -> Sequence[Letter]:
    """Tell the other side what one says became of a time, and ask whether that is right."""
    if outcome is SessionWord.HELD:
        subject = N_("Did %(mentor)s and %(company)s meet on %(when)s?")
        claim = N_("The other side says that you met on %(when)s, for %(minutes)s minutes.")
    else:
        subject = N_("Did %(mentor)s and %(company)s not meet on %(when)s?")
        claim = N_("The other side says that you did not meet on %(when)s. Not there: %(absent)s.")
    ask = N_("Open the page and say whether that is right. It takes one press.")
    differs = N_("You answered differently. The page shows both answers. Change yours if you"
                 " agree; otherwise the programme team will decide.")  # fmt: skip
    words = (subject, (claim, differs if session.is_disputed else ask))
    return letters(session, people, words, absent=outcome.absent)


def dispute_result(session: MentorSession, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell both sides which outcome counts, and why."""
    subject = N_("Decision on the session between %(mentor)s and %(company)s on %(when)s")
    took_place = N_("The programme team counts it as held, for %(minutes)s minutes.")
    missed = N_("The programme team counts it as not held. Not there: %(absent)s.")
    words = (missed if session.absent else took_place, N_("Why: %(reason)s"))
    return letters(session, people, (subject, words))


def details(session: MentorSession) -> Sequence[str]:
    """Return the lines about where a time is and what about, where that is known."""
    return [line for line, value in ((WHERE, session.place), (TOPIC, session.topic)) if value]


def letters(
    session: MentorSession,
    people: Iterable[Person],
    words: tuple[str, Sequence[str]],
    **more: object,
) -> Sequence[Letter]:
    """Put letters about a time together: with the entry for calendars while it is to come."""
    values, (subject, paragraphs) = sentence_values(session) | more, words
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(subject, values),
            paragraphs=tuple(Sentence(text, values) for text in paragraphs),
            button=(Sentence(N_("Open the page")), mail.link(f"/mentors/sessions/{session.id}")),
            why=MENTOR if person.id == session.mentor.person_id else Sentence(COMPANY, values),
            entry=entry_for(session, person),
            place=session.place,
        )
        for person in people
    ]


def entry_for(session: MentorSession, person: Person) -> CalendarEntry | None:
    """Return the entry for a calendar in its reader’s language; what is over has none."""
    if session.state not in {SessionState.BOOKED, SessionState.CANCELLED}:
        return None
    with language.in_language(person.language):
        return session_entry(session, base=mail.link(""))


def sentence_values(session: MentorSession) -> dict[str, object]:
    """Return the placeholder values of these letters."""
    participation = session.participation
    return {
        "mentor": session.mentor.person.name,
        "company": participation.organisation.display_name if participation else "",
        "when": session.starts_at,
        "minutes": session.minutes,
        "place": session.place,
        "topic": session.topic,
        "reason": session.reason,
        "absent": session.absent,
    }
