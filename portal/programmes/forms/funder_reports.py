"""What is asked for a report to a funder, and for a budget."""

from datetime import date
from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import BooleanField
from wtforms.validators import InputRequired, NumberRange

from portal.aid.forms import AmountField, not_in_future
from portal.core.wording import N_, Sentence
from portal.models import BudgetLine, Programme
from portal.platform import language
from portal.platform.auth.who import request_time
from portal.platform.cluster import today
from portal.web.forms.fields import DayField, MaxLength, NewKey, Prose, TrimmedField, WholeField
from portal.web.forms.form import BlankForm, Form, VersionedForm

TITLE = [
    InputRequired(_("Write what it is.")),
    MaxLength(120),
]
LATE = N_("This line is for %(year)s. Correct the day, or tick that it was another year.")


class ReportForm(Form):
    """The time that a report is about."""

    from_on = DayField(_("First day"), [InputRequired(_("Choose a day."))])
    to_on = DayField(_("Last day"), [InputRequired(_("Choose a day."))])
    key = NewKey()

    @classmethod
    def about(cls, _programme: Programme) -> Self:
        """Begin with last year."""
        year = today(now=request_time()).year - 1
        return cls(data={"from_on": date(year, 1, 1), "to_on": date(year, 12, 31)})


class HandOverForm(BlankForm):
    """What stands before the numbers of a report."""

    comment = Prose(
        _("What do you want to say to the funder?"),
        [MaxLength(5000)],
        description=_("It stands before the numbers."),
    )
    is_final = BooleanField(
        _("It is right, and stays as it is from now on"),
        validators=[InputRequired(_("Look at the numbers first, then tick this."))],
    )


class BudgetForm(Form):
    """What a programme may spend on something in a year."""

    title = TrimmedField(_("On what?"), TITLE)
    year = WholeField(
        _("Year"),
        [
            InputRequired(_("Write a year.")),
            NumberRange(min=2000, max=2199, message=_("Write a year from 2000 to 2199.")),
        ],
    )
    amount = AmountField(_("How much, in kroner?"), [InputRequired(_("Write an amount."))])


class NewBudgetLineForm(BudgetForm):
    """Add a line to the budget."""

    key = NewKey()

    @classmethod
    def about(cls, _programme: Programme) -> Self:
        """Begin with this year."""
        return cls(data={"year": today(now=request_time()).year})


class PaidSum(AmountField):
    """An amount that was paid; below zero, what came back."""

    least = -AmountField.most


class BudgetLineForm(VersionedForm, BudgetForm):
    """A line of the budget as it is put right."""

    @classmethod
    def about(cls, line: BudgetLine) -> Self:
        """Fill in what is kept."""
        form = cls(obj=line)
        if form.edited_version.data is None:
            form.edited_version.data = line.version
        return form


class ExpenseForm(BlankForm):
    """What was paid. A day outside the year of the line is asked about: bills also come late."""

    year: int

    text = TrimmedField(_("What was paid?"), TITLE)
    spent_on = DayField(_("When?"), [InputRequired(_("Choose a day."))])
    amount = PaidSum(
        _("How much, in kroner?"),
        [InputRequired(_("Write an amount."))],
        description=_("What came back, or was entered by mistake, begins with a minus: −40,000."),
    )
    key = NewKey()
    other_year = BooleanField(_("It was paid in another year, and belongs to this line"))

    @classmethod
    def about(cls, *subjects: BudgetLine, **kwargs: object) -> Self:
        """Begin with nothing, and remember the year that the line is for."""
        form = super().about(*subjects, **kwargs)
        form.year = subjects[0].year
        return form

    def validate_spent_on(self, field: DayField) -> None:
        """Refuse a payment to come. A minus may correct one on its day, whichever that is."""
        if (self.amount.data or 0) >= 0:
            not_in_future(self, field)

    @property
    def is_of_another_year(self) -> bool:
        """Whether the day lies outside the year of the line."""
        return self.spent_on.data is not None and self.spent_on.data.year != self.year

    def read(self) -> None:
        """Ask about a day outside the year, unless that was meant."""
        super().read()
        if self.is_of_another_year and not self.other_year.data:
            self.spent_on.errors = [
                language.translate_sentence(Sentence(LATE, {"year": str(self.year)}))
            ]
            self.accepted = False
