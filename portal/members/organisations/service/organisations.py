"""Organisations: how they come to exist, how they change, how staff confirm them."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import select
from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.numbers import number_key
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts import policy as accounts_policy
from portal.members.audit_actions import MemberAction
from portal.members.organisations import policy as organisations_policy
from portal.members.organisations.mails import organisations as organisations_mails
from portal.members.organisations.rules import organisations as organisations_rules
from portal.members.organisations.service import affiliations, identity_proposals
from portal.models import (
    Actor,
    AffiliationRole,
    NumberKind,
    Organisation,
    OrganisationKind,
    Person,
    PersonState,
    Service,
    SizeClass,
    Tag,
)
from portal.models.members.registration_numbers import has_number
from portal.platform import audit, files, mail, signals
from portal.platform.audit import AuditContext
from portal.platform.database import lock_by_name
from portal.platform.files import Upload
from portal.platform.invitees import BLOCKED
from portal.platform.versions import bump_version, require_version, short_hash

CONFIRM_FIRST = Sentence(
    N_("Confirm your e-mail address first: we sent you a message with a button for it.")
)
#: Names that pages of ours have below /organisations.
RESERVED = {"new", "join", "offered"}

#: What staff check when it changes.
NAMES = ("display_name", "legal_name")

HERE_ALREADY = Sentence(
    N_("An organisation with this number is here already. Go back one step to ask to join it.")
)
CONFIRMED = Sentence(N_("This organisation is confirmed already."))
RENAMED = Sentence(N_("The name or number has changed since you opened this page. Check it again."))
OWN = Sentence(N_("You belong to this organisation, so somebody else of the staff confirms it."))


@dataclass(frozen=True, kw_only=True)
class RegistryNumber:
    """Where an organisation is registered, if it is; fixed when it is created."""

    number_kind: NumberKind
    number: str | None = None
    country: str = "NO"
    legal_form: str = ""
    industry_code: str = ""


@dataclass(frozen=True, kw_only=True)
class Facts:
    """What an organisation tells of itself."""

    legal_name: str
    display_name: str
    kind: OrganisationKind
    size: SizeClass | None
    place: str = ""
    address: str = ""
    website: str = ""
    standfirst: str = ""
    description: str = ""
    language: str = "en"
    offered: tuple[Service, ...] = ()
    sought: tuple[Service, ...] = ()


@dataclass(frozen=True, kw_only=True)
class PublicVisibility:
    """What an organisation lets everybody see."""

    listed: bool = True
    shows_size: bool = True
    shows_website: bool = True
    shows_people: bool = False


def create_organisation(
    registration: RegistryNumber,
    facts: Facts,
    *,
    tags: Sequence[Tag] = (),
    logo: Upload | None = None,
    person: Person | None = None,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> Organisation:
    """Register an organisation; whoever does it is its administrator, until staff confirm it.

    Staff may register one for `person`, who then is its administrator. It is made once for each
    key; the key of somebody else's organisation counts as none.
    """
    if not actor.verified:
        raise NotAllowed(CONFIRM_FIRST)
    if person and person.id != actor.id and not accounts_policy.membership_staff(actor):
        raise NotAllowed
    holder = person or db.session.get_one(Person, actor.id)
    if holder.state is not PersonState.ACTIVE:
        raise Mistake("person_email", BLOCKED)
    existing = db.session.get(Organisation, key) if key else None
    if existing and affiliations.live_affiliation(holder.id, existing.id):
        return existing
    row = build_organisation(registration, facts, key=None if existing else key, now=now)
    row.tags = list(tags)
    if logo:
        save_logo(row, logo, actor=actor)
    role = AffiliationRole.ADMINISTRATOR
    affiliations.grant_role(holder, row, role=role, actor=actor, now=now)
    behalf = row.id if holder.id != actor.id else None
    about = AuditContext(organisation_id=row.id, on_behalf_of_id=behalf)
    audit.record(MemberAction.ORGANISATION_CREATED, row, actor=actor, now=now, about=about)
    if behalf:
        if holder.is_unclaimed:
            holder.invited_at = now  # they are asked what all members are asked from now on
        mail.queue(organisations_mails.organisation_added(holder, row))
    return row


def build_organisation(
    registration: RegistryNumber, facts: Facts, *, key: UUID | None = None, now: datetime
) -> Organisation:
    """Make the row of an organisation whose number nobody else has."""
    number = organisations_rules.tidy_number(registration.number_kind, registration.number or "")
    wrong = organisations_rules.wrong_number(
        registration.number_kind, number or "", registration.country
    )
    if wrong:
        raise Mistake("number", wrong)
    lock_number(registration.country, number)
    if number and organisation_by_number(registration.country, number):
        raise Mistake("number", HERE_ALREADY)
    row = Organisation(
        id=key or uuid7(),
        number_kind=registration.number_kind,
        number=number,
        country=registration.country,
        legal_form=registration.legal_form,
        industry_code=registration.industry_code,
        slug=free_slug(facts.display_name),
        created_at=now,
        **asdict(facts),
    )
    row.place = organisations_rules.town_of(row.place, row.country)
    db.session.add(row)
    db.session.flush()
    return row


def lock_number(country: str, number: str | None) -> None:
    """Wait for whoever is taking a foreign number: the unique index tells its spellings apart."""
    if number and country != "NO":
        lock_by_name(f"number:{country}:{number_key(number)}")


def organisation_by_number(country: str, number: str) -> Organisation | None:
    """Find the organisation that has a number: whoever knows the number may ask to join.

    The number of what became a part of another leads to the other.
    """
    holders = select(Organisation).where(has_number(country, number))
    exact_first = holders.order_by(Organisation.number != number, Organisation.id)
    organisation = db.session.scalar(exact_first.limit(1))
    if organisation is not None and organisation.merged_into_id is not None:
        return db.session.get(Organisation, organisation.merged_into_id)
    return organisation


def free_slug(name: str) -> str:
    """Return an address for a name that no other organisation has."""
    base = organisations_rules.slug_of(name)
    taken = RESERVED | set(
        db.session.scalars(
            select(Organisation.slug).where(Organisation.slug.startswith(base, autoescape=True))
        )
    )
    tries = (f"{base}-{number}" for number in range(2, len(taken) + 3))
    return base if base not in taken else next(slug for slug in tries if slug not in taken)


def save_logo(row: Organisation, logo: Upload, *, actor: Actor) -> None:
    """Give an organisation its logo."""
    remove_logo(row)
    row.logo = files.store_upload(logo, owner_type="organisation", owner_id=row.id, actor=actor)


def remove_logo(row: Organisation) -> None:
    """Take the logo of an organisation away, with its file."""
    if former := row.logo:
        row.logo = None
        db.session.flush()
        files.discard(former)


def edit_organisation(
    row: Organisation,
    facts: Facts,
    *,
    shown: PublicVisibility,
    tags: Sequence[Tag],
    logo: Upload | None = None,
    removes_logo: bool = False,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change what an organisation tells of itself and shows. Its number stays as it is.

    Another name of a confirmed organisation is for staff to check: its people only propose it.
    """
    require_version(row, version, theirs=stored_facts(row))
    values = asdict(facts) | asdict(shown)
    values["place"] = organisations_rules.town_of(facts.place, row.country)
    if proposes_names(row, facts, actor=actor):
        names = {name: values.pop(name) for name in NAMES}
        identity_proposals.propose_names(row, names, actor=actor, now=now)
    else:
        identity_proposals.follow_rename(row, {name: values[name] for name in NAMES})
    renamed = any(getattr(row, name) != values[name] for name in NAMES if name in values)
    for name, value in values.items():
        setattr(row, name, value)
    row.tags = list(tags)
    bump_version(row)
    if renamed:
        signals.send(signals.ORGANISATION_RENAMED, row.id, now=now)
    if logo:
        save_logo(row, logo, actor=actor)
    elif removes_logo:
        remove_logo(row)
    behalf = None if actor.belongs_to(row.id) else row.id
    about = AuditContext(organisation_id=row.id, on_behalf_of_id=behalf)
    audit.record(MemberAction.ORGANISATION_EDITED, row, actor=actor, now=now, about=about)


def proposes_names(row: Organisation, facts: Facts, *, actor: Actor) -> bool:
    """Tell whether names were changed by somebody who may only propose that."""
    changed = any(getattr(row, name) != getattr(facts, name) for name in NAMES)
    return (
        changed
        and row.confirmed_at is not None
        and not organisations_policy.checks_identity(actor, row)
    )


def stored_facts(row: Organisation) -> dict[str, object]:
    """Return what is kept of an organisation, by field of the form."""
    names = (*Facts.__annotations__, *PublicVisibility.__annotations__)
    lists = {
        "offered": [*row.offered],
        "sought": [*row.sought],
        "tags": [tag.key for tag in row.tags],
    }
    return {name: getattr(row, name) for name in names} | lists


def fingerprint(row: Organisation) -> str:
    """Return a short hash of what staff check before they confirm an organisation."""
    return short_hash(row.display_name, row.legal_name, row.number, row.country)


def confirm_organisation(
    row: Organisation, *, seen: str | None = None, actor: Actor, now: datetime
) -> None:
    """Confirm an organisation as checked by staff."""
    if row.confirmed_at is not None:
        raise Refused(CONFIRMED)
    if not organisations_policy.confirms_organisation(actor, row):
        raise NotAllowed
    if actor.is_own(row.id):
        raise Refused(OWN)
    if seen and seen != fingerprint(row):
        raise Refused(RENAMED)
    row.confirmed_at, row.confirmed_by_id = now, actor.id
    mail.queue(
        *organisations_mails.organisation_confirmed(row, affiliations.administrators_of(row.id))
    )
    about = AuditContext(organisation_id=row.id)
    audit.record(MemberAction.ORGANISATION_CONFIRMED, row, actor=actor, now=now, about=about)
