"""Forms that add second factors: passkeys, an authenticator app, recovery codes."""

from flask_babel import lazy_gettext as _
from wtforms import HiddenField
from wtforms.validators import InputRequired

from portal.members.accounts import one_time_codes, passkey_ceremonies
from portal.members.accounts.forms import factor_checks, throttling
from portal.members.accounts.forms.factor_checks import InvalidProof
from portal.members.accounts.forms.factor_proofs import TYPED
from portal.members.accounts.forms.fields import line_field
from portal.members.accounts.passkey_ceremonies import InvalidCredential, NewPasskey
from portal.members.accounts.queries import factors
from portal.members.accounts.service.factor_proofs import FactorProof
from portal.models import AuthenticatorApp
from portal.platform import passwords
from portal.platform.auth.who import current_actor, request_time
from portal.platform.language import translate_sentence
from portal.web.forms.fields import OneTimeCode, TrimmedField
from portal.web.forms.form import BlankForm, Form


def passkey_name() -> TrimmedField:
    """Make a field for what its owner calls a passkey."""
    return line_field(
        _("Name"),
        InputRequired(_("Write a name.")),
        most=60,
        description=_("What you know it by: “My phone”, “Key on the key ring”."),
    )


class NewPasskeyForm(BlankForm):
    """A passkey that the browser made a moment ago, and its name."""

    name = passkey_name()
    credential = HiddenField()
    registration: NewPasskey | None = None

    def read(self) -> None:
        """Check what the device made."""
        super().read()
        if not self.accepted:
            return
        try:
            answer = passkey_ceremonies.answer_of(self.credential.data)
            self.registration = passkey_ceremonies.verify_registration(answer, now=request_time())
        except InvalidCredential as unfit:
            self.accepted = False
            self.credential.errors = [translate_sentence(unfit.reason)]


class NameForm(Form):
    """Call a passkey something else."""

    name = passkey_name()


class AppForm(Form):
    """The first code of an app that is being set up."""

    code = OneTimeCode(
        _("The code that the app shows"),
        [InputRequired(_("Write the six figures that the app shows."))],
        render_kw=TYPED | {"inputmode": "numeric"},
    )
    app: AuthenticatorApp | None = None
    #: Of that app. Its row may be gone when the form is saved: another tab can begin anew.
    salt = ""
    step = 0

    @classmethod
    def about(cls, *_subjects: object) -> "AppForm":
        """Find the app that is being set up."""
        form = cls()
        form.app = factors.app_to_confirm(current_actor().id)
        form.salt = form.app.salt if form.app else ""
        return form

    @property
    def secret(self) -> str:
        """What the app is to be given."""
        return factor_checks.app_secret(self.salt) if self.app else ""

    def read(self) -> None:
        """Check the code."""
        super().read()
        if not self.accepted or self.app is None:
            return
        throttling.count_set_up(current_actor().id)
        try:
            tidied = one_time_codes.normalise_code(self.code.data)
            if not one_time_codes.OF_APP.fullmatch(tidied):
                raise InvalidProof(factor_checks.WRONG_CODE)
            self.step = factor_checks.time_step_of_code(tidied, self.salt)
        except InvalidProof as wrong:
            self.accepted = False
            self.code.errors = [translate_sentence(wrong.reason)]


class CodesForm(BlankForm):
    """Make a sheet of recovery codes. They are hashed here, before anything is written."""

    sheet: list[str]
    hashes: list[str]

    def read(self) -> None:
        """Make the codes."""
        super().read()
        if self.accepted:
            self.sheet = one_time_codes.new_recovery_codes()
            self.hashes = [
                passwords.hash_password(one_time_codes.normalise_code(code)) for code in self.sheet
            ]


class TryForm(BlankForm):
    """One code of the newest sheet, to show that it is kept."""

    code = OneTimeCode(
        _("One of the codes"),
        [InputRequired(_("Write one of the codes."))],
        description=_("It is used up by this: cross it out."),
        render_kw=TYPED | {"autocomplete": "off"},
    )
    proof: FactorProof | None = None

    def read(self) -> None:
        """Look for the code among those that nobody tried yet."""
        super().read()
        if not self.accepted:
            return
        throttling.count_set_up(current_actor().id)
        try:
            me = current_actor().id
            self.proof = factor_checks.check_recovery_code(
                one_time_codes.normalise_code(self.code.data), me, active=False
            )
        except InvalidProof as wrong:
            self.accepted = False
            self.code.errors = [translate_sentence(wrong.reason)]
