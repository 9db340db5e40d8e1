"""Forms about runs of renewals."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import Optional

from portal.members.memberships.forms.memberships import day_field
from portal.members.memberships.queries.renewals import SOON
from portal.models import MembershipTier
from portal.platform import cluster
from portal.platform.auth.who import request_time
from portal.platform.language import localized_text
from portal.web.forms.fields import NewKey
from portal.web.forms.form import Form, VersionedForm


class StartForm(VersionedForm, Form):
    """Start a run as it was shown."""


class RenewalsForm(Form):
    """Which memberships a run renews."""

    key = NewKey()
    last_from = day_field(_("The period ends on this day or later"))
    last_until = day_field(_("The period ends on this day or earlier"))
    tier = SelectField(_("Kind of membership"), [Optional()])

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Propose what runs out in the next weeks, or did and has not lapsed."""
        form = cls()
        form.every_tier = {str(tier.id): tier for tier in cluster.tiers()}
        tiers = [
            SelectChoice(id, localized_text(tier, "name")) for id, tier in form.every_tier.items()
        ]
        form.tier.choices = [SelectChoice("", _("Every kind")), *tiers]
        if not form.is_submitted():
            today = cluster.today(now=request_time())
            form.last_from.data, form.last_until.data = today - cluster.grace(), today + SOON
        return form

    def chosen_tier(self) -> MembershipTier | None:
        """Return the tier that was chosen, if any."""
        tiers = {str(tier.id): tier for tier in cluster.tiers()}
        return tiers.get(str(self.tier.data))
