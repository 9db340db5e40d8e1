"""What becomes of a vote that is closed: counted, certified by two, and part of the record."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from portal.core.errors import Clash, Mistake, NotAllowed, Refused, require_found
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies.audit_actions import BodyAction
from portal.governance.bodies.queries.seats import LEADING, open_seats
from portal.governance.bodies.rules import (
    SINGLE,
    SeatPeriod,
    first_moment,
    last_day_of_term,
    takes_room,
    term_between,
)
from portal.governance.bodies.service import seats
from portal.governance.bodies.service.bodies import require_present
from portal.governance.bodies.service.deputies import seats_with_deputies, take_over_later
from portal.governance.meetings.service.resolutions import (
    choose_replaced,
    next_number,
    notify_former_owner,
    supersede_resolution,
)
from portal.governance.votes import policy
from portal.governance.votes.audit_actions import BallotAction
from portal.governance.votes.queries import ballots as queries
from portal.governance.votes.queries.electorate import turnout
from portal.governance.votes.queries.results import read_result
from portal.governance.votes.rules import ballots as rules
from portal.governance.votes.rules.results import ElectionResult, outcome, written_counts
from portal.governance.votes.service.ballots import lock_ballot, note_times
from portal.governance.votes.service.letters import ANNOUNCE_RESULT
from portal.governance.votes.workflow import BALLOT
from portal.models import (
    PORTAL,
    Actor,
    Ballot,
    BallotKind,
    BallotOption,
    BallotState,
    Body,
    BodySeat,
    GovernanceAudience,
    Person,
    PersonState,
    Resolution,
    ResolutionOutcome,
    SeatRole,
)
from portal.platform import audit, cluster, jobs, language
from portal.platform.approvals import still_counts
from portal.platform.audit import AuditContext
from portal.platform.language import localized_text
from portal.platform.organisations import ended_in_merge, has_left
from portal.web.paragraphs import plain_text

NOT_SECRET = Sentence(N_("The portal counts this vote itself."))
NOT_CLOSED = Sentence(N_("This can be done when the vote is closed, until it is certified."))
NOT_COUNTED = Sentence(N_("Enter the counts of the meeting first."))
MORE_THAN_ALL = N_("The votes of all members add up to %(total)s.")
DO_NOT_ADD_UP = N_("The votes above add up to %(sum)s, and not to %(used)s.")
MORE_THAN_CHOSEN = N_(
    "The votes above add up to %(sum)s. With %(used)s cast for %(seats)s seats, it can be"
    " %(most)s at most."
)
MORE_THAN_USED = N_("Nobody can have more votes than were cast: %(used)s.")
NOT_FOR_CANDIDATES = N_(
    "%(rest)s of the votes cast were for candidates. So none has more than that,"
    " and together they have from %(rest)s to %(most)s."
)
DRAW_FIRST = Sentence(N_("Some candidates are tied. Draw lots first."))
NOBODY_TIED = Sentence(N_("No lots have to be drawn."))
DRAW_SOME = N_("Choose as many as there are seats left: %(left)s.")
BY_ANOTHER = Sentence(N_("You certified it already. A second person has to."))
CHANGED = Sentence(N_("The counts were changed meanwhile. Read them again, then certify them."))


@dataclass(frozen=True, kw_only=True)
class SecretCounts:
    """What was counted in the meeting: votes cast in all, and those of each option.

    `seen` is what `written_counts` returned when the form was opened.
    """

    used: int
    votes: Mapping[UUID, int]
    notes: str = ""
    seen: str | None = None


def why_no_counts(ballot: Ballot, *, now: datetime) -> Sentence | None:
    """Say why no counts can be entered for a vote, if so."""
    if not ballot.secret:
        return NOT_SECRET
    return None if rules.phase(ballot, now=now) == "closed" else NOT_CLOSED


def enter_counts(ballot: Ballot, counts: SecretCounts, *, actor: Actor, now: datetime) -> None:
    """Enter what a secret vote in the meeting came to. Whoever certified other counts has not."""
    if not ballot.secret:
        raise Refused(NOT_SECRET)
    require_closed(ballot, actor=actor, now=now)
    require_possible(ballot, counts)
    is_same = all(option.votes == counts.votes.get(option.id, 0) for option in ballot.options)
    if is_same and (ballot.used_votes, ballot.notes) == (counts.used, counts.notes):
        return
    if counts.seen and counts.seen != written_counts(ballot):
        raise Clash(saved_counts(ballot), version=ballot.version)
    ballot.used_votes, ballot.notes = counts.used, counts.notes
    ballot.first_certified_by_id = ballot.first_certified_at = None
    for option in ballot.options:
        option.votes, option.drawn = counts.votes.get(option.id, 0), option.drawn and is_same
    audit.record(BallotAction.COUNTED, ballot, actor=actor, now=now)


def saved_counts(ballot: Ballot) -> dict[str, object]:
    """Return what is entered for a secret vote, by field of the form."""
    votes = {f"votes_{n}": option.votes for n, option in enumerate(ballot.options)}
    return {**votes, "used": ballot.used_votes, "notes": ballot.notes}


def require_closed(ballot: Ballot, *, actor: Actor, now: datetime) -> None:
    """Lock a vote, and refuse unless it waits to be certified and the actor may do so."""
    if not policy.certifies_ballot(actor, ballot):
        raise NotAllowed
    lock_ballot(ballot)
    queries.read_counts_afresh(ballot)
    note_times(ballot, now=now)
    if ballot.state is BallotState.OPEN and (reason := rules.closes_later(ballot, now=now)):
        raise Refused(reason if ballot.closes_at <= now else NOT_CLOSED)
    if ballot.state is not BallotState.CLOSED:
        raise Refused(NOT_CLOSED)


def require_possible(ballot: Ballot, counts: SecretCounts) -> None:
    """Refuse counts that cannot be: more votes than members have, or sums that do not agree."""
    total = ballot.total_votes or 0
    if counts.used > total:
        raise Mistake("used", Sentence(MORE_THAN_ALL, {"total": total}))
    sum_of_votes = sum(counts.votes.values())
    if ballot.seats == 1 and sum_of_votes != counts.used:
        values = {"sum": sum_of_votes, "used": counts.used}
        raise Mistake("used", Sentence(DO_NOT_ADD_UP, values))
    if sum_of_votes > (most := counts.used * ballot.seats):
        values = {"sum": sum_of_votes, "used": counts.used, "seats": ballot.seats, "most": most}
        raise Mistake("used", Sentence(MORE_THAN_CHOSEN, values))
    if max(counts.votes.values(), default=0) > counts.used:
        raise Mistake("used", Sentence(MORE_THAN_USED, {"used": counts.used}))
    if ballot.seats > 1:
        require_possible_for_candidates(ballot, counts)


def require_possible_for_candidates(ballot: Ballot, counts: SecretCounts) -> None:
    """Refuse counts of candidates that do not fit the votes that were for any of them."""
    votes = [counts.votes.get(option.id, 0) for option in ballot.options if option.person_id]
    rest = counts.used - (sum(counts.votes.values()) - sum(votes))
    most = rest * ballot.seats
    if max(votes, default=0) > rest or not rest <= sum(votes) <= most:
        raise Mistake("used", Sentence(NOT_FOR_CANDIDATES, {"rest": rest, "most": most}))


def read_elected(ballot: Ballot) -> ElectionResult[BallotOption]:
    """Return who is elected by the votes, and who is tied for the last seats."""
    result = read_result(ballot, turnout(ballot))
    return result.elected if result else ElectionResult(elected=())


def draw_lots(
    ballot: Ballot, drawn: Collection[UUID], *, seen: str | None = None, actor: Actor, now: datetime
) -> None:
    """Enter whom the lots gave the last seats. `seen` is the `written_counts` of the form."""
    require_closed(ballot, actor=actor, now=now)
    result = read_elected(ballot)
    if not result.tied:
        raise Refused(NOBODY_TIED)
    if len(drawn) != result.left or not set(drawn) <= {option.id for option in result.tied}:
        raise Mistake("drawn", Sentence(DRAW_SOME, {"left": result.left}))
    before = [option.id for option in ballot.options if option.drawn]
    if set(before) == set(drawn):  # whoever certified these lots still has
        return
    if before and seen and seen != written_counts(ballot):
        raise Clash({"drawn": before}, version=ballot.version)
    for option in ballot.options:
        option.drawn = option.id in drawn
    ballot.first_certified_by_id = ballot.first_certified_at = None
    audit.record(BallotAction.LOTS_DRAWN, ballot, actor=actor, now=now)


@dataclass(frozen=True, kw_only=True)
class Certification:
    """Whether two have certified a protocol, and who was elected and got no seat.

    For the `unseated` the body has no room; the accounts of the `inactive` are blocked or closed.
    `former_first` names who had certified it, and may not any more.
    """

    by_two: bool
    unseated: Sequence[str] = ()
    inactive: Sequence[str] = ()
    former_first: str | None = None


def certify_protocol(
    ballot: Ballot,
    *,
    seen_counts: str | None = None,
    replaces_id: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> Certification:
    """Certify the protocol. With the second person the result becomes part of the record.

    `seen_counts` is what `written_counts` returned for the page; changed counts are refused.
    `replaces_id` counts only where what the vote named was replaced meanwhile.
    """
    require_closed(ballot, actor=actor, now=now)
    if seen_counts is not None and seen_counts != written_counts(ballot):
        raise Refused(CHANGED)
    if ballot.secret and ballot.used_votes is None:
        raise Refused(NOT_COUNTED)
    result = read_elected(ballot)
    if result.tied and not any(option.drawn for option in result.tied):
        raise Refused(DRAW_FIRST)
    first = ballot.first_certified_by_id
    if not still_counts(first, policy.certifies_ballot, ballot, now=now):
        former = db.session.get_one(Person, first).name if first else None
        ballot.first_certified_by_id, ballot.first_certified_at = actor.id, now
        audit.record(BallotAction.FIRST_CERTIFIED, ballot, actor=actor, now=now)
        return Certification(by_two=False, former_first=former)
    if first == actor.id:
        raise Refused(BY_ANOTHER)
    people = save_result(ballot, result, replaces_id=replaces_id, actor=actor, now=now)
    if ballot.seats_body and ballot.seats_body.dissolved_on:  # no seat can be made free there
        return Certification(by_two=True)
    return Certification(
        by_two=True,
        unseated=[each.name for each in people if each.state is PersonState.ACTIVE],
        inactive=[each.name for each in people if each.state is not PersonState.ACTIVE],
    )


def save_result(
    ballot: Ballot,
    result: ElectionResult[BallotOption],
    *,
    replaces_id: UUID | None,
    actor: Actor,
    now: datetime,
) -> Sequence[Person]:
    """Save the final counts, with the resolution or the seats that follow from them.

    Return who was elected and has no seat yet.
    """
    used, votes = turnout(ballot).used, queries.count_votes(ballot)
    with db.session.no_autoflush:  # constraints hold only once all is set
        step = BALLOT.make("certify", ballot, actor=actor, now=now)
        ballot.certified_by_id, ballot.certified_at, ballot.used_votes = actor.id, now, used
    for option, number in votes.items():
        option.votes = number
    if ballot.kind is BallotKind.RESOLUTION:
        ballot.resolution = make_resolution(ballot, replaces_id=replaces_id, actor=actor, now=now)
    elected = [*result.elected, *(option for option in result.tied if option.drawn)]
    for option in elected:
        option.elected = True
    audit.record(
        BallotAction.CERTIFIED, ballot, actor=actor, now=now, about=AuditContext(step=step)
    )
    jobs.enqueue(ANNOUNCE_RESULT, {"ballot": str(ballot.id)})
    return [
        option.person
        for option in elected
        if option.person and not give_seat(option, actor=actor, now=now)
    ]


def make_resolution(
    ballot: Ballot, *, replaces_id: UUID | None, actor: Actor = PORTAL, now: datetime
) -> Resolution:
    """Return what the assembly resolved by a vote, in the vote's own words.

    What was adopted takes the place of an earlier resolution.
    """
    votes = {option.answer: option.votes or 0 for option in ballot.options}
    closes_at = ballot.closes_at
    decided_on = language.day_of(closes_at, language.zone())
    served = cluster.profile()
    with language.in_language(served.language if served else "en"):
        title, text = (str(localized_text(ballot, name)) for name in ("title", "text"))
    resolution = Resolution(
        body=ballot.body,
        title=title,
        text=plain_text(text),
        title_en=ballot.title_en,
        title_nb=ballot.title_nb,
        text_en=plain_text(ballot.text_en),
        text_nb=plain_text(ballot.text_nb),
        outcome=outcome(ballot.majority, votes, turnout(ballot)),
        decided_on=decided_on,
        audience=GovernanceAudience.MEMBERS,
        created_at=now,
    )
    adopted = resolution.outcome is ResolutionOutcome.ADOPTED
    if adopted and (old := choose_replaced(ballot.replaces, replaces_id, closes_at=closes_at)):
        notify_former_owner(supersede_resolution(old, resolution, now=now), actor=actor, now=now)
    resolution.number = next_number(decided_on.year)  # locked last, as by a meeting
    return resolution


def give_seat(option: BallotOption, *, actor: Actor, now: datetime) -> bool:
    """Give somebody who was elected the seat, for a term; return whether the body has room.

    Where it has none, the result stands all the same, and so does what they were there before.
    """
    if option.ballot.seats_body is None or option.person is None:
        return False
    attempt = db.session.begin_nested()
    try:
        seat = follow_earlier(option, option.ballot.seats_body, actor=actor, now=now)
    except Refused:
        attempt.rollback()
        return False
    attempt.commit()
    seats.announce_seat(seat, now=now)
    return True


def follow_earlier(option: BallotOption, body: Body, *, actor: Actor, now: datetime) -> BodySeat:
    """Put somebody who was elected in a seat.

    Whoever has one already keeps its deputies and, unless another has taken it over, its role.
    It is for whom they stood for; if they have left those, for whom they sit now, else in person.
    """
    first, person = language.day_of(now, language.zone()), require_found(option.person)
    require_present(body)  # locked before its seats, as by whoever ends one
    current_seats = queries.live_seats(body.id, person.id, now=now)
    ballot = option.ballot  # one that is announced late opens long after its record day
    since = min(ballot.opens_at, first_moment(ballot.record_on, zone=language.zone()))
    run_out = queries.seats_run_out(body.id, person.id, since=since, now=now)
    role, organisation_id = role_and_organisation(option, current_seats or run_out, now=now)
    for earlier in filter(takes_room, current_seats):
        follows_at = earlier.ends_at or max(earlier.starts_at, now)
        first = language.day_of(follows_at, language.zone())
    for earlier in current_seats:
        seats.vacate_seat(earlier, SeatPeriod(first=first), actor=actor, now=now)
    days = SeatPeriod(first=first, last=last_day_of_term(body, first))
    if is_taken(body, role, days, now=now):
        role = SeatRole.MEMBER
    terms = seats.SeatTerms(role=role, organisation_id=organisation_id, days=days)
    seat = seats.give_seat(body, person, terms, actor=actor, now=now)
    for earlier in (*current_seats, *seats_with_deputies(seat)):
        seats.carry_over(earlier, seat, now=now)
    take_over_later(seat, now=now)
    seats.answer_request(seat, actor=actor, now=now)
    seats.audit_seat(BodyAction.APPOINTED, seat, follows=current_seats, actor=actor, now=now)
    return seat


def role_and_organisation(
    option: BallotOption, held: Sequence[BodySeat], *, now: datetime
) -> tuple[SeatRole, UUID | None]:
    """Return as what and for whom a winner sits, given the seats that they held."""
    leading = (each.role for each in held if each.role in LEADING and not each.deputy_of_id)
    role, stood_for = next(leading, SeatRole.MEMBER), option.organisation
    organisation_id = (stood_for.merged_into_id or stood_for.id) if stood_for else None
    person_id = require_found(option.person_id)
    if (
        organisation_id
        and has_left(person_id, organisation_id, now=now)
        and (any(map(takes_room, held)) or not ended_in_merge(person_id, organisation_id))
    ):
        organisation_id = None
    for earlier in filter(takes_room, held):
        role = earlier.role
        if organisation_id is None:
            sat_for = earlier.organisation_id
            is_gone = sat_for and has_left(earlier.person_id, sat_for, now=now)
            organisation_id = None if is_gone else sat_for
    return role, organisation_id


def is_taken(body: Body, role: SeatRole, days: SeatPeriod, *, now: datetime) -> bool:
    """Tell whether somebody has, during a term, a role that only one can have."""
    term = term_between(days, zone=language.zone(), now=now)
    holders = [each for each in open_seats(body, now=now) if each.role is role]
    return role in SINGLE and any(term.meets(each) for each in holders)
