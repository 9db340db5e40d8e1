"""What the portal does by itself about requests for help and contracts."""

from datetime import timedelta

from portal.core import clock
from portal.initiatives.service import reminders
from portal.platform import jobs
from portal.platform.database import transaction


@jobs.job("initiatives.remind", every=timedelta(hours=1))
def send_reminders() -> None:
    """Write about answers that are late, and about contracts that end soon."""
    now = clock.now()
    with transaction(writing=False):
        late = reminders.requests_to_remind(now=now)
        ending = reminders.contracts_to_remind(now=now)
    jobs.for_each_of(
        (late, lambda id: reminders.remind_if_late(id, now=now)),
        (ending, lambda id: reminders.remind_if_ending(id, now=now)),
    )
