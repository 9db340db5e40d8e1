"""Giving a seat, ending it, handing it on; and the rules that rivals accept."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import Exists, SQLColumnExpression, exists, select
from sqlalchemy.orm import aliased

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies import mails, policy, rules
from portal.governance.bodies.audit_actions import BodyAction
from portal.governance.bodies.queries import seats as queries
from portal.governance.bodies.queries.electorate import is_member
from portal.governance.bodies.rules import SeatPeriod, is_past
from portal.governance.bodies.service import requests
from portal.governance.bodies.service.bodies import AWAITS_COUNT, awaits_count, require_present
from portal.governance.bodies.service.competition import accepted_rules, keep_accepted_rules
from portal.governance.bodies.service.deputies import (
    carry_deputies,
    continuations,
    follow_principal,
    seats_with_deputies,
    take_over_deputies,
    take_over_later,
)
from portal.governance.bodies.service.own_seats import require_seats_kept
from portal.governance.bodies.service.successions import (
    FOLLOWS,
    HANDED_ON,
    ask_who_follows,
    dropped_successors,
    is_alike,
    predecessors,
    require_possible_term,
    require_rest_of_term,
    require_still_member,
    seat_at,
    stop_waiting,
)
from portal.models import (
    PORTAL,
    Actor,
    Affiliation,
    Body,
    BodySeat,
    Organisation,
    PageRevision,
    Person,
    PersonState,
    Reminder,
    SeatRole,
)
from portal.models.members.people import is_notified
from portal.platform import audit, invitees, language, mail, signals
from portal.platform.audit import AuditContext
from portal.platform.auth.roles import in_force
from portal.platform.invitees import InvitedPerson
from portal.platform.organisations import has_left, require_unmerged

ENDED = "ended"
#: The reminder rule for an ended term, and how long after its end the letter is still sent.
TERM_OVER, IS_NEWS = "body_seat.over", timedelta(days=30)
#: The fields on which a seat and new terms must agree to count as the same seat.
HAS_THE_ROLE = ("role", "deputy_of_id")
IS_THE_SAME = (*HAS_THE_ROLE, "organisation_id", "votes")
ACCEPTED = Sentence(N_("You have accepted these rules."))
NOT_ASKED = Sentence(N_("Your seat counts without these rules."))
NOT_YET = N_("The seat of %(name)s begins on %(day)s. Choose that day or a later one.")
CLOSED = Sentence(N_("This account is closed."))
BEGINS_LATER = N_("The seat counts from %(day)s.")
NOT_THERE_YET = N_(
    "The seat counts once whoever has it belongs to %(organisation)s in the portal: they ask to"
    " join it there, or it invites them."
)
GIVEN_UP = N_("Nobody has two seats here: %(name)s leaves the earlier one (%(role)s).")
NOT_BACK = Sentence(
    N_("The earlier seat does not come back when the new one ends, unless it is given anew.")
)
BEFORE_THE_SEAT = Sentence(
    N_("This term is over before the seat begins. Enter it as a seat of its own.")
)
OWN_DEPUTY = Sentence(N_("Nobody is their own deputy. Choose somebody else."))
NOT_YOURS = Sentence(N_("Choose somebody who belongs to your organisation in the portal."))


@dataclass(frozen=True, kw_only=True)
class SeatTerms:
    """What somebody is in a body, for whom, and for how long."""

    role: SeatRole = SeatRole.MEMBER
    votes: bool = True
    organisation_id: UUID | None = None
    deputy_of_id: UUID | None = None
    days: SeatPeriod = SeatPeriod()


def appoint_holder(
    body: Body, invited: InvitedPerson, terms: SeatTerms, *, actor: Actor, now: datetime
) -> BodySeat:
    """Give somebody a seat, who may have no account yet, and write to them.

    Whoever sits there in another role, or for another organisation, has the new seat from then on;
    whoever asked has their answer.
    """
    if not policy.gives_seats(actor, body):
        raise NotAllowed
    if terms.organisation_id:
        require_unmerged(terms.organisation_id)
    person = invitees.find_or_make(invited, now=now)
    require_present(body)
    terms = replace(terms, votes=has_vote(terms, now=now))
    term = rules.term_between(terms.days, zone=language.zone(), now=now)
    require_seats_kept(body, person, term, now=now)
    mine = leave_other_seats(body, person, terms, unless=IS_THE_SAME, actor=actor, now=now)
    if terms.deputy_of_id in {each.id for each in mine}:
        raise Mistake("deputy_of_id", OWN_DEPUTY)
    seat = give_seat(body, person, terms, actor=actor, now=now)
    for earlier in (*mine, *seats_with_deputies(seat)):
        carry_over(earlier, seat, now=now)
    take_over_later(seat, now=now)
    answer_request(seat, actor=actor, now=now)
    announce_seat(seat, now=now)
    audit_seat(BodyAction.APPOINTED, seat, follows=mine, actor=actor, now=now)
    follow_principal(seat, now=now)
    return seat


def leave_other_seats(
    body: Body,
    person: Person,
    terms: SeatTerms,
    *,
    unless: Sequence[str] = HAS_THE_ROLE,
    actor: Actor,
    now: datetime,
) -> Sequence[BodySeat]:
    """End a person's other seats in a body before they get one on these terms.

    Return those seats: a deputy who becomes a member has one, and a member who becomes the chair.
    Seats stay that are like the terms in all that `unless` names, or that come after them.
    """
    term = rules.term_between(terms.days, zone=language.zone(), now=now)
    own_seats = [
        each
        for each in queries.open_seats(body, now=now)
        if each.person_id == person.id and not term.precedes(each, now=now)
    ]
    others = [
        each for each in own_seats if any(getattr(each, n) != getattr(terms, n) for n in unless)
    ]
    for earlier in others:
        vacate_seat(earlier, terms.days, actor=actor, now=now)
    return others


def answer_request(seat: BodySeat, *, actor: Actor, now: datetime) -> None:
    """Answer whoever asked for a seat and has one now; the rules that they accepted then hold."""
    request = requests.open_request(seat.body, seat.person)
    if request is None or is_past(seat, now=now):
        return
    if policy.answers_request(actor, request):
        requests.close_request(request, "accept", actor=actor, now=now)
    else:  # they joined, an organisation named them, or the members elected them
        requests.close_request(request, "lapse", actor=PORTAL, now=now)
    if request.rules_id and not seat.rules_id:
        seat.rules_id, seat.rules_accepted_at = request.rules_id, request.created_at


def give_seat(
    body: Body,
    person: Person,
    terms: SeatTerms,
    *,
    accepted: PageRevision | None = None,
    actor: Actor,
    now: datetime,
) -> BodySeat:
    """Put somebody in a seat if the body has room."""
    require_present(body)
    if person.state is not PersonState.ACTIVE:
        raise Mistake("email", CLOSED)
    term = rules.term_between(terms.days, zone=language.zone(), now=now)
    if term.starts_at < now and awaits_count(body, closed_after=term.starts_at, closed_by=now):
        raise Mistake("starts_on", AWAITS_COUNT)
    principal_id = seat_at(terms.deputy_of_id, term.starts_at)
    require_begun(principal_id, by=max(now, term.starts_at))
    seat = BodySeat(
        body_id=body.id, person_id=person.id, organisation_id=terms.organisation_id,
        role=terms.role, votes=has_vote(terms, now=now), deputy_of_id=principal_id,
        starts_at=term.starts_at, ends_at=term.ends_at, appointed_by_id=actor.id,
        rules_id=accepted and accepted.id, rules_accepted_at=now if accepted else None,
        created_at=now,
    )  # fmt: skip
    others = queries.open_seats(body, now=min(now, term.starts_at))
    term = rules.first_free(body, seat, term, others=others, now=now)
    if objection := rules.reason_against_seat(body, seat, term, others=others):
        raise Mistake(*objection)
    seat.starts_at = term.starts_at
    if body.rivals and not accepted:
        keep_accepted_rules(seat, now=now)
    db.session.add(seat)
    db.session.flush()
    if not is_past(seat, now=now):
        stop_waiting(body, seat, beside=others)
        take_over_deputies(body, seat, beside=others, now=now)
    return seat


def has_vote(terms: SeatTerms, *, now: datetime) -> bool:
    """Tell whether a seat on these terms votes: not as observer, nor as deputy of a non-voter."""
    if terms.role is SeatRole.OBSERVER:
        return False
    begins = rules.term_between(terms.days, zone=language.zone(), now=now).starts_at
    principal_id = seat_at(terms.deputy_of_id, begins)
    return terms.votes and (not principal_id or db.session.get_one(BodySeat, principal_id).votes)


def require_begun(principal_id: UUID | None, *, by: datetime) -> None:
    """Refuse a deputy before the seat for which they stand in: they would be a vote too many."""
    principal = principal_id and db.session.get_one(BodySeat, principal_id)
    if principal and principal.starts_at > by:
        day = language.day_of(principal.starts_at, language.zone())
        raise Mistake("starts_on", Sentence(NOT_YET, {"name": principal.person.name, "day": day}))


def announce_seat(seat: BodySeat, *, now: datetime) -> None:
    """Write to somebody about their seat, unless it is long over."""
    if not is_past(seat, now=now):
        belongs = why_not_there(seat.person, seat.organisation, now=now) is None
        mail.queue(mails.appointment_letter(seat, belongs=belongs, now=now))
        signals.send(signals.SEAT_GIVEN, seat, now=now)


def end_seat(seat: BodySeat, *, actor: Actor, now: datetime) -> None:
    """End a seat, and the rights that it gives. One that waits for a successor is left empty."""
    if not policy.ends_seat(actor, seat):
        raise NotAllowed
    lock_seats(seat)
    if seat.awaits_successor:
        seat.awaits_successor = False
        audit_seat(BodyAction.LEFT_EMPTY, seat, actor=actor, now=now)
        return
    require_undecided(seat, now=now)
    is_ahead = seat.starts_at > now
    if is_ahead:
        ask_who_follows(seat)
    for each in (seat, *continuations(seat)):
        close_seat(each, ENDED, actor=actor, now=now)
    if actor.id != seat.person_id and not db.session.scalar(select(was_notified_of_end(seat.id))):
        write = mails.seat_withdrawn_letter if is_ahead else mails.seat_ended_letter
        mail.queue_to_notified(write(seat))
    audit_seat(BodyAction.ENDED, seat, actor=actor, now=now)


def was_notified_of_end(seat_id: UUID | SQLColumnExpression[UUID]) -> Exists:
    """Return what is true of a seat whose holder had the letter that its term is over."""
    return exists().where(Reminder.subject_id == seat_id, Reminder.rule == TERM_OVER)


def lock_seats(seat: BodySeat) -> None:
    """Let nobody else change the seats of this body, and read this one afresh."""
    require_present(seat.body)
    db.session.refresh(seat)


def require_open(seat: BodySeat, *, now: datetime) -> None:
    """Refuse what was asked for if a seat has ended."""
    if is_past(seat, now=max(now, seat.starts_at)):
        raise Refused(rules.SEAT_OVER)


def require_undecided(seat: BodySeat, *, now: datetime) -> None:
    """Refuse if somebody ended a seat or handed it on."""
    if reason := rules.why_decided(seat, now=now):
        raise Refused(reason)


def close_seat(seat: BodySeat, reason: str, *, actor: Actor, now: datetime) -> None:
    """End a seat at a moment, no later than its term does."""
    seat.ends_at = max(seat.starts_at, min(now, seat.ends_at or now))
    seat.reason = reason
    seat.ended_by_id = actor.id
    db.session.flush()


def notify_former_holders(*, now: datetime) -> None:
    """Write once to whoever sits in a body no more: their term ran out, or another has the seat."""
    later = aliased(BodySeat)
    goes_on = exists().where(
        later.body_id == BodySeat.body_id,
        later.person_id == BodySeat.person_id,
        (later.ends_at.is_(None)) | (later.ends_at > BodySeat.ends_at),
        later.ends_at.is_distinct_from(later.starts_at),  # not taken back before it began
    )
    was_notified = was_notified_of_end(BodySeat.id)
    over = (BodySeat.ends_at <= now, BodySeat.ends_at > now - IS_NEWS, Body.dissolved_on.is_(None))
    began = BodySeat.created_at < BodySeat.ends_at, BodySeat.starts_at < BodySeat.ends_at
    was_held = (BodySeat.reason.in_(("", HANDED_ON)), *began)
    query = select(BodySeat).join(BodySeat.person).join(BodySeat.body)
    query = query.where(*over, *was_held, *is_notified(), ~goes_on, ~was_notified)
    for seat in db.session.scalars(query.order_by(BodySeat.id)).all():
        db.session.add(Reminder(subject_id=seat.id, rule=TERM_OVER, sent_at=now))
        mail.queue(mails.seat_ended_letter(seat))


def hand_on(
    seat: BodySeat,
    invited: InvitedPerson,
    days: SeatPeriod,
    *,
    organisation: Organisation | None = None,
    actor: Actor,
    now: datetime,
) -> BodySeat:
    """Give a seat to somebody else, or to the same person for another term; its deputies stay.

    An organisation whose person left chooses among its own.
    """
    if not policy.hands_on_seat(actor, seat):
        raise NotAllowed
    if organisation_id := organisation.id if organisation else seat.organisation_id:
        require_unmerged(organisation_id)
    lock_seats(seat)
    require_undecided(seat, now=now)
    person = invitees.find_or_make(invited, now=now)
    if not policy.gives_seats(actor, seat.body):
        require_own_successor(person, seat, now=now)
        require_rest_of_term(seat, days, now=now)
    term = rules.term_between(days, zone=language.zone(), now=now)
    require_possible_term(seat, person, term)
    require_seats_kept(seat.body, person, term, handed_on=seat, now=now)
    was_open = not is_past(seat, now=now)
    vacate_seat(seat, days, actor=actor, now=now)
    never_begins = was_open and seat.starts_at == seat.ends_at
    if never_begins and seat.person_id not in {person.id, actor.id}:
        mail.queue_to_notified(mails.seat_withdrawn_letter(seat))
    # A deputy who had no vote because their member had none gets it once that member has one.
    votes = seat.votes or bool(seat.deputy_of and not seat.deputy_of.votes)
    terms = SeatTerms(role=seat.role, votes=votes, deputy_of_id=seat.deputy_of_id, days=days)
    others = leave_other_seats(seat.body, person, terms, actor=actor, now=now)
    sits_for = organisation.id if organisation else own_organisation(person, seat, others, now=now)
    terms = replace(terms, organisation_id=sits_for)
    following = give_seat(seat.body, person, terms, actor=actor, now=now)
    if following.deputy_of_id in {each.id for each in others}:
        raise Mistake("email", OWN_DEPUTY)
    for earlier in (*dropped_successors(seat, now=now), seat, *others):
        carry_over(earlier, following, now=now)
    take_over_later(following, now=now)
    answer_request(following, actor=actor, now=now)
    announce_seat(following, now=now)
    audit_seat(BodyAction.HANDED_ON, following, follows=(seat, *others), actor=actor, now=now)
    follow_principal(following, now=now)
    return following


def require_own_successor(person: Person, seat: BodySeat, *, now: datetime) -> None:
    """Let an organisation name only somebody of its own, and end no seat that is not its own."""
    require_still_member(seat, now=now)
    if not belongs_to_organisation(person, seat.organisation_id, now=now):
        raise Mistake("email", NOT_YOURS)
    for other in queries.open_seats(seat.body, now=now):
        if other.person_id == person.id and other.organisation_id != seat.organisation_id:
            raise Mistake("email", Sentence(rules.SITS_ALREADY, {"name": person.name}))


def own_organisation(
    person: Person, seat: BodySeat, others: Sequence[BodySeat], *, now: datetime
) -> UUID | None:
    """Return for whom somebody takes over a seat, where nobody says it.

    That is the same organisation if they belong to it, or the one for which they sit there already,
    or their own, a member first. Who belongs to none is expected to join the one that has the seat.
    """
    if belongs_to_organisation(person, seat.organisation_id, now=now):
        return seat.organisation_id
    for held in (*others, seat, *queries.open_seats(seat.body, now=now)):
        sat_for = held.organisation_id
        if held.person_id == person.id and not (sat_for and has_left(person.id, sat_for, now=now)):
            return sat_for
    if seat.organisation_id is None:
        return None
    own = select(Affiliation.organisation_id).where(
        Affiliation.person_id == person.id, *in_force(Affiliation, now=now)
    )
    in_order = own.join(Affiliation.organisation).order_by(
        is_member(now=now).desc(), Affiliation.starts_at
    )
    return db.session.scalar(in_order.limit(1)) or seat.organisation_id


def vacate_seat(seat: BodySeat, days: SeatPeriod, *, actor: Actor, now: datetime) -> None:
    """End a seat on the day on which its successor begins.

    That may be a day that has passed: what a meeting decided is entered later.
    """
    term = rules.term_between(days, zone=language.zone(), now=now)
    if term.ends_at and term.starts_at < term.ends_at <= seat.starts_at:
        raise Mistake("ends_on", BEFORE_THE_SEAT)
    if not seat.awaits_successor:
        close_seat(seat, HANDED_ON, actor=actor, now=term.starts_at)
    elif seat.ends_at and policy.gives_seats(actor, seat.body):
        # The portal heard of the leaving late.
        seat.ends_at = max(seat.starts_at, min(seat.ends_at, term.starts_at))
    seat.awaits_successor = False
    db.session.flush()


def carry_over(seat: BodySeat, following: BodySeat, *, now: datetime) -> None:
    """Carry deputies over to the successor's seat from its first day.

    Who follows themselves has accepted the rules on competition already.
    """
    if following.person_id == seat.person_id and seat.rules_id:
        following.rules_id, following.rules_accepted_at = seat.rules_id, seat.rules_accepted_at
    carry_deputies(seat, following, now=now)


def belongs_to_organisation(person: Person, organisation_id: UUID | None, *, now: datetime) -> bool:
    """Tell whether somebody belongs to an organisation now."""
    query = select(Affiliation.id).where(
        Affiliation.person_id == person.id,
        Affiliation.organisation_id == organisation_id,
        Affiliation.starts_at <= now,
        (Affiliation.ends_at.is_(None)) | (Affiliation.ends_at > now),
    )
    return db.session.scalar(query.limit(1)) is not None


def describe_given_up(seat: BodySeat, *, handed_on: bool = False) -> Sequence[Sentence]:
    """Say which seats somebody leaves for a new one; if `handed_on`, only those in another role."""
    own = [each for each in predecessors(seat) if each.person_id == seat.person_id]
    given_up = [
        Sentence(GIVEN_UP, {"name": seat.person.name, "role": earlier.role})
        for earlier in own
        if not (handed_on and is_alike(earlier, seat))
    ]
    changes_role = any(not is_alike(each, seat) for each in own)
    return [*given_up, NOT_BACK] if changes_role and seat.ends_at else given_up


def why_inactive(seat: BodySeat, *, now: datetime) -> Sentence | None:
    """Say why a seat gives no rights yet, if it does not: it begins later, or awaits a company."""
    if seat.starts_at > now:
        return Sentence(BEGINS_LATER, {"day": language.day_of(seat.starts_at, language.zone())})
    return why_not_there(seat.person, seat.organisation, now=now)


def why_not_there(
    person: Person, organisation: Organisation | None, *, now: datetime
) -> Sentence | None:
    """Say why a seat that somebody has for an organisation would not count, if it would not."""
    if organisation is None or belongs_to_organisation(person, organisation.id, now=now):
        return None
    return Sentence(NOT_THERE_YET, {"organisation": organisation.display_name})


def why_nothing_to_accept(seat: BodySeat, *, now: datetime) -> Sentence | None:
    """Say why the holder of a seat need not accept the rules on competition, if they need not."""
    if is_past(seat, now=max(now, seat.starts_at)):
        return rules.SEAT_OVER
    if seat.rules_id:
        return ACCEPTED
    return None if seat.body.rivals else NOT_ASKED


def accept_rules(seat: BodySeat, revision_id: UUID | None, *, actor: Actor, now: datetime) -> None:
    """Accept the rules on competition as they were shown: from then on the seat counts."""
    if not policy.holds_seat(actor, seat):
        raise NotAllowed
    lock_seats(seat)
    require_open(seat, now=now)
    if accepted := accepted_rules(revision_id):
        for term in queries.open_seats(seat.body, now=now):  # also those that are to come
            if term.person_id == seat.person_id and not term.rules_id:
                term.rules_id, term.rules_accepted_at = accepted.id, now
        audit_seat(BodyAction.RULES_ACCEPTED, seat, actor=actor, now=now)
        db.session.flush()
        signals.send(signals.SEAT_GIVEN, seat, now=now)


def audit_seat(
    action: BodyAction,
    seat: BodySeat,
    *,
    follows: Sequence[BodySeat] | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Record what became of a seat, also for the organisation that it is held for."""
    details = {} if follows is None else {FOLLOWS: [str(each.id) for each in follows]}
    about = AuditContext(organisation_id=seat.organisation_id, details=details)
    audit.record(action, seat, actor=actor, now=now, about=about)
