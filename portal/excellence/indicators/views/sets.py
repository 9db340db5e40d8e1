"""Sets of indicators: the official sheet, looked at before it counts, and single corrections."""

from flask import flash, redirect, render_template, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.excellence.indicators import policy
from portal.excellence.indicators.forms.sets import IndicatorForm, SetForm
from portal.excellence.indicators.queries import indicators as queries
from portal.excellence.indicators.service import first_set, sets as service
from portal.excellence.indicators.service.plans import former_codes, plan_replacement
from portal.excellence.indicators.views.blueprint import bp
from portal.models import Indicator, IndicatorSet
from portal.platform import language
from portal.platform.cluster import today
from portal.web.access import allows, current_actor, request_time, signed_in
from portal.web.forms.form import Form


@bp.get("/sets")
@signed_in(may=policy.membership_staff)
def sets() -> ResponseReturnValue:
    """List the sets that there are, the newest first."""
    all_sets, own = queries.sets(), queries.set_in_force(queries.today())
    protected_ids = queries.assessed_sets() | {
        each.id for each in all_sets if each.key == first_set.KEY
    }
    page = "excellence/indicators/sets.html"
    return render_template(page, sets=all_sets, in_force=own, protected_ids=protected_ids)


@bp.route("/sets/new", methods=["GET", "POST"])
@signed_in(may=policy.membership_staff, form=SetForm)
def bring_set(form: SetForm) -> ResponseReturnValue:
    """Show a sheet as we read it, and let it count when that was seen."""
    if not form.accepted:
        planned = plan_replacement(form.indicators) if form.seen.data else ()
        former = former_codes([each.row for each in planned], queries.set_in_force(queries.today()))
        return form.page("excellence/indicators/bring_set.html", planned=planned, former=former)
    actor, now, key = current_actor(), request_time(), form.key.data
    brought = service.bring_set(form.words(), form.indicators, key=key, actor=actor, now=now)
    if brought is not queries.set_in_force(today(now=now)):
        flash_not_in_force(brought)
        return redirect(url_for(".sets"))
    flash(_("The indicators are here. Values follow in a minute."))
    return redirect(url_for(".index"))


def flash_not_in_force(brought: IndicatorSet) -> None:
    """Say from when on a new set counts, or that another overrides it."""
    if brought.valid_from > today(now=request_time()):
        day = language.day(brought.valid_from)
        flash(_("The indicators are here. They count from %(day)s.", day=day))
    else:
        text = _(
            "The indicators are here, but they do not count: another set begins later."
            " Throw that one away, or bring these again with a later day."
        )
        flash(text, "warning")


@bp.post("/sets/<uuid:id>/remove")
@allows(policy.manages_records, on=queries.indicator_set, form=Form)
def remove_set(indicator_set: IndicatorSet, form: Form) -> ResponseReturnValue:
    """Throw a set away that was brought wrongly."""
    service.remove_set(indicator_set, actor=current_actor(), now=request_time())
    flash(_("The set is gone."))
    return redirect(url_for(".sets"))


@bp.route("/indicators/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.manages_records, on=queries.indicator, form=IndicatorForm)
def edit_indicator(indicator: Indicator, form: IndicatorForm) -> ResponseReturnValue:
    """Change how an indicator is measured, what passes, and what we aim at."""
    if not form.accepted:
        return form.page("excellence/indicators/edit.html", indicator=indicator)
    version, actor, now = form.edited_version.data, current_actor(), request_time()
    service.edit_indicator(indicator, form.words(), version=version, actor=actor, now=now)
    flash(_("Saved."))
    return redirect(url_for(".indicator", id=indicator.id))
