"""What editors, and those who propose, look up of articles."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Row, func, or_, select
from sqlalchemy.orm import InstrumentedAttribute, joinedload, selectinload

from portal.core.alphabet import organisation_key
from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Article,
    ArticlePhase,
    ArticleRevision,
    ArticleSlug,
    ArticleState,
    AuditEvent,
    Membership,
    Organisation,
    Person,
    StaffRole,
    Tag,
)
from portal.models.members.membership import counts_now
from portal.news.audit_actions import NewsAction
from portal.platform.auth.who import request_time
from portal.platform.moments import moments
from portal.platform.organisations import (
    people_or_representatives,
)
from portal.platform.paging import Order, PageOfRows, page
from portal.platform.staff import people_who_work_on

BY_EDITED = Order(Article.edited_at, Article.id, descending=True)
#: What is out, the newest first; what is scheduled, the next first.
BY_INSTANT = {
    ArticlePhase.PUBLISHED: Order(Article.published_at, Article.id, descending=True),
    ArticlePhase.SCHEDULED: Order(Article.published_at, Article.id),
}
IS_NEWEST = (ArticleRevision.article_id == Article.id) & (ArticleRevision.number == Article.number)
ON_DESK = 10
LANGUAGES = ("en", "nb")


@dataclass(frozen=True, kw_only=True)
class ArticleFilter:
    """Which articles an editor wants to see."""

    phase: ArticlePhase | None = None
    language: str = ""

    @classmethod
    def from_address(cls, args: Mapping[str, str]) -> "ArticleFilter":
        """Read a filter from query arguments; unknown values are ignored."""
        phases = {phase.value: phase for phase in ArticlePhase}
        language = args.get("language", "")
        return cls(
            phase=phases.get(args.get("phase", "")),
            language=language if language in LANGUAGES else "",
        )

    def to_address(self) -> dict[str, str]:
        """Return the filter as query arguments."""
        args = {"phase": self.phase.value if self.phase else "", "language": self.language}
        return {name: value for name, value in args.items() if value}


def articles(filters: ArticleFilter, mark: str | None, *, now: datetime) -> PageOfRows:
    """Return a page of articles: what is or will be out by its instant, else the latest work."""
    query = (
        select(
            Article.id, Article.state, Article.published_at, Article.zone, Article.language,
            Article.audience, Article.number, Article.live_number, Article.edited_at,
            Article.byline, ArticleRevision.title,
        )
        .join(ArticleRevision, IS_NEWEST)
    )  # fmt: skip
    if filters.language:
        query = query.where(Article.language == filters.language)
    if filters.phase is ArticlePhase.SCHEDULED:
        query = query.where(Article.state == ArticleState.PUBLISHED, Article.published_at > now)
    elif filters.phase is ArticlePhase.PUBLISHED:
        query = query.where(Article.state == ArticleState.PUBLISHED, Article.published_at <= now)
    elif filters.phase:
        query = query.where(Article.state == ArticleState.of(filters.phase.value))
    order = BY_INSTANT.get(filters.phase, BY_EDITED) if filters.phase else BY_EDITED
    return page(query, order, mark)


def article(id: UUID, *, actor: Actor) -> Article:
    """Find an article with its author, tier, tags and organisations, if the actor may see it."""
    query = (
        Article.visible_to(actor, moments(now=request_time()))
        .where(Article.id == id)
        .options(
            joinedload(Article.author),
            joinedload(Article.tier),
            joinedload(Article.proposed_for),
            selectinload(Article.tags),
            selectinload(Article.organisations),
        )
    )
    return require_found(db.session.scalar(query))


def proposal(id: UUID, *, actor: Actor) -> Article:
    """Find what was proposed for an organisation, for its people and editors."""
    query = (
        Article.visible_to(actor, moments(now=request_time()))
        .where(Article.id == id, Article.proposed_for_id.is_not(None))
        .options(joinedload(Article.author), joinedload(Article.proposed_for))
    )
    return require_found(db.session.scalar(query))


def newest_version(article: Article) -> ArticleRevision:
    """Return the newest version of an article."""
    return version(article, article.number)


def version(article: Article, number: int) -> ArticleRevision:
    """Return one version of an article. Raises Missing for one that never was."""
    query = select(ArticleRevision).where(
        ArticleRevision.article_id == article.id, ArticleRevision.number == number
    )
    return require_found(db.session.scalar(query))


def version_of_proposer(article: Article) -> ArticleRevision:
    """Return what its proposer or a representative wrote last, whatever the editors made of it."""
    theirs = select(ArticleRevision).where(is_proposers(article.id))
    return require_found(db.session.scalar(theirs))


def is_proposers(article_id: UUID | InstrumentedAttribute[UUID]) -> ColumnElement[bool]:
    """Return what is true of the last version that the proposers of an article wrote."""
    # Each edit of a proposal is one version, and editors write only after the last of them.
    edits = select(func.count()).where(
        AuditEvent.subject_type == Article.__tablename__,
        AuditEvent.subject_id == article_id,
        AuditEvent.action == NewsAction.PROPOSAL_EDITED.value,
    )
    number = edits.correlate(Article).scalar_subquery() + 1
    return (ArticleRevision.article_id == article_id) & (ArticleRevision.number == number)


def revision(id: UUID, number: int, *, actor: Actor) -> ArticleRevision:
    """Find one version of an article, for those who may read it."""
    query = ArticleRevision.visible_to(actor, moments(now=request_time())).where(
        ArticleRevision.article_id == id, ArticleRevision.number == number
    )
    query = query.options(joinedload(ArticleRevision.article))
    return require_found(db.session.scalar(query))


def previous_version(revision: ArticleRevision) -> ArticleRevision | None:
    """Return the version that one took the place of, if there was any."""
    query = select(ArticleRevision).where(
        ArticleRevision.article_id == revision.article_id,
        ArticleRevision.number == revision.number - 1,
    )
    return db.session.scalar(query)


def versions(article: Article, mark: str | None) -> PageOfRows:
    """Return a page of what an article has said, the newest first."""
    query = (
        select(
            ArticleRevision.id, ArticleRevision.number, ArticleRevision.title, ArticleRevision.at,
            Person.name,
        )
        .join(Person, Person.id == ArticleRevision.by_id)
        .where(ArticleRevision.article_id == article.id)
    )  # fmt: skip
    return page(query, Order(ArticleRevision.number, ArticleRevision.id, descending=True), mark)


def proposals(mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return what was proposed for the organisations that somebody belongs to, newest first."""
    query = (
        select(
            Article.id, Article.created_at, Article.state, Article.published_at,
            ArticleRevision.title, Organisation.display_name,
        )
        .join_from(Article, ArticleRevision, is_proposers(Article.id))
        .join(Organisation, Organisation.id == Article.proposed_for_id)
        .where(Article.proposed_for_id.in_(actor.organisation_ids))
    )  # fmt: skip
    return page(query, Order(Article.created_at, Article.id, descending=True), mark)


def is_member(organisation_id: UUID, *, now: datetime) -> bool:
    """Tell whether an organisation is a member at this moment."""
    at = moments(now=now)
    query = select(Membership.id).where(
        Membership.organisation_id == organisation_id, *counts_now(at.today, at.grace_since)
    )
    return db.session.scalar(query.limit(1)) is not None


def own_organisation(id: UUID, *, actor: Actor) -> Organisation:
    """Find an organisation that somebody belongs to."""
    query = Organisation.visible_to(actor).where(
        Organisation.id == id, Organisation.id.in_(actor.organisation_ids)
    )
    return require_found(db.session.scalar(query))


def tags(keys: Sequence[str] | None = None) -> Sequence[Tag]:
    """Return the tags to choose from, or those of some keys."""
    query = select(Tag).order_by(Tag.label_en)
    return db.session.scalars(query if keys is None else query.where(Tag.key.in_(keys))).all()


def organisations_called(names: Sequence[str]) -> Sequence[Organisation]:
    """Return the organisations that have one of these names or addresses."""
    keys = [organisation_key(name) for name in names]
    matches = or_(Organisation.name_key.in_(keys), Organisation.slug.in_([*names]))
    query = select(Organisation).where(matches, Organisation.merged_into_id.is_(None))
    return db.session.scalars(query.limit(200)).all()


def distinct_names(organisations: list[Organisation]) -> list[str]:
    """Return what finds each organisation again: its name, or its address if others have that."""
    names = [each.display_name for each in organisations]
    counts = Counter(row.name_key for row in organisations_called(names)) if names else {}
    return [
        each.display_name if counts.get(each.name_key) == 1 else each.slug for each in organisations
    ]


def taken_slugs(prefix: str, *, but: UUID | None = None) -> set[str]:
    """Return the addresses beginning so that articles have or had; `but` one article's own."""
    begins, id = f"{prefix}%", but or UUID(int=0)
    now_there = select(Article.slug).where(Article.slug.like(begins), Article.id != id)
    before = select(ArticleSlug.slug).where(
        ArticleSlug.slug.like(begins), ArticleSlug.article_id != id
    )
    return {*db.session.scalars(now_there), *db.session.scalars(before)}


def former_slug(slug: str) -> ArticleSlug | None:
    """Return the note that an article once had this address."""
    return db.session.scalar(select(ArticleSlug).where(ArticleSlug.slug == slug))


def was_archived(article: Article) -> bool:
    """Tell whether an article was archived before, and has not been scheduled since."""
    actions = select(AuditEvent.action).where(
        AuditEvent.subject_type == Article.__tablename__,
        AuditEvent.subject_id == article.id,
        AuditEvent.action.in_((NewsAction.ARCHIVED.value, NewsAction.SCHEDULED.value)),
    )
    latest = db.session.scalar(actions.order_by(AuditEvent.seq.desc()).limit(1))
    return latest == NewsAction.ARCHIVED.value


def waiting_for_editors() -> Sequence[Row[UUID, ArticleState, datetime, str, str | None]]:
    """Return what waits for an editor, the longest first: proposals and articles in review.

    Behind them come the drafts that a member waits for, or that were sent back.
    """
    steps = NewsAction.SUBMITTED.value, NewsAction.RETURNED.value, NewsAction.ARCHIVED.value
    last_step = (
        select(AuditEvent.action)
        .where(
            AuditEvent.subject_type == Article.__tablename__, AuditEvent.subject_id == Article.id
        )
        .where(AuditEvent.action.in_(steps))
        .order_by(AuditEvent.seq.desc())
        .limit(1)
        .scalar_subquery()
    )
    was_put_away = last_step.is_not_distinct_from(NewsAction.ARCHIVED.value)
    proposed = Article.proposed_for_id.is_not(None) & ~was_put_away
    awaited = proposed | (last_step == NewsAction.RETURNED.value)
    is_draft = Article.state == ArticleState.DRAFT
    to_read = Article.state.in_([ArticleState.PROPOSED, ArticleState.IN_REVIEW])
    query = (
        select(
            Article.id, Article.state, Article.edited_at, ArticleRevision.title,
            Organisation.display_name.label("organisation"),
        )
        .join(ArticleRevision, IS_NEWEST)
        .outerjoin(Organisation, Organisation.id == Article.proposed_for_id)
        .where(to_read | is_draft & awaited)
        .order_by(is_draft, Article.edited_at, Article.id)
        .limit(ON_DESK)
    )  # fmt: skip
    return db.session.execute(query).all()


def unanswered_proposals(*, actor: Actor) -> Sequence[Row[UUID, datetime, str]]:
    """Return what this person's organisations wait for an answer to."""
    query = (
        select(Article.id, Article.edited_at, ArticleRevision.title)
        .join(ArticleRevision, IS_NEWEST)
        .where(Article.state == ArticleState.PROPOSED)
        .where(Article.proposed_for_id.in_(actor.organisation_ids))
        .order_by(Article.edited_at, Article.id)
        .limit(ON_DESK)
    )
    return db.session.execute(query).all()


def editors(*, now: datetime) -> Sequence[Person]:
    """Return the editors; where there are none, those who run the portal."""
    return people_who_work_on(StaffRole.EDITOR, now=now)


def proposers(article: Article, *, now: datetime) -> Sequence[Person]:
    """Return who hears of a proposal: its author; if they are gone, the representatives."""
    if article.proposed_for_id is None:
        return ()
    is_author = Person.id == proposer_id(article)
    return people_or_representatives(article.proposed_for_id, is_author, now=now)


def proposer_id(article: Article) -> UUID:
    """Return the account that the author has now: a proposal stays with one that was merged."""
    return article.author.merged_into_id or article.author_id
