"""A wheel that is built here and installed elsewhere is the whole portal."""

import re
import shutil
import signal
import subprocess
import sys
import sysconfig
import venv
from pathlib import Path

import pytest
import requests
from bs4 import BeautifulSoup

from portal.cli import COMMANDS
from tests.tooling.portal_process import clean_environment, run_portal

ROOT = Path(__file__).parents[2]
#: What whoever opens an empty portal tells of the cluster and of themselves.
ANSWERS = {
    "name": "Fjord Media Cluster", "place": "Bergen", "sender_address": "post@fjord.example",
    "language": "en", "zone": "Europe/Oslo", "person_name": "Ada Admin",
}  # fmt: skip
ACCOUNT = {"email": "ada@fjord.example", "password": "four unlikely otters sing"}


@pytest.fixture(scope="module")
def installed(tmp_path_factory) -> Path:
    """An environment with the package in it, which borrows what it depends on from this one."""
    place = tmp_path_factory.mktemp("installed")
    call(sys.executable, "-m", "hatchling", "build", "-t", "wheel", "-d", place, cwd=ROOT)
    [wheel] = place.glob("*.whl")
    venv.create(place / "venv")
    [packages] = place.glob("venv/lib/python*/site-packages")
    (packages / "borrowed.pth").write_text(sysconfig.get_path("purelib"))
    python, uv = place / "venv" / "bin" / "python", shutil.which("uv")
    pip = [sys.executable, "-m", "pip", "--python", python, "install"]  # uv makes places without it
    install = [uv, "pip", "install", "--python", python] if uv else pip
    call(*install, "--no-index", "--no-deps", wheel, cwd=place)
    return place / "venv"


def call(*line: str | Path, cwd: Path, **variables: str) -> str:
    done = subprocess.run(
        line, cwd=cwd, env=clean_environment(**variables), capture_output=True, text=True,
        check=False,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


def contents(folder: Path) -> set[Path]:
    found = (path.relative_to(folder) for path in folder.rglob("*"))
    return {path for path in found if "__pycache__" not in path.parts}


def send(browser: requests.Session, address: str, answers: dict[str, str]) -> str:
    """Fill in the form of a page, and return where that leads."""
    page = BeautifulSoup(browser.get(address).text, "html.parser")
    token = page.find("input", {"name": "csrf_token"})["value"]
    answer = browser.post(address, data=answers | {"csrf_token": token})
    assert answer.status_code == 200, answer.text
    return answer.url


def test_it_holds_all_that_the_portal_of_a_checkout_reads(installed):
    [package] = installed.glob("lib/python*/site-packages/portal")
    there = contents(package)
    assert contents(ROOT / "portal") - there == set()
    for folder in ("migrations", "templates"):
        assert {folder / path for path in contents(ROOT / folder)} - there == set()


def test_the_installed_portal_starts_lets_people_in_and_ends(installed, tmp_path):
    [package] = installed.glob("lib/python*/site-packages/portal")
    before = contents(package)
    line = [installed / "bin" / "portal", "run"]
    with run_portal(line, folder=tmp_path, cwd=tmp_path, DEMO="0") as portal:
        assert f"Its instance folder is {installed}/var/portal-instance" in portal.text()
        [code] = re.findall("for its first administrator: (.+)", portal.text())
        opened = ANSWERS | ACCOUNT | {"again": ACCOUNT["password"], "code": code}
        with requests.Session() as browser:
            assert send(browser, f"{portal.address}/setup", opened).endswith("/desk")
        with requests.Session() as browser:
            assert "/sign-in" not in send(browser, f"{portal.address}/sign-in", ACCOUNT)
        norwegian = {"Accept-Language": "nb"}
        assert "Logg inn" in requests.get(portal.address, headers=norwegian, timeout=60).text
        portal.process.send_signal(signal.SIGTERM)
        assert portal.process.wait(20) == 0
    assert contents(package) == before


@pytest.mark.parametrize("level", ["INFO", "wrong"])
def test_it_has_the_commands_of_a_checkout(installed, tmp_path, level):
    variables = {"LOG_LEVEL": level, "INSTANCE_DIR": str(tmp_path / "instance")}
    told = call(installed / "bin" / "portal", "--help", cwd=tmp_path, **variables)
    named = {line.split()[0] for line in told.partition("Commands:")[2].splitlines() if line}
    assert {*COMMANDS, "db"} <= named
    assert not (tmp_path / "instance").exists()


def test_it_drafts_no_migration_into_the_package(installed, tmp_path):
    [package] = installed.glob("lib/python*/site-packages/portal")
    before = contents(package)
    done = subprocess.run(
        [installed / "bin" / "portal", "db", "revision"], cwd=tmp_path, capture_output=True,
        text=True, env=clean_environment(INSTANCE_DIR=str(tmp_path)), check=False,
    )  # fmt: skip
    assert done.returncode == 1
    assert "Migrations are written in a checkout." in done.stderr
    assert contents(package) == before
