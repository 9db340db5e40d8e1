"""What staff fill in about sessions of a cohort."""

from typing import Any, Self
from uuid import UUID

from flask_babel import lazy_gettext as _
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, InputRequired, NumberRange

from portal.models import Cohort, CohortSession
from portal.programmes.forms.lengths_of_time import MinutesField
from portal.programmes.queries import cohort_sessions as queries
from portal.programmes.service.cohort_sessions import SessionWords
from portal.web.forms.checkboxes import TickField
from portal.web.forms.choices import as_id
from portal.web.forms.fields import MarkedText, MaxLength, NewKey, TrimmedField
from portal.web.forms.form import EditedVersion, Form, VersionedForm
from portal.web.forms.times import ZonedField

LINE = MaxLength(160)


class SessionFields(Form):
    """When and where a cohort meets, and what for."""

    title = TrimmedField(
        _("What is it about?"), validators=[DataRequired(_("Write a title.")), LINE]
    )
    starts_at = ZonedField(
        _("When does it begin?"), validators=[InputRequired(_("Choose a day and a time."))]
    )
    minutes = MinutesField(
        _("How long does it take?"),
        default=60,
        validators=[
            InputRequired(_("Write how many minutes it takes.")),
            NumberRange(5, 1440, message=_("Write a number from 5 to 1440.")),
        ],
    )
    place = TrimmedField(
        _("Where?"),
        description=_("A room, or a link to join."),
        validators=[MaxLength(300)],
    )
    text = MarkedText(
        _("More about it"),
        description=_("Also appears in the letter. **Bold**, - lists and [links](https://…) work."),
        validators=[MaxLength(4000)],
    )

    def words(self) -> SessionWords:
        """Return what was planned."""
        starts_at: Any = self.starts_at.data  # which is required
        return SessionWords(
            title=self.title.data or "",
            starts_at=starts_at,
            minutes=self.minutes.data,
            place=self.place.data or "",
            text=self.text.data or "",
        )


class PlanSessionForm(SessionFields):
    """Plan a session."""

    key = NewKey()

    @classmethod
    def about(cls, _cohort: Cohort) -> Self:
        """Begin with an empty session."""
        return cls()


class EditSessionForm(VersionedForm, SessionFields):
    """Edit a session."""


class AttendanceForm(Form):
    """Which companies came to a session: at first, all of them."""

    edited_version = EditedVersion()
    came = TickField(
        _("Who came?"), description=_("Take the tick away where nobody came."), coerce=as_id
    )

    @classmethod
    def about(cls, session: CohortSession) -> Self:
        """Offer the companies that were in the cohort that day."""
        form = cls()
        companies = queries.companies_then(session)
        form.came.choices = [SelectChoice(id, name) for id, name, _came in companies]
        if not form.is_submitted():
            form.came.data = [
                id for id, _name, came in companies if came or not session.attendance_at
            ]
            form.edited_version.data = session.version
        return form

    def attendee_ids(self) -> set[UUID]:
        """Return which companies are ticked."""
        return set(self.came.data or ())
