"""What is asked about hours with mentors: when they are, what about, and what became of them."""

from collections.abc import Sequence
from datetime import date
from typing import Any, Self
from uuid import UUID

from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, RadioField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional, ValidationError

from portal.models import Mentoring, MentorSession, Participation, SessionSide, SessionWord
from portal.platform.auth.who import current_actor, request_time
from portal.platform.cluster import today
from portal.platform.language import localized_text
from portal.programmes import policy
from portal.programmes.forms.lengths_of_time import MinutesField
from portal.programmes.queries.mentor_sessions import own_participations
from portal.programmes.rules.cohorts import MILESTONE_NEAR
from portal.programmes.rules.mentor_sessions import (
    AHEAD,
    OfficeHours,
    agreed_points,
    is_confirmed,
)
from portal.programmes.service.mentor_reports import SessionNotes, fingerprint, reports_fingerprint
from portal.programmes.service.mentor_sessions import Appointment
from portal.web.forms.choices import as_id
from portal.web.forms.fields import DayField, InRange, Label, MaxLength, Prose, TrimmedField
from portal.web.forms.form import BlankForm, Form, SeenFingerprint, VersionedForm
from portal.web.forms.times import ClockField, ZonedField

LINE = MaxLength(300)
TEXT = MaxLength(4000)
#: As long as the title of a milestone.
MOST_IN_POINT = 160
HELD = "held"
SENSIBLE = InRange(5, 480)


def minutes_field(label: Label) -> MinutesField:
    """Ask how long a time is."""
    return MinutesField(
        label,
        validators=[
            InputRequired(_("Write how many minutes.")),
            SENSIBLE,
        ],
    )


def place_field() -> TrimmedField:
    """Ask where two meet."""
    return TrimmedField(
        _("Where"), description=_("A room, or the link to a video meeting."), validators=[LINE]
    )


def require_within_year(day: date | None) -> None:
    """Refuse a day further ahead than anybody plans, such as one with a mistyped year."""
    if day and day > today(now=request_time()) + AHEAD:
        raise ValidationError(gettext("Choose a day within a year."))


class OpenHoursForm(BlankForm):
    """Several times at once, on a day and perhaps on the same day of each week."""

    day = DayField(_("Day"), validators=[InputRequired(_("Choose a day, such as 2026-12-01."))])
    first = ClockField(
        _("From"), validators=[InputRequired(_("Write when the first begins, such as 13:00."))]
    )
    last = ClockField(
        _("To"), validators=[InputRequired(_("Write when the last ends, such as 16:00."))]
    )
    minutes = minutes_field(_("Minutes for each company"))
    until = DayField(
        _("Each week until"),
        description=_("Leave it empty for this day only."),
        validators=[Optional()],
    )
    place = place_field()

    @classmethod
    def about(cls, *_subjects: object, **_kwargs: object) -> Self:
        """Begin with three quarters of an hour each."""
        return cls(data={"minutes": 45})

    def validate_until(self, field: DayField) -> None:
        """Refuse weeks that end before they begin, or that nobody plans today."""
        if self.day.data and field.data and field.data < self.day.data:
            raise ValidationError(gettext("The last day comes before the first."))
        require_within_year(field.data)

    def validate_day(self, field: DayField) -> None:
        """Refuse a mistyped year."""
        require_within_year(field.data)

    def hours(self) -> OfficeHours:
        """Return the times that are meant."""
        return OfficeHours(
            day=self.day.data,
            first=self.first.data,
            last=self.last.data,
            minutes=self.minutes.data,
            until=self.until.data,
        )


class BookForm(BlankForm):
    """What a company wants to talk about with a mentor, and which company."""

    participation_id = RadioField(
        _("For which company?"), coerce=as_id, validators=[InputRequired(_("Choose a company."))]
    )
    topic = Prose(
        _("What do you want to talk about?"),
        description=_("A sentence or two, so that the mentor can prepare."),
        validators=[InputRequired(_("Write what you want to talk about.")), TEXT],
    )
    only_id: UUID | None = None
    places: Sequence[Participation] = ()

    @classmethod
    def about(cls, *_subjects: object, **_kwargs: object) -> Self:
        """Ask for the company only where there are several."""
        form, ours = cls(), own_participations(current_actor())
        form.places = ours
        form.participation_id.choices = [SelectChoice(each.id, name_place(each)) for each in ours]
        # An older page may have offered another one, for which the last must not stand in.
        if len(ours) == 1 and form.participation_id.data in {None, ours[0].id}:
            form.only_id = ours[0].id
            del form.participation_id
        return form

    def propose(self, mentorings: Sequence[Mentoring]) -> None:
        """Choose the place that this mentor follows, until somebody chooses another."""
        if self.participation_id and len(mentorings) == 1 and not self.is_submitted():
            self.participation_id.data = mentorings[0].participation_id

    @property
    def chosen_id(self) -> UUID:
        """The id of the chosen participation, or of the only one."""
        id: UUID = self.only_id or self.participation_id.data
        return id


def name_place(place: Participation) -> str:
    """Return which company takes part in which cohort."""
    return f"{place.organisation.display_name}, {localized_text(place.cohort, 'name')}"


class AppointmentForm(Form):
    """When and where a mentor and a company meet."""

    starts_at = ZonedField(_("When"), validators=[InputRequired(_("Choose when you meet."))])
    minutes = minutes_field(_("Minutes"))
    place = place_field()

    def validate_starts_at(self, field: ZonedField) -> None:
        """Refuse a mistyped year."""
        require_within_year(today(now=field.data) if field.data else None)

    def appointment(self) -> Appointment:
        """Return what was agreed."""
        topic = self["topic"].data or "" if "topic" in self else ""
        starts_at: Any = self.starts_at.data  # which is required
        return Appointment(
            starts_at=starts_at,
            minutes=self.minutes.data,
            place=self.place.data or "",
            topic=topic,
        )


class MoveSessionForm(VersionedForm, AppointmentForm):
    """Another time or place for what is booked."""


class PlanSessionForm(AppointmentForm):
    """A time that a mentor and a company agreed on among themselves."""

    topic = TrimmedField(_("What about"), validators=[LINE])

    @classmethod
    def about(cls, *_subjects: object, **_kwargs: object) -> Self:
        """Begin with an hour."""
        return cls(data={"minutes": 60})


class CancelSessionForm(BlankForm):
    """Why a time is cancelled, and whether another company may have it."""

    reason = Prose(_("Why?"), description=_("Both sides read it."), validators=[Optional(), TEXT])
    reopen = BooleanField(_("Another company can book this time"))

    @classmethod
    def about(cls, *subjects: MentorSession, **_kwargs: object) -> Self:
        """Ask the mentor whether the time stays open; what a company gives back does."""
        session: MentorSession = subjects[0]
        form = cls()
        has_begun = session.starts_at <= request_time()
        if (
            has_begun
            or not session.can_reopen
            or not policy.hosts_session(current_actor(), session)
        ):
            del form.reopen
        return form

    def reopens(self, session: MentorSession) -> bool:
        """Tell whether the time is open to others again."""
        return bool(self.reopen.data) if "reopen" in self else session.can_reopen


class ReportForm(Form):
    """What became of a time, as its mentor says, and what was said and agreed."""

    outcome = RadioField(
        _("Did you meet?"),
        choices=[
            SelectChoice(HELD, _("Yes, we met")),
            SelectChoice(SessionSide.COMPANY.value, _("The company did not come")),
            SelectChoice(SessionSide.MENTOR.value, _("I could not come")),
        ],
        validators=[InputRequired(_("Choose one."))],
    )
    minutes = MinutesField(
        _("How many minutes did it take?"),
        description=_("If you met, these minutes count as used, whatever was booked."),
        validators=[Optional(), SENSIBLE],
    )
    agreed = Prose(
        _("What did you agree on?"),
        description=_("One thing on each line. They can become milestones of the company."),
        validators=[TEXT],
    )
    notes = Prose(
        _("Notes"),
        description=_("Both the company and the team read this."),
        validators=[TEXT],
    )
    staff_notes = Prose(
        _("Notes for the programme team"),
        description=_("The company never reads this."),
        validators=[TEXT],
    )
    #: Whether it was sent with a new outcome after that was settled.
    answers_too_late = False

    @classmethod
    def about(cls, session: MentorSession) -> Self:
        """Begin with what was written, and leave out what is settled."""
        outcome = session.mentor_said
        data = {
            "outcome": outcome and outcome.value,
            "minutes": session.minutes,
            "notes": session.notes,
        }
        form = cls(data=data | {"agreed": session.agreed, "staff_notes": session.staff_notes})
        if is_confirmed(session):
            form.answers_too_late = form.outcome.data not in {None, data["outcome"]}
            del form.outcome
            if session.reason or {outcome, session.company_said} != {SessionWord.HELD}:
                del form.minutes
        if session.planned_at is not None and not form.agreed.raw_data:
            del form.agreed
        return form

    def validate_agreed(self, field: Prose) -> None:
        """Keep each point as short as a milestone."""
        if any(len(point) > MOST_IN_POINT for point in agreed_points(field.data or "")):
            raise ValidationError(gettext("Write at most 160 characters on each line."))

    def absent(self) -> SessionSide | None:
        """Return who did not come, if they did not meet."""
        chosen = self.outcome.data
        return None if chosen == HELD else SessionSide.of(chosen)

    def session_notes(self) -> SessionNotes:
        """Return what was written."""
        return SessionNotes(
            notes=self.notes.data or "",
            agreed=self.agreed.data or "" if "agreed" in self else "",
            staff_notes=self.staff_notes.data or "",
            minutes=self.minutes.data if "minutes" in self else None,
        )


class DisputeForm(VersionedForm, BlankForm):
    """Which outcome and length count, whatever a mentor and a company have reported."""

    seen = SeenFingerprint()
    counts = RadioField(
        _("What counts?"),
        choices=[SelectChoice(word.value, _(word.label)) for word in SessionWord],
        validators=[InputRequired(_("Choose one."))],
    )
    minutes = MinutesField(_("How many minutes did it take?"), validators=[Optional(), SENSIBLE])
    reason = Prose(
        _("Why?"),
        description=_("Both sides read it."),
        validators=[InputRequired(_("Say why.")), TEXT],
    )

    @classmethod
    def about(cls, *subjects: MentorSession, **_kwargs: object) -> Self:
        """Remember which reports stand on the page."""
        form: Self = super().about(*subjects)
        form.seen.current = reports_fingerprint(subjects[0])
        return form


class PlanAgreedForm(Form):
    """By which day a company reaches what it agreed on with its mentor."""

    seen = SeenFingerprint()
    due_on = DayField(
        _("By which day?"), validators=[InputRequired(_("Choose a day, such as 2026-12-01."))]
    )

    @classmethod
    def about(cls, *subjects: MentorSession, **_kwargs: object) -> Self:
        """Propose four weeks from now, or the cohort's last day if that comes before."""
        day, place = today(now=request_time()), subjects[0].participation
        last = max(day, place.cohort.ends_on) if place else date.max
        form = cls(data={"due_on": min(day + MILESTONE_NEAR * 4, last)})
        form.seen.current = fingerprint(subjects[0])
        return form
