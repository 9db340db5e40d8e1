"""What the label asks about bodies, the strategy, and how satisfied members are."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import ColumnElement, Row, Select, case, func, or_, select

from portal.core.amounts import half_up
from portal.core.dates import months_after
from portal.core.wording import N_, Bilingual
from portal.extensions import db
from portal.governance.strategy.queries.strategies import counts_for
from portal.models import (
    Ballot,
    BallotState,
    Body,
    BodyKind,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    Consultation,
    ConsultationQuestion,
    ConsultationResponse,
    ConsultationState,
    IndicatorUnit,
    Resolution,
    Strategy,
    StrategyAction,
    StrategyAim,
    StrategyReading,
    StrategyReview,
    StrategyState,
    WrittenProcedure,
    members_on,
    satisfaction_of_members,
    seat_counts,
)
from portal.platform.indicators import (
    AsOf,
    Calculation,
    ListedRow,
    Reading,
    exists,
    percent,
    register,
)

#: Bodies in which members decide, and those in which they work together.
DECIDING = (BodyKind.BOARD, BodyKind.ASSEMBLY)
HELD = (BodyMeetingState.HELD, BodyMeetingState.MINUTED, BodyMeetingState.APPROVED)
#: A strategy is looked over at least so often, and members are heard before it, in months.
STRATEGY_MONTHS = 36
#: How many months a yearly item stays valid: its date varies from year to year.
YEARLY_MONTHS = 15
#: A group works if it met so often in a year.
MEETINGS = 2
OLD_STRATEGY = N_("Our aim also asks for a strategy that was adopted in the last three years.")
NO_STRATEGY = N_("There is no strategy yet, nor a draft of one")


def bodies(at: AsOf, *kinds: BodyKind) -> Sequence[Row[Body, int, bool]]:
    """Return the bodies of some kinds, with how often each met in a year, or its members voted.

    The last column is whether anybody has a vote: in the assembly every member does.
    """
    met = (
        select(func.count(BodyMeeting.id))
        .where(BodyMeeting.body_id == Body.id, was_held(at))
        .scalar_subquery()
    )
    voted = (
        select(func.count(Ballot.id))
        .where(
            Ballot.body_id == Body.id,
            Ballot.state == BallotState.CERTIFIED,
            Ballot.closes_at > at.earlier.now,
            Ballot.closes_at <= at.now,
        )
        .scalar_subquery()
    )
    in_writing = (
        select(func.count(WrittenProcedure.id))
        .join(WrittenProcedure.resolution)
        .where(WrittenProcedure.body_id == Body.id, Body.kind == BodyKind.BOARD)
        .where(Resolution.decided_on > at.year_ago, Resolution.decided_on <= at.today)
        .scalar_subquery()
    )
    seats = select(BodySeat.id).where(
        BodySeat.body_id == Body.id, BodySeat.votes.is_(True), *seat_counts(now=at.now)
    )
    members = members_on(at.today, at.grace_since)
    votes = case((Body.kind == BodyKind.ASSEMBLY, members.exists()), else_=seats.exists())
    live = or_(Body.dissolved_on.is_(None), Body.dissolved_on > at.today)
    query = select(Body, met + voted + in_writing, votes).where(Body.kind.in_(kinds), live)
    return db.session.execute(query.order_by(Body.name_en)).all()


def was_held(at: AsOf) -> ColumnElement[bool]:
    """Return the condition for a meeting that was held in the year before."""
    began = at.earlier.now < BodyMeeting.starts_at
    return began & (BodyMeeting.starts_at <= at.now) & BodyMeeting.state.in_(HELD)


def deciding_bodies(at: AsOf) -> Reading:
    """Tell whether there are bodies in which members decide."""
    qualifying: list[ListedRow] = []
    missing: list[ListedRow] = []
    for body, met, votes in bodies(at, *DECIDING):
        lacks = "" if body.mandate_en or body.mandate_nb else N_("Has no mandate")
        lacks = lacks or ("" if votes else N_("Nobody has a vote"))
        lacks = lacks or ("" if met else N_("Neither met nor voted in 12 months"))
        row = ListedRow(name=Bilingual.of(body, "name"), about=lacks, number=None if lacks else met)
        (missing if lacks else qualifying).append(row)
    return Reading(
        value=exists(qualifying),
        numbers={"bodies": len(qualifying)},
        counted=qualifying,
        missing=missing,
    )


def working_groups(at: AsOf) -> Reading:
    """Count the working groups that met at least twice in a year."""
    rows = [
        ListedRow(name=Bilingual.of(body, "name"), number=met)
        for body, met, _votes in bodies(at, BodyKind.WORKING_GROUP)
    ]
    working = [row for row in rows if (row.number or 0) >= MEETINGS]
    return Reading(
        value=len(working) * 100,
        numbers={"groups": len(working)},
        counted=working,
        missing=[row for row in rows if row not in working],
    )


def select_adopted(at: AsOf) -> Select[Strategy]:
    """Select the strategies that a body had adopted on a day, the last first."""
    return (
        select(Strategy)
        .join(Resolution, Resolution.id == Strategy.resolution_id)
        .where(
            Strategy.state.in_([StrategyState.ADOPTED, StrategyState.REPLACED]),
            Resolution.decided_on <= at.today,
        )
        .order_by(Resolution.decided_on.desc(), Strategy.number.desc())
        .limit(1)
    )


def in_force(at: AsOf) -> Strategy | None:
    """Return the strategy of a day. One that was adopted for later years does not end it yet."""
    has_begun = Strategy.first_year <= at.today.year
    return db.session.scalar(select_adopted(at).where(has_begun))


def strategy_process(at: AsOf) -> Reading:
    """Tell whether members were heard about the strategy in three years.

    Whoever was asked only how satisfied they are was not. It takes a strategy, or a draft.
    """
    since = months_after(at.today, -STRATEGY_MONTHS)
    asks_more = select(ConsultationQuestion.consultation_id).where(
        ConsultationQuestion.satisfaction.is_(False)
    )
    consultations = db.session.execute(
        select(Consultation, func.count(ConsultationResponse.id).label("voices"))
        .join(ConsultationResponse, ConsultationResponse.consultation_id == Consultation.id)
        .where(
            Consultation.state != ConsultationState.DRAFT,
            Consultation.asks_members,
            Consultation.id.in_(asks_more),
            Consultation.closes_on > since,
            Consultation.opens_on <= at.today,
            ConsultationResponse.sent_at <= at.now,
        )
        .group_by(Consultation.id)
        .order_by(Consultation.closes_on.desc())
    ).all()
    strategies = select(Strategy.id).where(Strategy.state != StrategyState.MISTAKEN)
    has_strategy = db.session.scalar(strategies.limit(1)) is not None
    return Reading(
        value=exists(has_strategy and consultations),
        missing=[] if has_strategy else [ListedRow(name="", about=NO_STRATEGY)],
        numbers={
            "consultations": len(consultations),
            "voices": sum(row.voices for row in consultations),
        },
        counted=[
            ListedRow(
                name=Bilingual.of(row.Consultation, "title"),
                on=row.Consultation.closes_on,
                number=row.voices,
            )
            for row in consultations
        ],
    )


def written_strategy(at: AsOf) -> Reading:
    """Tell whether an adopted strategy covers this year and names aims."""
    strategy = in_force(at)
    of_today = strategy and at.today.year <= strategy.last_year
    aims = strategy.aims if strategy and of_today else []
    return Reading(
        value=exists(aims),
        numbers={"aims": len(aims)},
        counted=[ListedRow(name=Bilingual.of(aim, "title")) for aim in aims],
    )


def actions(at: AsOf) -> Sequence[tuple[StrategyAction, StrategyReading | None]]:
    """Return the actions of the strategy in force, each with the last figure that was read."""
    strategy = in_force(at)
    return actions_of(strategy, at) if strategy else []


def actions_of(
    strategy: Strategy, at: AsOf
) -> Sequence[tuple[StrategyAction, StrategyReading | None]]:
    """Return the actions of a version, each with the last figure that was read."""
    plan_actions = db.session.scalars(
        select(StrategyAction)
        .join(StrategyAim, StrategyAim.id == StrategyAction.aim_id)
        .where(StrategyAim.strategy_id == strategy.id)
        .order_by(StrategyAim.position, StrategyAction.position, StrategyAction.id)
    ).all()
    read = select(StrategyReading).where(
        StrategyReading.action_id.in_([action.history_id for action in plan_actions]),
        StrategyReading.value.is_not(None),
        StrategyReading.read_on <= at.today,
        counts_for(strategy, StrategyReading),
    )
    in_order = read.order_by(StrategyReading.read_on, StrategyReading.id)
    last = {reading.action_id: reading for reading in db.session.scalars(in_order)}
    return [(action, last.get(action.history_id)) for action in plan_actions]


def action_plan(at: AsOf) -> Reading:
    """Tell whether the strategy in force has actions that are due this year or later."""
    rows = [action for action, _last in actions(at)]
    current = [row for row in rows if row.due_on and row.due_on.year >= at.today.year]
    return Reading(
        value=exists(current),
        numbers={"actions": len(current)},
        counted=[ListedRow(name=Bilingual.of(row, "title"), on=row.due_on) for row in current],
        missing=[
            ListedRow(name=Bilingual.of(row, "title"), about=N_("Has no day by which it is done"))
            for row in rows
            if row.due_on is None
        ],
    )


def strategy_review(at: AsOf) -> Reading:
    """Tell whether the plan was reviewed for the last year, and the strategy in three years."""
    strategy = db.session.scalar(select_adopted(at))
    since = months_after(at.today, -STRATEGY_MONTHS)
    fresh = strategy and strategy.resolution and strategy.resolution.decided_on > since
    reviews = db.session.scalars(
        select(StrategyReview)
        .where(StrategyReview.created_at <= at.now)
        .order_by(StrategyReview.year.desc())
    ).all()
    # Nobody has reviewed the last year on New Year's Day.
    oldest_year = months_after(at.today, -YEARLY_MONTHS).year
    recent = [review for review in reviews if review.year >= oldest_year]
    return Reading(
        value=exists(strategy and recent),
        lacks="" if fresh else OLD_STRATEGY,
        numbers={"reviews": len(reviews)},
        counted=[ListedRow(name=str(review.year)) for review in reviews],
        missing=[
            ListedRow(name="", about=about)
            for about, there in (
                (N_("The strategy was not adopted anew in three years"), fresh),
                (N_("There is no review of this year or the last"), recent),
            )
            if not there
        ],
    )


def monitored_targets(at: AsOf) -> Reading:
    """Tell whether the figures of the strategy were read in a year."""
    measured = [(action, last) for action, last in actions(at) if action.target is not None]
    read, unread = [], []
    for action, last in measured:
        title = Bilingual.of(action, "title")
        if last and last.read_on > at.year_ago:
            read.append(ListedRow(name=title, on=last.read_on))
        else:
            unread.append(ListedRow(name=title))
    return Reading(
        value=exists(read),
        numbers={"read": len(read), "measured": len(measured)},
        counted=read,
        missing=unread,
    )


def due_targets(at: AsOf) -> Sequence[tuple[StrategyAction, StrategyReading | None]]:
    """Return the targets whose day has come; while a strategy has none, those of earlier years."""
    strategy = in_force(at)
    if strategy is None:
        return []
    if due := [each for each in actions_of(strategy, at) if is_due(each[0], at.today)]:
        return due
    former = db.session.scalar(select_adopted(at).where(Strategy.first_year < strategy.first_year))
    ended_on = date(strategy.first_year - 1, 12, 31)
    return [each for each in actions_of(former, at) if is_due(each[0], ended_on)] if former else []


def is_due(action: StrategyAction, day: date) -> bool:
    """Tell whether an action has a target that was to be met by a day."""
    return action.target is not None and action.due_on is not None and action.due_on <= day


def targets_met(at: AsOf) -> Reading:
    """Work out how many targets were met whose day has come."""
    due = due_targets(at)
    met = [row for row, last in due if is_met(row, last) or is_met(row, reading_when_due(row))]
    return Reading(
        value=percent(len(met), len(due)),
        numbers={"met": len(met), "due": len(due)},
        counted=[ListedRow(name=Bilingual.of(row, "title"), on=row.due_on) for row in met],
        missing=[
            ListedRow(name=Bilingual.of(row, "title"), on=row.due_on)
            for row, _last in due
            if row not in met
        ],
    )


def reading_when_due(action: StrategyAction) -> StrategyReading | None:
    """Return the figure of an action as it stood on its day: a later one undoes nothing."""
    read = select(StrategyReading).where(
        StrategyReading.action_id == action.history_id,
        StrategyReading.value.is_not(None),
        StrategyReading.read_on <= action.due_on,
        counts_for(action.aim.strategy, StrategyReading),
    )
    newest = read.order_by(StrategyReading.read_on.desc(), StrategyReading.id.desc())
    return db.session.scalar(newest.limit(1))


def is_met(action: StrategyAction, last: StrategyReading | None) -> bool:
    """Tell whether the figure of an action is where it was to be, from whichever side."""
    if last is None or last.value is None or action.start is None or action.target is None:
        return False
    upwards = action.target > action.start
    return last.value >= action.target if upwards else last.value <= action.target


def satisfaction_answers(at: AsOf) -> Reading:
    """Work out how many members told how satisfied they are when they were asked this year."""
    years = db.session.execute(satisfaction_of_members(at.today)).all()
    rows = [
        ListedRow(name=str(int(row.year)), about=N_("Answers"), number=row.answered)
        for row in reversed(years)
    ]
    since = months_after(at.today, -YEARLY_MONTHS)
    last = years[-1] if years and years[-1].closed_on >= since else None
    if last is None:
        too_old = ListedRow(name="", about=N_("The members were last asked over 15 months ago"))
        return Reading(value=None, counted=rows, missing=[too_old] if years else [])
    mean = half_up(float(last.mean or 0) * 10) / 10
    return Reading(
        value=percent(last.answered, last.asked),
        numbers={"answered": last.answered, "asked": last.asked, "mean": mean},
        counted=rows,
    )


CALCULATIONS = (
    Calculation(
        key="deciding_bodies",
        label=N_("Bodies in which members decide"),
        unit=IndicatorUnit.PRESENT,
        formula=N_("Boards and assemblies with a mandate and votes that met or voted in 12"
                   " months: %(bodies)s."),
        todo=N_("Write the mandate of each body, fill its seats, and keep the minutes here."),
        endpoint="governance.bodies",
        work_out=deciding_bodies,
        by_name=True,
        numbers=N_("Meetings and votes"),
    ),
    Calculation(
        key="working_groups",
        label=N_("Working groups that meet"),
        unit=IndicatorUnit.NUMBER,
        formula=N_("Working groups that met at least twice in 12 months: %(groups)s."),
        todo=N_("Call the meetings of the groups in the list here, or dissolve a group that is"
                " over."),
        endpoint="governance.bodies",
        work_out=working_groups,
        by_name=True,
        numbers=N_("Meetings"),
    ),
    Calculation(
        key="strategy_process",
        label=N_("Members heard about the strategy"),
        unit=IndicatorUnit.PRESENT,
        formula=N_("Consultations of the members in three years: %(consultations)s. Voices in them:"
                   " %(voices)s."),
        todo=N_("Begin a strategy, ask the members what they think, and say what became of it."),
        endpoint="governance.strategy",
        work_out=strategy_process,
        details=N_("Last day"),
        numbers=N_("Answers"),
    ),
    Calculation(
        key="written_strategy",
        label=N_("Strategy in force"),
        unit=IndicatorUnit.PRESENT,
        formula=N_("Aims in an adopted strategy that covers this year: %(aims)s."),
        todo=N_("Write a strategy for these years, and let the board adopt it."),
        endpoint="governance.strategy",
        work_out=written_strategy,
    ),
    Calculation(
        key="action_plan",
        label=N_("Plan for this year"),
        unit=IndicatorUnit.PRESENT,
        formula=N_("Actions of the strategy that are due this year or later: %(actions)s."),
        todo=N_("Give each aim its actions, with a day and somebody who answers for them."),
        endpoint="governance.strategy",
        work_out=action_plan,
        details=N_("By when?"),
    ),
    Calculation(
        key="strategy_review",
        label=N_("Review of the strategy"),
        unit=IndicatorUnit.PRESENT,
        formula=N_("It takes a strategy that was adopted, and a review of this year or the last;"
                   " until April, one of the year before will do. Reviews in all: %(reviews)s."),
        todo=N_("Write what went well in the year, what did not, and what changes."),
        endpoint="governance.strategy",
        work_out=strategy_review,
    ),
    Calculation(
        key="monitored_targets",
        label=N_("Figures of the strategy that are read"),
        unit=IndicatorUnit.PRESENT,
        formula=N_("Figures that were read in 12 months: %(read)s of %(measured)s."),
        todo=N_("Read the figures in the list, and enter them with the action."),
        endpoint="governance.strategy",
        work_out=monitored_targets,
        details=N_("Day"),
    ),
    Calculation(
        key="targets_met",
        label=N_("Targets that were met"),
        unit=IndicatorUnit.PERCENT,
        formula=N_("Targets whose day has come, and that were met: %(met)s of %(due)s."),
        todo=N_("Enter what became of the actions in the list, and what is done about them."),
        endpoint="governance.strategy",
        work_out=targets_met,
        details=N_("By when?"),
    ),
    Calculation(
        key="satisfaction_answers",
        label=N_("Members that said how satisfied they are"),
        unit=IndicatorUnit.PERCENT,
        formula=N_("Organisations that were asked and answered the last time: %(answered)s of"
                   " %(asked)s. They gave us %(mean)s of 5 points."),
        todo=N_("Ask the members once a year how satisfied they are, with a question from 1 to 5."),
        endpoint="governance.strategy",
        work_out=satisfaction_answers,
    ),
)  # fmt: skip


def init_app() -> None:
    """Register the calculations of these indicators."""
    register(*CALCULATIONS)
