"""Issuer identifiers: they match the settings exactly, but for two documented exceptions.

An address of Microsoft Entra may name a tenant by one of its domains, or several tenants at once.
Its metadata and tokens name the one tenant by its id; metadata for several has a placeholder there,
which the token fills. Google’s tokens may leave “https://” out.
"""

import re
from collections.abc import Mapping

TENANT = re.compile(r"(?P<host>https?://[^/]+)/(?P<tenant>[^/]+)/v2\.0")
NUMBER = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
GAP, SEVERAL = "{tenantid}", frozenset({"common", "organizations"})
#: Issuers with what their tokens may call them instead.
SHORTER = {"https://accounts.google.com": "accounts.google.com"}


def is_name_of(configured: str, name: object) -> bool:
    """Tell whether an identifier fits the issuer address in the settings."""
    if not isinstance(name, str):
        return False
    if name.rstrip("/") == configured.rstrip("/"):
        return True
    ours, theirs = TENANT.fullmatch(configured.rstrip("/")), TENANT.fullmatch(name)
    if not ours or not theirs or ours["host"] != theirs["host"] or NUMBER.fullmatch(ours["tenant"]):
        return False
    several = ours["tenant"] in SEVERAL
    return NUMBER.fullmatch(theirs["tenant"]) is not None or (several and theirs["tenant"] == GAP)


def fill_tenant(name: str, claims: Mapping[str, object]) -> str | None:
    """Fill the token's tenant into an identifier's placeholder; None if it names none."""
    if GAP not in name:
        return name
    tenant = claims.get("tid")
    known = isinstance(tenant, str) and NUMBER.fullmatch(tenant)
    return name.replace(GAP, str(tenant)) if known else None


def issuer_of_token(name: str, claims: Mapping[str, object]) -> str | None:
    """Return the token's issuer, if it matches the identifier in the metadata."""
    whole, claimed = fill_tenant(name, claims), claims.get("iss")
    return whole if whole is not None and claimed in {whole, SHORTER.get(whole, whole)} else None
