"""How often somebody may try to get in, without letting others lock the owner out.

A browser that signed in before carries a signed mark naming the account. Its tries are counted
apart, so whoever guesses passwords elsewhere cannot use up the owner's own; nor can whoever has
letters sent to an address. An account may forget its browsers: marks of before count no more.
"""

from datetime import datetime
from uuid import UUID

from flask import Response, current_app, request
from itsdangerous import BadSignature, URLSafeSerializer
from sqlalchemy import select

from portal.core.networks import network_of
from portal.extensions import db
from portal.models import EmailAddress, Person
from portal.platform import limits, throttle, tokens
from portal.platform.auth.who import request_time

[ACCOUNT] = limits.SIGN_IN.allowed
[NETWORK] = limits.SIGN_IN_FROM.allowed
[NETWORK_KEYS] = limits.PASSKEY_FROM.allowed
[EVERYBODY] = limits.SIGN_INS.allowed
[LETTERS] = limits.LETTERS_FROM.allowed
[LETTERS_TO_ONE] = limits.LETTERS_TO.allowed
[LETTERS_THERE_FROM_ONE] = limits.LETTERS_TO_FROM.allowed
[LETTERS_HOME] = limits.LETTERS_KNOWN.allowed
#: The fewest tries that lock an account.
TRIES = 5
SIGN_IN = "sign-in"
COOKIE = "browser"
A_YEAR = 365 * 24 * 3600
#: How many accounts one browser is known to.
MOST = 5
LOCKS = (limits.SIGN_IN, limits.SIGN_IN_KNOWN, limits.FACTOR, limits.FACTOR_KNOWN)
#: How the counters that lock an account begin, as the library writes them; its id follows.
PREFIXES = tuple(f"LIMITER/{limit.counts}/" for limit in LOCKS)


def count_sign_in(
    person_id: UUID | None, email: str, *, browsers_from: datetime | None = None
) -> None:
    """Count one try to sign in. Raises TooOften."""
    account = account_key(person_id, email)
    mark = mark_for_account(account, since=browsers_from)
    if mark:
        throttle.hit(ACCOUNT, "sign-in-known", account, mark)
        return
    throttle.hit(EVERYBODY, "sign-ins")
    throttle.hit(NETWORK, "sign-in-from", network())
    throttle.hit(ACCOUNT, SIGN_IN, account)


def forget_sign_in(person_id: UUID, email: str, *, browsers_from: datetime | None = None) -> None:
    """Take a try back that was right: what is counted for networks are failures."""
    account = account_key(person_id, email)
    mark = mark_for_account(account, since=browsers_from)
    if mark:
        throttle.forget(ACCOUNT, "sign-in-known", account, mark)
    else:
        throttle.take_back(EVERYBODY, "sign-ins")
        throttle.take_back(NETWORK, "sign-in-from", network())
    unlock_account(person_id)


def count_letter(purpose: str, email: str) -> None:
    """Count one letter that a stranger had us send: by network and by address. Raises TooOften.

    From one network fewer go to an address than from all, so that nobody alone uses those up.
    """
    address = tokens.digest(email)
    throttle.hit(EVERYBODY, purpose)
    throttle.hit(LETTERS, f"{purpose}-from", network())
    throttle.hit(LETTERS_THERE_FROM_ONE, f"{purpose}-to-from", address, network())
    throttle.hit(LETTERS_TO_ONE, f"{purpose}-to", address)


def forget_letter(purpose: str) -> None:
    """Take an e-mail off the rate limit of this network: its link was used."""
    throttle.take_back(LETTERS, f"{purpose}-from", network())


def count_letter_to_account(purpose: str, email: str) -> None:
    """Count an e-mail to an account. A browser that it knows has its own limit."""
    holder = db.session.execute(
        select(Person.id, Person.browsers_from)
        .join(EmailAddress, EmailAddress.person_id == Person.id)
        .where(EmailAddress.address == email)
    ).first()
    mark = mark_for_account(str(holder.id), since=holder.browsers_from) if holder else None
    if mark:
        throttle.hit(LETTERS_HOME, f"{purpose}-known", tokens.digest(email), mark)
    else:
        count_letter(purpose, email)


def count_factor(person_id: UUID) -> None:
    """Count one try to show a second factor, in each of its windows. Raises TooOften."""
    limit, *names = factor_limit(person_id)
    for allowed in limit.allowed:
        throttle.hit(allowed, limit.counts, *names)


def forget_factor(person_id: UUID) -> None:
    """Begin the shortest window again: what was shown was right. The longer ones go on."""
    limit, *names = factor_limit(person_id)
    throttle.forget(limit.allowed[0], limit.counts, *names)


def factor_limit(person_id: UUID) -> tuple[limits.Limit, *tuple[str, ...]]:
    """Return under what tries are counted: a browser that the account knows has its own.

    So whoever learned a password cannot use up the tries of its owner.
    """
    account, mark = str(person_id), mark_for_person(person_id)
    return (limits.FACTOR_KNOWN, account, mark) if mark else (limits.FACTOR, account)


def count_set_up(person_id: UUID) -> None:
    """Count one try to set up a second factor. Raises TooOften."""
    for allowed in limits.FACTOR_SET_UP.allowed:
        throttle.hit(allowed, limits.FACTOR_SET_UP.counts, str(person_id))


def count_passkey() -> None:
    """Count one try with a passkey of whoever it may be. Raises TooOften."""
    throttle.hit(EVERYBODY, limits.PASSKEYS.counts)
    throttle.hit(NETWORK_KEYS, limits.PASSKEY_FROM.counts, network())


def forget_passkey() -> None:
    """Take a try with a passkey back that was right."""
    throttle.take_back(EVERYBODY, limits.PASSKEYS.counts)
    throttle.take_back(NETWORK_KEYS, limits.PASSKEY_FROM.counts, network())


def count_letter_to_staff(person_id: UUID) -> None:
    """Count one letter that somebody has us send to staff or administrators. Raises TooOften."""
    throttle.hit(limits.ASKING.allowed[0], limits.ASKING.counts, str(person_id))


def account_key(person_id: UUID | None, email: str) -> str:
    """Return what an account's tries are counted under; an unknown address is counted as well."""
    return str(person_id) if person_id else tokens.digest(email)


def network() -> str:
    """Return the network that this request comes from."""
    return network_of(request.remote_addr)


def unlock_account(person_id: UUID) -> None:
    """Forget the passwords that unknown browsers tried for an account."""
    throttle.forget(ACCOUNT, SIGN_IN, str(person_id))


def lift_locks(person_id: UUID) -> None:
    """Forget all tries for an account: of passwords and second factors, from any browser."""
    throttle.forget_all(f"{prefix}{person_id}/" for prefix in PREFIXES)


def signer() -> URLSafeSerializer:
    """Return what signs the marks of browsers."""
    return URLSafeSerializer(str(current_app.config["SECRET_KEY"]), salt="known-browser")


def read_marks() -> dict[str, str]:
    """Read the marks of this browser's cookie, by account."""
    try:
        marks = signer().loads(request.cookies.get(COOKIE, ""))
    except BadSignature:
        return {}
    return marks if isinstance(marks, dict) else {}


def mark_for_account(account: str, *, since: datetime | None) -> str | None:
    """Return this browser's mark for an account, if it was set after `since`."""
    mark = read_marks().get(account)
    if mark is None or since is None:
        return mark
    _secret, _dot, at = mark.partition(".")
    return mark if at.isdecimal() and int(at) >= int(since.timestamp()) else None


def mark_for_person(person_id: UUID) -> str | None:
    """Return this browser's mark for a person."""
    person = db.session.get(Person, person_id)
    return mark_for_account(str(person_id), since=person.browsers_from if person else None)


def remember_browser(response: Response, person_id: UUID) -> None:
    """Mark the browser as one that signed in, for a year."""
    mark = mark_for_person(person_id) or f"{tokens.new_secret()}.{int(request_time().timestamp())}"
    marks = read_marks()
    marks.pop(str(person_id), None)
    latest = dict([*marks.items(), (str(person_id), mark)][-MOST:])
    response.set_cookie(
        COOKIE,
        signer().dumps(latest),
        max_age=A_YEAR,
        secure=bool(current_app.config["SESSION_COOKIE_SECURE"]),
        httponly=True,
        samesite="Lax",
    )
