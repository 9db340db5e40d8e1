"""The form about what others see."""

from flask_babel import lazy_gettext as _
from wtforms import SelectField
from wtforms.validators import InputRequired

from portal.members.organisations.queries import people_visibility
from portal.models import Field, Reach
from portal.models.members.visibility import DEFAULTS
from portal.platform.auth.who import current_actor
from portal.web.forms.form import Form
from portal.web.forms.words import WordField, choices


def reach_field(field: Field, **more: object) -> SelectField:
    """Make the question for one detail."""
    return SelectField(
        _(field.label),
        [InputRequired(_("Choose one."))],
        choices=choices(Reach),
        coerce=WordField(Reach),
        **more,
    )


class ShownForm(Form):
    """Who sees which detail."""

    show_name = reach_field(
        Field.NAME, description=_("Colleagues in your organisations always see them.")
    )
    show_email = reach_field(
        Field.EMAIL,
        description=_("Whoever represents or administers your organisation sees it too."),
    )
    show_phone = reach_field(Field.PHONE)

    @classmethod
    def about(cls, *_subjects: object) -> "ShownForm":
        """Fill in what is kept, or what is taken where nothing was chosen."""
        row = people_visibility.choice(actor=current_actor())
        values = {
            f"show_{field.value}": getattr(row, field.value) if row else DEFAULTS[field]
            for field in Field
        }
        return cls(data=values)

    def chosen_reaches(self) -> dict[Field, Reach]:
        """Return what the service keeps."""
        return {field: self[f"show_{field.value}"].data for field in Field}
