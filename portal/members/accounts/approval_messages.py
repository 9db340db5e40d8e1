"""Messages for whoever gives the first of two approvals."""

from flask_babel import gettext as _

from portal.models import Person
from portal.web.flashes import former_first_message


def first_approval_message(before: Person | None) -> str:
    """Say that an approval is saved as the first, and whose it replaces, if anybody’s."""
    if before is None:
        return str(_("Your word is kept. Somebody else has to agree too."))
    return former_first_message(before.name)


def recheck_message(before: Person | None) -> str:
    """Say that an identity check no longer counts and must be repeated."""
    message = _(
        "%(name)s may not check this any more, so their check does not count. Make sure yourself"
        " who is asking; somebody else then agrees.",
        name=before.name if before else "",
    )
    return str(message)
