"""Giving somebody a task by their address, whether or not they have an account."""

from dataclasses import dataclass
from datetime import datetime
from typing import TypedDict

from sqlalchemy import select

from portal.core.errors import Mistake
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import EmailAddress, Person, PersonState
from portal.platform import mail
from portal.platform.first_links import first_link

NAMELESS = Sentence(N_("We do not know this address. Write the name, too."))
BLOCKED = Sentence(N_("This person’s account is blocked or closed."))


@dataclass(frozen=True, kw_only=True)
class InvitedPerson:
    """Whom to ask: somebody whom we know by the address, or a newcomer with a name."""

    email: str
    name: str = ""
    language: str = "en"


def find_or_make(invited: InvitedPerson, *, now: datetime) -> Person:
    """Return whose address it is; a newcomer gets an account without a password."""
    owner = select(Person).join(EmailAddress).where(EmailAddress.address == invited.email)
    locked = owner.with_for_update(read=True, key_share=True, of=Person)  # waits for an erasure
    person = db.session.scalar(locked.execution_options(populate_existing=True))
    if person is not None:
        if person.state is not PersonState.ACTIVE:
            raise Mistake("email", BLOCKED)
        return person
    if not invited.name:
        raise Mistake("name", NAMELESS)
    person = Person(
        name=invited.name, email=invited.email, language=invited.language, created_at=now
    )
    db.session.add(person)
    db.session.flush()
    return person


def link_for(person: Person, page: str, *, now: datetime) -> str:
    """Return the way to a page of ours: for a newcomer, past choosing a password."""
    if person.is_unclaimed:
        return first_link(person, after=page, now=now)
    return mail.link(page)


class LetterButton(TypedDict):
    """A letter's button, and whether whoever reads the letter could sign in by it."""

    button: mail.Link | None
    secret: bool


def lead_to(person: Person, page: str, label: Sentence, *, now: datetime) -> LetterButton:
    """Return the part of a letter that leads to a page of ours, also a newcomer."""
    link = link_for(person, page, now=now)
    return {"button": (label, link), "secret": link != mail.link(page)}


def lead_without_inviting(
    person: Person, page: str, label: Sentence, *, now: datetime
) -> LetterButton:
    """Lead to a page as `lead_to` does, but leave who was imported waiting for an invitation."""
    invited_at = person.invited_at
    button = lead_to(person, page, label, now=now)
    person.invited_at = invited_at
    return button
