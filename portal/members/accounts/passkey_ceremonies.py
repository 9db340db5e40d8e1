"""WebAuthn: the options sent to a browser, and the verification of its response.

A challenge is bound to the browser by its cookie, good for five minutes, and used once: the answer
to it is counted in the table of throttles, where a second one finds the first.
"""

import json
import secrets
from base64 import urlsafe_b64decode, urlsafe_b64encode
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any, Protocol
from urllib.parse import urlsplit
from uuid import UUID

from flask import current_app, request, session

from portal.config import is_loopback
from portal.core.wording import N_, Sentence
from portal.platform import limits, throttle, tokens

if TYPE_CHECKING:
    from webauthn.helpers.structs import PublicKeyCredentialDescriptor

CHALLENGE = "challenge"
LOCAL = "localhost"
VALID = timedelta(minutes=5)
[ONCE] = limits.CHALLENGE.allowed
#: No answer of a device is longer.
LONGEST = 20_000

TOO_LATE = Sentence(N_("That took too long. Try your passkey again."))
UNFIT = Sentence(N_("Your passkey could not be read. Try it again."))


class InvalidCredential(Exception):
    """A response that fails verification, with the reason for the user."""

    def __init__(self, reason: Sentence = UNFIT) -> None:
        super().__init__(reason.text)
        self.reason = reason


class StoredCredential(Protocol):
    """What a browser is told of a passkey that somebody has."""

    credential_id: str
    transports: list[str]


@dataclass(frozen=True, kw_only=True)
class NewPasskey:
    """A passkey that a device made for us."""

    credential_id: str
    public_key: str
    sign_count: int
    transports: Sequence[str]
    synced: bool
    backed_up: bool


@dataclass(frozen=True, kw_only=True)
class Assertion:
    """A verified assertion: the signature counter, and whether the key is backed up."""

    sign_count: int
    backed_up: bool


def encode_bytes(raw: bytes) -> str:
    """Encode bytes as base64url."""
    return urlsafe_b64encode(raw).rstrip(b"=").decode()


def decode_bytes(text: str) -> bytes:
    """Decode base64url."""
    return urlsafe_b64decode(text + "=" * (-len(text) % 4))


def relying_party_id() -> str:
    """Return the relying party id: the host of the portal's address.

    It must be a name, so a portal at the loopback address, as the demo is, uses “localhost”.
    """
    host = urlsplit(str(current_app.config["BASE_URL"])).hostname or LOCAL
    return LOCAL if is_loopback(host) else host


def origin() -> str:
    """Return the origin that passkey responses must name."""
    address = urlsplit(str(current_app.config["BASE_URL"]))
    port = f":{address.port}" if address.port else ""
    return f"{address.scheme}://{relying_party_id()}{port}"


def passkeys_elsewhere() -> str:
    """Return where passkeys work, for whoever reaches us by another name; else nothing."""
    reached = request.host.rpartition(":")[0] or request.host
    return "" if reached == relying_party_id() or request.host == relying_party_id() else origin()


def new_challenge(*, now: datetime) -> bytes:
    """Make a challenge for this browser."""
    challenge = secrets.token_bytes(32)
    session[CHALLENGE] = [encode_bytes(challenge), int(now.timestamp())]
    return challenge


def challenge_of_browser(*, now: datetime) -> bytes:
    """Return the challenge that this browser was given, once. Raises InvalidCredential."""
    challenge, at = session.pop(CHALLENGE, None) or ("", 0)
    if not challenge or now.timestamp() - at >= VALID.total_seconds():
        raise InvalidCredential(TOO_LATE)
    return decode_bytes(str(challenge))


def consume_challenge(challenge: bytes) -> None:
    """Mark a challenge as used, also for copies of the cookie. Raises InvalidCredential."""
    if not throttle.LIMITER.hit(
        throttle.parse_limit(ONCE), CHALLENGE, tokens.digest(encode_bytes(challenge))
    ):
        raise InvalidCredential(TOO_LATE)


def creation_options(
    person_id: UUID, *, email: str, name: str, passkeys: Sequence[StoredCredential], now: datetime
) -> dict[str, object]:
    """Return the options to create a passkey: discoverable, with user verification."""
    import webauthn  # noqa: PLC0415 - heavy, and needed where passkeys are, only
    from webauthn.helpers import structs  # noqa: PLC0415 - as above

    options = webauthn.generate_registration_options(
        rp_id=relying_party_id(),
        rp_name=relying_party_id(),
        user_id=person_id.bytes,
        user_name=email,
        user_display_name=name,
        challenge=new_challenge(now=now),
        timeout=int(VALID.total_seconds() * 1000),
        authenticator_selection=structs.AuthenticatorSelectionCriteria(
            resident_key=structs.ResidentKeyRequirement.REQUIRED,
            require_resident_key=True,
            user_verification=structs.UserVerificationRequirement.REQUIRED,
        ),
        exclude_credentials=[credential_descriptor(row) for row in passkeys],
    )
    return options_as_dict(webauthn.options_to_json(options))


def request_options(
    passkeys: Sequence[StoredCredential] = (), *, now: datetime
) -> dict[str, object]:
    """Return the options to sign in; without `passkeys` the browser offers all it has."""
    import webauthn  # noqa: PLC0415 - as above
    from webauthn.helpers import structs  # noqa: PLC0415 - as above

    options = webauthn.generate_authentication_options(
        rp_id=relying_party_id(),
        challenge=new_challenge(now=now),
        timeout=int(VALID.total_seconds() * 1000),
        allow_credentials=[credential_descriptor(row) for row in passkeys] or None,
        user_verification=structs.UserVerificationRequirement.REQUIRED,
    )
    return options_as_dict(webauthn.options_to_json(options))


def credential_descriptor(row: StoredCredential) -> "PublicKeyCredentialDescriptor":
    """Return the descriptor of a passkey for a browser."""
    from webauthn.helpers import structs  # noqa: PLC0415 - as above

    known = {transport.value: transport for transport in structs.AuthenticatorTransport}
    ways = [known[way] for way in row.transports if way in known]
    return structs.PublicKeyCredentialDescriptor(
        id=decode_bytes(row.credential_id), transports=ways or None
    )


def options_as_dict(text: str) -> dict[str, object]:
    """Turn the library's options into a dictionary."""
    read: dict[str, object] = json.loads(text)
    return read


def answer_of(response: str | None) -> dict[str, object]:
    """Read what a browser sends. Raises InvalidCredential."""
    try:
        answer = json.loads(response or "") if len(response or "") <= LONGEST else None
    except (ValueError, RecursionError):
        answer = None
    if not isinstance(answer, dict) or not isinstance(answer.get("response"), dict):
        raise InvalidCredential
    return answer


def credential_id_of(answer: dict[str, object]) -> str:
    """Return the credential id of a response."""
    name = answer.get("id")
    return name if isinstance(name, str) and len(name) <= 2000 else ""


def owner_id_of(answer: dict[str, Any]) -> UUID | None:
    """Return the person id in a response's user handle. Raises InvalidCredential."""
    handle = answer["response"].get("userHandle")
    if not handle:
        return None
    try:
        return UUID(bytes=decode_bytes(str(handle)))
    except ValueError:
        raise InvalidCredential from None


def verify_registration(answer: dict[str, Any], *, now: datetime) -> NewPasskey:
    """Check the passkey that a device made. Raises InvalidCredential."""
    import webauthn  # noqa: PLC0415 - as above
    from webauthn.helpers import exceptions, structs  # noqa: PLC0415 - as above

    challenge = challenge_of_browser(now=now)
    try:
        new = webauthn.verify_registration_response(
            credential=answer,
            expected_challenge=challenge,
            expected_rp_id=relying_party_id(),
            expected_origin=origin(),
            require_user_verification=True,
        )
    except (exceptions.WebAuthnException, ValueError, KeyError, TypeError) as error:
        raise InvalidCredential from error
    consume_challenge(challenge)
    transports = answer["response"].get("transports")
    return NewPasskey(
        credential_id=encode_bytes(new.credential_id),
        public_key=encode_bytes(new.credential_public_key),
        sign_count=new.sign_count,
        transports=[str(way)[:20] for way in transports[:8]]
        if isinstance(transports, list)
        else [],
        synced=new.credential_device_type is structs.CredentialDeviceType.MULTI_DEVICE,
        backed_up=new.credential_backed_up,
    )


def verify_assertion(answer: dict[str, object], public_key: str, *, now: datetime) -> Assertion:
    """Verify an assertion. Raises InvalidCredential.

    The caller judges the signature counter: the library would not tell a clone from a forgery.
    """
    import webauthn  # noqa: PLC0415 - as above
    from webauthn.helpers import exceptions  # noqa: PLC0415 - as above

    challenge = challenge_of_browser(now=now)
    try:
        right = webauthn.verify_authentication_response(
            credential=answer,
            expected_challenge=challenge,
            expected_rp_id=relying_party_id(),
            expected_origin=origin(),
            credential_public_key=decode_bytes(public_key),
            credential_current_sign_count=0,
            require_user_verification=True,
        )
    except (exceptions.WebAuthnException, ValueError, KeyError, TypeError) as error:
        raise InvalidCredential from error
    consume_challenge(challenge)
    return Assertion(sign_count=right.new_sign_count, backed_up=right.credential_backed_up)
