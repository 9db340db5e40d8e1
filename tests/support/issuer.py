"""A fake OpenID Connect provider on loopback, which can also send invalid answers."""

import hmac
import json
import threading
import time
from base64 import b64decode, urlsafe_b64encode
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from io import BufferedIOBase
from secrets import token_urlsafe
from typing import Any
from urllib.parse import parse_qs, unquote_plus, urlencode, urlsplit

from joserfc import jwt
from joserfc.jwk import RSAKey
from joserfc.jws import JWSRegistry

from portal.config import Issuer as Setting

SECRET = "known+to/us: 100%25="
CLIENT = "portal"
AUTH_METHODS = "token_endpoint_auth_methods_supported"


class Issuer:
    """Signs in whoever `person` describes, without asking.

    `alter_claims` changes the next token and `sign` how it is signed; `down` answers 503.
    `header` is added to that of tokens, and `more_keys` to its keys. `faults` says by path how it
    answers badly: "slowly", "in pieces", "half", "nothing", "hangs up", or with another text.
    """

    def __init__(self) -> None:
        self.key = RSAKey.generate_key(2048, parameters={"kid": "one"})
        self.another = RSAKey.generate_key(2048, parameters={"kid": "one"})
        self.url = ""
        self.codes: dict[str, dict[str, str]] = {}
        self.reset()

    def reset(self) -> None:
        """Go back to valid answers."""
        self.person: dict[str, Any] = {
            "sub": "subject-1", "email": "kari@firma.example", "email_verified": True,
            "name": "Kari Nes",
        }  # fmt: skip
        self.alter_claims: Callable[[dict[str, Any]], dict[str, Any]] = lambda claims: claims
        self.sign: Callable[[dict[str, Any]], str] = self.sign_normally
        self.down = False
        self.requests: list[str] = []
        self.faults: dict[str, str] = {}
        self.header: dict[str, Any] = {}
        self.more_keys: list[dict[str, Any]] = []
        self.known_as = ""
        self.of_key: dict[str, Any] = {}
        self.takes_basic = True

    @property
    def setting(self) -> Setting:
        """How the portal’s settings name it."""
        return Setting(
            key="local", name="Local ID", url=self.url, client_id=CLIENT, client_secret=SECRET
        )

    def sign_normally(self, claims: dict[str, Any]) -> str:
        registry = JWSRegistry(strict_check_header=False)
        registry.max_header_length = 10_000
        header = {"alg": "RS256", "kid": "one"} | self.header
        return jwt.encode(header, claims, self.key, registry=registry)

    def signed_by_another(self, claims: dict[str, Any]) -> str:
        return jwt.encode({"alg": "RS256", "kid": "one"}, claims, self.another)

    def signed_by_nobody(self, claims: dict[str, Any]) -> str:
        parts = ({"alg": "none", "typ": "JWT"}, claims)
        return ".".join(in_base64(json.dumps(part).encode()) for part in parts) + "."

    def signed_with_the_public_key(self, claims: dict[str, Any]) -> str:
        """Take the public key for a shared secret, as careless libraries let one."""
        head, body = (in_base64(json.dumps(part).encode()) for part in ({"alg": "HS256"}, claims))
        digest = hmac.new(self.key.as_pem(private=False), f"{head}.{body}".encode(), sha256)
        return f"{head}.{body}.{in_base64(digest.digest())}"

    def document(self) -> dict[str, Any]:
        return {
            "issuer": self.known_as or self.url,
            "authorization_endpoint": f"{self.url}/authorize",
            "token_endpoint": f"{self.url}/token",
            "jwks_uri": f"{self.url}/keys",
        } | ({} if self.takes_basic else {AUTH_METHODS: ["client_secret_post"]})

    def public_document(self, path: str) -> dict[str, Any]:
        """Return the discovery document or the key set."""
        if path.endswith("/.well-known/openid-configuration"):
            return self.document()
        return {"keys": [*self.more_keys, self.key.as_dict(private=False) | self.of_key]}

    def authorize(self, question: dict[str, str]) -> str:
        """Sign the person in, and return the address to which they are sent back."""
        assert question["response_type"] == "code"
        assert question["code_challenge_method"] == "S256"
        assert len(question["state"]) >= 32
        assert len(question["nonce"]) >= 32
        code = token_urlsafe(16)
        self.codes[code] = question
        sent = urlencode({"code": code, "state": question["state"]})
        return f"{question['redirect_uri']}?{sent}"

    def knows_client(self, authorization: str, answers: dict[str, str]) -> bool:
        """Check the client's secret, as RFC 6749 (section 2.3.1) has it sent: in one way alone."""
        in_form = answers.get("client_id"), answers.get("client_secret")
        if not self.takes_basic:
            return not authorization and in_form == (CLIENT, SECRET)
        basic = b64decode(authorization.removeprefix("Basic ")).decode().split(":", 1)
        return not in_form[1] and [*map(unquote_plus, basic)] == [CLIENT, SECRET]

    def token_response(self, authorization: str, answers: dict[str, str]) -> dict[str, Any]:
        if not self.knows_client(authorization, answers):
            return {"error": "invalid_client"}
        return self.token(answers) or {"error": "invalid_grant"}

    def token(self, answers: dict[str, str]) -> dict[str, Any] | None:
        """Exchange a code for tokens, once, if the PKCE verifier matches."""
        question = self.codes.pop(answers.get("code", ""), None)
        if question is None or answers["redirect_uri"] != question["redirect_uri"]:
            return None
        digest = in_base64(sha256(answers["code_verifier"].encode()).digest())
        if digest != question["code_challenge"]:
            return None
        now = int(time.time())
        claims = {
            "iss": self.url, "aud": CLIENT, "iat": now, "exp": now + 300,
            "nonce": question["nonce"], **self.person,
        }  # fmt: skip
        token = self.sign(self.alter_claims(claims))
        return {"access_token": "x", "token_type": "Bearer", "id_token": token}


def in_base64(content: bytes) -> str:
    return urlsafe_b64encode(content).rstrip(b"=").decode()


def write_slowly(line: BufferedIOBase, content: bytes) -> None:
    """Write in small pieces, so that no single read times out."""
    size = len(content) // 40 + 1
    with suppress(OSError):  # nobody may be there any more
        for at in range(0, len(content), size):
            line.write(content[at : at + size])
            time.sleep(0.05)


def handler(issuer: Issuer) -> type[BaseHTTPRequestHandler]:
    """Let an issuer answer over HTTP."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            path = urlsplit(self.path)
            issuer.requests.append(path.path)
            self.answer(issuer.public_document(path.path))

        def do_POST(self) -> None:
            sent = self.rfile.read(int(self.headers["Content-Length"])).decode()
            issuer.requests.append(self.path)
            answers = {name: value[0] for name, value in parse_qs(sent).items()}
            self.answer(issuer.token_response(self.headers.get("Authorization", ""), answers))

        def answer(self, body: dict[str, Any]) -> None:
            fault, content = issuer.faults.get(urlsplit(self.path).path), json.dumps(body).encode()
            if fault == "slowly":
                time.sleep(1)
            elif fault == "hangs up":
                self.close_connection = True
                return
            elif fault is not None and fault not in {"half", "in pieces"}:
                content = b"" if fault == "nothing" else fault.encode()
            self.send_response(503 if issuer.down else 400 if "error" in body else 200)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            write = partial(write_slowly, self.wfile) if fault == "in pieces" else self.wfile.write
            write(content[: len(content) // 2] if fault == "half" else content)
            self.close_connection = self.close_connection or fault == "half"

        def log_message(self, *_args: object) -> None:
            pass

    return Handler


@contextmanager
def run_issuer() -> Iterator[Issuer]:
    """Run an issuer on a port of its own."""
    issuer = Issuer()
    server = ThreadingHTTPServer(("127.0.0.1", 0), handler(issuer))
    issuer.url = f"http://127.0.0.1:{server.server_address[1]}"
    thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.02})
    thread.start()
    try:
        yield issuer
    finally:
        server.shutdown()
        thread.join()
        server.server_close()
