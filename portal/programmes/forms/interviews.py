"""What is filled in about times for talks."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import RadioField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired

from portal.models import Application, CallStage
from portal.platform import language
from portal.platform.auth.who import request_time
from portal.programmes.forms.mentor_sessions import require_within_year
from portal.programmes.queries import interviews as queries
from portal.programmes.service.interviews import MOST_AT_ONCE, InterviewSeries
from portal.web.forms.choices import as_id
from portal.web.forms.fields import InRange, MaxLength, TrimmedField, WholeField
from portal.web.forms.form import BlankForm
from portal.web.forms.times import ZonedField, ZonedForm


class OfferTimesForm(ZonedForm):
    """Talks one after the other, from a time on."""

    starts_at = ZonedField(
        _("The first talk begins"), validators=[InputRequired(_("Choose when the first begins."))]
    )
    minutes = WholeField(
        _("Minutes for each"),
        validators=[
            InputRequired(_("Write how long a talk is.")),
            InRange(5, 480),
        ],
    )
    number = WholeField(
        _("How many, one after the other"),
        validators=[
            InputRequired(_("Write how many talks there are.")),
            InRange(1, MOST_AT_ONCE),
        ],
    )
    place = TrimmedField(
        _("Where"),
        description=_("A room, or the link to a video meeting."),
        validators=[MaxLength(300)],
    )

    @classmethod
    def about(cls, *subjects: CallStage, **_kwargs: object) -> Self:
        """Begin with half an hour each, on the clock of the call."""
        return cls(obj=subjects[0].call, minutes=30, number=1)

    def validate_starts_at(self, field: ZonedField) -> None:
        """Refuse a mistyped year: a time that an applicant took cannot be taken back."""
        require_within_year(field.data.date() if field.data else None)

    def series(self) -> InterviewSeries:
        """Return what is offered."""
        return InterviewSeries(
            **{name: self[name].data for name in InterviewSeries.__dataclass_fields__}
        )


class TakeTimeForm(BlankForm):
    """Which time an applicant takes."""

    time_id = RadioField(
        _("When shall we talk?"),
        coerce=as_id,
        validators=[InputRequired(_("Choose a time."))],
    )

    @classmethod
    def about(cls, *subjects: Application, **_kwargs: object) -> Self:
        """Offer what is free, on the clock of the call."""
        form = cls()
        application: Application = subjects[0]
        free = queries.free_times(application, now=request_time())
        zone = application.call.zone
        form.time_id.choices = [
            SelectChoice(each.id, language.moment(each.starts_at, zone)) for each in free
        ]
        return form
