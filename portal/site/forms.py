"""The site's forms."""

from dataclasses import replace
from typing import Self

from flask import request
from flask_babel import lazy_gettext as _
from wtforms import BooleanField, EmailField, PasswordField, SelectField, SubmitField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, EqualTo, StopValidation

from portal.core.addresses import email_address
from portal.core.networks import network_of
from portal.members.accounts.rules.passwords import weakness
from portal.models import Cluster, Page
from portal.platform import passwords, throttle
from portal.platform.auth.who import current_actor, request_time
from portal.platform.language import NAMES, current, translate_sentence
from portal.site import queries, service
from portal.web.forms.addresses import ADDRESS
from portal.web.forms.fields import MarkedText, MaxLength, OneTimeCode, TrimmedField
from portal.web.forms.form import Form, VersionedForm, earlier_version
from portal.web.forms.times import zone_choices
from portal.web.forms.uploads import PictureField

LONGEST_TEXT = 50_000
WANTED = _("Write this in both languages: people read the page in theirs.")
DIFFER = _("The two passwords differ. Write the same one twice.")
WORDS = ("title_en", "title_nb", "body_en", "body_nb")


class CodeField:
    """The question that comes first, and first among what is wrong."""

    code = OneTimeCode(
        _("Code"),
        [DataRequired(_("Copy the code from the terminal."))],
        description=_("Four groups of letters, printed in the terminal when the portal started."),
    )


class ClusterFields:
    """What a cluster says of itself."""

    name = TrimmedField(
        _("Name of the cluster"),
        [DataRequired(_("Write what the cluster is called.")), MaxLength(80)],
    )
    place = TrimmedField(
        _("Place"), [MaxLength(80)], description=_("The town you are in. It stands in the foot.")
    )
    logo = PictureField(
        _("Logo"),
        description=_(
            "PNG, JPEG, WebP or HEIC, at most 20 megabytes and 50 megapixels. Wide ones fit best."
        ),
    )
    sender_address = EmailField(
        _("Sender address"),
        [DataRequired(_("Write an e-mail address.")), *ADDRESS],
        filters=[email_address],
        description=_("E-mail from the portal comes from here, and people answer to it."),
    )
    language = SelectField(
        _("First language"),
        [DataRequired()],
        choices=[SelectChoice(code, name) for code, name in NAMES.items()],
        description=_("Spoken to people of whom we do not know which they prefer."),
    )
    zone = SelectField(
        _("Time zone"),
        [DataRequired()],
        choices=zone_choices,
        default="Europe/Oslo",
        description=_(
            "Deadlines and other times are shown in it. If you change it later, what is planned"
            " keeps its moment, and can then fall on another day."
        ),
    )

    def details(self) -> service.ClusterDetails:
        """Return the answers as the service takes them."""
        return service.ClusterDetails(
            name=self.name.data or "",
            place=self.place.data or "",
            sender_address=self.sender_address.data,
            language=self.language.data,
            zone=self.zone.data,
        )


class SetUpForm(CodeField, ClusterFields, Form):
    """Everything that an empty portal must know. Codes may be tried only so often."""

    person_name = TrimmedField(
        _("Your name"), [DataRequired(_("Write your name.")), MaxLength(120)],
        render_kw={"autocomplete": "name"},
    )  # fmt: skip
    email = EmailField(
        _("Your e-mail address"),
        [DataRequired(_("Write your e-mail address.")), *ADDRESS],
        filters=[email_address],
        render_kw={"autocomplete": "username"},
    )
    password = PasswordField(
        _("Password"),
        [DataRequired(_("Choose a password."))],
        description=_("At least 12 characters. A sentence that only you would think of is good."),
        render_kw={"autocomplete": "new-password"},
    )
    again = PasswordField(
        _("Password again"),
        [DataRequired(DIFFER), EqualTo("password", DIFFER)],
        render_kw={"autocomplete": "new-password"},
    )
    password_hash = ""

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Take the code from the terminal's link, and the language in which the page is read."""
        form = cls()
        if not form.is_submitted():
            form.code.data = request.args.get("code", "")
            form.language.data = current()
        return form

    def validate_code(self, field: TrimmedField) -> None:
        """Refuse a wrong code before anything is hashed or kept."""
        throttle.hit("10 per 5 minutes", "set-up", network_of(request.remote_addr))
        throttle.hit("100 per 5 minutes", "set-up")
        if not service.is_good_code(field.data or "", now=request_time()):
            raise StopValidation(translate_sentence(service.WRONG_CODE))

    def validate_password(self, field: PasswordField) -> None:
        """Refuse a password that would soon be guessed."""
        known = (self.name.data or "", self.person_name.data or "", self.email.data or "")
        if reason := weakness(field.data, context=known):
            raise StopValidation(translate_sentence(reason))

    def read(self) -> None:
        """Hash the password while no other writer waits."""
        super().read()
        if self.accepted:
            self.password_hash = passwords.hash_password(self.password.data)

    def newcomer(self) -> service.Newcomer:
        """Return the first administrator as the service takes them."""
        return service.Newcomer(
            name=self.person_name.data or "",
            email=self.email.data,
            password_hash=self.password_hash,
        )


class ClusterForm(ClusterFields, VersionedForm, Form):
    """The cluster's details, later."""

    asks_registers = BooleanField(
        _("Look companies up in Norway’s open registers"),
        description=_(
            "Nobody types what they know. Names and numbers of companies are asked of them, never"
            " anything about people."
        ),
    )

    @classmethod
    def about(cls, cluster: Cluster) -> Self:
        """Show the picture's place empty: a new picture replaces the old one."""
        form = cls(data={name: getattr(cluster, name) for name in cluster_fields()})
        if form.edited_version.data is None:
            form.edited_version.data = cluster.version
        return form

    def details(self) -> service.ClusterDetails:
        """Return the answers as the service takes them."""
        return replace(super().details(), asks_registers=self.asks_registers.data)


def cluster_fields() -> tuple[str, ...]:
    """Name what a cluster says of itself, but for its logo."""
    return ("name", "place", "sender_address", "language", "zone", "asks_registers")


class PageForm(VersionedForm, Form):
    """A page's text in both languages; `preview` shows it without publishing."""

    title_en = TrimmedField(_("Heading in English"), [DataRequired(WANTED), MaxLength(120)])
    body_en = MarkedText(
        _("Text in English"),
        [DataRequired(WANTED), MaxLength(LONGEST_TEXT)],
        render_kw={"lang": "en"},
    )
    title_nb = TrimmedField(_("Heading in Norwegian"), [DataRequired(WANTED), MaxLength(120)])
    body_nb = MarkedText(
        _("Text in Norwegian"),
        [DataRequired(WANTED), MaxLength(LONGEST_TEXT)],
        render_kw={"lang": "nb"},
    )
    preview = SubmitField(_("Preview"))
    shown = False

    @classmethod
    def about(cls, page: Page) -> Self:
        """Fill in what is published now, or the earlier version that was chosen."""
        begun = page.revision
        if number := earlier_version():
            begun = queries.revision(page.key, number, actor=current_actor())
        form = cls(data={name: getattr(begun, name) for name in WORDS})
        if form.edited_version.data is None:
            form.edited_version.data = page.version
        return form

    def read(self) -> None:
        """Keep nothing when only a preview was asked for."""
        super().read()
        self.shown = self.accepted and bool(self.preview.data)
        self.accepted = self.accepted and not self.shown

    def words(self) -> dict[str, str]:
        """Return the text as it is kept."""
        return {name: self[name].data for name in WORDS}
