"""Two organisations become one: what they did goes together, and nobody gains a role by it."""

from collections import Counter
from datetime import datetime
from enum import StrEnum

from sqlalchemy import ColumnElement, and_, delete, select, true, update

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.memberships.service.memberships import end_membership
from portal.members.merges import reference_rules, roles
from portal.members.merges.mails import organisations_merged
from portal.members.organisations.queries.organisations import today
from portal.members.organisations.service import successions
from portal.members.organisations.service.identity_proposals import replace
from portal.members.organisations.workflow import INVITATION
from portal.models import (
    ACTIVE_STATES,
    LIVE_STATES,
    Actor,
    Application,
    ConsultationResponse,
    ControlLink,
    DeadlineExtension,
    Delegate,
    EndReason,
    Event,
    Invitation,
    InvitationState,
    Membership,
    MembershipApplication,
    NumberKind,
    Organisation,
    Participation,
    Registration,
    Succession,
    TicketType,
    article_organisation,
)
from portal.models.members.applications import OPEN_JOINING
from portal.platform import mail
from portal.platform.organisations import people_to_notify

APPLIES = Sentence(
    N_("The one that would become a part of the other is applying for membership. Decide that or"
       " have it taken back first.")
)  # fmt: skip


class Outcome(StrEnum):
    """What becomes of two registrations for one event: nobody loses or gains a place by a merge.

    They stay two where invoices need two references, and stay with their organisations where the
    two together have more people than one may have.
    """

    ONE = "registrations_join"
    BESIDE = "registrations_beside"
    APART = "registrations_stay"


def check(_kept: Organisation, lost: Organisation) -> None:
    """Refuse what cannot be brought together now."""
    applies = select(MembershipApplication.id).where(
        MembershipApplication.organisation_id == lost.id,
        MembershipApplication.state.in_(OPEN_JOINING),
    )
    if db.session.scalar(applies.limit(1)):
        raise Refused(APPLIES)


def have_own_numbers(kept: Organisation, lost: Organisation) -> bool:
    """Tell whether the two are registered companies, each with a number of its own."""
    own = (kept.country, kept.number), (lost.country, lost.number)
    return bool(kept.number and lost.number) and own[0] != own[1]


def merge(kept: Organisation, lost: Organisation, *, actor: Actor, now: datetime) -> None:
    """Make one organisation of two: part of a deed."""
    mail.queue(*organisations_merged(kept, lost, people_to_notify(lost.id, true(), now=now)))
    roles.end_roles(kept, lost, actor=actor, now=now)
    roles.lapse_requests(kept, lost, actor=actor, now=now)
    revoke_invitations(lost, actor=actor, now=now)
    if membership := second_membership(kept, lost):
        day = today(now=now)
        end_membership(membership, day, reason=EndReason.MERGED, actor=actor, now=now)
    replace(lost, actor=actor, now=now)
    successions.call_off(Succession.organisation_id == lost.id, actor=actor, now=now)
    move_rows(kept, lost)
    lost.merged_into_id, lost.listed = kept.id, False
    if lost.number and not kept.number:
        move_number(kept, lost)
    db.session.flush()


def revoke_invitations(lost: Organisation, *, actor: Actor, now: datetime) -> None:
    """Withdraw the invitations to the one that goes."""
    invited = select(Invitation).where(
        Invitation.organisation_id == lost.id, Invitation.state == InvitationState.PENDING
    )
    for invitation in db.session.scalars(invited).all():
        INVITATION.make("lapse", invitation, actor=actor, now=now)
        invitation.answered_at = now


def second_membership(kept: Organisation, lost: Organisation) -> Membership | None:
    """Return the membership that ends, where both have one: that of the one that goes."""
    rows = select(Membership).where(
        Membership.organisation_id.in_((kept.id, lost.id)), Membership.ends_on.is_(None)
    )
    live = {row.organisation_id: row for row in db.session.scalars(rows)}
    return live.get(lost.id) if kept.id in live else None


def move_rows(kept: Organisation, lost: Organisation) -> None:
    """Move what the one did to the other, but for what the other has already."""
    lock_events(lost)
    events = shared_events(kept, lost)
    full = [event.id for event, outcome in events.items() if outcome is Outcome.APART]
    stories = article_organisation.c
    told = select(stories.article_id).where(stories.organisation_id == kept.id)
    twice = (stories.organisation_id == lost.id, stories.article_id.in_(told))
    db.session.execute(delete(article_organisation).where(*twice))
    at_full_events = {
        "delegate": Delegate.event_id.in_(full),
        "registration": Registration.event_id.in_(full),
    }
    both = (kept.id, lost.id)
    db.session.execute(
        delete(ControlLink).where(ControlLink.parent_id.in_(both), ControlLink.child_id.in_(both))
    )
    reference_rules.apply_rules(kept, lost, stay=rows_that_stay(kept) | at_full_events)
    for event, outcome in events.items():
        if outcome is Outcome.ONE:
            unite(event, kept)
    renamed = update(Application).where(Application.organisation_id == kept.id)
    db.session.execute(renamed.values(applicant_key=kept.name_key))


def rows_that_stay(kept: Organisation) -> dict[str, ColumnElement[bool]]:
    """Return which rows stay with the one that goes, by table: the other has the like."""
    calls = select(Application.call_id).where(
        Application.organisation_id == kept.id, Application.state.in_(LIVE_STATES)
    )
    cohorts = select(Participation.cohort_id).where(Participation.organisation_id == kept.id)
    extended = select(DeadlineExtension.call_id).where(DeadlineExtension.organisation_id == kept.id)
    heard = select(ConsultationResponse.consultation_id).where(
        ConsultationResponse.organisation_id == kept.id
    )
    rows: dict[str, ColumnElement[bool]] = {
        "consultation_response": ConsultationResponse.consultation_id.in_(heard),
        "deadline_extension": DeadlineExtension.call_id.in_(extended),
        "application": and_(Application.state.in_(LIVE_STATES), Application.call_id.in_(calls)),
        "participation": Participation.cohort_id.in_(cohorts),
    }
    if kept.number:  # figures go where the number goes; another company's stay what they are
        rows |= {"company_accounts": true(), "company_group_link": true()}
    return rows


def move_number(kept: Organisation, lost: Organisation) -> None:
    """Let the number of the one that goes go along."""
    kind, number, country = lost.number_kind, lost.number, lost.country
    lost.number_kind, lost.number = NumberKind.NONE, None
    db.session.flush()  # a number is one organisation's at a time
    kept.number_kind, kept.number, kept.country = kind, number, country


def lock_events(lost: Organisation) -> None:
    """Let nobody register for the events of the one that goes until the merge is kept."""
    theirs = select(Registration.event_id).where(Registration.organisation_id == lost.id)
    rows = select(Event.id).where(Event.id.in_(theirs)).order_by(Event.id)
    db.session.execute(rows.with_for_update(key_share=True)).all()


def shared_events(kept: Organisation, lost: Organisation) -> dict[Event, Outcome]:
    """Return the events for which both are registered, each with what becomes of that."""
    own, theirs = (
        select(Registration.event_id).where(Registration.organisation_id == each.id)
        for each in (kept, lost)
    )
    rows = select(Event).where(Event.id.in_(own), Event.id.in_(theirs))
    events = db.session.scalars(rows.order_by(Event.starts_at, Event.id)).all()
    return {event: find_outcome(event, kept, lost) for event in events}


def find_outcome(event: Event, kept: Organisation, lost: Organisation) -> Outcome:
    """Say what becomes of what both have at an event."""
    if not fits_maximum(event, kept, lost):
        return Outcome.APART
    references = select(Registration.purchase_reference).where(
        Registration.event_id == event.id,
        Registration.organisation_id.in_((kept.id, lost.id)),
        Registration.purchase_reference != "",
    )
    several = len(set(db.session.scalars(references))) > 1
    return Outcome.BESIDE if several else Outcome.ONE


def fits_maximum(event: Event, kept: Organisation, lost: Organisation) -> bool:
    """Tell whether the two together have no more people than one organisation may have."""
    tickets = (
        select(TicketType)
        .join(Delegate, Delegate.ticket_id == TicketType.id)
        .where(
            Delegate.event_id == event.id,
            Delegate.organisation_id.in_((kept.id, lost.id)),
            Delegate.state.in_(ACTIVE_STATES),
        )
    )
    people = Counter(db.session.scalars(tickets))
    limits = [(ticket.max_per_organisation, number) for ticket, number in people.items()]
    limits.append((event.max_per_organisation, people.total()))
    return all(most is None or number <= most for most, number in limits)


def unite(event: Event, organisation: Organisation) -> None:
    """Make one registration of all that an organisation has for an event: the oldest stays."""
    rows = select(Registration).where(
        Registration.event_id == event.id, Registration.organisation_id == organisation.id
    )
    oldest_first = rows.order_by(Registration.created_at, Registration.id)
    fresh = oldest_first.execution_options(populate_existing=True)
    found = db.session.scalars(fresh).all()
    first, others = found[0], [row.id for row in found[1:]]
    first.purchase_reference = next(filter(None, (row.purchase_reference for row in found)), "")
    first.note = "\n".join(row.note for row in found if row.note)
    moved = update(Delegate).where(Delegate.registration_id.in_(others))
    db.session.execute(moved.values(registration_id=first.id, version=Delegate.version + 1))
    db.session.execute(delete(Registration).where(Registration.id.in_(others)))
