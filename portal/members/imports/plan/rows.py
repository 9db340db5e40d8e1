"""The plan of each row: its values compared with the existing organisations and people."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any

from portal.core.alphabet import name_key, organisation_key
from portal.core.numbers import number_key
from portal.core.wording import N_, Sentence
from portal.members.imports.plan.existing_records import (
    ACTING,
    ExistingRecords,
    OrganisationRecord,
    PersonRecord,
    load_records,
)
from portal.members.imports.plan.memberships import plan_membership
from portal.members.imports.plan.row_plan import PersonPlan, RowPlan, in_sentence, values_differ
from portal.members.imports.reader.company_register import added_facts
from portal.members.imports.reader.fields import INVOICE_FIELDS, ORGANISATION_FACTS, PERSON_FACTS
from portal.members.imports.reader.values import RowValues, Settings
from portal.members.imports.reader.vocabulary import comma_list
from portal.models import AffiliationRole, ImportVerdict

#: The role by which each member has somebody who can act for it.
FIRST = "first"
#: What is done about organisations whose names differ by AS or the like alone.
SAME, OTHERS = "same", "others"

TOTAL = Sentence(N_("This row adds up others. It is left out."))
LEFT_OUT = Sentence(N_("You left this organisation out."))
NOTHING = Sentence(N_("This row names neither an organisation nor a person."))
CONTRADICTS = N_("Row %(row)s of this list says “%(other)s”. Both cannot be true.")

NO_NAME = Sentence(N_("A new organisation needs a name."))
SEVERAL = Sentence(N_("Several organisations are called so. Say which by its number."))
MERGED = N_(
    "The organisation with this number is a part of %(name)s now. Write the name and number of that"
    " one."
)
MERGED_NAME = N_(
    "“%(typed)s” is a part of %(name)s now. Write that name, or a number if this is another"
    " organisation."
)
ALIKE = N_(
    "“%(name)s” is here. If it is the same, write its name like that, or say under “Change the"
    " columns” that such names are the same organisation."
)
ELSEWHERE = N_(
    "“%(name)s” is here with another country (%(country)s). If it is the same, leave the country"
    " out of this row. If not, write a name that tells the two apart."
)
NEW_ORGANISATION = N_("New organisation: %(name)s, number %(number)s")
NEW_WITHOUT_NUMBER = N_("New organisation: %(name)s, without a number")

FROM_REGISTER = N_("From the register of companies: %(facts)s")

NO_PERSON_NAME = Sentence(N_("A new person needs a name."))
NO_EMAIL = Sentence(N_("A person needs an e-mail address."))
PERSON_LEFT_OUT = N_("%(name)s is left out: without an e-mail address nobody gets an account.")
MERGED_ADDRESS = N_(
    "%(email)s is left out: its account was merged into that of %(name)s. Write the address of"
    " that one."
)
NO_ACCOUNT = Sentence(N_("This person’s account is blocked or closed."))
ANOTHER_PERSON = N_(
    "This address belongs to %(name)s. Write another address, or change the name on the person’s"
    " page if it is the same one."
)
NEW_PERSON = N_("New person: %(name)s, %(email)s")
OWN_ADDRESS = N_("%(email)s becomes the address of %(name)s itself")
JOINS = N_("%(name)s joins %(organisation)s: %(role)s")
HAS_LEFT = N_(
    "%(name)s has left %(organisation)s, and a list brings nobody back. Invite them if they belong"
    " there again."
)


def plan_rows(rows: Sequence[RowValues], defaults: Settings, *, now: datetime) -> Iterator[RowPlan]:
    """Say what each row would do, after those before it. Nothing is written."""
    records = load_records(rows, now=now)
    left_out = (row for row in rows if row.fields.get("number") in defaults.get("left_out", ()))
    records.left_out = {name_key(name) for row in left_out for name in row.names}
    for row in rows:
        plan = plan_row(row, records, defaults=defaults)
        if not plan.findings:
            update_records(plan)
        yield plan


def plan_row(values: RowValues, records: ExistingRecords, *, defaults: Settings) -> RowPlan:
    """Plan one row. Later rows see its effects only after `update_records`."""
    left_out = is_left_out(values, records, defaults=defaults)
    plan = RowPlan(
        values=values, records=records, defaults=defaults, findings=list(values.findings)
    )
    if values.is_total or left_out:
        plan.verdict, plan.steps = None, [LEFT_OUT if left_out else TOTAL]
    else:
        if not plan.findings:
            plan_organisation(plan)
            for person in values.people:
                plan_person(plan, person)
        plan_membership(plan)
        for note in values.notes:
            plan.add_step(ImportVerdict.SAME, note.text, **note.values)
        if not plan.company and not plan.people and not plan.findings:
            plan.add_error("", NOTHING)
        find_contradictions(plan)
    if plan.findings:
        plan.verdict, plan.steps = ImportVerdict.WRONG, []
    return plan


def is_left_out(values: RowValues, records: ExistingRecords, *, defaults: Settings) -> bool:
    """Tell whether staff left a row's organisation out; some lists give its number only once."""
    if "number" in values.fields:
        return values.fields["number"] in defaults.get("left_out", ())
    return any(name_key(name) in records.left_out for name in values.names)


def find_contradictions(plan: RowPlan) -> None:
    """Note where a row says something else than one before it."""
    for about, value in stated_values(plan):
        row, other = plan.records.stated.get(about, (0, value))
        if values_differ(about[-1], other, value):
            values = {"row": row, "other": in_sentence(other)}
            plan.add_error(about[-1], Sentence(CONTRADICTS, values))


def update_records(plan: RowPlan) -> None:
    """Enter a plan into the records in memory, for the rows after it."""
    records = plan.records
    if company := plan.company:
        company.facts |= plan.facts
        if plan.number:
            company.country, company.number = plan.values.fields["country"], plan.number
        records.add(company)
        company.periods += plan.periods
        company.invoices |= plan.invoices
        company.is_member |= bool(plan.periods)
        if plan.ends_on:
            company.end_membership(plan.ends_on)
    for person in plan.people:
        person.record.facts |= person.facts
        records.people[person.record.email] = person.record
        if company and person.role:
            company.roles[person.record.email] = person.role
            who = person.record.id or person.record.email
            company.acting.pop(who, None)
            if person.role[0] in ACTING:
                company.acting[who] = gives_acting_role(person, company)
    for about, value in stated_values(plan):
        records.stated.setdefault(about, (plan.values.number, value))


def stated_values(plan: RowPlan) -> Iterator[tuple[tuple[Any, ...], Any]]:
    """Return what a row says of whom: whom it is about, the field, the value."""
    if plan.company:
        for key in (ORGANISATION_FACTS + INVOICE_FIELDS) & plan.values.fields.keys():
            yield (plan.company, key), plan.values.fields[key]
    for person in plan.people:
        for key, value in person.fields.items():
            if key in PERSON_FACTS and not person.record.own:
                yield (person.record, key), value
            elif key in ("role", "title"):
                yield (plan.company, person.record, key), value


def plan_organisation(plan: RowPlan) -> None:
    """Find the organisation by its number, or else by its name, or make it; see what changes."""
    fields = plan.values.fields
    country, number = fields["country"], fields.get("number", "")
    company = plan.records.find_by_number(country, number)
    if not company and (survivor := plan.records.merged.get((country, number_key(number)))):
        plan.add_error("number", Sentence(MERGED, {"name": survivor}), number)
        return
    company = company or find_by_name(plan)
    if company:
        plan.company = company
        plan_changes(plan, company)
    elif fields.keys() & {"number", "display_name", "legal_name"} and not plan.findings:
        add_organisation(plan)


def add_organisation(plan: RowPlan) -> None:
    """Put a new organisation together: from the row, then the register, then what was chosen."""
    fields, added = plan.values.fields, added_facts(plan.values)
    combined = {**plan.defaults, **added, **fields}
    facts = {key: combined.get(key, "") for key in ORGANISATION_FACTS}
    facts["size"] = facts["size"] or None
    facts["display_name"] = facts["display_name"] or facts["legal_name"]
    facts["legal_name"] = facts["legal_name"] or facts["display_name"]
    if not facts["legal_name"]:
        plan.add_error("display_name", NO_NAME)
        return
    plan.facts, plan.number = facts, fields.get("number")
    plan.company = OrganisationRecord(
        country=fields["country"], number=plan.number, facts=dict(facts)
    )
    text = NEW_ORGANISATION if plan.number else NEW_WITHOUT_NUMBER
    plan.add_step(ImportVerdict.NEW, text, name=plan.company.name, number=plan.number or "")
    if labels := [in_sentence(added[key]) for key in added if key != "display_name"]:
        plan.add_step(ImportVerdict.NEW, FROM_REGISTER, facts=comma_list(labels))


def find_by_name(plan: RowPlan) -> OrganisationRecord | None:
    """Find who is called so. Whoever has another number is another.

    Where AS or the like makes the difference, it is the same or not as somebody said, or a miss.
    """
    names, alike = plan.values.names, plan.defaults.get("alike")
    has_number = "number" in plan.values.fields
    similar = [
        each for each in plan.records.find_by_name(names) if not (has_number and each.number)
    ]
    matches = [each for each in similar if each.name_keys & {name_key(name) for name in names}]
    if similar and not matches and alike != OTHERS:
        if alike != SAME:
            plan.add_error("display_name", Sentence(ALIKE, {"name": similar[0].name}), names[0])
            return None
        matches = similar
    if matches and plan.values.states_country and not has_number:
        matches = in_stated_country(plan, matches)
    if len(matches) > 1:
        plan.add_error("display_name", SEVERAL, names[0])
    elif not matches and not has_number:
        refuse_merged_name(plan)
    return matches[0] if matches else None


def in_stated_country(
    plan: RowPlan, namesakes: list[OrganisationRecord]
) -> list[OrganisationRecord]:
    """Return the namesakes in a row's country. With none there, the row could mean two things."""
    there = [each for each in namesakes if each.country == plan.values.fields["country"]]
    if not there:
        values = {"name": namesakes[0].name, "country": namesakes[0].country}
        plan.add_error("country", Sentence(ELSEWHERE, values))
    return there


def refuse_merged_name(plan: RowPlan) -> None:
    """Note that a row calls an organisation by the name of one that became a part of another."""
    for typed in plan.values.names:
        if name := plan.records.merged_names.get(organisation_key(typed)):
            plan.add_error("display_name", Sentence(MERGED_NAME, {"typed": typed, "name": name}))
            return


def plan_changes(plan: RowPlan, company: OrganisationRecord) -> None:
    """See what a row says else of an organisation that is here."""
    fields = plan.values.fields
    for key in ORGANISATION_FACTS:
        if key not in fields or not values_differ(key, company.facts[key], fields[key]):
            continue
        if key == "display_name" and not values_differ(
            key, company.facts["legal_name"], fields[key]
        ):
            continue  # it is called by its full name, which says nothing against the short one
        plan.facts[key] = fields[key]
        plan.add_change(company.name, key, company.facts[key], after=fields[key])
    if "number" in fields and not company.number:
        plan.number = fields["number"]
        plan.add_change(company.name, "number", "", after=plan.number)
        if fields["country"] != company.country:  # a number is one of a country's register
            plan.add_change(company.name, "country", company.country, after=fields["country"])


def plan_person(plan: RowPlan, fields: Mapping[str, Any]) -> None:
    """Find a person by the address, or make them; see what changes, and what they would be here."""
    if "email" not in fields:
        if "person_name" in fields and plan.company:
            plan.add_step(ImportVerdict.SAME, PERSON_LEFT_OUT, name=fields["person_name"])
        elif "person_name" in fields:
            plan.add_error("email", NO_EMAIL, fields["person_name"])
        return
    record = plan.records.people.get(fields["email"])
    if not record and (name := plan.records.merged_addresses.get(fields["email"])):
        leave_out_merged(plan, email=fields["email"], name=name)
        return
    person = change_person(plan, record, fields) if record else add_person(plan, fields)
    if person:
        plan.people.append(person)
        if plan.company and plan.company.was_left_by(person.record.email):
            names = {"name": person.record.facts["person_name"], "organisation": plan.company.name}
            plan.add_step(ImportVerdict.SAME, HAS_LEFT, **names)
        elif plan.company:
            plan_role(plan, plan.company, person)


def leave_out_merged(plan: RowPlan, *, email: str, name: str) -> None:
    """Make no account anew that was merged; what the row says of an organisation still counts."""
    if plan.company:
        plan.add_step(ImportVerdict.SAME, MERGED_ADDRESS, email=email, name=name)
    else:
        plan.add_error("email", Sentence(MERGED_ADDRESS, {"email": email, "name": name}))


def add_person(plan: RowPlan, fields: Mapping[str, Any]) -> PersonPlan | None:
    """Put a person together; the address of nobody in particular is the organisation's own."""
    own = plan.company.name if plan.company else ""
    facts = {key: fields.get(key, plan.defaults.get(key, "")) for key in PERSON_FACTS}
    facts["person_name"] = name = facts["person_name"] or own
    if not name:
        plan.add_error("person_name", NO_PERSON_NAME, fields["email"])
        return None
    text = OWN_ADDRESS if name == own else NEW_PERSON
    plan.add_step(ImportVerdict.NEW, text, name=name, email=fields["email"])
    if facts["phone"]:
        plan.add_change(name, "phone", "", after=facts["phone"])
    record = PersonRecord(email=fields["email"], facts=dict(facts))
    return PersonPlan(record=record, facts=facts, fields=fields)


def change_person(
    plan: RowPlan, record: PersonRecord, fields: Mapping[str, Any]
) -> PersonPlan | None:
    """See what a row says else of a person who is here; of another one at the same address, none.

    Whoever has signed in or chosen a password looks after their own name, phone and language.
    """
    here = record.facts["person_name"]
    own = plan.company is not None and plan.company.name == here
    if not own and not may_be_one(here, fields.get("person_name", here)):
        plan.add_error(
            "person_name", Sentence(ANOTHER_PERSON, {"name": here}), fields["person_name"]
        )
        return None
    facts = {}
    for key in PERSON_FACTS:
        if key in fields and not record.own and values_differ(key, record.facts[key], fields[key]):
            facts[key] = fields[key]
            plan.add_change(here, key, record.facts[key], after=fields[key])
    return PersonPlan(record=record, facts=facts, fields=fields)


def may_be_one(one: str, other: str) -> bool:
    """Tell whether two names may be one person's: a first name stays, whatever else changes."""
    ones, others = name_key(one).split(), name_key(other).split()
    return not ones or not others or ones[0] in others or others[0] in ones


def usual_role(plan: RowPlan, company: OrganisationRecord) -> str:
    """Return the role of whoever the list gives none."""
    chosen = str(plan.defaults["role"])
    if chosen != FIRST:
        return chosen
    acting = company.is_represented or any(
        gives_acting_role(person, company) for person in plan.people
    )
    return AffiliationRole.MEMBER if acting else AffiliationRole.ADMINISTRATOR


def gives_acting_role(person: PersonPlan, company: OrganisationRecord) -> bool:
    """Tell whether a row makes somebody act for an organisation who is not its own address."""
    own = person.record.facts["person_name"] == company.name
    return person.role is not None and person.role[0] in ACTING and not own


def plan_role(plan: RowPlan, company: OrganisationRecord, person: PersonPlan) -> None:
    """See what a person would be in the organisation."""
    had = company.roles.get(person.record.email)
    before, title_before = had or (None, "")
    role = AffiliationRole.of(person.fields.get("role") or before or usual_role(plan, company))
    title = person.fields.get("title", title_before)
    if (role, title) == had:
        return
    if not person.record.active:
        plan.add_error("email", NO_ACCOUNT)
        return
    person.role = (role, title)
    name = person.record.facts["person_name"]
    if had is None:
        who = person.record.email if name == company.name else name
        values = {"organisation": company.name, "role": Sentence(role.label)}
        plan.add_step(ImportVerdict.NEW, JOINS, name=who, **values)
    for key, old, new in (("role", before, role), ("title", title_before, title)):
        if had and old != new:
            plan.add_change(name, key, old, after=new)
