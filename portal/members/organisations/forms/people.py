"""Forms about who belongs to an organisation."""

from flask_babel import lazy_gettext as _
from wtforms import SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired

from portal.members.accounts.forms import throttling
from portal.members.accounts.forms.fields import email_field, text_field
from portal.members.organisations.service import invitations
from portal.models import AffiliationRole, Invitation, Organisation
from portal.platform import language
from portal.platform.auth.who import current_actor
from portal.platform.language import NAMES
from portal.web.forms.form import BlankForm, Form
from portal.web.forms.words import WordField, choices

ROLES = (AffiliationRole.MEMBER, AffiliationRole.REPRESENTATIVE, AffiliationRole.ADMINISTRATOR)
EXPLAINED = _(
    "Members edit drafts. Representatives also submit, accept and withdraw. Administrators also"
    " manage people and the page."
)


def role_field() -> SelectField:
    """Make a field for what somebody is in an organisation."""
    return SelectField(
        _("Role"),
        [InputRequired(_("Choose a role."))],
        choices=choices(ROLES),
        coerce=WordField(AffiliationRole),
        description=EXPLAINED,
    )


class InviteForm(Form):
    """Invite somebody by mail."""

    email = email_field(_("E-mail address"))
    role = role_field()
    language = SelectField(
        _("Language of the e-mail"),
        choices=[SelectChoice(key, name) for key, name in NAMES.items()],
    )
    message = text_field(_("A message to them"), most=500)

    @classmethod
    def about(cls, organisation: Organisation) -> "InviteForm":
        """Write in the language of the one who invites, unless they choose another.

        Strangers are sent no words of an organisation that nobody confirmed.
        """
        form = cls()
        if organisation.confirmed_at is None:
            del form.message
        if not form.is_submitted():
            form.language.data = language.current()
        return form

    def read(self) -> None:
        """Count the letter."""
        super().read()
        if self.accepted:
            throttling.count_letter(f"invite-{current_actor().id}", self.email.data)

    def invitee(self) -> invitations.Invitee:
        """Return whom the service invites."""
        return invitations.Invitee(
            email=self.email.data,
            role=self.role.data,
            message=self.message.data or "" if self.message else "",
            language=self.language.data,
        )


class AskAgainForm(Form):
    """Ask for the letter of an invitation again."""

    email = ""

    @classmethod
    def about(cls, invitation: Invitation | None) -> "AskAgainForm":
        """Remember who was invited."""
        form = cls()
        form.email = invitation.email if invitation else ""
        return form

    def read(self) -> None:
        """Count the letter."""
        super().read()
        if self.accepted:
            throttling.count_letter("invitation", self.email)


class RoleForm(Form):
    """Change what somebody is."""

    role = role_field()


class AcceptRequestForm(BlankForm):
    """Let somebody join, as what the organisation decides."""

    role = role_field()
