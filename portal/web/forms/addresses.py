"""What every field for an e-mail address asks of it."""

from flask_babel import gettext, lazy_gettext as _
from wtforms import Field
from wtforms.form import BaseForm
from wtforms.validators import Email, Length, StopValidation


def require_ascii_name(_form: BaseForm, field: Field) -> None:
    """Refuse other letters before the @, and say so: few mail servers take them."""
    name, _at, _domain = (field.data or "").rpartition("@")
    if not name.isascii():
        raise StopValidation(
            gettext("Write a whole e-mail address, without letters such as æ, ø or å before the @.")
        )


ADDRESS = (
    require_ascii_name,
    Email(_("Write a whole e-mail address, such as name@example.org."), allow_smtputf8=False),
    Length(max=254, message=_("This address is too long.")),
)
