"""The registry of all personal data of the members package and the platform."""

from portal.members.privacy.personal_data import account, organisations, platform
from portal.platform.personal_data import register

EVERY = (*account.ACCOUNT, *account.SIGNING_IN, *organisations.ORGANISATIONS, *platform.FLOOR)


def init_app() -> None:
    """Say what is kept, why, and what a copy tells of it."""
    register(*EVERY)
