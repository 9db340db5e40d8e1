"""What staff fill in about an event."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any, Self

from flask import request
from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, Field, RadioField, SelectField, SelectMultipleField
from wtforms.fields import SelectChoice
from wtforms.validators import (
    DataRequired,
    InputRequired,
    Optional,
    StopValidation,
)
from wtforms.widgets import CheckboxInput, ListWidget

from portal.events import rules, zones
from portal.events.presentation.events import countries
from portal.events.queries import events as queries
from portal.events.service.events import EventTerms, Picture, Relocation
from portal.models import Event, EventState, MembershipTier, Person
from portal.platform import cluster, language
from portal.platform.auth.who import current_actor, request_time
from portal.web.forms.choices import as_id
from portal.web.forms.fields import (
    InRange,
    MarkedText,
    MaxLength,
    NewKey,
    OneLanguage,
    Prose,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import BlankForm, Form, VersionedForm
from portal.web.forms.reasons import ReasonInBothLanguages
from portal.web.forms.times import ZonedField, ZonedForm, zone_choices
from portal.web.forms.uploads import PictureField

LINE = MaxLength(120)
SHORT = MaxLength(300)
SUMMARY = MaxLength(400)
TEXT = MaxLength(20_000)
TITLE = OneLanguage(_("Write a title, in English or in Norwegian."))
MARKS = _("Lines and lists stay as you paste them. **Bold** and [links](https://…) work.")


class TimeAndPlaceForm(ZonedForm):
    """When and where an event is. Its times are those of the place, unless a zone is chosen."""

    zone = SelectField(
        _("Time zone"),
        description=_("All times on this page are in this time zone."),
        choices=lambda: [SelectChoice("", _("That of the place")), *zone_choices()],
    )
    starts_at = ZonedField(_("Begins"), validators=[InputRequired(_("Choose when it begins."))])
    ends_at = ZonedField(_("Ends"), validators=[InputRequired(_("Choose when it ends."))])
    place = TrimmedField(
        _("Town"),
        description=_("Stands in lists: “Amsterdam”."),
        validators=[DataRequired(_("Write where it is.")), LINE],
    )
    country = SelectField(_("Country"))
    address = Prose(
        _("Address"),
        description=_("Hall and stand, or the street."),
        validators=[SUMMARY],
    )

    def process(self, formdata: object = None, obj: Any = None, **kwargs: object) -> None:
        """Name the countries; a zone that follows from the place is shown as doing so."""
        if "country" in self:
            names = countries(language.current()).items()
            self.country.choices = [SelectChoice(code, name) for code, name in names]
        super().process(formdata, obj, **kwargs)
        if obj and not self.is_submitted() and obj.zone == zones.zone_of(obj.country, obj.place):
            self.zone.data = ""

    def find_zone(self, sent: Mapping[str, str], stored: object) -> str:
        """Return the zone that was chosen, else that of the place."""
        if sent.get("zone") == "" and "country" in sent:
            zone = zones.zone_of(sent["country"], sent.get("place", ""))
            self.unknown_zone = zone is None
            return zone or language.zone()
        return super().find_zone(sent, stored)

    unknown_zone = False

    def validate_zone(self, field: Field) -> None:
        """Refuse a zone that is not that of the place: it was left over, or cannot be told."""
        country, starts_at = self.country.data, self.starts_at.data
        if self.unknown_zone:
            raise StopValidation(_("This country has several time zones. Choose that of the town."))
        if field.data and starts_at and not zones.shows_time_of(field.data, country, starts_at):
            raise StopValidation(_("Clocks in this country show another time. Choose its own."))

    def chosen_zone(self) -> str:
        """Return the zone that the times were read in."""
        return self.starts_at.zone()

    def read(self) -> None:
        """Refuse dates that cannot be meant."""
        super().read()
        if "ends_at" in self:
            self.check_length(self.starts_at.data, self.ends_at.data)

    def check_length(self, starts_at: datetime | None, ends_at: datetime | None) -> None:
        """Refuse an end that is before the beginning or far after it."""
        if starts_at is None or ends_at is None:
            return
        if wrong := rules.wrong_dates(starts_at, ends_at):
            self.ends_at.errors = [*self.ends_at.errors, language.translate_sentence(wrong)]
            self.accepted = False


class PictureFields(Form):
    """What is asked about the picture of an event."""

    picture = PictureField(
        _("Picture"),
        description=_("PNG, JPEG, WebP or HEIC, at most 20 megabytes and 50 megapixels. It stands"
                      " on the event’s page and where the page is shared."),
    )  # fmt: skip
    unpictured = BooleanField(_("Take the present picture away"))
    alternative_en = TrimmedField(
        _("What the picture shows, in English"),
        description=_("Needed with a picture, unless it is decoration; one language is enough. Read"
                      " aloud to people who do not see it."),
        validators=[SHORT],
    )  # fmt: skip
    alternative_nb = TrimmedField(_("What the picture shows, in Norwegian"), validators=[SHORT])
    decorative = BooleanField(_("The picture is only decoration and says nothing"))
    pictured = False

    def remember(self, event: Event) -> None:
        """Remember whether there is a picture, and that one without words is decoration."""
        self.pictured = event.picture_id is not None
        if self.pictured and not self.is_submitted():
            self.decorative.data = event.alternative_en is None

    def validate_picture(self, field: Field) -> None:
        """Refuse a description of no picture: after a mistake the file must be chosen again."""
        is_described = self.alternative_en.data or self.alternative_nb.data
        if is_described and not (field.data or self.pictured or self.unpictured.data):
            raise StopValidation(str(_("Choose the picture again, or empty its description.")))

    def validate_alternative_en(self, field: Field) -> None:
        """Require words for a picture, or that it needs none."""
        stays = self.pictured and not self.unpictured.data
        if (stays or self.picture.data) and (
            reason := rules.why_undescribed(*self.picture_description())
        ):
            raise StopValidation(language.translate_sentence(reason))

    def picture_description(self) -> tuple[bool, list[str]]:
        """Return whether the picture is decoration, and what it is said to show."""
        texts = [field.data or "" for field in (self.alternative_en, self.alternative_nb)]
        return bool(self.decorative.data), texts

    def chosen_picture(self) -> Picture:
        """Return what was decided about the picture."""
        decorative, (english, norwegian) = self.picture_description()
        return Picture(
            upload=self.picture.upload,
            taken_away=bool(self.unpictured.data),
            decorative=decorative,
            alternative_en=english,
            alternative_nb=norwegian,
        )


#: The fields in the order of the page, which is also the order of errors.
ON_THE_PAGE = (
    "title_en", "title_nb", "standfirst_en", "standfirst_nb", "text_en", "text_nb", "show",
    "picture", "unpictured", "alternative_en", "alternative_nb", "decorative",
    "place", "country", "address", "zone", "starts_at", "ends_at",
    "registration_opens_at", "registration_closes_at", "free_for", "places", "open_to_all",
    "tier_ids", "needs_approval", "max_per_organisation", "offer_hours", "offers_end_at",
    "promotion_paused", "contact_id", "publish",
)  # fmt: skip


class EventForm(TimeAndPlaceForm, PictureFields):
    """What an event is, when and where, and on what terms people take part."""

    title_en = TrimmedField(_("Title in English"), validators=[TITLE, LINE])
    title_nb = TrimmedField(_("Title in Norwegian"), validators=[LINE])
    standfirst_en = Prose(
        _("In one sentence, in English"),
        description=_("Stands in lists and where the page is shared."),
        validators=[SUMMARY],
    )
    standfirst_nb = Prose(_("In one sentence, in Norwegian"), validators=[SUMMARY])
    text_en = MarkedText(_("The whole text in English"), description=MARKS, validators=[TEXT])
    text_nb = MarkedText(_("The whole text in Norwegian"), description=MARKS, validators=[TEXT])
    show = TrimmedField(
        _("Trade show"),
        description=_("The fair that it belongs to, such as IBC or NAB, if it does."),
        validators=[LINE],
    )
    contact_id = SelectField(
        _("Contact person"),
        description=_("Their name and address stand on the public page."),
        coerce=as_id,
    )
    registration_opens_at = ZonedField(
        _("Registration opens"), validators=[InputRequired(_("Choose when people can register."))]
    )
    registration_closes_at = ZonedField(
        _("Registration closes"),
        description=_("What arrives at this time or later is not taken."),
        validators=[InputRequired(_("Choose until when people can register."))],
    )
    open_to_all = BooleanField(
        _("Anybody may come"),
        description=_("A name and an e-mail address are enough: no account, no organisation."),
    )
    needs_approval = BooleanField(
        _("The event team approves each registration"),
        description=_("A request holds no place until you approve it."),
    )
    max_per_organisation = WholeField(
        _("Most people from one organisation"),
        description=_("Left empty, there is no limit."),
        validators=[
            Optional(),
            InRange(1, 999),
        ],
    )
    tier_ids = SelectMultipleField(
        _("Only members of these kinds"),
        description=_("With none chosen, every organisation may register."),
        coerce=as_id,
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
    )
    offer_hours = WholeField(
        _("Hours to answer an offered place"),
        validators=[
            InputRequired(_("Write how many hours an offer stays open.")),
            InRange(1, 720),
        ],
    )
    offers_end_at = ZonedField(
        _("Free places are offered until"),
        description=_("To those on the waiting list. Left empty, until registration closes."),
        validators=[Optional()],
    )
    promotion_paused = BooleanField(
        _("Do not offer free places by themselves"),
        description=_("Those who wait are then offered places only when you do it by hand."),
    )

    def __iter__(self) -> Iterator[Field]:
        """Yield the questions in the order of the page, whichever part of the form has them."""
        fields = {field.short_name: field for field in super().__iter__()}
        in_order = {name: fields[name] for name in ON_THE_PAGE if name in fields}
        return iter((in_order | fields).values())

    def offer_choices(
        self, contact: Person | None, current_tiers: Sequence[MembershipTier] = ()
    ) -> None:
        """Offer the team as contacts, whoever is the contact now, and the kinds of membership."""
        people = [(row.id, row.name) for row in queries.team(now=request_time())]
        if contact is not None and contact.id not in {id for id, _name in people}:
            people.append((contact.id, contact.name))
        self.contact_id.choices = [SelectChoice(id, name) for id, name in people]
        self.tier_ids.choices = [
            SelectChoice(tier.id, language.localized_text(tier, "name")) for tier in cluster.tiers()
        ]
        if not self.is_submitted():
            self.tier_ids.data = [tier.id for tier in current_tiers]

    def terms(self, stored: Event | None = None) -> EventTerms:
        """Return the submitted terms; fields that the form lacks keep their stored value."""
        names = (name for name in EventTerms.__dataclass_fields__ if name != "tier_ids")
        values = {n: self[n].data if n in self else getattr(stored, n) for n in names}
        if "zone" in self:
            values["zone"] = self.chosen_zone()
        return EventTerms(**values, tier_ids=tuple(self.tier_ids.data or ()))


class NewEventForm(EventForm):
    """The first terms of an event. One without prices gets its places and its ticket with them."""

    key = NewKey()
    registration_opens_at = ZonedField(
        _("Registration opens"),
        description=_("Left empty, as soon as the event is public."),
        validators=[Optional()],
    )
    registration_closes_at = ZonedField(
        _("Registration closes"),
        description=_("Left empty, when the event begins."),
        validators=[Optional()],
    )
    free_for = RadioField(
        _("Tickets"),
        choices=[
            SelectChoice("members", _("Free, only for members")),
            SelectChoice("all", _("Free, for everybody who may register")),
            SelectChoice("", _("With a price, or of several kinds: I add them afterwards")),
        ],
        default="",
    )
    places = WholeField(
        _("Places"),
        description=_("Left empty, there is no limit."),
        validators=[
            Optional(),
            InRange(0, 100_000),
        ],
    )
    publish = BooleanField(
        _("Publish it at once"),
        description=_("Otherwise it is a draft, which only the event team sees."),
    )

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin at home, with whoever is asking as the contact."""
        home = zones.country_of(language.zone())
        form = cls(zone="", country=home, offer_hours=48, contact_id=current_actor().id)
        form.offer_choices(None)
        return form

    def validate_free_for(self, field: Field) -> None:
        """Refuse an event that is for anybody and for members only."""
        if field.data == "members" and self.open_to_all.data:
            raise StopValidation(_("Choose one: only members, or anybody."))

    def terms(self, stored: Event | None = None) -> EventTerms:
        """Return the submitted terms; by default registration is open from now until the event."""
        terms = super().terms(stored)
        return replace(
            terms,
            registration_opens_at=terms.registration_opens_at or request_time(),
            registration_closes_at=terms.registration_closes_at or terms.starts_at,
        )


class EditEventForm(VersionedForm, EventForm):
    """Edit an event. The dates and town of a public one change only by a move."""

    @classmethod
    def about(cls, event: Event) -> Self:
        """Ask for dates and town only while nobody knows of them."""
        form: Self = super().about(event)
        form.offer_choices(event.contact, event.tiers)
        form.remember(event)
        if event.state is not EventState.DRAFT:
            form.address.description = _(
                "Hall and stand, or the street. Nobody is told. If people must know, move the"
                " event."
            )
        # A page that is sent keeps its questions, also if the event was published or unpublished.
        is_draft = event.state is EventState.DRAFT
        asks_when = "starts_at" in request.form if form.is_submitted() else is_draft
        if not asks_when:
            for name in ("zone", "starts_at", "ends_at", "place", "country"):
                del form[name]
        return form


class MoveForm(ReasonInBothLanguages, VersionedForm, TimeAndPlaceForm):
    """To when and where an event is moved, and why."""

    reason = Prose(
        _("Why is it moved?"),
        description=_("Everybody who is registered reads this."),
        validators=[
            DataRequired(_("Write a sentence that delegates will understand.")),
            MaxLength(1000),
        ],
    )

    closes_at = ZonedField(_("New deadline to register"), validators=[Optional()])

    @classmethod
    def about(cls, event: Event) -> Self:
        """Say what the deadline is, and what becomes of it."""
        form: Self = super().about(event)
        form.closes_at.description = gettext(
            "It is %(when)s. Left empty, it moves by as many days as the event. If registration is"
            " open, it stays open.",
            when=language.moment(event.registration_closes_at, event.zone),
        )
        return form

    def move(self) -> Relocation:
        """Return the new dates and place."""
        names = Relocation.__dataclass_fields__
        values = {name: self[name].data for name in names}
        return Relocation(**values | {"zone": self.chosen_zone()})


class CancelForm(ReasonInBothLanguages, BlankForm):
    """Why an event is cancelled."""

    reason = Prose(
        _("Why do you cancel it?"),
        description=_("Everybody who is registered reads this, and it stands on the page."),
        validators=[
            DataRequired(_("Write a sentence that delegates will understand.")),
            MaxLength(1000),
        ],
    )


class DuplicateForm(BlankForm):
    """Draft an event again for next year."""

    key = NewKey()
