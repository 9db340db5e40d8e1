"""Letters about accounts and organisations that became one."""

from collections.abc import Iterable
from datetime import datetime

from portal.core.wording import N_, Sentence
from portal.models import Organisation, Person
from portal.platform import mail
from portal.platform.invitees import lead_without_inviting
from portal.platform.mail import Letter

WHY = Sentence(N_("You get this e-mail because you have an account here."))
BELONGED = Sentence(N_("You get this e-mail because you belonged to this organisation."))
HAD = Sentence(N_("You get this e-mail because this address had an account here."))
JOINED = N_(
    "We found a second account of yours and brought the two together. You sign in as before. Where"
    " the other account belonged to an organisation and this one did not, we asked to join in your"
    " name."
)
TO_JOIN = N_(
    "We found a second account of yours and brought the two together. Sign in with this address,"
    " and ask to join the organisations that only the other account belonged to."
)


def accounts_merged(survivor: Person, duplicate: Person, *, now: datetime) -> list[Letter]:
    """Tell the addresses of both accounts. Neither letter names the other address."""
    return [
        Letter(
            **mail.to(survivor),
            subject=Sentence(N_("Your two accounts are one now")),
            paragraphs=(
                Sentence(N_("Hello %(name)s,"), {"name": survivor.name}),
                Sentence(JOINED if survivor.verified_at else TO_JOIN),
                Sentence(N_("Any roles of the other account have ended, and have to be given"
                            " anew.")),
                Sentence(N_("To use the address of the other account too, add it under “Your"
                            " account” and confirm it.")),
            ),
            **lead_without_inviting(
                survivor, "/account", Sentence(N_("Open your account")), now=now
            ),
            why=WHY,
        ),
        Letter(
            address=duplicate.email,
            language=duplicate.language,
            name=duplicate.name,
            person_id=duplicate.id,
            subject=Sentence(N_("Your account is closed: it is a part of another now")),
            paragraphs=(
                Sentence(N_("Hello %(name)s,"), {"name": duplicate.name}),
                Sentence(N_("We hold this account and another one to be yours, and kept the other."
                            " Nobody can sign in with this one any more. If this is wrong, write"
                            " to us at once.")),
            ),
            button=(Sentence(N_("Write to us")), mail.link("/contact")),
            why=HAD,
        ),
    ]  # fmt: skip


def organisations_merged(
    survivor: Organisation, duplicate: Organisation, people: Iterable[Person], *, now: datetime
) -> list[Letter]:
    """Tell the people of the one that goes what became of it, and of their roles."""
    words = {"kept": survivor.display_name, "lost": duplicate.display_name}
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(N_("%(lost)s is a part of %(kept)s now"), words),
            paragraphs=(
                Sentence(N_("Hello %(name)s,"), {"name": person.name}),
                Sentence(N_("We have brought the two together here, and your role for %(lost)s has"
                            " ended. If you do not belong to %(kept)s yet, we have asked in your"
                            " name to join it."), words),
                Sentence(N_("If this is not right, answer this e-mail.")),
            ),
            **lead_without_inviting(person, "/desk", Sentence(N_("Open your desk")), now=now),
            why=BELONGED,
        )
        for person in people
    ]  # fmt: skip
