"""What the site reads."""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple
from uuid import UUID

from sqlalchemy import ColumnElement, ScalarSelect, Select, func, literal, select, true
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Cluster,
    Heartbeat,
    Job,
    MailOutage,
    OutgoingMail,
    Page,
    PageRevision,
    Person,
    ResultRow,
)
from portal.platform import mail, paging
from portal.platform.paging import Order, PageOfRows

HOME = "home"
#: The plain pages, in the order in which the foot of every page names them.
PLAIN = ("about", "contact", "privacy", "terms", "accessibility", "competition")
EVERY_KEY = (HOME, *PLAIN)


def published_text(key: str) -> PageRevision | None:
    """Return the text of a page as it stands, or nothing while nobody has written it."""
    revisions = select(PageRevision).join(Page, Page.revision_id == PageRevision.id)
    return db.session.scalar(revisions.where(Page.key == key))


def plain_page(key: str, *, actor: Actor | None) -> PageRevision:
    """Find the text of a plain page for anybody. Raises Missing while nobody has written it."""
    return require_found(published_text(key))


def page(key: str, *, actor: Actor) -> Page:
    """Find a page with the text that is published now."""
    pages = Page.visible_to(actor).where(Page.key == key)
    return require_found(db.session.scalar(pages.options(joinedload(Page.revision))))


def pages() -> Sequence[ResultRow]:
    """List the pages that can be edited, with who last changed them."""
    rows = (
        select(
            Page.key, PageRevision.title_en, PageRevision.title_nb, PageRevision.number,
            PageRevision.at, Person.name,
        )
        .join(PageRevision, Page.revision_id == PageRevision.id)
        .outerjoin(Person, PageRevision.edited_by_id == Person.id)
    )  # fmt: skip
    order = {key: place for place, key in enumerate(EVERY_KEY)}
    return sorted(db.session.execute(rows), key=lambda row: order.get(row.key, len(order)))


def select_first_pages_since() -> ScalarSelect[datetime]:
    """Select since when a page has had the text that the portal came with, if one still has."""
    texts = select(PageRevision.at).join(Page, Page.revision_id == PageRevision.id)
    untouched = texts.where(PageRevision.edited_by_id.is_(None), PageRevision.number == 1)
    return untouched.order_by(PageRevision.at).limit(1).scalar_subquery()


def revisions(key: str, mark: str | None) -> PageOfRows:
    """List what a page has said, the newest first."""
    rows = (
        select(
            PageRevision.id,
            PageRevision.number,
            PageRevision.title_en,
            PageRevision.title_nb,
            PageRevision.at,
            Person.name,
        )
        .outerjoin(Person, PageRevision.edited_by_id == Person.id)
        .where(PageRevision.page_key == key)
    )
    return paging.page(rows, Order(PageRevision.number, PageRevision.id, descending=True), mark)


def revision(key: str, number: int, *, actor: Actor) -> PageRevision:
    """Find what a page once said."""
    revisions = PageRevision.visible_to(actor).where(
        PageRevision.page_key == key, PageRevision.number == number
    )
    return require_found(db.session.scalar(revisions))


def cluster(*, actor: Actor) -> Cluster:
    """Find the cluster that this portal serves."""
    clusters: Select[Cluster] = select(Cluster)
    return require_found(db.session.scalar(clusters))


def failed_jobs(mark: str | None, *, actor: Actor) -> PageOfRows:
    """List the work that nobody tries any more, the latest first."""
    jobs = Job.visible_to(actor).where(Job.failed_at.is_not(None))
    jobs = jobs.with_only_columns(
        Job.id, Job.name, Job.arguments, Job.tries, Job.error, Job.created_at, Job.failed_at
    )
    return paging.page(jobs, Order(Job.failed_at, Job.id, descending=True), mark)


def failed_job(id: UUID, *, actor: Actor) -> Job:
    """Find one piece of failed work, which another administrator may be retrying too."""
    jobs = Job.visible_to(actor).where(Job.id == id, Job.failed_at.is_not(None))
    return require_found(db.session.scalar(jobs.with_for_update()))


def failed_letter(id: UUID, *, actor: Actor) -> Job:
    """Find the job of a letter that could not be sent."""
    jobs = Job.visible_to(actor).where(Job.id == id, *mail.GIVEN_UP)
    return require_found(db.session.scalar(jobs.with_for_update()))


def select_worker_last_heard() -> ColumnElement[datetime]:
    """Select when a worker was last heard of; if none ever was, since when work waits for one."""
    waiting = select(func.min(Job.wanted_at)).where(Job.done_at.is_(None), Job.failed_at.is_(None))
    heard = select(func.max(Heartbeat.at))
    return func.coalesce(heard.scalar_subquery(), waiting.scalar_subquery())


def worker_last_heard() -> datetime | None:
    """Return when a worker was last heard of, or since when work waits for the first."""
    return db.session.scalar(select(select_worker_last_heard()))


class DeskFacts(NamedTuple):
    """What the desk tells of the portal itself."""

    mail_outage: MailOutage | None
    failed_letters: int
    other_failed_jobs: int
    first_pages_since: datetime | None
    worker_last_heard: datetime | None


def desk_facts(*, failed_after: datetime) -> DeskFacts:
    """Return them in one statement. Of jobs but letters, only those count that failed lately."""
    letters = select(func.count()).where(*mail.GIVEN_UP)
    others = select(func.count()).where(Job.failed_at > failed_after, Job.name != mail.SEND)
    always = select(literal(1)).subquery()
    facts = select(
        MailOutage,
        letters.scalar_subquery(),
        others.scalar_subquery(),
        select_first_pages_since(),
        select_worker_last_heard(),
    )
    row = db.session.execute(facts.select_from(always).outerjoin(MailOutage, true())).one()
    return DeskFacts(*row)


def letters(mark: str | None, recipient: str) -> PageOfRows:
    """List the letters of the demo, the newest first."""
    letters = select(
        OutgoingMail.id,
        OutgoingMail.created_at,
        OutgoingMail.recipient,
        OutgoingMail.recipient_name,
        OutgoingMail.subject,
        OutgoingMail.state,
    )
    if recipient:
        letters = letters.where(OutgoingMail.recipient == recipient)
    return paging.page(letters, Order(OutgoingMail.created_at, OutgoingMail.id, True), mark)


def letter(id: UUID) -> OutgoingMail:
    """Find a letter of the demo."""
    return require_found(db.session.get(OutgoingMail, id))


def person(*, actor: Actor) -> Person:
    """Find the person who is asking."""
    people: Select[Person] = Person.visible_to(actor).where(Person.id == actor.id)
    return require_found(db.session.scalar(people))
