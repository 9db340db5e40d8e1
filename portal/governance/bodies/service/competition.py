"""The rules on competition: a page of the cluster, of which each version is kept."""

from datetime import datetime
from pathlib import Path
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Page, PageRevision

#: What editors call the page.
KEY = "competition"
FIRST = Path(__file__).parents[1] / "first_rules"
NEWER = Sentence(N_("The rules were changed a moment ago. Read them again, and then accept them."))


def standing_rules() -> PageRevision | None:
    """Return the rules as they stand now."""
    query = select(PageRevision).join(Page, Page.revision_id == PageRevision.id)
    return db.session.scalar(query.where(Page.key == KEY))


def write_first_rules(*, now: datetime) -> None:
    """Create the default competition rules for editors to adapt, unless there are some."""
    if standing_rules():
        return
    words: dict[str, str] = {}
    for language in ("en", "nb"):
        title, _, body = (FIRST / f"{language}.md").read_text(encoding="utf-8").partition("\n")
        words |= {f"title_{language}": title.strip(), f"body_{language}": body.strip()}
    revision = PageRevision(page_key=KEY, number=1, **words, at=now, created_at=now)
    db.session.add(revision)
    db.session.flush()
    db.session.add(Page(key=KEY, revision_id=revision.id, created_at=now))
    db.session.flush()


def accepted_rules(revision_id: UUID | None) -> PageRevision | None:
    """Return the rules that somebody accepts, as they were shown.

    Raises Mistake when they were changed since.
    """
    standing = standing_rules()
    if standing and revision_id != standing.id:
        raise Mistake("accepts", NEWER)
    return standing
