"""The recipes of docs/extending.md, followed word for word in a copy of the checkout."""

import re
import shutil
import subprocess
import sys
from pathlib import Path
from textwrap import dedent, indent

import pytest

from tests.tooling.portal_process import clean_environment

ROOT = Path(__file__).parents[2]
RECIPES = (ROOT / "docs" / "extending.md").read_text().split("\n## Add a field\n")[1]
FIELD_RECIPE, ROOM_RECIPE = RECIPES.split("\n## Add a room\n")
#: A snippet, and the words before it that say where it goes.
STEP = re.compile(
    r"`(?P<file>[\w/.]+)`,\s+(?:after\s+`(?P<line>[^`]+)`|at the end):\n\n"
    r" *```\w+\n(?P<text>.*?)^ *```$",
    re.MULTILINE | re.DOTALL,
)
NEW_FILE = re.compile(
    r"`(?P<file>[\w/.]+)`:\n\n *```\w+\n(?P<text>.*?)^ *```$", re.MULTILINE | re.DOTALL
)
MIGRATION = re.compile(r"^ *```python\n( *def upgrade.*?)^ *```$", re.MULTILINE | re.DOTALL)
COMMAND = re.compile(r"make flask ARGS='([^']+)'$", re.MULTILINE)
PYTEST = ("-m", "pytest", "-q", "-p", "no:cacheprovider", "--db", "sqlite")
#: Gives the portal commands one after another, since to start it takes longer than most of them.
COMMANDS = """
import sys
from portal.cli.__main__ import main
for line in sys.argv[1:]:
    sys.argv = ["portal", *line.split()]
    try:
        main()
    except SystemExit as ended:
        if ended.code:
            raise
"""


def copy_checkout(target: Path) -> None:
    """Copy what belongs to the checkout, as it stands."""
    line = ["git", "ls-files", "--cached", "--others", "--exclude-standard"]
    listed = subprocess.run(line, cwd=ROOT, capture_output=True, text=True, check=True).stdout
    for name in filter(lambda name: (ROOT / name).is_file(), listed.splitlines()):
        (target / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy2(ROOT / name, target / name)


def write(file: Path, line: str | None, text: str) -> None:
    """Put a snippet after the one line that it names, or at the end."""
    before = file.read_text()
    if line is None:
        file.write_text(f"{before.rstrip()}\n{'' if file.suffix == '.po' else chr(10)}\n{text}")
        return
    [found] = re.findall(rf"^( *){re.escape(line)}(.*)$", before, re.MULTILINE)
    whole = f"{found[0]}{line}{found[1]}\n"
    file.write_text(before.replace(whole, whole + indent(text, found[0])))


@pytest.fixture
def instance(tmp_path: Path, migrated_sqlite: str) -> Path:
    """The folder of a portal that was there before."""
    (tmp_path / "instance").mkdir()
    shutil.copy(migrated_sqlite.removeprefix("sqlite:///"), tmp_path / "instance" / "portal.db")
    return tmp_path / "instance"


@pytest.fixture
def copy(tmp_path: Path) -> Path:
    copy_checkout(tmp_path / "checkout")
    return tmp_path / "checkout"


def call(*words: str, cwd: Path) -> str:
    """Run Python in a copy, with the instance folder beside it, and return what it printed."""
    environ = clean_environment(DEMO="0", INSTANCE_DIR=str(cwd.parent / "instance"))
    done = subprocess.run(
        [sys.executable, *words], cwd=cwd, env=environ, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout[-5000:] + done.stderr[-5000:]
    return done.stdout


@pytest.mark.usefixtures("instance")
def test_a_field_is_added_as_written(copy):
    steps = list(STEP.finditer(FIELD_RECIPE))
    assert len(steps) == 7
    for step in steps:
        write(copy / step["file"], step["line"], dedent(step["text"]))
    known = sorted((copy / "migrations" / "versions").glob("*.py"))
    number = f"{int(known[-1].name[:4]) + 1:04}"
    commands = COMMAND.findall(FIELD_RECIPE)
    assert len(commands) == 2
    call("-c", COMMANDS, *(command.replace("NUMBER", number) for command in commands), cwd=copy)
    [draft] = (copy / "migrations" / "versions").glob(f"{number}_*.py")
    [functions] = MIGRATION.findall(FIELD_RECIPE)
    draft.write_text(draft.read_text().partition("def upgrade")[0] + dedent(functions))
    call("-c", COMMANDS, "db upgrade", "catalogues --check", cwd=copy)
    call(*PYTEST, "tests/feature/members/test_organisations.py", "-k", "telephone", cwd=copy)


def test_a_room_is_added_as_written(copy):
    new_files, steps = list(NEW_FILE.finditer(ROOM_RECIPE)), list(STEP.finditer(ROOM_RECIPE))
    assert (len(new_files), len(steps)) == (5, 3)
    for step in new_files:
        (copy / step["file"]).parent.mkdir(exist_ok=True)
        (copy / step["file"]).write_text(dedent(step["text"]))
    for step in steps:
        write(copy / step["file"], step["line"], dedent(step["text"]))
    code = [step["file"] for step in (*new_files, *steps) if step["file"].endswith(".py")]
    call("-m", "ruff", "check", *code, cwd=copy)
    call("-m", "ruff", "format", "--check", *code, cwd=copy)
    tests = ("tests/feature/test_lending.py", "tests/architecture/test_permissions.py")
    assert "2 passed" in call(*PYTEST, *tests, "-k", "lending or know_the_same_addresses", cwd=copy)
