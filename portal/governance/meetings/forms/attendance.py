"""What those who prepare a meeting say of who came."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Self
from uuid import UUID

from flask import request
from flask_babel import gettext, lazy_gettext as _
from sqlalchemy import Row
from wtforms import HiddenField
from wtforms.fields import SelectChoice

from portal.governance.bodies.namesakes import name_people
from portal.governance.meetings.forms.fields import as_id
from portal.governance.meetings.queries import meetings as queries, members as member_queries
from portal.governance.meetings.queries.minutes import attendances
from portal.models import BodyMeeting, Presence
from portal.platform.auth.who import request_time
from portal.platform.paging import PageOfRows
from portal.web.forms.checkboxes import TickField
from portal.web.forms.fields import MaxLength, TrimmedField
from portal.web.forms.form import BlankForm


class AttendanceForm(BlankForm):
    """Who came to a meeting: at first, those who said that they would.

    Several people may note at once who comes in, so only changes of what a page showed are kept:
    `there_before` holds whose seats were ticked when it was opened.
    """

    there = TickField(_("Who was there?"), coerce=as_id)
    there_before = HiddenField()
    #: Of the members' assembly alone.
    members: TickField | None = None
    words = ""
    away: set[UUID] = set()
    came: set[UUID] = set()
    #: Names with what each answered to the call, for the time before the meeting.
    answers: Sequence[tuple[str, Presence | None]] = ()

    @classmethod
    def about(cls, *subjects: BodyMeeting, **_kwargs: object) -> "AttendanceForm":
        """Offer everybody who has a seat, and of the members' assembly a page of members, too."""
        meeting: BodyMeeting = subjects[0]
        form = MembersForm.of_page(meeting) if member_queries.of_members(meeting) else cls()
        if "there" in form:
            form.offer_seats(meeting)
        return form

    def offer_seats(self, meeting: BodyMeeting) -> None:
        """Offer everybody who has a seat."""
        places = queries.counted_seats(meeting, that_day=True, now=request_time())
        names = name_people(each.seat.person for each in places)
        self.there.choices = [
            SelectChoice(each.seat.id, names[each.seat.person_id]) for each in places
        ]
        if not self.members:
            self.answers = [(names[each.seat.person_id], each.presence) for each in places]
        self.away = {each.seat.id for each in places if each.presence is Presence.APOLOGIES}
        came = {Presence.COMING, Presence.PRESENT}
        # Where a seat was corrected since, what was noted stands with the person's earlier one.
        noted = {row.seat.person_id: row.presence for row in attendances(meeting)}
        said = {each.seat.id: each.presence or noted.get(each.seat.person_id) for each in places}
        self.came = {id for id, presence in said.items() if presence in came}
        if not self.is_submitted():
            self.there.data = [each.seat.id for each in places if each.seat.id in self.came]
            self.there_before.data = as_words(self.came)

    def presence_by_seat(self) -> dict[UUID, Presence]:
        """Return who came; who did not, and had said so, sent apologies."""
        if "there" not in self:
            return {}
        ticked, before = set(self.there.data or ()), read_ids(self.there_before.data)
        ticked |= self.came - before  # by somebody else meanwhile
        ticked -= before - self.came
        missing = {True: Presence.APOLOGIES, False: Presence.ABSENT}
        return {
            choice.value: Presence.PRESENT
            if choice.value in ticked
            else missing[choice.value in self.away]
            for choice in self.there.choices
        }

    def presence_by_member(self) -> Mapping[UUID, Presence]:
        """Return which members came: of bodies that have seats, none."""
        return {}

    def next_page(self) -> Mapping[str, Any] | None:
        """Return where the list goes on, if it does."""
        return None


class MembersForm(AttendanceForm):
    """The same of the members' assembly; `ticked_before` holds which members were ticked."""

    members = TickField(_("Which members were there?"), coerce=as_id)
    ticked_before = HiddenField()
    looked_for = TrimmedField(
        _("Look for another member"),
        [MaxLength(200)],
        description=_("Your ticks are saved first. Then you see the members with this name."),
    )
    member_page: PageOfRows

    @classmethod
    def of_page(cls, meeting: BodyMeeting) -> Self:
        """Offer the members of the page that the address names."""
        form, mark = cls(), request.args.get("mark")
        form.words = request.args.get("q", "").strip()[:200]
        form.there.label.text = gettext("Who led it?")
        if mark or form.words:
            del form.there, form.there_before
        form.member_page = member_queries.members(meeting, form.words, mark, now=request_time())
        form.members.choices = [
            SelectChoice(row.id, name_member(row)) for row in form.member_page.rows
        ]
        form.answers = [(row.display_name, row.presence) for row in form.member_page.rows]
        if not form.is_submitted():
            came = [row.id for row in form.member_page.rows if row.presence is Presence.PRESENT]
            form.members.data = came
            form.ticked_before.data = as_words(came)
        return form

    def presence_by_member(self) -> Mapping[UUID, Presence]:
        """Return the members whose tick was changed."""
        before = read_ids(self.ticked_before.data)
        changed = before ^ set(self.members.data or ())
        return {
            choice.value: Presence.ABSENT if choice.value in before else Presence.PRESENT
            for choice in self.members.choices
            if choice.value in changed
        }

    def next_page(self) -> Mapping[str, object] | None:
        """Return where the list goes on: after a search from its beginning, for who comes next."""
        if self.looked_for.data:
            return {"q": self.looked_for.data}
        if self.member_page.next:
            return {"mark": self.member_page.next} | ({"q": self.words} if self.words else {})
        return {} if self.words else None


def as_words(ids: Iterable[UUID]) -> str:
    """Serialise the ticked ids for a hidden field."""
    return " ".join(str(id) for id in ids)


def read_ids(words: str | None) -> set[UUID]:
    """Parse the ticked ids; invalid ones are ignored."""
    return {id for id in map(as_id, (words or "").split()) if id}


def name_member(row: Row[UUID, str, str, Presence | None]) -> str:
    """Return the name of a member, and what it answered when it was called."""
    name: str = row.display_name
    if row.presence in {Presence.COMING, Presence.APOLOGIES}:
        answer = gettext(row.presence.label)
        return f"{name} ({answer})"
    return name
