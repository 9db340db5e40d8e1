"""Who may bring lists in."""

from portal.core.wording import N_, Sentence
from portal.members.accounts import policy
from portal.members.imports.plan.row_plan import Plan
from portal.models import PORTAL, Actor, MemberImport

OWN = Sentence(
    N_("Nobody imports a role for themselves, or the number or membership of an organisation of"
       " their own. A colleague has to import this row.")
)  # fmt: skip


def imports(actor: Actor, _row: MemberImport) -> bool:
    """Staff who look after membership."""
    return policy.membership_staff(actor)


def carries_on(actor: Actor, row: MemberImport) -> bool:
    """The portal itself, when its worker has come to the end of what it was told to do."""
    return actor is PORTAL or imports(actor, row)


def is_own_matter(plan: Plan, *, actor: Actor) -> bool:
    """Tell whether a row does for somebody's own good what no page lets them do."""
    id = plan.company.id if plan.company else None
    own_role = any(each.role and each.record.id == actor.id for each in plan.people)
    if own_role and not actor.administers(id):
        return True
    changes_invoices = plan.invoices and not actor.represents(id)
    decides = plan.number or plan.periods or plan.ends_on or changes_invoices
    return bool(decides) and actor.belongs_to(id)
