"""What the worker does for consultations: it asks, reminds, counts, and tells the outcome."""

import logging
from collections.abc import Callable, Iterable
from datetime import datetime, timedelta
from uuid import UUID

from portal.core import clock
from portal.core.errors import Missing
from portal.extensions import db
from portal.governance.strategy import rules
from portal.governance.strategy.queries import consultations as queries
from portal.governance.strategy.service import consultations, responses
from portal.governance.strategy.service.consultations import TELL
from portal.models import Consultation, ConsultationResponse
from portal.platform import jobs
from portal.platform.database import transaction
from portal.platform.locks import lock

log = logging.getLogger("portal.jobs")
#: Counting waits this long for answers that were sent in the last seconds.
STILL_ARRIVING = timedelta(minutes=2)


@jobs.job(responses.INVITE, every=timedelta(minutes=10))
def invite() -> None:
    """Invite every respondent of the open consultations, new members included."""
    now = clock.now()
    with transaction(writing=False):
        open_ids = queries.open_consultations(today=rules.local_day(now=now))
    for id in open_ids:
        with transaction():
            responses.add_responses(db.session.get_one(Consultation, id), now=now)
            waiting = queries.responses_to_invite(id)
        for_each(waiting, responses.invite, now=now)


@jobs.job("consultations.remind", every=timedelta(hours=1))
def remind() -> None:
    """Remind whoever has not answered that the last day is near."""
    now = clock.now()
    with transaction(writing=False):
        due = queries.responses_to_remind(now=now)
    for_each(due, responses.remind, now=now)


@jobs.job("consultations.tally", every=timedelta(minutes=10))
def store_tallies() -> None:
    """Count what came in to the consultations that have closed."""
    today = rules.local_day(now=clock.now() - STILL_ARRIVING)
    with transaction(writing=False):
        due = queries.closed_without_tallies(today=today)
    for id in due:
        with transaction():
            consultation = db.session.get_one(Consultation, id)
            lock(consultation)
            if consultation.closes_on < today:
                consultations.store_tallies(consultation)


@jobs.job(TELL)
def notify_contributors(consultation: str) -> None:
    """Tell those who gave thoughts what became of them."""
    now = clock.now()
    with transaction(writing=False):
        due = queries.responses_to_notify(UUID(consultation))
    for_each(due, responses.notify_contributors, now=now)


def for_each(ids: Iterable[UUID], action: Callable[..., None], *, now: datetime) -> None:
    """Apply an action to each response in a transaction of its own."""
    for id in ids:
        try:
            with transaction():
                response: ConsultationResponse = queries.any_response(id)
                action(response, now=now)
        except Missing:
            log.info("left alone", extra={"row": str(id)})
