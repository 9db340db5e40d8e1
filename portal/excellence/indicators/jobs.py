"""What the worker does about indicators: it works them out, so that no page has to."""

from datetime import timedelta

from portal.core import clock
from portal.excellence.indicators.service import readings
from portal.platform import jobs
from portal.platform.database import transaction


@jobs.job(readings.READ, every=timedelta(hours=1))
def read_indicators() -> None:
    """Work out what every indicator is now. Done again, it writes the same."""
    with transaction(writing=False):
        at, values = readings.work_out(now=clock.now())
    with transaction():
        readings.save_reading(at, values)
