"""Sign-in by OpenID Connect: the code flow with PKCE, state and nonce.

Only configured issuers are called, over HTTPS, without following redirects. An ID token counts when
its signature, audience, nonce and expiry are right. It counts as one factor, however the issuer
authenticated the person.
"""

import logging
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass
from datetime import datetime, timedelta
from functools import partial
from queue import Empty, SimpleQueue
from threading import BoundedSemaphore, Lock, Thread
from typing import TYPE_CHECKING, Any, NoReturn, TypeVar, cast
from urllib.parse import urlsplit

from portal.config import Issuer
from portal.core.addresses import decode_punycode
from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.members.accounts import issuer_names
from portal.members.accounts.rules.sign_in_links import ATTEMPT_VALID
from portal.platform import outages, tokens

if TYPE_CHECKING:
    from joserfc.jwk import KeySet
    from joserfc.jwt import Token

Found = TypeVar("Found")

#: Signatures made with a key that the issuer alone holds. “none” and shared secrets are not among
#: them.
ALGORITHMS = ("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512")
SCOPE = "openid profile email"
#: Seconds to connect and to wait for an answer; bytes of the longest answer that we read.
TIMEOUT, LARGEST = (3.05, 8), 512 * 1024
#: Seconds for all that an issuer is asked while somebody waits, however slowly each answer comes.
WHOLE = 10.0
#: How many exchanges with one issuer go on at once, also those that it drags out.
MOST_AT_ONCE = 16
#: Characters of the longest header of a token: some bring certificates along.
LONGEST_HEADER = 16 * 1024
#: Characters of the longest code that is passed on: refusing more, an issuer may seem down.
LONGEST_CODE = 8000
#: Seconds for which an issuer's metadata is cached, and its failure to answer.
CACHE_SECONDS, DOWN_SECONDS = 3600.0, 15.0
#: How far its clock may be from ours.
LEEWAY = timedelta(seconds=60)

DOWN = N_("%(issuer)s does not answer at the moment. Sign in with your password, or try again"
          " later.")  # fmt: skip
DOUBTFUL = N_("The answer of %(issuer)s could not be trusted, so you are not signed in. Start again"
              " on the sign-in page.")  # fmt: skip
STOPPED = N_("You did not sign in at %(issuer)s. Try again, or sign in with your password.")
ADVICE = N_(
    "An issuer for signing in does not answer as it should: see that it runs, that OIDC_…_URL leads"
    " to it, and that this machine trusts its certificate."
)
CLIENT_ADVICE = N_(
    "An issuer for signing in does not know the portal: see that OIDC_…_CLIENT_ID and"
    " OIDC_…_CLIENT_SECRET fit, and that the secret has not run out."
)
#: What an issuer answers to a wrong client id or secret (RFC 6749, section 5.2).
CLIENT_ERRORS = ("invalid_client", "unauthorized_client")
#: Issuers decode HTTP Basic as a form (RFC 6749, section 2.3.1). Not all do, so only the characters
#: that decoding would change are escaped.
FORM_ESCAPES = str.maketrans({"%": "%25", "+": "%2B"})

log = logging.getLogger("portal.issuers")


class IssuerUnavailable(Refused):
    """An issuer does not answer, or not in a way that makes sense."""


class ClientRejected(IssuerUnavailable):
    """An issuer does not take the portal's client id or secret."""


class InvalidAnswer(Refused):
    """An answer that is not what it should be."""


@dataclass(frozen=True, kw_only=True)
class IssuerSignIn:
    """One try to sign in at an issuer, kept in the browser that makes it, signed.

    `person` is who wants to link it to their account; nothing when somebody signs in.
    """

    issuer: str
    state: str
    nonce: str
    verifier: str
    at: float
    person: str = ""
    after: str = ""

    @classmethod
    def begin(
        cls, issuer: Issuer, *, now: datetime, person: str = "", after: str = ""
    ) -> "IssuerSignIn":
        """Begin to sign in at an issuer."""
        return cls(
            issuer=issuer.key,
            state=tokens.new_secret(),
            nonce=tokens.new_secret(),
            verifier=tokens.new_secret(),
            at=now.timestamp(),
            person=person,
            after=after,
        )

    @classmethod
    def from_session(cls, values: object) -> "IssuerSignIn | None":
        """Read an attempt from the browser's session."""
        return cls(**values) if isinstance(values, dict) else None

    def to_session(self) -> dict[str, object]:
        """Return the attempt as the browser's session stores it."""
        return asdict(self)

    def is_over(self, *, now: datetime) -> bool:
        """Tell whether it was begun too long ago."""
        return now.timestamp() >= self.at + ATTEMPT_VALID.total_seconds()


@dataclass(frozen=True, kw_only=True)
class IssuerClaims:
    """The claims of an ID token. Only the subject identifies; the rest is not trusted."""

    issuer: str
    subject: str
    name: str = ""
    email: str = ""


class CachedMetadata:
    """A cache of issuers' documents for an hour, and of their failures for a moment."""

    def __init__(self) -> None:
        self.answers: dict[str, tuple[float, Any]] = {}
        self.lock = Lock()

    def ask(self, url: str, issuer: Issuer, *, again: bool = False) -> Mapping[str, Any]:
        """Return a document of an issuer. Raises IssuerUnavailable."""
        until, answer = self.answers.get(url, (0.0, None))
        if time.monotonic() >= until or again:
            try:
                answer = fetch_json(url, issuer)
            except IssuerUnavailable:
                self.store(url, None, DOWN_SECONDS)
                raise
            self.store(url, answer, CACHE_SECONDS)
        if answer is None:
            refuse_down(issuer)
        document: Mapping[str, Any] = answer
        return document

    def store(self, url: str, answer: object, seconds: float) -> None:
        """Cache a document."""
        with self.lock:
            self.answers[url] = time.monotonic() + seconds, answer


REMEMBERED = CachedMetadata()
EXCHANGES: dict[str, BoundedSemaphore] = defaultdict(lambda: BoundedSemaphore(MOST_AT_ONCE))


def finish_in_time(work: Callable[[], Found], issuer: Issuer) -> Found:
    """Ask an issuer in a thread of its own, and wait for the whole of it for some seconds alone.

    The client limits each read, so an issuer that sends a byte at a time would hold a page.
    """
    places = EXCHANGES[issuer.key]
    if not places.acquire(blocking=False):
        refuse_down(issuer)
    outcome: SimpleQueue[tuple[Found | None, Exception | None]] = SimpleQueue()

    def run() -> None:
        try:
            outcome.put((work(), None))
        except Exception as error:  # raised again in the waiting thread
            outcome.put((None, error))
        finally:
            places.release()

    Thread(target=run, name="issuer", daemon=True).start()
    try:
        result, error = outcome.get(timeout=WHOLE)
    except Empty:
        refuse_down(issuer)
    if error:
        raise error
    return cast("Found", result)


@contextmanager
def report_failures(issuer: Issuer) -> Iterator[None]:
    """Log why a sign-in at an issuer failed, and tell administrators if it fails for everybody."""
    try:
        yield
    except (IssuerUnavailable, InvalidAnswer) as error:
        details = {"issuer": issuer.key, "reason": type(error.__cause__ or error).__name__}
        if isinstance(error, InvalidAnswer):  # any visitor can bring a wrong code
            log.warning("an issuer's answer was not trusted", extra=details)
            raise
        advice = CLIENT_ADVICE if isinstance(error, ClientRejected) else ADVICE
        outages.record_outage(advice)
        log.error("an issuer failed", extra=details | {"advice": advice})
        raise


def refuse_down(issuer: Issuer) -> NoReturn:
    """Say that an issuer does not answer."""
    raise IssuerUnavailable(Sentence(DOWN, {"issuer": issuer.name}))


def refuse_doubtful(issuer: Issuer) -> NoReturn:
    """Say that an answer cannot be trusted."""
    raise InvalidAnswer(Sentence(DOUBTFUL, {"issuer": issuer.name}))


def fetch_json(url: str, issuer: Issuer) -> Mapping[str, object]:
    """Read a JSON document of an issuer, which we know by the settings."""
    import requests  # noqa: PLC0415 - needed where people come from elsewhere, only

    require_https(url, issuer)
    try:
        with requests.get(url, timeout=TIMEOUT, allow_redirects=False, stream=True) as answer:
            body = b""
            for part in answer.iter_content(LARGEST):
                body += part
                if len(body) > LARGEST:
                    refuse_down(issuer)
            if answer.status_code != 200:
                refuse_down(issuer)
            import json  # noqa: PLC0415 - as above

            document = json.loads(body)
    except (requests.RequestException, OSError, ValueError) as error:
        raise IssuerUnavailable(Sentence(DOWN, {"issuer": issuer.name})) from error
    return document if isinstance(document, dict) else refuse_down(issuer)


def require_https(url: object, issuer: Issuer) -> str:
    """Refuse an address that is not HTTPS; an issuer on this machine, in development, may do."""
    parts = urlsplit(url if isinstance(url, str) else "")
    near = issuer.is_here and parts.hostname == urlsplit(issuer.url).hostname
    if not parts.hostname or not (parts.scheme == "https" or (parts.scheme == "http" and near)):
        refuse_down(issuer)
    return str(url)


def fetch_metadata(issuer: Issuer) -> Mapping[str, Any]:
    """Return an issuer's discovery document. Its identifier must fit the settings."""
    address = f"{issuer.url.rstrip('/')}/.well-known/openid-configuration"
    document = REMEMBERED.ask(address, issuer)
    if not issuer_names.is_name_of(issuer.url, document.get("issuer")):
        raise IssuerUnavailable(Sentence(DOUBTFUL, {"issuer": issuer.name}))
    return document


def authorisation_url(issuer: Issuer, attempt: IssuerSignIn, *, back: str) -> str:
    """Return the address at which somebody signs in at an issuer and comes back from."""
    with report_failures(issuer):
        document = finish_in_time(partial(fetch_metadata, issuer), issuer)
        endpoint = require_https(document.get("authorization_endpoint"), issuer)
    address, _state = client(issuer, back).create_authorization_url(
        endpoint, state=attempt.state, nonce=attempt.nonce, code_verifier=attempt.verifier
    )
    return str(address)


def client(issuer: Issuer, back: str) -> Any:
    """Return the OAuth client for an issuer."""
    from authlib.integrations.requests_client import (  # type: ignore[import-untyped]  # noqa: PLC0415 - as above
        OAuth2Session,
    )

    return OAuth2Session(
        issuer.client_id,
        issuer.client_secret or None,
        token_endpoint_auth_method="client_secret_post" if issuer.client_secret else "none",
        scope=SCOPE,
        redirect_uri=back,
        code_challenge_method="S256",
    )


def basic_credentials(issuer: Issuer, metadata: Mapping[str, Any]) -> tuple[str, str] | None:
    """Return name and password for HTTP Basic, if the issuer takes it. Authlib escapes nothing."""
    methods = metadata.get("token_endpoint_auth_methods_supported") or ["client_secret_basic"]
    if not issuer.client_secret or "client_secret_basic" not in methods:
        return None
    name = issuer.client_id.translate(FORM_ESCAPES).replace(":", "%3A")
    return name, issuer.client_secret.translate(FORM_ESCAPES)


def exchange_code(
    issuer: Issuer, attempt: IssuerSignIn, code: str, *, back: str, now: datetime
) -> IssuerClaims:
    """Exchange a code for the claims about a person, within some seconds."""
    work = partial(fetch_claims, issuer, attempt, code, back=back, now=now)
    with report_failures(issuer):
        if len(code) > LONGEST_CODE:
            refuse_doubtful(issuer)
        return finish_in_time(work, issuer)


def fetch_claims(
    issuer: Issuer, attempt: IssuerSignIn, code: str, *, back: str, now: datetime
) -> IssuerClaims:
    """Ask an issuer who somebody is, and check every part of the answer."""
    metadata = fetch_metadata(issuer)
    answer = fetch_tokens(issuer, attempt, code, back=back)
    id_token = str(answer.get("id_token", ""))
    name, claims = validate_token(issuer, metadata, id_token, nonce=attempt.nonce, now=now)
    proven = claims.get("email_verified") is True
    email = str(claims.get("email") or "").strip().lower()[:254]
    return IssuerClaims(
        issuer=name,
        subject=str(claims["sub"]),
        name=str(claims.get("name") or "")[:120],
        email=decode_punycode(email) if proven else "",
    )


def fetch_tokens(
    issuer: Issuer, attempt: IssuerSignIn, code: str, *, back: str
) -> Mapping[str, Any]:
    """Exchange an authorisation code for tokens."""
    import requests  # noqa: PLC0415 - as above
    from authlib.common.errors import AuthlibBaseError  # type: ignore[import-untyped]  # noqa: PLC0415 - as above

    metadata = fetch_metadata(issuer)
    endpoint = require_https(metadata.get("token_endpoint"), issuer)
    try:
        answer = client(issuer, back).fetch_token(
            endpoint,
            auth=basic_credentials(issuer, metadata),
            grant_type="authorization_code",
            code=code,
            code_verifier=attempt.verifier,
            timeout=TIMEOUT,
            allow_redirects=False,
        )
    except AuthlibBaseError as error:
        if error.error in CLIENT_ERRORS:
            raise ClientRejected(Sentence(DOWN, {"issuer": issuer.name})) from error
        raise InvalidAnswer(Sentence(DOUBTFUL, {"issuer": issuer.name})) from error
    except (requests.RequestException, OSError, ValueError, TypeError) as error:
        raise IssuerUnavailable(Sentence(DOWN, {"issuer": issuer.name})) from error
    return answer if isinstance(answer, dict) else refuse_doubtful(issuer)


def validate_token(
    issuer: Issuer, metadata: Mapping[str, Any], id_token: str, *, nonce: str, now: datetime
) -> tuple[str, Mapping[str, Any]]:
    """Validate an ID token; return its issuer and its claims."""
    from authlib.oidc.core import CodeIDToken  # type: ignore[import-untyped]  # noqa: PLC0415 - as above
    from joserfc.errors import JoseError  # noqa: PLC0415 - as above

    try:
        read, key = decode_token(issuer, metadata, id_token)
        checked = {"nonce": nonce, "client_id": issuer.client_id}
        claims = CodeIDToken(read.claims, read.header, params=checked)
        claims.validate(now=int(now.timestamp()), leeway=int(LEEWAY.total_seconds()))
    except (JoseError, ValueError, TypeError, KeyError) as error:
        raise InvalidAnswer(Sentence(DOUBTFUL, {"issuer": issuer.name})) from error
    meant_for = claims["aud"] if isinstance(claims["aud"], list) else [claims["aud"]]
    name = issuer_names.issuer_of_token(metadata["issuer"], claims)
    right = (
        name is not None
        and issuer_names.fill_tenant(key.get("issuer") or name, claims) == name
        and issuer.client_id in meant_for
        and claims.get("nonce") == nonce
        and isinstance(claims["sub"], str)
        and 0 < len(claims["sub"]) <= 255
    )
    if not right:
        refuse_doubtful(issuer)
    return str(name), dict(claims)


def decode_token(
    issuer: Issuer, metadata: Mapping[str, Any], id_token: str
) -> tuple["Token", Mapping[str, Any]]:
    """Check a signature; where the issuer may have made new keys, with its new ones.

    Return the token and the key that signed it. What we do not know in its header counts for
    nothing, unless the header says that it matters (RFC 7515, section 4.1.11).
    """
    from joserfc import jwt  # noqa: PLC0415 - as above
    from joserfc.errors import JoseError  # noqa: PLC0415 - as above
    from joserfc.jws import JWSRegistry  # noqa: PLC0415 - as above

    registry = JWSRegistry(algorithms=ALGORITHMS, strict_check_header=False)
    registry.max_header_length = LONGEST_HEADER
    keys = keys_of(issuer, metadata)
    try:
        read = jwt.decode(id_token, keys, registry=registry)
    except (JoseError, ValueError):
        keys = keys_of(issuer, metadata, again=True)
        read = jwt.decode(id_token, keys, registry=registry)
    return read, keys.get_by_kid(read.header.get("kid")).as_dict(private=False)


def keys_of(issuer: Issuer, metadata: Mapping[str, object], *, again: bool = False) -> "KeySet":
    """Return the public keys of an issuer, but for those of a kind that we do not know."""
    from joserfc.errors import JoseError  # noqa: PLC0415 - as above
    from joserfc.jwk import KeySet, import_key  # noqa: PLC0415 - as above

    address = require_https(metadata.get("jwks_uri"), issuer)
    keys = []
    for key in REMEMBERED.ask(address, issuer, again=again).get("keys") or ():
        with suppress(JoseError, ValueError, TypeError, KeyError, AttributeError):
            keys.append(import_key(key))
    return KeySet(keys)
