"""What is asked of a company that needs help, and of those who answer."""

from datetime import date
from typing import Self

from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, Field, RadioField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, NumberRange, StopValidation, ValidationError

from portal.aid.forms import declaration
from portal.core.vocabulary import Word
from portal.core.wording import N_
from portal.initiatives import rules
from portal.initiatives.queries import catalogue
from portal.initiatives.queries.requests import RequestedHelp
from portal.models import CatalogueItem, HelpRequest
from portal.platform import throttle
from portal.platform.auth.who import current_actor, request_time
from portal.platform.cluster import today
from portal.platform.language import translate
from portal.web.forms.fields import DayField, InRange, MaxLength, NewKey, Prose, WholeField
from portal.web.forms.form import BlankForm, Form, SeenVersion, VersionedForm
from portal.web.forms.words import WordField, choices

TEXT = MaxLength(3000)
SOME = InRange(1, 1000)
#: The rate limit: each request appears on the desks of those who answer.
REQUESTS = "30 per 1 day"


class Answer(Word):
    """What a company can be told."""

    YES = "yes", N_("Yes")
    NO = "no", N_("No, and why")
    QUESTION = "question", N_("We have to ask something first")


class AskForm(Form):
    """What a company needs."""

    key = NewKey()
    seen_version = SeenVersion()
    organisation_id = SelectField(_("For which company?"))
    wish = Prose(
        _("What do you need it for?"),
        [InputRequired(_("Write in a sentence what you need it for.")), TEXT],
        description=_("A sentence or two is enough."),
    )
    quantity = WholeField(_("How many?"), [InputRequired(_("Write how many.")), SOME], default=1)
    declares = declaration()
    left: int | None = None

    @classmethod
    def about(cls, item: CatalogueItem) -> Self:
        """Offer the organisations that somebody belongs to, the one they act for first."""
        actor = current_actor()
        form = cls()
        form.seen_version.current = item.version
        if item.yearly:
            promised = catalogue.count_promised(item, year=today(now=request_time()).year)
            form.left = rules.left_of(item, promised=promised)
            form.quantity.description = gettext("Left this year: %(left)s.", left=form.left)
        if item.scheme_id is None:
            del form.declares
        form.organisation_id.choices = [
            SelectChoice(str(each.organisation_id), each.organisation_name)
            for each in sorted(actor.standings, key=lambda each: each is not actor.acting)
        ]
        return form

    def validate_quantity(self, field: Field) -> None:
        """Refuse more than is left of what there is in a year."""
        if self.left is not None and (field.data or 0) > self.left:
            raise ValidationError(translate(rules.TOO_MANY, left=self.left))

    def read(self) -> None:
        """Count what is sent. Raises TooOften."""
        super().read()
        if self.accepted:
            throttle.hit(REQUESTS, "ask_for_help", str(current_actor().id))

    def requested_help(self) -> RequestedHelp:
        """Return what is needed."""
        text, seen = self.wish.data or "", self.seen_version.data
        return RequestedHelp(quantity=self.quantity.data, text=text, seen_version=seen)


class TakeForm(Form):
    """Taking an offer. Where it became aid after they asked, the company declares first."""

    declares = declaration()

    @classmethod
    def about(cls, help_request: HelpRequest) -> Self:
        """Ask nothing of a company that gets no aid, or has declared."""
        form = cls()
        if help_request.declared or not help_request.aid_ore:
            del form.declares
        return form


def required_if_yes(form: Form, field: Field) -> None:
    """Require a number if the answer is yes; otherwise allow an empty field."""
    if not (field.raw_data and field.raw_data[0].strip()):
        field.errors = []
        needed = form.answer.data is Answer.YES
        raise StopValidation(str(_("Write how many.")) if needed else "")


class RequestForm(Form):
    """A form that notes how far a request was when its page was opened."""

    seen_version = SeenVersion()

    @classmethod
    def about(cls, help_request: HelpRequest) -> Self:
        """Note which version is on the screen."""
        form = cls()
        form.seen_version.current = help_request.version
        return form


class AnswerForm(RequestForm):
    """Yes, no with a reason, or a question."""

    answer = RadioField(
        _("Can they have it?"), [InputRequired(_("Choose an answer."))], coerce=WordField(Answer),
        choices=choices(Answer),
    )  # fmt: skip
    quantity = WholeField(
        _("How many?"), [required_if_yes, SOME], description=_("Only if the answer is yes.")
    )
    text = Prose(
        _("Your words to them"),
        [TEXT],
        description=_("When and where, why not, or what you would like to know."),
    )

    @classmethod
    def about(cls, help_request: HelpRequest) -> Self:
        """Propose as many as were asked for."""
        form = super().about(help_request)
        if not form.is_submitted():
            form.quantity.data = help_request.quantity
        return form

    def validate_text(self, field: Field) -> None:
        """Require a text unless the answer is yes."""
        if self.answer.data is Answer.NO and not field.data:
            raise ValidationError(_("Write why. The company reads it."))
        if self.answer.data is Answer.QUESTION and not field.data:
            raise ValidationError(_("Write what you want to know."))


class CallOffForm(RequestForm):
    """Why something comes to nothing."""

    reason = Prose(
        _("Why?"),
        [InputRequired(_("Write why. The company reads it.")), TEXT],
        description=_("The company reads this."),
    )


class ReplyForm(RequestForm):
    """What the company answers."""

    text = Prose(_("Your answer"), [InputRequired(_("Write an answer.")), TEXT])


class DeliverForm(Form):
    """How much a company got, and when."""

    quantity = WholeField(_("How many did they get?"), [InputRequired(_("Write how many.")), SOME])
    delivered_on = DayField(_("When?"), [InputRequired(_("Choose a day."))])
    was_all = BooleanField(
        _("That was all, even if it is less than was agreed"),
        description=_("They get no more of it. What is left is given up, and its aid taken back."),
    )
    agreed: int | None = None

    @classmethod
    def about(cls, help_request: HelpRequest) -> Self:
        """Propose what was noted, or all that was agreed, today."""
        day: date = today(now=request_time())
        form = cls()
        form.agreed = help_request.agreed
        if not form.is_submitted():
            form.quantity.data = help_request.delivered or help_request.agreed
            form.delivered_on.data = help_request.delivered_on or day
            form.was_all.data = bool(
                help_request.delivered and help_request.delivered != help_request.agreed
            )
        return form

    def validate_was_all(self, field: Field) -> None:
        """Require a confirmation where less than agreed is delivered: the rest lapses."""
        got = self.quantity.data
        if got and self.agreed and got < self.agreed and not field.data:
            raise ValidationError(
                gettext("%(agreed)s were agreed. If they get the rest later, note it all then; if"
                        " not, tick that this was all.", agreed=self.agreed)
            )  # fmt: skip


class CorrectForm(VersionedForm, DeliverForm):
    """The same about what was noted already, perhaps on the wrong request."""

    quantity = WholeField(
        _("How many did they get?"),
        [
            InputRequired(_("Write how many.")),
            InRange(0, 1000),
        ],
        description=_("Write 0 if this was noted by mistake. Then it is still to be delivered."),
    )


class RateForm(BlankForm):
    """How good it was."""

    seen_version = SeenVersion()
    rating = WholeField(
        _("How was it?"),
        [
            InputRequired(_("Choose a number from 1 to 5.")),
            NumberRange(1, 5, message=_("Choose a number from 1 to 5.")),
        ],
    )
