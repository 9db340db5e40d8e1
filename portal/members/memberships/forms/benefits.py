"""Forms about what a tier promises, and what was used of it."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional, Regexp

from portal.members.accounts.forms.fields import line_field
from portal.members.memberships.forms.memberships import day_field
from portal.members.memberships.queries import benefits
from portal.members.memberships.service.benefits import BenefitTerms, UseDetails
from portal.members.organisations.rules.memberships import CORRECTED_WITHIN
from portal.models import Benefit, BenefitYear, Membership, MembershipTier
from portal.platform import cluster
from portal.platform.auth.who import request_time
from portal.platform.language import localized_text
from portal.web.forms.fields import InRange, NewKey, WholeField
from portal.web.forms.form import EditedVersion, Form
from portal.web.forms.words import WordField, choices

WRITE_NUMBER = _("Write a number.")


class BenefitForm(Form):
    """What a tier promises."""

    edited_version = EditedVersion()
    key = line_field(
        _("Key"),
        InputRequired(_("Write a key.")),
        Regexp(r"[a-z0-9-]+\Z", message=_("Write small letters, digits and dashes.")),
        most=40,
        description=_("The same key in several kinds of membership is the same benefit."),
    )
    label_en = line_field(_("Name in English"), InputRequired(_("Write a name.")))
    label_nb = line_field(_("Name in Norwegian"), InputRequired(_("Write a name.")))
    quantity = WholeField(_("How much"), [InputRequired(WRITE_NUMBER), InRange(1, 100_000)])
    unit_en = line_field(
        _("Of what, in English"), most=40, description=_("Such as “tickets” or “hours”.")
    )
    unit_nb = line_field(_("Of what, in Norwegian"), most=40)
    year = SelectField(
        _("For"),
        [InputRequired()],
        choices=choices(BenefitYear),
        coerce=WordField(BenefitYear),
    )
    rank = WholeField(
        _("Place in the list"), [InputRequired(WRITE_NUMBER), InRange(1, 99)], default=1
    )
    withdrawn = BooleanField(_("Not promised any more"))

    @classmethod
    def about(cls, subject: MembershipTier | Benefit) -> Self:
        """Fill in what is kept of a benefit; its key stays."""
        if isinstance(subject, MembershipTier):
            return cls(edited_version=0)
        withdrawn = subject.withdrawn_on is not None
        form = cls(obj=subject, withdrawn=withdrawn, edited_version=subject.version)
        form.key.render_kw = {"readonly": True}
        return form

    def promise(self) -> BenefitTerms:
        """Return the answers as the service takes them."""
        return BenefitTerms(
            label_en=self.label_en.data or "",
            label_nb=self.label_nb.data or "",
            quantity=self.quantity.data,
            unit_en=self.unit_en.data or "",
            unit_nb=self.unit_nb.data or "",
            year=self.year.data,
            rank=self.rank.data,
        )


class UseForm(Form):
    """That a member used some of a benefit."""

    key = NewKey()
    benefit = SelectField(_("Benefit"), [InputRequired(_("Choose a benefit."))])
    used_on = day_field(_("Day"))
    quantity = WholeField(
        _("How much"),
        [InputRequired(WRITE_NUMBER), InRange(1, 100_000)],
        default=1,
    )
    reference = line_field(
        _("For what"), Optional(), most=120, description=_("Such as the event or the story.")
    )
    goodwill = BooleanField(
        _("Goodwill"), description=_("Given beyond the promise, and not counted against it.")
    )

    @classmethod
    def about(cls, membership: Membership) -> Self:
        """Offer what the member has a right to today or had lately, and today."""
        form, today = cls(), cluster.today(now=request_time())
        form.promised = benefits.promised_benefits(membership, today=today)
        lately = benefits.promised_benefits(membership, today=today - CORRECTED_WITHIN)
        keys = {each.key for each in form.promised}
        offered = [*form.promised, *(each for each in lately if each.key not in keys)]
        form.benefit.choices = [
            SelectChoice(str(each.id), localized_text(each, "label")) for each in offered
        ]
        if not form.is_submitted():
            form.used_on.data = today
        return form

    def use(self) -> UseDetails:
        """Return the answers as the service takes them."""
        return UseDetails(
            used_on=self.used_on.data,
            quantity=self.quantity.data,
            reference=self.reference.data or "",
            goodwill=self.goodwill.data,
        )
