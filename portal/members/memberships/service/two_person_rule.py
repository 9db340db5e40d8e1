"""The two-person rule, which only administrators change."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import select

from portal.core.errors import NotAllowed
from portal.extensions import db
from portal.members.memberships import policy
from portal.members.memberships.audit_actions import AgreementAction
from portal.members.memberships.queries import two_person_rule
from portal.members.memberships.service.application_review import void_first_approval
from portal.models import (
    Actor,
    Cluster,
    JoiningState,
    JoiningTerms,
    MembershipApplication,
    TierRequest,
    TierRequestState,
)
from portal.platform import audit, cluster
from portal.platform.audit import AuditContext


@dataclass(frozen=True, kw_only=True)
class ByTwo:
    """What two decide: exclusions, every application, or those for some kinds, by their codes."""

    exclusions: bool
    applications: bool
    kinds: Collection[str]


def change_rule(row: Cluster, rule: ByTwo, *, actor: Actor, now: datetime) -> None:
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
    if not rule.applications:
        void_needless_approvals()
    cluster.forget_profile()
    details = {
        "exclusions": rule.exclusions,
        "applications": rule.applications,
        "kinds": sorted(rule.kinds),
    }
    about = AuditContext(details=details)
    audit.record(AgreementAction.CHANGED, row, actor=actor, now=now, about=about)


def void_needless_approvals() -> None:
    """Void first approvals where one person decides now: nothing waits for a second."""
    waiting = select(MembershipApplication).where(
        MembershipApplication.state == JoiningState.SUBMITTED,
        MembershipApplication.first_approved_by_id.is_not(None),
        MembershipApplication.tier.has(two_approve=False),
    )
    for row in db.session.scalars(waiting.order_by(MembershipApplication.id).with_for_update()):
        void_first_approval(row)
    asked = select(TierRequest).where(
        TierRequest.state == TierRequestState.ASKED,
        TierRequest.first_approved_by_id.is_not(None),
        TierRequest.tier.has(two_approve=False),
    )
    for request in db.session.scalars(asked.order_by(TierRequest.id).with_for_update()):
        request.first_approved_by_id = request.first_approved_at = None
