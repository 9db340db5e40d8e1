"""The list of a call's applications for staff, on pages and as a file."""

from collections.abc import Iterable, Sequence
from typing import Any

from flask import current_app, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.models import Application, ApplicationState, Call, DecisionState, Question, ResultRow
from portal.programmes import policy
from portal.programmes.queries import (
    call_applications as queries,
    calls as call_queries,
    decisions,
    extensions as extension_queries,
    intake,
)
from portal.programmes.queries.applications import application_with_call
from portal.programmes.queries.call_applications import ApplicationFilter
from portal.programmes.views.application_export import codebook, table_of, table_sheets
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time
from portal.web.exports import download

#: How many applications fit in one file.
MOST = 5000
TOO_MANY = Sentence(
    N_("These are more than %(most)s applications, too many for one file. Filter the list first."),
    {"most": MOST},
)


@bp.get("/manage/calls/<uuid:id>/applications")
@allows(policy.manages_programme, on=call_queries.call)
def call_applications(call: Call) -> ResponseReturnValue:
    """List the applications to a call that pass a filter."""
    actor, filters = current_actor(), ApplicationFilter.from_address(request.args)
    passing = queries.select_applications(call, filters, actor=actor)
    page = queries.applications(passing, filters, mark=request.args.get("mark"), actor=actor)
    pending = decisions.count_pending(call, actor=actor)
    over = call.closes_at <= request_time()
    return render_template(
        "programmes/decisions/applications.html",
        call=call,
        closed=extension_queries.not_open_to_anybody(call, now=request_time()),
        is_past_deadline=over,
        chosen=filters,
        page=page,
        total=queries.count_rows(passing),
        most_counted=queries.COUNTED,
        states=list(ApplicationState),
        received=intake.count_received(call, actor=actor) if over else 0,
        approved=pending.get(DecisionState.APPROVED, 0),
        prepared=pending.get(DecisionState.DRAFT, 0),
    )


def filter_of_list() -> dict[str, Any]:
    """Return the filter of the list from which somebody came to an application."""
    return {**ApplicationFilter.from_address(request.args).to_address()}


@bp.get("/manage/applications/<uuid:id>/next")
@allows(policy.assesses_application, on=application_with_call)
def next_application(application: Application) -> ResponseReturnValue:
    """Go on to the application that comes next in the list."""
    filters, args = ApplicationFilter.from_address(request.args), filter_of_list()
    if next_id := queries.next_application(application, filters, actor=current_actor()):
        return redirect(url_for(".assess", id=next_id, **args))
    flash(_("That was the last application in the list."), "info")
    return redirect(url_for(".call_applications", id=application.call_id, **args))


@bp.get("/manage/calls/<uuid:id>/applications/<any(csv, xlsx):kind>")
@allows(
    policy.manages_programme,
    on=lambda id, kind, *, actor: call_queries.call(id, actor=actor),
    fresh=True,
)
def export_applications(call: Call) -> ResponseReturnValue:
    """Give the listed applications with their answers as a file."""
    actor, filters = current_actor(), ApplicationFilter.from_address(request.args)
    rows = queries.applications_for_file(call, filters, most=MOST + 1, actor=actor)
    if len(rows) > MOST:
        raise Refused(TOO_MANY)
    kind = str((request.view_args or {})["kind"])
    questions = queries.questions_ever_asked(call)
    beside = {_("Questions"): codebook(questions), **table_sheets(rows, questions)}
    name = _("applications")
    cells = rows_of_file(call, rows, questions)
    return download(kind, f"{name}-{call.slug}", cells, more_sheets=beside)


def rows_of_file(
    call: Call, rows: Sequence[ResultRow], questions: Sequence[Question]
) -> Iterable[Sequence[object]]:
    """Return the rows of the file, the headings first."""
    actor, base = current_actor(), str(current_app.config["BASE_URL"])
    criteria, ticks = call_queries.criteria(call), queries.checks_of(call, actor=actor)
    return table_of(rows, questions, (criteria, ticks), base=base)
