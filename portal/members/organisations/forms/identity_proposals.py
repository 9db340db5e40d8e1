"""Forms about names and numbers of organisations."""

from flask_babel import lazy_gettext as _
from wtforms.validators import InputRequired

from portal.members.accounts.forms import throttling
from portal.members.accounts.forms.fields import line_field, text_field
from portal.members.organisations import policy
from portal.members.organisations.forms.organisations import NumberForm
from portal.members.organisations.queries.identity_proposals import open_proposal
from portal.members.organisations.rules import organisations
from portal.members.organisations.service import identity_proposals
from portal.models import Organisation
from portal.platform.auth.who import current_actor
from portal.web.forms.form import BlankForm, EditedVersion


class IdentityForm(NumberForm):
    """What an organisation is called, and where it is registered."""

    edited_version = EditedVersion()
    display_name = line_field(
        _("Name"),
        InputRequired(_("Write the name that people use.")),
        description=_("As people say it, without AS or Ltd."),
    )
    legal_name = line_field(
        _("Full legal name"), InputRequired(_("Write the name as it is registered."))
    )
    message = text_field(
        _("A message to the cluster’s staff"),
        most=500,
        description=_("What changed, and where it can be looked up."),
    )

    @classmethod
    def about(cls, organisation: Organisation) -> "IdentityForm":
        """Fill in what waits, else what is kept. Staff change it at once, and write to nobody."""
        if not policy.checks_identity(current_actor(), organisation):
            form = cls(obj=open_proposal(organisation) or organisation)
            del form.edited_version
            return form
        form = cls(obj=organisation)
        del form.message
        if form.edited_version.data is None:
            form.edited_version.data = organisation.version
        return form

    def read(self) -> None:
        """Count the e-mail that a proposal sends to staff."""
        super().read()
        if self.accepted and "message" in self:
            throttling.count_letter_to_staff(current_actor().id)

    def identity(self) -> identity_proposals.Identity:
        """Return what the service checks."""
        kind = self.number_kind.data
        return identity_proposals.Identity(
            display_name=self.display_name.data or "",
            legal_name=self.legal_name.data or "",
            number_kind=kind,
            number=organisations.tidy_number(kind, self.number.data or ""),
            country=self.where(),
        )


class DeclineForm(BlankForm):
    """Why a change is not made."""

    reason = text_field(
        _("Why not?"),
        InputRequired(_("Write the reason: they read it.")),
        most=500,
        description=_("Goes to whoever asked for the change."),
    )
