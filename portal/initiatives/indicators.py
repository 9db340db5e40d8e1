"""What the label asks about working together: between members, and with others who innovate."""

from sqlalchemy import ColumnElement, or_, select

from portal.core.alphabet import organisation_key
from portal.core.wording import N_, Bilingual
from portal.extensions import db
from portal.models import (
    Body,
    BodyKind,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    CatalogueItem,
    IndicatorUnit,
    Initiative,
    InitiativePartner,
    InitiativeState,
    Organisation,
    OrganisationKind,
    members_on,
    seat_counts,
)
from portal.platform import cluster
from portal.platform.indicators import AsOf, Calculation, ListedRow, Reading, percent, register

#: Who innovates beside companies.
INNOVATION = (OrganisationKind.RESEARCH, OrganisationKind.PUBLIC, OrganisationKind.ASSOCIATION)
GROUPS = (BodyKind.WORKING_GROUP, BodyKind.COMMITTEE)
HELD = (BodyMeetingState.HELD, BodyMeetingState.MINUTED, BodyMeetingState.APPROVED)


def takes_part(at: AsOf) -> tuple[ColumnElement[bool], ...]:
    """Return the condition for a partner of an initiative that runs."""
    return (
        InitiativePartner.initiative_id == Initiative.id,
        Initiative.state == InitiativeState.RUNNING,
        InitiativePartner.created_at <= at.now,
        or_(InitiativePartner.left_on.is_(None), InitiativePartner.left_on > at.today),
    )


def members_cooperating(at: AsOf) -> Reading:
    """Work out how many members carry an initiative, or sit in a group that met in a year."""
    partners = select(InitiativePartner.organisation_id).where(*takes_part(at))
    met = select(BodyMeeting.body_id).where(
        BodyMeeting.state.in_(HELD),
        BodyMeeting.starts_at > at.earlier.now,
        BodyMeeting.starts_at <= at.now,
    )
    seats = (
        select(BodySeat.organisation_id)
        .join(Body, Body.id == BodySeat.body_id)
        .where(Body.kind.in_(GROUPS), Body.id.in_(met), *seat_counts(now=at.now))
    )
    cooperates = or_(Organisation.id.in_(partners), Organisation.id.in_(seats))
    rows = db.session.execute(
        select(Organisation.display_name, cooperates.label("cooperates"))
        .where(
            Organisation.id.in_(members_on(at.today, at.grace_since)),
            Organisation.merged_into_id.is_(None),
        )
        .order_by(Organisation.name_key, Organisation.id)
    ).all()
    cooperating = [ListedRow(name=row.display_name) for row in rows if row.cooperates]
    return Reading(
        value=percent(len(cooperating), len(rows)),
        numbers={"cooperating": len(cooperating), "members": len(rows)},
        counted=cooperating,
        missing=[ListedRow(name=row.display_name) for row in rows if not row.cooperates],
    )


def innovation_partners(at: AsOf) -> Reading:
    """Count who innovates beside companies and carries an initiative with us: each name once."""
    partners = (
        select(InitiativePartner.name, Organisation.display_name, Organisation.kind)
        .select_from(InitiativePartner)
        .join(Initiative, Initiative.id == InitiativePartner.initiative_id)
        .outerjoin(Organisation, Organisation.id == InitiativePartner.organisation_id)
        .where(
            *takes_part(at),
            or_(Organisation.kind.in_(INNOVATION), InitiativePartner.organisation_id.is_(None)),
        )
        .order_by(InitiativePartner.organisation_id.is_not(None), InitiativePartner.id.desc())
    )
    by_name = {}
    for row in db.session.execute(partners):
        name = row.display_name or row.name
        about = row.kind.label if row.kind else N_("Not in our register")
        by_name[organisation_key(name)] = ListedRow(name=name, about=about)
    if ours := cluster.profile():
        by_name.pop(organisation_key(ours.name), None)
    return Reading(
        value=len(by_name) * 100,
        numbers={"partners": len(by_name)},
        counted=[by_name[key] for key in sorted(by_name)],
    )


def services_offered(at: AsOf) -> Reading:
    """Count what members can ask for."""
    running = select(Initiative.id).where(Initiative.state == InitiativeState.RUNNING)
    query = select(CatalogueItem).where(
        CatalogueItem.is_open.is_(True),
        CatalogueItem.created_at <= at.now,
        or_(CatalogueItem.initiative_id.is_(None), CatalogueItem.initiative_id.in_(running)),
    )
    items = db.session.scalars(query.order_by(CatalogueItem.name_en, CatalogueItem.id)).all()
    return Reading(
        value=len(items) * 100,
        numbers={"services": len(items)},
        counted=[
            ListedRow(name=Bilingual.of(item, "name"), about=item.kind.label) for item in items
        ],
    )


CALCULATIONS = (
    Calculation(
        key="services_offered",
        label=N_("What members can ask for"),
        unit=IndicatorUnit.NUMBER,
        formula=N_("Things that members can ask for: %(services)s."),
        todo=N_("Enter what the office and the initiatives help with."),
        endpoint="initiatives.index",
        work_out=services_offered,
        by_name=True,
    ),
    Calculation(
        key="members_cooperating",
        label=N_("Members that work together"),
        unit=IndicatorUnit.PERCENT,
        formula=N_("Members that carry an initiative, or have a seat in a working group or a"
                   " committee that met in 12 months: %(cooperating)s of %(members)s."),
        todo=N_("Invite the members in the list into an initiative or a working group."),
        endpoint="initiatives.index",
        work_out=members_cooperating,
    ),
    Calculation(
        key="innovation_partners",
        label=N_("Partners in research and public service"),
        unit=IndicatorUnit.NUMBER,
        formula=N_("Research, public bodies, associations and partners from elsewhere in"
                   " initiatives that run: %(partners)s."),
        todo=N_("Enter the partners of each initiative, and file agreements on cooperation here."),
        endpoint="initiatives.index",
        work_out=innovation_partners,
    ),
)  # fmt: skip


def init_app() -> None:
    """Register the calculations of these indicators."""
    register(*CALCULATIONS)
