"""Settings, read once from the environment; every wrong value is one sentence at start."""

import os
from collections.abc import Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Self

from portal.config.addresses import is_local, is_loopback, reachable_host, sqlite_file
from portal.config.environment import DEMO_PASSWORD, Environment
from portal.config.instance_folder import make_private
from portal.config.issuers import Issuer, read_issuers
from portal.config.paths import INSTALLED, ROOT, default_instance
from portal.config.problem import SettingError

__all__ = [
    "DEMO_PASSWORD",
    "INSTALLED",
    "ROOT",
    "Issuer",
    "SettingError",
    "Settings",
    "is_loopback",
]

#: Norway's registers of companies and of accounts, and its bank: asked when staff switch that on.
COMPANIES = "https://data.brreg.no/enhetsregisteret/api"
ACCOUNTS = "https://data.brreg.no/regnskapsregisteret"
RATES = "https://data.norges-bank.no/api/data"
LOG_LEVELS = ("debug", "info", "warning", "error")


@dataclass(frozen=True, kw_only=True)
class Settings:
    """Everything that differs between one running copy of the portal and another."""

    secret_key: str = field(repr=False)
    instance: Path
    database_url: str = field(repr=False)
    mail_url: str = field(default="file:", repr=False)
    files_url: str = ""
    s3_endpoint: str = ""
    base_url: str = "http://127.0.0.1:8000"
    host: str = "127.0.0.1"
    port: int = 8000
    workers: int = 1
    threads: int = 4
    trusted_proxies: int = 0
    hsts_seconds: int = 0
    log_level: str = "info"
    issuers: tuple[Issuer, ...] = ()
    companies_url: str = COMPANIES
    accounts_url: str = ACCOUNTS
    rates_url: str = RATES
    demo: bool = False
    demo_password: str = field(default=DEMO_PASSWORD, repr=False)
    development: bool = False
    testing: bool = False
    cheap_hashing: bool = False

    @classmethod
    def from_environment(
        cls, environ: Mapping[str, str] = os.environ, instance: Path | None = None
    ) -> Self:
        """Read the settings, and make the instance folder and its secret key where missing."""
        variables = Environment(environ)
        folder = instance or variables.folder("INSTANCE_DIR", default_instance())
        host = variables.ip_address("LISTEN_ON", "127.0.0.1")
        port = variables.number("PORT", 8000, least=1, most=65535)
        base_url = variables.public_url("PUBLIC_URL", f"http://{reachable_host(host)}:{port}")
        proxies = variables.number("TRUSTED_PROXIES", 0, most=10)
        development = variables.switch("DEVELOPMENT", default=False)
        make_private(folder)
        return cls(
            secret_key=variables.secret_key("SECRET_KEY", folder),
            instance=folder,
            database_url=variables.database_url("DATABASE_URL", folder / "portal.db"),
            mail_url=variables.mail_url("MAIL_URL"),
            files_url=variables.files_url("FILES_URL"),
            s3_endpoint=variables.web_address("S3_ENDPOINT"),
            base_url=base_url,
            host=host,
            port=port,
            workers=variables.number("WORKERS", 1, least=1, most=64),
            threads=variables.number("THREADS", 4, least=1, most=256),
            trusted_proxies=proxies,
            hsts_seconds=variables.number("HSTS_SECONDS", _hsts(base_url), most=63_072_000),
            log_level=variables.choice("LOG_LEVEL", LOG_LEVELS, default="info"),
            demo=variables.demo("DEMO", local=is_local(host, base_url, proxies=proxies)),
            demo_password=variables.demo_password("DEMO_PASSWORD"),
            issuers=read_issuers(variables, development=development),
            companies_url=variables.web_address("COMPANIES_URL", COMPANIES),
            accounts_url=variables.web_address("ACCOUNTS_URL", ACCOUNTS),
            rates_url=variables.web_address("RATES_URL", RATES),
            development=development,
        )

    @property
    def secure_cookies(self) -> bool:
        """Cookies travel over HTTPS alone once the portal's address is an HTTPS one."""
        return self.base_url.startswith("https:")

    @property
    def local(self) -> bool:
        """Whether nobody but this machine can reach the portal, as far as the settings tell."""
        return is_local(self.host, self.base_url, proxies=self.trusted_proxies)

    @property
    def files_folder(self) -> Path | None:
        """Where uploads are kept on this machine; nothing when an object store keeps them."""
        if self.files_url.startswith("s3:"):
            return None
        return Path(self.files_url) if self.files_url else self.instance / "files"

    @property
    def files_hold_data(self) -> bool:
        """Whether the instance folder or the database lies among the uploaded files."""
        data_paths = [self.instance]
        if database := sqlite_file(self.database_url):
            data_paths.append(database.resolve())
        folder = self.files_folder
        return folder is not None and any(path.is_relative_to(folder) for path in data_paths)

    @property
    def mail_folder(self) -> Path | None:
        """Where letters are laid down as files; nothing when a mail server takes them."""
        return self.instance / "mail" if self.mail_url == "file:" else None


def _hsts(base_url: str) -> int:
    return 31_536_000 if base_url.startswith("https:") else 0
