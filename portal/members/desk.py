"""The tasks on a person's desk: one statement for all kinds, and one for memberships."""

from collections.abc import Collection, Iterator, Sequence
from datetime import date, datetime, timedelta
from uuid import UUID

from sqlalchemy import Row, exists, func, literal, or_, select, union_all

from portal.extensions import db
from portal.members.accounts import policy
from portal.members.accounts.queries import mfa_resets
from portal.members.accounts.queries.email_owners import select_proven
from portal.members.desk_query import DeskTask, TaskQuery
from portal.members.imports import queries as import_queries
from portal.members.memberships.queries import (
    pending_applications,
    pending_tier_requests,
    proposed_exclusions,
    renewals,
)
from portal.members.organisations.queries import domain_tasks, senders, staff_tasks
from portal.members.privacy.queries import open_requests
from portal.models import (
    Actor,
    Affiliation,
    AffiliationRole,
    Cluster,
    EnquiryState,
    Invitation,
    InvitationState,
    JoinRequest,
    Membership,
    MembershipEnquiry,
    MembershipPeriod,
    MembershipTier,
    Organisation,
    Person,
    RequestState,
    StaffGrant,
    TierRequest,
    TierRequestState,
)
from portal.models.members.membership import not_suspended
from portal.platform import cluster
from portal.platform.auth.roles import helps_here
from portal.platform.cluster import today

CONFIRM, ANSWER, LET_IN, ACCEPT, ASKED = "confirm", "answer", "let in", "accept", "asks to join"
REGISTER = "register"
#: What a new portal needs first, in this order.
KINDS, COLLEAGUES, MEMBERS = "kinds", "colleagues", "members"
#: Whoever works alone for so long is not asked to let colleagues in.
ALONE = timedelta(days=30)
#: So many of each kind stand on a desk; the rest is in the lists.
MOST = 10


def tasks(*, actor: Actor, now: datetime) -> Sequence[DeskTask]:
    """Return what waits for this person: kind, id, name, slug and since when or until when."""
    parts = [*tasks_of_staff(actor, now=now), *own_tasks(actor, now=now)]
    if not parts:
        return ()
    return db.session.execute(union_all(*map(first_of, parts))).all()


def tasks_of_staff(actor: Actor, *, now: datetime) -> Iterator[TaskQuery]:
    """Select what waits for administrators, and for staff who look after membership."""
    if policy.administrator(actor):
        yield mfa_resets.select_tasks(actor.id)
        yield from first_steps(actor.id, now=now)
    if policy.membership_staff(actor):
        is_of_others = actor.is_outside(Organisation.id)
        yield join_requests().where(JoinRequest.person_id != actor.id)
        yield select_unconfirmed().where(is_of_others)
        yield enquiries(actor.id)
        yield pending_applications.select_to_decide(actor.id).where(is_of_others)
        yield staff_tasks.select_successions()
        yield staff_tasks.select_proposals().where(is_of_others)
        yield staff_tasks.select_register_news().where(is_of_others)
        yield staff_tasks.select_merges(actor.id, of_staff=policy.administrator(actor))
        yield open_requests.select_open_requests(actor.id)
        yield domain_tasks.select_unverified().where(is_of_others)
        yield proposed_exclusions.select_to_decide(actor.id).where(is_of_others)
        yield pending_tier_requests.select_to_answer(actor.id).where(is_of_others)
        yield renewals.select_due(now=now)
        yield import_queries.select_to_confirm(actor.id)
        yield import_queries.select_to_invite(now=now)


def first_steps(person_id: UUID, *, now: datetime) -> Iterator[TaskQuery]:
    """Select what a new portal still lacks: kinds of membership, other staff, members.

    Whoever has let no colleague in for a while runs the portal alone.
    """
    others = exists().where(StaffGrant.person_id != person_id, StaffGrant.ends_at.is_(None))
    there = {
        KINDS: exists(MembershipTier.id),
        COLLEAGUES: or_(others, Cluster.created_at <= now - ALONE),
        MEMBERS: exists(Membership.id),
    }
    for kind, statement in there.items():
        yield select(
            literal(kind).label("kind"),
            Cluster.id,
            Cluster.name.label("name"),
            literal("").label("slug"),
            Cluster.created_at.label("at"),
        ).where(~statement)


def own_tasks(actor: Actor, *, now: datetime) -> Iterator[TaskQuery]:
    """Select what waits for somebody in their organisations, and for themselves."""
    administered = [
        standing.organisation_id
        for standing in actor.standings
        if standing.role is AffiliationRole.ADMINISTRATOR
    ]
    if administered and not policy.membership_staff(actor):
        yield join_requests(administered)
        yield staff_tasks.select_successions(administered)
    if actor.represented_ids:
        yield pending_applications.select_own(actor.represented_ids)
    if actor.verified:
        yield invitations(actor.id, now=now)
        yield own_join_requests(actor.id)
        if not actor.standings and not actor.is_staff_of_any:
            yield domain_tasks.select_offers(actor.id)
            if not actor.seats:
                yield without_organisation(actor.id, now=now)


def first_of(part: TaskQuery) -> TaskQuery:
    """Take the first of one kind; SQLite wants a limit inside a union wrapped."""
    return select(part.limit(MOST).subquery())


def select_unconfirmed() -> TaskQuery:
    """Select the organisations that nobody confirmed, but none that all have left.

    The newest come first: one that is never confirmed must not keep them off the desk.
    """
    had_people = exists().where(Affiliation.organisation_id == Organisation.id)
    return (
        select(
            literal(CONFIRM).label("kind"),
            Organisation.id,
            Organisation.display_name.label("name"),
            Organisation.slug.label("slug"),
            Organisation.created_at.label("at"),
        )
        .where(
            Organisation.confirmed_at.is_(None),
            Organisation.merged_into_id.is_(None),
            ~had_people | had_people.where(Affiliation.ends_at.is_(None)),
        )
        .order_by(Organisation.created_at.desc())
    )


def enquiries(person_id: UUID) -> TaskQuery:
    """Select the unanswered enquiries that no colleague has taken, the oldest first."""
    colleagues = pending_applications.select_colleagues(person_id)
    taken = MembershipEnquiry.state == EnquiryState.TAKEN
    theirs = taken & MembershipEnquiry.handled_by_id.not_in(colleagues)
    return (
        select(
            literal(ANSWER).label("kind"),
            MembershipEnquiry.id,
            MembershipEnquiry.organisation_name.label("name"),
            literal("").label("slug"),
            MembershipEnquiry.created_at.label("at"),
        )
        .where(or_(MembershipEnquiry.state == EnquiryState.NEW, theirs))
        .order_by(MembershipEnquiry.created_at)
    )


def join_requests(
    organisation_ids: Collection[UUID] | None = None,
) -> TaskQuery:
    """Select the requests to join some organisations, or any, the oldest first."""
    rows = (
        select(
            literal(LET_IN).label("kind"),
            JoinRequest.id,
            Person.name.label("name"),
            Organisation.display_name.label("slug"),
            JoinRequest.created_at.label("at"),
        )
        .join(Person, Person.id == JoinRequest.person_id)
        .join(Organisation, Organisation.id == JoinRequest.organisation_id)
        .where(JoinRequest.state == RequestState.OPEN)
        .order_by(JoinRequest.created_at)
    )
    if organisation_ids is None:
        return rows
    return rows.where(JoinRequest.organisation_id.in_(organisation_ids))


def own_join_requests(person_id: UUID) -> TaskQuery:
    """Select where somebody asked to join, and has no answer."""
    return (
        select(
            literal(ASKED).label("kind"),
            JoinRequest.id,
            Organisation.display_name.label("name"),
            Organisation.slug.label("slug"),
            JoinRequest.created_at.label("at"),
        )
        .join(Organisation, Organisation.id == JoinRequest.organisation_id)
        .where(JoinRequest.person_id == person_id, JoinRequest.state == RequestState.OPEN)
        .order_by(JoinRequest.created_at)
    )


def without_organisation(person_id: UUID, *, now: datetime) -> TaskQuery:
    """Select somebody who came for no other reason than to bring an organisation, and has not."""
    has_request = exists().where(
        JoinRequest.person_id == person_id, JoinRequest.state == RequestState.OPEN
    )
    return select(
        literal(REGISTER).label("kind"),
        Person.id,
        Person.name.label("name"),
        literal("").label("slug"),
        Person.created_at.label("at"),
    ).where(Person.id == person_id, ~has_request, ~helps_here(person_id, now=now))


def invitations(person_id: UUID, *, now: datetime) -> TaskQuery:
    """Select the invitations that wait for somebody with an address."""
    return (
        select(
            literal(ACCEPT).label("kind"),
            Invitation.id,
            Organisation.display_name.label("name"),
            Organisation.slug.label("slug"),
            Invitation.expires_at.label("at"),
        )
        .join(Organisation, Organisation.id == Invitation.organisation_id)
        .where(
            Invitation.email.in_(select_proven(person_id)),
            Invitation.state == InvitationState.PENDING,
            Invitation.expires_at > now,
            senders.is_from_inviter(now=now),
        )
        .order_by(Invitation.expires_at)
    )


def last_periods(
    *, actor: Actor, until: date, now: datetime
) -> Sequence[Row[str, str, UUID, date, bool, bool]]:
    """Return the memberships of this person's organisations that run out by a day."""
    last_day = func.max(MembershipPeriod.to_on)
    has_request = exists().where(
        TierRequest.membership_id == Membership.id, TierRequest.state == TierRequestState.ASKED
    )
    rows = (
        select(
            Organisation.display_name.label("name"),
            Organisation.slug,
            Organisation.id,
            last_day.label("to_on"),
            has_request.label("has_asked"),
            not_suspended(today(now=now)).label("is_renewable"),
        )
        .join(Membership, Membership.organisation_id == Organisation.id)
        .join(MembershipPeriod, MembershipPeriod.membership_id == Membership.id)
        .where(Organisation.id.in_(actor.organisation_ids), Membership.ends_on.is_(None))
        .group_by(Organisation.id, Membership.id)
        .having(last_day <= until, last_day > today(now=now) - cluster.grace())
    )
    return db.session.execute(rows).all()
