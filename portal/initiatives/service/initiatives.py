"""How an initiative is kept: what it says, its partners, contracts and people, what it did."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass, replace
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import delete, insert, select

from portal.core.alphabet import NUMBER, organisation_key
from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.slugs import distinct_name, slug
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.initiatives import mails as letters, policy
from portal.initiatives.audit_actions import InitiativeAction
from portal.initiatives.queries import initiatives as queries, requests as request_queries
from portal.initiatives.rules import RESERVED
from portal.initiatives.workflow import INITIATIVE
from portal.models import (
    OPEN_HELP,
    PORTAL,
    Actor,
    Affiliation,
    CatalogueItem,
    Initiative,
    InitiativeContract,
    InitiativePartner,
    InitiativePerson,
    InitiativeRole,
    InitiativeState,
    Organisation,
    PartnerRole,
    PersonState,
    initiative_article,
    initiative_event,
)
from portal.platform import audit, files, mail
from portal.platform.auth.roles import in_force
from portal.platform.cluster import today
from portal.platform.files import Upload
from portal.platform.language import in_both
from portal.platform.locks import lock
from portal.platform.organisations import find_organisation, why_ambiguous
from portal.platform.versions import bump_version, require_version

ROLE_CHANGED = Sentence(
    N_("This role was changed meanwhile. Open the page anew, and see how it is now.")
)
CONTRACTS = InitiativeContract.__tablename__
STILL_ASKED = Sentence(
    N_("Companies still wait for something of it. Answer them, and note what was delivered, first.")
)
ASKED_ALREADY = Sentence(N_("Companies have asked it for something. End the initiative instead."))
NOT_A_DRAFT = Sentence(N_("Only a draft can be thrown away. End the initiative instead."))
UNKNOWN = Sentence(
    N_("Nobody has an account with this address. Ask them to open one, then add them.")
)
PARTNER_ALREADY = Sentence(N_("This is a partner in that role already."))
UNKNOWN_NUMBER = Sentence(
    N_("We know no organisation with this number. Check it, or write the name.")
)
IN_IT = Sentence(N_("They work in this initiative already."))
BACKWARDS = Sentence(N_("The last day must not come before the first."))
AUDIT_ACTIONS = {
    "publish": InitiativeAction.PUBLISHED,
    "revise": InitiativeAction.REVISED,
    "end": InitiativeAction.ENDED,
    "resume": InitiativeAction.RESUMED,
}


@dataclass(frozen=True, kw_only=True)
class InitiativeWords:
    """What an initiative says of itself, in one language or both."""

    name_en: str = ""
    name_nb: str = ""
    summary_en: str = ""
    summary_nb: str = ""
    text_en: str = ""
    text_nb: str = ""


@dataclass(frozen=True, kw_only=True)
class ContractTerms:
    """What a contract is called, from when to when it holds, and whether it may end.

    With a `partner_id` it was entered with another partner by mistake.
    """

    title: str
    starts_on: date
    ends_on: date
    accepted: bool = False
    file: Upload | None = None
    partner_id: UUID | None = None


@dataclass(frozen=True, kw_only=True)
class NewTeamMember:
    """Whom to add to an initiative, and what they do there."""

    email: str
    role: InitiativeRole
    title: str = ""
    listed: bool = False


def make_initiative(
    words: InitiativeWords, *, key: UUID, actor: Actor, now: datetime
) -> Initiative:
    """Begin an initiative that only its people and the programme team see, once under one key."""
    if not policy.programme_staff(actor):
        raise NotAllowed
    if existing := db.session.get(Initiative, key):
        return existing
    base_slug = slug(words.name_en or words.name_nb) or "initiative"
    address = distinct_name(base_slug, RESERVED | queries.taken_slugs(base_slug))
    row = Initiative(id=key, slug=address, created_at=now, **asdict(words))
    db.session.add(row)
    audit.record(InitiativeAction.MADE, row, actor=actor, now=now)
    return row


def edit_initiative(
    initiative: Initiative,
    words: InitiativeWords,
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change what an initiative says of itself."""
    require_version(
        initiative, version, theirs={name: getattr(initiative, name) for name in asdict(words)}
    )
    for name, text in asdict(words).items():
        setattr(initiative, name, text)
    audit.record(InitiativeAction.EDITED, initiative, actor=actor, now=now)


def move_initiative(initiative: Initiative, move: str, *, actor: Actor, now: datetime) -> None:
    """Publish an initiative, take that back, end it, or let it go on.

    Raises Refused while something is owed; what companies asked for something is no draft again.
    """
    lock(initiative)
    step = INITIATIVE.make(move, initiative, actor=actor, now=now)
    if move == "end" and request_queries.has_requests(initiative, OPEN_HELP):
        raise Refused(STILL_ASKED)
    if move == "revise" and request_queries.has_requests(initiative):
        raise Refused(ASKED_ALREADY)
    about = audit.AuditContext(step=step)
    audit.record(AUDIT_ACTIONS[move], initiative, actor=actor, now=now, about=about)


def discard_initiative(initiative: Initiative, *, actor: Actor, now: datetime) -> None:
    """Throw a draft away, with its partners, contracts, people and what it was to offer."""
    if not policy.manages_initiative(actor, initiative):
        raise NotAllowed
    lock(initiative)
    if initiative.state is not InitiativeState.DRAFT:
        raise Refused(NOT_A_DRAFT)
    audit.record(InitiativeAction.DISCARDED, initiative, actor=actor, now=now)
    for colleague in initiative.team:
        notify_of_end(colleague, actor=actor)
    delete_contracts(initiative)
    for table in (initiative_article, initiative_event):
        db.session.execute(delete(table).where(table.c.initiative_id == initiative.id))
    for part in (InitiativePartner, InitiativePerson, CatalogueItem):
        for row in db.session.scalars(select(part).where(part.initiative_id == initiative.id)):
            db.session.delete(row)
    db.session.flush()
    db.session.delete(initiative)


def delete_contracts(initiative: Initiative) -> None:
    """Delete the contracts of an initiative with their files."""
    own = select(InitiativePartner.id).where(InitiativePartner.initiative_id == initiative.id)
    query = select(InitiativeContract).where(InitiativeContract.partner_id.in_(own))
    contracts = db.session.scalars(query).all()
    stored = [contract.file for contract in contracts if contract.file]
    for contract in contracts:
        db.session.delete(contract)
    db.session.flush()
    for file in stored:
        files.discard(file)


def add_partner(
    initiative: Initiative, name: str, role: PartnerRole, *, actor: Actor, now: datetime
) -> InitiativePartner:
    """Add a partner: an organisation of ours by its number or name, else another by its name.

    One that stood there by its name alone, and is one of ours by now, becomes that.
    """
    ours = find_organisation(name)
    if ours is None and (several := why_ambiguous(name)):
        raise Mistake("name", several)
    if ours is None and NUMBER.fullmatch(name.strip()):
        raise Mistake("name", UNKNOWN_NUMBER)
    lock(initiative)
    query = select(InitiativePartner).filter_by(
        initiative_id=initiative.id, role=role, left_on=None
    )
    there = {partner_key(each): each for each in db.session.scalars(query)}
    row = there.get(organisation_key(ours.display_name if ours else name))
    is_there = ours.id in there if ours else row is not None
    if is_there:
        raise Mistake("name", PARTNER_ALREADY)
    row = row or InitiativePartner(initiative=initiative, role=role)
    row.organisation, row.name = ours, "" if ours else name
    db.session.add(row)
    continue_contracts(row, today=today(now=now))
    partner_name = ours.display_name if ours else name
    about = audit.AuditContext(organisation_id=ours.id if ours else None, note=partner_name)
    audit.record(InitiativeAction.PARTNER_JOINED, initiative, actor=actor, now=now, about=about)
    return row


def continue_contracts(partner: InitiativePartner, *, today: date) -> None:
    """Give a partner that is back the contracts that it left and that have not ended."""
    left_behind = (
        select(InitiativeContract)
        .join(InitiativeContract.partner)
        .where(InitiativePartner.initiative_id == partner.initiative.id)
        .where(InitiativePartner.left_on.is_not(None), InitiativeContract.ends_on >= today)
    )
    for contract in db.session.scalars(left_behind).all():
        if is_same(contract.partner, partner):
            contract.partner = partner


def is_same(former: InitiativePartner, partner: InitiativePartner) -> bool:
    """Tell whether two partners are one; who stood there by name may be one of ours by now."""
    return partner_key(former) in (partner_key(partner), organisation_key(partner.display_name))


def partner_key(partner: InitiativePartner) -> UUID | str:
    """Return what tells a partner from others: its organisation, else its name."""
    return partner.organisation.id if partner.organisation else organisation_key(partner.name)


def pass_contracts_on(former: InitiativePartner, *, today: date) -> None:
    """Move the running contracts of a partner that left to the role that it has now, if any."""
    others = select(InitiativePartner).filter_by(initiative_id=former.initiative_id, left_on=None)
    for other in db.session.scalars(others.order_by(InitiativePartner.id)).all():
        if is_same(former, other):
            continue_contracts(other, today=today)


def continue_contracts_of_survivor(organisation_id: UUID, *, now: datetime) -> None:
    """Let running contracts go on after a merge, where only one of the two is a partner still."""
    survivor_id = db.session.get_one(Organisation, organisation_id).merged_into_id
    left = select(InitiativePartner).where(
        InitiativePartner.organisation_id == survivor_id, InitiativePartner.left_on.is_not(None)
    )
    for former in db.session.scalars(left.order_by(InitiativePartner.id)).all():
        pass_contracts_on(former, today=today(now=now))


def end_partner(partner: InitiativePartner, *, actor: Actor, now: datetime) -> None:
    """Let a partner leave; its contracts stay, and go on where it stays in another role."""
    if partner.left_on:
        return
    partner.left_on = today(now=now)
    pass_contracts_on(partner, today=partner.left_on)
    about = audit.AuditContext(organisation_id=partner.organisation_id, note=partner.display_name)
    audit.record(
        InitiativeAction.PARTNER_LEFT, partner.initiative, actor=actor, now=now, about=about
    )


def add_contract(
    partner: InitiativePartner, terms: ContractTerms, *, key: UUID, actor: Actor, now: datetime
) -> InitiativeContract:
    """Add a contract with a partner; what is sent twice under one key is added once."""
    if existing := db.session.get(InitiativeContract, key):
        return existing
    row = InitiativeContract(id=key, partner=partner, title=terms.title, created_at=now)
    write_contract(row, terms, actor=actor)
    about = audit.AuditContext(note=terms.title, internal=True)
    action = InitiativeAction.CONTRACT_ADDED
    audit.record(action, partner.initiative, actor=actor, now=now, about=about)
    return row


def edit_contract(
    contract: InitiativeContract,
    terms: ContractTerms,
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change a contract: a new last day, a new file, or that it may end."""
    fields = ("partner_id", "title", "starts_on", "ends_on")
    theirs = {name: getattr(contract, name) for name in fields} | {"may_end": contract.accepted}
    require_version(contract, version, theirs=theirs)
    if contract.accepted and terms.ends_on > contract.ends_on:  # that was said of the former end
        terms = replace(terms, accepted=False)
    write_contract(contract, terms, actor=actor)
    if contract.partner.left_on:
        pass_contracts_on(contract.partner, today=today(now=now))
    about = audit.AuditContext(note=terms.title, internal=True)
    audit.record(
        InitiativeAction.CONTRACT_EDITED, contract.partner.initiative, actor=actor, now=now,
        about=about,
    )  # fmt: skip


def write_contract(contract: InitiativeContract, terms: ContractTerms, *, actor: Actor) -> None:
    """Write the terms into a contract; a new file replaces the old one."""
    if terms.ends_on < terms.starts_on:
        raise Mistake("ends_on", BACKWARDS)
    contract.title, contract.accepted = terms.title, terms.accepted
    contract.starts_on, contract.ends_on = terms.starts_on, terms.ends_on
    contract.partner_id = terms.partner_id or contract.partner_id
    db.session.add(contract)
    db.session.flush()
    if terms.file:
        before = contract.file
        contract.file = files.store_upload(
            terms.file, owner_type=CONTRACTS, owner_id=contract.id, actor=actor
        )
        db.session.flush()
        if before is not None:
            files.discard(before)


def add_person(
    initiative: Initiative, colleague: NewTeamMember, *, actor: Actor, now: datetime
) -> InitiativePerson:
    """Let somebody with an account work in an initiative, for the organisation they belong to.

    Of several that is the partner of the initiative, or else the first.
    """
    person = queries.account(colleague.email)
    if person is None:
        raise Mistake("email", UNKNOWN)
    if any(each.person_id == person.id for each in initiative.team):
        raise Mistake("email", IN_IT)
    belongs = select(Affiliation.organisation_id).where(
        Affiliation.person_id == person.id, *in_force(Affiliation, now=now)
    )
    partners = select(InitiativePartner.organisation_id).where(
        InitiativePartner.initiative_id == initiative.id,
        InitiativePartner.organisation_id.is_not(None),
        InitiativePartner.left_on.is_(None),
    )
    carries = Affiliation.organisation_id.in_(partners)
    first = belongs.order_by(carries.desc(), Affiliation.starts_at).limit(1)
    row = InitiativePerson(
        initiative=initiative, person=person, role=colleague.role, title=colleague.title,
        listed=colleague.listed, created_at=now, organisation_id=db.session.scalar(first),
    )  # fmt: skip
    db.session.add(row)
    audit_role(InitiativeAction.PERSON_JOINED, row, actor=actor, now=now)
    mail.queue(letters.welcome_letter(row))
    return row


def change_person(
    row: InitiativePerson,
    role: InitiativeRole,
    *,
    title: str,
    listed: bool,
    seen: str | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Give somebody another role, title or listing: a new row takes the place of theirs.

    `seen` is the key of the row that the page showed.
    """
    if (role, title, listed) == (row.role, row.title, row.listed):
        return
    if seen and seen != str(row.id):
        raise Refused(ROLE_CHANGED)
    row.ended_at = now
    db.session.flush()  # one row of a person is live at a time
    new = InitiativePerson(
        initiative=row.initiative, person=row.person, organisation_id=row.organisation_id,
        role=role, title=title, listed=listed, created_at=now,
    )  # fmt: skip
    db.session.add(new)
    audit_role(InitiativeAction.PERSON_CHANGED, new, actor=actor, now=now)


def end_person(row: InitiativePerson, *, actor: Actor, now: datetime) -> None:
    """Let somebody work in an initiative no more."""
    row.ended_at = now
    audit_role(InitiativeAction.PERSON_LEFT, row, actor=actor, now=now)
    notify_of_end(row, actor=actor)


def audit_role(
    action: InitiativeAction, row: InitiativePerson, *, actor: Actor, now: datetime
) -> None:
    """Audit an action on somebody's role, in the history of the initiative."""
    role = audit.in_both("part", in_both(Sentence(row.role.label)))
    about = audit.AuditContext(internal=True, details=role).naming(row.person)
    audit.record(action, row.initiative, actor=actor, now=now, about=about)


def notify_of_end(row: InitiativePerson, *, actor: Actor) -> None:
    """Tell somebody with an account in use that another has ended their role."""
    if row.person_id != actor.id and row.person.state is PersonState.ACTIVE:
        mail.queue(letters.farewell_letter(row))


def end_people_of(person_id: UUID, organisation_id: UUID, *, now: datetime) -> None:
    """End what somebody did in initiatives for an organisation that they left."""
    query = select(InitiativePerson).where(
        InitiativePerson.person_id == person_id,
        InitiativePerson.organisation_id == organisation_id,
        InitiativePerson.ended_at.is_(None),
    )
    for row in db.session.scalars(query).all():
        end_person(row, actor=PORTAL, now=now)


def choose_stories(
    initiative: Initiative,
    *,
    articles: Sequence[UUID],
    events: Sequence[UUID],
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Say which news and events stand on the page of an initiative; what one cannot see stays."""
    own_articles = queries.newest_articles(initiative, actor=actor, now=now, most=None)
    own_events = queries.own_events(initiative, actor=actor)
    stored_ids = {
        "articles": [row.id for row in own_articles],
        "events": [row.id for row in own_events],
    }
    require_version(initiative, version, theirs=stored_ids)
    bump_version(initiative)
    for table, column, ids, visible in (
        (initiative_article, "article_id", articles, queries.articles(actor=actor, now=now)),
        (initiative_event, "event_id", events, queries.events(actor=actor)),
    ):
        is_visible = table.c[column].in_(select(visible.subquery().c.id))
        db.session.execute(delete(table).where(table.c.initiative_id == initiative.id, is_visible))
        if ids:
            rows = [{"initiative_id": initiative.id, column: id} for id in ids]
            db.session.execute(insert(table), rows)
    audit.record(InitiativeAction.STORIES_CHOSEN, initiative, actor=actor, now=now)
