"""Letters about organisations, invitations and requests to join."""

from collections.abc import Iterable, Sequence

from portal.core.wording import N_, Sentence
from portal.members.accounts.mails.accounts import ACCOUNT
from portal.models import Affiliation, Invitation, JoinRequest, Organisation, Person
from portal.platform import mail
from portal.platform.mail import Letter

TASKS = Sentence(N_("You get this e-mail because you look after this."))
REPLACES = Sentence(N_("We sent it before. Only the link in this e-mail works."))


def organisation_added(person: Person, organisation: Organisation) -> Letter:
    """Tell somebody that staff registered an organisation on their behalf."""
    return Letter(
        **mail.to(person),
        subject=Sentence(N_("%(organisation)s is registered"), organisation_value(organisation)),
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), {"name": person.name}),
            Sentence(N_("We registered %(organisation)s for you, as you asked, and made you its"
                        " administrator. If you have no password yet, ask for one with the button"
                        " below."), organisation_value(organisation)),
        ),
        button=(Sentence(N_("Choose a password")), mail.link("/forgotten")),
        why=Sentence(N_("You get this e-mail because you asked us to register your organisation.")),
    )  # fmt: skip


def organisation_confirmed(
    organisation: Organisation, administrators: Iterable[Person]
) -> list[Letter]:
    """Tell an organisation's administrators that staff confirmed it."""
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(N_("%(organisation)s is confirmed"), organisation_value(organisation)),
            paragraphs=(
                Sentence(N_("Hello %(name)s,"), {"name": person.name}),
                Sentence(N_("We have confirmed %(organisation)s. Everything here is open to it"
                            " now."), organisation_value(organisation)),
            ),
            button=(Sentence(N_("Open its page")), page_of(organisation)),
            why=ACCOUNT,
        )
        for person in administrators
    ]  # fmt: skip


def invitation(row: Invitation, token: str, *, again: bool = False) -> Letter:
    """Invite somebody to an organisation; of one that nobody confirmed, in our own words alone."""
    confirmed = row.organisation.confirmed_at is not None
    subject, paragraphs = (
        invitation_from_member(row) if confirmed else invitation_from_unconfirmed(row)
    )
    return Letter(
        address=row.email,
        language=row.language,
        subject=subject,
        paragraphs=(
            *paragraphs,
            Sentence(N_("The invitation is for this address alone, and good for two weeks.")),
            *([REPLACES] if again else []),
        ),
        button=(Sentence(N_("See the invitation")), mail.link(f"/invitations/{token}")),
        secret=True,
        why=Sentence(N_("You get this e-mail because somebody who knows you gave us your address"
                        " for this invitation. We do not use it for anything else.")),
    )  # fmt: skip


def invitation_from_member(row: Invitation) -> tuple[Sentence, Sequence[Sentence]]:
    """Say who invites to which organisation, and what they write."""
    words = organisation_value(row.organisation) | {"who": row.invited_by.name, "role": row.role}
    invites = N_("%(who)s invites you to work here for %(organisation)s. Your role: %(role)s.")
    message = (Sentence(N_("They write: “%(message)s”"), {"message": row.message}),)
    subject = Sentence(N_("You are invited to join %(organisation)s"), words)
    return subject, (Sentence(invites, words), *(message if row.message else ()))


def invitation_from_unconfirmed(row: Invitation) -> tuple[Sentence, Sequence[Sentence]]:
    """Say who invites by nothing but their proven address: names could be advertisements."""
    words = {"address": row.invited_by.email, "role": row.role}
    invites = N_(
        "%(address)s invites you to work here for their organisation. Your role: %(role)s."
    )
    unknown = N_("We have not looked at the organisation yet. Accept only if you know the address.")
    subject = Sentence(N_("You are invited to join an organisation"))
    return subject, (Sentence(invites, words), Sentence(unknown))


def asked_to_join(request: JoinRequest, readers: Iterable[Person]) -> list[Letter]:
    """Tell whoever may answer that somebody asks to join their organisation."""
    words = organisation_value(request.organisation) | {"who": request.person.name}
    return [
        Letter(
            **mail.to(person),
            subject=Sentence(N_("%(who)s asks to join %(organisation)s"), words),
            paragraphs=(
                Sentence(N_("%(who)s asks to belong to %(organisation)s here."), words),
                Sentence(N_("Let them join if you know them; decline if you do not.")),
            ),
            button=(Sentence(N_("Answer")), people_of(request.organisation)),
            why=TASKS,
        )
        for person in readers
    ]


def join_answered(request: JoinRequest, *, accepted: bool) -> Letter:
    """Tell somebody what became of their request to join."""
    words = organisation_value(request.organisation)
    good = Sentence(N_("You belong to %(organisation)s now"), words)
    bad = Sentence(N_("%(organisation)s did not let you join"), words)
    then = Sentence(N_("You can work for it from your desk."))
    otherwise = Sentence(N_("If you think this is a mistake, talk to its administrator."))
    return Letter(
        **mail.to(request.person),
        subject=good if accepted else bad,
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), {"name": request.person.name}),
            then if accepted else otherwise,
        ),
        button=(Sentence(N_("Open your desk")), mail.link("/desk")),
        why=Sentence(N_("You get this e-mail because you asked to join an organisation.")),
    )


def role_changed(row: Affiliation, person: Person) -> Letter:
    """Tell somebody that they have another role in their organisation."""
    words = organisation_value(row.organisation) | {"role": row.role}
    subject = Sentence(N_("Your role for %(organisation)s has changed"), words)
    news = Sentence(N_("Your role for %(organisation)s from now on: %(role)s."), words)
    return about_role(person, subject, news, why=ACCOUNT)


def role_ended(organisation: Organisation, person: Person) -> Letter:
    """Tell somebody that they do not belong to an organisation any more."""
    words = organisation_value(organisation)
    subject = Sentence(N_("Your role for %(organisation)s has ended"), words)
    news = Sentence(N_("You do not belong to %(organisation)s here any more."), words)
    why = Sentence(N_("You get this e-mail because you belonged to this organisation."))
    return about_role(person, subject, news, why=why)


def about_role(person: Person, subject: Sentence, news: Sentence, *, why: Sentence) -> Letter:
    """Put a letter together about what another did to somebody's role."""
    return Letter(
        **mail.to(person),
        subject=subject,
        paragraphs=(
            Sentence(N_("Hello %(name)s,"), {"name": person.name}),
            news,
            Sentence(N_("If you think this is a mistake, talk to its administrator.")),
        ),
        button=(Sentence(N_("Open your desk")), mail.link("/desk")),
        why=why,
    )


def organisation_value(organisation: Organisation) -> dict[str, object]:
    """Return the placeholder value that names an organisation."""
    return {"organisation": organisation.display_name}


def page_of(organisation: Organisation) -> str:
    """Return where an organisation's people find it."""
    return mail.link(f"/organisations/{organisation.slug}")


def people_of(organisation: Organisation) -> str:
    """Return where an organisation's people are managed."""
    return mail.link(f"/organisations/{organisation.slug}/people")
