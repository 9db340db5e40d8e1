"""How members propose news about themselves, and how editors answer."""

from datetime import datetime
from uuid import UUID

from portal.core.errors import NotAllowed, Refused
from portal.core.workflow import Step
from portal.extensions import db
from portal.models import Actor, Article, ArticleState, Organisation
from portal.news import mails, policy, rules
from portal.news.audit_actions import NewsAction
from portal.news.queries import articles as queries
from portal.news.service.articles import (
    Details,
    Text,
    add_version,
    address_for,
    create_article,
    text_values,
)
from portal.news.workflow import ARTICLE
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.versions import require_version


def propose_news(
    organisation: Organisation,
    text: Text,
    *,
    language: str = "en",
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> Article:
    """Propose news about an organisation of one's own, and get a receipt, once for each key."""
    if not actor.belongs_to(organisation.id):
        raise NotAllowed
    if key and (existing := db.session.get(Article, key)):
        return existing
    if not queries.is_member(organisation.id, now=now):
        raise Refused(rules.NOT_A_MEMBER)
    details = Details(
        language=language, byline=organisation.display_name, organisations=[organisation]
    )
    article = create_article(
        text,
        details,
        state=ArticleState.PROPOSED,
        proposed_for_id=organisation.id,
        key=key,
        actor=actor,
        now=now,
    )
    about = AuditContext(organisation_id=organisation.id, details={"title": text.title})
    audit.record(NewsAction.PROPOSED, article, actor=actor, now=now, about=about)
    arguments = {"organisation": organisation.display_name}
    readers = (each for each in queries.editors(now=now) if each.id != actor.id)
    letters = [
        mails.proposal_letter(article, text.title, editor=each, **arguments) for each in readers
    ]
    mail.queue(mails.receipt_letter(article, text.title), *letters)
    return article


def edit_proposal(
    article: Article, text: Text, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Change what was proposed, until an editor has answered."""
    require_version(article, version, theirs=text_values(queries.newest_version(article)))
    if not policy.speaks_for_proposal(actor, article):
        raise NotAllowed
    require_unanswered(article)
    article.slug = address_for(text.title, own_id=article.id)  # or it would tell the first title
    add_version(article, text, actor=actor, now=now)
    about = AuditContext(organisation_id=article.proposed_for_id, details={"title": text.title})
    audit.record(NewsAction.PROPOSAL_EDITED, article, actor=actor, now=now, about=about)


def require_unanswered(article: Article) -> None:
    """Refuse to change what an editor has answered, or its proposer withdrew."""
    if article.state is ArticleState.WITHDRAWN:
        raise Refused(rules.WITHDRAWN)
    if article.state is not ArticleState.PROPOSED:
        raise Refused(rules.SENT_ALREADY)


def withdraw_proposal(article: Article, *, actor: Actor, now: datetime) -> None:
    """Take back what was proposed."""
    step = ARTICLE.make("withdraw", article, actor=actor, now=now)
    article.edited_at = now
    about = audit_context(article, step=step)
    audit.record(NewsAction.WITHDRAWN, article, actor=actor, now=now, about=about)


def audit_context(article: Article, *, step: Step, note: str = "") -> AuditContext:
    """Return the audit context that names a proposal in its organisation's timeline."""
    title = queries.newest_version(article).title
    of = article.proposed_for_id
    return AuditContext(organisation_id=of, step=step, note=note, details={"title": title})


def take_up(article: Article, *, actor: Actor, now: datetime) -> None:
    """Make a draft of what was proposed, also when it was declined before; tell the proposer."""
    step = ARTICLE.make("take_up", article, actor=actor, now=now)
    article.answer, article.edited_at = "", now
    about = audit_context(article, step=step)
    audit.record(NewsAction.TAKEN_UP, article, actor=actor, now=now, about=about)
    letter = mails.taken_up(article, queries.newest_version(article).title)
    mail.queue(*mails.to_proposers(article, letter, now=now))


def decline_proposal(
    article: Article, reason: str, *, version: int | None = None, actor: Actor, now: datetime
) -> None:
    """Say why a proposal becomes no article."""
    step = ARTICLE.make("decline", article, actor=actor, now=now)
    if version is not None:  # its proposer may have rewritten it since
        require_version(article, version, theirs={})
    article.answer, article.edited_at = reason, now
    about = audit_context(article, step=step, note=reason)
    audit.record(NewsAction.DECLINED, article, actor=actor, now=now, about=about)
    letter = mails.decline_letter(article, queries.newest_version(article).title)
    mail.queue(*mails.to_proposers(article, letter, now=now))
