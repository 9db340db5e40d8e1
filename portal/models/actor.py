"""Who is asking, with the rights that they have at this moment."""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, false
from sqlalchemy.orm import QueryableAttribute

from portal.models.governance.words import BodyKind, SeatRole
from portal.models.members.words import AffiliationRole, StaffRole


@dataclass(frozen=True, kw_only=True)
class Standing:
    """What somebody is in one organisation now, and whether that one is a member."""

    organisation_id: UUID
    organisation_name: str
    slug: str
    role: AffiliationRole
    confirmed: bool = True
    member: bool = True


@dataclass(frozen=True, kw_only=True)
class SeatHeld:
    """What somebody is in one body now."""

    body_id: UUID
    kind: BodyKind
    role: SeatRole
    votes: bool = True


@dataclass(frozen=True, kw_only=True)
class Actor:
    """A person signed in. Rights are read afresh for every request and never stored.

    `proved_at` is when they last proved who they are, `factor_since` since when they have a second
    factor, and `factor_by` until when they have to set one up, where their role asks for one. Who
    let that day pass is `barred`: their roles count for nothing until they have one. An `expert`
    is here to assess the cluster and has no role beside that.
    """

    id: UUID
    name: str
    email: str = ""
    language: str = "en"
    zone: str = ""
    staff: frozenset[StaffRole] = frozenset()
    standings: tuple[Standing, ...] = ()
    seats: tuple[SeatHeld, ...] = ()
    #: Organisations that were merged into theirs: some rows keep those ids.
    merged_ids: tuple[UUID, ...] = ()
    acting_id: UUID | None = None
    session_id: UUID | None = None
    verified: bool = True
    proved_at: datetime | None = None
    factor_since: datetime | None = None
    factor_by: datetime | None = None
    barred: bool = False
    expert: bool = False

    @property
    def acting(self) -> Standing | None:
        """The organisation that they act for: the chosen one, else that of their largest role."""
        chosen = [s for s in self.standings if s.organisation_id == self.acting_id]
        return next(iter(chosen or self.standings), None)

    @property
    def may_own_tasks(self) -> bool:
        """Whether they are staff, or have another seat than a member's in the assembly."""
        everybodys = (BodyKind.ASSEMBLY, SeatRole.MEMBER)
        return bool(self.staff) or any((s.kind, s.role) != everybodys for s in self.seats)

    @property
    def is_staff_of_any(self) -> bool:
        """Whether this person works for the cluster in any role."""
        return bool(self.staff)

    @property
    def is_of_member(self) -> bool:
        """Whether this person belongs to a member in good standing."""
        return any(standing.member for standing in self.standings)

    @property
    def organisation_ids(self) -> tuple[UUID, ...]:
        """The organisations that this person belongs to."""
        return tuple(standing.organisation_id for standing in self.standings)

    @property
    def own_ids(self) -> tuple[UUID, ...]:
        """Their organisations, with those that a merge ties them to: not for them to judge."""
        return (*self.organisation_ids, *self.merged_ids)

    @property
    def member_ids(self) -> tuple[UUID, ...]:
        """Those of their organisations that are members in good standing."""
        return tuple(each.organisation_id for each in self.standings if each.member)

    def is_proven_as(self, person_id: QueryableAttribute[UUID | None]) -> ColumnElement[bool]:
        """Return what is true where a role names this person, if their address is proven."""
        return person_id == self.id if self.verified else false()

    def is_outside(self, organisation_id: QueryableAttribute[UUID]) -> ColumnElement[bool]:
        """Return what is true of a column where it holds no organisation of this person's."""
        return organisation_id.not_in(self.own_ids)

    def is_own(self, organisation_id: UUID | None) -> bool:
        """Whether an organisation is this person's, or a part of it now: not for them to judge."""
        return organisation_id in self.own_ids

    @property
    def represented_ids(self) -> tuple[UUID, ...]:
        """The organisations that this person may bind."""
        return tuple(id for id in self.organisation_ids if self.represents(id))

    @property
    def body_ids(self) -> tuple[UUID, ...]:
        """The bodies in which this person has a seat."""
        return tuple(seat.body_id for seat in self.seats)

    def leads(self, body_id: UUID | None) -> bool:
        """Whether this person is chair, deputy chair or secretary of a body."""
        leading = {SeatRole.CHAIR, SeatRole.VICE_CHAIR, SeatRole.SECRETARY}
        return any(seat.body_id == body_id and seat.role in leading for seat in self.seats)

    def works_on(self, role: StaffRole) -> bool:
        """Whether this person holds a staff role; administrators hold them all."""
        return role in self.staff or StaffRole.ADMINISTRATOR in self.staff

    def role_in(self, organisation_id: UUID | None) -> AffiliationRole | None:
        """What this person is in an organisation, if anything."""
        roles = (s.role for s in self.standings if s.organisation_id == organisation_id)
        return next(roles, None)

    def belongs_to(self, organisation_id: UUID | None) -> bool:
        """Whether this person may edit drafts for an organisation."""
        return self.role_in(organisation_id) is not None

    def represents(self, organisation_id: UUID | None) -> bool:
        """Whether this person may bind an organisation: submit, accept, withdraw."""
        return self.role_in(organisation_id) in {
            AffiliationRole.REPRESENTATIVE,
            AffiliationRole.ADMINISTRATOR,
        }

    def administers(self, organisation_id: UUID | None) -> bool:
        """Whether this person manages the people and the page of an organisation."""
        return self.role_in(organisation_id) is AffiliationRole.ADMINISTRATOR


#: The portal itself, when a job does what a date demands. It holds no role and no id of a person.
PORTAL = Actor(id=UUID(int=0), name="")
