"""Background jobs of accounts."""

from datetime import timedelta
from uuid import UUID

from uuid_utils.compat import uuid7

from portal.core import clock
from portal.members.accounts.service import accounts, addresses, sign_in_links
from portal.members.accounts.service.accounts import SEND_RESET
from portal.platform import jobs
from portal.platform.database import transaction


@jobs.job("members.forget_claims", every=timedelta(days=1))
def forget_claims() -> None:
    """Remove the addresses that nobody proved in time."""
    with transaction():
        addresses.forget_claims(now=clock.now())


@jobs.job(sign_in_links.SEND_LINK)
def send_link(email: str, *, browser: str, after: str, key: str = "") -> None:
    """Send a link to sign in, if the address is anybody's."""
    id = UUID(key) if key else uuid7()
    with transaction():
        sign_in_links.send_link(email, browser=browser, after=after, key=id, now=clock.now())


@jobs.job("members.forget_ways_in", every=timedelta(days=1))
def forget_expired_links() -> None:
    """Remove expired sign-in links and issuer responses."""
    with transaction():
        sign_in_links.forget_expired(now=clock.now())


@jobs.job(SEND_RESET)
def send_reset(email: str, after: str = "", key: str = "") -> None:
    """Send a letter to choose a password, if the address is anybody's."""
    id = UUID(key) if key else uuid7()
    with transaction():
        accounts.send_reset(email, after=after, key=id, now=clock.now())
