"""Which companies are controlled together, and what staff know of earlier aid."""

from datetime import date, datetime

from sqlalchemy import delete, select

from portal.aid.audit_actions import AidAction
from portal.aid.queries import accounts, groups, ledger as queries
from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    AidHistory,
    ControlLink,
    LinkState,
    Organisation,
    Reminder,
)
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.cluster import today

ITSELF = Sentence(N_("Choose another company: nobody controls itself."))
KNOWN = Sentence(N_("This link is known already."))
JUDGED = Sentence(N_("Somebody has answered this already."))
TOO_EARLY = Sentence(N_("Choose the day on which the link began, or a later one."))
CHANGED = Sentence(N_("The list of aid has changed since you opened this page. Read it once more."))
RELIED_ON = N_(
    "This cannot be taken back: aid was granted on it on %(day)s. Enter the earlier aid that lacks."
)


def propose_link(
    parent: Organisation,
    child: Organisation,
    *,
    valid_from: date,
    basis: str,
    actor: Actor,
    now: datetime,
) -> ControlLink:
    """Propose that one company controls another, also where staff said before that it does not.

    It counts once staff confirm it.
    """
    if parent.id == child.id:
        raise Mistake("parent", ITSELF)
    lock_schemes()
    same = select(ControlLink.id).where(
        ControlLink.parent_id == parent.id,
        ControlLink.child_id == child.id,
        ControlLink.valid_to.is_(None),
        ControlLink.state != LinkState.REFUSED,
    )
    if db.session.scalar(same):
        raise Mistake("parent", KNOWN)
    link = ControlLink(
        parent=parent, child=child, valid_from=valid_from, basis=basis, created_at=now
    )
    db.session.add(link)
    audit_link(AidAction.LINK_PROPOSED, link, actor=actor, now=now)
    return link


def propose_from_registers(*, now: datetime) -> int:
    """Propose links that the register of groups tells of; return how many are new.

    Companies that belong to one owner who is not here are linked to each other.
    """
    new = 0
    for together in (*groups.registered_groups(), *groups.pairs_below_refused_links()):
        first, *others = together.organisations
        for other in others:
            since = together.since[other.id]
            if other.id not in groups.linked_to(first.id, since or date.min):
                link = ControlLink(
                    parent=first, child=other, valid_from=since or today(now=now),
                    basis=together.basis[other.id], created_at=now,
                )  # fmt: skip
                db.session.add(link)
                audit_link(AidAction.LINK_PROPOSED, link, actor=PORTAL, now=now)
                new += 1
    return new


def ask_about_ends(*, now: datetime) -> None:
    """Ask staff once whether control ended of which the register of groups does not tell any more.

    The question goes where the register tells of it again.
    """
    links = {link.id: link for link in groups.unregistered_links()}
    questions = Reminder.rule == groups.ENDED
    db.session.execute(delete(Reminder).where(questions, Reminder.subject_id.not_in(list(links))))
    for id in links.keys() - set(db.session.scalars(select(Reminder.subject_id).where(questions))):
        db.session.add(Reminder(subject_id=id, rule=groups.ENDED, sent_at=now))
        audit_link(AidAction.LINK_END_PROPOSED, links[id], actor=PORTAL, now=now)


def judge_link(link: ControlLink, *, controls: bool, actor: Actor, now: datetime) -> None:
    """Confirm that one company controls the other, perhaps once more, or that it does not."""
    db.session.refresh(link, with_for_update=True)
    goes_on = controls and link.state is LinkState.CONFIRMED and link.valid_to is None
    if link.state is not LinkState.PROPOSED and not goes_on:
        raise Refused(JUDGED)
    lock_schemes()
    with db.session.no_autoflush:  # constraints hold only once all is set
        link.state = LinkState.CONFIRMED if controls else LinkState.REFUSED
        link.judged_at, link.judged_by_id = now, actor.id
    action = AidAction.LINK_CONFIRMED if controls else AidAction.LINK_REFUSED
    audit_link(action, link, actor=actor, now=now)


def end_link(link: ControlLink, on: date, *, actor: Actor, now: datetime) -> None:
    """Say from which day one company does not control the other any more.

    Where that is the day on which the link began, it never did.
    """
    db.session.refresh(link, with_for_update=True)
    if on < link.valid_from:
        raise Mistake("valid_to", TOO_EARLY)
    lock_schemes()
    if on == link.valid_from:
        link.state, link.judged_at, link.judged_by_id = LinkState.REFUSED, now, actor.id
        audit_link(AidAction.LINK_REFUSED, link, actor=actor, now=now)
        return
    link.valid_to = on
    audit_link(AidAction.LINK_ENDED, link, actor=actor, now=now)


def lock_schemes() -> None:
    """Let no aid be granted while it changes who counts as one."""
    for scheme in queries.all_schemes():
        db.session.refresh(scheme, with_for_update=True)


def confirm_history(
    organisation: Organisation,
    *,
    note: str = "",
    seen: str | None = None,
    actor: Actor,
    now: datetime,
) -> AidHistory:
    """Say that all earlier aid of an organisation is in the ledger, as it was `seen`."""
    if seen and seen != accounts.fingerprint(organisation):
        raise Refused(CHANGED)
    history = queries.history_of(organisation.id)
    if history is None:
        history = AidHistory(organisation_id=organisation.id, created_at=now)
        db.session.add(history)
    history.confirmed_at, history.confirmed_by_id, history.note = now, actor.id, note
    about = AuditContext(note=note)
    audit.record(AidAction.HISTORY_CONFIRMED, organisation, actor=actor, now=now, about=about)
    return history


def reopen_history(organisation: Organisation, *, actor: Actor, now: datetime) -> None:
    """Take back that all earlier aid of an organisation is entered, before any is granted on it."""
    lock_schemes()
    together = queries.counted_with(organisation.id, on=today(now=now))
    if day := queries.granted_on_history(organisation.id, together):
        raise Refused(Sentence(RELIED_ON, {"day": day}))
    if history := queries.history_of(organisation.id):
        db.session.delete(history)
        audit.record(AidAction.HISTORY_REOPENED, organisation, actor=actor, now=now)


def audit_link(action: AidAction, link: ControlLink, *, actor: Actor, now: datetime) -> None:
    """Record in the timeline of the controlled company what became of a link.

    How staff know of it is left out: the company reads its timeline.
    """
    about = AuditContext(organisation_id=link.child.id)
    audit.record(action, link, actor=actor, now=now, about=about)
