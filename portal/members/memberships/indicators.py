"""What the label asks about members: who they are, what binds them, who stays."""

from collections import Counter
from collections.abc import Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    CompoundSelect,
    Exists,
    Select,
    and_,
    case,
    exists,
    extract,
    func,
    or_,
    select,
)
from sqlalchemy.orm import aliased

from portal.core.wording import N_
from portal.extensions import db
from portal.models import (
    ContactNote,
    EndReason,
    IndicatorUnit,
    Initiative,
    InitiativeContract,
    InitiativePartner,
    InitiativeState,
    JoiningState,
    Membership,
    MembershipApplication,
    MembershipPeriod,
    Offer,
    OfferState,
    Organisation,
    OrganisationKind,
    Participation,
    SizeClass,
    members_on,
)
from portal.models.members.membership import counts_now
from portal.platform.indicators import AsOf, Calculation, ListedRow, Reading, percent, register

BUSINESS = {OrganisationKind.COMPANY, OrganisationKind.STARTUP}
#: Our own aim asks for so many kinds of members: businesses, research, public bodies and so on.
KINDS = 3
TERMS, AGREEMENT, PROJECT = N_("Accepted the terms"), N_("Signed an agreement"), N_("Has a project")
Other = aliased(Membership)


def members(at: AsOf, *columns: Any) -> Select[Any]:
    """Select members of a day by name; who was merged into another is that one."""
    return (
        select(Organisation.display_name, *columns)
        .where(
            Organisation.id.in_(members_on(at.today, at.grace_since)),
            Organisation.merged_into_id.is_(None),
        )
        .order_by(Organisation.name_key, Organisation.id)
    )


def is_outlasted() -> Exists:
    """Return what is true of a merged membership whose organisation went on with another."""
    return exists().where(
        Other.organisation_id == Membership.organisation_id,
        Other.end_reason.is_distinct_from(EndReason.MERGED),
        or_(Other.ends_on.is_(None), Other.ends_on >= Membership.ends_on),
    )


def began_after_gap(at: AsOf) -> ColumnElement[bool]:
    """Return what is true where that other began only after the merged one had lapsed."""
    period = MembershipPeriod
    last = select(extract("epoch", func.max(period.to_on))).where(
        period.membership_id == Membership.id
    )
    first = select(extract("epoch", func.min(period.from_on))).where(
        period.membership_id == Other.id, period.from_on <= at.today
    )
    gap = first.correlate(Other).scalar_subquery() - last.correlate(Membership).scalar_subquery()
    return gap > (at.today - at.grace_since).total_seconds()


def select_signers(at: AsOf) -> Select[UUID]:
    """Select the companies in a cohort that signed its agreement, there or with their offer."""
    by_offer = select(Offer.application_id).where(
        Offer.state == OfferState.ACCEPTED, Offer.answered_at <= at.now
    )
    return select(Participation.organisation_id).where(
        or_(Participation.signed_at <= at.now, Participation.application_id.in_(by_offer)),
        or_(Participation.left_on.is_(None), Participation.left_on > at.today),
    )


def agreements(at: AsOf) -> Sequence[tuple[str, Select[UUID | None] | CompoundSelect[UUID]]]:
    """Return the proofs that a member committed itself, and select who has each.

    What bound a membership that ended binds nobody who came back.
    """
    lasts = or_(
        Membership.ends_on.is_(None),
        Membership.ends_on > at.today,
        and_(
            Membership.end_reason == EndReason.MERGED,
            ~is_outlasted().where((Other.ends_on <= at.today) | began_after_gap(at)),
        ),
    )
    accepted = (
        select(MembershipApplication.organisation_id)
        .join(Membership, Membership.id == MembershipApplication.membership_id)
        .where(
            MembershipApplication.state == JoiningState.APPROVED,
            MembershipApplication.decided_at <= at.now,
            lasts,
        )
    )
    on_paper = select(Membership.organisation_id).where(Membership.agreement_on <= at.today, lasts)
    stays = or_(InitiativePartner.left_on.is_(None), InitiativePartner.left_on > at.today)
    contract = (
        select(InitiativePartner.organisation_id)
        .join(InitiativeContract, InitiativeContract.partner_id == InitiativePartner.id)
        .where(InitiativeContract.starts_on <= at.today, InitiativeContract.ends_on >= at.today)
        .where(stays, InitiativePartner.initiative.has(Initiative.state != InitiativeState.DRAFT))
    )
    partner = (
        select(InitiativePartner.organisation_id)
        .join(Initiative, Initiative.id == InitiativePartner.initiative_id)
        .where(
            Initiative.state == InitiativeState.RUNNING,
            InitiativePartner.created_at <= at.now,
            stays,
        )
    )
    agreed = select_signers(at).union_all(on_paper, contract)
    return (TERMS, accepted), (AGREEMENT, agreed), (PROJECT, partner)


def read_commitment(at: AsOf) -> tuple[Sequence[ListedRow], Sequence[ListedRow]]:
    """Return the members with a proof that they committed themselves, and those without."""
    has = [(Organisation.id.in_(holders), proof) for proof, holders in agreements(at)]
    rows = [
        ListedRow(name=row.display_name, about=row.proof)
        for row in db.session.execute(members(at, case(*has, else_="").label("proof")))
    ]
    return [row for row in rows if row.about], [row for row in rows if not row.about]


def committed_share(at: AsOf) -> Reading:
    """Work out how many members committed themselves in writing."""
    committed, others = read_commitment(at)
    total = len(committed) + len(others)
    return Reading(
        value=percent(len(committed), total),
        numbers={"committed": len(committed), "members": total},
        counted=committed,
        missing=others,
    )


def committed_members(at: AsOf) -> Reading:
    """Count the members that committed themselves in writing."""
    committed, others = read_commitment(at)
    return Reading(
        value=len(committed) * 100,
        numbers={"committed": len(committed)},
        counted=committed,
        missing=others,
    )


def business_share(at: AsOf) -> Reading:
    """Work out how many members are businesses, which are one kind, and what the others are."""
    kinds = Counter(row.kind for row in db.session.execute(members(at, Organisation.kind)))
    business = sum(kinds[kind] for kind in BUSINESS)
    different = len(kinds.keys() - BUSINESS) + bool(business)
    return Reading(
        value=percent(business, kinds.total()),
        numbers={"business": business, "members": kinds.total(), "kinds": different}
        | {kind.value: kinds[kind] for kind in OrganisationKind},
        counted=[
            ListedRow(name="", about=kind.label, number=kinds[kind])
            for kind in OrganisationKind
            if kinds[kind]
        ],
        lacks="" if different >= KINDS else N_("Our aim also asks for three kinds of members."),
    )


def members_by_size(at: AsOf) -> Reading:
    """Count the members by how many people work there."""
    sizes = Counter(row.size for row in db.session.execute(members(at, Organisation.size)))
    classes = [(size.label, sizes[size]) for size in SizeClass]
    return Reading(
        value=sizes.total() * 100,
        numbers={"members": sizes.total()},
        counted=[
            ListedRow(name="", about=label, number=number)
            for label, number in [*classes, (N_("Size not known"), sizes[None])]
            if number
        ],
    )


def members_stayed(at: AsOf) -> Reading:
    """Work out how many of the members of a year ago still are.

    A suspended one is, and one that merged with another is that one.
    """
    lasts, _is_suspended, *period = counts_now(at.today, at.grace_since)
    still = Organisation.id.in_(select(Membership.organisation_id).where(lasts, *period))
    merged = select(Membership.organisation_id).where(
        Membership.end_reason == EndReason.MERGED, Membership.ends_on <= at.today, ~is_outlasted()
    )
    statement = members(at.earlier, still.label("stayed"))
    rows = db.session.execute(statement.where(or_(still, Organisation.id.not_in(merged)))).all()
    stayed = [ListedRow(name=row.display_name) for row in rows if row.stayed]
    leavers = [ListedRow(name=row.display_name) for row in rows if not row.stayed]
    return Reading(
        value=percent(len(stayed), len(rows)),
        numbers={"stayed": len(stayed), "members": len(rows)},
        counted=stayed,
        missing=leavers,
    )


def members_contacted(at: AsOf) -> Reading:
    """Work out with how many members somebody of the office talked in a year."""
    latest = (
        select(ContactNote.organisation_id, func.max(ContactNote.held_on).label("held_on"))
        .where(ContactNote.held_on > at.year_ago, ContactNote.held_on <= at.today)
        .group_by(ContactNote.organisation_id)
        .subquery()
    )
    rows = db.session.execute(
        members(at, latest.c.held_on).outerjoin(latest, latest.c.organisation_id == Organisation.id)
    ).all()
    talked = [ListedRow(name=row.display_name, on=row.held_on) for row in rows if row.held_on]
    return Reading(
        value=percent(len(talked), len(rows)),
        numbers={"contacted": len(talked), "members": len(rows)},
        counted=talked,
        missing=[ListedRow(name=row.display_name) for row in rows if not row.held_on],
    )


CALCULATIONS = (
    Calculation(
        key="committed_share",
        label=N_("Members with a proof of commitment"),
        unit=IndicatorUnit.PERCENT,
        formula=N_("Members that accepted the terms, signed an agreement or have a part in a"
                   " project: %(committed)s of %(members)s."),
        todo=N_("Ask the members in the list to sign an agreement. To stand in the register is no"
                " proof."),
        endpoint="members.member_register",
        work_out=committed_share,
    ),
    Calculation(
        key="committed_members",
        label=N_("Number of members with a proof of commitment"),
        unit=IndicatorUnit.NUMBER,
        formula=N_("Members that accepted the terms, signed an agreement or have a part in a"
                   " project: %(committed)s."),
        todo=N_("Ask the members in the list to sign an agreement. To stand in the register is no"
                " proof."),
        endpoint="members.member_register",
        work_out=committed_members,
    ),
    Calculation(
        key="business_share",
        label=N_("Businesses among the members"),
        unit=IndicatorUnit.PERCENT,
        formula=N_("Members that are companies or start-ups: %(business)s of %(members)s. Kinds"
                   " of members, with these as one: %(kinds)s."),
        todo=N_("Invite those who are missing, and look whether each organisation has its right"
                " kind."),
        endpoint="members.member_register",
        work_out=business_share,
        numbers=N_("Members"),
    ),
    Calculation(
        key="members_by_size",
        label=N_("Members by size"),
        unit=IndicatorUnit.NUMBER,
        formula=N_("Number of members: %(members)s."),
        todo=N_("Ask those whose size is not known."),
        endpoint="members.member_register",
        work_out=members_by_size,
        numbers=N_("Members"),
    ),
    Calculation(
        key="members_stayed",
        label=N_("Members that stayed through a year"),
        unit=IndicatorUnit.PERCENT,
        formula=N_("Members a year ago: %(members)s. Of these, members today, also after a break:"
                   " %(stayed)s."),
        todo=N_("Ask those who left why, and renew in time those who stay."),
        endpoint="members.renewals",
        work_out=members_stayed,
    ),
    Calculation(
        key="members_contacted",
        label=N_("Members that the office talked with"),
        unit=IndicatorUnit.PERCENT,
        formula=N_("Members with whom the office noted a call, a visit or a meeting in 12"
                   " months: %(contacted)s of %(members)s."),
        todo=N_("Call the members in the list, and note it on their page."),
        endpoint="members.member_register",
        work_out=members_contacted,
        details=N_("Day"),
    ),
)  # fmt: skip


def init_app() -> None:
    """Offer them to the label."""
    register(*CALCULATIONS)
