"""What is asked about bodies and their seats."""

from collections import Counter
from collections.abc import Iterator, Sequence
from datetime import date
from typing import Any, Self
from uuid import UUID

from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, Field, HiddenField, SelectField, ValidationError
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, InputRequired, Optional

from portal.core.addresses import email_address
from portal.governance.bodies import policy
from portal.governance.bodies.queries import seats as queries
from portal.governance.bodies.rules import OF_ASSEMBLY, SeatPeriod, last_day_of_term
from portal.governance.bodies.service.bodies import BodyTerms
from portal.governance.bodies.service.competition import standing_rules
from portal.governance.bodies.service.seats import SeatTerms
from portal.governance.bodies.service.successions import following_seats, last_day_of_successor
from portal.models import (
    Body,
    BodyJoining,
    BodyKind,
    BodySeat,
    GovernanceAudience,
    PageRevision,
    SeatRole,
)
from portal.platform import cluster, language
from portal.platform.auth.who import current_actor, request_time
from portal.platform.invitees import InvitedPerson
from portal.web.forms.addresses import ADDRESS
from portal.web.forms.choices import distinct_names
from portal.web.forms.fields import (
    DayField,
    DisplayValue,
    InRange,
    MarkedText,
    MaxLength,
    NewKey,
    OneLanguage,
    PercentField,
    Prose,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import BlankForm, Form, VersionedForm
from portal.web.forms.invitees import InvitationFields
from portal.web.forms.organisations import OrganisationField
from portal.web.forms.words import WordField, choices

LINE = MaxLength(120)
TEXT = MaxLength(20_000)
MESSAGE = MaxLength(2000)
MARKS = _("Lines and lists stay as you paste them. **Bold** and [links](https://…) work.")


class BodyForm(Form):
    """What a body is for, who reads of it, and who comes to sit in it."""

    kind = SelectField(
        _("Kind"),
        choices=choices(BodyKind),
        coerce=WordField(BodyKind),
        default=BodyKind.WORKING_GROUP,
    )
    name_en = TrimmedField(
        _("Name in English"),
        validators=[OneLanguage(_("Write a name, in English or in Norwegian.")), LINE],
    )
    name_nb = TrimmedField(_("Name in Norwegian"), validators=[LINE])
    mandate_en = MarkedText(_("What it is for, in English"), description=MARKS, validators=[TEXT])
    mandate_nb = MarkedText(_("What it is for, in Norwegian"), validators=[TEXT])
    audience = SelectField(
        _("Who can read about it?"),
        choices=choices(GovernanceAudience),
        coerce=WordField(GovernanceAudience),
        default=GovernanceAudience.MEMBERS,
    )
    names_public = BooleanField(
        _("Everybody may read who sits in it"),
        description=_(
            "Only where everybody can read about it. Members who can read about it always see"
            " the names."
        ),
    )
    joining = SelectField(
        _("How do people get a seat?"),
        description=_(
            "Whoever has a seat reads the papers and minutes, also of earlier meetings. Where it is"
            " open, anybody at a member can take one without asking."
        ),
        choices=choices(BodyJoining),
        coerce=WordField(BodyJoining),
        default=BodyJoining.APPOINTED,
    )
    rivals = BooleanField(
        _("Companies that compete sit here together"),
        description=_("Each person accepts the rules on competition before their seat counts."),
    )
    size = WholeField(
        _("Seats with a vote"),
        description=_(
            "Your desk lists vacant seats. Leave this empty if there is no limit, and for the"
            " members’ assembly."
        ),
        validators=[
            Optional(),
            InRange(1, 500),
        ],
    )
    term_months = WholeField(
        _("For how many months is somebody appointed?"),
        validators=[
            Optional(),
            InRange(1, 120),
        ],
    )
    notice_days = WholeField(
        _("How many days before a meeting is it called?"),
        default=7,
        validators=[
            InputRequired(_("Write how many days.")),
            InRange(0, 365),
        ],
    )
    quorum_percent = PercentField(
        _("More than how many percent of the votes have to be there to decide?"),
        default=50,
        validators=[
            InputRequired(_("Write a number from 0 to 100.")),
            InRange(0, 100),
        ],
    )

    def validate_joining(self, field: Field) -> None:
        """Refuse an open board, and a body that members may join but cannot find."""
        if field.data is BodyJoining.OPEN and self.kind.data in policy.BOARDS:
            raise ValidationError(
                _("Only a working group or a committee can be open to every member.")
            )
        takes_members = field.data is not BodyJoining.APPOINTED
        is_hidden = self.audience.data is GovernanceAudience.BODY
        if takes_members and is_hidden and self.kind.data is not BodyKind.ASSEMBLY:
            raise ValidationError(_("Members can join only what they can read about."))

    def terms(self) -> BodyTerms:
        """Return the submitted terms."""
        texts = ("name_en", "name_nb", "mandate_en", "mandate_nb")
        others = ("kind", "audience", "joining", "names_public", "rivals", "size", "term_months",
                  "notice_days", "quorum_percent")  # fmt: skip
        terms: dict[str, Any] = {name: self[name].data or "" for name in texts}
        terms |= {name: self[name].data for name in others}
        if self.kind.data is BodyKind.ASSEMBLY:  # every member sits in it, without a seat
            terms |= {"size": None, "joining": BodyJoining.APPOINTED, "rivals": False}
        return BodyTerms(**terms)


class NewBodyForm(BodyForm, BlankForm):
    """Create a body."""

    key = NewKey()


class EditBodyForm(VersionedForm, BodyForm):
    """Edit an existing body."""

    corrects_quorum = BooleanField(
        _(
            "Use this percentage for open proposals,"
            " and for past meetings whose minutes are not sent yet"
        ),
        description=_("Tick it if the number was wrong. Otherwise they keep the one they had."),
    )

    @classmethod
    def about(cls, *subjects: Body) -> Self:
        """Warn that becoming a board gives nobody new days to set up a second factor."""
        form: Self = super().about(*subjects)
        if subjects[0].kind is not BodyKind.BOARD:
            form.kind.description = _(
                "People in a board may need a second factor, such as a passkey. Ask them to set one"
                " up before you choose “Board”: without it they can lose access at once."
            )
        return form


class SuccessorForm(InvitationFields):
    """Who gets a seat, and for how long."""

    starts_on = DayField(_("First day"), validators=[InputRequired(_("Choose the first day."))])
    ends_on = DayField(
        _("Last day"),
        description=_("Leave it empty if no end is set."),
        validators=[Optional()],
    )
    organisation = OrganisationField(
        _("For which organisation?"),
        optional=True,
        description=_(
            "Its number, or its name as it is listed. Left empty, a colleague sits for the same"
            " one, and whoever sits here already goes on as before. Others sit for their own,"
            " unless this is a seat in person."
        ),
    )

    @classmethod
    def about(cls, *subjects: BodySeat) -> Self:
        """Begin with a whole term, from today or from the day after the one that ends.

        Who follows somebody that left has the rest of their term.
        """
        seat: BodySeat = subjects[0]
        first = today()
        if seat.ends_at and seat.ends_at > request_time():
            first = language.day_of(seat.ends_at, language.zone())
        form = cls(data={"starts_on": first, "ends_on": last_day_of_successor(seat, first)})
        if not policy.gives_seats(current_actor(), seat.body):
            del form.organisation
        return form

    def days(self) -> SeatPeriod:
        """Return the first and the last day."""
        return SeatPeriod(self.starts_on.data, self.ends_on.data)


def today() -> date:
    """Return the day it is where the cluster is."""
    return cluster.today(now=request_time())


class NextTermForm(SuccessorForm):
    """Who has a seat after somebody who still sits there: that person again, or another."""

    email = TrimmedField(
        _("E-mail"),
        description=_("Leave it empty to give the same person another term."),
        filters=[email_address],
        validators=[Optional(), *ADDRESS],
    )
    seat: BodySeat

    @classmethod
    def about(cls, *subjects: BodySeat) -> SuccessorForm:
        """Require an e-mail address if the previous holder has left."""
        if subjects[0].awaits_successor:
            return SuccessorForm.about(*subjects)
        form = super().about(*subjects)
        form.seat = subjects[0]
        return form

    def read(self) -> None:
        """Ask for the address that belongs to another name: the holder would get the term."""
        super().read()
        is_another = (
            self.name.data and self.name.data.casefold() != self.seat.person.name.casefold()
        )
        if self.accepted and is_another and not self.email.data:
            self.email.errors = [
                gettext("Write the address of %(name)s, too.", name=self.name.data)
            ]
            self.accepted = False

    def invitee(self) -> InvitedPerson:
        """Return who gets the seat."""
        return super().invitee() if self.email.data else InvitedPerson(email=self.seat.person.email)


def principal_choices(seats: Sequence[BodySeat]) -> Iterator[SelectChoice]:
    """Offer the seats to stand in for, but for a next term: a deputy goes on to that anyway."""
    terms = Counter(seat.person_id for seat in seats)
    twice = [seat for seat in seats if terms[seat.person_id] > 1]
    going_on = {(seat.person_id, new) for seat, new in following_seats(twice).items()}
    rows = []
    for seat in sorted(seats, key=lambda each: (each.starts_at, each.id)):
        name, first = seat.person.name, language.day_of(seat.starts_at, language.zone())
        later = gettext("%(name)s, from %(day)s", name=name, day=language.day(first))
        if (seat.person_id, seat) not in going_on:
            rows.append((seat.id, later if first > today() else name, describe_seat(seat)))
    return (SelectChoice(id, name) for id, name in distinct_names(rows).items())


def describe_seat(seat: BodySeat) -> str:
    """Give a seat's role and organisation; whoever leads a group may not see every address."""
    role = language.translate(seat.role.label)
    return f"{role} · {seat.organisation.display_name}" if seat.organisation else role


class AppointForm(SuccessorForm):
    """Who gets a new seat, and what they are there."""

    role = SelectField(
        _("Role"),
        choices=choices(SeatRole),
        coerce=WordField(SeatRole),
        default=SeatRole.MEMBER,
    )
    votes = BooleanField(
        _("Has a vote"),
        description=_("An observer has none, nor has an observer’s deputy."),
        default=True,
    )
    organisation = OrganisationField(
        _("For which organisation?"),
        optional=True,
        description=_("Its number, or its name as it is listed. The seat ends when they leave it."
                      " Leave it empty for a seat in person."),
    )  # fmt: skip
    deputy_of_id = SelectField(
        _("Deputy of"),
        description=_("A deputy comes and votes only when that person cannot."),
        coerce=lambda value: UUID(str(value)) if value else None,
    )

    @classmethod
    def about(cls, *subjects: Any) -> Self:
        """Default to a whole term, and offer the seats that can have a deputy."""
        body: Body = subjects[0]
        first = today()
        defaults: dict[str, object] = {"starts_on": first, "ends_on": last_day_of_term(body, first)}
        if body.kind is BodyKind.ASSEMBLY:
            defaults["role"] = SeatRole.CHAIR
        form = cls(data=defaults)
        seats = [s for s in queries.open_seats(body, now=request_time()) if s.deputy_of_id is None]
        form.deputy_of_id.choices = [SelectChoice("", _("Nobody")), *principal_choices(seats)]
        if body.kind is BodyKind.ASSEMBLY:
            form.role.choices = choices(OF_ASSEMBLY)
        return form

    def validate_deputy_of_id(self, field: Field) -> None:
        """Refuse to make a mere stand-in of whoever chairs the body."""
        if field.data and self.role.data in {SeatRole.CHAIR, SeatRole.VICE_CHAIR}:
            raise ValidationError(
                _("A chair or deputy chair has a seat of their own. Choose “Nobody”.")
            )

    def terms(self) -> SeatTerms:
        """Return what they are, for whom, and for how long."""
        organisation = self.organisation.found
        return SeatTerms(
            role=self.role.data,
            votes=bool(self.votes.data),
            organisation_id=organisation.id if organisation else None,
            deputy_of_id=self.deputy_of_id.data,
            days=self.days(),
        )


class ShownRules(DisplayValue, HiddenField):  # type: ignore[misc]  # WTForms has no type hints
    """Carries the version of the rules that the page shows; `version` is the one that came back."""

    standing: PageRevision | None = None

    @property
    def version(self) -> UUID | None:
        """The version that whoever sent the form was shown."""
        try:
            return UUID(self.data or "")
        except ValueError:
            return None

    def display_value(self) -> str:
        """Name the version that stands now, whichever was sent."""
        return str(self.standing.id) if self.standing else ""


class RulesForm(Form):
    """That somebody accepts the rules on competition, in the version that they were shown."""

    shown = ShownRules()
    accepts = BooleanField(
        _("I have read the rules on competition, and keep to them."),
        validators=[DataRequired(_("Read the rules, and accept them first."))],
    )

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Show the rules as they stand."""
        form = cls()
        form.shown.standing = standing_rules()
        return form


class JoinForm(RulesForm):
    """What somebody says who would like a seat; one click is enough where a body is open."""

    message = Prose(
        _("Why would you like a seat?"),
        description=_("A sentence or two for those who lead the group."),
        validators=[MESSAGE],
    )

    @classmethod
    def about(cls, *subjects: Any) -> Self:
        """Ask only what this body wants to know."""
        body: Body = subjects[0]
        form = super().about() if body.rivals else cls()
        if not body.rivals:
            del form.accepts, form.shown
        if body.joining is BodyJoining.OPEN:
            del form.message
        return form

    def words(self) -> dict[str, Any]:
        """Return what was said, and which rules were accepted."""
        return {
            "message": self.message.data or "" if self.message else "",
            "revision_id": self.shown.version if self.shown else None,
        }


class DeclineForm(BlankForm):
    """Why somebody gets no seat."""

    reason = Prose(
        _("What do you tell them?"),
        description=_("This goes in the letter they get."),
        validators=[MESSAGE],
    )


class LetterForm(BlankForm):
    """What the chair writes to everybody."""

    subject = TrimmedField(
        _("Subject"), validators=[DataRequired(_("Write what it is about.")), LINE]
    )
    text = MarkedText(
        _("Message"),
        description=_("Answers come to you. **Bold**, - lists and [links](https://…) work."),
        validators=[DataRequired(_("Write the message.")), TEXT],
    )
