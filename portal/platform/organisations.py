"""Organisations by what somebody typed, and their people whom the portal may write to."""

import re
from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Row, Select, func, or_, select

from portal.core.alphabet import organisation_key
from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Affiliation, AffiliationRole, Organisation, Person, PersonState
from portal.models.members.people import is_notified

#: The reason that a role keeps which ended in a merge.
MERGE_REASON = "merged"
#: Those who may bind their organisation.
BINDING = (AffiliationRole.REPRESENTATIVE, AffiliationRole.ADMINISTRATOR)

#: No name has a longer word, and SQLite takes no pattern without end.
LONGEST = 100
#: More people than belong to any organisation here, be it a university.
MOST_PEOPLE = 2_000
#: A Norwegian number as invoices have it: NO 923 609 016 MVA.
ON_INVOICES = re.compile(r"(?:NO)?([0-9]{9})(?:MVA)?", re.IGNORECASE)

MERGED = Sentence(N_("This organisation has become a part of another."))


def require_unmerged(organisation_id: UUID) -> None:
    """Refuse an organisation that was merged, now or meanwhile; a later merge has to wait."""
    into = select(Organisation.merged_into_id).where(Organisation.id == organisation_id)
    if db.session.scalar(into.with_for_update(read=True, key_share=True)):
        raise Refused(MERGED)


def find_organisation(text: str) -> Organisation | None:
    """Find an organisation by its number, or else by its exact name, if that is one's alone."""
    typed = "".join(text.split())
    norwegian = ON_INVOICES.fullmatch(typed.replace(".", ""))
    by_number = Organisation.number == (norwegian[1] if norwegian else typed)
    by_name = Organisation.name_key == organisation_key(text)
    matching = select(Organisation).where(
        or_(by_number, by_name), Organisation.merged_into_id.is_(None)
    )
    organisations = db.session.scalars(matching.limit(2)).all()
    return organisations[0] if len(organisations) == 1 else None


def similar_names(text: str) -> Sequence[str]:
    """Return the names of a few organisations that begin with the same word, the shortest first."""
    first_word = organisation_key(text).partition(" ")[0][:LONGEST]
    if not first_word:
        return []
    name = select(Organisation.display_name).where(
        Organisation.name_key.startswith(first_word, autoescape=True),
        Organisation.merged_into_id.is_(None),
    )
    shortest = name.order_by(func.length(Organisation.name_key), Organisation.name_key)
    return db.session.scalars(shortest.limit(3)).all()


def people_of(organisation_id: UUID, *, now: datetime) -> Sequence[Row[UUID, str, AffiliationRole]]:
    """Return the ids and names of those who belong to an organisation now, and their roles."""
    people = select_affiliated(organisation_id, now=now).where(Person.state == PersonState.ACTIVE)
    columns = people.with_only_columns(Person.id, Person.name, Affiliation.role)
    return db.session.execute(columns.limit(MOST_PEOPLE)).all()


def people_to_notify(
    organisation_id: UUID, concerned: ColumnElement[bool], *, now: datetime
) -> Sequence[Person]:
    """Return those of an organisation who are `concerned` and whom we may write to."""
    people = select_affiliated(organisation_id, now=now).where(concerned, *is_notified())
    return db.session.scalars(people).all()


def people_who_bind(organisation_id: UUID, *, now: datetime) -> Sequence[Person]:
    """Return who represents an organisation and may be written to."""
    return people_to_notify(organisation_id, Affiliation.role.in_(BINDING), now=now)


def is_affiliated(person_id: UUID, organisation_id: UUID, *, now: datetime) -> bool:
    """Tell whether somebody belongs to an organisation now."""
    people = select_affiliated(organisation_id, now=now).where(Person.id == person_id)
    return db.session.scalar(people.with_only_columns(Person.id).limit(1)) is not None


def ended_in_merge(person_id: UUID, organisation_id: UUID) -> bool:
    """Tell whether the role that somebody lost last in an organisation ended in a merge.

    A merge joins two histories, so the role that began last need not be the one that ended last.
    """
    reasons = select(Affiliation.reason).where(
        Affiliation.person_id == person_id,
        Affiliation.organisation_id == organisation_id,
        Affiliation.ends_at.is_not(None),
    )
    latest = reasons.order_by(Affiliation.ends_at.desc(), Affiliation.id.desc()).limit(1)
    return db.session.scalar(latest) == MERGE_REASON


def select_affiliated(organisation_id: UUID, *, now: datetime) -> Select[Person]:
    """Select the people whose affiliation with an organisation is in force."""
    return (
        select(Person)
        .join(Affiliation, Affiliation.person_id == Person.id)
        .where(Affiliation.organisation_id == organisation_id, Affiliation.starts_at <= now)
        .where(or_(Affiliation.ends_at.is_(None), Affiliation.ends_at > now))
        .order_by(Person.name_key, Person.id)
    )
