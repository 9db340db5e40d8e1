"""Forms for staff."""

from flask import request
from flask_babel import lazy_gettext as _
from wtforms import RadioField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired

from portal.members.accounts.forms import throttling
from portal.models import StaffRole
from portal.web.forms.fields import FormKey
from portal.web.forms.form import BlankForm, Form
from portal.web.forms.invitees import InvitationForm
from portal.web.forms.words import WordField

#: What each role is for: who gives one reads it.
DUTIES = {
    StaffRole.PROGRAMMES: _(
        "Programmes: calls, applications, cohorts, mentors, initiatives, aid and reports to funders"
    ),
    StaffRole.EVENTS: _("Events: events, delegations and who comes"),
    StaffRole.EDITOR: _("Editor: news and the texts of the portal"),
    StaffRole.MEMBERSHIP: _(
        "Membership: members and their people, prices, boards, votes, the strategy and the label"
    ),
    StaffRole.ADMINISTRATOR: _("Administrator: all of this, who has which role, and the settings"),
}


def staff_role_field() -> RadioField:
    """Make a field for what somebody does for the cluster."""
    return RadioField(
        _("Role"),
        [InputRequired(_("Choose a role."))],
        choices=[SelectChoice(role.value, duties) for role, duties in DUTIES.items()],
        coerce=WordField(StaffRole),
    )


class GrantForm(BlankForm):
    """Give somebody a role in the staff."""

    role = staff_role_field()


class InviteStaffForm(InvitationForm):
    """Give somebody a role by their address, whether or not they have an account."""

    role = staff_role_field()
    key = FormKey()


class UnlockForm(Form):
    """Let somebody try to sign in again. The counters are kept apart, so they are set here."""

    def read(self) -> None:
        """Forget the tries that were counted."""
        super().read()
        if self.accepted:
            throttling.lift_locks((request.view_args or {})["id"])
