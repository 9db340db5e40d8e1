"""What desks say of figures: to companies that are asked, and to staff who read the answers."""

from datetime import date, datetime, time
from zoneinfo import ZoneInfo

from portal.core.wording import N_, Bilingual, Sentence
from portal.models import Actor, FigureMoment, ResultRow
from portal.platform import language
from portal.programmes.queries.figure_requests import own_token
from portal.web.panels import DeskItem

TELL = (
    N_("Tell a few figures of %(company)s"),
    N_("As they were on %(day)s. If all is as last time, it takes two taps."),
)
TELL_FIRST = N_("As they were on %(day)s. It takes two minutes.")
READ_ONE = N_("Read the figures of %(company)s")
READ = (
    N_("Read %(number)s answers about figures"),
    N_("“%(cohort)s”. Accept what fits, or ask back."),
)


def answers_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about figures that companies of a cohort told and nobody has read."""
    values = {
        "company": row.display_name, "number": row.number, "cohort": Bilingual.of(row, "name"),
    }  # fmt: skip
    return DeskItem(
        title=Sentence(READ_ONE if row.number == 1 else READ[0], values),
        why=Sentence(READ[1], values),
        endpoint="programmes.cohort_figures",
        values={"id": row.id},
        since=row.since,
    )


def request_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about figures that a company is asked for."""
    values = {"company": row.display_name, "day": row.as_of}
    may_be_first = row.moment is FigureMoment.START or row.application_id
    return DeskItem(
        title=Sentence(TELL[0], values),
        why=Sentence(TELL_FIRST if may_be_first else TELL[1], values),
        endpoint="figures.answer",
        values={"token": own_token(row.id, actor=actor)},
        due=end_of(row.due_on),
    )


def end_of(day: date) -> datetime:
    """Return the last minute of a day, by the clock of the cluster."""
    return datetime.combine(day, time(23, 59), ZoneInfo(language.zone()))
