"""What waits for an answer about an application, on the desk of whoever owes it."""

from datetime import datetime

from portal.core.wording import N_, Bilingual, Sentence
from portal.models import Actor, ResultRow
from portal.web.panels import DeskItem

BY_TEAM = (N_("Answer %(applicant)s"), N_("They wrote about their application to “%(call)s”."))
BY_APPLICANT = (
    N_("Answer the programme team"),
    N_("It wrote about the application of %(applicant)s to “%(call)s”."),
)


def message_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about an application about which an answer is owed."""
    ours = actor.belongs_to(row.organisation_id)
    title, why = BY_APPLICANT if ours else BY_TEAM
    values = {"applicant": row.applicant_name, "call": Bilingual.of(row, "title")}
    return DeskItem(
        title=Sentence(title, values),
        why=Sentence(why, values),
        endpoint="programmes.application" if ours else "programmes.assess",
        values={"id": row.id, "_anchor": "messages"},
        since=row.since,
    )
