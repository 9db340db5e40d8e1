"""What stands on an organisation's page beside its own words."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import select, true

from portal.extensions import db
from portal.models import (
    Affiliation,
    Field,
    Organisation,
    Person,
    PersonState,
    PersonVisibility,
    Service,
    Tag,
    Viewer,
)
from portal.models.members.membership import shown_to_all
from portal.models.members.visibility import is_shown_to
from portal.platform.cluster import counting_days

MOST_PEOPLE = 25


@dataclass(frozen=True, kw_only=True)
class ProfilePerson:
    """Somebody of an organisation: name and title alone."""

    name: str
    title: str


@dataclass(frozen=True, kw_only=True)
class OrganisationProfile:
    """Sectors, services and people of an organisation, and whether its page is public now."""

    tags: Sequence[Tag]
    offered: Sequence[Service]
    sought: Sequence[Service]
    people: Sequence[ProfilePerson]
    public: bool


def profile(
    organisation: Organisation,
    *,
    viewer: Viewer = Viewer.PUBLIC,
    is_public: bool = False,
    now: datetime,
) -> OrganisationProfile:
    """Return what stands on an organisation's page beside its own words.

    Whoever found it among those that everybody sees says that it `is_public`.
    """
    public = select(Organisation.id).where(
        Organisation.id == organisation.id, *shown_to_all(*counting_days(now=now))
    )
    return OrganisationProfile(
        tags=organisation.tags,
        offered=organisation.offered,
        sought=organisation.sought,
        people=people(organisation, viewer=viewer),
        public=is_public or db.session.scalar(public) is not None,
    )


def people(organisation: Organisation, *, viewer: Viewer) -> Sequence[ProfilePerson]:
    """Return whom this viewer is shown: if the organisation shows its people, and they agree."""
    rows = (
        select(Person.name, Affiliation.title)
        .join(Affiliation, Affiliation.person_id == Person.id)
        .join(Organisation, Organisation.id == Affiliation.organisation_id)
        .outerjoin(PersonVisibility, PersonVisibility.person_id == Person.id)
        .where(Affiliation.organisation_id == organisation.id, Affiliation.ends_at.is_(None))
        .where(Person.state == PersonState.ACTIVE)
        .where(Organisation.shows_people.is_(true()), is_shown_to(Field.NAME, viewer=viewer))
        .order_by(Person.name_key, Person.id)
        .limit(MOST_PEOPLE)
    )
    return [ProfilePerson(name=name, title=title) for name, title in db.session.execute(rows)]
