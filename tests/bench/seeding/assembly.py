"""The members' assembly: who speaks for each member, who came, and how they voted."""

from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import Connection
from uuid_utils.compat import uuid7

from portal.models import (
    Affiliation,
    AffiliationRole,
    BallotEntitlement,
    BallotVote,
    Body,
    BodyMeetingState,
    BodySeat,
    MemberAttendance,
    Person,
    Presence,
)
from tests import factories
from tests.bench.seeding.members import Firms
from tests.bench.seeding.people import EACH, affiliation, person
from tests.bench.seeding.references import References, insert_rows
from tests.bench.seeding.words import sentence
from tests.factories.base import days

#: A vote, and what could be chosen in it.
Vote = tuple[UUID, Sequence[UUID]]


def make_minuted(body: Body, seats: Sequence[BodySeat], *, electorate: int | None = None) -> UUID:
    """Make a meeting with four items, two of them resolved, whose minutes are approved."""
    meeting = factories.BodyMeeting(
        body=body, starts_at=days(-3), called_at=days(-40), state=BodyMeetingState.APPROVED,
        electorate=electorate,
    )  # fmt: skip
    items = [factories.AgendaItem(meeting=meeting) for _number in range(4)]
    resolved = {item: [str(factories.Resolution(body=body, item=item).id)] for item in items[::2]}
    factories.Recusal(item=items[0], person=seats[0].person)
    for seat in seats:
        factories.MeetingAttendance(meeting=meeting, seat=seat, approved_number=1)
    written = [
        {"id": str(item.id), "title": item.title, "text": sentence(number, 60),
         "resolutions": resolved.get(item, [])}
        for number, item in enumerate(items)
    ]  # fmt: skip
    presence = {str(seat.id): Presence.PRESENT.value for seat in seats}
    factories.MeetingMinutes(meeting=meeting, items=written, presence=presence)
    id: UUID = meeting.id
    return id


def make_certified(assembly: Body, certifiers: Sequence[Person], *, size: int) -> Vote:
    """Make a vote that is over, in which every second member voted."""
    used = len(range(0, size, 2))
    vote = factories.ballot(
        "certified", body=assembly, opens_at=days(-9), closes_at=days(-2), total_votes=size,
        used_votes=used, first_certified_by=certifiers[0], first_certified_at=days(-1),
        certified_by=certifiers[1], certified_at=days(-1),
    )  # fmt: skip
    for number, option in enumerate(vote.options):
        option.votes = len(range(number, used, len(vote.options)))
    return vote.id, [option.id for option in vote.options]


def insert_representatives(connection: Connection, firms: Firms, refs: References) -> list[UUID]:
    """Give every member somebody who speaks for it; return them in the same order."""
    people = [(n * EACH, uuid7(), firm) for n, firm in firms]
    speaks = {"role": AffiliationRole.REPRESENTATIVE}
    insert_rows(connection, Person, (person(n, id, refs) for n, id, _firm in people))
    insert_rows(connection, Affiliation, (affiliation(*each, refs) | speaks for each in people))
    return [id for _n, id, _firm in people]


def insert_attendance(
    connection: Connection, meeting_id: UUID, firms: Firms, refs: References
) -> None:
    """Let every fifth member have come, and half of those approve the minutes."""
    insert_rows(connection, MemberAttendance, (
        refs.base | {"id": uuid7(), "meeting_id": meeting_id, "organisation_id": firm,
                      "presence": Presence.PRESENT, "approved_number": None if n % 2 else 1}
        for n, firm in firms[::5]
    ))  # fmt: skip


def insert_votes(
    connection: Connection, vote: Vote, firms: Firms, people: Sequence[UUID], refs: References
) -> None:
    """Let all members have had a vote, and every second have used it."""
    of, options = {"ballot_id": vote[0], "weight": 1}, vote[1]
    insert_rows(connection, BallotEntitlement, (
        of | {"organisation_id": firm, "voted_at": None if n % 2 else refs.now,
              "voted_by_id": None if n % 2 else people[n]}
        for n, firm in firms
    ))  # fmt: skip
    insert_rows(connection, BallotVote, (
        of | {"organisation_id": firm, "option_id": options[n // 2 % len(options)]}
        for n, firm in firms[::2]
    ))  # fmt: skip
