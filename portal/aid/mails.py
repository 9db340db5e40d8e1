"""Letters about aid."""

from collections.abc import Iterable, Mapping, Sequence
from datetime import date

from portal.aid.queries.ledger import organisation_of
from portal.aid.wording import stored_text
from portal.core.wording import N_, Bilingual, Money, Sentence
from portal.models import AidEntry, Organisation, Person
from portal.platform import mail
from portal.platform.mail import Letter

SUBJECT = N_("Aid to %(company)s")
WHY = N_("You get this because you may sign for %(company)s.")
GRANTED = (
    N_("%(company)s was given aid worth %(sum)s. It is for: %(purpose)s"),
    N_("The legal basis is %(basis)s. It counts when you are offered more aid, by us or by others,"
       " so tell them of it when they ask."),
)  # fmt: skip
TAKEN_BACK = N_("%(sum)s of the aid to %(company)s for “%(purpose)s” was taken back: %(reason)s")
LEFT = N_("%(left)s of it is left. Report that sum when asked what aid you have received.")
NOTHING_LEFT = N_(
    "Nothing of it is left, so you need not tell of it when somebody asks what aid you had."
)
ONE_GRANT = N_("This is about one grant. Any other, also for the same purpose, stays as it is.")
SHRUNK = N_(
    "Grants that stand there already, and of which less is left now: %(corrections)s. Correct the"
    " sum there."
)
DECLARE_SUBJECT = N_("Please declare aid to %(company)s from others")
PLEASE_DECLARE = (
    N_("Before we can give %(company)s aid, we have to know what small aid it had from others."),
    N_("Check the list, add what is missing, and declare that it is complete. Do so also if you"
       " had none."),
)  # fmt: skip
IN_THE_TEAM = N_("You get this because you work on programmes.")


def grant_letters(entry: AidEntry, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell a company that it was given aid, how much, and on which legal basis."""
    values = {"sum": Money(entry.cents, "EUR"), "basis": Bilingual.of(entry.scheme, "basis")}
    return to_company(entry, GRANTED, values, people=people)


def taken_back(
    entry: AidEntry, back: AidEntry, left: int, *, people: Iterable[Person]
) -> Sequence[Letter]:
    """Tell a company how much of a grant was taken back and why, and how much is left."""
    values = {
        "sum": Money(-back.cents, "EUR"),
        "left": Money(left, "EUR"),
        "reason": stored_text(back, "reason"),
    }
    texts = (TAKEN_BACK, LEFT if left else NOTHING_LEFT, ONE_GRANT)
    return to_company(entry, texts, values, people=people)


def to_company(
    entry: AidEntry, texts: Iterable[str], more: Mapping[str, object], *, people: Iterable[Person]
) -> Sequence[Letter]:
    """Write to the people of a company about a grant."""
    organisation = organisation_of(entry)
    values = {
        "company": organisation.display_name,
        "purpose": stored_text(entry, "purpose"),
        **more,
    }
    button = N_("Read the notice"), f"/aid/organisations/{organisation.slug}"
    return write_letters(people, SUBJECT, texts, values=values, button=button, why=WHY)


def asked_to_declare(organisation: Organisation, people: Iterable[Person]) -> Sequence[Letter]:
    """Ask a company to declare what aid it had from others."""
    values = {"company": organisation.display_name}
    button = N_("Declare aid from others"), f"/aid/organisations/{organisation.slug}/declaration"
    return write_letters(
        people, DECLARE_SUBJECT, PLEASE_DECLARE, values=values, button=button, why=WHY
    )


def has_declared(organisation: Organisation, people: Iterable[Person]) -> Sequence[Letter]:
    """Tell staff that a company made the declaration that it was asked for."""
    values = {"company": organisation.display_name}
    subject = N_("%(company)s has declared its aid from others")
    texts = [N_("Its account shows how much more it may get.")]
    button = N_("Open the account"), f"/aid/organisations/{organisation.slug}"
    return write_letters(people, subject, texts, values=values, button=button, why=IN_THE_TEAM)


def to_register(
    people: Iterable[Person], number: int, due_on: date, *, corrections: int
) -> Sequence[Letter]:
    """Tell the programme team of grants to enter in the public register soon, or to correct."""
    values: dict[str, object] = {"number": number, "day": due_on, "corrections": corrections}
    subject = N_("Grants to enter or correct in the public register: %(number)s")
    texts = [N_("The earliest deadline is %(day)s."), *([SHRUNK] if corrections else [])]
    button = N_("See them"), "/aid/"
    return write_letters(people, subject, texts, values=values, button=button, why=IN_THE_TEAM)


def write_letters(
    people: Iterable[Person],
    subject: str,
    texts: Iterable[str],
    *,
    values: Mapping[str, object],
    button: tuple[str, str],
    why: str,
) -> Sequence[Letter]:
    """Write the same letter to each person; `button` is a label and a path."""
    label, path = button
    paragraphs = tuple(Sentence(text, values) for text in texts)
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(subject, values),
            paragraphs=paragraphs,
            button=(Sentence(label), mail.link(path)),
            why=Sentence(why, values),
        )
        for person in people
    ]
