"""The list of applications for staff: overdue ones come first."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import ColumnElement
from sqlalchemy.orm import aliased

from portal.members.memberships.queries.applications import select_handlers
from portal.models import (
    DECIDED_JOINING,
    QUEUED_JOINING,
    Actor,
    AnySelect,
    JoiningState,
    MembershipApplication,
    MembershipTier,
    Organisation,
    Person,
    ResultRow,
)
from portal.models.base import is_one_of
from portal.platform import cluster
from portal.platform.paging import Order, PageOfRows, fetch_for_file, page

Handler = aliased(Person)
MINE, NOBODYS = "mine", "nobodys"
QUEUE, LATE = "queue", "late"
#: What may be asked of the list by name: whose turn, and what became of it.
SHOWN = (QUEUE, LATE, *(state.value for state in JoiningState if state is not JoiningState.DRAFT))


@dataclass(frozen=True)
class ApplicationFilter:
    """Which applications staff want to see. Unknown values filter nothing."""

    show: str = QUEUE
    whose: str = ""

    @classmethod
    def of(cls, show: str, whose: str) -> "ApplicationFilter":
        """Read a filter from query parameters."""
        return cls(show if show in SHOWN else QUEUE, whose if whose in (MINE, NOBODYS) else "")

    def parameters(self) -> dict[str, str]:
        """Return the filter as query parameters."""
        parameters = {"show": self.show if self.show != QUEUE else "", "whose": self.whose}
        return {name: value for name, value in parameters.items() if value}


def queue(
    filters: ApplicationFilter, mark: str | None, *, actor: Actor, now: datetime
) -> PageOfRows:
    """Return a page of applications: those to answer by the promised day, those over the latest."""
    return page(select_applications(filters, actor=actor, now=now), order_of(filters), mark)


def every_application(
    filters: ApplicationFilter, *, actor: Actor, now: datetime
) -> Sequence[ResultRow]:
    """Return the whole list, filtered like the page, for a spreadsheet."""
    order = order_of(filters)
    columns = [column.desc() if order.descending else column for column in order.columns]
    rows = select_applications(filters, actor=actor, now=now).order_by(*columns)
    return fetch_for_file(rows)


def order_of(filters: ApplicationFilter) -> Order:
    """Sort what is over by when it was sent, and the rest by the day of the promised answer."""
    if filters.show in {state.value for state in DECIDED_JOINING}:
        return Order(MembershipApplication.submitted_at, MembershipApplication.id, descending=True)
    return Order(MembershipApplication.promised_at, MembershipApplication.id)


def select_applications(filters: ApplicationFilter, *, actor: Actor, now: datetime) -> AnySelect:
    """Select the applications that were sent and fit.

    Nobody handles those of organisations that they belong to, or after leaving the staff.
    """
    able = select_handlers(now=now).with_only_columns(Person.id)
    is_named = Handler.id.in_(able) | MembershipApplication.state.in_(DECIDED_JOINING)
    rows = (
        MembershipApplication.visible_to(actor)
        .with_only_columns(
            MembershipApplication.id,
            MembershipApplication.reference,
            MembershipApplication.state,
            MembershipApplication.submitted_at,
            MembershipApplication.promised_at,
            MembershipApplication.answer_by,
            MembershipApplication.deferred_until,
            MembershipApplication.size,
            MembershipApplication.price_ore,
            MembershipApplication.first_approved_by_id.in_(able).label("has_first_approval"),
            Organisation.display_name,
            MembershipTier.name_en,
            MembershipTier.name_nb,
            Handler.name.label("handler"),
        )
        .join(Organisation, Organisation.id == MembershipApplication.organisation_id)
        .join(MembershipTier, MembershipTier.id == MembershipApplication.tier_id)
        .outerjoin(Handler, (Handler.id == MembershipApplication.handler_id) & is_named)
        .where(
            *in_state(filters.show, now=now),
            actor.is_outside(MembershipApplication.organisation_id),
        )
    )
    if filters.whose == MINE:
        return rows.where(MembershipApplication.handler_id == actor.id)
    if filters.whose == NOBODYS:
        return rows.where(Handler.id.is_(None))
    return rows


def in_state(show: str, *, now: datetime) -> Sequence[ColumnElement[bool]]:
    """Return what is true of the applications that are asked for.

    Of one state it is said too that it is one of several, whose index is in the order of the page.
    """
    state = MembershipApplication.state
    if show == QUEUE:
        return (is_one_of(state, QUEUED_JOINING),)
    if show == LATE:
        late = cluster.day_of(MembershipApplication.promised_at) < cluster.today(now=now)
        return (is_one_of(state, QUEUED_JOINING), state == JoiningState.SUBMITTED, late)
    one = JoiningState.of(show)
    among = DECIDED_JOINING if one in DECIDED_JOINING else QUEUED_JOINING
    return (is_one_of(state, among), state == one, MembershipApplication.submitted_at.is_not(None))
