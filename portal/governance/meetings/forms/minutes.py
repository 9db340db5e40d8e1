"""What is written in minutes, and about resolutions."""

from collections.abc import Iterable, Sequence
from typing import Self
from uuid import UUID

from flask import request
from flask_babel import gettext, lazy_gettext as _
from wtforms import Field, HiddenField, RadioField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, StopValidation

from portal.core.errors import Clash, Mistake
from portal.governance.bodies.namesakes import name_people, person_choices
from portal.governance.bodies.queries.seats import people_in_charge
from portal.governance.meetings.forms.fields import (
    as_id,
    audience_field,
    due_field,
    first_audience,
    marked_field,
    owner_field,
    people_choices,
    replaces_field,
    resolution_choices,
    title_field,
    words_field,
)
from portal.governance.meetings.forms.written_procedures import VOTES
from portal.governance.meetings.queries import resolutions as queries
from portal.governance.meetings.queries.members import ItemVotes, votes_on
from portal.governance.meetings.queries.minutes import attendances
from portal.governance.meetings.service.resolutions import (
    VOTE,
    NamedVote,
    ResolutionWords,
    name_vote,
    numbers_about,
)
from portal.models import (
    AgendaItem,
    BodyMeeting,
    BodySeat,
    FollowUp,
    FollowUpState,
    Resolution,
    ResolutionOutcome,
    WrittenAnswer,
    WrittenChoice,
)
from portal.platform import language
from portal.platform.auth.who import current_actor, request_time
from portal.web.forms.fields import NewKey
from portal.web.forms.form import BlankForm, EditedVersion, Form, VersionedForm
from portal.web.forms.words import WordField, choices

VOTE_GONE = _(
    "Somebody whose vote you wrote down has no vote on this any more. Look at who was there, then"
    " send it again."
)


class MinutesForm(VersionedForm, Form):
    """What the minutes say of an item."""

    minutes_text = marked_field(_("What was said?"))


class CorrectionForm(Form):
    """What somebody who was there asks to have corrected."""

    correction = words_field(
        _("What should be corrected?"), required=_("Write what is wrong, and what is right.")
    )

    @classmethod
    def about(cls, meeting: BodyMeeting) -> Self:
        """Begin with what this person has asked for already: the new text takes its place."""
        own = (row for row in attendances(meeting) if row.seat.person_id == current_actor().id)
        return cls(data={"correction": next((row.correction for row in own if row.correction), "")})


class FinishForm(BlankForm):
    """What came of a resolution."""

    note = words_field(_("What came of it?"))


class OwnerForm(Form):
    """Who sees to a resolution from now on, and by when."""

    owner_id = owner_field(InputRequired(_("Choose somebody.")))
    due_on = due_field()
    edited_version = EditedVersion()

    @classmethod
    def about(cls, resolution: Resolution) -> Self:
        """Offer staff and whoever sits in a body, but for those who stepped out."""
        follow_up = queries.follow_up_of(resolution)
        form = cls(obj=follow_up)
        if not form.is_submitted():
            form.edited_version.data = follow_up.version if follow_up else 0
        out = queries.people_who_left(resolution)
        people = people_in_charge(now=request_time())
        choices = [each for each in person_choices(people) if each.value not in out]
        if form.owner_id.object_data not in {choice.value for choice in choices}:
            choices.insert(0, SelectChoice("", _("Choose somebody.")))
        form.owner_id.choices = choices
        return form


class VoteOfReason:
    """Require a vote from whoever has a reason recorded."""

    def __call__(self, form: Form, field: Field) -> None:
        """Look at both answers."""
        if not field.data and form[f"{field.name}_why"].data:
            raise StopValidation(_("Choose how they voted, too."))


def vote_fields(seats: Sequence[BodySeat]) -> dict[str, Field]:
    """Ask, for each who had a vote, how they voted and why, if the minutes are to say so."""
    fields: dict[str, Field] = {}
    labels = name_people(seat.person for seat in seats)
    for seat in seats:
        name = name_vote(seat.id)
        fields[name] = SelectField(
            labels[seat.person_id],
            [VoteOfReason()],
            choices=choices(VOTES, ask=_("With the majority")),
            coerce=WordField(WrittenChoice),
        )
        fields[f"{name}_why"] = words_field(_("Reason"))
    return fields


class ResolutionForm(BlankForm):
    """What a meeting resolved about an item, and who sees to it."""

    key = NewKey()
    #: What was resolved about the item when the page was opened.
    resolved = HiddenField()
    outcome = RadioField(
        _("What became of it?"),
        choices=choices(ResolutionOutcome),
        coerce=WordField(ResolutionOutcome),
        validators=[InputRequired(_("Choose one."))],
    )
    title = title_field(_("Title"))
    text = words_field(
        _("What was resolved?"),
        required=_("Write the exact words."),
        description=_("It gets a number and stays as it is. To change it is to resolve anew."),
    )
    replaces_id = replaces_field(
        _("Only what was adopted does, or what corrects the minutes of this item.")
    )
    audience = audience_field()
    owner_id = owner_field()
    due_on = due_field()

    @classmethod
    def about(cls, *subjects: AgendaItem, **_kwargs: object) -> Self:
        """Begin with the proposal, or with what is to be replaced."""
        item: AgendaItem = subjects[0]
        there = votes_on(item, now=request_time())
        form: Self = type(cls.__name__, (cls,), vote_fields(there.seats))()
        form.item, form.there = item, there
        held_on = language.day_of(item.meeting.starts_at, language.zone())
        earlier = queries.replaceable_resolutions(
            item.meeting.body_id, until=held_on, actor=current_actor()
        )
        form.earlier = {each.id: each for each in earlier}
        form.replaces_id.choices = resolution_choices(form.earlier.values())
        people = people_choices(people_in_charge(now=request_time()))
        form.owner_id.choices = [each for each in people if each.value not in there.out]
        if not form.is_submitted():
            form.begin(item)
        return form

    item: AgendaItem
    there: ItemVotes
    earlier: dict[UUID, Resolution] = {}

    def read(self) -> None:
        """Say when a vote that was written down would be left out: a resolution stays as it is."""
        super().read()
        sent = [name for name, value in request.form.items() if name.startswith(VOTE) and value]
        if any(name not in self for name in sent):
            self.form_errors.append(str(VOTE_GONE))
            self.accepted = False

    def refuse(self, refusal: Mistake | Clash) -> None:
        """Show the error, and remember what was resolved in the meantime."""
        super().refuse(refusal)
        self.resolved.data = numbers_about(self.item)

    def begin(self, item: AgendaItem) -> None:
        """Fill in what is known."""
        self.resolved.data = numbers_about(item)
        old = self.earlier.get(as_id(request.args.get("replaces", "")) or item.id)
        self.replaces_id.data = old.id if old else None
        self.title.data = old.title if old else item.title
        self.text.data = old.text if old else item.proposal
        self.audience.data = old.audience if old else first_audience(item.meeting.body)
        follow_up = old and queries.follow_up_of(old)
        if follow_up and follow_up.state is FollowUpState.OPEN:
            self.begin_follow_up(follow_up)
        if old and old.item_id == item.id:  # the same vote, whose minutes are corrected
            self.begin_votes(queries.named_votes(old, actor=current_actor()))

    def begin_follow_up(self, follow_up: FollowUp) -> None:
        """Fill in who sees to it and by when, or say that they cannot any more."""
        self.owner_id.data, self.due_on.data = follow_up.owner_id, follow_up.due_on
        if follow_up.owner_id not in {choice.value for choice in self.owner_id.choices}:
            self.owner_id.description = gettext(
                "%(name)s was to see to it, but has stepped out or left. Choose somebody else.",
                name=follow_up.owner.name,
            )

    def begin_votes(self, votes: Iterable[WrittenAnswer]) -> None:
        """Fill in how people voted, as far as they had a vote."""
        names = {seat.person_id: name_vote(seat.id) for seat in self.there.seats}
        for vote in votes:
            if name := names.get(vote.seat.person_id):
                self[name].data, self[f"{name}_why"].data = vote.choice, vote.comment

    @property
    def vote_questions(self) -> Sequence[tuple[Field, Field]]:
        """Return, for each who had a vote, the questions how they voted and why."""
        names = [name_vote(seat.id) for seat in self.there.seats]
        return [(self[name], self[f"{name}_why"]) for name in names]

    def votes(self) -> Sequence[NamedVote]:
        """Return how those voted who want the minutes to say so."""
        seat_questions = zip(self.there.seats, self.vote_questions, strict=True)
        return [
            NamedVote(seat_id=seat.id, choice=vote.data, comment=why.data or "")
            for seat, (vote, why) in seat_questions
            if vote.data
        ]

    @property
    def replaces(self) -> Resolution | None:
        """Return what it replaces, if anything."""
        resolution_id = self.replaces_id.data
        if resolution_id is None:
            return None
        return self.earlier.get(resolution_id) or queries.resolution(
            resolution_id, actor=current_actor()
        )

    def words(self) -> ResolutionWords:
        """Return what was resolved."""
        return ResolutionWords(
            title=self.title.data or "",
            text=self.text.data or "",
            outcome=self.outcome.data,
            audience=self.audience.data,
            owner_id=self.owner_id.data,
            due_on=self.due_on.data,
        )
