"""Who stands for election."""

from datetime import datetime

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.votes import mails
from portal.governance.votes.audit_actions import BallotAction
from portal.governance.votes.queries import candidates as queries
from portal.governance.votes.queries.ballots import was_scheduled_since
from portal.governance.votes.service.ballots import require_draft
from portal.models import Actor, Ballot, BallotAnswer, BallotKind, BallotOption, Organisation
from portal.platform import audit, mail
from portal.platform.locks import lock

NOBODY = Sentence(N_("We know nobody with this address. Ask them to open an account first."))
STANDS = Sentence(N_("This person is on the list already."))
NO_ELECTION = Sentence(N_("This is a vote on a resolution. Nobody stands for election."))
FULL = Sentence(N_("At most 100 people can stand for election."))
MOST = 100


def why_no_candidates(ballot: Ballot) -> Sentence | None:
    """Say that a vote is no election, if so."""
    return None if ballot.kind is BallotKind.ELECTION else NO_ELECTION


def add_candidate(
    ballot: Ballot,
    address: str,
    *,
    organisation: Organisation | None = None,
    about: str = "",
    actor: Actor,
    now: datetime,
) -> BallotOption:
    """Put somebody on the list of an election, perhaps for an organisation."""
    require_draft(ballot, actor=actor)
    if reason := why_no_candidates(ballot):
        raise Refused(reason)
    person = queries.person(address)
    if person is None:
        raise Mistake("address", NOBODY)
    db.session.expire(ballot, ["options"])  # somebody may have added one since they were read
    here = [option for option in ballot.options if option.answer is BallotAnswer.CANDIDATE]
    if any(option.person_id == person.id for option in here):
        raise Mistake("address", STANDS)
    if len(here) >= MOST:
        raise Refused(FULL)
    option = BallotOption(
        position=max((each.position for each in here), default=0) + 1,
        answer=BallotAnswer.CANDIDATE,
        person=person,
        organisation=organisation,
        about=about,
    )
    ballot.options.insert(len(here), option)
    audit.record(BallotAction.CANDIDATE_ADDED, ballot, actor=actor, now=now)
    return option


def remove_candidate(option: BallotOption, *, actor: Actor, now: datetime) -> None:
    """Take somebody off the list of a draft, and tell them if it was announced with them."""
    ballot = option.ballot
    require_draft(ballot, actor=actor)
    lock(option)
    if option.person and was_scheduled_since(ballot, option.created_at):
        mail.queue_to_notified(mails.candidacy_ended(ballot, option.person))
    ballot.options.remove(option)
    db.session.flush()
    audit.record(BallotAction.CANDIDATE_REMOVED, ballot, actor=actor, now=now)
