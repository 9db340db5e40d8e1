"""What the portal does by itself about aid."""

from datetime import timedelta

from portal.aid.service import ledger, undertakings
from portal.core import clock
from portal.platform import jobs
from portal.platform.database import transaction


@jobs.job("aid.propose_links", every=timedelta(days=1))
def propose_links() -> None:
    """Propose who is controlled together, and who is not any more, from the register of groups."""
    with transaction():
        undertakings.propose_from_registers(now=clock.now())
        undertakings.ask_about_ends(now=clock.now())


@jobs.job("aid.remind", every=timedelta(days=1))
def remind_of_register() -> None:
    """Remind of grants that have to be in the public register soon."""
    with transaction():
        ledger.remind_of_register(now=clock.now())
