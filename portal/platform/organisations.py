"""Organisations by what somebody typed, and their people whom the portal may write to."""

import re
from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Row, Select, SQLColumnExpression, exists, func, or_, select
from sqlalchemy.orm import Mapped, aliased

from portal.core.alphabet import name_key, organisation_key
from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Actor, Affiliation, AffiliationRole, Organisation, Person, PersonState
from portal.models.members.addresses import is_reachable
from portal.models.members.people import is_notified
from portal.models.members.registration_numbers import has_foreign_number
from portal.models.members.visibility import Field, PersonVisibility, counted_as, visible_column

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
#: The address of an organisation's page, for staff or in the directory.
PAGE = re.compile(r"/(?:organisations|members)/([a-z0-9-]+)")
#: More organisations than have one name.
NAMESAKES = 20

SEVERAL = N_(
    "Several organisations are called “%(name)s”. Write the number of the one that you mean, or"
    " paste the address of its page."
)
MERGED = Sentence(N_("This organisation has become a part of another."))


def require_unmerged(organisation_id: UUID) -> None:
    """Refuse an organisation that was merged, now or meanwhile; a later merge has to wait."""
    into = select(Organisation.merged_into_id).where(Organisation.id == organisation_id)
    if db.session.scalar(into.with_for_update(read=True, key_share=True)):
        raise Refused(MERGED)


def organisations_meant(text: str) -> Sequence[Organisation]:
    """Return the organisations that a number, a name or the address of a page can mean.

    Legal forms tell no names apart. A legal name counts where no confirmed one is listed so,
    and another spelling of a foreign number where nothing else is found.
    """
    typed, key = "".join(text.split()), organisation_key(text)
    norwegian = ON_INVOICES.fullmatch(typed.replace(".", ""))
    numbers = [norwegian[1] if norwegian else typed, " ".join(text.upper().split())]
    listed = [Organisation.number.in_(numbers), Organisation.name_key == key]
    if page := PAGE.search(typed):
        listed = [Organisation.slug == page[1]]
    unmerged = select(Organisation).where(Organisation.merged_into_id.is_(None)).limit(NAMESAKES)
    meant = db.session.scalars(unmerged.where(or_(*listed))).all()
    if page or any(each.confirmed_at for each in meant):
        return meant
    meant = db.session.scalars(unmerged.where(or_(*listed, Organisation.legal_key == key))).all()
    if meant or not any(map(str.isdigit, typed)):
        return meant
    return db.session.scalars(unmerged.where(has_foreign_number(typed.upper()))).all()


def find_organisation(text: str) -> Organisation | None:
    """Find the one organisation that is meant; of several, the one that is listed just so.

    Anybody can register any name, so an unconfirmed one is never preferred to another.
    """
    meant = organisations_meant(text)
    if len(meant) > 1:
        meant = [each for each in meant if name_key(each.display_name) == name_key(text)]
        if not any(each.confirmed_at for each in meant):
            return None
    return meant[0] if len(meant) == 1 else None


def why_ambiguous(text: str) -> Sentence | None:
    """Say how to choose, if a name is that of several organisations."""
    return Sentence(SEVERAL, {"name": text}) if len(organisations_meant(text)) > 1 else None


def similar_names(text: str, *, actor: Actor | None = None) -> Sequence[str]:
    """Return a few names that begin with the same word and that somebody may see, short first."""
    first_word = organisation_key(text).partition(" ")[0][:LONGEST]
    if not first_word:
        return []
    visible = Organisation.visible_to(actor)
    name = visible.with_only_columns(Organisation.display_name).where(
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


def people_with_addresses(
    organisation_id: UUID, *, actor: Actor, now: datetime
) -> Sequence[Row[UUID, str, AffiliationRole, str | None]]:
    """Return an organisation's people with `email`, where staff or a colleague may see it."""
    viewer = counted_as(organisation_id, actor=actor, member=False)
    email = visible_column(Field.EMAIL, viewer=viewer).label("email")
    people = (
        select_affiliated(organisation_id, now=now)
        .outerjoin(PersonVisibility, PersonVisibility.person_id == Person.id)
        .where(Person.state == PersonState.ACTIVE)
        .with_only_columns(Person.id, Person.name, Affiliation.role, email)
    )
    return db.session.execute(people.limit(MOST_PEOPLE)).all()


def people_to_notify(
    organisation_id: UUID, concerned: ColumnElement[bool], *, now: datetime
) -> Sequence[Person]:
    """Return those of an organisation who are `concerned` and whom we may write to."""
    people = select_affiliated(organisation_id, now=now).where(concerned, *is_notified())
    return db.session.scalars(people).all()


def people_who_bind(organisation_id: UUID, *, now: datetime) -> Sequence[Person]:
    """Return who represents an organisation and may be written to."""
    return people_to_notify(organisation_id, Affiliation.role.in_(BINDING), now=now)


def people_or_representatives(
    organisation_id: UUID, concerned: ColumnElement[bool], *, now: datetime
) -> Sequence[Person]:
    """Return who is `concerned`; where letters reach none of them, who binds the organisation."""
    return (
        people_to_notify(organisation_id, concerned & is_reachable(), now=now)
        or people_to_notify(
            organisation_id, Affiliation.role.in_(BINDING) & is_reachable(), now=now
        )
        or people_who_bind(organisation_id, now=now)
    )


def is_affiliated(person_id: UUID, organisation_id: UUID, *, now: datetime) -> bool:
    """Tell whether somebody belongs to an organisation now."""
    people = select_affiliated(organisation_id, now=now).where(Person.id == person_id)
    return db.session.scalar(people.with_only_columns(Person.id).limit(1)) is not None


def has_left(person_id: UUID, organisation_id: UUID, *, now: datetime) -> bool:
    """Tell whether somebody belonged to an organisation and does so no more."""
    earlier = select(Affiliation.id).filter_by(person_id=person_id, organisation_id=organisation_id)
    ended = db.session.scalar(earlier.where(Affiliation.ends_at <= now).limit(1))
    return ended is not None and not is_affiliated(person_id, organisation_id, now=now)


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


def select_affiliated(organisation_id: UUID | Mapped[UUID], *, now: datetime) -> Select[Person]:
    """Select the people whose affiliation with an organisation is in force."""
    return (
        select(Person)
        .join(Affiliation, Affiliation.person_id == Person.id)
        .where(Affiliation.organisation_id == organisation_id, Affiliation.starts_at <= now)
        .where(or_(Affiliation.ends_at.is_(None), Affiliation.ends_at > now))
        .order_by(Person.name_key, Person.id)
    )


def still_belongs(
    person_id: SQLColumnExpression[UUID | None],
    organisation_id: SQLColumnExpression[UUID | None],
    *which: ColumnElement[bool],
) -> ColumnElement[bool]:
    """Return what is true of a row whose person has such a role in its organisation, not ended."""
    account = aliased(Person)  # what a merged account did stays with it, its roles do not
    return exists().where(
        account.id == person_id,
        Affiliation.person_id == func.coalesce(account.merged_into_id, account.id),
        Affiliation.organisation_id == organisation_id,
        Affiliation.ends_at.is_(None),
        *which,
    )
