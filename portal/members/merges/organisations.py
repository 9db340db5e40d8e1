"""Merging two organisations: their history is joined, and nobody gains a role."""

from collections import Counter
from datetime import datetime
from enum import StrEnum
from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, delete, exists, or_, select, true, update
from sqlalchemy.orm import aliased

from portal.core import clock
from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.merges import cohorts, consultations, history, reference_rules, roles, votes
from portal.members.merges.mails import organisations_merged
from portal.members.merges.memberships import lasts_until, latest_memberships, unite_memberships
from portal.members.organisations.service import identity_proposals, successions
from portal.members.organisations.workflow import INVITATION
from portal.models import (
    ACTIVE_STATES,
    LIVE_STATES,
    Actor,
    AidHistory,
    Application,
    ApplicationState,
    ConsultationResponse,
    ControlLink,
    DeadlineExtension,
    Delegate,
    Event,
    FigureRequest,
    HelpRequest,
    HelpState,
    InitiativeContract,
    InitiativePartner,
    Invitation,
    InvitationState,
    LinkState,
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
from portal.models.members.merges import have_own_numbers
from portal.platform import mail, signals
from portal.platform.cluster import today
from portal.platform.organisations import people_to_notify, people_who_bind

APPLIES = Sentence(
    N_("The one that would become a part of the other is applying for membership. Decide that or"
       " have it taken back first.")
)  # fmt: skip
APPLIES_BESIDE_MEMBER = Sentence(
    N_("The one that is kept is applying for membership, and the other is a member. Decide that or"
       " have it taken back first.")
)  # fmt: skip
FURTHER = Sentence(
    N_("Both apply to the same call, and the application that would end has an offer, or is the"
       " only one that was sent. Have the offer answered, or the draft sent or withdrawn, first.")
)  # fmt: skip


class Outcome(StrEnum):
    """What becomes of two registrations for one event: nobody loses or gains a place by a merge.

    They stay two where the event is over, invoices need two references or one is somebody's own,
    and stay with their organisations where the two together have more people than one may have.
    """

    ONE = "registrations_join"
    BESIDE = "registrations_beside"
    OVER = "registrations_over"
    PERSONAL = "registrations_personal"
    APART = "registrations_stay"


def check(survivor: Organisation, duplicate: Organisation) -> None:
    """Refuse what cannot be brought together now."""
    require_no_applicant(survivor, duplicate)
    drafted = select(Application.call_id).filter_by(
        organisation_id=survivor.id, state=ApplicationState.DRAFT
    )
    only_sent = and_(Application.state != ApplicationState.DRAFT, Application.call_id.in_(drafted))
    further = or_(Application.state == ApplicationState.OFFERED, only_sent)
    if db.session.scalar(select_ending_applications(survivor, duplicate).where(further).limit(1)):
        raise Refused(FURTHER)
    cohorts.check_offers(survivor, duplicate)


def require_no_applicant(survivor: Organisation, duplicate: Organisation) -> None:
    """Refuse a merge after which nobody could answer an application for membership."""
    applies = select(MembershipApplication.id).where(MembershipApplication.state.in_(OPEN_JOINING))
    if db.session.scalar(applies.filter_by(organisation_id=duplicate.id).limit(1)):
        raise Refused(APPLIES)
    day = today(now=clock.now())
    is_member = any(lasts_until(each, day) > day for each in latest_memberships(duplicate, day=day))
    sent = applies.where(MembershipApplication.submitted_at.is_not(None))
    if is_member and db.session.scalar(sent.filter_by(organisation_id=survivor.id).limit(1)):
        raise Refused(APPLIES_BESIDE_MEMBER)


def select_ending_applications(survivor: Organisation, duplicate: Organisation) -> Select[UUID]:
    """Select the duplicate's open applications to calls to which the survivor applies too."""
    return select(Application.id).where(
        Application.organisation_id == duplicate.id,
        Application.state != ApplicationState.ACCEPTED,
        rows_that_stay(survivor)[Application.__tablename__],
    )


def reopens_aid_history(survivor: Organisation, duplicate: Organisation) -> bool:
    """Tell whether the survivor's earlier aid is confirmed, and that of a company it buys is not.

    All earlier aid of both counts after a merger (Regulation 2023/2831, article 3(8)).
    """
    known = select(AidHistory.organisation_id).where(
        AidHistory.organisation_id.in_((survivor.id, duplicate.id))
    )
    only_survivor = db.session.scalars(known).all() == [survivor.id]
    return only_survivor and have_own_numbers(survivor, duplicate)


def merge(
    survivor: Organisation,
    duplicate: Organisation,
    *,
    same_business: bool = False,
    actor: Actor,
    now: datetime,
) -> None:
    """Merge the duplicate into the survivor. The caller checks rights."""
    readers = people_to_notify(duplicate.id, true(), now=now)
    mail.queue(*organisations_merged(survivor, duplicate, readers, now=now))
    with signals.around(signals.ROLES_CHANGING, duplicate.id, now=now):
        absorb_duplicate(survivor, duplicate, same_business=same_business, actor=actor, now=now)
        db.session.flush()
        db.session.expire_all()  # rows were moved by statements, and the watchers read them again


def absorb_duplicate(
    survivor: Organisation,
    duplicate: Organisation,
    *,
    same_business: bool = False,
    actor: Actor,
    now: datetime,
) -> None:
    """End what the duplicate cannot keep, and move the rest to the survivor."""
    roles.end_roles(survivor, duplicate, actor=actor, now=now)
    roles.lapse_requests(survivor, duplicate, actor=actor, now=now)
    revoke_invitations(duplicate, actor=actor, now=now)
    revoke_figure_links(duplicate)
    void_signatures(survivor, duplicate, now=now)
    unite_memberships(survivor, duplicate, actor=actor, now=now)
    identity_proposals.supersede_proposal(duplicate, actor=actor, now=now)
    successions.cancel_successions(Succession.organisation_id == duplicate.id, actor=actor, now=now)
    unite_partners(survivor, duplicate)
    if reopens_aid_history(survivor, duplicate):
        db.session.execute(delete(AidHistory).where(AidHistory.organisation_id == survivor.id))
    consultations.drop_unsent(survivor, duplicate, now=now)
    votes.lapse_second_votes(survivor, duplicate, now=now)
    drop_shorter_extensions(survivor, duplicate)
    history.record_former_holder(survivor, duplicate, now=now)
    move_rows(survivor, duplicate, same_business=same_business)
    unite_links(survivor)
    cohorts.carry_agreements(survivor, duplicate)
    duplicate.merged_into_id, duplicate.listed = survivor.id, False
    if duplicate.number and not survivor.number:
        move_number(survivor, duplicate)
    elif not have_own_numbers(survivor, duplicate):  # a number left behind would mean a takeover
        duplicate.number_kind, duplicate.number = NumberKind.NONE, None
    db.session.flush()
    signals.send(signals.ORGANISATION_MERGED, duplicate.id, now=now)
    signals.send(signals.ORGANISATION_RENAMED, survivor.id, now=now)  # for what moved to it


def revoke_invitations(duplicate: Organisation, *, actor: Actor, now: datetime) -> None:
    """Withdraw the pending invitations to the duplicate."""
    invited = select(Invitation).where(
        Invitation.organisation_id == duplicate.id, Invitation.state == InvitationState.PENDING
    )
    for invitation in db.session.scalars(invited).all():
        INVITATION.make("lapse", invitation, actor=actor, now=now)
        invitation.answered_at = now


def revoke_figure_links(duplicate: Organisation) -> None:
    """Void the links for figures that it passed on: they would show those of the survivor."""
    passed_on = update(FigureRequest).where(
        FigureRequest.organisation_id == duplicate.id, FigureRequest.contact_email != ""
    )
    db.session.execute(passed_on.values(contact_email=""))


def void_signatures(survivor: Organisation, duplicate: Organisation, *, now: datetime) -> None:
    """Let the survivor take and declare for help itself: who asked signed for the duplicate."""
    signers = [person.id for person in people_who_bind(survivor.id, now=now)]
    not_agreed = update(HelpRequest).where(
        HelpRequest.organisation_id == duplicate.id,
        HelpRequest.state.in_((HelpState.ASKED, HelpState.QUESTIONED, HelpState.OFFERED)),
        HelpRequest.asked_by_id.not_in(signers),
    )
    db.session.execute(not_agreed.values(binding=False, declared=False))


def unite_partners(survivor: Organisation, duplicate: Organisation) -> None:
    """Leave one partner, with all contracts, where both have the same role in an initiative."""
    partners = select(InitiativePartner).where(InitiativePartner.left_on.is_(None))
    staying = {
        (row.initiative_id, row.role): row.id
        for row in db.session.scalars(partners.filter_by(organisation_id=survivor.id))
    }
    for twin in db.session.scalars(partners.filter_by(organisation_id=duplicate.id)).all():
        if partner_id := staying.get((twin.initiative_id, twin.role)):
            contracts = select(InitiativeContract).filter_by(partner_id=twin.id)
            for contract in db.session.scalars(contracts):
                contract.partner_id = partner_id
            db.session.flush()
            db.session.delete(twin)


def unite_links(survivor: Organisation) -> None:
    """Leave one link of control that goes on between two companies: confirmed, and the oldest.

    Where an older one is only proposed, it stays for the time before.
    """
    going_on = select(ControlLink).where(
        or_(ControlLink.parent_id == survivor.id, ControlLink.child_id == survivor.id),
        ControlLink.valid_to.is_(None),
        ControlLink.state != LinkState.REFUSED,
    )
    in_order = going_on.order_by(
        ControlLink.state != LinkState.CONFIRMED, ControlLink.valid_from, ControlLink.id
    )
    staying: dict[tuple[UUID, UUID], ControlLink] = {}
    for link in db.session.scalars(in_order.execution_options(populate_existing=True)).all():
        first = staying.setdefault((link.parent_id, link.child_id), link)
        if link.valid_from < first.valid_from:
            link.valid_to = first.valid_from
        elif link is not first:
            db.session.delete(link)


def move_rows(
    survivor: Organisation, duplicate: Organisation, *, same_business: bool = False
) -> None:
    """Move the duplicate's rows to the survivor, but for those that it has already."""
    lock_events(duplicate)
    events = shared_events(survivor, duplicate)
    full = [event.id for event, outcome in events.items() if outcome is Outcome.APART]
    stories = article_organisation.c
    own_stories = select(stories.article_id).where(stories.organisation_id == survivor.id)
    twice = (stories.organisation_id == duplicate.id, stories.article_id.in_(own_stories))
    db.session.execute(delete(article_organisation).where(*twice))
    at_full_events = {
        "delegate": Delegate.event_id.in_(full),
        "registration": Registration.event_id.in_(full),
    }
    both = (survivor.id, duplicate.id)
    db.session.execute(
        delete(ControlLink).where(ControlLink.parent_id.in_(both), ControlLink.child_id.in_(both))
    )
    stay = history.with_what_is_over(
        rows_that_stay(survivor) | at_full_events, survivor, duplicate, same_business=same_business
    )
    reference_rules.apply_rules(survivor, duplicate, stay=stay)
    for event, outcome in events.items():
        if outcome is Outcome.ONE:
            unite_registrations(event, survivor)
    renamed = update(Application).where(Application.organisation_id == survivor.id)
    db.session.execute(renamed.values(applicant_key=survivor.name_key))


def drop_shorter_extensions(survivor: Organisation, duplicate: Organisation) -> None:
    """Make way for the later deadline, where both were given more time for a call."""
    other = aliased(DeadlineExtension)
    longer = exists().where(
        other.organisation_id == duplicate.id,
        other.call_id == DeadlineExtension.call_id,
        other.until > DeadlineExtension.until,
    )
    db.session.execute(
        delete(DeadlineExtension).filter_by(organisation_id=survivor.id).where(longer)
    )


def rows_that_stay(survivor: Organisation) -> dict[str, ColumnElement[bool]]:
    """Return by table which rows stay with the duplicate: the survivor has the like."""
    calls = select(Application.call_id).where(
        Application.organisation_id == survivor.id, Application.state.in_(LIVE_STATES)
    )
    cohorts = select(Participation.cohort_id).where(Participation.organisation_id == survivor.id)
    extended = select(DeadlineExtension.call_id).where(
        DeadlineExtension.organisation_id == survivor.id
    )
    heard = select(ConsultationResponse.consultation_id).where(
        ConsultationResponse.organisation_id == survivor.id
    )
    rows: dict[str, ColumnElement[bool]] = {
        "ballot_entitlement": votes.entitlement_stays(survivor),
        "consultation_response": ConsultationResponse.consultation_id.in_(heard),
        "deadline_extension": DeadlineExtension.call_id.in_(extended),
        "application": and_(Application.state.in_(LIVE_STATES), Application.call_id.in_(calls)),
        "participation": Participation.cohort_id.in_(cohorts),
    }
    if survivor.number:  # figures go where the number goes; another company's stay what they are
        rows |= {"company_accounts": true(), "company_group_link": true()}
    return rows


def move_number(survivor: Organisation, duplicate: Organisation) -> None:
    """Move the duplicate's organisation number to the survivor, with what is registered on it."""
    kind, number, country = duplicate.number_kind, duplicate.number, duplicate.country
    duplicate.number_kind, duplicate.number = NumberKind.NONE, None
    db.session.flush()  # a number is one organisation's at a time
    former_country = survivor.country
    survivor.number_kind, survivor.number, survivor.country = kind, number, country
    identity_proposals.follow_first_number(survivor, former_country=former_country)
    identity_proposals.follow_rename(survivor, {"legal_name": duplicate.legal_name})
    survivor.legal_name = duplicate.legal_name
    survivor.legal_form = duplicate.legal_form or survivor.legal_form
    survivor.industry_code = survivor.industry_code or duplicate.industry_code


def lock_events(duplicate: Organisation) -> None:
    """Lock the events that the duplicate is registered for until the transaction ends."""
    theirs = select(Registration.event_id).where(Registration.organisation_id == duplicate.id)
    rows = select(Event.id).where(Event.id.in_(theirs)).order_by(Event.id)
    db.session.execute(rows.with_for_update(key_share=True)).all()


def shared_events(survivor: Organisation, duplicate: Organisation) -> dict[Event, Outcome]:
    """Return the events for which both are registered, each with what becomes of that."""
    own, theirs = (
        select(Registration.event_id).where(Registration.organisation_id == each.id)
        for each in (survivor, duplicate)
    )
    rows = select(Event).where(Event.id.in_(own), Event.id.in_(theirs))
    events = db.session.scalars(rows.order_by(Event.starts_at, Event.id)).all()
    return {event: find_outcome(event, survivor, duplicate) for event in events}


def find_outcome(event: Event, survivor: Organisation, duplicate: Organisation) -> Outcome:
    """Say what becomes of what both have at an event."""
    if not fits_maximum(event, survivor, duplicate):
        return Outcome.APART
    if event.ends_at <= clock.now():
        return Outcome.OVER
    of_both = Registration.organisation_id.in_((survivor.id, duplicate.id))
    at_event = select(Registration).where(Registration.event_id == event.id, of_both)
    rows = db.session.scalars(at_event).all()
    if len({row.purchase_reference for row in rows} - {""}) > 1:
        return Outcome.BESIDE
    by_several = len({row.registered_by_id for row in rows}) > 1
    return Outcome.PERSONAL if by_several and any(map(is_personal, rows)) else Outcome.ONE


def is_personal(registration: Registration) -> bool:
    """Tell whether a registration has a note, or the own place of whoever made it."""
    people = {delegate.person_id for delegate in registration.delegates} - {None}
    return bool(registration.note) or registration.registered_by_id in people


def fits_maximum(event: Event, survivor: Organisation, duplicate: Organisation) -> bool:
    """Tell whether the two together have no more people than one organisation may have."""
    tickets = (
        select(TicketType)
        .join(Delegate, Delegate.ticket_id == TicketType.id)
        .where(
            Delegate.event_id == event.id,
            Delegate.organisation_id.in_((survivor.id, duplicate.id)),
            Delegate.state.in_(ACTIVE_STATES),
        )
    )
    people = Counter(db.session.scalars(tickets))
    limits = [(ticket.max_per_organisation, number) for ticket, number in people.items()]
    limits.append((event.max_per_organisation, people.total()))
    return all(most is None or number <= most for most, number in limits)


def unite_registrations(event: Event, organisation: Organisation) -> None:
    """Make one registration of all that an organisation has for an event.

    The oldest stays, unless only a later one has a coordinator who is still written to.
    """
    rows = select(Registration).where(
        Registration.event_id == event.id, Registration.organisation_id == organisation.id
    )
    in_order = rows.order_by(
        Registration.coordinates_still.desc(), Registration.created_at, Registration.id
    )
    fresh = in_order.execution_options(populate_existing=True)
    registrations = db.session.scalars(fresh).all()
    first, others = registrations[0], [row.id for row in registrations[1:]]
    first.purchase_reference = next(
        filter(None, (row.purchase_reference for row in registrations)), ""
    )
    first.note = "\n".join(row.note for row in registrations if row.note)
    moved = update(Delegate).where(Delegate.registration_id.in_(others))
    db.session.execute(moved.values(registration_id=first.id, version=Delegate.version + 1))
    db.session.execute(delete(Registration).where(Registration.id.in_(others)))
