"""What is asked about aid: what was given, what is taken back, who controls whom."""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from datetime import date
from decimal import Decimal
from typing import Any, ClassVar, Self

from flask import request
from flask_babel import LazyString, gettext, lazy_gettext as _, ngettext
from wtforms import BooleanField, Field, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional, Regexp, ValidationError

from portal.aid.pasted_lines import (
    LARGEST_SUM,
    LONGEST_TEXT,
)
from portal.aid.queries import accounts, ledger
from portal.aid.queries.accounts import SchemeRoom
from portal.aid.queries.ledger import taken_back
from portal.aid.rate_fields import RateOfThatDay
from portal.aid.rules import years_before
from portal.core.amounts import named_currencies, without_euro
from portal.core.errors import Clash, Mistake, Refused
from portal.core.wording import N_, Bilingual, Money, Sentence
from portal.models import AidEntry, AidNotice, AidScheme, Organisation, Participation
from portal.platform.auth.who import request_time
from portal.platform.cluster import aid_years, today
from portal.platform.exchange_rates import EURO, KRONER, rate_on
from portal.platform.language import day, localized_text, money, translate_sentence
from portal.web.forms.choices import distinct_names
from portal.web.forms.fields import (
    DayField,
    InRange,
    Label,
    MaxLength,
    NewKey,
    Prose,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import BlankForm, Form, SeenFingerprint, VersionedForm
from portal.web.forms.organisations import OrganisationField
from portal.web.money import KronerField

ROOM = N_("%(scheme)s: room for %(left)s")
NAME_THE_LAW = InputRequired(_("Name the law or the regulation."))
WORDS = MaxLength(LONGEST_TEXT)
REASON = [InputRequired(_("Write why.")), MaxLength(1000)]
LONG_BEFORE = N_("That is over a year before the cohort began, on %(day)s. Check the year.")


class AmountField(KronerField):
    """An amount of aid or of a budget, in kroner."""

    most = LARGEST_SUM


class SumOfEither(AmountField):
    """An amount in the currency that is chosen beside it, whether it is typed along or not."""

    unreadable = _("Write an amount, such as 4500 or 4500,50.")
    #: The error for an amount in the other currency, by the chosen currency.
    other: ClassVar[Mapping[str, Label]] = {
        KRONER: _("This amount is in euro, and kroner is chosen as its currency. Correct one."),
        EURO: _("This amount is in kroner, and euro is chosen as its currency. Correct one."),
    }
    named: Collection[str] = ()

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Read the amount, and the currency that it brings along."""
        text = " ".join(valuelist)
        self.named = named_currencies(text)
        super().process_formdata([without_euro(text)])

    def post_validate(self, form: Form, validation_stopped: bool) -> None:
        """Refuse an amount in another currency than was chosen."""
        currency = form.currency.data
        if not self.errors and currency in self.other and {*self.named} - {currency}:
            raise ValidationError(str(self.other[currency]))


class EuroSum(AmountField):
    """An amount in euro. An amount in kroner is another one, and refused."""

    unreadable = _("Write an amount in euro, such as 4500 or 4500,50.")

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Read the amount, with its currency or without."""
        text = " ".join(valuelist).strip()
        if KRONER in named_currencies(text):
            self.data = None
            raise ValueError(self.unreadable)
        super().process_formdata([without_euro(text)])


def not_in_future(_form: Form, field: Field) -> None:
    """Refuse a day that has not come."""
    if field.data and field.data > today(now=request_time()):
        raise ValidationError(str(_("Choose a day that is not to come.")))


def above_zero(_form: Form, field: Field) -> None:
    """Refuse an amount of zero."""
    if field.data == 0:
        raise ValidationError(str(_("Write an amount above zero.")))


def above_zero_without_place(form: Form, field: Field) -> None:
    """Refuse an amount of zero, unless it says that a place was no aid."""
    if not form.place.data:
        above_zero(form, field)


def scheme_choices() -> list[SelectChoice]:
    """Return the legal bases as choices: earlier aid may be on one that is not offered any more."""
    return [
        SelectChoice(scheme.key, localized_text(scheme, "name")) for scheme in ledger.all_schemes()
    ]


def write_all_listed() -> str:
    """Write what a company confirms, for as many years as the page of its aid asks about."""
    text: str = ngettext(
        "All small aid that others gave us in the last year is listed",
        "All small aid that others gave us in the last %(num)s years is listed",
        aid_years(),
    )
    return text


#: The confirmation before aid is granted: by the company, or by staff on its word.
ALL_LISTED = LazyString(write_all_listed)
LIST_FIRST = _("List it first, then confirm this. None is an answer, too.")
DECLARED_TO_STAFF = _("The company has told us what aid it had from others, and it is entered here")
ASK_FIRST = _("Ask the company first, and enter what it had.")


def declaration() -> BooleanField:
    """Ask a company whether what it had elsewhere is listed: it tells so before it gets aid."""
    return BooleanField(ALL_LISTED, validators=[InputRequired(LIST_FIRST)])


class DeclarationForm(Form):
    """A company's word that the list which it read has all aid from others."""

    declares = declaration()
    seen = SeenFingerprint()

    @classmethod
    def about(cls, organisation: Organisation) -> Self:
        """Remember which list is on the screen."""
        form = cls()
        form.seen.current = accounts.fingerprint(organisation)
        return form


class AidForm(Form):
    """What was given: on which legal basis, how much, and what for."""

    scheme = SelectField(_("Legal basis"), [InputRequired(_("Choose a legal basis."))])
    purpose = TrimmedField(_("What for?"), [InputRequired(_("Write what it is for.")), WORDS])
    amount = AmountField(_("How much?"), [InputRequired(_("Write an amount.")), above_zero])
    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Offer the legal bases that there are."""
        form = cls()
        form.scheme.choices = scheme_choices()
        return form


class ForPlaceForm(AidForm):
    """Aid that may belong to one of a company's places in cohorts."""

    purpose = TrimmedField(
        _("What for?"),
        [InputRequired(_("Write what it is for.")), WORDS],
        description=_("The company reads this. If the aid belongs to a place, funders do too."),
    )
    place: SelectField
    places: Mapping[str, Participation]

    def offer_places(self, places: Sequence[Participation]) -> None:
        """Let one of these places be chosen, or none."""
        self.places = {str(each.id): each for each in places}
        cohorts = [
            (each.id, localized_text(each, "name"), localized_text(each.programme, "name"))
            for each in {place.cohort for place in places}
        ]
        names = distinct_names(cohorts)
        self.place.choices = [SelectChoice("", _("No"))] + [
            SelectChoice(id, f"{names[each.cohort_id]}, {day(each.joined_on)}")
            for id, each in self.places.items()
        ]

    @property
    def chosen_place(self) -> Participation | None:
        """The place that was chosen."""
        return self.places.get(self.place.data or "")


class GrantForm(ForPlaceForm):
    """Aid that is granted today, after the company told what it had elsewhere."""

    place = SelectField(
        _("Was this aid taken back from a place by mistake?"),
        description=_(
            "Then reports to funders count it with that place. Grant extra hours or months"
            " at a desk anew from the company’s page in its cohort instead."
        ),
        default="",
    )
    declared = BooleanField(DECLARED_TO_STAFF, validators=[InputRequired(ASK_FIRST)])

    @classmethod
    def about(cls, *subjects: Any) -> Self:
        """Offer the legal bases that there are, and say how much room each has."""
        form, on = cls(), today(now=request_time())
        all_rooms = accounts.scheme_rooms(subjects[0], today=on)
        rooms = [each for each in all_rooms if each.scheme.archived_at is None]
        form.scheme.choices = [
            SelectChoice(each.scheme.key, localized_text(each.scheme, "name")) for each in rooms
        ]
        form.scheme.description = "; ".join(map(translate_sentence, write_rooms(rooms, on)))
        form.offer_places(accounts.places_taken_back(subjects[0]))
        return form


def write_rooms(rooms: Sequence[SchemeRoom], on: date) -> Iterator[Sentence]:
    """Write how much fits on each legal basis, in kroner where there is a rate."""
    currency, rate = EURO, Decimal(1)
    with suppress(Refused):
        currency, rate = KRONER, rate_on(EURO, on).rate
    for room in rooms:
        left = Money(int(room.available * rate), currency)
        yield Sentence(ROOM, {"scheme": Bilingual.of(room.scheme, "name"), "left": left})


class EarlierAidForm(AidForm):
    """Aid that was given before, by us or by others."""

    amount = SumOfEither(_("How much?"), [InputRequired(_("Write an amount.")), above_zero])
    currency = SelectField(
        _("Currency"), choices=[SelectChoice(KRONER, _("kroner")), SelectChoice(EURO, _("euro"))]
    )
    granted_on = DayField(
        _("When was it granted?"),
        [InputRequired(_("Choose a day.")), not_in_future],
        description=_("The day on which it was promised with legal effect, not that of payment."),
    )
    rate = RateOfThatDay(
        _("What did one euro cost that day, in kroner?"),
        description=_("Only if the portal does not know it."),
    )
    grantor = TrimmedField(
        _("Who gave it?"), [WORDS], description=_("Leave it empty if it was we ourselves.")
    )
    is_another = BooleanField(_("This is another grant of the same sum"))
    may_be_double = False

    def refuse(self, refusal: Mistake | Clash) -> None:
        """Offer the box for another grant where the ledger has this sum already."""
        super().refuse(refusal)
        self.may_be_double = isinstance(refusal, Mistake) and refusal.field == "amount"

    @property
    def typed_rate(self) -> Decimal | None:
        """The rate that is to be used in place of a stored one."""
        return self.rate.euro


class FormerPlaceForm(EarlierAidForm, ForPlaceForm):
    """Aid that was given before, perhaps with a place in a cohort that was signed for then."""

    place = SelectField(_("With a place in a cohort?"))
    amount = SumOfEither(
        _("How much?"), [InputRequired(_("Write an amount.")), above_zero_without_place],
        description=_("Write 0 if the place was no aid."),
    )  # fmt: skip

    @classmethod
    def about(cls, *subjects: Any) -> Self:
        """Offer the places whose aid is not entered yet."""
        form = super().about()
        form.offer_places(accounts.places_without_aid(subjects[0]))
        place = form.places.get(request.args.get("place", ""))
        if place and not form.is_submitted():
            form.place.data, form.granted_on.data = str(place.id), place.joined_on
        return form

    def validate_granted_on(self, field: DayField) -> None:
        """Refuse a mistyped year: the worth would count in no report and under no ceiling."""
        place = self.chosen_place
        begins = place and min(place.joined_on, place.cohort.starts_on)
        if begins and field.data and field.data < years_before(begins, 1):
            raise ValidationError(translate_sentence(Sentence(LONG_BEFORE, {"day": begins})))


class DeclaredAidForm(EarlierAidForm):
    """Aid from others, as the company declares it."""

    grantor = TrimmedField(_("Who gave it?"), [InputRequired(_("Write who gave it.")), WORDS])

    @property
    def typed_rate(self) -> Decimal | None:
        """None where the day's rate is known: a higher one would leave the company more room."""
        return None if self.rate.known_on(self.granted_on.data) else self.rate.euro


#: A code of NACE, with the digits that Norway adds.
CODE = re.compile(r"[0-9]{2}(\.[0-9]{1,3})?\Z")


class IndustryForm(Form):
    """The industry code of an organisation."""

    industry_code = TrimmedField(
        _("Industry code (NACE)"),
        [Optional(), Regexp(CODE, message=_("Write a code such as 62.010."))],
        description=_("As the register of companies has it, such as 62.010. Left empty, the"
                      " register is asked again."),
    )  # fmt: skip

    @classmethod
    def about(cls, organisation: Organisation) -> Self:
        """Fill in the stored values."""
        return cls(obj=organisation)


class TakeBackForm(Form):
    """How much of a grant is taken back, and why."""

    amount = AmountField(_("How much?"), [InputRequired(_("Write an amount.")), above_zero])
    reason = Prose(_("Why?"), REASON, description=_("The company reads this."))
    key = NewKey()

    @classmethod
    def about(cls, entry: AidEntry) -> "TakeBackForm":
        """Begin with all that is left of the grant, in its own currency."""
        _cents, left = ledger.left_over(entry)
        return (TakeBackEuroForm if entry.currency == EURO else cls)(data={"amount": left})


class TakeBackEuroForm(TakeBackForm):
    """How much of a grant in euro is taken back."""

    amount = EuroSum(_("How much?"), [InputRequired(_("Write an amount.")), above_zero])


class RegisteredForm(Form):
    """That a grant is in the public register."""

    registered_on = DayField(_("When?"), [InputRequired(_("Choose a day.")), not_in_future])
    reference = TrimmedField(_("Its reference there"), [WORDS])
    corrected = BooleanField(_("The sum is corrected in the register"))
    seen_cents = SeenFingerprint()
    cents: int

    @classmethod
    def about(cls, notice: AidNotice) -> Self:
        """Fill in what was noted before, and ask about the sum where the grant has shrunk since."""
        defaults = {"registered_on": notice.registered_on, "reference": notice.register_reference}
        form, left = cls(data=defaults), notice.entry.cents - taken_back(notice.entry)
        form.cents, form.seen_cents.current = left, str(left)
        if not form.is_submitted():  # the sum is copied from the list, which was opened earlier
            form.seen_cents.data = request.args.get("cents")
        if notice.registered_cents is None or notice.registered_cents == left:
            del form.corrected
        else:
            old, new = money(notice.registered_cents, "EUR"), money(left, "EUR")
            form.corrected.description = gettext(
                "It said %(old)s, and has to say %(new)s.", old=old, new=new
            )
        return form

    def keeps_sum(self) -> bool:
        """Tell whether the sum in the register is still to be corrected."""
        return "corrected" in self and not self.corrected.data


class LinkForm(BlankForm):
    """Which company controls another, and since when."""

    parent = OrganisationField(_("Which company controls it?"))
    valid_from = DayField(_("Since when?"), [InputRequired(_("Choose a day.")), not_in_future])
    basis = TrimmedField(
        _("How do you know?"),
        [InputRequired(_("Write how you know.")), WORDS],
        description=_("Such as “owns 60 % of the votes, shareholders’ register 2026”."),
    )


class LinkEndForm(BlankForm):
    """From which day a company does not control another any more."""

    valid_to = DayField(
        _("From which day is it no longer so?"), [InputRequired(_("Choose a day."))]
    )


class SchemeForm(Form):
    """What the law says of a kind of aid."""

    name_en = TrimmedField(_("Name in English"), [InputRequired(_("Write a name.")), WORDS])
    name_nb = TrimmedField(_("Name in Norwegian"), [InputRequired(_("Write a name.")), WORDS])
    basis_en = TrimmedField(_("Legal basis, in English"), [NAME_THE_LAW, WORDS])
    basis_nb = TrimmedField(_("Legal basis, in Norwegian"), [NAME_THE_LAW, WORDS])
    ceiling = EuroSum(_("Ceiling, in euro"), [InputRequired(_("Write an amount.")), above_zero])
    years = WholeField(
        _("Over how many years"), [InputRequired(_("Write a number.")), InRange(1, 10)]
    )
    register_days = WholeField(
        _("Working days until it must be registered"),
        [InputRequired(_("Write a number.")), InRange(1, 260)],
    )

    @classmethod
    def about(cls, scheme: AidScheme) -> Self:
        """Fill in the stored values."""
        return cls(obj=scheme)


class EditSchemeForm(VersionedForm, SchemeForm):
    """A legal basis as two people may change it at once."""


class NewSchemeForm(SchemeForm):
    """A legal basis that is not there yet, such as that of fairs."""

    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Propose what small aid has."""
        return cls(data={"years": 3, "register_days": 20})
