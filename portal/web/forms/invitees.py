"""Whom to ask for something by mail, whether or not they have an account."""

from flask_babel import lazy_gettext as _
from wtforms import SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired

from portal.core.addresses import email_address, name_beside
from portal.platform import language
from portal.platform.invitees import InvitedPerson
from portal.web.forms.addresses import ADDRESS
from portal.web.forms.fields import MaxLength, TrimmedField
from portal.web.forms.form import BlankForm, Form


class InvitationFields(Form):
    """Ask somebody by their address; who is new here has a name, too."""

    email = TrimmedField(
        _("E-mail"),
        filters=[email_address],
        validators=[InputRequired(_("Write their e-mail address.")), *ADDRESS],
    )
    name = TrimmedField(
        _("Name, if they are new here"),
        validators=[MaxLength(120)],
    )
    language = SelectField(
        _("Language, if they are new here"),
        choices=[SelectChoice(key, name) for key, name in language.NAMES.items()],
        default=language.current,
    )

    def validate_email(self, field: TrimmedField) -> None:
        """Take the name that was copied along with the address: another may stand there still."""
        self.name.data = name_beside(field.raw_data[0]) or self.name.data

    def invitee(self) -> InvitedPerson:
        """Return whom to ask."""
        return InvitedPerson(
            email=self.email.data or "",
            name=self.name.data or "",
            language=self.language.data or "en",
        )


class InvitationForm(InvitationFields, BlankForm):
    """The same with nothing filled in."""
