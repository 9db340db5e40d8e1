"""Session cookies and CSRF tokens of signed-in users, made without the sign-in page."""

from collections.abc import Sequence
from dataclasses import dataclass
from uuid import UUID

from flask import Flask, session
from flask_wtf.csrf import generate_csrf

from portal.core import clock
from portal.extensions import db
from portal.models import Person
from portal.platform.auth.sessions import open_session, store_in_browser
from portal.platform.database import transaction


@dataclass(frozen=True, kw_only=True)
class Credentials:
    """One person's cookie, and the token that goes with it in every form."""

    person_id: UUID
    cookie: str
    csrf: str


def sign_in(app: Flask, person_ids: Sequence[UUID]) -> list[Credentials]:
    """Open a session for each of these people; return their credentials, in order."""
    tokens = []
    with app.app_context(), transaction():
        for id in person_ids:
            person = db.session.get_one(Person, id)
            tokens.append(open_session(person, browser="bench", address="", now=clock.now()))
    return [credentials_for(app, id, token) for id, token in zip(person_ids, tokens, strict=True)]


def credentials_for(app: Flask, person_id: UUID, token: str) -> Credentials:
    """Return the cookie of a session, with a CSRF token."""
    with app.test_request_context():
        store_in_browser(token)
        csrf = generate_csrf()
        contents = dict(session)
    serializer = app.session_interface.get_signing_serializer(app)
    return Credentials(person_id=person_id, cookie=serializer.dumps(contents), csrf=csrf)
