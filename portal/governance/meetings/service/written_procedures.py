"""Resolving in writing: a proposal, an answer for each vote, and the result as a resolution."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.letters import recipients_among
from portal.governance.meetings import policy, rules
from portal.governance.meetings.audit_actions import ResolutionAction
from portal.governance.meetings.mails import written_procedures as letters
from portal.governance.meetings.queries import written_procedures as queries
from portal.governance.meetings.queries.meetings import people_who_lead
from portal.governance.meetings.queries.resolutions import people_who_left
from portal.governance.meetings.service.letters import queue_by_seat
from portal.governance.meetings.service.resolutions import (
    ResolutionWords,
    add_resolution as write_resolution,
    check_follow_up,
    choose_replaced,
    require_replaceable,
)
from portal.governance.meetings.workflow import WRITTEN
from portal.models import (
    PORTAL,
    Actor,
    Body,
    BodyKind,
    BodySeat,
    GovernanceAudience,
    Person,
    Reminder,
    Resolution,
    ResolutionOutcome,
    WrittenAnswer,
    WrittenChoice,
    WrittenProcedure,
    WrittenState,
)
from portal.platform import audit, files, language, mail
from portal.platform.auth.who import lacks_factor
from portal.platform.files import Upload
from portal.platform.locks import lock

TOO_EARLY = Sentence(N_("Choose a time that is not past."))
OVER = Sentence(N_("The time to answer is over."))
NEEDS_FACTOR = Sentence(
    N_("Whoever votes needs a second way to show that it is them, such as a passkey. Set one up"
       " first; it takes a minute.")
)  # fmt: skip
NO_VOTE = Sentence(N_("Only those who have a vote in the body answer."))
VOTE = Sentence(N_("Members decide in a vote of the members, not in writing here."))
NOBODY = Sentence(N_("Nobody has a vote in this body yet."))


@dataclass(frozen=True, kw_only=True)
class WrittenProposal:
    """What a body is asked to adopt, why, until when it answers, and what it would replace."""

    words: ResolutionWords
    reasons: str
    closes_at: datetime
    replaces_id: UUID | None = None


def propose_in_writing(
    body: Body,
    proposal: WrittenProposal,
    *,
    key: UUID,
    paper: Upload | None,
    actor: Actor,
    now: datetime,
) -> WrittenProcedure:
    """Send a proposal to everybody with a vote, under a key; sent twice, it goes out once.

    That is what comes under the same key, or is the same in all from the same person.
    """
    if not policy.plans_meetings(actor, body):
        raise NotAllowed
    if body.kind is BodyKind.ASSEMBLY:
        raise Refused(VOTE)
    lock(body)
    words = proposal.words
    values: dict[str, object] = {
        "body_id": body.id, "title": words.title, "text": proposal.reasons,
        "proposal": words.text, "audience": words.audience, "closes_at": proposal.closes_at,
        "owner_id": words.owner_id, "due_on": words.due_on, "replaces_id": proposal.replaces_id,
        "sent_by_id": actor.id,
    }  # fmt: skip
    here = db.session.get(WrittenProcedure, key)
    if here := here or (None if paper else queries.same_procedure(values, now=now)):
        return here
    if proposal.closes_at <= now:
        raise Mistake("closes_at", TOO_EARLY)
    check_follow_up(words, decided_on=language.day_of(proposal.closes_at, language.zone()))
    require_replaceable(proposal.replaces_id, body, actor=actor)
    procedure = WrittenProcedure(id=key, body=body, created_at=now, **values)
    db.session.add(procedure)
    db.session.flush()
    voters = queries.voters(procedure, now=now)
    if not voters:
        raise Refused(NOBODY)
    if paper is not None:
        kind = WrittenProcedure.__tablename__
        files.store_upload(paper, owner_type=kind, owner_id=procedure.id, actor=actor)
    audit.record(ResolutionAction.PROPOSED, procedure, actor=actor, now=now)
    ask_voters(procedure, [seat.person for seat in voters], now=now)
    return procedure


def ask_voters(procedure: WrittenProcedure, people: Iterable[Person], *, now: datetime) -> None:
    """Ask people for their answer, each once: also whoever has another seat or term since."""
    rule = f"asked:{procedure.id}"
    notified_ids = set(db.session.scalars(select(Reminder.subject_id).where(Reminder.rule == rule)))
    new = recipients_among({person.id for person in people} - notified_ids)
    db.session.add_all(Reminder(subject_id=each.id, rule=rule, sent_at=now) for each in new)
    mail.queue(
        *letters.proposal_letters(procedure, new, out=unaware_of(procedure.replaces), now=now)
    )


def ask_newcomer(seat: BodySeat, *, now: datetime) -> None:
    """Ask somebody with a new seat to answer what their body resolves in writing just now."""
    for procedure in queries.open_procedures(seat.body_id, now=now):
        votes = seat.id in {each.id for each in queries.voters(procedure, now=now)}
        if votes and seat.person_id not in queries.answers(procedure):
            ask_voters(procedure, [seat.person], now=now)


def ask_late_voters(id: UUID, *, now: datetime) -> None:
    """Ask whoever has got a vote since a proposal went out: a seat can begin to count by itself."""
    procedure = db.session.get_one(WrittenProcedure, id)
    lock(procedure)
    if procedure.state is WrittenState.OPEN:
        answered = queries.answers(procedure)
        voters = queries.voters(procedure, now=now)
        ask_voters(
            procedure, [seat.person for seat in voters if seat.person_id not in answered], now=now
        )


def unaware_of(earlier: Resolution | None) -> Collection[UUID]:
    """Return who stepped out of an earlier resolution that only its body reads."""
    if earlier is None or earlier.audience is not GovernanceAudience.BODY:
        return ()
    return people_who_left(earlier)


def answer_proposal(
    procedure: WrittenProcedure,
    choice: WrittenChoice,
    *,
    comment: str,
    actor: Actor,
    now: datetime,
) -> None:
    """Answer a proposal, or change one's answer. Who steps out sees nothing more of it."""
    lock(procedure)
    if procedure.state is not WrittenState.OPEN or not rules.written_is_open(procedure, now=now):
        raise Refused(OVER)
    mine = (seat for seat in queries.voters(procedure, now=now) if seat.person_id == actor.id)
    seat = next(mine, None)
    if seat is None:
        raise NotAllowed(NO_VOTE)
    if choice is not WrittenChoice.STEPPED_OUT and lacks_factor(actor):
        raise NotAllowed(NEEDS_FACTOR)
    row = queries.answers(procedure).get(actor.id)
    if row is None:
        row = WrittenAnswer(procedure_id=procedure.id, seat_id=seat.id)
        db.session.add(row)
    row.choice, row.comment, row.answered_at = choice, comment, now
    audit.record(ResolutionAction.ANSWERED, procedure, actor=actor, now=now)


def readmit_voter(recusal: WrittenAnswer, *, actor: Actor, now: datetime) -> None:
    """Let somebody who stepped out of a proposal answer it after all."""
    procedure = recusal.procedure
    lock(procedure)
    if procedure.state is not WrittenState.OPEN or not rules.written_is_open(procedure, now=now):
        raise Refused(OVER)
    if all(seat.person_id != recusal.seat.person_id for seat in queries.voters(procedure, now=now)):
        raise Refused(NO_VOTE)
    people = recipients_among({recusal.seat.person_id})
    mail.queue(*letters.readmission_letters(procedure, people, now=now))
    db.session.delete(recusal)
    audit.record(ResolutionAction.LET_BACK, procedure, actor=actor, now=now)


def close_procedure(
    procedure: WrittenProcedure, *, replaces_id: UUID | None, actor: Actor, now: datetime
) -> None:
    """Count the answers: when the time is over, or everybody has answered.

    `replaces_id` counts only where what the proposal named was replaced meanwhile.
    """
    lock(procedure)
    voters, answers = queries.voters(procedure, now=now), queries.answers(procedure)
    complete = all(seat.person_id in answers for seat in voters)
    if rules.written_is_open(procedure, now=now) and not complete:
        raise Refused(Sentence(rules.STILL_OPEN, {"day": procedure.closes_at}))
    choices = {id: row.choice for id, row in answers.items()}
    result = rules.count_answers(voters, choices, percent=procedure.quorum_percent)
    out = {id for id, choice in choices.items() if choice is WrittenChoice.STEPPED_OUT}
    readers = recipients_among({seat.person_id for seat in voters} - {*out, actor.id})
    counted = audit.AuditContext(details={"seats": [str(seat.id) for seat in voters]})
    if not result.quorum.is_reached:
        WRITTEN.make("lapse", procedure, actor=actor, now=now)
        audit.record(ResolutionAction.LAPSED, procedure, actor=actor, now=now, about=counted)
        queue_by_seat(procedure.body, letters.result_letters(procedure, readers, now=now), now=now)
        return
    words = words_of(procedure, adopted=result.is_adopted, without=out, now=now)
    named = procedure.replaces if result.is_adopted else None
    old = choose_replaced(named, replaces_id, closes_at=procedure.closes_at)
    add_written_resolution(procedure, words, replaces=old, about=counted, actor=actor, now=now)
    queue_by_seat(procedure.body, letters.result_letters(procedure, readers, now=now), now=now)


def add_written_resolution(
    procedure: WrittenProcedure,
    words: ResolutionWords,
    *,
    replaces: Resolution | None,
    about: audit.AuditContext | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Write down what a body resolved in writing: on its last day, though it is counted later."""
    decided_on = language.day_of(min(now, procedure.closes_at), language.zone())
    with db.session.no_autoflush:  # state and resolution must be saved together
        WRITTEN.make("decide", procedure, actor=actor, now=now)
        procedure.resolution = Resolution(decided_on=decided_on)
        resolution, body = procedure.resolution, procedure.body
        write_resolution(resolution, body, words, replaces=replaces, actor=actor, now=now)
    audit.record(ResolutionAction.DECIDED, procedure, actor=actor, now=now, about=about)


def choose_owner(
    procedure: WrittenProcedure, *, without: Collection[UUID], now: datetime
) -> UUID | None:
    """Return who sees to a proposal. If they stepped out or left: its sender, else a leader."""
    leaders = (each.id for each in people_who_lead(procedure, now=now))
    in_turn = [procedure.owner_id, procedure.sent_by_id, *leaders]
    able = queries.reader_ids(procedure.body, now=now).difference(without)
    return next((id for id in in_turn if id in able), None)


def words_of(
    procedure: WrittenProcedure, *, adopted: bool, without: Collection[UUID], now: datetime
) -> ResolutionWords:
    """Return the resolution that a proposal became. Only what is adopted is carried out."""
    owner_id = procedure.owner_id and choose_owner(procedure, without=without, now=now)
    return ResolutionWords(
        title=procedure.title,
        text=procedure.proposal,
        outcome=ResolutionOutcome.ADOPTED if adopted else ResolutionOutcome.REJECTED,
        audience=procedure.audience,
        owner_id=owner_id if adopted else None,
        due_on=procedure.due_on if adopted and owner_id else None,
    )


def close_when_due(id: UUID, *, now: datetime) -> None:
    """Count the answers to a proposal whose time is over, unless it was counted or taken back.

    One that was adopted is refused where its people have to say what it replaces, and waits.
    """
    procedure = db.session.get_one(WrittenProcedure, id)
    lock(procedure)
    if procedure.state is WrittenState.OPEN:
        close_procedure(procedure, replaces_id=procedure.replaces_id, actor=PORTAL, now=now)


def cancel_procedure(
    procedure: WrittenProcedure, *, reason: str, actor: Actor, now: datetime
) -> None:
    """Take a proposal back with its paper; everybody who was asked reads why."""
    lock(procedure)
    WRITTEN.make("cancel", procedure, actor=actor, now=now)
    procedure.cancel_reason = reason
    for paper in queries.papers(procedure):
        files.discard(paper)
    audit.record(ResolutionAction.CALLED_OFF, procedure, actor=actor, now=now)
    voters = queries.voters(procedure, now=now)
    out = queries.people_who_left(procedure)
    people = recipients_among({seat.person_id for seat in voters} - out)
    queue_by_seat(procedure.body, letters.cancellation_letters(procedure, people, now=now), now=now)
