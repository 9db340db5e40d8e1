"""What staff fill in to decide on several applications at once."""

from collections.abc import Mapping
from typing import Self
from uuid import UUID

from flask import request
from flask_babel import gettext, lazy_gettext as _
from sqlalchemy import Row
from wtforms import RadioField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, ValidationError

from portal.core.wording import Sentence, list_names
from portal.models import CallStage, Outcome
from portal.platform import language
from portal.platform.auth.who import current_actor
from portal.platform.language import translate_sentence
from portal.programmes.forms.decisions import TEXT
from portal.programmes.forms.ranking import read_places
from portal.programmes.queries import many_decisions as queries, results
from portal.programmes.queries.many_decisions import DraftedDecisions
from portal.programmes.queries.stages import stages
from portal.programmes.rules.decisions import unknown_gap, without_feedback
from portal.programmes.rules.scores import Cut
from portal.programmes.rules.stages import next_stage
from portal.programmes.service.decisions import DecisionWords
from portal.web.forms.checkboxes import TickField
from portal.web.forms.choices import as_id, distinct_names
from portal.web.forms.fields import Prose
from portal.web.forms.form import Form
from portal.web.forms.reasons import ReasonInBothLanguages
from portal.web.forms.words import WordField, choices

#: Of a list that is not cut, nobody is above a line.
NO_CUT = Cut(above=frozenset(), tied=frozenset())


class DecideTogetherForm(ReasonInBothLanguages):
    """What is decided about several applications of a stage, and what their applicants read.

    An address that says after how many `places` the ranked list is cut has those above the line
    ticked already, or those below it. Who is tied there is for people to choose.
    """

    reason_field = "feedback"
    applications = TickField(
        _("About which applications?"),
        coerce=as_id,
        validators=[InputRequired(_("Tick at least one application."))],
        validate_choice=False,  # the service reports applications that are gone
    )
    outcome = RadioField(
        _("Decision"),
        coerce=WordField(Outcome),
        validators=[InputRequired(_("Choose what you decide."))],
    )
    feedback = Prose(
        _("What each applicant reads"),
        description=_("[company] becomes their name, and [reviews] what reviewers wrote for them."),
        validators=[TEXT],
    )
    rationale = Prose(
        _("Why, for the team"), description=_("Stays with the team."), validators=[TEXT]
    )
    places: int | None = None
    below: bool = False
    tied: Sentence | None = None
    more: bool = False

    @classmethod
    def about(cls, stage: CallStage) -> Self:
        """Offer what nothing is prepared for, the best first."""
        actor = current_actor()
        places, below = read_places(request.args.get("places", "")), is_below(request.args)
        cut = results.cut_after(stage, places, actor=actor) if places else NO_CUT
        undecided = queries.undecided_applications(stage, actor=actor)
        offered = undecided[: queries.MOST]
        ticked = [row.id for row in offered if places and is_ticked(row, cut, below=below)]
        form = cls(data={"applications": ticked})
        form.places, form.below, form.more = places, below, len(undecided) > len(offered)
        names = distinct_names([(row.id, row.applicant_name, row.reference) for row in offered])
        form.applications.choices = [
            SelectChoice(row.id, label_of(row, cut, name=names[row.id])) for row in offered
        ]
        if tied := [names[row.id] for row in offered if row.id in cut.tied]:
            form.tied = list_names(tied)
        goes_on = next_stage(stages(stage.call), stage) is not None
        outcomes = [each for each in Outcome if goes_on or each is not Outcome.ADVANCE]
        form.outcome.choices = choices(outcomes)
        return form

    def read(self) -> None:
        """Ask for words where applicants are owed some."""
        super().read()
        written = self.feedback.data or self.reason_again.data or ""
        if self.accepted and (owed := without_feedback(self.outcome.data, written)):
            self.feedback.errors = [*self.feedback.errors, translate_sentence(owed)]
            self.accepted = False

    def require_known_gaps(self, field: Prose) -> None:
        """Refuse an unknown placeholder in square brackets."""
        if reason := unknown_gap(field.data or ""):
            raise ValidationError(translate_sentence(reason))

    validate_feedback = validate_reason_again = require_known_gaps

    def words(self) -> DecisionWords:
        """Return the decision, with its placeholders unfilled."""
        return DecisionWords(
            outcome=self.outcome.data,
            feedback=self.feedback.data or self.reason_again.data or "",
            by_language=self.reason_by_language(),
            rationale=self.rationale.data or "",
        )


def is_below(address: Mapping[str, str]) -> bool:
    """Tell whether an address asks for those below the line."""
    return address.get("tick") == "below"


def is_ticked(row: Row[UUID, str, float | None, str | None], cut: Cut, *, below: bool) -> bool:
    """Tell whether an application stands on the side of the line that was asked for."""
    if below:
        return row.score is not None and row.id not in cut.above | cut.tied
    return row.id in cut.above


def label_of(row: Row[UUID, str, float | None, str | None], cut: Cut, *, name: str) -> str:
    """Name an application with its score, and say that it is tied at the line."""
    if row.score is None:
        return name
    values = {"applicant": name, "score": language.number(round(row.score, 2))}
    if row.id in cut.tied:
        return str(gettext("%(applicant)s (%(score)s, tied at the line)", **values))
    return f"{name} ({values['score']})"


class ApproveTogetherForm(Form):
    """Which of the prepared decisions somebody agrees to, as they read them."""

    decisions = TickField(
        _("Which do you approve?"),
        validators=[InputRequired(_("Tick at least one decision."))],
        invalid_choice_message=_(
            "Meanwhile somebody reworded, commented on, approved or took back some of these, or"
            " the applicant withdrew. Read what is still here, and tick what you agree to."
        ),
    )

    @classmethod
    def about(cls, drafted: DraftedDecisions) -> Self:
        """Offer all that somebody else prepared, each in the wording on the screen."""
        form = cls()
        form.decisions.choices = [
            SelectChoice(f"{each.id}:{each.version}", each.application.applicant_name)
            for each in drafted.decisions
        ]
        return form

    def seen_versions(self) -> dict[UUID, int]:
        """Return which decisions were ticked, and in which version."""
        pairs = (text.split(":") for text in self.decisions.data or ())
        return {UUID(id): int(version) for id, version in pairs}
