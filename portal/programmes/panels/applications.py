"""What applicants find on their desk: drafts to finish, offers to answer, answers to wait for."""

from collections.abc import Iterator, Sequence
from datetime import datetime, time
from zoneinfo import ZoneInfo

from portal.core.wording import N_, Bilingual, InZone, Sentence
from portal.models import Actor, Application, ApplicationState as S, ResultRow
from portal.programmes.queries import applications as queries
from portal.programmes.queries.answers import CORRECTION
from portal.programmes.queries.corrections import unsent_corrections
from portal.web import files
from portal.web.panels import DeskItem

FINISH = N_("Finish the application to “%(call)s”")
SEND_CORRECTION = N_("Send the correction to “%(call)s”")
UNSENT = N_(
    "For %(applicant)s. What you sent before counts until you send again, before %(until)s."
)
CORRECT = N_("Correct your application to “%(call)s”")
ASKED = N_("For %(applicant)s. The programme team asks for it, until %(until)s.")
ANSWER = N_("Answer the offer of a place: “%(call)s”")
SOMEBODY_ANSWERS = N_("A place is offered: “%(call)s”")
WAITING = N_("Your application to “%(call)s”")
WHY = {
    S.DRAFT: N_("For %(applicant)s. It closes on %(closes)s, and nothing is sent yet."),
    S.SUBMITTED: N_("For %(applicant)s. Received; you hear from us by %(promised)s."),
    S.IN_REVIEW: N_("For %(applicant)s. Being assessed; you hear from us by %(promised)s."),
    S.WAITLISTED: N_("For %(applicant)s. On the waiting list; we write when it is your turn."),
}
LATE = N_("For %(applicant)s. You were promised an answer by %(promised)s, and it is late.")
ONCE_MORE = N_("For %(applicant)s. Being assessed once more; you hear from us again.")
OFFER_WHY = N_("For %(applicant)s. Answer by %(answer_by)s, or the place goes to the next.")
NOT_YOURS = N_("For %(applicant)s. A representative answers by %(answer_by)s.")


def init_app() -> None:
    """Register who may read the files of applications."""
    files.OWNERS[Application.__tablename__] = queries.may_see
    files.OWNERS[CORRECTION] = queries.is_own


def application_lines(
    rows: Sequence[ResultRow], *, actor: Actor, now: datetime
) -> Iterator[DeskItem | None]:
    """Yield the line about each application; their answers are read for all of them at once."""
    unsent = unsent_corrections(rows, actor=actor, now=now)
    for row in rows:
        if row.id in unsent:
            yield correction_line(row, begun=True)
        else:
            yield application_line(row, actor=actor, now=now)


def application_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem | None:
    """Return the line about one application, if it is one to speak of."""
    state = row.application_state
    if state is S.OFFERED:
        return own_offer_line(row, mine=actor.represents(row.organisation_id))
    if row.asked_until and now < row.asked_until:
        return correction_line(row, begun=False)
    if row.chooses_time:
        return talk_line(row)
    draft, values = state is S.DRAFT, sentence_values(row)
    if draft and now >= row.closes_at:
        return None
    again = state is S.IN_REVIEW and row.was_answered
    late = state in {S.SUBMITTED, S.IN_REVIEW} and decision_deadline(row) < now
    overdue = ONCE_MORE if again else LATE
    due = None if late or state is S.WAITLISTED else decision_deadline(row)
    return DeskItem(
        title=Sentence(FINISH if draft else WAITING, values),
        why=Sentence(overdue if late else WHY[state], values),
        endpoint="programmes.application",
        values={"id": row.id},
        due=row.closes_at if draft else due,
        since=row.submitted_at,
        waits=draft,
    )


def correction_line(row: ResultRow, *, begun: bool) -> DeskItem:
    """Return the line about a correction: changed answers to send, or what staff ask for."""
    until = row.correct_by if begun else row.asked_until
    values = sentence_values(row) | {"until": InZone(until, row.zone)}
    return DeskItem(
        title=Sentence(SEND_CORRECTION if begun else CORRECT, values),
        why=Sentence(UNSENT if begun else ASKED, values),
        endpoint="programmes.send" if begun else "programmes.application",
        values={"id": row.id},
        due=until,
    )


def talk_line(row: ResultRow) -> DeskItem:
    """Return the line that asks an applicant to choose a time for its talk."""
    values = sentence_values(row)
    return DeskItem(
        title=Sentence(N_("Choose a time for our talk: “%(call)s”"), values),
        why=Sentence(N_("For %(applicant)s. Times are free now."), values),
        endpoint="programmes.take_interview_time",
        values={"id": row.id},
    )


def own_offer_line(row: ResultRow, *, mine: bool) -> DeskItem:
    """Return the line about an offered place; it waits for those who may answer."""
    values = sentence_values(row)
    return DeskItem(
        title=Sentence(ANSWER if mine else SOMEBODY_ANSWERS, values),
        why=Sentence(OFFER_WHY if mine else NOT_YOURS, values),
        endpoint="programmes.offer" if mine else "programmes.application",
        values={"id": row.id},
        due=row.expires_at,
        waits=mine,
    )


def decision_deadline(row: ResultRow) -> datetime:
    """Return the end of the promised day, where the call is."""
    return datetime.combine(row.decision_on, time(23, 59), ZoneInfo(row.zone))


def sentence_values(row: ResultRow) -> dict[str, object]:
    """Return the placeholder values of the lines."""
    return {
        "call": Bilingual.of(row, "title"),
        "applicant": row.applicant_name,
        "closes": InZone(row.closes_at, row.zone),
        "promised": row.decision_on,
        "answer_by": InZone(row.expires_at, row.zone) if row.expires_at else "",
    }
