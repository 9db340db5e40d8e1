"""What staff note of a talk with an organisation."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import RadioField
from wtforms.validators import DataRequired, InputRequired

from portal.members.organisations.service.contact_notes import TalkWords
from portal.models import ContactKind, Organisation
from portal.platform.auth.who import request_time
from portal.platform.cluster import today
from portal.web.forms.fields import DayField, MaxLength, NewKey, Prose, TrimmedField
from portal.web.forms.form import Form, VersionedForm
from portal.web.forms.words import WordField, choices


class TalkFields(Form):
    """How staff talked with somebody, when, and what about."""

    text = Prose(
        _("What was it about?"),
        description=_("Staff alone read this."),
        validators=[
            DataRequired(_("Write what it was about.")),
            MaxLength(4000),
        ],
    )
    kind = RadioField(
        _("How did you talk?"),
        coerce=WordField(ContactKind),
        choices=lambda: choices(ContactKind),
        default=ContactKind.CALL,
        validators=[InputRequired(_("Choose one."))],
    )
    held_on = DayField(
        _("On which day?"), validators=[InputRequired(_("Choose a day, such as 2026-12-01."))]
    )
    talked_with = TrimmedField(
        _("With whom?"),
        validators=[MaxLength(120)],
    )

    def words(self) -> TalkWords:
        """Return what was noted."""
        return TalkWords(
            kind=self.kind.data,
            held_on=self.held_on.data,
            text=self.text.data or "",
            talked_with=self.talked_with.data or "",
        )


class NoteTalkForm(TalkFields):
    """A talk that was held today, unless another day is chosen."""

    key = NewKey()

    @classmethod
    def about(cls, _organisation: Organisation) -> Self:
        """Begin with today."""
        return cls(data={"held_on": today(now=request_time())})


class CorrectNoteForm(VersionedForm, TalkFields):
    """The same about a talk that is noted."""
