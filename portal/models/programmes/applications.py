"""Applications: the answers, what was sent, what was decided, what was offered."""

from __future__ import annotations

from datetime import date, datetime
from typing import TYPE_CHECKING, Any
from uuid import UUID

from sqlalchemy import (
    JSON,
    CheckConstraint,
    ForeignKey,
    Index,
    Select,
    and_,
    false,
    or_,
    select,
    text,
)
from sqlalchemy.orm import Mapped, foreign, mapped_column, relationship, validates

from portal.core import clock
from portal.core.alphabet import name_key
from portal.core.dates import months_after
from portal.models.actor import Actor
from portal.models.base import BY_LETTER, Row, WithReason, append_only_but_emptied
from portal.models.members.organisations import SOLE_PROPRIETOR, Organisation
from portal.models.members.people import Person
from portal.models.members.words import StaffRole
from portal.models.programmes.calls import Agreement, Call, Cohort, Criterion
from portal.models.programmes.conflicts import ConflictOfInterest, select_conflicted_applications
from portal.models.programmes.deadlines import DeadlineExtension, Reopening
from portal.models.programmes.stages import CallStage
from portal.models.programmes.words import (
    LIVE_STATES,
    PENDING_DECISIONS,
    TURNED_DOWN,
    ApplicationState,
    DecisionState,
    FactSource,
    OfferState,
    Outcome,
)

if TYPE_CHECKING:
    from portal.models.programmes.cohorts import Participation

LIVE = text("state IN (" + ", ".join(f"'{state.value}'" for state in LIVE_STATES) + ")")
LIVE_DECISION = text("state IN ('draft', 'approved')")
OPEN = text("state = 'open'")
NEVER_SENT = "state IN ('draft', 'lapsed')"
KEPT = text("ended_at IS NOT NULL AND cleared_at IS NULL")


class Application(WithReason, Row):
    """One organisation's answer to one call. It changes state only through its workflow.

    `applicant_name` and `applicant_key` (case-folded) are the organisation's name as it was when
    the application was begun and sent: staff lists sort and search by them. `waiting_rank` is the
    place on the waiting list, the lowest being next; who was taken into the cohort keeps it, to
    return to it if that was a mistake. `stage` is the step of the assessment that it reached.

    What ended without a place is cleared some months after `ended_at`, and `cleared_at` says when
    that was done. Since `figures_agreed_at` the applicant may be asked for figures, whatever the
    answer was.
    """

    __tablename__ = "application"
    __table_args__ = (
        Index(
            "uq_application_live",
            "call_id",
            "organisation_id",
            unique=True,
            sqlite_where=LIVE,
            postgresql_where=LIVE,
        ),
        CheckConstraint("(submitted_at IS NULL) = (reference IS NULL)", name="reference_iff_sent"),
        CheckConstraint(
            f"submitted_at IS NOT NULL OR {NEVER_SENT} OR state = 'withdrawn'",
            name="submitted_iff_sent",
        ),
        CheckConstraint(
            "state <> 'waitlisted' OR waiting_rank IS NOT NULL", name="rank_while_waiting"
        ),
        CheckConstraint(
            "waiting_rank IS NULL OR state IN ('waitlisted', 'accepted', 'placed_otherwise')",
            name="rank_of_who_waited",
        ),
        Index("ix_application_by_sent", "call_id", "submitted_at", "id"),
        Index("ix_application_by_name", "call_id", "applicant_key", "id"),
        Index("ix_application_by_reference", "call_id", "reference", "id"),
        Index("ix_application_by_state", "call_id", "state", "submitted_at", "id"),
        Index("ix_application_state_name", "call_id", "state", "applicant_key", "id"),
        Index("ix_application_own", "organisation_id", "id"),
        Index("ix_application_ended", "ended_at", sqlite_where=KEPT, postgresql_where=KEPT),
        CheckConstraint("cleared_at IS NULL OR ended_at IS NOT NULL", name="cleared_once_ended"),
    )

    call_id: Mapped[UUID] = mapped_column(ForeignKey("call.id"))
    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"))
    applicant_name: Mapped[str]
    applicant_key: Mapped[str] = mapped_column(BY_LETTER)
    lead_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    reference: Mapped[str | None] = mapped_column(BY_LETTER, unique=True)
    state: Mapped[ApplicationState] = mapped_column(default=ApplicationState.DRAFT)
    submitted_at: Mapped[datetime | None]
    waiting_rank: Mapped[int | None]
    closed_reason: Mapped[str] = mapped_column(default="")
    stage_id: Mapped[UUID | None] = mapped_column(ForeignKey("call_stage.id"), index=True)
    ended_at: Mapped[datetime | None]
    cleared_at: Mapped[datetime | None]
    figures_agreed_at: Mapped[datetime | None]

    stage: Mapped[CallStage | None] = relationship()
    call: Mapped[Call] = relationship()
    organisation: Mapped[Organisation] = relationship()
    lead: Mapped[Person | None] = relationship()
    answers: Mapped[list[Answer]] = relationship(order_by="Answer.key")
    revisions: Mapped[list[ApplicationRevision]] = relationship(
        order_by="ApplicationRevision.number"
    )
    decisions: Mapped[list[ApplicationDecision]] = relationship(
        back_populates="application",
        order_by="(ApplicationDecision.created_at, ApplicationDecision.id)",
    )
    offers: Mapped[list[Offer]] = relationship(
        back_populates="application", order_by="(Offer.offered_at, Offer.id)"
    )
    participation: Mapped[Participation | None] = relationship(back_populates="application")
    extension: Mapped[DeadlineExtension | None] = relationship(
        primaryjoin=lambda: and_(
            foreign(DeadlineExtension.call_id) == Application.call_id,
            foreign(DeadlineExtension.organisation_id) == Application.organisation_id,
        ),
        viewonly=True,
        uselist=False,
    )
    reopening: Mapped[Reopening | None] = relationship()

    @property
    def closes_at(self) -> datetime:
        """Until when it can be sent (exclusive): later than others where staff gave more time."""
        own = self.extension.until if self.extension else self.call.closes_at
        return max(own, self.call.closes_at)

    @validates("state")
    def date_end(self, _name: str, state: ApplicationState) -> ApplicationState:
        """Remember since when an application is over, whatever ended it."""
        self.ended_at = None if state in LIVE_STATES else clock.now()
        return state

    @property
    def kept_until(self) -> date | None:
        """The last day on which its answers are kept, if it ended without a place.

        What led to a place is the proof of how public support was given.
        """
        if self.ended_at is None or self.cleared_at is not None or self.participation is not None:
            return None
        over = max(self.ended_at, self.call.closes_at)
        return months_after(over.date(), self.call.programme.retention_months)

    def remove_contact(self) -> None:
        """Remove who led it, and the applicant's name where that is a person's."""
        self.lead_id = None
        if self.organisation.legal_form == SOLE_PROPRIETOR:
            self.applicant_name = self.reference or "–"
            self.applicant_key = name_key(self.applicant_name)

    @property
    def applicant(self) -> str:
        """The applicant's name: today's while this is a draft, then as it was when it was sent."""
        draft = self.state is ApplicationState.DRAFT
        return self.organisation.display_name if draft else self.applicant_name

    @property
    def revision(self) -> ApplicationRevision | None:
        """What was sent, or None while nothing was."""
        return self.revisions[-1] if self.revisions else None

    @property
    def pending_decision(self) -> ApplicationDecision | None:
        """The decision that is prepared and that the applicant does not know of yet."""
        pending = [each for each in self.decisions if each.state in PENDING_DECISIONS]
        return pending[-1] if pending else None

    @property
    def published_decision(self) -> ApplicationDecision | None:
        """The last decision that the applicant was told."""
        published = [each for each in self.decisions if each.published_at is not None]
        return max(published, key=lambda each: each.published_at or each.created_at, default=None)

    @property
    def open_offer(self) -> Offer | None:
        """The offer that waits for the applicant's answer."""
        return next((each for each in self.offers if each.state is OfferState.OPEN), None)

    @classmethod
    def open_to_figures(cls) -> Select[Application]:
        """Select those that were turned down and agreed to be asked for figures, to compare."""
        return select(cls).where(cls.state.in_(TURNED_DOWN), cls.figures_agreed_at.is_not(None))

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[Application]:
        """Select what this person may see: their organisations' own; programme staff what was sent.

        Staff also see a draft, since they help to fill it in by phone, but none that a conflict of
        interest keeps them from, unless they are its applicants. Every way to an application goes
        through here: page, list, file, search, export.
        """
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls).where(cls.id.not_in(select_closed_applications(actor)))
        return select(cls).where(cls.organisation_id.in_(actor.organisation_ids))


def select_closed_applications(actor: Actor) -> Select[UUID]:
    """Select what a conflict keeps staff from: they still apply for their own organisations."""
    conflicted = select_conflicted_applications(actor)
    if not actor.standings:
        return conflicted
    own = select(Application.id).where(Application.organisation_id.in_(actor.organisation_ids))
    return conflicted.where(ConflictOfInterest.application_id.not_in(own.correlate(None)))


class Answer(Row):
    """The answer to one question as it stands in the draft.

    `value` is text, a number as text, a list of option codes, "yes"/"no", an ISO date, a link, or
    the id of a stored file; None when an answer was taken back. `version` lets two people edit one
    draft and lose nothing. What the portal filled in has a `source` until somebody changes it;
    `edited_at` is then when the source said so.
    """

    __tablename__ = "answer"
    __table_args__ = (Index(None, "application_id", "key", unique=True),)

    application_id: Mapped[UUID] = mapped_column(ForeignKey("application.id"))
    key: Mapped[str]
    value: Mapped[Any] = mapped_column(JSON)
    edited_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    edited_at: Mapped[datetime]
    source: Mapped[FactSource | None]

    edited_by: Mapped[Person | None] = relationship()


class ApplicationRevision(Row):
    """What was sent, as it was sent. Written, never changed; emptied when its application is.

    `checksum` is the SHA-256 of the answers in canonical JSON.
    """

    __tablename__ = "application_revision"
    __table_args__ = (Index(None, "application_id", "number", unique=True),)

    application_id: Mapped[UUID] = mapped_column(ForeignKey("application.id"))
    number: Mapped[int]
    form_version_id: Mapped[UUID] = mapped_column(ForeignKey("form_version.id"))
    answers: Mapped[dict[str, Any]]
    checksum: Mapped[str]
    submitted_by_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    submitted_at: Mapped[datetime]


append_only_but_emptied(
    ApplicationRevision.__table__,
    "answers",
    "checksum",
    where="EXISTS (SELECT 1 FROM application WHERE application.id = OLD.application_id"
    " AND application.cleared_at IS NOT NULL)",
    function="portal_refuse_all_but_cleared_answers",
)


class EligibilityCheck(Row):
    """Whether one application meets one criterion, as one of the staff sees it."""

    __tablename__ = "eligibility_check"
    __table_args__ = (Index(None, "application_id", "criterion_id", unique=True),)

    application_id: Mapped[UUID] = mapped_column(ForeignKey("application.id"))
    criterion_id: Mapped[UUID] = mapped_column(ForeignKey("criterion.id"))
    met: Mapped[bool]
    note: Mapped[str] = mapped_column(default="")
    checked_by_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    checked_at: Mapped[datetime]

    criterion: Mapped[Criterion] = relationship()


class ApplicationDecision(WithReason, Row):
    """What was decided about an application, by whom, and who agreed.

    The applicant reads `feedback` when the decision is published; `rationale` stays with staff.
    Whoever prepared a decision does not approve it.
    """

    __tablename__ = "application_decision"
    __table_args__ = (
        Index(
            "uq_application_decision_live",
            "application_id",
            unique=True,
            sqlite_where=LIVE_DECISION,
            postgresql_where=LIVE_DECISION,
        ),
        Index(None, "application_id", "created_at"),
        Index(None, "state", "application_id"),
        CheckConstraint("approved_by_id <> prepared_by_id", name="four_eyes"),
        CheckConstraint(
            "state NOT IN ('approved', 'published') OR approved_by_id IS NOT NULL",
            name="approved_by_somebody",
        ),
        CheckConstraint(
            "(state = 'published') = (published_at IS NOT NULL)", name="published_when"
        ),
    )

    application_id: Mapped[UUID] = mapped_column(ForeignKey("application.id"))
    outcome: Mapped[Outcome]
    rationale: Mapped[str] = mapped_column(default="")
    feedback: Mapped[str] = mapped_column(default="")
    waiting_rank: Mapped[int | None]
    state: Mapped[DecisionState] = mapped_column(default=DecisionState.DRAFT)
    prepared_by_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    approved_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    approved_at: Mapped[datetime | None]
    published_at: Mapped[datetime | None]

    application: Mapped[Application] = relationship(back_populates="decisions")
    prepared_by: Mapped[Person] = relationship(foreign_keys=prepared_by_id)
    approved_by: Mapped[Person | None] = relationship(foreign_keys=approved_by_id)

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[ApplicationDecision]:
        """Select what this person may see: programme staff all, applicants what is published."""
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls).where(
                cls.application_id.not_in(select_conflicted_applications(actor))
            )
        own = Application.organisation_id.in_(actor.organisation_ids)
        published = cls.state == DecisionState.PUBLISHED
        return select(cls).join(Application).where(own, published)


class Offer(WithReason, Row):
    """A place held for an applicant until it answers or the offer expires (exclusive)."""

    __tablename__ = "offer"
    __table_args__ = (
        Index(
            "uq_offer_open",
            "application_id",
            unique=True,
            sqlite_where=OPEN,
            postgresql_where=OPEN,
        ),
        Index(None, "application_id", "offered_at"),
        Index(None, "cohort_id", "state"),
        Index(None, "state", "expires_at"),
        CheckConstraint("(state = 'open') = (answered_at IS NULL)", name="answered_iff_over"),
        CheckConstraint(
            "(state = 'accepted') = (accepted_name IS NOT NULL)", name="name_iff_accepted"
        ),
    )

    application_id: Mapped[UUID] = mapped_column(ForeignKey("application.id"))
    decision_id: Mapped[UUID | None] = mapped_column(ForeignKey("application_decision.id"))
    cohort_id: Mapped[UUID] = mapped_column(ForeignKey("cohort.id"))
    agreement_id: Mapped[UUID] = mapped_column(ForeignKey("agreement.id"))
    state: Mapped[OfferState] = mapped_column(default=OfferState.OPEN)
    offered_at: Mapped[datetime]
    expires_at: Mapped[datetime]
    answered_at: Mapped[datetime | None]
    answered_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    accepted_name: Mapped[str | None]
    answer_note: Mapped[str] = mapped_column(default="")

    application: Mapped[Application] = relationship(back_populates="offers")
    cohort: Mapped[Cohort] = relationship()
    agreement: Mapped[Agreement] = relationship()
    answered_by: Mapped[Person | None] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[Offer]:
        """Select what this person may see: programme staff all, applicants their own."""
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls).where(cls.application_id.not_in(select_closed_applications(actor)))
        own = Application.organisation_id.in_(actor.organisation_ids)
        return select(cls).join(Application).where(or_(false(), own))


class Reminder(Row):
    """That somebody was reminded of something once, so that nobody is reminded twice."""

    __tablename__ = "reminder"
    __table_args__ = (Index(None, "subject_id", "rule", unique=True),)

    subject_id: Mapped[UUID]
    rule: Mapped[str]
    sent_at: Mapped[datetime]
