"""Second factors: one of the staff has an app and codes on paper, another a passkey, and lost it.

Nobody can sign in with that passkey: no device holds it. It is there to be seen.
"""

from base64 import urlsafe_b64encode
from datetime import datetime
from hashlib import sha256

from portal.demo.content import Entry, read
from portal.demo.steps import Demo
from portal.extensions import db
from portal.members.accounts import one_time_codes
from portal.members.accounts.passkey_ceremonies import NewPasskey
from portal.members.accounts.queries import factors
from portal.members.accounts.service import (
    authenticator_apps,
    factor_removals,
    passkeys,
    recovery_codes,
)

KEY = urlsafe_b64encode(sha256(b"no device holds this").digest()).rstrip(b"=").decode()


def schedule(demo: Demo, *, locked_hash: str) -> None:
    """Add the second factors of two of the staff, and the loss of one."""
    script, at = read("people"), demo.calendar.at
    app, passkey = script["authenticator_app"], script["passkey"]
    demo.add(at(app["at"]), set_up_app, app)
    demo.add(at(app["codes_made"]), make_codes, app, locked_hash)
    demo.add(at(passkey["at"]), add_passkey, passkey)
    demo.add(at(passkey["lost"]), ask_for_removal, passkey)


def set_up_app(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let somebody set up an authenticator app."""
    actor = demo.actor(entry["person"], now=now)
    authenticator_apps.begin_app(actor=actor, now=now)
    db.session.flush()
    app = factors.app_to_confirm(actor.id)
    if app is None:
        raise RuntimeError("The demo's authenticator app is not there")
    step = one_time_codes.time_step(now=now)
    authenticator_apps.confirm_app(step, app.salt, actor=actor, now=now)


def make_codes(demo: Demo, entry: Entry, locked_hash: str, *, now: datetime) -> None:
    """Let them make recovery codes and try one. Nobody knows the codes."""
    actor = demo.actor(entry["person"], now=now)
    recovery_codes.make_codes([locked_hash] * one_time_codes.SHEET, actor=actor, now=now)
    db.session.flush()
    first = factors.codes_left(actor.id, active=False)[0]
    recovery_codes.try_code(first.id, actor=actor, now=now)


def add_passkey(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let somebody else add a passkey."""
    registration = NewPasskey(
        credential_id=KEY, public_key=KEY, sign_count=0, transports=["internal", "hybrid"],
        synced=True, backed_up=True,
    )  # fmt: skip
    passkeys.add_passkey(
        registration, entry["name"], actor=demo.actor(entry["person"], now=now), now=now
    )


def ask_for_removal(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let them lose it, and ask for help."""
    factor_removals.ask_for_removal(demo.person(entry["person"]), entry["reason"], now=now)
