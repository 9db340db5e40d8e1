"""Where the browser is. Plain Python: `make test` asks before anything is installed."""

import os
import shutil
from pathlib import Path

#: The quickest first: it draws no windows.
NAMES = (
    "chromium-headless-shell", "chromium", "chromium-browser", "google-chrome",
    "google-chrome-stable",
)  # fmt: skip
#: Where Debian and Ubuntu have it. Not every release has the first.
PACKAGES = ("chromium-headless-shell", "chromium")
ADVICE = (
    "There is no Chromium for the journeys: on Debian or Ubuntu run `apt-get install chromium`"
    " as root, elsewhere set PORTAL_CHROMIUM=/path/to/chromium, or leave them out by name with"
    " `make test WITHOUT=journeys`."
)
#: Pages come quicker when each is drawn in one piece, in the frame of the page before it. The other
#: two features are Playwright's own: a browser heeds only the last list that it is given.
SPEED_FLAGS = (
    "--default-tile-width=2048",
    "--default-tile-height=2048",
    "--enable-features=RenderDocument:level/crashed-frame,CDPScreenshotNewSurface,"
    "SkipListAccountsWithoutGaiaCookies",
)


def find() -> Path | None:
    """Return the Chromium that was named, or one that is on the path."""
    configured = os.environ.get("PORTAL_CHROMIUM")
    if configured:
        return Path(configured) if os.access(configured, os.X_OK) else None
    paths = (shutil.which(name) for name in NAMES)
    return next((Path(place) for place in paths if place), None)


def arguments() -> list[str]:
    """Return its flags: fast, no background traffic, and no sandbox when run as root."""
    quiet = [
        *SPEED_FLAGS,
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-dev-shm-usage",
        "--disable-gpu",
        "--disable-quic",
        "--disable-sync",
        "--no-first-run",
    ]
    return [*quiet, "--no-sandbox"] if os.geteuid() == 0 else quiet
