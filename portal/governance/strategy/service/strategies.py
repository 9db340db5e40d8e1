"""How a version of the strategy is written, read, adopted, and reviewed."""

from collections.abc import Iterable
from dataclasses import asdict, dataclass
from datetime import date, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import func, select
from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.governance.bodies.queries.seats import has_left
from portal.governance.meetings.service.meetings import DISSOLVED
from portal.governance.meetings.service.resolutions import next_number
from portal.governance.strategy import mails, rules
from portal.governance.strategy.audit_actions import StrategyAuditAction
from portal.governance.strategy.queries import strategies as queries
from portal.governance.strategy.service.struck_thoughts import strike_thoughts
from portal.governance.strategy.workflow import STRATEGY
from portal.models import (
    Actor,
    Body,
    ConsultationQuestion,
    GovernanceAudience,
    Person,
    Resolution,
    ResolutionOutcome,
    Row,
    Strategy,
    StrategyAction,
    StrategyAim,
    StrategyReading,
    StrategyReview,
    StrategyState,
)
from portal.platform import audit, cluster, language, mail
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.platform.versions import require_version
from portal.web.paragraphs import plain_text

WRITTEN_ALREADY = Sentence(N_("There is a review of this year already. Change that one."))
EMPTY = Sentence(N_("Write at least one aim first."))
NOT_ABOUT_IT = Sentence(
    N_("This resolution cannot have adopted the draft. Choose one that a board or the members"
       " adopted lately, and that adopted no other version.")
)  # fmt: skip
NOT_THE_FIRST = Sentence(N_("A strategy is in force already. Choose the resolution for this one."))
READ_ALREADY = Sentence(N_("Others read this version. Take it back first."))
NEVER_IN_FORCE = Sentence(
    N_("No body adopted this version. Write the review below the strategy in force.")
)
CHANGED = Sentence(N_("The draft was changed since you opened this page. Read it once more."))
NOT_YET = Sentence(N_("This day has not come yet."))
DUE_OUTSIDE = N_("“%(action)s” is due on %(day)s, outside these years. Change its day first.")
Part = StrategyAim | StrategyAction
Numbered = Part | ConsultationQuestion


@dataclass(frozen=True, kw_only=True)
class TitleAndText:
    """What something is called and what it says, in one language or both."""

    title_en: str = ""
    title_nb: str = ""
    text_en: str = ""
    text_nb: str = ""


@dataclass(frozen=True, kw_only=True)
class StrategyTerms(TitleAndText):
    """What a version says of itself, for which years, and who reads it."""

    first_year: int
    last_year: int
    audience: GovernanceAudience = GovernanceAudience.MEMBERS


@dataclass(frozen=True, kw_only=True)
class AimTerms(TitleAndText):
    """An aim, and its place among the others."""

    position: int


@dataclass(frozen=True, kw_only=True)
class ActionTerms(AimTerms):
    """What is done, by whom, until when, and its figure from a start to a target."""

    owner_id: UUID
    body_id: UUID | None = None
    due_on: date | None = None
    measure_en: str = ""
    measure_nb: str = ""
    start: int | None = None
    target: int | None = None


def store_terms(row: Row, terms: Any) -> None:
    """Write terms into a row."""
    for name, value in asdict(terms).items():
        setattr(row, name, value)


def require_unfrozen(strategy: Strategy) -> None:
    """Refuse to change words that a body adopted."""
    lock(strategy)
    if reason := rules.why_frozen(strategy):
        raise Refused(reason)


def begin_strategy(
    terms: StrategyTerms, *, key: UUID | None = None, actor: Actor, now: datetime
) -> Strategy:
    """Begin a version, with the aims and actions of the one in force, once for each key."""
    if key and (existing := db.session.get(Strategy, key)):
        return existing
    strategy = Strategy(id=key or uuid7(), number=next_version(), created_at=now, **asdict(terms))
    before = queries.strategy_in_force(actor=actor)
    if before:
        years = range(terms.first_year, terms.last_year + 1)
        strategy.aims = [copy_aim(aim, years) for aim in before.aims]
    db.session.add(strategy)
    audit.record(StrategyAuditAction.BEGUN, strategy, actor=actor, now=now)
    return strategy


def next_version() -> int:
    """Return the number of a version that is made now."""
    return (db.session.scalar(select(func.max(Strategy.number))) or 0) + 1


def copy_aim(aim: StrategyAim, years: range) -> StrategyAim:
    """Return an aim for the next version; the figures of its actions go on."""
    texts = {name: getattr(aim, name) for name in AimTerms.__dataclass_fields__}
    return StrategyAim(**texts, actions=[copy_action(each, years) for each in aim.actions])


def copy_action(action: StrategyAction, years: range) -> StrategyAction:
    """Return an action for the next version, without a day of other years or a dissolved body."""
    terms = {name: getattr(action, name) for name in ActionTerms.__dataclass_fields__}
    if action.due_on and action.due_on.year not in years:
        terms["due_on"] = None
    if action.body and action.body.dissolved_on:
        terms["body_id"] = None
    return StrategyAction(**terms, first_id=action.history_id)


def edit_strategy(
    strategy: Strategy, terms: StrategyTerms, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Change what a version says of itself."""
    require_unfrozen(strategy)
    require_days_within(strategy, terms)
    edit_part(strategy, terms, of=strategy, version=version, actor=actor, now=now)


def require_days_within(strategy: Strategy, terms: StrategyTerms) -> None:
    """Refuse to take away a year in which an action is due."""
    dropped = set(range(strategy.first_year, strategy.last_year + 1))
    dropped -= set(range(terms.first_year, terms.last_year + 1))
    for action in (each for aim in strategy.aims for each in aim.actions):
        if (day := action.due_on) and day.year in dropped:
            field = "first_year" if day.year < terms.first_year else "last_year"
            values = {"action": Bilingual.of(action, "title"), "day": day}
            raise Mistake(field, Sentence(DUE_OUTSIDE, values))


def edit_part(
    row: Row, terms: Any, *, of: Strategy, version: int | None, actor: Actor, now: datetime
) -> None:
    """Change a part of a version that nobody adopted yet."""
    require_unfrozen(of)
    require_version(row, version, theirs={name: getattr(row, name) for name in asdict(terms)})
    place = getattr(row, "position", None)
    store_terms(row, terms)
    if isinstance(row, Part) and row.position != place:
        renumber_parts(of.aims if isinstance(row, StrategyAim) else row.aim.actions, placing=row)
    audit.record(StrategyAuditAction.EDITED, of, actor=actor, now=now)


def renumber_parts(parts: Iterable[Numbered], *, placing: Numbered | None = None) -> None:
    """Number aims, actions or questions from 1 in their order, with one at the place it names."""
    in_order = [part for part in parts if part is not placing]
    if placing and placing.position <= len(in_order):  # the last keeps the number that was typed
        in_order.insert(placing.position - 1, placing)
    for place, part in enumerate(in_order, start=1):
        part.position = place


def add_aim(
    strategy: Strategy, terms: AimTerms, *, key: UUID | None = None, actor: Actor, now: datetime
) -> StrategyAim:
    """Add an aim, once for each key."""
    if key and (existing := db.session.get(StrategyAim, key)):
        return existing
    require_unfrozen(strategy)
    aim = StrategyAim(id=key or uuid7(), strategy_id=strategy.id, **asdict(terms))
    renumber_parts(strategy.aims, placing=aim)
    db.session.add(aim)
    audit.record(StrategyAuditAction.EDITED, strategy, actor=actor, now=now)
    return aim


def add_action(
    aim: StrategyAim, terms: ActionTerms, *, key: UUID | None = None, actor: Actor, now: datetime
) -> StrategyAction:
    """Add an action to an aim, once for each key."""
    if key and (existing := db.session.get(StrategyAction, key)):
        return existing
    require_unfrozen(aim.strategy)
    action = StrategyAction(id=key or uuid7(), aim_id=aim.id, **asdict(terms))
    renumber_parts(aim.actions, placing=action)
    db.session.add(action)
    audit.record(StrategyAuditAction.EDITED, aim.strategy, actor=actor, now=now)
    return action


def remove_aim(aim: StrategyAim, *, actor: Actor, now: datetime) -> None:
    """Take an aim out of a draft, with its actions."""
    require_unfrozen(aim.strategy)
    strike_thoughts([aim], now=now)
    renumber_parts([each for each in aim.strategy.aims if each is not aim])
    delete_aim(aim)
    audit.record(StrategyAuditAction.EDITED, aim.strategy, actor=actor, now=now)


def remove_action(action: StrategyAction, *, actor: Actor, now: datetime) -> None:
    """Take an action out of a draft."""
    strategy = action.aim.strategy
    require_unfrozen(strategy)
    strike_thoughts(actions=[action], now=now)
    renumber_parts([each for each in action.aim.actions if each is not action])
    delete_action(action)
    audit.record(StrategyAuditAction.EDITED, strategy, actor=actor, now=now)


def delete_aim(aim: StrategyAim) -> None:
    """Delete an aim with its actions."""
    for action in aim.actions:
        delete_action(action)
    db.session.flush()
    db.session.delete(aim)


def delete_action(action: StrategyAction) -> None:
    """Delete an action. What was told of it stays with the versions that go on with it, if any."""
    own = select(StrategyReading).where(StrategyReading.action_id == action.id)
    readings = db.session.scalars(own).all()
    if heir := hand_on_history(action):
        for reading in readings:
            reading.action_id = heir.id
    else:
        for reading in readings:
            db.session.delete(reading)
    db.session.flush()
    db.session.delete(action)


def hand_on_history(action: StrategyAction) -> StrategyAction | None:
    """Make the next copy of an action the root of the history that the copies share."""
    following = select(StrategyAction).where(StrategyAction.first_id == action.id)
    heir = None
    for each in db.session.scalars(following.order_by(StrategyAction.id)):
        each.first_id = heir.id if heir else None
        heir = heir or each
    return heir


def discard_strategy(strategy: Strategy, *, actor: Actor, now: datetime) -> None:
    """Throw a draft away that only staff read."""
    lock(strategy)
    if strategy.state is not StrategyState.DRAFT:
        raise Refused(READ_ALREADY)
    audit.record(StrategyAuditAction.DISCARDED, strategy, actor=actor, now=now)
    strike_thoughts(strategy.aims, now=now)
    for aim in strategy.aims:
        delete_aim(aim)
    db.session.flush()
    db.session.delete(strategy)


def propose_strategy(strategy: Strategy, *, actor: Actor, now: datetime) -> None:
    """Let the audience read a draft before a body adopts it."""
    require_aims(strategy)
    step = STRATEGY.make("propose", strategy, actor=actor, now=now)
    audit.record(
        StrategyAuditAction.PROPOSED, strategy, actor=actor, now=now, about=AuditContext(step=step)
    )


def take_back(strategy: Strategy, *, actor: Actor, now: datetime) -> None:
    """Withdraw a proposed draft, so that only staff see it."""
    step = STRATEGY.make("take_back", strategy, actor=actor, now=now)
    about = AuditContext(step=step)
    audit.record(StrategyAuditAction.TAKEN_BACK, strategy, actor=actor, now=now, about=about)


def require_aims(strategy: Strategy, seen: str | None = None) -> None:
    """Lock a version, and refuse one that has no aims by now, or is not the draft `seen`."""
    lock(strategy)
    db.session.expire(strategy, ["aims"])
    if not strategy.aims:
        raise Refused(EMPTY)
    if seen and strategy.state in rules.UNFROZEN and seen != rules.draft_fingerprint(strategy):
        raise Mistake("seen", CHANGED)


def adopt_strategy(
    strategy: Strategy,
    resolution: Resolution,
    *,
    seen: str | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Enter which resolution adopted a version: it is in force, and its words stay.

    Of the version in force that puts right which one it was.
    """
    require_aims(strategy, seen)
    lock(resolution)
    if resolution.id not in {each.id for each in queries.resolutions(strategy, actor=actor)}:
        raise Mistake("resolution_id", NOT_ABOUT_IT)
    if strategy.state is StrategyState.ADOPTED:
        strategy.resolution = resolution
        about = AuditContext(details={"title": resolution.number})
        audit.record(StrategyAuditAction.ADOPTED, strategy, actor=actor, now=now, about=about)
        return
    before = queries.strategy_in_force(actor=actor)
    if before:
        replaced = AuditContext(step=STRATEGY.make("replace", before, actor=actor, now=now))
        audit.record(StrategyAuditAction.REPLACED, before, actor=actor, now=now, about=replaced)
    put_in_force(strategy, resolution, actor=actor, now=now)
    if before:
        notify_new_owners(before, strategy, actor=actor, now=now)


def notify_new_owners(before: Strategy, strategy: Strategy, *, actor: Actor, now: datetime) -> None:
    """Tell of actions that change hands with a new version: their last figures keep desks quiet."""
    owners = {each.history_id: each.owner_id for aim in before.aims for each in aim.actions}
    for action in (each for aim in strategy.aims for each in aim.actions):
        notify_owners(action, owners.get(action.history_id, action.owner_id), actor=actor, now=now)


def notify_owners(action: StrategyAction, former_id: UUID, *, actor: Actor, now: datetime) -> None:
    """Tell who answers for an action now, and who did so in the strategy in force."""
    if action.owner_id == former_id:
        return
    still_here = select(Person).where(Person.id != actor.id, ~has_left(now=now))
    if owner := db.session.scalar(still_here.filter_by(id=action.owner_id)):
        mail.queue(mails.handed_over(action, owner))
    if former := db.session.scalar(still_here.filter_by(id=former_id)):
        mail.queue_to_notified(mails.taken_over(action, former))


def adopt_first(
    strategy: Strategy,
    body: Body,
    decided_on: date,
    *,
    seen: str | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Enter the strategy that a body adopted before the portal knew any, with its resolution."""
    require_aims(strategy, seen)
    if queries.strategy_in_force(actor=actor):
        raise Refused(NOT_THE_FIRST)
    if decided_on > rules.local_day(now=now):
        raise Mistake("decided_on", NOT_YET)
    if body.dissolved_on and decided_on > body.dissolved_on:
        raise Mistake("decided_on", Sentence(DISSOLVED, {"day": body.dissolved_on}))
    served = cluster.profile()
    with language.in_language(served.language if served else "en"):
        title, text = (str(language.localized_text(strategy, name)) for name in ("title", "text"))
    mistaken = queries.resolution_by_mistake()
    resolution = Resolution(
        number=next_number(decided_on.year), body=body, title=title,
        text=plain_text(text) or title, outcome=ResolutionOutcome.ADOPTED, decided_on=decided_on,
        audience=GovernanceAudience.MEMBERS, created_at=now,
        supersedes_id=mistaken.id if mistaken else None,
        title_en=strategy.title_en, title_nb=strategy.title_nb,
        text_en=plain_text(strategy.text_en), text_nb=plain_text(strategy.text_nb),
    )  # fmt: skip
    put_in_force(strategy, resolution, actor=actor, now=now)


def put_in_force(
    strategy: Strategy, resolution: Resolution, *, actor: Actor, now: datetime
) -> None:
    """Let a version be the strategy."""
    step = STRATEGY.make("adopt", strategy, actor=actor, now=now)
    strategy.resolution = resolution
    about = AuditContext(step=step, details={"title": resolution.number})
    audit.record(StrategyAuditAction.ADOPTED, strategy, actor=actor, now=now, about=about)


def share_strategy(strategy: Strategy, *, public: bool, actor: Actor, now: datetime) -> None:
    """Let everybody read a version, or members alone."""
    audience = GovernanceAudience.EVERYBODY if public else GovernanceAudience.MEMBERS
    if strategy.audience is not audience:
        strategy.audience = audience
        audit.record(StrategyAuditAction.SHARED, strategy, actor=actor, now=now)


def hand_over(action: StrategyAction, owner_id: UUID, *, actor: Actor, now: datetime) -> None:
    """Let somebody else answer for an action, also of a version that is adopted."""
    former_id, state = action.owner_id, action.aim.strategy.state
    copies = select(StrategyAction).join(StrategyAction.aim).join(StrategyAim.strategy)
    in_drafts = copies.where(
        StrategyAction.first_id == action.history_id,
        StrategyAction.owner_id == action.owner_id,
        Strategy.state.in_(rules.UNFROZEN),
    )
    for each in (action, *db.session.scalars(in_drafts)):  # or adopting a draft would undo it
        each.owner_id = owner_id
    audit.record(StrategyAuditAction.HANDED_OVER, action, actor=actor, now=now)
    if state is StrategyState.ADOPTED:  # a later version tells its owners once it is adopted
        notify_owners(action, former_id, actor=actor, now=now)


def why_no_review(strategy: Strategy) -> Sentence | None:
    """Say that a version takes no review, since it never was in force, if so."""
    return None if strategy.state in queries.ONCE_IN_FORCE else NEVER_IN_FORCE


def write_review(
    strategy: Strategy, year: int, *, text_en: str, text_nb: str, actor: Actor, now: datetime
) -> StrategyReview:
    """Say what a year brought. It belongs to the version that was in force for that year."""
    lock(strategy)
    if reason := why_no_review(strategy):
        raise Refused(reason)
    require_one_review(year)
    strategy = version_to_review(strategy, year)
    review = StrategyReview(strategy_id=strategy.id, year=year, text_en=text_en, text_nb=text_nb)
    db.session.add(review)
    audit.record(StrategyAuditAction.REVIEWED, strategy, actor=actor, now=now)
    return review


def version_to_review(strategy: Strategy, year: int) -> Strategy:
    """Return the version that was in force for a year, if it has the same readers as this one."""
    is_own = strategy.first_year <= year <= strategy.last_year
    other = None if is_own else queries.version_of_year(year)
    return other if other and other.audience is strategy.audience else strategy


def require_one_review(year: int) -> None:
    """Refuse a second review of a year."""
    if db.session.scalar(select(StrategyReview.id).where(StrategyReview.year == year)):
        raise Mistake("year", WRITTEN_ALREADY)


def edit_review(
    review: StrategyReview,
    year: int,
    *,
    text_en: str,
    text_nb: str,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change what was said of a year, or of which year it was."""
    names = ("year", "text_en", "text_nb")
    require_version(review, version, theirs={name: getattr(review, name) for name in names})
    if year != review.year:
        require_one_review(year)
        review.strategy = version_to_review(review.strategy, year)
    review.year, review.text_en, review.text_nb = year, text_en, text_nb
    audit.record(StrategyAuditAction.REVIEWED, review.strategy, actor=actor, now=now)
