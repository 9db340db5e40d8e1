"""Letters about answers that are late and contracts that end: one for each such day."""

from collections.abc import Sequence
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import select

from portal.aid.queries.ledger import programme_team
from portal.extensions import db
from portal.initiatives import mails as letters
from portal.initiatives.audit_actions import HelpAction, InitiativeAction
from portal.initiatives.queries import requests as queries
from portal.initiatives.service.requests import audit_request
from portal.models import PORTAL, HelpRequest, InitiativeContract, Reminder
from portal.platform import audit, mail
from portal.platform.cluster import today

LATE, ENDS = "help.late", "contract.ends"


def send_reminder(*, now: datetime) -> None:
    """Write to everybody who is to hear of a day that has passed, or of one that is near."""
    for id in requests_to_remind(now=now):
        remind_if_late(id, now=now)
    for id in contracts_to_remind(now=now):
        remind_if_ending(id, now=now)


def requests_to_remind(*, now: datetime) -> Sequence[UUID]:
    """Return the requests whose answer is late, with no letter since their promised day."""
    own = (Reminder.subject_id == HelpRequest.id) & (Reminder.rule == LATE)
    late = queries.late_requests(today=today(now=now)).outerjoin(Reminder, own)
    columns = (HelpRequest.id, HelpRequest.due_on, Reminder.sent_at)
    rows = db.session.execute(late.with_only_columns(*columns))
    return [id for id, due_on, sent_at in rows if not sent_at or today(now=sent_at) < due_on]


def contracts_to_remind(*, now: datetime) -> Sequence[UUID]:
    """Return the contracts that end soon, and may have a letter due."""
    return [
        each.id for each in db.session.scalars(queries.contracts_to_renew(today=today(now=now)))
    ]


def remind_if_late(id: UUID, *, now: datetime) -> None:
    """Write once about a request, if its answer is still late."""
    late = queries.late_requests(today=today(now=now)).where(HelpRequest.id == id)
    request = db.session.scalar(late.with_for_update())
    if request and note_reminder(id, LATE, since=request.due_on, now=now):
        remind_of_answer(request, now=now)


def remind_if_ending(id: UUID, *, now: datetime) -> None:
    """Write once about a contract, if it still ends soon."""
    ending = queries.contracts_to_renew(today=today(now=now)).where(InitiativeContract.id == id)
    contract = db.session.scalar(ending.with_for_update())
    if contract and note_reminder(id, ENDS, since=contract.ends_on - queries.ENDS_SOON, now=now):
        remind_of_end(contract, now=now)


def note_reminder(id: UUID, rule: str, *, since: date, now: datetime) -> bool:
    """Note that there is a letter about something, unless there was one since a day."""
    own = select(Reminder).where(Reminder.subject_id == id, Reminder.rule == rule)
    before = db.session.scalar(own)
    if before is None:
        db.session.add(Reminder(subject_id=id, rule=rule, sent_at=now))
        return True
    if today(now=before.sent_at) >= since:
        return False
    before.sent_at = now
    return True


def remind_of_answer(request: HelpRequest, *, now: datetime) -> None:
    """Tell whoever asked that the answer is late, and those who owe it that somebody waits.

    Where nobody can say yes before earlier aid is confirmed, the programme team owes that.
    """
    audit_request(HelpAction.LATE, request, actor=PORTAL, now=now)
    waiting = queries.people_who_asked(request, now=now)
    owing = {*queries.people_who_answer(request, now=now)}
    if queries.unknown_aid(request, today=today(now=now)):
        owing |= {*programme_team(outside=request.organisation_id, now=now)}
    team = sorted(owing - {*waiting}, key=lambda person: person.id)
    mail.queue(*letters.to_company(request, letters.LATE, waiting))
    mail.queue(*letters.to_team(request, letters.OWED, team))


def remind_of_end(contract: InitiativeContract, *, now: datetime) -> None:
    """Tell those who look after an initiative that a contract of it ends."""
    initiative = contract.partner.initiative
    about = audit.AuditContext(note=contract.title, internal=True)
    action = InitiativeAction.CONTRACT_REMINDED
    audit.record(action, initiative, actor=PORTAL, now=now, about=about)
    people = queries.people_who_lead(initiative, now=now)
    ended = contract.ends_on < today(now=now)
    mail.queue(*(letters.contract_ends(contract, person, ended=ended) for person in people))
