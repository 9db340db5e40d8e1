"""What staff fill in to ask people to read in a stage."""

from collections.abc import Mapping, Sequence
from typing import Self

from flask_babel import gettext, lazy_gettext as _
from wtforms.fields import SelectChoice
from wtforms.validators import ValidationError

from portal.core.addresses import email_address, name_beside, split_people
from portal.models import CallStage, ResultRow
from portal.platform import cluster
from portal.platform.invitees import InvitedPerson
from portal.programmes.forms.decisions import TEXT
from portal.programmes.queries import reviews as queries
from portal.programmes.rules.answer_values import is_email
from portal.web.forms.checkboxes import TickField
from portal.web.forms.choices import as_id
from portal.web.forms.fields import Prose
from portal.web.forms.form import Form
from portal.web.forms.invitees import InvitationFields

LONGEST_NAME = 120


class AskReviewersForm(Form):
    """Whom to ask: people who read for the programme before, and others by their addresses."""

    earlier = TickField(
        _("Who read for this programme before"),
        coerce=as_id,
        validate_choice=False,  # the service skips those who are invited already
    )
    people = Prose(
        _("E-mail addresses"),
        description=_("One a line, or copied from an e-mail. Write the name, too, of somebody who"
                      " is new here: Kari Moe, kari@example.org"),
        validators=[TEXT],
    )  # fmt: skip
    language = InvitationFields.language
    former_reviewers: Sequence[ResultRow] = ()

    @classmethod
    def about(cls, stage: CallStage) -> Self:
        """Offer who read for the programme before and is not asked yet."""
        form = cls()
        form.former_reviewers = queries.earlier_reviewers(stage)
        form.earlier.choices = [
            SelectChoice(
                row.id, f"{row.name}, {row.email} ({cluster.today(now=row.asked_at).year})"
            )
            for row in form.former_reviewers
            if not row.asked
        ]
        return form

    def validate_people(self, field: Prose) -> None:
        """Require somebody, and name what is no address."""
        written = list(split_people(field.data or ""))
        if not written and not self.earlier.data:
            raise ValidationError(_("Write at least one e-mail address."))
        if wrong := [each for each in written if not is_person(read_person(each))]:
            message = gettext("We find no e-mail address here: %(lines)s", lines="; ".join(wrong))
            raise ValidationError(message)

    def invitees(self) -> Mapping[str, Sequence[InvitedPerson]]:
        """Return whom to ask, by the field that names them."""
        written = [read_person(each) for each in split_people(self.people.data or "")]
        language = self.language.data or "en"
        by_address = {
            email: InvitedPerson(email=email, name=name, language=language)
            for name, email in written
        }
        ticked = [row for row in self.former_reviewers if row.id in (self.earlier.data or ())]
        return {
            "earlier": [InvitedPerson(email=row.email) for row in ticked],
            "people": list(by_address.values()),
        }


def read_person(text: str) -> tuple[str, str]:
    """Return the name and the address of somebody: “Kari Moe <kari@firma.no>”, also without <>.

    Some mail programs write the address in place of a name that they do not know.
    """
    if "<" not in text:
        name, _space, address = " ".join(text.split()).rpartition(" ")
        text = f"{name}<{address.strip('()[]')}>"
    name, address = name_beside(text), email_address(text)
    return "" if name.lower() == address else name, address


def is_person(person: tuple[str, str]) -> bool:
    """Tell whether there is one address to write to, and a name as short as names are."""
    name, address = person
    return is_email(address) and "@" not in name and len(name) <= LONGEST_NAME
