"""All indicators at a glance, and each with its value, its formula, and what is missing."""

from datetime import date

from flask import current_app, flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.dates import read_day
from portal.excellence.indicators import policy
from portal.excellence.indicators.panels import OF_INDICATOR
from portal.excellence.indicators.presentation import (
    IndicatorLine,
    by_group,
    by_year,
    write_formula,
)
from portal.excellence.indicators.queries import indicators as queries, records
from portal.excellence.indicators.rules import indicator_status
from portal.excellence.indicators.service import readings
from portal.excellence.indicators.views.blueprint import bp
from portal.models import Indicator
from portal.platform.indicators import CALCULATIONS, Calculation
from portal.web.access import allows, current_actor, signed_in
from portal.web.forms.form import Form
from portal.web.panels import sort_panels


@bp.get("/")
@signed_in(may=policy.membership_staff)
def index() -> ResponseReturnValue:
    """Show how the cluster stands with every indicator."""
    today = queries.today()
    own, values = queries.set_in_force(today), queries.values(today)
    documented = records.documented_codes(today)
    lines = [
        IndicatorLine(
            indicator=each,
            value=values[each.calculation].value if each.calculation in values else None,
            lacks=values[each.calculation].lacks if each.calculation in values else "",
            documented=each.code in documented,
        )
        for each in (own.indicators if own else ())
    ]
    return render_template(
        "excellence/indicators/index.html",
        own=own,
        lines=lines,
        unassigned=records.documents_outside(own, actor=current_actor()) if own else (),
        groups=by_group(lines),
        calculated_at=max((row.calculated_at for row in values.values()), default=None),
    )


@bp.get("/indicators/<uuid:id>")
@allows(policy.manages_records, on=queries.indicator)
def indicator(indicator: Indicator) -> ResponseReturnValue:
    """Show an indicator: its value, the list behind it, what is missing, what proves it."""
    today, calculation = queries.today(), CALCULATIONS.get(indicator.calculation)
    day = requested_day(today)
    reading = queries.reading(indicator.calculation, day) if calculation else None
    documents = records.documents(indicator)
    holds = any(each.file_id and each.due_on >= today for each in documents)
    value, lacks = (reading.value, reading.listed.get("lacks")) if reading else (None, "")
    return render_template(
        "excellence/indicators/indicator.html",
        indicator=indicator,
        calculation=calculation, day=day, today=today, documents=documents,
        reading=reading, formula=write_formula(reading) if reading else "",
        standing=indicator_status(indicator, value, lacks=lacks, documented=holds),
        history=by_year(queries.history(indicator.calculation, today), until=today.year),
        todo_url=page_of(calculation), panels=sort_panels(each(indicator) for each in OF_INDICATOR),
    )  # fmt: skip


def requested_day(today: date) -> date:
    """Read the earlier day that is asked for; anything else means today."""
    day = read_day(request.args.get("day", ""))
    return day if day and day < today else today


def page_of(calculation: Calculation | None) -> str:
    """Return the page on which staff make an indicator better, if there is one."""
    there = calculation and calculation.endpoint in current_app.view_functions
    return url_for(calculation.endpoint) if calculation and there else ""


@bp.post("/read")
@signed_in(may=policy.membership_staff, form=Form)
def read(form: Form) -> ResponseReturnValue:
    """Ask the worker to work out all values now."""
    readings.ask_for_values()
    flash(_("The values are being worked out. Open this page again in a minute."))
    return redirect(url_for(".index"))
