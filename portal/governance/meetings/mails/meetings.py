"""Letters about a meeting, each with the entry that its reader's calendar follows."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from datetime import datetime
from uuid import UUID

from portal.core.wording import N_, Bilingual, Sentence, TimeSpan
from portal.governance.meetings.calendars import meeting_entry
from portal.models import AgendaItem, AgendaPurpose, BodyMeeting, Person
from portal.platform import invitees, language, mail
from portal.platform.calendar import CalendarEntry
from portal.platform.mail import Letter

WHY = N_("You get this because you have a seat in %(body)s.")
WHERE, LINK = N_("Where: %(place)s"), N_("Join here: %(link)s")
IN_CALENDAR = N_("A calendar entry is attached. You get an update if the meeting is moved.")
TERM_OVER = N_("Your term is over by then, so you are not called to “%(title)s” any more.")
NO_SEAT_NOW = N_("“%(title)s” has changed. You have no seat that counts now; if you have one before"
                 " the meeting, you are called anew.")  # fmt: skip
NO_MEMBER_NOW = N_("You represent no member now, so you are not called to “%(title)s” any more.")
OUT = N_("Your calendar takes it out.")
ITEM = N_("%(number)s. %(title)s")
MEETS = N_("%(body)s meets from %(period)s: “%(title)s”.")
LATE = N_("It is called at short notice: %(late)s")
READ = N_("Open the page to read them before the meeting.")
ASK = N_("Open the page to read the papers, and say whether you come.")


def invitation_letters(
    meeting: BodyMeeting, people: Iterable[Person], *, now: datetime
) -> Sequence[Letter]:
    """Call people to a meeting: when, where, and what it talks about."""
    agenda = [
        Sentence(ITEM, {"number": number, "title": item.title})
        for number, item in enumerate(meeting.items, start=1)
        if not item.drop_reason
    ]
    subject = N_("%(body)s meets on %(when)s")
    late = (LATE,) if meeting.short_notice else ()
    return letters(
        meeting, people, subject, first=(MEETS, *late, *venue_lines(meeting)),
        last=(ASK, IN_CALENDAR), agenda=agenda, now=now,
    )  # fmt: skip


def item_added_letters(
    meeting: BodyMeeting, people: Iterable[Person], *, item: AgendaItem, now: datetime
) -> Sequence[Letter]:
    """Tell people who were called what else is to be decided."""
    subject = N_("New on the agenda: %(body)s meets on %(when)s")
    new = Sentence(N_("This is to be decided, too: “%(item)s”."), {"item": item.title})
    return letters(meeting, people, subject, first=(MEETS,), last=(ASK,), agenda=(new,), now=now)


def item_edited_letters(
    meeting: BodyMeeting,
    people: Iterable[Person],
    *,
    item: AgendaItem,
    out: Collection[UUID],
    now: datetime,
) -> Sequence[Letter]:
    """Tell people who were called that a proposal or its papers changed: not who stepped out."""
    subject = N_("Changed on the agenda: %(body)s meets on %(when)s")
    text = N_("The proposal or the papers of “%(item)s” have changed.")
    last = [READ]
    if item.purpose is not AgendaPurpose.DECIDE:
        text, last = N_("“%(item)s” is not up for a decision any more."), []
    new = Sentence(text, {"item": item.title})
    inside = [person for person in people if person.id not in out]
    return letters(meeting, inside, subject, first=(MEETS,), last=last, agenda=(new,), now=now)


def item_dropped_letters(
    meeting: BodyMeeting,
    people: Iterable[Person],
    *,
    item: AgendaItem,
    out: Collection[UUID],
    now: datetime,
) -> Sequence[Letter]:
    """Announce a dropped item to those invited; people who stepped `out` get no reason.

    The reason stands in the minutes of the item, which are not for them.
    """
    subject = N_("Dropped from the agenda: %(body)s meets on %(when)s")
    values = {"item": item.title, "reason": item.drop_reason}
    why = Sentence(N_("“%(item)s” is dropped: %(reason)s"), values)
    gone = Sentence(N_("“%(item)s” is dropped."), values)
    everybody = [*people]
    inside = [person for person in everybody if person.id not in out]
    outside = [person for person in everybody if person.id in out]
    first = (MEETS,)
    return [
        *letters(meeting, inside, subject, first=first, last=(), agenda=(why,), now=now),
        *letters(meeting, outside, subject, first=first, last=(), agenda=(gone,), now=now),
    ]


def change_letters(
    meeting: BodyMeeting, people: Iterable[Person], *, now: datetime
) -> Sequence[Letter]:
    """Tell people that a meeting has moved, or is somewhere else."""
    subject = N_("Changed: %(body)s meets on %(when)s")
    first = N_("%(body)s now meets from %(period)s.")
    anew = N_("Where the time is new, say once more whether you come.")
    late = (LATE,) if meeting.short_notice else ()
    first_lines = (first, *late, *venue_lines(meeting))
    return letters(meeting, people, subject, first=first_lines, last=(anew, IN_CALENDAR), now=now)


def release_letters(
    meeting: BodyMeeting, people: Iterable[Person], *, now: datetime
) -> Sequence[Letter]:
    """Tell deputies who were called that they are not needed any more."""
    subject = N_("You need not stand in: %(body)s on %(when)s")
    first = N_(
        "You were called to “%(title)s” as a deputy. You no longer need to stand in for anybody."
    )
    return out_of_calendar(letters(meeting, people, subject, first=(first,), last=(OUT,), now=now))


def outgoing_letters(
    meeting: BodyMeeting, people: Iterable[Person], *, first: str = TERM_OVER, now: datetime
) -> Sequence[Letter]:
    """Tell people why they are not called to a meeting any more; they may not open it."""
    subject = N_("Changed: %(body)s meets on %(when)s")
    why = Sentence(N_("You get this because you were called to this meeting."))
    notices = letters(meeting, people, subject, first=(first,), last=(OUT,), now=now)
    return out_of_calendar(
        replace(
            each, button=None, why=why, entry=each.entry and replace(each.entry, place="", text="")
        )
        for each in notices
    )


def out_of_calendar(notices: Iterable[Letter]) -> Sequence[Letter]:
    """Let letters take a meeting that goes on out of their readers' calendars."""
    return [replace(each, entry=each.entry and replace(each.entry, cancelled=True))
            for each in notices]  # fmt: skip


def cancellation_letters(
    meeting: BodyMeeting, people: Iterable[Person], *, now: datetime
) -> Sequence[Letter]:
    """Tell people that a meeting is cancelled, or that it did not take place."""
    subject = N_("Cancelled: %(body)s on %(when)s")
    first = N_("%(body)s does not meet on %(when)s.")
    if meeting.starts_at <= meeting.changed_at:
        subject = N_("Did not take place: %(body)s on %(when)s")
        first = N_("The meeting “%(title)s” on %(when)s did not take place.")
    why = (N_("Why: %(reason)s"),) if meeting.cancel_reason else ()
    return letters(meeting, people, subject, first=(first, *why), last=(OUT,), now=now)


def venue_lines(meeting: BodyMeeting) -> Sequence[str]:
    """Return the lines about where a meeting is, where that is known."""
    return [line for line, value in ((WHERE, meeting.place), (LINK, meeting.link)) if value]


def letters(
    meeting: BodyMeeting,
    people: Iterable[Person],
    subject: str,
    *,
    first: Sequence[str],
    last: Sequence[str],
    agenda: Sequence[Sentence] = (),
    now: datetime,
) -> Sequence[Letter]:
    """Put letters about a meeting together."""
    values = {
        "body": Bilingual.of(meeting.body, "name"), "when": meeting.starts_at,
        "period": TimeSpan(meeting.starts_at, meeting.ends_at),
        "title": meeting.title, "place": meeting.place,
        "link": meeting.link, "reason": meeting.cancel_reason, "late": meeting.short_notice,
    }  # fmt: skip
    page, label = f"/boards/meetings/{meeting.id}", Sentence(N_("Open the meeting"))
    above, below = ([Sentence(text, values) for text in texts] for texts in (first, last))
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(subject, values),
            paragraphs=(*above, *agenda, *below),
            **invitees.lead_to(person, page, label, now=now),
            why=Sentence(WHY, values),
            entry=entry_for(meeting, person),
            place=f"{meeting.place} {meeting.link}",
        )
        for person in people
    ]


def entry_for(meeting: BodyMeeting, person: Person) -> CalendarEntry:
    """Return the entry for a calendar in its reader’s language."""
    with language.in_language(person.language):
        return meeting_entry(meeting, base=mail.link(""))
