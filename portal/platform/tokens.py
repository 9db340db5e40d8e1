"""Secrets that travel in links and cookies. Only their hashes are kept, or nothing at all."""

import secrets
from hashlib import sha256
from uuid import UUID

from flask import current_app
from itsdangerous import Signer

#: 256 bits, as text that is safe in an address.
BYTES = 32


def new_secret() -> str:
    """Make a secret that nobody can guess."""
    return secrets.token_urlsafe(BYTES)


def digest(token: str) -> str:
    """Return what is kept of a secret. It is random and long, so a plain hash is enough."""
    return sha256(token.encode()).hexdigest()


def sign_id(id: UUID, *, purpose: str) -> str:
    """Return the key of a row as a secret that this portal alone can make, for one purpose."""
    return signer(purpose).sign(id.hex).decode()


def is_signed(token: str, *, purpose: str) -> bool:
    """Tell whether the portal made a secret, for this purpose."""
    return signer(purpose).validate(token)


def signer(purpose: str) -> Signer:
    """Return what signs for a purpose. With another secret key, links from before are void."""
    return Signer(str(current_app.config["SECRET_KEY"]), salt=purpose, digest_method=sha256)
