"""Letters to many: a part at a time, so that no page waits for them, and nobody gets one twice."""

from collections.abc import Callable, Collection, Iterable, Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import Select, and_, select

from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Person, Reminder, Resolution
from portal.models.members.people import UNINVITED, is_asked, is_notified
from portal.platform import mail
from portal.platform.auth.roles import represents_member
from portal.platform.mail import Letter

#: So many people are written to in one transaction.
AT_ONCE = 100


def recipients_among(person_ids: Collection[UUID]) -> Sequence[Person]:
    """Return those of some people who can be written to."""
    query = select(Person).where(Person.id.in_(person_ids), *is_notified())
    return db.session.scalars(query.order_by(Person.id)).all()


def any_uninvited(*, now: datetime) -> bool:
    """Tell whether somebody represents a member and gets no letter of votes until invited."""
    people = select(Person.id).where(UNINVITED, *is_notified(), ~and_(*is_asked()))
    first = people.where(represents_member(Person.id, now=now)).limit(1)
    return db.session.scalar(first) is not None


def would_replace(earlier: Resolution | None, *, reads: bool) -> Sequence[Sentence]:
    """Say what a proposal replaces once it is adopted; who may not read that gets its number."""
    if earlier is None:
        return ()
    titled = N_("If it is adopted, it replaces resolution %(number)s: “%(title)s”.")
    text = titled if reads else N_("If it is adopted, it replaces resolution %(number)s.")
    return (Sentence(text, {"number": earlier.number, "title": earlier.titles}),)


def write_to_next(
    people: Select[Person],
    write: Callable[[Sequence[Person]], Iterable[Letter]],
    *,
    subject_id: UUID,
    news: str,
    after: UUID | None,
    now: datetime,
) -> UUID | None:
    """Write once to the next batch of people; return the last id if more may follow."""
    part = f"{news}:{after or ''}"
    written = select(Reminder.id).where(Reminder.subject_id == subject_id, Reminder.rule == part)
    if db.session.scalar(written):
        return None
    if after:
        people = people.where(Person.id > after)
    batch = db.session.scalars(people.order_by(Person.id).limit(AT_ONCE)).all()
    db.session.add(Reminder(subject_id=subject_id, rule=part, sent_at=now))
    mail.queue(*write(batch))
    return batch[-1].id if len(batch) == AT_ONCE else None
