"""A rate of the euro that somebody types: a slipped comma is ten times the aid."""

from contextlib import suppress
from datetime import date
from decimal import Decimal

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, Field
from wtforms.validators import InputRequired, Optional, ValidationError

from portal.aid.pasted_lines import LONGEST_TEXT
from portal.core.amounts import read_number
from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.platform.auth.who import request_time
from portal.platform.cluster import today
from portal.platform.exchange_rates import EURO, is_quoted, rate_on, rate_to_compare, write_rate
from portal.platform.language import translate_sentence
from portal.web.forms.fields import DayField, MaxLength, TrimmedField
from portal.web.forms.form import BlankForm, Form

#: A rate that differs by more than this share from the last known one is a typing error.
FAR = Decimal("0.25")
#: Over the years the euro moves by more than that, but it has not doubled or halved.
DRIFT = 2
FAR_FROM_KNOWN = N_(
    "We know the rate of that day: %(rate)s. Leave this empty, or look where the comma is."
)
FAR_FROM_LAST = N_(
    "This is far from the last rate that we know, %(rate)s on %(day)s. Look where the comma is."
)


class EuroRate(TrimmedField):
    """What one euro costs in kroner; `euro` is the number."""

    euro: Decimal | None = None

    def post_validate(self, form: Form, validation_stopped: bool) -> None:
        """Refuse an implausible rate. The comma in 11,648 is read as a decimal mark."""
        if self.errors or not self.data:
            return
        number = read_number(self.data) or read_number(f"{self.data}0")
        if number is None or not 1 < Decimal(number) < 100:
            raise ValidationError(str(_("Write a rate, such as 11.6480.")))
        self.euro = Decimal(number)

    def is_far_from(self, rate: Decimal) -> bool:
        """Tell whether what was typed is too far from another rate to be meant."""
        return self.euro is not None and abs(self.euro / rate - 1) > FAR


class RateOfToday(EuroRate):
    """What one euro costs today, or on `quoted_on`. A slipped comma shows beside the last rate."""

    def post_validate(self, form: Form, validation_stopped: bool) -> None:
        """Refuse what is more than a quarter from the last rate, unless it is confirmed."""
        super().post_validate(form, validation_stopped)
        last = rate_to_compare(EURO, form["quoted_on"].data or today(now=request_time()))
        if last and self.is_far_from(last.rate) and not form["is_right"].data:
            values = {"rate": write_rate(last.rate), "day": last.quoted_on}
            raise ValidationError(translate_sentence(Sentence(FAR_FROM_LAST, values)))


class RateOfThatDay(EuroRate):
    """What one euro cost on the day of the form's `granted_on`, which we may know ourselves."""

    def post_validate(self, form: Form, validation_stopped: bool) -> None:
        """Refuse what is far from the rate of that day, or from the last if that is unknown."""
        super().post_validate(form, validation_stopped)
        day = form["granted_on"].data
        if self.euro and day and (reason := self.why_unlikely(self.euro, day)):
            raise ValidationError(translate_sentence(reason))

    def known_on(self, day: date) -> Decimal | None:
        """Return the stored rate of a day."""
        with suppress(Refused):  # none is known
            return rate_on(EURO, day).rate
        return None

    def why_unlikely(self, typed: Decimal, day: date) -> Sentence | None:
        """Say which known rate speaks against the one that was typed for a day."""
        if known := self.known_on(day):
            values = {"rate": write_rate(known)}
            return Sentence(FAR_FROM_KNOWN, values) if self.is_far_from(known) else None
        last = rate_to_compare(EURO, day)
        if last is None or last.rate / DRIFT < typed < last.rate * DRIFT:
            return None
        return Sentence(FAR_FROM_LAST, {"rate": write_rate(last.rate), "day": last.quoted_on})


class RateForm(BlankForm):
    """What one euro costs today, where Norges Bank did not tell it."""

    rate = RateOfToday(
        _("What does one euro cost, in kroner?"),
        [InputRequired(_("Write a rate, such as 11.6480."))],
    )
    is_right = BooleanField(_("This rate is right, however far it is from the last"))
    source = TrimmedField(
        _("Who says so?"),
        [InputRequired(_("Write where the rate is from.")), MaxLength(LONGEST_TEXT)],
        description=_("Such as “European Central Bank”."),
    )
    quoted_on = DayField(
        _("Day of an earlier rate to correct"),
        [Optional()],
        description=_("Leave it empty for today’s rate."),
    )

    def validate_quoted_on(self, field: Field) -> None:
        """Take no new day: the bank is asked for its history by the days that are stored."""
        day = field.data
        if day and day != today(now=request_time()) and not is_quoted(EURO, day):
            raise ValidationError(
                _("No rate is stored for this day. A grant’s line on the company’s account names"
                  " the day of its rate.")
            )  # fmt: skip
