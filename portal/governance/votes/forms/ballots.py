"""What is asked of those who prepare a vote."""

import dataclasses
from typing import Any, Self
from uuid import UUID

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, InputRequired, StopValidation

from portal.governance.meetings.forms.replacement import ReplacementMixin
from portal.governance.votes.queries import ballots as queries
from portal.governance.votes.queries.ballots import was_announced
from portal.governance.votes.service.ballots import BallotTerms
from portal.models import Ballot, BallotKind, BallotMajority, Body, Resolution
from portal.platform.language import localized_text
from portal.web.forms.fields import (
    DayField,
    InRange,
    MarkedText,
    MaxLength,
    NewKey,
    OneLanguage,
    PercentField,
    Prose,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import BlankForm, Form, VersionedForm
from portal.web.forms.times import ZonedField
from portal.web.forms.words import WordField, choices

LINE = MaxLength(160)
TEXT = MaxLength(8000)
A_TIME = InputRequired(_("Choose a day and a time."))


def as_id(value: object) -> object:
    """Parse an id; an invalid one fails as a choice."""
    try:
        return UUID(str(value))
    except ValueError:
        return value


class BallotFields(ReplacementMixin, Form):
    """What is put to the vote, and when; a resolution has no seats, an election no majority."""

    title_en = TrimmedField(
        _("Title in English"),
        validators=[OneLanguage(_("Write a title, in English or in Norwegian.")), LINE],
    )
    title_nb = TrimmedField(_("Title in Norwegian"), validators=[LINE])
    text_en = MarkedText(
        _("The whole text in English"),
        description=_("The words that the assembly is asked to adopt."),
        validators=[TEXT],
    )
    text_nb = MarkedText(_("The whole text in Norwegian"), validators=[TEXT])
    seats_body_id = SelectField(
        _("Elected to"), coerce=as_id, validators=[InputRequired(_("Choose a body."))]
    )
    seats = WholeField(
        _("Seats"),
        default=1,
        description=_("Each member may choose up to this many candidates."),
        validators=[
            InputRequired(_("Write a number.")),
            InRange(1, 50),
        ],
    )
    record_on = DayField(
        _("Record day"),
        description=_(
            "Whoever is a member in good standing on this day may vote. Members entered after"
            " the vote has opened may not."
        ),
        validators=[InputRequired(_("Choose a day."))],
    )
    opens_at = ZonedField(_("Opens"), validators=[A_TIME])
    closes_at = ZonedField(_("Closes"), validators=[A_TIME])
    majority = SelectField(
        _("Majority"),
        choices=choices(BallotMajority),
        coerce=WordField(BallotMajority),
        default=BallotMajority.SIMPLE,
        validators=[InputRequired()],
    )
    quorum_percent = PercentField(
        _("Quorum"),
        default=0,
        description=_(
            "This share of all votes must be cast for the result to count. The quorum for the"
            " assembly’s meetings does not apply here."
        ),
        validators=[
            InputRequired(_("Write a number.")),
            InRange(0, 100),
        ],
    )
    secret = BooleanField(
        _("Secret, in the meeting"),
        description=_(
            "Nobody votes here, and no e-mail asks members to: put it on the agenda of the meeting."
            " The counts are entered with the protocol."
        ),
    )

    def fit(
        self, kind: BallotKind, *, replaces: Resolution | None = None, body: Body | None = None
    ) -> Self:
        """Ask what belongs to an election, or to a resolution; what it names stays as a choice."""
        if kind is BallotKind.ELECTION:
            del self.majority, self.replaces_id
            self.text_en.description = ""
            bodies = [*queries.elected_bodies()]
            if body and body not in bodies:
                bodies.append(body)
            self.seats_body_id.choices = [
                SelectChoice(each.id, localized_text(each, "name")) for each in bodies
            ]
        else:
            del self.seats_body_id, self.seats
            self.offer_earlier(queries.assembly(), current=replaces)
        return self

    def validate_text_en(self, field: MarkedText) -> None:
        """Require the words of a resolution, in one of the languages."""
        if "majority" in self and not (field.data or self.text_nb.data):
            raise StopValidation(_("Write what members vote on, in English or in Norwegian."))

    def terms(self) -> BallotTerms:
        """Return the answers as the service takes them."""
        names = (field.name for field in dataclasses.fields(BallotTerms) if field.name in self)
        return BallotTerms(**{name: self[name].data for name in names})


class NewResolutionForm(BallotFields):
    """Prepare a vote on a resolution."""

    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Ask what a resolution needs."""
        return cls().fit(BallotKind.RESOLUTION)


class NewElectionForm(BallotFields):
    """Prepare an election."""

    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Ask what an election needs."""
        return cls().fit(BallotKind.ELECTION)


class EditBallotForm(VersionedForm, BallotFields):
    """Change the draft of a vote."""

    @classmethod
    def about(cls, ballot: Ballot) -> Any:
        """Ask what fits the kind of vote."""
        form = super().about(ballot)
        return form.fit(ballot.kind, replaces=ballot.replaces, body=ballot.seats_body)


class CancelForm(BlankForm):
    """Why a vote does not take place."""

    reason = Prose(
        _("Why?"),
        description=_("Members read it on the page of the vote."),
        validators=[
            DataRequired(_("Write the reason.")),
            MaxLength(1000),
        ],
    )

    @classmethod
    def about(cls, *subjects: Ballot, **_kwargs: object) -> Self:
        """Ask for no reason where nobody will read one."""
        form = cls()
        if not was_announced(subjects[0]):
            del form.reason
        return form
