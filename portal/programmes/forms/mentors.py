"""What is asked about mentors, and about which of them follows a company."""

from typing import Self
from uuid import UUID

from flask_babel import gettext, lazy_gettext as _, ngettext
from wtforms import BooleanField, RadioField, SelectField, SelectMultipleField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional, ValidationError
from wtforms.widgets import CheckboxInput, ListWidget

from portal.core.alphabet import name_key
from portal.models import Mentor, Mentoring, Participation, Service
from portal.platform import language
from portal.platform.auth.who import request_time
from portal.platform.cluster import today
from portal.programmes.forms.lengths_of_time import HoursField
from portal.programmes.forms.mentor_sessions import require_within_year
from portal.programmes.queries.mentor_matches import candidates
from portal.programmes.queries.reviews import trades
from portal.programmes.rules.mentors import Candidate, propose_mentors
from portal.programmes.service.mentor_sessions import LATE
from portal.programmes.service.mentorings import MentoringTerms
from portal.programmes.service.mentors import Absence, MentorProfile, profile_values
from portal.web.forms.choices import as_id, distinct_names
from portal.web.forms.fields import DayField, FormKey, InRange, MaxLength, Prose, TrimmedField
from portal.web.forms.form import Form, VersionedForm
from portal.web.forms.invitees import InvitationForm
from portal.web.forms.words import WordField, choices

TEXT = MaxLength(2000)


class InviteMentorForm(InvitationForm):
    """Whom to ask to be a mentor."""

    key = FormKey()


class ProfileForm(Form):
    """What a mentor offers."""

    hours_a_month = HoursField(
        _("How many hours a month?"),
        description=_("For all companies together. You can change it whenever you like."),
        validators=[
            InputRequired(_("Write how many hours a month.")),
            InRange(1, 200),
        ],
    )
    skills = SelectMultipleField(
        _("What can you help with?"),
        choices=choices(Service),
        coerce=WordField(Service),
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
    )
    trades = SelectMultipleField(
        _("Trades that you know"),
        coerce=as_id,
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
    )
    presentation = Prose(
        _("About you"),
        description=_("A few sentences that companies read before they book a time with you."),
        validators=[TEXT],
    )

    @classmethod
    def about(cls, mentor: Mentor) -> Self:
        """Begin with what is known, and offer what there is in the reader's order."""
        form = cls(data=profile_values(mentor))
        services = sorted(Service, key=lambda each: name_key(language.translate(each.label)))
        form.skills.choices = choices(services)
        form.trades.choices = [
            SelectChoice(tag.id, language.localized_text(tag, "label")) for tag in trades()
        ]
        return form

    def profile(self) -> MentorProfile:
        """Return what is offered."""
        return MentorProfile(
            hours_a_month=self.hours_a_month.data or 0,
            about=self.presentation.data or "",
            trades=tuple(self.trades.data or ()),
            skills=tuple(self.skills.data or ()),
        )


class EditProfileForm(VersionedForm, ProfileForm):
    """Edit a mentor's profile."""


class AcceptMentorForm(ProfileForm):
    """The profile of a new mentor, with the promise of confidentiality."""

    confidential = BooleanField(
        _("I keep to myself what companies tell me."),
        validators=[InputRequired(_("Companies can only talk freely if you do."))],
    )


class AwayForm(VersionedForm, Form):
    """When a mentor is away."""

    away_from = DayField(
        _("Away from"),
        description=_("To end the absence, leave both dates empty."),
        validators=[Optional()],
    )
    away_until = DayField(_("Until"), validators=[Optional()])
    reason = Prose(
        _("A word to companies that had booked"),
        description=_("What they have booked for these days is cancelled."),
        validators=[TEXT],
    )

    def validate_away_from(self, field: DayField) -> None:
        """Refuse a mistyped year: all that is booked from today on would be cancelled."""
        long_ago = today(now=request_time()) - LATE
        if field.data and field.data < long_ago and field.data != field.object_data:
            raise ValidationError(gettext("That is long ago. Check the year, or begin today."))

    def validate_away_until(self, field: DayField) -> None:
        """Refuse a mistyped year."""
        if field.data != field.object_data:
            require_within_year(field.data)

    def read(self) -> None:
        """Refuse one day without the other, and the last before the first."""
        super().read()
        first, last = self.away_from.data, self.away_until.data
        if self.accepted and (first is None) != (last is None):
            self.away_until.errors = [gettext("Write both days, or neither.")]
            self.accepted = False
        elif self.accepted and first and last < first:
            self.away_until.errors = [gettext("The last day comes before the first.")]
            self.accepted = False

    def absence(self) -> Absence:
        """Return what was written."""
        return Absence(
            first=self.away_from.data, last=self.away_until.data, reason=self.reason.data or ""
        )


class TermsFields(Form):
    """What a mentor and a company are to reach, and in how many hours."""

    goal = TrimmedField(
        _("What shall they reach together?"),
        description=_("Both read it: “A first customer abroad”."),
        validators=[
            InputRequired(_("Write what they are to reach.")),
            MaxLength(300),
        ],
    )
    hours = HoursField(
        _("How many hours in all?"),
        validators=[
            InputRequired(_("Write how many hours they have together.")),
            InRange(1, 1000),
        ],
    )
    beyond = BooleanField(_("The mentor gives more hours than are free. We have talked about it."))

    def terms(self) -> MentoringTerms:
        """Return what was agreed."""
        return MentoringTerms(
            goal=self.goal.data or "", hours=self.hours.data or 0, beyond=self.beyond.data
        )


class MatchForm(TermsFields):
    """Which mentor follows a company: one of those proposed, or another."""

    mentor_id = RadioField(_("Who fits"), coerce=as_id, validators=[Optional()])
    other_id = SelectField(_("Or another mentor"), validators=[Optional()])

    @classmethod
    def about(cls, participation: Participation) -> Self:
        """Propose three with the reasons, and offer all others by name."""
        form, matches = cls(), candidates(participation, now=request_time())
        proposed = propose_mentors(matches)
        last = language.day(participation.cohort.ends_on)
        mentors = [each.mentor for each in matches]
        names = distinct_names([(each.id, each.person.name, each.person.email) for each in mentors])
        form.mentor_id.choices = [
            SelectChoice(each.mentor.id, f"{names[each.mentor.id]}: {reasons(each, last)}")
            for each in proposed
        ]
        others = [SelectChoice(str(each.mentor.id), names[each.mentor.id])
                  for each in matches if each not in proposed]  # fmt: skip
        form.other_id.choices = [SelectChoice("", _("Nobody else")), *others]
        return form

    def read(self) -> None:
        """Ask for somebody, if nobody was chosen."""
        super().read()
        if self.accepted and self.chosen_id is None:
            self.mentor_id.errors = [gettext("Choose a mentor.")]
            self.accepted = False

    @property
    def chosen_id(self) -> UUID | None:
        """Who was chosen: another one, if one was named."""
        if self.other_id.data:
            return UUID(self.other_id.data)
        id: UUID | None = self.mentor_id.data
        return id


def reasons(candidate: Candidate, last: str) -> str:
    """Say why a mentor fits a company: what it looks for, what both know, and the time there is."""
    mentor, parts = candidate.mentor, []
    if candidate.skills:
        skills = ", ".join(language.translate(skill.label) for skill in candidate.skills)
        parts.append(gettext("helps with what they look for (%(skills)s)", skills=skills))
    if candidate.trades:
        trade_names = [
            language.localized_text(tag, "label")
            for tag in mentor.trades
            if tag.id in candidate.trades
        ]
        parts.append(gettext("knows their trade (%(trades)s)", trades=", ".join(trade_names)))
    free = ngettext("%(num)s hour free until %(day)s", "%(num)s hours free until %(day)s",
                    candidate.hours, day=last)  # fmt: skip
    return "; ".join([*parts, free])


class ChangeTermsForm(VersionedForm, TermsFields):
    """Edit the terms of a mentoring."""

    @classmethod
    def about(cls, mentoring: Mentoring) -> Self:
        """Begin with what was agreed."""
        form = cls(obj=mentoring)
        if form.edited_version.data is None:
            form.edited_version.data = mentoring.version
        return form
