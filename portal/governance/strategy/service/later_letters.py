"""Later news for those who were told what became of their thoughts; the worker writes it."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

from sqlalchemy import select
from uuid_utils.compat import uuid7

from portal.extensions import db
from portal.governance.strategy.queries import consultations as queries
from portal.governance.strategy.service.responses import correct_outcome_letters, notify_of_struck
from portal.models import ConsultationResponse, Reminder
from portal.platform import jobs

WRITE = "consultations.write_again"
CORRECTED, STRUCK = "corrected", "struck"
WRITERS = {CORRECTED: correct_outcome_letters, STRUCK: notify_of_struck}


def write_later(responses: Iterable[ConsultationResponse], news: str) -> None:
    """Let the worker write to those behind some responses: they may be thousands."""
    if ids := [str(each.id) for each in responses]:
        jobs.enqueue(WRITE, {"response_ids": ids, "news": news, "key": str(uuid7())})


def write_once(response_id: UUID, *, news: str, key: str, now: datetime) -> None:
    """Write to those behind a response, once for each key."""
    response, rule = queries.any_response(response_id), f"{news}:{key}"
    written = select(Reminder.id).where(Reminder.subject_id == response_id, Reminder.rule == rule)
    if db.session.scalar(written) is None:
        db.session.add(Reminder(subject_id=response_id, rule=rule, sent_at=now))
        WRITERS[news](response, now=now)
