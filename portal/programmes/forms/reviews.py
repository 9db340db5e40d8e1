"""What reviewers fill in, and staff about reviewers."""

from typing import ClassVar, Self

from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, Field, RadioField, SelectMultipleField
from wtforms.fields import SelectChoice
from wtforms.validators import (
    InputRequired,
    Optional,
    ValidationError,
)
from wtforms.widgets import CheckboxInput, ListWidget

from portal.models import (
    HIGHEST_SCORE,
    CommentRule,
    ConflictKind,
    Review,
    Reviewer,
    ReviewState,
    RubricCriterion,
)
from portal.platform.language import localized_text, translate_sentence
from portal.platform.versions import short_hash
from portal.programmes.queries.reviews import ties_named, trades
from portal.programmes.rules.reviews import revision_to_read
from portal.programmes.service.conflicts import ConflictDetails
from portal.programmes.service.reviewers import ReviewerCapacity
from portal.programmes.service.reviews import ReviewAnswers, ScoreInput, find_missing, saved_answers
from portal.web.forms.choices import as_id
from portal.web.forms.fields import InRange, MaxLength, Prose, TrimmedField, WholeField
from portal.web.forms.form import BlankForm, Form, SeenFingerprint, VersionedForm
from portal.web.forms.words import choices

TEXT = MaxLength(4000)
LINE = MaxLength(300)
#: More names than anybody has ties to.
MOST_TIES = 50
LONGEST_NAME = 200
#: When reviewers have to say why.
NEEDED = {
    CommentRule.EXTREMES: _("Write it when you give a 1 or a 5."),
    CommentRule.ALWAYS: _("Write it whatever number you give."),
}
SHARED = _("The applicant reads it, without your name, once a decision is published.")
OTHER_TERMS = _(
    "The answers, or which of your reasons the applicant reads, have changed since you opened this"
    " page. Read it again, then save."
)


class AcceptForm(Form):
    """How much somebody reads, and that they keep it to themselves."""

    capacity = WholeField(
        _("How many applications can you read?"),
        validators=[
            InputRequired(_("Write how many you can read.")),
            InRange(1, 500),
        ],
    )
    trades = SelectMultipleField(
        _("Trades that you know"),
        coerce=as_id,
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
    )
    ties = Prose(
        _("Companies to which you have ties"),
        description=_("One on each line: where you work or worked, what you own a part of, whom you"
                      " advise. You are given none of their applications. The programme team reads"
                      " the names that we do not know."),
        validators=[TEXT],
    )  # fmt: skip
    confidential = BooleanField(
        _("I keep what I read to myself, and delete what I saved of it."),
        validators=[InputRequired(_("Without this we cannot show you any application."))],
    )

    @classmethod
    def about(cls, reviewer: Reviewer) -> Self:
        """Begin with what was said before."""
        before = {
            "capacity": reviewer.capacity or None,
            "trades": [tag.id for tag in reviewer.trades],
            "ties": "\n".join(ties_named(reviewer)),
            "confidential": reviewer.confidential_since is not None,
        }
        form = cls(data=before)
        form.trades.choices = [
            SelectChoice(tag.id, localized_text(tag, "label")) for tag in trades()
        ]
        return form

    def companies_named(self) -> tuple[str, ...]:
        """Return to whom there are ties, line by line."""
        return tuple(line.strip() for line in (self.ties.data or "").splitlines() if line.strip())

    def validate_ties(self, _field: Prose) -> None:
        """Refuse too many names, or names that are too long."""
        names = self.companies_named()
        if len(names) > MOST_TIES:
            message = gettext("Name at most %(most)s companies. These are %(number)s.",
                           most=MOST_TIES, number=len(names))  # fmt: skip
            raise ValidationError(message)
        if any(len(name) > LONGEST_NAME for name in names):
            raise ValidationError(gettext("Write each company on a line of its own."))

    def commitment(self) -> ReviewerCapacity:
        """Return what was promised."""
        return ReviewerCapacity(
            capacity=self.capacity.data or 0,
            trades=tuple(self.trades.data or ()),
            ties=self.companies_named(),
        )


class TieForm(BlankForm):
    """Whether anything ties a reviewer to an applicant."""

    kind = RadioField(
        _("What ties you to this company?"),
        validators=[InputRequired(_("Choose one. “Nothing” is fine."))],
        choices=lambda: [
            SelectChoice("none", gettext("Nothing: I can judge it fairly")),
            *choices(ConflictKind),
        ],
    )
    note = TrimmedField(_("More about it, for the team"), validators=[LINE])

    def validate_note(self, field: Field) -> None:
        """Refuse a note that nobody would read."""
        if field.data and self.kind.data == "none":
            raise ValidationError(
                gettext("The team gets this only with a tie. Choose the one that is nearest, or"
                        " empty this field.")
            )  # fmt: skip

    def tie(self) -> ConflictDetails | None:
        """Return what ties them, if anything."""
        if self.kind.data == "none":
            return None
        return ConflictDetails(kind=ConflictKind.of(self.kind.data), note=self.note.data or "")


class ReviewForm(VersionedForm, Form):
    """What a reviewer thinks of an application, criterion by criterion."""

    criteria: ClassVar[list[RubricCriterion]] = []
    is_in: ClassVar[bool] = False

    note = Prose(
        _("For the team"),
        description=_("What you would say if they asked you. The applicant never reads it."),
        validators=[TEXT],
    )
    feedback = Prose(
        _("For the applicant"),
        description=_("What they did well, and what to work on. The team may pass it on."),
        validators=[TEXT],
    )
    finished = BooleanField(_("My review is finished"))
    #: Which answers the page showed, and which reasons it said that the applicant reads.
    seen = SeenFingerprint()

    @classmethod
    def about(cls, review: Review) -> Self:
        """Ask about each thing that is scored, with what was given so far."""
        is_in = review.state is ReviewState.SUBMITTED
        fields: dict[str, object] = {"criteria": review.stage.criteria, "is_in": is_in}
        for criterion in review.stage.criteria:
            fields |= fields_of(criterion)
        form: Self = type(cls.__name__, (cls,), fields)(data=saved_answers(review))
        if form.edited_version.data is None:
            form.edited_version.data = review.version
        shared = [each.id for each in review.stage.criteria if each.shared]
        form.seen.current = short_hash(revision_to_read(review).id, *shared)
        return form

    def validate_seen(self, field: SeenFingerprint) -> None:
        """Let nobody hand in a review on other terms than those that they read."""
        if (self.finished.data or self.is_in) and field.data and field.data != field.current:
            raise ValidationError(OTHER_TERMS)

    def read(self) -> None:
        """Say at each field what a finished review lacks, all at once."""
        super().read()
        if not (self.accepted and (self.finished.data or self.is_in)):
            return
        for name, reason in find_missing(self.criteria, self.opinion()).items():
            self[name].errors = [translate_sentence(reason)]
            self.accepted = False

    def opinion(self) -> ReviewAnswers:
        """Return what was given."""
        scores = {}
        for criterion in self.criteria:
            value = self[f"score_{criterion.id.hex}"].data
            scores[criterion.id] = ScoreInput(
                value=int(value) if value and value != "none" else None,
                cannot_judge=value == "none",
                comment=self[f"comment_{criterion.id.hex}"].data or "",
            )
        return ReviewAnswers(
            scores=scores, note=self.note.data or "", feedback=self.feedback.data or ""
        )


def fields_of(criterion: RubricCriterion) -> dict[str, Field]:
    """Return the two fields about one thing that is scored."""
    name = criterion.id.hex
    return {
        f"score_{name}": RadioField(
            localized_text(criterion, "label"), choices=scale(criterion), validators=[Optional()]
        ),
        f"comment_{name}": Prose(_("Why"), description=hint_for(criterion), validators=[TEXT]),
    }


def hint_for(criterion: RubricCriterion) -> str:
    """Say when a score needs a reason, and whether the applicant reads it."""
    hints = [NEEDED.get(criterion.comment), SHARED if criterion.shared else None]
    return " ".join(str(hint) for hint in hints if hint)


def scale(criterion: RubricCriterion) -> list[SelectChoice]:
    """Return the numbers to choose from, with what some of them look like."""
    looks = {1: "lowest", 3: "middle", 5: "highest"}
    numbers = []
    for number in range(1, HIGHEST_SCORE + 1):
        look = localized_text(criterion, looks[number]) if number in looks else ""
        numbers.append(SelectChoice(str(number), f"{number}: {look}" if look else str(number)))
    if criterion.required:
        return numbers
    return [*numbers, SelectChoice("none", gettext("I cannot judge it"))]
