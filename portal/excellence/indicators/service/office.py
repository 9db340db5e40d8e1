"""What is kept about the office: since when there is one, who works there, what they learn."""

from dataclasses import asdict, dataclass
from datetime import date, datetime, timedelta
from uuid import UUID

from sqlalchemy import or_, select

from portal.core.alphabet import name_key
from portal.core.errors import Mistake
from portal.core.wording import N_, Sentence
from portal.excellence.indicators.audit_actions import IndicatorAction
from portal.excellence.indicators.service import readings
from portal.extensions import db
from portal.models import Actor, Cluster, OfficePost, OfficeTraining
from portal.platform import audit
from portal.platform.database import lock_by_name
from portal.platform.versions import require_version

FULL_POST = 100
TOO_MUCH = N_("Together with “%(title)s” that is more than a full post. End that one first.")
BACKWARDS = Sentence(N_("The last day must not come before the first."))


@dataclass(frozen=True, kw_only=True)
class PostWords:
    """What somebody is in the office, how much of a full post that is, and from when to when.

    Somebody without an account has a `name` here.
    """

    title: str
    percent: int
    from_on: date
    to_on: date | None = None
    name: str = ""


def found_office(day: date | None, *, actor: Actor, now: datetime) -> None:
    """Set the day on which the cluster management was founded."""
    cluster = db.session.scalars(select(Cluster).with_for_update()).one()
    cluster.founded_on = day
    audit.record(IndicatorAction.FOUNDED, cluster, actor=actor, now=now)
    readings.ask_for_values()


def add_post(
    person_id: UUID | None, words: PostWords, *, key: UUID, actor: Actor, now: datetime
) -> OfficePost:
    """Enter somebody of the office; what is sent twice under one key is entered once."""
    if here := db.session.get(OfficePost, key):
        return here
    check_days(words)
    require_time(person_id, words)
    post = OfficePost(id=key, person_id=person_id, created_at=now, **asdict(words))
    db.session.add(post)
    audit.record(IndicatorAction.POST_ADDED, post, actor=actor, now=now)
    readings.ask_for_values()
    return post


def edit_post(
    post: OfficePost, person_id: UUID | None, words: PostWords, *, version: int | None,
    actor: Actor, now: datetime,
) -> None:  # fmt: skip
    """Change a post, or say when it ended."""
    new = {"person_id": person_id, **asdict(words)}
    last_on = post.to_on and post.to_on - timedelta(days=1)
    theirs = {name: getattr(post, name) for name in new} | {"last_on": last_on}
    require_version(post, version, theirs=theirs)
    check_days(words)
    require_time(person_id, words, but=post)
    for name, value in new.items():
        setattr(post, name, value)
    audit.record(IndicatorAction.POST_EDITED, post, actor=actor, now=now)
    readings.ask_for_values()


def remove_post(post: OfficePost, *, actor: Actor, now: datetime) -> None:
    """Take out a post that was entered by mistake, with its training."""
    audit.record(IndicatorAction.POST_REMOVED, post, actor=actor, now=now)
    for training in post.trainings:
        db.session.delete(training)
    db.session.flush()
    db.session.delete(post)
    readings.ask_for_values()


def check_days(words: PostWords) -> None:
    """Refuse a post that ends before it begins."""
    if words.to_on and words.to_on <= words.from_on:
        raise Mistake("last_on", BACKWARDS)


def require_time(
    person_id: UUID | None, words: PostWords, *, but: OfficePost | None = None
) -> None:
    """Refuse more than one full post for a person at a time."""
    holder = person_id or name_key(words.name)
    lock_by_name(f"posts:{holder}")
    query = select(OfficePost).where(
        or_(OfficePost.to_on.is_(None), OfficePost.to_on > words.from_on)
    )
    if words.to_on:
        query = query.where(OfficePost.from_on < words.to_on)
    others = [
        post for post in db.session.scalars(query) if post is not but and post.holder == holder
    ]
    for day in sorted(max(post.from_on, words.from_on) for post in others):  # when the sum rises
        at_once = [post for post in others if post.from_on <= day < (post.to_on or date.max)]
        if sum(post.percent for post in at_once) + words.percent > FULL_POST:
            raise Mistake("percent", Sentence(TOO_MUCH, {"title": at_once[0].title}))


def add_training(
    post: OfficePost, title: str, *, held_on: date, half_days: int, key: UUID, actor: Actor,
    now: datetime,
) -> OfficeTraining:  # fmt: skip
    """Note training that somebody had; what is sent twice under one key is noted once."""
    if here := db.session.get(OfficeTraining, key):
        return here
    training = OfficeTraining(
        id=key, post=post, title=title, held_on=held_on, half_days=half_days, created_at=now
    )
    db.session.add(training)
    audit.record(IndicatorAction.TRAINING_ADDED, post, actor=actor, now=now)
    readings.ask_for_values()
    return training


def remove_training(training: OfficeTraining, *, actor: Actor, now: datetime) -> None:
    """Take out training that was noted by mistake."""
    audit.record(IndicatorAction.TRAINING_REMOVED, training.post, actor=actor, now=now)
    db.session.delete(training)
    readings.ask_for_values()
