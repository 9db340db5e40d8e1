"""The figures of a whole cohort or programme: on a page, and as a file."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from uuid import UUID

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.wording import N_
from portal.models import (
    Cohort,
    CompanyFate,
    Figure,
    FigureSource,
    FigureUnit,
    Programme,
    ResultRow,
)
from portal.platform import cluster
from portal.platform.language import localized_text, translate_sentence
from portal.programmes import policy
from portal.programmes.forms.figures import read_shown_at
from portal.programmes.presentation.figures import describe_change, describe_missing, name_time
from portal.programmes.queries import portfolio as queries, programmes as programme_queries
from portal.programmes.queries.portfolio_changes import count_company_states
from portal.programmes.queries.portfolio_scope import Scope
from portal.programmes.rules.portfolio import FigureAnswer, value_of
from portal.programmes.service import figure_answers
from portal.programmes.views.blueprint import bp
from portal.web.access import allows, current_actor, request_time
from portal.web.exports import download

#: So many companies are listed on the page; the file has all.
LISTED = 50
KINDS = (("csv", N_("Download all periods as CSV")), ("xlsx", N_("Download all periods as Excel")))
#: What the page puts figures and companies into words with.
WORDING = {
    "company_states": CompanyFate,
    "name_time": name_time,
    "distinct_name": queries.distinct_name,
    "describe_change": describe_change,
    "describe_missing": describe_missing,
}


@bp.get("/manage/cohorts/<uuid:id>/figures")
@allows(policy.manages_programme, on=programme_queries.cohort)
def cohort_figures(cohort: Cohort) -> ResponseReturnValue:
    """Show staff what the companies of a cohort add up to, and who has not answered."""
    return portfolio_page(cohort, export="programmes.export_cohort_figures")


@bp.get("/manage/programmes/<uuid:id>/portfolio")
@allows(policy.manages_programme, on=programme_queries.programme)
def programme_figures(programme: Programme) -> ResponseReturnValue:
    """Show staff what all companies of a programme add up to."""
    return portfolio_page(programme, export="programmes.export_programme_figures")


def portfolio_page(scope: Scope, *, export: str) -> ResponseReturnValue:
    """Show the figures of many companies, at the time that somebody chose."""
    today, actor = cluster.today(now=request_time()), current_actor()
    figures, times = queries.requested_figures(scope), queries.request_times(scope, actor=actor)
    choices = {f"{time.moment.value}-{time.months}": time for time in times.in_order}
    chosen = choices.get(request.args.get("at", ""), times.latest)
    requests = queries.requests_at(scope, chosen, actor=actor) if chosen else []
    return render_template(
        "programmes/figures/portfolio.html",
        scope=scope, cohort=scope if isinstance(scope, Cohort) else None,
        times=choices, chosen=chosen,
        changes=queries.changes(scope, figures, today=today, actor=actor),
        state_counts=count_company_states(scope, today=today, actor=actor),
        totals=queries.totals(requests, figures),
        companies=requests[:LISTED],
        more=len(requests[LISTED:]),
        waiting=times.unread,
        unread=queries.unread_answers(scope, most=LISTED, actor=actor) if times.unread else [],
        exports=[(_(label), url_for(export, id=scope.id, kind=kind)) for kind, label in KINDS],
        **WORDING,
    )  # fmt: skip


@bp.post("/manage/cohorts/<uuid:id>/figures/accept")
@allows(policy.manages_programme, on=programme_queries.cohort)
def accept_all_figures(cohort: Cohort) -> ResponseReturnValue:
    """Accept everything that the companies of a cohort told."""
    actor, now = current_actor(), request_time()
    number = figure_answers.accept_all(cohort, shown_at=read_shown_at(), actor=actor, now=now)
    flash(_("Accepted: %(number)s.", number=number))
    return redirect(url_for(".cohort_figures", id=cohort.id))


@bp.get("/manage/cohorts/<uuid:id>/figures/<any(csv, xlsx):kind>")
@allows(
    policy.manages_programme,
    on=lambda id, kind, *, actor: programme_queries.cohort(id, actor=actor),
)
def export_cohort_figures(cohort: Cohort) -> ResponseReturnValue:
    """Give the figures of a cohort as a file."""
    return portfolio_file(cohort)


@bp.get("/manage/programmes/<uuid:id>/portfolio/<any(csv, xlsx):kind>")
@allows(
    policy.manages_programme,
    on=lambda id, kind, *, actor: programme_queries.programme(id, actor=actor),
)
def export_programme_figures(programme: Programme) -> ResponseReturnValue:
    """Give the figures of a programme as a file."""
    return portfolio_file(programme)


def portfolio_file(scope: Scope) -> ResponseReturnValue:
    """Give every request as a row."""
    today, kind = cluster.today(now=request_time()), str((request.view_args or {})["kind"])
    requests = queries.all_requests(scope, actor=current_actor())
    rows = file_rows(requests, queries.requested_figures(scope), queries.all_values(scope))
    name = _("figures")
    return download(kind, f"{name}-{today}", rows)


def file_rows(
    requests: Sequence[ResultRow],
    figures: Sequence[Figure],
    values: Mapping[tuple[UUID, str], queries.CurrentValue],
) -> Iterator[Sequence[object]]:
    """Write a heading and one row for each time at which a company was asked."""
    names = [str(translate_sentence(queries.distinct_name(figure, figures))) for figure in figures]
    headings = map(figure_heading, figures, names)
    yield [
        _("Company"), _("Organisation number"), _("Participation"), _("When asked"), _("As of"),
        _("Answer"), _("How the company is"), *headings, _("From public registers"),
        _("Not counted in the sums"),
    ]  # fmt: skip
    for row in requests:
        answers = [values.get((row.id, figure.key)) for figure in figures]
        yield [
            row.display_name, row.number, group_of(row), name_time(row.moment, row.months),
            row.as_of, _(row.state.label), _(row.fate.label) if row.fate else "",
            *(cell_of(value) for value in answers),
            *remarks(zip(names, figures, answers, strict=True), row),
        ]  # fmt: skip


def remarks(
    answers: Iterable[tuple[str, Figure, queries.CurrentValue | None]], row: ResultRow
) -> tuple[str, str]:
    """Name the figures of a row that are from registers, and those that the sums leave out."""
    values = [(name, figure, value) for name, figure, value in answers if value]
    registers = [name for name, _figure, value in values if value.source is FigureSource.REGISTER]
    void = [name for name, figure, value in values if not is_in_sums(value, figure, row)]
    return ", ".join(registers), ", ".join(void)


def is_in_sums(value: queries.CurrentValue, figure: Figure, row: ResultRow) -> bool:
    """Tell whether the sums of the pages hold a value as it stands in the file."""
    if not row.is_counted or (figure.is_share and row.fate is CompanyFate.CLOSED):
        return False
    return value_of(FigureAnswer(value.valid, row.fate), figure.total) == value.hundredths


def figure_heading(figure: Figure, name: str = "") -> str:
    """Return the name of a figure, with its unit where the name does not say it."""
    unit = {FigureUnit.MONEY: _("NOK"), FigureUnit.PERCENT: "%"}.get(figure.unit)
    name = name or str(localized_text(figure, "name"))
    return f"{name} ({unit})" if unit else name


def group_of(row: ResultRow) -> str:
    """Say whether a company takes part, or is there to compare."""
    return str(_("Turned down") if row.application_id else _("Takes part, or did"))


def cell_of(value: queries.CurrentValue | None) -> float | None:
    """Return a value as a number; what nobody answered is an empty cell, and no 0."""
    return None if value is None or value.hundredths is None else value.hundredths / 100
