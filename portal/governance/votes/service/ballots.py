"""How a vote is prepared, announced, opened and closed."""

from dataclasses import asdict, dataclass
from datetime import date, datetime, timedelta
from uuid import UUID
from zoneinfo import ZoneInfo

from sqlalchemy import insert, literal, select, type_coerce
from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies.service.bodies import require_undissolved
from portal.governance.meetings.service.resolutions import require_replaceable, why_not_in_force
from portal.governance.votes import mails, policy
from portal.governance.votes.audit_actions import BallotAction
from portal.governance.votes.queries import ballots as queries
from portal.governance.votes.queries.deputies import deputies_in
from portal.governance.votes.queries.electorate import select_electorate
from portal.governance.votes.queries.letters import candidates_to_write
from portal.governance.votes.rules import ballots as rules
from portal.governance.votes.service.letters import ANNOUNCE_CANCELLATION
from portal.governance.votes.workflow import BALLOT
from portal.models import (
    PORTAL,
    Actor,
    Ballot,
    BallotAnswer,
    BallotEntitlement,
    BallotKind,
    BallotMajority,
    BallotOption,
    BallotState,
)
from portal.platform import audit, jobs, language, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.database import allow_seconds
from portal.platform.versions import require_version

NO_ASSEMBLY = Sentence(N_("There is no members’ assembly yet. Begin it among the bodies first."))
ENDS_FIRST = Sentence(N_("Choose an end after the beginning."))
LONG_AGO = Sentence(N_("Choose a day within the year before the vote opens."))
AFTER_OPENING = Sentence(N_("Choose the day on which the vote opens, or an earlier one."))
ANNOUNCED = Sentence(N_("Members know of this vote. Make it a draft again before you change it."))
CAME_LATER = Sentence(
    N_("The resolution that this vote is to replace came after it. Edit the vote, and choose an"
       " earlier one or none.")
)  # fmt: skip
CHANGED = Sentence(
    N_("The vote was changed since you opened this page. Read it once more, then announce it.")
)
#: What can be chosen about a resolution. In an election one may vote for nobody.
ANSWERS = (BallotAnswer.FOR, BallotAnswer.AGAINST, BallotAnswer.ABSTAIN)


@dataclass(frozen=True, kw_only=True)
class BallotTerms:
    """What is put to the vote, when, and what it takes."""

    opens_at: datetime
    closes_at: datetime
    record_on: date
    title_en: str = ""
    title_nb: str = ""
    text_en: str = ""
    text_nb: str = ""
    secret: bool = False
    quorum_percent: int = 0
    majority: BallotMajority = BallotMajority.SIMPLE
    seats: int = 1
    seats_body_id: UUID | None = None
    replaces_id: UUID | None = None


def prepare_ballot(
    terms: BallotTerms, *, key: UUID | None = None, actor: Actor, now: datetime
) -> Ballot:
    """Prepare a vote under a key; sent twice, it is there once. With a body it is an election."""
    if key and (here := db.session.get(Ballot, key)):
        return here
    body = queries.assembly()
    if body is None:
        raise Refused(NO_ASSEMBLY)
    require_sensible_times(terms)
    require_replaceable(terms.replaces_id, body, actor=actor)
    kind = BallotKind.ELECTION if terms.seats_body_id else BallotKind.RESOLUTION
    ballot = Ballot(id=key or uuid7(), kind=kind, body=body, created_at=now, **asdict(terms))
    if not policy.manages_ballot(actor, ballot):
        raise NotAllowed
    answers = ANSWERS if kind is BallotKind.RESOLUTION else (BallotAnswer.ABSTAIN,)
    ballot.options = [
        BallotOption(position=100 + number, answer=answer) for number, answer in enumerate(answers)
    ]
    db.session.add(ballot)
    audit.record(BallotAction.MADE, ballot, actor=actor, now=now)
    return ballot


def edit_ballot(
    ballot: Ballot, terms: BallotTerms, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Change a draft."""
    require_draft(ballot, actor=actor)
    require_version(ballot, version, theirs={name: getattr(ballot, name) for name in asdict(terms)})
    require_sensible_times(terms)
    if terms.replaces_id != ballot.replaces_id:
        require_replaceable(terms.replaces_id, ballot.body, actor=actor)
    for name, value in asdict(terms).items():
        setattr(ballot, name, value)
    audit.record(BallotAction.EDITED, ballot, actor=actor, now=now)


def require_draft(ballot: Ballot, *, actor: Actor) -> None:
    """Lock a vote, and refuse to change what members know of."""
    if not policy.manages_ballot(actor, ballot):
        raise NotAllowed
    lock_ballot(ballot)
    if reason := why_not_editable(ballot):
        raise Refused(reason)


def why_not_editable(ballot: Ballot) -> Sentence | None:
    """Say that a vote stays as it is, once it is no draft."""
    return None if ballot.state is BallotState.DRAFT else ANNOUNCED


def require_sensible_times(terms: BallotTerms) -> None:
    """Refuse times that contradict each other."""
    if terms.closes_at <= terms.opens_at:
        raise Mistake("closes_at", ENDS_FIRST)
    opens_on = terms.opens_at.astimezone(ZoneInfo(language.zone())).date()
    if terms.record_on > opens_on:
        raise Mistake("record_on", AFTER_OPENING)
    if terms.record_on < opens_on - timedelta(days=366):
        raise Mistake("record_on", LONG_AGO)


def lock_ballot(ballot: Ballot, *, shared: bool = False) -> None:
    """Lock a vote and read afresh where it stands. Those who vote share the lock."""
    columns = ["state", "version", "opens_at", "closes_at", "total_votes", "used_votes"]
    columns += ["first_certified_by_id", "first_certified_at"]
    db.session.refresh(ballot, columns, with_for_update={"read": shared})


def schedule_ballot(
    ballot: Ballot, *, seen: str | None = None, actor: Actor, now: datetime
) -> None:
    """Announce a vote to members, unless it changed since it was `seen`. It opens by itself."""
    lock_ballot(ballot)
    db.session.expire(ballot)  # its terms and candidates may have changed since they were read
    if ballot.state is BallotState.DRAFT and seen and seen != rules.fingerprint(ballot):
        raise Refused(CHANGED)
    if ballot.replaces and (reason := why_not_in_force(ballot.replaces)):
        raise Refused(reason)
    if ballot.replaces and ballot.replaces.decided_on > today(now=ballot.closes_at):
        raise Refused(CAME_LATER)
    require_undissolved(ballot.body)
    if ballot.seats_body:
        require_undissolved(ballot.seats_body)
    step = BALLOT.make("schedule", ballot, actor=actor, now=now)
    audit.record(
        BallotAction.SCHEDULED, ballot, actor=actor, now=now, about=AuditContext(step=step)
    )
    if ballot.closes_at > now:
        if not ballot.secret:  # nobody could vote before, and its protocol says since when they can
            ballot.opens_at = max(ballot.opens_at, now)
        write_ahead(ballot, now=now)
    note_times(ballot, now=now)


def write_ahead(ballot: Ballot, *, now: datetime) -> None:
    """Tell candidates and deputies of a vote that is announced."""
    mail.queue(*(mails.candidacy(ballot, each, now=now) for each in candidates_to_write(ballot)))
    if ballot.secret:  # no letter comes when it opens
        for deputy in deputies_in(ballot):
            name = deputy.organisation.display_name
            mail.queue_to_notified(mails.named_deputy(ballot, name, deputy.person))


def revise_ballot(ballot: Ballot, *, actor: Actor, now: datetime) -> None:
    """Make a vote that has not opened a draft again."""
    lock_ballot(ballot)
    step = BALLOT.make("revise", ballot, actor=actor, now=now)
    audit.record(BallotAction.REVISED, ballot, actor=actor, now=now, about=AuditContext(step=step))


def cancel_ballot(ballot: Ballot, reason: str, *, actor: Actor, now: datetime) -> None:
    """Cancel a vote. It stays with its reason, and nobody reads what was chosen.

    Those who may vote get a letter. A draft that they never saw is thrown away instead.
    """
    lock_ballot(ballot)
    announced = queries.was_announced(ballot)
    step = BALLOT.make("cancel", ballot, actor=actor, now=now)
    ballot.cancel_reason = reason
    about = AuditContext(step=step, note=reason)
    audit.record(BallotAction.CANCELLED, ballot, actor=actor, now=now, about=about)
    if announced:
        jobs.enqueue(ANNOUNCE_CANCELLATION, {"ballot": str(ballot.id)})
    else:
        db.session.delete(ballot)


def note_times(ballot: Ballot, *, now: datetime) -> None:
    """Open or close a locked vote whose time has come."""
    if ballot.state is BallotState.SCHEDULED and ballot.opens_at <= now:
        open_ballot(ballot, now=now)
    if ballot.state is BallotState.OPEN and rules.closes_later(ballot, now=now) is None:
        step = BALLOT.make("close", ballot, actor=PORTAL, now=now)
        audit.record(
            BallotAction.CLOSED, ballot, actor=PORTAL, now=now, about=AuditContext(step=step)
        )


def open_ballot(ballot: Ballot, *, now: datetime) -> None:
    """Write down who may vote, in one statement, and let them."""
    step = BALLOT.make("open", ballot, actor=PORTAL, now=now)
    ballot.total_votes = freeze_electorate(ballot)
    audit.record(BallotAction.OPENED, ballot, actor=PORTAL, now=now, about=AuditContext(step=step))


def freeze_electorate(ballot: Ballot) -> int:
    """Write down every organisation that may vote; return how many votes they have."""
    id = type_coerce(literal(ballot.id, Ballot.id.type), Ballot.id.type).label("ballot_id")
    electorate = select_electorate(ballot).subquery()
    rows = select(id, electorate.c.organisation_id, electorate.c.weight)
    columns = ["ballot_id", "organisation_id", "weight"]
    allow_seconds(60)  # 100,000 members take about ten seconds on a small server
    db.session.execute(insert(BallotEntitlement).from_select(columns, rows))
    return queries.entitled_votes(ballot.id)
