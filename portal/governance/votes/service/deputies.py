"""Naming who votes for an organisation this time."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime
from uuid import UUID

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.votes import mails, policy
from portal.governance.votes.audit_actions import BallotAction
from portal.governance.votes.queries import deputies as queries
from portal.governance.votes.queries.electorate import VotingRight
from portal.governance.votes.rules import ballots as rules
from portal.governance.votes.service.ballots import lock_ballot
from portal.governance.votes.service.votes import lock_entitlement, record_for_organisation
from portal.models import Actor, Ballot, BallotDeputy, BallotState, Person
from portal.platform import mail
from portal.platform.database import lock_by_name
from portal.platform.organisations import is_affiliated, people_who_bind

NOT_ALLOWED_OUTSIDE = Sentence(N_("The statutes let only your own people vote for you."))
NOBODY = Sentence(N_("Nobody with this address represents another member that may vote."))
CHOOSE = Sentence(N_("Choose a colleague."))
MEANWHILE = N_("%(name)s was named as your deputy meanwhile. Go on only if that is to change.")
TOO_LATE = Sentence(N_("This vote is over, or your vote is cast. No deputy is needed any more."))
#: Held by who names a deputy from another member, and by who forbids that.
OUTSIDERS_LOCK = "outside_deputies"


def name_colleague(
    right: VotingRight, id: UUID | None, *, seen: str | None = None, actor: Actor, now: datetime
) -> Person:
    """Let a colleague vote for an organisation."""
    colleagues = queries.colleagues(right.organisation_id, now=now)
    if id not in {row.id for row in colleagues}:
        raise Mistake("colleague", CHOOSE)
    person = db.session.get_one(Person, id)
    name_deputy(right, person, seen=seen, actor=actor, now=now)
    return person


def name_outsider(
    right: VotingRight, address: str, *, seen: str | None = None, actor: Actor, now: datetime
) -> Person:
    """Let somebody vote for an organisation who represents another member."""
    lock_by_name(OUTSIDERS_LOCK, shared=True)
    if not queries.allows_outside_deputies():
        raise Mistake("address", NOT_ALLOWED_OUTSIDE)
    person = queries.outside_deputy(right.ballot, address, now=now)
    if person is None:
        raise Mistake("address", NOBODY)
    name_deputy(right, person, seen=seen, actor=actor, now=now)
    return person


def name_deputy(
    right: VotingRight, person: Person, *, seen: str | None = None, actor: Actor, now: datetime
) -> None:
    """Name a deputy in place of any other, and write to both."""
    require_useful(right, actor=actor, now=now)
    deputy = queries.deputy(right.ballot.id, right.organisation_id)
    if deputy and deputy.person_id == person.id:
        return
    if deputy is None:
        deputy = BallotDeputy(ballot=right.ballot, organisation_id=right.organisation_id)
    else:
        require_seen(deputy, seen)
        mail.queue_to_notified(mails.released_deputy(deputy))
    deputy.person, deputy.named_by_id = person, actor.id
    db.session.add(deputy)
    record_for_organisation(BallotAction.DEPUTY_NAMED, right, actor=actor, now=now)
    mail.queue(mails.named_deputy(right.ballot, right.organisation_name, person))


def remove_deputy(
    right: VotingRight, *, seen: str | None = None, actor: Actor, now: datetime
) -> None:
    """Let nobody but those who may bind the organisation vote for it, and tell the deputy."""
    require_useful(right, actor=actor, now=now)
    deputy = queries.deputy(right.ballot.id, right.organisation_id)
    if deputy is None:
        return
    require_seen(deputy, seen)
    mail.queue_to_notified(mails.released_deputy(deputy))
    db.session.delete(deputy)
    record_for_organisation(BallotAction.DEPUTY_REMOVED, right, actor=actor, now=now)


def require_seen(deputy: BallotDeputy, seen: str | None) -> None:
    """Refuse to release another deputy than the one whose id a page carried."""
    if seen and seen != str(deputy.person_id):
        raise Mistake("colleague", Sentence(MEANWHILE, {"name": deputy.person.name}))


@contextmanager
def deputies_follow_roles(organisation_id: UUID, *, now: datetime) -> Iterator[None]:
    """Check the deputies whose role ends in the block, once a new role or a merge is complete."""
    roles = queries.roles_of_deputies(organisation_id)
    yield
    for role in roles:
        if role.ends_at:
            release_with_affiliation(role.person_id, organisation_id, now=now)


def release_with_affiliation(person_id: UUID, organisation_id: UUID, *, now: datetime) -> None:
    """Release a deputy who stood in by a role that has ended, and ask for another."""
    for deputy in queries.finished_deputies_of(person_id):
        if not stays_deputy(deputy, left_id=organisation_id, now=now):
            db.session.delete(deputy)  # or they would go on reading what it voted
    for deputy in queries.deputies_of(person_id, now=now):
        if stays_deputy(deputy, left_id=organisation_id, now=now):
            continue
        outside = deputy.organisation_id != organisation_id
        release_and_notify(deputy, mails.REPRESENTS_NOBODY if outside else mails.HAS_LEFT, now=now)


def release_outsiders(*, now: datetime) -> None:
    """Release who was to vote for another member, once the statutes allow that no more."""
    lock_by_name(OUTSIDERS_LOCK)
    ballots = {deputy.ballot for deputy in queries.outside_deputies(now=now)}
    for ballot in sorted(ballots, key=lambda each: each.id):
        lock_ballot(ballot)  # whoever is voting finishes first
    for deputy in queries.outside_deputies(now=now):
        mail.queue_to_notified(mails.released_deputy(deputy))
        release_and_notify(deputy, mails.OWN_PEOPLE_ONLY, now=now)


def release_and_notify(deputy: BallotDeputy, why: str, *, now: datetime) -> None:
    """Release a deputy, and ask the organisation to vote itself or name another."""
    if deputy.ballot.state is not BallotState.DRAFT:  # which members cannot open
        people = people_who_bind(deputy.organisation_id, now=now)
        mail.queue(*(mails.deputy_lost(deputy, reader, why) for reader in people))
    db.session.delete(deputy)


def release_quietly(person_id: UUID, organisation_id: UUID, *, now: datetime) -> None:
    """Release a deputy who stood in by a role that a list replaced, and write to nobody."""
    named = (*queries.finished_deputies_of(person_id), *queries.deputies_of(person_id, now=now))
    for deputy in named:
        if not stays_deputy(deputy, left_id=organisation_id, now=now):
            db.session.delete(deputy)


def stays_deputy(deputy: BallotDeputy, *, left_id: UUID, now: datetime) -> bool:
    """Tell whether a deputy is of the organisation, or left another and speaks for a voter."""
    theirs, person_id = deputy.organisation_id, deputy.person_id
    return is_affiliated(person_id, theirs, now=now) or (
        theirs != left_id and queries.represents_any(person_id, voting_in=deputy.ballot, now=now)
    )


def require_useful(right: VotingRight, *, actor: Actor, now: datetime) -> None:
    """Lock the vote, and refuse when nobody votes for the organisation any more."""
    if not policy.names_deputy(actor, right):
        raise NotAllowed
    lock_ballot(right.ballot)
    entitlement = lock_entitlement(right.ballot.id, right.organisation_id)
    voted_at = entitlement.voted_at if entitlement else None
    if reason := why_too_late(right.ballot, voted_at, now=now):
        raise Refused(reason)


def why_too_late(ballot: Ballot, voted_at: datetime | None, *, now: datetime) -> Sentence | None:
    """Say that an organisation needs no deputy any more, if so."""
    is_over = rules.phase(ballot, now=now) not in {BallotState.SCHEDULED, BallotState.OPEN}
    return TOO_LATE if is_over or voted_at else None
