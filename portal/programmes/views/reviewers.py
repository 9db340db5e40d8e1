"""Pages on which staff choose who reads in a stage, and judge conflicts of interest."""

from collections.abc import Mapping, Sequence

from flask import flash, redirect, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _, ngettext

from portal.core.wording import list_names
from portal.models import CallStage, ConflictOfInterest, Reviewer
from portal.platform.invitees import InvitedPerson
from portal.platform.language import translate_sentence
from portal.programmes import policy
from portal.programmes.forms.reviewers import AskReviewersForm
from portal.programmes.queries import (
    assignment as assignment_queries,
    reviews as queries,
    stages as stage_queries,
)
from portal.programmes.rules import stages as rules
from portal.programmes.service import conflicts, reviewers as service
from portal.programmes.views.blueprint import bp
from portal.programmes.workflow import CONFLICT
from portal.web.access import allows, current_actor, request_time
from portal.web.flashes import flash_people_notified


@bp.route("/manage/stages/<uuid:id>/reviewers", methods=["GET", "POST"])
@allows(policy.manages_programme, on=stage_queries.stage, form=AskReviewersForm)
def reviewers(stage: CallStage, form: AskReviewersForm) -> ResponseReturnValue:
    """Show who reads in a stage and how far they are, and ask more people."""
    actor = current_actor()
    if form.accepted:
        invite_reviewers(stage, form.invitees())
        return redirect(url_for(".reviewers", id=stage.id))
    all_conflicts = queries.conflicts(stage, actor=actor)
    return form.page(
        "programmes/stages/reviewers.html",
        stage=stage,
        over=rules.not_planned(stage.call),
        late=stage.reviews_due_at is not None and stage.reviews_due_at < request_time(),
        reviewers=queries.reviewers(stage),
        progress=queries.progress(stage, actor=actor),
        applicants=queries.applicants_by_reviewer(stage, actor=actor),
        unknown_ties=assignment_queries.unknown_ties(stage),
        conflicts=all_conflicts,
        judged={
            each.id: [m.name for m in CONFLICT.open_to(each, actor=actor)] for each in all_conflicts
        },
    )


def invite_reviewers(stage: CallStage, invited: Mapping[str, Sequence[InvitedPerson]]) -> None:
    """Ask people, by the field that names them, and say who was asked before."""
    actor, now = current_actor(), request_time()
    before = [
        address
        for field, people in invited.items()
        for address in service.invite_together(stage, people, field=field, actor=actor, now=now)
    ]
    addresses = [each.email for people in invited.values() for each in people]
    if len(before) < len(addresses):
        flash_people_notified(addresses, _("Asked. They answer with a link in the letter."))
    if before:
        names = translate_sentence(list_names(before))
        flash(_("Asked before, so not again: %(names)s.", names=names), "info")


@bp.post("/manage/stages/<uuid:id>/remind")
@allows(policy.manages_programme, on=stage_queries.stage)
def remind_reviewers(stage: CallStage) -> ResponseReturnValue:
    """Write to everybody who owes an answer or reviews."""
    addresses = service.remind_all(stage, actor=current_actor(), now=request_time())
    if number := len(addresses):
        text = ngettext("We wrote to %(num)s reviewer.", "We wrote to %(num)s reviewers.", number)
        flash_people_notified(addresses, text)
    else:
        flash(_("Whoever owes something was reminded today already, or cannot sign in."))
    return redirect(url_for(".reviewers", id=stage.id))


@bp.post("/manage/reviewers/<uuid:id>/release")
@allows(policy.chooses_reviewer, on=queries.reviewer)
def release_reviewer(reviewer: Reviewer) -> ResponseReturnValue:
    """Ask somebody to read no more."""
    service.release_reviewer(reviewer, actor=current_actor(), now=request_time())
    flash(_("Released. What was not read waits for somebody else."), "good")
    return redirect(url_for(".reviewers", id=reviewer.stage_id))


@bp.post("/manage/conflicts/<uuid:id>/uphold")
@allows(policy.judges_conflict, on=queries.conflict)
def uphold_conflict(conflict: ConflictOfInterest) -> ResponseReturnValue:
    """Keep somebody from an application."""
    had_part = conflicts.uphold_conflict(conflict, actor=current_actor(), now=request_time())
    flash(_("They see nothing of this application any more."), "good")
    if had_part:
        flash(_("The decision or the agreed score that they had a part in is taken back."), "wait")
    if conflicts.affects_pending_decision(conflict):
        text = _(
            "A decision on this application is waiting. It may rest on their review or quote it,"
            " so read it again before it is published."
        )
        flash(text, "wait")
    return redirect_to_reviewers(conflict)


@bp.post("/manage/conflicts/<uuid:id>/clear")
@allows(policy.judges_conflict, on=queries.conflict)
def clear_conflict(conflict: ConflictOfInterest) -> ResponseReturnValue:
    """Let somebody read an application."""
    conflicts.clear_conflict(conflict, actor=current_actor(), now=request_time())
    flash(_("They may read it."), "good")
    return redirect_to_reviewers(conflict)


def redirect_to_reviewers(conflict: ConflictOfInterest) -> ResponseReturnValue:
    """Lead back to the reviewers of the stage that the application has reached."""
    stage_id, id = conflict.application.stage_id, conflict.application_id
    if stage_id is None:
        return redirect(url_for(".assess", id=id))
    return redirect(url_for(".reviewers", id=stage_id))
