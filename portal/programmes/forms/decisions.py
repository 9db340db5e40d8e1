"""What staff fill in to decide on an application."""

from collections.abc import Mapping
from typing import ClassVar, Self
from uuid import UUID

from flask_babel import lazy_gettext as _
from wtforms import Field, HiddenField, RadioField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional, ValidationError

from portal.models import Application, Outcome
from portal.platform.language import localized_text, translate_sentence
from portal.programmes.queries import decisions as queries
from portal.programmes.queries.decisions import ApprovedDecisions, Checklist, ChecklistItem
from portal.programmes.rules import decisions as rules
from portal.programmes.service import decisions as service
from portal.programmes.service.decisions import Check, DecisionWords
from portal.web.forms.fields import InRange, MaxLength, Prose, TrimmedField, WholeField
from portal.web.forms.form import BlankForm, EditedVersion, Form, SeenFingerprint
from portal.web.forms.reasons import ReasonInBothLanguages
from portal.web.forms.words import WordField, choices

NOTE = MaxLength(300)
TEXT = MaxLength(4000)
ANOTHER_DECISION = _(
    "A decision was published or taken back since you opened this page. Look at the application"
    " before you save."
)


class ChecklistForm(Form):
    """Whether an application meets each term of its call; a point may be left for later."""

    edited_version = EditedVersion()
    checklist: ClassVar[Checklist]

    @classmethod
    def about(cls, application: Application) -> Self:
        """Ask about every term of the call, with what was said of it so far."""
        checklist = queries.checklist(application)
        fields: dict[str, object] = {"checklist": checklist}
        for item in checklist.items:
            fields |= fields_of(item)
        form: Self = type("ChecklistForm", (cls,), fields)()
        if form.edited_version.data is None:
            form.edited_version.data = checklist.version
        return form

    def checks(self) -> Mapping[UUID, Check]:
        """Return what was said, by criterion; a point that was left out is not there."""
        ids = [item.criterion.id for item in self.checklist.items]
        return {
            id: Check(
                met=self[f"met_{id.hex}"].data == "yes", note=self[f"note_{id.hex}"].data or ""
            )
            for id in ids
            if self[f"met_{id.hex}"].data
        }


def require_answer(form: Form, note: Field) -> None:
    """Refuse a note on a point that is left for later: it would not be saved."""
    if note.data and not form[note.name.replace("note_", "met_")].data:
        raise ValidationError(
            _("A note is saved only with an answer. Choose one, or empty this field.")
        )


def fields_of(item: ChecklistItem) -> dict[str, Field]:
    """Return the two fields that ask about one term."""
    name, check = item.criterion.id.hex, item.check
    both = [SelectChoice("yes", _("Meets it")), SelectChoice("no", _("Does not"))]
    met = RadioField(
        localized_text(item.criterion, "text"),
        choices=both,
        default=("yes" if check.met else "no") if check else None,
        validators=[Optional()],
    )
    note = TrimmedField(
        _("Note"), default=check.note if check else "", validators=[NOTE, require_answer]
    )
    return {f"met_{name}": met, f"note_{name}": note}


class DecisionForm(ReasonInBothLanguages):
    """What is decided about an application, and what the applicant reads of it."""

    reason_field = "feedback"
    edited_version = EditedVersion()
    outcome = RadioField(
        _("Decision"),
        coerce=WordField(Outcome),
        validators=[InputRequired(_("Choose what you decide."))],
    )
    waiting_rank = WholeField(
        _("Place on the waiting list"),
        description=_("Only for the waiting list. Left empty, it is the last place."),
        validators=[
            Optional(),
            InRange(1, 999),
        ],
    )
    feedback = Prose(
        _("What the applicant reads"),
        description=_("Plain and useful: what convinced you, and what to work on. They read it"
                      " when the decision is published."),
        validators=[TEXT],
    )  # fmt: skip
    rationale = Prose(
        _("Why, for the team"),
        description=_("Stays with the team."),
        validators=[TEXT],
    )
    #: How many earlier decisions there were: each new one begins at the same version.
    seen = SeenFingerprint()

    @classmethod
    def about(cls, application: Application) -> Self:
        """Begin with the decision that is prepared, if one is."""
        decision = application.pending_decision
        form = cls(data=service.decision_values(decision) if decision else None)
        goes_on = service.stage_after(application) is not None
        outcomes = [each for each in Outcome if goes_on or each is not Outcome.ADVANCE]
        form.outcome.choices = choices(outcomes)
        if form.edited_version.data is None:
            form.edited_version.data = decision.version if decision else 0
        form.seen.current = str(sum(each is not decision for each in application.decisions))
        return form

    def validate_seen(self, field: SeenFingerprint) -> None:
        """Ask once more where the form was opened for another decision."""
        if field.data and field.data != field.current:
            raise ValidationError(ANOTHER_DECISION)

    def read(self) -> None:
        """Ask for feedback where the applicant is owed some."""
        super().read()
        written = self.feedback.data or self.reason_again.data or ""
        owed = rules.without_feedback(self.outcome.data, written)
        if owed and isinstance(self.outcome.data, Outcome):
            self.feedback.errors = [*self.feedback.errors, translate_sentence(owed)]
            self.accepted = False

    def words(self) -> DecisionWords:
        """Return what was decided."""
        return DecisionWords(
            outcome=self.outcome.data,
            feedback=self.feedback.data or self.reason_again.data or "",
            by_language=self.reason_by_language(),
            rationale=self.rationale.data or "",
            waiting_rank=self.waiting_rank.data,
        )


class TakeInForm(BlankForm):
    """The number of the revision that was read."""

    seen = EditedVersion(validators=[Optional()])


class AssessAgainForm(ReasonInBothLanguages, BlankForm):
    """Why an application that ended is assessed once more."""

    reason = Prose(
        _("Why is it assessed once more?"),
        description=_("The applicant reads this."),
        validators=[InputRequired(_("Write a sentence that the applicant will understand.")), TEXT],
    )


class ApproveForm(Form):
    """That somebody agrees to what they have read."""

    edited_version = EditedVersion()


class PublishAllForm(Form):
    """That all approved decisions may take effect. `seen` is what was on the screen."""

    seen = HiddenField()

    @classmethod
    def about(cls, approved: ApprovedDecisions) -> Self:
        """Remember which decisions are on the screen."""
        return cls(data={"seen": approved.fingerprint})
