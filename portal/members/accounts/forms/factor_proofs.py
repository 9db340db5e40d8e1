"""Forms for the second step, for sign-in by passkey, and for re-authentication."""

from collections.abc import Callable
from uuid import UUID

from flask_babel import lazy_gettext as _
from wtforms import HiddenField, PasswordField

from portal.members.accounts.forms import factor_checks, throttling
from portal.members.accounts.forms.factor_checks import InvalidProof
from portal.members.accounts.forms.fields import CURRENT
from portal.members.accounts.queries import factors as factors_queries
from portal.members.accounts.service import factor_proofs
from portal.members.accounts.service.accounts import WRONG_PASSWORD
from portal.members.accounts.service.factor_proofs import FactorProof
from portal.models import LoginSession
from portal.platform.auth.sessions import half_session
from portal.platform.auth.who import current_actor, request_time
from portal.platform.language import translate_sentence
from portal.web.forms.fields import OneTimeCode
from portal.web.forms.form import Form

TYPED = {"autocomplete": "one-time-code", "maxlength": 40, "spellcheck": "false"}
EMPTY = _("Write a code, or use your passkey.")


def code_field() -> OneTimeCode:
    """Make a field for a code of either kind."""
    return OneTimeCode(
        _("Code"),
        description=_("The six figures that your authenticator app shows, or a recovery code."),
        render_kw=TYPED,
    )


class ProofForm(Form):
    """A form that takes one proof: a password, a code or a passkey."""

    proof: FactorProof | None = None

    def run_check(
        self, person_id: UUID | None, check: Callable[[], FactorProof], *, field: str = "code"
    ) -> None:
        """Run a check; a failure is recorded and shown at its field."""
        try:
            self.proof = check()
            throttling.forget_factor(self.proof.person_id)
        except InvalidProof as wrong:
            if person_id:
                factor_proofs.record_failure(person_id, now=request_time())
            self.accepted = False
            self[field].errors = [translate_sentence(wrong.reason)]


def key_or_code(key: str | None, code: str | None, person_id: UUID) -> FactorProof:
    """Check a passkey if one answered, else the code. Raises InvalidProof."""
    return (
        factor_checks.check_passkey(key, person_id)
        if key
        else factor_checks.check_code(code, person_id)
    )


class SecondForm(ProofForm):
    """The second step of signing in."""

    code = code_field()
    credential = HiddenField()
    half: LoginSession | None = None
    factors: factors_queries.Factors

    @classmethod
    def about(cls, *_subjects: object) -> "SecondForm":
        """Find the half-finished session of this browser, and its person's factors."""
        form = cls()
        form.half = half_session(now=request_time())
        if form.half is not None:
            form.factors = factors_queries.factors(form.half.person_id)
        return form

    def read(self) -> None:
        """Count the try and check it."""
        super().read()
        if not self.accepted or self.half is None:
            return
        if not self.code.data and not self.credential.data:
            self.accepted = False
            self.code.errors = [EMPTY]
            return
        whose = self.half.person_id
        throttling.count_factor(whose)
        self.run_check(whose, lambda: key_or_code(self.credential.data, self.code.data, whose))


class PasskeyForm(ProofForm):
    """Sign in with a passkey alone."""

    credential = HiddenField()

    @classmethod
    def about(cls, *_subjects: object) -> "PasskeyForm":
        """Start empty."""
        return cls()

    def read(self) -> None:
        """Count the try by network and check it: nobody knows yet whose it is."""
        super().read()
        if self.accepted:
            throttling.count_passkey()
            answer = self.credential.data
            self.run_check(None, lambda: factor_checks.check_passkey(answer), field="credential")
            if self.proof is not None:
                throttling.forget_passkey()


class ConfirmForm(ProofForm):
    """Re-authenticate with the strongest factor that the person has."""

    code = code_field()
    credential = HiddenField()
    password = PasswordField(_("Your password"), render_kw=CURRENT)
    carried = HiddenField()
    factors: factors_queries.Factors

    @classmethod
    def about(cls, *_subjects: object, **kwargs: object) -> "ConfirmForm":
        """Ask for the second factor if there is one, else for the password."""
        form = cls(**kwargs)
        form.factors = factors_queries.factors(current_actor().id)
        if form.factors.any:
            del form.password
        else:
            del form.code
        return form

    def read(self) -> None:
        """Count the try and check it."""
        super().read()
        if not self.accepted:
            return
        typed = self.password if self.by_password else self.code
        if not typed.data and not self.credential.data:
            self.accepted = False
            typed.errors = [_("Write your password.") if self.by_password else EMPTY]
            return
        throttling.count_factor(current_actor().id)
        self.run_check(current_actor().id, self.check_answer, field=typed.name)

    @property
    def by_password(self) -> bool:
        """Whether a password is all that this person has."""
        return "password" in self

    def check_answer(self) -> FactorProof:
        """Check the password where that is all there is, else a passkey or a code."""
        me = current_actor().id
        if not self.by_password:
            return key_or_code(self.credential.data, self.code.data, me)
        shown = factor_checks.check_password(self.password.data, me)
        if shown is None:
            raise InvalidProof(WRONG_PASSWORD)
        return shown
