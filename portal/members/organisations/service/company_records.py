"""What the register of companies says of organisations, for staff to look at."""

from collections.abc import Collection, Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import Select, or_, select, update

from portal.core.alphabet import organisation_key
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.organisations.service import identity_proposals
from portal.members.organisations.service.company_figures import AFTER_ERROR
from portal.members.organisations.service.registered_companies import facts_of
from portal.models import PORTAL, SOLE_PROPRIETOR, Actor, CompanyRecord, NumberKind, Organisation
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.registers.companies import RegisteredCompany

#: The fields that are copied from the register.
COPIED_FIELDS = (
    "name", "founded_on", "employees", "few_employees", "in_group", "bankrupt", "winding_up",
    "deleted_on",
)  # fmt: skip
#: What is added to the page of an organisation that left it empty.
ADDED = ("legal_form", "address", "place", "website", "size")
#: So many organisations are asked about with one question.
BATCH = 50
#: Even where nothing was heard of a change, a record is asked for again after this time: before
#: its number of employees is too old for a company's figures.
FRESH = timedelta(days=90)


def due_organisations(*, now: datetime) -> Sequence[Organisation]:
    """Return organisations of which the register was not asked yet, or something changed there."""
    is_old = or_(CompanyRecord.asked_at.is_(None), CompanyRecord.asked_at < now - FRESH)
    rows = (
        select(Organisation)
        .outerjoin(CompanyRecord, CompanyRecord.organisation_id == Organisation.id)
        .where(
            Organisation.number_kind == NumberKind.NORWEGIAN,
            Organisation.merged_into_id.is_(None),
            Organisation.legal_form != SOLE_PROPRIETOR,
            or_(CompanyRecord.retry_at <= now, CompanyRecord.retry_at.is_(None) & is_old),
        )
        .order_by(Organisation.id)
    )
    return db.session.scalars(rows.limit(BATCH)).all()


def known_numbers() -> Select[str | None]:
    """Select the Norwegian numbers of all organisations."""
    norwegian = Organisation.number_kind == NumberKind.NORWEGIAN
    return select(Organisation.number).where(norwegian)


def with_number(number: str) -> Organisation | None:
    """Return the organisation that has a Norwegian number, locked: it keeps it meanwhile."""
    rows = select(Organisation).where(
        Organisation.country == "NO",
        Organisation.number == number,
        Organisation.number_kind == NumberKind.NORWEGIAN,
        Organisation.merged_into_id.is_(None),
    )
    return db.session.scalar(rows.with_for_update(key_share=True))


def note_changes(numbers: Collection[str], *, now: datetime) -> None:
    """Have those organisations asked about again of which the register reports a change.

    Their accounts and their groups too.
    """
    changed = select(Organisation.id).where(
        Organisation.number_kind == NumberKind.NORWEGIAN, Organisation.number.in_(numbers)
    )
    stale = update(CompanyRecord).where(CompanyRecord.organisation_id.in_(changed))
    db.session.execute(stale.values(retry_at=now, accounts_due_at=now, group_due_at=now))


def store_record(
    organisation: Organisation, company: RegisteredCompany | None, *, now: datetime
) -> None:
    """Store the register's record of an organisation, and flag news for staff.

    Where the register no longer has the company, the record is emptied.
    """
    record = lock_record(organisation, now=now)
    before = news_in(record)
    if company and company.legal_form == SOLE_PROPRIETOR:
        organisation.legal_form = SOLE_PROPRIETOR
    elif company and not record.name:
        fill_empty_fields(organisation, company, now=now)
    source = company or RegisteredCompany(number="", name="")
    if source.industry_code and not organisation.industry_code:  # what staff corrected stays
        organisation.industry_code = source.industry_code
    for name in COPIED_FIELDS:
        setattr(record, name, getattr(source, name))
    record.asked_at, record.retry_at = now, None
    differs = bool(record.name) and organisation_key(record.name) != organisation.legal_key
    if news_in(record) != before and (differs or record.ended):
        record.news_since = now
    elif not differs and not record.ended:
        record.news_since = None
    db.session.add(record)


def lock_record(organisation: Organisation, *, now: datetime) -> CompanyRecord:
    """Return the record of an organisation, locked, or a new one."""
    rows = select(CompanyRecord).filter_by(organisation_id=organisation.id).with_for_update()
    return db.session.scalar(rows) or CompanyRecord(organisation_id=organisation.id, created_at=now)


def news_in(record: CompanyRecord) -> tuple[object, ...]:
    """Return what of a record staff look at again when it changes."""
    return record.name, bool(record.bankrupt), bool(record.winding_up), record.deleted_on


def ask_later(organisation: Organisation, *, now: datetime) -> None:
    """Keep what is known of a company about which the register had an error, for some days."""
    record = lock_record(organisation, now=now)
    record.retry_at = now + AFTER_ERROR
    db.session.add(record)


def fill_empty_fields(
    organisation: Organisation, company: RegisteredCompany, *, now: datetime
) -> None:
    """Add what an organisation left empty, when its register is heard for the first time.

    What it wrote itself stays, and what it empties later stays empty.
    """
    facts = vars(facts_of(company, language=organisation.language))
    facts = facts | {"legal_form": company.legal_form}
    added = [name for name in ADDED if facts[name] and not getattr(organisation, name)]
    for name in added:
        setattr(organisation, name, facts[name])
    if added:
        about = AuditContext(organisation_id=organisation.id)
        action = MemberAction.ORGANISATION_COMPLETED
        audit.record(action, organisation, actor=PORTAL, now=now, about=about)


def take_name(record: CompanyRecord, *, actor: Actor, now: datetime) -> None:
    """Give an organisation the name that the register has for it."""
    organisation = record.organisation
    identity = identity_proposals.identity_of(organisation)
    wanted = identity_proposals.Identity(**(vars(identity) | {"legal_name": record.name}))
    identity_proposals.change_identity(organisation, wanted, actor=actor, now=now)
    record.news_since = None


def follow_rename(organisation_id: UUID, *, now: datetime) -> None:
    """Take a record from the desk once its organisation has the name that the register says."""
    record = db.session.scalar(select(CompanyRecord).filter_by(organisation_id=organisation_id))
    has_its_name = record and organisation_key(record.name) == record.organisation.legal_key
    if record and has_its_name and not record.ended:
        record.news_since = None


def ignore_register(record: CompanyRecord, *, actor: Actor, now: datetime) -> None:
    """Leave an organisation as it is, whatever the register says."""
    record.news_since = None
    about = AuditContext(organisation_id=record.organisation_id, note=record.name, internal=True)
    audit.record(MemberAction.REGISTER_SEEN, record.organisation, actor=actor, now=now, about=about)
