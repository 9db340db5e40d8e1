"""Messages for whoever gives the first of two approvals."""

from flask_babel import gettext as _

from portal.models import Person


def first_approval_message(before: Person | None) -> str:
    """Say that an approval is saved as the first, and whose it replaces, if anybody’s."""
    if before is None:
        return str(_("Your word is kept. Somebody else has to agree too."))
    message = _(
        "%(name)s may not decide about this any more, so what they said does not count. Your word"
        " is kept as the first; somebody else has to agree too.",
        name=before.name,
    )
    return str(message)


def recheck_message(before: Person | None) -> str:
    """Say that an identity check no longer counts and must be repeated."""
    message = _(
        "%(name)s may not check this any more, so their check does not count. Make sure yourself"
        " who is asking; somebody else then agrees.",
        name=before.name if before else "",
    )
    return str(message)
