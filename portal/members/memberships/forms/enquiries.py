"""Forms for enquiries about membership."""

from flask_babel import lazy_gettext as _
from wtforms.validators import InputRequired

from portal.members.accounts.forms import throttling
from portal.members.accounts.forms.fields import email_field, line_field, name_field, text_field
from portal.members.memberships.service import enquiries
from portal.platform import language
from portal.web.forms.fields import FormKey
from portal.web.forms.form import Form


class EnquiryForm(Form):
    """Tell the cluster that you would like to join."""

    key = FormKey()
    organisation_name = line_field(
        _("Your organisation"),
        InputRequired(_("Write the name of your organisation.")),
        render_kw={"autocomplete": "organization"},
    )
    name = name_field(_("Your name"))
    email = email_field(_("Your e-mail address"))
    phone = line_field(_("Phone"), most=30, render_kw={"autocomplete": "tel"})
    message = text_field(_("What would you like to know?"))

    def read(self) -> None:
        """Count the letters that this will send."""
        super().read()
        if self.accepted:
            throttling.count_letter("enquiry", self.email.data)

    def enquiry(self) -> enquiries.Enquiry:
        """Return what the service keeps."""
        return enquiries.Enquiry(
            organisation_name=self.organisation_name.data or "",
            name=self.name.data or "",
            email=self.email.data,
            phone=self.phone.data or "",
            message=self.message.data or "",
            language=language.current(),
        )


class EnquiryNoteForm(Form):
    """What was answered, in a line or two."""

    note = text_field(_("Note for colleagues"), most=1000)
