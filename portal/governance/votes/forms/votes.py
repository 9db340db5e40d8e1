"""What is asked of those who vote, or let somebody else vote for them."""

from typing import Self
from uuid import UUID

from flask_babel import lazy_gettext as _
from wtforms import EmailField, RadioField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional, StopValidation

from portal.core.addresses import email_address
from portal.core.errors import Clash, Mistake
from portal.governance.votes.forms.ballots import as_id
from portal.governance.votes.presentation import name_option
from portal.governance.votes.queries import deputies as queries
from portal.governance.votes.queries.electorate import VotingRight
from portal.platform.auth.who import request_time
from portal.web.forms.addresses import ADDRESS
from portal.web.forms.checkboxes import TickField
from portal.web.forms.choices import distinct_names
from portal.web.forms.form import Form, SeenFingerprint


class CastForm(Form):
    """The vote of an organisation."""

    chosen = RadioField(
        _("Your vote"),
        coerce=as_id,
        validators=[InputRequired(_("Choose what you vote for."))],
    )

    @classmethod
    def about(cls, right: VotingRight) -> "CastForm":
        """Offer what can be chosen: one thing, or as many candidates as there are seats."""
        form = SeveralForm() if right.ballot.seats > 1 else CastForm()
        form.chosen.choices = [
            SelectChoice(option.id, name_option(option)) for option in right.ballot.options
        ]
        return form

    def choice(self) -> set[UUID]:
        """Return what was chosen."""
        return {self.chosen.data}


class SeveralForm(CastForm):
    """The same where there are several seats."""

    chosen = TickField(
        _("Your vote"),
        coerce=as_id,
        validators=[InputRequired(_("Choose what you vote for."))],
    )

    def choice(self) -> set[UUID]:
        """Return what was chosen."""
        return set(self.chosen.data)


class DeputyForm(Form):
    """Who votes for an organisation: a colleague, or where statutes allow it, another member."""

    colleague = SelectField(_("Colleague"), coerce=as_id)
    address = EmailField(
        _("E-mail address of another member’s representative"),
        filters=[email_address],
        validators=[Optional(), *ADDRESS],
    )
    seen = SeenFingerprint()

    @classmethod
    def about(cls, right: VotingRight) -> Self:
        """Offer the colleagues who do not vote anyway."""
        form = cls()
        form.seen.current = str(right.deputy_id)
        colleagues = queries.colleagues(right.organisation_id, now=request_time())
        names = distinct_names([(row.id, row.name, row.email) for row in colleagues])
        form.colleague.choices = [
            SelectChoice("", _("Choose a colleague")),
            *(SelectChoice(id, name) for id, name in names.items()),
        ]
        if not queries.allows_outside_deputies():
            del form.address
        return form

    def validate_colleague(self, field: SelectField) -> None:
        """Require one of the two."""
        address = "address" in self and self.address.data
        if bool(field.data) == bool(address):
            both = _("Choose a colleague or write an address, not both.")
            raise StopValidation(both if address else _("Choose a colleague."))

    def refuse(self, refusal: Mistake | Clash) -> None:
        """Show the mistake; the page then names the deputy of the moment."""
        super().refuse(refusal)
        self.seen.data = self.seen.current
