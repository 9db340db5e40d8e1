"""What the worker does for consultations: it asks, reminds, counts, and tells the outcome."""

from datetime import timedelta
from uuid import UUID

from portal.core import clock
from portal.extensions import db
from portal.governance.strategy import rules
from portal.governance.strategy.queries import consultations as queries
from portal.governance.strategy.service import consultations, later_letters, responses
from portal.governance.strategy.service.consultations import TELL
from portal.models import Consultation
from portal.platform import jobs
from portal.platform.database import transaction
from portal.platform.locks import lock

#: Counting waits this long for answers that were sent in the last seconds.
STILL_ARRIVING = timedelta(minutes=2)


@jobs.job(responses.INVITE, every=timedelta(minutes=10))
def invite_respondents() -> None:
    """Invite every respondent of the open consultations, new members included."""
    now = clock.now()
    with transaction(writing=False):
        open_ids = queries.open_consultations(today=rules.local_day(now=now))
    waiting: list[UUID] = []  # filled while the consultations have their turn

    def add_responses(id: UUID) -> None:
        responses.add_responses(db.session.get_one(Consultation, id), now=now)
        waiting.extend(queries.responses_to_invite(id))

    jobs.for_each_of(
        (open_ids, add_responses),
        (waiting, lambda id: responses.invite_respondent(queries.any_response(id), now=now)),
    )


@jobs.job("consultations.remind", every=timedelta(hours=1))
def remind_respondents() -> None:
    """Remind whoever has not answered that the last day is near."""
    now = clock.now()
    with transaction(writing=False):
        due = queries.responses_to_remind(now=now)
    jobs.for_each(due, lambda id: responses.remind_respondents(queries.any_response(id), now=now))


@jobs.job("consultations.tally", every=timedelta(minutes=10))
def store_tallies() -> None:
    """Count what came in to the consultations that have closed."""
    today = rules.local_day(now=clock.now() - STILL_ARRIVING)
    with transaction(writing=False):
        due = queries.closed_without_tallies(today=today)

    def store(id: UUID) -> None:
        consultation = db.session.get_one(Consultation, id)
        lock(consultation)
        if consultation.closes_on < today:
            consultations.store_tallies(consultation)

    jobs.for_each(due, store)


@jobs.job(TELL)
def notify_contributors(consultation: str) -> None:
    """Tell those who gave thoughts what became of them."""
    now = clock.now()
    with transaction(writing=False):
        due = queries.responses_to_notify(UUID(consultation))
    jobs.for_each(due, lambda id: responses.notify_contributors(queries.any_response(id), now=now))


@jobs.job(later_letters.WRITE)
def write_again(response_ids: list[str], *, news: str, key: str) -> None:
    """Tell those who gave thoughts what has changed since they heard what became of them."""
    now, ids = clock.now(), map(UUID, response_ids)
    jobs.for_each(ids, lambda id: later_letters.write_once(id, news=news, key=key, now=now))
