"""What staff look up of a call's applications: a page of the list, how long it is, all for a file.

What was sent is listed; drafts, and what was not sent in time, only when asked for by their state.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, func, select
from sqlalchemy.orm import aliased, joinedload, raiseload

from portal.core.alphabet import LAST, name_key
from portal.extensions import db
from portal.models import (
    PENDING_DECISIONS,
    Actor,
    Application,
    ApplicationDecision,
    ApplicationRevision,
    ApplicationState,
    Call,
    EligibilityCheck,
    FormState,
    FormVersion,
    Organisation,
    Question,
    ResultRow,
    Section,
)
from portal.platform.names import are_called
from portal.platform.paging import Order, PageOfRows, make_mark, page, select_count

OfOrganisation = aliased(Application)
#: Nothing was sent in these states.
UNSENT = (ApplicationState.DRAFT, ApplicationState.LAPSED)
#: Counting stops here; longer lists show “more than”.
COUNTED = 1000
REFERENCE = "APP-"
#: “APP-2026” and “2026-0012”, but not a company called “App-Fabrikken”.
BEGUN_REFERENCE = re.compile(rf"({REFERENCE}|\d{{4}}-)[\d-]*")
SORTS = {
    "sent": Application.submitted_at,
    "name": Application.applicant_key,
    "reference": Application.reference,
}


@dataclass(frozen=True, kw_only=True)
class ApplicationFilter:
    """Which of a call's applications somebody wants to see, and in which order."""

    state: ApplicationState | None = None
    begins: str = ""
    sort: str = "-sent"

    @classmethod
    def from_address(cls, args: Mapping[str, str]) -> "ApplicationFilter":
        """Read a filter from query arguments, ignoring unknown values."""
        states = {state.value: state for state in ApplicationState}
        sort = args.get("sort", "")
        return cls(
            state=states.get(args.get("state", "")),
            begins=" ".join(args.get("q", "").split())[:100].strip(),
            sort=sort if sort.removeprefix("-") in {"sent", "name"} else "-sent",
        ).with_indexed_sort()

    @property
    def by_reference(self) -> bool:
        """Whether a reference is looked for and not a name."""
        return BEGUN_REFERENCE.fullmatch(self.begins.upper()) is not None

    def with_indexed_sort(self) -> "ApplicationFilter":
        """Sort by what the index finds: a search by what was searched, the unsent by name."""
        if self.by_reference:
            return replace(self, sort="reference")
        by_name = self.sort.endswith("name")
        if (self.begins or self.state in UNSENT) and not by_name:
            return replace(self, sort="name")
        return self

    def can_sort_by(self, sort: str) -> bool:
        """Tell whether the list would take this order, as it is filtered."""
        return replace(self, sort=sort).with_indexed_sort().sort == sort

    @property
    def order(self) -> Order:
        """The order as lists need it."""
        column = SORTS[self.sort.removeprefix("-")]
        return Order(column, Application.id, descending=self.sort.startswith("-"))

    def to_address(self) -> dict[str, str]:
        """Return the filter as query arguments."""
        state = self.state.value if self.state else ""
        args = {"state": state, "q": self.begins, "sort": self.sort}
        return {name: value for name, value in args.items() if value and value != "-sent"}


def select_applications(
    call: Call, filters: ApplicationFilter, *, actor: Actor
) -> Select[Application]:
    """Select the applications to a call that pass a filter."""
    statement = Application.visible_to(actor).where(Application.call_id == call.id)
    if filters.state is not None:
        statement = statement.where(Application.state == filters.state)
    if filters.state not in UNSENT:
        statement = statement.where(Application.submitted_at.is_not(None))
    if filters.by_reference:
        start = REFERENCE + filters.begins.upper().removeprefix(REFERENCE)
        statement = statement.where(
            Application.reference >= start, Application.reference < start + LAST
        )
    elif filters.begins:
        statement = statement.where(is_called(call, filters.begins))
    return statement


def is_called(call: Call, typed: str) -> ColumnElement[bool]:
    """Return what is true of applicants of a name: today's, or the one that the list shows.

    The indexes by which a list is sorted hold the ids of applications, and not whose they are:
    asked for that, or for either of two things, each application to a call would be read.
    """
    start, key = name_key(typed), OfOrganisation.applicant_key
    as_sent = select(OfOrganisation.id).where(
        OfOrganisation.call_id == call.id, key >= start, key < start + LAST
    )

    def is_of(ids: Select[UUID]) -> ColumnElement[bool]:
        theirs = select(OfOrganisation.id).where(OfOrganisation.organisation_id.in_(ids))
        return Application.id.in_(theirs.union_all(as_sent))

    return are_called(typed, Application.organisation_id, found_in="organisation", is_of=is_of)


def applications(
    statement: Select[Application], filters: ApplicationFilter, *, mark: str | None, actor: Actor
) -> PageOfRows:
    """Return one page of the applications that pass a filter, with the decisions being prepared."""
    rows = (
        statement.outerjoin(ApplicationDecision, is_pending_decision(actor))
        .with_only_columns(
            Application.id, Application.applicant_name, Application.applicant_key,
            Application.reference, Application.state, Application.submitted_at,
            Application.waiting_rank, Application.organisation_id, ApplicationDecision.outcome,
            ApplicationDecision.state.label("decision"),
        )
    )  # fmt: skip
    return page(rows, filters.order, mark)


def next_application(
    application: Application, filters: ApplicationFilter, *, actor: Actor
) -> UUID | None:
    """Return which application comes after one in the list, of those that this person assesses."""
    outside = actor.is_outside(Application.organisation_id)
    rows = select_applications(application.call, filters, actor=actor).where(outside)
    mark = make_mark(application, filters.order, back=False)
    columns = (Application.id, *SORTS.values())
    following = page(rows.with_only_columns(*columns), filters.order, mark, size=1)
    return following.rows[0].id if following.previous else None  # past the last, a list begins anew


def is_pending_decision(actor: Actor) -> ColumnElement[bool]:
    """Return what joins the decision that is being prepared; none about an own organisation's."""
    return and_(
        ApplicationDecision.application_id == Application.id,
        ApplicationDecision.state.in_(PENDING_DECISIONS),
        actor.is_outside(Application.organisation_id),
    )


def count_rows(statement: Select[Application]) -> int:
    """Count the rows, up to `COUNTED` + 1."""
    return db.session.scalar(select_count(statement, up_to=COUNTED + 1)) or 0


def applications_for_file(
    call: Call, filters: ApplicationFilter, *, most: int, actor: Actor
) -> Sequence[ResultRow]:
    """Return all that pass a filter with the answers as they were sent, in the list's order."""
    newest = (
        select(func.max(ApplicationRevision.number))
        .where(ApplicationRevision.application_id == Application.id)
        .correlate(Application)
        .scalar_subquery()
    )
    sent = and_(
        ApplicationRevision.application_id == Application.id, ApplicationRevision.number == newest
    )
    order = filters.order
    columns = (order.column, order.key)
    rows = (
        select_applications(call, filters, actor=actor)
        .join(Application.organisation)
        .outerjoin(ApplicationRevision, sent)
        .outerjoin(ApplicationDecision, is_pending_decision(actor))
        .with_only_columns(
            Application.id, Application.reference, Application.applicant_name,
            Application.state, Application.submitted_at, Organisation.number, Organisation.place,
            ApplicationDecision.outcome, ApplicationDecision.state.label("decision"),
            ApplicationRevision.form_version_id, ApplicationRevision.answers,
        )
        .order_by(*(column.desc() if order.descending else column for column in columns))
        .limit(most)
    )  # fmt: skip
    return db.session.execute(rows).all()


def questions_ever_asked(call: Call) -> Sequence[Question]:
    """Return every question that any published version of a call's form asked, in order."""
    statement = (
        select(Question)
        .join(Question.section)
        .join(Section.form)
        .where(FormVersion.call_id == call.id, FormVersion.state != FormState.DRAFT)
        .options(joinedload(Question.section).load_only(Section.form_version_id), raiseload("*"))
        .order_by(FormVersion.number.desc(), Section.position, Question.position, Question.id)
    )
    return db.session.scalars(statement).all()


def checks_of(call: Call, *, actor: Actor) -> Mapping[tuple[UUID, UUID], bool]:
    """Return the ticks of a call's checklists, but for applications of one's own organisation."""
    seen = Application.visible_to(actor).with_only_columns(Application.id)
    seen = seen.where(actor.is_outside(Application.organisation_id))
    statement = select(
        EligibilityCheck.application_id, EligibilityCheck.criterion_id, EligibilityCheck.met
    ).where(EligibilityCheck.application_id.in_(seen.where(Application.call_id == call.id)))
    return {
        (row.application_id, row.criterion_id): row.met for row in db.session.execute(statement)
    }
