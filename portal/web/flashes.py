"""Messages after a deed that several rooms share."""

from collections.abc import Sequence
from uuid import UUID

from flask import flash
from flask_babel import gettext as _

from portal.core.wording import list_names
from portal.models import Organisation, Person
from portal.platform.language import translate_sentence
from portal.platform.mail import is_unreachable, names_not_reached
from portal.platform.organisations import people_who_bind
from portal.web.access import request_time


def flash_written_to(organisation_id: UUID, text: str) -> None:
    """Say that an organisation is told, or that nobody there gets such letters."""
    flash_read_by(people_who_bind(organisation_id, now=request_time()), text)


def flash_read_by(readers: Sequence[Person | str], text: str) -> bool:
    """Say that a company is told if its letter reaches one of these; return whether it does."""
    addresses = (each if isinstance(each, str) else each.email for each in readers)
    if not all(map(is_unreachable, addresses)):
        flash(text, "good")
        return True
    flash(_("Saved. Our letters reach nobody at the company, so tell it yourself."), "warning")
    return False


def flash_people_notified(addresses: Sequence[str], text: str) -> None:
    """Say that the owners of some addresses are told, or name those who get no letter."""
    unreached = names_not_reached(addresses)
    flash(_("Saved.") if unreached else text, "good")
    warn_of_unreached(unreached)


def warn_of_unreached(names: Sequence[str]) -> None:
    """Name those who get no letter although the others do."""
    if names:
        listed = translate_sentence(list_names(names))
        text = _("Our letters to %(names)s come back, so tell them yourself.", names=listed)
        flash(text, "warning")


def warn_if_unconfirmed(organisation: Organisation | None) -> None:
    """Say so if staff have not checked the organisation that somebody named."""
    if organisation and organisation.confirmed_at is None:
        text = _(
            "%(name)s is not confirmed yet. Anybody can register an organisation here, so check"
            " who administers it.",
            name=organisation.display_name,
        )
        flash(text, "warning")


def former_first_message(name: str) -> str:
    """Say that an approval replaces that of somebody who may not give it any more."""
    message = _(
        "%(name)s may not decide about this any more, so what they said does not count. Your word"
        " is kept as the first; somebody else has to agree too.",
        name=name,
    )
    return str(message)
