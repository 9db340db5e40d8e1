"""What is asked about what a place brings, and about signing for it."""

from collections.abc import Sequence
from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, Field, FieldList, FormField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, StopValidation, ValidationError

from portal.aid.forms import ASK_FIRST, DECLARED_TO_STAFF, REASON, EuroSum
from portal.aid.queries.ledger import all_schemes, schemes
from portal.models import Cohort
from portal.platform.language import localized_text
from portal.programmes.forms.offers import AcceptForm
from portal.programmes.queries.offers import latest_agreement
from portal.programmes.queries.support import PlaceUse, UnusedAid
from portal.programmes.rules.support import SupportKind, SupportLine, support_lines
from portal.web.forms.fields import InRange, MaxLength, NewKey, TrimmedField, WholeField
from portal.web.forms.form import EditedVersion, Form
from portal.web.forms.words import choices
from portal.web.money import KronerField

#: The most lines that a package can have.
LINES = 8
TITLE = MaxLength(120)
SAVED_MEANWHILE = _(
    "A colleague saved this while you were writing. Open the page in another tab to see what they"
    " wrote. When you send again, yours takes its place."
)


def require_quantity(line: Form, field: Field) -> None:
    """Require a quantity where the rest of a line is filled in."""
    if field.raw_data and field.raw_data[0].strip():
        return
    field.errors = []
    if any(line[name].data for name in ("title_en", "title_nb", "worth", "price")):
        raise StopValidation(str(_("Write how many. 0 takes the line away.")))
    raise StopValidation


def require_worth(line: Form, field: Field) -> None:
    """Require a value for each unit, or the aid would go unrecorded."""
    if line.quantity.data and field.data is None and not field.errors:
        raise ValidationError(str(_("Write what one is worth. 0 is an answer, too.")))


class SupportLineForm(Form):
    """One thing that a place brings. Without a quantity it is none."""

    kind = SelectField(_("What"), choices=choices(SupportKind))
    title_en = TrimmedField(_("More about it, in English"), [TITLE])
    title_nb = TrimmedField(_("More about it, in Norwegian"), [TITLE])
    quantity = WholeField(_("How many"), [require_quantity, InRange(0, 10_000)])
    worth = KronerField(_("What one is worth, in kroner"), [require_worth])
    price = KronerField(_("What the company pays for one"))
    scheme = SelectField(_("Legal basis"))


class PackageForm(Form):
    """All that a place brings."""

    lines = FieldList(FormField(SupportLineForm), min_entries=LINES, max_entries=LINES)
    edited_version = EditedVersion()
    latest: int

    @classmethod
    def about(cls, cohort: Cohort) -> Self:
        """Fill in what the latest agreement says."""
        latest = latest_agreement(cohort.id)
        number = latest.number if latest else 0
        lines = support_lines(latest.support) if latest else []
        form = cls(data={"lines": lines, "edited_version": number})
        form.latest = number
        offered = schemes(including=[line.scheme for line in lines])
        bases = [SelectChoice(each.key, localized_text(each, "name")) for each in offered]
        for line in form.lines:
            line.scheme.choices = bases
        return form

    @property
    def open_lines(self) -> int:
        """How many lines stand open: those that were filled in, and one more."""
        filled = [at for at, line in enumerate(self.lines, 1) if line.quantity.data or line.errors]
        return min(max(filled, default=0) + 1, LINES)

    def read(self) -> None:
        """Report an edit conflict; sending again overwrites the other version."""
        super().read()
        if self.accepted and self.edited_version.data not in (None, self.latest):
            self.form_errors.append(str(SAVED_MEANWHILE))
            self.edited_version.data, self.accepted = self.latest, False

    def filled_lines(self) -> Sequence[SupportLine]:
        """Return the lines that were filled in."""
        bases = {each.key: each for each in all_schemes()}
        return [
            SupportLine(
                kind=line["kind"], quantity=line["quantity"], worth=line["worth"] or 0,
                price=line["price"] or 0, scheme=line["scheme"],
                title_en=line["title_en"] or "", title_nb=line["title_nb"] or "",
                basis_en=bases[line["scheme"]].basis_en, basis_nb=bases[line["scheme"]].basis_nb,
            )
            for line in self.lines.data
            if line["quantity"]
        ]  # fmt: skip


class SignForm(AcceptForm):
    """The signature under the agreement of a company that came without an application."""

    agrees = BooleanField(
        _("I have read the agreement and accept it for the company"),
        validators=[InputRequired(_("Read the agreement, and tick that the company accepts it."))],
    )


class UnusedAidForm(Form):
    """How much of its aid a company did not use, and why."""

    amount = EuroSum(
        _("What it did not use, in euro"), [InputRequired(_("Write an amount, or 0 if none."))]
    )
    reason = TrimmedField(_("Why?"), REASON, description=_("The company reads this."))

    @classmethod
    def about(cls, unused: UnusedAid) -> Self:
        """Propose what was not used."""
        return cls(data={"amount": unused.unused_cents})

    def cents(self) -> int:
        """Return the amount."""
        return int(self.amount.data)


class MoreHoursForm(Form):
    """How many hours are granted beyond those of a place."""

    number = WholeField(
        _("How many more hours?"),
        [InputRequired(_("Write a number.")), InRange(1, 1_000)],
    )
    declared = BooleanField(DECLARED_TO_STAFF, validators=[InputRequired(ASK_FIRST)])
    key = NewKey()

    @classmethod
    def about(cls, use: PlaceUse) -> Self:
        """Propose those that were used already."""
        return cls(data={"number": use.beyond or None})


class MoreMonthsForm(MoreHoursForm):
    """How many months at a desk are granted beyond those of a place."""

    number = WholeField(
        _("How many more months?"),
        [InputRequired(_("Write a number.")), InRange(1, 1_000)],
    )


class DeskForm(Form):
    """For how many months a company has had a desk."""

    months = WholeField(
        _("For how many months has it had a desk?"),
        [InputRequired(_("Write a number.")), InRange(0, 1_000)],
        description=_("All months so far. Two desks for a month are two months."),
    )

    @classmethod
    def about(cls, desk: PlaceUse) -> Self:
        """Fill in what was noted."""
        return cls(data={"months": desk.used})
