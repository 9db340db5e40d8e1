"""What is asked when a body resolves in writing."""

from typing import Any, Self

from flask_babel import lazy_gettext as _
from wtforms import RadioField
from wtforms.validators import InputRequired

from portal.governance.meetings.forms.fields import (
    audience_field,
    due_field,
    first_audience,
    marked_field,
    owner_field,
    people_choices,
    title_field,
    words_field,
)
from portal.governance.meetings.forms.replacement import ReplacementMixin
from portal.governance.meetings.queries import written_procedures as queries
from portal.governance.meetings.service.resolutions import ResolutionWords
from portal.governance.meetings.service.written_procedures import WrittenProposal
from portal.models import Body, ResolutionOutcome, WrittenChoice, WrittenProcedure
from portal.platform.auth.who import current_actor, request_time
from portal.web.forms.fields import NewKey
from portal.web.forms.form import BlankForm
from portal.web.forms.times import ZonedField
from portal.web.forms.uploads import UploadField
from portal.web.forms.words import WordField, choices

VOTES = (WrittenChoice.YES, WrittenChoice.NO, WrittenChoice.ABSTAIN)


class ProposalForm(ReplacementMixin, BlankForm):
    """A proposal that a body answers in writing."""

    key = NewKey()
    title = title_field(
        _("Title"), description=_("Everybody who is asked sees this, even those who step out.")
    )
    proposal = words_field(
        _("What is the body asked to adopt?"),
        required=_("Write the exact words."),
        description=_("The exact words of the resolution."),
    )
    text = marked_field(_("Why?"))
    paper = UploadField(
        _("A paper"),
        description=_("PDF, Word, Excel, PowerPoint or a picture, at most 20 megabytes."),
    )
    closes_at = ZonedField(
        _("Until when can they answer?"), validators=[InputRequired(_("Choose a day and a time."))]
    )
    audience = audience_field()
    owner_id = owner_field()
    due_on = due_field()

    @classmethod
    def about(cls, *subjects: Body, **_kwargs: object) -> Self:
        """Offer the people of the body as those who see to it."""
        body: Body = subjects[0]
        form = cls()
        form.owner_id.choices = people_choices(queries.people(body, now=request_time()))
        form.offer_earlier(body)
        if not form.is_submitted():
            form.audience.data = first_audience(body)
        return form

    def to_proposal(self) -> WrittenProposal:
        """Return the proposal."""
        closes_at: Any = self.closes_at.data  # which is required
        words = ResolutionWords(
            title=self.title.data or "",
            text=self.proposal.data or "",
            outcome=ResolutionOutcome.ADOPTED,
            audience=self.audience.data,
            owner_id=self.owner_id.data,
            due_on=self.due_on.data,
        )
        return WrittenProposal(
            words=words,
            reasons=self.text.data or "",
            closes_at=closes_at,
            replaces_id=self.replaces_id.data,
        )


class AnswerForm(BlankForm):
    """What somebody with a vote answers."""

    choice = RadioField(
        _("Your answer"),
        choices=choices(WrittenChoice),
        coerce=WordField(WrittenChoice),
        validators=[InputRequired(_("Choose one."))],
    )
    comment = words_field(_("Do you want to add anything?"))

    @classmethod
    def about(cls, *subjects: WrittenProcedure, **_kwargs: object) -> Self:
        """Begin with what they answered before."""
        form = cls()
        answer = queries.own_answer(subjects[0], actor=current_actor())
        if answer and not form.is_submitted():
            form.choice.data, form.comment.data = answer.choice, answer.comment
        if form.choice.data is not WrittenChoice.STEPPED_OUT:  # a button that asks first
            form.choice.choices = choices(VOTES)
        return form
