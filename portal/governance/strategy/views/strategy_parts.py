"""Aims and actions of the strategy: written by staff, followed by everybody, updated by owners."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.meetings.policy import is_inside
from portal.governance.strategy import policy, rules
from portal.governance.strategy.forms.strategies import (
    EditActionForm,
    EditAimForm,
    NewActionForm,
    NewAimForm,
    OwnerForm,
    ReadingDayForm,
    UpdateForm,
)
from portal.governance.strategy.queries import strategies as queries
from portal.governance.strategy.service import readings, strategies as service
from portal.governance.strategy.views.strategies import back_to
from portal.models import Strategy, StrategyAction, StrategyAim
from portal.web.access import allows, current_actor, find_actor_if_known, request_time, sees


@bp.route("/strategy/versions/<uuid:id>/aims/new", methods=["GET", "POST"])
@allows(policy.writes_strategy, on=queries.strategy, form=NewAimForm)
def add_aim(strategy: Strategy, form: NewAimForm) -> ResponseReturnValue:
    """Add an aim."""
    if not form.accepted:
        closed = rules.why_frozen(strategy)
        return form.page("governance/strategy/aim.html", strategy=strategy, closed=closed)
    key, actor, now = form.key.data, current_actor(), request_time()
    service.add_aim(strategy, form.terms(), key=key, actor=actor, now=now)
    flash(_("The aim is there. Say next what is done for it."), "good")
    return back_to(strategy)


@bp.route("/strategy/aims/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.writes_strategy, on=queries.aim, form=EditAimForm)
def edit_aim(aim: StrategyAim, form: EditAimForm) -> ResponseReturnValue:
    """Change an aim of a draft."""
    if not form.accepted:
        closed = rules.why_frozen(aim.strategy)
        return form.page("governance/strategy/aim.html", strategy=aim.strategy, closed=closed)
    change = {"of": aim.strategy, "version": form.edited_version.data}
    service.edit_part(aim, form.terms(), **change, actor=current_actor(), now=request_time())
    flash(_("Saved."), "good")
    return back_to(aim.strategy)


@bp.post("/strategy/aims/<uuid:id>/remove")
@allows(policy.writes_strategy, on=queries.aim)
def remove_aim(aim: StrategyAim) -> ResponseReturnValue:
    """Take an aim out of a draft."""
    strategy = aim.strategy
    service.remove_aim(aim, actor=current_actor(), now=request_time())
    flash(_("The aim is removed."), "good")
    return back_to(strategy)


@bp.route("/strategy/aims/<uuid:id>/actions/new", methods=["GET", "POST"])
@allows(policy.writes_strategy, on=queries.aim, form=NewActionForm)
def add_strategy_action(aim: StrategyAim, form: NewActionForm) -> ResponseReturnValue:
    """Add an action to an aim."""
    if not form.accepted:
        closed = rules.why_frozen(aim.strategy)
        return form.page("governance/strategy/edit_action.html", aim=aim, closed=closed)
    key, actor, now = form.key.data, current_actor(), request_time()
    service.add_action(aim, form.terms(), key=key, actor=actor, now=now)
    flash(_("The action is there."), "good")
    return back_to(aim.strategy)


@bp.get("/strategy/actions/<uuid:id>")
@sees(on=queries.action, public=True)
def strategy_action(action: StrategyAction) -> ResponseReturnValue:
    """Show an action: how far it is, the history of its figure, and the thoughts behind it."""
    actor = find_actor_if_known()
    return render_template(
        "governance/strategy/action.html",
        action=action,
        latest=queries.latest_reading(action, actor=actor),
        readings=queries.readings(action, request.args.get("mark"), actor=actor),
        thoughts=queries.thoughts_in(action, actor=actor),
        bodies=queries.visible_bodies([action], actor=actor),
        is_inside=is_inside(actor),
        progress=rules.progress,
        updates=actor is not None and readings.may_update(action, actor=actor),
        removes=actor is not None and policy.removes_readings(actor, action),
        writes=actor is not None and policy.membership_staff(actor),
        editable=rules.why_frozen(action.aim.strategy) is None,
    )


@bp.route("/strategy/actions/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.writes_strategy, on=queries.action, form=EditActionForm)
def edit_strategy_action(action: StrategyAction, form: EditActionForm) -> ResponseReturnValue:
    """Change an action of a draft."""
    aim = action.aim
    if not form.accepted:
        closed = rules.why_frozen(aim.strategy)
        return form.page("governance/strategy/edit_action.html", aim=aim, closed=closed)
    change = {"of": aim.strategy, "version": form.edited_version.data}
    service.edit_part(action, form.terms(), **change, actor=current_actor(), now=request_time())
    flash(_("Saved."), "good")
    return back_to(aim.strategy)


@bp.post("/strategy/actions/<uuid:id>/remove")
@allows(policy.writes_strategy, on=queries.action)
def remove_strategy_action(action: StrategyAction) -> ResponseReturnValue:
    """Take an action out of a draft."""
    strategy = action.aim.strategy
    service.remove_action(action, actor=current_actor(), now=request_time())
    flash(_("The action is removed."), "good")
    return back_to(strategy)


@bp.route("/strategy/actions/<uuid:id>/update", methods=["GET", "POST"])
@allows(policy.updates_action, on=queries.action_to_report, form=UpdateForm)
def update_strategy_action(action: StrategyAction, form: UpdateForm) -> ResponseReturnValue:
    """Say how far an action is today."""
    if not form.accepted:
        readings.require_updater(action, actor=current_actor())
        latest = queries.latest_reading(action, actor=current_actor())
        is_public = queries.is_reported_in_public(action)
        return form.page(
            "governance/strategy/update.html", action=action, latest=latest, is_public=is_public
        )
    value = form.value.data if form.measured else None
    reading = {"read_on": form.read_on.data, "note": form.note.data or "", "key": form.key.data}
    readings.update_action(action, value, **reading, actor=current_actor(), now=request_time())
    flash(_("Thank you. Readers of the strategy see it now."), "good")
    return redirect(url_for(".strategy_action", id=action.id))


@bp.post("/strategy/actions/<uuid:id>/update/remove")
@allows(policy.removes_readings, on=queries.action, form=ReadingDayForm)
def remove_strategy_reading(action: StrategyAction, form: ReadingDayForm) -> ResponseReturnValue:
    """Take back what was told of an action for a day."""
    if form.accepted:
        day = form.read_on.data
        readings.remove_readings(action, day, actor=current_actor(), now=request_time())
        flash(_("What was reported for that day is removed."), "good")
    return redirect(url_for(".strategy_action", id=action.id))


@bp.route("/strategy/actions/<uuid:id>/owner", methods=["GET", "POST"])
@allows(policy.writes_strategy, on=queries.action, form=OwnerForm)
def hand_over_strategy_action(action: StrategyAction, form: OwnerForm) -> ResponseReturnValue:
    """Let somebody else answer for an action."""
    if not form.accepted:
        return form.page("governance/strategy/owner.html", action=action)
    service.hand_over(action, form.owner_id.data, actor=current_actor(), now=request_time())
    flash(_("Saved."), "good")
    return redirect(url_for(".strategy_action", id=action.id))
