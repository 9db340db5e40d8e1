"""What is asked about something that members can ask for."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, Field, SelectField, SelectMultipleField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional, ValidationError
from wtforms.widgets import CheckboxInput, ListWidget

from portal.aid.queries.ledger import schemes
from portal.initiatives.forms.initiatives import LINE
from portal.initiatives.queries import catalogue as queries
from portal.initiatives.service.catalogue import ItemTerms
from portal.models import AidScheme, CatalogueItem, HelpAudience, HelpKind, HelpUnit, VatCode
from portal.platform import cluster
from portal.platform.language import localized_text
from portal.web.forms.choices import as_id, as_optional_id
from portal.web.forms.fields import (
    InRange,
    MarkedText,
    MaxLength,
    NewKey,
    OneLanguage,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import Form, VersionedForm
from portal.web.forms.words import WordField, choices
from portal.web.money import KronerField

TEXT = MaxLength(3000)


class ItemForm(Form):
    """What is offered, to whom, what it costs and is worth, and how soon there is an answer."""

    kind = SelectField(_("What is it?"), coerce=WordField(HelpKind), choices=choices(HelpKind))
    name_en = TrimmedField(
        _("Name in English"), [OneLanguage(_("Write a name, in English or in Norwegian.")), LINE]
    )
    name_nb = TrimmedField(_("Name in Norwegian"), [LINE])
    about_en = MarkedText(_("More about it, in English"), [TEXT])
    about_nb = MarkedText(_("More about it, in Norwegian"), [TEXT])
    audience = SelectField(
        _("Who may ask for it?"), coerce=WordField(HelpAudience), choices=choices(HelpAudience)
    )
    tier_ids = SelectMultipleField(
        _("Which kinds of membership?"),
        description=_("Only if you chose “Some kinds of membership”."),
        coerce=as_id,
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
    )
    unit = SelectField(_("Counted in"), coerce=WordField(HelpUnit), choices=choices(HelpUnit))
    yearly = WholeField(
        _("How many are there in a year?"),
        [Optional(), InRange(1, 100_000)],
        description=_("For all companies together. Left empty, there is no limit."),
    )
    answer_days = WholeField(
        _("Working days until an answer"),
        [
            InputRequired(_("Write a number of days.")),
            InRange(1, 60),
        ],
        default=5,
    )
    price_ore = KronerField(
        _("What a company pays for one, excluding VAT"), description=_("Left empty, it is free.")
    )
    vat_code = SelectField(
        _("Value added tax"), coerce=WordField(VatCode), choices=choices(VatCode)
    )
    scheme = SelectField(
        _("Legal basis of the aid"),
        description=_("Any value above the price counts as aid to the company."),
    )
    worth_ore = KronerField(_("What one is worth"))
    benefit_key = SelectField(
        _("Counts as this benefit"),
        description=_(
            "If the company’s membership includes this benefit, until it is used up. A price is"
            " paid all the same."
        ),
    )
    is_open = BooleanField(_("It can be asked for now"), default=True)

    def offer_choices(self, basis: AidScheme | None = None, benefit_key: str = "") -> None:
        """Offer the kinds of membership, benefits, and legal bases, also those that it has."""
        none = SelectChoice("", _("None"))
        self.tier_ids.choices = [
            SelectChoice(t.id, localized_text(t, "name")) for t in cluster.tiers()
        ]
        bases = schemes(including=[basis.key] if basis else [])
        self.scheme.choices = [
            none,
            *(SelectChoice(str(s.id), localized_text(s, "name")) for s in bases),
        ]
        offered = queries.benefits(including=benefit_key)
        benefits = [SelectChoice(each.key, localized_text(each, "label")) for each in offered]
        self.benefit_key.choices = [none, *benefits]

    def validate_tier_ids(self, field: Field) -> None:
        """Require a kind of membership where only some bring it."""
        if self.audience.data is HelpAudience.TIERS and not field.choices:
            raise ValidationError(
                _("There are no kinds of membership yet. Offer it to all members for now.")
            )
        if self.audience.data is HelpAudience.TIERS and not field.data:
            raise ValidationError(_("Choose at least one."))
        if field.data and HelpAudience.TIERS not in (self.audience.data, self.audience.object_data):
            raise ValidationError(
                _(
                    "These ticks do nothing as it stands. Change “Who may ask for it?”, or take "
                    "them away."
                )
            )

    def validate_worth_ore(self, field: Field) -> None:
        """Require a value where there is a legal basis for it."""
        if self.scheme.data and not field.data:
            raise ValidationError(_("Write what one is worth, or choose no legal basis."))

    def validate_scheme(self, field: Field) -> None:
        """Require a legal basis where there is a value."""
        if self.worth_ore.data and not field.data:
            raise ValidationError(_("Choose the basis, or leave empty what one is worth."))

    def terms(self) -> ItemTerms:
        """Return what was decided; what is free has no tax, and without a basis there is no aid."""
        price = self.price_ore.data or None
        tier_ids = {*(self.tier_ids.data or ())}
        names = ("name_en", "name_nb", "about_en", "about_nb", "benefit_key")
        return ItemTerms(
            kind=self.kind.data, audience=self.audience.data, unit=self.unit.data,
            tiers=[tier for tier in cluster.tiers() if tier.id in tier_ids],
            price_ore=price, vat_code=self.vat_code.data if price else None,
            worth_ore=self.worth_ore.data if self.scheme.data else None,
            scheme_id=as_optional_id(self.scheme.data),
            answer_days=self.answer_days.data, yearly=self.yearly.data,
            is_open=bool(self.is_open.data), **{name: self[name].data or "" for name in names},
        )  # fmt: skip


class NewItemForm(ItemForm):
    """Add an item to the catalogue."""

    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin with what most offers are."""
        form = cls()
        form.offer_choices()
        return form

    def validate_worth_ore(self, field: Field) -> None:
        """Refuse aid that is none. An older item keeps its value for requests at its old price."""
        super().validate_worth_ore(field)
        if field.data and field.data <= (self.price_ore.data or 0):
            raise ValidationError(
                _("That is no more than its price, so it is no aid. Leave this empty, and choose"
                  " no legal basis.")
            )  # fmt: skip


class EditItemForm(VersionedForm, ItemForm):
    """Edit an item of the catalogue."""

    @classmethod
    def about(cls, item: CatalogueItem) -> Self:
        """Begin with the terms that there are."""
        form: Self = super().about(item)
        form.audience.description = _(
            "A change also holds for requests that are not agreed yet. Say no to those that it"
            " leaves out, or call them off."
        )
        form.offer_choices(item.scheme, item.benefit_key)
        if not form.is_submitted():
            form.tier_ids.data = [tier.id for tier in item.tiers]
            form.scheme.data = str(item.scheme_id or "")
        return form
