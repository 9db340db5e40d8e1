"""What must be true of a list before it is written."""

from datetime import datetime

from portal.core.wording import N_, Sentence
from portal.members.imports.plan.row_plan import RowPlan
from portal.members.organisations.service.organisations import NAMES
from portal.models import Actor, ImportVerdict, MemberImport

NOTHING = Sentence(N_("There is nothing to write: every row is unchanged or cannot be imported."))
OWN = Sentence(
    N_("Nobody imports a role for themselves, or the name, number or membership of an organisation"
       " of their own. A colleague has to import this row.")
)  # fmt: skip


def rows_to_write(row: MemberImport) -> int:
    """Return how many rows would be written."""
    return sum(
        row.tallies.get(each.value, 0) for each in (ImportVerdict.NEW, ImportVerdict.CHANGED)
    )


def cannot_write(row: MemberImport, *, now: datetime) -> Sentence | None:
    """Say that confirming a list would do nothing."""
    return None if rows_to_write(row) else NOTHING


def is_own_matter(plan: RowPlan, *, actor: Actor) -> bool:
    """Tell whether a row does for somebody's own good what no page lets them do."""
    id = plan.company.id if plan.company else None
    own_role = any(each.role and each.record.id == actor.id for each in plan.people)
    if own_role and not actor.administers(id):
        return True
    changes_invoices = plan.invoices and not actor.represents(id)
    is_confirmed = plan.company and not plan.company.unconfirmed_name
    renames = is_confirmed and plan.facts.keys() & NAMES
    decides = renames or plan.number or plan.periods or plan.ends_on or changes_invoices
    return bool(decides) and actor.is_own(id)
