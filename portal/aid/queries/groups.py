"""Companies that one owner controls, as the register of groups tells it."""

import re
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from uuid import UUID

from sqlalchemy import ColumnElement, and_, exists, or_, select
from sqlalchemy.orm import aliased, joinedload

from portal.aid.audit_actions import AidAction
from portal.extensions import db
from portal.models import (
    AuditEvent,
    CompanyGroupLink,
    ControlLink,
    LinkState,
    Organisation,
    Reminder,
)

#: The reminder rule that asks staff whether control has ended.
ENDED = "aid.control_ended"

#: The register's codes for subsidiary and parent. Other links are partial stakes.
OWNERS = ("KDAT", "KMOR")
SHARE = re.compile(r"([0-9]{1,3}(?:[.,][0-9]+)?) ?%")


@dataclass(frozen=True, kw_only=True)
class RegisteredGroup:
    """Organisations of ours in one group, those that own others first.

    `since` says from which day each belongs together with the first, if the register tells it,
    and `basis` by which stakes.
    """

    organisations: Sequence[Organisation]
    since: Mapping[UUID, date | None]
    basis: Mapping[UUID, str]


def is_control(kind: str, basis: str) -> bool:
    """Tell whether a link means control: more than half of a company, where a share is told."""
    share = SHARE.search(basis)
    return kind in OWNERS and (share is None or float(share[1].replace(",", ".")) > 50)


def registered_groups() -> Iterator[RegisteredGroup]:
    """Yield the groups in which two or more organisations of ours are."""
    query = select(CompanyGroupLink).where(CompanyGroupLink.ended_on.is_(None))
    links = [link for link in db.session.scalars(query) if is_control(link.kind, link.basis)]
    groups = connected_groups([(link.parent, link.child) for link in links])
    numbers = {number for group in groups for number in group}
    ours = {
        row.number: row
        for row in db.session.scalars(
            select(Organisation).where(
                Organisation.country == "NO",
                Organisation.number.in_(numbers),
                Organisation.merged_into_id.is_(None),
            )
        )
    }
    owned = {link.child for link in links}
    place_of = {number: place for place, group in enumerate(groups) for number in group}
    links_by_group: list[list[CompanyGroupLink]] = [[] for _group in groups]
    for link in links:
        links_by_group[place_of[link.parent]].append(link)
    for group, group_links in zip(groups, links_by_group, strict=True):
        members = sorted(group & ours.keys(), key=lambda number: (number in owned, number))
        if len(members) > 1:
            yield RegisteredGroup(
                organisations=[ours[number] for number in members],
                since={
                    ours[number].id: together_since({members[0], number}, group_links)
                    for number in members[1:]
                },
                basis={
                    ours[number].id: stakes_between(members[0], number, group_links)
                    for number in members[1:]
                },
            )


def pairs_below_refused_links() -> Iterator[RegisteredGroup]:
    """Yield each parent and daughter that a refused link to their group no longer joins."""
    parent, child = aliased(Organisation), aliased(Organisation)
    refused = select(ControlLink.child_id).where(ControlLink.state == LinkState.REFUSED)
    query = (
        select(CompanyGroupLink, parent, child)
        .join(parent, (parent.number == CompanyGroupLink.parent) & parent.merged_into_id.is_(None))
        .join(child, (child.number == CompanyGroupLink.child) & child.merged_into_id.is_(None))
        .where(CompanyGroupLink.ended_on.is_(None), parent.id != child.id)
        .where(parent.country == "NO", child.country == "NO")
        .where(parent.id.in_(refused) | child.id.in_(refused))
    )
    for link, owner, owned in db.session.execute(query):
        if is_control(link.kind, link.basis):
            yield RegisteredGroup(
                organisations=[owner, owned],
                since={owned.id: link.since_on},
                basis={owned.id: stakes_between(link.parent, link.child, [link])},
            )


def stakes_between(one: str, other: str, links: Sequence[CompanyGroupLink]) -> str:
    """Name the chain of stakes that joins two companies of one group."""
    chains: dict[str, list[CompanyGroupLink]] = {one: []}
    while other not in chains:
        for link in links:
            for reached, beyond in ((link.parent, link.child), (link.child, link.parent)):
                if reached in chains and beyond not in chains:
                    chains[beyond] = [*chains[reached], link]
    return "; ".join(
        f"{link.parent_name} → {link.child_name}: {link.basis}" for link in chains[other]
    )


def together_since(two: Collection[str], links: Iterable[CompanyGroupLink]) -> date | None:
    """Return since when two companies are in one group, or None if the register has no date."""
    group_of: dict[str, set[str]] = {}
    for link in sorted(links, key=lambda each: each.since_on or date.min):
        if join_groups(group_of, link.parent, link.child).issuperset(two):
            return link.since_on
    return None


def connected_groups(links: Sequence[tuple[str, str]]) -> Sequence[set[str]]:
    """Return the groups of companies that the links connect."""
    group_of: dict[str, set[str]] = {}
    for one, other in links:
        join_groups(group_of, one, other)
    return list({id(group): group for group in group_of.values()}.values())


def join_groups(group_of: dict[str, set[str]], one: str, other: str) -> set[str]:
    """Make one group of those of two companies, and return it."""
    smaller, larger = sorted((group_of.setdefault(each, {each}) for each in (one, other)), key=len)
    if smaller is not larger:
        larger.update(smaller)
        group_of.update(dict.fromkeys(smaller, larger))
    return larger


def unregistered_links() -> Sequence[ControlLink]:
    """Return links that go on here, though the register of groups does not tell of them any more.

    A stake that fell to half or less counts only where the link came from the register: staff may
    know of control by less.
    """
    all_links = db.session.scalars(select(CompanyGroupLink)).all()
    owned = [link for link in all_links if is_control(link.kind, link.basis)]
    ever, once = with_successors(group_numbers(all_links)), with_successors(group_numbers(owned))
    now = group_numbers(link for link in owned if link.ended_on is None)
    from_register = proposed_by_portal()
    going = select(ControlLink).where(
        ControlLink.state == LinkState.CONFIRMED, ControlLink.valid_to.is_(None)
    )
    both = joinedload(ControlLink.parent), joinedload(ControlLink.child)
    return [
        link
        for link in db.session.scalars(going.options(*both))
        if is_within(ever if link.id in from_register else once, link) and not is_within(now, link)
    ]


def proposed_by_portal() -> Collection[UUID]:
    """Return the links that nobody entered: they came from the register of groups."""
    query = select(AuditEvent.subject_id).where(
        AuditEvent.subject_type == ControlLink.__tablename__,
        AuditEvent.action == AidAction.LINK_PROPOSED.value,
        AuditEvent.actor_id.is_(None),
    )
    return set(db.session.scalars(query))


def group_numbers(links: Iterable[CompanyGroupLink]) -> Sequence[set[str]]:
    """Return the numbers of companies by the group that links of the register put them in."""
    return connected_groups([(link.parent, link.child) for link in links])


def with_successors(groups: Sequence[set[str]]) -> Sequence[set[str]]:
    """Add to groups the companies that one of theirs was merged into: these took over its links."""
    kept = aliased(Organisation)
    query = select(Organisation.number, kept.number).join(
        kept, kept.id == Organisation.merged_into_id
    )
    merges = db.session.execute(query).all()
    return [group | {new for old, new in merges if new and old in group} for group in groups]


def is_within(groups: Iterable[set[str]], link: ControlLink) -> bool:
    """Tell whether both companies of a link are in one group."""
    both = {link.parent.number, link.child.number}
    return any(both <= group for group in groups)


def may_have_ended() -> ColumnElement[bool]:
    """Select links of which staff are asked whether control has ended, and have not answered."""
    was_asked = exists().where(
        Reminder.subject_id == ControlLink.id,
        Reminder.rule == ENDED,
        Reminder.sent_at > ControlLink.judged_at,
    )
    return and_(ControlLink.state == LinkState.CONFIRMED, ControlLink.valid_to.is_(None), was_asked)


def linked_to(organisation_id: UUID, since: date) -> Collection[UUID]:
    """Return the organisations to which a link is known, whatever staff made of it.

    One that had ended before the register tells of another does not count.
    """
    query = select(ControlLink.parent_id, ControlLink.child_id).where(
        or_(ControlLink.parent_id == organisation_id, ControlLink.child_id == organisation_id),
        or_(ControlLink.valid_to.is_(None), ControlLink.valid_to > since),
    )
    return {id for row in db.session.execute(query) for id in row}
