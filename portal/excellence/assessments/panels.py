"""What assessments show on pages of others: desk, home, the page about the cluster, files."""

from collections.abc import Iterable
from datetime import datetime, timedelta
from uuid import UUID

from portal.core.errors import Missing
from portal.core.hooks import hook_into
from portal.core.wording import N_, Sentence
from portal.excellence.assessments import policy, rules
from portal.excellence.assessments.queries import assessments as queries, certificates, packs
from portal.excellence.assessments.queries.desk import waiting_for
from portal.excellence.indicators.panels import OF_INDICATOR
from portal.excellence.indicators.queries.indicators import today
from portal.models import (
    Actor,
    Assessment,
    AssessmentDocument,
    AssessmentPack,
    Indicator,
    ResultRow,
)
from portal.platform.auth.who import request_time
from portal.web import authentication, files, panels
from portal.web.panels import AdminEntry, DeskItem, Panel

ENTRY = AdminEntry(
    label=N_("Assessments for the label"),
    about=N_("Get ready with every question in turn, hand over the evidence, enter the result."),
    endpoint="assessments.index",
    rank=8,
    may=policy.membership_staff,
)
#: What an expert's account opens, the first page first. Years later, a member may invite them.
FOR_EXPERTS = [
    *(f"assessments.{page}" for page in ("welcome", "pack", "pack_question", "score", "ask")),
    "members.accept_invitation",
    "members.decline_invitation",
]
#: What each kind of line says, why, and where it leads.
LINES = {
    "task": (
        "%(title)s", N_("Your task for the assessment of the cluster."), "assessments.task",
    ),
    "left": (
        "%(title)s", N_("Whoever had this task has left the office. Give it to somebody else."),
        "assessments.change_task",
    ),
    "runs_out": (
        N_("Document for the label: %(title)s"), N_("Runs out: replace it"), "label.document",
    ),
    "to_find": (
        N_("Document for the label: %(title)s"), N_("Still to be found"), "label.document",
    ),
    "freeze": (
        N_("Freeze the evidence for the experts"),
        N_("They come on %(at)s, and read it before."), "assessments.freeze",
    ),
    "question": (
        N_("An expert asks: “%(title)s”"), N_("Both experts read your answer."),
        "assessments.answer",
    ),
    "renew": (
        N_("Get ready to renew the label"),
        N_("The certificate is valid until %(day)s, and to get ready takes some months."),
        "assessments.index",
    ),
    "visit": (
        N_("Agree on the days of the experts’ visit"),
        N_("The certificate is valid until %(day)s, and its renewal has no visit yet."),
        "assessments.index",
    ),
    "ended": (
        N_("Get ready to renew the label"),
        N_("The certificate ended on %(day)s. Some can still be renewed for a while."),
        "assessments.index",
    ),
    "certificate": (
        N_("Enter the certificate of the label"),
        N_("The assessment was passed. Enter the certificate’s dates to be reminded to renew it."),
        "assessments.certificate",
    ),
    "result": (
        N_("Enter the result of the assessment"),
        N_("The visit is over. The report has the points."),
        "assessments.result",
    ),
}  # fmt: skip


def of_indicator(indicator: Indicator) -> Panel | None:
    """Show the own score, documents and tasks of an indicator in the assessment under way."""
    score = queries.score_under_way(indicator)
    if score is None:
        return None
    context = {
        "score": score, "indicator": indicator, "today": today(),
        "enclosed": queries.documents(score.assessment, indicator.id),
        "tasks": queries.tasks(score.assessment, indicator.id),
    }  # fmt: skip
    return Panel(template="excellence/assessments/of_indicator.html", rank=10, context=context)


def init_app() -> None:
    """Put assessments where others show them."""
    hook_into(OF_INDICATOR, of_indicator)
    files.OWNERS[AssessmentDocument.__tablename__] = may_see_document
    files.OWNERS[AssessmentPack.__tablename__] = packs.may_see_archive
    files.OWNERS[Assessment.__tablename__] = may_see_certificate
    authentication.FOR_EXPERTS[:] = FOR_EXPERTS
    hook_into(panels.ADMINISTRATION, ENTRY)
    hook_into(panels.DESK, task_lines)
    hook_into(panels.HOME, on_home)
    hook_into(panels.PLAIN_PAGE, on_page)


def may_see_document(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor may read a document of an assessment."""
    try:
        return actor is not None and bool(queries.document(id, actor=actor))
    except Missing:
        return False


def may_see_certificate(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor may see the file of a certificate."""
    return certificates.may_see(id, actor=actor, today=rules.own_day(request_time()))


def task_lines(*, actor: Actor, now: datetime) -> Iterable[DeskItem]:
    """Return the tasks of staff, and what the office owes an assessment: one statement."""
    if not actor.is_staff_of_any:
        return []
    return [line_of(row) for row in waiting_for(actor, now=now)]


def line_of(row: ResultRow) -> DeskItem:
    """Say what waits, and by when."""
    title, why, endpoint = LINES[row.kind]
    values = {"title": row.title, "day": row.day, "at": row.at and rules.own_day(row.at)}
    due = rules.midnight(row.day + timedelta(days=1)) if row.day else None
    if row.kind == "freeze":
        values["at"] = rules.first_day(row.at)
        due = rules.midnight(rules.last_day_to_freeze(row.at) + timedelta(days=1))
    elif row.kind == "question":
        due = row.at
    return DeskItem(
        title=Sentence(title, values),
        why=Sentence(why, values),
        endpoint=endpoint,
        values={} if endpoint == "assessments.index" else {"id": row.id},
        due=due,
        since=row.at,
    )


def on_home(*, now: datetime) -> Panel | None:
    """Show the certificate on the public home."""
    return certificate_panel(certificates.displayed_assessment(rules.own_day(now), on_home=True))


def on_page(key: str, *, now: datetime) -> Panel | None:
    """Show the certificate on the page about the cluster."""
    if key != "about":
        return None
    return certificate_panel(certificates.displayed_assessment(rules.own_day(now), on_home=False))


def certificate_panel(assessment: Assessment | None) -> Panel | None:
    """Return what the public sees of a certificate."""
    if assessment is None:
        return None
    template = "excellence/assessments/certificate_panel.html"
    return Panel(template=template, rank=90, context={"assessment": assessment})
