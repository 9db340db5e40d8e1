"""What is asked before a cohort ends, and before it comes back."""

from collections.abc import Collection
from typing import ClassVar, Self
from uuid import UUID

from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, HiddenField, RadioField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, InputRequired

from portal.aid.forms import ASK_FIRST
from portal.models import Cohort, ParticipationState, ResultRow
from portal.programmes.queries.cohort_endings import CohortEnding, settled_with
from portal.programmes.queries.support import still_taken_back
from portal.programmes.service.cohort_endings import ClosingPlan
from portal.web.forms.fields import MaxLength, Prose
from portal.web.forms.form import BlankForm
from portal.web.forms.reasons import ReasonInBothLanguages

SHORT = MaxLength(1000)
UNDERSTOOD = _("Write a sentence that all of them will understand.")
GRADUATES = SelectChoice("graduates", _("Graduates"))
FINISHES = SelectChoice("finishes", _("Has finished without graduating"))
LEAVES = SelectChoice("leaves", _("Has left"))
ENDS = SelectChoice("ends", _("Ends with the cohort"))
STILL_ASKED = SelectChoice("asked", _("We go on asking for them"))
CALLED = SelectChoice("called", _("Somebody calls: whoever runs the cohort gets an e-mail"))
EXCUSED = SelectChoice("excused", _("We do without them"))


class EndCohortForm(ReasonInBothLanguages):
    """What becomes of each company, and the reason that companies and applicants read."""

    seen = HiddenField()
    reason = Prose(
        _("Why does the cohort end?"),
        description=_(
            "Applicants read this, and companies that do not graduate or whose milestones are"
            " dropped."
        ),
        validators=[SHORT],
    )
    excuse = Prose(
        _("Why do you do without figures?"),
        description=_("Appears in the timeline of each company excused from reporting."),
        validators=[SHORT],
    )
    ending: ClassVar[CohortEnding]

    @classmethod
    def about(cls, ending: CohortEnding) -> Self:
        """Ask about each company that takes part."""
        fields: dict[str, object] = {"ending": ending}
        for company in ending.parts.companies:
            fields[f"company_{company.id.hex}"] = outcome_field(company, move=ending.move)
            if company.owes_figures:
                fields[f"figures_{company.id.hex}"] = figures_field(company)
        form: Self = type("EndCohortForm", (cls,), fields)()
        if form.seen.data is None:
            form.seen.data = ending.parts.fingerprint
        return form

    def read(self) -> None:
        """Ask for the reason where somebody reads it."""
        super().read()
        parts = self.ending.parts
        graduates = self.those_who(GRADUATES)
        concerned = parts.has_applicants or any(
            company.unsettled or company.id not in graduates for company in parts.companies
        )
        if concerned and not self.reason.data:
            self.reason.errors = [*self.reason.errors, str(UNDERSTOOD)]
            self.accepted = False
        if self.owing(EXCUSED) and not self.excuse.data:
            self.excuse.errors = [*self.excuse.errors, str(_("Say why."))]
            self.accepted = False

    def those_who(self, outcome: SelectChoice) -> Collection[UUID]:
        """Return for which companies this was chosen."""
        ids = [company.id for company in self.ending.parts.companies]
        return [id for id in ids if self[f"company_{id.hex}"].data == outcome.value]

    def owing(self, answer: SelectChoice) -> Collection[UUID]:
        """Return the companies that owe figures of which this was chosen."""
        ids = [company.id for company in self.ending.parts.companies if company.owes_figures]
        return [id for id in ids if self[f"figures_{id.hex}"].data == answer.value]

    def closing_plan(self) -> ClosingPlan:
        """Return what was decided."""
        return ClosingPlan(
            reason=self.reason.data or "",
            graduates=self.those_who(GRADUATES),
            finishers=self.those_who(FINISHES),
            leavers=self.those_who(LEAVES),
            called=self.owing(CALLED),
            excused=self.owing(EXCUSED),
            excuse=self.excuse.data or "",
            seen=self.seen.data or None,
            by_language=self.reason_by_language(),
        )


def outcome_field(company: ResultRow, *, move: str) -> RadioField:
    """Ask what becomes of a company.

    One whose milestone nobody has read cannot graduate, and one that never began has left. That it
    graduates is proposed only where it achieved all its milestones.
    """
    may_graduate = company.state is ParticipationState.ACTIVE and not company.unread
    choices = [GRADUATES] if may_graduate else []
    if company.state is not ParticipationState.ONBOARDING:
        choices.append(FINISHES)
    choices.append(LEAVES if move == "complete" else ENDS)
    usual = GRADUATES if may_graduate and company.achieved_all else None
    chosen = choices[0] if len(choices) == 1 else usual
    return RadioField(
        company.display_name,
        choices=choices,
        default=chosen and chosen.value,
        validators=[InputRequired(_("Choose what becomes of this company."))],
    )


def figures_field(company: ResultRow) -> RadioField:
    """Ask what becomes of the figures that a company owes."""
    return RadioField(
        gettext("Figures that %(company)s owes", company=company.display_name),
        choices=[STILL_ASKED, CALLED, EXCUSED],
        default=STILL_ASKED.value,
    )


class ReopenCohortForm(ReasonInBothLanguages, BlankForm):
    """Why a cohort that ended goes on."""

    reason = Prose(
        _("Why does it go on?"),
        description=_("Companies and applicants whose part had ended read this."),
        validators=[DataRequired(UNDERSTOOD), SHORT],
    )
    declared = BooleanField(
        _("The companies have told us what aid they had from others, and it is entered here"),
        description=_("Aid that was taken back as not used is granted again today."),
        validators=[InputRequired(ASK_FIRST)],
    )

    @classmethod
    def about(cls, *subjects: Cohort, **_kwargs: object) -> Self:
        """Ask for the companies' declarations only where aid is granted again."""
        form = cls()
        if not any(map(still_taken_back, settled_with(subjects[0]))):
            del form.declared
        return form
