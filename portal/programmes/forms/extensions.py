"""What staff fill in to give one organisation more time."""

from typing import Any, Self

from flask_babel import lazy_gettext as _
from wtforms.validators import DataRequired, InputRequired

from portal.models import Application, Call
from portal.programmes.forms.applications import ForOrganisationForm
from portal.web.forms.fields import MaxLength, Prose
from portal.web.forms.reasons import ReasonInBothLanguages
from portal.web.forms.times import ZonedField, ZonedForm


class ExtensionForm(ReasonInBothLanguages, ZonedForm):
    """Until when an organisation can apply, and why."""

    until = ZonedField(
        _("New deadline"),
        description=_("What arrives at this time or later is not taken."),
        validators=[InputRequired(_("Choose until when they can send."))],
    )
    reason = Prose(
        _("Why do they get more time?"),
        description=_("The applicant reads this, and it stays on the record."),
        validators=[
            DataRequired(_("Write a sentence that the applicant will understand.")),
            MaxLength(1000),
        ],
    )

    @classmethod
    def about(cls, subject: Application | Call) -> Self:
        """Take times from the clock of the call."""
        return cls(obj=subject.call if isinstance(subject, Application) else subject)

    def arguments(self) -> dict[str, Any]:
        """Return until when there is more time, and why."""
        return {
            "until": self.until.data,
            "reason": self.reason.data or "",
            "by_language": self.reason_by_language(),
        }


class CallExtensionForm(ExtensionForm, ForOrganisationForm):
    """The same, for an organisation that is named."""
