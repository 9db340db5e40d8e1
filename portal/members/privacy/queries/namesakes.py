"""Other people with the name of somebody who is erased: what is written about them stays."""

from dataclasses import replace
from uuid import UUID

from sqlalchemy import ColumnElement, Select, SQLColumnExpression, func, select

from portal.core.alphabet import name_key
from portal.extensions import db
from portal.members.privacy.queries.requests import merged_accounts
from portal.models import Affiliation, AuditEvent, ContactNote, Person
from portal.platform.audit import NAMED
from portal.platform.personal_data import Condition, DataSubject, mentioned_in


def select_namesakes(person_id: UUID, *names: str) -> Select[UUID]:
    """Select the other accounts that have one of somebody's names."""
    keys = [name_key(name) for name in names if name]
    return select(Person.id).where(
        Person.name_key.in_(keys), Person.id != person_id, Person.merged_into_id.is_(None)
    )


def has_namesake(person: Person) -> bool:
    """Tell whether another account has their name: texts may be about that one."""
    names = [each.name for each in (person, *merged_accounts(person.id))]
    return db.session.scalar(select_namesakes(person.id, *names).limit(1)) is not None


def mentioned_unless(
    about_namesake: ColumnElement[bool], text: SQLColumnExpression[object], whose: DataSubject
) -> ColumnElement[bool]:
    """Return what is true of a text that mentions somebody. About a namesake, by address only."""
    mentions = mentioned_in(text)
    return mentions(whose) & (~about_namesake | mentions(replace(whose, name="")))


def mentioned_in_contact_note(text: SQLColumnExpression[object]) -> Condition:
    """Return what finds somebody in notes of talks, but not where only a namesake has worked."""

    def condition(whose: DataSubject) -> ColumnElement[bool]:
        owner = select(func.coalesce(Person.merged_into_id, Person.id)).where(Person.id == whose.id)
        employers = select(Affiliation.organisation_id)
        own = employers.where(Affiliation.person_id.in_(owner))
        others = employers.where(Affiliation.person_id.in_(select_namesakes(whose.id, whose.name)))
        return mentioned_unless(ContactNote.organisation_id.in_(others.except_(own)), text, whose)

    return condition


def audit_lines_about(people: Select[UUID] | list[UUID]) -> ColumnElement[bool]:
    """Return what is true of the audit's lines about some people's accounts and roles."""
    roles = select(Affiliation.id).where(Affiliation.person_id.in_(people))
    account = (AuditEvent.subject_type == "person") & AuditEvent.subject_id.in_(people)
    return account | ((AuditEvent.subject_type == "affiliation") & AuditEvent.subject_id.in_(roles))


def mentioned_in_audit(whose: DataSubject) -> ColumnElement[bool]:
    """Return what is true of the audit's notes on somebody, but for a namesake's own history.

    A line that says whom it names is judged by that alone.
    """
    about_namesake = audit_lines_about(select_namesakes(whose.id, whose.name))
    named = AuditEvent.details[NAMED].as_string()
    mentioned = mentioned_unless(about_namesake, AuditEvent.note, whose)
    return (AuditEvent.note != "") & func.coalesce(named == str(whose.id), mentioned)
