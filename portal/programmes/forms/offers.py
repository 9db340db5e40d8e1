"""What is asked of those who answer offers, and of staff who move the waiting list."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, Field
from wtforms.validators import DataRequired, InputRequired, ValidationError

from portal.aid.forms import declaration
from portal.models import Application, Offer, Participation
from portal.platform.auth.who import current_actor
from portal.platform.language import translate_sentence
from portal.programmes.queries.offers import next_on_waiting_list
from portal.programmes.rules import offers as rules
from portal.programmes.rules.support import support_lines, value_by_scheme
from portal.programmes.service.support import CHANGED
from portal.web.forms.fields import MaxLength, Prose, TrimmedField
from portal.web.forms.form import BlankForm, Form, SeenVersion
from portal.web.forms.reasons import ReasonInBothLanguages

SHORT = MaxLength(1000)


class AcceptForm(Form):
    """The signature under the agreement."""

    name = TrimmedField(
        _("Your name"),
        description=_("It is recorded as your signature, with the date and time."),
        validators=[
            DataRequired(_("Write your name, as you sign.")),
            MaxLength(120),
        ],
    )
    agrees = BooleanField(
        _("I have read the agreement and accept it for the company"),
        validators=[InputRequired(_("Read the agreement and accept it, or decline the offer."))],
    )
    declares = declaration()
    seen_version = SeenVersion()

    @classmethod
    def about(cls, subject: Offer | Participation) -> Self:
        """Begin with the name of whoever is asking; only who gets aid has to tell of other aid."""
        form = cls(data={"name": current_actor().name})
        form.seen_version.current = subject.agreement.number if subject.agreement else None
        if not (subject.agreement and value_by_scheme(support_lines(subject.agreement.support))):
            del form.declares
        return form

    def validate_seen_version(self, field: Field) -> None:
        """Refuse a signature under another version than the one that was read."""
        if field.data not in {None, field.current}:
            self.agrees.data = False
            raise ValidationError(translate_sentence(CHANGED))


class DeclineForm(BlankForm):
    """Why an offer is declined, for whoever wants to say."""

    note = Prose(
        _("Why do you decline?"),
        description=_("You need not say. The programme team reads it."),
        validators=[SHORT],
    )


class TakeBackForm(ReasonInBothLanguages, BlankForm):
    """Why an offer is taken back."""

    reason = Prose(
        _("Why do you take it back?"),
        description=_("The applicant reads this."),
        validators=[DataRequired(_("Write a sentence that the applicant will understand.")), SHORT],
    )


class PromoteForm(Form):
    """Why somebody who is not the next is offered the place. `next` is who is."""

    reason = Prose(
        _("Why this applicant and not the next?"),
        description=_("Stays with the team."),
        validators=[SHORT],
    )
    next: Application | None
    is_next: bool

    @classmethod
    def about(cls, application: Application) -> Self:
        """Look up who is next on the waiting list."""
        form = cls()
        form.next = next_on_waiting_list(application.call.cohort_id)
        form.is_next = form.next is application
        return form

    def read(self) -> None:
        """Ask for the reason where there has to be one."""
        super().read()
        reason = rules.out_of_turn(is_next=self.is_next, reason=self.reason.data or "")
        if reason:
            self.reason.errors = [*self.reason.errors, translate_sentence(reason)]
            self.accepted = False


class ReleaseForm(ReasonInBothLanguages, BlankForm):
    """What an applicant reads who is taken off the waiting list."""

    reason_field = "message"
    message = Prose(
        _("What the applicant reads"),
        description=_("Why no place became free, and what they can do next."),
        validators=[DataRequired(_("Write a sentence that the applicant will understand.")), SHORT],
    )
