"""What staff look up of programmes, cohorts and agreements."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, Row, Select, exists, func, or_, select
from sqlalchemy.orm import InstrumentedAttribute, joinedload, raiseload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Affiliation,
    Agreement,
    AnySelect,
    Application,
    AuditEvent,
    Call,
    CallState,
    Cohort,
    CohortState,
    ConflictOfInterest,
    ConflictState,
    Organisation,
    Participation,
    Person,
    PersonState,
    Programme,
    StaffRole,
)
from portal.platform.auth.roles import select_insiders, select_staff_ids
from portal.platform.language import by_name
from portal.programmes.audit_actions import ProgrammeAction


def programme(id: UUID, *, actor: Actor) -> Programme:
    """Return one programme that this person may see. Raises Missing otherwise."""
    return require_found(db.session.scalar(Programme.visible_to(actor).where(Programme.id == id)))


def lock_programme(id: UUID) -> Programme:
    """Lock and return a programme, to serialise changes to its templates and requirements."""
    return require_found(
        db.session.scalar(select(Programme).where(Programme.id == id).with_for_update())
    )


def cohort(id: UUID, *, actor: Actor) -> Cohort:
    """Return one cohort with its programme and its manager. Raises Missing otherwise."""
    statement = Cohort.visible_to(actor).where(Cohort.id == id)
    whole = statement.options(joinedload(Cohort.programme), joinedload(Cohort.manager))
    return require_found(db.session.scalar(whole))


def cohort_for_file(id: UUID, _kind: str, *, actor: Actor) -> Cohort:
    """Return a cohort whose companies somebody takes as a file. Raises Missing otherwise."""
    return cohort(id, actor=actor)


@dataclass(frozen=True)
class CohortMove:
    """A cohort and the move that somebody asks for."""

    cohort: Cohort
    move: str


def cohort_to_move(id: UUID, move: str, *, actor: Actor) -> CohortMove:
    """Return a cohort with the move that its address names. Raises Missing otherwise."""
    return CohortMove(cohort(id, actor=actor), move)


def programmes(actor: Actor) -> Sequence[Programme]:
    """Return every programme that this person may see, those that still run first."""
    still_run = Programme.archived_at.is_not(None)
    statement = Programme.visible_to(actor).order_by(still_run, Programme.id)
    rows = db.session.scalars(statement.options(raiseload("*")).limit(100))
    return sorted(rows, key=lambda row: (row.archived_at is not None, by_name(row)))


def cohorts_of(programme: Programme, *, actor: Actor) -> Sequence[Cohort]:
    """Return a programme's cohorts, the latest first."""
    statement = Cohort.visible_to(actor).where(Cohort.programme_id == programme.id)
    latest = statement.order_by(Cohort.starts_on.desc(), Cohort.id).limit(100)
    return db.session.scalars(latest.options(raiseload("*"))).all()


def next_cohort(cohort: Cohort, *, actor: Actor) -> Row[UUID, UUID | None] | None:
    """Return the cohort that follows another one of its programme, with its call, if any."""
    archived_as_cancelled = exists().where(
        AuditEvent.subject_type == Call.__tablename__,
        AuditEvent.subject_id == Call.id,
        AuditEvent.action == ProgrammeAction.CALL_ARCHIVED.value,
        AuditEvent.before == CallState.CANCELLED.value,
    )
    cancelled = (Call.state == CallState.CANCELLED) | archived_as_cancelled
    statement = (
        Cohort.visible_to(actor)
        .outerjoin(Call, (Call.cohort_id == Cohort.id) & ~cancelled)
        .where(
            Cohort.programme_id == cohort.programme_id,
            Cohort.starts_on > cohort.starts_on,
            Cohort.state != CohortState.CANCELLED,
            or_(Call.id.is_not(None), Cohort.state == CohortState.PLANNED),
        )
        .with_only_columns(Cohort.id, Call.id.label("call_id"))
    )
    return db.session.execute(statement.order_by(Cohort.starts_on, Cohort.id).limit(1)).first()


def running_cohorts(actor: Actor) -> Sequence[Cohort]:
    """Return the cohorts of all programmes that go on, the one that ends first before others."""
    statement = Cohort.visible_to(actor).where(Cohort.state == CohortState.RUNNING)
    in_order = statement.order_by(Cohort.ends_on, Cohort.id).limit(50)
    return db.session.scalars(in_order.options(joinedload(Cohort.programme))).all()


def calls_of(
    *, programme: Programme | None = None, cohort: Cohort | None = None, actor: Actor
) -> Sequence[Call]:
    """Return the calls of a programme or for a cohort, the latest first."""
    statement = Call.visible_to(actor).order_by(Call.closes_at.desc(), Call.id).limit(100)
    if programme is not None:
        statement = statement.where(Call.programme_id == programme.id)
    if cohort is not None:
        statement = statement.where(Call.cohort_id == cohort.id)
    return db.session.scalars(statement.options(raiseload("*"))).all()


def agreements(cohort: Cohort) -> Sequence[Agreement]:
    """Return every version of what companies sign to join a cohort, the latest first."""
    statement = select(Agreement).where(Agreement.cohort_id == cohort.id)
    return db.session.scalars(statement.order_by(Agreement.number.desc()).limit(100)).all()


def last_agreement_number(cohort: Cohort) -> int:
    """Return the number of the latest agreement of a cohort, 0 when there is none."""
    highest = select(func.max(Agreement.number)).where(Agreement.cohort_id == cohort.id)
    return db.session.scalar(highest) or 0


def select_cohorts_in_charge(actor: Actor, *, now: datetime) -> Select[UUID]:
    """Select the cohorts whose work is on the desk of somebody of the team.

    A cohort that is over gets no other manager, so it is everybody's once its own has left.
    """
    is_over = Cohort.state.in_((CohortState.COMPLETED, CohortState.CANCELLED))
    has_left = Cohort.manager_id.not_in(select_programme_team(Person.id, now=now))
    cohorts = select(Cohort.id).where(or_(Cohort.manager_id == actor.id, is_over & has_left))
    return cohorts.correlate(None)


def is_up_to(actor: Actor, *, now: datetime) -> ColumnElement[bool]:
    """Return what is true of a participation whose work is on the desk of somebody of the team.

    A company that the manager belongs to, and decides nothing about, is everybody's.
    """
    cohorts = select_cohorts_in_charge(actor, now=now)
    own = select(Participation.id).where(Participation.cohort_id.in_(cohorts))
    return Participation.id.in_(own.correlate(None).union_all(select_places_of_managers(now=now)))


def select_places_of_managers(*, now: datetime) -> Select[UUID]:
    """Select the participations of companies that their cohort's own manager belongs to."""
    # Follows from the join; without it SQLite reads every participation.
    of_managers = Affiliation.person_id.in_(select(Cohort.manager_id).correlate(None))
    return (
        select_insiders(Participation.id, now=now)
        .join(Participation, Participation.organisation_id == Organisation.id)
        .join(Participation.cohort)
        .where(Cohort.manager_id == Affiliation.person_id, of_managers)
        .correlate(None)
    )


def select_programme_team(*columns: Any, now: datetime) -> AnySelect:
    """Select something of the people who run programmes at this moment."""
    granted = select_staff_ids(StaffRole.PROGRAMMES, now=now)
    return select(*columns).where(Person.id.in_(granted), Person.state == PersonState.ACTIVE)


def programme_team(*, now: datetime) -> Sequence[Row[UUID, str, str]]:
    """Return the ids, names and addresses of the people who run programmes at this moment."""
    people = select_programme_team(Person.id, Person.name, Person.email, now=now)
    return db.session.execute(people.order_by(Person.name_key, Person.id)).all()


def contact_of(call: Call, *, now: datetime) -> Person | None:
    """Return whom to ask about a call: nobody once its contact has left the team."""
    team = select_programme_team(Person, now=now)
    contact: Person | None = db.session.scalar(team.where(Person.id == call.contact_id))
    return contact


def responsible_staff(
    run: Cohort | Call,
    *,
    about: Application | None = None,
    outside: UUID | None = None,
    now: datetime,
) -> Sequence[Person]:
    """Return who runs a cohort or answers for a call; once they have left the team, all of it.

    Nobody is among them whom a conflict of interest keeps from the application that it is `about`,
    or who belongs to its applicant, or to the company that they are to be `outside` of.
    """
    responsible_id = run.contact_id if isinstance(run, Call) else run.manager_id
    team = select_programme_team(Person, now=now).order_by(Person.name_key, Person.id)
    if about is not None:
        kept_out = select(ConflictOfInterest.person_id).filter_by(
            application_id=about.id, state=ConflictState.UPHELD
        )
        team, outside = team.where(Person.id.not_in(kept_out)), about.organisation_id
    if outside is not None:
        inside = select_insiders(Affiliation.person_id, now=now).where(Organisation.id == outside)
        team = team.where(Person.id.not_in(inside))
    people = db.session.scalars(team).all()
    return [person for person in people if person.id == responsible_id] or people


def select_accounts(person_id: UUID) -> Select[UUID]:
    """Select somebody's account and those that were merged into it, with which their deeds stay."""
    return select(Person.id).where(or_(Person.id == person_id, Person.merged_into_id == person_id))


def taken_slugs(column: InstrumentedAttribute[str], prefix: str) -> frozenset[str]:
    """Return the slugs in use that begin with a prefix."""
    return frozenset(db.session.scalars(select(column).where(column.startswith(prefix))))
