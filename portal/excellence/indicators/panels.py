"""What indicators show on pages of others."""

from collections.abc import Callable
from uuid import UUID

from portal.core.errors import Missing
from portal.core.hooks import hook_into
from portal.core.wording import N_
from portal.excellence.indicators import policy
from portal.excellence.indicators.queries import records
from portal.models import Actor, EvidenceDocument, Indicator
from portal.web import files, panels
from portal.web.panels import AdminEntry, Panel

ENTRY = AdminEntry(
    label=N_("Indicators of the label"),
    about=N_("What the cluster can show from its own records, and what is missing."),
    endpoint="label.index",
    rank=7,
    may=policy.membership_staff,
)
#: What assessments add to the page of an indicator.
OF_INDICATOR: list[Callable[[Indicator], Panel | None]] = []


def init_app() -> None:
    """Put indicators where others show them."""
    files.OWNERS[EvidenceDocument.__tablename__] = may_see_document
    hook_into(panels.ADMINISTRATION, ENTRY)


def may_see_document(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor may read a document that proves an indicator."""
    try:
        return actor is not None and bool(records.document(id, actor=actor))
    except Missing:
        return False
