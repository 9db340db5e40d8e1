"""The field by which staff and those who lead a body name an organisation."""

from flask_babel import gettext, lazy_gettext as _, ngettext
from wtforms.validators import InputRequired, Optional, ValidationError

from portal.models import Organisation
from portal.platform.auth.who import current_actor
from portal.platform.language import translate_sentence
from portal.platform.organisations import find_organisation, similar_names, why_ambiguous
from portal.web.forms.fields import Label, TrimmedField
from portal.web.forms.form import Form

#: No name that is looked up needs more of it in a sentence.
SHOWN = 80


class OrganisationField(TrimmedField):
    """An organisation, by its number or its name as it is listed; `found` is which it is."""

    found: Organisation | None = None

    def __init__(self, label: Label, *, optional: bool = False, **more: object) -> None:
        more.setdefault(
            "description", _("Its organisation number, or its name exactly as it is listed.")
        )
        required = InputRequired(_("Write which organisation you mean."))
        super().__init__(label, [Optional() if optional else required], **more)

    def post_validate(self, form: Form, validation_stopped: bool) -> None:
        """Look the organisation up, so that a slip is told at the field."""
        if self.errors or not self.data:
            return
        self.found = find_organisation(self.data)
        if self.found is None:
            if several := why_ambiguous(self.data):
                raise ValidationError(translate_sentence(several))
            message = gettext("We know no organisation “%(typed)s”. Check the number or the name.",
                     typed=self.data[:SHOWN])  # fmt: skip
            if names := similar_names(self.data, actor=current_actor()):
                ask = ngettext(
                    "Did you mean %(names)s?",
                    "Did you mean one of these: %(names)s?",
                    len(names),
                    names=", ".join(names),
                )
                message = f"{message} {ask}"
            raise ValidationError(str(message))
