"""What staff must check of an organisation: its names, its number, its country."""

from collections.abc import Mapping
from dataclasses import asdict, dataclass
from datetime import datetime

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.organisations import policy
from portal.members.organisations.mails import identity_proposals
from portal.members.organisations.queries.identity_proposals import open_proposal, other_holder
from portal.members.organisations.rules import organisations
from portal.members.organisations.service import company_figures
from portal.members.organisations.service.affiliations import (
    administrators_of,
    live_affiliation,
    lock_organisation,
)
from portal.members.organisations.service.organisations import lock_number
from portal.members.organisations.workflow import PROPOSAL
from portal.models import (
    Actor,
    CompanyRecord,
    NumberKind,
    Organisation,
    OrganisationProposal,
    Person,
    PersonState,
    ProposalState,
    StaffRole,
)
from portal.platform import audit, mail, signals
from portal.platform.audit import AuditContext
from portal.platform.staff import people_who_work_on
from portal.platform.versions import require_version

NOTHING = Sentence(N_("This is what we have already. Change what should be different."))
TAKEN = Sentence(
    N_("Another organisation with this number is here already. If it is yours too, write to"
       " the cluster’s staff: they can bring the two together.")
)  # fmt: skip


@dataclass(frozen=True, kw_only=True)
class Identity:
    """What an organisation is called, and where it is registered."""

    display_name: str
    legal_name: str
    number_kind: NumberKind
    number: str | None
    country: str


def identity_of(row: Organisation | OrganisationProposal) -> Identity:
    """Return the identity that is kept, or that was proposed."""
    return Identity(**{name: getattr(row, name) for name in Identity.__annotations__})


def check_number(identity: Identity, organisation: Organisation) -> None:
    """Require a valid number that no other organisation has."""
    kind, number, country = identity.number_kind, identity.number, identity.country
    if wrong := organisations.wrong_number(kind, number or "", country):
        raise Mistake("number", wrong)
    if other_holder(organisation, country, number):
        raise Mistake("number", TAKEN)


def propose_identity(
    organisation: Organisation,
    identity: Identity,
    *,
    message: str = "",
    actor: Actor,
    now: datetime,
) -> OrganisationProposal:
    """Ask staff for another name, number or country. Another proposal that waits is replaced."""
    if not policy.edits_organisation(actor, organisation):
        raise NotAllowed
    lock_organisation(organisation.id)
    waiting, proposal = open_proposal(organisation), (identity, message, actor.id)
    if waiting and (identity_of(waiting), waiting.message, waiting.proposed_by_id) == proposal:
        return waiting
    row = replace_proposal(organisation, identity, message=message, actor=actor, now=now)
    about = AuditContext(organisation_id=organisation.id)
    audit.record(MemberAction.IDENTITY_PROPOSED, row, actor=actor, now=now, about=about)
    return row


def propose_names(
    organisation: Organisation, names: Mapping[str, str], *, actor: Actor, now: datetime
) -> None:
    """Propose the names that were changed, with all else that waits. The caller checks rights."""
    lock_organisation(organisation.id)
    before = open_proposal(organisation)
    changed = {key: name for key, name in names.items() if name != getattr(organisation, key)}
    identity = Identity(**(vars(identity_of(before or organisation)) | changed))
    message = before.message if before else ""
    replace_proposal(organisation, identity, message=message, actor=actor, now=now)


def follow_rename(organisation: Organisation, names: Mapping[str, str]) -> None:
    """Put names that are about to change into the open proposal, where it left them as they are.

    An unconfirmed organisation names itself, so its later word counts.
    """
    changed = {key: name for key, name in names.items() if name != getattr(organisation, key)}
    if changed and (row := open_proposal(organisation)):
        for key, name in changed.items():
            if organisation.confirmed_at is None or getattr(row, key) == getattr(organisation, key):
                setattr(row, key, name)


def follow_first_number(organisation: Organisation, *, former_country: str = "") -> None:
    """Put a first number into an open proposal without one: accepted, it would take it away.

    One that asks for another country than the number's stays as it is.
    """
    row = open_proposal(organisation)
    if row and row.number is None and row.country in {former_country, organisation.country}:
        row.number_kind, row.number = organisation.number_kind, organisation.number
        row.country = organisation.country


def replace_proposal(
    organisation: Organisation,
    identity: Identity,
    *,
    message: str = "",
    actor: Actor,
    now: datetime,
) -> OrganisationProposal:
    """Add a proposal in the place of the open one. The caller checks rights."""
    lock_organisation(organisation.id)
    if identity == identity_of(organisation):
        raise Mistake("display_name", NOTHING)
    check_number(identity, organisation)
    supersede_proposal(organisation, actor=actor, now=now)
    row = OrganisationProposal(
        organisation=organisation,
        message=message,
        proposed_by=db.session.get_one(Person, actor.id),
        created_at=now,
        **asdict(identity),
    )
    db.session.add(row)
    db.session.flush()
    staff = people_who_work_on(StaffRole.MEMBERSHIP, outside=organisation.id, now=now)
    mail.queue(*identity_proposals.change_proposed(row, staff))
    return row


def supersede_proposal(organisation: Organisation, *, actor: Actor, now: datetime) -> None:
    """Close the open proposal as replaced. The caller checks rights."""
    waits = select(OrganisationProposal).where(
        OrganisationProposal.organisation_id == organisation.id,
        OrganisationProposal.state == ProposalState.OPEN,
    )
    for row in db.session.scalars(waits).all():
        PROPOSAL.make("replace", row, actor=actor, now=now)
        row.answered_at, row.answered_by_id = now, actor.id
    db.session.flush()


def apply_identity(organisation: Organisation, identity: Identity, *, now: datetime) -> None:
    """Give an organisation its new identity. Its address stays, so that links go on working.

    What a register said of another number goes; it is asked about the new one.
    """
    lock_number(identity.country, identity.number)
    check_number(identity, organisation)
    if identity.number != organisation.number:
        organisation.legal_form = ""
        if db.session.scalar(select(CompanyRecord.name).filter_by(organisation_id=organisation.id)):
            organisation.industry_code = ""
        company_figures.remove_all(organisation.id)
    for name, value in asdict(identity).items():
        setattr(organisation, name, value)
    db.session.flush()
    signals.send(signals.ORGANISATION_RENAMED, organisation.id, now=now)


def change_identity(
    organisation: Organisation,
    identity: Identity,
    *,
    version: int | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change names, number or country at once: staff, who have checked them."""
    if not policy.checks_identity(actor, organisation):
        raise NotAllowed
    lock_organisation(organisation.id)
    if identity == identity_of(organisation):
        raise Mistake("display_name", NOTHING)
    if version is not None:
        theirs = asdict(identity_of(organisation)) | {"number": organisation.number or ""}
        require_version(organisation, version, theirs=theirs)
    apply_identity(organisation, identity, now=now)
    if row := open_proposal(organisation):
        write = identity_proposals.changed_by_staff
        if identity == identity_of(row):
            write = identity_proposals.change_accepted
        mail.queue(*(write(row, person) for person in people_to_notify(row)))
    supersede_proposal(organisation, actor=actor, now=now)
    about = AuditContext(organisation_id=organisation.id, on_behalf_of_id=organisation.id)
    audit.record(MemberAction.IDENTITY_CHANGED, organisation, actor=actor, now=now, about=about)


def accept_proposal(row: OrganisationProposal, *, actor: Actor, now: datetime) -> None:
    """Make the change that an organisation asked for."""
    lock_organisation(row.organisation_id)
    db.session.refresh(row)
    step = PROPOSAL.make("accept", row, actor=actor, now=now)
    record_answer(row, actor=actor, now=now)
    try:
        apply_identity(row.organisation, identity_of(row), now=now)
    except Mistake as mistake:
        raise Refused(mistake.reason) from mistake
    mail.queue(
        *(identity_proposals.change_accepted(row, person) for person in people_to_notify(row))
    )
    about = AuditContext(organisation_id=row.organisation_id, step=step)
    audit.record(MemberAction.IDENTITY_ACCEPTED, row, actor=actor, now=now, about=about)


def decline_proposal(
    row: OrganisationProposal, reason: str, *, actor: Actor, now: datetime
) -> None:
    """Leave an organisation as it is, and say why."""
    step = PROPOSAL.make("decline", row, actor=actor, now=now)
    row.answer = reason
    record_answer(row, actor=actor, now=now)
    mail.queue(
        *(identity_proposals.change_declined(row, person) for person in people_to_notify(row))
    )
    about = AuditContext(organisation_id=row.organisation_id, step=step, note=reason)
    audit.record(MemberAction.IDENTITY_DECLINED, row, actor=actor, now=now, about=about)


def people_to_notify(row: OrganisationProposal) -> list[Person]:
    """Return who hears the answer: whoever asked; administrators if they are gone or unreached."""
    if (
        live_affiliation(row.proposed_by_id, row.organisation_id)
        and row.proposed_by.state is PersonState.ACTIVE
        and not mail.is_unreachable(row.proposed_by.email)
    ):
        return [row.proposed_by]
    return administrators_of(row.organisation_id)


def withdraw_proposal(row: OrganisationProposal, *, actor: Actor, now: datetime) -> None:
    """Ask for the change no longer."""
    step = PROPOSAL.make("withdraw", row, actor=actor, now=now)
    record_answer(row, actor=actor, now=now)
    about = AuditContext(organisation_id=row.organisation_id, step=step)
    audit.record(MemberAction.IDENTITY_WITHDRAWN, row, actor=actor, now=now, about=about)


def record_answer(row: OrganisationProposal, *, actor: Actor, now: datetime) -> None:
    """Write down who answered a proposal, and when."""
    row.answered_at, row.answered_by_id = now, actor.id
