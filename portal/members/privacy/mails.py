"""The letters about people's own data."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime

from portal.core.wording import N_, Sentence
from portal.models import (
    Person,
    PersonalExport,
    PersonState,
    PrivacyKind,
    PrivacyRequest,
    PrivacyState,
)
from portal.platform import mail
from portal.platform.invitees import LetterButton, lead_without_inviting
from portal.platform.mail import Letter
from portal.platform.personal_data import DataCategory

OWN = "/account/privacy"
WHY = Sentence(N_("You get this because you asked something about your own data."))
WHY_STRUCK = Sentence(N_("You get this because we wrote to you about this request."))
CLOSING = {
    "done": Sentence(N_("We have done what you asked.")),
    "refused": Sentence(N_("We cannot do what you asked.")),
    "withdrawn": Sentence(N_("We wrote this request down by mistake, and have taken it back.")),
}
#: What somebody asked for, as it is told to them; to staff the kinds tell it of a third person.
REQUEST_TEXTS = {
    PrivacyKind.ACCESS: Sentence(N_("You asked to see what we hold about you.")),
    PrivacyKind.RECTIFY: Sentence(N_("You asked us to correct what we hold about you.")),
    PrivacyKind.ERASE: Sentence(N_("You asked us to erase your data and close your account.")),
    PrivacyKind.OBJECT: Sentence(N_("You object to a way in which we use your data.")),
}
COMPLAIN = Sentence(
    N_("If you do not agree, answer this letter. You can also complain to the Norwegian Data"
       " Protection Authority, www.datatilsynet.no.")
)  # fmt: skip


def copy_ready(person: Person, copy: PersonalExport, *, now: datetime) -> Letter:
    """Say that a copy can be fetched."""
    return Letter(
        **mail.to(person),
        subject=Sentence(N_("The copy of your data is ready")),
        paragraphs=(
            Sentence(
                N_("You can fetch it until %(moment)s. After that it is deleted."),
                {"moment": copy.expires_at},
            ),
        ),
        **lead_to_own_page(person, Sentence(N_("Fetch the copy")), now=now),
        why=Sentence(N_("You get this because you asked for a copy of your data.")),
    )


def lead_to_request(request: PrivacyRequest, *, now: datetime) -> LetterButton:
    """Return the button to a request."""
    return lead_to_own_page(request.person, Sentence(N_("See your request")), now=now)


def lead_to_own_page(person: Person, label: Sentence, *, now: datetime) -> LetterButton:
    """Return a button to somebody's data; none for who is blocked, since it would open nothing."""
    if person.state is PersonState.BLOCKED:
        return {"button": None, "secret": False}
    return lead_without_inviting(person, OWN, label, now=now)


def request_received(request: PrivacyRequest, *, now: datetime) -> Letter:
    """Say that a request came, and by when there will be an answer."""
    words = {"moment": request.due_at}
    return Letter(
        **mail.to(request.person),
        subject=Sentence(N_("We have received your request")),
        paragraphs=(
            REQUEST_TEXTS[request.kind],
            Sentence(N_("We answer before %(moment)s."), words),
            Sentence(N_("If it was not you who asked, answer this letter at once.")),
        ),
        **lead_to_request(request, now=now),
        why=WHY,
    )


def request_extended(request: PrivacyRequest, *, now: datetime) -> Letter:
    """Say that the answer takes longer, and why."""
    words = {"moment": request.due_at, "reason": request.extension}
    return Letter(
        **mail.to(request.person),
        subject=Sentence(N_("Your request takes longer than we thought")),
        paragraphs=(
            Sentence(N_("We answer before %(moment)s."), words),
            Sentence(N_("The reason: %(reason)s"), words),
            COMPLAIN,
        ),
        **lead_to_request(request, now=now),
        why=WHY,
    )


def quote_answer(answer: str) -> tuple[Sentence, ...]:
    """Return the paragraph with what staff wrote, if they wrote anything."""
    return (Sentence(N_("%(answer)s"), {"answer": answer}),) if answer else ()


def request_answered(request: PrivacyRequest, *, now: datetime) -> Letter:
    """Say what became of a request."""
    return Letter(
        **mail.to(request.person),
        subject=Sentence(N_("The answer to your request")),
        paragraphs=(CLOSING[request.state.value], *quote_answer(request.answer), COMPLAIN),
        **lead_to_request(request, now=now),
        why=WHY_STRUCK if request.state is PrivacyState.WITHDRAWN else WHY,
    )


def farewell(person: Person, answer: str = "", kept: Sequence[DataCategory] = ()) -> Letter:
    """Say that everything is erased: the last letter, made before the address is gone."""
    return Letter(
        address=person.email,
        language=person.language,
        person_id=person.id,
        farewell=True,
        subject=Sentence(N_("Your data is erased")),
        paragraphs=(
            Sentence(N_("Your account is closed, and your name and addresses are gone from it.")),
            Sentence(
                N_("What the law or our statutes have us keep of a former member stays, without the"
                   " name where that is possible.")
            ),
            *map(describe_kept, kept),
            *quote_answer(answer),
            COMPLAIN,
        ),
        why=Sentence(N_("You get this because you asked us to erase your data. It is the last.")),
        secret=True,
    )  # fmt: skip


def describe_kept(category: DataCategory) -> Sentence:
    """Name a kind of data that stays after an erasure, and say why."""
    words = {"what": Sentence(category.label), "why": Sentence(category.reason)}
    return Sentence(N_("%(what)s. %(how)s. %(why)s"), {**words, "how": category.on_erasure})


def inactivity_farewell(person: Person) -> Letter:
    """Say the same to somebody who asked for nothing, and did not answer."""
    why = N_("You get this because you were not here for more than two years. It is the last.")
    return replace(farewell(person), why=Sentence(why))


def inactivity_warning(person: Person, days: int) -> Letter:
    """Ask somebody who was not here for long whether the account is still needed."""
    return Letter(
        **mail.to(person),
        subject=Sentence(N_("Do you still need your account?")),
        paragraphs=(
            Sentence(N_("You have not been here for two years, and belong to no organisation.")),
            Sentence(
                N_("Sign in once within %(days)s days to keep the account. Otherwise we delete"
                   " your name and addresses."),
                {"days": days},
            ),
        ),
        button=(Sentence(N_("Sign in")), mail.link("/sign-in")),
        why=Sentence(N_("You get this e-mail because you have an account here.")),
    )  # fmt: skip
