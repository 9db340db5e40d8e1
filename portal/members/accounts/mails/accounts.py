"""Letters about signing up and passwords."""

from urllib.parse import urlencode

from portal.core.wording import N_, Sentence
from portal.models import Person
from portal.platform import mail
from portal.platform.mail import Letter

#: The longest `next` path that a link carries.
LONGEST_WAY = 300
ACCOUNT = Sentence(N_("You get this e-mail because you have an account here."))
NOT_YOU = Sentence(
    N_("If this was not you, you need do nothing: without this e-mail nobody can use your address.")
)
SIGNED_UP_HERE = Sentence(N_("You get this e-mail because somebody gave your address when signing"
                             " up."))  # fmt: skip


def verification(person: Person, token: str, *, after: str = "", address: str = "") -> Letter:
    """Ask somebody to show that their address is theirs, and to go on to where they wanted."""
    recipient: mail.Recipient = {**mail.to(person), "address": address or person.email}
    return Letter(
        **recipient,
        subject=Sentence(N_("Confirm your e-mail address")),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), {"name": person.name}),
            Sentence(N_("Confirm that this address is yours, and your account is ready. The button"
                        " works once, and for three days.")),
            NOT_YOU,
        ),
        button=(
            Sentence(N_("Confirm the address")),
            mail.link(f"/verify/{token}{next_parameter(after)}"),
        ),
        secret=True,
        urgent=True,
        why=SIGNED_UP_HERE,
    )  # fmt: skip


def account_exists(person: Person, after: str = "", *, address: str) -> Letter:
    """Tell somebody that their address has an account, when it is used to sign up again."""
    recipient: mail.Recipient = {**mail.to(person), "address": address}
    return Letter(
        **recipient,
        subject=Sentence(N_("You already have an account")),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), {"name": person.name}),
            Sentence(N_("Somebody just signed up with this address, and it has an account already."
                        " If it was you, sign in. If you have forgotten your password, or never"
                        " chose one, ask for a new one on the same page.")),
            NOT_YOU,
        ),
        button=(Sentence(N_("Sign in")), mail.link(f"/sign-in{next_parameter(after)}")),
        urgent=True,
        why=SIGNED_UP_HERE,
    )  # fmt: skip


def account_closed(person: Person, *, address: str) -> Letter:
    """Tell somebody who signs up again why they cannot sign in."""
    recipient: mail.Recipient = {**mail.to(person), "address": address}
    return Letter(
        **recipient,
        subject=Sentence(N_("You already have an account")),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), {"name": person.name}),
            Sentence(N_("This account is closed. Write to us if you think that is a mistake.")),
        ),
        urgent=True,
        why=SIGNED_UP_HERE,
    )


def password_reset(person: Person, token: str, after: str = "", *, address: str) -> Letter:
    """Let somebody choose a new password, by the address of theirs that they gave."""
    recipient: mail.Recipient = {**mail.to(person), "address": address}
    return Letter(
        **recipient,
        subject=Sentence(N_("Choose a new password")),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), {"name": person.name}),
            Sentence(N_("Here you can choose a new password. The button works once, and for an"
                        " hour.")),
            Sentence(N_("If you did not ask for this, you need do nothing. Your password stays as"
                        " it is.")),
        ),
        button=(
            Sentence(N_("Choose a password")),
            mail.link(f"/reset/{token}{next_parameter(after)}"),
        ),
        secret=True,
        urgent=True,
        why=ACCOUNT,
    )  # fmt: skip


def first_password(person: Person) -> Letter:
    """Tell somebody whom others added that their account has a password now."""
    return Letter(
        **mail.to(person),
        subject=Sentence(N_("Your password is set")),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), {"name": person.name}),
            Sentence(N_("Your account got its first password just now. If it was not you who chose"
                        " it, ask for a new password at once.")),
        ),
        button=(Sentence(N_("Ask for a new password")), mail.link("/forgotten")),
        why=ACCOUNT,
    )  # fmt: skip


def password_changed(person: Person) -> Letter:
    """Tell somebody that their password is another one now."""
    return Letter(
        **mail.to(person),
        subject=Sentence(N_("Your password was changed")),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), {"name": person.name}),
            Sentence(N_("Your password was changed just now, and every other browser was signed"
                        " out. If it was not you, ask for a new password at once.")),
        ),
        button=(Sentence(N_("Ask for a new password")), mail.link("/forgotten")),
        why=ACCOUNT,
    )  # fmt: skip


def next_parameter(after: str) -> str:
    """Return the `next` parameter of a link; nothing where the path is too long."""
    return f"?{urlencode({'next': after})}" if after and len(after) <= LONGEST_WAY else ""
