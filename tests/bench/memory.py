"""The memory of a web process in mixed use: eight people of the demo open every kind of page.

    python -m tests.bench.memory [--rounds 3]

or `make bench ARGS=memory`. In each round they sign in at once, by password, and follow the links
from their desks. It ends with 1 when the process is over its bar.
"""

import argparse
import re
import sys
import tempfile
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import requests
from bs4 import BeautifulSoup

from portal.config import ROOT
from tests.bench.servers import MEGABYTES, resident_megabytes
from tests.support.demo_portal import PASSWORD
from tests.tooling.portal_process import run_portal

PEOPLE = (
    "admin", "programmes", "membership", "events", "editor", "founder", "representative", "mentor",
)  # fmt: skip
#: How many addresses somebody opens in a round.
PAGES = 400
IDS = re.compile(r"[0-9a-f-]{36}")


def main(argv: Sequence[str] = tuple(sys.argv[1:])) -> int:
    """Start the demo, and print the memory of its largest process after each round."""
    parser = argparse.ArgumentParser(prog="make bench ARGS=memory")
    parser.add_argument("--rounds", type=int, default=3)
    rounds = parser.parse_args(argv).rounds
    line = [sys.executable, "-m", "portal.cli", "run"]
    with (
        tempfile.TemporaryDirectory() as place,
        run_portal(line, folder=Path(place), cwd=ROOT, INSTANCE_DIR=f"{place}/demo") as portal,
        ThreadPoolExecutor(len(PEOPLE)) as people,
    ):
        for number in range(1, rounds + 1):
            opened = sum(people.map(partial(browse, portal.address), PEOPLE))
            memory = max(map(resident_megabytes, portal.children()))
            print(f"round {number}: {opened} pages, {memory:.0f} MB", flush=True)
    return 1 if memory > MEGABYTES else 0


def browse(address: str, person: str) -> int:
    """Sign in and follow links, one for all that differ in an id or a filter; return how many."""
    waiting, opened = ["/desk", "/"], set()
    with requests.Session() as browser:
        sign_in(browser, address, person)
        while waiting and len(opened) < PAGES:
            path = waiting.pop(0)
            if (kind := IDS.sub("", path.partition("?")[0])) in opened:
                continue
            opened.add(kind)
            answer = browser.get(address + path, allow_redirects=False)
            answer.raise_for_status()
            if "html" in answer.headers.get("Content-Type", ""):
                links = BeautifulSoup(answer.text, "html.parser").select("a[href^='/']")
                waiting += [link["href"].partition("#")[0] for link in links]
    return len(opened)


def sign_in(browser: requests.Session, address: str, person: str) -> None:
    """Sign in as one of the demo's people."""
    page = BeautifulSoup(browser.get(f"{address}/sign-in").text, "html.parser")
    token = page.select_one("[name=csrf_token]")["value"]
    typed = {"csrf_token": token, "email": f"{person}@demo.example", "password": PASSWORD}
    browser.post(f"{address}/sign-in", typed, headers={"Origin": address}).raise_for_status()


if __name__ == "__main__":
    sys.exit(main())
