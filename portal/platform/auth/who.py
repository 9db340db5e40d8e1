"""Who is asking: a browser's session is a row, and rights are read from dated grants each time."""

from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any
from uuid import UUID

from flask import Flask, abort, g
from flask_login import UserMixin, current_user
from sqlalchemy import bindparam, select, update

from portal.core import clock
from portal.extensions import login
from portal.models import Actor, LoginSession, Person, PersonState, ResultRow, StaffRole, Standing
from portal.platform import cluster, tokens
from portal.platform.auth.roles import Roles, read_roles
from portal.platform.database import read_columns, separate_transaction
from portal.platform.outages import UNAVAILABLE

#: A session ends after this long without a page.
IDLE = timedelta(hours=12)
#: How exactly we know when somebody was last here; finer would write at every page.
SEEN_EVERY = timedelta(minutes=5)


class SessionToken(UserMixin):  # type: ignore[misc]  # Flask-Login has no type hints
    """What Flask-Login keeps in the browser; `find_actor` reads whose session it is."""

    def __init__(self, token: str) -> None:
        self.id = token


@dataclass(frozen=True, kw_only=True)
class SignedIn:
    """Somebody's session that goes on, and when it was last seen."""

    actor: Actor
    seen_at: datetime


def init_app(app: Flask) -> None:
    """Let Flask-Login keep the tokens of sessions.

    Its `init_app` would add a cookie that remembers people, for which it looks at the session of
    every visitor; a page that did so is not the same for everybody, and no cache may keep it.
    """
    app.login_manager = login  # type: ignore[attr-defined]
    login.user_loader(SessionToken)


#: The session of a token that goes on, and its person: built once, as every page asks for it.
SESSION = (
    select(
        LoginSession.id.label("session_id"),
        LoginSession.seen_at,
        LoginSession.acting_id,
        LoginSession.proved_at,
        Person.id,
        Person.name,
        Person.email,
        Person.language,
        Person.zone,
        Person.state,
        Person.verified_at,
        Person.factor_since,
    )
    .join(LoginSession.person)
    .where(
        LoginSession.token_hash == bindparam("token_hash"),
        LoginSession.ended_at.is_(None),
        LoginSession.proved_at.is_not(None),
        LoginSession.expires_at > bindparam("now"),
        LoginSession.seen_at > bindparam("idle_since"),
        Person.state == PersonState.ACTIVE,
    )
)


def load(token: str) -> SignedIn | None:
    """Find the session of this token, if it goes on, and what its person may do at this moment."""
    now = request_time()
    values = {"token_hash": tokens.digest(token), "now": now, "idle_since": now - IDLE}
    row = read_columns(SESSION, values).one_or_none()
    if row is None:
        return None
    actor = make_actor(
        row,
        now=now,
        acting_id=row.acting_id,
        session_id=row.session_id,
        proved_at=row.proved_at,
    )
    return SignedIn(actor=actor, seen_at=row.seen_at)


def actor_of(person: Person, *, now: datetime) -> Actor:
    """Return a person as somebody who acts, for commands, jobs and feeds that have no session."""
    return make_actor(person, now=now)


def make_actor(person: Person | ResultRow, *, now: datetime, **of_session: Any) -> Actor:
    """Return somebody with those of their roles that count at this moment.

    None does before their address is proven: whoever opened the account may be another than the
    one whom staff or colleagues gave a role by that address. Nor does any once they should have had
    a second factor, or while their account is blocked or closed.
    """
    proven = person.verified_at is not None
    is_active = person.state is PersonState.ACTIVE
    roles = read_roles(person.id, now=now) if proven and is_active else Roles()
    due = factor_by(roles) if person.factor_since is None else None
    barred = due is not None and due <= now and not is_demo()
    return Actor(
        id=person.id,
        name=person.name,
        email=person.email,
        language=person.language,
        zone=person.zone,
        factor_since=person.factor_since,
        standings=() if barred else roles.standings,
        staff=frozenset() if barred else roles.staff,
        seats=() if barred else roles.seats,
        merged_ids=roles.merged_ids,
        verified=proven,
        factor_by=due,
        barred=barred,
        expert=roles.expert,
        **of_session,
    )


def factor_by(roles: Roles) -> datetime | None:
    """Return until when somebody of these roles has to have a second factor, if any asks for it."""
    served = cluster.profile() if roles.factor_since else None
    return served.factor_by(roles.factor_since) if served else None


def is_demo() -> bool:
    """Tell whether this is the demo, where a second factor is asked for and nobody is kept out."""
    served = cluster.profile()
    return served is not None and served.demo


def lacks_factor(actor: Actor) -> bool:
    """Tell whether somebody has no second factor, for what asks for one whatever their role."""
    served = cluster.profile()
    required = served is not None and served.factors_from is not None and not served.demo
    return required and actor.factor_since is None


def rights(person_id: UUID, *, now: datetime) -> tuple[tuple[Standing, ...], frozenset[StaffRole]]:
    """Read what somebody is in organisations and in the staff at this moment."""
    roles = read_roles(person_id, now=now)
    return roles.standings, roles.staff


def request_time() -> datetime:
    """Return when the request arrived: the one present moment of everything it does."""
    moment: datetime | None = g.get("request_time")
    if moment is None:
        moment = g.request_time = clock.now()
    return moment


def find_actor() -> Actor | None:
    """Return who is signed in, if anybody is; read once in each transaction."""
    if "signed_in" not in g:
        token = current_user.get_id() if current_user else None
        g.signed_in = load(token) if token else None
        g.reader_zone = g.signed_in.actor.zone if g.signed_in else ""
    return actor_if_read()


def actor_if_read() -> Actor | None:
    """Return who is signed in if that was asked before, without looking at the session."""
    signed_in_as: SignedIn | None = g.get("signed_in")
    return signed_in_as.actor if signed_in_as else None


def current_actor() -> Actor:
    """Return who is signed in; a stranger is asked to sign in (401)."""
    return find_actor() or abort(401)


def forget_rights() -> None:
    """Read afresh who is asking: what was true before the writing transaction may no longer be."""
    g.pop("signed_in", None)


def touch() -> None:
    """Note that somebody was here, after the deed and at most every few minutes.

    The answer stands by then, and holds whether or not the database takes the note.
    """
    signed_in_as: SignedIn | None = g.get("signed_in")
    if signed_in_as is None or request_time() - signed_in_as.seen_at < SEEN_EVERY:
        return
    with suppress(*UNAVAILABLE), separate_transaction() as connection:
        seen = update(LoginSession).where(LoginSession.id == signed_in_as.actor.session_id)
        connection.execute(seen.values(seen_at=request_time()))
