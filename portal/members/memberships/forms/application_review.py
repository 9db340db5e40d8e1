"""What staff fill in about an application."""

from datetime import timedelta
from typing import Self
from uuid import UUID

from flask_babel import lazy_gettext as _
from wtforms import HiddenField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired

from portal.members.accounts.forms.fields import text_field
from portal.members.memberships.queries import applications
from portal.models import MembershipApplication
from portal.platform.auth.who import request_time
from portal.platform.cluster import today
from portal.web.forms.fields import DayField
from portal.web.forms.form import BlankForm, Form, VersionedForm
from portal.web.forms.reasons import ReasonInBothLanguages

#: What is offered when somebody puts an application off.
A_WHILE = timedelta(days=30)


class AskForm(BlankForm):
    """A question to the applicants."""

    question = text_field(
        _("Your question"),
        InputRequired(_("Write a question.")),
        most=4000,
        description=_("They read it in an e-mail and answer here."),
    )


class DeferForm(ReasonInBothLanguages):
    """Until when an application is put off, and why."""

    until = DayField(_("Until"), [InputRequired(_("Choose a day."))])
    reason = text_field(
        _("Why?"), InputRequired(_("Say why.")), most=1000, description=_("The applicants read it.")
    )

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Suggest a while."""
        form = cls()
        if not form.is_submitted():
            form.until.data = today(now=request_time()) + A_WHILE
        return form


class ResumeForm(BlankForm):
    """Take an application up again, from the state that was on the screen."""

    shown = HiddenField()


class ApproveForm(Form):
    """The first day of the membership."""

    from_on = DayField(_("First day of the membership"), [InputRequired(_("Choose a day."))])

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin with today."""
        form = cls()
        if not form.is_submitted():
            form.from_on.data = today(now=request_time())
        return form


class DeclineForm(VersionedForm, ReasonInBothLanguages):
    """Why an application is declined."""

    reason = text_field(
        _("Why?"),
        InputRequired(_("Say why.")),
        most=2000,
        description=_("The applicants read it, followed by what they can do about it."),
    )


class AssignForm(Form):
    """Who looks after an application."""

    handler = SelectField(_("Who looks after it"), [InputRequired(_("Choose a colleague."))])

    @classmethod
    def about(cls, row: MembershipApplication) -> Self:
        """Offer those who look after membership now."""
        form = cls()
        form.handler.choices = [
            SelectChoice(str(each.id), each.name)
            for each in applications.handlers(now=request_time())
        ]
        is_handled = str(row.handler_id) in {each.value for each in form.handler.choices}
        if not is_handled:
            form.handler.choices.insert(0, SelectChoice("", _("Nobody yet")))
        if not form.is_submitted():
            form.handler.data = str(row.handler_id) if is_handled else ""
        return form

    def chosen_handler_id(self) -> UUID:
        """Return the colleague who was chosen."""
        return UUID(str(self.handler.data))
