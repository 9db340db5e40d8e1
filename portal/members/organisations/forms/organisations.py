"""Forms about organisations, and about becoming a member."""

from collections.abc import Sequence
from typing import Any, Self

from flask import request
from flask_babel import lazy_gettext as _
from wtforms import BooleanField, Field, RadioField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, StopValidation

from portal.core.alphabet import name_key
from portal.core.legible import legible
from portal.members.accounts.forms import throttling
from portal.members.accounts.forms.fields import email_field, line_field, name_field, text_field
from portal.members.organisations.forms.facts import FactsFields
from portal.members.organisations.queries.staff_organisations import organisations_alike
from portal.members.organisations.rules import organisations as organisations_rules
from portal.members.organisations.service import organisations as organisations_service
from portal.models import NumberKind, Organisation
from portal.platform import language
from portal.platform.auth.who import current_actor
from portal.platform.language import translate_sentence
from portal.registers.companies import everyday_name
from portal.web.forms.fields import NewKey
from portal.web.forms.form import Form, VersionedForm
from portal.web.forms.words import WordField, choices

NEIGHBOURS = ("NO", "SE", "DK", "FI", "IS")


def countries() -> list[SelectChoice]:
    """Return the countries by their names in the reader's language, the nearest first."""
    from babel import Locale  # noqa: PLC0415 - its list of countries is read only here

    names: dict[str, str] = dict(Locale.parse(language.current()).territories)
    codes = [code for code in names if len(code) == 2 and code.isalpha() and code not in NOWHERE]
    rest = sorted(set(codes) - set(NEIGHBOURS), key=lambda code: name_key(names[code]))
    return [SelectChoice(code, names[code]) for code in (*NEIGHBOURS, *rest)]


#: What the list of territories holds beside countries: groups, and codes kept for tests.
NOWHERE = {"EU", "EZ", "UN", "XA", "XB", "ZZ", "QO"}


class NumberForm(Form):
    """Which number an organisation has, before anything else is asked."""

    number_kind = RadioField(
        _("Is it registered?"),
        [InputRequired(_("Choose one."))],
        choices=choices(NumberKind),
        default=NumberKind.NORWEGIAN.value,
        coerce=WordField(NumberKind),
    )
    number = line_field(
        _("Number"), most=40, description=_("Nine digits in Norway. Leave it empty if it has none.")
    )
    country = SelectField(_("Country"), choices=countries, default="NO")

    @classmethod
    def about(cls, *subjects: Any, **kwargs: Any) -> Self:
        """Begin with what is kept, else with the number that somebody looked for."""
        form = super().about(*subjects, **kwargs)
        looked_for = organisations_rules.norwegian_number(request.args.get("q", ""))
        form.number.data = form.number.data or looked_for
        return form

    def validate_number(self, field: Field) -> None:
        """Check the number as its register would."""
        kind = self.number_kind.data
        if not isinstance(kind, NumberKind):
            return
        if kind is NumberKind.NONE and any(map(str.isdigit, field.data or "")):
            raise StopValidation(_("Choose where this number is registered, or empty this field."))
        if reason := organisations_rules.wrong_number(kind, field.data or "", self.where()):
            raise StopValidation(translate_sentence(reason))

    def where(self) -> str:
        """Return the country; a Norwegian number settles it."""
        norwegian = self.number_kind.data is NumberKind.NORWEGIAN
        return organisations_rules.NORWAY if norwegian else str(self.country.data)

    def registration(self) -> organisations_service.RegistryNumber:
        """Return what the service registers."""
        kind = self.number_kind.data
        number = organisations_rules.tidy_number(kind, self.number.data or "")
        return organisations_service.RegistryNumber(
            number_kind=kind, number=number, country=self.where()
        )


class RegisterForm(FactsFields, Form):
    """Register an organisation whose number was given on the page before."""

    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Offer the tags, and begin with the name that somebody looked for."""
        form = cls()
        form.offer_tags()
        if not form.is_submitted():
            form.language.data = language.current()
            form.legal_name.data = legible(request.args.get("name", "")).strip()
            form.display_name.data = everyday_name(form.legal_name.data)
        return form

    def registration(self) -> organisations_service.RegistryNumber:
        """Read the number from the address of the page; the service checks it again."""
        try:
            kind = NumberKind.of(request.args.get("kind", ""))
        except ValueError:
            kind = NumberKind.NONE
        country = request.args.get("country", "NO").upper()
        country_code = country if len(country) == 2 and country.isalpha() else "NO"
        if kind is NumberKind.NORWEGIAN:
            country_code = organisations_rules.NORWAY
        number = organisations_rules.tidy_number(kind, request.args.get("number", ""))
        return organisations_service.RegistryNumber(
            number_kind=kind, number=number, country=country_code
        )

    def refuse(self, refusal: Any) -> None:
        """Show what is wrong with the number, which is not on this page, at the name."""
        if getattr(refusal, "field", "") == "number":
            refusal.field = "display_name"
        super().refuse(refusal)


class RegisterForForm(NumberForm, FactsFields):
    """Register an organisation on behalf of somebody, on one page: for staff."""

    key = NewKey()
    person_name = name_field(_("Name of the person"))
    person_email = email_field(
        _("E-mail address of the person"),
        description=_("They become the administrator, and get an e-mail."),
    )
    another = BooleanField(_("It is none of these. Register it all the same."))
    alike: Sequence[Organisation] = ()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Offer the tags."""
        form = cls()
        form.offer_tags()
        if not form.is_submitted():
            form.language.data = language.current()
        return form

    def read(self) -> None:
        """Ask about organisations of the same name or domain before there are two of one."""
        super().read()
        names = (self.display_name.data or "", self.legal_name.data or "")
        self.alike = organisations_alike(names, self.website.data or "", actor=current_actor())
        if self.alike and not self.another.data:
            self.accepted = False
            self.another.errors = [_("Look whether it is one of these. It is not registered yet.")]


#: What staff check, and so hear of, when somebody changes it.
IDENTITY = ("display_name", "legal_name")


class OrganisationForm(VersionedForm, FactsFields, Form):
    """What an organisation tells, and what of it everybody may see."""

    removes_logo = BooleanField(_("Take the present logo away"))
    listed = BooleanField(
        _("Show us in the public list of members"),
        description=_("Members are shown from the day they are confirmed."),
    )
    shows_size = BooleanField(_("Show how many people work here"))
    shows_website = BooleanField(_("Show the website"))
    shows_people = BooleanField(
        _("Show the names and titles of our people"),
        description=_("Whoever has a seat in a board or group is named with it all the same."),
    )

    @classmethod
    def about(cls, organisation: Organisation) -> Self:
        """Fill in what is kept."""
        tag_keys = [tag.key for tag in organisation.tags]
        form = cls.prefill(organisation, tag_keys)
        if form.edited_version.data is None:
            form.edited_version.data = organisation.version
        form.offer_tags()
        return form

    def read(self) -> None:
        """Count the e-mail that a change of name sends to staff."""
        super().read()
        if self.accepted and any(self[name].data != self[name].object_data for name in IDENTITY):
            throttling.count_letter_to_staff(current_actor().id)

    @classmethod
    def prefill(cls, organisation: Organisation, tags: list[str]) -> Self:
        """Make the form with the tags by their keys."""
        names = (
            *organisations_service.Facts.__annotations__,
            *organisations_service.PublicVisibility.__annotations__,
        )
        values = {name: getattr(organisation, name) for name in names}
        return cls(data=values | {"tags": tags})

    def visibility(self) -> organisations_service.PublicVisibility:
        """Return what everybody may see."""
        return organisations_service.PublicVisibility(
            **{
                n: bool(self[n].data)
                for n in organisations_service.PublicVisibility.__annotations__
            }
        )


class AskForm(Form):
    """Ask to join an organisation that is here already."""

    message = text_field(
        _("A message to its administrator"),
        most=500,
        description=_("Say who you are, so that they know you."),
    )

    def read(self) -> None:
        """Count the letter."""
        super().read()
        if self.accepted:
            throttling.count_letter_to_staff(current_actor().id)
