"""The letter to a new colleague in the office."""

from portal.core.wording import N_, Sentence
from portal.models import Person, StaffRole
from portal.platform import mail
from portal.platform.invitees import LetterButton
from portal.platform.mail import Letter

ROLE_GIVEN = Sentence(N_("You get this e-mail because an administrator gave you a role here."))


def role_given(person: Person, role: StaffRole, lead: LetterButton) -> Letter:
    """Tell somebody that they work for the cluster here, and lead them in."""
    return Letter(
        **mail.to(person),
        **lead,
        subject=Sentence(N_("You have a role in the office’s portal")),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), {"name": person.name}),
            Sentence(N_("You are now part of the office here, with this role: %(role)s. What waits"
                        " for you stands on your desk."), {"role": Sentence(role.label)}),
        ),
        why=ROLE_GIVEN,
    )  # fmt: skip
