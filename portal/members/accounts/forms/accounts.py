"""Forms for accounts. Passwords are hashed here, before anything is written."""

from flask import session
from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, HiddenField, PasswordField, SelectField, TelField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, StopValidation

from portal.core.phones import split_phone
from portal.extensions import db
from portal.members.accounts.forms import throttling
from portal.members.accounts.forms.fields import (
    CURRENT,
    email_field,
    name_field,
    new_password_field,
    require_strong_password,
)
from portal.members.accounts.forms.sign_up_browser import signed_up_in_this_browser
from portal.members.accounts.forms.texts import TextsField, texts_unchanged
from portal.members.accounts.service import accounts, sessions
from portal.members.accounts.service.accounts import WRONG_PASSWORD
from portal.models import Person
from portal.platform import language, passwords
from portal.platform.auth.who import current_actor, request_time
from portal.platform.language import NAMES, translate_sentence
from portal.web.forms.fields import FormKey, MaxLength
from portal.web.forms.form import BlankForm, Form, VersionedForm
from portal.web.forms.times import zone_choices

#: Session key: name and address that an issuer or an invitation gave for a new visitor.
INTRODUCED = "introduced"


class SignUpForm(Form):
    """Open an account."""

    name = name_field(_("Your name"))
    email = email_field(_("Your e-mail address"), description=_("We send an e-mail there."))
    password = new_password_field(_("A password"))
    accepts = BooleanField(
        _("I have read the privacy notice and accept the terms"),
        [texts_unchanged, InputRequired(_("To have an account you must accept the terms."))],
    )
    texts = TextsField()
    key = FormKey()
    password_hash = ""

    @classmethod
    def about(cls, *_subjects: object) -> "SignUpForm":
        """Fill in what an issuer or an invitation said of the visitor: it proves nothing."""
        return cls(data=session.get(INTRODUCED))

    def validate_password(self, field: PasswordField) -> None:
        """Refuse a weak password."""
        require_strong_password(field.data, self.name.data or "", self.email.data or "")

    def read(self) -> None:
        """Count the try and hash the password, the same for a known and an unknown address."""
        super().read()
        if self.accepted:
            throttling.count_letter("sign-up", self.email.data)
            self.password_hash = passwords.hash_password(self.password.data)

    def account(self, *, after: str) -> accounts.Account:
        """Return the account to create, with the page to go on to."""
        return accounts.Account(
            name=self.name.data or "",
            email=self.email.data,
            password_hash=self.password_hash,
            language=language.current(),
            after=after,
            texts=self.texts.revision_ids,
        )


class VerifyForm(Form):
    """Prove an address; away from the browser that opened the account, with its password too."""

    password = PasswordField(
        _("The password of the account"),
        [InputRequired(_("Write your password."))],
        description=_("If it was not you who opened this account, leave this page: then nothing"
                      " happens."),
        render_kw=CURRENT,
    )  # fmt: skip
    person: Person

    @classmethod
    def about(cls, person: Person) -> "VerifyForm":
        """Ask for the password where it is needed."""
        form = cls()
        form.person = person
        if signed_up_in_this_browser(form.person):
            del form.password
        return form

    def validate_password(self, field: PasswordField) -> None:
        """Check the password, counting the tries as those to sign in."""
        one = self.person
        throttling.count_sign_in(one.id, one.email, browsers_from=one.browsers_from)
        if not passwords.verify_password(self.person.password_hash, field.data):
            sessions.record_failed_sign_in(one.id, now=request_time())
            raise StopValidation(translate_sentence(WRONG_PASSWORD))
        throttling.forget_sign_in(one.id, one.email, browsers_from=one.browsers_from)

    def read(self) -> None:
        """Take the e-mail off the rate limit of this network."""
        super().read()
        if self.accepted:
            throttling.forget_letter("sign-up")


class VerifyAgainForm(Form):
    """Ask for the letter once more: to the first address, or to another that is named."""

    address = HiddenField()
    key = FormKey()

    def read(self) -> None:
        """Count the letter."""
        super().read()
        if self.accepted:
            throttling.count_letter_to_account("verify", current_actor().email)


class ForgottenForm(Form):
    """Ask for a letter that lets you choose a new password."""

    email = email_field(_("Your e-mail address"))
    key = FormKey()

    def read(self) -> None:
        """Count the letter, whether the address is known or not."""
        super().read()
        if self.accepted:
            throttling.count_letter_to_account("forgotten", self.email.data)


class AnotherLinkForm(Form):
    """Ask for such a letter again, on the page of a link that no longer works."""

    key = FormKey()
    address = ""

    @classmethod
    def about(cls, address: str) -> "AnotherLinkForm":
        """Remember where the first letter went, if there was one."""
        form = cls()
        form.address = address
        return form

    def read(self) -> None:
        """Count the letter, where one is sent."""
        super().read()
        if self.accepted and self.address:
            throttling.count_letter_to_account("forgotten", self.address)


class ResetForm(Form):
    """Choose a new password with the link of a letter."""

    password = new_password_field(_("Your new password"))
    accepts = TextsField(validators=[texts_unchanged])
    password_hash = ""
    person: Person

    @classmethod
    def about(cls, person: Person) -> "ResetForm":
        """Note whose password it is; new people accept the texts, too."""
        form = cls()
        if person.password_hash is not None or person.last_signed_in_at is not None:
            del form.accepts
        form.person = person
        return form

    def validate_password(self, field: PasswordField) -> None:
        """Refuse a weak password."""
        require_strong_password(field.data, self.person.name, self.person.email)

    def read(self) -> None:
        """Hash the password, and forget the wrong ones that were tried."""
        super().read()
        if self.accepted:
            throttling.forget_letter("forgotten")
            throttling.unlock_account(self.person.id)
            self.password_hash = passwords.hash_password(self.password.data)


def own_zone_choices() -> list[SelectChoice]:
    """Return the zones that somebody may live in; first that of the cluster."""
    home = gettext("%(town)s, as the cluster", town=language.town(language.zone()))
    return [SelectChoice("", home), *(each for each in zone_choices() if each.value != "UTC")]


class ProfileForm(VersionedForm, Form):
    """Name, phone, language and time zone of a person."""

    name = name_field(_("Your name"))
    phone = TelField(
        _("Phone"),
        [MaxLength(30)],
        filters=[lambda text: " ".join((text or "").split())],
        description=_("Our staff see it. Who else does is your choice."),
        render_kw={"autocomplete": "tel", "maxlength": 30},
    )
    language = SelectField(
        _("Language"), choices=[SelectChoice(key, name) for key, name in NAMES.items()]
    )

    zone = SelectField(
        _("Time zone"),
        choices=own_zone_choices,
        description=_("Where an event is in another zone, your own time stands beside."),
    )

    def validate_phone(self, field: TelField) -> None:
        """Read a number as lists of members are read, but drop nothing that was typed."""
        number, rest = split_phone(field.data)
        if field.data and (rest or not number):
            raise StopValidation(_("Write one whole number, with digits, spaces and a plus sign."))
        field.data = number

    def profile(self) -> accounts.AccountDetails:
        """Return the answers as the service takes them."""
        return accounts.AccountDetails(
            name=self.name.data or "",
            phone=self.phone.data,
            language=self.language.data,
            zone=self.zone.data,
        )


class PasswordForm(BlankForm):
    """Change the password; the other browsers are signed out."""

    current = PasswordField(
        _("Your present password"), [InputRequired(_("Write your password."))], render_kw=CURRENT
    )
    password = new_password_field(_("Your new password"))
    old_hash: str | None = None
    new_hash = ""

    def validate_password(self, field: PasswordField) -> None:
        """Refuse a weak password."""
        actor = current_actor()
        require_strong_password(field.data, actor.name, actor.email)

    def validate_current(self, field: PasswordField) -> None:
        """Check the present password, counting the tries."""
        actor = current_actor()
        throttling.count_sign_in(actor.id, actor.email)
        person = db.session.get_one(Person, actor.id)
        self.old_hash = person.password_hash
        if not passwords.verify_password(person.password_hash, field.data):
            sessions.record_failed_sign_in(actor.id, now=request_time())
            raise StopValidation(translate_sentence(WRONG_PASSWORD))
        throttling.forget_sign_in(actor.id, actor.email)

    def read(self) -> None:
        """Hash the new password."""
        super().read()
        if self.accepted:
            self.new_hash = passwords.hash_password(self.password.data)
