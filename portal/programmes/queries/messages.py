"""What is looked up of the messages about an application, and of those that wait for an answer."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import and_, exists, false, func, or_, select
from sqlalchemy.orm import aliased, joinedload

from portal.extensions import db
from portal.models import (
    Actor,
    Affiliation,
    AnySelect,
    Application,
    ApplicationMessage,
    ApplicationState,
    Call,
    Person,
    ResultRow,
)
from portal.models.programmes.conflicts import select_conflicted_applications
from portal.platform.organisations import BINDING, people_to_notify
from portal.platform.paging import Order, PageOfRows, page
from portal.programmes import policy
from portal.programmes.queries.applications import still_assesses

#: How many stand on the page of the application; all are on a page of their own.
LATEST = 10
NEWEST_FIRST = Order(ApplicationMessage.id, ApplicationMessage.id, descending=True)
#: Stands for the last message where there is none yet.
NONE = UUID(int=0)


@dataclass(frozen=True)
class Conversation:
    """What was written about an application, as far as somebody may read it."""

    page: PageOfRows

    @property
    def messages(self) -> Sequence[ResultRow]:
        """One page of it, the newest last."""
        return self.page.rows[::-1]

    @property
    def last_id(self) -> UUID:
        """The last message that is on the screen."""
        return next((row.id for row in self.page.rows), NONE)

    @property
    def waits_for(self) -> frozenset[str]:
        """Who owes an answer: "staff", "applicant", or both; also to a message on another page."""
        if not self.page.rows:
            return frozenset()
        row = self.page.rows[0]
        sides = {"staff": row.staff_owe, "applicant": row.applicant_owes}
        return frozenset(side for side, owes in sides.items() if owes)


def conversation(
    application: Application, mark: str | None = None, *, actor: Actor, size: int = LATEST
) -> Conversation:
    """Return what was written about an application, a page at a time from the newest."""
    other = aliased(ApplicationMessage)
    waiting = exists().where(other.application_id == application.id, other.settled_at.is_(None))
    rows = (
        ApplicationMessage.visible_to(actor)
        .join(ApplicationMessage.author)
        .where(ApplicationMessage.application_id == application.id)
        .with_only_columns(
            ApplicationMessage.id,
            ApplicationMessage.created_at.label("at"),
            ApplicationMessage.text,
            ApplicationMessage.from_staff.label("from_us"),
            ApplicationMessage.internal,
            waiting.where(~other.from_staff).label("staff_owe"),
            waiting.where(other.from_staff).label("applicant_owes"),
            Person.name,
        )
    )
    return Conversation(page(rows, NEWEST_FIRST, mark, size=size))


def written_since(
    application: Application, seen: UUID, *, internal: bool = False
) -> ApplicationMessage | None:
    """Return the last message that came after what somebody has read, if one did."""
    statement = (
        select(ApplicationMessage)
        .where(ApplicationMessage.application_id == application.id, ApplicationMessage.id > seen)
        .where(ApplicationMessage.internal.is_(internal))
        .order_by(ApplicationMessage.id.desc())
        .options(joinedload(ApplicationMessage.author))
    )
    return db.session.scalar(statement.limit(1))


def unanswered_messages(application: Application) -> Sequence[ApplicationMessage]:
    """Return the messages about an application that nobody answered yet."""
    statement = select(ApplicationMessage).where(
        ApplicationMessage.application_id == application.id, ApplicationMessage.settled_at.is_(None)
    )
    return db.session.scalars(statement).all()


def applicants_to_notify(application: Application, *, now: datetime) -> Sequence[Person]:
    """Return who hears from the team: who binds the organisation, who leads, and who wrote."""
    wrote = select(ApplicationMessage.author_id).where(
        ApplicationMessage.application_id == application.id
    )
    concerned = or_(
        Affiliation.role.in_(BINDING), Person.id == application.lead_id, Person.id.in_(wrote)
    )
    return people_to_notify(application.organisation_id, concerned, now=now)


def staff_to_notify(application: Application, *, now: datetime) -> Sequence[Person]:
    """Return who of the team hears from an applicant: whoever wrote last, else the call's contact.

    Only who still decides on the application; others find the message on their desk.
    """
    wrote = (
        select(Person)
        .join(ApplicationMessage, ApplicationMessage.author_id == Person.id)
        .where(ApplicationMessage.application_id == application.id)
        .where(ApplicationMessage.from_staff, ApplicationMessage.internal.is_(False))
        .order_by(ApplicationMessage.id.desc())
    )
    candidates = [db.session.scalar(wrote.limit(1)), application.call.contact]
    for person in candidates:
        if person and still_assesses(person, application, now=now):
            return [person]
    return []


def select_waiting_messages(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select the applications about which this person, or their side, owes an answer."""
    if not (actor.standings or policy.runs_programmes(actor)):
        return None
    from_us = ApplicationMessage.from_staff
    own = Application.organisation_id.in_(actor.organisation_ids)
    to_team = and_(
        ~from_us,
        actor.is_outside(Application.organisation_id),
        Application.id.not_in(select_conflicted_applications(actor)),
    )
    owed = or_(and_(from_us, own), to_team if policy.runs_programmes(actor) else false())
    since = func.min(ApplicationMessage.created_at).label("since")
    return (
        select(
            Application.id, Application.organisation_id, Application.applicant_name,
            Call.title_en, Call.title_nb, since,
        )
        .join(ApplicationMessage.application)
        .join(Application.call)
        .where(ApplicationMessage.settled_at.is_(None), owed)
        .where(Application.state != ApplicationState.WITHDRAWN)
        .group_by(Application.id, Call.id)
        .order_by(since, Application.id)
        .limit(20)
    )  # fmt: skip
