"""The past in a merge of organisations: a company that is taken over keeps what is over."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, false, select
from sqlalchemy.orm import aliased

from portal.core import clock
from portal.extensions import db
from portal.models import (
    Affiliation,
    Application,
    Delegate,
    Event,
    FigureRequest,
    FigureRequestState,
    FormerHolder,
    Membership,
    Organisation,
    Participation,
    Registration,
)
from portal.models.members.merges import have_own_numbers
from portal.models.programmes.figures import is_withdrawn
from portal.platform.cluster import today

Owed = aliased(FigureRequest)


def record_former_holder(survivor: Organisation, duplicate: Organisation, *, now: datetime) -> None:
    """Keep whose the memberships and roles were that move, for the register of earlier days."""
    holder = {"organisation_id": duplicate.id, "to_on": today(now=now), "created_at": now}
    is_takeover = have_own_numbers(survivor, duplicate)
    for model in (Membership, Affiliation):
        held = db.session.scalars(select(model.id).filter_by(organisation_id=duplicate.id)).all()
        db.session.add_all(
            FormerHolder(held_id=id, is_takeover=is_takeover, **holder) for id in held
        )


def with_what_is_over(
    stay: Mapping[str, ColumnElement[bool]],
    survivor: Organisation,
    duplicate: Organisation,
    *,
    same_business: bool = False,
) -> Mapping[str, ColumnElement[bool]]:
    """Add to the rows that stay, by table, those that a company keeps when it is taken over."""
    if same_business or not have_own_numbers(survivor, duplicate):
        return stay
    over = rows_that_are_over(places_that_move(stay, duplicate))
    return {**stay, **{table: over[table] | stay.get(table, false()) for table in over}}


def places_that_move(
    stay: Mapping[str, ColumnElement[bool]], duplicate: Organisation
) -> Sequence[UUID]:
    """Return the places in cohorts that go on under the buyer."""
    running = select(Participation.id).filter_by(organisation_id=duplicate.id, left_on=None)
    return db.session.scalars(running.where(~stay[Participation.__tablename__])).all()


def rows_that_are_over(going_on: Sequence[UUID]) -> dict[str, ColumnElement[bool]]:
    """Return by table what tells of the past. As the buyer's, its figures would read as growth.

    Of requests for figures only one that is empty and may still be asked moves, with a place that
    goes on under the buyer.
    """
    has_left = Participation.left_on.is_not(None)
    still_owed = select(Owed.id).where(
        Owed.participation_id.in_(going_on),
        (Owed.state == FigureRequestState.OPEN) | is_withdrawn(Owed),
        ~Owed.values.any(),
    )
    past = select(Event.id).where(Event.ends_at <= clock.now())
    return {
        "application": Application.ended_at.is_not(None) | Application.participation.has(has_left),
        "participation": has_left,
        "figure_request": FigureRequest.id.not_in(still_owed),
        "delegate": Delegate.event_id.in_(past),
        "registration": Registration.event_id.in_(past),
    }
