"""Reviews on desks: invitations to answer, applications to read, and ties to judge."""

from datetime import datetime

from portal.core.wording import N_, Bilingual, Sentence
from portal.models import Actor, ResultRow
from portal.web.panels import DeskItem

ASKED = (N_("Would you read applications?"), N_("“%(call)s”. Say how many, or that you cannot."))
IN = (N_("Your reviews are in"), N_("“%(call)s”. You can change them until the team has decided."))
SAID_YES = (
    N_("You said yes to reading applications"),
    N_("“%(call)s”. Nothing to read yet. You can still change your answer."),
)
READ_ONE = N_("Read one application")
ONE_WAITS = N_("“%(call)s”. It waits for your review.")
READ = (N_("Read %(number)s applications"), N_("“%(call)s”. They wait for your review."))
WAIT_FOR_TEAM = N_("“%(call)s”. Reviewers wait to hear whether they may read on.")


def review_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about a stage in which somebody owes an answer or reviews, or gave them."""
    values = {"call": Bilingual.of(row, "title"), "number": row.unread}
    if row.stands_by or (row.changeable and not row.unread):
        done, why = SAID_YES if row.stands_by else IN
        return DeskItem(
            title=Sentence(done),
            why=Sentence(why, values),
            endpoint="programmes.reviews",
            waits=False,
        )
    title, why = READ if row.unread else ASKED
    if row.unread == 1:
        title, why = READ_ONE, ONE_WAITS
    return DeskItem(
        title=Sentence(title, values),
        why=Sentence(why, values),
        endpoint="programmes.reviews" if row.unread else "programmes.accept_reviewing",
        values={} if row.unread else {"id": row.id},
        due=row.reviews_due_at,
        since=row.created_at,
    )


def ties_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line that asks the team to judge the ties that reviews wait for."""
    return DeskItem(
        title=Sentence(N_("Conflicts of interest to judge: %(number)s"), {"number": row.ties}),
        why=Sentence(WAIT_FOR_TEAM, {"call": Bilingual.of(row, "title")}),
        endpoint="programmes.reviewers",
        values={"id": row.id, "_anchor": "conflicts"},
        due=row.reviews_due_at,
    )
