"""Pages of resolutions: the list by its audience, one of them, and what came of it."""

from datetime import date

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.governance.blueprint import bp
from portal.governance.meetings import policy
from portal.governance.meetings.forms.minutes import FinishForm, OwnerForm
from portal.governance.meetings.queries import resolutions as queries
from portal.governance.meetings.queries.resolutions import ResolutionFilter
from portal.governance.meetings.service import resolutions as service
from portal.governance.meetings.workflow import FOLLOW_UP
from portal.models import FollowUp, FollowUpState, Resolution, ResolutionOutcome
from portal.platform.language import localized_text
from portal.web import exports
from portal.web.access import (
    allows,
    current_actor,
    everyone,
    find_actor_if_known,
    request_time,
    sees,
)


@bp.get("/resolutions")
@everyone
def resolutions() -> ResponseReturnValue:
    """List the resolutions that a visitor may read."""
    actor, filters = find_actor_if_known(), ResolutionFilter.from_address(request.args)
    bodies = queries.bodies_with_resolutions(actor=actor)
    return render_template(
        "governance/resolutions/list.html",
        chosen=filters,
        bodies=bodies,
        outcomes=list(ResolutionOutcome),
        states=list(FollowUpState),
        resolutions=queries.resolutions(filters, request.args.get("mark"), actor=actor),
    )


@bp.get("/resolutions/export")
@everyone
def export_resolutions() -> ResponseReturnValue:
    """Give the list as a file, narrowed like the page. Who does what is for those inside."""
    actor, filters = find_actor_if_known(), ResolutionFilter.from_address(request.args)
    rows = queries.rows_for_file(filters, actor=actor)
    headings = [
        _("Number"), _("Body"), _("Day"), _("Title"), _("Resolution"), _("Outcome"),
        _("Who sees to it"), _("To be done by"), _("Stands"), _("Replaced by"),
    ]  # fmt: skip
    lines = [
        cells(row[0], row[1], name=row[2], is_public=not policy.reads_follow_up(actor, row[0]))
        for row in rows
    ]
    return exports.download(request.args.get("kind", "csv"), "resolutions", [headings, *lines])


def cells(
    row: Resolution, follow_up: FollowUp | None, *, name: str | None, is_public: bool
) -> list[str | date | None]:
    """Put a resolution into the reader's language; the public reads no owner and no deadline."""
    return [
        row.number,
        localized_text(row.body, "name"),
        row.decided_on,
        localized_text(row.titles),
        localized_text(row.texts),
        _(row.outcome.label),
        None if is_public else name,
        follow_up.due_on if follow_up and not is_public else None,
        _(follow_up.state.label) if follow_up else "",
        row.replaced_by.number if row.replaced_by else "",
    ]


@bp.get("/resolutions/<uuid:id>")
@sees(on=queries.resolution, public=True)
def resolution(resolution: Resolution) -> ResponseReturnValue:
    """Show a resolution, what it replaced, and what came of it."""
    actor = find_actor_if_known()
    follow_up = queries.follow_up_of(resolution)
    around = queries.neighbours(resolution, actor=actor)
    moves = service.open_moves(resolution, follow_up, actor=actor) if actor else set()
    return render_template(
        "governance/resolutions/resolution.html",
        resolution=resolution,
        earlier=around.get(resolution.supersedes_id),
        later=next((row for row in around.values() if row.supersedes_id == resolution.id), None),
        made_in=queries.where_made(resolution, actor=actor),
        votes=queries.named_votes(resolution, actor=actor),
        follow_up=follow_up,
        is_inside=bool(moves) or policy.reads_follow_up(actor, resolution),
        moves=moves,
        entrusts="entrust" in moves,
        form=FinishForm.about(follow_up) if follow_up and moves else None,
    )


def redirect_to_resolution(follow_up: FollowUp) -> ResponseReturnValue:
    """Go back to the page of a resolution."""
    return redirect(url_for("governance.resolution", id=follow_up.resolution_id))


@bp.route("/resolutions/<uuid:id>/owner", methods=["GET", "POST"])
@allows(policy.prepares_business, on=queries.resolution, form=OwnerForm)
def entrust_resolution(resolution: Resolution, form: OwnerForm) -> ResponseReturnValue:
    """Choose who sees to a resolution."""
    if not form.accepted:
        service.require_impartial(resolution, actor=current_actor())
        closed = service.why_not_entrusted(resolution, queries.follow_up_of(resolution))
        return form.page("governance/resolutions/owner.html", resolution=resolution, closed=closed)
    owner_id, due_on, version = form.owner_id.data, form.due_on.data, form.edited_version.data
    actor, now = current_actor(), request_time()
    service.reassign_follow_up(resolution, owner_id, due_on, version=version, actor=actor, now=now)
    flash(_("Saved."), "good")
    return redirect(url_for("governance.resolution", id=resolution.id))


@bp.route("/resolutions/<uuid:id>/done", methods=["GET", "POST"])
@allows(policy.handles_follow_up, on=queries.follow_up, form=FinishForm)
def finish_follow_up(follow_up: FollowUp, form: FinishForm) -> ResponseReturnValue:
    """Say that what a resolution asks for is done."""
    if not form.accepted:
        service.require_impartial(follow_up.resolution, actor=current_actor())
        closed = FOLLOW_UP.why_closed("finish", follow_up, actor=current_actor())
        return form.page("governance/resolutions/done.html", follow_up=follow_up, closed=closed)
    note, actor = form.note.data or "", current_actor()
    service.finish_follow_up(follow_up, note=note, actor=actor, now=request_time())
    flash(_("Thank you. It is off your desk."), "good")
    return redirect_to_resolution(follow_up)


@bp.post("/resolutions/<uuid:id>/drop")
@allows(policy.drops_follow_up, on=queries.follow_up)
def drop_follow_up(follow_up: FollowUp) -> ResponseReturnValue:
    """Say that nobody has to do it any more."""
    service.drop_follow_up(follow_up, actor=current_actor(), now=request_time())
    flash(_("Nobody has to do it any more."))
    return redirect_to_resolution(follow_up)


@bp.post("/resolutions/<uuid:id>/reopen")
@allows(policy.handles_follow_up, on=queries.follow_up)
def reopen_follow_up(follow_up: FollowUp) -> ResponseReturnValue:
    """Say that it is to be done after all."""
    service.reopen_follow_up(follow_up, actor=current_actor(), now=request_time())
    flash(_("It is to be done after all."))
    return redirect_to_resolution(follow_up)
