"""What is asked while the cluster gets ready: the visit, a score, a document, a task."""

from collections.abc import Sequence
from datetime import timedelta
from typing import Self

from flask_babel import gettext, lazy_gettext as _
from wtforms import Field, SelectField
from wtforms.validators import DataRequired, InputRequired, Optional, ValidationError

from portal.excellence.assessments import rules
from portal.excellence.assessments.service import copied_documents, preparation, whole_lists
from portal.excellence.assessments.service.copied_documents import CopiedDocument
from portal.excellence.assessments.service.preparation import TaskWords
from portal.excellence.indicators.forms.records import colleague_choices
from portal.excellence.indicators.service.readings import ValuesOfDay
from portal.models import Assessment, AssessmentScore, AssessmentTask
from portal.platform.auth.who import current_actor, request_time
from portal.web.forms.choices import as_id, keep_choice
from portal.web.forms.fields import DayField, MaxLength, NewKey, Prose, TrimmedField, WholeField
from portal.web.forms.form import BlankForm, EditedVersion, Form, VersionedForm
from portal.web.forms.uploads import UploadField

TEXT = MaxLength(5000)
LINE = MaxLength(200)


class BeginForm(Form):
    """A button. The documents of an abandoned assessment are copied before the transaction."""

    copies: Sequence[CopiedDocument] = ()

    def read(self) -> None:
        """Copy the documents of the last assessment, if it was given up."""
        super().read()
        if self.accepted:
            self.copies = copied_documents.copy_earlier_documents(now=request_time())
            self.keys_of_copies = [copy.upload.key for copy in self.copies]


class VisitForm(Form):
    """When the experts come."""

    edited_version = EditedVersion()
    first = DayField(_("First day of the visit"), [InputRequired(_("Choose a day."))])
    last = DayField(_("Last day of the visit"), [InputRequired(_("Choose a day."))])

    @classmethod
    def about(cls, assessment: Assessment) -> Self:
        """Begin with the days that are planned."""
        first, last = rules.visit_days(assessment)
        days = {"first": first, "last": last}
        return cls(data=days, edited_version=assessment.version)


class GiveUpForm(BlankForm):
    """Why the cluster is not assessed this time."""

    reason = Prose(
        _("Why?"),
        [DataRequired(_("Write the reason.")), TEXT],
        description=_("The office reads it, the experts do not."),
    )


class ScoreForm(VersionedForm, Form):
    """The cluster's own score and note for one indicator."""

    own_points = WholeField(_("How many points would you give yourselves?"), [Optional()])
    own_note = Prose(
        _("What should the experts know?"),
        [TEXT],
        description=_(
            "They read it beside the value and the documents. One of them often comes"
            " from abroad: English is best."
        ),
    )
    most = 0
    last_time: AssessmentScore | None = None

    @classmethod
    def about(cls, score: AssessmentScore) -> Self:
        """Begin with what was said before, on the scale of the set."""
        form: Self = super().about(score)
        form.most = score.assessment.indicator_set.most_points
        form.own_points.description = gettext(
            "From 0 to %(most)s. This is internal: the experts give their own score.",
            most=form.most,
        )
        if not form.is_submitted():
            form.offer(score)
        return form

    def offer(self, score: AssessmentScore) -> None:
        """Fill in what was said last time; it counts once somebody saves it."""
        self.last_time = preparation.previous_score(score)
        if self.last_time:
            answer = preparation.offered_answer(self.last_time, score)
            self.own_points.data, self.own_note.data = answer

    def validate_own_points(self, field: Field) -> None:
        """Require a number on the scale."""
        if field.data is not None and not 0 <= field.data <= self.most:
            raise ValidationError(gettext("Write a number from 0 to %(most)s.", most=self.most))


class DocumentForm(BlankForm):
    """A document that shows something."""

    key = NewKey()
    title = TrimmedField(_("What is it?"), [DataRequired(_("Write what it is.")), LINE],
                    description=_("Such as “Statutes, adopted in 2024”."))  # fmt: skip
    file = UploadField(
        _("File"),
        [DataRequired(_("Choose a file."))],
        description=_("PDF, Word, Excel, PowerPoint or a picture, at most 20 megabytes."),
    )


class TaskFields(Form):
    """What is to be done, by whom, and by when."""

    title = TrimmedField(
        _("What is to be done?"), [DataRequired(_("Write what is to be done.")), LINE]
    )
    owner_id = SelectField(_("By whom?"), [InputRequired(_("Choose somebody."))], coerce=as_id)
    due_on = DayField(_("By when?"), [InputRequired(_("Choose a day."))])

    def __init__(self, *args: object, **more: object) -> None:
        super().__init__(*args, **more)
        self.owner_id.choices = colleague_choices()

    def words(self) -> TaskWords:
        """Return what was asked of whom."""
        title, owner_id = self.title.data or "", self.owner_id.data
        return TaskWords(title=title, owner_id=owner_id, due_on=self.due_on.data)


class TaskForm(TaskFields):
    """A new task."""

    key = NewKey()

    @classmethod
    def about(cls, *_subject: object) -> Self:
        """Begin with whoever writes it, and two weeks."""
        due_on = rules.own_day(request_time()) + timedelta(days=14)
        return cls(data={"owner_id": current_actor().id, "due_on": due_on})


class ChangeTaskForm(VersionedForm, TaskFields):
    """A task that there is already."""

    @classmethod
    def about(cls, task: AssessmentTask) -> Self:
        """Fill in the task, also with an owner who has left."""
        form: Self = super().about(task)
        keep_choice(form.owner_id, task.owner_id, task.owner.name)
        return form


class DoneForm(VersionedForm, Form):
    """What came of a task."""

    note = Prose(_("What came of it?"), [TEXT])


class FreezeForm(Form):
    """A button. Documents are copied and values calculated before the transaction begins."""

    assessment: Assessment
    copies: Sequence[CopiedDocument] = ()
    values: ValuesOfDay | None = None

    @classmethod
    def about(cls, assessment: Assessment) -> Self:
        """Remember whose evidence it is."""
        form = cls()
        form.assessment = assessment
        return form

    def read(self) -> None:
        """Copy what is filed, and work out the values, if the evidence can be frozen at all."""
        super().read()
        unready = rules.not_freezable(self.assessment, now=request_time())
        if self.accepted and not unready and not rules.not_preparing(self.assessment):
            filed = copied_documents.copy_filed_documents(self.assessment)
            self.values, lists = whole_lists.work_out(self.assessment, now=request_time())
            self.copies = [*filed, *lists]
            self.keys_of_copies = [copy.upload.key for copy in self.copies]
