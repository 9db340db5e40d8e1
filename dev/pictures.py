"""`pictures`: start the demo in a folder of its own and take the pictures that the README shows."""

import os
import signal
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from playwright.sync_api import sync_playwright

from portal.cli.run import is_healthy
from tests.support import chromium

ROOT = Path(__file__).parents[1]
PICTURES = ROOT / "docs" / "pictures"
WIDTH, HEIGHT = 1280, 900
WHO, PASSWORD = "programmes@demo.example", "pictures-of-the-demo"
PATIENCE = 120.0
#: What would make the portal another one than the demo with this script's password.
OTHERWISE = {"DATABASE_URL", "DEMO", "FILES_URL", "LISTEN_ON", "MAIL_URL", "PUBLIC_URL"}


@contextmanager
def demo() -> Iterator[str]:
    """Run the portal on a free port, in a folder that is new, until the pictures are taken."""
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        port = listener.getsockname()[1]
    inherited = {name: value for name, value in os.environ.items() if name not in OTHERWISE}
    with tempfile.TemporaryDirectory(prefix="portal-pictures-") as folder:
        variables = {"PORT": str(port), "INSTANCE_DIR": folder, "DEMO_PASSWORD": PASSWORD}
        process = subprocess.Popen(
            [sys.executable, "-m", "portal.cli", "run"],
            cwd=ROOT,
            env=inherited | variables | {"LOG_LEVEL": "warning"},
            stdout=subprocess.DEVNULL,
        )
        try:
            wait(process, address := f"http://127.0.0.1:{port}")
            yield address
        finally:
            process.send_signal(signal.SIGTERM)
            process.wait()


def wait(process: subprocess.Popen[bytes], address: str) -> None:
    """Wait until the demo answers."""
    until = time.monotonic() + PATIENCE
    while not is_healthy(f"{address}/healthz"):
        if process.poll() is not None or time.monotonic() > until:
            sys.exit("The demo did not start, so there are no pictures; see above.")
        time.sleep(0.2)


def take(address: str, folder: Path) -> None:
    """Look at the demo as a visitor does, and as the programme team does in the morning."""
    folder.mkdir(parents=True, exist_ok=True)
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(
            executable_path=chromium.find(), args=chromium.arguments()
        )
        page = browser.new_page(
            viewport={"width": WIDTH, "height": HEIGHT}, color_scheme="light", locale="en-GB"
        )
        page.goto(address)
        page.screenshot(path=folder / "home.png")
        page.goto(f"{address}/sign-in")
        page.locator("[name=email]").fill(WHO)
        page.locator("[name=password]").fill(PASSWORD)
        page.get_by_role("main").get_by_role("button", name="Sign in").click()
        page.wait_for_url("**/desk")
        page.mouse.move(0, 0)  # no line is lit up because the button stood there
        page.screenshot(path=folder / "desk.png")
        browser.close()


if __name__ == "__main__":
    with demo() as running:
        take(running, PICTURES)
