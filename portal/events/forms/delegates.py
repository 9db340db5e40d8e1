"""What is asked about one delegate, and about several of them."""

from collections.abc import Collection, Sequence
from typing import Self
from uuid import UUID

from flask import request
from flask_babel import gettext, lazy_gettext as _
from wtforms import (
    BooleanField,
    Field,
    HiddenField,
    RadioField,
    SelectField,
    SelectMultipleField,
    SubmitField,
    TelField,
)
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, InputRequired, Optional
from wtforms.widgets import CheckboxInput, ListWidget

from portal.aid.forms import ALL_LISTED, ASK_FIRST, DECLARED_TO_STAFF, LIST_FIRST
from portal.core.errors import Clash, Mistake
from portal.core.wording import Sentence
from portal.events import policy
from portal.events.forms.fields import (
    LINE,
    NO_ADDRESS,
    NO_NAME,
    OFF,
    PricesShown,
    colleague_choices,
    email_field,
    offer_tickets,
    ticket_choices,
)
from portal.events.forms.registrations import count_letters, name_aided
from portal.events.queries import delegates as queries
from portal.events.queries.delegates import is_given_up
from portal.events.queries.eligibility import withheld_tickets
from portal.events.queries.registrations import Colleague, colleagues
from portal.events.queries.tickets import tickets_of
from portal.events.service.delegates import Substitute
from portal.models import Delegate, DelegateState, Event
from portal.platform import language
from portal.platform.auth.who import current_actor, request_time
from portal.platform.versions import short_hash
from portal.web.forms.choices import as_id
from portal.web.forms.fields import MarkedText, MaxLength, Prose, TrimmedField
from portal.web.forms.form import BlankForm, Form, SeenFingerprint
from portal.web.forms.reasons import ReasonInBothLanguages

REASON = MaxLength(1000)


def phone_field() -> TelField:
    """Make a field for a number to call somebody on."""
    return TelField(
        _("Phone"),
        validators=[MaxLength(40)],
        filters=[lambda text: " ".join((text or "").split())],
        render_kw=OFF,
    )


class ReasonForm(ReasonInBothLanguages, BlankForm):
    """Why staff end or refuse something."""

    reason = Prose(
        _("Why?"),
        description=_("Whoever is registered reads this."),
        validators=[DataRequired(_("Write a sentence that they will understand.")), REASON],
    )


class RejectForm(ReasonForm):
    """Why staff do not approve a request for a ticket."""

    seen = HiddenField()

    @classmethod
    def about(cls, delegate: Delegate) -> Self:
        """Remember which ticket is asked for."""
        return cls(seen=str(delegate.ticket_id))


class CancelForm(ReasonForm):
    """Why staff take a place away from whoever holds it."""

    seen = HiddenField()

    @classmethod
    def about(cls, delegate: Delegate) -> Self:
        """Remember who holds the place."""
        return cls(seen=short_hash(delegate.email))


class DetailsForm(Form):
    """The spelling of a name, a title, a number: the person stays the same."""

    seen = HiddenField()
    seen_details = SeenFingerprint()
    name = TrimmedField(
        _("Name"), validators=[InputRequired(_("Write the name.")), LINE], render_kw=OFF
    )
    title = TrimmedField(_("Job title"), validators=[LINE], render_kw=OFF)
    phone = phone_field()
    purchase_reference = TrimmedField(
        _("Purchase reference"),
        description=_("It is the same for all who were registered together."),
        validators=[LINE],
    )

    @classmethod
    def about(cls, delegate: Delegate) -> Self:
        """Fill in what is known; whoever binds the organisation can mend what its invoice says."""
        reference = delegate.registration.purchase_reference
        form = cls(obj=delegate, purchase_reference=reference, seen=short_hash(delegate.email))
        if not (delegate.price_ore and policy.binds_delegate(current_actor(), delegate)):
            del form.purchase_reference
        saved = queries.details_of(delegate, with_reference="purchase_reference" in form)
        form.seen_details.current = short_hash(saved)
        return form

    def clash(self, clash: Clash) -> None:
        """Show what was saved meanwhile; sending again replaces that."""
        super().clash(clash)
        self.seen_details.data = short_hash(clash.theirs)


class SubstituteForm(Form):
    """Who comes instead."""

    seen = HiddenField()
    who = SelectField(_("Who comes instead?"))
    name = TrimmedField(_("Name"), validators=[LINE], render_kw=OFF)
    email = email_field(_("E-mail"), Optional())
    title = TrimmedField(_("Job title"), validators=[LINE], render_kw=OFF)
    phone = phone_field()
    colleagues: dict[str, Colleague]

    @classmethod
    def about(cls, delegate: Delegate) -> Self:
        """Offer the colleagues of whoever gives the place away."""
        form = cls(seen=short_hash(delegate.email))
        of = delegate.organisation_id
        vacant = delegate.id if is_given_up(delegate) else None  # who left may have come back
        others = colleagues(of, delegate.event, besides=vacant, now=request_time()) if of else ()
        form.who.choices = colleague_choices(others)
        form.colleagues = {str(each.id): each for each in others}
        return form

    def read(self) -> None:
        """Require a name and an address unless a colleague was chosen."""
        super().read()
        if self.who.data:
            return
        for field, message in ((self.name, NO_NAME), (self.email, NO_ADDRESS)):
            if not field.data and not field.errors:
                self.add_error(field, message)
        if self.accepted:
            count_letters([self.email.data or ""], actor=current_actor())

    def refuse(self, refusal: Mistake | Clash) -> None:
        """Say at the colleague who was chosen what is wrong with them."""
        if isinstance(refusal, Mistake) and self.who.data and refusal.field in {"name", "email"}:
            refusal = Mistake("who", refusal.reason)
        super().refuse(refusal)

    def add_error(self, field: Field, message: Sentence) -> None:
        """Say what is wrong with one answer."""
        field.errors = [language.translate_sentence(message)]
        self.accepted = False

    def substitute(self) -> Substitute:
        """Return who comes instead."""
        colleague = self.colleagues.get(self.who.data or "")
        return Substitute(
            name=colleague.name if colleague else self.name.data or "",
            email=colleague.email if colleague else self.email.data or "",
            phone=self.phone.data or (colleague.phone if colleague else ""),
            title=self.title.data or (colleague.title if colleague else ""),
        )


class ChangeTicketForm(Form):
    """Which other ticket somebody would rather have."""

    seen = HiddenField()
    ticket_id = RadioField(
        _("New ticket"),
        description=_("You keep your place until the other one is yours."),
        validators=[DataRequired(_("Choose a ticket."))],
    )
    purchase_reference = TrimmedField(
        _("Purchase reference"),
        description=_("Left empty, the one that was given stays."),
        validators=[LINE],
    )
    declares = BooleanField(ALL_LISTED)
    prices = PricesShown()
    aided: Collection[str] = ()

    @classmethod
    def about(cls, delegate: Delegate) -> Self:
        """Offer the other tickets of the event."""
        form = cls(seen=short_hash(delegate.email))
        others = tickets_of(delegate.event_id)
        others.pop(delegate.ticket, None)
        if not (every := policy.event_staff(current_actor())):
            event, id, now = delegate.event, delegate.organisation_id, request_time()
            for ticket in withheld_tickets(event, others, id, now=now):
                del others[ticket]
        offer_tickets(form.ticket_id, ticket_choices(others, every=every))
        form.prices.tickets = tuple(others)
        if not any(ticket.price_ore for ticket in others):
            del form.purchase_reference
        aided = [ticket for ticket in others if ticket.aid_ore and delegate.organisation_id]
        form.aided = {str(ticket.id) for ticket in aided}
        if aided:
            form.declares.description = name_aided(aided)
        else:
            del form.declares
        return form

    def read(self) -> None:
        """Require that the price was shown, and that other aid is declared where a place is aid."""
        super().read()
        if outdated := self.prices.why_outdated(self.ticket_id.data, gets_aid=bool(self.aided)):
            self.ticket_id.errors = [language.translate_sentence(outdated)]
            self.accepted = False
        if self.brings_aid() and not self.declares.data:
            self.declares.errors = [LIST_FIRST]
            self.accepted = False

    def brings_aid(self) -> bool:
        """Tell whether the ticket that was chosen is aid to the company."""
        return self.ticket_id.data in self.aided

    @property
    def chosen_ticket_id(self) -> UUID:
        """The ticket that was chosen."""
        return as_id(self.ticket_id.data)

    @property
    def reference(self) -> str:
        """What the invoice is to carry, if it was asked for."""
        return self.purchase_reference.data or "" if self.purchase_reference else ""


class ReinstateForm(Form):
    """What is needed to register somebody again whose registration ended."""

    purchase_reference = TrimmedField(
        _("Purchase reference"),
        description=_("Stands on the invoice: an order number or whoever approved it."),
        validators=[LINE],
    )
    declares = BooleanField(DECLARED_TO_STAFF, validators=[InputRequired(ASK_FIRST)])
    prices = PricesShown()

    @classmethod
    def about(cls, delegate: Delegate) -> Self:
        """Ask for a reference if there will be an invoice, and for a declaration if it is aid."""
        form = cls(purchase_reference=delegate.registration.purchase_reference)
        form.prices.tickets = (delegate.ticket,)
        if not (delegate.ticket.aid_ore and delegate.organisation_id):
            del form.declares
        if not delegate.ticket.price_ore:
            del form.purchase_reference
        elif delegate.ticket.needs_purchase_reference:
            form.purchase_reference.flags.required = True
        return form

    def read(self) -> None:
        """Require that the price of today was shown."""
        super().read()
        [ticket] = self.prices.tickets
        if outdated := self.prices.why_outdated(str(ticket.id), gets_aid="declares" in self):
            self.form_errors = [language.translate_sentence(outdated)]
            self.accepted = False

    @property
    def reference(self) -> str:
        """The reference, if one was asked for."""
        return (self["purchase_reference"].data or "") if "purchase_reference" in self else ""

    def refuse(self, refusal: Mistake | Clash) -> None:
        """Say above the form what is wrong with what is not asked here: the ticket, the address."""
        if isinstance(refusal, Mistake) and refusal.field not in self:
            self.accepted = False
            self.form_errors = [language.translate_sentence(refusal.reason)]
        else:
            super().refuse(refusal)


class ChosenForm(Form):
    """The delegates that staff ticked in a list."""

    ids = SelectMultipleField(
        _("Delegates"),
        coerce=as_id,
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
        validators=[DataRequired(_("Tick at least one delegate."))],
    )

    @classmethod
    def about(cls, event: Event) -> Self:
        """Offer the delegates of the event that were ticked, and no others."""
        form = cls()
        ids = parse_ids(request.values.getlist("ids"))
        delegates = queries.chosen_delegates(event, ids, actor=current_actor()) if ids else ()
        form.offer(delegates)
        return form

    def offer(self, delegates: Sequence[Delegate]) -> None:
        """Offer these delegates; at first all of them are chosen."""
        self.ids.choices = [SelectChoice(row.id, self.choice_label(row)) for row in delegates]
        if not self.is_submitted():
            self.ids.data = [row.id for row in delegates]
        elif self.ids.data is None:
            self.ids.data = []

    def choice_label(self, row: Delegate) -> str:
        """Return a delegate's name with organisation and state: names alone may be alike."""
        state = language.translate(row.state.label)
        values = {"name": row.name, "organisation": row.organisation_name, "state": state}
        return str(gettext("%(name)s, %(organisation)s (%(state)s)", **values))


def parse_ids(texts: Sequence[str]) -> list[UUID]:
    """Parse ids from a query or a form; invalid ones are ignored."""
    ids = []
    for text in texts[: queries.MOST_CHOSEN]:
        try:
            ids.append(UUID(text))
        except ValueError:
            continue
    return ids


class MessageForm(ChosenForm):
    """What staff write to delegates."""

    subject = TrimmedField(
        _("Subject"), validators=[InputRequired(_("Write what it is about.")), LINE]
    )
    text = MarkedText(
        _("Message"),
        description=_(
            "Everybody who is ticked gets it as an e-mail of their own, and whoever registered them"
            " a copy. For a vacant place or a blocked account, nobody does. Answers come to you."
            " **Bold**, - lists and [links](https://…) work."
        ),
        validators=[
            DataRequired(_("Write the message.")),
            MaxLength(5000),
        ],
    )
    preview = SubmitField(_("Preview"))
    everybody = SubmitField(_("Tick the others, too"))
    shown = False

    def read(self) -> None:
        """Send nothing when only a preview was asked for, or that all are ticked."""
        if self.everybody.data:
            self.ids.data = [choice.value for choice in self.ids.choices]
            return
        super().read()
        self.shown = self.accepted and bool(self.preview.data)
        self.accepted = self.accepted and not self.shown

    @classmethod
    def about(cls, event: Event) -> Self:
        """Begin with those who were ticked, else with those in the list who have a place."""
        form: Self = super().about(event)
        if "ids" in request.args:
            return form
        ticked, filters = form.ids.choices, queries.DelegateFilter.of(request.args)
        delegates = queries.active_delegates(event, filters, actor=current_actor())
        form.offer(delegates)
        listed = {row.id for row in delegates}
        form.ids.choices += [choice for choice in ticked if choice.value not in listed]
        if not form.is_submitted() and filters.state is None:
            form.ids.data = [row.id for row in delegates if row.state is DelegateState.CONFIRMED]
        return form


class CountAgainForm(Form):
    """A button that recounts all places. It changes nothing, so no writing transaction begins.

    Many rows are read for it: not for programmes that open every link.
    """

    asked = False

    def read(self) -> None:
        """Note that the button was pressed."""
        super().read()
        self.asked, self.accepted = self.accepted, False
