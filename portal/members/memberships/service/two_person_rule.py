"""The two-person rule, which only administrators change."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

from portal.core.errors import NotAllowed
from portal.extensions import db
from portal.members.memberships import policy
from portal.members.memberships.audit_actions import AgreementAction
from portal.members.memberships.queries import two_person_rule
from portal.models import Actor, Cluster, JoiningTerms
from portal.platform import audit, cluster
from portal.platform.audit import About


@dataclass(frozen=True, kw_only=True)
class ByTwo:
    """What two decide: exclusions, every application, or those for some kinds, by their codes."""

    exclusions: bool
    applications: bool
    kinds: Collection[str]


def change(row: Cluster, rule: ByTwo, *, actor: Actor, now: datetime) -> None:
    """Say what two have to agree on from now on."""
    if not policy.changes_two_person_rule(actor, row):
        raise NotAllowed
    joining, membership = two_person_rule.stored_terms()
    if joining is None:
        joining = JoiningTerms(created_at=now)
    joining.two_approve, membership.two_exclude = rule.applications, rule.exclusions
    db.session.add_all([joining, membership])
    for tier in two_person_rule.tiers():
        tier.two_approve = tier.code in rule.kinds
    cluster.forget()
    details = {
        "exclusions": rule.exclusions,
        "applications": rule.applications,
        "kinds": sorted(rule.kinds),
    }
    about = About(details=details)
    audit.record(AgreementAction.CHANGED, row, actor=actor, now=now, about=about)
