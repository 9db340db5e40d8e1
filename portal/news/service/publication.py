"""How an article goes out: review, its instant, new versions of it, and its end."""

from datetime import datetime

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.core.workflow import Step
from portal.models import Actor, Article
from portal.news import mails, rules
from portal.news.audit_actions import NewsAction
from portal.news.queries import articles as queries
from portal.news.service.articles import note_change, remember_address
from portal.news.workflow import ARTICLE
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.versions import require_version

WRITTEN_MEANWHILE = Sentence(
    N_("Somebody wrote another version meanwhile. Go back and read it before you publish it.")
)
OTHER_READERS = Sentence(
    N_("Somebody changed who can read the article. Check “For whom” above before you publish.")
)


def submit_article(article: Article, *, actor: Actor, now: datetime) -> None:
    """Send a draft to review."""
    require_complete(article)
    step = ARTICLE.make("submit", article, actor=actor, now=now)
    article.edited_at = now
    audit.record(NewsAction.SUBMITTED, article, actor=actor, now=now, about=AuditContext(step=step))


def send_back(article: Article, *, note: str = "", actor: Actor, now: datetime) -> None:
    """Ask for changes before an article is published."""
    step = ARTICLE.make("return", article, actor=actor, now=now)
    article.edited_at = now
    about = AuditContext(step=step, note=note, internal=True)
    audit.record(NewsAction.RETURNED, article, actor=actor, now=now, about=about)


def publish_article(
    article: Article,
    *,
    number: int | None = None,
    seen: str | None = None,
    at: datetime | None = None,
    zone: str | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Let readers see the newest version from an instant on, which may lie ahead; else at once.

    `number` is the version that the editor has read, `seen` whom it was for then.
    """
    require_seen(article, number, seen)
    require_complete(article)
    step = ARTICLE.make("publish", article, actor=actor, now=now)
    article.published_at = article.updated_at = at or now
    article.live_number = article.number
    article.zone = zone or article.zone
    article.edited_at = now
    note_change(article, was_public=False, now=now)
    out = rules.is_out(article, now=now)
    action = NewsAction.PUBLISHED if out else NewsAction.SCHEDULED
    audit.record(action, article, actor=actor, now=now, about=audit_context(article, step))
    if article.proposed_for_id:
        write = mails.publication_letter if out else mails.schedule_letter
        version = queries.newest_version if out else queries.version_of_proposer
        letter = write(article, version(article).title)
        mail.queue(*mails.to_proposers(article, letter, now=now))


def audit_context(article: Article, step: Step) -> AuditContext:
    """Let the timeline of whoever proposed an article tell what became of it, in their words.

    What the editors call it is theirs until it is out.
    """
    if article.proposed_for_id is None:
        return AuditContext(step=step)
    title = queries.version_of_proposer(article).title
    return AuditContext(
        organisation_id=article.proposed_for_id, step=step, details={"title": title}
    )


def require_complete(article: Article) -> None:
    """Refuse an article whose newest version lacks something, and say what first."""
    text = queries.newest_version(article)
    if lacking := rules.publishing_obstacles(text, pictured=text.picture_id is not None):
        raise Refused(lacking[0])


def require_newest(article: Article, number: int | None) -> None:
    """Refuse to publish what somebody else wrote since the editor looked."""
    if number is not None and number != article.number:
        raise Mistake("number", WRITTEN_MEANWHILE)


def require_seen(article: Article, number: int | None, seen: str | None) -> None:
    """Refuse a text or readers that changed since the editor looked."""
    require_newest(article, number)
    if seen and seen != rules.readers_fingerprint(article):
        raise Mistake("seen", OTHER_READERS)


def publish_version(
    article: Article,
    *,
    number: int | None = None,
    seen: str | None = None,
    small: bool = False,
    actor: Actor,
    now: datetime,
) -> None:
    """Let readers of a live article see its newest version.

    A small correction tells nobody that the story changed: feeds keep the day of its last change.
    """
    if reason := rules.why_no_new_version(article):
        raise Refused(reason)
    require_seen(article, number, seen)
    require_complete(article)
    article.live_number, article.edited_at = article.number, now
    if not small and rules.is_out(article, now=now):
        article.updated_at = now
    note_change(article, was_public=False, now=now)
    about = AuditContext(details={"number": article.number})
    audit.record(NewsAction.REVISED, article, actor=actor, now=now, about=about)


def call_back(article: Article, *, actor: Actor, now: datetime) -> None:
    """Take an article out of the schedule before anybody saw it, and tell who proposed it."""
    letters = []
    if article.proposed_for_id:  # the day that was planned stands in the letter
        letter = mails.called_back(article, queries.version_of_proposer(article).title)
        letters = mails.to_proposers(article, letter, now=now)
    step = ARTICLE.make("call_back", article, actor=actor, now=now)
    unpublish_article(article, now=now)
    audit.record(
        NewsAction.CALLED_BACK, article, actor=actor, now=now, about=AuditContext(step=step)
    )
    mail.queue(*letters)


def archive_article(
    article: Article, *, version: int | None = None, actor: Actor, now: datetime
) -> None:
    """Archive an article: it leaves the site and the feeds.

    Whoever proposed it and waits for it to be published hears that it is not. Of one that was
    archived before they know the outcome.
    """
    was_public = rules.is_public(article, now=now)
    waits = rules.proposer_waits(article, now=now) and not queries.was_archived(article)
    step = ARTICLE.make("archive", article, actor=actor, now=now)
    if version is not None:  # somebody may have published it since
        require_version(article, version, theirs={})
    article.edited_at = now
    note_change(article, was_public=was_public, now=now)
    audit.record(NewsAction.ARCHIVED, article, actor=actor, now=now, about=AuditContext(step=step))
    if waits:
        letter = mails.put_away(article, queries.version_of_proposer(article).title)
        mail.queue(*mails.to_proposers(article, letter, now=now))
    if article.published_at and article.published_at > now:  # its day will never have come
        remember_address(article, now=now)
        unpublish_article(article, now=now)


def restore_article(article: Article, *, actor: Actor, now: datetime) -> None:
    """Bring an archived article back as a draft. It keeps its addresses and its versions."""
    remember_address(article, now=now)
    step = ARTICLE.make("restore", article, actor=actor, now=now)
    unpublish_article(article, now=now)
    audit.record(NewsAction.RESTORED, article, actor=actor, now=now, about=AuditContext(step=step))


def unpublish_article(article: Article, *, now: datetime) -> None:
    """Reset an article to unpublished."""
    article.published_at = article.updated_at = article.live_number = None
    article.edited_at = now
