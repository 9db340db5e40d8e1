"""The form for earlier aid that is pasted from a spreadsheet."""

from collections.abc import Iterator, Sequence
from operator import attrgetter
from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import Field, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, ValidationError

from portal.aid.forms import scheme_choices
from portal.aid.pasted_lines import (
    MOST,
    TOO_MANY,
    UNCONFIRMED,
    PastedGrant,
    WrongLine,
    read_lines,
)
from portal.aid.queries import doubles, ledger
from portal.core.dates import DAY_FIRST, MONTH_FIRST
from portal.core.errors import Refused
from portal.core.wording import Sentence
from portal.platform.exchange_rates import EURO, rate_on
from portal.platform.language import translate_sentence
from portal.platform.tokens import digest
from portal.web.forms.fields import Prose
from portal.web.forms.form import Form, SeenFingerprint


class EarlierListForm(Form):
    """Earlier aid of many companies, pasted from a spreadsheet."""

    scheme = SelectField(_("Legal basis"), [InputRequired(_("Choose a legal basis."))])
    lines = Prose(
        _("The lines"),
        [InputRequired(_("Paste at least one line."))],
        description=_(
            "Copy six columns from your spreadsheet: company, day, sum, currency, who gave it,"
            " what for. Leave “who gave it” empty where it was we ourselves. Leave out aid that"
            " came with a place in a cohort here: enter that on the company’s account, with its"
            " place."
        ),
        render_kw={"rows": 12},
    )
    days = SelectField(
        _("Days in this list"),
        default="",
        choices=[
            SelectChoice("", _("Choose")),
            SelectChoice(DAY_FIRST, _("Day first: 03/04/2026 is in April")),
            SelectChoice(MONTH_FIRST, _("Month first: 03/04/2026 is in March")),
        ],
    )
    unconfirmed = SeenFingerprint()
    grants: Sequence[PastedGrant] = ()
    unclear: Sequence[WrongLine] = ()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Offer the legal bases that there are."""
        form = cls()
        form.scheme.choices = scheme_choices()
        return form

    def validate_lines(self, field: Field) -> None:
        """Read the lines, and say of each that cannot be entered why."""
        if (field.data or "").count("\n") >= MOST:
            raise ValidationError(translate_sentence(Sentence(TOO_MANY, {"most": MOST})))
        self.grants, wrong = read_lines(field.data or "", self.days.data or "")
        self.unclear = [each for each in wrong if each.name == "two_days"]
        wrong = [each for each in wrong if each not in self.unclear]
        for scheme in ledger.all_schemes():
            if scheme.key == self.scheme.data:
                new = ledger.not_entered(self.grants, scheme)
                wrong = [*wrong, *without_rate(new), *counted_twice(new)]
        if wrong:
            field.errors = [
                translate_sentence(each.reason) for each in sorted(wrong, key=attrgetter("line"))
            ]
        elif not self.grants and not self.unclear:
            raise ValidationError(str(_("There is no grant in these lines. Each has six cells.")))

    def validate_unconfirmed(self, field: SeenFingerprint) -> None:
        """Name once the companies that staff have not checked: no line leaves the ledger again."""
        companies = {each.organisation for each in self.grants}
        names = ", ".join(sorted(each.display_name for each in companies if not each.confirmed_at))
        field.current = digest(names)
        if names and field.data != field.current:
            raise ValidationError(translate_sentence(Sentence(UNCONFIRMED, {"names": names})))

    def validate_days(self, _field: Field) -> None:
        """Ask for the date format of the list where no line shows it."""
        if self.unclear:
            question = _("Say how days are written in this list.")
            raise ValidationError(f"{translate_sentence(self.unclear[0].reason)} {question}")


def counted_twice(grants: Sequence[PastedGrant]) -> Iterator[WrongLine]:
    """Yield the lines that are in the ledger as the worth of a place."""
    for each in doubles.entered_with_place(grants):
        yield WrongLine(each.line, "place", each.granted_on)


def without_rate(grants: Sequence[PastedGrant]) -> Iterator[WrongLine]:
    """Yield the lines whose day has no rate of exchange."""
    for each in grants:
        try:
            if each.currency != EURO:
                rate_on(EURO, each.granted_on)
        except Refused:
            yield WrongLine(each.line, "rate", each.granted_on)
