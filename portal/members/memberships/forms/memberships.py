"""Forms for staff."""

from datetime import date
from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional, Regexp, ValidationError

from portal.core.errors import require_found
from portal.members.accounts.forms.fields import line_field, text_field
from portal.members.memberships.rules.applications import first_period
from portal.members.memberships.service import tiers as tiers_service
from portal.members.memberships.service.memberships import BY_HAND
from portal.models import EndReason, Membership, MembershipTier, MembershipYear, Organisation
from portal.platform import cluster
from portal.platform.auth.who import request_time
from portal.platform.language import localized_text
from portal.web.forms.fields import DayField, InRange, Label, Validator, WholeField
from portal.web.forms.form import EditedVersion, Form
from portal.web.forms.words import WordField, choices


def day_field(label: Label, *validators: Validator, **more: object) -> DayField:
    """Make a field for a day."""
    return DayField(label, [*validators] or [InputRequired(_("Choose a day."))], **more)


def rank_of_newest() -> int:
    """Propose the last place for a new kind: the first one reads what is for any of the others."""
    return min(max((tier.rank for tier in cluster.tiers()), default=0) + 1, 99)


class PeriodForm(Form):
    """A period of membership in a tier."""

    tier = SelectField(_("Kind of membership"), [InputRequired(_("Choose a kind."))])
    from_on = day_field(_("First day"))
    to_on = day_field(
        _("First day after"),
        Optional(),
        description=_(
            "The period ends with the day before this one. Leave it empty for what the kind has:"
            " the calendar year, or twelve months."
        ),
    )

    @classmethod
    def about(cls, subject: Organisation | Membership) -> Self:
        """Offer the tiers, and to a member the period that comes next in its own."""
        form = cls()
        tiers = [
            SelectChoice(str(each.id), localized_text(each, "name")) for each in cluster.tiers()
        ]
        form.tier.choices = tiers if len(tiers) < 2 else [SelectChoice("", _("Choose")), *tiers]
        if not form.is_submitted():
            periods = subject.periods if isinstance(subject, Membership) else ()
            begins = max((p.to_on for p in periods), default=cluster.today(now=request_time()))
            form.from_on.data = begins
            form.tier.data = next((str(p.tier_id) for p in periods if p.to_on == begins), None)
            if isinstance(subject, Membership) and form.tier.data in {t.value for t in tiers}:
                form.to_on.data = form.chosen_end(subject.ends_on)
        return form

    def chosen_end(self, ends_on: date | None = None) -> date:
        """Return the first day after: as typed, or the tier's, but none past a last day."""
        from_on, typed = require_found(self.from_on.data), self.to_on.data
        usual = first_period(self.chosen_tier().year, from_on)[1]
        return typed or (min(usual, ends_on) if ends_on and ends_on > from_on else usual)

    def chosen_tier(self) -> MembershipTier:
        """Return the tier that was chosen."""
        tiers = {str(tier.id): tier for tier in cluster.tiers()}
        return tiers[str(self.tier.data)]


class EndMembershipForm(Form):
    """End a membership."""

    edited_version = EditedVersion()
    ends_on = day_field(
        _("First day without membership"),
        description=_(
            "It counts until the day before. The member gets an e-mail on this day alone, and"
            " none if it has lapsed. If it is not today, tell them yourself."
        ),
    )
    reason = SelectField(
        _("Why?"),
        [InputRequired(_("Choose a reason."))],
        choices=choices(BY_HAND),
        coerce=WordField(EndReason),
    )

    @classmethod
    def about(cls, membership: Membership) -> Self:
        """Begin with the end that is set, else today, and remember which membership was read."""
        form = cls()
        if not form.is_submitted():
            form.edited_version.data = membership.version
            form.ends_on.data = membership.ends_on or cluster.today(now=request_time())
            form.reason.data = membership.end_reason
        if membership.end_reason and membership.end_reason not in BY_HAND:
            form.reason.choices = [SelectChoice("", _("Choose a reason.")), *choices(BY_HAND)]
        return form


class AgreementForm(Form):
    """When a member signed its agreement on paper."""

    agreement_on = day_field(
        _("When was it signed?"), Optional(), description=_("Leave it empty if there is none.")
    )

    def validate_agreement_on(self, field: DayField) -> None:
        """Refuse a day that has not come."""
        if field.data and field.data > cluster.today(now=request_time()):
            raise ValidationError(_("Choose a day that is not to come."))


class SuspendForm(Form):
    """Suspend a membership."""

    from_on = day_field(_("First day of the suspension"))
    to_on = day_field(
        _("First day after it"), Optional(), description=_("Leave it empty while it is not known.")
    )

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin with today."""
        form = cls()
        if not form.is_submitted():
            form.from_on.data = cluster.today(now=request_time())
        return form


class TierForm(Form):
    """A kind of membership."""

    edited_version = EditedVersion()
    code = line_field(
        _("Code"),
        InputRequired(_("Write a code.")),
        Regexp(r"[a-z0-9-]+\Z", message=_("Write small letters, digits and dashes.")),
        most=30,
        description=_("Short and lasting. It is not changed later."),
    )
    name_en = line_field(_("Name in English"), InputRequired(_("Write a name.")))
    name_nb = line_field(_("Name in Norwegian"), InputRequired(_("Write a name.")))
    rank = WholeField(
        _("Place in the list"),
        [InputRequired(_("Write a number.")), InRange(1, 99)],
        default=rank_of_newest,
        description=_(
            "1 is the highest. Members read the news for every kind in the same place or further"
            " down, also what is published already."
        ),
    )
    about_en = text_field(
        _("Who it is for, in English"),
        most=600,
        description=_("Shown to those who would like to join, in a sentence or two."),
    )
    about_nb = text_field(_("Who it is for, in Norwegian"), most=600)
    seats = WholeField(
        _("People who may take part"),
        [Optional(), InRange(1, 9999)],
        description=_("Left empty, there is no limit."),
    )
    votes = WholeField(
        _("Votes in the members’ assembly"),
        [InputRequired(_("Write a number.")), InRange(0, 99)],
        description=_(
            "More than one counts only where the terms of membership count votes by kind."
        ),
        default=1,
    )
    year = SelectField(
        _("A period is"),
        [InputRequired(_("Choose one."))],
        choices=choices(MembershipYear),
        coerce=WordField(MembershipYear),
    )
    open_to_apply = BooleanField(_("Offered to new members"), default=True)

    @classmethod
    def about(cls, tier: MembershipTier | None = None) -> Self:
        """Fill in what is kept; a code that was given once stays."""
        form = cls(obj=tier, edited_version=tier.version if tier else 0)
        if tier:
            form.code.render_kw = {"readonly": True}
        return form

    def terms(self) -> tiers_service.TierTerms:
        """Return what it gives, and for how long."""
        return tiers_service.TierTerms(
            about_en=self.about_en.data or "",
            about_nb=self.about_nb.data or "",
            seats=self.seats.data,
            votes=self.votes.data,
            year=self.year.data,
        )
