"""What staff look up of calls and their terms."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Select, or_, select
from sqlalchemy.orm import Load, joinedload, load_only, raiseload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    LIVE_STATES,
    PENDING_DECISIONS,
    Actor,
    Affiliation,
    Application,
    ApplicationDecision,
    ApplicationState,
    Call,
    CallState,
    Cohort,
    Criterion,
    Organisation,
    Person,
)
from portal.models.members.addresses import is_reachable
from portal.models.members.people import is_notified
from portal.platform.organisations import BINDING, select_affiliated
from portal.platform.paging import Order, PageOfRows, page
from portal.programmes.queries.extensions import select_extensions

CALLS_OFF = (ApplicationState.DRAFT, ApplicationState.SUBMITTED, ApplicationState.IN_REVIEW)


def call(id: UUID, *, actor: Actor) -> Call:
    """Return one call with its programme, cohort and contact. Raises Missing otherwise."""
    return one_call(Call.visible_to(actor).where(Call.id == id))


def call_at(slug: str, *, actor: Actor | None) -> Call:
    """Return the call of this address with its programme, cohort and contact.

    Raises Missing otherwise.
    """
    return one_call(Call.visible_to(actor).where(Call.slug == slug))


def one_call(statement: Select[Call]) -> Call:
    """Return a call with what every page tells of it. Raises Missing when there is none."""
    whole = (joinedload(Call.programme), joinedload(Call.cohort), joinedload(Call.contact))
    return require_found(db.session.scalar(statement.options(*whole)))


def criterion(id: UUID, *, actor: Actor) -> Criterion:
    """Return one term of a call that this person may see. Raises Missing otherwise."""
    seen = Call.visible_to(actor).with_only_columns(Call.id)
    statement = select(Criterion).where(Criterion.id == id, Criterion.call_id.in_(seen))
    return require_found(db.session.scalar(statement.options(joinedload(Criterion.call))))


def criteria(call: Call) -> Sequence[Criterion]:
    """Return the terms of a call in order."""
    statement = select(Criterion).where(Criterion.call_id == call.id)
    return db.session.scalars(statement.order_by(Criterion.position, Criterion.id)).all()


def calls(actor: Actor, *, state: CallState | None, mark: str | None) -> PageOfRows:
    """Return one page of the calls that this person may see, the latest deadline first."""
    statement = Call.visible_to(actor).options(joinedload(Call.programme))
    if state is not None:
        statement = statement.where(Call.state == state)
    return page(statement, Order(Call.closes_at, Call.id, descending=True), mark)


def earlier_calls(cohort: Cohort, *, actor: Actor) -> Sequence[Call]:
    """Return the calls that a new one may begin with, those of the same programme first."""
    columns = Load(Call).load_only(
        Call.id, Call.programme_id, Call.title_en, Call.title_nb, Call.zone, Call.offer_days
    )
    statement = Call.visible_to(actor).options(columns, joinedload(Call.programme), raiseload("*"))
    others = Call.programme_id != cohort.programme_id
    return db.session.scalars(
        statement.order_by(others, Call.closes_at.desc(), Call.id).limit(100)
    ).all()


def states_of_applications(call: Call) -> frozenset[ApplicationState]:
    """Return the states that applications to a call are in: at most as many as there are states."""
    statement = select(Application.state).where(Application.call_id == call.id).distinct()
    return frozenset(db.session.scalars(statement))


def is_answered(call: Call) -> bool:
    """Tell whether anybody ever began to answer a call, or has more time than others to do so."""
    begun = select(Application.id).where(Application.call_id == call.id)
    extended = select_extensions(call)
    return bool(db.session.scalar(select(or_(begun.exists(), extended.exists()))))


def has_pending_decisions(call: Call) -> bool:
    """Tell whether a decision about an application to this call is prepared and not published."""
    pending = (
        select(ApplicationDecision.id)
        .join(ApplicationDecision.application)
        .where(Application.call_id == call.id, ApplicationDecision.state.in_(PENDING_DECISIONS))
    )
    return bool(db.session.scalar(select(pending.exists())))


def lock_applications_to_call_off(call: Call) -> Sequence[Application]:
    """Return the applications that end when their call is cancelled, locked in order of id."""
    statement = select(Application).where(
        Application.call_id == call.id, Application.state.in_(CALLS_OFF)
    )
    return db.session.scalars(
        statement.order_by(Application.id).with_for_update(of=Application)
    ).all()


def own_application(call: Call, organisation_id: UUID, *, actor: Actor) -> Application | None:
    """Return an organisation's live application to a call, if any."""
    statement = Application.visible_to(actor).where(
        Application.call_id == call.id,
        Application.organisation_id == organisation_id,
        Application.state.in_(LIVE_STATES),
    )
    only = load_only(Application.id, Application.state, Application.reference)
    return db.session.scalar(statement.options(only, raiseload("*")))


def open_applicants_without_reader(call: Call, *, actor: Actor, now: datetime) -> Sequence[str]:
    """Name the companies with an open application where letters about it reach nobody."""
    is_open = (Application.call_id == call.id) & Application.state.in_(CALLS_OFF)
    return applicants_without_reader(is_open, actor=actor, now=now)


def applicants_without_reader(
    which: ColumnElement[bool], *, actor: Actor, now: datetime
) -> Sequence[str]:
    """Name the companies behind some applications where letters about them reach nobody."""
    readers = (
        select_affiliated(Application.organisation_id, now=now)
        .where(Affiliation.role.in_(BINDING) | (Person.id == Application.lead_id))
        .where(*is_notified(), is_reachable())
    )
    names = (
        Application.visible_to(actor)
        .join(Application.organisation)
        .with_only_columns(Organisation.display_name)
        .where(which, ~readers.exists())
    )
    return db.session.scalars(names.order_by(Organisation.name_key)).all()
