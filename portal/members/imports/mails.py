"""Letters about lists."""

from collections.abc import Iterable

from portal.core.wording import N_, Sentence
from portal.models import MemberImport, Organisation, Person
from portal.platform import mail
from portal.platform.mail import Letter

TASK = Sentence(N_("You get this e-mail because you look after membership."))


def to_confirm(row: MemberImport, first: str, readers: Iterable[Person]) -> list[Letter]:
    """Ask colleagues for the second confirmation of a list."""
    values = {"who": first, "list": row.name}
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(N_("A list of members waits for a second word")),
            paragraphs=(
                Sentence(N_("%(who)s has confirmed the list “%(list)s”. It makes members of a kind"
                            " that two have to approve: look at what it would do, and confirm it"
                            " as the second, or throw it away."), values),
            ),
            button=(Sentence(N_("Open the list")), mail.link(f"/admin/imports/{row.id}")),
            why=TASK,
        )
        for person in readers
    ]  # fmt: skip


def choose_password(person: Person, organisation: Organisation, token: str) -> Letter:
    """Invite somebody whom staff added to choose a password, and tell what for."""
    values = {"organisation": organisation.display_name, "name": person.name}
    return Letter(
        **mail.to(person),
        subject=Sentence(N_("Choose a password to work here for %(organisation)s"), values),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), values),
            Sentence(N_("This is the portal where we and our members work together: news, events,"
                        " programmes and boards. %(organisation)s is there already, and you belong"
                        " to it. All that you need is a password."), values),
            Sentence(N_("The button works once, and for two weeks. After that, ask for a new one on"
                        " the page where you sign in.")),
        ),
        button=(Sentence(N_("Choose a password")), mail.link(f"/reset/{token}")),
        secret=True,
        why=Sentence(N_("You get this e-mail because our list of members says that you belong to"
                        " %(organisation)s."), values),
    )  # fmt: skip
