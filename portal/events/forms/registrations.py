"""Forms to register colleagues, oneself, or somebody who phones in.

Without script: a button adds a row, and a row that is left empty is left out.
"""

import re
from collections.abc import Iterable, Sequence
from enum import Enum
from functools import cache
from typing import Any, Self
from uuid import UUID

from flask import request
from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, Field, HiddenField, RadioField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, Length, Optional, Regexp

from portal.aid.forms import ALL_LISTED, ASK_FIRST, DECLARED_TO_STAFF, LIST_FIRST
from portal.core.errors import Clash, Mistake
from portal.core.wording import N_, Sentence
from portal.events import policy
from portal.events.forms.fields import (
    LINE,
    NO_ADDRESS,
    NO_NAME,
    NO_TICKET,
    OFF,
    PricesShown,
    colleague_choices,
    email_field,
    offer_tickets,
    ticket_choices,
)
from portal.events.queries import registrations as queries
from portal.events.queries.eligibility import withheld_tickets
from portal.events.queries.registrations import Colleague
from portal.events.queries.tickets import free_tickets, tickets_of
from portal.events.service.registrations import ONESELF_ONLY, REGISTERED, Attendee, Booking
from portal.models import Actor, Event, Standing, TicketType
from portal.platform import language, throttle, tokens
from portal.platform.auth.who import current_actor, request_time
from portal.web.forms.choices import as_id
from portal.web.forms.fields import MaxLength, Prose, TrimmedField
from portal.web.forms.form import Form
from portal.web.forms.organisations import OrganisationField

FORMS, TO_ONE = "30 per 1 hour", "10 per 1 hour"
FIRST_ROWS, MOST_ROWS = 3, 20
NUMBERED = re.compile(r"people-(\d+)-(\w+)")

NOBODY = Sentence(N_("Say who is to be registered."))
BRINGS_AID = N_("Needed for tickets that are public aid in part: %(tickets)s.")
REGISTERED_ONESELF = Sentence(N_("You are registered for this event already."))


class PeopleForm(Form):
    """Rows of people, and what is asked once for all of them."""

    client_token = HiddenField(
        validators=[
            DataRequired(_("Open the form afresh.")),
            Length(max=100, message=_("Open the form afresh.")),
            Regexp(r"[A-Za-z0-9_-]+\Z", message=_("Open the form afresh.")),
        ]
    )
    rows = HiddenField()
    prices = PricesShown()
    purchase_reference = TrimmedField(
        _("Purchase reference"),
        description=_("Stands on the invoice: an order number or whoever approved it."),
        validators=[LINE],
    )
    note = Prose(
        _("Anything the event team should know?"),
        validators=[MaxLength(1000)],
    )
    declares = BooleanField(ALL_LISTED)
    undeclared = LIST_FIRST
    #: Whether there may be several rows: each says then whose it is.
    several = True
    number: int
    colleagues: dict[str, Colleague]
    tickets: Sequence[TicketType]
    #: What is for members, and so not for this organisation.
    withheld: Sequence[TicketType]
    filled: list[int]
    #: Whether any ticket needs a purchase reference, so that it is not said to be optional.
    reference_required: bool

    @classmethod
    def of(
        cls,
        event: Event,
        people: Sequence[Colleague],
        *,
        number: int,
        every: bool,
        free_alone: bool = False,
        organisation_id: UUID | None = None,
    ) -> Self:
        """Make a form with so many rows about these people and the tickets of an event."""
        kind: Any = cls
        tickets = free_tickets(event) if free_alone else tickets_of(event.id)
        tickets = {each: room for each, room in tickets.items() if every or each.on_sale}
        now = request_time()
        withheld = () if every else withheld_tickets(event, tickets, organisation_id, now=now)
        tickets = {each: room for each, room in tickets.items() if each not in withheld}
        priced = any(ticket.price_ore for ticket in tickets)
        aided = () if free_alone else [ticket for ticket in tickets if ticket.aid_ore]
        form: Self = with_rows(
            kind, number, people=bool(people), referred=priced, declared=bool(aided)
        )()
        if aided:
            form["declares"].description = name_aided(aided)
        form.number, form.rows.data, form.tickets = number, str(number), tuple(tickets)
        form.withheld, form.prices.tickets = withheld, form.tickets
        form.colleagues = {str(each.id): each for each in people}
        form.filled = []
        form.reference_required = any(ticket.needs_purchase_reference for ticket in tickets)
        form.offer(people, ticket_choices(tickets, every=every))
        if not form.client_token.data:
            form.client_token.data = tokens.new_secret()
        return form

    def offer(self, people: Sequence[Colleague], tickets: list[SelectChoice]) -> None:
        """Offer these colleagues and tickets in every row."""
        choices = {"who": colleague_choices(people), "ticket_id": tickets}
        for field in self:
            if about := NUMBERED.fullmatch(field.name):
                if self.several:
                    field.about = gettext("Person %(number)s", number=int(about[1]) + 1)
                if about[2] in choices:
                    field.choices = choices[about[2]]

    @classmethod
    def row_fields(cls, *, people: bool) -> dict[str, Field]:
        """Return what is asked about one person, who may be among people that we know."""
        fields = {
            "name": TrimmedField(_("Name"), [LINE], render_kw=OFF),
            "email": email_field(_("E-mail"), Optional()),
            "ticket_id": SelectField(_("Ticket")),
        }
        return {"who": SelectField(_("Who"))} | fields if people else fields

    def clear_colleague_fields(self) -> None:
        """Clear what was typed in rows where a colleague was chosen; the page hides it then."""
        for row in range(self.number):
            if self.answer(row, "who"):
                for field in (self.field(row, "name"), self.field(row, "email")):
                    if field is not None:
                        field.data, field.raw_data = "", [""]

    def field(self, row: int, name: str) -> Field | None:
        """Return what is asked about one person under a name, if it is asked."""
        key = f"people-{row}-{name}"
        return self[key] if key in self else None  # noqa: SIM401 - a form has no `get`

    def answer(self, row: int, name: str) -> str:
        """Return what was answered about one person."""
        field = self.field(row, name)
        return (field.data or "") if field is not None else ""

    def read(self) -> None:
        """Add a row where one was asked for; else require whole rows."""
        if "add" in request.form:
            self.accepted = False
            return
        self.clear_colleague_fields()
        super().read()
        self.filled = [row for row in range(self.number) if self.is_filled(row)]
        if not self.filled:
            self.add_error(0, "who" if self.field(0, "who") is not None else "name", NOBODY)
        for row in self.filled:
            self.check(row)
            ticket_id = self.answer(row, "ticket_id")
            if outdated := self.prices.why_outdated(ticket_id, gets_aid=self.brings_aid()):
                self.add_error(row, "ticket_id", outdated)
        if self.brings_aid() and not self["declares"].data:
            self["declares"].errors = [self.undeclared]
            self.accepted = False

    def brings_aid(self) -> bool:
        """Tell whether a place that was chosen is aid to the company, which then declares first."""
        if "declares" not in self:  # no ticket is aid, or they come on their own
            return False
        ticket_ids = {self.answer(row, "ticket_id") for row in self.filled}
        return any(ticket.aid_ore and str(ticket.id) in ticket_ids for ticket in self.tickets)

    def is_filled(self, row: int) -> bool:
        """Tell whether a row is about somebody, or has a ticket that was chosen for somebody."""
        ticket = self.field(row, "ticket_id")
        names = ["who", "name", "email"]
        if ticket is not None and len(ticket.choices) > 1:  # a single one is chosen from the start
            names.append("ticket_id")
        return any(self.answer(row, name) for name in names)

    def check(self, row: int) -> None:
        """Require a ticket, and a name and an address unless a colleague was chosen."""
        if not self.answer(row, "who"):
            for name, message in (("name", NO_NAME), ("email", NO_ADDRESS)):
                if not self.answer(row, name):
                    self.add_error(row, name, message)
        if not self.answer(row, "ticket_id"):
            self.add_error(row, "ticket_id", NO_TICKET)

    def add_error(self, row: int, name: str, message: Sentence) -> None:
        """Say what is wrong with one answer."""
        field = self.field(row, name)
        if field is not None and not field.errors:
            field.errors = [language.translate_sentence(message)]
        self.accepted = False

    def refuse(self, refusal: Mistake | Clash) -> None:
        """Find the row that a mistake is about: empty rows were left out when they were counted."""
        if isinstance(refusal, Mistake) and refusal.field == "client_token":
            # What is sent next is another registration.
            self.client_token.data = tokens.new_secret()
            self.say_saved(language.translate_sentence(refusal.reason))
            return
        about = NUMBERED.fullmatch(refusal.field) if isinstance(refusal, Mistake) else None
        if about is None:
            super().refuse(refusal)
            return
        row, name = self.filled[int(about[1])], about[2]
        if name != "ticket_id" and self.answer(row, "who"):
            name = "who"
        if self.field(row, name) is None:
            name = "ticket_id"
        self.add_error(row, name, refusal.reason)

    def attendee(self, row: int) -> Attendee:
        """Return whom a row is about."""
        colleague = self.colleagues.get(self.answer(row, "who"))
        return Attendee(
            name=colleague.name if colleague else self.answer(row, "name"),
            email=colleague.email if colleague else self.answer(row, "email"),
            phone=colleague.phone if colleague else "",
            title=colleague.title if colleague else "",
            ticket_id=as_id(self.answer(row, "ticket_id")),
        )

    def booking(self, organisation_id: UUID | None) -> Booking:
        """Return what is asked for."""
        reference = self["purchase_reference"].data if "purchase_reference" in self else ""
        return Booking(
            organisation_id=organisation_id,
            client_token=self.client_token.data or "",
            people=tuple(self.attendee(row) for row in self.filled),
            purchase_reference=reference or "",
            note=self.note.data or "",
            from_form=True,
        )


def name_aided(tickets: Iterable[TicketType]) -> str:
    """Say for which tickets a company declares what aid it had from others."""
    names = ", ".join(language.localized_text(ticket, "name") for ticket in tickets)
    return language.translate_sentence(Sentence(BRINGS_AID, {"tickets": names}))


@cache
def with_rows(
    kind: type[PeopleForm], number: int, *, people: bool, referred: bool, declared: bool
) -> type[PeopleForm]:
    """Make, once, the form with so many rows; making a class costs more than filling one in."""
    fields: dict[str, Field | None] = {} if referred else {"purchase_reference": None}
    if not declared:
        fields["declares"] = None
    for row in range(number):
        for name, field in kind.row_fields(people=people).items():
            fields[f"people-{row}-{name}"] = field
    return type("PeopleForm", (kind,), fields)


def wanted_rows(first: int) -> int:
    """Return how many rows to show: those that were there, and one more where it was asked for."""
    sent = request.form.get("rows", "")
    there = int(sent) if sent.isdecimal() and len(sent) < 3 else first
    return max(1, min(there + ("add" in request.form), MOST_ROWS))


class NoOrganisation(Enum):
    """Marks a person who registers without an organisation."""

    MYSELF = "myself"


def origin_key(origin: Standing | NoOrganisation) -> str:
    """Return what stands in an address or a form for where somebody comes from."""
    return origin.value if isinstance(origin, NoOrganisation) else str(origin.organisation_id)


def chosen_origin(event: Event, *, actor: Actor) -> Standing | NoOrganisation | None:
    """Return for whom somebody registers: as they chose, or as there is no other answer.

    Whatever else stands in the address asks them to choose.
    """
    origins: list[Standing | NoOrganisation] = list(actor.standings)
    if event.open_to_all and actor.verified:
        origins.append(NoOrganisation.MYSELF)
    key = request.form.get("acting_for") or request.args.get("for")
    if key:
        return next((origin for origin in origins if origin_key(origin) == key), None)
    return origins[0] if len(actor.standings or origins) == 1 else None


class RegisterForm(PeopleForm):
    """Registering colleagues of one of somebody's organisations, or oneself alone.

    `chosen` says for whom; without it, there is more than one answer, and nothing to fill in yet.
    """

    acting_for = HiddenField()
    chosen: Standing | NoOrganisation | None = None

    @classmethod
    def about(cls, event: Event) -> Self:
        """Offer colleagues to those who bind the organisation; others register themselves."""
        actor = current_actor()
        origin = chosen_origin(event, actor=actor)
        if not isinstance(origin, Standing) or not actor.represents(origin.organisation_id):
            return OneselfForm.alone(event, origin, actor=actor)
        number, id = wanted_rows(FIRST_ROWS), origin.organisation_id
        people = queries.colleagues(id, event, now=request_time())
        form = cls.of(event, people, number=number, every=False, organisation_id=id)
        form.remember(origin)
        return form

    def remember(self, origin: Standing | NoOrganisation | None) -> None:
        """Remember for whom the form was opened."""
        self.chosen = origin
        self.acting_for.data = origin_key(origin) if origin else ""

    @property
    def organisation_id(self) -> UUID | None:
        """The organisation that the form was opened for; none for who comes by themselves."""
        return self.chosen.organisation_id if isinstance(self.chosen, Standing) else None

    def read(self) -> None:
        """Require that it is known for whom."""
        super().read()
        if self.chosen is None:
            self.acting_for.errors = [_("Open the form afresh.")]
            self.accepted = False
        if self.accepted:
            self.count(current_actor())

    def count(self, actor: Actor) -> None:
        """Count how often somebody names others. Raises TooOften."""
        count_letters(self.typed_addresses(), actor=actor)

    def typed_addresses(self) -> set[str]:
        """Return the addresses that were typed, and not chosen."""
        return {self.answer(row, "email") for row in self.filled} - {""}


class OneselfForm(RegisterForm):
    """Registering oneself: once for each event, and the letter goes to nobody else."""

    several = False

    def count(self, actor: Actor) -> None:
        """Count nothing: nobody else is named."""

    @classmethod
    def alone(cls, event: Event, origin: Standing | NoOrganisation | None, *, actor: Actor) -> Self:
        """Ask for a ticket alone: who it is, we know."""
        every, alone = policy.event_staff(actor), isinstance(origin, NoOrganisation)
        id = origin.organisation_id if isinstance(origin, Standing) else None
        form = cls.of(event, (), number=1, every=every, free_alone=alone, organisation_id=id)
        form.remember(origin)
        return form

    @classmethod
    def row_fields(cls, *, people: bool) -> dict[str, Field]:
        """Ask for the ticket."""
        return {"ticket_id": RadioField(_("Ticket"), [Optional()])}

    def offer(self, people: Sequence[Colleague], tickets: list[SelectChoice]) -> None:
        """Offer these tickets."""
        offer_tickets(self.field(0, "ticket_id"), tickets)

    def read(self) -> None:
        """Refuse the rows of a former representative, who would be registered in their place."""
        actor, whom = current_actor(), ("-who", "-name", "-email")
        named = {text for name, text in request.form.items() if name.endswith(whom)}
        if self.organisation_id and named - {"", str(actor.id), actor.name, actor.email}:
            self.form_errors.append(language.translate_sentence(ONESELF_ONLY))
        else:
            super().read()

    def refuse(self, refusal: Mistake | Clash) -> None:
        """Word the error in the second person."""
        if isinstance(refusal, Mistake) and refusal.reason == REGISTERED:
            refusal = Mistake(refusal.field, REGISTERED_ONESELF)
        super().refuse(refusal)

    def is_filled(self, row: int) -> bool:
        """Count the one row, whatever stands in it."""
        return True

    def check(self, row: int) -> None:
        """Require a ticket."""
        if not self.answer(row, "ticket_id"):
            self.add_error(row, "ticket_id", NO_TICKET)

    def attendee(self, row: int) -> Attendee:
        """Return oneself."""
        actor = current_actor()
        return Attendee(
            name=actor.name, email=actor.email, ticket_id=as_id(self.answer(row, "ticket_id"))
        )


class RegisterForForm(PeopleForm):
    """Registering people of an organisation that is on the phone."""

    organisation = OrganisationField(_("Organisation"))
    declares = BooleanField(DECLARED_TO_STAFF)
    undeclared = ASK_FIRST

    @classmethod
    def about(cls, event: Event) -> Self:
        """Offer every ticket. Where anybody may come, an organisation is not needed."""
        form = cls.of(event, (), number=wanted_rows(FIRST_ROWS), every=True)
        if event.open_to_all:
            form.organisation.validators = []
            form.organisation.flags.required = False
            form.organisation.description = _(
                "Its organisation number, or its name exactly as it is listed. Left empty, these"
                " people come on their own."
            )
        return form

    def brings_aid(self) -> bool:
        """Tell whether a place is aid to a company; people on their own get none."""
        return bool(self.organisation.data) and super().brings_aid()

    @property
    def organisation_id(self) -> UUID | None:
        """Return whose people they are, if anybody's."""
        organisation = self.organisation.found
        return organisation.id if organisation else None

    def refuse(self, refusal: Mistake | Clash) -> None:
        """Show at the field what is wrong with the organisation."""
        if isinstance(refusal, Mistake) and refusal.field == "organisation_id":
            refusal = Mistake("organisation", refusal.reason)
        super().refuse(refusal)


def count_letters(addresses: Iterable[str], *, actor: Actor) -> None:
    """Count one form, and a letter to each address that was typed. Raises TooOften.

    Staff have whole fairs on the phone.
    """
    if policy.event_staff(actor):
        return
    throttle.hit(FORMS, "register", str(actor.id))
    for address in addresses:
        throttle.hit(TO_ONE, "register-to", str(actor.id), tokens.digest(address))
