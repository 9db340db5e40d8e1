"""What is asked about people who stand for election."""

from flask_babel import lazy_gettext as _
from wtforms import EmailField
from wtforms.validators import InputRequired

from portal.core.addresses import email_address
from portal.web.forms.addresses import ADDRESS
from portal.web.forms.fields import MaxLength, Prose
from portal.web.forms.form import BlankForm
from portal.web.forms.organisations import OrganisationField


class CandidateForm(BlankForm):
    """Somebody who stands for election."""

    address = EmailField(
        _("E-mail address"),
        filters=[email_address],
        validators=[InputRequired(_("Write an e-mail address.")), *ADDRESS],
    )
    organisation = OrganisationField(
        _("For which organisation?"),
        optional=True,
        description=_(
            "Its number or its name as it is listed. If left empty, they stand as an individual,"
            " or for the organisation they already sit for."
        ),
    )
    about_them = Prose(
        _("About them"),
        description=_("Members read it before they vote."),
        validators=[MaxLength(1000)],
    )
