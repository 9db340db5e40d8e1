"""What applicants fill in."""

from collections.abc import Sequence
from typing import Self
from uuid import UUID

from flask import request
from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, EmailField, HiddenField, RadioField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional

from portal.core.addresses import email_address
from portal.members.accounts.forms import throttling
from portal.members.accounts.forms.fields import line_field, text_field
from portal.members.memberships.queries import applications as applications_queries, prices
from portal.members.memberships.rules import applications as applications_rules
from portal.members.memberships.service.applications import OTHER_OFFER, Draft
from portal.models import MembershipApplication, MembershipTier, ResultRow, SizeClass
from portal.platform.auth.who import current_actor, request_time
from portal.platform.cluster import today
from portal.platform.language import localized_text, translate_sentence
from portal.platform.money import amount
from portal.web.forms.addresses import ADDRESS
from portal.web.forms.choices import keep_choice
from portal.web.forms.form import BlankForm, Form, VersionedForm

WHY = 2000


class BeginForm(Form):
    """For which organisation, and for which kind of membership."""

    organisation = SelectField(
        _("For which organisation?"), [InputRequired(_("Choose an organisation."))]
    )
    tier = RadioField(_("Which kind of membership?"), [InputRequired(_("Choose a kind."))])

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Offer the organisations without application or membership, and the open tiers."""
        form = cls()
        actor, now = current_actor(), request_time()
        form.situations = (
            applications_queries.membership_situations(actor=actor, now=now)
            if actor.standings
            else ()
        )
        form.offers = prices.offers(today=today(now=now), benefits=False)
        form.organisation.choices = [
            SelectChoice(str(row.id), row.display_name)
            for row in form.situations
            if row.application_id is None and row.number is None
        ]
        form.tier.choices = [
            SelectChoice(row.code, localized_text(row, "name")) for row in form.offers.tiers
        ]
        form.prefill(actor.acting.organisation_id if actor.acting else None)
        return form

    situations: Sequence[ResultRow] = ()
    offers: prices.TierOffers | None = None

    def prefill(self, acting_id: UUID | None) -> None:
        """Choose what somebody acts for, and the kind that they came for."""
        if self.is_submitted():
            return
        codes = [choice.value for choice in self.tier.choices]
        wanted = request.args.get("tier", "")
        first = codes[0] if len(codes) == 1 else None
        self.tier.data = wanted if wanted in codes else first
        self.organisation.data = str(acting_id) if acting_id else None

    def chosen_organisation_id(self) -> UUID:
        """Return the organisation that was chosen."""
        return UUID(str(self.organisation.data))


class InvoiceFields(Form):
    """Where the invoices of a member go."""

    billing_email = EmailField(
        _("Where do invoices go?"),
        [Optional(), *ADDRESS],
        filters=[email_address],
        description=_("An e-mail address that somebody reads."),
        render_kw={"autocomplete": "email", "maxlength": 254},
    )
    invoice_reference = line_field(
        _("Your reference on invoices"),
        most=80,
        description=_("A purchase order or a name, if your accounts ask for one."),
    )


class InvoicesForm(VersionedForm, InvoiceFields):
    """Where the invoices of an existing member go."""

    def words(self) -> dict[str, str]:
        """Return what was written, by field."""
        return {
            field.name: field.data or "" for field in (self.billing_email, self.invoice_reference)
        }


class DraftForm(VersionedForm, InvoiceFields):
    """The questions of an application. A draft may leave them empty."""

    tier = SelectField(
        _("Kind of membership"),
        [InputRequired(_("Choose a kind."))],
        description=_("The prices are for a year and an organisation of your size, excluding VAT."),
    )
    why = text_field(
        _("Why would you like to join?"),
        most=WHY,
        description=_("What you hope for, and what you would like to give. A few sentences do."),
    )

    @classmethod
    def about(cls, row: MembershipApplication) -> Self:
        """Fill in what is kept, with what each kind costs an organisation of this size."""
        form = cls(data=draft_values(row))
        if form.edited_version.data is None:
            form.edited_version.data = row.version
        day = today(now=request_time())
        offers = prices.offers(today=day, benefits=False)
        form.tier.choices = [
            SelectChoice(str(tier.id), tier_with_price(tier, offers, row.organisation.size))
            for tier in offers.tiers
        ]
        keep_choice(form.tier, str(row.tier_id), localized_text(row.tier, "name"))
        return form

    def tier_id(self) -> UUID:
        """Return the kind of membership that was chosen."""
        return UUID(str(self.tier.data))

    def draft(self, tier: MembershipTier) -> Draft:
        """Return what was written."""
        return Draft(
            tier=tier,
            why=self.why.data or "",
            billing_email=self.billing_email.data or "",
            invoice_reference=self.invoice_reference.data or "",
        )


def draft_values(row: MembershipApplication) -> dict[str, str]:
    """Return what a draft says, by field."""
    return {
        "tier": str(row.tier_id),
        "why": row.answers.get("why", ""),
        "billing_email": row.billing_email,
        "invoice_reference": row.invoice_reference,
    }


def tier_with_price(tier: MembershipTier, offers: prices.TierOffers, size: SizeClass | None) -> str:
    """Name a kind of membership with what a year of it costs an organisation of a size."""
    day = today(now=request_time())
    price = applications_rules.price_for(offers.prices.get(tier.id, ()), size, today=day)
    name = localized_text(tier, "name")
    if price is None:
        return name
    cost = gettext("%(amount)s a year", amount=amount(price.price_ore, price.currency))
    return f"{name} · {cost}"


class SendForm(BlankForm):
    """Submit the application and accept the terms."""

    shown = HiddenField()
    accepts = BooleanField(
        _("I may bind the organisation, and we accept the terms of membership"),
        [InputRequired(_("Accept the terms, or ask us first."))],
    )

    def read(self) -> None:
        """Count the letters."""
        super().read()
        if self.accepted:
            throttling.count_letter_to_staff(current_actor().id)

    def show(self, mark: str) -> None:
        """Remember the offer on the screen, and say if another one was read."""
        if self.shown.data and self.shown.data != mark:
            self.accepts.errors = [translate_sentence(OTHER_OFFER)]
        self.shown.data = mark


class AnswerForm(BlankForm):
    """The answer to our question."""

    text = text_field(_("Your answer"), InputRequired(_("Write an answer.")), most=4000)


class WithdrawForm(BlankForm):
    """Why an application is withdrawn, if somebody likes to say."""

    reason = text_field(_("Why?"), most=500, description=_("Only if you like to tell us."))
