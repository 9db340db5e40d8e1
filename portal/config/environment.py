"""How settings are read from the environment; a wrong one is a sentence that says what to do."""

import ipaddress
import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import urlsplit

from portal.config.addresses import (
    as_browsers_write,
    has_host,
    names_database,
    names_mail_server,
    sqlite_file,
    sqlite_url,
    without_password,
)
from portal.config.instance_folder import read_or_create_secret
from portal.config.problem import SettingError

DEMO_PASSWORD = "winter-ferry-42"  # noqa: S105 - printed at start, and good for the demo alone
YES, NO = ("1", "yes", "true", "on"), ("0", "no", "false", "off")
POSTGRESQL = ("postgres", "postgresql", "postgresql+psycopg")


@dataclass(frozen=True)
class Environment:
    """Reads one variable at a time; what is empty counts as not given."""

    variables: Mapping[str, str]

    def text(self, name: str, default: str = "") -> str:
        """Read a text without spaces around it, or quotes, which `docker --env-file` leaves in."""
        return re.sub(r"""^(["'])(.*)\1$""", r"\2", self.as_written(name)).strip() or default

    def as_written(self, name: str) -> str:
        """Read a text with its quotes."""
        return self.variables.get(name, "").strip()

    def url(self, name: str, default: str = "") -> str:
        """Read an address, with its scheme in small letters."""
        return re.sub(r"^[\w+]+:", lambda scheme: scheme[0].lower(), self.text(name, default))

    def ip_address(self, name: str, default: str) -> str:
        """Read where to listen: the web server takes no names."""
        value = self.text(name, default)
        if value.lower() == "localhost":
            return "127.0.0.1"
        try:
            return str(ipaddress.ip_address(value.strip("[]")))
        except ValueError as error:
            raise SettingError(
                f"{name} is “{value}”: write an IP address without a port, such as 127.0.0.1, or"
                " 0.0.0.0 for all."
            ) from error

    def folder(self, name: str, default: Path) -> Path:
        """Read a folder, which need not be there yet."""
        return self._path(name) if self.text(name) else default

    def _path(self, name: str) -> Path:
        """Refuse what a shell would have replaced, unless such a folder is in use already."""
        value = self.as_written(name)
        with suppress(RuntimeError):  # “~” with somebody who has no home here
            if Path(value).is_dir() or not value.startswith(('"', "'", "$")):
                return Path(value).expanduser().resolve()
        raise SettingError(f"{name} is “{value}”: write the whole path, without quotes, $ or ~.")

    def number(self, name: str, default: int, *, least: int = 0, most: int) -> int:
        """Read a whole number within bounds."""
        value = self.text(name)
        if not value:
            return default
        if value.isascii() and value.isdigit() and least <= int(value) <= most:
            return int(value)
        raise SettingError(f"{name} is “{value}”: write a whole number from {least} to {most}.")

    def switch(self, name: str, *, default: bool) -> bool:
        """Read yes or no."""
        value = self.text(name).lower()
        if value and value not in YES + NO:
            raise SettingError(f"{name} is “{value}”: write 1 for yes or 0 for no.")
        return value in YES if value else default

    def choice(self, name: str, choices: tuple[str, ...], *, default: str) -> str:
        """Read one word out of a few."""
        value = self.text(name, default).lower()
        if value not in choices:
            listed = ", ".join(choices[:-1])
            raise SettingError(f"{name} is “{value}”: write {listed} or {choices[-1]}.")
        return value

    def secret_key(self, name: str, folder: Path) -> str:
        """Read the secret key, or the one that the portal keeps in its folder."""
        value = self.as_written(name)  # without its quotes it would be another key
        if not value:
            return read_or_create_secret(folder / "secret_key")
        if len(value) < 32:
            raise SettingError(
                f"{name} has only {len(value)} characters: write at least 32 random ones, or"
                " leave it out and the portal makes its own."
            )
        return value

    def database_url(self, name: str, default: Path) -> str:
        """Read which database it is: the embedded one unless another is given."""
        value = self.url(name)
        if not value:
            # Earlier versions cut the path at a ?: a database that they made there stays in use.
            earlier = sqlite_file(f"sqlite:///{default}")
            return sqlite_url(earlier if earlier and earlier.is_file() else default)
        scheme, _, rest = value.partition(":")
        postgresql = f"postgresql+psycopg:{rest}"
        if scheme in POSTGRESQL and names_database(postgresql):
            return postgresql
        if scheme == "sqlite" and rest.startswith("///") and len(rest) > len("///"):
            return value
        raise SettingError(
            f"{name} is “{without_password(value)}”: write"
            " postgresql://user:password@host:5432/database or sqlite:////folder/file.db."
            + _password_advice(value)
        )

    def mail_url(self, name: str) -> str:
        """Read where mail goes."""
        value = self.url(name, "file:")
        if value == "file:" or names_mail_server(value):
            return value
        raise SettingError(
            f"{name} is “{without_password(value)}”: write smtp://user:password@host:587,"
            " smtps://user:password@host:465, or file: to keep e-mails as files."
            + _password_advice(value)
        )

    def files_url(self, name: str) -> str:
        """Read where files are kept."""
        value = self.url(name)
        if value.startswith("s3://"):
            if has_host(value) and "@" not in urlsplit(value).netloc:
                return value.rstrip("/")
        elif "://" not in value and (
            Path(value).is_dir() or not value.startswith(("s3:", "file:"))
        ):
            return str(self._path(name)) if value else ""
        raise SettingError(
            f"{name} is “{without_password(value)}”: write a folder, or s3://bucket/prefix."
        )

    def web_address(self, name: str, default: str = "") -> str:
        """Read an address of the web."""
        value = self.url(name, default)
        if value and not (value.startswith(("http://", "https://")) and has_host(value)):
            raise SettingError(
                f"{name} is “{without_password(value)}”: write an address like https://example.org."
            )
        return value.rstrip("/")

    def public_url(self, name: str, default: str) -> str:
        """Read under which address people reach the portal, which has no path."""
        address = self.web_address(name, default)
        parts = urlsplit(address)
        if parts.path or parts.query or parts.fragment or parts.username:
            raise SettingError(
                f"{name} is “{without_password(address)}”: write only the scheme and the host,"
                f" like {parts.scheme}://{parts.hostname}."
            )
        try:
            return as_browsers_write(address)
        except UnicodeError as error:
            raise SettingError(
                f"{name} is “{address}”: no host can have that name ({error})."
            ) from error

    def demo(self, name: str, *, local: bool) -> bool:
        """Read whether the demo is loaded, which is only for this machine alone."""
        own = not self.text("DATABASE_URL")
        if self.text(name) and self.switch(name, default=False) and not (own and local):
            why = "DATABASE_URL is set" if not own else "others than this machine can reach it"
            raise SettingError(
                f"{name} is on, but the demo is not loaded because {why}: leave {name} out."
            )
        return self.switch(name, default=own and local)

    def demo_password(self, name: str) -> str:
        """Read the password of the people in the demo."""
        value = self.text(name, DEMO_PASSWORD)
        if len(value) < 12:
            raise SettingError(
                f"{name} has only {len(value)} characters: write at least 12, as everybody must."
            )
        return value


def _password_advice(url: str) -> str:
    if re.search(r":(?!//).*[@/?#\[\]].*@", url):
        return " In a password, write %40 for @, %2F for /, %3F for ? and %23 for #."
    return ""
