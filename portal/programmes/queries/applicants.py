"""What staff read beside an application: whom to call, and what else the company sent."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import and_, or_, select, true

from portal.core.alphabet import name_key
from portal.extensions import db
from portal.models import (
    Actor,
    Affiliation,
    Application,
    Call,
    CompanyRecord,
    FigureRequest,
    Organisation,
    Person,
    PersonState,
    ResultRow,
)
from portal.platform.organisations import BINDING, select_affiliated

MOST_CONTACTS, MOST_EARLIER = 10, 5


@dataclass(frozen=True)
class Applicant:
    """An organisation as staff need to know it while they read its application."""

    record: CompanyRecord | None
    contacts: Sequence[ResultRow]
    earlier: Sequence[ResultRow]
    figure_requests: Sequence[FigureRequest]


def applicant_of(application: Application, *, actor: Actor, now: datetime) -> Applicant:
    """Return who applies. Its few people and few applications are read in one statement."""
    concerned = or_(Affiliation.role.in_(BINDING), Person.id == application.lead_id)
    contacts = (
        select_affiliated(application.organisation_id, now=now)
        .where(concerned, Person.state == PersonState.ACTIVE)
        .with_only_columns(
            Person.id.label("person_id"), Person.name, Person.phone, Person.email, Affiliation.role
        )
        .limit(MOST_CONTACTS)
        .subquery()
    )
    earlier = (
        Application.visible_to(actor)
        .join(Application.call)
        .where(Application.organisation_id == application.organisation_id)
        .where(Application.id != application.id, Application.submitted_at.is_not(None))
        .with_only_columns(
            Application.id.label("earlier_id"), Application.state, Application.submitted_at,
            Call.title_en, Call.title_nb,
        )
        .order_by(Application.submitted_at.desc())
        .limit(MOST_EARLIER)
        .subquery()
    )  # fmt: skip
    has_record = and_(CompanyRecord.organisation_id == Organisation.id, CompanyRecord.name != "")
    statement = (
        select(CompanyRecord, contacts, earlier)
        .select_from(Organisation)
        .outerjoin(CompanyRecord, has_record)
        .outerjoin(contacts, true())
        .outerjoin(earlier, true())
        .where(Organisation.id == application.organisation_id)
    )
    rows = db.session.execute(statement).all()
    people = {row.person_id: row for row in rows if row.person_id}.values()
    applications = {row.earlier_id: row for row in rows if row.earlier_id}.values()
    return Applicant(
        record=next((row.CompanyRecord for row in rows), None),
        contacts=sorted(
            people, key=lambda row: (row.person_id != application.lead_id, name_key(row.name))
        ),
        earlier=sorted(applications, key=lambda row: row.submitted_at, reverse=True),
        figure_requests=requests_to_applicant(application, actor=actor),
    )


def requests_to_applicant(application: Application, *, actor: Actor) -> Sequence[FigureRequest]:
    """Return what an applicant was asked after its application ended, in order of time."""
    if application.ended_at is None:
        return []
    requests = FigureRequest.visible_to(actor).filter_by(application_id=application.id)
    return db.session.scalars(requests.order_by(FigureRequest.as_of)).all()
