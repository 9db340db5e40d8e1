"""Voting: once for each organisation, by whoever comes first."""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.governance.votes import policy
from portal.governance.votes.audit_actions import BallotAction
from portal.governance.votes.queries import deputies
from portal.governance.votes.queries.electorate import VotingRight
from portal.governance.votes.rules import ballots as rules
from portal.governance.votes.service.ballots import lock_ballot, note_times
from portal.models import (
    Actor,
    Ballot,
    BallotAnswer,
    BallotEntitlement,
    BallotOption,
    BallotState,
    BallotVote,
    Organisation,
)
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.auth.who import lacks_factor

NEEDS_FACTOR = Sentence(
    N_("Whoever votes for an organisation needs a second way to show that it is them, such as a"
       " passkey. Set one up first; it takes a minute.")
)  # fmt: skip
NOT_OPEN = Sentence(N_("This vote is not open. No vote was cast."))
IN_MEETING = Sentence(N_("This vote is secret and held in the meeting."))
NO_RIGHT = Sentence(N_("This organisation has no vote here."))
CHOOSE = Sentence(N_("Choose what you vote for."))
NOBODY_ALONE = Sentence(N_("Vote for candidates or for nobody, not for both."))
TOO_MANY = N_("Choose at most %(seats)s: one for each seat.")


def cast_votes(
    right: VotingRight, option_ids: Collection[UUID], *, actor: Actor, now: datetime
) -> bool:
    """Cast all votes of an organisation; return whether the stored vote is this one.

    Two who vote for it at once follow one another, and the second changes nothing.
    """
    ballot = right.ballot
    if not policy.casts_vote(actor, right):
        raise NotAllowed
    if lacks_factor(actor):
        raise NotAllowed(NEEDS_FACTOR)
    require_open(ballot, now=now)
    if not policy.names_deputy(actor, right):
        require_still_deputy(right, actor=actor)
    options = require_choice(ballot, option_ids)
    entitlement = lock_entitlement(ballot.id, right.organisation_id)
    if entitlement is None:
        raise Refused(NO_RIGHT)
    if entitlement.voted_at is not None:
        return entitlement.voted_by_id == actor.id and is_cast(entitlement, options)
    entitlement.voted_at, entitlement.voted_by_id = now, actor.id
    for option in options:
        db.session.add(make_vote(entitlement, option))
    record_for_organisation(BallotAction.CAST, right, actor=actor, now=now)
    return True


def record_for_organisation(
    action: BallotAction, right: VotingRight, *, actor: Actor, now: datetime
) -> None:
    """Write into the timeline of an organisation what its people did in a vote."""
    organisation = db.session.get_one(Organisation, right.organisation_id)
    part = audit.in_both("part", Bilingual.of(right.ballot, "title"))
    about = AuditContext(organisation_id=organisation.id, details=part)
    audit.record(action, organisation, actor=actor, now=now, about=about)


def require_still_deputy(right: VotingRight, *, actor: Actor) -> None:
    """Refuse a deputy who was released while they waited for the lock."""
    deputy = deputies.deputy(right.ballot.id, right.organisation_id)
    if deputy is None or deputy.person_id != actor.id:
        raise NotAllowed


def require_open(ballot: Ballot, *, now: datetime) -> None:
    """Refuse outside the time of a vote; the first to vote opens it where no job did yet."""
    if ballot.secret:
        raise Refused(IN_MEETING)
    if ballot.state is BallotState.SCHEDULED:
        lock_ballot(ballot)
        note_times(ballot, now=now)
    else:
        lock_ballot(ballot, shared=True)
    if rules.phase(ballot, now=now) is not BallotState.OPEN:
        raise Refused(NOT_OPEN)


def require_choice(ballot: Ballot, option_ids: Collection[UUID]) -> list[BallotOption]:
    """Return what was chosen, or say what is wrong with it."""
    options = [option for option in ballot.options if option.id in option_ids]
    if not options:
        raise Mistake("chosen", CHOOSE)
    if len(options) > ballot.seats:
        raise Mistake("chosen", Sentence(TOO_MANY, {"seats": ballot.seats}))
    if len(options) > 1 and any(option.answer is BallotAnswer.ABSTAIN for option in options):
        raise Mistake("chosen", NOBODY_ALONE)
    return options


def lock_entitlement(ballot_id: UUID, organisation_id: UUID) -> BallotEntitlement | None:
    """Return the right of an organisation, locked: whoever comes second sees what the first did."""
    rows = select(BallotEntitlement).where(
        BallotEntitlement.ballot_id == ballot_id,
        BallotEntitlement.organisation_id == organisation_id,
    )
    query = rows.with_for_update().execution_options(populate_existing=True)
    return db.session.scalar(query)


def make_vote(entitlement: BallotEntitlement, option: BallotOption) -> BallotVote:
    """Return all votes of an organisation for an option."""
    return BallotVote(
        ballot_id=entitlement.ballot_id,
        organisation_id=entitlement.organisation_id,
        option_id=option.id,
        weight=entitlement.weight,
    )


def is_cast(entitlement: BallotEntitlement, options: Collection[BallotOption]) -> bool:
    """Tell whether an organisation voted just so: a button was pressed twice."""
    rows = select(BallotVote.option_id).where(
        BallotVote.ballot_id == entitlement.ballot_id,
        BallotVote.organisation_id == entitlement.organisation_id,
    )
    return set(db.session.scalars(rows)) == {option.id for option in options}
