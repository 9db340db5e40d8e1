"""What the programmes put on desks, but for calls and cohorts: all subjects in one statement."""

from collections.abc import Callable, Iterable, Mapping
from datetime import datetime
from typing import Any

from portal.aid.panels import declaration_line
from portal.aid.queries.waiting import select_own_declarations
from portal.core.hooks import hook_into
from portal.models import Actor
from portal.platform.unions import read_together
from portal.programmes.panels.applications import application_lines
from portal.programmes.panels.cohorts import attendance_line
from portal.programmes.panels.decisions import (
    agreement_line,
    cohort_line,
    contact_line,
    history_line,
    offer_line,
    orphan_line,
    unused_line,
)
from portal.programmes.panels.figures import answers_line, request_line
from portal.programmes.panels.mentors import (
    absent_line,
    disputed_line,
    full_line,
    session_line,
    unconfirmed_line,
)
from portal.programmes.panels.messages import message_line
from portal.programmes.panels.milestones import milestone_line
from portal.programmes.panels.reviews import review_line, ties_line
from portal.programmes.queries.applications import select_live_applications
from portal.programmes.queries.cohort_sessions import select_unticked_sessions
from portal.programmes.queries.desk import (
    select_calls_of_nobody,
    select_cohorts_of_nobody,
    select_cohorts_to_move,
    select_ending_offers,
    select_ties_to_judge,
)
from portal.programmes.queries.mentor_sessions import select_sessions_on_desk
from portal.programmes.queries.mentors_on_desk import (
    select_absent_mentors,
    select_disputed_hours,
    select_full_mentors,
    select_unconfirmed_hours,
)
from portal.programmes.queries.messages import select_waiting_messages
from portal.programmes.queries.milestones import select_milestones_on_desk
from portal.programmes.queries.owed_figures import select_own_requests, select_unread_figures
from portal.programmes.queries.owed_reviews import select_owed_reviews
from portal.programmes.queries.support import (
    select_agreements_to_sign,
    select_places_without_history,
    select_unused_aid,
)
from portal.web import panels
from portal.web.panels import DeskItem

#: For each subject but applications: what it selects for somebody, if anything, and a row's line.
SUBJECTS: Mapping[str, tuple[Callable[..., Any], Callable[..., DeskItem | None]]] = {
    "offer": (select_ending_offers, offer_line),
    "agreement": (select_agreements_to_sign, agreement_line),
    "declaration": (select_own_declarations, declaration_line),
    "session": (select_sessions_on_desk, session_line),
    "message": (select_waiting_messages, message_line),
    "milestone": (select_milestones_on_desk, milestone_line),
    "figures": (select_own_requests, request_line),
    "review": (select_owed_reviews, review_line),
    "ties": (select_ties_to_judge, ties_line),
    "answers": (select_unread_figures, answers_line),
    "unconfirmed": (select_unconfirmed_hours, unconfirmed_line),
    "disputed": (select_disputed_hours, disputed_line),
    "full": (select_full_mentors, full_line),
    "cohort": (select_cohorts_to_move, cohort_line),
    "attendance": (select_unticked_sessions, attendance_line),
    "orphan": (select_cohorts_of_nobody, orphan_line),
    "contact": (select_calls_of_nobody, contact_line),
    "history": (select_places_without_history, history_line),
    "unused": (select_unused_aid, unused_line),
    "absent": (select_absent_mentors, absent_line),
}


def init_app() -> None:
    """Put the lines on the desk."""
    hook_into(panels.DESK, task_lines)


def task_lines(*, actor: Actor, now: datetime) -> Iterable[DeskItem]:
    """Return what waits for somebody, and what comes next."""
    selected = {"application": select_live_applications(actor, now=now)}
    selected |= {name: select(actor, now=now) for name, (select, _line) in SUBJECTS.items()}
    rows = read_together(
        {name: statement for name, statement in selected.items() if statement is not None}
    )
    applications = [row for row in rows if row.part == "application"]
    lines = [
        *application_lines(applications, actor=actor, now=now),
        *(SUBJECTS[row.part][1](row, actor=actor, now=now) for row in rows if row.part in SUBJECTS),
    ]
    return [line for line in lines if line]
