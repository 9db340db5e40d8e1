"""What people are called in a list to choose from."""

from collections import Counter
from collections.abc import Collection, Iterable
from uuid import UUID

from flask_babel import gettext
from wtforms.fields import SelectChoice

from portal.governance.bodies.queries import seats as queries
from portal.models import BodySeat, Person, ResultRow, StaffRole
from portal.platform.auth.who import current_actor, request_time
from portal.platform.language import localized_text
from portal.web.forms.choices import distinct_names


def person_choices(people: Iterable[Person | ResultRow]) -> list[SelectChoice]:
    """Offer each of some people once."""
    return [SelectChoice(id, name) for id, name in name_people(people).items()]


def name_people(people: Iterable[Person | ResultRow]) -> dict[UUID, str]:
    """Return names by the id of their person; namesakes get what tells them apart."""
    names = {person.id: person.name for person in people}
    uses = Counter(name.casefold() for name in names.values())
    alike = [id for id, name in names.items() if uses[name.casefold()] > 1]
    details = describe_people(alike) if alike else {}
    distinct = distinct_names([(id, names[id], details.get(id, "")) for id in alike])
    return names | {id: distinct[id] for id in details}


def describe_people(ids: Collection[UUID]) -> dict[UUID, str]:
    """Return addresses for the office; for others a seat of each, if they may know of one."""
    actor = current_actor()
    if actor.works_on(StaffRole.MEMBERSHIP):
        return queries.addresses(ids, actor=actor)
    seats = queries.seats_of_people(ids, actor=actor, now=request_time())
    return {seat.person_id: describe_place(seat) for seat in seats}


def describe_place(seat: BodySeat) -> str:
    """Say as what, where and for whom somebody sits."""
    role, body = gettext(seat.role.label), localized_text(seat.body, "name")
    place = f"{role} ({body})"
    return f"{seat.organisation.display_name}, {place}" if seat.organisation else place
