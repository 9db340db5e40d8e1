"""For how long the cluster keeps notes about companies, their figures and their aid."""

from datetime import datetime

from portal.core.errors import NotAllowed
from portal.core.wording import N_, Sentence
from portal.members.privacy import policy
from portal.members.privacy.audit_actions import PrivacyAction
from portal.models import Actor, Cluster
from portal.platform import audit, cluster
from portal.platform.audit import AuditContext
from portal.platform.language import in_both
from portal.platform.versions import require_version

PERIODS = N_(
    "Notes for %(note_years)s years, figures for %(figure_years)s years, aid for %(ledger_years)s"
    " years."
)


def change_periods(
    row: Cluster,
    *,
    notes: int,
    figures: int,
    aid: int,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Keep notes, figures and aid for so many years. Nothing is cleared by that."""
    if not policy.sets_periods(actor, row):
        raise NotAllowed
    years = {"note_years": notes, "figure_years": figures, "ledger_years": aid}
    before = {name: getattr(row, name) for name in years}
    if years == before:
        return
    require_version(row, version, theirs=before)
    row.note_years, row.figure_years, row.ledger_years = notes, figures, aid
    in_words = audit.in_both("part", in_both(Sentence(PERIODS, years)))
    about = AuditContext(details=years | in_words, internal=True)
    audit.record(PrivacyAction.PERIODS_CHANGED, row, actor=actor, now=now, about=about)
    cluster.forget_profile()
