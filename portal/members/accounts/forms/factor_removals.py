"""Lost factors, and who has to have any."""

from flask_babel import lazy_gettext as _
from wtforms import BooleanField
from wtforms.validators import InputRequired

from portal.members.accounts.forms import throttling
from portal.members.accounts.forms.fields import text_field
from portal.models import Cluster, LoginSession
from portal.platform.auth.sessions import half_session
from portal.platform.auth.who import request_time
from portal.web.forms.fields import InRange, WholeField
from portal.web.forms.form import BlankForm, Form, VersionedForm


class LostForm(Form):
    """Say what happened to what one signs in with."""

    reason = text_field(
        _("What happened?"),
        InputRequired(_("Tell us what happened.")),
        most=500,
        description=_("For example: my phone fell into the sea. Write no passwords here."),
    )
    half: LoginSession | None = None

    @classmethod
    def about(cls, *_subjects: object) -> "LostForm":
        """Find the session that waits in this browser."""
        form = cls()
        form.half = half_session(now=request_time())
        return form

    def read(self) -> None:
        """Count the request."""
        super().read()
        if self.accepted and self.half is not None:
            throttling.count_letter("lost-factors", self.half.person.email)


class CheckForm(BlankForm):
    """How one of us made sure who is asking."""

    note = text_field(
        _("How did you make sure who it is?"),
        InputRequired(_("Write how you made sure.")),
        most=500,
        description=_("For example: I called the number that we had before, and saw them on video."
                      " All administrators read this."),
    )  # fmt: skip


class DeclineForm(CheckForm):
    """Why a request is declined."""

    note = text_field(
        _("Why?"),
        InputRequired(_("Write why.")),
        most=500,
        description=_("All administrators read this."),
    )


class DemandForm(VersionedForm, Form):
    """Who has to have a second factor, and how long they have to set one up."""

    demanded = BooleanField(
        _("Staff and administrators of organisations need a second factor"),
        description=_("A passkey or an authenticator app. Without one, their roles count for"
                      " nothing once their days are over, until they have set one up."),
    )  # fmt: skip
    days = WholeField(
        _("Days to set it up"),
        [
            InputRequired(_("Write a number of days.")),
            InRange(0, 90),
        ],
        description=_("Counted from when somebody got their role, or from when this began."),
    )

    @classmethod
    def about(cls, row: Cluster) -> "DemandForm":
        """Show what holds now."""
        held = {"demanded": row.factors_from is not None, "days": row.factor_days}
        return cls(data=held | {"edited_version": row.version})
