"""One-time codes: TOTP of authenticator apps, and recovery codes."""

import hmac
import re
import secrets
from base64 import b32encode
from datetime import datetime
from hashlib import sha256

from pyotp import TOTP

from portal.platform import tokens

#: How long a code of an app is shown, in seconds; one before and one after is taken as well.
STEP = 30
#: How far a clock may be off for us to say so, in steps.
FAR = 20
#: How many recovery codes are made at once, and the random bytes in each: 64 bits.
SHEET, BYTES = 8, 8
#: What the signature of a salt is for.
SALT = "authenticator-app-salt"
OF_APP = re.compile(r"[0-9]{6}")
ON_PAPER = re.compile(r"[0-9a-f]{16}")


def normalise_code(typed: str | None) -> str:
    """Normalise a typed code: without spaces and dashes."""
    return "".join((typed or "").replace("-", "").split()).casefold()


def secret_of(salt: str, *, key: str) -> str:
    """Return the secret that an app shares with us.

    It follows from a salt that we keep and the portal's own key, which is no part of the database:
    a copy of that alone makes no codes.
    """
    mac = hmac.new(key.encode(), f"authenticator app|{unsigned_salt(salt)}".encode(), sha256)
    return b32encode(mac.digest()[:20]).decode()


def unsigned_salt(salt: str) -> str:
    """Return a salt without its signature; those of earlier versions had none."""
    return salt.partition(".")[0]


def sign_salt(salt: str) -> str:
    """Return a salt with a signature, by which we notice that the portal has another key."""
    return tokens.signer(SALT).sign(unsigned_salt(salt)).decode()


def is_readable(salt: str) -> bool:
    """Tell whether the portal still has the key with which an app was set up, as far as we know."""
    return unsigned_salt(salt) == salt or tokens.is_signed(salt, purpose=SALT)


def provisioning_uri(secret: str, *, account: str, issuer: str) -> str:
    """Return the otpauth URI that the QR code holds."""
    name = issuer.replace(":", "")  # a colon ends the issuer there, and some apps refuse a second
    return TOTP(secret).provisioning_uri(name=account, issuer_name=name)


def time_step(*, now: datetime) -> int:
    """Return the TOTP time step of a moment."""
    return int(now.timestamp()) // STEP


def step_of(code: str, secret: str, *, now: datetime) -> int | None:
    """Return the time step that a code belongs to: this one, the one before or the next."""
    return find_step_near(code, secret, time_step(now=now), reach=1)


def minutes_off(code: str, secret: str, *, now: datetime) -> int:
    """Return by how many minutes the clock of an app seems to be off; 0 for a wrong code."""
    at = time_step(now=now)
    step = find_step_near(code, secret, at, reach=FAR)
    return 0 if step is None else max(1, round(abs(step - at) * STEP / 60))


def find_step_near(code: str, secret: str, at: int, *, reach: int) -> int | None:
    """Find the time step of a code near another; all are tried, so that timing tells nothing."""
    app = TOTP(secret)
    matching_steps = [
        step
        for step in range(at - reach, at + reach + 1)
        if hmac.compare_digest(app.generate_otp(step), code)
    ]
    return matching_steps[0] if matching_steps else None


def new_recovery_codes() -> list[str]:
    """Generate a set of recovery codes, formatted for printing."""
    return [in_groups(secrets.token_hex(BYTES)) for _ in range(SHEET)]


def in_groups(code: str, between: str = "-") -> str:
    """Write a code in groups of four."""
    return between.join(code[at : at + 4] for at in range(0, len(code), 4))
