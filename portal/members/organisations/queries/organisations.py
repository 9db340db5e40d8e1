"""Organisations as their own people see them."""

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, Select, case, exists, func, select
from sqlalchemy.orm import aliased, contains_eager, joinedload

from portal.core import clock
from portal.core.errors import Missing, require_found
from portal.extensions import db
from portal.members.organisations import policy
from portal.members.organisations.rules import memberships
from portal.models import (
    Actor,
    Affiliation,
    EndReason,
    Field,
    Invitation,
    InvitationState,
    JoinRequest,
    Membership,
    MembershipPeriod,
    MembershipStatus,
    Organisation,
    Person,
    PersonVisibility,
    RequestState,
    ResultRow,
    Tag,
    organisation_tag,
)
from portal.models.members.visibility import counted_as, visible_column
from portal.platform import cluster, tokens
from portal.platform.organisations import MOST_PEOPLE

FormerOrganisation = aliased(Organisation)
Following = aliased(Membership)


def organisation(slug: str, *, actor: Actor) -> Organisation:
    """Find an organisation that this person may know of, also by what became a part of it."""
    seen = with_tags(Organisation.visible_to(actor))
    here = db.session.scalars(seen.where(Organisation.slug == slug)).unique().first()
    former = seen.where(includes_former(slug))
    return require_found(here or db.session.scalars(former).unique().first())


def with_tags(statement: Select[Organisation]) -> Select[Organisation]:
    """Read organisations with their tags.

    Joined one by one: of `joinedload` SQLite would first put together the tags of all there are.
    """
    return (
        statement.outerjoin(organisation_tag, organisation_tag.c.organisation_id == Organisation.id)
        .outerjoin(Tag, Tag.id == organisation_tag.c.tag_id)
        .options(contains_eager(Organisation.tags))
        .order_by(Tag.key)
    )


def includes_former(slug: str) -> ColumnElement[bool]:
    """Return the condition for the organisation that this slug was merged into."""
    whole = select(FormerOrganisation.merged_into_id).where(FormerOrganisation.slug == slug)
    return Organisation.id == whole.scalar_subquery()


def own_organisation(slug: str, *, actor: Actor) -> Organisation:
    """Find an organisation behind its public page: for its own people and staff."""
    known_organisation = organisation(slug, actor=actor)
    if not policy.sees_people(actor, known_organisation):
        raise Missing
    return known_organisation


def tags() -> Sequence[Tag]:
    """Return the sectors and technologies to choose from."""
    return db.session.scalars(select(Tag).order_by(Tag.label_en)).all()


def active_people(organisation_id: UUID, *, actor: Actor) -> Sequence[ResultRow]:
    """Return who belongs to an organisation now, with their roles and what they let be seen."""
    viewer = counted_as(organisation_id, actor=actor, member=False)
    mine = Person.id == actor.id
    rows = (
        Affiliation.visible_to(actor)
        .join(Person, Person.id == Affiliation.person_id)
        .outerjoin(PersonVisibility, PersonVisibility.person_id == Person.id)
        .where(Affiliation.organisation_id == organisation_id, Affiliation.ends_at.is_(None))
        .with_only_columns(
            Affiliation.id,
            Affiliation.role,
            Affiliation.title,
            Affiliation.starts_at,
            Person.id.label("person_id"),
            Person.name,
            Person.state,
            case((mine, Person.email), else_=visible_column(Field.EMAIL, viewer=viewer)).label(
                "email"
            ),
            case((mine, Person.phone), else_=visible_column(Field.PHONE, viewer=viewer)).label(
                "phone"
            ),
        )
        .order_by(Person.name_key, Affiliation.id)
        .limit(MOST_PEOPLE)
    )
    return db.session.execute(rows).all()


def affiliation(slug: str, id: UUID, *, actor: Actor) -> Affiliation:
    """Find what somebody is in an organisation."""
    rows = (
        Affiliation.visible_to(actor)
        .join(Organisation, Organisation.id == Affiliation.organisation_id)
        .where(Affiliation.id == id, Organisation.slug == slug)
        .options(joinedload(Affiliation.person), joinedload(Affiliation.organisation))
    )
    return require_found(db.session.scalar(rows))


def invitations(organisation_id: UUID, *, actor: Actor) -> Sequence[Invitation]:
    """Return the invitations of an organisation that wait for an answer."""
    pending = Invitation.visible_to(actor).where(
        Invitation.organisation_id == organisation_id, Invitation.state == InvitationState.PENDING
    )
    return db.session.scalars(pending.order_by(Invitation.email).limit(MOST_PEOPLE)).all()


def pending_invitation(slug: str, id: UUID, *, actor: Actor) -> Invitation:
    """Find an invitation that an organisation sent."""
    rows = (
        Invitation.visible_to(actor)
        .join(Organisation, Organisation.id == Invitation.organisation_id)
        .where(Invitation.id == id, Organisation.slug == slug)
        .options(joinedload(Invitation.organisation))
    )
    return require_found(db.session.scalar(rows))


def invitation(key: str, *, actor: Actor | None) -> Invitation:
    """Find an invitation by the secret in its letter, or by its id for whom it is meant."""
    rows = select(Invitation).options(
        joinedload(Invitation.organisation), joinedload(Invitation.invited_by)
    )
    by_letter = Invitation.token_hash == tokens.digest(key)
    if actor and actor.verified and (id := parse_id(key)):
        own = (Invitation.id == id) & (Invitation.holder_id == actor.id)
        return require_found(db.session.scalar(rows.where(own)))
    return require_found(db.session.scalar(rows.where(by_letter)))


def old_invitation(key: str, *, actor: Actor | None) -> Invitation | None:
    """Find an invitation as above; one whose letter was replaced is none."""
    try:
        return invitation(key, actor=actor)
    except Missing:
        return None


def parse_id(text: str) -> UUID | None:
    """Parse a UUID; None if the text is none."""
    try:
        return UUID(text)
    except ValueError:
        return None


def join_requests(organisation_id: UUID, *, actor: Actor) -> Sequence[JoinRequest]:
    """Return the requests to join an organisation that wait for this person's answer."""
    rows = (
        JoinRequest.visible_to(actor)
        .where(
            JoinRequest.organisation_id == organisation_id,
            JoinRequest.state == RequestState.OPEN,
            JoinRequest.person_id != actor.id,
        )
        .options(joinedload(JoinRequest.person))
    )
    return db.session.scalars(rows.order_by(JoinRequest.id).limit(100)).all()


def join_request(id: UUID, *, actor: Actor) -> JoinRequest:
    """Find a request to join an organisation."""
    rows = JoinRequest.visible_to(actor).where(JoinRequest.id == id)
    rows = rows.options(joinedload(JoinRequest.organisation), joinedload(JoinRequest.person))
    return require_found(db.session.scalar(rows))


def running_first() -> Sequence[ColumnElement[Any]]:
    """Order an organisation's memberships: the first is the one that is shown and changed.

    That is the one that runs, else the one to come, else the last that began or was resigned from:
    an exclusion, say, is taken back at the one that ran, not at the one that was to follow.
    """
    today, end = cluster.today(now=clock.now()), func.coalesce(Membership.ends_on, date.max)
    first = MembershipPeriod.from_on
    begun, lasts = Membership.periods.any((first <= today) & (first <= end)), end > today
    resigned = ~lasts & Membership.end_reason.is_not_distinct_from(EndReason.RESIGNED)
    has_periods = Membership.periods.any()
    order = lasts, begun | (resigned & has_periods), has_periods, end, begun, Membership.number
    return [each.desc() for each in order]


def is_followed() -> ColumnElement[bool]:
    """Return what is true of a membership that ends, and a `Following` one that begins after it."""
    first, end = MembershipPeriod.from_on, func.coalesce(Following.ends_on, date.max)
    begins = exists().where(
        MembershipPeriod.membership_id == Following.id, Membership.ends_on <= first, first < end
    )
    is_own = Following.organisation_id == Membership.organisation_id
    return is_own & begins.correlate_except(MembershipPeriod)


def next_membership(membership: Membership) -> Membership | None:
    """Return the membership that follows one that ends, if it is entered already."""
    if membership.ends_on is None:
        return None
    rows = select(Following).where(Membership.id == membership.id, is_followed())
    return db.session.scalar(rows.order_by(Following.number.desc()).limit(1))


def unended_membership(organisation_id: UUID) -> Membership | None:
    """Return the membership of an organisation that has no last day; it cannot have two."""
    unended = select(Membership).filter_by(organisation_id=organisation_id, ends_on=None)
    return db.session.scalar(unended)


def select_shown_membership(organisation_id: UUID, *, actor: Actor) -> Select[Membership]:
    """Select the membership of an organisation that its pages show, with its periods."""
    return (
        Membership.visible_to(actor)
        .where(Membership.organisation_id == organisation_id)
        .order_by(*running_first())
        .limit(1)
        .options(joinedload(Membership.periods).joinedload(MembershipPeriod.tier))
    )


def membership_of(organisation_id: UUID, *, actor: Actor) -> Membership | None:
    """Return that membership, if there is any."""
    shown = select_shown_membership(organisation_id, actor=actor)
    return db.session.scalars(shown).unique().one_or_none()


def membership_and_next(
    organisation_id: UUID, *, actor: Actor
) -> tuple[Membership | None, Membership | None]:
    """Return that membership and the one that follows it, in one statement."""
    both = (
        select_shown_membership(organisation_id, actor=actor)
        .add_columns(Following)
        .outerjoin(Following, is_followed())
        .order_by(Following.number.desc())
        .options(joinedload(Following.periods).joinedload(MembershipPeriod.tier))
    )
    return db.session.execute(both).unique().one_or_none() or (None, None)


def membership_status(
    organisation_id: UUID, *, actor: Actor, now: datetime
) -> tuple[Membership | None, MembershipStatus | None]:
    """Return an organisation's membership, if any, and how it stands today."""
    membership = membership_of(organisation_id, actor=actor)
    return membership, status_today(membership, now=now) if membership else None


def status_today(membership: Membership, *, now: datetime) -> MembershipStatus:
    """Return how a membership stands today."""
    day = cluster.today(now=now)
    return memberships.status(membership, membership.periods, today=day, grace=cluster.grace())
