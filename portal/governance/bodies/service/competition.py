"""The rules on competition: a page of the cluster, of which each version is kept."""

from datetime import datetime
from pathlib import Path
from uuid import UUID

from sqlalchemy import exists, or_, select

from portal.core.errors import Mistake
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies.rules import is_past
from portal.models import BodySeat, Page, PageRevision, WrittenAnswer, WrittenState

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


def keep_accepted_rules(seat: BodySeat, *, now: datetime) -> None:
    """Let the rules hold for a new seat if its holder sits on, or has answered an open proposal."""
    has_answered = exists().where(
        WrittenAnswer.seat_id == BodySeat.id, WrittenAnswer.procedure.has(state=WrittenState.OPEN)
    )
    sits_on = BodySeat.ends_at.between(min(now, seat.starts_at), seat.starts_at)
    own = select(BodySeat).where(
        BodySeat.body_id == seat.body_id,
        BodySeat.person_id == seat.person_id,
        BodySeat.rules_id.is_not(None),
        sits_on if is_past(seat, now=now) else or_(sits_on, has_answered),
    )
    if earlier := db.session.scalar(own.order_by(BodySeat.rules_accepted_at.desc()).limit(1)):
        seat.rules_id, seat.rules_accepted_at = earlier.rules_id, earlier.rules_accepted_at
