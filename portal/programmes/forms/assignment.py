"""Forms to assign reviews, and to enter an agreed score."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import Field, HiddenField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional, ValidationError

from portal.models import Application
from portal.programmes.queries import reviews as queries
from portal.programmes.queries.stages import agreed_result
from portal.programmes.service.results import fingerprint
from portal.web.forms.choices import as_optional_id, distinct_names
from portal.web.forms.fields import InRange, MaxLength, Prose, WholeField
from portal.web.forms.form import BlankForm, Form, SeenFingerprint


class ShareOutForm(BlankForm):
    """That the plan may take effect. `seen` is the plan that was on the screen."""

    seen = HiddenField()


class GiveForm(BlankForm):
    """To whom an application is given."""

    reviewer_id = SelectField(
        _("Give it to"), coerce=as_optional_id,
        validators=[InputRequired(_("Choose somebody who reads in this stage."))],
    )  # fmt: skip

    @classmethod
    def about(cls, *subjects: Application, **_kwargs: object) -> Self:
        """Offer those who read in the stage that the application has reached."""
        form, application = cls(), subjects[0]
        free = queries.free_reviewers(application)
        names = distinct_names([(row.id, row.person.name, row.person.email) for row in free])
        reviewers = [SelectChoice(id, name) for id, name in names.items()]
        form.reviewer_id.choices = [SelectChoice("", _("Choose a reviewer")), *reviewers]
        return form


class AgreedForm(Form):
    """The score on which a panel agreed, and why."""

    seen = SeenFingerprint()
    agreed = WholeField(
        _("Agreed score"),
        description=_("From 0 to 100. Left empty, the mean of the reviews counts."),
        validators=[
            Optional(),
            InRange(0, 100),
        ],
    )
    reason = Prose(
        _("Why you agreed on it"),
        description=_("Needed with a score."),
        validators=[MaxLength(4000)],
    )

    application: Application

    @classmethod
    def about(cls, application: Application) -> Self:
        """Begin with what is agreed already."""
        result = agreed_result(application)
        form = cls(agreed=result.agreed, reason=result.agreed_reason) if result else cls()
        form.application = application
        return form

    def validate_reason(self, field: Field) -> None:
        """Refuse a new reason without a score: it would not be saved."""
        if self.seen.data and self.seen.data != fingerprint(self.application):
            return  # the page showed another reason; the service answers an outdated page
        is_new = field.data and field.data != field.object_data
        if is_new and self.agreed.data is None and not self.agreed.errors:
            raise ValidationError(
                _("A reason is saved only with a score. Write the score, or empty this field.")
            )
