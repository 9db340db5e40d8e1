"""Step 3, apply: write a confirmed list in batches, each row whole and never twice.

Rows are written through the services that pages use, so each change is in the audit.
"""

from collections.abc import Sequence
from datetime import date, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.exc import DataError, IntegrityError
from sqlalchemy.orm.exc import StaleDataError

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.service import staff_roles
from portal.members.audit_actions import MemberAction
from portal.members.imports.audit_actions import ImportAction
from portal.members.imports.plan.existing_records import (
    ExistingRecords,
    OrganisationRecord,
    load_records,
)
from portal.members.imports.plan.preview import store_findings, to_json
from portal.members.imports.plan.row_plan import PersonPlan, RowPlan
from portal.members.imports.plan.rows import plan_row, update_records
from portal.members.imports.queries import organisations_above
from portal.members.imports.reader.values import RowFinding, RowValues, number_kind, read_rows
from portal.members.imports.rules import OWN, is_own_matter
from portal.members.imports.workflow import IMPORT
from portal.members.memberships.service import applications, memberships
from portal.members.memberships.service.immediate_changes import grant_requests
from portal.members.organisations.service import affiliations, organisations
from portal.members.organisations.service.identity_proposals import follow_first_number
from portal.models import (
    PORTAL,
    Actor,
    Affiliation,
    AffiliationRole,
    EndReason,
    ImportOutcome,
    ImportRow,
    ImportState,
    ImportVerdict,
    MemberImport,
    Membership,
    MembershipTier,
    NumberKind,
    Organisation,
    Person,
)
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.auth.who import actor_of

#: So many rows are written at once: a person who saves something meanwhile waits a moment for them.
BATCH = 20

MEANWHILE = Sentence(
    N_("This would now do something else than the preview said, since something was changed"
       " meanwhile. Import the row again.")
)  # fmt: skip
CLASH = Sentence(N_("Somebody saved the same at the same moment. Import the row again."))


def write_batch(list_id: UUID, *, now: datetime) -> bool:
    """Write the next rows in the caller's transaction. Return whether there is more."""
    row = db.session.get_one(MemberImport, list_id, with_for_update=True)
    if row.state is not ImportState.WRITING:
        return False
    actor = actor_of(db.session.get_one(Person, row.confirmed_by_id), now=now)
    waiting = next_rows(row)
    if not waiting:
        step = IMPORT.make("finish", row, actor=PORTAL, now=now)
        row.finished_at = row.moved_at = now
        about = AuditContext(step=step, note=row.name, details=dict(row.tallies))
        audit.record(ImportAction.FINISHED, row, actor=actor, now=now, about=about)
        return False
    row_values = read_rows(waiting, row, organisations_above(row, waiting))
    records, refused = load_records(row_values, now=now), 0
    for one, values in zip(waiting, row_values, strict=True):
        findings = write_row(one, values, records, of=row, actor=actor, now=now)
        one.outcome = ImportOutcome.REFUSED if findings else ImportOutcome.WRITTEN
        store_findings(one, findings)
        refused += bool(findings)
    row.reached, row.moved_at = waiting[-1].number, now
    row.handled += len(waiting)
    before = row.tallies
    row.tallies = before | {
        "written": before.get("written", 0) + len(waiting) - refused,
        "refused": before.get("refused", 0) + refused,
    }
    return True


def next_rows(row: MemberImport) -> Sequence[ImportRow]:
    """Return the rows that are written next."""
    pending = select(ImportRow).where(
        ImportRow.import_id == row.id,
        ImportRow.number > row.reached,
        ImportRow.verdict.in_((ImportVerdict.NEW, ImportVerdict.CHANGED)),
    )
    return db.session.scalars(pending.order_by(ImportRow.number).limit(BATCH)).all()


def write_row(
    one: ImportRow,
    values: RowValues,
    records: ExistingRecords,
    *,
    of: MemberImport,
    actor: Actor,
    now: datetime,
) -> Sequence[RowFinding]:
    """Write a row whole or not at all. Return what is wrong with it.

    It is planned afresh, and refused when it would do what nobody was shown; done already is fine.
    """
    plan = plan_row(values, records, defaults=of.defaults)
    if plan.findings:
        return plan.findings
    if plan.steps and [to_json(step) for step in plan.steps] != one.steps:
        return [RowFinding(field="", reason=MEANWHILE)]
    if is_own_matter(plan, actor=actor) or first_has_own_matter(plan, of, now=now):
        return [RowFinding(field="", reason=OWN)]
    try:
        with db.session.begin_nested():
            apply_plan(plan, listed=of.defaults.get("listed", True), actor=actor, now=now)
    except Refused as refusal:
        return [RowFinding(field=getattr(refusal, "field", ""), reason=refusal.reason)]
    except (IntegrityError, DataError, StaleDataError):
        return [RowFinding(field="", reason=CLASH)]
    update_records(plan)
    return ()


def first_has_own_matter(plan: RowPlan, of: MemberImport, *, now: datetime) -> bool:
    """Tell whether a row begins a membership that is the own matter of the first of two."""
    if not plan.begins or of.first_confirmed_by_id is None:
        return False
    first = db.session.get_one(Person, of.first_confirmed_by_id)
    return is_own_matter(plan, actor=actor_of(first, now=now))


def apply_plan(plan: RowPlan, *, listed: bool = True, actor: Actor, now: datetime) -> None:
    """Carry out the plan of a row. No e-mail is sent."""
    memberships.require_membership_staff(actor=actor)
    organisation = plan.company and apply_organisation(
        plan, plan.company, listed=listed, actor=actor, now=now
    )
    for each in plan.people:
        person = apply_person(each, actor=actor, now=now)
        if organisation and each.role:
            role, title = each.role
            apply_role(organisation, person, role, title=title, actor=actor, now=now)
    if organisation and (plan.periods or plan.ends_on or plan.invoices):
        apply_membership(plan, organisation, actor=actor, now=now)


def apply_organisation(
    plan: RowPlan, company: OrganisationRecord, *, listed: bool, actor: Actor, now: datetime
) -> Organisation:
    """Register or change the organisation that a row speaks of."""
    if company.id is None:
        row = create_organisation(company, plan.facts, listed=listed, actor=actor, now=now)
        company.id = row.id
        return row
    row = db.session.get_one(Organisation, company.id)
    if plan.number and row.number is None:
        former_country, row.country = row.country, plan.values.fields["country"]
        row.number_kind, row.number = number_kind(row.country), plan.number
        db.session.flush()
        follow_first_number(row, former_country=former_country)
    if plan.facts or plan.number:
        facts = {name: getattr(row, name) for name in organisations.Facts.__annotations__}
        visibility = {
            name: getattr(row, name) for name in organisations.PublicVisibility.__annotations__
        }
        organisations.edit_organisation(
            row,
            organisations.Facts(**facts | plan.facts),
            shown=organisations.PublicVisibility(**visibility),
            tags=row.tags,
            version=row.version,
            actor=actor,
            now=now,
        )
    return row


def create_organisation(
    company: OrganisationRecord, facts: dict[str, Any], *, listed: bool, actor: Actor, now: datetime
) -> Organisation:
    """Register an organisation that staff vouch for, so that it is confirmed at once."""
    kind = number_kind(company.country) if company.number else NumberKind.NONE
    registration = organisations.RegistryNumber(
        number_kind=kind, number=company.number, country=company.country
    )
    row = organisations.build_organisation(registration, organisations.Facts(**facts), now=now)
    row.confirmed_at, row.confirmed_by_id, row.listed = now, actor.id, listed
    about = AuditContext(organisation_id=row.id, on_behalf_of_id=row.id)
    audit.record(MemberAction.ORGANISATION_CREATED, row, actor=actor, now=now, about=about)
    return row


def apply_person(plan: PersonPlan, *, actor: Actor, now: datetime) -> Person:
    """Add or change a person that a row speaks of. Who is added has no password."""
    record, facts = plan.record, plan.facts
    if record.id is None:
        person = staff_roles.find_or_add(
            facts["person_name"], record.email, language=facts["language"], actor=actor, now=now
        )
        person.phone, record.id = facts["phone"], person.id
        return person
    person = db.session.get_one(Person, record.id)
    if facts:
        person.name = facts.get("person_name", person.name)
        person.phone = facts.get("phone", person.phone)
        person.language = facts.get("language", person.language)
        audit.record(MemberAction.PROFILE_CHANGED, person, actor=actor, now=now)
    return person


def apply_role(
    organisation: Organisation,
    person: Person,
    role: AffiliationRole,
    *,
    title: str,
    actor: Actor,
    now: datetime,
) -> None:
    """Give a person their place in an organisation; another that they had there ends."""
    before = affiliations.live_affiliation(person.id, organisation.id)
    if before is None:
        affiliations.affiliate_person(
            person, organisation, role=role, title=title, quiet=True, actor=actor, now=now
        )
        return
    if before.role is not role:
        row = affiliations.grant_role(
            person, organisation, role=role, title=title, quiet=True, actor=actor, now=now
        )
    else:
        row = change_title(before, title, actor=actor, now=now)
    about = affiliations.affiliation_audit_context(row, actor=actor)
    audit.record(MemberAction.ROLE_CHANGED, row, actor=actor, now=now, about=about)
    affiliations.ask_for_administrator(before, row, now=now)


def change_title(before: Affiliation, title: str, *, actor: Actor, now: datetime) -> Affiliation:
    """Replace an affiliation by one with the same role and another title."""
    affiliations.lock_organisation(before.organisation_id)
    affiliations.close_affiliation(before, actor=actor, now=now)
    row = Affiliation(
        person_id=before.person_id,
        organisation_id=before.organisation_id,
        role=before.role,
        title=title,
        starts_at=now,
        granted_by_id=actor.id,
    )
    db.session.add(row)
    db.session.flush()
    return row


def apply_membership(
    plan: RowPlan, organisation: Organisation, *, actor: Actor, now: datetime
) -> None:
    """Start a membership or add to the one there is, and end it where it ended."""
    row = db.session.scalar(
        select(Membership).where(
            Membership.organisation_id == organisation.id, Membership.ends_on.is_(None)
        )
    )
    for each in plan.periods:
        tier = db.session.scalars(select(MembershipTier).filter_by(code=each.code)).one()
        span = {"from_on": each.from_on, "to_on": each.to_on}
        if row and not memberships.has_lost_number(memberships.periods_of(row), each.from_on):
            memberships.renew_membership(row, tier, **span, actor=actor, now=now)
        else:
            old = row
            row = memberships.start_membership(organisation, tier, **span, actor=actor, now=now)
            if old:  # the plan names only what differs from these
                row.billing_email, row.invoice_reference = old.billing_email, old.invoice_reference
    if row and plan.periods and not plan.ends_on:
        close_what_was_asked(row, plan.periods[-1].from_on, actor=actor, now=now)
    if row and plan.invoices:
        memberships.write_invoices(row, plan.invoices, actor=actor, now=now)
    if row and plan.ends_on:
        reason = EndReason.RESIGNED
        memberships.end_membership(row, plan.ends_on, reason=reason, actor=actor, now=now)


def close_what_was_asked(row: Membership, from_on: date, *, actor: Actor, now: datetime) -> None:
    """Close the application, or the request to renew, that a list's new period answers."""
    applications.close_fulfilled(row, actor=actor, now=now)
    last = row.periods[-1]
    if len(row.periods) > 1 and last.from_on == from_on:
        grant_requests(last, actor=actor, now=now)
