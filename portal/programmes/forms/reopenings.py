"""What staff fill in to have an applicant correct some sections."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import SelectMultipleField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, InputRequired
from wtforms.widgets import CheckboxInput, ListWidget

from portal.core.wording import Quotation
from portal.models import Application, Reopening
from portal.platform.auth.who import request_time
from portal.platform.language import in_order, localized_text
from portal.programmes.forms.mentor_sessions import require_within_year
from portal.programmes.queries.answers import sections_of
from portal.web.forms.fields import FormKey, MaxLength, Prose
from portal.web.forms.reasons import ReasonInBothLanguages
from portal.web.forms.times import ZonedField, ZonedForm


class ReopenForm(ReasonInBothLanguages, ZonedForm):
    """Which sections can be corrected, until when, and what is missing."""

    reason_field = "request"
    sections = SelectMultipleField(
        _("Which pages can be corrected?"),
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
        validators=[DataRequired(_("Choose at least one page."))],
    )
    request = Prose(
        _("What is missing?"),
        description=_("The applicant reads this, in an e-mail and on the application."),
        validators=[
            DataRequired(_("Write a sentence that the applicant will understand.")),
            MaxLength(1000),
        ],
    )
    until = ZonedField(
        _("Until when?"),
        description=_("After that it is closed again by itself."),
        validators=[InputRequired(_("Choose until when they can send."))],
    )
    key = FormKey()

    @classmethod
    def about(cls, application: Application, **_kwargs: object) -> Self:
        """Offer the pages that the application was sent with, and show a request that runs."""
        form = cls(obj=application.call)
        pages = sections_of(application)
        form.sections.choices = [
            SelectChoice(str(page.id), localized_text(page, "title")) for page in pages
        ]
        reopening = application.reopening
        if reopening and request_time() < reopening.until and not form.is_submitted():
            form.fill_in(reopening)
        return form

    def validate_until(self, field: ZonedField) -> None:
        """Refuse a mistyped year: the letter would promise the applicant that time."""
        require_within_year(field.data.date() if field.data else None)

    def fill_in(self, reopening: Reopening) -> None:
        """Begin with what was asked: saving replaces all of it."""
        self.sections.data, self.until.data = reopening.sections, reopening.until
        asked = reopening.quote_reason(reopening.request)
        texts = in_order(asked) if isinstance(asked, Quotation) else (asked, "")
        self.request.data, self.reason_again.data = texts
