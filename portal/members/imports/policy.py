"""Who may bring lists in."""

from portal.members.accounts import policy
from portal.models import PORTAL, Actor, MemberImport


def manages_import(actor: Actor, _row: MemberImport) -> bool:
    """Staff who look after membership."""
    return policy.membership_staff(actor)


def continues_import(actor: Actor, row: MemberImport) -> bool:
    """The portal itself, when its worker has come to the end of what it was told to do."""
    return actor is PORTAL or manages_import(actor, row)
