"""What `flask prepare` does to a database, and what it never does."""

import json
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from unittest.mock import Mock, patch

import pytest
from flask import Flask
from sqlalchemy import select, text
from sqlalchemy.orm import Session

from portal import create_app
from portal.cli import demo, prepare, schema, start_log, worker
from portal.config import SettingError
from portal.core import clock
from portal.extensions import db
from portal.models import Cluster, OneTimeToken, Person
from portal.platform import tokens
from portal.platform.database import transaction
from tests import factories
from tests.support.databases import settings, temporary_database
from tests.support.ports import free_port

Open = Callable[..., Flask]


@pytest.fixture(autouse=True)
def loaded(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """The passwords with which a demo was loaded; loading it takes a moment here, not seconds."""
    passwords: list[str] = []

    def load(*, password: str, **_rest: object) -> None:
        with transaction(), factories.filling(db.session):
            factories.Cluster(demo=True)
        passwords.append(password)

    monkeypatch.setattr(demo, "load_cluster", load)
    return passwords


@pytest.fixture
def opened(tmp_path: Path) -> Iterator[Open]:
    apps: list[Flask] = []

    def open_portal(**more: object) -> Flask:
        url = f"sqlite:///{tmp_path / 'portal.db'}"
        given = settings(
            url, tmp_path, **{"demo": True, "port": 0, "demo_password": "p" * 12} | more
        )
        apps.append(create_app(given))
        return apps[-1]

    yield open_portal
    for app in apps:
        with app.app_context():
            db.engine.dispose()


@pytest.fixture
def made_with(server, opened, tmp_path) -> Iterator[Open]:
    """Open a portal on a new PostgreSQL database with an encoding, a locale and a setting."""
    if server is None:
        pytest.skip("SQLite has one encoding and no locale")

    def open_portal(encoding: str = "UTF8", locale: str = "C.UTF-8", setting: str = "") -> Flask:
        options = f"ENCODING '{encoding}' LOCALE '{locale}' TEMPLATE template0"
        url = databases.enter_context(temporary_database(server, tmp_path, options=options))
        return opened(database_url=f"{url}?options=-c{setting}" if setting else url)

    with ExitStack() as databases:
        yield open_portal


def run(app: Flask, *words: str) -> str:
    done = app.test_cli_runner().invoke(args=words)
    assert done.exit_code == 0, (done.output, done.exception)
    with app.app_context():
        db.engine.dispose()
    return done.stdout


def refuse(app: Flask, *words: str) -> str:
    done = app.test_cli_runner().invoke(args=words)
    assert done.exit_code == 1, (done.output, done.exception)
    return done.output


def test_a_new_database_gets_the_demo_once(opened, loaded):
    first = json.loads(run(opened(), "prepare"))
    assert loaded == ["p" * 12]
    assert "It is a demo. Sign in with the password pppppppppppp as" in first["text"]
    for who in (
        "founder", "representative", "coordinator", "mentor",
        "programmes", "membership", "events", "editor", "admin",
    ):  # fmt: skip
        assert f"{who}@demo.example" in first["text"]
    assert json.loads(run(opened(), "prepare"))["text"] == first["text"]
    assert loaded == ["p" * 12]


def test_without_the_demo_the_terminal_shows_a_code_that_opens_the_portal(opened, loaded):
    told = json.loads(run(opened(demo=False), "prepare"))["text"].splitlines()
    code = next(line for line in told if "This code opens it" in line).split()[-1]
    assert told[-1] == "Set MAIL_URL to have them sent."
    with opened(demo=False).app_context():
        kept = db.session.scalars(select(OneTimeToken.token_hash)).all()
        assert kept == [tokens.digest(code)]
    assert loaded == []


def test_a_new_code_takes_the_place_of_the_old_one(opened):
    app = opened(demo=False)
    run(app, "prepare")
    code = run(app, "setup-code").strip()
    with app.app_context():
        assert db.session.scalars(select(OneTimeToken.token_hash)).all() == [tokens.digest(code)]


def test_a_portal_that_is_set_up_gives_no_code(opened):
    app = opened()
    run(app, "prepare")
    assert "is set up already" in refuse(app, "setup-code")


def test_a_command_beside_no_portal_says_where_it_looked(opened, tmp_path):
    app = opened(demo=False)
    for words in (["setup-code"], ["backup", str(tmp_path / "saved.tar")]):
        assert "There is no portal in sqlite:///" in refuse(app, *words)


def test_a_database_that_was_empty_once_never_gets_the_demo_later(opened, loaded):
    run(opened(demo=False), "prepare")
    run(opened(), "prepare")
    assert loaded == []


def test_a_demo_that_was_broken_off_starts_again(opened, loaded, monkeypatch, tmp_path):
    def break_off(**_rest: object) -> None:
        with transaction(), factories.filling(db.session):
            factories.Person()
        raise KeyboardInterrupt

    with monkeypatch.context() as once:
        once.setattr(demo, "load_cluster", break_off)
        assert opened().test_cli_runner().invoke(args=["prepare"]).exit_code == 1
    assert (tmp_path / "demo-unfinished").exists()
    run(opened(), "prepare")
    assert loaded == ["p" * 12]
    assert not (tmp_path / "demo-unfinished").exists()
    with opened().app_context():
        assert db.session.scalars(select(Person.id)).all() == []


def test_a_portal_that_was_restored_over_a_broken_demo_is_kept(opened, loaded, tmp_path):
    real = opened(database_url=f"sqlite:///{tmp_path / 'real.db'}")
    run(real, "prepare")
    with real.app_context(), transaction(), factories.filling(db.session):
        factories.Cluster(name="Our cluster")
    run(real, "backup", str(tmp_path / "saved.tar.gz"))
    with patch.object(demo, "load_cluster", side_effect=KeyboardInterrupt):
        refuse(opened(), "prepare")
    run(opened(), "restore", str(tmp_path / "saved.tar.gz"))
    run(opened(), "prepare")
    with opened().app_context():
        assert db.session.scalar(select(Cluster.name)) == "Our cluster"
    assert loaded == []
    assert not (tmp_path / "demo-unfinished").exists()


@pytest.mark.parametrize(("mode", "is_open"), [(0o755, True), (0o750, False), (0o700, False)])
def test_an_instance_folder_that_all_can_read_is_named(opened, tmp_path, mode, is_open):
    tmp_path.chmod(mode)
    assert ("close it with chmod 700" in run(opened(), "prepare")) is is_open


def test_two_that_start_at_once_take_turns(opened, loaded):
    def start(app: Flask) -> str:
        with app.app_context():
            return prepare.make_ready(app.config["SETTINGS"])

    with ThreadPoolExecutor(2) as pool:
        welcomes = list(pool.map(start, [opened(), opened()]))
    assert all("It is a demo" in welcome for welcome in welcomes)
    assert len(loaded) == 1


def test_another_database_is_never_taken_for_a_broken_demo(opened, loaded, tmp_path):
    (tmp_path / "demo-unfinished").touch()
    (tmp_path / "portal.db").write_bytes(b"")
    run(opened(database_url=f"sqlite:///{tmp_path / 'other.db'}"), "prepare")
    assert loaded == []
    assert (tmp_path / "portal.db").exists()
    with opened(database_url=f"sqlite:///{tmp_path / 'other.db'}").app_context():
        assert db.session.scalar(select(Cluster.id)) is None


def test_the_demo_is_not_loaded_over_anything(opened, loaded):
    app = opened(demo=False)
    run(app, "prepare")
    with app.app_context(), Session(db.engine.execution_options(writing=True)) as session:
        with factories.filling(session):
            factories.Person()
        session.commit()
    assert "holds something already" in refuse(opened(), "demo", "load")
    assert "only into the portal's own database" in refuse(opened(demo=False), "demo", "load")
    assert loaded == []


def test_only_a_demo_has_its_dates_moved(opened, monkeypatch):
    moved = []
    monkeypatch.setattr(demo, "refresh_cluster", lambda *, now: moved.append(now))
    run(opened(), "prepare")
    run(opened(), "demo", "refresh")
    with opened().app_context(), transaction():
        db.session.scalars(select(Cluster)).one().demo = False
    assert "This is no demo" in refuse(opened(), "demo", "refresh")
    assert len(moved) == 1


def test_the_sign_ins_are_not_shown_where_others_could_come_in(opened):
    run(opened(), "prepare")
    public = opened(base_url="https://portal.example.org", secret_key="k" * 40)
    assert "demo.example" not in json.loads(run(public, "prepare"))["text"]


def test_a_database_that_does_not_answer_is_told_in_one_sentence(opened, tmp_path):
    folder = tmp_path / "missing"
    app = opened(database_url=f"sqlite:///{folder / 'portal.db'}")
    with app.app_context(), pytest.raises(SettingError) as wrong:
        prepare.prepare_database(app.config["SETTINGS"])
    assert str(wrong.value) == (
        f"The database sqlite:///{folder}/portal.db does not open (unable to open database file):"
        " check DATABASE_URL and that the database runs."
    )


@pytest.mark.on_postgresql
@pytest.mark.parametrize("encoding", ["SQL_ASCII", "LATIN1"])
def test_a_database_in_another_encoding_is_refused_and_stays_empty(made_with, encoding):
    app = made_with(encoding, "C")
    with app.app_context():
        with pytest.raises(SettingError, match=f"has the encoding {encoding}.* ENCODING 'UTF8'"):
            prepare.prepare_database(app.config["SETTINGS"])
        assert schema.table_names() == set()


@pytest.mark.on_postgresql
@pytest.mark.parametrize(("locale", "warns"), [("C", True), ("C.UTF-8", False)])
def test_a_database_that_knows_no_norwegian_capitals_starts_with_a_warning(
    made_with, locale, warns
):
    printed = json.loads(run(made_with("UTF8", locale), "prepare"))["text"]
    assert ("takes Ø and ø for two letters" in printed) is warns


@pytest.mark.on_postgresql
@pytest.mark.parametrize(
    ("setting", "reason"),
    [
        ("role=pg_monitor", "permission denied"),
        ("default_transaction_read_only=on", "read-only"),
        ("search_path=nowhere", "no schema"),
    ],
)
def test_a_database_in_which_no_table_may_be_made_is_told_in_one_sentence(
    made_with, setting, reason
):
    app = made_with(setting=setting)
    with app.app_context(), pytest.raises(SettingError, match=f"{reason}.* must own the database"):
        prepare.prepare_database(app.config["SETTINGS"])


@pytest.mark.on_postgresql
def test_times_are_read_however_the_server_writes_dates(made_with):
    app = made_with(setting="datestyle=German")
    run(app, "prepare")
    with app.app_context():
        assert db.session.scalar(select(OneTimeToken.expires_at)) > clock.now()


def test_an_sqlite_that_is_too_old_is_told_in_one_sentence(opened, monkeypatch):
    monkeypatch.setattr("sqlite3.sqlite_version_info", (3, 34, 1))
    with pytest.raises(SettingError, match=r"needs SQLite 3\.35 or newer"):
        opened()


NEED_A_PORTAL = [
    "backup saved.tar", "setup-code", "search rebuild", "events audit", "programmes audit",
    "members retention", "members take-factors kari@example.org", "demo load", "demo refresh",
    "files orphans",
]  # fmt: skip


@pytest.mark.parametrize("line", NEED_A_PORTAL)
def test_a_command_without_its_settings_says_what_is_missing(opened, line):
    assert "Say with INSTANCE_DIR where yours is" in refuse(opened(), *line.split())


OTHER_VERSIONS = {
    "0001": "of an earlier version of the portal: `portal prepare` brings it up to date",
    "9999": "at migration 9999, which this portal does not know",
}


def stamp(app: Flask, revision: str) -> None:
    with app.app_context(), db.engine.begin() as connection:
        connection.execute(text("UPDATE alembic_version SET version_num = :to"), {"to": revision})


@pytest.mark.parametrize(("revision", "advice"), OTHER_VERSIONS.items())
def test_commands_refuse_a_database_of_another_version(
    opened, revision, advice, tmp_path, monkeypatch
):
    monkeypatch.chdir(tmp_path)
    app = opened()
    run(app, "prepare")
    stamp(app, revision)
    for line in NEED_A_PORTAL:
        assert advice in refuse(app, *line.split())
    assert not (tmp_path / "saved.tar").exists()


def test_a_database_of_a_later_version_is_neither_prepared_nor_replaced(opened, tmp_path):
    app, archive = opened(), str(tmp_path / "saved.tar")
    run(app, "prepare")
    run(app, "backup", archive)
    stamp(app, "9999")
    for words in (["prepare"], ["restore", "--replace", archive]):
        wrong = app.test_cli_runner().invoke(args=words).exception
        assert isinstance(wrong, SettingError)
        assert str(wrong).endswith("or restore a backup into a new database.")


@pytest.mark.parametrize(("revision", "advice"), OTHER_VERSIONS.items())
def test_the_worker_waits_for_a_database_of_its_own_version(opened, revision, advice):
    app = opened()
    run(app, "prepare")
    with app.app_context(), patch.object(worker.log, "error") as logged:
        meanwhile = [revision, revision, schema.stored_revision()]
        stop = Mock(wait=lambda _seconds: stamp(app, meanwhile.pop(0)))
        worker.wait_for_own_version(stop)
        logged.assert_not_called()
        stamp(app, revision)
        worker.wait_for_own_version(stop)
    assert meanwhile == []
    logged.assert_called_once()
    assert advice in logged.call_args.kwargs["extra"]["advice"]


def logged_at_start(app: Flask) -> Mock:
    with app.app_context(), patch.object(start_log, "log") as log:
        start_log.log_start("worker")
    return log


def test_a_process_names_its_instance_folder_and_says_that_it_holds_no_portal(opened, tmp_path):
    app = opened()
    log = logged_at_start(app)
    assert log.info.call_args.kwargs["extra"] == {"instance": tmp_path}
    advice = log.error.call_args.kwargs["extra"]["advice"]
    assert f"There is no portal in sqlite:///{tmp_path}/portal.db" in advice
    run(app, "prepare")
    logged_at_start(app).error.assert_not_called()


def test_a_process_starts_while_its_database_is_away(opened):
    app = opened(database_url=f"postgresql+psycopg://portal@127.0.0.1:{free_port()}/portal")
    logged_at_start(app).error.assert_not_called()


@pytest.mark.parametrize("line", ["prepare", "backup saved.tar"])
def test_a_database_that_is_away_is_named_without_its_password(opened, line):
    url = f"postgresql+psycopg://portal@127.0.0.1:{free_port()}/portal?password=hunter2"
    wrong = opened(database_url=url).test_cli_runner().invoke(args=line.split()).exception
    assert isinstance(wrong, SettingError)
    assert "check DATABASE_URL" in str(wrong)
    assert "hunter2" not in str(wrong)


def test_a_folder_for_files_that_cannot_be_made_is_told_before_the_first_upload(opened, tmp_path):
    (tmp_path / "file").touch()
    app = opened(files_url=str(tmp_path / "file" / "uploads"))
    with app.app_context(), pytest.raises(SettingError, match="set FILES_URL to a folder"):
        prepare.make_ready(app.config["SETTINGS"])
    assert "uploads: Not a directory." in refuse(app, "restore", str(tmp_path / "saved.tar"))
