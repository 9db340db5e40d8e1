"""What is asked of experts, and about them."""

from typing import Self

from flask_babel import gettext, lazy_gettext as _
from wtforms import Field
from wtforms.validators import (
    DataRequired,
    Optional,
    ValidationError,
)

from portal.excellence.assessments.forms.preparation import TEXT
from portal.excellence.assessments.queries import packs
from portal.excellence.assessments.queries.packs import FrozenQuestion
from portal.platform.auth.who import current_actor
from portal.web.forms.fields import MaxLength, NewKey, Prose, WholeField
from portal.web.forms.form import BlankForm, EditedVersion, Form, VersionedForm

QUESTION = MaxLength(2000)


class ExpertScoreForm(Form):
    """What an expert thinks of one thing."""

    edited_version = EditedVersion()
    points = WholeField(_("Points"), [Optional()])
    comment = Prose(_("Comment"), [TEXT])
    most = 0

    @classmethod
    def about(cls, question: FrozenQuestion) -> Self:
        """Begin with what the expert said before."""
        assessment = question.pack.assessment
        scores = packs.own_scores(
            question.indicator_id, actor=current_actor(), assessment=assessment
        )
        score = scores.get(question.indicator_id)
        form = cls(obj=score, edited_version=score.version if score else 0)
        form.most = assessment.indicator_set.most_points
        form.points.description = gettext("From 0 to %(most)s.", most=form.most)
        return form

    @property
    def is_worth_saving(self) -> bool:
        """Whether it says anything, and anything else than before: an older tab is empty."""
        before = self.points.object_data, self.comment.object_data or ""
        return (self.points.data, self.comment.data or "") not in (before, (None, ""))

    def validate_points(self, field: Field) -> None:
        """Require a number on the scale."""
        if field.data is not None and not 0 <= field.data <= self.most:
            raise ValidationError(gettext("Write a number from 0 to %(most)s.", most=self.most))


class AskForm(BlankForm):
    """What an expert wants to know."""

    key = NewKey()
    question = Prose(
        _("What do you want to know?"), [DataRequired(_("Write your question.")), QUESTION]
    )


class AnswerForm(VersionedForm, Form):
    """What the office answers, beginning with what was answered before."""

    answer = Prose(_("Your answer"), [DataRequired(_("Write an answer.")), TEXT])
