"""What mentors and companies find on their desks of their hours together, and staff of the pool."""

from datetime import datetime

from portal.core.alphabet import name_key
from portal.core.hooks import hook_into
from portal.core.wording import N_, Sentence, list_names
from portal.models import Actor, ResultRow
from portal.programmes import policy
from portal.programmes.queries.mentors import find_own_mentor
from portal.web import panels
from portal.web.panels import AdminEntry, DeskItem, Panel

CONFIRM = (N_("Did you meet %(other)s?"), N_("Say whether it took place. It takes one press."))
MEET = (N_("Time with %(other)s"), N_("What about: %(topic)s"))
MEET_ABOUT_NOTHING = (N_("Time with %(other)s"), N_("Mentor and company talk."))
UNDER_WAY = N_("Under way: %(title)s")
UNCONFIRMED = (
    N_("Did %(mentor)s meet the companies?"),
    N_("Hours that a side has not confirmed: %(number)s. Ask them to say whether they met. After"
       " 60 days you can say what counts."),
)  # fmt: skip
DISPUTED = (
    N_("Did %(mentor)s and %(company)s meet?"),
    N_("The two say different things. Hear them, and say what counts."),
)
FULL = (
    N_("%(mentor)s has no time left"),
    N_("Hours agreed a month: %(agreed)s of %(offered)s. Find the next company another mentor."),
)
AWAY = (
    N_("%(mentor)s is away from %(away_from)s to %(away_until)s"),
    N_("Follows %(companies)s. They are told, and can book time with other mentors."),
)
STOPPED = (
    N_("%(mentor)s is no mentor any more"),
    N_("Followed %(companies)s. Find them another mentor."),
)
BLOCKED = (
    N_("%(mentor)s cannot sign in"),
    N_("Follows %(companies)s, but the account is blocked. If that lasts, press “No mentor any"
       " more”."),
)  # fmt: skip

ENTRY = AdminEntry(
    label=N_("Mentors"),
    about=N_("Who helps companies in the programmes, how busy they are, and what is missing."),
    endpoint="mentors.index",
    rank=2,
    may=policy.runs_programmes,
)


def init_app() -> None:
    """Put the week of mentors beside their desk, and the pool into the administration."""
    hook_into(panels.DESK_PANELS, own_week)
    hook_into(panels.ADMINISTRATION, ENTRY)


def session_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about an hour with a mentor: to be confirmed, under way, or to come."""
    values = {"other": row.display_name if row.is_mentor else row.name, "topic": row.topic}
    over = not row.is_on_or_ahead
    title, why = CONFIRM if over else MEET if row.topic else MEET_ABOUT_NOTHING
    heading = Sentence(title, values)
    if not over and row.starts_at <= now:
        heading = Sentence(UNDER_WAY, {"title": heading})
    return DeskItem(
        title=heading,
        why=Sentence(why, values),
        endpoint="mentors.session",
        values={"id": row.id},
        due=row.starts_at if row.starts_at > now else None,
        since=row.starts_at if over else None,
        waits=over,
    )


def unconfirmed_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about hours of a mentor of which a side has not said what became of them."""
    values = {"mentor": row.name, "number": row.number}
    return DeskItem(
        title=Sentence(UNCONFIRMED[0], values),
        why=Sentence(UNCONFIRMED[1], values),
        endpoint="mentors.mentor",
        values={"id": row.id},
        since=row.since,
    )


def disputed_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about an hour of which the two sides say different things."""
    values = {"mentor": row.name, "company": row.display_name}
    return DeskItem(
        title=Sentence(DISPUTED[0], values),
        why=Sentence(DISPUTED[1], values),
        endpoint="mentors.session",
        values={"id": row.id},
        since=row.starts_at,
    )


def full_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about a mentor without time; it waits only where too much was agreed."""
    agreed = round(float(row.agreed), 1)
    values = {"mentor": row.name, "agreed": agreed, "offered": row.hours_a_month}
    return DeskItem(
        title=Sentence(FULL[0], values),
        why=Sentence(FULL[1], values),
        endpoint="mentors.mentor",
        values={"id": row.id},
        waits=row.agreed > row.hours_a_month,
    )


def absent_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about a mentor who is away for a while, is blocked, or stopped."""
    values = {
        "mentor": row.name, "away_from": row.away_from, "away_until": row.away_until,
        "companies": list_names(sorted({*row.companies.split("\n")}, key=name_key)),
    }  # fmt: skip
    title, why = STOPPED if row.ended_on else BLOCKED if row.is_blocked else AWAY
    return DeskItem(
        title=Sentence(title, values),
        why=Sentence(why, values),
        endpoint="mentors.index" if row.ended_on else "mentors.mentor",
        values={} if row.ended_on else {"id": row.id},
        waits=row.ended_on is not None or row.is_blocked,
    )


def own_week(*, actor: Actor, now: datetime) -> Panel | None:
    """Lead mentors to their week: one statement. The programme team gets there by the pool."""
    mentor = None if policy.runs_programmes(actor) else find_own_mentor(actor=actor)
    if mentor is None:
        return None
    context = {"accepted": mentor.accepted_at is not None}
    return Panel(template="programmes/panels/own_week.html", rank=15, context=context)
