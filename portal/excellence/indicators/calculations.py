"""What the label asks about the office of the cluster: its age, its team, and what that learns."""

from collections.abc import Sequence

from sqlalchemy import func, or_, select
from sqlalchemy.orm import contains_eager

from portal.core.amounts import half_up
from portal.core.wording import N_
from portal.extensions import db
from portal.models import Cluster, IndicatorUnit, OfficePost, OfficeTraining, members_on
from portal.platform.indicators import AsOf, Calculation, ListedRow, Reading, percent, register

#: The label counts posts for so many participants.
PARTICIPANTS = 50


def posts(at: AsOf) -> Sequence[OfficePost]:
    """Return the posts of the office that are filled on a day."""
    filled = select(OfficePost).where(
        OfficePost.from_on <= at.today,
        or_(OfficePost.to_on.is_(None), OfficePost.to_on > at.today),
    )
    return db.session.scalars(filled.order_by(OfficePost.from_on, OfficePost.id)).all()


def post_rows(rows: Sequence[OfficePost]) -> Sequence[ListedRow]:
    """Return posts by what they are, without the names of people."""
    return [ListedRow(name=row.title, on=row.from_on, number=row.percent) for row in rows]


def management_years(at: AsOf) -> Reading:
    """Work out for how many years there has been an office."""
    founded_on = db.session.scalar(select(Cluster.founded_on))
    if founded_on is None or founded_on > at.today:
        return Reading(value=None)
    months_begun = (at.today.year - founded_on.year) * 12 + at.today.month - founded_on.month
    months = months_begun - (at.today.day < founded_on.day)  # the last one is not over
    return Reading(
        value=months * 100 // 12,
        numbers={"years": half_up(months * 10 / 12) / 10},
        counted=[ListedRow(name="", about=N_("Founded"), on=founded_on)],
    )


def posts_per_50_members(at: AsOf) -> Reading:
    """Work out how many posts there are for fifty members."""
    rows = posts(at)
    of_day = members_on(at.today, at.grace_since).subquery()
    members = db.session.scalar(select(func.count(func.distinct(of_day.c.organisation_id)))) or 0
    total = sum(row.percent for row in rows)
    return Reading(
        value=total * PARTICIPANTS // members if members and rows else None,
        numbers={"posts": total / 100, "members": members},
        counted=post_rows(rows),
    )


def training_days(at: AsOf) -> Reading:
    """Work out how many days of training the team of today had in a year, for each post."""
    team = posts(at)
    total = sum(row.percent for row in team)
    people = {row.holder for row in team}
    trainings = db.session.scalars(
        select(OfficeTraining)
        .join(OfficeTraining.post)
        .options(contains_eager(OfficeTraining.post))
        .where(OfficeTraining.held_on > at.year_ago, OfficeTraining.held_on <= at.today)
        .order_by(OfficeTraining.held_on.desc())
    )
    had = [row for row in trainings if row.post.holder in people]
    half_days = sum(row.half_days for row in had)
    return Reading(
        value=half_days * 50_00 // total if total else None,
        numbers={"days": half_days / 2, "posts": total / 100},
        counted=[
            ListedRow(name=row.title, on=row.held_on, number=row.half_days / 2) for row in had
        ],
    )


def team_stayed(at: AsOf) -> Reading:
    """Work out how many of the team of a year ago work here today: people, not posts."""
    here = {row.holder for row in posts(at)}
    before = list({row.holder: row for row in posts(at.earlier)}.values())
    stayed = [row for row in before if row.holder in here]
    return Reading(
        value=percent(len(stayed), len(before)),
        numbers={"stayed": len(stayed), "team": len(before)},
        counted=post_rows(stayed),
        missing=post_rows([row for row in before if row not in stayed]),
    )


CALCULATIONS = (
    Calculation(
        key="management_years",
        label=N_("Age of the cluster management"),
        unit=IndicatorUnit.YEARS,
        formula=N_("Years with a cluster management: %(years)s."),
        todo=N_("Enter the day on which the cluster management was founded."),
        endpoint="label.team",
        work_out=management_years,
        details=N_("Day"),
    ),
    Calculation(
        key="posts_per_50_members",
        label=N_("Posts for 50 members"),
        unit=IndicatorUnit.NUMBER,
        formula=N_("Full posts in the office: %(posts)s. Members: %(members)s."),
        todo=N_("Enter everybody in the office, with their share of a post."),
        endpoint="label.team",
        work_out=posts_per_50_members,
        value_words=N_("%(number)s full posts for 50 members"),
        details=N_("First day"),
        numbers=N_("Percent of a full post"),
    ),
    Calculation(
        key="training_days",
        label=N_("Days of training for a post"),
        unit=IndicatorUnit.NUMBER,
        formula=N_(
            "Days of training of today’s team in 12 months: %(days)s. Full posts: %(posts)s."
        ),
        todo=N_("Note courses and conferences when somebody comes back from them."),
        endpoint="label.team",
        work_out=training_days,
        value_words=N_("%(number)s days for a full post"),
        details=N_("Day"),
        numbers=N_("Days of training"),
    ),
    Calculation(
        key="team_stayed",
        label=N_("Team that stayed through a year"),
        unit=IndicatorUnit.PERCENT,
        formula=N_("People in the office a year ago: %(team)s. Still there today: %(stayed)s."),
        todo=N_("Enter also those who left, with their last day."),
        endpoint="label.team",
        work_out=team_stayed,
        details=N_("First day"),
        numbers=N_("Percent of a full post"),
    ),
)


def init_app() -> None:
    """Register the calculations of these indicators."""
    register(*CALCULATIONS)
