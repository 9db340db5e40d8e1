"""What is entered of votes that are closed."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import HiddenField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired

from portal.governance.meetings.forms.replacement import ReplacedForm
from portal.governance.votes.forms.ballots import as_id
from portal.governance.votes.presentation import name_option
from portal.governance.votes.rules.ballots import is_counted
from portal.governance.votes.rules.results import written_counts
from portal.governance.votes.service.results import SecretCounts, read_elected, saved_counts
from portal.models import Ballot
from portal.platform.auth.who import request_time
from portal.web.forms.checkboxes import TickField
from portal.web.forms.fields import InRange, Label, MaxLength, Prose, WholeField
from portal.web.forms.form import Form

NUMBER = (
    InputRequired(_("Write a number.")),
    InRange(0, 1_000_000),
)


def votes_field(label: Label) -> WholeField:
    """Make a field for a number of votes."""
    return WholeField(label, validators=list(NUMBER))


class CertifyForm(ReplacedForm):
    """That the counts are right which the page showed."""

    counts = HiddenField()


class CountsForm(Form):
    """The counts of a secret vote, one for each option."""

    used = votes_field(_("Votes cast in all"))
    notes = Prose(
        _("Notes for the protocol"),
        description=_("Who counted, and anything else to record."),
        validators=[MaxLength(4000)],
    )
    seen = HiddenField()

    @classmethod
    def about(cls, ballot: Ballot) -> Self:
        """Ask for a number for each option."""
        fields = {f"votes_{n}": votes_field(name_option(o)) for n, o in enumerate(ballot.options)}
        form: type[Self] = type(cls.__name__, (cls,), fields)
        return form(data=saved_counts(ballot), seen=written_counts(ballot))

    def show(self, ballot: Ballot) -> Self:
        """Remember that what a colleague entered meanwhile is on the screen now, if it is."""
        if self.theirs or self.form_errors:
            self.seen.data = written_counts(ballot)
        return self

    def counts(self, ballot: Ballot) -> SecretCounts:
        """Return what was counted."""
        votes = {option.id: self[f"votes_{n}"].data for n, option in enumerate(ballot.options)}
        return SecretCounts(
            used=self.used.data, votes=votes, notes=self.notes.data or "", seen=self.seen.data
        )


class LotsForm(Form):
    """Whom the lots gave the last seats."""

    drawn = TickField(
        _("Who was drawn?"), coerce=as_id, validators=[InputRequired(_("Choose who was drawn."))]
    )
    seen = HiddenField()

    @classmethod
    def about(cls, ballot: Ballot) -> Self:
        """Offer those who have as many votes as each other, once the vote is closed."""
        form = cls(seen=written_counts(ballot))
        tied = read_elected(ballot).tied if is_counted(ballot, now=request_time()) else ()
        form.drawn.choices = [SelectChoice(option.id, name_option(option)) for option in tied]
        return form

    def show(self, ballot: Ballot) -> Self:
        """Remember that the lots which a colleague entered are on the screen now, if they are."""
        if self.theirs:
            self.seen.data = written_counts(ballot)
        return self
