"""No test begins in the last minute of a day: what it calls today would change as it runs."""

import time
from datetime import datetime
from zoneinfo import ZoneInfo

import pytest


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_setup() -> None:
    """Wait for midnight, the cluster's or that of UTC, when it is that near."""
    for zone in ("Europe/Oslo", "UTC"):
        now = datetime.now(ZoneInfo(zone))
        if (now.hour, now.minute) == (23, 59):
            time.sleep(60 - now.second)
