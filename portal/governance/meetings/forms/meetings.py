"""What those who prepare a meeting fill in, and those who come."""

from typing import Any, Self
from uuid import UUID

from flask import request
from flask_babel import gettext, lazy_gettext as _
from wtforms import EmailField, RadioField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional, Regexp, StopValidation

from portal.core.addresses import email_address
from portal.core.errors import NotAllowed
from portal.core.wording import N_, Sentence
from portal.governance.bodies.namesakes import person_choices
from portal.governance.meetings import policy
from portal.governance.meetings.forms.fields import (
    LINE,
    as_id,
    marked_field,
    title_field,
    words_field,
)
from portal.governance.meetings.queries import meetings as queries
from portal.governance.meetings.queries.members import of_members
from portal.governance.meetings.service.items import ItemWords
from portal.governance.meetings.service.meetings import MeetingFacts
from portal.models import AgendaItem, AgendaPurpose, BodyMeeting, Person
from portal.platform.auth.who import current_actor, request_time
from portal.web.forms.addresses import ADDRESS
from portal.web.forms.fields import InRange, MaxLength, NewKey, TrimmedField, WholeField
from portal.web.forms.form import BlankForm, Form, VersionedForm
from portal.web.forms.times import ZonedField
from portal.web.forms.uploads import UploadField
from portal.web.forms.words import WordField, choices

ONESELF_ONLY = Sentence(
    N_("You can only step out yourself. Whoever leads the body notes it for others.")
)


class MeetingFields(Form):
    """When and where a body meets."""

    title = title_field(_("Title"), description=_("Such as “Board meeting in May”."))
    starts_at = ZonedField(
        _("When does it begin?"), validators=[InputRequired(_("Choose a day and a time."))]
    )
    minutes = WholeField(
        _("How many minutes does it take?"),
        default=120,
        validators=[
            InputRequired(_("Write how many minutes it takes.")),
            InRange(5, 2880),
        ],
    )
    place = TrimmedField(_("Where?"), validators=[LINE])
    link = TrimmedField(
        _("Link to a video meeting"),
        validators=[
            Optional(),
            Regexp(
                r"https?://\S+$", message=_("Write the whole address, beginning with https://.")
            ),
            MaxLength(500),
        ],
    )

    def facts(self) -> MeetingFacts:
        """Return what was planned."""
        starts_at: Any = self.starts_at.data  # which is required
        return MeetingFacts(
            title=self.title.data or "",
            starts_at=starts_at,
            minutes=self.minutes.data,
            place=self.place.data or "",
            link=self.link.data or "",
        )


class PlanMeetingForm(MeetingFields, BlankForm):
    """Plan a meeting."""

    key = NewKey()


class CalledField(Form):
    """How people were called to a meeting that was held without a call from here."""

    called = words_field(
        _("How and when was it called?"),
        required=_("Say how and when it was called."),
        description=_("Such as “By e-mail on 3 May”. This appears in the minutes."),
    )


class EnterMeetingForm(MeetingFields, CalledField, BlankForm):
    """Enter a meeting that was held."""

    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object, **_kwargs: object) -> Self:
        """Ask about what is past."""
        form = cls()
        form.starts_at.label.text = gettext("When did it begin?")
        form.minutes.label.text = gettext("How many minutes did it take?")
        return form


class EnterCallForm(CalledField, BlankForm):
    """Say that a meeting which was planned here was called elsewhere, and held."""


class NoticeField(Form):
    """Why a meeting is called, or moved, at short notice. Asked only then."""

    reason = words_field(
        _("Why at short notice?"), description=_("Everybody who is called reads it.")
    )


class EditMeetingForm(VersionedForm, MeetingFields, NoticeField, CalledField):
    """The same about a meeting that there is; how it was called, where the portal did not."""

    @classmethod
    def about(cls, *subjects: BodyMeeting) -> Self:
        """Fill in the stored values."""
        form: Self = super().about(*subjects)
        call_note = subjects[0].called_elsewhere
        if not call_note:
            del form.called
        elif not form.is_submitted():
            form.called.data = call_note
        return form

    def words(self) -> dict[str, str]:
        """Return why it is moved at short notice, or how it was called elsewhere."""
        call_note = self.called.data if "called" in self else ""
        return {"reason": self.reason.data or "", "call_note": call_note or ""}


class CallForm(NoticeField, BlankForm):
    """Call a meeting."""


class CancelForm(BlankForm):
    """Why something is cancelled."""

    reason = words_field(_("Why?"), description=_("Everybody who was called reads it."))


class DropForm(BlankForm):
    """Why an item of the agenda is dropped."""

    reason = words_field(
        _("Why?"),
        required=_("Say why."),
        description=_("Everybody who is called sees this, except those who stepped out."),
    )


class ItemFields(Form):
    """What an item is about, and what the body is asked for."""

    title = title_field(
        _("Title"), description=_("Everybody who is called sees this, even those who step out.")
    )
    purpose = RadioField(
        _("What is it on the agenda for?"),
        choices=choices(AgendaPurpose),
        coerce=WordField(AgendaPurpose),
        validators=[InputRequired(_("Choose one."))],
    )
    text = marked_field(_("What is it about?"))
    proposal = words_field(
        _("What is the body asked to adopt?"), description=_("The exact words of the resolution.")
    )
    paper = UploadField(
        _("Add a paper"),
        description=_(
            "PDF, Word, Excel, PowerPoint or a picture, at most 20 megabytes. One at a time."
        ),
    )

    def words(self) -> ItemWords:
        """Return the submitted values."""
        return ItemWords(
            title=self.title.data or "",
            purpose=self.purpose.data,
            text=self.text.data or "",
            proposal=self.proposal.data or "",
        )


class NewItemForm(ItemFields, BlankForm):
    """Put an item on the agenda."""

    key = NewKey()


class EditItemForm(VersionedForm, ItemFields):
    """Edit an existing item."""


class StepOutForm(BlankForm):
    """Who steps out of an item, and why. Who does not lead the body speaks for themselves."""

    person_id = SelectField(_("Who steps out?"), coerce=as_id)
    address = EmailField(
        _("Or the e-mail address of somebody who acts for a member"),
        filters=[email_address],
        validators=[Optional(), *ADDRESS],
    )
    reason = words_field(
        _("Which interest is it?"), description=_("Such as “I own shares in the company”.")
    )

    @classmethod
    def about(cls, *subjects: AgendaItem, **_kwargs: object) -> Self:
        """Offer those who lead the body everybody who has a seat, in the assembly any address."""
        item: AgendaItem = subjects[0]
        form, actor = cls(), current_actor()
        if not policy.prepares_item(actor, item):
            named = {request.form.get("person_id"), request.form.get("address")}
            if named - {None, "", str(actor.id)}:  # from a page of when they led the body
                raise NotAllowed(ONESELF_ONLY)
            del form.person_id, form.address
            return form
        seated = person_choices(people_at(item.meeting))
        form.person_id.choices = [SelectChoice("", _("Choose somebody")), *seated]
        if not of_members(item.meeting):  # the assembly's people are too many for a list
            del form.address
        return form

    def validate_person_id(self, field: SelectField) -> None:
        """Require somebody from the list or an address."""
        address = self.chosen_address()
        if bool(field.data) == bool(address):
            both = _("Choose somebody or write an address, not both.")
            raise StopValidation(both if address else _("Choose who steps out."))

    def chosen_address(self) -> str:
        """Return the address of who steps out, if one was written."""
        return (self.address.data or "") if "address" in self else ""

    def chosen_person_id(self) -> UUID:
        """Return who steps out."""
        person_id: UUID = self.person_id.data if "person_id" in self else current_actor().id
        return person_id


def people_at(meeting: BodyMeeting) -> list[Person]:
    """Return who has a seat at a meeting, or a later one in its body."""
    return queries.seat_holders(meeting, now=request_time())
