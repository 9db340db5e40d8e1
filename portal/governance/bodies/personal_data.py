"""What bodies keep about people."""

from sqlalchemy import func

from portal.core.wording import N_
from portal.models import Body, BodySeat, Organisation, SeatRequest
from portal.platform.personal_data import DataCategory, Erasure, by_person, register

BODY_NAME = func.coalesce(func.nullif(Body.name_en, ""), Body.name_nb)
CATEGORIES = (
    DataCategory(
        key="seats",
        label=N_("Seats in boards and groups of the cluster"),
        model=BodySeat,
        keys=(BodySeat.person_id,),
        belongs_to=by_person(BodySeat.person_id),
        exported=(
            BODY_NAME.label("body"), Organisation.display_name.label("organisation"),
            BodySeat.role, BodySeat.starts_at, BodySeat.ends_at,
        ),
        joined=lambda rows: rows.join(Body, Body.id == BodySeat.body_id).outerjoin(
            Organisation, Organisation.id == BodySeat.organisation_id
        ),
        on_erasure=Erasure.KEPT,
        reason=N_("Who governed the cluster, and when, is part of its history. It holds no name."),
    ),
    DataCategory(
        key="seat_requests",
        label=N_("Seats that they asked for"),
        model=SeatRequest,
        keys=(SeatRequest.person_id,),
        belongs_to=by_person(SeatRequest.person_id),
        exported=(
            BODY_NAME.label("body"), SeatRequest.message, SeatRequest.state, SeatRequest.created_at,
        ),
        joined=lambda rows: rows.join(Body, Body.id == SeatRequest.body_id),
        on_erasure=Erasure.DELETED,
        reason=N_("Nobody needs them any more."),
    ),
)  # fmt: skip


def init_app() -> None:
    """Register the personal data that is stored, its purpose, and how it is exported."""
    register(*CATEGORIES)
