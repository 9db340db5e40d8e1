"""What the search finds of the members package: organisations and their people."""

from collections.abc import Iterator, Sequence
from uuid import UUID

from sqlalchemy import ScalarSelect, Select, and_, func, or_, select
from sqlalchemy.orm import aliased, selectinload

from portal.core.wording import N_
from portal.extensions import db
from portal.members.accounts import policy
from portal.members.accounts.rules.display import host_of
from portal.models import Actor, Affiliation, EmailAddress, Organisation, Person
from portal.models.members.membership import shown_to_all
from portal.platform.auth.who import request_time
from portal.platform.cluster import counting_days
from portal.platform.language import LANGUAGES, in_language, localized_text, translate
from portal.search import OF_NAMES, Document, Source, register_source
from portal.search.texts import join_texts, plain_text

PEOPLE = N_("People")


def init_app() -> None:
    """Let our rows be found."""
    for source in (ORGANISATIONS, COLLEAGUES, PERSONS):
        register_source(source)


def organisation_documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of what the pages of organisations tell."""
    rows = select(Organisation, merged_names()).where(Organisation.id.in_(ids))
    rows = rows.options(selectinload(Organisation.tags), selectinload(Organisation.services))
    for row, former_names in db.session.execute(rows):
        others = [each for each in LANGUAGES[:2] if each != row.language]
        yield Document(
            subject_id=row.id,
            language=row.language,
            title=row.display_name,
            text=organisation_text(row),
            address=f"/members/{row.slug}",
            for_staff=(row.number or "", row.website, row.legal_name, former_names or ""),
            translated={each: organisation_facts(row, each) for each in others},
        )


def merged_names() -> ScalarSelect[str]:
    """Return the names and numbers of all that were merged into an organisation, as one text."""
    merged = aliased(Organisation)
    each = merged.display_name + " " + merged.legal_name + " " + func.coalesce(merged.number, "")
    names = func.aggregate_strings(each, " ")
    return select(names).where(merged.merged_into_id == Organisation.id).scalar_subquery()


def organisation_text(row: Organisation) -> str:
    """Return what an organisation tells of itself, in its own language."""
    return join_texts(
        row.standfirst, plain_text(row.description), organisation_facts(row, row.language)
    )


def organisation_facts(row: Organisation, language: str) -> str:
    """Return the place, sectors, services and website, as a reader of a language sees them."""
    with in_language(language):
        tags = [localized_text(tag, "label") for tag in row.tags]
        services = [translate(service.label) for service in (*row.offered, *row.sought)]
    website = host_of(row.website) if row.shows_website else ""
    return join_texts(row.place, *tags, *services, website, between=" · ")


def visible_organisations(actor: Actor | None) -> Select[Organisation]:
    """Select the organisations that have a page for a visitor: public, or their own."""
    seen = Organisation.visible_to(actor)
    public = shown_to_all(*counting_days(now=request_time()))
    if actor is None:
        return seen.where(*public)
    if actor.is_staff_of_any:
        return seen
    return seen.where(or_(Organisation.id.in_(actor.organisation_ids), and_(*public)))


def organisation_address(address: str, subject_id: UUID, *, actor: Actor | None) -> str:
    """Lead staff, and people to their own, behind the public page."""
    if actor and (actor.is_staff_of_any or actor.belongs_to(subject_id)):
        return address.replace("/members/", "/organisations/", 1)
    return address


def colleague_documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of what the list of an organisation's people tells of each."""
    rows = (
        select(
            Affiliation.id, Affiliation.title, Person.name,
            Organisation.display_name, Organisation.slug,
        )
        .join(Person, Person.id == Affiliation.person_id)
        .join(Organisation, Organisation.id == Affiliation.organisation_id)
        .where(Affiliation.id.in_(ids), Affiliation.ends_at.is_(None))
    )  # fmt: skip
    for row in db.session.execute(rows):
        yield Document(
            subject_id=row.id,
            language=OF_NAMES,
            title=row.name,
            text=join_texts(row.title, row.display_name, between=" · "),
            address=f"/organisations/{row.slug}/people",
        )


def visible_colleagues(actor: Actor | None) -> Select[Affiliation] | None:
    """Select who is in the lists of people that a visitor may open."""
    if actor is None or policy.membership_staff(actor):
        return None
    return Affiliation.visible_to(actor).where(Affiliation.ends_at.is_(None))


def person_documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of people as membership staff find them."""
    others = select(func.aggregate_strings(EmailAddress.address, " "))
    others = others.where(EmailAddress.person_id == Person.id, ~EmailAddress.is_primary)
    rows = select(Person.id, Person.name, Person.email, others.label("other_addresses"))
    for row in db.session.execute(rows.where(Person.id.in_(ids))):
        yield Document(
            subject_id=row.id,
            language=OF_NAMES,
            title=row.name,
            text=row.email,
            address=f"/admin/people/{row.id}",
            for_staff=(row.other_addresses or "",),
        )


def visible_people(actor: Actor | None) -> Select[Person] | None:
    """Select the people whose page a visitor may open: staff who look after membership."""
    if actor is None or not policy.membership_staff(actor):
        return None
    return Person.visible_to(actor).where(Person.merged_into_id.is_(None))


ORGANISATIONS = Source(
    kind="organisation",
    label=N_("Organisations"),
    rank=40,
    model=Organisation,
    documents=organisation_documents,
    visible=visible_organisations,
    follows={Organisation: "merged_into_id"},
    address=organisation_address,
    named=True,
)

COLLEAGUES = Source(
    kind="colleague",
    label=PEOPLE,
    rank=50,
    model=Affiliation,
    documents=colleague_documents,
    visible=visible_colleagues,
    follows={Person: Affiliation.person_id, Organisation: Affiliation.organisation_id},
    languages=(OF_NAMES,),
    named=True,
)

PERSONS = Source(
    kind="person",
    label=PEOPLE,
    rank=50,
    model=Person,
    documents=person_documents,
    visible=visible_people,
    follows={EmailAddress: "person_id"},
    languages=(OF_NAMES,),
    named=True,
)
