"""What the portal does by itself about seats."""

from datetime import timedelta

from portal.core import clock
from portal.governance.bodies.service import seats
from portal.platform import jobs
from portal.platform.database import transaction


@jobs.job("body_seats.tell_former_holders", every=timedelta(hours=1))
def notify_former_holders() -> None:
    """Tell people that their seat has ended."""
    with transaction():
        seats.notify_former_holders(now=clock.now())
