"""What happens in one room and matters to others. The sender does not know who receives it.

`portal.signals` connects the rooms. Unlike those of `blinker`, receivers are called in the order in
which they were connected, which locks and letters need, in the same transaction.
"""

from collections.abc import Callable, Iterator, Sequence
from contextlib import AbstractContextManager, ExitStack, contextmanager
from dataclasses import dataclass
from datetime import date, datetime
from typing import Protocol
from uuid import UUID

from portal.core.wording import Bilingual
from portal.models import Actor, BodySeat, Person


class PersonReceiver(Protocol):
    """What a room does when something happens to a person."""

    def __call__(self, person: Person, *, now: datetime) -> None:
        """Do it, in the transaction of the sender."""


class AffiliationReceiver(Protocol):
    """What a room does when something happens to somebody's place in an organisation."""

    def __call__(self, person_id: UUID, organisation_id: UUID, *, now: datetime) -> None:
        """Do it, in the transaction of the sender."""


class OrganisationReceiver(Protocol):
    """What a room does when something happens to an organisation."""

    def __call__(self, organisation_id: UUID, *, now: datetime) -> None:
        """Do it, in the transaction of the sender."""


class RolesWatcher(Protocol):
    """What a room does around a change of who is what in an organisation."""

    def __call__(self, organisation_id: UUID, *, now: datetime) -> AbstractContextManager[None]:
        """Look before the block and act after it, in the transaction of the sender."""


class AddressReceiver(Protocol):
    """What a room does when something happens to an address, whoever’s it is."""

    def __call__(self, address: str, refusal: str, *, now: datetime) -> None:
        """Do it, in the transaction of the sender."""


class RemovalReceiver(Protocol):
    """What a room does when somebody has an address no longer."""

    def __call__(self, address: str) -> None:
        """Do it, in the transaction of the sender."""


class FoundationReceiver(Protocol):
    """What a room does when a portal gets its cluster."""

    def __call__(self, *, now: datetime) -> None:
        """Do it, in the transaction of the sender."""


class TermsReceiver(Protocol):
    """What a room does when the terms of membership change."""

    def __call__(self, *, now: datetime) -> None:
        """Do it, in the transaction of the sender."""


class ClearingReceiver(Protocol):
    """What a room does before something of its own is cleared."""

    def __call__(self, *, now: datetime) -> None:
        """Do it, in the transaction of the sender."""


@dataclass(frozen=True, kw_only=True)
class GivenHelp:
    """What an organisation was given on a day that may be a benefit of its membership.

    `corrects` is when something else was noted that this takes the place of; `noted_at` has every
    moment at which this help was noted or corrected.
    """

    organisation_id: UUID
    benefit_key: str
    quantity: int
    given_on: date
    what: Bilingual
    corrects: datetime | None = None
    noted_at: tuple[datetime, ...] = ()


class HelpReceiver(Protocol):
    """What a room does when an organisation was given something."""

    def __call__(self, given: GivenHelp, /, *, actor: Actor, now: datetime) -> None:
        """Do it, in the transaction of the sender."""


class SeatReceiver(Protocol):
    """What a room does when somebody gets a seat in a body."""

    def __call__(self, seat: BodySeat, *, now: datetime) -> None:
        """Do it, in the transaction of the sender."""


#: A portal was set up: rooms write what they begin with.
CLUSTER_FOUNDED: list[FoundationReceiver] = []
#: Somebody has shown that the address of their account is theirs.
ADDRESS_PROVEN: list[PersonReceiver] = []
#: Somebody took an address from their account; links that were sent there end.
ADDRESS_REMOVED: list[RemovalReceiver] = []
#: Mail to somebody comes back for good.
ADDRESS_UNREACHABLE: list[PersonReceiver] = []
#: A mail server turned an address down for good.
MAIL_REFUSED: list[AddressReceiver] = []
#: An organisation was given something that its membership may bring.
HELP_GIVEN: list[HelpReceiver] = []
#: The statutes let only a member's own people vote for it from now on.
OUTSIDE_DEPUTIES_ENDED: list[TermsReceiver] = []
#: Somebody has a seat in a body that gives its rights, now or from its first day on.
SEAT_GIVEN: list[SeatReceiver] = []
#: Somebody belongs to an organisation no longer; what came from it ends with it.
AFFILIATION_ENDED: list[AffiliationReceiver] = []
#: Somebody gets, changes or loses a role in an organisation; sent with `around`.
ROLES_CHANGING: list[RolesWatcher] = []
#: Somebody got another role by a list, of which no letter is sent.
ROLE_CHANGED_QUIETLY: list[AffiliationReceiver] = []
#: Somebody's account is no more: it was erased, or became a part of another.
ACCOUNT_ENDED: list[PersonReceiver] = []
#: An organisation became a part of another, and all that moves there has moved.
ORGANISATION_MERGED: list[OrganisationReceiver] = []
#: An organisation has another name, or took over what was named after another.
ORGANISATION_RENAMED: list[OrganisationReceiver] = []
#: Reports to funders are about to lose their lists, and what each company brought to a total.
REPORT_LISTS_EXPIRED: list[ClearingReceiver] = []


def send(signal: Sequence[Callable[..., None]], *about: object, **context: object) -> None:
    """Call every receiver with what the signal is about, and with who and when."""
    for receiver in signal:
        receiver(*about, **context)


@contextmanager
def around(signal: Sequence[RolesWatcher], id: UUID, *, now: datetime) -> Iterator[None]:
    """Let every receiver see how things stand before a block, and after it."""
    with ExitStack() as receivers:
        for receiver in signal:
            receivers.enter_context(receiver(id, now=now))
        yield
