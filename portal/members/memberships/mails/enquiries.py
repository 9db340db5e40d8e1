"""Letters about enquiries."""

from collections.abc import Iterable

from portal.core.wording import N_, Sentence
from portal.members.organisations.mails.organisations import TASKS
from portal.models import MembershipEnquiry, Person
from portal.platform import mail
from portal.platform.mail import Letter


def enquiry_received(row: MembershipEnquiry) -> Letter:
    """Thank somebody for asking about membership."""
    words = {"organisation": row.organisation_name}
    return Letter(
        address=row.email,
        language=row.language,
        name=row.name,
        subject=Sentence(N_("We have your message")),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), {"name": row.name}),
            Sentence(N_("Thank you for asking about membership for %(organisation)s. One of us"
                        " reads your message and answers you within a few working days."), words),
        ),
        button=(Sentence(N_("See our members")), mail.link("/members")),
        why=Sentence(N_("You get this e-mail because this address was given on our page for new"
                        " members.")),
    )  # fmt: skip


def enquiry_to_staff(row: MembershipEnquiry, readers: Iterable[Person]) -> list[Letter]:
    """Tell staff that somebody would like to join."""
    words = {"organisation": row.organisation_name, "who": row.name}
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(N_("%(organisation)s would like to join"), words),
            paragraphs=(Sentence(N_("%(who)s of %(organisation)s asks about membership."), words),),
            button=(Sentence(N_("Read the enquiry")), mail.link(f"/admin/enquiries/{row.id}")),
            why=TASKS,
        )
        for person in readers
    ]
