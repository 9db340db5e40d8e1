"""Merges: one of the staff proposes, another approves."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import or_, select

from portal.core.errors import Mistake, NotAllowed, Refused, require_found
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.policy import administrator
from portal.members.accounts.queries.email_owners import has_staff_role
from portal.members.audit_actions import MemberAction
from portal.members.merges import organisations, people, policy
from portal.members.merges.preview import T, count_moving, preview_merge
from portal.members.merges.queries import waiting_for
from portal.members.merges.reference_rules import count_references
from portal.members.merges.workflow import MERGE
from portal.models import Actor, Affiliation, MergeRecord, MergeState, Organisation, Person
from portal.models.members.merges import Mergeable
from portal.platform import audit
from portal.platform.approvals import still_counts
from portal.platform.audit import AuditContext
from portal.platform.locks import lock_account

SAME = Sentence(N_("This is the same one. Choose the other."))
WAITS = Sentence(N_("One of the two waits for another merge already. Decide that first."))
GONE = Sentence(N_("One of the two has become a part of another already."))
WORKS_HERE = Sentence(
    N_("The account that would go has a role in the staff. Only an administrator of the portal"
       " ends that.")
)  # fmt: skip
YOURS = Sentence(N_("You are one of the two, or belong to one. A colleague decides."))


def propose_merge(
    survivor: T,
    duplicate: T,
    reason: str,
    *,
    same_business: bool = False,
    actor: Actor,
    now: datetime,
) -> MergeRecord:
    """Propose that one becomes a part of another. What would move is counted and kept."""
    if survivor.id == duplicate.id:
        raise Mistake("called", SAME)
    lock_rows(survivor.id, duplicate.id)
    if waiting_for(survivor.id, duplicate.id):
        raise Refused(WAITS)
    kind = "person" if isinstance(survivor, Person) else "organisation"
    pair = {f"kept_{kind}_id": survivor.id, f"lost_{kind}_id": duplicate.id}
    row = MergeRecord(**pair, reason=reason, proposed_by_id=actor.id, created_at=now, moved={})
    if not policy.may_propose(actor, row):
        raise NotAllowed(YOURS)
    check_merge(survivor, duplicate)
    row.same_business = same_business
    row.counted = preview_merge(survivor, duplicate, same_business=same_business, now=now)
    db.session.add(row)
    about = AuditContext(internal=True, details={"kept": str(survivor.id)})
    audit.record(MemberAction.MERGE_PROPOSED, row, actor=actor, now=now, about=about)
    return row


def lock_rows(*ids: UUID) -> None:
    """Lock these people or organisations until the transaction ends.

    Organisations come first, in the order in which granting a role locks them.
    """
    where = select(Affiliation.organisation_id).where(
        Affiliation.person_id.in_(ids), Affiliation.ends_at.is_(None)
    )
    theirs = or_(Organisation.id.in_(ids), Organisation.id.in_(where))
    rows = select(Organisation.id).where(theirs).order_by(Organisation.id)
    db.session.execute(rows.with_for_update()).all()
    rows = select(Person.id).where(Person.id.in_(ids)).order_by(Person.id)
    db.session.execute(rows.with_for_update()).all()


def check_merge(survivor: Mergeable, duplicate: Mergeable) -> None:
    """Refuse what cannot be brought together now."""
    if survivor.merged_into_id or duplicate.merged_into_id:
        raise Refused(GONE)
    (people if isinstance(survivor, Person) else organisations).check(survivor, duplicate)


def count_anew(row: MergeRecord, *, now: datetime) -> bool:
    """Bring the preview of a proposal up to date if the two clash otherwise by now; tell if so."""
    if row.state is not MergeState.PROPOSED:
        return False
    if row.kept_person and row.lost_person:
        counted = preview_merge(row.kept_person, row.lost_person, now=now)
    else:
        survivor = require_found(row.kept_organisation)
        duplicate = require_found(row.lost_organisation)
        counted = preview_merge(survivor, duplicate, same_business=row.same_business, now=now)
    if counted["clashes"] == row.counted.get("clashes", []):
        return False
    row.counted = counted
    return True


def has_changed(row: MergeRecord, seen_version: int | None) -> bool:
    """Tell whether a proposal that waits has changed since the version that somebody read."""
    return row.state is MergeState.PROPOSED and seen_version not in (None, row.version)


def approve_merge(row: MergeRecord, *, actor: Actor, now: datetime) -> bool:
    """Bring the two together, at once and all of it; return whether that is done.

    Where whoever proposed it may not do so any more, whoever agrees proposes it anew.
    """
    if policy.is_party(actor, row):
        raise NotAllowed(YOURS)
    survivor, duplicate = row.kept, row.lost
    if row.of_people:
        lock_account(duplicate.id)
    lock_rows(survivor.id, duplicate.id)
    for each in (row, survivor, duplicate):
        db.session.refresh(each)
    if needs_administrator(row, actor=actor, now=now):
        raise NotAllowed(WORKS_HERE)
    if not still_counts(row.proposed_by_id, policy.may_propose, row, now=now):
        propose_anew(row, actor=actor, now=now)
        return False
    close_merge(row, "approve", MemberAction.MERGED, actor=actor, now=now)
    check_merge(survivor, duplicate)
    apply_merge(row, actor=actor, now=now)
    return True


def apply_merge(row: MergeRecord, *, actor: Actor, now: datetime) -> None:
    """Merge the two, and keep how many rows pointed to each before and after."""
    survivor, duplicate = row.kept, row.lost
    before = {"kept": count_references(survivor), "lost": count_references(duplicate)}
    moving = count_moving(survivor, duplicate, same_business=row.same_business)
    row.counted = {**row.counted, "rows": moving}
    if row.kept_person and row.lost_person:
        people.merge(row.kept_person, row.lost_person, actor=actor, now=now)
    else:
        pair = require_found(row.kept_organisation), require_found(row.lost_organisation)
        organisations.merge(*pair, same_business=row.same_business, actor=actor, now=now)
    after = {"kept": count_references(survivor), "lost": count_references(duplicate)}
    row.moved = {"before": before, "after": after}


def propose_anew(row: MergeRecord, *, actor: Actor, now: datetime) -> None:
    """Propose what somebody proposed who may not do so any more."""
    step = MERGE.make("propose_anew", row, actor=actor, now=now)
    row.proposed_by_id = actor.id
    about = AuditContext(organisation_id=row.kept_organisation_id, step=step, internal=True)
    audit.record(MemberAction.MERGE_PROPOSED, row, actor=actor, now=now, about=about)


def decline_merge(row: MergeRecord, reason: str, *, actor: Actor, now: datetime) -> None:
    """Keep the two apart."""
    close_merge(row, "decline", MemberAction.MERGE_DECLINED, note=reason, actor=actor, now=now)


def withdraw_merge(row: MergeRecord, *, actor: Actor, now: datetime) -> None:
    """Take the proposal back."""
    close_merge(row, "withdraw", MemberAction.MERGE_WITHDRAWN, actor=actor, now=now)


def close_merge(
    row: MergeRecord,
    move: str,
    action: MemberAction,
    *,
    note: str = "",
    actor: Actor,
    now: datetime,
) -> None:
    """End a proposal in one way, and write down who did, and when."""
    step = MERGE.make(move, row, actor=actor, now=now)
    row.answer, row.answered_at, row.answered_by_id = note, now, actor.id
    about = AuditContext(
        organisation_id=row.kept_organisation_id, step=step, note=note, internal=True
    )
    audit.record(action, row, actor=actor, now=now, about=about)


def needs_administrator(row: MergeRecord, *, actor: Actor, now: datetime) -> bool:
    """Tell whether a merge would end a role in the staff, which this person may not do."""
    return row.of_people and has_staff_role(row.lost.id, now=now) and not administrator(actor)
