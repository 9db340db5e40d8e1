"""Who may do what about second factors."""

from portal.config import Issuer
from portal.members.accounts import policy
from portal.models import (
    Actor,
    AddressClaim,
    Cluster,
    EmailAddress,
    FactorRemoval,
    IssuerIdentity,
    LoginSession,
    Passkey,
    Person,
    RemovalState,
    StaffGrant,
    StaffRole,
)


def owns_address(actor: Actor, address: EmailAddress) -> bool:
    """The person whose address it is."""
    return actor.verified and address.person_id == actor.id


def claims_address(actor: Actor, claim: AddressClaim) -> bool:
    """The person who says that the address is theirs."""
    return actor.verified and claim.person_id == actor.id


def marks_address(actor: Actor, _address: EmailAddress) -> bool:
    """Staff who look after membership; of staff, administrators alone, which the deed asks."""
    return policy.membership_staff(actor)


def links_identity(actor: Actor, _issuer: Issuer) -> bool:
    """People who showed that their e-mail address is theirs."""
    return actor.verified


def unlinks_identity(actor: Actor, identity: IssuerIdentity) -> bool:
    """The person whose account it is linked to."""
    return actor.verified and identity.person_id == actor.id


def sets_up_factors(actor: Actor) -> bool:
    """People who showed that their e-mail address is theirs."""
    return actor.verified


def owns_passkey(actor: Actor, passkey: Passkey) -> bool:
    """The person whose passkey it is."""
    return passkey.person_id == actor.id


def sees_removal(actor: Actor, _row: FactorRemoval) -> bool:
    """Administrators of the portal."""
    return policy.administrator(actor)


def handles_removal(actor: Actor, row: FactorRemoval) -> bool:
    """Administrators of the portal, for anybody but themselves."""
    return policy.administrator(actor) and row.person_id != actor.id


def approves_removal(actor: Actor, row: FactorRemoval) -> bool:
    """Another administrator than the one who checked who is asking."""
    second = row.state is not RemovalState.CHECKED or row.checked_by_id != actor.id
    return handles_removal(actor, row) and second


def withdraws_removal(actor: Actor, row: FactorRemoval) -> bool:
    """The person who asked."""
    return row.person_id == actor.id


def demands_factors(actor: Actor, _cluster: Cluster) -> bool:
    """Administrators of the portal."""
    return policy.administrator(actor)


def administrator(actor: Actor) -> bool:
    """Administrators of the portal."""
    return StaffRole.ADMINISTRATOR in actor.staff


def membership_staff(actor: Actor) -> bool:
    """Staff who look after membership."""
    return actor.works_on(StaffRole.MEMBERSHIP)


def has_confirmed_email(actor: Actor) -> bool:
    """People who showed that their e-mail address is theirs."""
    return actor.verified


def ends_session(actor: Actor, session: LoginSession) -> bool:
    """The person signed in there, and administrators."""
    return session.person_id == actor.id or administrator(actor)


def manages_account(actor: Actor, person: Person) -> bool:
    """Administrators of the portal, for anybody's account but their own."""
    return administrator(actor) and person.id != actor.id


def gives_grants(actor: Actor, _person: Person) -> bool:
    """Administrators of the portal."""
    return administrator(actor)


def ends_grant(actor: Actor, _grant: StaffGrant) -> bool:
    """Administrators of the portal."""
    return administrator(actor)


def looks_into_person(actor: Actor, _person: Person) -> bool:
    """Administrators, and staff who look after membership."""
    return membership_staff(actor)
