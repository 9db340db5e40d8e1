"""Initiatives with their partners, people and contracts, and what is told of them."""

from collections.abc import Collection, Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import and_, case, select
from sqlalchemy.orm import joinedload, selectinload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    AnySelect,
    Article,
    ArticleRevision,
    Event,
    EventState,
    Initiative,
    InitiativeContract,
    InitiativePartner,
    InitiativePerson,
    InitiativeState,
    Organisation,
    Person,
    PersonState,
    ResultRow,
    initiative_article,
    initiative_event,
)
from portal.models.members.addresses import has_address
from portal.models.members.membership import shown_to_all
from portal.platform.language import by_name
from portal.platform.moments import moments

MOST_SHOWN, TO_CHOOSE, ALL_TO_CHOOSE = 5, 30, 5_000
IS_LIVE = and_(
    ArticleRevision.article_id == Article.id, ArticleRevision.number == Article.live_number
)


def initiatives(*, actor: Actor | None) -> Sequence[Initiative]:
    """Return the initiatives that a visitor may see: those that run first."""
    running = case((Initiative.state == InitiativeState.RUNNING, 0), else_=1)
    query = Initiative.visible_to(actor).order_by(running, Initiative.id)
    rows = db.session.scalars(query.limit(500))
    return sorted(rows, key=lambda row: (row.state is not InitiativeState.RUNNING, by_name(row)))


def initiative(slug: str, *, actor: Actor | None) -> Initiative:
    """Find an initiative with its people. Raises Missing."""
    query = Initiative.visible_to(actor).where(Initiative.slug == slug)
    team = selectinload(Initiative.team)
    with_all = query.options(
        team.joinedload(InitiativePerson.person), team.joinedload(InitiativePerson.organisation)
    )
    return require_found(db.session.scalar(with_all))


def initiative_to_move(slug: str, _move: str, *, actor: Actor) -> Initiative:
    """Find an initiative that is published or ended. Raises Missing."""
    return initiative(slug, actor=actor)


def initiative_to_export(slug: str, _kind: str, *, actor: Actor) -> Initiative:
    """Find an initiative whose figures are saved as a file. Raises Missing."""
    return initiative(slug, actor=actor)


def named_employers(initiative: Initiative, *, actor: Actor | None) -> Collection[UUID]:
    """Return the organisations to name beside its people: partners, and what a visitor sees."""
    visible = Organisation.visible_to(actor).with_only_columns(Organisation.id)
    partners = select(InitiativePartner.organisation_id).filter_by(
        initiative_id=initiative.id, left_on=None
    )
    employers = Organisation.id.in_({each.organisation_id for each in initiative.team})
    return set(db.session.scalars(visible.where(employers).union(partners)))


def partners(initiative: Initiative, *, now: datetime) -> Sequence[ResultRow]:
    """Return the partners of an initiative, each with the address of its public page, if any."""
    at = moments(now=now)
    public_slug = case((and_(*shown_to_all(at.today, at.grace_since)), Organisation.slug))
    query = (
        select(
            InitiativePartner.id, InitiativePartner.role, InitiativePartner.name,
            Organisation.display_name, public_slug.label("slug"),
        )
        .outerjoin(Organisation, Organisation.id == InitiativePartner.organisation_id)
        .where(
            InitiativePartner.initiative_id == initiative.id, InitiativePartner.left_on.is_(None)
        )
        .order_by(
            case({"owner": 0, "consortium": 1}, value=InitiativePartner.role, else_=2),
            InitiativePartner.id,
        )
    )  # fmt: skip
    return db.session.execute(query.limit(100)).all()


def partner(id: UUID, *, actor: Actor) -> InitiativePartner:
    """Find a partner with its initiative. Raises Missing."""
    query = InitiativePartner.visible_to(actor).where(InitiativePartner.id == id)
    whole = joinedload(InitiativePartner.initiative).selectinload(Initiative.team)
    return require_found(db.session.scalar(query.options(whole)))


def person(id: UUID, *, actor: Actor) -> InitiativePerson:
    """Find somebody who works in an initiative now. Raises Missing."""
    query = InitiativePerson.visible_to(actor).where(
        InitiativePerson.id == id, InitiativePerson.ended_at.is_(None)
    )
    whole = joinedload(InitiativePerson.initiative).selectinload(Initiative.team)
    return require_found(db.session.scalar(query.options(whole)))


def current_role(id: UUID, *, actor: Actor) -> InitiativePerson:
    """Find a role, or the one that has taken its place since. Raises Missing."""
    row = require_found(db.session.get(InitiativePerson, id))
    live = select(InitiativePerson.id).filter_by(
        initiative_id=row.initiative_id, person_id=row.person_id, ended_at=None
    )
    return person(require_found(db.session.scalar(live)), actor=actor)


def contracts(initiative: Initiative, *, actor: Actor) -> Sequence[InitiativeContract]:
    """Return the contracts of an initiative that a person may see, the next to end first."""
    query = (
        InitiativeContract.visible_to(actor)
        .join(InitiativeContract.partner)
        .where(InitiativePartner.initiative_id == initiative.id)
        .options(
            joinedload(InitiativeContract.partner).joinedload(InitiativePartner.organisation),
            joinedload(InitiativeContract.file),
        )
    )
    latest = query.order_by(InitiativeContract.ends_on.desc(), InitiativeContract.id.desc())
    return db.session.scalars(latest.limit(500)).all()[::-1]  # of too many, the oldest go


def contract(id: UUID, *, actor: Actor) -> InitiativeContract:
    """Find a contract with its partner and initiative. Raises Missing."""
    query = InitiativeContract.visible_to(actor).where(InitiativeContract.id == id)
    partner = joinedload(InitiativeContract.partner)
    whole = (
        partner.joinedload(InitiativePartner.initiative).selectinload(Initiative.team),
        partner.joinedload(InitiativePartner.organisation),
    )
    return require_found(db.session.scalar(query.options(*whole)))


def may_see_contract(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor may read the file of a contract."""
    query = InitiativeContract.visible_to(actor).where(InitiativeContract.id == id)
    return db.session.scalar(query.with_only_columns(InitiativeContract.id)) is not None


def articles(*, actor: Actor | None, now: datetime) -> AnySelect:
    """Select the news that a visitor may read, the newest first."""
    out = Article.visible_to(actor, moments(now=now)).where(Article.is_out(now=now))
    return (
        out.join(ArticleRevision, IS_LIVE)
        .with_only_columns(
            Article.id, Article.slug, Article.language, Article.published_at, ArticleRevision.title
        )
        .order_by(Article.published_at.desc(), Article.id.desc())
    )


def events(*, actor: Actor | None) -> AnySelect:
    """Select the events that everybody may see, the latest first."""
    return (
        Event.visible_to(actor)
        .where(Event.state == EventState.PUBLISHED)
        .with_only_columns(
            Event.id, Event.slug, Event.title_en, Event.title_nb, Event.place, Event.starts_at,
            Event.ends_at, Event.zone,
        )
        .order_by(Event.starts_at.desc(), Event.id.desc())
    )  # fmt: skip


def newest_articles(
    initiative: Initiative, *, actor: Actor | None, now: datetime, most: int | None = MOST_SHOWN
) -> Sequence[ResultRow]:
    """Return the newest news about an initiative; without `most`, all."""
    link = initiative_article.c
    about = select(link.article_id).where(link.initiative_id == initiative.id)
    query = articles(actor=actor, now=now).where(Article.id.in_(about))
    return db.session.execute(query.limit(most)).all()


def select_own_events(initiative: Initiative, *, actor: Actor | None) -> AnySelect:
    """Select the events of an initiative, the latest first."""
    link = initiative_event.c
    about = select(link.event_id).where(link.initiative_id == initiative.id)
    return events(actor=actor).where(Event.id.in_(about))


def own_events(initiative: Initiative, *, actor: Actor | None) -> Sequence[ResultRow]:
    """Return all events of an initiative, the latest first."""
    return db.session.execute(select_own_events(initiative, actor=actor)).all()


def nearest_events(
    initiative: Initiative, *, actor: Actor | None, now: datetime
) -> Sequence[ResultRow]:
    """Return the next events of an initiative, and after them the latest that are over."""
    coming = case((Event.ends_at > now, Event.starts_at)).asc().nulls_last()
    query = select_own_events(initiative, actor=actor).order_by(None)
    query = query.order_by(coming, Event.starts_at.desc(), Event.id.desc())
    return db.session.execute(query.limit(MOST_SHOWN)).all()


def account(email: str) -> Person | None:
    """Return whose account has this address, if it is in use; an erasure is waited for."""
    query = select(Person).where(has_address(email), Person.state == PersonState.ACTIVE)
    return db.session.scalar(query.with_for_update(read=True, key_share=True))


def taken_slugs(prefix: str) -> set[str]:
    """Return the addresses beginning so that initiatives have."""
    query = select(Initiative.slug).where(Initiative.slug.startswith(prefix))
    return {*db.session.scalars(query)}


def addresses() -> Sequence[str]:
    """Return the addresses of the initiatives that everybody may see, for the sitemap."""
    query = Initiative.visible_to(None).with_only_columns(Initiative.slug)
    return db.session.scalars(query.order_by(Initiative.slug).limit(1000)).all()
