"""What is asked of the report and of the certificate."""

from collections.abc import Mapping, Sequence
from typing import Self
from uuid import UUID

from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, SelectMultipleField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, InputRequired, NumberRange, Optional
from wtforms.widgets import CheckboxInput, ListWidget

from portal.excellence.assessments.forms.preparation import LINE, TEXT, TaskForm
from portal.excellence.assessments.queries import assessments as queries, packs
from portal.excellence.assessments.service.certificates import CertificateWords
from portal.excellence.assessments.service.results import point_field, result_values
from portal.excellence.indicators.rules import misses_minimum
from portal.models import Assessment, AssessmentScore
from portal.platform.language import localized_text
from portal.web.forms.choices import as_id
from portal.web.forms.fields import DayField, NewKey, Prose, TrimmedField, WholeField
from portal.web.forms.form import Form, VersionedForm
from portal.web.forms.uploads import UploadField


class ResultForm(Form):
    """The points of the report, one number for each indicator of the set."""

    missed = SelectMultipleField(
        _("Which official minimums are missed?"),
        description=_(
            "What the frozen evidence misses is ticked beforehand. Untick it where the report says"
            " otherwise."
        ),
        coerce=as_id,
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
    )
    note = Prose(_("What else does the report say?"), [TEXT])
    #: Field names by indicator. No rows are kept: saving would read each of them again.
    point_fields: Mapping[UUID, str]

    @classmethod
    def about(cls, assessment: Assessment) -> Self:
        """Ask for each indicator, beginning with what was entered before."""
        scores, most = queries.scores(assessment), assessment.indicator_set.most_points
        fields = {point_field(score): points_of(score, most) for score in scores}
        before = result_values(assessment, scores)
        form: Self = type(cls.__name__, (cls,), fields)(data=before)
        form.point_fields = {score.indicator_id: point_field(score) for score in scores}
        if assessment.points is None and not form.is_submitted():
            form.tick_missed(scores, packs.frozen_values(assessment))
        form.missed.choices = [SelectChoice(score.indicator_id, title(score)) for score in scores]
        return form

    def tick_missed(
        self, scores: Sequence[AssessmentScore], values: Mapping[UUID, int | None]
    ) -> None:
        """Begin with the official minimums that the frozen evidence misses."""
        self.missed.data = [
            score.indicator_id
            for score in scores
            if misses_minimum(score.indicator, values.get(score.indicator_id))
        ]

    def points(self) -> Mapping[UUID, int]:
        """Return the points by indicator."""
        return {id: self[name].data for id, name in self.point_fields.items()}


class EditResultForm(VersionedForm, ResultForm):
    """The same, for two who may enter it at once."""


def points_of(score: AssessmentScore, most: int) -> WholeField:
    """Ask for the points of an indicator."""
    wrong = gettext("Write a number from 0 to %(most)s.", most=most)
    return WholeField(
        title(score), [InputRequired(wrong), NumberRange(min=0, max=most, message=wrong)]
    )


def title(score: AssessmentScore) -> str:
    """Return what an indicator is called in a form."""
    return f"{score.indicator.code} {localized_text(score.indicator, 'name')}"


class RecommendationForm(TaskForm):
    """Something that the report recommends, and who sees to it."""

    title = TrimmedField(
        _("What does the report recommend?"), [DataRequired(_("Write what it recommends.")), LINE]
    )


class CertificateFields(Form):
    """A certificate, and where it is shown."""

    certificate_name = TrimmedField(
        _("What is it called?"), [DataRequired(_("Write what it is called.")), LINE]
    )
    certificate_from = DayField(_("Valid from"), [InputRequired(_("Choose a day."))])
    certificate_to = DayField(_("Valid until"), [InputRequired(_("Choose a day."))])
    renewable_to = DayField(
        _("Can be renewed until"),
        [Optional()],
        description=_("Some can still be renewed for a while after they have ended."),
    )
    file = UploadField(
        _("The certificate"),
        description=_("A picture is shown, a PDF is linked. At most 20 megabytes."),
    )
    on_home = BooleanField(_("Show it on the public home"))
    on_about = BooleanField(_("Show it on the page about the cluster"))

    def words(self) -> CertificateWords:
        """Return what was entered."""
        return CertificateWords(
            certificate_name=self.certificate_name.data or "",
            certificate_from=self.certificate_from.data,
            certificate_to=self.certificate_to.data,
            renewable_to=self.renewable_to.data,
            on_home=bool(self.on_home.data),
            on_about=bool(self.on_about.data),
        )


class CertificateForm(VersionedForm, CertificateFields):
    """The certificate of an assessment that was passed."""


class EarlierLabelForm(CertificateFields):
    """The certificate of a label from before the portal."""

    key = NewKey()
