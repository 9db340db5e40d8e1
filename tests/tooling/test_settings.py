"""What the environment may say, and the one sentence when it says something else."""

import stat
from concurrent.futures import ThreadPoolExecutor

import pytest
from sqlalchemy import make_url

from portal.config import SettingError, Settings


@pytest.fixture
def read(tmp_path):
    return lambda **environ: Settings.from_environment(environ, tmp_path / "instance")


WRONG = [
    ({"PORT": "80x"}, "PORT is “80x”: write a whole number from 1 to 65535."),
    ({"PORT": "0"}, "PORT is “0”: write a whole number from 1 to 65535."),
    ({"WORKERS": "-1"}, "WORKERS is “-1”: write a whole number from 1 to 64."),
    ({"THREADS": "many"}, "THREADS is “many”: write a whole number from 1 to 256."),
    ({"TRUSTED_PROXIES": "11"}, "TRUSTED_PROXIES is “11”: write a whole number from 0 to 10."),
    ({"DEVELOPMENT": "maybe"}, "DEVELOPMENT is “maybe”: write 1 for yes or 0 for no."),
    ({"DEMO": "please"}, "DEMO is “please”: write 1 for yes or 0 for no."),
    ({"LOG_LEVEL": "loud"}, "LOG_LEVEL is “loud”: write debug, info, warning or error."),
    (
        {"SECRET_KEY": "short"},
        "SECRET_KEY has only 5 characters: write at least 32 random ones, or leave it out and the"
        " portal makes its own.",
    ),
    (
        {"DATABASE_URL": "mysql://root:hunter2@db/portal"},
        "DATABASE_URL is “mysql://root:…@db/portal”: write"
        " postgresql://user:password@host:5432/database or sqlite:////folder/file.db.",
    ),
    (
        {"DATABASE_URL": "sqlite://"},
        "DATABASE_URL is “sqlite://”: write postgresql://user:password@host:5432/database or"
        " sqlite:////folder/file.db.",
    ),
    (
        {"MAIL_URL": "smtp.example.org"},
        "MAIL_URL is “smtp.example.org”: write smtp://user:password@host:587,"
        " smtps://user:password@host:465, or file: to keep e-mails as files.",
    ),
    ({"FILES_URL": "s3://"}, "FILES_URL is “s3://”: write a folder, or s3://bucket/prefix."),
    (
        {"S3_ENDPOINT": "minio:9000"},
        "S3_ENDPOINT is “minio:9000”: write an address like https://example.org.",
    ),
    (
        {"PUBLIC_URL": "portal.example.org"},
        "PUBLIC_URL is “portal.example.org”: write an address like https://example.org.",
    ),
    (
        {"PUBLIC_URL": "https://example.org/portal"},
        "PUBLIC_URL is “https://example.org/portal”: write only the scheme and the host, like"
        " https://example.org.",
    ),
    (
        {"PUBLIC_URL": "https://å..example"},
        "PUBLIC_URL is “https://å..example”: no host can have that name (Empty Label).",
    ),
    (
        {"DEMO_PASSWORD": "demo"},
        "DEMO_PASSWORD has only 4 characters: write at least 12, as everybody must.",
    ),
    (
        {"DEMO": "1", "DATABASE_URL": "postgresql://db/portal"},
        "DEMO is on, but the demo is not loaded because DATABASE_URL is set: leave DEMO out.",
    ),
    (
        {"DEMO": "1", "PUBLIC_URL": "https://portal.example.org"},
        "DEMO is on, but the demo is not loaded because others than this machine can reach it:"
        " leave DEMO out.",
    ),
]


@pytest.mark.parametrize(("environ", "sentence"), WRONG)
def test_a_wrong_value_is_told_in_one_sentence(read, environ, sentence):
    with pytest.raises(SettingError) as wrong:
        read(**environ)
    assert str(wrong.value) == sentence


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("DATABASE_URL", "portal:hunter2@db/portal"),
        ("DATABASE_URL", "postgresql:/portal:hunter2@db/portal"),
        ("DATABASE_URL", "postgresql://portal:hunter2"),
        ("DATABASE_URL", "host=db user=portal password=hunter2"),
        ("DATABASE_URL", "jdbc:postgresql://db/portal?user=portal&password=hunter2"),
        ("MAIL_URL", "portal:hunter2@mail.example:587"),
        ("MAIL_URL", '"smtp://portal:hunter2@mail.example:587'),
        ("FILES_URL", "s3://key:hunter2@bucket/files"),
        ("S3_ENDPOINT", "key:hunter2@s3.example"),
    ],
)
def test_a_wrong_address_is_told_without_its_password(read, name, value):
    with pytest.raises(SettingError, match=f"^{name} is") as wrong:
        read(**{name: value})
    assert "hunter2" not in str(wrong.value)


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("DATABASE_URL", "postgresql://portal:a@hunter2@db/portal"),
        ("DATABASE_URL", "postgresql://portal:a@b/hunter2@db/portal"),
        ("MAIL_URL", "smtp://portal:a/hunter2@mail.example:587"),
        ("MAIL_URL", "smtp://portal:25?hunter2@mail.example:587"),
        ("MAIL_URL", "smtp://post@cluster.example:#hunter2@mail.example:587"),
    ],
)
def test_a_password_that_would_lead_to_another_host_is_refused(read, name, value):
    with pytest.raises(SettingError, match="In a password, write %40 for @") as wrong:
        read(**{name: value})
    assert "hunter2" not in str(wrong.value)


@pytest.mark.parametrize("password", ["a/b", "a#b", "a?b", "a[b", "100%"])
def test_the_password_of_a_database_may_have_other_signs(read, password):
    url = make_url(read(DATABASE_URL=f"postgresql://portal:{password}@db/portal").database_url)
    assert (url.password, url.host) == (password, "db")


@pytest.mark.parametrize("name", ["our%20cluster", "which?", "100%", "vår klynge"])
def test_the_database_lies_in_the_instance_folder_whatever_its_name(tmp_path, name):
    url = Settings.from_environment({"INSTANCE_DIR": str(tmp_path / name)}).database_url
    assert make_url(url).database == str(tmp_path / name / "portal.db")


def test_a_database_that_was_made_beside_a_folder_with_a_question_mark_stays_in_use(tmp_path):
    (tmp_path / "which").touch()
    settings = Settings.from_environment({"INSTANCE_DIR": str(tmp_path / "which?")})
    assert settings.database_url == f"sqlite:///{tmp_path}/which"


def test_without_any_setting_the_portal_keeps_to_itself(read, tmp_path):
    settings = read()
    assert settings.host == "127.0.0.1"
    assert settings.base_url == "http://127.0.0.1:8000"
    assert settings.database_url == f"sqlite:///{tmp_path}/instance/portal.db"
    assert settings.mail_folder == tmp_path / "instance" / "mail"
    assert settings.files_folder == tmp_path / "instance" / "files"
    assert settings.local
    assert settings.demo
    assert not settings.secure_cookies
    assert settings.hsts_seconds == 0
    assert not settings.development


@pytest.mark.parametrize(
    ("name", "typed", "clean"),
    [
        ("PORT", '"9000"\r', "9000"),
        ("DATABASE_URL", "'postgresql://u:p@db/portal'", "postgresql://u:p@db/portal"),
        ("DATABASE_URL", "POSTGRESQL://u:P@db/portal", "postgresql://u:P@db/portal"),
        ("MAIL_URL", "SMTP://u:P@mail.example", "smtp://u:P@mail.example"),
        ("PUBLIC_URL", "Https://portal.example", "https://portal.example"),
        ("FILES_URL", '"S3://bucket/Files"', "s3://bucket/Files"),
        ("FILES_URL", '""', ""),
        ("DEMO_PASSWORD", '"another ferry 43"', "another ferry 43"),
        ("LISTEN_ON", "localhost", "127.0.0.1"),
        ("LISTEN_ON", "[::1]", "::1"),
    ],
)
def test_a_value_means_the_same_however_it_is_typed(read, name, typed, clean):
    assert read(**{name: typed}) == read(**{name: clean})


@pytest.mark.parametrize(
    ("name", "typed"),
    [
        ("INSTANCE_DIR", '"/var/lib/portal"'),
        ("INSTANCE_DIR", "$HOME/portal"),
        ("INSTANCE_DIR", "~no-such-user/portal"),
        ("FILES_URL", "'/var/lib/files'"),
        ("FILES_URL", "s3:/bucket/files"),
        ("FILES_URL", "file:"),
        ("LISTEN_ON", "0.0.0.0:8000"),
        ("LISTEN_ON", "portal.example"),
        ("PUBLIC_URL", "https:// portal.example"),
        ("PUBLIC_URL", "https://${HOST}"),
        ("PUBLIC_URL", "https://portal.example;"),
    ],
)
def test_a_slip_is_told_by_its_name_and_makes_no_folder(tmp_path, monkeypatch, name, typed):
    monkeypatch.chdir(tmp_path)
    with pytest.raises(SettingError) as wrong:
        Settings.from_environment(
            {"INSTANCE_DIR": str(tmp_path), "SECRET_KEY": "k" * 40, name: typed}
        )
    assert str(wrong.value).startswith(f"{name} is “{typed}”: write")
    assert list(tmp_path.iterdir()) == []


def test_files_that_lie_with_the_database_or_the_key_are_noticed(read, tmp_path):
    elsewhere = {"DATABASE_URL": f"sqlite:///{tmp_path}/data/portal.db"}
    for folder in (tmp_path, tmp_path / "instance", tmp_path / "data"):
        assert read(FILES_URL=str(folder), **elsewhere).files_hold_data
    for apart in ("", str(tmp_path / "instance" / "uploads"), "s3://bucket"):
        assert not read(FILES_URL=apart, **elsewhere).files_hold_data


@pytest.mark.parametrize("typed", ['"files"', "$HOME/files", "file:"])
def test_a_folder_that_a_slip_has_made_stays_in_use(read, tmp_path, monkeypatch, typed):
    monkeypatch.chdir(tmp_path)
    (tmp_path / typed).mkdir(parents=True)
    assert read(FILES_URL=typed).files_folder == tmp_path / typed


def test_quotes_stay_part_of_a_secret_key(read):
    key = f'"{"k" * 40}"'
    assert read(SECRET_KEY=key).secret_key == key


def test_a_secret_key_that_an_editor_saved_is_told_in_one_sentence(read, tmp_path):
    key = read().secret_key
    (tmp_path / "instance" / "secret_key").write_text(key, encoding="utf-8-sig")
    with pytest.raises(SettingError, match="was changed by an editor"):
        read()


def test_an_empty_value_counts_as_none(read):
    assert read(PORT="", DATABASE_URL=" ", DEMO="").port == 8000


@pytest.mark.parametrize("scheme", ["postgres", "postgresql", "postgresql+psycopg"])
def test_postgresql_may_be_named_in_the_usual_ways(read, scheme):
    settings = read(DATABASE_URL=f"{scheme}://u:p@db:5433/portal?sslmode=require")
    assert settings.database_url == "postgresql+psycopg://u:p@db:5433/portal?sslmode=require"


def test_postgresql_may_be_on_a_socket_of_this_machine(read):
    assert read(DATABASE_URL="postgresql:///portal").database_url == "postgresql+psycopg:///portal"


@pytest.mark.parametrize(
    "environ",
    [
        {"DATABASE_URL": "postgresql://db/portal"},
        {"DEMO": "0"},
        {"LISTEN_ON": "0.0.0.0"},
        {"TRUSTED_PROXIES": "1"},
        {"PUBLIC_URL": "https://portal.example.org"},
    ],
)
def test_the_demo_is_never_loaded_where_it_could_do_harm(read, environ):
    assert not read(**environ).demo


def test_an_https_address_asks_for_secure_cookies_and_hsts(read):
    settings = read(PUBLIC_URL="https://portal.example.org/")
    assert settings.base_url == "https://portal.example.org"
    assert settings.secure_cookies
    assert settings.hsts_seconds == 31_536_000


@pytest.mark.parametrize(
    ("written", "as_browsers_write"),
    [
        ("https://Blåbær.example", "https://xn--blbr-roah.example"),
        ("https://ørsta.example:443", "https://xn--rsta-fra.example"),
        ("https://straße.example/", "https://xn--strae-oqa.example"),
        ("https://Portal.example:443", "https://portal.example"),
        ("http://portal.example:80", "http://portal.example"),
        ("http://portal.example:443", "http://portal.example:443"),
        ("https://[2001:DB8::1]:8443", "https://[2001:db8::1]:8443"),
    ],
)
def test_the_public_address_is_the_one_that_browsers_say(read, written, as_browsers_write):
    assert read(PUBLIC_URL=written).base_url == as_browsers_write


def test_a_server_for_everybody_still_writes_links_that_open(read):
    assert read(LISTEN_ON="0.0.0.0", PORT="9000").base_url == "http://127.0.0.1:9000"
    assert read(LISTEN_ON="::1").base_url == "http://[::1]:8000"


def test_secrets_are_not_shown_when_settings_are_printed(read):
    shown = repr(
        read(
            SECRET_KEY="k" * 40,
            DATABASE_URL="postgresql://u:hunter2@db/portal",
            MAIL_URL="smtp://u:hunter2@mail:587",
        )
    )
    assert "hunter2" not in shown
    assert "kkk" not in shown


def test_the_secret_key_is_made_once_and_read_by_its_owner_alone(read, tmp_path):
    key = read().secret_key
    file = tmp_path / "instance" / "secret_key"
    assert len(key) == 64
    assert read().secret_key == key
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    assert stat.S_IMODE(file.parent.stat().st_mode) == 0o700
    assert [path.name for path in file.parent.iterdir()] == ["secret_key"]


def test_processes_that_start_at_once_share_one_secret_key(read):
    with ThreadPoolExecutor(16) as together:
        keys = {settings.secret_key for settings in together.map(lambda _: read(), range(64))}
    assert len(keys) == 1


def test_a_folder_that_cannot_be_written_is_told_in_one_sentence(tmp_path):
    (tmp_path / "file").touch()
    with pytest.raises(SettingError, match=r"cannot be made \(.+\): set INSTANCE_DIR to a folder"):
        Settings.from_environment({}, tmp_path / "file" / "instance")
