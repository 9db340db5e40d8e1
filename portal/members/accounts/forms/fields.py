"""Fields that several forms of the room share."""

import re
from typing import Any

from flask_babel import lazy_gettext as _
from wtforms import EmailField, PasswordField
from wtforms.validators import InputRequired, Regexp, StopValidation

from portal.core.addresses import email_address
from portal.members.accounts.rules import passwords
from portal.platform import cluster
from portal.platform.language import translate_sentence
from portal.web.forms.addresses import ADDRESS
from portal.web.forms.fields import Label, MaxLength, Prose, TrimmedField, Validator

LONGEST_NAME, LONGEST_TEXT = 120, 2000
#: We greet people by name, so strangers could have us send others an address to click on.
NO_WEB_ADDRESS = re.compile(r"(?!.*(://|www\.))", re.IGNORECASE)
CURRENT = {"autocomplete": "current-password"}
NEW = {"autocomplete": "new-password"}


def email_field(label: Label, **more: Any) -> EmailField:
    """Make a field for an e-mail address that must be given."""
    keys = {"autocomplete": "email", "maxlength": 254}
    return EmailField(
        label,
        [InputRequired(_("Write an e-mail address.")), *ADDRESS],
        filters=[email_address],
        render_kw=keys,
        **more,
    )


def name_field(label: Label, **more: Any) -> TrimmedField:
    """Make a field for a person's name."""
    return TrimmedField(
        label,
        [
            InputRequired(_("Write a name.")),
            MaxLength(LONGEST_NAME),
            Regexp(NO_WEB_ADDRESS, message=_("Write a name, without a web address.")),
        ],
        render_kw={"autocomplete": "name", "maxlength": LONGEST_NAME},
        **more,
    )


def text_field(
    label: Label,
    *validators: Validator,
    most: int = LONGEST_TEXT,
    kind: type[Prose] = Prose,
    **more: Any,
) -> Prose:
    """Make a field for some lines of text."""
    return kind(
        label,
        [*validators, MaxLength(most)],
        render_kw={"maxlength": most},
        **more,
    )


def line_field(
    label: Label, *validators: Validator, most: int = LONGEST_NAME, **more: Any
) -> TrimmedField:
    """Make a field for one line of text."""
    return TrimmedField(
        label,
        [*validators, MaxLength(most)],
        render_kw={"maxlength": most} | more.pop("render_kw", {}),
        **more,
    )


def new_password_field(label: Label) -> PasswordField:
    """Make a field for a new password; the form checks it by `require_strong_password`."""
    return PasswordField(
        label,
        [InputRequired(_("Choose a password."))],
        description=_("At least 12 characters. Three or four unrelated words make a good one."),
        render_kw=NEW,
    )


def require_strong_password(password: str, *context: str) -> None:
    """Turn a weak password down with the reason, at the field."""
    profile = cluster.profile()
    known = (*context, profile.name if profile else "")
    if reason := passwords.weakness(password, context=known):
        raise StopValidation(translate_sentence(reason))
