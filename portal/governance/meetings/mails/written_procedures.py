"""Letters about what a body resolves in writing."""

from collections.abc import Collection, Iterable, Sequence
from datetime import datetime
from uuid import UUID

from portal.core.wording import N_, Bilingual, Sentence
from portal.governance.letters import would_replace
from portal.governance.meetings.mails.meetings import WHY
from portal.models import Person, ResolutionOutcome, WrittenProcedure
from portal.platform import invitees, mail
from portal.platform.mail import Letter


def proposal_letters(
    procedure: WrittenProcedure, people: Iterable[Person], *, out: Collection[UUID], now: datetime
) -> Sequence[Letter]:
    """Ask everybody with a vote for their answer.

    Those who are `out` stepped out of the resolution that it would replace, and do not read it.
    """
    subject = N_("Answer by %(until)s: %(title)s")
    text = N_("%(body)s resolves this in writing: “%(title)s”. Read the proposal and answer by"
              " %(until)s. You can change your answer until the answers are counted, which can be"
              " earlier if all have answered.")  # fmt: skip
    return [
        letter
        for person in people
        for letter in letters(
            procedure, [person], subject, texts=(text,),
            more=would_replace(procedure.replaces, reads=person.id not in out), now=now,
        )
    ]  # fmt: skip


def readmission_letters(
    procedure: WrittenProcedure, people: Iterable[Person], *, now: datetime
) -> Sequence[Letter]:
    """Ask for the answer of somebody who had stepped out."""
    subject = N_("Answer by %(until)s: %(title)s")
    text = N_("You had stepped out of “%(title)s”, and are let back in. Answer by %(until)s, also"
              " if you had answered before.")  # fmt: skip
    return letters(procedure, people, subject, texts=(text,), now=now)


def result_letters(
    procedure: WrittenProcedure, people: Iterable[Person], *, now: datetime
) -> Sequence[Letter]:
    """Tell people what came of the answers."""
    resolution = procedure.resolution
    subject = N_("Too few answered: %(title)s")
    text = N_("Too few in %(body)s answered “%(title)s”, so nothing is resolved. It can be proposed"
              " again, or decided at a meeting.")  # fmt: skip
    if resolution and resolution.outcome is ResolutionOutcome.ADOPTED:
        subject = N_("Adopted: %(title)s")
        text = N_("%(body)s has adopted “%(title)s” in writing, as resolution %(number)s.")
    elif resolution:
        subject = N_("Not adopted: %(title)s")
        text = N_("%(body)s has not adopted “%(title)s” in writing.")
    return letters(procedure, people, subject, texts=(text,), now=now)


def cancellation_letters(
    procedure: WrittenProcedure, people: Iterable[Person], *, now: datetime
) -> Sequence[Letter]:
    """Tell people that a proposal is taken back."""
    subject = N_("Taken back: %(title)s")
    text = N_("The written proposal “%(title)s” to %(body)s has been taken back.")
    why = (N_("Why: %(reason)s"),) if procedure.cancel_reason else ()
    return letters(procedure, people, subject, texts=(text, *why), now=now)


def letters(
    procedure: WrittenProcedure,
    people: Iterable[Person],
    subject: str,
    *,
    texts: Sequence[str],
    more: Sequence[Sentence] = (),
    now: datetime,
) -> Sequence[Letter]:
    """Put letters about a proposal together."""
    values = {
        "body": Bilingual.of(procedure.body, "name"),
        "title": procedure.title,
        "until": procedure.closes_at,
        "reason": procedure.cancel_reason,
        "number": procedure.resolution.number if procedure.resolution else "",
    }
    page, label = f"/boards/written/{procedure.id}", Sentence(N_("Open the proposal"))
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(subject, values),
            paragraphs=(*(Sentence(text, values) for text in texts), *more),
            **invitees.lead_to(person, page, label, now=now),
            why=Sentence(WHY, values),
        )
        for person in people
    ]
