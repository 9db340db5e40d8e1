"""What waits on desks about becoming a member: parts of the one statement that reads a desk."""

from collections.abc import Collection
from uuid import UUID

from sqlalchemy import Select, String, case, cast, exists, literal, or_, select

from portal.members.desk_query import TaskQuery
from portal.models import (
    OPEN_JOINING,
    Affiliation,
    JoiningState,
    MembershipApplication,
    Organisation,
    Person,
    PersonState,
    StaffGrant,
    StaffRole,
)
from portal.models.base import is_one_of
from portal.platform.auth.roles import WAITS_AFTER_MERGE

DECIDE = "decide"


def select_to_decide(person_id: UUID) -> TaskQuery:
    """Select what somebody of the staff has to answer: theirs, nobody's, or what needs a second.

    What was promised first comes first. One whose handler has left the staff, is blocked or has
    joined the applicant is nobody's.
    """
    colleagues = select_colleagues(person_id)
    first, handler = MembershipApplication.first_approved_by_id, MembershipApplication.handler_id
    has_joined = exists().where(
        Affiliation.person_id == handler,
        Affiliation.organisation_id == MembershipApplication.organisation_id,
        Affiliation.ends_at.is_(None) | WAITS_AFTER_MERGE,
    )
    return (
        select(
            literal(DECIDE).label("kind"),
            MembershipApplication.id,
            Organisation.display_name.label("name"),
            literal("").label("slug"),
            MembershipApplication.promised_at.label("at"),
        )
        .join(Organisation, Organisation.id == MembershipApplication.organisation_id)
        .where(
            MembershipApplication.state == JoiningState.SUBMITTED,
            or_(
                first.is_(None) & (handler.is_(None) | handler.not_in(colleagues) | has_joined),
                first != person_id,
            ),
        )
        .order_by(MembershipApplication.promised_at)
    )


def select_own(organisation_ids: Collection[UUID]) -> TaskQuery:
    """Select the applications that somebody's organisations have going; the kind is the state."""
    state = MembershipApplication.state
    at = case(
        (state == JoiningState.ASKED, MembershipApplication.answer_by),
        (state == JoiningState.SUBMITTED, MembershipApplication.promised_at),
        else_=MembershipApplication.created_at,
    )
    return (
        select(
            cast(state, String).label("kind"),
            MembershipApplication.id,
            Organisation.display_name.label("name"),
            literal("").label("slug"),
            at.label("at"),
        )
        .join(Organisation, Organisation.id == MembershipApplication.organisation_id)
        .where(
            is_one_of(state, OPEN_JOINING),
            MembershipApplication.organisation_id.in_(organisation_ids),
        )
        .order_by(MembershipApplication.id)
    )


def select_colleagues(person_id: UUID) -> Select[UUID]:
    """Select the others who look after membership today."""
    return (
        select(StaffGrant.person_id)
        .join(StaffGrant.person)
        .where(
            StaffGrant.role.in_((StaffRole.MEMBERSHIP, StaffRole.ADMINISTRATOR)),
            StaffGrant.ends_at.is_(None),
            Person.state == PersonState.ACTIVE,
            Person.id != person_id,
        )
    )
