"""Forms to begin, send and withdraw an application."""

from typing import Self
from uuid import UUID

from flask import request
from flask_babel import lazy_gettext as _
from wtforms import BooleanField, HiddenField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired

from portal.models import Standing
from portal.platform.auth.who import current_actor
from portal.platform.language import translate_sentence
from portal.programmes.queries.answers import Questionnaire
from portal.programmes.service.applications import CHANGED
from portal.web.forms.fields import MaxLength, Prose
from portal.web.forms.form import BlankForm, Form, SeenFingerprint
from portal.web.forms.organisations import OrganisationField


class BeginForm(Form):
    """For which of one's organisations to apply; who has one is not asked."""

    organisation = SelectField(_("Apply for"), coerce=str)
    proposed: Standing | None

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Offer the person's organisations; choose that of the link, or the one they act for."""
        actor = current_actor()
        by_id = {str(each.organisation_id): each for each in actor.standings}
        proposed = by_id.get(request.args.get("for", ""), actor.acting)
        form = cls(data={"organisation": str(proposed.organisation_id) if proposed else ""})
        form.proposed = proposed
        form.organisation.choices = [
            SelectChoice(id, each.organisation_name) for id, each in by_id.items()
        ]
        if not form.organisation.raw_data and proposed:
            form.organisation.data = str(proposed.organisation_id)
        return form


class ForOrganisationForm(Form):
    """For which organisation staff do something."""

    organisation = OrganisationField(_("Organisation"))
    found_id: UUID

    def read(self) -> None:
        """Store the id of the organisation that was found."""
        super().read()
        if self.organisation.found:
            self.found_id = self.organisation.found.id


class SendForm(Form):
    """The last question before an application is sent. `seen` is what was read before it."""

    seen = HiddenField()
    confirm = BooleanField(
        _("What we wrote is true, and I may send it for the organisation"),
        validators=[InputRequired(_("Confirm this, then send."))],
    )

    @classmethod
    def about(cls, questionnaire: Questionnaire) -> Self:
        """Remember what is on the screen."""
        return cls(data={"seen": questionnaire.fingerprint})

    def show(self, fingerprint: str) -> None:
        """Remember the answers on the screen, and say if others were read."""
        if self.seen.data and self.seen.data != fingerprint:
            self.confirm.errors = [translate_sentence(CHANGED)]
        self.seen.data = fingerprint


class BeginForOthersForm(ForOrganisationForm):
    """For which organisation staff begin a draft, on the phone with it."""


class DropForm(BlankForm):
    """The changes that are dropped: `seen` is what was read of them."""

    seen = HiddenField()


class WithdrawForm(BlankForm):
    """Why an application is withdrawn, for whoever wants to say."""

    seen = SeenFingerprint()
    reason = Prose(
        _("Why do you withdraw?"),
        description=_("You need not say. The programme team reads it."),
        validators=[MaxLength(1000)],
    )
