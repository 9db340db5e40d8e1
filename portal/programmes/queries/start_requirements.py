"""What companies owe before they begin, and how much of it is there."""

from collections.abc import Sequence
from dataclasses import dataclass
from uuid import UUID

from sqlalchemy import ColumnElement, and_, exists, or_, select

from portal.core.errors import require_found
from portal.core.wording import Bilingual, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Figure,
    FigureMoment,
    FigureRequest,
    FigureRequestState,
    Milestone,
    MilestoneState,
    Offer,
    OfferState,
    Participation,
    PlannedFigure,
    Programme,
    ResultRow,
    StartCheck,
    StartRequirement,
    StartRule,
)
from portal.models.programmes.figures import is_withdrawn
from portal.platform.versions import short_hash
from portal.programmes.queries.cohorts import participation as find_participation

#: Passes on a title that staff wrote; it needs no translation.
AS_WORDED = "%(title)s"


def requirement(id: UUID, *, actor: Actor) -> StartRequirement:
    """Return what a programme asks for at the start. Raises Missing otherwise."""
    seen = Programme.visible_to(actor).with_only_columns(Programme.id)
    statement = select(StartRequirement).where(
        StartRequirement.id == id, StartRequirement.programme_id.in_(seen)
    )
    return require_found(db.session.scalar(statement))


def requirements(programme_id: UUID) -> Sequence[StartRequirement]:
    """Return what a programme asks for at the start, in order."""
    statement = select(StartRequirement).where(StartRequirement.programme_id == programme_id)
    in_order = statement.order_by(StartRequirement.position, StartRequirement.id)
    return db.session.scalars(in_order.limit(100)).all()


def title_of(requirement: StartRequirement) -> Sentence:
    """Return how staff word it, else what its rule is called."""
    own = Bilingual.of(requirement, "title")
    return Sentence(AS_WORDED, {"title": own if own.en or own.nb else requirement.rule})


@dataclass(frozen=True, kw_only=True)
class StartItem:
    """Something that a company owes before it begins.

    `seen` says that the portal sees it by itself; `check` that staff ticked or waived it.
    """

    requirement: StartRequirement
    participation: Participation
    seen: bool
    check: StartCheck | None

    @property
    def title(self) -> Sentence:
        """What it is called."""
        return title_of(self.requirement)

    @property
    def done(self) -> bool:
        """Whether nothing is missing here."""
        return self.seen or self.check is not None

    @property
    def waived_because(self) -> str:
        """Why the company begins without it, if it does."""
        return self.check.waived_because if self.check else ""

    @property
    def answer(self) -> str:
        """What staff have said of it."""
        return "waived" if self.waived_because else "done" if self.check else "missing"

    @property
    def version(self) -> int:
        """A number for what staff have said: a check's own begins anew after each “missing”."""
        return int(short_hash(self.answer, self.waived_because)[:7], 16)


def start_items(participation: Participation) -> Sequence[StartItem]:
    """Return what a company owes before it begins, in order: one statement.

    It owes no figures where the programme asks for none at the start.
    """
    own = participation.id
    there = {
        StartRule.AGREEMENT: exists().where(
            Offer.application_id == participation.application_id, Offer.state == OfferState.ACCEPTED
        ),
        StartRule.MILESTONE: exists().where(
            Milestone.participation_id == own, Milestone.state != MilestoneState.DROPPED
        ),
        StartRule.FIGURES: figures_are_in(own),
    }
    checked = and_(
        StartCheck.requirement_id == StartRequirement.id, StartCheck.participation_id == own
    )
    statement = (
        select(StartRequirement, StartCheck, *(there[rule].label(rule.name) for rule in there))
        .outerjoin(StartCheck, checked)
        .where(StartRequirement.programme_id == participation.cohort.programme_id)
        .where(or_(StartRequirement.rule != StartRule.FIGURES, asks_for_figures()))
        .order_by(StartRequirement.position, StartRequirement.id)
        .limit(100)
    )
    return [start_item(participation, row) for row in db.session.execute(statement)]


def asks_for_figures() -> ColumnElement[bool]:
    """Return whether the programme of a requirement asks for figures at the start."""
    return exists().where(
        PlannedFigure.programme_id == StartRequirement.programme_id,
        PlannedFigure.at_start,
        ~PlannedFigure.figure.has(Figure.archived_at.is_not(None)),
    )


def figures_are_in(participation_id: UUID) -> ColumnElement[bool]:
    """Return whether a company was asked for its figures of the start, and owes none of them."""
    is_start_request = and_(
        FigureRequest.participation_id == participation_id,
        FigureRequest.moment == FigureMoment.START,
        ~is_withdrawn(),
    )
    open_ones = FigureRequest.state.in_((FigureRequestState.OPEN, FigureRequestState.RETURNED))
    return and_(exists().where(is_start_request), ~exists().where(is_start_request, open_ones))


def start_item(participation: Participation, row: ResultRow) -> StartItem:
    """Read one line of what a company owes."""
    requirement, check = row[0], row[1]
    rule = requirement.rule
    seen = {
        StartRule.RESPONSIBLE: participation.responsible_id is not None,
        StartRule.AGREEMENT: row.AGREEMENT or participation.signed_at is not None,
        StartRule.FIGURES: row.FIGURES,
        StartRule.MILESTONE: row.MILESTONE,
    }
    return StartItem(
        requirement=requirement, participation=participation, seen=bool(seen.get(rule)), check=check
    )


def open_item(participation_id: UUID, requirement_id: UUID, *, actor: Actor) -> StartItem:
    """Return one line of what a company owes. Raises Missing otherwise."""
    items = start_items(find_participation(participation_id, actor=actor))
    return require_found(
        next((each for each in items if each.requirement.id == requirement_id), None)
    )
