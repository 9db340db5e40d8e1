"""The form about who takes over."""

from uuid import UUID

from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, EmailField, Field, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import Optional, StopValidation

from portal.core.addresses import email_address
from portal.members.accounts.forms import throttling
from portal.members.organisations.queries import successions
from portal.models import Succession
from portal.platform.auth.who import current_actor
from portal.web.forms.addresses import ADDRESS
from portal.web.forms.form import Form


class SuccessorForm(Form):
    """Choose a colleague, or invite somebody."""

    successor = SelectField(
        _("Who takes over?"), description=_("Only colleagues whom our letters reach are listed.")
    )
    email = EmailField(
        _("Or invite somebody by e-mail"),
        [Optional(), *ADDRESS],
        filters=[email_address],
        description=_("They take over when they accept."),
    )
    ends = BooleanField(
        _("The earlier holder does not work here any more"),
        description=_("Ends what they still are in the organisation, when a colleague takes over."),
    )

    @classmethod
    def about(cls, row: Succession) -> "SuccessorForm":
        """Offer the colleagues."""
        form = cls()
        form.successor.choices = [
            SelectChoice("", gettext("Choose a colleague")),
            *(SelectChoice(str(row.id), row.name) for row in successions.colleagues(row)),
        ]
        return form

    def validate_successor(self, field: Field) -> None:
        """Require either a colleague or an address, not both."""
        if bool(field.data) == bool(self.email.data):
            raise StopValidation(_("Choose a colleague, or write an address to invite."))

    def validate_ends(self, field: Field) -> None:
        """Refuse to promise an end that an invitation does not bring about."""
        if field.data and self.email.data:
            raise StopValidation(
                _("An invitation ends no role. Leave this out, and end it on the list of people.")
            )

    def read(self) -> None:
        """Count the letter."""
        super().read()
        if self.accepted and self.email.data:
            throttling.count_letter(f"invite-{current_actor().id}", self.email.data)

    def chosen_successor_id(self) -> UUID | None:
        """Return the colleague who was chosen."""
        return UUID(self.successor.data) if self.successor.data else None
