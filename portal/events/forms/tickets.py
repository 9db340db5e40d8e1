"""What staff fill in about tickets and the quotas that they take places from."""

from collections.abc import Sequence
from typing import Self
from uuid import UUID

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, SelectField, SelectMultipleField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, Optional
from wtforms.widgets import CheckboxInput, ListWidget

from portal.aid.queries.ledger import all_schemes, schemes
from portal.events.queries.tickets import quotas_of
from portal.events.service.tickets import QuotaTerms, TicketTerms
from portal.models import AidScheme, Event, Quota, TicketType, VatCode
from portal.platform import language
from portal.web.forms.choices import as_id
from portal.web.forms.fields import (
    InRange,
    MaxLength,
    NewKey,
    OneLanguage,
    Prose,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import Form, VersionedForm
from portal.web.forms.words import WordField, choices
from portal.web.money import KronerField

LINE = MaxLength(120)
NAME = OneLanguage(_("Write a name, in English or in Norwegian."))


class QuotaForm(Form):
    """So many places."""

    name_en = TrimmedField(
        _("Name in English"), description=_("For example: Places on the stand."),
        validators=[NAME, LINE],
    )  # fmt: skip
    name_nb = TrimmedField(_("Name in Norwegian"), validators=[LINE])
    size = WholeField(
        _("Places"),
        description=_("Left empty, there is no limit."),
        validators=[
            Optional(),
            InRange(0, 100_000),
        ],
    )

    def terms(self) -> QuotaTerms:
        """Return the submitted terms."""
        return QuotaTerms(
            name_en=self.name_en.data or "", name_nb=self.name_nb.data or "", size=self.size.data
        )


class NewQuotaForm(QuotaForm):
    """Add a quota."""

    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin with empty fields, not with the values of the event."""
        return cls()


class EditQuotaForm(VersionedForm, QuotaForm):
    """Edit an existing quota."""


class TicketForm(Form):
    """A kind of ticket: what it gives, what it costs, which places it takes."""

    name_en = TrimmedField(
        _("Name in English"), description=_("For example: Exhibitor."), validators=[NAME, LINE]
    )
    name_nb = TrimmedField(_("Name in Norwegian"), validators=[LINE])
    about_en = Prose(
        _("What it gives, in English"),
        validators=[MaxLength(400)],
    )
    about_nb = Prose(
        _("What it gives, in Norwegian"),
        validators=[MaxLength(400)],
    )
    price_ore = KronerField(
        _("Price for one person, excluding VAT"),
        description=_("Left empty, the ticket is free."),
        render_kw={"inputmode": "decimal"},
    )
    vat_code = SelectField(_("Value added tax"), coerce=WordField(VatCode))
    needs_purchase_reference = BooleanField(
        _("Insist on a purchase reference"),
        description=_(
            "Only for a ticket with a price. It stands on the invoice; without this tick it "
            "may be left out."
        ),
    )
    max_per_organisation = WholeField(
        _("Most of these for one organisation"),
        description=_("Left empty, there is no limit."),
        validators=[
            Optional(),
            InRange(1, 999),
        ],
    )
    quota_ids = SelectMultipleField(
        _("Takes a place from"),
        description=_("From each that you choose. Tickets may share one."),
        coerce=as_id,
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
        validators=[DataRequired(_("Choose at least one. Add a quota first if there is none."))],
    )
    members_only = BooleanField(
        _("Only for members"),
        description=_(
            "Whoever registers must be a member that day. You can still register others with it."
        ),
    )
    on_sale = BooleanField(_("On offer now"), default=True)
    aid_ore = KronerField(
        _("What of a place is aid"),
        description=_("What it is worth to a company beyond its price, such as a joint stand. The"
                      " company gets its place only while this fits under its ceiling. Left"
                      " empty, it is no aid."),
        render_kw={"inputmode": "decimal"},
    )  # fmt: skip
    aid_basis = SelectField(_("Legal basis of the aid"), default="")

    def offer_choices(
        self, event_id: UUID, current_quotas: Sequence[Quota] = (), basis: AidScheme | None = None
    ) -> None:
        """Offer quotas, kinds of tax, and legal bases, also the `basis` that a ticket has."""
        quotas = quotas_of(event_id)
        self.quota_ids.choices = [
            SelectChoice(row.id, language.localized_text(row, "name")) for row in quotas
        ]
        self.vat_code.choices = choices(VatCode)
        aid_schemes = schemes(including=[basis.key] if basis else [])
        bases = [
            SelectChoice(each.key, language.localized_text(each, "name")) for each in aid_schemes
        ]
        self.aid_basis.choices = [SelectChoice("", _("No aid")), *bases]
        if not self.is_submitted():
            self.quota_ids.data = [quota.id for quota in current_quotas]
        elif self.quota_ids.data is None:
            self.quota_ids.data = []

    def terms(self) -> TicketTerms:
        """Return what was decided; what is free has no tax and asks for no reference."""
        price, aid = self.price_ore.data or None, self.aid_ore.data or None
        bases = {each.key: each.id for each in all_schemes()}
        return TicketTerms(
            name_en=self.name_en.data or "",
            name_nb=self.name_nb.data or "",
            about_en=self.about_en.data or "",
            about_nb=self.about_nb.data or "",
            price_ore=price,
            vat_code=self.vat_code.data if price else None,
            needs_purchase_reference=bool(price and self.needs_purchase_reference.data),
            max_per_organisation=self.max_per_organisation.data,
            members_only=bool(self.members_only.data),
            on_sale=bool(self.on_sale.data),
            quota_ids=tuple(self.quota_ids.data or ()),
            aid_ore=aid,
            aid_scheme_id=bases.get(self.aid_basis.data) if aid else None,
        )


class NewTicketForm(TicketForm):
    """Add a kind of ticket."""

    key = NewKey()

    @classmethod
    def about(cls, event: Event) -> Self:
        """Begin with empty boxes."""
        form = cls()
        form.offer_choices(event.id)
        return form


class EditTicketForm(VersionedForm, TicketForm):
    """Edit an existing ticket."""

    @classmethod
    def about(cls, ticket: TicketType) -> Self:
        """Begin with what it takes places from now."""
        form: Self = super().about(ticket)
        form.offer_choices(ticket.event_id, ticket.quotas, basis=ticket.aid_scheme)
        if ticket.aid_scheme and not form.is_submitted():
            form.aid_basis.data = ticket.aid_scheme.key
        return form
