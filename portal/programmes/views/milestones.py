"""Pages of milestones: planned, worked on and handed in by companies, judged by staff."""

from flask import flash, redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.models import Milestone, Participation
from portal.platform import audit
from portal.programmes import policy
from portal.programmes.forms.cohorts import (
    DropForm,
    EditMilestoneForm,
    HandInForm,
    JudgeForm,
    MilestoneForm,
)
from portal.programmes.queries import cohorts as company_queries, milestones as queries
from portal.programmes.queries.milestones import MilestoneMove
from portal.programmes.rules import cohorts as cohort_rules
from portal.programmes.service import milestones as service
from portal.programmes.views.blueprint import bp
from portal.programmes.workflow import MILESTONE
from portal.web.access import allows, current_actor, request_time, sees
from portal.web.flashes import flash_read_by


@bp.route("/participations/<uuid:id>/milestones/new", methods=["GET", "POST"])
@allows(policy.takes_part, on=company_queries.participation, form=MilestoneForm)
def plan_milestone(participation: Participation, form: MilestoneForm) -> ResponseReturnValue:
    """Plan a milestone of a company."""
    if not form.accepted:
        closed = cohort_rules.not_in_cohort(participation)
        return form.page("programmes/cohorts/plan.html", participation=participation, closed=closed)
    service.plan_and_announce(
        participation, form.words(), actor=current_actor(), now=request_time()
    )
    flash(_("The milestone is planned."))
    return redirect(url_for(".participation", id=participation.id))


@bp.get("/milestones/<uuid:id>")
@sees(on=queries.milestone)
def milestone(milestone: Milestone) -> ResponseReturnValue:
    """Show a milestone: what it means, how far it is, what happened, what can be done."""
    actor, mark = current_actor(), request.args.get("mark")
    present = not cohort_rules.not_in_cohort(milestone.participation)
    return render_template(
        "programmes/cohorts/milestone.html",
        milestone=milestone,
        moves=open_moves(milestone),
        editable=present and not cohort_rules.not_editable(milestone),
        works_towards=policy.works_on_milestone(actor, milestone),
        timeline=audit.timeline(
            milestone, mark, internal=policy.judges_milestone(actor, milestone)
        ),
    )


def open_moves(milestone: Milestone) -> set[str]:
    """Name what can be done with a milestone; of a company that has left, verdicts alone."""
    moves = {move.name for move in MILESTONE.open_to(milestone, actor=current_actor())}
    if cohort_rules.not_overdue(milestone, now=request_time()):
        moves.discard("miss")
    if cohort_rules.not_in_cohort(milestone.participation):
        moves &= cohort_rules.VERDICTS if "achieve" in moves else set()
    return moves


def redirect_to_milestone(milestone: Milestone) -> ResponseReturnValue:
    """Go back to the page of a milestone."""
    return redirect(url_for(".milestone", id=milestone.id))


@bp.route("/milestones/<uuid:id>/edit", methods=["GET", "POST"])
@allows(policy.works_on_milestone, on=queries.milestone, form=EditMilestoneForm)
def edit_milestone(milestone: Milestone, form: EditMilestoneForm) -> ResponseReturnValue:
    """Reword a milestone or move its day."""
    if not form.accepted:
        closed = cohort_rules.not_in_cohort(milestone.participation) or cohort_rules.not_editable(
            milestone
        )
        return form.page(
            "programmes/cohorts/edit_milestone.html", milestone=milestone, closed=closed
        )
    arguments = {
        "version": form.edited_version.data,
        "actor": current_actor(),
        "now": request_time(),
    }
    service.edit_milestone(milestone, form.words(), **arguments)
    flash(_("Saved."))
    return redirect_to_milestone(milestone)


MOVES = {
    "start": service.start_milestone,
    "judge_again": service.judge_again,
    "reopen": service.reopen_milestone,
}


@bp.post("/milestones/<uuid:id>/<any(start, judge_again, reopen):move>")
@allows(policy.works_on_milestone, on=queries.milestone_to_move)
def move_milestone(moved: MilestoneMove) -> ResponseReturnValue:
    """Begin to work on a milestone, judge one again, or let a company go on with one."""
    MOVES[moved.move](moved.milestone, actor=current_actor(), now=request_time())
    if moved.move == "judge_again":
        return redirect(url_for(".judge_milestone", id=moved.milestone.id))
    flash(_("The milestone is in progress."))
    return redirect_to_milestone(moved.milestone)


@bp.route("/milestones/<uuid:id>/hand-in", methods=["GET", "POST"])
@allows(policy.works_on_milestone, on=queries.milestone, form=HandInForm)
def hand_in(milestone: Milestone, form: HandInForm) -> ResponseReturnValue:
    """Say that a milestone is reached, and what shows it."""
    if form.accepted:
        evidence = form.evidence.data or ""
        service.hand_in(
            milestone,
            evidence=evidence,
            seen=form.seen.data,
            actor=current_actor(),
            now=request_time(),
        )
        flash(_("Handed in. The programme team reads it and answers you."))
        return redirect_to_milestone(milestone)
    form.seen.current = service.fingerprint(milestone)
    may = "submit" in open_moves(milestone)
    return form.page("programmes/cohorts/hand_in.html", milestone=milestone, may=may)


@bp.route("/milestones/<uuid:id>/judge", methods=["GET", "POST"])
@allows(policy.judges_milestone, on=queries.milestone, form=JudgeForm)
def judge_milestone(milestone: Milestone, form: JudgeForm) -> ResponseReturnValue:
    """Say whether a milestone counts as achieved."""
    if form.accepted:
        achieved, note = form.verdict.data == "achieved", form.note.data or ""
        service.judge_milestone(
            milestone, achieved=achieved, note=note, by_language=form.reason_by_language(),
            seen=form.seen.data, actor=current_actor(), now=request_time(),
        )  # fmt: skip
        readers = service.people_to_notify(milestone, now=request_time())
        flash_read_by(readers, _("Saved, and the company is told."))
        return redirect_to_milestone(milestone)
    form.seen.current = service.evidence_fingerprint(milestone)
    may = "achieve" in open_moves(milestone)
    return form.page("programmes/cohorts/judge.html", milestone=milestone, may=may)


@bp.route("/milestones/<uuid:id>/drop", methods=["GET", "POST"])
@allows(policy.judges_milestone, on=queries.milestone, form=DropForm)
def drop_milestone(milestone: Milestone, form: DropForm) -> ResponseReturnValue:
    """Give a milestone up."""
    if form.accepted:
        service.drop_milestone(
            milestone, reason=form.reason.data or "", by_language=form.reason_by_language(),
            together=bool(form.together and form.together.data), seen=form.seen.data,
            actor=current_actor(), now=request_time(),
        )  # fmt: skip
        flash(_("The milestone is dropped."))
        return redirect_to_milestone(milestone)
    form.seen.current = service.progress_fingerprint(milestone)
    may = "drop" in open_moves(milestone)
    return form.page("programmes/cohorts/drop.html", milestone=milestone, may=may)
