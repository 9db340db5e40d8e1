"""Who may do what with people's own data."""

from portal.members.accounts.policy import administrator, membership_staff
from portal.models import (
    PORTAL,
    Actor,
    Cluster,
    PageRevision,
    Person,
    PersonalExport,
    PrivacyKind,
    PrivacyRequest,
    RetentionRun,
)


def handles_request(actor: Actor, request: PrivacyRequest) -> bool:
    """Staff who look after membership, for anybody but themselves."""
    return membership_staff(actor) and request.person_id != actor.id


def finishes_request(actor: Actor, request: PrivacyRequest) -> bool:
    """Those who handle requests; to erase, another of them than the one who checked who asks."""
    second = actor.id != request.checked_by_id
    return handles_request(actor, request) and (second or request.kind is not PrivacyKind.ERASE)


def withdraws_request(actor: Actor, request: PrivacyRequest) -> bool:
    """The person whose data it is about."""
    return request.person_id == actor.id


def strikes_out_request(actor: Actor, request: PrivacyRequest) -> bool:
    """Those who handle requests, where staff wrote it down."""
    return handles_request(actor, request) and request.asked_by_id != request.person_id


def closes_account(actor: Actor, person: Person) -> bool:
    """The portal, when nobody answered; else staff who look after membership, not themselves."""
    return actor is PORTAL or (membership_staff(actor) and person.id != actor.id)


def makes_copy(actor: Actor, copy: PersonalExport) -> bool:
    """The portal itself, when its worker has put a copy together or its days are over."""
    return actor is PORTAL


def sets_periods(actor: Actor, _cluster: Cluster) -> bool:
    """Administrators of the portal."""
    return administrator(actor)


def runs_retention(actor: Actor, _run: RetentionRun) -> bool:
    """Administrators of the portal."""
    return actor is PORTAL or administrator(actor)


def announces_revision(actor: Actor, _text: PageRevision) -> bool:
    """Administrators of the portal."""
    return administrator(actor)
