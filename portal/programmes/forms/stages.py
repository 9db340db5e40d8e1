"""What staff fill in about the stages of a call and what is scored in them."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, SelectField
from wtforms.validators import InputRequired, Optional

from portal.models import CallStage, CommentRule, StageKind
from portal.programmes.forms.programmes import LINE, NAME
from portal.programmes.service.rubric import CriterionWords
from portal.programmes.service.stages import StagePlan
from portal.web.forms.fields import (
    DayField,
    InRange,
    MaxLength,
    NewKey,
    OneLanguage,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import Form, VersionedForm
from portal.web.forms.times import ZonedField
from portal.web.forms.words import WordField, choices

WORDS = MaxLength(300)


class StageForm(Form):
    """What happens in a stage, until when, and who reads in it."""

    name_en = TrimmedField(
        _("Name in English"),
        description=_("Applicants read it: “Two people read your application.”"),
        validators=[NAME, LINE],
    )
    name_nb = TrimmedField(_("Name in Norwegian"), validators=[LINE])
    kind = SelectField(
        _("What happens"),
        description=_(
            "Reviewers can read and score in each. For an interview, applicants choose a time."
        ),
        coerce=WordField(StageKind),
        choices=lambda: choices(StageKind),
    )
    answer_on = DayField(
        _("Applicants hear by"),
        description=_("They read this day as long as they are in the stage."),
        validators=[Optional()],
    )
    reviews_wanted = WholeField(
        _("Reviews of each application"),
        validators=[
            InputRequired(_("Write how many people read each application.")),
            InRange(0, 20),
        ],
    )
    reviews_from_trade = WholeField(
        _("Of them by people who know the applicant’s trade"),
        validators=[
            InputRequired(_("Write a number; 0 is fine.")),
            InRange(0, 20),
        ],
    )
    reviews_due_at = ZonedField(_("Reviews are due"), validators=[Optional()])
    blind = BooleanField(
        _("Reviewers do not learn who applied"),
        description=_("They read only the answers that you open to them, question by question."),
    )
    shows_other_scores = BooleanField(
        _("Reviewers see the scores of others once theirs are in"),
    )

    def plan(self) -> StagePlan:
        """Return what was planned."""
        return StagePlan(**{name: self[name].data for name in StagePlan.__dataclass_fields__})


class NewStageForm(StageForm):
    """Add a stage."""

    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin with two reviews, and with scores that are shared."""
        return cls(reviews_wanted=2, reviews_from_trade=0, shows_other_scores=True)


class EditStageForm(VersionedForm, StageForm):
    """Edit a stage."""


class RubricForm(Form):
    """Something that reviewers score, and what a 1, a 3 and a 5 look like."""

    label_en = TrimmedField(
        _("What is scored, in English"),
        validators=[OneLanguage(_("Write it, in English or in Norwegian.")), LINE],
    )
    label_nb = TrimmedField(_("What is scored, in Norwegian"), validators=[LINE])
    lowest_en = TrimmedField(_("A 1 looks like this, in English"), validators=[WORDS])
    lowest_nb = TrimmedField(_("A 1 looks like this, in Norwegian"), validators=[WORDS])
    middle_en = TrimmedField(_("A 3, in English"), validators=[WORDS])
    middle_nb = TrimmedField(_("A 3, in Norwegian"), validators=[WORDS])
    highest_en = TrimmedField(_("A 5, in English"), validators=[WORDS])
    highest_nb = TrimmedField(_("A 5, in Norwegian"), validators=[WORDS])
    weight = WholeField(
        _("Weight"),
        description=_("2 counts twice as much as 1. 0 is scored and not counted."),
        validators=[
            InputRequired(_("Write a number; 1 is fine.")),
            InRange(0, 10),
        ],
    )
    comment = SelectField(
        _("Reviewers say why"),
        coerce=WordField(CommentRule),
        choices=lambda: choices(CommentRule),
    )
    required = BooleanField(_("Everybody has to score it"))
    shared = BooleanField(
        _("The applicant may read what reviewers write about it"),
        description=_("Without names, once a decision is published. Reviewers are told so where"
                      " they write. What they handed in before you tick this stays with the team."),
    )  # fmt: skip

    def words(self) -> CriterionWords:
        """Return what was written."""
        names = CriterionWords.__dataclass_fields__
        return CriterionWords(**{name: self[name].data for name in names})


class NewRubricForm(RubricForm):
    """Add a scoring criterion."""

    key = NewKey()

    @classmethod
    def about(cls, _stage: CallStage) -> Self:
        """Begin with what counts once and everybody scores."""
        return cls(weight=1, required=True)


class EditRubricForm(VersionedForm, RubricForm):
    """Edit a scoring criterion."""
