"""Checks of passwords, codes and passkeys. They consume nothing: the service does that."""

from uuid import UUID

from flask import current_app

from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts import one_time_codes, passkey_ceremonies
from portal.members.accounts.passkey_ceremonies import InvalidCredential
from portal.members.accounts.queries import factors as factors_queries
from portal.members.accounts.rules import factors as factors_rules
from portal.members.accounts.service.factor_proofs import USED, FactorProof
from portal.models import FactorKind, Person, PersonState
from portal.platform import demo, passwords
from portal.platform.auth.who import request_time

WRONG_CODE = Sentence(N_("This code is not right. Look at the newest one and try again."))
WRONG_ON_PAPER = Sentence(
    N_("This code is not right, or it was used. Take another of your newest sheet.")
)
NONE_TO_TRY = Sentence(
    N_("No new codes wait to be tried. See what you have under “Sign-in and security”.")
)
CLOCK_ONE = N_(
    "This code is right for another time: the clock of your phone is about a minute off. Have"
    " it set by the network, and try again."
)
CLOCK = Sentence(
    N_("This code is right for another time: the clock of your phone is about %(minutes)s minutes"
       " off. Have it set by the network, and try again.")
)  # fmt: skip
OTHER_KEY = Sentence(
    N_("Your app is not at fault: the portal has another secret key than when you set it up, so"
       " none of its codes can be checked. Use a passkey or a code on paper, or say below that you"
       " have none of these. Whoever runs the portal can put the old key back, or let an"
       " administrator in with “portal members take-factors”.")
)  # fmt: skip
UNKNOWN = Sentence(N_("We do not know this passkey. Sign in with your password instead."))


class InvalidProof(Exception):
    """A password, code or passkey is wrong; the reason is for the user."""

    def __init__(self, reason: Sentence) -> None:
        super().__init__(reason.text)
        self.reason = reason


def app_secret(salt: str) -> str:
    """Return the secret of an app."""
    return one_time_codes.secret_of(salt, key=str(current_app.config["SECRET_KEY"]))


def check_code(typed: str | None, person_id: UUID) -> FactorProof:
    """Check a typed code, from the app or a recovery code. Raises InvalidProof."""
    tidied = one_time_codes.normalise_code(typed)
    if one_time_codes.ON_PAPER.fullmatch(tidied):
        return check_recovery_code(tidied, person_id)
    if one_time_codes.OF_APP.fullmatch(tidied):
        return check_app_code(tidied, person_id)
    raise InvalidProof(WRONG_CODE)


def check_app_code(tidied: str, person_id: UUID) -> FactorProof:
    """Check the code of an app. One that was used, and all before it, are refused."""
    app = factors_queries.app_in_use(person_id)
    if app is None:
        raise InvalidProof(WRONG_CODE)
    if not one_time_codes.is_readable(app.salt):
        raise InvalidProof(OTHER_KEY)
    step = time_step_of_code(tidied, app.salt)
    if app.last_step is not None and step <= app.last_step:
        raise InvalidProof(USED)
    salt = one_time_codes.sign_salt(app.salt)
    return FactorProof(kind=FactorKind.APP, person_id=person_id, id=app.id, number=step, salt=salt)


def time_step_of_code(tidied: str, salt: str) -> int:
    """Return the time step of a code. Raises InvalidProof, also for a clock that is off."""
    now, shared = request_time(), app_secret(salt)
    step = one_time_codes.step_of(tidied, shared, now=now)
    if step is not None:
        return step
    minutes = one_time_codes.minutes_off(tidied, shared, now=now)
    text = CLOCK_ONE if minutes == 1 else CLOCK.text
    raise InvalidProof(Sentence(text, {"minutes": minutes}) if minutes else WRONG_CODE)


def check_recovery_code(tidied: str, person_id: UUID, *, active: bool = True) -> FactorProof:
    """Check a recovery code against each unused one: the hashes are salted."""
    rows = factors_queries.codes_left(person_id, active=active)
    if not rows and not active:
        raise InvalidProof(NONE_TO_TRY)
    for row in rows:
        if passwords.verify_password(row.code_hash, tidied):
            return FactorProof(kind=FactorKind.RECOVERY, person_id=person_id, id=row.id)
    raise InvalidProof(WRONG_ON_PAPER)


def check_passkey(response: str | None, person_id: UUID | None = None) -> FactorProof:
    """Check the answer of a passkey: anybody's, or that of one person. Raises InvalidProof."""
    try:
        answer = passkey_ceremonies.answer_of(response)
        row = factors_queries.passkey_of(passkey_ceremonies.credential_id_of(answer))
        owner = passkey_ceremonies.owner_id_of(answer)
        strange = row is not None and owner not in (None, row.person_id)
        if (
            row is None
            or strange
            or person_id not in (None, row.person_id)
            or not require_active_account(row.person)
        ):
            raise InvalidProof(UNKNOWN)
        signed = passkey_ceremonies.verify_assertion(answer, row.public_key, now=request_time())
    except InvalidCredential as unfit:
        raise InvalidProof(unfit.reason) from unfit
    return FactorProof(
        kind=FactorKind.PASSKEY,
        person_id=row.person_id,
        id=row.id,
        number=signed.sign_count,
        backed_up=signed.backed_up,
        twin=factors_rules.counts_backwards(row.sign_count, signed.sign_count),
    )


def require_active_account(person: Person) -> bool:
    """Tell whether somebody may sign in at all."""
    return person.state is PersonState.ACTIVE and demo.may_sign_in(person.email)


def check_password(typed: str | None, person_id: UUID) -> FactorProof | None:
    """Check a password."""
    person = db.session.get_one(Person, person_id)
    if not passwords.verify_password(person.password_hash, typed or ""):
        return None
    return FactorProof(kind=None, person_id=person_id, password_hash=person.password_hash)
