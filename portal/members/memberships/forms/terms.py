"""Forms about memberships as staff keep them: terms, another kind, exclusions, answers."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired

from portal.members.accounts.forms.fields import text_field
from portal.members.memberships.forms.memberships import day_field
from portal.members.memberships.queries import terms as terms_queries
from portal.members.memberships.rules import periods
from portal.members.memberships.service.terms import StatuteTerms
from portal.models import (
    Membership,
    MembershipTier,
    ResignationTakes,
    TierRequest,
    TierRequestTakes,
    VotesCounted,
)
from portal.platform import cluster
from portal.platform.auth.who import request_time
from portal.platform.language import localized_text
from portal.web.forms.fields import InRange, WholeField
from portal.web.forms.form import BlankForm, EditedVersion, Form
from portal.web.forms.reasons import ReasonInBothLanguages
from portal.web.forms.words import WordField, choices

WRITE_NUMBER = _("Write a number.")


class ChangeTierForm(Form):
    """Give a membership another tier from a day on."""

    tier = SelectField(_("New kind of membership"), [InputRequired(_("Choose a kind."))])
    from_on = day_field(
        _("From"), description=_("The period that runs ends the day before, and goes on in this.")
    )

    @classmethod
    def about(cls, membership: Membership) -> Self:
        """Offer the tiers, from today; the one that it is of stands first in the form."""
        form = cls()
        tiers = [
            SelectChoice(str(each.id), localized_text(each, "name")) for each in cluster.tiers()
        ]
        form.tier.choices = [SelectChoice("", _("Choose")), *tiers]
        if not form.is_submitted():
            form.from_on.data = today = cluster.today(now=request_time())
            present = periods.period_on(membership.periods, today)
            form.tier.data = str(present.tier_id) if present else None
        return form

    def chosen_tier(self) -> MembershipTier:
        """Return the tier that was chosen."""
        tiers = {str(tier.id): tier for tier in cluster.tiers()}
        return tiers[str(self.tier.data)]


class AgreeForm(Form):
    """Agree to what a member asks for; of a change at once, from which day."""

    from_on = day_field(
        _("From"), description=_("The period that runs ends the day before, and goes on in this.")
    )

    @classmethod
    def about(cls, row: TierRequest) -> Self:
        """Propose today; what begins with a period needs no day."""
        form = cls()
        if row.takes is not TierRequestTakes.AT_ONCE:
            del form.from_on
        elif not form.is_submitted():
            form.from_on.data = cluster.today(now=request_time())
        return form


class RefuseForm(ReasonInBothLanguages, BlankForm):
    """Do not agree to what a member asks for."""

    reason = text_field(
        _("Reason"),
        InputRequired(_("Write the reason.")),
        most=1000,
        description=_("The member reads it."),
    )


class ExcludeForm(ReasonInBothLanguages):
    """Exclude a member."""

    reason = text_field(
        _("Reason"),
        InputRequired(_("Write the reason.")),
        most=2000,
        description=_("The member is told it when the exclusion is decided."),
    )
    from_on = day_field(_("First day without membership"))

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin with today."""
        form = cls()
        if not form.is_submitted():
            form.from_on.data = cluster.today(now=request_time())
        return form


class TermsForm(Form):
    """What the statutes say of membership."""

    edited_version = EditedVersion()
    grace_days = WholeField(
        _("Days of grace"),
        [InputRequired(WRITE_NUMBER), InRange(0, 365)],
        description=_("For so long after its last day a membership that was not renewed counts."),
    )
    reinstatement_months = WholeField(
        _("Months in which a lapsed member may come back"),
        [InputRequired(WRITE_NUMBER), InRange(0, 120)],
        description=_("With the same number; who comes later gets a new one."),
    )
    resignation = SelectField(
        _("When notice takes effect"),
        [InputRequired()],
        choices=choices(ResignationTakes),
        coerce=WordField(ResignationTakes),
    )
    notice_months = WholeField(
        _("Months of notice"),
        [InputRequired(WRITE_NUMBER), InRange(0, 24)],
        description=_("Only where notice takes effect after them."),
    )
    votes_counted = SelectField(
        _("Votes of a member"),
        [InputRequired()],
        choices=choices(VotesCounted),
        coerce=WordField(VotesCounted),
        default=VotesCounted.ONE_EACH,
        description=_("It holds for votes that have not opened yet."),
    )
    outside_deputies = BooleanField(
        _("A member may let another member’s representative vote for it"),
        description=_("Once you untick it, deputies from other members cannot vote any more."
                      " Votes that are cast stay."),
    )  # fmt: skip

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Show the terms that hold."""
        row = terms_queries.terms()
        return cls(obj=row, edited_version=row.version or 0)  # the defaults have no version

    def terms(self) -> StatuteTerms:
        """Return the answers as the service takes them."""
        return StatuteTerms(
            grace_days=self.grace_days.data,
            reinstatement_months=self.reinstatement_months.data,
            resignation=self.resignation.data,
            notice_months=self.notice_months.data,
            votes_counted=self.votes_counted.data,
            outside_deputies=bool(self.outside_deputies.data),
        )
